# Each case breaks a working set of objects in one way, or puts it into a cluster that does not fit.
clusters:
  base: |
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop, region: eu-west-1, version: "1.35"}
    availabilityZones: [eu-west-1a, eu-west-1b, eu-west-1c]
  nodes: |
    iam:
      withOIDC: true
      serviceAccounts:
        - {metadata: {name: web, namespace: shop}, roleName: web, roleOnly: true, attachPolicyARNs: [a]}
        - metadata: {name: aws-load-balancer-controller, namespace: kube-system}
          wellKnownPolicies: {awsLoadBalancerController: true}
      podIdentityAssociations: [{namespace: shop, serviceAccountName: jobs, roleARN: a}]
    karpenter: {version: 1.9.0}
    addons: [{name: aws-ebs-csi-driver}, {name: aws-efs-csi-driver}, {name: metrics-server}]
    managedNodeGroups: [{name: general, instanceType: m6i.large}]
  bare: |
    accessConfig: {authenticationMode: CONFIG_MAP}
    addonsConfig: {disableDefaultAddons: true}
    addons: [{name: vpc-cni}, {name: coredns}, {name: kube-proxy}]
    managedNodeGroups: [{name: general, instanceType: m6i.large}]
  auto: |
    autoModeConfig: {enabled: true}
  fargate: |
    iam:
      withOIDC: true
      serviceAccounts: [{metadata: {name: lbc}, wellKnownPolicies: {awsLoadBalancerController: true}}]
    fargateProfiles: [{name: all, selectors: [{namespace: shop}, {namespace: kube-system}]}]

