#!/bin/bash
# Commands that the agent answers, beside the same commands in Java. Runs as root, in namespaces of its own.
set -euo pipefail
# shellcheck source=tools/lab/src/test/resources/package/steps.sh
source "${0%/*}/../package/steps.sh"

step 'start a service as another user'
ip link set lo up
mount -t tmpfs -o mode=755 none /run
umask 022
mkdir -p /run/{program,stub/bin}
mount --bind "$1" /run/program
install -d -o 64001 -g 64001 -m 0750 /run/echofield
install -d -o 64001 -g 64001 -m 0700 /run/state
printf '#!/bin/sh\necho Java\n' >/run/stub/bin/java
chmod +x /run/stub/bin/java
unset ECHOFIELD_RUN ECHOFIELD_JAVA_OPTS JAVA_TOOL_OPTIONS XDG_RUNTIME_DIR NO_COLOR TZ
export ECHOFIELD_CLASS_ARCHIVE=use PATH=$1/bin:$PATH
cd /run
HOME=/run/state ECHOFIELD_JAVA_OPTS='-Dechofield.fixed-load=0 -Xlog:class+load:/run/state/classes' \
  setpriv --reuid 64001 --regid 64001 --clear-groups program/bin/echofield agent run -n van --data-dir state/node >&2 &
agent=$!
await compgen -G '/run/echofield/*.json'
echofield task add notify --param 'text=Grüße aus dem Pumpenhaus am oberen Ende des Tals' --wait >&2
if grep -E 'picocli|QuickCommand |QuickRequest|CommandLineRun' state/classes; then fail 'the agent loads commands early'; fi

# Prints the output and the exit code of a shell command.
result() { bash -c "$1" </dev/null 2>&1 || echo "exit $?"; }
without_java() { JAVA_HOME=/run/stub result "$1"; }
# Ages change between two runs, and with them the width of their column.
without_ages() { sed -E 's/ *[0-9]+ s\b */ AGE /g; s/AGE +/AGE /; s/(_s":|oldest=)[0-9]+/\1/g'; }
is_same() {
  without_java "$1" | without_ages >quick
  ECHOFIELD_QUICK_COMMANDS=off result "$1" | without_ages | diff quick - >difference
}
# Tries again, because readings change, and a busy agent may answer too late.
same() {
  for _ in {1..10}; do
    if is_same "$1"; then return; fi
  done
  fail "$1: $(cat difference)"
}
needs_java() { [[ $(without_java "$1") == Java ]] || fail "did not start Java: $1"; }

step 'both ways print the same'
same 'echofield status --need-link'
grep -qx 'exit 2' quick
same 'echofield status -n van -o json'
same 'echofield check health -w 101: -c 0: -t10'
grep -qx 'exit 1' quick
same 'echofield check tasks'
same 'echofield node list --readings'
same 'echofield --data-dir state/node task list --search Grüße -o jsonl'
grep -q Grüße quick

step 'also on a narrow terminal, with and without colours'
same "script -qec 'stty cols 60; echofield task list' /dev/null"
grep -q $'\e' quick
same "NO_COLOR=1 script -qec 'echofield node list' /dev/null"

step 'a full disk is an error, but a closed pipe is not'
same 'echofield task list >/dev/full'
grep -qx 'exit 1' quick
same 'set -o pipefail; echofield task list | true'
[[ ! -s quick ]] || fail "a closed pipe: $(cat quick)"

step 'also for an operator'
same 'HOME=/nonexistent setpriv --reuid 64002 --regid 64002 --groups 64001 program/bin/echofield status'

step 'doubts start Java'
needs_java 'HOME=/nonexistent setpriv --reuid 64002 --regid 64002 --clear-groups program/bin/echofield status'
needs_java 'TZ=Asia/Tokyo echofield status'
needs_java 'ECHOFIELD_JAVA_OPTS=-Duser.timezone=Asia/Tokyo echofield status'
needs_java 'ECHOFIELD_QUICK_COMMANDS=off echofield status'
needs_java 'echofield task list --status mistyped'
echo 'the next release' >build
mount --bind build program/lib/BUILD
needs_java 'program/bin/echofield status'
kill -STOP $agent
needs_java 'echofield status'
kill -KILL $agent
needs_java 'echofield status'
step 'all done'
