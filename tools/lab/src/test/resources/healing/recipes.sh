#!/usr/bin/env bash
# Gives a copy of this machine what the recipes of docs/healing.md repair, and breaks it.
#
#   recipes.sh PLAN    see recipes.py
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
mkdir -p /srv/lab

# It seems to run for a day, so that rules may restart it.
awk '{ $22 = -8640000; print }' /proc/1/stat >/run/first-process
mount --bind /run/first-process /proc/1/stat
# One false alarm needs the real number of running programs. The nodes have high limits for the load.
! mountpoint -q /proc/loadavg || umount /proc/loadavg

# A restart of the machine brings the network back, and somebody charges the battery while it is off.
mv /usr/bin/systemctl /usr/bin/systemctl.real
program() { install -D -m 0755 /dev/stdin "$1"; }
program /usr/bin/systemctl <<'END'
#!/bin/sh
case $1 in
reboot) echo "ran reboot" >>/run/calls; ip -n world link set far-wan0 up ;;
poweroff) echo "ran poweroff" >>/run/calls; echo 90 >/sys/class/power_supply/BAT0/capacity ;;
*) exec /usr/bin/systemctl.real "$@" ;;
esac
END
program /usr/local/sbin/reset-modem <<'END'
#!/bin/sh
echo "ran reset-modem $*" >>/run/calls
ip -n world link set far-wwan0 up
END

# Each interface leads to addresses of its own in another network namespace.
cable() {
  ip link add "$1" type veth peer name "far-$1" netns world
  ip addr add "$2.1/24" dev "$1"
  ip link set "$1" up
  # Without the first address of a network the kernel removes the others.
  for host in 254 "${@:3}"; do ip -n world addr add "$2.$host/24" dev "far-$1"; done
  ip -n world link set "far-$1" up
}
ip netns add world
ip -n world link set lo up
cable wan0 10.1.0 2 3
cable eth1 10.2.0 2
cable wwan0 10.3.0 2 3
cable clock0 10.4.0 2
program /usr/bin/wg-quick <<'END'
#!/bin/sh
case $1 in
up)
  ip link add "$2" type veth peer name far-wg netns world
  ip addr add 10.8.0.2/24 dev "$2"
  ip -n world addr add 10.8.0.1/24 dev far-wg
  ip -n world link set far-wg up
  ip link set "$2" up ;;
down) ip link del "$2" ;;
esac
END

mount -t tmpfs supplies /sys/class/power_supply
mkdir /sys/class/power_supply/BAT0
cd /sys/class/power_supply/BAT0
echo Battery >type
echo Discharging >status
echo 80 >capacity
cd /

mkdir -p /data /srv/video /srv/backup
mknod /dev/loop-control c 10 237
for number in {0..63}; do mknod "/dev/loop$number" b 7 "$number"; done
truncate -s 64M /srv/lab/video.img
mkfs.ext4 -q -F -m 0 /srv/lab/video.img
mount -o loop /srv/lab/video.img /srv/video
# The first one is the oldest. Only the program that repairs disks can set the time at which a file arrived.
for day in 9 8 7 6; do
  head -c 8M /dev/zero >"/srv/video/$day-days-old"
  touch -d "$day days ago" "/srv/video/$day-days-old"
  echo "set_inode_field /$day-days-old ctime @$(date -d "$day days ago" +%s)"
done >/srv/lab/ages
umount /srv/video
debugfs -w -f /srv/lab/ages /srv/lab/video.img >/dev/null 2>&1
# What is below the mount point is as old, and must stay.
echo canary >/srv/video/canary
touch -d '9 days ago' /srv/video/canary
mount -o loop /srv/lab/video.img /srv/video
echo backup >/srv/backup/last.tar
touch -d '1 hour ago' /srv/backup/last.tar
echo 0 >/run/clock-is-off
for days in 10 20 90; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost -days "$days" \
    -keyout "/srv/lab/$days.pem" -out "/srv/lab/$days.crt" 2>/dev/null
  cat "/srv/lab/$days.crt" >>"/srv/lab/$days.pem"
done
cp /srv/lab/90.pem /run/site.pem

unit() { printf '%s\n' '[Service]' "${@:2}" >"/etc/systemd/system/$1.service"; }
service() { unit "$1" "ExecStart=/usr/bin/python3 $here/service.py ${*:2}"; }
service web web 8080
service nginx site
service rtl433 logger
service telemetry memory
service camera zombies
unit NetworkManager 'ExecStart=/usr/bin/sleep infinity'
unit wg-quick@ Type=oneshot RemainAfterExit=yes 'ExecStart=/usr/bin/wg-quick up %i' 'ExecStop=/usr/bin/wg-quick down %i'
unit time-server "ExecStart=/usr/bin/ip netns exec world /usr/bin/python3 $here/service.py time 10.4.0.2"
unit systemd-timesyncd "ExecStart=/bin/sh -c 'echo 0 >/run/clock-is-off; exec sleep infinity'"
systemctl daemon-reload
systemctl start web nginx rtl433 telemetry camera NetworkManager wg-quick@wg0 time-server systemd-timesyncd
exec python3 "$here/recipes.py" "$1"
