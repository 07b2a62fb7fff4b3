# Sourced by tools/check: the part that Maven runs alone.
# shellcheck shell=bash

MAVEN_LOG=target/check.log
ERROR_LINES_MAX=60
# For Maven's own JVM, which compiles all modules: a heap that need not grow first, and huge pages where Linux has them.
BUILD_JVM='-XX:InitialRAMPercentage=6 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages'

# verify PART [PROPERTY...]: PART is "fast" or empty.
verify() {
  local goals=(verify) budget=main status=0 reports counts
  if [[ $1 == fast ]]; then goals=(spotless:check package) budget=; fi
  if [[ ${ECHOFIELD_WORDS:-} == codes ]]; then goals+=('-Dtests.excluded=system,long,words'); fi
  lock_checkout
  SECONDS=0 # The budget is not for installing, or for waiting for another run.
  shopt -s nullglob
  rm -rf {.,agent,tools}/*/target/{surefire,failsafe}-reports
  mkdir -p target
  say "building and testing; Maven's output goes to $MAVEN_LOG"
  # Modules that do not depend on each other run side by side: their tests often wait.
  MAVEN_OPTS="$BUILD_JVM ${MAVEN_OPTS:-}" mvn -B -ntp -T 4 "${goals[@]}" "${@:2}" </dev/null 2>&1 9<&- |
    tee "$MAVEN_LOG" | show_progress || status=1
  if ((status)); then
    show_errors
    say "Maven stopped, so later modules were not tested; see $MAVEN_LOG"
  fi

  reports=({.,agent,tools}/*/target/{surefire,failsafe}-reports/TEST-*.xml)
  class_seconds "${reports[@]}" >"$SECONDS_FILE"
  counts=$(summarize "${reports[@]}") || status=1
  report_cost check "$budget" "$SECONDS_FILE"
  if [[ $1 == fast ]]; then say 'left out: the main stories with real agents, which tools/check runs'; fi
  say 'left out: --lint, --system and --long; see tools/check --help'
  echo "$counts"
  return "$status"
}

# Reads Maven's output, and prints a line when a module begins.
show_progress() {
  local line begun=0
  while IFS= read -r line; do
    if [[ $line =~ ^\[INFO\]\ Building\ EchoField\ (.*[^ ])\ [0-9][^\ ]*\ +\[[0-9]+/([0-9]+)\]$ ]]; then
      printf 'check: %2d:%02d %2d/%d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) $((++begun)) "${BASH_REMATCH[2]}" "${BASH_REMATCH[1]}"
    fi
  done
}

# Prints Maven's errors with their further lines, but without stack traces and its general advice. If there are none,
# Maven itself did not work, and the end of its output says why.
show_errors() {
  awk -v max="$ERROR_LINES_MAX" '
    /^\[(INFO|WARNING)\]/ { is_error = 0 }
    /^\[ERROR\]/ { is_error = 1 }
    /\[Help 1\]$/ { if (!/^\[ERROR\] -> /) { print; shown++ } exit }
    is_error && !/^(\[ERROR\])? *(\t|$)/ && !seen[$0]++ && ++shown <= max { print substr($0, 1, 400) }
    END { exit !shown }' "$MAVEN_LOG" || tail -n 20 "$MAVEN_LOG"
}

# A function of awk that reads an attribute in a line of a report.
# shellcheck disable=SC2016
REPORT_ATTRIBUTE='
  function attribute(name) {
    return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : ""
  }'

# Prints "SECONDS CLASS" for each of Maven's reports.
class_seconds() {
  awk "$REPORT_ATTRIBUTE"'
    /^<testsuite / { class = attribute("name"); sub(/.*\./, "", class); print attribute("time"), class }' "$@" </dev/null
}

# Counts the tests in Maven's reports; fails unless some passed and none failed or was skipped.
summarize() {
  awk "$REPORT_ATTRIBUTE"'
    /^  <testcase / { tests++; class = attribute("classname"); sub(/.*\./, "", class); test = class ": " attribute("name") }
    /^    <(failure|error)[ >\/]/ { failed++; print "check: failed: " test }
    /^    <skipped[ >\/]/ { skipped++; print "check: skipped: " test }
    END {
      printf "%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped
      exit !tests || failed || skipped
    }' "$@" </dev/null
}
