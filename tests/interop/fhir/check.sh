#!/bin/sh
# Books through fhirclient and Medplum's client, and validates resources with @medplum/core, fhir and
# fhir.resources. tests/fhir/interop.rs starts the cluster, sets the FHIR_ variables and runs this.
# Needs python3 with venv, Node.js 26 and a package index.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

cp "$here/check.js" "$here/package.json" "$work"
cd "$work"
npm install --silent --no-audit --no-fund --ignore-scripts &
npm=$!
python3 -m venv venv
venv/bin/pip install --quiet --no-compile --disable-pip-version-check -r "$here/requirements.txt"
wait "$npm"

venv/bin/python "$here/check.py"
node check.js
