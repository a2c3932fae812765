#!/bin/sh
# Tests npm clients and tools against a demo: buf lints the protos, a gRPC-Web client books from a
# browser, the manual's streaming example resumes with a new token, dpop proves possession of a key,
# oidc-provider signs a clerk in, and standardwebhooks verifies reminders. Needs Node.js 26, a
# package index, chromium (or CHROMIUM), and the built binary (cargo build).
set -eu
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
cupo=${CUPO_PROGRAM:-$root/target/debug/cupo}
[ -x "$cupo" ] || { echo "$cupo not found: run cargo build" >&2; exit 1; }
browser=${CHROMIUM:-$(command -v chromium)} || { echo 'chromium not found' >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

cp "$here"/*.ts "$here/package.json" "$work"
cd "$work"
if [ -n "${NODE_MODULES:-}" ]; then ln -s "$NODE_MODULES" node_modules; else npm install --silent; fi
PATH=$work/node_modules/.bin:$PATH

(cd "$root/proto" && buf lint)
buf generate "$root/proto" \
    --template '{"version":"v2","plugins":[{"local":"protoc-gen-es","out":"made","opt":"target=ts"}]}'
biome check --error-on-warnings --indent-style=space --line-width=100 ./*.ts
tsc --noEmit --strict --types node --skipLibCheck --target es2022 --module preserve ./*.ts
esbuild --log-level=warning --bundle app.ts --global-name=app --outfile=app.js
esbuild --log-level=warning check.ts --outfile=check.js
node check.js "$cupo" "$browser" "$root/proto/README.md"
