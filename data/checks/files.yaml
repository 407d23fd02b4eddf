# The file checks that only Python code defines.
# `explain`, `rules` and docs/file-checks.md read this file. `severity` is the highest one.
# A check that is the alias of a rule is described by that rule, and is not listed here.
ADV-000:
  title: Rule is invalid or could not be evaluated
  severity: warning
  why: A rule file is invalid, or its condition failed on this design. The rule was skipped, so the problem that it checks for is not reported. This finding cannot be waived.
  remedy: Correct the rule file that the finding names, and validate it with `k8s-advisor rules lint PACK`.

FILE-001:
  title: Value cannot be stored in a design
  severity: warning
  why: A design cannot hold the value, so the import omits it and the results do not reflect it.
  remedy: Correct the value if it is a mistake. The finding says why it was omitted.
FILE-002:
  title: Region is unknown or has no prices
  severity: error
  why: A Region that does not exist is an error. A Region without price data, such as GovCloud or China, is a warning, because the cost estimate is empty and cost rules are skipped.
  remedy: Correct the name of the Region, or run `k8s-advisor prices refresh --region REGION`.
FILE-003:
  title: Component option is not supported by this Kubernetes version
  severity: error
  why: The file's Kubernetes version rejects a feature gate, flag, admission plugin or `--runtime-config` entry, so the component does not start.
  remedy: Remove the option, or replace it as the finding says.
FILE-004:
  title: Kubelet rejects its configuration
  severity: error
  why: The kubelet does not start with this value or combination of settings, so the node never joins. The check also reads `bootstrap.sh` arguments and nodeadm documents in user data.
  remedy: Correct the kubelet setting that the finding names.

CAPA-003:
  title: Referenced Secret is not in the manifests
  severity: warning
  why: Control plane nodes get a file from the Secret, and cannot start without it.
  remedy: Create the Secret before you apply the manifests. For the encryption key, the finding shows the command.
CAPA-004:
  title: Numeric field is quoted as a string
  severity: error
  why: Kubernetes rejects a string in a field that requires a number.
  remedy: Remove the quotes around the value.
CAPA-006:
  title: Referenced bootstrap configuration is not in the manifests
  severity: warning
  why: Cluster API waits for the bootstrap data of a Machine or MachinePool before it launches an instance.
  remedy: Correct `bootstrap.configRef`, or add the object that it names.
CAPA-007:
  title: Worker instances have no instance profile
  severity: warning
  why: CAPA stores the bootstrap data in Secrets Manager or Parameter Store, and an instance reads it with the role of its instance profile.
  remedy: Set `iamInstanceProfile` in the AWSMachineTemplate.
CAPA-008:
  title: New VPC has no public subnet
  severity: error
  why: CAPA stops with "expected at least 1 public subnet but got 0" if it manages the VPC.
  remedy: "Add a subnet with `isPublic: true` in each Availability Zone, or use an existing VPC."

CFN-002:
  title: Resource has an unknown property
  severity: error
  why: CloudFormation rejects a property that is not in the schema of the resource type.
  remedy: Correct the name of the property, or remove it.
CFN-004:
  title: Resource lacks a required property
  severity: error
  why: CloudFormation cannot create the resource without the property.
  remedy: Add the property that the finding names.
CFN-005:
  title: Template refers to a name that it does not define
  severity: error
  why: CloudFormation rejects a template with an unresolved reference.
  remedy: Correct the name. Names are case-sensitive.
CFN-006:
  title: Intrinsic function does not exist
  severity: error
  why: CloudFormation rejects a template that calls an unknown function.
  remedy: Correct the function name or its YAML tag.
CFN-007:
  title: Resources have a circular dependency
  severity: error
  why: CloudFormation finds no order in which to create the resources, and rejects the template.
  remedy: Remove one of the references to break the cycle.
CFN-008:
  title: Resource type does not exist
  severity: error
  why: CloudFormation rejects a template with an unknown resource type.
  remedy: Correct `Type`. The finding suggests the likely name.
CFN-021:
  title: Named node group cannot be replaced
  severity: warning
  why: CloudFormation creates a replacement before it deletes the old node group. With a fixed name, such an update fails with a name conflict.
  remedy: Remove `NodegroupName` so that CloudFormation generates a name.
CFN-040:
  title: Part of the template was not checked
  severity: warning
  why: Macros, modules, `Fn::ForEach`, `Fn::Transform` and nested stacks outside the folder are not read, so their resources are missing from the results.
  remedy: Check a folder that also contains the nested templates, or the output of `aws cloudformation get-template --template-stage Processed`.

KOPS-002:
  title: Field is silently ignored by kops
  severity: warning
  why: kops drops a key that it does not know, and uses its defaults.
  remedy: Rename, move or remove the key. The finding suggests the likely name or location.
