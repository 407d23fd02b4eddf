# How a changed design field reaches a running cluster. The first row that matches decides. A field
# without a row has an unknown effect. See docs/methods/changes.md.
#
# fields:   paths, each with everything below it. group_fields are those of a node group.
# tools:    the row applies only to these.
# when:     conditions of advisor/changes/update_behavior/conditions.py that must all hold. "not" negates one.
# how:      nothing, in place, rolls, new group, manual or new cluster. For a field outside a node
#           group, "rolls" concerns the control plane or etcd, "new workers" every node group, and
#           "new nodes" both.
# takes:    what the user must do if the tool never applies the change.

as_of: "2027-01-02"
sources:
  design: The field describes the cluster, or the tool has no setting for it.
  eks-cluster: Amazon EKS API Reference, UpdateClusterConfig and AssociateEncryptionConfig; createOnlyProperties of AWS::EKS::Cluster
  eks-access: Amazon EKS API Reference, CreateAccessEntry, AssociateAccessPolicy and AssociateIdentityProviderConfig; kops 1.37, addons/authentication.aws
  eks-node-group: Amazon EKS API Reference, UpdateNodegroupConfig and UpdateNodegroupVersion; createOnlyProperties of AWS::EKS::Nodegroup and AWS::EKS::FargateProfile
  eks-subnets: Amazon EKS User Guide, "View Amazon EKS networking requirements for VPC and subnets"; eksctl 0.231, ImportSubnets and SelectNodeGroupSubnets in pkg/vpc/vpc.go; CAPA 2.13, reconcileVpcConfig in pkg/cloud/services/eks/cluster.go
  eks-cni: Amazon EKS User Guide, "Increase the available IP addresses for your Amazon EKS node" and "Deploy Pods in alternate subnets with custom networking"
  vpc: createOnlyProperties of AWS::EC2::VPC and AWS::EC2::Subnet
  ebs: Amazon EBS User Guide, "Modify an Amazon EBS volume using Elastic Volumes operations"
  auto-scaling: Amazon EC2 Auto Scaling API Reference, UpdateAutoScalingGroup
  eksctl-stack: eksctl 0.230, AppendNewClusterStackResource in pkg/cfn/manager/cluster.go, and UseFromClusterStack in pkg/vpc/vpc.go
  eksctl-commands: eksctl 0.230, pkg/ctl, pkg/actions/automode, and "Nodegroup immutability" in userdocs/src/usage/nodegroups.md
  eksctl-user-data: eksctl 0.215, pkg/nodebootstrap/al2023.go and userdata.go
  kops-nodeup: kops 1.37, NewConfig in pkg/apis/nodeup/config.go, whose hash is in each launch template
  kops-release: kops 1.37, pkg/model/resources/nodeup.go, which puts the URL and hash of the release's nodeup in the user data
  kops-addons: kops 1.37, NeedsRollingUpdate in upup/pkg/fi/cloudup/bootstrapchannelbuilder
  kops-nlb: kops 1.37, FindAddresses and CheckChanges in awstasks/network_load_balancer.go, and pkg/nodemodel/nodeupconfigbuilder.go
  kops-launch-template: kops 1.37, buildCloudInstance in awsup/aws_cloud.go, which compares only launch template versions, and the tags in pkg/model/context.go
  kops-network: kops 1.37, pkg/model/awsmodel/network.go
  kops-validation: kops 1.37, pkg/apis/kops/validation/cluster.go and upup/pkg/fi/cloudup/awstasks/ebsvolume.go
  capa: The Cluster API Book, "Updating Machine Infrastructure and Bootstrap Templates"; the webhooks of CAPA 2.13
  kubeadm: Kubernetes documentation, "Reconfiguring a kubeadm cluster"
  kubernetes: Kubernetes documentation, "Version Skew Policy", "Operating etcd clusters" and "Decrypt Confidential Data that is Already Encrypted at Rest"
  karpenter: Karpenter documentation, "Disruption", section "Drift"
  account: eksctl 0.230, pkg/cfn/manager/api.go; kops 1.37, pkg/model/context.go and awstasks/iamrole.go; Karpenter documentation, "Drift"
  in-cluster: The setting belongs to a Helm release, an add-on, a Kubernetes object or an AWS resource beside the cluster.

