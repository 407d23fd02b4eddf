"""The real AWS Load Balancer Controller on a real control plane, with moto as its AWS account."""
