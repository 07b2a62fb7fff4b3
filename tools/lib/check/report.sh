# Sourced by tools/check and .ci/run: what a run cost. It is a report, and never fails the run.
# shellcheck shell=bash

# The budgets in minutes, for a slow machine: 2 cores at 2 GHz. tools/TESTING.md explains them.
declare -A BUDGET_MINUTES=([main]=6 [gate]=15 [shard]=10 [ci]=35)

# report_cost PREFIX BUDGET [FILE...]: prints the ten most expensive test classes of the files, whose lines are
# "SECONDS CLASS", and the time that bash has counted. BUDGET is a key of BUDGET_MINUTES, or empty.
report_cost() {
  local prefix=$1 budget=${2:+${BUDGET_MINUTES[$2]}} classes took
  classes=$(sort -rn "${@:3}" </dev/null 2>/dev/null | awk 'NR <= 10 { printf "%7.0f s  %s\n", $1, $2 }') || true
  if [[ $classes == *$'\n'* ]]; then printf '%s: the most expensive test classes:\n%s\n' "$prefix" "$classes"; fi
  took="took $((SECONDS / 60)) min $((SECONDS % 60)) s"
  if [[ -z $budget ]]; then
    echo "$prefix: $took"
  elif ((SECONDS <= budget * 60)); then
    echo "$prefix: $took, within the budget of $budget min"
  else
    echo "$prefix: $took, OVER the budget of $budget min; see tools/TESTING.md"
  fi
}
