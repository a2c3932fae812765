#!/bin/sh
# Calls every path of /openapi.json on a demo with valid and invalid input: `check.sh [SECONDS]`.
# Fails on any server error or undocumented response. Needs python3 with venv, a package index, and
# the built binary (cargo build).
set -eu
seconds=${1:-180}

root=$(cd "$(dirname "$0")/../../.." && pwd)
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
if [ ! -x "$venv/bin/schemathesis" ]; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install --quiet schemathesis
fi

"$cupo" --lang en demo --facilities 64 --rate 5 --for "$((seconds + 120))s" --data "$work/demo" \
    >"$work/demo.log" 2>&1 &
demo=$!
waited=0
until grep -qs 'kill -9' "$work/demo.log"; do
    if ! kill -0 "$demo" 2>/dev/null || [ "$waited" -ge 180 ]; then
        echo 'the demo did not start:' >&2
        cat "$work/demo.log" >&2
        exit 1
    fi
    waited=$((waited + 1))
    sleep 1
done
address=$(grep -o '127\.0\.0\.1:[0-9]*' "$work/demo/cluster.toml" | head -n 1)

# Skip changes to the cluster, which would break the demo or make it call generated addresses, and
# streams, which never end.
changes='Initialize|Join|Replace|Remove|AddReadReplica|Promote|Drain|Transfer|ConfirmTime|Upgrade'
cd "$work"
export SCHEMATHESIS_HOOKS="$root/tests/interop/openapi/hooks.py" PYTHONDONTWRITEBYTECODE=1
"$venv/bin/schemathesis" run "http://$address/openapi.json" --max-time "$seconds" \
    --checks not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance \
    --exclude-operation-id-regex "^ClusterService_($changes)|Watch|Tail|Export|CopySnapshot|ChangeShared" \
    --phases examples,coverage,fuzzing --max-examples 20 --request-timeout 15 --workers 2
