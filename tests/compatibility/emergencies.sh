# The part of story.sh for feature level 10: diversion, pathways, incidents, notes, attachments and
# dependent records. story.sh sources this file and provides its helpers.
# shellcheck shell=bash disable=SC2154

at_origin() { desk "$@" --at-facility CMIMS000215; }

# Turns on the parts of the policy that the sample leaves off. Ended consents are retained for a
# century, because the recorded answers list them.
extend_policy() {
  sed -i '1i ended_consent_days = 36500\ncapabilities = ["ecmo"]' policy.toml
  cat >>policy.toml <<'END'
[routing.queues]
default_emergencies_per_hour = 0

[[pathways]]
pathway = "heart-attack"
capabilities = ["catheterisation"]
within = "120m"
fallback = ["thrombolysis"]
approved = false

[[pathways]]
pathway = "stroke"
capabilities = ["ct"]
within = "60m"
within_onset = "270m"
door_to_treatment = "30m"
fallback = []
approved = false
END
}

diversion() {
  local clues code
  for clues in "BSIMS00097$1" "BSIMS00096$1"; do
    {
      printf 'clues,clave_de_la_entidad,clave_del_municipio,nombre_de_la_unidad,'
      printf 'nivel_atencion,nombre_de_tipologia,latitud,longitud,capacidades\n'
      printf '%s,03,003,Hospital de ejemplo,SEGUNDO NIVEL,HOSPITAL GENERAL,' "$clues"
      printf '24.14,-110.31,catheterisation; ct; ecmo\n'
    } >clues.csv
    cupo facility import clues.csv
    cupo facility confirm "$clues" bed-general --beds 20
    cupo facility add "$clues" bed-emergency --beds 20 --area emergency
    for code in bed-general bed-emergency; do
      ward cupo ward report "$clues" $code --free 19 --occupied 1
    done
  done

  cupo facility capabilities "$clues"
  cupo facility queue "$clues" --per-hour 6
  cupo facility suspend "$clues" bed-general --reason saturation --for 2h
  cupo facility resume "$clues" bed-general
  cupo facility suspend "$clues" --capability ct --reason equipment --for 2h
  cupo facility suspensions
}

emergencies() {
  local id attachment
  local request=(referral request --origin CMIMS000215 --kind bed --triage red)
  request+=(--near '24.14,-110.31' --person)
  local ward=facilities/BSIMS00097$1/services/bed
  at_origin cupo "${request[@]}" "$(patient "$1-BA")" --ward "$ward-general" --capability ct
  id=$(at_origin named "${request[@]}" "$(patient "$1-BB")" --ward "$ward-emergency" \
    --pathway heart-attack)
  at_origin cupo referral redirect "$id" --ward "facilities/BSIMS00096$1/services/bed-emergency"
  at_origin cupo referral acknowledge "$id" --by-telephone

  printf '%s\n' 'text = Nota de ejemplo' 'diagnosis = Caso de ejemplo' 'substances = Ninguna' \
    'physician = Olga Muestra' 'licence = 0000000' >transfer.txt
  at_origin cupo referral add-note "$id" --kind transfer --from transfer.txt
  at_origin cupo referral notes "$id"

  at_origin cupo document detach "$(at_origin named document attach "referrals/$id" note.txt)"
  attachment=$(at_origin named document attach "referrals/$id" note.txt)
  at_origin cupo document attachments "referrals/$id"
  at_origin cupo document download "$attachment" --to "downloaded-$1.txt"
}

incidents() {
  local id
  id=$(desk value wristband incident open 'Incidente de ejemplo' --near 24.14,-110.31 \
    --reason life-in-danger --red 1)
  id=${id%-*}
  desk cupo incident add "$id" --orange 1
  desk cupo incident identify "$id-001" --person "$(patient "$1-BC")"
  desk cupo incident show "$id"
  desk cupo incident list

  id=$(value wristband incident evacuate "BSIMS00097$1" --reason life-in-danger --red 1)
  cupo incident cancel "${id%-*}"
}

dependent_records() {
  local patient study
  patient=$(patient "$1-BD")
  desk cupo booking create "$(slot "$ours/skin-$1" 13)" --person "$patient"
  desk cupo person died --person "$patient" --confirm-death
  desk cupo person died --person "$patient" --mistake 'otro paciente'
  desk cupo person died --person "$patient" --confirm-death

  # A new phone revokes the patient's links, and a cancellation stays on the call list.
  patient=$(patient "$1-BE")
  echo "phone = 550000001$1" | cupo person details set --person "$patient" --from -
  study=$(desk named study book "$(slot "$ours/ecg-$1" 3)" "$(slot "$ours/skin-$1" 14)" --person "$patient")
  echo "phone = 550000002$1" | cupo person details set --person "$patient" --from -
  at_home cupo study cancel "$study" --with-visit
}

results() {
  local patient study booking request
  # The study is early tomorrow, because an arrival cannot be recorded days early.
  cupo facility add $home "early-$1" --specialty electrocardiogram
  cupo schedule publish $home "early-$1" --days mon-sun --on-holidays --horizon-days 7 \
    --from 01:00 --to 02:00 --minutes 30

  patient=$(patient "$1-BF")
  study=$(desk named study book "$(slot "$ours/early-$1" 1 01:00-02:00)" \
    "$(slot "$ours/skin-$1" 16)" --person "$patient")
  booking=$(field booking)
  at_home cupo booking arrive "$booking"
  at_home cupo booking fulfil "$booking"

  # The second result corrects the first, which its reader has fetched.
  request=$(at_home value result study get "$study")
  at_home cupo document send "$request" note.txt
  at_home cupo document fetch "$request" --key "key-$1" --to "result-$1.txt"
  at_home cupo document send "$request" transfer.txt
}

management() {
  cupo account set-job "olga.muestra$1" nurse
  cupo facility intake $home "ecg-$1" --order-required
  cupo report show
  cupo report trend
  cupo report hospitals
}
