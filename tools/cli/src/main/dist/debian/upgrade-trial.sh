# How the guard judges the new version. Times are counted in rounds of a second, so neither the clock nor a suspend matters.
# shellcheck shell=bash disable=SC2154
failures_max=3

stop_service() {
  [[ -z $before ]] || systemctl stop echofield.service || true
  as_node rm -f "$report_file"
}

# Sets $cursor to the place in the journal where this start begins.
start_service() {
  [[ -n $before ]] || return 0
  cursor=$(journalctl --quiet --lines 1 --show-cursor | sed -n '$s/^-- cursor: //p') || true
  systemctl start --no-block echofield.service || true
}

# An ID that changes with each start of the service.
service_run() { [[ -z $before ]] || systemctl show --property InvocationID --value echofield.service || true; }

# Waits until the agent, of whichever version, has been able to report for $STEADY_SECONDS. Returns 1 if it is not.
await_working_agent() {
  local report last='' round steady=0
  [[ -n $before ]] || return 0
  for ((round = 0; round < START_SECONDS + STEADY_SECONDS; round++)); do
    sleep 1
    report=$(read_as_node "$report_file")
    if [[ $(field "$report" writes) != yes ]] || has_lost_contact "$report"; then
      steady=0
    elif [[ $report != "$last" ]] && ((++steady >= STEADY_SECONDS)); then
      return 0
    fi
    last=$report
  done
  return 1
}

has_lost_contact() { [[ $(field "$before" contact) == yes && $(field "$1" contact) != yes ]]; }

# Returns once the new version has worked for long enough. Otherwise sets $reason and returns 1.
# shellcheck disable=SC2034
pass_trial() {
  local service id run='' report last='' defect failures=0 steady=0 unfit=0 total=0
  while sleep 1; do
    require_version "$new"
    service=$(systemctl show --property ActiveState,SubState,InvocationID,Job,ExecMainStatus echofield.service) || true
    id=$(field "$service" InvocationID)
    if [[ -n $id && $id != "$run" ]]; then run=$id steady=0; fi
    if [[ -z $(field "$service" Job) && $(field "$service" SubState) == @(dead|failed|auto-restart) ]]; then
      reason="ended $failures_max times, last with status $(field "$service" ExecMainStatus)"
      ((++failures < failures_max)) || return 1
      stop_service # or the start would wait for RestartSec
      start_service
      unfit=0
      continue
    fi

    report=$(read_as_node "$report_file")
    if [[ -z $report ]]; then
      defect='has not started'
    elif [[ $report == "$last" ]]; then
      defect='has stopped answering'
    else
      defect=$(defect "$report" "$before")
      [[ -z $defect ]] || steady=0
    fi
    last=$report
    [[ -z $report ]] || steady=$((steady + 1)) total=$((total + 1))
    if [[ -z $defect ]]; then unfit=0; else unfit=$((unfit + 1)); fi
    reason="$defect after $START_SECONDS s"
    ((unfit < START_SECONDS)) || return 1

    if has_lost_contact "$report"; then
      reason="has reached no peer in $CONTACT_SECONDS s"
      [[ -n $defect ]] || ((total < CONTACT_SECONDS)) || return 1
    elif [[ -z $defect ]] && ((steady >= STEADY_SECONDS)); then
      return 0
    fi
    reason="has not worked for $STEADY_SECONDS s without a break"
    ((total < CONTACT_SECONDS + STEADY_SECONDS + START_SECONDS)) || return 1
  done
  return 1
}

# Of a stack trace, the causes say most. The ID of the start would not do: journald omits it if the process ends first.
last_log_lines() {
  journalctl --quiet --all --output cat --boot ${cursor:+--cursor "$cursor"} _SYSTEMD_UNIT=echofield.service | tail -n 400 |
    grep -vE '^\s*(at [[:alnum:]_.$/<>@-]+\(|\.\.\. [0-9]+ )' || true
}
