#!/usr/bin/env bash
# Installs those of the named tools that are missing into target/tools/bin. It needs apt-get and
# micromamba, and starts no service.
#   tests/install.sh TOOL...
set -euo pipefail
cd "$(dirname "$0")/.."
tools=$PWD/target/tools
mkdir -p "$tools/bin"
PATH=$tools/bin:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

installed() { command -v "$1" >/dev/null; }

# The package is only unpacked, because installing it would start a server on port 9090.
install_prometheus() {
  local apt=(apt-get -qq -o APT::Sandbox::User=root) update=(apt-get -qq update)
  [ "$(id -u)" = 0 ] || update=(sudo "${update[@]}")
  cd "$work"
  "${apt[@]}" download prometheus 2>/dev/null ||
    { "${update[@]}" && "${apt[@]}" download prometheus; }
  dpkg-deb --extract prometheus_*.deb prometheus
  install prometheus/usr/bin/{prometheus,promtool} "$tools/bin"
}

# Unpacked for the same reason. Only the libraries that it needs are installed.
install_kannel() {
  local apt=(apt-get -qq -o APT::Sandbox::User=root) root=()
  [ "$(id -u)" = 0 ] || root=(sudo)
  cd "$work"
  "${apt[@]}" download kannel kannel-extras 2>/dev/null ||
    { "${root[@]}" "${apt[@]}" update && "${apt[@]}" download kannel kannel-extras; }
  "${root[@]}" "${apt[@]}" satisfy --no-install-recommends "$(dpkg-deb -f kannel_*.deb Depends)"
  for package in kannel*.deb; do dpkg-deb --extract "$package" kannel; done
  install kannel/usr/sbin/{bearerbox,smsbox} kannel/usr/lib/kannel/test/fakesmsc "$tools/bin"
}

# Installs the conda-forge package $2, which provides the program $1.
install_from_conda_forge() {
  rm -rf "${tools:?}/$1"
  micromamba create --yes --quiet --prefix "$tools/$1" --override-channels -c conda-forge "$2"
  ln -sf "../$1/bin/$1" "$tools/bin/$1"
}

# OSRM's Python package contains its programs and its car profile, and needs Python 3.12.
install_osrm() {
  rm -rf "${tools:?}/osrm"
  micromamba create --yes --quiet --prefix "$tools/osrm" --override-channels -c conda-forge \
    python=3.12 pip
  "$tools/osrm/bin/pip" install --quiet --root-user-action ignore osrm-bindings==26.10.0
  ln -sf ../osrm/lib/python3.12/site-packages/osrm/bin/osrm-{extract,contract,routed} "$tools/bin"
}

usage() {
  echo "usage: $0 {actionlint|garage|helm|kannel|mdbook|osrm|prometheus}..." >&2
  exit 2
}

[ $# != 0 ] || usage
for tool in "$@"; do
  case $tool in
    actionlint | garage) installed "$tool" || install_from_conda_forge "$tool" "$tool" ;;
    helm) installed helm || install_from_conda_forge helm kubernetes-helm ;;
    kannel) installed fakesmsc || (install_kannel) ;;
    mdbook) installed mdbook || install_from_conda_forge mdbook mdbook=0.5 ;;
    osrm) installed osrm-routed || install_osrm ;;
    prometheus) { installed prometheus && installed promtool; } || (install_prometheus) ;;
    *) usage ;;
  esac
done
