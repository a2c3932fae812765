#!/usr/bin/env bash
# Fuzzes every parser with libFuzzer: `tests/fuzz/run.sh [SECONDS] [TARGET…]`. The default is ten
# seconds per target. Needs a C++ compiler as well as Rust. It starts from the seed corpus in the
# tree, which `tests/fuzz/run.sh seeds` writes, and continues from the last run on this machine.
# Findings are saved in target/fuzz/found.
set -euo pipefail
cd "$(dirname "$0")"
seconds=${1:-10}
shift || true
targets=("$@")
[ ${#targets[@]} -gt 0 ] || targets=(api codec checkpoint log journal files hl7 icalendar)
root=$(cd ../.. && pwd)
work=$root/target/fuzz
# Fuzz the dependency versions that cupo ships. Cargo adds libFuzzer to the copy.
cp "$root/Cargo.lock" Cargo.lock
if [ "$seconds" = seeds ]; then
    CARGO_TARGET_DIR="$work" exec cargo run --example seeds -- corpus
fi
mkdir -p "$work/found"

# Use the compiler's coverage counters for libFuzzer, without a sanitizer, so that stable Rust
# suffices. The parsers have no unsafe code for a sanitizer to check.
coverage="-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4"
coverage+=" -Cllvm-args=-sanitizer-coverage-inline-8bit-counters"
coverage+=" -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares"
host=$(rustc -vV | sed -n 's/^host: //p')
# With an explicit target, the flags do not apply to build scripts, which are not linked with the
# fuzzer.
RUSTFLAGS="$coverage -Ccodegen-units=1 --cfg fuzzing" CARGO_TARGET_DIR="$work" \
    cargo build --release --target "$host"

failed=0
for target in "${targets[@]}"; do
    corpus=$work/corpus/$target
    mkdir -p "$corpus"
    examples=()
    [ -d "corpus/$target" ] && examples=("corpus/$target")
    echo "== $target: $seconds s"
    "$work/$host/release/$target" -max_total_time="$seconds" -rss_limit_mb=1024 -timeout=10 \
        -max_len=4096 -print_final_stats=1 -artifact_prefix="$work/found/$target-" \
        "$corpus" "${examples[@]}" >"$work/$target.log" 2>&1 || failed=1
    grep -E "^(#[0-9]+\s+DONE|stat::number_of_executed_units|SUMMARY|==)" "$work/$target.log" \
        || tail -5 "$work/$target.log"
done
[ $failed -eq 0 ] || { echo "a fuzz target failed: see $work/found"; exit 1; }
