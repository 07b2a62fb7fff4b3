# What RecipesIT does to a machine for each recipe of docs/healing.md.
#
#   node           the agent that has the recipe; some have checks of one name, or need another time to see an effect
#   replace        addresses and names of the recipe that are others on this machine
#   false alarms   commands that end at once. Each lasts until the next one, and nothing may happen. "seen" is the reading that
#                  shows it to the node
#   over           ends the false alarms
#   fault          a command; then the node must do exactly what stands in repair, once

a web server hangs:
  node: near
  false alarms:
    it is slow, but so is the machine: |
      touch /run/machine-is-busy
      # On each CPU, also if the test may use only some of them.
      for cpu in $(lscpu --online --parse=CPU | grep -v '^#'); do
        for _ in 1 2 3 4 5; do
          taskset -c "$cpu" chrt --idle 0 timeout 600 sh -c 'while [ -e /run/machine-is-busy ]; do :; done' &
        done
      done
      # The server is slow only while the machine is busy, however long these commands take.
      touch /run/web-is-slow
    somebody stopped it: {do: systemctl stop web; rm /run/web-is-slow /run/machine-is-busy, seen: web_stopped}
  over: systemctl start web
  fault: systemctl kill -s STOP web
  repair: [started web]

a logger has stopped writing:
  node: low
  false alarms:
    it restarts: systemctl restart rtl433
    its log was rotated: mv /data/rtl433.log /data/rtl433.log.1; touch /data/rtl433.log
  over: systemctl kill -s HUP rtl433
  fault: systemctl kill -s STOP rtl433
  repair: [started rtl433]

a program uses more and more memory:
  node: low
  false alarms:
    it needs much for a moment: systemctl kill -s USR1 telemetry; (sleep 3; systemctl kill -s USR2 telemetry) &
  fault: systemctl kill -s USR1 telemetry
  repair: [started telemetry]

no network for an hour:
  node: far
  replace: {1.1.1.1: 10.1.0.2, 8.8.8.8: 10.1.0.3}
  false alarms:
    one of two hosts is away: ip -n world addr del 10.1.0.2/24 dev far-wan0
    both are away for a moment: |
      ip -n world addr add 10.1.0.2/24 dev far-wan0
      ip -n world link set far-wan0 down; (sleep 2; ip -n world link set far-wan0 up) &
  fault: ip -n world link set far-wan0 down
  repair: [started NetworkManager, ran reboot]

the tunnel is down, but the network is up:
  node: low
  replace: {1.1.1.1: 10.2.0.2}
  false alarms:
    the network is down too: {do: ip link set wg0 down; ip -n world link set far-eth1 down, seen: vpn_up}
    the network is back, the tunnel soon: ip -n world link set far-eth1 up; (sleep 2; ip link set wg0 up) &
  fault: ip link set wg0 down
  repair: [started wg-quick@wg0]

a modem hangs:
  node: near
  replace: {1.1.1.1: 10.3.0.2, 8.8.8.8: 10.3.0.3}
  false alarms:
    it dials again: ip -n world link set far-wwan0 down; (sleep 2; ip -n world link set far-wwan0 up) &
    one of two hosts is away: ip -n world addr del 10.3.0.2/24 dev far-wwan0
  over: ip -n world addr add 10.3.0.2/24 dev far-wwan0
  fault: ip -n world link set far-wwan0 down
  repair: [ran reset-modem ttyUSB2]

a disk fills up with videos:
  node: low
  false alarms:
    the disk is not mounted: {do: umount /srv/video, seen: video_up}
  over: mount -o loop /srv/lab/video.img /srv/video
  fault: head -c $(($(df --output=avail -B1 /srv/video | tail -1) - 3000000)) /dev/zero >/srv/video/young
  repair: [deleted /srv/video/9-days-old, deleted /srv/video/8-days-old]

the battery is nearly empty:
  node: far
  false alarms:
    it charges: cd /sys/class/power_supply/BAT0; echo Charging >status; echo 3 >capacity
  over: cd /sys/class/power_supply/BAT0; echo 80 >capacity; echo Discharging >status
  fault: echo 3 >/sys/class/power_supply/BAT0/capacity
  repair: [ran poweroff]

the clock is not set:
  node: clock
  replace: {192.0.2.1: 10.4.0.2}
  false alarms:
    the time server is away: {do: systemctl kill -s STOP time-server, seen: clock_up}
  over: systemctl kill -s CONT time-server
  fault: echo 3600 >/run/clock-is-off
  repair: [started systemd-timesyncd]

a certificate ends within 14 days:
  node: far
  false alarms:
    it ends in 20 days: {do: cp /srv/lab/20.pem /run/site.pem, seen: cert_up}
    the server is away: {do: systemctl stop nginx, seen: tls_up}
  over: cp /srv/lab/90.pem /run/site.pem; systemctl start nginx
  fault: cp /srv/lab/10.pem /run/site.pem
  repair: [told the certificate ends soon]

the last backup is missing or 2 days old:
  node: far
  false alarms:
    it is from yesterday: touch -d '1 day ago' /srv/backup/last.tar
    the plugin cannot run: {do: chmod -x /usr/lib/nagios/plugins/check_file_age, seen: backup_check_failed}
  over: chmod +x /usr/lib/nagios/plugins/check_file_age
  fault: touch -d '3 days ago' /srv/backup/last.tar
  repair: [told the last backup is missing or too old]

a program leaves zombies:
  node: low
  replace: {telemetry: camera}
  false alarms:
    it leaves a few: systemctl kill -s USR1 camera
    it leaves many for a moment: systemctl kill -s USR2 camera; (sleep 2; systemctl kill -s HUP camera) &
  fault: systemctl kill -s USR2 camera
  repair: [started camera]
