#!/bin/sh
# Plays a hospital's system with PyPI's `hl7`: `check.sh AGENT INBOX BED`, where AGENT and INBOX are
# the site file's `hl7.listen` and `outbound.address`. `tests/agent/beds.rs` runs it. Needs python3
# with venv, and a package index the first time.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
venv=$here/../../../target/tools/python-hl7
if [ ! -x "$venv/bin/mypy" ]; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install --quiet hl7==0.6.2 mypy==2.5.0 ruff==0.17.9
fi
"$venv/bin/ruff" check --quiet --no-cache --line-length 100 "$here/check.py"
"$venv/bin/mypy" --strict --ignore-missing-imports --cache-dir "$venv/types" "$here/check.py"
exec "$venv/bin/python" "$here/check.py" "$@"
