#!/usr/bin/env bash
# Keeps what a release promises, so that tests hold every later program to it: its commands and
# columns, its messages, and a set of its data where their format is new.
#   tests/released/release.sh PROGRAM [FORMAT]      PROGRAM is built of what is checked out here
set -euo pipefail
program=$(realpath "$1") format=${2:-}
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
./story.sh "$program" "$work"
{
  ./commands.sh "$program" | sed 's/^/$ cupo /'
  sed 's/^/columns of /' "$work/columns"
  "$program" --lang en server run --help | sed -n 's/^ *\(CUPO_[A-Z_]*\)$/variable \1/p'
} >"$work/commands.txt"
mv "$work/commands.txt" commands.txt
CUPO_RELEASE=1 cargo test --manifest-path ../../Cargo.toml --workspace --lib released
if [ -n "$format" ]; then
  tar --sort=name --owner=0 --group=0 --mtime=@0 -C "$work" -c data answers end |
    gzip -9n >"format-$format.tar.gz"
fi
