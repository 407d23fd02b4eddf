# shellcheck shell=bash
# The tools that the core calls, as functions. A thing exists while its file in $STATE has content.
# A call that contains $FAILING fails with $ERROR.
log_call() {
  echo "$*" >>"$STATE/calls"
  [[ -z ${FAILING:-} || $* != *"$FAILING"* ]] || { echo "${ERROR:-Throttled}" >&2 && return 1; }
}

work() { log_call work "$@"; }
add() { work "+$1" && echo 1 >"$STATE/$1"; }
drop() { work "-$1" && : >"$STATE/$1"; }
has() { log_call has "$1" && if [ -s "$STATE/$1" ]; then echo yes; else echo no; fi; }
print_file() { local line && read -r line <"$STATE/$1" && echo "$line"; }

aws() {
  log_call aws "$@" || return
  case $2 in
    get-caller-identity) echo 111122223333 ;;
    put-parameter)
      [[ ! -s $STATE/mark || $* == *--overwrite* ]] && echo "${10}" >"$STATE/mark" && return
      echo ParameterAlreadyExists >&2 && return 254
      ;;
    *)
      [ -s "$STATE/mark" ] || { echo ParameterNotFound >&2 && return 254; }
      if [ "$2" = get-parameter ]; then print_file mark; else : >"$STATE/mark"; fi
      ;;
  esac
}

kubectl() {
  local text
  log_call kubectl "${@:5}" || return
  [ -s "$STATE/api" ] || { echo 'i/o timeout' >&2 && return 1; }
  if [ "$5" = apply ]; then
    [ ! -s "$STATE/viewer" ] || { echo 'Error from server (Forbidden)' >&2 && return 1; }
    IFS='"' read -r -d '' _ text _
    echo "$text" >"$STATE/receipts"
  elif [ -s "$STATE/receipts" ]; then
    print_file receipts
  fi
}
