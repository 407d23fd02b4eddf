terraform {
  required_version = ">= 1.6" # Also works with OpenTofu.

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 6.25, < 7.0" # Major provider versions can rename arguments.
    }
  }
}

provider "aws" {
  region = var.aws_region

  default_tags {
    tags = local.tags
  }
}

locals {
  tags = merge({ Cluster = var.cluster_name }, var.tags)
}
