# The part of story.sh for feature level 12: regulators, on-call phones, crews, repairs of patients'
# records, a clinic's day and app sessions. story.sh sources this file and provides its helpers.
# shellcheck shell=bash disable=SC2154

# Sends a request for which no command exists: staff_request AUTHOR FACILITY METHOD PATH BODY
staff_request() {
  http "$(first_node)" "${@:3}" "x-cupo-author: $1" "x-cupo-facility: $2" >/dev/null
}

# The first value of a key in the last HTTP response.
response_field() { grep -o "\"$1\": \?\"[^\"]*\"" response.txt | head -n 1 | cut -d '"' -f 4; }

regulation() {
  local hospital=BSIMS00096$1
  local regulator=(staff_request desk:7 "$hospital")
  local sender=(staff_request desk:7 CMIMS000215)
  local id booking

  cupo facility regulate "$hospital"
  "${regulator[@]}" POST /v1/regulationCentre:changeShiftNotes '{"add": "Nota de ejemplo"}'
  staff_request facility:9 "$hospital" PUT "/v1/facilities/$hospital/onCall" \
    '{"onCall": {"phones": [{"label": "Guardia de ejemplo", "number": "5500000050"}]}}'

  id=$(at_origin named referral request --origin CMIMS000215 --kind bed --triage red --pregnant \
    --pathway heart-attack --prefer ecmo --near 24.14,-110.31 \
    --ward "facilities/$hospital/services/bed-general" --person "$(patient "$1-DA")")
  booking=$(at_origin value commitment referral show "$id")
  "${regulator[@]}" POST "/v1/referrals/$id:assign" \
    '{"regulator": {"principal": 7, "role": "ROLE_DESK"}}'
  "${regulator[@]}" POST "/v1/referrals/$id:recordCall" \
    '{"party": "CALL_PARTY_ORIGIN", "result": "CALL_RESULT_SPOKE"}'

  "${sender[@]}" PUT "/v1/referrals/$id/crew" '{"unit": "Unidad de ejemplo"}'
  "${sender[@]}" GET "/v1/referrals/$id/crew" ''
  http "$(first_node)" POST "/v1/transfers/$(response_field token):report" \
    "{\"step\": \"STEP_DEPARTED\", \"booking\": \"$booking\", \"minutes\": 40}" >/dev/null

  id=$(at_origin named referral request --origin CMIMS000215 --kind bed --triage green \
    --near 24.14,-110.31 --person "$(patient "$1-DB")")
  at_origin cupo referral close "$id" --reason improved
  at_origin cupo referral reopen "$id"

  desk cupo incident open 'Incidente de ejemplo con un fallecido' --near 24.14,-110.31 \
    --reason life-in-danger --red 1 --deceased 1
}

# Registers a patient at the clinic, and prints their number in base64.
register_patient() {
  staff_request facility:9 $home POST /v1/patients:register \
    "{\"details\": {\"fullName\": \"$1\", \"birthDate\": \"$2\", \"chartNumbers\": [\"$3\"]},
      \"consent\": \"CHANNEL_COUNTER\", \"allowDuplicate\": true}"
  response_field person
}

patient_records() {
  local one other duplicate
  one=$(register_patient 'Eva Muestra Ejemplo' "198$1-03-04" "E-$1")
  other=$(register_patient 'Eva Muestra Prueba' "198$1-03-04" "F-$1")
  staff_request facility:9 $home POST /v1/duplicates:markDifferent \
    "{\"person\": \"$one\", \"other\": \"$other\"}"
  duplicate=$(register_patient 'Eva Muestra Ejemplo' "198$1-03-04" "G-$1")
  staff_request facility:9 $home POST /v1/duplicates:merge \
    "{\"duplicate\": \"$duplicate\", \"into\": \"$one\"}"

  duplicate=$(patient "$1-DC")
  cupo person merge --person "$duplicate" --into "$(patient "$1-DD")"
  cupo person unmerge "$duplicate"
}

clinic_day() {
  local label id
  for label in DE DF DI; do
    id=$(desk named booking series "$(slot "$ours/skin-$1" 9 11:00-14:00)" --count 3 \
      --every-weeks 4 --book-later --person "$(patient "$1-$label")")
  done
  desk cupo booking cancel "$id" --following
  at_home cupo booking cancel-pending "$(at_home value series booking pending $home)"

  at_home cupo study book "$(slot "$ours/ecg-$1" 5)" --without-visit --person "$(patient "$1-DG")"

  id=$(desk value id booking create "$(tomorrow)" --person "$(patient "$1-DH")")
  at_home cupo booking messages $home "$id" --off
  at_home cupo booking arrive "$id"
  staff_request facility:9 $home POST "/v1/bookings/$id:setConsultation" \
    '{"step": "CONSULTATION_STEP_CALL"}'
}

undone_hours() {
  cupo schedule publish $home "spare-$1" --days mon-sun --on-holidays --from 16:00 --to 17:00 \
    --minutes 30
  cupo change undo "$(value id change list)"
}

# Signs an app in with a code to a verified phone. The demo must be running.
start_session() {
  local person code
  person="\"person\": {\"number\": \"$(as_base64 "${phone_owners[$1]}")\"}"
  http "$(first_node)" POST /v1/caller:sendCode "{$person}" >/dev/null
  code=$(received "550000003$1" 'entrar' | sed 's/.*<p//' | grep -oE '\b[0-9]{8}\b')

  http "$(first_node)" POST /v1/caller:signIn \
    "{\"oneTimeCode\": {$person, \"code\": \"$code\"}, \"deviceDisplayName\": \"App de ejemplo\",
      \"dpopJkt\": \"$(printf 'A%.0s' {1..43})\"}" >/dev/null
}
