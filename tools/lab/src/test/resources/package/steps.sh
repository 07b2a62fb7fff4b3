# Sourced by the scripts beside it.
# shellcheck shell=bash
step() { echo "step: $*"; }
fail() {
  echo "failed: $*" >&2
  exit 1
}
trap 'echo "failed: line $LINENO ended with $?: $BASH_COMMAND" >&2' ERR
# Each question starts Java, which takes the machine's time from what is awaited.
# Gives up after 60 s in which nothing else here had work to do, as Waits does in Java, or after 900 tries.
await() {
  local idle=0 tries=0
  until ("$@") >/dev/null 2>&1; do
    ((idle < 60 && ++tries < 900)) || fail "waited in vain for: $*"
    sleep 1
    is_busy || idle=$((idle + 1))
  done
}
is_busy() {
  local thread stat
  for thread in /proc/[0-9]*/task/*/stat; do
    if read -r stat 2>/dev/null <"$thread" && [[ $stat != "$BASHPID "* && ${stat##*) } == [RD]* ]]; then return 0; fi
  done
  return 1
}
# Makes a switch with machines, each a network namespace with the address 10.77.0.NUMBER.
connect() {
  local machine number=0
  ip link add hall type bridge mcast_snooping 0
  ip link set hall up
  for machine in "$@"; do
    number=$((number + 1))
    ip netns add "$machine"
    ip link add "port-$number" type veth peer name eth0 netns "$machine"
    ip link set "port-$number" master hall up
    ip -n "$machine" addr add "10.77.0.$number/24" dev eth0
    ip -n "$machine" link set eth0 up
    ip -n "$machine" link set lo up
  done
}
