title: AWS Load Balancer Controller
source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/deploy/installation/
as_of: "2026-12-29"
when: design.load_balancing.controller == "aws-lbc" && !cluster.auto_mode
stage: ingress
# The chart generates a new webhook certificate each time that it is rendered, so GitOps controllers
# would never see it as synchronized.
bootstrap: true
depends_on: [gateway-api-crds, pod-identity-webhook]
service_account: aws-load-balancer-controller
chart: {repository: "https://aws.github.io/eks-charts", name: aws-load-balancer-controller}
releases:
  - {kubernetes: ["1.30", "1.37"], version: 3.8.0}
values:
  clusterName: "{{ design.name }}"
  region: "{{ design.placement.region }}"
  vpcId: '{{ design.network.vpc_id == null ? "${VPC_ID}" : design.network.vpc_id }}'
  defaultTargetType: "{{ design.load_balancing.target_type }}"
  $if design.load_balancing.public_by_default:
    defaultLoadBalancerScheme: "{{ cluster.scheme }}"
  defaultTags: "{{ cluster.load_balancer_tags }}"
  # A rerun must not replace the webhook's certificate under the running pods.
  keepTLSSecret: true
  serviceAccount:
    name: aws-load-balancer-controller
    annotations: "{{ addon.role_annotations }}"
  nodeSelector: "{{ cluster.controller_node_selector }}"
  tolerations: "{{ cluster.controller_tolerations }}"
  $for pod_labels in [{"app.kubernetes.io/name":"aws-load-balancer-controller"}]:
    $include spread-on-system-nodes:
  # This webhook would turn every Service of type LoadBalancer into an NLB.
  $if design.load_balancing.kind == "clb": {enableServiceMutatorWebhook: false}
  # Shield and WAF Classic have no VPC endpoints, and that of AWS WAF is created only for a web ACL.
  $if cluster.isolated: {enableShield: false, enableWaf: false, enableWafv2: "{{ cluster.protections.web_acl }}"}
  $if cluster.webhooks_need_host_network:
    hostNetwork: true
    metricsBindAddr: ":9442"
    $if cluster.static_nodes < 2: {replicaCount: 1}
  $if design.security.image_mirror:
    image: {repository: "{{ cluster.mirror }}public.ecr.aws/eks/aws-load-balancer-controller"}
# The controller looks for the Gateway API CRDs only at startup.
$if addon.native && cluster.ingress == "gateway-api-alb":
  prepare:
    - [rollout, restart, deployment/aws-load-balancer-controller]
ready:
  - [rollout, status, deployment/aws-load-balancer-controller]
pods:
  - {name: aws-load-balancer-controller, replicas: '{{ target.distribution == "kops" ? 1 : 2 }}', on_control_plane: "{{ cluster.controllers_on_control_plane }}"}
$if design.load_balancing.kind != "none" && design.load_balancing.count > 0:
  endpoints: {elasticloadbalancing: load_balancing.kind}
$if design.load_balancing.waf != "none" && cluster.protections.web_acl:
  endpoints: {wafv2: load_balancing.waf}