KOPS-003:
  title: Document separator is not recognized by kops
  severity: error
  why: "A separator such as `--- # nodes`, or a line ending other than LF or CRLF, makes kops skip the document that follows."
  remedy: Leave only `---` on the line, and save the file with Unix (LF) line endings.
KOPS-004:
  title: YAML document is empty
  severity: error
  why: kops rejects a document that is empty or has only comments.
  remedy: Remove the extra `---` separator.
KOPS-005:
  title: Object list cannot be applied by kops
  severity: warning
  why: The objects are in one list, as `kops get -o json` writes them. `kops create -f` and `kops replace -f` reject this.
  remedy: Run `kops get --name NAME -o yaml` to get a file that kops can apply.

KUBEADM-010:
  title: Cluster does not appear to run on AWS
  severity: advice
  why: Only the Kubernetes settings are checked. AWS prices, AZs and other AWS-specific results do not apply.
  remedy: "If the cluster runs on AWS, set `cloud-provider: external` in the kubeadm files and `placement.region` in the design."

KUBEAWS-010:
  title: "Migration: kube-aws cluster must be replaced"
  severity: warning
  why: kube-aws is retired, and no other tool can take over its clusters in place.
  remedy: Create a new cluster, move the workloads with GitOps or Velero, then switch DNS. Run `k8s-advisor fix FILE` for a migration plan.
KUBEAWS-011:
  title: "Migration: kops does not support dedicated etcd"
  severity: warning
  why: etcd runs on dedicated nodes, but kops runs it only on the control plane nodes.
  remedy: Run stacked etcd, or use CloudFormation to keep etcd external.
KUBEAWS-012:
  title: "Migration: controller count is even"
  severity: warning
  why: With stacked etcd, the controllers would form an etcd cluster with an even number of members.
  remedy: Use three control plane nodes.
KUBEAWS-013:
  title: "Migration: Canal CNI must be replaced"
  severity: warning
  why: Canal is not available for new clusters.
  remedy: Use Calico or Cilium, and test your network policies with the new CNI.
KUBEAWS-014:
  title: "Migration: TLS assets are not carried over"
  severity: warning
  why: The TLS assets that are encrypted with the KMS key, and the bootstrap code that reads them, are not migrated.
  remedy: Keep the KMS key until the old cluster is deleted. The new cluster creates new certificates.

TF-001:
  title: Plan deletes or replaces the EKS cluster
  severity: error
  why: The apply deletes the cluster with all of its Kubernetes objects. A duplicate key in a JSON input is also reported under this ID.
  remedy: Unless you intend this, revert the change. For a replacement, the finding names the argument that causes it.
TF-002:
  title: Plan deletes node groups
  severity: warning
  why: The evicted pods need capacity on other node groups.
  remedy: Confirm that the remaining node groups have enough spare capacity, and drain the nodes before you apply.
TF-003:
  title: Plan deletes node groups before creating the replacement
  severity: error
  why: All old nodes are deleted before any new node is created.
  remedy: Set `lifecycle.create_before_destroy` to true, and use `node_group_name_prefix` instead of a fixed name.
TF-004:
  title: Plan replaces node groups
  severity: warning
  why: Terraform creates the new node group, then removes all old nodes at once.
  remedy: Apply the plan when all pods in the node group can be rescheduled.
TF-005:
  title: EKS rejects the planned version change
  severity: error
  why: The plan skips a minor version or downgrades the cluster, so the apply fails partway through.
  remedy: Upgrade one minor version in each apply. `k8s-advisor upgrade` plans the steps.
TF-006:
  title: Plan disables the public API endpoint
  severity: error
  why: Clients outside the VPC lose access, including kubectl, CI pipelines and Terraform providers. That is a warning. If the private endpoint is disabled too, EKS rejects the change.
  remedy: Enable the private endpoint, and test private access to the VPC before you apply the plan.
TF-007:
  title: Several node groups are updated at the same time
  severity: warning
  why: Terraform updates node groups in parallel, so they all replace their nodes at once.
  remedy: Apply with `-parallelism=1` to update one node group at a time.
TF-008:
  title: Terraform files were checked without a plan
  severity: advice
  why: The files do not show values that are known only during a plan, or what an apply would delete or replace.
  remedy: Run `terraform plan -out plan`, then check the output of `terraform show -json plan`.
TF-009:
  title: Plan changes the monthly cost
  severity: advice
  why: The cost estimate at list prices differs before and after the apply.
  remedy: Review the cost breakdown with `k8s-advisor cost plan.json`.
TF-010:
  title: Terraform file has a syntax error
  severity: warning
  why: A line is not valid HCL, so the configuration after it may be missing from the results.
  remedy: Run `terraform validate` and correct the syntax error.
