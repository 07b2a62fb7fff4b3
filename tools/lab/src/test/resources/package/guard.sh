#!/usr/bin/env bash
# Runs the scripts of the order "upgrade" with real dpkg and tiny packages, as root of a machine with or without systemd.
# rollback.sh has the slower cases with the real agent.
#
#   guard.sh SCRIPTS [CASE...]
set -euo pipefail
scripts=$1
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/steps.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/offers.sh"
state=/var/lib/echofield-upgrade
home=/usr/lib/echofield

has_systemd() { [[ -d /run/systemd/system ]]; }

# package NAME VERSION FIELD: makes /tmp/NAME-VERSION.deb. Its scripts run the hooks NAME-VERSION.SCRIPT.
package() {
  local script tree=/tmp/$1-$2
  mkdir -p "$tree"/{DEBIAN,"usr/lib/$1/bin"}
  printf '%s\n' "Package: $1" "Version: $2" 'Architecture: all' 'Maintainer: none' "$3" 'Description: tiny' >"$tree/DEBIAN/control"
  : >"$tree/usr/lib/$1/$2.jar"
  for script in DEBIAN/{preinst,postinst} "usr/lib/$1/bin/"{echofield,agent}; do
    printf '%s\n' '#!/bin/sh' "hook=/tmp/hooks/$1-$2.${script##*/}" "[ ! -e \$hook ] || . \$hook" >"$tree/$script"
    chmod 755 "$tree/$script"
  done
  dpkg-deb -Znone -b "$tree" >/dev/null
}
hook() { echo "$2" >"/tmp/hooks/$1"; }

