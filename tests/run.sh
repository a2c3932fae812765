#!/usr/bin/env bash
# Runs the tests that are marked #[ignore = "suite: SUITE"]. tests/README.md lists the suites.
#   tests/run.sh SUITE[,SUITE...] [OPTIONS OF THE TEST HARNESS, such as --nocapture]
# It installs nothing; `.ci/nightly SUITE` does.
set -euo pipefail
cd "$(dirname "$0")/.."
source tests/environment.sh
if [[ $# = 0 || $1 = -* ]]; then
  echo "usage: $0 SUITE[,SUITE...] [OPTION...]" >&2
  exit 2
fi
IFS=, read -ra suites <<<"$1"
# With --workspace, every command shares the build of `cargo test --workspace`.
tests=(cargo test --workspace --locked --tests --no-fail-fast --config term.quiet=true --)

# The harness prints a test's suite only when it skips that test.
cargo build --locked
listed=$("${tests[@]}" --list --ignored)
mapfile -t ignored < <(sed -n 's/: test$//p' <<<"$listed")
skipped=$("${tests[@]}" --format pretty --exact "${ignored[@]}")
names=()
for suite in "${suites[@]}"; do
  mapfile -t found < <(awk -v suite="$suite" '$5 == "suite:" && $6 == suite { print $2 }' <<<"$skipped")
  if [ "${#found[@]}" = 0 ]; then
    echo "no test is in the suite $suite; the suites are:" >&2
    awk '$5 == "suite:" { print $6 }' <<<"$skipped" | sort -u >&2
    exit 2
  fi
  names+=("${found[@]}")
done

"${tests[@]}" --format pretty --ignored --exact "${names[@]}" "${@:2}" |
  grep --line-buffered -vE '^$|^running 0 tests|^test result: ok\. 0 passed'
