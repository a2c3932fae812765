#!/usr/bin/env bash
# Checks the Helm chart and its Secrets without Kubernetes. kubernetes.sh also runs them.
#   tests/deploy/chart.sh BINARY
set -euo pipefail
binary=$(realpath "${1:?usage: $0 BINARY}")
cd "$(dirname "$0")/../.."
. tests/deploy/common.sh
require helm
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chart=(cluster/helm/cupo --set image.repository=cupo)
optional=serviceMonitor.enabled=true,networkPolicy.enabled=true,publicCertificateSecret=public

render() { helm template pilot "${chart[@]}" --namespace cupo "$@"; }
kinds() { render "$@" | sed -n 's/^kind: //p' | LC_ALL=C sort | xargs; }
setup() { "$binary" setup pilot --to "$work/pilot" "$@" &>"$work/log" || fail "$(<"$work/log")"; }
secrets() { cluster/helm/secrets "$work/pilot"; }
# Prints the file with the key $1 in the Secrets.
secret_file() { secrets | sed -n "s/^  \"$1\": \"\(.*\)\"/\1/p" | base64 -d; }
# Succeeds if a command fails with the message $1, and prints nothing else.
rejects() {
  ! "${@:2}" >"$work/output" 2>"$work/error" || fail "${*:2}: accepted"
  grep -q "$1" "$work/error" && [ ! -s "$work/output" ] || fail "${*:2}: $(<"$work/error")"
}

step 'the chart renders, for this version of cupo'
helm lint --strict --quiet "${chart[@]}" --set "$optional"
prints 'Deployment PodDisruptionBudget Service Service StatefulSet' kinds
prints 'NetworkPolicy PodDisruptionBudget Service Service ServiceMonitor StatefulSet' \
  kinds --set "$optional,console.enabled=false,maintenance=true,antiAffinity=preferred"
render >"$work/manifests"
grep -q "image: \"cupo:$("$binary" --version | awk '{ print $2 }')\"" "$work/manifests"

step 'the pods are spread over sites only on request'
render --set siteLabel=example.mx/city >"$work/spread"
prints 1 grep -c 'topologyKey: "example.mx/city"' "$work/spread"
! grep -q topologySpreadConstraints "$work/manifests" || fail 'the default chart needs sites'

step 'a national pod reserves all the memory that it may use'
render --values cluster/helm/cupo/values-national.yaml >"$work/national"
prints 2 grep -c 'memory: 128Gi' "$work/national"

step 'a node knows every variable that the chart sets'
"$binary" server run --help >"$work/help"
for variable in $(render --set "$optional" | grep -o 'CUPO_[A-Z_]\+'); do
  grep -qw "$variable" "$work/help" || fail "unknown variable $variable"
done

step 'invalid values are rejected'
rejects image.repository render --set image.repository=
rejects replicas render --set replicas=10
rejects replicaCount render --set replicaCount=3
rejects size render --set storage.size=20GB

step 'the Secrets give each pod its node, and hold no key that can issue credentials'
setup --machine=pilot-{0,1,2}.pilot.cupo.svc
secret_file pilot-2.key | cmp - "$work/pilot/node-3/node.key"
secrets >"$work/secrets"
for key in issuer.toml certificates/authority.key; do
  encoded=$(base64 <"$work/pilot/operator/$key" | tr -d '\n')
  ! grep -qF "$encoded" "$work/secrets" || fail "the Secrets contain $key"
done
setup --remove 3 --machine pilot-2.pilot.cupo.svc
prints 'node = 4' eval 'secret_file pilot-2.toml | grep ^node'

step 'a folder that does not fit the chart is rejected'
rejects 'not written by' cluster/helm/secrets "$work"
echo '# edited' >>"$work/pilot/node-2/callers.toml"
rejects 'node-2/callers.toml differs' secrets
setup --machine other-0.other.cupo.svc
rejects 'not in the release pilot' secrets
setup --remove 5 --machine 10.0.0.1
rejects "10.0.0.1 is not a pod's name" secrets
