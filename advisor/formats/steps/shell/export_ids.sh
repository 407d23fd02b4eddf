# shellcheck shell=bash disable=SC2034,SC2153
# Compares a folder with the export that last started to change its cluster. The folder has EXPORT_ID
# and EARLIER_IDS, and the receipts have APPLIED_ID and SUPERSEDED_IDS. This is never pasted.

knows_applied_export() {
  [ -z "$APPLIED_ID" ] || [ "${ADOPT:-}" = any ] ||
    [[ ",$EXPORT_ID,$EARLIER_IDS,$ACCEPTED_ID,${ADOPT:-}," == *",$APPLIED_ID,"* ]]
}

# check_applied_export OUTCOME: stops an older folder, and sets CAUTION for an unrelated one.
check_applied_export() {
  knows_applied_export && return
  [[ ",$SUPERSEDED_IDS," != *",$EXPORT_ID,"* ]] || abort "$(say \
    "This folder is older than $CLUSTER in account $ACCOUNT. $1" \
    "It has export $EXPORT_ID, and lacks the steps that take back export $APPLIED_ID." \
    'Get the newest folder: pull, or undo your revert. To take a change back, revert only' \
    'the design (cluster.design.yaml) there, export again, and run apply.sh.' \
    "If the newest folder is lost or was never committed, set ADOPT=$APPLIED_ID." \
    'What only that folder created may then stay, or be deleted without a drain.')"
  CAUTION=$(say \
    "Warning: $CLUSTER in account $ACCOUNT was changed from elsewhere." \
    "This folder does not know export $APPLIED_ID, so what that created may stay, or be" \
    'deleted without a drain. Check the account, and pull or merge first.')
  ACCEPTED_ID=$APPLIED_ID
}

claim_cluster() { APPLIED_ID=$EXPORT_ID SUPERSEDED_IDS=$EARLIER_IDS; }