install_version_1() {
  rm -rf /tmp/hooks /var/lib/dpkg/* $state $home
  mkdir /tmp/hooks /var/lib/dpkg/{info,updates}
  dpkg -i /tmp/{jre,echofield}-1.deb >/dev/null
  send echofield /tmp/echofield-2.deb
  has_systemd || return 0
  systemctl restart echofield
  first_run=$(agent_run)
}
agent_run() { systemctl show --property InvocationID --value echofield; }
agent_was_left_alone() { [[ $(agent_run) == "$first_run" ]] || fail 'the agent was restarted'; }

# upgrade EXIT_CODE PACKAGE_STATE TEXT...
upgrade() {
  local said text status=0
  said=$(bash "$scripts/upgrade" "$key" 2>&1) || status=$?
  ((status == $1)) || fail "exit code $status: $said"
  for text in "${@:3}"; do [[ $said == *"$text"* ]] || fail "no \"$text\" in: $said"; done
  [[ $(dpkg-query --show --showformat '${db:Status-Abbrev}${Version}' echofield) == "$2" ]] || fail "$(dpkg -l echofield)"
  await test ! -e $state/work
}

java_is_unpacked() {
  dpkg --unpack /tmp/jre-2.deb >/dev/null
  upgrade 0 'ii 2'
}
java_cannot_be_configured() {
  dpkg --unpack /tmp/jre-2.deb >/dev/null
  hook jre-2.postinst 'echo no certificates; exit 1'
  upgrade 1 'ii 1' 'nothing was installed: 2 needs other-jre | java (>= 17), which' 'no certificates'
}
java_is_half_installed() {
  hook jre-2.preinst "kill -KILL \$PPID"
  dpkg --unpack /tmp/jre-2.deb >/dev/null || true
  upgrade 1 'ii 1' 'nothing was installed: 2 needs'
}
a_folder_is_read_only() {
  local folder folders=("$home/bin" /usr /var/lib/dpkg /var/lib)
  ! has_systemd || folders=(/etc)
  for folder in "${folders[@]}"; do
    mount --rbind -o ro "$folder" "$folder"
    upgrade 1 'ii 1' "nothing was installed: $folder" 'is read-only' 'mount -o remount,rw'
    umount --lazy "$folder"
  done
}
a_package_is_on_hold() {
  dpkg --set-selections <<<'echofield hold'
  upgrade 1 'hi 1' 'nothing was installed: echofield is on hold' 'apt-mark unhold echofield'
  dpkg --set-selections <<<'echofield install'
  upgrade 0 'ii 2'
}
a_file_is_readable_through_a_group() {
  install -g of-user -m 640 /dev/null /tmp/ca.pem
  ! has_systemd || chgrp of-unit /tmp/ca.pem
  hook echofield-2.echofield 'cat /tmp/ca.pem || exit 78'
  chmod g-r /tmp/ca.pem
  upgrade 1 'ii 1' 'would not start'
  chmod g+r /tmp/ca.pem
  upgrade 0 'ii 2'
}
dpkg_is_killed() {
  hook echofield-2.postinst "rm \$hook; kill -KILL \$PPID"
  upgrade 1 'ii 1' 'went back to 1'
  upgrade 0 'ii 2'
}
dpkg_cannot_go_back() {
  hook echofield-2.postinst 'exit 1'
  hook echofield-1.postinst 'echo disk error; exit 1'
  upgrade 1 'iF 1' 'dpkg cannot go back to 1: dpkg cannot install 2' 'disk error'
  ! has_systemd || agent_was_left_alone
  [[ $(<$state/rollback-failed) == 2 && -s $state/saved/echofield.deb ]] || fail "$(ls -R $state)"
  rm /tmp/hooks/*
  upgrade 0 'ii 2'
  [[ ! -e $state/rollback-failed && ! -e $state/saved ]] || fail "$(ls -R $state)"
}
the_guard_keeps_failing() {
  hook echofield-2.postinst "mkdir $state/work/reason.new; exit 1"
  upgrade 1 'iF 2' 'the upgrade cannot continue'
  [[ -e $state/rollback-failed ]] || fail 'no problem is raised'
}
dpkg_refuses_the_package() {
  hook echofield-2.preinst 'echo wrong board; exit 1'
  upgrade 1 'ii 1' 'went back to 1' 'wrong board'
  agent_was_left_alone
}
a_hold_and_an_update_of_java_during_the_trial() {
  hook echofield-2.agent 'echo echofield hold | dpkg --set-selections; dpkg --unpack /tmp/jre-2.deb; exit 3'
  upgrade 1 'hi 1' 'went back to 1: 2 ended 3 times'
}
neither_the_agent_nor_dpkg_works() {
  echo START_SECONDS=1 >>/etc/default/echofield-upgrade
  hook echofield-2.agent 'exit 3'
  hook echofield-1.preinst 'echo disk error | tee -a /tmp/attempts; exit 1'
  upgrade 1 'ii 2' 'dpkg cannot go back to 1' 'disk error'
  [[ $(wc -l </tmp/attempts) == 5 ]] || fail "$(wc -l </tmp/attempts) attempts"
  [[ -e $home/2.jar ]] || fail 'the installed version has lost a file'
}

step 'make the packages'
getent passwd echofield >/dev/null || useradd --system --user-group echofield
groupadd of-unit
groupadd of-user
usermod -aG of-user echofield
install -d -o echofield /var/lib/echofield "$inbox"
mount -t tmpfs -o mode=755 dpkg /var/lib/dpkg
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out /tmp/key
key=$(openssl pkey -in /tmp/key -pubout -outform DER | base64 -w 0)
for version in 1 2; do
  package jre $version 'Provides: jvm, java (= 17)'
  package echofield $version 'Depends: other-jre | java (>= 17)'
done
cases=(a_folder_is_read_only a_file_is_readable_through_a_group dpkg_cannot_go_back)
if has_systemd; then
  cat >/etc/systemd/system/echofield.service <<'UNIT'
[Unit]
StartLimitIntervalSec=0
[Service]
User=echofield
SupplementaryGroups=of-unit
RuntimeDirectory=echofield
WorkingDirectory=/run/echofield
ExecStartPre=+/usr/lib/echofield/bin/agent
ExecStart=/bin/sh -c 'while :; do date "+time=%%N%%nwrites=yes%%nhealth=yes%%nroot=yes" >new; mv new upgrade-report; sleep 0.3; done'
UNIT
  echo STEADY_SECONDS=1 >/etc/default/echofield-upgrade
  systemctl daemon-reload
  cases+=(dpkg_refuses_the_package a_hold_and_an_update_of_java_during_the_trial neither_the_agent_nor_dpkg_works)
else
  cases+=(java_is_unpacked java_cannot_be_configured java_is_half_installed a_package_is_on_hold dpkg_is_killed the_guard_keeps_failing)
fi

shift
(($#)) || set -- "${cases[@]}"
for case; do
  step "${case//_/ }"
  install_version_1
  "$case"
done
step 'all done'
