# Makes good and broken upgrades from the packages in $packages. Sourced after steps.sh.
# shellcheck shell=bash disable=SC2154
inbox=/var/lib/echofield/upgrades

accept_upgrades() {
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out /tmp/key
  echofield config accept "upgrades=$(openssl pkey -in /tmp/key -pubout -outform DER | base64 -w 0)" >/dev/null
}

# offer VERSION COMMAND: signs both packages with this version, after the command has changed the folders with their names.
offer() {
  local name
  rm -rf /tmp/next
  mkdir /tmp/next
  for name in echofield echofield-broker; do
    dpkg-deb -R "$packages/${name}"_*.deb "/tmp/next/$name"
    sed -i "s/^Version: .*/Version: $1/; s/(= .*)/(= $1)/" "/tmp/next/$name/DEBIAN/control"
  done
  # The jars stay the same, so the class archive still fits. Making it takes 20 s.
  sed -i '/^ *make_class_archive$/s/make.*/:/' /tmp/next/echofield/DEBIAN/postinst
  (cd /tmp/next && eval "$2")
  for name in echofield echofield-broker; do
    dpkg-deb --root-owner-group -Znone -b "/tmp/next/$name" "/tmp/next/$name.deb" >/dev/null
    send "$name" "/tmp/next/$name.deb"
  done
}

# send PACKAGE FILE: signs the file, and puts it into the inbox.
send() {
  rm -f "$inbox/$1.signed"
  { openssl dgst -sha256 -sign /tmp/key "$2" | base64 -w 0 && echo && cat "$2"; } >"$inbox/$1.signed"
}

# launcher LINE: for a command of "offer". The agent runs this line before it starts.
launcher() { sed -i "1a if [[ \$* == 'agent run'* ]]; then $1; fi" echofield/usr/lib/echofield/bin/echofield; }

# is_settled VERSION: it is installed completely and runs, and the upgrade has left nothing behind.
is_settled() {
  await test ! -e /var/lib/echofield-upgrade/work
  [[ $(dpkg-query --show --showformat '${db:Status-Abbrev}${Version},' echofield echofield-broker) == "ii $1,ii $1," ]] ||
    fail "not $1: $(dpkg -l 'echofield*')"
  [[ -z $(dpkg --audit echofield echofield-broker) && -z $(ls /var/lib/dpkg/updates) ]] || fail "$(dpkg --audit)"
  [[ -z $(find /etc/systemd/system -name 'echofield-upgrade*') ]] || fail 'the guard is still installed'
  [[ -z $(find /usr/lib/echofield -name '*.dpkg-*') ]] || fail "left behind: $(find /usr/lib/echofield -name '*.dpkg-*')"
  systemctl is-active --quiet echofield || fail 'the agent does not run'
}