rows:
  # The tool version of an import is only the release that checks its files.
  - fields: [provisioner.version]
    tools: [kops]
    when: [not imported, changes-kops-release]
    how: new nodes
    source: kops-release
  - fields: [network.prefix_delegation]
    tools: [kops]
    when: [cilium-eni, switches]
    how: new nodes
    source: kops-addons

  - fields: [etcd.topology]  # also on EKS, where the rest of etcd deploys nothing
    how: new cluster
    source: eks-cluster
  # Fields that deploy nothing
  - fields: [network.security_groups_for_pods]
    tools: [kops]
    how: nothing
    source: design
  - fields: [schema_version, title, story, sources, notes, origin, goals, workload, assumptions,
             profile, waivers, quotas, upgrades, provisioner.version, placement.zone_ids,
             control_plane.purchase, control_plane.root.unknown_type, etcd.expected_db_gib,
             etcd.member_rtt_ms, etcd.backup.restore_drill_days, etcd.volume.unknown_type,
             network.nat.imported_gateways, network.subnets.route, network.subnets.free_ips,
             network.vpc_has_public_subnets, network.pod_subnets.free_ips, load_balancing.backend_replicas,
             storage.snapshot_change_percent, storage.efs_gib, storage.unknown_volume_type,
             regions.hosts]
    group_fields: [purchase, always_on, hosts_zonal_volumes, pods_need_imds, expected_root_gib,
                   volumes_per_node, root.unknown_type]
    how: nothing
    source: design
  - fields: [etcd, control_plane.count, control_plane.zones, control_plane.instance_type,
             control_plane.spot, control_plane.root, control_plane.max_surge,
             control_plane.dedicated_apiservers, control_plane.api_load_balancer,
             control_plane.api_scheme, control_plane.api_internal_through_load_balancer,
             control_plane.api_cross_zone, control_plane.dns, control_plane.dns_zone,
             provisioner.state_store, network.node_mask, network.non_masquerade_cidr,
             identity.authorization, identity.discovery_store]
    when: [eks]
    how: nothing
    source: design
  - fields: [identity.eks_auth_mode, identity.creator_admin, identity.pod_identity,
             control_plane.tier, control_plane.support_type, control_plane.zonal_shift,
             control_plane.logs, control_plane.subnet_zones, network.remote_networks]
    when: [not eks]
    how: nothing
    source: design
  - fields: [etcd.instance_type]
    when: [not external-etcd]
    how: nothing
    source: design
  - fields: [network.subnets, network.subnet_layout]
    when: [not changes-subnets, not moves-eksctl-vpc]
    how: nothing
    source: design
  - fields: [network.pod_subnets]
    when: [not changes-pod-subnets]
    how: nothing
    source: design
  - fields: [network.prefix_delegation, network.custom_networking,
             network.security_groups_for_pods, network.pod_vpc_cidr, network.pod_subnets]
    when: [not vpc-cni]
    how: nothing
    source: design

  # The account. Launch templates and node classes have the tags, so a change replaces the nodes.
  - fields: [account.id]
    when: [was-set, not switches]
    how: new cluster
    takes: A cluster cannot move to another AWS account.
    source: design
  - fields: [account.id]
    how: in place
    source: design
  - fields: [account.tags, account.permissions_boundary]
    when: [manual-account-settings]
    how: manual
    takes: Change the tags and the boundary of the cluster's own resources outside the export.
    source: design
  - fields: [account.tags, account.permissions_boundary]
    tools: [eksctl]
    when: [imported]
    how: manual
    takes: >-
      eksctl applies tags and boundaries only to what it creates. Update the existing resources with
      the AWS CLI, and replace the node groups.
    source: account
  - fields: [account.tags]
    tools: [kops]
    how: new nodes
    source: account
  - fields: [account.tags]
    when: [has-instances]
    how: new workers
    source: account
  - fields: [account.tags]
    tools: [eksctl]  # it cannot update a Fargate profile
    how: new workers
    source: account
  - fields: [account.permissions_boundary]
    tools: [eksctl]
    when: [has-node-groups]
    how: new workers
    source: account
  - fields: [account.tags, account.permissions_boundary]
    how: in place
    source: account

  # Fields that are fixed when a cluster is created
  - fields: [name, provisioner.tool, placement.region, placement.outpost, control_plane.managed,
             network.vpc_id, network.ip_family, network.vpc_cidr, network.pod_cidr,
             network.service_cidr, network.non_masquerade_cidr]
    how: new cluster
    source: eks-cluster
  - fields: [kubernetes.version]
    when: [downgrades]
    how: new cluster
    takes: The control plane cannot return to an earlier minor version.
    source: kubernetes
  - fields: [network.cni]
    when: [not from-kubenet]
    how: new cluster
    takes: Pods on different CNIs cannot reach each other while the nodes are replaced.
    source: eks-cni
  - fields: [security.secrets_encryption]
    when: [disables]
    how: new cluster
    takes: The stored Secrets cannot be read without their key.
    source: kubernetes
  - fields: [security.kms_key]
    when: [eks, was-set]
    how: new cluster
    takes: EKS cannot change or remove the KMS key of a cluster.
    source: eks-cluster
  - fields: [identity.eks_auth_mode]
    when: [reverts-auth-mode]
    how: new cluster
    takes: EKS changes the authentication mode only toward API.
    source: eks-cluster
  - fields: [identity.creator_admin]
    tools: [cloudformation, terraform]
    when: [imported]
    how: new cluster
    takes: >-
      The edit replaces the cluster. Instead, give an administrator role an access entry, and then
      delete that of the cluster's creator.
    source: eks-cluster
  - fields: [identity.creator_admin]
    how: manual
    takes: >-
      EKS gives the creator access only when it creates the cluster. Give an administrator role an
      access entry, and then add or delete that of the creator.
    source: eks-cluster

  # Roles and OIDC
  - fields: [identity.oidc]
    when: [not uses-oidc]
    how: nothing
    source: design
  - fields: [identity.roles, identity.oidc]
    tools: [capa, kubeadm]
    how: manual
    takes: The export has no such setting. Follow the manual steps in its README.
    source: design
  - fields: [identity.roles, identity.oidc]
    tools: [cloudformation]
    when: [not eks]
    how: manual
    takes: The export has no such setting. Follow the manual steps in its README.
    source: design
  - fields: [identity.roles]
    when: [eks, aws-auth-only]
    how: manual
    takes: The cluster has no access entries. Edit its aws-auth ConfigMap.
    source: eks-access
  - fields: [identity.roles]
    when: [not eks, toggles-authenticator]
    how: rolls
    source: kops-nodeup
  - fields: [identity.oidc]
    when: [not eks]
    how: rolls
    source: kops-nodeup
  - fields: [identity.roles, identity.oidc]
    how: in place
    source: eks-access

  # The VPC
  - fields: [placement.zones]
    group_fields: [zones]
    when: [eksctl-vpc, adds-items, adds-zone]
    how: new cluster
    takes: >-
      eksctl adds no subnets to a VPC that it created. To keep the cluster, undo this change, create
      a subnet in the new AZ outside eksctl, and add a node group that lists its ID under subnets.
    source: eksctl-stack
  - fields: [placement.zones, network.subnets, control_plane.subnet_zones]
    group_fields: [zones]
    when: [eks, moves-eks-subnets, not eksctl-vpc]
    how: new cluster
    takes: >-
      An EKS control plane stays in the AZs that it was created with, but nodes can use others. To
      keep the cluster, keep the subnets in those AZs, and list the AZs in
      control_plane.subnet_zones.
    source: eks-subnets
  - fields: [control_plane.subnet_zones]
    when: [leaves-zone-unused]
    how: manual
    takes: >-
      Fargate and the default NodeClass of Auto Mode stay in the control plane's AZs. For their
      pods to use another AZ, add a Fargate profile or a NodeClass with its subnets.
    source: eks-subnets
  - fields: [control_plane.subnet_zones]
    how: nothing
    source: design
  - fields: [network.node_subnets]
    when: [eksctl-vpc, changes-eksctl-egress]
    how: new cluster
    takes: >-
      eksctl creates and removes NAT gateways only together with the cluster. To keep the cluster,
      change them and the default routes of the private subnets outside eksctl.
    source: eksctl-stack
  - fields: [network.nat, network.node_subnets]
    tools: [eksctl]
    when: [switches-private-cluster]
    how: new cluster
    takes: &private-cluster eksctl applies privateCluster only when it creates the cluster.
    source: eksctl-stack
  - fields: [control_plane.endpoint.public]
    tools: [eksctl]
    when: [no-nat, switches-private-cluster]
    how: new cluster
    takes: *private-cluster
    source: eksctl-stack
  - fields: [network.nat]
    when: [eksctl-vpc, changes-eksctl-egress]
    how: manual
    takes: >-
      eksctl applies this setting only when it creates the cluster. Change the NAT gateways and the
      default routes of the private subnets outside eksctl.
    source: eksctl-stack
  - fields: [network.nat.mode]
    tools: [kops]
    when: [keeps-nat-gateways, asks-for-one-nat-gateway]
    how: manual
    takes: >-
      kops keeps a NAT gateway in each AZ. To share one, set network.nat.gateway_id, apply that,
      and then delete the others.
    source: kops-network
  - fields: [network.nat.mode]
    when: [keeps-nat-gateways]
    how: nothing
    source: design
  - fields: [network.endpoints, network.endpoints_exist]
    tools: [eksctl]
    when: [changes-eksctl-endpoints]
    how: manual
    takes: >-
      eksctl creates the VPC endpoints of a private cluster only together with it. Change the
      endpoints outside eksctl.
    source: eksctl-stack
  - fields: [network.subnets]
    tools: [eksctl]
    when: [not eksctl-vpc, changes-only-node-zones, has-eksctl-endpoints]
    how: manual
    takes: >-
      eksctl does not update the VPC endpoints that it created. Before nodes start in a new subnet,
      add its route table to the S3 endpoint.
    source: eksctl-stack
  - fields: [network.subnets]
    tools: [eksctl]
    when: [not eksctl-vpc, changes-only-node-zones]
    how: in place
    source: eks-subnets
  - fields: [network.subnets, network.subnet_layout]
    tools: [eksctl]
    how: new cluster
    takes: eksctl keeps the subnets that it created the cluster with.
    source: eksctl-stack
  - fields: [network.pod_vpc_cidr, network.pod_subnets]
    tools: [eksctl]
    when: [moves-eksctl-vpc]
    how: new cluster
    takes: >-
      eksctl cannot create pod subnets, or hand its VPC over to another stack. To keep the cluster,
      undo this change, and manage the pod subnets and their ENIConfigs outside eksctl.
    source: eksctl-stack
  - fields: [placement.zones, network.node_subnets, network.custom_networking, network.subnets,
             network.subnet_layout]
    when: [plans-subnets, replaces-subnet]
    how: new cluster
    takes: >-
      A subnet that is in use cannot be deleted or get another CIDR. To keep the cluster, list its
      subnets in network.subnets, and give any new ones CIDRs that are free.
    source: vpc
  - fields: [network.pod_vpc_cidr, network.pod_subnets, network.custom_networking]
    when: [replaces-pod-subnet]
    how: new cluster
    takes: &pod-subnet-in-use The change deletes a pod subnet that is in use, or the NodePools that run all pods.
    source: vpc
  - fields: [placement.zones]
    when: [has-pod-subnets, replaces-pod-subnet]
    how: new cluster
    takes: *pod-subnet-in-use
    source: vpc
  - fields: [network.node_subnets]
    tools: [kops]
    how: new cluster
    takes: With kops, this is the topology of the whole cluster.
    source: kops-validation
  - fields: [network.nat.mode, network.vpc_dns_hostnames, network.vpc_dns_resolution]
    when: [unmanaged-vpc]
    how: manual
    takes: These files do not manage the VPC. Make the change where the VPC is defined.
    source: design

  # etcd and a self-managed control plane
  - fields: [placement.zones, control_plane.zones, etcd.zones]
    when: [not eks, moves-etcd-member, keeps-etcd-volumes]
    how: new cluster
    takes: The volume of an etcd member cannot leave its AZ.
    source: kops-validation
  - fields: [control_plane.count, etcd.members]
    when: [lowers, keeps-etcd-volumes]
    how: new cluster
    takes: The tool deletes instances without taking them out of etcd, which can end its quorum.
    source: kubernetes
  - fields: [etcd.members]
    tools: [cloudformation]
    when: [external-etcd]
    how: new cluster
    takes: The stack's new members would form a second, empty etcd cluster.
    source: kubernetes
  - fields: [etcd.volume.encrypted]
    when: [keeps-etcd-volumes]
    how: new cluster
    takes: The encryption of an EBS volume cannot change.
    source: kops-validation
  - fields: [etcd.volume.size_gib]
    when: [lowers, keeps-etcd-volumes]
    how: new cluster
    takes: An EBS volume cannot shrink, so the update fails.
    source: ebs
  - fields: [etcd.volume]
    when: [keeps-etcd-volumes]
    how: in place
    source: ebs
  - fields: [etcd.clusters]
    tools: [kops]
    when: [removes-etcd-cluster]
    how: new cluster
    takes: kops cannot remove an etcd cluster.
    source: kops-validation
  - fields: [provisioner.state_store]
    tools: [kops]
    how: new cluster
    takes: In another state store, kops creates a second set of CAs for the same instances.
    source: kops-nodeup
  - fields: &subnet-zones [placement.zones, control_plane.zones, network.subnets]
    tools: [kops]
    when: [api-nlb, removes-subnet-zone]
    how: new cluster
    takes: >-
      kops cannot detach a subnet from the NLB of the API. To keep the cluster, undo this change, and
      take the AZ out of each node group's zones.
    source: kops-nlb
  - fields: *subnet-zones
    tools: [kops]
    when: [api-nlb, not api-hosted-zone, adds-subnet-zone]  # each node has the NLB's addresses
    how: new nodes
    source: kops-nlb
  - fields: [control_plane.count, etcd.members]
    tools: [kops]
    when: [cilium, leaves-single-control-plane]  # Cilium's operator gets a second replica
    how: new nodes
    source: kops-addons
  - fields: [control_plane.spot]
    tools: [kops]
    when: [not imported]  # other manifests can use maxPrice, which is in the launch template
    how: in place
    source: kops-launch-template
  - fields: [control_plane.api_load_balancer, control_plane.dns]
    tools: [kops]
    when: [imported]
    how: new nodes
    source: kops-nodeup
  - fields: [control_plane.api_load_balancer, control_plane.api_scheme, control_plane.dns,
             control_plane.dns_zone]
    how: new cluster
    takes: The address of the API is in its certificate and in the kubeconfig of every node.
    source: kubeadm
  - fields: [control_plane.instance_type, control_plane.spot, control_plane.root,
             control_plane.zones, etcd.instance_type, etcd.zones, etcd.volume]
    tools: [kubeadm]
    how: manual
    takes: kubeadm creates no instances. Join new ones, and remove the old ones one at a time.
    source: kubeadm
  - fields: &control-plane-flags
      [etcd.version, etcd.quota_gib, etcd.election_timeout_ms, etcd.clusters, network.node_mask,
       identity.authentication, identity.authorization, identity.irsa, identity.discovery_store,
       security.secrets_encryption, security.kms_key, security.audit_log]
    tools: [kubeadm]
    how: in place
    source: kubeadm
  - fields: [control_plane.count, etcd.members]
    tools: [capa, kubeadm]
    when: [not lowers]
    how: in place
    source: capa
  - fields: [control_plane.count, etcd.members, etcd.backup.enabled, etcd.backup.interval_minutes]
    tools: [cloudformation]  # all instances have these in their user data
    how: new nodes
    source: auto-scaling
  - fields: *control-plane-flags
    when: [not eks]
    how: rolls
    source: kops-nodeup
  - fields: [control_plane.count, control_plane.zones, control_plane.instance_type,
             control_plane.spot, control_plane.root, control_plane.dedicated_apiservers,
             etcd.members, etcd.zones, etcd.instance_type, etcd.volume]
    how: rolls
    source: auto-scaling
  - fields: [etcd.backup.interval_minutes, etcd.backup.retention_days, addons.pod_identity_webhook,
             addons.metrics_server, control_plane.api_internal_through_load_balancer]
    tools: [kops]
    how: rolls
    source: kops-nodeup
  - fields: [network.kube_proxy]
    tools: [cloudformation]
    when: [not eks]
    how: rolls
    source: auto-scaling
  - fields: [network.kube_proxy, security.bastion]
    tools: [capa]
    when: [not eks]
    how: rolls
    source: capa

  # Settings that every node takes on when it starts
  - fields: [network.node_subnets]
    tools: [kubeadm]
    how: manual
    takes: &join-nodes kubeadm creates no instances. Join new nodes, and then drain and remove the old ones.
    source: kubeadm
  - fields: [placement.zones]
    tools: [kubeadm]
    when: [removes-items]
    how: manual
    takes: *join-nodes
    source: kubeadm
  - fields: [network.pod_vpc_cidr, network.pod_subnets]
    when: [not assigns-pod-subnets]  # running nodes find tagged subnets for their next ENI
    how: in place
    source: eks-cni
  - fields: [kubernetes.version]
    when: [eks]
    how: in place
    source: eks-cluster
  - fields: [kubernetes.version, network.cni, network.node_subnets]
    when: [not eks]
    how: new nodes
    source: kubernetes
  - fields: [network.kube_proxy, network.dns.node_local, network.encryption, network.hubble,
             network.cilium_identity, network.network_policy_agent, network.prefix_delegation,
             network.custom_networking, security.image_registry]
    tools: [kops]
    how: new nodes
    source: kops-addons
  - fields: [load_balancing.ingress]
    tools: [kops]
    when: [switches-cilium-gateway]
    how: new nodes
    source: kops-addons
  - fields: [mesh]
    tools: [kops]
    when: [cilium, switches-ambient-mesh]
    how: new nodes
    source: kops-addons
  - fields: [autoscaling.engine, autoscaling.interruption]
    tools: [kops]
    when: [switches-termination-handler]  # it finds its instances by a tag
    how: new nodes
    source: kops-launch-template
  - fields: [autoscaling.cluster_autoscaler.groups_without_labels]
    when: [relabels-nodes]
    how: new workers
    source: kops-launch-template
  - group_fields: [runtime_version]  # kops has one containerd release for all nodes
    tools: [kops]
    how: new nodes
    source: kops-nodeup
  - fields: [security.ssh_cidrs]
    tools: [cloudformation]
    when: [not eks, switches]
    how: new nodes
    source: auto-scaling
  - fields: [network.cni, network.node_subnets, network.prefix_delegation, network.pod_vpc_cidr,
             network.custom_networking, network.pod_subnets, network.security_groups_for_pods]
    how: new workers
    source: eks-cni
  - fields: [placement.zones]
    when: [removes-items]
    how: new workers
    source: auto-scaling
  - fields: [placement.zones]
    when: [eks, moves-node-group]
    how: new workers
    source: eks-node-group

  # What eksctl sets up only with the cluster
  - fields: [autoscaling.engine]
    group_fields: [kind]
    tools: [eksctl]
    when: [adds-karpenter, imported]
    how: manual
    takes: >-
      eksctl sets up Karpenter only when it creates the cluster. Install it with Helm, and then move
      the workloads.
    source: eksctl-commands
  - fields: [autoscaling.engine]
    group_fields: [kind]
    tools: [eksctl]
    when: [adds-karpenter]
    how: new cluster
    takes: >-
      eksctl sets up Karpenter only when it creates the cluster. To keep the cluster, create its IAM
      roles and interruption queue yourself, and install it with Helm.
    source: eksctl-commands
  - fields: [autoscaling.karpenter.version]
    tools: [eksctl]
    when: [imported]
    how: manual
    takes: eksctl installs Karpenter only with the cluster. Upgrade its CRDs and its Helm release.
    source: eksctl-commands
  - fields: [autoscaling.interruption]
    tools: [eksctl]
    when: [adds-interruption-queue]
    how: new cluster
    takes: >-
      eksctl creates Karpenter's interruption queue only with the cluster. To keep the cluster,
      create the queue and its rules yourself, and set settings.interruptionQueue in the chart.
    source: eksctl-commands
  - fields: [identity.pod_identity]
    tools: [eksctl]
    when: [not imported]
    how: new cluster
    takes: >-
      eksctl neither creates nor removes the default associations of an installed add-on. To keep
      the cluster, change the IAM role of each add-on with aws eks update-addon.
    source: eksctl-commands

  # Settings that change without replacing an instance
  - fields: [control_plane.tier, control_plane.support_type, control_plane.zonal_shift,
             control_plane.deletion_protection, control_plane.logs, control_plane.endpoint,
             identity.eks_auth_mode, identity.authentication, identity.irsa, identity.pod_identity,
             security.secrets_encryption, security.kms_key, security.audit_log,
             network.remote_networks]
    how: in place
    source: eks-cluster
  - fields: [placement.zones, network.additional_vpc_cidrs, network.vpc_dns_hostnames,
             network.vpc_dns_resolution, network.flow_logs, network.peer_cidrs,
             network.api_client_cidrs, network.subnets, network.subnet_layout, network.nat,
             network.endpoints, network.endpoints_exist, control_plane.api_cross_zone,
             control_plane.api_internal_through_load_balancer, control_plane.private_path,
             security.ssh_cidrs, security.bastion]
    how: in place
    source: vpc
  - fields: [addons, autoscaling, load_balancing, mesh, observability, platform, regions, storage,
             provisioner.state_store, control_plane.max_surge, etcd.backup, network.kube_proxy,
             network.network_policy_agent, network.security_group_mode, network.cilium_identity,
             network.hubble, network.calico_bpf, network.encryption, network.zone_aware_routing,
             network.dns, security.network_policy, security.pod_security, security.policy_engine,
             security.secrets_delivery, security.image_scanning, security.runtime_monitoring,
             security.image_mirror, security.image_registry]
    group_fields: [placeholder_pods]
    how: in place
    source: in-cluster

  # Node groups
  - group_fields: [name, kind]
    how: new group
    source: eks-node-group
  - group_fields: [min, desired, max, rollout, auto_repair, az_rebalance]
    how: in place
    source: eks-node-group
  - fields: [NodePool.limits]  # of a manifest, which only compare --base lists
    how: in place
    source: karpenter
  - group_fields: [consolidation_policy]
    how: in place
    source: karpenter
  - group_fields: [termination_grace_period]  # part of the template, so the nodes drift
    how: rolls
    source: karpenter
  - group_fields: [instance_types, instance_categories]
    when: [node-pool, was-set, not removes-items]
    how: in place
    source: karpenter
  - group_fields: [group_per_zone, warm_pool]
    when: [node-pool]
    how: nothing
    source: design
  - group_fields: &node-settings
      [instance_types, instance_categories, architecture, zones, spot_percent, on_demand_base, os,
       image_family, custom_image, ssh, kubernetes_version, runtime, runtime_version, cgroup,
       max_pods, root, public_ip, imds, efa, instance_store, labels, taints]
    when: [node-pool]
    how: rolls
    source: karpenter
  - group_fields: [labels, zones]
    when: [fargate]
    how: new group
    source: eks-node-group
  - group_fields: *node-settings
    when: [fargate]
    how: nothing
    source: design
  - group_fields: [group_per_zone]
    how: new group
    source: auto-scaling
  - group_fields: [labels, taints]
    tools: [capa]
    when: [managed-group, not imported]
    how: rolls
    source: capa
  - group_fields: [labels, taints]
    tools: [eksctl]
    when: [ubuntu-or-custom-ami]
    how: new group
    source: eksctl-user-data
  - group_fields: [labels, taints]
    when: [managed-group]
    how: in place
    source: eks-node-group
  - group_fields: [kubernetes_version]
    when: [managed-group]
    how: rolls
    source: eks-node-group
  - group_fields: *node-settings
    tools: [eksctl]
    how: new group
    source: eksctl-commands
  - group_fields: [warm_pool]
    tools: [eksctl]
    how: new group
    source: eksctl-commands
  - group_fields: [warm_pool]
    tools: [kops]
    when: [switches]
    how: rolls
    source: kops-nodeup
  - group_fields: [warm_pool]
    how: in place
    source: auto-scaling
  - group_fields: [spot_percent, on_demand_base, instance_types]
    tools: [kops]
    when: [not imported, keeps-launch-type]
    how: in place
    source: kops-launch-template
  - group_fields: [zones]
    tools: [kops]
    when: [was-set, adds-items, not removes-items, not adds-zone]
    how: in place
    source: kops-launch-template
  - group_fields: [public_ip]  # the readers take it from the group's subnets
    when: [managed-group, imported]
    how: new group
    source: eks-node-group
  - group_fields: [ssh, max_pods, root, public_ip, imds, efa, instance_store]
    when: [managed-group, launch-template]
    how: rolls
    source: eks-node-group
  - group_fields: [custom_image]
    when: [managed-group, not switches]
    how: rolls
    source: eks-node-group
  - group_fields: [instance_types]
    when: [managed-group, type-in-launch-template]
    how: rolls
    source: eks-node-group
  - group_fields: *node-settings
    when: [managed-group]
    how: new group
    source: eks-node-group
  - group_fields: [labels, taints, max_pods]
    tools: [kubeadm]
    how: rolls
    source: kubeadm
  - group_fields: *node-settings
    tools: [kubeadm]
    how: manual
    takes: *join-nodes
    source: kubeadm
  - group_fields: *node-settings
    how: rolls
    source: auto-scaling
