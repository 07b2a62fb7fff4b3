# Sourced by tools/check and tools/echofield. need PROGRAM PACKAGE collects what is missing; install_missing gets it or says what to do.
# shellcheck shell=bash

missing_packages=()

# Runs a command as root, or returns 126 where that is not permitted.
as_root() {
  if ((EUID == 0)); then
    "$@"
  elif type -P sudo >/dev/null && sudo -n true 2>/dev/null; then
    sudo -n "$@"
  else
    return 126
  fi
}

# Debian keeps servers in sbin folders, which are not on every PATH.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

need() {
  type -P "$1" >/dev/null || missing_packages+=("$2")
}

# The Node.js of Debian and Ubuntu is too old, so it is not installed.
require_node() {
  if ! [[ $(node --version 2>&1) =~ ^v([0-9]+) ]] || ((BASH_REMATCH[1] < 26)) || ! type -P npm >/dev/null; then
    fail 'put Node.js 26 or later, with npm, first on the PATH; it is at https://nodejs.org' 69
  fi
}

install_missing() {
  ((${#missing_packages[@]})) || return 0
  local install=(env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends)
  type -P apt-get >/dev/null || fail "missing here: ${missing_packages[*]} (as Debian calls them); install them first"
  as_root true ||
    fail "missing here: ${missing_packages[*]}; type: sudo apt-get update && sudo apt-get install ${missing_packages[*]}"
  say "installing ${missing_packages[*]}"
  as_root "${install[@]}" "${missing_packages[@]}" >/dev/null 2>&1 ||
    { as_root apt-get update -qq && as_root "${install[@]}" "${missing_packages[@]}" >/dev/null; } ||
    fail "could not install ${missing_packages[*]}"
  missing_packages=()
}