delivers: [load_balancing.controller, load_balancing.public_by_default]
# The release's docs/install/iam_policy.json, without secretsmanager:CreateSecret, which only the
# encryption of QUIC connection IDs needs.
iam:
  statements:
    - Action:
        - iam:CreateServiceLinkedRole
      Resource: "*"
      Condition:
        StringEquals:
          iam:AWSServiceName: elasticloadbalancing.amazonaws.com
    - Action:
        - ec2:DescribeAccountAttributes
        - ec2:DescribeAddresses
        - ec2:DescribeAvailabilityZones
        - ec2:DescribeInternetGateways
        - ec2:DescribeVpcs
        - ec2:DescribeVpcPeeringConnections
        - ec2:DescribeSubnets
        - ec2:DescribeSecurityGroups
        - ec2:DescribeInstances
        - ec2:DescribeNetworkInterfaces
        - ec2:DescribeTags
        - ec2:DescribeCoipPools
        - ec2:DescribeIpamPools
        - ec2:DescribeRouteTables
        - ec2:GetCoipPoolUsage
        - ec2:GetSecurityGroupsForVpc
        - ec2:ValidateSecurityGroupQuotasForInterface
        - elasticloadbalancing:DescribeLoadBalancers
        - elasticloadbalancing:DescribeLoadBalancerAttributes
        - elasticloadbalancing:DescribeListeners
        - elasticloadbalancing:DescribeListenerCertificates
        - elasticloadbalancing:DescribeSSLPolicies
        - elasticloadbalancing:DescribeRules
        - elasticloadbalancing:DescribeTargetGroups
        - elasticloadbalancing:DescribeTargetGroupAttributes
        - elasticloadbalancing:DescribeTargetHealth
        - elasticloadbalancing:DescribeTags
        - elasticloadbalancing:DescribeTrustStores
        - elasticloadbalancing:DescribeListenerAttributes
        - elasticloadbalancing:DescribeCapacityReservation
      Resource: "*"
    - Action:
        - cognito-idp:DescribeUserPoolClient
        - acm:ListCertificates
        - acm:DescribeCertificate
        - iam:ListServerCertificates
        - iam:GetServerCertificate
        - waf-regional:GetWebACL
        - waf-regional:GetWebACLForResource
        - waf-regional:AssociateWebACL
        - waf-regional:DisassociateWebACL
        - wafv2:GetWebACL
        - wafv2:GetWebACLForResource
        - wafv2:AssociateWebACL
        - wafv2:DisassociateWebACL
        - shield:GetSubscriptionState
        - shield:DescribeProtection
        - shield:CreateProtection
        - shield:DeleteProtection
      Resource: "*"
    - Action:
        - ec2:AuthorizeSecurityGroupIngress
        - ec2:RevokeSecurityGroupIngress
        - ec2:CreateSecurityGroup
      Resource: "*"
    - Action:
        - ec2:CreateTags
      Resource:
        - arn:${AWS::Partition}:ec2:*:*:security-group/*
      Condition:
        StringEquals:
          ec2:CreateAction: CreateSecurityGroup
        "Null":
          aws:RequestTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - ec2:CreateTags
        - ec2:DeleteTags
      Resource:
        - arn:${AWS::Partition}:ec2:*:*:security-group/*
      Condition:
        "Null":
          aws:RequestTag/elbv2.k8s.aws/cluster: "true"
          aws:ResourceTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - ec2:DeleteSecurityGroup
      Resource: "*"
      Condition:
        "Null":
          aws:ResourceTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - elasticloadbalancing:CreateLoadBalancer
        - elasticloadbalancing:CreateTargetGroup
      Resource: "*"
      Condition:
        "Null":
          aws:RequestTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - elasticloadbalancing:CreateListener
        - elasticloadbalancing:DeleteListener
        - elasticloadbalancing:CreateRule
        - elasticloadbalancing:DeleteRule
      Resource: "*"
    - Action:
        - elasticloadbalancing:AddTags
        - elasticloadbalancing:RemoveTags
      Resource:
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:targetgroup/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:loadbalancer/net/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:loadbalancer/app/*/*
      Condition:
        "Null":
          aws:RequestTag/elbv2.k8s.aws/cluster: "true"
          aws:ResourceTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - elasticloadbalancing:AddTags
        - elasticloadbalancing:RemoveTags
      Resource:
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:listener/net/*/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:listener/app/*/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:listener-rule/net/*/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:listener-rule/app/*/*/*
    - Action:
        - elasticloadbalancing:AddTags
      Resource:
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:targetgroup/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:loadbalancer/net/*/*
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:loadbalancer/app/*/*
      Condition:
        StringEquals:
          elasticloadbalancing:CreateAction:
            - CreateTargetGroup
            - CreateLoadBalancer
        "Null":
          aws:RequestTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - elasticloadbalancing:ModifyLoadBalancerAttributes
        - elasticloadbalancing:SetIpAddressType
        - elasticloadbalancing:SetSecurityGroups
        - elasticloadbalancing:SetSubnets
        - elasticloadbalancing:DeleteLoadBalancer
        - elasticloadbalancing:ModifyTargetGroup
        - elasticloadbalancing:ModifyTargetGroupAttributes
        - elasticloadbalancing:DeleteTargetGroup
        - elasticloadbalancing:ModifyListenerAttributes
        - elasticloadbalancing:ModifyCapacityReservation
        - elasticloadbalancing:ModifyIpPools
      Resource: "*"
      Condition:
        "Null":
          aws:ResourceTag/elbv2.k8s.aws/cluster: "false"
    - Action:
        - elasticloadbalancing:RegisterTargets
        - elasticloadbalancing:DeregisterTargets
      Resource:
        - arn:${AWS::Partition}:elasticloadbalancing:*:*:targetgroup/*/*
    - Action:
        - elasticloadbalancing:SetWebAcl
        - elasticloadbalancing:ModifyListener
        - elasticloadbalancing:AddListenerCertificates
        - elasticloadbalancing:RemoveListenerCertificates
        - elasticloadbalancing:ModifyRule
        - elasticloadbalancing:SetRulePriorities
      Resource: "*"
