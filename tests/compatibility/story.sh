#!/usr/bin/env bash
# A script written against a release. It makes three nodes store every kind of record that the CLI
# can create, once before a checkpoint and once after it, so that each kind is in both the state and
# the log.
#   tests/compatibility/story.sh PROGRAM FOLDER [once]      once: skip phones.sh and the second round
# Output in FOLDER:
#   data/     one node's data; it opens alone on any port, because the other two were removed
#   answers/  the final query results, one file per query
#   end       the final revision, timestamp, state digest and journal root
#   restored/ data/ and end of a cluster restored from that node (not with `once`)
#   columns   the output columns of each command, one line per command
set -euo pipefail
shopt -s inherit_errexit
program=$(realpath "$1") folder=$(realpath "$2") data=$(realpath "$2")/data
here=$(dirname "$(realpath "$0")")
mkdir "$folder/desk"
cd "$folder/desk"
trap 'kill $(cat "$folder"/desk/*.pid 2>/dev/null) 2>/dev/null || true' EXIT
export CUPO_LANG=en CUPO_AUTHOR=operator:1 CUPO_CLUSTER=$data/cluster.toml

until=2099-01-01T00:00:00Z
home=CMIMS000232 ours=facilities/CMIMS000232/services
# Wards of another institution. The first one with a free bed is booked.
theirs=(facilities/ASSSA000{013,025,030}/services/bed-general-adult)
counter=(--channel counter --witness 7)

# Runs a command and records its output columns.
cupo() {
  "$program" "$@" -o json --timeout 60s >output.json 2>error.txt || { echo "cupo $*" >&2; cat error.txt >&2; return 1; }
  awk -v asked="$*" '
    BEGIN {
      for (words = split(asked, word, " "); word[++at] ~ /^[a-z][a-z-]*$/ && at <= words;)
        command = command (command ? " " : "") word[at]
    }
    match($0, /^ *"[a-z_]+":/) {
      split($0, part, "\"")
      while (depth && indent[depth] >= index($0, "\"")) depth--
      path[depth + 1] = path[depth] (depth ? "." : "") part[2]
      indent[++depth] = index($0, "\"")
      print command "\t" path[depth]
    }' output.json >>columns
}
# Runs a command that must fail.
must_fail() { if "$program" "$@" >output.json 2>&1; then echo "unexpectedly succeeded: cupo $*" >&2; return 1; fi; }
desk() { "$@" --author desk:7 --on-behalf-of IMS; }
ward() { "$@" --author facility:9; }
# The first value of a key: `field` reads the last output, and `value` runs a command first.
field() { sed -n "s/^ *\"$1\": \"\?\([^\",]*\)\"\?,\?\$/\1/p" output.json | head -n 1; }
value() { local key=$1; shift; cupo "$@"; field "$key"; }
# Runs a command and prints the ID at the end of the returned resource name.
named() { value name "$@" | sed 's/.*\///'; }
first_node() { sed -n 's/^listen = "\(.*\)"/\1/p' "$data/node-1.toml"; }
serve() {
  for node in 1 2 3; do
    "$program" server run --config "$data/node-$node.toml" 2>>"$node.log" &
    echo $! >"$node.pid"
  done
  until "$program" cluster status >/dev/null 2>&1; do sleep 0.2; done
}

# Affiliates a person with the desk's institution.
affiliate() {
  printf 'number,coverage,from,until\n%s,active,2026-01-01,\n' "$1" >feed.csv
  cupo affiliation feed feed.csv --institution IMS
}
patient() {
  local person
  person=$(desk value number person register --temporary "unidentified:$home:$1")
  affiliate "$person"
  echo "$person"
}

people() {
  echo "$2" >curp
  person=$(desk value number person register --curp curp)
  affiliate "$person"
  other=$(patient "$1-A")
  desk cupo person link --to "$person" --temporary "newborn:$home:$1-B"
  desk cupo person unlink --from "$person" --temporary "newborn:$home:$1-B"
  desk cupo person merge --number "$(patient "$1-C")" --into "$other"
  cupo person erase --number "$(patient "$1-D")"
  desk cupo credential issue --number "$person" --birth-year 1956
  local act
  for act in suspend reinstate replace; do desk cupo credential $act --number "$person"; done
}

