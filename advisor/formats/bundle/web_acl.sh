# shellcheck shell=bash

# detach_web_acl STACK OUTPUT: AWS WAF does not delete a web ACL that is in use.
detach_web_acl() {
  local acl attached arn
  acl=$(aws cloudformation describe-stacks --region "$REGION" --stack-name "$1" \
    --query "Stacks[0].Outputs[?OutputKey=='$2'].OutputValue" --output text) || return
  case $acl in '' | None) return 0 ;; esac
  attached=$(aws wafv2 list-resources-for-web-acl --region "$REGION" --query ResourceArns \
    --output text --web-acl-arn "$acl") || return
  # shellcheck disable=SC2116
  for arn in $(echo "$attached"); do
    aws wafv2 disassociate-web-acl --region "$REGION" --resource-arn "$arn" || return
  done
}
