# The design's Gateways. The loop variable gateway_class must be set.
requires: [gateway-api-crds]
$for name in cluster.gateways:
  after:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: "{{ name }}"
        namespace: ingress
        $if cluster.protections.web_acl:
          labels: {k8s-advisor/waf: "{{ design.load_balancing.waf }}"}
      spec:
        gatewayClassName: "{{ gateway_class }}"
        infrastructure:
          $if gateway_class != "alb":
            annotations:
              $for scheme in [cluster.gateway_schemes[name]]:
                $include load-balancer-annotations:
              # An external-dns that the target installs does not watch routes.
              $if name == cluster.gateways[0] && "external-dns" in target.native:
                $include wildcard-record:
          $if gateway_class == "alb":
            # A new configuration raises the generation, so that no earlier status passes the wait.
            annotations: {k8s-advisor/configuration: "{{ cluster.alb_settings_digest }}"}
            parametersRef:
              group: gateway.k8s.aws
              kind: LoadBalancerConfiguration
              name: '{{ cluster.gateway_schemes[name] == cluster.scheme ? "alb" : "internal-alb" }}'
          $if gateway_class == "istio":
            parametersRef: {group: "", kind: ConfigMap, name: gateway}
        listeners:
          - name: http
            port: 80
            protocol: HTTP
            allowedRoutes:
              namespaces: {from: '{{ cluster.redirects_to_https ? "Same" : "All" }}'}
          - $if cluster.tls != "none":
              - name: https
                port: 443
                # An NLB with an ACM certificate terminates TLS and forwards plain HTTP.
                protocol: '{{ cluster.tls == "acm" && gateway_class != "alb" ? "HTTP" : "HTTPS" }}'
                $if cluster.tls == "cert-manager":
                  tls:
                    certificateRefs: [{name: wildcard}]
                allowedRoutes:
                  namespaces: {from: All}
    - $if cluster.redirects_to_https:
        - apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: "{{ name }}-redirect", namespace: ingress}
          spec:
            parentRefs: [{name: "{{ name }}", sectionName: http}]
            rules:
              # Without a port, an ALB keeps port 80.
              - filters:
                  - type: RequestRedirect
                    requestRedirect: {scheme: https, port: 443, statusCode: 301}
  finish:
    # Programmed stays true when the controller rejects a change.
    - [wait, --for=condition=Accepted, "gateway.gateway.networking.k8s.io/{{ name }}"]
    - [wait, --for=condition=Programmed, "gateway.gateway.networking.k8s.io/{{ name }}"]
address: [get, "gateway.gateway.networking.k8s.io/{{ cluster.gateways[0] }}", "--output=jsonpath={.status.addresses[0].value}"]
examples:
  - apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: example, namespace: ingress-example}
    spec:
      parentRefs:
        - name: "{{ cluster.gateways[0] }}"
          namespace: ingress
          $if cluster.redirects_to_https: {sectionName: https}
      $if cluster.example_host != null:
        hostnames: ["{{ cluster.example_host }}"]
      rules:
        - backendRefs: [{name: example, port: 80}]
delivers: ["load_balancing.gateways[].name"]
$if design.load_balancing.gateways.exists(g, g.l4_routes):
  manual_steps:
    - field: load_balancing.gateways[].l4_routes
      text: Add a listener to the Gateway for each TCP or UDP port. The export has only HTTP listeners.
