#!/bin/sh
# Recommends, compares and exports a cluster, for `make run` without a terminal.
set -eu

folder=build/example
rm -rf "$folder"
mkdir -p "$folder"
export K8S_ADVISOR_HOME="$folder/home" PYTHONDONTWRITEBYTECODE=

# Runs a command, and prints the first paragraphs of its output: show COUNT ARGUMENT...
show() {
  paragraphs=$1
  shift
  echo "\$ k8s-advisor $*"
  output=$(k8s-advisor "$@" 2>"$folder/messages.txt") || {
    printf '%s\n' "$output" | cat - "$folder/messages.txt" >&2
    exit 1
  }
  printf '%s\n' "$output" | awk -v RS= -v ORS='\n\n' "NR <= $paragraphs"
}

show 2 propose --pods 60 --tool kops --name shop
show 1 compare shop-recommended shop-cheapest
show 0 export kops shop-recommended -o "$folder/kops/"
cat "$folder/messages.txt"

manifest=$(grep -l '^kind: Cluster$' "$folder"/kops/*.yaml)
printf '\n%s:\n' "$manifest"
awk '/^apiVersion:/ { found = 1 } found && ++count <= 12' "$manifest"
printf '...\n\n$ %s --create --list\n' "$folder/kops/apply.sh"
"$folder/kops/apply.sh" --create --list
printf '\nIn a terminal, "make run" opens the wizard.\n'
