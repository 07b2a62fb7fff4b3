#!/usr/bin/env bash
# What the packages refuse to replace, with real dpkg and apt. Tiny packages have the real preinst, and the installed command is
# that of release 0.4.0. Runs as root of a machine with systemd.
#
#   refusals.sh SCRIPTS RELEASE
set -euo pipefail
scripts=$1 release=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/steps.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/offers.sh"
config=/etc/echofield/service.yaml
drop_in=/etc/systemd/system/echofield.service.d/own.conf
previous=0.4.0+20261231000000.aaaaaaaaaaaa
new=0.5.0~20270101000000.bbbbbbbbbbbb
mark=$'\xef\xbb\xbf'
# 0.4.0 starts with this error.
tolerated="notices: {to: 'http://127.0.0.1/\$MY_HOOK'}"

# packages VERSION [PREINST]: makes the agent's package and an add-on in /tmp/VERSION.
packages() {
  local name tree
  for name in echofield echofield-broker; do
    tree=/tmp/$1/$name
    mkdir -p "$tree/DEBIAN"
    printf '%s\n' "Package: $name" "Version: $1" 'Architecture: all' 'Maintainer: none' 'Description: tiny' >"$tree/DEBIAN/control"
    [[ $name == echofield ]] || echo "Depends: echofield (= $1)" >>"$tree/DEBIAN/control"
    install /dev/null "$tree/DEBIAN/postrm" # or "remove" would purge
    [[ -z ${2:-} ]] || install "$2" "$tree/DEBIAN/preinst"
    dpkg-deb -Znone -b "$tree" >/dev/null
  done
}

# begin_with VERSION [LINE...]: installs that version, and writes the configuration.
begin_with() {
  rm -rf /var/lib/dpkg/*
  mkdir /var/lib/dpkg/{info,updates}
  dpkg -i "/tmp/$1"/*.deb >/dev/null
  printf '%s\n' "${@:2}" >$config
}
by_dpkg() { dpkg -i /tmp/$new/*.deb; }
by_dpkg_agent_first() { dpkg -i /tmp/$new/{echofield,echofield-broker}.deb; }
by_apt() { apt-get install -y /tmp/$new/*.deb; }
by_order() {
  send echofield /tmp/$new/echofield.deb
  send echofield-broker /tmp/$new/echofield-broker.deb
  bash "$scripts/upgrade" "$key" || { cat /var/lib/echofield-upgrade/result && false; }
}
versions() { dpkg-query --show --showformat '${db:Status-Abbrev}${Version},' 'echofield*'; }

# refuses COMMAND TEXT...
refuses() {
  local before said text
  before=$(versions)
  ! said=$("$1" 2>&1) || fail "installed: $said"
  for text in "${@:2}"; do [[ $said == *"$text"* ]] || fail "no \"$text\" in: $said"; done
  [[ $(versions) == "$before" ]] || fail "$(versions)"
}
installs() {
  local said
  said=$("$1" 2>&1) || fail "$said"
  [[ $(versions) == "ii $new,ii $new," ]] || fail "$(versions)"
}

step 'make the machine'
getent passwd echofield >/dev/null || useradd --system --user-group echofield
groupadd of-unit
install -d -o echofield /var/lib/echofield "$inbox"
mkdir -p /etc/echofield /usr/lib/echofield /usr/share/echofield "${drop_in%/*}"
mount --bind "$release" /usr/lib/echofield
cp "$scripts/upgrade-common.sh" /usr/share/echofield/
cp "$scripts/echofield.service" /etc/systemd/system/
ln -sf ../lib/echofield/bin/echofield /usr/bin/echofield
systemctl daemon-reload
mount -t tmpfs -o mode=755 dpkg /var/lib/dpkg
mount -t tmpfs -o mode=755 apt /var/lib/apt/lists
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out /tmp/key
key=$(openssl pkey -in /tmp/key -pubout -outform DER | base64 -w 0)
too_old=(0.1.0 0.1.0~20261221000000.cccccccccccc 0.3.0+20261225000000.dddddddddddd)
for version in "${too_old[@]}" $previous 0.6.0; do packages "$version"; done
packages $new "$scripts/preinst"

step 'a release below 0.4.0 stays'
for version in "${too_old[@]}"; do
  begin_with "$version"
  refuses by_dpkg "${version:0:5} is too old" 'upgrade to 0.4.0 first'
done
refuses by_apt 'upgrade to 0.4.0 first'
refuses by_order "$version" 'upgrade to 0.4.0 first'

step 'it gets no newer add-on'
dpkg --purge echofield-broker >/dev/null
! dpkg -i /tmp/$new/echofield-broker.deb >/dev/null 2>&1 || fail 'the add-on is installed'
[[ $(versions) != *"$new"* ]] || fail "$(versions)"

step 'once it is removed, it is no obstacle'
begin_with "$version"
dpkg --remove echofield echofield-broker >/dev/null
[[ $(versions) == "rc $version,rc $version," ]] || fail "$(versions)"
installs by_dpkg

step 'errors that 0.4.0 tolerates and keys that it accepts are listed'
begin_with $previous "{$tolerated," '  "max_sync_age_seconds": 600, health_interval_seconds: 5,' '  sync_interval_seconds: 5}'
refuses by_apt "$config:1:16: " "$config:2:3: unknown key \`max_sync_age_seconds\`; use sync.max_age" \
  'use health.interval' 'use sync.interval' 'then install again'

step 'so are encodings that only 0.4.0 reads'
begin_with $previous "$mark# first" "${mark}node_id: van"
refuses by_dpkg_agent_first "stays:"$'\n'"$config:2:1: a byte order mark"
iconv -t UTF-16LE <<<'node_id: van' >$config
refuses by_dpkg_agent_first 'save it as UTF-8'

step 'the errors do not block a guard or the way back'
ECHOFIELD_GUARDED=yes installs by_dpkg
begin_with 0.6.0 "$tolerated"
installs by_dpkg

step 'a file that the service would start with is accepted'
install -g of-unit -m 640 /dev/null $config
printf '%s\n' '[Service]' SupplementaryGroups=of-unit >$drop_in
systemctl daemon-reload
begin_with $previous "$mark# sync_interval_seconds: 5" 'labels:' '  health_interval_seconds: max_sync_age_seconds' \
  'schedules: [{do: reboot, every: 24h}]'
installs by_dpkg_agent_first

step 'one that it cannot read is not'
rm $drop_in
systemctl daemon-reload
begin_with $previous
refuses by_dpkg_agent_first "$config: cannot be read"
chmod 644 $config

step 'the check has the variables of the service'
echo "ECHOFIELD_DATA='/srv/\$MY_DISK'" >/etc/default/echofield
refuses by_dpkg_agent_first ECHOFIELD_DATA

step 'a command that fails decides nothing'
echo 'ECHOFIELD_JAVA_OPTS=-XX:+NoSuchOption' >/etc/default/echofield
begin_with $previous "$tolerated"
installs by_dpkg
rm /etc/default/echofield

step 'a file that the service does not read decides nothing'
printf '%s\n' '[Service]' ExecStart= 'ExecStart=/usr/bin/echofield agent run -c /etc/echofield/other.yaml' >$drop_in
systemctl daemon-reload
begin_with $previous "$tolerated"
installs by_dpkg
rm $drop_in
systemctl daemon-reload

step 'no file is needed'
begin_with $previous
rm $config
installs by_dpkg
step 'all done'