permissions() {
  must_fail person verify --number "$person" --institution SSA --purpose booking --author desk:7
  desk cupo consent grant --number "$person" --purpose referral-documents --until $until "${counter[@]}"
  local grant=(consent grant --number "$person" --purpose booking --institution SSA) consent booking
  consent=$(desk value id "${grant[@]}" --until $until "${counter[@]}")
  booking=$(desk value id booking create "${theirs[@]}" --person "$person")
  desk cupo consent revoke "$consent" "${counter[@]}"
  desk cupo consent decide "$booking" --disposal keep "${counter[@]}"
  # Consent requests that are denied, granted, and left to expire.
  local asked answer
  for answer in --no "--yes-until $until"; do
    asked=$(patient "$1${answer%% *}")
    desk cupo hold create "${theirs[@]}" --person "$asked" --ask-person
    desk cupo consent list --number "$asked"
    sed -i '/"requests"/,/"undecided"/!d' output.json
    # shellcheck disable=SC2086
    desk cupo consent answer "$(field id)" $answer "${counter[@]}"
  done
  desk cupo hold create "${theirs[@]}" --person "$other" --ask-person --seconds 5
  local order=(--number "$other" --issuer 'Juzgado Primero' --until $until --case)
  cupo order countersign "$(value id order enter "${order[@]}" "$1/1" --purpose booking)" --author auditor:3
  cupo order end "$(value id order enter "${order[@]}" "$1/2" --purpose availability)"
  desk cupo booking create "${theirs[@]}" --person "$(patient "$1-E")" --triage red
  desk cupo booking create "${theirs[@]}" --person "$(patient "$1-F")" --triage red
  desk cupo justification give "$(desk value id justification list)" --reason life-in-danger
}

# Prints a slot for tomorrow in Mexico, even on a weekend, because an arrival cannot be recorded
# days early. Prints nothing if the binary does not support schedules.
tomorrow() {
  "$program" schedule publish $home cardiology --days mon-sun --on-holidays --horizon-days 14 \
    --first-date "$(date -u -d '+18 hours' +%F)" --from 01:00 --to 05:00 --minutes 10 --strand \
    >/dev/null 2>&1 || return
  # The next server may lag briefly.
  for _ in $(seq 50); do
    desk value place place slots $ours/cardiology --hours 01:00-05:00 2>/dev/null | grep . && return
    sleep 0.2
  done
  return 1
}

bookings() {
  local search=(--kind outpatient --specialty cardiology --near 19.2,-103.7 --institution IMS)
  local slot id
  slot=$(desk value place place find "${search[@]}" --person "$person")
  slot=${slot%-*}
  id=$(desk value id hold create "$slot-3" --also "$slot-4" --person "$person")
  id="$id --fencing $(desk value fencing hold extend "$id" --fencing "$(field fencing)")"
  # shellcheck disable=SC2086
  desk cupo hold release $id
  id=$(desk value id hold create "$slot-3" --person "$person")
  desk cupo booking confirm "$id" --fencing "$(field fencing)"
  id=$(desk value id booking transfer "$id" "$slot-4")
  desk cupo booking dispute "$id" --reason 'otro turno'
  visit=$id
  final_queries+=("booking history $id")
  desk cupo hold create "$slot-5" --person "$person" --seconds 5
  desk cupo booking cancel "$(desk value id booking create "$slot-7" --person "$person")"
  id=$(desk value id booking create "$(tomorrow || echo "$slot-6")" --person "$person")
  ward cupo booking arrive "$id"
  ward cupo booking fulfil "$id"
  local bed=(booking create $ours/bed-general-adult --person "$person" --triage red --another)
  desk cupo "${bed[@]}" --arrival-seconds 5
  ward cupo booking no-show "$(desk value id "${bed[@]}")"
  desk cupo booking create $ours/bed-labour --person "$person" --triage red --another \
    --overcapacity 'sin otra cama'
  id=$(desk value id "${bed[@]}")
  ward cupo booking arrive "$id"

  cupo envelope key new --facility $home --to "key-$1"
  ward cupo envelope key publish "key-$1"
  local sealed
  for sealed in "$id" "$(desk value id "${bed[@]}")"; do
    echo 'dolor torácico' | desk cupo envelope seal - --booking "$sealed" --person "$person" --to sealed
    desk cupo envelope attach "$sealed" sealed
  done
  ward cupo envelope release "$id" --to handed
  ward cupo envelope shred "$id"
}

