title: AWS cloud controller manager
source: https://github.com/kubernetes/cloud-provider-aws/releases
as_of: "2026-12-25"
when: "!cluster.eks"
stage: network
bootstrap: true
chart: {repository: "https://kubernetes.github.io/cloud-provider-aws", name: aws-cloud-controller-manager}
releases:
  - {kubernetes: ["1.37", "1.37"], version: 0.0.11, image_tag: v1.37.1}
  - {kubernetes: ["1.36", "1.36"], version: 0.0.11, image_tag: v1.36.1}
  - {kubernetes: ["1.35", "1.35"], version: 0.0.11, image_tag: v1.35.2}
  - {kubernetes: ["1.34", "1.34"], version: 0.0.11, image_tag: v1.34.3}
  - {kubernetes: ["1.33", "1.33"], version: 0.0.11, image_tag: v1.33.4}
  - {kubernetes: ["1.32", "1.32"], version: 0.0.11, image_tag: v1.32.8}
  - {kubernetes: ["1.31", "1.31"], version: 0.0.11, image_tag: v1.31.9}
  - {kubernetes: ["1.30", "1.30"], version: 0.0.11, image_tag: v1.30.10}
values:
  args:
    - --v=2
    - --cloud-provider=aws
    - --configure-cloud-routes=false
    - --cluster-name={{ design.name }}
  image:
    tag: "{{ addon.image_tag }}"
    $if design.security.image_mirror:
      repository: "{{ cluster.mirror }}registry.k8s.io/provider-aws/cloud-controller-manager"
  # It initializes the nodes, so it starts before there is a pod network or a Service proxy.
  hostNetworking: true
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
    - {key: node.kubernetes.io/not-ready, operator: Exists}
  env:
    - {name: KUBERNETES_SERVICE_HOST, value: "${API_HOST}"}
    - {name: KUBERNETES_SERVICE_PORT, value: "{{ string(target.api_port) }}"}
ready:
  - [rollout, status, daemonset/aws-cloud-controller-manager]
pods:
  - {name: aws-cloud-controller-manager, daemonset: true, cpu_millicores: 200, host_network: true, on_control_plane: true}
$if design.load_balancing.controller == "in-tree" && cluster.creates_load_balancers:
  endpoints: {elasticloadbalancing: load_balancing.kind}
# From docs/prerequisites.md in kubernetes/cloud-provider-aws, without volumes and routes.
iam:
  statements:
    - Action:
        - ec2:DescribeAvailabilityZones
        - ec2:DescribeInstances
        - ec2:DescribeInstanceTopology
        - ec2:DescribeRegions
        - ec2:DescribeRouteTables
        - ec2:DescribeSecurityGroups
        - ec2:DescribeSubnets
        - ec2:DescribeVpcs
      Resource: "*"
    - $if design.load_balancing.controller == "in-tree" && cluster.creates_load_balancers:
        - Action:
            - ec2:AuthorizeSecurityGroupIngress
            - ec2:CreateSecurityGroup
            - ec2:CreateTags
            - ec2:DeleteSecurityGroup
            - ec2:RevokeSecurityGroupIngress
            - elasticloadbalancing:*
          Resource: "*"
        - Action:
            - iam:CreateServiceLinkedRole
          Resource: "*"
          Condition:
            StringEquals:
              iam:AWSServiceName: elasticloadbalancing.amazonaws.com