objects:
  storage: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    parameters: {type: gp3, encrypted: "true"}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, namespace: shop}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db, namespace: shop}
    spec:
      replicas: 1
      template: {spec: {containers: [{name: db}], volumes: [{persistentVolumeClaim: {claimName: data}}]}}
  efs: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: efs}
    provisioner: efs.csi.aws.com
    parameters: {provisioningMode: efs-ap, fileSystemId: fs-0123abcd, directoryPerms: "700"}
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: files}
    spec:
      storageClassName: static
      accessModes: [ReadWriteMany]
      capacity: {storage: 5Gi}
      csi: {driver: efs.csi.aws.com, volumeHandle: "fs-0123abcd::fsap-0123abcd"}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: files}
    spec: {volumeName: files, storageClassName: "static", accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, ports: [{containerPort: 8080}], lifecycle: {preStop: {sleep: {seconds: 30}}}}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
      namespace: shop
      annotations:
        alb.ingress.kubernetes.io/scheme: internet-facing
        alb.ingress.kubernetes.io/target-type: ip
        #annotation
    spec:
      ingressClassName: alb
      rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
  group: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: a
      annotations: {alb.ingress.kubernetes.io/group.name: a, alb.ingress.kubernetes.io/scheme: internet-facing}
    spec: {ingressClassName: alb}
  nlb: |
    apiVersion: v1
    kind: Service
    metadata:
      name: edge
      namespace: shop
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        #annotation
    spec: {type: LoadBalancer, ports: [{port: 443}]}
  grpc: |
    apiVersion: v1
    kind: Service
    metadata:
      name: quotes
      namespace: shop
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:acm:eu-west-1:111122223333:certificate/a
        service.beta.kubernetes.io/aws-load-balancer-alpn-policy: HTTP2Preferred
    spec: {type: LoadBalancer, ports: [{name: grpc, port: 443}]}
  gateway: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: alb}
    spec: {controllerName: gateway.k8s.aws/alb}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge, namespace: edge}
    spec:
      gatewayClassName: alb
      listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]
      infrastructure: {parametersRef: {kind: LoadBalancerConfiguration, name: edge}}
    ---
    apiVersion: gateway.k8s.aws/v1beta1
    kind: LoadBalancerConfiguration
    metadata: {name: edge, namespace: edge}
    spec: {scheme: internal}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: web, namespace: shop}
    spec: {parentRefs: [{name: edge, namespace: edge, sectionName: http}], rules: [{backendRefs: [{name: web}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {type: NodePort, ports: [{port: 80}]}
  karpenter: |
    apiVersion: karpenter.sh/v1
    kind: NodePool
    metadata: {name: general}
    spec:
      limits: {cpu: 100, memory: 400Gi}
      disruption: {consolidationPolicy: WhenEmpty, consolidateAfter: 1m, budgets: [{nodes: "10%"}]}
      template:
        spec:
          expireAfter: 336h
          nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: main}
          requirements:
            - {key: karpenter.k8s.aws/instance-family, operator: In, values: [m6i]}
            - {key: kubernetes.io/arch, operator: In, values: [amd64]}
            - {key: karpenter.sh/capacity-type, operator: In, values: [on-demand]}
    ---
    apiVersion: karpenter.k8s.aws/v1
    kind: EC2NodeClass
    metadata: {name: main}
    spec:
      role: nodes
      amiSelectorTerms: [{alias: al2023@latest}]
      subnetSelectorTerms: [{tags: {karpenter.sh/discovery: shop}}]
      securityGroupSelectorTerms: [{id: sg-01}, {id: sg-02, tags: null}]
      blockDeviceMappings: [{deviceName: /dev/xvda, ebs: {volumeSize: 50Gi, volumeType: gp3}}]
      #field
  auto-pool: |
    apiVersion: karpenter.sh/v1
    kind: NodePool
    metadata: {name: batch}
    spec:
      template:
        spec:
          expireAfter: 336h
          nodeClassRef: {group: eks.amazonaws.com, kind: NodeClass, name: default}
          requirements: [{key: eks.amazonaws.com/instance-category, operator: In, values: [c]}]
  account: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: web, namespace: shop, annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/web"}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {namespace: shop, name: web}
    spec: {template: {spec: {serviceAccountName: web, containers: [{name: web}]}}}
  aws-auth: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: aws-auth, namespace: kube-system}
    data:
      mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/nodes
          username: system:node:{{EC2PrivateDNSName}}
          groups: [system:bootstrappers, system:nodes]
  webhook: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: policy}
    webhooks:
      - name: pods.example.com
        namespaceSelector: {matchLabels: {checked: "true"}}
        clientConfig: {service: {name: policy, namespace: shop}}
        rules: [{apiGroups: [""], operations: [CREATE], resources: [pods]}]
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: policy, namespace: shop}
    spec: {selector: {app: policy}, ports: [{port: 443}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: policy, namespace: shop}
    spec: {replicas: 2, template: {metadata: {labels: {app: policy}}, spec: {containers: [{name: a}]}}}
  controller: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: aws-load-balancer-controller, namespace: kube-system}
    spec: {chart: {spec: {chart: aws-load-balancer-controller, version: 3.2.0}}}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: a
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
        service.beta.kubernetes.io/aws-load-balancer-type: nlb
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-group.order: first
    spec: {type: LoadBalancer}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: b
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
        service.beta.kubernetes.io/aws-load-balancer-type: external
    spec: {type: LoadBalancer}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: alb}
    spec: {controllerName: gateway.k8s.aws/alb}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge}
    spec:
      gatewayClassName: alb
      infrastructure: {parametersRef: {kind: LoadBalancerConfiguration, name: edge}}
    ---
    apiVersion: gateway.k8s.aws/v1beta1
    kind: LoadBalancerConfiguration
    metadata: {name: edge}
    spec: {scheme: internal, defaultTargetGroupConfiguration: {name: pods}}
    ---
    apiVersion: gateway.k8s.aws/v1beta1
    kind: TargetGroupConfiguration
    metadata: {name: pods}
    spec: {defaultConfiguration: {targetType: ip}}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: web}
    spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: web}]}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  classes: |
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: outside, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
    spec: {controller: ingress.k8s.aws/alb, parameters: {name: outside}}
    ---
    {apiVersion: elbv2.k8s.aws/v1beta1, kind: IngressClassParams, metadata: {name: outside}, spec: {scheme: internet-facing}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: inside}
    spec: {controller: ingress.k8s.aws/alb, parameters: {name: inside}}
    ---
    {apiVersion: elbv2.k8s.aws/v1beta1, kind: IngressClassParams, metadata: {name: inside}, spec: {scheme: internal}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: admin, annotations: {alb.ingress.kubernetes.io/scheme: internal}}
    spec:
      ingressClassName: inside
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web, annotations: {alb.ingress.kubernetes.io/scheme: internet-facing}}
    spec:
      ingressClassName: outside
  public-default: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: aws-load-balancer-controller, namespace: kube-system}
    spec:
      chart: {spec: {chart: aws-load-balancer-controller}}
      values: {defaultLoadBalancerScheme: internet-facing}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: db
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
    spec: {type: LoadBalancer}
  target-group: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: alb}
    spec: {controllerName: gateway.k8s.aws/alb}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge}
    spec:
      gatewayClassName: alb
      infrastructure: {parametersRef: {kind: LoadBalancerConfiguration, name: edge}}
    ---
    apiVersion: gateway.k8s.aws/v1beta1
    kind: LoadBalancerConfiguration
    metadata: {name: edge}
    spec: {scheme: internal}
    ---
    apiVersion: gateway.k8s.aws/v1beta1
    kind: TargetGroupConfiguration
    metadata: {name: pods}
    spec: {targetReference: {name: web}, defaultConfiguration: {targetType: ip}}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: web}
    spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: web}]}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  nginx: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: edge, namespace: edge}
    spec:
      chart: {spec: {chart: ingress-nginx}}
      values:
        controller:
          config: {use-proxy-protocol: "true"}
          service:
            annotations:
              service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
              service.beta.kubernetes.io/aws-load-balancer-proxy-protocol: "*"
              #annotation

