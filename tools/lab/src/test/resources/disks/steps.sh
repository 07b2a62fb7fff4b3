#!/usr/bin/env bash
# Disks of /etc/fstab that are mounted late, or unmounted while an agent uses them. Run as root, with the folders of the
# program and for files of its own, by
#
#   unshare --mount --pid --fork --kill-child --mount-proc bash steps.sh PROGRAM FOLDER
set -euo pipefail
program=$1
folder=$2
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/../package/steps.sh"
cd "$folder"
export HOME=$folder XDG_RUNTIME_DIR=$folder

# What the agents say if a step fails. Each run has a log of its own: the shell empties a reused one only after the next
# line may have found an old text in it.
tell() {
  [[ $? == 0 ]] || tail -n 40 ./*.log
}
trap tell EXIT

echofield() { "$program/bin/echofield" "$@"; }
has_ended() { ! kill -0 "$1"; }
link_is() { [[ $(echofield link list -n "$1" -o json) == *"\"state\":\"$2\""* ]]; }
# Everything below a mount point, with its times, whether or not something is mounted there.
below() { find "$folder/view/$1" -printf '%p %T@ %s\n' | sort; }
is_as_before() {
  [[ $(below "$1") == "$(<"$1.before")" ]] || fail "files were written below $1: $(below "$1" | diff "$1.before" -)"
}

step 'plan two disks, with old files below their mount points'
mkdir -p view share/drop/swarm/a/out stick/swarm/b/out medium disk real
echofield agent once -n b --data-dir "$folder/real/node" >b.log 2>&1
cp -r real/node disk
rm disk/node/continuity
{
  printf 'share %s tmpfs noauto 0 0\n' "$folder/share"
  printf '%s %s none bind,nofail 0 0\n' "$folder/real" "$folder/disk"
} >fstab
mount --bind fstab /etc/fstab
mount --bind "$folder" view
ln -s share/drop short
for disk in share disk stick; do below "$disk" >"$disk.before"; done

step 'a link waits for its disk'
echofield agent run -n a --data-dir "$folder/a" --sync-path "$folder/short" --sync-interval 1s >a.log 2>&1 &
await link_is a down
[[ $(echofield link list -n a) == *"$folder/share is not mounted"*"sudo mount $folder/share"* ]] ||
  fail "no reason: $(echofield link list -n a)"
is_as_before share

step 'it works after the mount'
mount "$folder/share"
mkdir -p share/drop
await link_is a up
[[ -d share/drop/swarm/a ]] || fail 'the link writes elsewhere'

step 'it writes nothing after the unmount'
await umount "$folder/share"
await link_is a down
echofield task add notify -n a --param text=hello >task.log
sleep 3
is_as_before share

step 'and works again'
mount "$folder/share"
mkdir -p share/drop
await link_is a up

step 'commands name the missing disk of a data folder'
for command in 'status' 'task list' 'ledger verify'; do
  exit=0
  # shellcheck disable=SC2086
  echofield $command --data-dir "$folder/disk/node" >command.log 2>&1 || exit=$?
  [[ $exit == 73 && $(<command.log) == *"$folder/disk is not mounted"*"sudo mount $folder/disk"* ]] ||
    fail "$command ended with $exit: $(<command.log)"
done
is_as_before disk

step 'an agent that waits for its disk can be ended'
"$program/bin/echofield" agent run -n b --data-dir "$folder/disk/node" >ended.log 2>&1 &
agent=$!
await grep -q "state=waiting.*$folder/disk is not mounted" ended.log
kill "$agent"
await has_ended "$agent"
wait "$agent" || fail "it ended with $?"
is_as_before disk

step 'it does not continue under a name that is not that of its folder'
exit=0
echofield agent run --data-dir "$folder/disk/node" >refused.log 2>&1 &
await grep -q 'state=waiting' refused.log
mount "$folder/disk"
wait $! || exit=$?
[[ $exit == 69 && $(<refused.log) == *'restart the node'* ]] || fail "it ended with $exit"
umount "$folder/disk"

step 'it begins when its disk is mounted'
mount --bind medium stick
echofield agent run -n b --data-dir "$folder/disk/node" --sync-path "$folder/stick" --sync-interval 1s >late.log 2>&1 &
await grep -q 'state=waiting' late.log
mount "$folder/disk"
await link_is b up
is_as_before disk
[[ -e real/node/running.json ]] || fail 'its data is elsewhere'

step 'a stick that was mounted by hand is missed after its use'
await umount "$folder/stick"
await link_is b down
sleep 3
is_as_before stick
mount --bind medium stick
await link_is b up
step 'all done'
