#!/usr/bin/env bash
# Runs a command on a node's machine, in the node's folder and as its user. Written by
# `cupo setup`; do not edit.
set -euo pipefail
# VARIABLES
node=${1:-}
host_file=$(dirname "$0")/node-$node/host
if [ $# -lt 2 ] || [ ! -f "$host_file" ]; then
  echo "$text_usage" >&2
  exit 2
fi
shift
[ -z "${CUPO_LANG:-}" ] || set -- "CUPO_LANG=$CUPO_LANG" "$@"
exec ssh "$(<"$host_file")" "sudo -u cupo env -C /var/lib/cupo/node-$node $(printf '%q ' "$@")"
