# What the order "upgrade" and its guard share. The guard is a copy from the old version, and works with agents of later ones:
# the files "attempt", "result", "output", "rollback-failed" and "work/phase" (read by UpgradeGuard)
# and the report (UpgradeReport) keep their form.
# shellcheck shell=bash disable=SC2034
export LC_ALL=C
umask 022
cd / || exit # the node's user may not enter root's folders

inbox=/var/lib/echofield/upgrades
state=/var/lib/echofield-upgrade
work=$state/work
guard=echofield-upgrade.service
lock=/run/echofield-upgrade.lock
report_file=/run/echofield/upgrade-report
# How often the guard may start for one upgrade between two boots.
starts_max=10

has_systemd() { [[ -d /run/systemd/system ]]; }

# The IDs of the service's groups: those of its user, and those that a drop-in adds.
service_groups() {
  id -G echofield | tr ' ' '\n'
  has_systemd || return 0
  systemctl show --property Group,SupplementaryGroups --value echofield.service | xargs -r getent group | cut -d : -f 3 || true
}
node_groups=$(service_groups | paste -sd ,)

# The node's user can change its files at any time, so root never opens a path there.
as_node() { setpriv --reuid echofield --regid echofield --groups "$node_groups" "$@"; }
read_as_node() { as_node timeout 10 head -c 4096 -- "$1" 2>/dev/null | tr -d '\0' || true; }

# Removes a file of the inbox, unless the package of the next upgrade has replaced it since it was read.
stamp() { as_node stat -c '%i %s %Z %n' "$inbox/$1" 2>/dev/null; }
remove_signed() { ! grep -qsxF -- "$(stamp "$1")" "$work/stamps" || as_node rm -f "$inbox/$1" || true; }

# Replaces a file with standard input, so that a power cut leaves the old or the new content.
put() { cat >"$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }

# Only one of the order and its guard works at a time.
take_lock() {
  (umask 077 && : >>"$lock")
  exec 8>>"$lock"
  flock 8
}

# Prints nothing for a package that is not installed.
installed_version() {
  dpkg-query --show --showformat '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null |
    awk '$1 != "not-installed" && $1 != "config-files" { print $2 }' || true
}

# is_complete PACKAGE VERSION. A trigger that has not run is the matter of another package.
is_complete() {
  [[ $(dpkg-query --show --showformat '${db:Status-Status} ${Version}' "$1" 2>/dev/null) == @(installed|triggers-*)" $2" ]]
}

# EchoField's packages that "apt-mark hold" has marked, on one line.
held_packages() { dpkg --get-selections echofield{,-broker,-lab} 2>/dev/null | awk '$2 == "hold" { print $1 }' | xargs; }

installed_files() { dpkg-query --listfiles echofield{,-broker,-lab} 2>/dev/null | grep ^/ || true; }

# files_of new|old: the paths in these packages. Those of folders end with a slash.
files_of() {
  local deb
  for deb in "$work/$1"/*.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -tf -; done | sed 's/^\.//' | sort -u
}

# field REPORT NAME
field() { sed -n "/^$2=/{s///p;q}" <<<"$1"; }

# defect REPORT EARLIER_REPORT: prints what the agent cannot do. Prints nothing if it works.
defect() {
  local build commit
  build=$(field "$1" build)
  commit=${build#*+}
  if [[ $build == *+* ]] && ! grep -qsF -- "${commit%%.*}" /usr/lib/echofield/lib/BUILD; then
    echo "is not the build that the service runs (${build:0:40})"
  elif [[ $(field "$1" writes) != yes ]]; then
    echo 'cannot write its store'
  elif [[ $(field "$1" health) != yes ]]; then
    echo 'has finished no health check'
  elif [[ $(field "$1" root) != yes ]]; then
    echo 'cannot run actions as root'
  elif [[ $(field "$2" broker) == yes && $(field "$1" broker) != yes ]]; then
    echo 'cannot start its broker'
  fi
}

# conclude done|failed TEXT: stores the task's result, with the lines of $work/details. A result has room for 512 bytes of them.
conclude() {
  local details end
  rm -f "$work/reserve"
  details=$(tail -n 60 "$work/details" 2>/dev/null | tr -d '\000-\010\013-\037' | cut -c 1-500) || true
  # A cancelled task shows no reason, only its result. RootStop lists its attempt.
  if [[ $1 == failed ]] && grep -qsxFf "$state/attempt" /run/echofield-root-stopped; then details+=${details:+$'\n'}$2; fi
  end=$details
  if ((${#details} > 500)); then
    printf '%s\n' "$2" "$details" | put "$state/output"
    end="[...] $(cut -c 1-240 <<<"$details" | tac | awk '(bytes += length + 1) <= 500' | tac)"
  fi
  printf '%s\n' "$1 $2" ${end:+"$end"} | put "$state/result"
}
