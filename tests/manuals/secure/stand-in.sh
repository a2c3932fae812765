#!/usr/bin/env bash
# Stands in for the program that it is linked as, so that the operations manual runs on one machine
# without privileges. Each machine is the folder $MACHINES/ADDRESS, which a remote command gets as
# $DESTDIR. A machine with a file named `down` does not answer.
#
# With a file named `real-users` beside the links, it needs root: each machine then has its own user
# database, and a node runs as the user that was installed for it.
set -euo pipefail
stand_ins=$(dirname "$0")

has_real_users() { [ -e "$stand_ins/real-users" ]; }

# Gives a new machine its own /etc. No two machines would choose the same ID for a system user, and
# every second one already has a user `cupo`, as after installing the package of an earlier release.
create_users() {
  local count id
  echo "$DESTDIR" >>"$MACHINES/.created"
  count=$(wc -l <"$MACHINES/.created") id=$((900 + count))
  mkdir -p "$DESTDIR/etc" && chmod 1777 "$DESTDIR/tmp"
  printf 'SYS_UID_MAX %s\nSYS_GID_MAX %s\n' $id $id >"$DESTDIR/etc/login.defs"
  echo 'root:x:0:0::/root:/bin/sh' >"$DESTDIR/etc/passwd"
  echo 'root:x:0:' >"$DESTDIR/etc/group"
  ((count % 2 == 0)) || return 0
  echo "cupo:x:$id:$id::/nonexistent:/bin/false" >>"$DESTDIR/etc/passwd"
  echo "cupo:x:$id:" >>"$DESTDIR/etc/group"
}

