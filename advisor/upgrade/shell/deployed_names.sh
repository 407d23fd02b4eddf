# shellcheck shell=bash

# find_deployed_name NAMES PATTERN: prints the one line of NAMES that matches.
find_deployed_name() {
  [ "$(echo "$1" | grep -cxE "$2")" = 1 ] && echo "$1" | grep -xE "$2" && return
  report_failure "Expected exactly one node group that matches $2. Finish applying the latest" \
    "export, or plan the upgrade from the files that are deployed."
}
