# How the guard installs the packages in $work/new or $work/old. What dpkg and apt print goes to $work/log.
# shellcheck shell=bash disable=SC2154
export DEBIAN_FRONTEND=noninteractive

# patiently COMMAND...: runs dpkg, again and again while another program holds its lock. Returns 75 if the lock stays held.
patiently() {
  local waited=0
  until timeout -k 10 "$INSTALL_SECONDS" "$@" </dev/null >"$work/log" 2>&1 8>&-; do
    (($? != 124)) || echo "$1 has not finished within $INSTALL_SECONDS s" >>"$work/log"
    grep -q '^dpkg: error: .* locked by ' "$work/log" || return 1
    ((waited++ < LOCK_SECONDS)) || return 75
    sleep 1
    require_own_version
  done
}

# install_packages new|old. The packages' own state decides, because dpkg also fails for a trigger of another package.
install_packages() {
  local deb status=0
  # The guard restarts the service itself: postinst would wait for an agent that hangs.
  ECHOFIELD_GUARDED=yes patiently dpkg --install "$work/$1"/*.deb || status=$?
  ((status != 75)) || return 75
  sync --file-system /var/cache # dpkg does not sync the class archive, which postinst has made
  for deb in "$work/$1"/*.deb; do
    is_complete "$(basename "$deb" .deb)" "$(dpkg-deb --field "$deb" Version)" || return 1
  done
}

# Later errors of dpkg only follow from the first.
up_to_first_error() { awk 'failed && !/^ / { exit } /^dpkg: error/ { failed = 1 } !/^(.Reading database|Preparing to|Unpacking)/' "$work/log"; }

# Finishes what an interrupted dpkg has left of other packages.
configure_pending() { patiently dpkg --force-confdef --force-confold --configure --pending || true; }

needs_of() {
  local deb
  for deb in "$work/$1"/*.deb; do dpkg-deb --field "$deb" Depends; done | tr , '\n' | sed 's/^ *//; /^echofield\( \|$\)/d; /^$/d' |
    sort -u | paste -sd ,
}

is_satisfied() { apt-get satisfy --simulate --no-remove "$1" >"$work/plan" 2>&1 && ! grep -q '^Inst ' "$work/plan"; }

# Only new dependencies need apt, which refuses to work while any package is broken. They stay if the machine goes back.
install_dependencies() {
  local needs
  needs=$(needs_of new)
  if [[ $needs == "$(needs_of old)" ]] || is_satisfied "$needs"; then return 0; fi
  configure_pending
  # Its own folder for downloads, because apt does not wait for the lock of the usual one.
  mkdir -p "$work/apt/partial"
  patiently apt-get satisfy -q -y --no-remove -o "DPkg::Lock::Timeout=$LOCK_SECONDS" -o "Dir::Cache::archives=$work/apt" \
    -o DPkg::Options::=--force-confdef -o DPkg::Options::=--force-confold "$needs" || is_satisfied "$needs"
}

files_of() {
  local deb
  for deb in "$work/$1"/*.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -tf -; done | sed 's/^\.//' | sort -u
}

# remove_strays FROM TO: after a power cut dpkg does not know all the files that it has unpacked, and Java would load such a jar.
remove_strays() {
  local path
  comm -23 <(files_of "$1") <(files_of "$2") | while IFS= read -r path; do
    rm -rf "${path%/}.dpkg-new"
    [[ $path != /usr/lib/echofield/*[^/] ]] || rm -f "$path"
  done
}
