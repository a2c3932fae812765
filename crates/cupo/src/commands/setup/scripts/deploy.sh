#!/usr/bin/env bash
# Installs each node's folder on its machine over ssh. Written by `cupo setup`; do not edit.
set -euo pipefail
# VARIABLES
cd "$(dirname "$0")"

option='' folders=()
for argument in "$@"; do
  if [ "$argument" = --no-start ]; then
    option=$argument
  elif [ -f "node-$argument/host" ]; then
    folders+=("node-$argument")
  else
    echo "$text_usage" >&2
    exit 2
  fi
done

# Refresh the copies of the operator's files, and check the settings.
cupo setup "$cluster" --to . >/dev/null
[ ${#folders[@]} -gt 0 ] || folders=(node-*/)
binary=$(command -v cupo)

# Sends the folder $1 to its machine, with the binary if the machine has none, and installs it.
deploy() {
  local host probe contents=(-C "$PWD/$1" .)
  host=$(<"$1/host")
  probe=$(ssh -n -o ConnectTimeout=10 "$host" 'test -x /usr/bin/cupo || echo missing') || return
  [[ $probe != *missing ]] || contents+=(-C "$(dirname "$binary")" cupo)
  tar -chf - --exclude ./data "${contents[@]}" | ssh "$host" '
    folder=$(mktemp -d) && trap "rm -rf $folder" EXIT &&
    tar -xf - -C "$folder" && sudo bash "$folder/install"' "$option"
}

failed=''
for folder in "${folders[@]}"; do
  deploy "${folder%/}" || failed+=" ${folder%/}"
done
[ -z "$failed" ] || {
  echo "$text_failed$failed" >&2
  exit 1
}
