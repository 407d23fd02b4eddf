"""What each tool does with a changed setting of its files, without asking k8s-advisor.

The patterns match the results of ``field_edits.list_changed_settings``. A setting that none
matches is changed in place.
"""

import re

from advisor.formats.aws.schemas import list_replacement_properties


def _match_create_only(kind):
    """From the createOnlyProperties of the CloudFormation resource schemas."""
    return rf"{kind}\.({'|'.join(list_replacement_properties(f'AWS::{kind}'))})\b"


REFUSED = {
    # eksctl 0.230 only appends to the cluster's stack (pkg/cfn/manager/cluster.go).
    "eksctl": r"ClusterConfig\.(vpc\.(nat|cidr|subnets)|privateCluster|kubernetesNetworkConfig)",
    "cloudformation": "|".join(map(_match_create_only, ("EC2::Subnet", "EC2::VPC")))
    + r"|EKS::Cluster\.(Name|KubernetesNetworkConfig\.(IpFamily|Service))|EC2::Volume\.Encrypted",
    # ForceNew in hashicorp/aws 6.46, as planned in test_terraform_change_effects.py
    "terraform": r"aws_vpc\.cidr_block|aws_eks_cluster\.name",
    # kops 1.37: CheckChanges in awstasks/vpc.go; docs/cluster_spec.md
    "kops": r"Cluster\.(networkCIDR|serviceClusterIPRange|podCIDR|configBase)",
    # CAPA 2.13: ValidateUpdate in awscluster_webhook.go
    "capa": r"AWSCluster\.controlPlaneLoadBalancer\.scheme",
    "kubeadm": r"ClusterConfiguration\.networking\.(service|pod)Subnet",
}
POSSIBLE_MANUALLY = {
    "eksctl": r"ClusterConfig\.(vpc\.nat|privateCluster\.additionalEndpointServices)",
}
"""Those of ``REFUSED`` that only concern the VPC, which the user can change without the tool."""
NEW_GROUP = {
    # eksctl never updates a group. The EKS API can change these of a managed one.
    "eksctl": r"-(managedN|n)odeGroups|(managedN|n)odeGroups\.(?!minSize|maxSize|desiredCap|asgSusp"
    r"|labels|taints|updateConfig|nodeRepair|propagateASG|tags)|nodeGroups\.(labels|taints)",
    "cloudformation": f"-EKS::Nodegroup|{_match_create_only('EKS::Nodegroup')}",
    "terraform": r"-aws_eks_node_group|aws_eks_node_group\.(instance_types|ami_type|capacity_type"
    r"|disk_size|subnet_ids|remote_access|node_group_name)",
    # CAPA 2.13: validateImmutable in awsmanagedmachinepool_webhook.go
    "capa": r"-AWSManagedMachinePool|AWSManagedMachinePool\.(amiType|capacityType|diskSize|avail)",
}
NEW_WORKERS = {
    # A new launch template version: Amazon EKS User Guide, "Update a managed node group"
    "cloudformation": r"Worker(EC2::LaunchTemplate\.|AutoScaling.*(Mixed|VPCZone))"
    r"|-WorkerAutoScaling::AutoS",
    "terraform": r"aws_launch_template\.(?!depends_on)|-aws_autoscaling_group$"
    r"|aws_autoscaling_group\.(mixed|vpc_zone|for_each)",
    # kops 1.37: NewConfig in pkg/apis/nodeup/config.go, and NeedsRollingUpdateAll of its add-ons
    "kops": r"-NodeGroup|NodeGroup\.(?!minSize|maxSize|rollingUpdate|suspendProc|autoscale|mixed)"
    r"|Cluster\.(containerd|kubelet|kubeProxy|kubeDNS\.nodeLocal|networking\.(cilium|amazon)|assets)",
    # The Cluster API Book, "Updating Machine Infrastructure and Bootstrap Templates"
    "capa": r"(AWSMachineTemplate|KubeadmConfigTemplate|NodeadmConfig)\.|.*awsLaunchTemplate"
    r"|-MachineDeployment|Machine(Deployment|Pool)\.template\.spec",
    # Kubernetes documentation, "Reconfiguring a kubeadm cluster"
    "kubeadm": r"-JoinConfiguration|JoinConfiguration\.(nodeRegistration|patches)",
}
DRIFT = r"-NodePool|NodePool\.template|EC2NodeClass\."
"""Karpenter documentation, "Disruption"."""
NEW_CONTROL_PLANE = {
    "cloudformation": r"EC2::LaunchTemplate\.",
    "kops": r"(ControlPlane|Master)Group\.(?!mixed)|Cluster\.(kubeAPIServer|kubeControllerManager"
    r"|authentication|authorization|encryptionConfig|serviceAccountIssuerDiscovery|fileAssets)",
    "capa": r"ControlPlaneAWSMachineTemplate\.|KubeadmControlPlane\.(kubeadmConfigSpec|version)",
}


def select_settings(settings, *patterns):
    """Return the ``settings`` that start with any of the patterns, which may be None."""
    wanted = [pattern for pattern in patterns if pattern]
    return sorted(each for each in settings if any(re.match(pattern, each) for pattern in wanted))
