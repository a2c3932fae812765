#!/usr/bin/env bash
# Boots a throw-away Debian system without a network, installs the package or the archive in it, and
# runs a cluster under its systemd. Needs root. .ci/package calls this.
#   tests/deploy/systemd.sh PACKAGE.deb | ARCHIVE.tar.gz
set -euo pipefail
script=$(realpath "$0") artifact=$(realpath -e "${1:?usage: $0 PACKAGE.deb | ARCHIVE.tar.gz}")
cd "$(dirname "$script")/../.."
. tests/deploy/common.sh
require ip systemd-nspawn
debian=$(debian_root)
[ $# = 2 ] || exec unshare --mount --net "$script" "$artifact" isolated

# These mounts and addresses exist only in this script's namespaces.
mount -t tmpfs tmpfs /run
mkdir /run/{upper,work,root}
mount -t overlay -o "lowerdir=$debian,upperdir=/run/upper,workdir=/run/work" debian /run/root
ip link set lo up
for node in 1 2 3; do ip address add "10.0.0.$node/32" dev lo; done

# The system's services get control groups below a new one, which is removed afterwards.
groups=()
for hierarchy in /sys/fs/cgroup{,/unified,/systemd}; do
  [ ! -e "$hierarchy/cgroup.procs" ] || groups+=("$hierarchy/cupo-test-$$")
done

inside() {
  nsenter --target "$init" --all \
    env -i -C /root PATH=/usr/sbin:/usr/bin:/sbin:/bin CUPO_LANG=en "$@"
}

boot() {
  mkdir "${groups[@]}"
  (
    for group in "${groups[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
    exec systemd-nspawn --quiet --boot --directory /run/root --register=no --keep-unit \
      --link-journal=no --resolv-conf=off --console=passive >/dev/null
  ) &
  container=$!
  trap shut_down EXIT
  eventually pgrep --parent "$container" --exact systemd
  init=$(pgrep --parent "$container" --exact systemd)
  eventually inside systemctl is-active multi-user.target
}

shut_down() {
  [ $? = 0 ] || inside journalctl --no-pager --unit 'cupo@*' --lines 40 || true
  kill "$container" && wait "$container" || true
  find "${groups[@]}" -depth -type d -delete
}

cupo() { inside sh -c "$connect"' && exec cupo "$@"' cupo "$@"; }
unit() { inside systemctl show --value --property "$@"; }
processes() { unit MainPID cupo@{1,2,3}; }

# Bootstraps the running nodes, books a bed, kills the leader, and finds the booking.
run_the_main_job() {
  local victim
  eventually cupo cluster init
  eventually members_are_ready '1 2 3'
  book_a_bed
  victim=cupo@$(leader)
  inside systemctl kill --signal KILL "$victim"
  find_the_booking
  eventually prints 1 unit NRestarts "$victim"
  eventually members_are_ready '1 2 3'
}

check_secure_cluster() {
  step "$1: a cluster from cupo setup"
  connect='. pilot/operator/env'
  inside mkdir -p /mnt/backups/pilot
  inside cupo setup pilot --machine=10.0.0.{1,2,3}
  for node in 1 2 3; do inside "pilot/node-$node/install"; done
  run_the_main_job
  inside test -d /var/lib/cupo/node-1/data

  step "$1: a node may write backups, but not the rest of the system"
  local as_node=(inside nsenter --target "$(unit MainPID cupo@1)" --mount)
  "${as_node[@]}" touch /mnt/backups/pilot/probe
  "${as_node[@]}" sh -c '! touch /var/lib/cupo/node-2/probe 2>/dev/null'

  step "$1: a reload restarts no node"
  local before
  before=$(processes)
  inside systemctl reload cupo@{1,2,3}
  sleep 3 # longer than RestartSec
  prints "$before" processes
  find_the_booking
}

check_package() {
  local install=(inside env DEBIAN_FRONTEND=noninteractive apt-get -qq --yes -o Dpkg::Use-Pty=0)
  local before
  step 'package: install'
  "${install[@]}" install "/opt/${artifact##*/}"
  diff -r cluster/monitoring /run/root/usr/share/cupo/monitoring

  step 'package: the cluster in /etc/cupo'
  connect='export CUPO_CLUSTER=/etc/cupo/cluster.toml CUPO_AUTHOR=operator:1'
  inside systemctl enable --now cupo@{1,2,3}
  run_the_main_job

  step 'package: an upgrade keeps the keys, and restarts no node'
  keys_and_processes() { inside sha256sum /etc/cupo/identity.toml && processes; }
  before=$(keys_and_processes)
  "${install[@]}" install --reinstall "/opt/${artifact##*/}"
  prints "$before" keys_and_processes
  inside systemctl disable --now cupo@{1,2,3}

  check_secure_cluster package
  inside test ! -e /etc/systemd/system/cupo@.service

  step 'package: removing it keeps the keys and the data'
  inside systemctl disable --now cupo@{1,2,3}
  "${install[@]}" purge cupo
  inside ls -d /etc/cupo/identity.toml /var/lib/cupo/{1/node,node-1/{identity.toml,data/node}}
}

check_archive() {
  step 'archive: install'
  inside tar -xzf "/opt/${artifact##*/}" --strip-components 1
  inside install cupo /usr/bin
  diff -r cluster/monitoring /run/root/root/cluster/monitoring
  check_secure_cluster archive
}

cp "$artifact" /run/root/opt
boot
case $artifact in
  *.deb) check_package ;;
  *) check_archive ;;
esac
