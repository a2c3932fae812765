#!/usr/bin/env bash
# Installs any missing dependencies of the web UI tests: Debian's Chromium, Java for the Nu checker,
# and the packages of package-lock.json. Needs Node.js 26, which Debian does not have.
set -euo pipefail
cd "$(dirname "$0")"
missing=()
command -v "${CHROMIUM:-chromium}" chromium-headless-shell >/dev/null ||
  missing+=(chromium-headless-shell fonts-dejavu-core)
# What fits on a screen depends on the font.
fc-list --quiet 'Liberation Sans' 2>/dev/null || missing+=(fontconfig fonts-liberation)
command -v java >/dev/null || missing+=(default-jre-headless)
if [ "${#missing[@]}" != 0 ]; then
  apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq)
  [ "$(id -u)" = 0 ] || apt=(sudo "${apt[@]}")
  "${apt[@]}" update
  "${apt[@]}" install --yes --no-install-recommends "${missing[@]}" >/dev/null
fi
npm ci --engine-strict --ignore-scripts --no-audit --no-fund --loglevel error
