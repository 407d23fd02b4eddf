# Why a check exists in one format only. tests/unit/formats/test_check_scope.py requires each check
# to name its shared rule, through the rule's `aliases` or its own `rules`, or to be listed here.
#
# - `rule`: other formats report the same fault under this ID.
# - `reason`: the check concerns only this tool.
# - `unshared`: the fault is one of AWS or Kubernetes, but other formats do not report it.
#
# `checks` maps the prefix of the IDs to their numbers.

# The same fault under another ID

- rule: CP-052
  checks:
    EKSCTL: [321, 366, 389]
    KOPS: [40, 314, 352, 354, 355, 356, 357, 358]
- {rule: FILE-003, checks: {KOPS: [182, 200, 204, 212, 214]}}
- {rule: FILE-004, checks: {KOPS: [201, 202]}}
- {rule: KUBEADM-009, checks: {KOPS: [205]}}
- {rule: KUBEADM-011, checks: {KOPS: [184, 185, 187, 190]}}
- {rule: KUBEADM-012, checks: {KOPS: [193]}}
- {rule: AZ-014, checks: {KOPS: [63]}}
- {rule: ETCD-011, checks: {KOPS: [169]}}
- {rule: NET-001, checks: {KOPS: [71]}}
- {rule: NET-005, checks: {KOPS: [72]}}
- {rule: NET-018, checks: {KOPS: [84, 88, 387]}}
- {rule: NODE-017, checks: {KOPS: [353]}}
- {rule: NODE-029, checks: {KOPS: [236]}}
- {rule: NODE-035, checks: {KOPS: [335]}}
- {rule: NODE-042, checks: {KOPS: [350]}}
- {rule: NODE-043, checks: {KOPS: [359]}}
- {rule: NODE-053, checks: {KOPS: [231]}}
- {rule: NODE-064, checks: {KOPS: [372, 373]}}
- {rule: NODE-111, checks: {KOPS: [370]}}

# Checks of one tool

- reason: The file does not match the syntax or the schema of its format.
  checks:
    CAPA: [1, 4]
    CFN: [1, 2, 4, 5, 6, 7, 8]
    EKSCTL: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    KOPS: [1, 3, 4, 5, 10, 11, 12, 13, 14, 15, 16, 17, 24, 34]
    KUBEAWS: [1]
    TF: [10]
- reason: The tool requires a field, or a name in a certain form, before it can build a request.
  checks:
    EKSCTL: [20, 21, 22, 45, 46, 50, 51, 68, 75, 80, 105, 142, 180, 181, 201, 202, 203, 205, 210,
             211, 212, 220, 235, 241, 251, 255, 300, 312, 332, 334, 346, 363, 364, 370, 393]
    KOPS: [18, 20, 21, 22, 23, 30, 37, 38, 46, 47, 48, 55, 62, 150, 153, 155, 157, 158, 160, 226,
           251, 252, 253, 254, 255, 263, 265, 280, 282, 283, 310, 311, 312, 317, 318, 319, 320, 323,
           341]
- reason: >-
    Fields of the tool exclude or require each other. AWS has no such fields, or accepts the
    combination.
  checks:
    EKSCTL: [40, 62, 64, 66, 104, 106, 110, 111, 113, 115, 122, 123, 124, 125, 126, 129, 130, 175,
             178, 204, 213, 223, 224, 225, 226, 227, 240, 242, 243, 302, 310, 311, 320, 331, 333,
             335, 340, 342, 343, 345, 355, 362, 368, 369]
    KOPS: [19, 33, 54, 56, 57, 67, 80, 125, 126, 156, 183, 186, 188, 189, 210, 224, 237, 238,
           239, 241, 256, 260, 264, 281, 292, 293, 294, 295, 296, 331, 336, 348]
- reason: The tool, or this release of it, supports fewer values or features than AWS and Kubernetes.
  checks:
    EKSCTL: [24, 52, 112, 114, 127, 128, 132, 133, 141, 145, 176, 177, 309, 314, 316, 341, 344, 359,
             367, 380, 391]
    KOPS: [2, 35, 41, 42, 53, 58, 61, 64, 68, 74, 86, 120, 123, 124, 131, 138, 140, 141, 142,
           152, 162, 180, 181, 220, 221, 222, 223, 225, 230, 232, 233, 240, 242, 250, 257, 261, 297,
           322, 325, 326, 327, 334, 337, 338, 380, 385]
- reason: The tool ignores the setting, or has a default that the file does not show.
  checks:
    EKSCTL: [26, 55, 86, 101, 147, 148, 155, 179, 390, 407, 408]
    KOPS: [134, 136, 143, 191, 258, 340, 346, 375, 376]
- reason: The tool cannot match its node groups, etcd members or load balancers with its subnets.
  checks:
    EKSCTL: [143, 384, 385, 394]
    KOPS: [60, 66, 69, 127, 132, 139, 163, 164, 165, 172, 173, 330, 332, 344, 347]
- reason: The field configures a component that only this tool installs from its own settings.
  checks:
    KOPS: [85, 89, 91, 92, 94, 95, 96, 97, 99, 207, 208, 209, 211, 215, 216]
- reason: The fault is in how the tool itself deploys or updates resources.
  checks:
    CAPA: [3, 6, 7, 8]
    CFN: [21]
    EKSCTL: [156, 382, 421]
    TF: [20, 24, 32]
- reason: The finding is about an input of a Terraform module, or about what the module does with it.
  checks:
    TF: [12, 13, 14, 15, 16, 17, 18, 22, 31, 33, 34]
- reason: The finding is about a planned change, which only a Terraform plan contains.
  checks:
    TF: [1, 2, 3, 4, 5, 6, 7, 9, 21]
- reason: The finding says what k8s-advisor could not read from this format.
  checks:
    CFN: [40]
    KUBEADM: [10]
    TF: [8, 11]
- reason: The finding is a step in the migration from kube-aws.
  checks:
    KUBEAWS: [10, 11, 12, 13, 14]
- reason: >-
    Only kubeadm reads these files. Cluster API generates them, with a valid API version, one
    document of each kind and the control plane endpoint.
  checks:
    KUBEADM: [1, 3, 4, 8]
- reason: >-
    The check is about kubeadm configuration, and runs on kubeadm files and inside Cluster API
    objects.
  checks:
    KUBEADM: [2, 5, 6, 7, 9, 11, 12, 13]

# Not shared

- unshared: Local clusters and node groups on Outposts are read only from eksctl configs.
  checks:
    EKSCTL: [60, 170, 182, 183, 184, 185, 186, 187, 307, 315, 356, 357]
- unshared: >-
    The fault needs a Kubernetes or VPC CNI version that EKS no longer offers, which other formats
    report instead.
  checks:
    EKSCTL: [166, 167]
- unshared: kops rejects the value, and no shared check covers this setting of the AWS API.
  checks:
    KOPS: [59, 122, 128, 129, 316, 343, 351]
- unshared: These kubelet and controller manager settings are checked only in kops manifests.
  checks:
    KOPS: [203, 206, 213]
- unshared: eksctl rejects the value, and no shared check covers this setting of the AWS API.
  checks:
    EKSCTL: [31, 131, 174, 222, 318]
