"""What all makers of EKS clusters share: eksctl, CloudFormation, Terraform and Cluster API."""
