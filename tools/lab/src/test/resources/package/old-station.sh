#!/usr/bin/env bash
# Upgrades a station by van, as root of a machine that systemd runs. The service is the station, and a user runs its base and van.
#
#   old-station.sh OLD.deb NEW.deb DISTRIBUTION
set -euo pipefail
old=$1 new=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/steps.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/offers.sh"
base_port=7401
station_port=7402
camera=/srv/camera
collected=/home/ada/collected/station/camera

tell() {
  [[ $? == 0 ]] || { journalctl --no-pager -n 40 -u 'echofield*' && tail -n 20 /tmp/{base,van}.log; } >&2
}
trap tell EXIT

# on NODE ARGUMENT...: types a command on the base or the van.
on() {
  setpriv --reuid ada --regid ada --init-groups env -C /home/ada HOME=/home/ada ECHOFIELD_CLASS_ARCHIVE=use \
    "$program" "${@:2}" -c "/tmp/$1.yaml"
}
# configure NODE LINE...
configure() { printf '%s\n' "node_id: $1" "data_dir: /home/ada/$1" 'sync: {interval: 1s}' "${@:2}" >"/tmp/$1.yaml"; }
start() {
  on "$1" agent run >"/tmp/$1.log" 2>&1 &
  await grep -q "$1 is running" "/tmp/$1.log"
}
drive_to() {
  configure van 'accept: {carry: 200MB}' "links: [{name: near, http: 'http://127.0.0.1:$1'}]"
  start van
}
leave() {
  on van agent stop >/dev/null
  rm /tmp/van.log
}
# shows PATTERN COMMAND...: a line of the answer matches, whatever the health of the machine.
shows() { grep -E "$1" <<<"$("${@:2}")"; }
ledger() { "$@" ledger hash -o json | grep -oP '"ledger":"\K\w+'; }
van_is_in_sync() { [[ $(ledger on van) == "$(ledger "$@")" ]]; }
# van_has_picture KILOBYTES: a sealed parcel shows only its size.
van_has_picture() { find /home/ada/van/carry/van/parcels -size "+$(($1 - 1))k" -size "-$(($1 + 20))k" | grep .; }
# record NAME KILOBYTES
record() {
  head -c "$2K" /dev/urandom >/srv/picture
  mv /srv/picture "$camera/$1"
}

step 'create a swarm of the old release'
useradd --create-home ada
mkdir /etc/echofield $camera
cat >/etc/echofield/service.yaml <<YAML
node_id: station
data_dir: /var/lib/echofield/node
sync: {interval: 1s}
http: {links: '127.0.0.1:$station_port'}
collect: [{folder: $camera, settle: 1s}]
YAML
echo STEADY_SECONDS=3 >/etc/default/echofield-upgrade
dpkg -i "$old" >/tmp/dpkg.log 2>&1 || fail "$(cat /tmp/dpkg.log)"
program=/usr/bin/echofield
configure base "http: {links: '127.0.0.1:$base_port'}" 'collected: {folder: /home/ada/collected}'
configure van
on base swarm create Sea --no-broker --yes >/dev/null
for node in van station; do on base swarm invite $node --offline --file $node.key >/dev/null; done
on van join van.key --yes >/dev/null
echofield join /home/ada/station.key --yes >/dev/null
accept_upgrades

step 'upgrade the base and the van, and fetch a picture from the station'
cp -r "$3" /opt/today
program=/opt/today/bin/echofield
start base
record before.jpg 100
drive_to $station_port
await van_has_picture 100
await van_is_in_sync echofield
leave
drive_to $base_port
await cmp {$camera,$collected}/before.jpg
# A van relays no report of a station that it reaches by a configured link, so the base has this version from the ledger.
await shows 'station \(0\.3\.0\+[0-9a-f]+\) runs a release below' on base status -o json

step 'load the upgrade'
signed=/tmp/${new##*/}.signed
inbox=/tmp send "${new##*/}" "$new"
roll=$(on base upgrade "$signed" --on station --via van --no-wait)
roll=${roll#added }
await shows '"van":"van"[^}]*"complete":true' on base file list -o json
await van_is_in_sync on base
leave

step 'upgrade the station'
record during.jpg 200
drive_to $station_port
await van_has_picture 200
await shows 'action=upgrade done=true' journalctl --no-pager -u echofield
[[ $(dpkg-query --show --showformat '${db:Status-Abbrev}${Version}' echofield) == "ii $(dpkg-deb --field "$new" Version)" ]] ||
  fail "$(on van task show "$roll")"
record after.jpg 300
await van_has_picture 300
await van_is_in_sync echofield
leave

step 'bring the result and the pictures home'
drive_to $base_port
said=$(on base task show "$roll" --wait -o json) || fail "$said"
[[ $said == *'EchoField 0.4.0+'*'is installed and runs'* ]] || fail "$said"
await shows '"node":"station".*"version":"0\.4\.0\+27a97768' on base node list -o jsonl
[[ $(on base status -o json) != *release-too-old* ]] || fail 'the upgraded station is still too old'
await diff -r $camera $collected
step 'all done'
