# IAM permissions for Cluster Autoscaler.
resource "aws_iam_role" "cluster_autoscaler" {
  name_prefix        = "${var.cluster_name}-cluster-autoscaler-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "cluster_autoscaler" {
  name_prefix = "cluster-autoscaler-"
  role        = aws_iam_role.cluster_autoscaler.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect = "Allow"
        Action = [
          "autoscaling:DescribeAutoScalingGroups",
          "autoscaling:DescribeAutoScalingInstances",
          "autoscaling:DescribeLaunchConfigurations",
          "autoscaling:DescribeScalingActivities",
          "autoscaling:DescribeTags",
          "ec2:DescribeImages",
          "ec2:DescribeInstanceTypes",
          "ec2:DescribeLaunchTemplateVersions",
          "ec2:GetInstanceTypesFromInstanceRequirements",
          "eks:DescribeNodegroup",
        ]
        Resource = "*"
      },
      {
        Effect = "Allow"
        Action = [
          "autoscaling:SetDesiredCapacity",
          "autoscaling:TerminateInstanceInAutoScalingGroup",
        ]
        Resource = "*"
        Condition = {
          StringEquals = {
            "aws:ResourceTag/k8s.io/cluster-autoscaler/${var.cluster_name}" = "owned"
          }
        }
      },
    ]
  })
}

resource "aws_eks_pod_identity_association" "cluster_autoscaler" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "kube-system"
  service_account = "cluster-autoscaler"
  role_arn        = aws_iam_role.cluster_autoscaler.arn
}

# IAM permissions for AWS Load Balancer Controller.
resource "aws_iam_role" "load_balancer_controller" {
  name_prefix        = "${var.cluster_name}-load-balancer-controller-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "load_balancer_controller" {
  name_prefix = "aws-load-balancer-controller-"
  role        = aws_iam_role.load_balancer_controller.name
  policy      = file("${path.module}/policies/aws-load-balancer-controller.json")
}

resource "aws_eks_pod_identity_association" "load_balancer_controller" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "kube-system"
  service_account = "aws-load-balancer-controller"
  role_arn        = aws_iam_role.load_balancer_controller.arn
}

# IAM permissions for Alertmanager.
resource "aws_iam_role" "alertmanager" {
  name_prefix        = "${var.cluster_name}-alertmanager-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "alertmanager" {
  name_prefix = "alertmanager-"
  role        = aws_iam_role.alertmanager.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = ["sns:Publish"]
      Resource = [
        "arn:aws:sns:${var.aws_region}:${split(":", aws_eks_cluster.this.arn)[4]}:${var.cluster_name}-alerts",
        "arn:aws:sns:${var.aws_region}:${split(":", aws_eks_cluster.this.arn)[4]}:${var.cluster_name}-heartbeat",
      ]
    }]
  })
}

resource "aws_eks_pod_identity_association" "alertmanager" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "monitoring"
  service_account = "alertmanager"
  role_arn        = aws_iam_role.alertmanager.arn
}

# IAM permissions for External Secrets Operator.
resource "aws_iam_role" "external_secrets" {
  name_prefix        = "${var.cluster_name}-external-secrets-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "external_secrets" {
  name_prefix = "external-secrets-"
  role        = aws_iam_role.external_secrets.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = [
        "secretsmanager:GetSecretValue",
        "secretsmanager:DescribeSecret",
        "secretsmanager:GetResourcePolicy",
        "secretsmanager:ListSecretVersionIds",
      ]
      Resource = "arn:aws:secretsmanager:${var.aws_region}:${split(":", aws_eks_cluster.this.arn)[4]}:secret:${var.cluster_name}/*"
    }]
  })
}

resource "aws_eks_pod_identity_association" "external_secrets" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "external-secrets"
  service_account = "external-secrets"
  role_arn        = aws_iam_role.external_secrets.arn
}

# IAM permissions for Fluent Bit.
resource "aws_iam_role" "fluent_bit" {
  name_prefix        = "${var.cluster_name}-fluent-bit-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "fluent_bit" {
  name_prefix = "fluent-bit-"
  role        = aws_iam_role.fluent_bit.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = [
        "logs:CreateLogGroup",
        "logs:CreateLogStream",
        "logs:PutLogEvents",
        "logs:PutRetentionPolicy",
      ]
      Resource = "arn:aws:logs:${var.aws_region}:${split(":", aws_eks_cluster.this.arn)[4]}:log-group:/k8s/${var.cluster_name}/*"
    }]
  })
}

resource "aws_eks_pod_identity_association" "fluent_bit" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "kube-system"
  service_account = "fluent-bit"
  role_arn        = aws_iam_role.fluent_bit.arn
}

# IAM permissions for Velero.
resource "aws_iam_role" "velero" {
  name_prefix        = "${var.cluster_name}-velero-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "velero" {
  name_prefix = "velero-"
  role        = aws_iam_role.velero.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect = "Allow"
        Action = [
          "s3:GetObject",
          "s3:DeleteObject",
          "s3:PutObject",
          "s3:PutObjectTagging",
          "s3:AbortMultipartUpload",
          "s3:ListMultipartUploadParts",
        ]
        Resource = "arn:aws:s3:::YOUR-BACKUP-BUCKET/${var.cluster_name}/*"
      },
      {
        Effect   = "Allow"
        Action   = ["s3:ListBucket"]
        Resource = "arn:aws:s3:::YOUR-BACKUP-BUCKET"
      },
    ]
  })
}

resource "aws_eks_pod_identity_association" "velero" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "velero"
  service_account = "velero"
  role_arn        = aws_iam_role.velero.arn
}
