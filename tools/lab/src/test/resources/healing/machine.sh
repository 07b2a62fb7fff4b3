#!/bin/sh
# A machine with its own init scripts, processes and network, and a folder that is gone afterwards. It seems to run for a
# day, so that rules may restart it. Run as root by
#
#   unshare --mount --net --pid --time --boottime 90000 --fork --kill-child --mount-proc sh machine.sh FOLDER COMMAND...
set -e
folder=$1
shift
mount -t tmpfs tmp "$folder"
mkdir -p "$folder/init.d"
mount --bind "$folder/init.d" /etc/init.d
mount -t tmpfs run /run
# The first process has just started, as in a new container, and the host may have too. Date it a day back.
awk '{ $22 = -8640000; print }' /proc/1/stat >/run/first-process
mount --bind /run/first-process /proc/1/stat
mount -t sysfs sysfs /sys
ip link set lo up
# Behind wan0 lies the world: 10.8.0.1 answers there.
ip netns add world
ip link add wan0 type veth peer name far0 netns world
ip addr add 10.9.0.1/24 dev wan0
ip link set wan0 up
ip -n world addr add 10.9.0.2/24 dev far0
ip -n world addr add 10.8.0.1/32 dev lo
ip -n world link set lo up
ip -n world link set far0 up
ip route add default via 10.9.0.2
"$@"
