#!/usr/bin/env bash
# A laptop with twenty container networks gets a USB adapter, and meets a station. At first no TCP passes between them.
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
is_callable() { [[ $(on laptop link list -o json) == *'"unreachable":[]'* ]]; }

step 'a laptop runs containers'
mount -t tmpfs run /run
connect station
ip netns add laptop
ip -n laptop link set lo up
for i in {1..20}; do
  ip -n laptop link add "br-$i" up type bridge
  ip link add "container-$i" up type veth peer name "veth$i" netns laptop
  ip -n laptop link set "veth$i" master "br-$i" up
  ip -n laptop addr add "172.17.$i.1/24" dev "br-$i"
done
for machine in laptop station; do
  mkdir "$folder/$machine"
  echo "node_id: $machine" >"$folder/$machine/echo_config.yaml"
  for family in -4 -6; do ip -n "$machine" "$family" rule add ipproto tcp sport 8480 blackhole; done
done
on laptop swarm create depot --no-broker --yes --accept nearby >/dev/null
on laptop swarm invite station --offline --file "$folder/station.key" >/dev/null
on station join "$folder/station.key" --accept orders,nearby >/dev/null
for machine in laptop station; do on "$machine" agent run >"$folder/$machine/log" 2>&1 & done

step 'its adapter appears, with only a link-local address'
await grep -q 'is running' "$folder/laptop/log"
ip -n laptop link add usb0 index 500 up type veth peer name usb netns $$
ip link set usb master hall up

step 'it hears the station, and names the port'
await grep -q 'nearby=unreachable node=station' "$folder/laptop/log"
doctor_says laptop 'open TCP port 8480 in the firewall of station' || fail 'doctor does not name the port'
[[ $(on laptop link list) == *'station was discovered at'* ]] || fail 'link list does not name the station'

step 'the port is opened'
for family in -4 -6; do ip -n station "$family" rule del ipproto tcp sport 8480 blackhole; done
on laptop task add notify --param text=hello --on station --wait --timeout 2m
await is_callable
step 'all done'
