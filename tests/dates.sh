#!/usr/bin/env bash
# Runs the tests that read the wall clock, and the demo, at other times and dates. Needs libfaketime.
#   tests/dates.sh [MOMENT...]      for example '2027-01-01 00:30', in Mexico City time
# TEST_PARTS selects among: unit gateway processes browser demo
set -euo pipefail

# Cargo starts each program through this script, so that cargo itself keeps the real clock.
if [ "${1:-}" = --exec ]; then
  case $CARGO_PKG_NAME in
    # Run only these packages. The others never read the wall clock: they take the time as an
    # argument, or simulate it.
    agent | api-columns | auth | backup | bench | client | cupo | demo | fhir | gateway | input | node) ;;
    notifications | output | reminders | tests | web) ;;
    *) exit 0 ;;
  esac
  export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_SKIP_CMDS=java # The HTML checker needs no date.
  LD_PRELOAD=$2 FAKETIME=$3 exec "${@:4}"
fi

cd "$(dirname "$0")/.."
moments=(
  '2027-01-01 00:30' # night; a public holiday; the shipped policy starts to require a person
  '2027-09-15 23:30' # already the next day in UTC; the next Thursday is a public holiday
  '2028-03-12 11:00' # a Sunday; the policy has changed again; clocks at the border went forward
  '2032-02-29 19:00' # five years on; a leap day; evening
)
[ $# = 0 ] || moments=("$@")

library=$(find /usr/lib /usr/local/lib -name libfaketimeMT.so.1 2>/dev/null | head -n 1) || true
if [ -z "$library" ]; then
  echo 'libfaketime is not installed; on Debian: apt-get install faketime' >&2
  exit 2
fi

# Shift the clock by an offset instead of setting a start time, so that all processes of a test see
# the same time.
shifted() {
  local runner="['$PWD/tests/dates.sh','--exec','$statx:$library','$offset']"
  cargo "$1" --locked --config "target.'cfg(unix)'.runner=$runner" "${@:2}"
}
tests() { shifted test --workspace --no-fail-fast "$@"; }

unit() { tests --lib --bins --test command_line; }
gateway() { tests --test services; }
# The fault and load tests are omitted: they book the same slots, from tomorrow on, on any date.
processes() {
  tests --test tests -- audit:: commands:: bootstrap:: lost_disks:: examples:: people:: \
    referral:: startup_errors:: compatibility:: reminders:: secrecy:: agent:: care:: fhir:: \
    messages:: &&
    tests --test tests -- --ignored commands_succeed the_shell_example reminders:: agent::stress::
}
# Every task, with and without JavaScript. Firefox is omitted: it does not start under libfaketime.
browser() { tests --test tests -- --ignored browser::every_role; }
demo() { shifted run --quiet -- demo --facilities 128 --rate 10 --for 20s --check; }

cargo build --locked
statx=$PWD/target/shift_statx.so
cc -shared -fPIC -Wall -Werror -o "$statx" tests/support/shift_statx.c
results=() status=0
for moment in "${moments[@]}"; do
  offset=$(printf '%+d' $(($(TZ=America/Mexico_City date -d "$moment" +%s) - $(date +%s))))
  for part in ${TEST_PARTS:-unit gateway processes browser demo}; do
    printf '\n== %s: %s\n' "$moment" "$part"
    if "$part"; then result=ok; else result=FAILED status=1; fi
    results+=("$moment  $part: $result")
  done
done
printf '\n'
printf '%s\n' "${results[@]}"
exit "$status"
