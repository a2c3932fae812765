# Functions for the deployment checks. `cupo` must reach the cluster as an operator.

step() { printf '\n== %s\n' "$*"; }

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

require() {
  for program in "$@"; do
    command -v "$program" >/dev/null || fail "$program is not installed: see tests/README.md"
  done
}

# Repeats a command until it succeeds, for up to three minutes.
eventually() {
  local deadline=$((SECONDS + 180)) output
  until output=$("$@" 2>&1); do
    [ "$SECONDS" -lt "$deadline" ] || fail "$*: $output"
    sleep 1
  done
}

# Runs a command, and succeeds if it prints exactly $1.
prints() {
  local output
  output=$("${@:2}") && [ "$output" = "$1" ] || { echo "expected '$1', got '$output'"; return 1; }
}

# Prints the path of a minimal Debian system, which is created once. TEST_DEBIAN overrides it.
debian_root() {
  local root=${TEST_DEBIAN:-$PWD/target/tools/debian}
  if [ ! -d "$root" ]; then
    require debootstrap
    rm -rf "$root.partial"
    mkdir -p "$root.partial"
    unshare -m debootstrap --variant=minbase --include=systemd bookworm \
      "$root.partial" >/dev/null || fail 'debootstrap'
    mv "$root.partial" "$root"
  fi
  echo "$root"
}

# Runs a command of cupo, and prints the column $1 of its result.
column() {
  cupo "${@:2}" -o csv | tr -d '\r' | awk -F, -v name="$1" '
    NR == 1 { for (i = 1; i <= NF; i++) if ($i == name) at = i; next } { print $at }'
}

leader() { column leader cluster status | grep -m 1 .; }

# Succeeds if exactly the nodes $1, such as "1 2 3", are members, and all are ready.
members_are_ready() {
  prints "${1// /$'\n'}" column node cluster status && prints true eval \
    'column ready cluster status | sort -u'
}

# Imports two sample hospitals, and books a bed for a sample patient. Sets $booking.
book_a_bed() {
  local hospital=OCIMB000992 person
  cupo facility import - <<CSV
CLUES,CVE ENT,CVE MUN,UNIDAD,NIVEL ATENCION,TIPOLOGIA,LAT,LON
$hospital,20,67,Hospital de Ejemplo 1,SEGUNDO NIVEL,HOSPITAL GENERAL,17.06,-96.72
OCIMB000905,20,67,Hospital de Ejemplo 2,SEGUNDO NIVEL,HOSPITAL GENERAL,17.07,-96.71
CSV
  cupo facility confirm $hospital bed-general --beds 20
  cupo ward report $hospital bed-general --free 20 --occupied 0
  person=$(column number person register --temporary "unidentified:$hospital:sample")
  booking=$(column id booking create facilities/$hospital/services/bed-general \
    --person "$person" --triage red)
  [ -n "$booking" ] || fail 'no booking was made'
}

find_the_booking() {
  eventually prints booked column status booking get "$booking"
  echo "booking $booking is still there"
}