# [check, severity, objects, broken text, its replacement, part of the message, cluster]
# The cluster defaults to `nodes`. Without a broken text, the replacement is appended.
cases:
  - [STO-002, warning, storage, '"true"}}', '"false"}}', no default StorageClass]
  - [STO-001, warning, storage, WaitForFirstConsumer, Immediate, binds volumes immediately]
  - [K8S-002, warning, storage, "spec: {accessModes", "spec: {storageClassName: gp3, accessModes", '"gp3"']
  - [K8S-003, error, storage, ebs.csi.aws.com, ebs.csi.eks.amazonaws.com, does not have EKS Auto Mode]
  - [K8S-003, error, storage, "", "", do not attach to Auto Mode nodes, auto]
  - [K8S-003, warning, storage, ebs.csi.aws.com, ebs.csi.amazonaws.com, no AWS driver]
  - [K8S-003, warning, efs, "", "", EFS CSI driver, bare]
  - [K8S-004, error, storage, ReadWriteOnce, ReadWriteMany, ReadWriteMany]
  - [K8S-005, error, storage, "type: gp3", "type: io2", without IOPS]
  - [K8S-005, error, storage, "type: gp3", "volumeType: gp3", rejects]
  - [K8S-005, error, storage, "type: gp3", 'throughput: "1000"', 0.25 MiB/s per IOPS]
  - [K8S-005, error, storage, 'encrypted: "true"', "encrypted: true", not a string]
  - [K8S-005, error, storage, 'encrypted: "true"', "kmsKeyId: alias/a", without encryption]
  - [K8S-005, error, efs, "provisioningMode: efs-ap, ", "", no provisioningMode]
  - [K8S-005, error, efs, 'directoryPerms: "700"', 'gidRangeStart: "1"', GID range]
  - [K8S-006, warning, storage, "", '{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: a, metadata: {name: b, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}', and so is]
  - [K8S-007, warning, storage, "parameters:", "allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [us-east-1a]}]}]\nparameters:", us-east-1a]
  - [K8S-008, error, storage, "", "", run on Fargate, fargate]
  - [K8S-009, warning, storage, "replicas: 1", "replicas: 2", Multi-Attach]
  - [K8S-010, error, efs, '"static"', '""', instead of]
  - [K8S-010, error, efs, 1Gi, 10Gi, smaller]
  - [K8S-011, error, efs, "::fsap", "/fsap", volumeHandle]
  - [K8S-012, warning, efs, "driver: efs", "driver: ebs", nodeAffinity]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/conditions.web: '[{'", invalid JSON]
  - [K8S-013, warning, storage, "spec: {accessModes", "spec: {selector: {}, accessModes", has a selector]
  - [K8S-020, error, controller, 3.2.0, 3.1.0, only from version 3.2]
  - [K8S-020, error, controller, "{targetType: ip}", "{targetType: instance}", stops every update]
  - [K8S-020, warning, target-group, "Reference: {name: web}", "Reference: {name: api}", has no node port]
  - [K8S-022, warning, controller, 3.2.0, 1.4.8, without a target type]
  - [K8S-030, warning, controller, 3.2.0, 1.4.8, nlb-target-type]
  - [K8S-049, warning, karpenter, "role: nodes", "role: web", cannot assume]
  - [K8S-065, error, aws-auth, "- rolearn", "- []\n    - rolearn", list inside the list]
  - [K8S-085, error, web, "#annotation", "example.com/dns: true", example.com/dns]
  - [K8S-085, error, storage, "template: {spec", "template: {metadata: {labels: {version: 2}}, spec", '"version"']
  - [K8S-020, error, web, "target-type: ip", "target-type: instance", no node port]
  - [K8S-020, warning, web, "alb.ingress.kubernetes.io/target-type: ip", "", by default]
  - [K8S-020, warning, gateway, NodePort, ClusterIP, no node port]
  - [K8S-021, error, nlb, "target-type: ip", "target-type: instance", Fargate, fargate]
  - [K8S-022, warning, web, "", "", does not install, bare]
  - [K8S-022, warning, web, "", "", Auto Mode creates none, auto]
  - [K8S-022, warning, web, "ingressClassName: alb", "", no class]
  - [K8S-022, error, nlb, "{type:", "{loadBalancerClass: eks.amazonaws.com/nlb, type:", does not have]
  - [K8S-023, error, web, internet-facing, public, '"public"']
  - [K8S-023, error, web, "#annotation", 'alb.ingress.kubernetes.io/ssl-redirect: "443"', no HTTPS listener]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/listen-ports: '[{\"HTTP\": \"80\"}]'", listen-ports]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/certificate-arn: arn:aws:acm:us-east-1:1:certificate/a", us-east-1]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/subnets: subnet-1", one subnet]
  - [K8S-023, error, web, "#annotation", 'alb.ingress.kubernetes.io/healthcheck-interval-seconds: "5"', timeout of 5]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/backend-protocol-version: GRPC", HTTP listener]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/load-balancer-name: a-name-of-more-than-thirty-two-letters", load-balancer-name]
  - [K8S-023, error, nlb, "#annotation", "service.beta.kubernetes.io/aws-load-balancer-eip-allocations: eipalloc-1", internal load balancer]
  - [K8S-023, error, web, "#annotation", "alb.ingress.kubernetes.io/load-balancer-attributes: stickiness.enabled=true", target group attribute]
  - [K8S-023, error, nlb, "#annotation", "service.beta.kubernetes.io/aws-load-balancer-attributes: idle_timeout.timeout_seconds=60", ALB attribute]
  - [K8S-023, warning, web, "", "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {chart: {spec: {chart: grafana}}, values: {ingress: {enabled: true, ingressClassName: alb, annotations: {alb.ingress.kubernetes.io/scheme: public}}}}}", Ingress of chart]
  - [K8S-045, warning, karpenter, "[{alias: al2023@latest}]", "[{name: al2023-ami-2023.*}]\n  amiFamily: AL2023", no kubelet]
  - [K8S-049, warning, karpenter, "#field", "metadataOptions: {httpEndpoint: disabled}", disables IMDS]
  - [K8S-024, warning, web, "#annotation", "alb.ingress.kubernetes.io/health-check-path: /", unknown annotation]
  - [K8S-024, warning, nlb, nlb-target-type, target-type, unknown annotation]
  - [K8S-024, warning, web, "ClassName: alb", "ClassName: nginx", no effect]
  - [K8S-025, error, group, "", "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b, annotations: {kubernetes.io/ingress.class: alb, alb.ingress.kubernetes.io/group.name: a, alb.ingress.kubernetes.io/scheme: internal}}}", same group]
  - [K8S-026, error, web, "number: 80", "number: 8080", no such port]
  - [K8S-026, error, web, "path: /,", "path: /*,", wildcard]
  - [K8S-026, error, web, "number: 80", "name: use-annotation", no annotation defines]
  - [K8S-026, error, web, "pathType: Prefix, ", "", without pathType]
  - [K8S-026, warning, web, "{name: web, namespace: shop}\nspec: {sel", "{name: web, namespace: other}\nspec: {sel", own namespace]
  - [K8S-027, error, web, "#annotation", "alb.ingress.kubernetes.io/listen-ports: '[{\"HTTPS\": 443}]'", neither a certificate]
  - [K8S-027, warning, web, "  rules:", "  tls: [{secretName: a}]\n  rules:", TLS Secret]
  - [K8S-029, warning, nlb, "#annotation", 'service.beta.kubernetes.io/aws-load-balancer-internal: "true"', does not support, auto]
  - [K8S-030, warning, nlb, "", "", internet-facing, bare]
  - [K8S-031, advice, web, "alb.ingress.kubernetes.io/scheme: internet-facing", "", is internal]
  - [K8S-031, advice, gateway, "{scheme: internal}", "{}", is internal]
  - [K8S-039, error, classes, "ingressClassName: inside", "ingressClassName: outside", makes it internet-facing]
  - [K8S-039, error, classes, "ingressClassName: inside", "", the default IngressClass]
  - [K8S-024, warning, classes, "ingressClassName: outside", "ingressClassName: inside", makes it internal]
  - [K8S-089, warning, public-default, "service.beta.kubernetes.io/aws-load-balancer-scheme: internal", "", default makes it internet-facing]
  - [K8S-032, warning, web, "#annotation", "alb.ingress.kubernetes.io/security-groups: sg-1", no longer lets]
  - [K8S-033, warning, nginx, '"true"', '"false"', does not expect]
  - [K8S-033, warning, nginx, "#annotation", "service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:acm:eu-west-1:1:certificate/a", HTTPS port]
  - [K8S-034, warning, web, "selector: {app: web}", "selector: {app: www}", selects no pods]
  - [K8S-034, warning, web, "targetPort: 8080", "targetPort: 80", declares port 8080]
  - [K8S-035, error, gateway, "protocol: HTTP", "protocol: TCP", creates an ALB]
  - [K8S-036, error, gateway, "from: All", "from: Same", own namespace]
  - [K8S-036, error, gateway, "sectionName: http", "sectionName: https", does not have]
  - [K8S-037, warning, grpc, HTTP2Preferred, HTTP1Only, ALPN policy]
  - [K8S-037, warning, grpc, "alpn-policy: HTTP2Preferred", "ssl-ports: grpc", ALPN policy]
  - [K8S-040, error, karpenter, "Policy: WhenEmpty", "Policy: WhenUnderutilized", consolidationPolicy]
  - [K8S-040, error, karpenter, "consolidateAfter: 1m, ", "", consolidateAfter]
  - [K8S-040, error, karpenter, 336h, 30d, expireAfter]
  - [K8S-040, error, karpenter, '"10%"', "1", nodes to 1]
  - [K8S-040, error, karpenter, '"10%"', '"0", schedule: "@daily"', schedule and duration]
  - [K8S-040, error, karpenter, "group: karpenter.k8s.aws, ", "", nodeClassRef.group]
  - [K8S-040, error, karpenter, "expireAfter: 336h", "kubelet: {maxPods: 10}", unknown field]
  - [K8S-040, error, karpenter, instance-family, instance-type, restricted label]
  - [K8S-040, error, karpenter, "[m6i]}", "[m6i], minValues: 2}", needs 2 values]
  - [K8S-040, error, karpenter, "operator: In, values: [m6i]", "operator: Gt, values: [m6i]", one whole number]
  - [K8S-040, error, karpenter, "#field", "amiFamily: Bottlerocket", with the alias]
  - [K8S-040, error, karpenter, "#field", "instanceProfile: nodes", exactly one]
  - [K8S-040, error, karpenter, "#field", "tags: {kubernetes.io/cluster/shop: owned}", restricted tag]
  - [K8S-040, error, karpenter, "#field", "kubelet: {evictionSoft: {memory.available: 5%}}", different signals]
  - [K8S-040, error, karpenter, "alias: al2023@latest", "id: ami-01", no amiFamily]
  - [K8S-040, error, karpenter, al2023@latest, al2023, invalid alias]
  - [K8S-040, error, karpenter, 50Gi, "50", volumeSize]
  - [K8S-040, error, karpenter, "{id: sg-01}, {id: sg-02, tags: null}", "{id: sg-01, name: a}", combines id]
  - [K8S-040, warning, auto-pool, 336h, 720h, 21 days, auto]
  - [K8S-041, error, karpenter, karpenter.sh/v1, karpenter.sh/v1beta1, Karpenter 1.9.0]
  - [K8S-042, warning, karpenter, karpenter.k8s.aws/instance-family, node.kubernetes.io/instance-family, does not limit]
  - [K8S-042, warning, auto-pool, eks.amazonaws.com/instance, karpenter.k8s.aws/instance, not a label of Auto Mode, auto]
  - [K8S-043, error, karpenter, m6i, m7g, together]
  - [K8S-043, warning, karpenter, m6i, m6i.large, no known instance type]
  - [K8S-043, error, karpenter, on-demand, ON_DEMAND, no node has]
  - [K8S-043, error, karpenter, 400Gi, "400", below its smallest]
  - [K8S-043, error, karpenter, "kubernetes.io/arch, operator: In, values: [amd64]", "topology.kubernetes.io/zone, operator: In, values: [us-east-1a]", Availability Zones]
  - [K8S-043, error, karpenter, "[{alias: al2023@latest}]", "[{name: amazon-eks-node-al2023-arm64-standard-1.35-*}]\n  amiFamily: AL2023", only arm64 AMIs]
  - [K8S-044, warning, karpenter, "EC2NodeClass, name: main", "EC2NodeClass, name: default", has only]
  - [K8S-044, error, auto-pool, "", "", does not have]
  - [K8S-044, warning, karpenter, "", "", Auto Mode does not read, auto]
  - [K8S-045, error, karpenter, al2023@, al2@, no AMI for Kubernetes 1.35]
  - [K8S-045, error, karpenter, "[{alias: al2023@latest}]", "[{name: amazon-eks-node-1.32-v20250610}]\n  amiFamily: AL2023", the AL2 AMI]
  - [K8S-046, warning, karpenter, al2023@, bottlerocket@, /dev/xvdb]
  - [K8S-047, warning, karpenter, "#field", "userData: /etc/eks/bootstrap.sh shop", bootstrap.sh]
  - [K8S-047, error, karpenter, "al2023@latest}]", "bottlerocket@latest}]\n  userData: \"#!/bin/sh\\necho a\"", not TOML]
  - [K8S-047, warning, karpenter, "#field", "amiFamily: Custom", without user data]
  - [K8S-049, warning, karpenter, "role: nodes", "role: arn:aws:iam::1:role/nodes", must be a name]
  - [K8S-050, warning, karpenter, '"10%"', '"0"', no disruption]
  - [K8S-051, error, karpenter, "volumeType: gp3", "volumeType: io2", without IOPS]
  - [K8S-060, error, account, "web, namespace: shop,", "web, namespace: other,", 'only "shop:web"']
  - [K8S-062, error, account, ":role/web", ":policy/web", not the ARN]
  - [K8S-062, warning, account, role-arn, role_arn, does not read]
  - [K8S-063, warning, account, "", "", no IAM OIDC provider, bare]
  - [K8S-064, warning, account, "serviceAccountName: web, ", "", sets no serviceAccountName]
  - [K8S-064, warning, account, "", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: jobs, namespace: batch}}", Pod Identity]
  - [K8S-065, warning, aws-auth, role/nodes, role/team/nodes, with its path]
  - [K8S-065, warning, aws-auth, role/nodes, instance-profile/nodes, neither a role]
  - [K8S-065, warning, aws-auth, "{{EC2PrivateDNSName}}", a, not a node's]
  - [K8S-065, error, aws-auth, "      username", "     username", not a valid YAML list]
  - [K8S-067, warning, aws-auth, "[system:bootstrappers, system:nodes]", "[system:masters]", maps no node role, bare]
  - [CP-015, warning, webhook, '    namespaceSelector: {matchLabels: {checked: "true"}}', "", its own pods]
  - [CP-015, warning, webhook, "replicas: 2", "replicas: 1", one replica]
  - [K8S-071, warning, webhook, "", "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {chart: {spec: {chart: cilium}}}}", no route]
  - [K8S-072, error, webhook, "port: 443", "port: 9443", no such port]
  - [K8S-081, warning, web, "", "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {chart: {spec: {chart: aws-load-balancer-controller}}, values: {clusterName: old, vpcId: a}}}", '"old"']
  - [K8S-082, warning, web, "", "{apiVersion: crd.k8s.amazonaws.com/v1alpha1, kind: ENIConfig, metadata: {name: eu-west-1a}}", has no effect, bare]
  - [K8S-083, warning, web, "spec: {containers", "spec: {hostNetwork: true, containers", host network, fargate]
  - [K8S-084, error, web, networking.k8s.io/v1, networking.k8s.io/v1beta1, "1.22 removed"]
  - [K8S-085, error, web, "#annotation", "alb.ingress.kubernetes.io/success-codes: 200", not a string]
  - [K8S-086, warning, web, "", "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}}", Metrics Server, bare]
  - [K8S-086, warning, web, "", "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}}", not enforced, bare]
  - [K8S-086, warning, web, "", "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: a}}", snapshot controller]
  - [K8S-038, advice, web, preStop, postStart, no preStop hook]
  - [K8S-086, warning, web, "", "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: a}}", KEDA]
  - [K8S-086, warning, karpenter, m6i, g5, device plugin]
  - [K8S-086, warning, karpenter, m6i, inf2, Neuron nodes]
