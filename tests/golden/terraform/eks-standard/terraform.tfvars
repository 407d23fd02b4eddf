# This file is yours. k8s-advisor never replaces it.
#
# Set the variables of variables.tf here. A value in this file overrides the design, also after you
# export again, so change versions, sizes and CIDRs in the design.
#
# admin_role_arns = ["arn:aws:iam::111122223333:role/platform-admins"]
# tags            = { Team = "platform" }
