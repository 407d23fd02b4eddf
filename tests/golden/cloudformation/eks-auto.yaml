# Cluster eks-auto for CloudFormation, written by k8s-advisor V.
# EKS Auto Mode
#
# Checked offline: types and properties are those CloudFormation knows; names, zones, ranges and
#   sizes are those of the design; k8s-advisor check lists what AWS refuses.
# Only AWS can check: quotas, free addresses, instance types sold in each zone, versions of
#   Kubernetes and of add-ons with what they are told, zone ids that EKS refuses, keys, and ids of
#   what exists already.
#
# Apply, in this order:
#   $ aws cloudformation deploy --region eu-central-1 --stack-name eks-auto --template-file eks-auto.yaml --capabilities CAPABILITY_IAM
#   $ aws cloudformation update-termination-protection --enable-termination-protection --region eu-central-1 --stack-name eks-auto
#   $ aws eks update-kubeconfig --region eu-central-1 --name eks-auto
#   $ kubectl apply -f eks-auto-storage.yaml
# Files that belong to this export: eks-auto-storage.yaml.
# Whoever deploys the stack administers the cluster; add --parameter-overrides
#   AdminRoleArn=arn:... for the role of everybody else.
# Upgrades: raise KubernetesVersion by one minor at a time; the control plane goes first, then
#   the nodes, group by group.
#
# Approximated (5):
#   load_balancing.controller -> Cluster.KubernetesNetworkConfig.ElasticLoadBalancing: a part of
#     Auto Mode
#   load_balancing.ingress -> Cluster.ComputeConfig: Auto Mode makes ALBs; add an IngressClass
#   nodes.pools[general-purpose].instance_types -> Cluster.ComputeConfig.NodePools: AWS picks
#     types of the families c, m and r
#   storage.snapshots -> SnapshotControllerAddon: the schedule is a tool of its own
#   identity.pod_identity -> Cluster.ComputeConfig: for add-ons and controllers; Auto Mode has
#     it
#
# Not expressible, still to be done elsewhere (14):
#   regions.backup_regions: copy snapshots with AWS Backup
#   network.network_policy_agent: Auto Mode runs its own network plugin; set it in a NodeClass
#   nodes.pools[general-purpose].max: the pools Auto Mode brings have no limit; add a pool with
#     one
#   identity.creator_admin: the creator sets the cluster up: give a role of your administrators
#     an access entry, then take the creator's (aws eks delete-access-entry)
#   security.network_policy: nothing enforces policies: switch network.network_policy_agent on
#   security.pod_security: label each namespace: pod-security.kubernetes.io/enforce
#   security.secrets_delivery: install it after the cluster, by chart or GitOps
#   security.image_scanning: a setting of the registry (ECR) or of the pipeline
#   security.runtime_monitoring: a setting of the account: GuardDuty, with automated agents
#   observability.metrics: collecting metrics is installed after the cluster, by chart or GitOps
#   observability.logging: log shipping is installed after the cluster, by chart or GitOps
#   observability.alerting: alerting is installed after the cluster, by chart or GitOps
#   platform.gitops: GitOps is installed after the cluster, by chart or GitOps
#   platform.backup_tool: Velero or AWS Backup is set up after the cluster
AWSTemplateFormatVersion: "2010-09-09"
Description: EKS cluster eks-auto
Parameters:
  # EKS picks the patch.
  KubernetesVersion:
    Type: String
    Default: "1.36"
    AllowedPattern: "1\\.[0-9]{2,3}"
    Description: "One minor at a time; the control plane goes first, then the nodes"
  # Without it the whole internet may knock.
  ApiCidrs:
    Type: CommaDelimitedList
    Default: 203.0.113.0/24
    Description: Who may reach the public endpoint of the API
  AdminRoleArn:
    Type: String
    Default: ""
    AllowedPattern: "|arn:[a-z-]+:iam::[0-9]{12}:role/.+"
    Description: "A role whose holders administer the cluster; empty: the deployer alone"
  ZoneA:
    Type: AWS::EC2::AvailabilityZone::Name
    Default: eu-central-1a
    Description: Where its subnets stand; letters differ between accounts
  ZoneB:
    Type: AWS::EC2::AvailabilityZone::Name
    Default: eu-central-1b
    Description: Where its subnets stand; letters differ between accounts
  ZoneC:
    Type: AWS::EC2::AvailabilityZone::Name
    Default: eu-central-1c
    Description: Where its subnets stand; letters differ between accounts
Conditions:
  HasAdminRole:
    Fn::Not:
      - Fn::Equals:
          - Ref: AdminRoleArn
          - ""
