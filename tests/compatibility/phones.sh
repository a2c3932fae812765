# The part of story.sh for the records that no command creates: sign-in codes, delivery receipts and
# opt-outs. It records no columns, so `once` skips it. story.sh sources this file.
# shellcheck shell=bash disable=SC2154

# Prints the response to a request, which must succeed: http ADDRESS METHOD PATH BODY [HEADER...]
http() {
  {
    printf '%s\r\n' "$2 $3 HTTP/1.1" "Host: $1" 'Connection: close' \
      'Content-Type: application/json' "Content-Length: ${#4}" "${@:5}" '' >&3
    printf %s "$4" >&3
    cat <&3 >response.txt
  } 3<>"/dev/tcp/${1/://}"

  grep -q '^HTTP/1.1 2' response.txt || { cat response.txt >&2; return 1; }
  cat response.txt
}

from_hex() { tr -d ' \n-' | tr a-f A-F | basenc --base16 -d; }
as_base64() { echo "$1" | from_hex | base64; }

# One of the two rounds of HMAC-SHA-256 over stdin, with the gateway's secret and the given pad.
hmac_round() {
  local key at
  read -ra key < <(base64 -d "$data/logins/gateway.secret" | od -An -v -tu1 -w64)
  {
    for at in {0..63}; do printf %02x $((${key[at]:-0} ^ $1)); done | from_hex
    cat
  } | sha256sum | from_hex
}

# Sends a receipt or a reply, signed as the demo's SMS gateway.
from_gateway() {
  local id=sample-$RANDOM
  local time signature
  time=$(date +%s)
  signature=$(printf %s "$id.$time.$1" | hmac_round 0x36 | hmac_round 0x5c | base64)

  http "$(first_node)" POST /messages/gateway "$1" \
    "webhook-id: $id" "webhook-timestamp: $time" "webhook-signature: v1,$signature" >/dev/null
}

# Prints the newest message to a number that matches a pattern, from the demo's phone.
received() {
  local phone
  phone=$(sed -n 's|^gateway = "http://\(.*\)/sms"|\1|p' "$data/cluster.toml")

  for _ in $(seq 100); do
    http "$phone" GET / '' | sed 's/<li /\n&/g' >messages.txt
    grep -m 1 "$1.*$2" messages.txt && return
    sleep 0.2
  done
  echo "no message to $1" >&2
  return 1
}

# Verifies a new patient's phone, and has it receive a confirmation. The demo must be running.
verify_phone() {
  local number=550000003$1
  local patient code
  patient=$(patient "$1-BG")
  phone_owners[$1]=$patient
  echo "phone = $number" | cupo person details set --person "$patient" --from -

  "$program" message send-code --person "$patient" >/dev/null
  code=$(received "$number" '' | sed 's/.*<p//' | grep -oE '\b[0-9]{6}\b')
  "$program" message confirm-phone --person "$patient" --code "$code" >/dev/null

  desk "$program" place find --kind outpatient --specialty cardiology --near 19.2,-103.7 \
    --institution IMS --from "$(day 3)" --person "$patient" -o json >output.json
  desk "$program" booking create "$(field place)" --person "$patient" >/dev/null
  message_ids[$1]=$(received "$number" /web/m/ | cut -d '"' -f 2)
}

phones() {
  local number
  number=$(as_base64 "${phone_owners[$1]}")
  http "$(first_node)" POST /v1/caller:sendCode "{\"person\": {\"number\": \"$number\"}}" >/dev/null

  from_gateway "{\"id\": \"${message_ids[$1]}\", \"status\": \"undelivered\"}"
  from_gateway "{\"from\": \"+52550000003$1\", \"text\": \"BAJA\"}"
}
