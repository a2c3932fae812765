#!/bin/sh
# Runs a Python client against a demo: `check.sh [SCRIPT [FACILITIES]]`. check.py searches, holds and
# confirms through gRPC reflection, with no code generated from proto/; picture.py draws the README's
# map. Needs python3 with venv, a package index, and the built binary (cargo build).
set -eu
script=${1:-check.py}
facilities=${2:-64}

here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
cupo=${CUPO_PROGRAM:-$root/target/debug/cupo}
work=$(mktemp -d)
demo=

finish() {
    if [ -n "$demo" ]; then
        kill -TERM "$demo" 2>/dev/null || true
        wait "$demo" 2>/dev/null || true
    fi
    rm -rf "$work"
}
trap finish EXIT
trap 'exit 1' INT TERM

[ -x "$cupo" ] || { echo "$cupo not found: run cargo build" >&2; exit 1; }
venv=${CUPO_PYTHON_ENVIRONMENT:-$work/venv}
if [ ! -x "$venv/bin/python" ]; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install --quiet grpcio grpcio-reflection protobuf \
        mypy ruff types-grpcio types-grpcio-reflection types-protobuf
fi
"$venv/bin/ruff" check --quiet --no-cache --line-length 100 "$here/check.py"
"$venv/bin/mypy" --strict --allow-untyped-calls --cache-dir "$work/types" "$here/check.py"

# The demo bootstraps a cluster with synthetic data and runs while the script calls it.
"$cupo" --lang en demo --facilities "$facilities" --rate 5 --for 120s --data "$work/demo" \
    >"$work/demo.log" 2>&1 &
demo=$!
"$venv/bin/python" "$here/$script" "$work/demo/cluster.toml" || {
    cat "$work/demo.log" >&2
    exit 1
}
