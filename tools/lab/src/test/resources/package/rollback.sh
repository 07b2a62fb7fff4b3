#!/usr/bin/env bash
# Orders upgrades that go wrong in many ways, as root of a machine that systemd runs. Prints each result, and for how long no
# agent ran. The times of the trial are short.
#
#   rollback.sh PACKAGES [CASE...]
set -euo pipefail
packages=$1
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/steps.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/offers.sh"
trap '[[ $? == 0 ]] || journalctl --no-pager -n 80 -u "echofield*" -u peer >&2' EXIT
work=/var/lib/echofield-upgrade/work

# Its exit code also says whether nodes are well.
echofield() { command echofield "$@" -n station || true; }
set_times() { printf '%s\n' STEADY_SECONDS=3 "$@" >/etc/default/echofield-upgrade; }
next() { offer $((++version)) "${1:-:}"; }
order() {
  : >/tmp/down
  task=$(echofield task add upgrade -o json | grep -oP '"id":"\K\w+')
}
in_phase() { [[ $(cat $work/phase) == "$1" ]]; }
has_ended() { systemctl is-active echofield && echofield task show "$task" -o json | grep -E '"status":"(done|failed)"'; }
shows() { [[ $(echofield task show "$task" -o json) == *"$1"* ]]; }
has_result() { grep -qs "$task" /var/lib/echofield-upgrade/attempt && [[ -e /var/lib/echofield-upgrade/result ]]; }

# ends STATUS TEXT...: the task has these texts, and the version that fits them runs.
ends() {
  local said text
  # Cheaper than asking the agent each second. Without space, no guard starts.
  for _ in {1..600}; do if has_result || [[ $case == a_full_disk ]]; then break; else sleep 1; fi; done
  await has_ended
  said=$(echofield task show "$task" -o json)
  for text in "\"status\":\"$1\"" "${@:2}"; do [[ $said == *"$text"* ]] || fail "no \"$text\" in $said"; done
  [[ $1 != 'done' ]] || good=$version
  is_settled "$good"
  echo "  $1: $2; no agent for $(wc -l </tmp/down) s"
}

# Everything of EchoField dies at once, and systemd starts what a boot would start.
cut_power() {
  local units
  mapfile -t units < <(systemctl list-units --plain --no-legend 'echofield*.service' | cut -d ' ' -f 1)
  systemctl kill -s STOP "${units[@]}" 2>/dev/null || true
  systemctl kill -s KILL "${units[@]}" 2>/dev/null || true
  systemctl stop "${units[@]}" 2>/dev/null || true
  rm -f /run/echofield-root-* /run/echofield-upgrade.lock /run/holds /run/hold-*
  systemctl daemon-reload
  systemctl start --no-block multi-user.target
}
# holding NAME: a line of a script that waits while /run/hold-NAME exists.
holding() { echo "while [ -e /run/hold-$1 ]; do : >/run/holds; sleep 1; done"; }
hold_lock() {
  python3 -c 'import fcntl, time; f = open("/var/lib/dpkg/lock-frontend", "w"); fcntl.lockf(f, fcntl.LOCK_EX); time.sleep(9999)' &
  holder=$!
  await grep -q " $holder " /proc/locks
}
# The order stays in its check until /run/hold-check is removed.
order_and_hold() {
  next "sed -i '1a [[ \$* != *would-start* ]] || $(holding check)' echofield/usr/lib/echofield/bin/echofield"
  touch /run/hold-check
  order
  await test -e $work/tree
}
# The agent starts no order while the lock is held, so it is taken later.
order_under_lock() {
  order_and_hold
  hold_lock
  rm /run/hold-check
}
start_peer() {
  systemctl start peer
  await has_peer
}
has_peer() { echofield node list -o jsonl | grep '"node":"peer"' | grep -v '"state":"\(offline\|stale\|lost\)"'; }