referrals() {
  local patient booking id
  local request=(referral request --origin CMIMS000215 --kind bed --near 19.2,-103.7 --person)
  "$program" referral findings-sample >findings.toml
  id=$(desk named "${request[@]}" "$(patient "$1-G")")
  desk cupo referral triage "$id" --triage green --findings findings.toml
  desk cupo "${request[@]}" "$(patient "$1-H")"
  desk cupo "${request[@]}" "$(patient "$1-I")" --triage red
  desk cupo "${request[@]}" "$(patient "$1-J")" --triage green
  desk cupo referral close "$(desk named "${request[@]}" "$(patient "$1-K")")" --reason improved
  # Two patients are discharged: one counter-referral is completed, and one stays pending.
  local step
  for patient in L M; do
    patient=$(patient "$1-$patient")
    # The first offer may come from another institution.
    desk cupo consent grant --number "$patient" --purpose booking --until $until "${counter[@]}"
    id=$(desk named "${request[@]}" "$patient" --triage yellow)
    ward cupo referral answer "$id" --offer 2 --refuse no-staff
    ward cupo referral answer "$id" --offer 1 --accept
    for step in transport-arranged departed; do
      desk cupo referral advance "$id" --to $step --expected "$(date -u -d '+1 hour' +%FT%TZ)"
    done
    booking=$(desk value commitment referral show "$id" | sed 's/.*\///')
    ward cupo booking arrive "$booking"
    ward cupo referral advance "$id" --to admitted
    ward cupo booking discharge "$booking"
  done
  desk cupo referral return "$id" --reason followed-here
  final_queries+=("booking history $booking" "explain $id")
}

facilities() {
  local clues=OCIMB00099$1 into=OCIMB00098$1 row=',20,067,Hospital,SEGUNDO NIVEL,HOSPITAL GENERAL'
  {
    printf 'clues,clave_de_la_entidad,clave_del_municipio,nombre_de_la_unidad,'
    printf 'nivel_atencion,nombre_de_tipologia,latitud,longitud\n'
    printf '%s\n' "$clues$row,17.06,-96.72" "$into$row,17.07,-96.73"
  } >clues.csv
  cupo facility import clues.csv
  cupo facility confirm "$into" bed-general --beds 20
  cupo facility intake "$into" bed-general --sex female --reserved 2 --automatic
  cupo facility close "$clues" bed-general
  cupo facility reopen "$clues" bed-general
  cupo facility close "$clues"
  cupo facility reopen "$clues"
  cupo facility merge "$clues" --into "$into"
  cupo facility close "$into" bed-general
}

audited_reads() {
  cupo version
  cupo config check --config "$data/node-1.toml"
  cupo place find --kind bed --near 19.2,-103.7 --person "$person" --explain
  cupo place find --kind outpatient --specialty cardiology --near 19.2,-103.7 --person "$person"
  cupo facility list
  cupo facility get $home
  cupo booking list --facility $home
  cupo booking list --person "$person" --author auditor:3
  cupo booking get "$visit"
  cupo booking history "$visit"
  cupo referral list
  cupo referral returns
  cupo referral offers $home
  cupo referral suggest --findings findings.toml
  cupo person show --number "$person"
  cupo person verify --number "$person" --institution IMS
  cupo consent list --number "$person"
  cupo order list
  cupo justification list
  cupo affiliation list
  cupo policy show
  cupo snapshot verify
  cupo audit who-saw "$person"
  cupo audit tail
  cupo audit prove 9 --since 5
  cupo audit export journal.cupo --from 1 --until 500 --to MX
  cupo audit verify journal.cupo
}

. "$here/clinics.sh"
. "$here/care.sh"
. "$here/emergencies.sh"
. "$here/phones.sh"
. "$here/reception.sh"
. "$here/regulation.sh"

# The demo creates facilities, beds, agendas, ward reports and some bookings.
demo=("$program" demo --facilities 32 --rate 4 --data "$data" --keep)
if [ "${3:-}" = once ]; then
  "${demo[@]}" --for 6s >demo.log 2>&1
else
  "${demo[@]}" >demo.log 2>&1 &
  echo $! >demo.pid
  until grep -qs bookings/s demo.log; do
    kill -0 $!
    sleep 0.2
  done
  sleep 6
  verify_phone 1
  verify_phone 2
  start_session 1
  kill "$(cat demo.pid)"
  wait
  rm demo.pid