TF-011:
  title: Terraform plan is partial
  severity: warning
  why: The plan covers only some resources. Existing resources outside it are checked as they are now, and new ones are missing.
  remedy: Plan without `-target` or `-exclude`.
TF-012:
  title: Module version is not supported without its source
  severity: warning
  why: The eks or vpc module is not downloaded, and the built-in model does not cover its version. Inputs and defaults may be misread.
  remedy: Run `terraform init`, so that the module is read from its source.
TF-013:
  title: Module input does not exist or has another type in this version
  severity: error
  why: An input of the eks module was renamed, was removed or must be a map in this version, so Terraform rejects the call.
  remedy: Set `version` to the major version that the call was written for, or follow the module's upgrade guide.
TF-014:
  title: Module ignores an input
  severity: warning
  why: The eks module ignores some inputs without a message, such as `disk_size` with a custom launch template or `block_device_mappings` without one.
  remedy: Move the value to the input that the finding names.
TF-015:
  title: IPv6 CNI policy is not created
  severity: advice
  why: The eks module attaches AmazonEKS_CNI_IPv6_Policy to node roles, but AWS does not provide this policy. The apply fails unless the account already has it.
  remedy: Set `create_cni_ipv6_iam_policy = true` for one cluster in each account.
TF-016:
  title: NAT gateways outnumber the AZs
  severity: warning
  why: The vpc module creates one NAT gateway for each private subnet, and each one is billed by the hour.
  remedy: Set `one_nat_gateway_per_az = true`. Connections through the deleted gateways are dropped, and their public IP addresses are released.
TF-017:
  title: Node group lacks a launch template ID
  severity: error
  why: A node group of the eks module neither creates a launch template nor has the ID of one, so EKS rejects it.
  remedy: Set `launch_template_id`. To use the EKS default template instead, set `use_custom_launch_template = false`.
TF-018:
  title: Karpenter node role has no cluster access
  severity: warning
  why: The node role that eks-blueprints-addons creates has no access entry or aws-auth mapping. Instances with this role launch and never join.
  remedy: Add an `aws_eks_access_entry` with `type = "EC2_LINUX"` for the role.
TF-020:
  title: Manifest is planned before its CRD is installed
  severity: warning
  why: A `kubernetes_manifest` needs its Karpenter CRD during the plan, but the same configuration installs it. On a new cluster, the plan fails even with `depends_on`.
  remedy: Apply the manifest with `kubectl_manifest` or a Helm chart, or move it to a root module that is applied later.
TF-021:
  title: Plan deletes or replaces a cluster subnet
  severity: warning
  why: While the control plane, a node or a load balancer has a network interface in the subnet, the apply fails with DependencyViolation.
  remedy: Add a new subnet in the same AZ, and move the cluster, its node groups and its load balancers there. Delete the old subnet in a later apply.
TF-022:
  title: IAM role name prefix is too long
  severity: error
  why: The eks module derives the prefix from the name of the cluster or node group. If it exceeds the limit, the plan fails.
  remedy: Set `iam_role_name` to a shorter name.
TF-024:
  title: Helm provider needs access to the private API endpoint
  severity: advice
  why: The configuration installs Helm charts, but the eks module disables the public API endpoint by default. Outside the VPC, the apply times out.
  remedy: Run Terraform in the VPC or through a VPN. Alternatively, enable the public endpoint for your CIDRs.
TF-031:
  title: VPC CNI role lacks permissions for the IP family
  severity: warning
  why: The role from the IAM module cannot assign addresses of the cluster's IP family. Pods get no IP address, and CoreDNS does not start.
  remedy: Enable the module's IPv4 or IPv6 input that the finding names.
TF-032:
  title: Kubernetes provider does not assume the AWS provider's role
  severity: warning
  why: The AWS provider assumes a role to create the cluster, but the Kubernetes, Helm or kubectl provider gets its token as the caller. Its requests fail with "Unauthorized".
  remedy: Add `--role-arn` and the ARN of the same role to `exec.args`.
TF-033:
  title: Module call has an undeclared or missing argument
  severity: error
  why: Terraform rejects the whole root module. Until the call is corrected, the values that depend on the module's defaults are unknown. For a downloaded module, which may be outdated, this is a warning.
  remedy: Use the names of the module's variables, and set each variable that has no default.
TF-034:
  title: Module cannot create a cluster in CONFIG_MAP mode
  severity: warning
  why: Since version 20, the eks module sets `bootstrap_cluster_creator_admin_permissions` to false, which EKS rejects for a new cluster in CONFIG_MAP authentication mode.
  remedy: Set `authentication_mode = "API_AND_CONFIG_MAP"`.
