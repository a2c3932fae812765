#!/usr/bin/env bash
# Builds the image around a binary, and follows cluster/docs/deploy.md against a real Kubernetes API
# server and its controllers. kubelet.py runs the pods. Needs root; everything runs in namespaces
# that end with this script.
#   tests/deploy/kubernetes.sh BINARY
set -euo pipefail
script=$(realpath "$0") binary=$(realpath "${1:?usage: $0 BINARY}")
cd "$(dirname "$script")/../.."
. tests/deploy/common.sh
PATH=$PATH:$PWD/target/tools/bin:$PWD/target/tools/kubernetes/bin
require buildah etcd helm ip kube-apiserver kube-controller-manager kubectl openssl python3
debian=$(debian_root)

if [ $$ != 1 ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  unshare --mount --net --pid --mount-proc --kill-child "$script" "$binary" "$work" && exit
  tail -n 15 "$work"/{kubelet,pilot-*}.log
  exit 1
fi

work=$2 chart=cluster/helm/cupo
export KUBECONFIG=$work/kubeconfig HOME=$work CUPO_LANG=en
mount -t tmpfs tmpfs /run
ip link set lo up
ip link add pods type bridge
ip address add 10.88.0.1/24 dev pods
ip link set pods up

build_image() {
  local buildah=(buildah --root "$work/images" --runroot /run/images --storage-driver vfs) base
  export TMPDIR=$work
  echo '{"default": [{"type": "insecureAcceptAnything"}]}' >"$work/policy.json"
  local policy=(--quiet --signature-policy "$work/policy.json")
  base=$("${buildah[@]}" from "${policy[@]}" scratch)
  cp -a "$debian/." "$("${buildah[@]}" mount "$base")"
  "${buildah[@]}" commit "${policy[@]}" --rm "$base" debian
  # Put the prebuilt binary in a folder that replaces the Containerfile's `build` stage.
  install -D --strip "$binary" "$work/build/image/usr/bin/cupo"
  "${buildah[@]}" build "${policy[@]}" --isolation chroot --pull=never -f cluster/Containerfile \
    --ulimit nofile=1024:1024 --ulimit nproc=4096:4096 \
    --build-context "build=$work/build" --build-arg RUNTIME_IMAGE=localhost/debian -t cupo .
  prints 10001:10001 "${buildah[@]}" inspect -t image -f '{{.OCIv1.Config.User}}' cupo
  image=$("${buildah[@]}" mount "$("${buildah[@]}" from "${policy[@]}" --pull=never cupo)")
}

start_kubernetes() {
  openssl rand -hex 16 >"$work/token"
  echo "$(<"$work/token"),admin,admin,system:masters" >"$work/users.csv"
  openssl genrsa -out "$work/accounts.key" 2048
  etcd --data-dir "$work/etcd" &>"$work/etcd.log" &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work/certificates" \
    --advertise-address 10.88.0.1 --service-cluster-ip-range 10.89.0.0/24 \
    --token-auth-file "$work/users.csv" --service-account-issuer test \
    --service-account-{,signing-}key-file="$work/accounts.key" &>"$work/api.log" &
  eventually test -s "$work/certificates/apiserver.crt"
  kubectl config set-cluster test --server https://10.88.0.1:6443 \
    --certificate-authority "$work/certificates/apiserver.crt"
  kubectl config set-credentials admin --token "$(<"$work/token")"
  kubectl config set-context test --cluster test --user admin --namespace cupo
  kubectl config use-context test
  eventually kubectl get --raw /readyz
  local controllers=statefulset,deployment,replicaset,disruption,endpointslice,serviceaccount
  kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --controllers "$controllers,pvc-protection" &>"$work/controllers.log" &
  python3 tests/deploy/kubelet.py "$work" "$image" &>"$work/kubelet.log" &
}

in_pod() { sh "$work/$1.exec" "${@:2}"; }
cupo() { sh "$work"/pilot-console-*.exec cupo "$@"; }
setup() { env -C "$work" "$binary" setup pilot "$@"; }
apply_secrets() { cluster/helm/secrets "$work/pilot" | kubectl apply --server-side -f -; }
upgrade() { helm upgrade pilot $chart --reuse-values "$@" >/dev/null; }
node_pods=(pods -l app.kubernetes.io/component=node)
# Prints a field of each node's container.
containers() { kubectl get "${node_pods[@]}" -o "jsonpath={..containerStatuses[0].$1}"; }
all_ready() { prints 'true true true' containers ready && members_are_ready "$1"; }
client_endpoints() { grep -c ' pilot-client\.' "$work/hosts" || true; }
evict() {
  echo "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}" |
    kubectl create --raw "/api/v1/namespaces/cupo/pods/$1/eviction" -f - 2>&1
}

step 'build the image'
build_image

step 'start Kubernetes'
start_kubernetes

step 'install, in a namespace that enforces the restricted Pod Security Standard'
kubectl create namespace cupo
kubectl label namespace cupo pod-security.kubernetes.io/enforce=restricted
setup --machine=pilot-{0,1,2}.pilot.cupo.svc
apply_secrets
helm install pilot $chart --set image.repository=cupo,minReadySeconds=2,networkPolicy.enabled=true

step 'before cluster init, the pods run, but are not ready and get no callers'
eventually prints 'true true true' containers started
eventually prints 3 grep -c '\.pilot\.cupo\.svc' "$work/hosts"
prints 'false false false' containers ready
prints 0 client_endpoints
eventually cupo cluster init
eventually all_ready '1 2 3'
eventually prints 3 client_endpoints

step 'a node is not root, cannot write its image, and sees only its own key'
prints 10001 in_pod pilot-1 id -u
in_pod pilot-1 sh -c '! touch /tmp/file 2>/dev/null'
prints /run/cupo/node.key in_pod pilot-1 grep -Rl 'PRIVATE KEY' /{etc,run,var/lib}/cupo
in_pod pilot-1 cat /run/cupo/node.key | cmp - "$work/pilot/node-2/node.key"
in_pod pilot-1 cupo config check --config pilot-1.toml >/dev/null

step 'book a bed, and kill the leader'
book_a_bed
kill -KILL "$(<"$work/pilot-$(($(leader) - 1)).pid")"
find_the_booking
eventually eval 'containers restartCount | grep 1'
eventually all_ready '1 2 3'

step 'the disruption budget allows one eviction at a time'
eventually prints 1 kubectl get pdb pilot -o 'jsonpath={.status.disruptionsAllowed}'
evict pilot-0
{ evict pilot-1 || true; } | grep 'disruption budget'
eventually grep 'stopped pilot-0 0' "$work/kubelet.log"
eventually all_ready '1 2 3'

step 'a rolling update adds a public certificate, and keeps the quorum'
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cupo -keyout "$work/public.key" \
  -addext subjectAltName=DNS:pilot-client.cupo.svc -addext basicConstraints=CA:FALSE \
  -out "$work/public.pem" 2>/dev/null
kubectl create secret tls public --cert "$work/public.pem" --key "$work/public.key"
seen=$(wc -l <"$work/kubelet.log")
upgrade --set publicCertificateSecret=public
kubectl rollout status statefulset/pilot --timeout 5m
prints $'ready 2\nready 3\nstopped pilot-0 0\nstopped pilot-1 0\nstopped pilot-2 0' \
  eval 'tail -n "+$((seen + 1))" "$work/kubelet.log" | sort -u'
eventually in_pod pilot-0 cupo --cluster pilot-client.cupo.svc:7401 \
  --authority /run/cupo/public/tls.crt occupancy show
find_the_booking

step 'renewed certificates reach the nodes without a restart'
processes=$(cat "$work"/pilot-{0,1}.pid)
setup --renew
apply_secrets
served_certificate() {
  nsenter --target "$(<"$work/pilot-0.pid")" --net openssl s_client -connect 127.0.0.1:7401 \
    </dev/null 2>/dev/null | openssl x509 -noout -serial
}
eventually prints "$(openssl x509 -in "$work/pilot/node-1/node.pem" -noout -serial)" \
  served_certificate

step 'a pod that lost its volume stays out, and returns under a new ID'
kubectl delete pvc/data-pilot-2 pod/pilot-2
eventually grep FATAL_LOST_DISK "$work/pilot-2.log"
prints 'true true false' containers ready
cupo cluster remove --node 3
setup --remove 3 --machine pilot-2.pilot.cupo.svc
apply_secrets
kubectl delete pvc/data-pilot-2 pod/pilot-2
eventually prints 'true true true' containers started
eventually cupo cluster join --node 4 --address pilot-2.pilot.cupo.svc:7401
eventually all_ready '1 2 4'
prints "$processes" cat "$work"/pilot-{0,1}.pid
find_the_booking

step 'restore from one remaining volume, in maintenance'
upgrade --set maintenance=true
kubectl delete "${node_pods[@]}"
sed -i 's/^incarnation = .*/incarnation = 2/' "$work/pilot/operator/cluster.toml"
setup
apply_secrets
for pod in pilot-{0,1,2}; do
  eventually in_pod "$pod" grep -x 'incarnation = 2' cluster.toml
  in_pod "$pod" mv /var/lib/cupo/data /var/lib/cupo/lost
done
in_pod pilot-0 cupo snapshot restore --config pilot-0.toml --from /var/lib/cupo/lost --accept-loss
upgrade --set maintenance=false
kubectl delete "${node_pods[@]}"
eventually cupo cluster join --node 2 --address pilot-1.pilot.cupo.svc:7401
eventually cupo cluster join --node 4 --address pilot-2.pilot.cupo.svc:7401
eventually all_ready '1 2 4'
find_the_booking

step 'passed'
