# The part of story.sh for feature levels 2 to 8: schedules, waiting lists, teleconsultations,
# representatives, calendars and corrections. story.sh sources this file and provides its helpers.
# shellcheck shell=bash disable=SC2154

# The date N days from today in Mexico City.
day() { TZ=America/Mexico_City date -d "+$1 days" +%F; }

# The first free slot of a service on a day. Retries, because the responding server may lag briefly.
slot() {
  for _ in $(seq 50); do
    desk value place place slots "$1" --day "$(day "$2")" --hours "${3:-8:00-12:00}" 2>/dev/null |
      grep . && return
    sleep 0.2
  done
  echo "no slot of $1 on $(day "$2")" >&2
  return 1
}

schedules() {
  local daily=(--days mon-sun --on-holidays --first-date "$(day 1)" --horizon-days 21 --minutes 30)
  printf 'date,name,source\n%s,Día de ejemplo,Circular de ejemplo\n' "$(day 19)" >holidays.csv
  cupo schedule holidays IMS --file holidays.csv
  cupo facility add $home "skin-$1" --specialty dermatology
  cupo facility add $home "video-$1" --specialty dermatology --teleconsultation
  cupo facility add $home "full-$1" --specialty urology
  cupo schedule publish $home "skin-$1" "${daily[@]}" --from 8:00 --to 14:00 --practitioner "471$1" \
    --walk-in 1 --first-visit 1 --follow-up 1 --overbooking 10
  cupo schedule publish $home "video-$1" "${daily[@]}" --from 8:00 --to 12:00 \
    --video-link 'https://video.example/{room}' --telephone '55 0000 0000'
  cupo schedule publish $home "full-$1" "${daily[@]}" --from 8:00 --to 8:30 --last-date "$(day 3)"

  local stranded
  stranded=$(desk value id booking create "$(slot "$ours/skin-$1" 5)" --person "$(patient "$1-N")")
  cupo schedule except $home "skin-$1" --day "$(day 5)" --practitioner "471$1" --strand
  cupo schedule except $home "skin-$1" --day "$(day 6)" --from 15:00 --to 16:00 --minutes 20
  cupo schedule close $home "skin-$1" --day "$(day 7)" --from 9:00 --to 12:00
  cupo schedule open $home "skin-$1" --day "$(day 7)" --from 9:00 --to 10:00
  cupo schedule recompute $home
  cupo booking stranded $home
  cupo schedule show $home
  cupo schedule show $home --exceptions
  cupo schedule holidays IMS
  final_queries+=("booking history $stranded")
}

appointments() {
  local skin=$ours/skin-$1 full=$ours/full-$1 one other id waiter last
  desk cupo booking series "$(slot "$skin" 2 12:00-14:00)" --count 2 \
    --person "$(patient "$1-O")"
  one=$(desk value id booking create "$(slot "$skin" 3)" --person "$(patient "$1-P")")
  other=$(desk value id booking create "$(slot "$skin" 4)" --person "$(patient "$1-Q")")
  desk cupo booking attend "$one"
  desk cupo booking exchange "$one" "$other"
  desk cupo booking attend "$(desk value id booking create "$(slot "$skin" 8)" \
    --person "$(patient "$1-R")")"

  id=$(desk value id booking create "$(slot "$ours/video-$1" 10 11:00-12:00)" \
    --also "$(slot "$skin" 10 11:00-12:00)" --person "$(patient "$1-S")")
  desk cupo booking modality "$id" telephone
  desk cupo booking connect "$id"

  # The only slot of that day is booked, so the waiting-list entries wait until the cancellation
  # frees it.
  last=$(slot "$full" 3)
  id=$(desk value id booking create "$last" --person "$(patient "$1-T")")
  desk must_fail booking create "$last" --person "$person"
  for waiter in U V; do
    desk cupo booking wait "$full" --person "$(patient "$1-$waiter")" \
      --first-date "$(day 3)" --last-date "$(day 3)"
  done
  desk cupo booking cancel "$id"
  desk cupo booking waiting "$full"
  cupo calendar share "$skin"
  cupo calendar share "$ours/video-$1"
  cupo calendar end "$ours/video-$1"
}

families() {
  local parent child
  parent=$(patient "$1-W") child=$(patient "$1-X")
  desk cupo person represent --number "$child" --by "$parent" --as guardian
  cupo calendar share --person "$parent"
  desk cupo person died --number "$(patient "$1-Y")" --confirm-death
  cupo access end "desk:9$1"
  # A consent request that is still open at the end.
  desk cupo hold create "${theirs[@]}" --person "$child" --ask-person --seconds 900
}

wards() {
  local id patient
  cupo facility reopen "OCIMB00098$1" bed-general
  # Report more beds than are registered, so that the ledger stores a claim for the extra beds.
  ward cupo ward report "OCIMB00098$1" bed-general --free 25 --occupied 3
  cupo ward list "OCIMB00098$1"
  cupo facility close "OCIMB00098$1" bed-general
  # Request a referral that the patient's arrival below then closes.
  patient=$(patient "$1-Z")
  desk cupo referral request --origin CMIMS000215 --kind bed --area emergency --person "$patient"
  id=$(desk value id booking create $ours/bed-emergency --person "$patient" --triage red)
  ward cupo booking arrive "$id"
  ward cupo booking discharge "$id"
  ward cupo booking correct "$id" discharge --reason 'otro paciente'
  ward cupo ward report $home bed-emergency --free 2 --occupied 1
}
