#!/usr/bin/env bash
# Installs this folder as a node of this machine, and starts or reloads the node. Run it as root.
# DESTDIR is prefixed to every path. Written by `cupo setup`; do not edit.
set -euo pipefail
# VARIABLES
cd "$(dirname "$0")"
root=${DESTDIR:-} service=cupo@$node
binary=$root/usr/bin/cupo
target=$root/var/lib/cupo/node-$node
# Holds the checksum of each file as it was last installed, to detect changes made on this machine.
state=$root/var/lib/cupo/.installed/node-$node
# How long to wait for a started node to listen, in tenths of a second.
start_tenths=600
# The ID of the user `cupo`, unless a shared folder already belongs to another.
default_uid=740

say() { echo "$service: $*" >&2; }
fail() { say "$@" && exit 1; }
checksum() { [ ! -f "$1" ] || sha256sum <"$1"; }

install_binary() {
  [ ! -x "$binary" ] || return 0
  [ -f cupo ] && install -Dm 755 cupo "$binary.new" || fail "$text_no_binary"
  "$binary.new" version >/dev/null || { rm "$binary.new" && fail "$text_no_binary"; }
  mv "$binary.new" "$binary"
}

# Sets `files` to the files to install. Fails if one of them changed both here and in the source.
select_files() {
  local file current last conflicts=''
  files=()
  for file in *; do
    case $file in install | host | data | cupo | cupo@.service) continue ;; esac
    [ -f "$file" ] || fail "$text_not_a_file $file"
    current=$(checksum "$target/$file") last=$(cat "$state/$file" 2>/dev/null || true)
    if [[ -z $current || $current = "$last" || $current = "$(checksum "$file")" ]]; then
      files+=("$file")
    elif [ "$last" = "$(checksum "$file")" ]; then
      say "$text_preserved $file"
    else
      conflicts+=" $target/$file"
    fi
  done
  [ -z "$conflicts" ] || fail "$text_conflict$conflicts"
}

# Fails if the installation would delete an identity key of a node that has data. The source is then
# an old copy of the operator's folder, or a new set-up with the same name.
check_identity_keys() {
  local secret keys=$target/identity.toml
  [[ -d $target/data && -f $keys && " ${files[*]} " = *" identity.toml "* ]] || return 0
  for secret in $(sed -nE "s/^[^#]*secret *= *[\"']([[:alnum:]+/=_-]+).*/\1/p" "$keys"); do
    [[ $(<identity.toml) = *"$secret"* ]] || fail "$text_key_missing $keys"
  done
}

# Prints the user ID that owns the files in the shared folder $1. A hung mount does not block it.
owner_of() { { timeout 10 stat -Lc %u "$1/partial" || timeout 10 stat -Lc %u "$1"; } 2>/dev/null; }

can_write() {
  timeout 10 setpriv --reuid cupo --regid cupo --init-groups \
    sh -c 'test -w "$1" && { test ! -e "$1/partial" || test -w "$1/partial"; }' sh "$1"
}

# Gives the user `cupo` the ID $1, unless it is taken or a node is running.
change_uid() {
  local old
  old=$(id -u cupo)
  usermod --uid "$1" cupo || return
  # The package keeps an identity key in /etc/cupo.
  find "$root"/{var/lib,etc}/cupo -uid "$old" -exec chown -h cupo {} + 2>/dev/null || true
}

# Creates the user `cupo`, and lets it write to the shared folders. Network file systems compare
# numeric IDs, so it takes the ID of their owner. A folder that is down does not stop a deployment.
install_user() {
  local folder owner uid=$default_uid folders=() is_settled=''
  for folder in "$backup_to" "$documents_to"; do
    [[ $folder != /* ]] || folders+=("$folder")
  done
  if ! id cupo &>/dev/null; then
    ! getent passwd "$uid" >/dev/null || uid=''
    useradd --system --user-group --no-create-home --shell /bin/false ${uid:+--uid "$uid"} cupo
  elif [[ ${#folders[@]} = 0 && ! -d ${state%/*} && $(id -u cupo) != "$uid" ]]; then
    # A folder may be added later, when a running node prevents the change.
    change_uid "$uid" || true
  fi

  for folder in "${folders[@]}"; do
    if ! can_write "$folder" && owner=$(owner_of "$folder"); then
      if [ "$owner" != 0 ]; then
        # Never take an ID away from a folder that already works.
        [ -n "$is_settled" ] || change_uid "$owner" || true
      elif [ "$(stat -Lc %d "$folder")" != "$(stat -Lc %d "$root/")" ]; then
        # On the system's own disk, it would be the mount point of a share that is not mounted.
        chown cupo "$folder" || true
      fi
    fi
    if can_write "$folder"; then is_settled=yes; else say "$text_unwritable $folder"; fi
  done
}

# Replaces each changed file atomically, because a running node may read it at any moment.
install_files() {
  local file
  install -d -m 755 "$root/var/lib/cupo"
  install -d -m 700 "$state" "$target"
  chown cupo: "$target"
  for file in "${files[@]}"; do
    if [ "$(checksum "$file")" != "$(checksum "$target/$file")" ]; then
      install -m 600 "$file" "$state.new"
      chown cupo: "$state.new"
      mv -T "$state.new" "$target/$file"
    fi
    checksum "$file" >"$state/$file"
  done
}

install_unit() {
  local drop_in=$root/etc/systemd/system/$service.service.d/backup.conf
  # The Debian package brings the same unit, and upgrades it with the binary.
  [ -e "$root/lib/systemd/system/cupo@.service" ] ||
    install -Dm 644 cupo@.service "$root/etc/systemd/system/cupo@.service"
  # The unit lets a node write only to the folders that it lists.
  rm -f "$drop_in"
  local folder
  for folder in "$backup_to" "$documents_to"; do
    [[ $folder = /* ]] || continue
    install -d -m 755 "${drop_in%/*}"
    printf '[Service]\nReadWritePaths="-%s"\n' "$folder" >>"$drop_in"
    chmod 644 "$drop_in"
  done
  systemctl daemon-reload
}

# A node binds its port before it has opened its data, so wait until it also answers a request.
is_serving() {
  (exec 3<>"/dev/tcp/$socket" && printf 'GET /livez HTTP/1.0\r\n\r\n' >&3 &&
    { read -r -t 60 -u 3 || [ $? = 1 ]; }) 2>/dev/null
}

start() {
  local tenths
  systemctl enable --quiet --now "$service"
  for ((tenths = 0; tenths < start_tenths; tenths++)); do
    if is_serving; then return; fi
    ! systemctl is-failed --quiet "$service" || break
    sleep 0.1
  done
  journalctl --no-pager -u "$service" -n 20 >&2
  # Leave the unit disabled, so that the next installation tries again.
  systemctl disable --quiet "$service"
  fail "$text_not_started"
}

[[ $# = 0 || $* = --no-start ]] || fail "$text_usage"
[[ ! -f $state.cluster || $(<"$state.cluster") = "$cluster" ]] || fail "$text_other_cluster"
install_binary
output=$("$binary" --lang "$language" config check --config node.toml --offline 2>&1 >/dev/null) ||
  fail "$output"
select_files
check_identity_keys
install_user
install_files
echo "$cluster" >"$state.cluster"
install_unit
if systemctl is-active --quiet "$service"; then
  systemctl enable --quiet "$service"
  systemctl reload "$service"
  say "$text_reloaded"
elif [ $# = 1 ] || systemctl is-enabled --quiet "$service"; then
  systemctl enable --quiet "$service"
  say "$text_stopped systemctl start $service"
else
  start
  say "$text_started"
fi
