#!/usr/bin/env bash
# The adapter of a van resets. Then Avahi announces a site's brokers, none of which the van uses automatically.
# NearbyIT runs it as root in namespaces of its own, with the folder of the program and one for files.
set -euo pipefail
program=$1
folder=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/../package/steps.sh"
trap '[[ $? == 0 ]] || tail -n 40 "$folder"/*/log' EXIT

on() {
  ip netns exec "$1" env -C "$folder/$1" HOME="$folder/$1" XDG_RUNTIME_DIR="$folder/$1" "$program/bin/echofield" "${@:2}"
}
doctor_says() { [[ $(on "$1" doctor -o json || true) == *"$2"* ]]; }
# Avahi reads fixed paths, so it gets an /etc of its own.
announce() {
  mkdir -p "$folder/etc/avahi/services"
  cp /etc/passwd /etc/group "$folder/etc"
  printf '[server]\nhost-name=site\nenable-dbus=no\n' >"$folder/etc/avahi/avahi-daemon.conf"
  while (($#)); do
    echo "<service-group><name>Broker $2</name><service><type>$1._tcp</type><port>$2</port></service></service-group>" \
      >"$folder/etc/avahi/services/$2.service"
    shift 2
  done
  ip netns exec site env -C "$folder" sh -c 'mount --bind etc /etc && exec avahi-daemon --no-drop-root --no-chroot --no-rlimits'
}

step 'a van looks for brokers'
mount -t tmpfs run /run
connect site van
mkdir "$folder/site" "$folder/van"
printf 'node_id: van\ndiscovery: {mdns: true}\n' >"$folder/van/echo_config.yaml"
on van agent run >"$folder/van/log" 2>&1 &
await grep -q 'mdns=10.77.0.2 state=up' "$folder/van/log"

step 'its adapter resets between two looks'
ip netns pids van | xargs kill -STOP
ip -n van link del eth0
ip link add usb up master hall type veth peer name eth0 netns van
ip -n van addr add 10.77.0.2/24 dev eth0
ip -n van link set eth0 up
ip netns pids van | xargs kill -CONT

step 'doctor names the brokers that appear'
printf 'listener 1883\nlistener 1884\nallow_anonymous true\n' >"$folder/site/mosquitto.conf"
ip netns exec site mosquitto -c "$folder/site/mosquitto.conf" >>"$folder/site/log" 2>&1 &
announce _mqtt 1883 _mqtt 1884 _secure-mqtt 8884 >>"$folder/site/log" 2>&1 &
await grep -q 'mdns=not-used broker=mqtt://10.77.0.1:1884' "$folder/van/log"
await doctor_says van mqtt://10.77.0.1:1883
await doctor_says van mqtts://10.77.0.1:8884
! grep 'New connection .* on port 1884' "$folder/site/log" || fail 'the van has dialled another port than 1883'

step 'the line that it prints works'
line=$(grep -o 'links: .*:1884.*' <(on van doctor || true))
echo "$line" >>"$folder/van/echo_config.yaml"
on van agent reload
await grep -q 'state=up broker=10.77.0.1:1884' "$folder/van/log"
await grep -q 'link=near-site state=up' "$folder/van/log" # the swarm is now heard on port 1883 too
await doctor_says van mqtts://10.77.0.1:8884
! doctor_says van 'unused broker 10.77.0.1:188' || fail 'doctor calls a linked broker unused'
step 'all done'