a_good_version_stays() {
  start_peer
  next
  order
  ends 'done' "EchoField $version is installed and runs; before: $good" 'has started and is on trial'
  [[ -z $(ls $inbox) ]] || fail "left in the inbox: $(ls $inbox)"
}
the_same_version_changes_nothing() {
  offer "$good" :
  order
  version=$good ends 'done' "EchoField $good is installed and runs"
}
an_agent_that_exits() {
  next 'rm echofield/usr/lib/echofield/lib/*mapdb*.jar'
  order
  ends failed "went back to $good: $version ended 3 times" mapdb
}
an_agent_that_hangs() {
  set_times START_SECONDS=10
  next "launcher 'seq -f \"line %g of the log\" 300; exec sleep 9999'"
  order
  ends failed "went back to $good: $version has not started after 10 s" '[...] '
  [[ $(echofield task output "$task") == *'line 250 of the log'* ]] || fail "the output is $(echofield task output "$task")"
}
an_agent_that_cannot_connect() {
  start_peer
  set_times CONTACT_SECONDS=20
  next "sed -i 's/^User=/PrivateNetwork=yes\n&/' echofield/lib/systemd/system/echofield.service"
  order
  ends failed "went back to $good: $version has reached no peer in 20 s"
}
a_broken_broker() {
  set_times START_SECONDS=45
  next 'rm echofield-broker/usr/lib/echofield/lib/broker/hivemq-community*.jar'
  order
  ends failed "went back to $good: $version cannot start its broker"
}
no_way_to_root() {
  set_times START_SECONDS=45
  next "sed -i '1a [[ \$1 != act-as-root ]] || exit 1' echofield/usr/lib/echofield/bin/echofield"
  order
  ends failed "went back to $good: $version cannot run actions as root"
}
a_failing_postinst() {
  next "sed -i '1a echo no such group; exit 1' echofield/DEBIAN/postinst"
  order
  ends failed "went back to $good: dpkg cannot install $version" 'no such group'
}
a_rollback_that_fails() {
  local run
  run=$(systemctl show --property InvocationID echofield)
  sed -i '1a [ ! -e /run/broken ] || { echo disk error; exit 1; }' /var/lib/dpkg/info/echofield.postinst
  next "sed -i '1a touch /run/broken; exit 1' echofield/DEBIAN/postinst"
  order
  await has_result
  await has_ended
  [[ $(systemctl show --property InvocationID echofield) == "$run" ]] || fail 'the agent was restarted'
  [[ $(echofield status -o json) == *'"rollback-failed"'* ]] || fail "$(echofield status)"
  rm /run/broken
  dpkg -i /var/lib/echofield-upgrade/saved/*.deb >/dev/null
  ends failed "dpkg cannot go back to $good" 'disk error'
  [[ $(echofield status -o json) != *'"rollback-failed"'* ]] || fail 'the problem has stayed'
}
a_hanging_postinst() {
  set_times INSTALL_SECONDS=20
  next "sed -i '1a sleep 9999' echofield/DEBIAN/postinst"
  order
  ends failed "went back to $good: dpkg cannot install $version" 'has not finished within 20 s'
}
a_refused_configuration() {
  next "sed -i '1a echo verifi is no setting; exit 78' echofield/usr/lib/echofield/bin/echofield"
  order
  ends failed "nothing was installed: $version would not start" 'verifi is no setting'
}
a_missing_add_on() {
  next
  rm $inbox/echofield-broker.signed
  order
  ends failed "nothing was installed: echofield-broker is installed here, but its signed file of version $version is missing"
}
a_missing_dependency() {
  next "sed -i 's/^Depends: /&libabsent, /' echofield/DEBIAN/control"
  order
  ends failed "nothing was installed: apt cannot install what $version needs" libabsent
}
a_raised_format() {
  local format=/var/lib/echofield/node/store/format
  cp -p $format /tmp/format
  next "launcher 'echo echofield-store 999 >$format; exit 1'"
  order
  await has_result
  grep -q '^failed cannot go back, because the store has format 999' /var/lib/echofield-upgrade/result || fail 'it went back'
  # The stand-in for a later version cannot read that format either.
  cp -p /tmp/format $format
  sed -i 2d /usr/lib/echofield/bin/echofield
  systemctl stop echofield
  systemctl start echofield
  good=$version
  ends failed 'cannot go back, because the store has format 999'
}
a_cancel_during_the_check() {
  order_and_hold
  [[ $(echofield task cancel "$task" --wait) == "cancelled $task" ]] || fail "$(echofield task show "$task")"
  rm /run/hold-check
  is_settled "$good"
  [[ $(journalctl -u echofield-upgrade) == *'nothing was installed: the order was stopped'* ]] || fail 'the journal has no reason'
}
a_power_cut_during_the_check() {
  order_and_hold
  cut_power
  ends failed 'nothing was installed: the upgrade was interrupted'
}
a_power_cut_while_dpkg_unpacks() {
  # The old postrm runs after the new files are in place, and before dpkg has listed them.
  sed -i "1a $(holding unpack)" /var/lib/dpkg/info/echofield.postrm
  next 'cp echofield/usr/lib/echofield/lib/{BUILD,aaa.jar}'
  touch /run/hold-unpack
  order
  await test -e /run/holds
  mv /usr/lib/echofield/lib/aaa.jar{.dpkg-new,} 2>/dev/null || true
  cut_power
  ends failed "went back to $good: the installation of $version was interrupted"
  [[ ! -e /usr/lib/echofield/lib/aaa.jar ]] || fail 'a jar of the new version has stayed'
}
a_power_cut_in_postinst_and_a_retry() {
  next "sed -i '1a $(holding postinst)' echofield/DEBIAN/postinst"
  touch /run/hold-postinst
  order
  await test -e /run/holds
  cut_power
  ends failed "went back to $good: the installation of $version was interrupted"
  rm /var/lib/echofield-upgrade/result
  echofield task retry "$task" >/dev/null
  ends 'done' "EchoField $version is installed and runs"
}
two_power_cuts_during_the_trial() {
  set_times STEADY_SECONDS=15
  next
  order
  await in_phase trial
  cut_power
  await systemctl is-active echofield
  cut_power
  ends 'done' "EchoField $version is installed and runs"
}
three_power_cuts_during_the_trial() {
  set_times STEADY_SECONDS=999
  next
  order
  await in_phase trial
  for cuts in 1 2; do
    cut_power
    await awk -v cuts=$cuts 'END { exit NR != cuts }' $work/interrupted
  done
  cut_power
  ends failed "went back to $good: the trial of $version was interrupted 3 times"
}
a_power_cut_while_going_back() {
  sed -i "1a $(holding back)" /var/lib/dpkg/info/echofield.postinst
  next "launcher 'exit 3'"
  touch /run/hold-back
  order
  await test -e /run/holds
  cut_power
  ends failed "went back to $good: $version ended 3 times"
}
a_full_disk() {
  next
  fallocate -l $(($(df -B1 --output=avail /var/lib | tail -n 1) - 150000000)) /var/ballast
  order
  ends failed 'MB on /, but only' 'nothing was installed: the upgrade needs'
  rm /var/ballast
}
a_disk_that_fills_up_during_the_trial() {
  next "launcher '$(holding start); exit 3'"
  touch /run/hold-start
  order
  await in_phase trial
  cat /dev/zero >/var/ballast 2>/dev/null || true
  rm /run/hold-start
  ends failed "went back to $good: $version ended 3 times"
  rm /var/ballast
}
a_lock_that_is_released() {
  order_under_lock
  await grep -q 'locked by' $work/log
  kill "$holder"
  ends 'done' "EchoField $version is installed and runs"
}
a_lock_that_stays() {
  set_times LOCK_SECONDS=3
  order_under_lock
  ends failed "nothing was installed: another program has held dpkg's lock"
  kill "$holder"
}
another_package_that_is_broken() {
  mkdir -p /tmp/other/DEBIAN
  printf '%s\n' 'Package: other' 'Version: 1' 'Architecture: all' 'Maintainer: none' 'Depends: libabsent' 'Description: broken' \
    >/tmp/other/DEBIAN/control
  dpkg-deb -b /tmp/other /tmp/other.deb >/dev/null
  dpkg -i /tmp/other.deb >/dev/null 2>&1 || true
  next
  order
  ends 'done' "EchoField $version is installed and runs"
  dpkg -P other >/dev/null
}
a_cancel_and_a_second_order_during_the_trial() {
  local second
  set_times STEADY_SECONDS=15
  next
  order
  await in_phase trial
  await systemctl is-active echofield
  echofield task cancel "$task" >/dev/null
  offer $((version + 1)) :
  second=$(echofield task add upgrade -o json | grep -oP '"id":"\K\w+')
  await has_ended
  [[ $(echofield task show "$task" -o json) == *"EchoField $version is installed and runs"* ]] || fail "$(echofield task show "$task")"
  task=$second good=$((version++))
  ends 'done' "EchoField $version is installed and runs; before: $good"
}
a_cancel_before_a_rollback() {
  next "launcher 'exit 3'"
  rm -f /run/holds /run/echofield-root-stopped
  sed -i "1a $(holding cancel)" /var/lib/dpkg/info/echofield.postrm
  touch /run/hold-cancel
  order
  await test -e /run/holds
  echofield task cancel "$task" >/dev/null
  await test -e /run/echofield-root-stopped
  rm /run/hold-cancel /run/holds
  await shows "went back to $good: $version ended 3 times"
  is_settled "$good"
}
a_rescue_by_hand() {
  offer "$good" :
  mkdir -p /tmp/rescue
  cp /tmp/next/*.deb /tmp/rescue/
  next "launcher 'exec sleep 9999'"
  order
  await in_phase trial
  apt-get install -qq -y --allow-downgrades /tmp/rescue/*.deb >/dev/null
  ends failed "somebody installed $good during the upgrade to $version"
}
no_peers() {
  systemctl stop peer
  systemctl restart echofield
  next
  order
  ends 'done' "EchoField $version is installed and runs"
}
a_purge_during_the_trial() {
  set_times STEADY_SECONDS=999
  next
  order
  await in_phase trial
  await systemctl is-active echofield
  [[ $(echofield task list --action noop -o jsonl | wc -l) == "$added" ]] || fail 'tasks are missing'
  dpkg -P echofield-broker echofield >/dev/null
  [[ -z $(find /etc/systemd/system /etc/default /var/lib -maxdepth 2 -name 'echofield-upgrade*') ]] || fail 'the guard has stayed'
  if systemctl is-active --quiet echofield echofield-upgrade; then fail 'something still runs'; fi
}

step 'install, with a broker and a peer'
systemd-run --quiet mosquitto -p 1883
mkdir /etc/echofield
cat >/etc/echofield/service.yaml <<'YAML'
node_id: station
data_dir: /var/lib/echofield/node
broker: {enabled: true}
links: [{name: hq, mqtt: "mqtt://127.0.0.1:1883"}]
remediation: {limits: {script: 100 in 1h}}
YAML
dpkg -i "$packages"/echofield_*.deb "$packages"/echofield-broker_*.deb >/tmp/dpkg.log 2>&1 || fail "$(cat /tmp/dpkg.log)"
accept_upgrades
version=100 good=100 added=0
offer $good :
dpkg -i /tmp/next/*.deb >/tmp/dpkg.log 2>&1 || fail "$(cat /tmp/dpkg.log)"
cp -a /usr/lib/echofield /opt/peer
printf '%s\n' '[Service]' 'Environment=HOME=/srv ECHOFIELD_RUN=/srv/run ECHOFIELD_CLASS_ARCHIVE=off' \
  'ExecStart=/opt/peer/bin/echofield agent run -n peer --data-dir /srv/peer --link mqtt://127.0.0.1:1883' >/etc/systemd/system/peer.service
while sleep 1; do systemctl is-active --quiet echofield || echo >>/tmp/down; done >/dev/null 2>&1 &

shift
(($#)) || set -- a_good_version_stays the_same_version_changes_nothing an_agent_that_exits an_agent_that_hangs \
  an_agent_that_cannot_connect a_broken_broker no_way_to_root no_peers a_failing_postinst a_rollback_that_fails a_hanging_postinst \
  a_refused_configuration a_missing_add_on a_missing_dependency a_raised_format a_cancel_during_the_check \
  a_power_cut_during_the_check a_power_cut_while_dpkg_unpacks a_power_cut_in_postinst_and_a_retry two_power_cuts_during_the_trial \
  three_power_cuts_during_the_trial a_power_cut_while_going_back a_full_disk a_disk_that_fills_up_during_the_trial \
  a_lock_that_is_released a_lock_that_stays another_package_that_is_broken a_cancel_and_a_second_order_during_the_trial \
  a_cancel_before_a_rollback a_rescue_by_hand a_purge_during_the_trial
for case; do
  step "${case//_/ }"
  set_times
  echofield task add noop --param "text=$((++added))" --unchecked >/dev/null
  "$case"
done
step 'all done'
