#!/usr/bin/env bash
# Makes units of all kinds on a machine that systemd runs, and lets a program judge them.
#
#   units.sh JAVA CLASSES...
set -euo pipefail

unit() { printf '%s\n' "${@:2}" >"/etc/systemd/system/$1"; }
always=('Restart=always' 'RestartSec=300ms' "ExecStart=/bin/sh -c 'sleep 0.1; exit \$WITH'")
unit loop.service '[Unit]' 'StartLimitIntervalSec=0' '[Service]' 'Environment=WITH=7' "${always[@]}"
unit turns.service '[Unit]' 'StartLimitIntervalSec=0' '[Service]' 'Environment=WITH=0' "${always[@]}"
unit gone.service '[Service]' 'ExecStart=/bin/false'
unit never.service '[Service]' 'Type=notify' 'TimeoutStartSec=infinity' 'ExecStart=/bin/sleep 1000'
unit late.service '[Service]' 'Type=notify' 'TimeoutStartSec=1' 'ExecStart=/bin/sleep 1000'
unit well.service '[Service]' 'ExecStart=/bin/sleep 1000'
unit idle.socket '[Socket]' 'ListenStream=127.0.0.1:7070'
unit idle.service '[Service]' 'ExecStart=/bin/sleep 1000'
unit broken.socket '[Socket]' 'ListenStream=127.0.0.1:7071'
unit broken.service '[Service]' 'ExecStart=/bin/false'
unit backup.timer '[Timer]' 'OnActiveSec=1h'
unit backup.service '[Service]' 'Type=oneshot' 'ExecStart=/bin/true'
unit shut.service '[Service]' 'ExecStart=/bin/sleep 1000'
unit odd.service '[Service]' 'Run=/bin/sleep 1000'
runs=('[Service]' 'ExecStart=/bin/sleep 1000')
unit vpn.service "${runs[@]}" 'ExecStartPre=/usr/bin/test ! -e /run/no-vpn'
unit app.service '[Unit]' 'Requires=vpn.service' 'After=vpn.service' "${runs[@]}"
unit 'app\x2dlog.service' '[Unit]' 'BindsTo=app.service' 'After=app.service' "${runs[@]}"
unit wall.service '[Unit]' 'PartOf=vpn.service' '[Service]' 'Type=oneshot' 'RemainAfterExit=yes' 'ExecStart=/bin/true'
unit spare.service '[Unit]' 'PartOf=vpn.service' "${runs[@]}"
unit spare.timer '[Timer]' 'OnActiveSec=1h'
install -m 0755 /dev/stdin /etc/init.d/old <<'END'
#!/bin/sh
### BEGIN INIT INFO
# Provides:       old
# Required-Start:
# Required-Stop:
# Default-Start:  2 3 4 5
# Default-Stop:   0 1 6
### END INIT INFO
. /lib/lsb/init-functions
case $1 in
start) start-stop-daemon --start -b -m -p /run/old.pid -x /usr/bin/tail -- -f /dev/null ;;
stop) kill $(cat /run/old.pid); rm -f /run/old.pid ;;
status) status_of_proc -p /run/old.pid /usr/bin/tail old ;;
esac
END
systemctl daemon-reload
# A mask is a link in the place of the unit.
mv /etc/systemd/system/shut.service /lib/systemd/system/
systemctl --quiet mask shut 2>/dev/null
systemctl start --no-block loop turns never late gone
systemctl start well old idle.socket broken.socket backup.timer
systemctl start 'app\x2dlog' wall spare.timer
systemctl start broken || true
exec "$1" -XX:TieredStopAtLevel=1 -cp "$(IFS=: && echo "${*:2}")" io.echofield.swarmkit.tools.it.healing.UnitStates
