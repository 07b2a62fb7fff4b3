# How the guard installs the packages in $work/new or $work/old. What dpkg and apt print goes to $work/log.
# shellcheck shell=bash disable=SC2154
export DEBIAN_FRONTEND=noninteractive
# The guard restarts the service itself: postinst would wait for an agent that hangs.
export ECHOFIELD_GUARDED=yes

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

# are_installed new|old
are_installed() {
  local deb
  for deb in "$work/$1"/*.deb; do
    is_complete "$(basename "$deb" .deb)" "$(dpkg-deb --field "$deb" Version)" || return 1
  done
}

# install_packages new|old [OPTION...]. The packages' own state decides, because dpkg also fails for a trigger of another package.
install_packages() {
  local held status=0
  # dpkg erases a hold, which somebody may have set since the check.
  held=$(held_packages)
  [[ -z $held ]] || put "$work/held" <<<"$held"
  patiently dpkg "${@:2}" --install "$work/$1"/*.deb || status=$?
  [[ ! -e $work/held ]] || { xargs printf '%s hold\n' <"$work/held" | dpkg --set-selections && rm "$work/held"; }
  ((status != 75)) || return 75
  sync --file-system /var/cache # dpkg does not sync the class archive, which postinst has made
  are_installed "$1"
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

# Prints a dependency of the new packages that no configured package provides. apt takes an unpacked one for installed.
unconfigured_need() {
  dpkg-query --show --showformat '${db:Status-Status},${Package},${Provides}\n' | awk -F , -v needs="$(needs_of new)" '
    function name(text) { sub(/^ +/, "", text); sub(/[ :(].*/, "", text); return text }
    $1 ~ /^(installed|triggers-)/ { for (i = 2; i <= NF; i++) configured[name($i)] }
    END {
      for (n = split(needs, need, ","); n > 0; n--) {
        for (i = split(need[n], choice, "|"); i > 0; i--) if (name(choice[i]) in configured) break
        if (i == 0) { print need[n]; exit }
      }
    }'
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

# remove_strays FROM TO: after a power cut dpkg does not know all the files that it has unpacked, and Java would load such a jar.
# The files that dpkg knows stay, because the agent needs them if dpkg fails.
remove_strays() {
  local path known
  known=$(installed_files)
  comm -23 <(files_of "$1") <(files_of "$2") | while IFS= read -r path; do
    rm -rf "${path%/}.dpkg-new"
    [[ $path != /usr/lib/echofield/*[^/] ]] || grep -qxF -- "$path" <<<"$known" || rm -f "$path"
  done
}
