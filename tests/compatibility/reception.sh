# The part of story.sh for feature level 11: a facility's own edits, imported appointments, offline
# devices, corrections and statements. story.sh sources this file and provides its helpers.
# shellcheck shell=bash disable=SC2154

facility_edits() {
  at_home cupo facility edit $home --telephone "550000004$1"
  at_home cupo facility preparation $home "early-$1" 'Indicaciones de ejemplo'
  ward cupo facility resize "BSIMS00096$1" bed-general --beds 22 --at-facility "BSIMS00096$1"
  cupo account set-permissions "olga.muestra$1" beds booking
}

imported_appointments() {
  local name
  local time=12:00
  for name in "Ana Muestra" "Luis Ejemplo"; do
    printf 'date,time,name,service,consent\n%s,%s,%s,%s,yes\n' \
      "$(day $((16 + $1)))" $time "$name" "skin-$1" >visits.csv
    at_home cupo booking import $home visits.csv
    time=12:30
  done
  at_home cupo booking undo-import $home "$(at_home value import booking imports $home)"

  desk cupo booking wait "$ours/full-$1" --person "$(patient "$1-CA")" --hours 15:00-18:00
}

study_orders() {
  local study
  study=$(at_home named study book "$(slot "$ours/ecg-$1" 4)" "$(slot "$ours/skin-$1" 20)" \
    --person "$(patient "$1-CB")" --examination 'Estudio de ejemplo')
  at_home cupo study update "$study" --examination 'Otro estudio' --reason 'Caso de ejemplo'
}

corrections() {
  local beds=facilities/BSIMS00096$1/services/bed-general
  local earlier
  local id
  local visitor
  earlier=$(date -u -d '-20 minutes' +%FT%TZ)
  at_origin cupo booking create "$beds" --person "$(patient "$1-CC")" --agreed "$earlier"

  id=$(at_origin named referral request --origin CMIMS000215 --kind bed --triage red \
    --near 24.14,-110.31 --ward "$beds" --person "$(patient "$1-CD")")
  at_origin cupo referral set-pathway "$id" heart-attack --onset "$earlier"
  at_origin cupo referral close "$id" --reason died --confirm-death
  at_origin cupo referral undo-death "$id" --mistake 'otro paciente'

  id=$(desk value wristband incident open 'Otro incidente de ejemplo' --near 24.14,-110.31 \
    --reason life-in-danger --red 1)
  visitor=$(desk value number person register --temporary "foreigner:$home:$1-CE")
  affiliate "$visitor"
  desk cupo incident identify "$id" --person "$visitor"
  desk cupo incident unidentify "$id"
  desk cupo incident identify "$id" --person "$visitor"

  cupo facility add $home "spare-$1" --specialty urology
  cupo facility close $home "spare-$1"
  cupo change undo "$(value id change list)"
}

statements() {
  local booking
  booking=$(desk value id booking create "${theirs[@]}" --person "$(patient "$1-CF")" --triage red)
  ward cupo booking arrive "$booking"
  ward cupo booking discharge "$booking"

  # The figures lag briefly behind the journal.
  for _ in $(seq 100); do
    value folio report folios --institution IMS | grep -q . && break
    sleep 0.2
  done
  cupo report statement --institution IMS
  cupo report compare
}

# Only browsers send these requests, so they record no columns.
devices() {
  local caller=('x-cupo-author: facility:9' "x-cupo-facility: $home")
  local device="\"parent\": \"facilities/$home\", \"device\": $1"
  local entry="\"entry\": $1, \"kind\": \"OFFLINE_ENTRY_KIND_DISCARDED\", \"quantity\": 2"
  local now
  now=$(date -u +%FT%TZ)
  entry+=", \"time\": \"$now\", \"lastContactTime\": \"$now\", \"age\": \"0s\""

  http "$(first_node)" POST "/v1/facilities/$home:reportPresence" \
    '{"signal": "PRESENCE_SIGNAL_AGENT"}' "${caller[@]}" >/dev/null
  http "$(first_node)" POST /v1/offlineDevices:put \
    "{$device, \"displayName\": \"Equipo de ejemplo $1\"}" "${caller[@]}" >/dev/null
  http "$(first_node)" POST /v1/offlineEntries:send "{$device, $entry}" "${caller[@]}" >/dev/null
}
