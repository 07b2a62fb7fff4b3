#!/usr/bin/env bash
# A machine whose name server never answers shows its page to other machines. Run as root, with the folders of the program
# and for files of its own, by
#
#   unshare --mount --net --pid --fork --kill-child --mount-proc bash steps.sh PROGRAM FOLDER
set -euo pipefail
program=$1
folder=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/../package/steps.sh"

step 'join a network on which nobody answers'
ip link set lo up
ip link add void type veth peer name other
ip addr add 10.78.0.1/24 dev void
ip link set void up
ip link set other up
# Queries to this address leave and are lost.
ip neigh add 10.78.0.53 lladdr 02:00:00:00:00:53 dev void
echo 'nameserver 10.78.0.53' >"$folder/resolv.conf"
mount --bind "$folder/resolv.conf" "$(readlink -f /etc/resolv.conf)"

step 'start the agent'
"$program/bin/echofield" agent run --node-id base --data-dir "$folder/data" --http-page 0.0.0.0:8443 >"$folder/log" 2>&1 &
await curl -sk -o "$folder/page" https://127.0.0.1:8443/

step 'open the page from an address without a name'
# Only queries are sent by UDP on this network, and each would delay the page by 5 s.
queries() { awk '$1 == "Udp:" { sent = $5 } END { print sent }' /proc/net/snmp; }
before=$(queries)
curl -sk -o "$folder/page" https://10.78.0.1:8443/
[[ $(queries) == "$before" ]] || fail "the name server got $before queries before, and now $(queries)"
grep -q '<title>' "$folder/page"
step 'all done'