# Sets DESTDIR to the folder of the machine $1.
connect() {
  DESTDIR=$MACHINES/${1#*@}
  [[ ${1#*@} = 127.* && ! -e $DESTDIR/down ]] || { echo "$1: no route to host" >&2 && exit 255; }
  mkdir -p "$DESTDIR"/{home,run,tmp,usr/bin}
  ! has_real_users || [ -e "$DESTDIR/etc/passwd" ] || create_users
  [ -e "$DESTDIR/without-cupo" ] || [ -e "$DESTDIR/usr/bin/cupo" ] ||
    ln -s "$(command -v cupo)" "$DESTDIR/usr/bin/cupo"
}

# Moves the paths in its input to the machine's folder.
relocate() { sed -E "s#(^|[ =\"'>])(/var/|/etc/|/mnt/|/srv/|/usr/bin/cupo)#\1$DESTDIR\2#g"; }

ssh() {
  while [[ $1 = -* ]]; do
    [ "$1" != -o ] || shift
    shift
  done
  connect "$1" && shift
  local shell_tools machine=()
  # These mounts exist only for this command. They keep `useradd` away from the host's files.
  ! has_real_users || machine=(unshare --mount sh -ec
    'mount --bind "$DESTDIR/etc" /etc; mount -t tmpfs tmpfs /var/log; exec "$@"' sh)
  shell_tools=$(dirname "$(type -P env)"):$(dirname "$(type -P bash)")
  exec env -i -C "$DESTDIR/home" PATH="$stand_ins:$DESTDIR/usr/bin:$shell_tools" CUPO_LANG=en \
    DESTDIR="$DESTDIR" HOME="$DESTDIR/home" TMPDIR="$DESTDIR/tmp" \
    "${machine[@]}" bash -c "$(relocate <<<"$*")"
}

scp() {
  local argument path arguments=()
  for argument in "$@"; do
    if [[ $argument = *:* ]]; then
      connect "${argument%%:*}"
      path=${argument#*:}
      [[ $path = /* ]] || path=/home/$path
      argument=$DESTDIR$path
    fi
    arguments+=("$argument")
  done
  exec cp "${arguments[@]}"
}

sudo() {
  : "${DESTDIR:?sudo runs only on a machine}"
  [ "$1" != -u ] || setpriv --reuid "$2" --regid "$2" --init-groups "${@:3}"
  exec "$@"
}

# Prints the setting $1 of the installed systemd unit, with %i replaced by the instance name.
setting() {
  sed -z 's/\\\n/ /g' "$DESTDIR/etc/systemd/system/cupo@.service" |
    sed -n "s/%i/${unit#*@}/g; s/^$1=//p" | relocate
}

# Runs the unit's command and restarts it as the unit file specifies, until the unit is stopped.
supervise() {
  local status
  while [ -e "$run.wanted" ]; do
    umask "$(setting UMask)"
    sudo -u "$(setting User)" bash -c "exec env -C / $(setting Environment) $(setting ExecStart)" &
    echo $! >"$run.pid"
    [ -e "$run.wanted" ] || kill $!
    wait $! && status=0 || status=$?
    rm -f "$run.pid"
    [[ " $(setting RestartPreventExitStatus) " != *" $status "* ]] || { touch "$run.failed" && break; }
    [ ! -e "$run.wanted" ] || sleep "$(setting RestartSec)"
  done
  rm -f "$run.active"
}

# Starts the unit and waits until the node answers, as an operator would before the next command.
start() {
  local socket tenths folder=$DESTDIR/var/lib/cupo/node-${unit#*@}
  [ ! -e "$run.active" ] || return 0
  socket=$(sed -nE 's/^listen = "(.*):(.*)"/\1\/\2/p' "$folder/node.toml")
  rm -f "$run.failed" && touch "$run.wanted" "$run.active"
  supervise </dev/null &>>"$run.log" &
  for ((tenths = 0; tenths < 600; tenths++)); do
    [ ! -e "$run.failed" ] || return 0
    if (exec 3<>"/dev/tcp/$socket" && printf 'GET /livez HTTP/1.0\r\n\r\n' >&3 &&
      { read -r -t 60 -u 3 || true; }) 2>/dev/null; then return; fi
    sleep 0.1
  done
}

signal() { [ ! -e "$run.pid" ] || kill "-$1" "$(<"$run.pid")" 2>/dev/null || true; }

stop() {
  rm -f "$run.wanted"
  signal "$1"
  while [ -e "$run.active" ]; do sleep 0.05; done
}

systemctl() {
  local argument verb='' now='' kill_signal=TERM
  for argument in "$@"; do
    case $argument in
      --now) now=yes ;;
      --signal=*) kill_signal=${argument#*=} ;;
      --quiet | --no-pager) ;;
      cupo@*) unit=${argument%.service} ;;
      *) verb+=$argument ;;
    esac
  done
  run=${DESTDIR:?systemctl runs only on a machine}/run/${unit:-}
  case $verb in
    daemon-reload) ;;
    start) start ;;
    stop) stop "$kill_signal" ;;
    restart) stop TERM && start ;;
    kill) signal "$kill_signal" ;;
    reload) MAINPID=$(<"$run.pid") bash -c "$(setting ExecReload | grep . || echo false)" ;;
    enable) touch "$run.enabled" && { [ -z "$now" ] || start; } ;;
    disable) rm -f "$run.enabled" && { [ -z "$now" ] || stop TERM; } ;;
    is-active | status) [ -e "$run.active" ] ;;
    is-enabled) [ -e "$run.enabled" ] ;;
    is-failed) [ -e "$run.failed" ] ;;
    *) echo "systemctl $*: not supported by the stand-in" >&2 && exit 64 ;;
  esac
}

journalctl() {
  [[ $* =~ cupo@[0-9]+ ]] || { echo 'journalctl: name a unit' >&2 && exit 64; }
  cat "${DESTDIR:?journalctl runs only on a machine}/run/${BASH_REMATCH[0]}.log"
}

# Runs the system's own program. Without real users, everything runs as the test's user.
if_real() { ! has_real_users || PATH=/usr/sbin:/usr/bin:/sbin:/bin exec "$@"; }
chown() { if_real chown "$@"; }
useradd() { if_real useradd "$@"; }
usermod() { if_real usermod "$@"; }

setpriv() {
  ! has_real_users || exec /usr/bin/setpriv "$@"
  exec "${@:6}"
}

"${0##*/}" "$@"
