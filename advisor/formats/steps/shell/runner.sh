# shellcheck shell=bash disable=SC2034
# Lists and runs the function "steps" of a script. These functions are never pasted.

say() { printf '%s\n' "$@"; }

abort() {
  say "${0##*/}: $*" >&2
  exit 1
}

abort_step() { abort "Stopped at $STEP. Fix the cause, then run $AGAIN."; }

reset_state() {
  STEP='the start' AGAIN='this script again' YES='' OPENING='' MAY_BE_UNREADABLE='' HAS_SKIPPED=''
  export AWS_PAGER=''
}

read_answer() {
  [ -t 0 ] || abort "Stopped at $STEP, which needs your answer. Run this script in a terminal."
  read -r -p "$1 " REPLY && [ "$REPLY" != no ] && return
  abort "Stopped at $STEP. To continue, run $AGAIN."
}

# --yes does not answer this.
ask_person() {
  REPLY=''
  until [ "$REPLY" = yes ]; do read_answer "$1 [yes/no]"; done
}

ask_review() { [ -n "$YES" ] || ask_person "$1"; }

# offer_step review|person: a skipped step is offered again by the next run.
offer_step() {
  [ "$1" = review ] && [ -n "$YES" ] && return
  while read_answer 'Run this step? [yes/skip/no, or done if it is not needed any more]'; do
    case $REPLY in
      yes) return 0 ;;
      skip) SKIPPED=yes HAS_SKIPPED=yes && return 1 ;;
      'done') return 1 ;;
    esac
  done
}

# offer_or_defer_step review|person: a pipeline that runs change.sh has nobody to answer.
offer_or_defer_step() {
  if [ -z "${AS_CHANGE_SCRIPT:-}" ] || [ -n "$YES" ] || [ -t 0 ]; then
    offer_step "$1"
    return
  fi
  say 'Skipped, because it needs your answer. Run ./apply.sh in a terminal.'
  SKIPPED=yes HAS_SKIPPED=yes
  return 1
}

is_confirmed() {
  read_answer 'Is it complete? [yes/no, or Enter to check again]'
  [ "$REPLY" = yes ]
}

# Sets the variable $1, and fails if the answer is "done".
ask_for() {
  while read_answer "$1, or \"done\" if none is left:"; do
    [ "$REPLY" = 'done' ] && return 1
    [ -n "$REPLY" ] && printf -v "$1" %s "$REPLY" && return
  done
}

# show_notice none|review|person LINE...
show_notice() {
  [ "$MODE" != run ] || return 0
  say "${@:2}" ''
  [ "$1" = none ] || [ "$OPENING" = person ] || OPENING=$1
}

# perform TITLE COMMAND...: for a command that compares for itself. Without TITLE, it is not listed.
perform() {
  if [ "$MODE" = run ]; then
    [ -z "$1" ] || { STEP="\"$1\"" && say '' "==> $1"; }
    "${@:2}" || abort_step
  elif [ -n "$1" ]; then
    say "$((++NUMBER)). $1"
  fi
}

# prepare COMMAND...: for a step that is not listed.
prepare() { perform '' "$@"; }

# look_for TITLE CHECK ARGUMENT...: sets FOUND. A failed read never counts as "no".
look_for() {
  FOUND=unknown
  [ -z "$1" ] || STEP="\"$1\""
  [ "$MODE" != list ] || return 0
  if [ "$MODE" = plan ] && [ -n "$MAY_BE_UNREADABLE" ]; then
    FOUND=$("${@:2}" 2>/dev/null) || FOUND=unknown
  else
    FOUND=$("${@:2}") && [[ $FOUND == yes || $FOUND == no ]] || abort_step
  fi
}

# ensure TITLE CHECK COMMAND ARGUMENT...: runs COMMAND unless CHECK finds its result.
ensure() {
  look_for "$1" "$2" "${@:4}"
  [ "$FOUND" = yes ] || perform "$1" "${@:3}"
}

# remove_found TITLE CHECK COMMAND ARGUMENT...
remove_found() {
  look_for "$1" "$2" "${@:4}"
  [ "$FOUND" = no ] || perform "$1" "${@:3}"
}

# walk_steps list|plan|run
walk_steps() {
  MODE=$1 NUMBER=0
  notices
  steps
  STEP='the start'
}

run_steps() {
  reset_state
  case $* in
    '') walk_steps list ;;
    --list | --help | -h) walk_steps list && exit ;;
    *) say "Usage: $0 [--list]" >&2 && exit 2 ;;
  esac
  set_up || abort_step
  [ -z "$OPENING" ] || ask_person 'Read the notes above the steps. Start?'
  walk_steps run
  say '' 'All steps are done.'
}
