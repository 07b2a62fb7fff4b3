#!/usr/bin/env bash
# The base dies, and a second operator gives an order on the vans' switch. Its laptop has no IPv4 address there, as when
# the base was the DHCP server. Then the base returns at an address that it had shared, beside a wrong one.
# Run as root, with the folders of the program and for files of its own, by
#
#   unshare --mount --net --pid --fork --kill-child --mount-proc bash dead-base.sh PROGRAM FOLDER
set -euo pipefail
program=$1
folder=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/../package/steps.sh"
members=(van-1 van-2 laptop)

# What the machines say if a step fails.
tell() {
  [[ $? == 0 ]] || for machine in base "${members[@]}"; do
    printf -- '--- %s\n' "$machine"
    on "$machine" link list || true
    tail -n 40 "$folder/$machine/log"
  done
}
trap tell EXIT

# A command of the program as typed on a machine.
on() {
  local machine=$1
  shift
  ip netns exec "$machine" env -C "$folder/$machine" HOME="$folder/$machine" XDG_RUNTIME_DIR="$folder/$machine" \
    "$program/bin/echofield" "$@"
}
listens() { [[ -n $(ip netns exec "$1" ss -Hln "$2" 'sport = 8480') ]]; }
all_have_addresses() { [[ $(on base link share -o json) == *'"waiting_for":[]'* ]]; }

step 'run four machines on one switch'
mount -t tmpfs run /run
connect base "${members[@]}"
for machine in base "${members[@]}"; do
  mkdir "$folder/$machine"
  echo "node_id: $machine" >"$folder/$machine/echo_config.yaml"
  on "$machine" agent run >"$folder/$machine/log" 2>&1 &
done
for machine in base "${members[@]}"; do await grep -q 'is running' "$folder/$machine/log"; done

step 'they form a swarm, and no TCP port opens'
on base swarm create depot >/dev/null
code=$(on base swarm invite --uses 3 -q)
for machine in "${members[@]}"; do on "$machine" join "${code##* }" --accept orders,nearby >/dev/null; done
on base swarm operator laptop >/dev/null
await listens van-1 --udp
! listens van-1 --tcp || fail 'a connected van has opened its hub'
! listens base --udp || fail 'the base listens without consent'

on base link share mqtts://10.77.0.99 mqtts://10.77.0.9 --replace
await all_have_addresses # and so the roster that makes the laptop an operator

step 'the base dies'
ip netns pids base | xargs kill -KILL
ip -n laptop addr flush dev eth0 scope global

step 'the laptop gives an order'
# --wait skips machines that are away, as the vans are until the laptop has found them.
order=$(on laptop task add notify --param text=hello --on 'van-*' -q)
await on laptop task show "${order##* }" --wait
await grep -q 'found=https://10.77.0.[23]:8480' "$folder"/van-?/log
[[ $(on laptop doctor -o json || true) == *'hears van-1 and van-2'* ]] || fail 'doctor misses the neighbours'

step 'the base moves'
ip -n base addr del 10.77.0.1/24 dev eth0
ip -n base addr add 10.77.0.9/24 dev eth0
on base agent run >>"$folder/base/log" 2>&1 &
for machine in van-1 van-2; do await grep -q 'link=base moved=mqtts://10.77.0.9:8883' "$folder/$machine/log"; done
[[ $(on base doctor -o json || true) == *'changed from 10.77.0.1 to 10.77.0.9'* ]] || fail 'doctor misses the new address'
step 'all done'
