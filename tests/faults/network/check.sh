#!/usr/bin/env bash
# Runs three nodes in separate network namespaces, cuts and rate-limits their links under load, and
# checks the result from outside. `tests/faults/network/mod.rs` calls this script, which reruns that test inside
# the namespaces. `check.sh TEST` runs another test there, and `check.sh probe` only checks that the
# namespaces can be set up.
#
# Needs Linux with permission to create user and network namespaces, kernel support for bridges and
# tbf, and iproute2. Otherwise it prints what is missing and exits with 77 (skipped). For a longer
# run set CUPO_SECONDS=300; to reproduce a run set CUPO_SEED=N.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

skip() {
    echo "NOT PERMITTED HERE: $*" >&2
    exit 77
}

if [ "${1:-}" != inside ]; then
    for tool in unshare ip tc mount; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done
    output=$(unshare -Urnm true 2>&1) || skip "no namespaces: $output"
    if [ "${1:-}" = probe ]; then
        exec unshare -Urnm --kill-child --fork bash "$0" inside true probe
    fi
    tests=${CUPO_TESTS:-}
    if [ -z "$tests" ]; then
        cd "$here/../../.."
        cargo build -p cupo
        tests=$(cargo test -p tests --no-run 2>&1 | sed -n 's/.*(\(.*\/tests-[^)]*\)).*/\1/p')
    fi
    test=${1:-faults::network::acknowledged_writes_survive_network_faults_exactly_once}
    exec unshare -Urnm --kill-child --fork bash "$0" inside "$(realpath "$tests")" "$test"
fi

# Named namespaces are files under /run. A private tmpfs makes them disappear with this process.
output=$(mount -t tmpfs tmpfs /run 2>&1) || skip "no mounts: $output"
mkdir -p /run/netns

# Servers without TLS listen only on loopback addresses. To use such addresses on veth links, make the
# kernel route them and treat only 127.0.0.1 as local.
own_loopback() {
    ip link set lo up
    ip address del 127.0.0.1/8 dev lo
    ip address add 127.0.0.1/32 dev lo
    echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
}
export -f own_loopback

own_loopback
output=$(ip link add bridge type bridge 2>&1) || skip "no bridges: $output"
ip link set bridge up
ip address add 127.77.0.254/24 dev bridge scope global
ip address add 10.77.0.254/24 dev bridge
for node in 1 2 3; do
    output=$(ip netns add "node$node" 2>&1) || skip "no named namespaces: $output"
    ip link add "to$node" type veth peer name wire netns "node$node"
    ip link set "to$node" master bridge up
    ip netns exec "node$node" bash -c own_loopback
    ip -n "node$node" link set wire up
    ip -n "node$node" address add "127.77.0.$node/24" dev wire scope global
    ip -n "node$node" address add "10.77.0.$node/24" dev wire
done
output=$(tc qdisc add dev to1 root tbf rate 1mbit burst 16kb latency 400ms 2>&1) ||
    skip "no tbf: $output"
tc qdisc del dev to1 root

CUPO_NETWORK=inside exec "$2" --exact --include-ignored --nocapture "$3"
