#!/usr/bin/env bash
# The adapter of a van resets twice, and keeps its index the second time. Then the broker of its swarm appears.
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
has_started() { (($(grep -c 'mdns=10.77.0.2 state=up' "$folder/van/log") >= $1)); }
has_one_responder() { [[ $(ip netns pids van | xargs -I {} ps -T -o comm= -p {} | grep -c '^JmDNS(') == 2 ]]; }

step 'a van looks for brokers'
mount -t tmpfs run /run
connect base van
for machine in base van; do
  mkdir "$folder/$machine"
  printf 'node_id: %s\ndiscovery: {mdns: true}\n' "$machine" >"$folder/$machine/echo_config.yaml"
done
on van agent run >"$folder/van/log" 2>&1 &
await has_started 1

for start in 2 3; do
  step 'its adapter resets, which leaves no timer threads behind'
  ip netns pids van | xargs kill -STOP
  ip -n van link del eth0
  ip -n van link add eth0 index 500 up type veth peer name usb netns $$
  ip -n van addr add 10.77.0.2/24 dev eth0
  for ((flap = 0; flap < start; flap++)); do
    ip link set usb down
    ip link set usb master hall up
  done
  ip netns pids van | xargs kill -CONT
  await has_started "$start"
  await has_one_responder
done

step 'it finds a broker, and knows that it is of its swarm'
on base agent run --broker 0.0.0.0:1883 --insecure >"$folder/base/log" 2>&1 &
await grep -q 'link=near-base state=up' "$folder/van/log"
step 'all done'
