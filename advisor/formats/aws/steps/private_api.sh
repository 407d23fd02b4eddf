# shellcheck shell=bash disable=SC2016,SC2046,SC2116

has_private_api() { has_cluster_value cluster.resourcesVpcConfig.endpointPublicAccess False; }

# For a creation, which may not have reached the cluster yet.
lacks_public_api() {
  local found
  found=$(has_eks_cluster) || return
  if [ "$found" = yes ]; then has_private_api; else echo yes; fi
}

describe_public_api() {
  echo "The design has a private API, but the public endpoint of $CLUSTER is enabled." \
    "Once you can reach the private endpoint, close it with: aws eks update-cluster-config" \
    "--region $REGION --name $CLUSTER --resources-vpc-config" \
    "endpointPrivateAccess=true,endpointPublicAccess=false"
}

warn_of_public_api() {
  local is_private
  is_private=$(has_private_api) || return
  [ "$is_private" = yes ] || echo "Warning: $(describe_public_api)" >&2
}

require_private_api() {
  local is_private
  is_private=$(has_private_api) || return
  [ "$is_private" = yes ] || report_failure "$(describe_public_api)"
}

find_cluster_group() { describe_cluster cluster.resourcesVpcConfig.clusterSecurityGroupId; }

# find_temporary_rules GROUP [CONDITION]
find_temporary_rules() {
  run_aws ec2 describe-security-group-rules --filters "Name=group-id,Values=$1" --output text \
    --query "SecurityGroupRules[?Description=='temporary-api-access'${2-}].SecurityGroupRuleId"
}

# admit_temporarily CIDR: with port 443 alone, EC2 would reject the tool's own rule as a duplicate.
admit_temporarily() {
  local group found key=CidrIpv4 ranges='IpRanges=[{CidrIp'
  [[ $1 != *:* ]] || key=CidrIpv6 ranges='Ipv6Ranges=[{CidrIpv6'
  group=$(find_cluster_group) && found=$(find_temporary_rules "$group" " && $key=='$1'") || return
  [ -z "$found" ] || return 0
  run_aws ec2 authorize-security-group-ingress --group-id "$group" --ip-permissions \
    "IpProtocol=tcp,FromPort=443,ToPort=444,$ranges=$1,Description=temporary-api-access}]"
}

lacks_temporary_rules() {
  local group
  group=$(find_cluster_group) && has_value '' find_temporary_rules "$group"
}

remove_temporary_rules() {
  local group found
  group=$(find_cluster_group) && found=$(find_temporary_rules "$group") || return
  run_aws ec2 revoke-security-group-ingress --group-id "$group" \
    --security-group-rule-ids $(echo "$found")
}

enable_private_endpoint() {
  local found update
  found=$(describe_cluster cluster.resourcesVpcConfig.endpointPrivateAccess) || return
  [ "$found" != True ] || return 0
  update=$(run_aws eks update-cluster-config --name "$CLUSTER" \
    --resources-vpc-config endpointPrivateAccess=true --query update.id --output text) || return
  wait_for_eks_update "$update"
}

# Any HTTP status proves the route and the rule.
test_private_endpoint() {
  local vpc addresses address server certificate authority
  vpc=$(describe_cluster cluster.resourcesVpcConfig.vpcId) || return
  addresses=$(run_aws ec2 describe-network-interfaces --filters "Name=vpc-id,Values=$vpc" \
    "Name=description,Values=Amazon EKS $CLUSTER" \
    --query 'NetworkInterfaces[].PrivateIpAddress' --output text) || return
  server=$(describe_cluster cluster.endpoint) || return
  certificate=$(describe_cluster cluster.certificateAuthority.data) || return
  authority=$(mktemp) && echo "$certificate" | base64 --decode >"$authority" || return
  for address in $(echo "$addresses"); do
    if curl --silent --show-error --output /dev/null --noproxy '*' --max-time 10 --retry 2 \
      --cacert "$authority" --connect-to "::${address}:443" "$server/readyz"; then
      rm "$authority"
      return
    fi
  done
  rm "$authority"
  report_failure "The API does not answer on a private address, so it stays public." \
    "Run this on a host with a route to the VPC, which a security group of the cluster admits" \
    "on port 443. Any rules named temporary-api-access stay until a later run succeeds."
}
