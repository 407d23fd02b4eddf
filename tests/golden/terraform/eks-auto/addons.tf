# Trust policy for IAM roles used with EKS Pod Identity.
locals {
  pod_identity = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "pods.eks.amazonaws.com" }
      Action    = ["sts:AssumeRole", "sts:TagSession"]
    }]
  })
}

# Looks up the default add-on versions for this Kubernetes version, so that the add-ons are upgraded
# with the cluster.
data "aws_eks_addon_version" "this" {
  for_each = toset(["metrics-server", "snapshot-controller", "cert-manager", "external-dns"])

  addon_name         = each.key
  kubernetes_version = var.kubernetes_version
}

# Provides CPU and memory metrics for pod autoscaling.
resource "aws_eks_addon" "metrics_server" {
  cluster_name                = aws_eks_cluster.this.name
  addon_name                  = "metrics-server"
  addon_version               = data.aws_eks_addon_version.this["metrics-server"].version
  resolve_conflicts_on_create = "OVERWRITE"
  resolve_conflicts_on_update = "OVERWRITE"
}

# Creates EBS snapshots from VolumeSnapshot objects.
resource "aws_eks_addon" "snapshot_controller" {
  cluster_name                = aws_eks_cluster.this.name
  addon_name                  = "snapshot-controller"
  addon_version               = data.aws_eks_addon_version.this["snapshot-controller"].version
  resolve_conflicts_on_create = "OVERWRITE"
  resolve_conflicts_on_update = "OVERWRITE"
}

# Issues certificates for webhooks.
resource "aws_eks_addon" "cert_manager" {
  cluster_name                = aws_eks_cluster.this.name
  addon_name                  = "cert-manager"
  addon_version               = data.aws_eks_addon_version.this["cert-manager"].version
  resolve_conflicts_on_create = "OVERWRITE"
  resolve_conflicts_on_update = "OVERWRITE"
}

# IAM permissions for external-dns.
resource "aws_iam_role" "external_dns" {
  name_prefix        = "${var.cluster_name}-external-dns-"
  assume_role_policy = local.pod_identity
}

resource "aws_iam_role_policy" "external_dns" {
  name_prefix = "external-dns-"
  role        = aws_iam_role.external_dns.name
  policy      = file("${path.module}/policies/external-dns.json")
}

# Syncs Route 53 records for Services and Ingresses.
resource "aws_eks_addon" "external_dns" {
  cluster_name  = aws_eks_cluster.this.name
  addon_name    = "external-dns"
  addon_version = data.aws_eks_addon_version.this["external-dns"].version
  configuration_values = jsonencode({
    policy     = "sync"
    txtOwnerId = var.cluster_name
    txtPrefix  = "%%{record_type}."
  })
  resolve_conflicts_on_create = "OVERWRITE"
  resolve_conflicts_on_update = "OVERWRITE"

  pod_identity_association {
    service_account = "external-dns"
    role_arn        = aws_iam_role.external_dns.arn
  }

  depends_on = [aws_iam_role_policy.external_dns]
}
