# shellcheck shell=bash
# Library functions are also pasted into an interactive bash or zsh without options. So they follow
# each command with "|| return", never exit, and have comments only on lines of their own.

# report_failure MESSAGE...
report_failure() {
  printf '%s\n' "$*" >&2
  return 1
}

# is_found ERROR COMMAND...: prints yes or no. Only a failure that contains ERROR means no.
is_found() {
  local answer
  if answer=$("${@:2}" 2>&1); then
    echo yes
  elif [[ $answer == *"$1"* ]]; then
    echo no
  else
    report_failure "$answer"
  fi
}

# has_output COMMAND...: prints yes or no.
has_output() {
  local answer
  answer=$("$@") || return
  case $answer in
    '' | None) echo no ;;
    *) echo yes ;;
  esac
}

# has_value VALUE COMMAND...: prints whether that is the output of COMMAND.
has_value() {
  local answer
  answer=$("${@:2}") || return
  if [ "$answer" = "$1" ]; then echo yes; else echo no; fi
}

# KUBE selects the cluster. In another one, every node group would look empty.
run_kubectl() { kubectl "${KUBE[@]:?}" "$@"; }