Resources:
  # A VPC of its own.
  Vpc:
    Type: AWS::EC2::VPC
    Properties:
      CidrBlock: 10.0.0.0/16
      EnableDnsHostnames: true
      EnableDnsSupport: true
      Tags:
        - Key: Name
          Value: eks-auto-vpc
  InternetGateway:
    Type: AWS::EC2::InternetGateway
    Properties:
      Tags:
        - Key: Name
          Value: eks-auto-igw
  InternetGatewayAttachment:
    Type: AWS::EC2::VPCGatewayAttachment
    Properties:
      VpcId:
        Ref: Vpc
      InternetGatewayId:
        Ref: InternetGateway
  PrivateSubnetA:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneA
      CidrBlock: 10.0.32.0/19
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneA}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/internal-elb
          Value: "1"
  PrivateSubnetB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneB
      CidrBlock: 10.0.64.0/19
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneB}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/internal-elb
          Value: "1"
  PrivateSubnetC:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneC
      CidrBlock: 10.0.96.0/19
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneC}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/internal-elb
          Value: "1"
  PublicSubnetA:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneA
      CidrBlock: 10.0.0.0/22
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-public-${ZoneA}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/elb
          Value: "1"
  PublicSubnetB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneB
      CidrBlock: 10.0.4.0/22
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-public-${ZoneB}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/elb
          Value: "1"
  PublicSubnetC:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId:
        Ref: Vpc
      AvailabilityZone:
        Ref: ZoneC
      CidrBlock: 10.0.8.0/22
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-public-${ZoneC}"
        - Key: kubernetes.io/cluster/eks-auto
          Value: owned
        - Key: kubernetes.io/role/elb
          Value: "1"
  NatAAddress:
    Type: AWS::EC2::EIP
    DependsOn: InternetGatewayAttachment
    Properties:
      Domain: vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneA}"
  # A gateway in each zone: no zone depends on another one for its way out.
  NatA:
    Type: AWS::EC2::NatGateway
    DependsOn: InternetGatewayAttachment
    Properties:
      SubnetId:
        Ref: PublicSubnetA
      AllocationId:
        Fn::GetAtt:
          - NatAAddress
          - AllocationId
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneA}"
  NatBAddress:
    Type: AWS::EC2::EIP
    DependsOn: InternetGatewayAttachment
    Properties:
      Domain: vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneB}"
  NatB:
    Type: AWS::EC2::NatGateway
    DependsOn: InternetGatewayAttachment
    Properties:
      SubnetId:
        Ref: PublicSubnetB
      AllocationId:
        Fn::GetAtt:
          - NatBAddress
          - AllocationId
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneB}"
  NatCAddress:
    Type: AWS::EC2::EIP
    DependsOn: InternetGatewayAttachment
    Properties:
      Domain: vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneC}"
  NatC:
    Type: AWS::EC2::NatGateway
    DependsOn: InternetGatewayAttachment
    Properties:
      SubnetId:
        Ref: PublicSubnetC
      AllocationId:
        Fn::GetAtt:
          - NatCAddress
          - AllocationId
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-nat-${ZoneC}"
  PublicRouteTable:
    Type: AWS::EC2::RouteTable
    Properties:
      VpcId:
        Ref: Vpc
      Tags:
        - Key: Name
          Value: eks-auto-public
  PublicDefaultRoute:
    Type: AWS::EC2::Route
    DependsOn: InternetGatewayAttachment
    Properties:
      RouteTableId:
        Ref: PublicRouteTable
      DestinationCidrBlock: 0.0.0.0/0
      GatewayId:
        Ref: InternetGateway
  PublicSubnetARoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PublicSubnetA
      RouteTableId:
        Ref: PublicRouteTable
  PublicSubnetBRoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PublicSubnetB
      RouteTableId:
        Ref: PublicRouteTable
  PublicSubnetCRoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PublicSubnetC
      RouteTableId:
        Ref: PublicRouteTable
  PrivateRouteTableA:
    Type: AWS::EC2::RouteTable
    Properties:
      VpcId:
        Ref: Vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneA}"
  PrivateDefaultRouteA:
    Type: AWS::EC2::Route
    Properties:
      RouteTableId:
        Ref: PrivateRouteTableA
      DestinationCidrBlock: 0.0.0.0/0
      NatGatewayId:
        Ref: NatA
  PrivateSubnetARoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PrivateSubnetA
      RouteTableId:
        Ref: PrivateRouteTableA
  PrivateRouteTableB:
    Type: AWS::EC2::RouteTable
    Properties:
      VpcId:
        Ref: Vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneB}"
  PrivateDefaultRouteB:
    Type: AWS::EC2::Route
    Properties:
      RouteTableId:
        Ref: PrivateRouteTableB
      DestinationCidrBlock: 0.0.0.0/0
      NatGatewayId:
        Ref: NatB
  PrivateSubnetBRoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PrivateSubnetB
      RouteTableId:
        Ref: PrivateRouteTableB
  PrivateRouteTableC:
    Type: AWS::EC2::RouteTable
    Properties:
      VpcId:
        Ref: Vpc
      Tags:
        - Key: Name
          Value:
            Fn::Sub: "eks-auto-private-${ZoneC}"
  PrivateDefaultRouteC:
    Type: AWS::EC2::Route
    Properties:
      RouteTableId:
        Ref: PrivateRouteTableC
      DestinationCidrBlock: 0.0.0.0/0
      NatGatewayId:
        Ref: NatC
  PrivateSubnetCRoutes:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties:
      SubnetId:
        Ref: PrivateSubnetC
      RouteTableId:
        Ref: PrivateRouteTableC
  # A way to AWS inside the network: gateways are free, interfaces are paid.
  EndpointS3:
    Type: AWS::EC2::VPCEndpoint
    Properties:
      VpcEndpointType: Gateway
      ServiceName:
        Fn::Sub: "com.amazonaws.${AWS::Region}.s3"
      VpcId:
        Ref: Vpc
      RouteTableIds:
        - Ref: PublicRouteTable
        - Ref: PrivateRouteTableA
        - Ref: PrivateRouteTableB
        - Ref: PrivateRouteTableC
  FlowLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /aws/vpc/eks-auto/flows
      RetentionInDays: 30
  FlowLogRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: vpc-flow-logs.amazonaws.com
            Action: sts:AssumeRole
      Policies:
        - PolicyName: write
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action:
                  - logs:CreateLogStream
                  - logs:DescribeLogStreams
                  - logs:PutLogEvents
                Resource:
                  Fn::GetAtt:
                    - FlowLogGroup
                    - Arn
              - Effect: Allow
                Action:
                  - logs:DescribeLogGroups
                Resource: "*"
  # Who talked to whom; paid by the gigabyte.
  FlowLog:
    Type: AWS::EC2::FlowLog
    Properties:
      ResourceType: VPC
      ResourceId:
        Ref: Vpc
      TrafficType: ALL
      LogDestinationType: cloud-watch-logs
      LogDestination:
        Fn::GetAtt:
          - FlowLogGroup
          - Arn
      DeliverLogsPermissionArn:
        Fn::GetAtt:
          - FlowLogRole
          - Arn
  ClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: eks.amazonaws.com
            Action:
              - sts:AssumeRole
              - sts:TagSession
      ManagedPolicyArns:
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSClusterPolicy"
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSBlockStoragePolicy"
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSComputePolicy"
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSLoadBalancingPolicy"
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSNetworkingPolicy"
  # Secrets under a key of your own: set now, for adding it later replaces the cluster.
  SecretsKey:
    Type: AWS::KMS::Key
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      Description: Secrets of the cluster eks-auto
      EnableKeyRotation: true
      KeyPolicy:
        Version: "2012-10-17"
        Statement:
          - Sid: Account
            Effect: Allow
            Principal:
              AWS:
                Fn::Sub: "arn:${AWS::Partition}:iam::${AWS::AccountId}:root"
            Action: kms:*
            Resource: "*"
          - Sid: Logs
            Effect: Allow
            Principal:
              Service:
                Fn::Sub: "logs.${AWS::Region}.amazonaws.com"
            Action:
              - kms:Encrypt*
              - kms:Decrypt*
              - kms:ReEncrypt*
              - kms:GenerateDataKey*
              - kms:Describe*
            Resource: "*"
            Condition:
              ArnEquals:
                kms:EncryptionContext:aws:logs:arn:
                  Fn::Sub: "arn:${AWS::Partition}:logs:${AWS::Region}:${AWS::AccountId}:log-group:/aws/eks/eks-auto/cluster"
  SecretsKeyAlias:
    Type: AWS::KMS::Alias
    Properties:
      AliasName: alias/eks-auto-secrets
      TargetKeyId:
        Ref: SecretsKey
  ClusterLogs:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /aws/eks/eks-auto/cluster
      # Without it logs are kept for ever.
      RetentionInDays: 30
      KmsKeyId:
        Fn::GetAtt:
          - SecretsKey
          - Arn
  Cluster:
    Type: AWS::EKS::Cluster
    DependsOn: ClusterLogs
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      Name: eks-auto
      Version:
        Ref: KubernetesVersion
      RoleArn:
        Fn::GetAtt:
          - ClusterRole
          - Arn
      ResourcesVpcConfig:
        SubnetIds:
          - Ref: PrivateSubnetA
          - Ref: PrivateSubnetB
          - Ref: PrivateSubnetC
        # Nodes reach the API inside the VPC.
        EndpointPrivateAccess: true
        # Answers on the internet, to the ranges above.
        EndpointPublicAccess: true
        PublicAccessCidrs:
          Ref: ApiCidrs
      KubernetesNetworkConfig:
        # Pods and Services use IPv4.
        IpFamily: ipv4
        # Outside the VPC.
        ServiceIpv4Cidr: 172.20.0.0/16
        ElasticLoadBalancing:
          Enabled: true
      AccessConfig:
        # Access entries alone say who may come in.
        AuthenticationMode: API
        BootstrapClusterCreatorAdminPermissions: true
      # The add-ons below do it; changing this replaces the cluster.
      BootstrapSelfManagedAddons: false
      ComputeConfig:
        # EKS runs nodes, volumes and load balancers, for a share of the instance price.
        Enabled: true
        NodePools:
          - general-purpose
          - system
        NodeRoleArn:
          Fn::GetAtt:
            - NodeRole
            - Arn
      StorageConfig:
        BlockStorage:
          Enabled: true
      UpgradePolicy:
        # Upgraded at the end of standard support; absent means six times the fee from then on.
        SupportType: STANDARD
      ZonalShiftConfig:
        # Moves traffic out of a zone that fails.
        Enabled: true
      EncryptionConfig:
        - Provider:
            KeyArn:
              Fn::GetAtt:
                - SecretsKey
                - Arn
          Resources:
            - secrets
      Logging:
        ClusterLogging:
          # Paid by the gigabyte.
          EnabledTypes:
            - Type: api
            - Type: audit
            - Type: authenticator
      # To delete the cluster takes two steps.
      DeletionProtection: true
  AdminAccess:
    Type: AWS::EKS::AccessEntry
    Condition: HasAdminRole
    Properties:
      ClusterName:
        Ref: Cluster
      PrincipalArn:
        Ref: AdminRoleArn
      AccessPolicies:
        - PolicyArn:
            Fn::Sub: "arn:${AWS::Partition}:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy"
          AccessScope:
            Type: cluster
  NodeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: ec2.amazonaws.com
            Action: sts:AssumeRole
      ManagedPolicyArns:
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEKSWorkerNodeMinimalPolicy"
        - Fn::Sub: "arn:${AWS::Partition}:iam::aws:policy/AmazonEC2ContainerRegistryPullOnly"
  MetricsServerAddon:
    Type: AWS::EKS::Addon
    Properties:
      ClusterName:
        Ref: Cluster
      # Autoscaling of pods reads CPU and memory from it.
      AddonName: metrics-server
      ResolveConflicts: OVERWRITE
  SnapshotControllerAddon:
    Type: AWS::EKS::Addon
    Properties:
      ClusterName:
        Ref: Cluster
      # VolumeSnapshot objects become EBS snapshots.
      AddonName: snapshot-controller
      ResolveConflicts: OVERWRITE
  CertManagerAddon:
    Type: AWS::EKS::Addon
    Properties:
      ClusterName:
        Ref: Cluster
      # Certificates for webhooks.
      AddonName: cert-manager
      ResolveConflicts: OVERWRITE
  # What writes records; narrow it to your zones.
  ExternalDnsRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: pods.eks.amazonaws.com
            Action:
              - sts:AssumeRole
              - sts:TagSession
      Policies:
        - PolicyName: external-dns
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action:
                  - route53:ChangeResourceRecordSets
                Resource:
                  - Fn::Sub: "arn:${AWS::Partition}:route53:::hostedzone/*"
              - Effect: Allow
                Action:
                  - route53:ListHostedZones
                  - route53:ListResourceRecordSets
                  - route53:ListTagsForResources
                  - route53:ListTagsForResource
                Resource: "*"
  ExternalDnsAddon:
    Type: AWS::EKS::Addon
    Properties:
      ClusterName:
        Ref: Cluster
      # Keeps the names of Services and Ingresses in the hosted zones.
      AddonName: external-dns
      ResolveConflicts: OVERWRITE
      PodIdentityAssociations:
        - ServiceAccount: external-dns
          RoleArn:
            Fn::GetAtt:
              - ExternalDnsRole
              - Arn
Outputs:
  ClusterName:
    Value:
      Ref: Cluster
  ClusterArn:
    Value:
      Fn::GetAtt:
        - Cluster
        - Arn
  ClusterEndpoint:
    Value:
      Fn::GetAtt:
        - Cluster
        - Endpoint
  ClusterSecurityGroupId:
    Value:
      Fn::GetAtt:
        - Cluster
        - ClusterSecurityGroupId
  VpcId:
    Value:
      Ref: Vpc
  PrivateSubnetIds:
    Value:
      Fn::Join:
        - ","
        - - Ref: PrivateSubnetA
          - Ref: PrivateSubnetB
          - Ref: PrivateSubnetC
  PublicSubnetIds:
    Value:
      Fn::Join:
        - ","
        - - Ref: PublicSubnetA
          - Ref: PublicSubnetB
          - Ref: PublicSubnetC
