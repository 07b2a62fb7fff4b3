#!/usr/bin/env bash
# A broker starts while the network is split. It heals without a change that either machine can see.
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

step 'a broker announces itself to nobody'
mount -t tmpfs run /run
connect base van
ip link set port-1 nomaster
for machine in base van; do
  mkdir "$folder/$machine"
  printf 'node_id: %s\ndiscovery: {mdns: true}\n' "$machine" >"$folder/$machine/echo_config.yaml"
done
on van agent run >"$folder/van/log" 2>&1 &
await grep -q 'mdns=10.77.0.2 state=up' "$folder/van/log"
on base agent run --broker 0.0.0.0:1883 --insecure >"$folder/base/log" 2>&1 &
await grep -q 'mdns=announced' "$folder/base/log"
sleep 15 # until the announcement is no longer repeated

step 'the van finds it when the network heals'
ip link set port-1 master hall
sleep 10 # the next query may be a minute away, which is also the limit of await
await grep -q 'link=near-base state=up' "$folder/van/log"
step 'all done'
