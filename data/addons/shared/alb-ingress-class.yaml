# An IngressClass whose Ingresses share one ALB. The loop variable alb must be set.
after:
  - apiVersion: '{{ cluster.auto_mode ? "eks.amazonaws.com/v1" : "elbv2.k8s.aws/v1beta1" }}'
    kind: IngressClassParams
    metadata: {name: "{{ alb.class }}"}
    spec:
      scheme: "{{ alb.scheme }}"
      # Without a group, each Ingress gets an ALB.
      group: {name: "{{ alb.group }}"}
      $if design.network.ip_family == "ipv6": {ipAddressType: dualstack}
      $if !cluster.auto_mode: {targetType: "{{ cluster.target_type }}"}
      $if cluster.auto_mode:
        $for key in design.account.tags:
          tags: [{key: "{{ key }}", value: "{{ design.account.tags[key] }}"}]
      $if cluster.tls == "acm":
        '{{ cluster.auto_mode ? "certificateARNs" : "certificateArn" }}': ["${CERTIFICATE_ARN}"]
      $if cluster.tls_policy != "" && !cluster.auto_mode: {sslPolicy: "{{ cluster.tls_policy }}"}
      $include alb-attributes:
      $if cluster.protections.web_acl && !cluster.auto_mode: {wafv2AclArn: "${WEB_ACL_ARN}"}
  - apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata:
      name: "{{ alb.class }}"
      $if cluster.has_default_class:
        annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
    spec:
      controller: '{{ cluster.auto_mode ? "eks.amazonaws.com/alb" : "ingress.k8s.aws/alb" }}'
      parameters:
        apiGroup: '{{ cluster.auto_mode ? "eks.amazonaws.com" : "elbv2.k8s.aws" }}'
        kind: IngressClassParams
        name: "{{ alb.class }}"
  # Keeps the ALB, and so its DNS name, while no application has an Ingress.
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: "{{ alb.ingress }}"
      namespace: ingress
      $if cluster.protections.web_acl:
        labels: {k8s-advisor/waf: "{{ design.load_balancing.waf }}"}
      annotations:
        alb.ingress.kubernetes.io/actions.not-found: '{"type": "fixed-response", "fixedResponseConfig": {"contentType": "text/plain", "statusCode": "404"}}'
        $if cluster.tls == "acm":
          alb.ingress.kubernetes.io/listen-ports: '[{"HTTP": 80}, {"HTTPS": 443}]'
          # This applies to every Ingress of the group.
          alb.ingress.kubernetes.io/ssl-redirect: "443"
        # Without the annotation, the controller disables the protection and deletes the ALB.
        $if cluster.protections.deletion_protection:
          alb.ingress.kubernetes.io/load-balancer-attributes: deletion_protection.enabled=true
        # The IngressClassParams of Auto Mode have no fields for these.
        $if cluster.tls_policy != "" && cluster.auto_mode:
          alb.ingress.kubernetes.io/ssl-policy: "{{ cluster.tls_policy }}"
        $if cluster.protections.web_acl && cluster.auto_mode:
          alb.ingress.kubernetes.io/wafv2-acl-arn: ${WEB_ACL_ARN}
    spec:
      ingressClassName: "{{ alb.class }}"
      # A group can have only one default backend, which is left to the applications. Without one,
      # the ALB answers with 404.
      rules:
        - host: unused.invalid
          http:
            paths:
              - path: /
                pathType: Exact
                backend:
                  service:
                    name: not-found
                    port: {name: use-annotation}
finish:
  - [wait, "--for=jsonpath={.status.loadBalancer.ingress}", "ingress/{{ alb.ingress }}"]
