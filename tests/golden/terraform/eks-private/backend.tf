# This file is yours. k8s-advisor never replaces it.
#
# Without a backend, the state is stored locally and is not shared. Before the first init, uncomment
# this block and set an S3 bucket that has versioning enabled. Give each cluster a different key.
# use_lockfile needs Terraform or OpenTofu 1.10.
#
# terraform {
#   backend "s3" {
#     bucket       = "YOUR-STATE-BUCKET"
#     key          = "CLUSTER/terraform.tfstate"
#     region       = "BUCKET-REGION"
#     encrypt      = true
#     use_lockfile = true
#   }
# }