fi
serve
# Make the default policy, which starts next year, apply now.
now='/^from = /d; s/^person_required = .*/person_required = "2026-01-01T00:00:00Z"/'
"$program" policy sample | sed "$now" >policy.toml
extend_policy
run_scenario() {
  cupo policy put policy.toml
  local part
  for part in people permissions bookings referrals facilities schedules appointments families \
    wards patient_contact staff medicines studies diversion emergencies incidents \
    dependent_records results management facility_edits imported_appointments study_orders \
    corrections statements devices regulation patient_records clinic_day undone_hours \
    audited_reads; do $part "$@"; done
}
final_queries=() # The queries to run at the end.
run_scenario 1 HEGG560427MVZRRL04 # RENAPO's example CURP and the generic one for foreigners: no real person's.
[ "${3:-}" = once ] || phones 1
cupo snapshot save
if [ "${3:-}" != once ]; then
  # The first round may have taken the last beds that the demo reported.
  cupo facility confirm $home bed-general-adult --beds 60
  ward cupo ward report $home bed-general-adult --free 40 --occupied 20
  run_scenario 2 XEXX010101HNEXXXA4
  phones 2
  sleep 6 # Let the pending expiries happen.
fi
for node in 3 2; do cupo cluster remove --node "$node"; done
CUPO_CLUSTER=$(first_node)

# Record the final state, using commands whose output does not change over time.
mkdir "$folder/answers"
record_query() {
  { echo "$*"; "$program" "$@" -o ndjson --author auditor:3; } \
    >"$folder/answers/$(echo "$*" | tr -c 'a-z0-9\n' -)"
}
record_query audit tail
record_query facility list --closed --page-size 1000
for version in 1 2; do record_query policy show --version $version; done
record_query order list
record_query affiliation list
record_query person show --number "$person"
record_query consent list --number "$person"
record_query audit who-saw "$person"
# shellcheck disable=SC2086
for query in "${final_queries[@]}"; do record_query $query; done
position() {
  local revision
  revision=$(value revision cluster status)
  echo "revision $revision"
  echo "digest $(field digest)"
  echo "moment $(date -d "$(field moment)" +%s%6N)" # Microseconds since 1970.
  # The Merkle tree lags briefly behind the journal.
  until cupo audit head --revision "$revision" 2>/dev/null; do sleep 0.1; done
  echo "root $(field root)"
}
start_alone() {
  "$program" server run "$@" 2>>1.log &
  echo $! >1.pid
  until "$program" cluster status >/dev/null 2>&1; do sleep 0.2; done
}
# Waits until the workers are idle, writes the position to a file, and stops the node.
stop_at_position() {
  until position >"$1" && sleep 2 && position | cmp -s - "$1"; do
    echo 'waiting for the workers' >&2
  done
  kill "$(cat 1.pid)"
  wait
}
sort -u columns | awk -F '\t' '
  $1 != command { printf "%s%s:", command ? "\n" : "", $1; command = $1 }
  { printf " %s", $2 }
  END { print "" }' >"$folder/columns"

for node in 1 2 3; do kill "$(cat $node.pid)"; done
wait

# The demo's SMS gateway and its secret are not part of the data set. Without a provider, no retries
# of messages continue the log after the recorded position either.
sed -i '/^\[messages\]/,/^$/d' "$data/cluster.toml"
start_alone --config "$data/node-1.toml"
stop_at_position "$folder/end"

# Only a restored cluster has a restore record.
if [ "${3:-}" != once ]; then
  restored=$folder/restored/data
  mkdir -p "$restored" lost
  cp -r "$data/node-1" lost
  sed '/^incarnation = /d; 1i incarnation = 2' "$data/cluster.toml" >"$restored/cluster.toml"
  node=(--config "$data/node-1.toml" --cluster-file "$restored/cluster.toml" --data "$restored/node-1")
  cupo snapshot restore "${node[@]}" --from lost --accept-loss
  start_alone "${node[@]}"
  patient restored >/dev/null
  stop_at_position "$folder/restored/end"
  rm -r "$restored/node-1/index" # It is rebuilt from the journal; data/ keeps a stored one.
fi
# The data set keeps the document store's files, but not its absolute path.
sed -i '/^\[documents\]/,/^$/d' "$data/cluster.toml" ${restored:+"$restored/cluster.toml"}
rm -r "$data"/{demo.lock,logins,node-1.*,node-2*,node-3*}
