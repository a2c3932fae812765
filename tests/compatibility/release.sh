#!/usr/bin/env bash
# Replaces the recorded interface with this release's: its commands, columns and messages. Adds its
# digests, and a data set if it has a new format or feature level.
#   tests/compatibility/release.sh PROGRAM [format-N | level-N]
# PROGRAM must be built from this checkout. If a timer fires while a node stops, its log passes the
# recorded position, and the data set's test reports a wrong root. Record it again then.
set -euo pipefail
program=$(realpath "$1") name=${2:-}
if [[ ! $name =~ ^((format|level)-[0-9]+)?$ ]]; then
  echo "a data set is named format-N or level-N, not $name" >&2
  exit 2
fi
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
./story.sh "$program" "$work"
{
  sed 's/^/columns of /' "$work/columns"
  "$program" --lang en server run --help | sed -n 's/^ *\(CUPO_[A-Z_]*\)$/variable \1/p'
} | awk '!seen[$0]++' >"$work/commands.txt"
mv "$work/commands.txt" commands.txt
CUPO_RELEASE=1 cargo test --manifest-path ../../Cargo.toml --workspace --lib released
CUPO_RELEASE=1 cargo test --manifest-path ../../Cargo.toml --workspace --bin cupo can_be_recorded
if [ -n "$name" ]; then
  tar --sort=name --owner=0 --group=0 --mtime=@0 -C "$work" -c data answers end restored |
    gzip -9n >"$name.tar.gz"
fi
