# Sourced by tools/check: the linters. Their settings are in tools/lib/lint.
# shellcheck shell=bash

LINT_SETTINGS=tools/lib/lint
LINTERS=$PWD/target/linters
# .mvn/jvm.config suits short builds. Error Prone runs long enough for the optimising compiler, and leaves it a core.
LINT_JVM='-XX:TieredStopAtLevel=4 -XX:InitialRAMPercentage=6 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages'

install_linters() {
  need git git
  need shellcheck shellcheck
  require_node
  type -P micromamba >/dev/null || python3 -c 'import ensurepip' 2>/dev/null || missing_packages+=(python3-venv)
  install_missing
}

lint() {
  local compiler failed=()
  install_linters
  lock_checkout
  mkdir -p "$LINTERS"

  say 'compiling with Error Prone and -Werror'
  # It takes minutes, so it runs beside the other linters, and compiles two independent modules at a time.
  MAVEN_OPTS="$LINT_JVM ${MAVEN_OPTS:-}" maven -T 2 -Plint test-compile >"$LINTERS/javac.log" 2>&1 &
  compiler=$!
  say 'checking the format; "mvn spotless:apply" corrects it'
  maven -q spotless:check || failed+=(format)
  lint_with shellcheck 'sh|bash' '(ba)?sh' || failed+=(shellcheck)
  lint_with ruff py 'python3?' || failed+=(ruff)
  lint_with mypy py 'python3?' || failed+=(mypy)
  lint_with eslint '[cm]?js' node || failed+=(ESLint)
  if ! wait "$compiler"; then
    failed+=('javac or Error Prone')
    # Not by "mvn -q", which hides the warnings.
    grep -v '^\[INFO\]' "$LINTERS/javac.log" || true
  fi
  ((${#failed[@]} == 0)) || fail "lint failed: $(printf '%s; ' "${failed[@]}")the findings are above"
  say 'lint passed'
}

maven() { mvn -B -ntp -Dstyle.color=never "$@" </dev/null 9<&-; }

# lint_with LINTER SUFFIXES INTERPRETERS: runs a linter on the scripts of its language that are not exempt.
lint_with() {
  local file first files=()
  while IFS= read -rd '' file; do
    [[ -f $file ]] || continue
    first=
    if [[ ${file##*/} != *.* ]]; then IFS= read -rn 100 first <"$file" || true; fi
    if [[ $file =~ \.($2)$ || $first =~ ^#!.*[/\ ]($3)( |$) ]]; then files+=("$file"); fi
  done < <(git ls-files -z --cached --others --exclude-standard | grep -zvxFf "$LINT_SETTINGS/exempt.txt")
  say "$1: ${#files[@]} new script(s)"
  ((${#files[@]} == 0)) || "run_$1" "${files[@]}"
}

run_shellcheck() { shellcheck --external-sources "$@"; }

run_ruff() {
  python_linters &&
    "$LINTERS/python/bin/ruff" check --quiet --no-cache --config "$LINT_SETTINGS/ruff.toml" "$@" &&
    "$LINTERS/python/bin/ruff" format --quiet --no-cache --config "$LINT_SETTINGS/ruff.toml" --diff "$@"
}

# Sources only. One at a time, because scripts in different folders may have the same name.
run_mypy() {
  local file status=0
  python_linters || return
  for file in "$@"; do
    [[ $file == */src/test/* ]] ||
      "$LINTERS/python/bin/mypy" --strict --follow-imports=silent --no-error-summary --cache-dir "$LINTERS/mypy" "$file" ||
      status=1
  done
  return "$status"
}

run_eslint() {
  local home=$LINTERS/node
  if ! cmp -s {"$LINT_SETTINGS","$home"}/package-lock.json || [[ ! -x $home/node_modules/.bin/eslint ]]; then
    mkdir -p "$home" && cp "$LINT_SETTINGS"/package{,-lock}.json "$home/" &&
      npm ci --prefix "$home" --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null || return
  fi
  cp "$LINT_SETTINGS/eslint.config.mjs" "$home/" &&
    "$home/node_modules/.bin/eslint" --max-warnings 0 --config "$home/eslint.config.mjs" "$@"
}

# Debian 12 has no ruff. Installs the versions in requirements.txt from conda-forge if micromamba is there, else by pip.
python_linters() {
  local home=$LINTERS/python wanted=$LINT_SETTINGS/requirements.txt
  if cmp -s "$wanted" "$home/requirements.txt"; then return; fi
  rm -rf "$home"
  if type -P micromamba >/dev/null; then
    micromamba create --quiet --yes --prefix "$home" --override-channels --channel conda-forge --file "$wanted" || return
  else
    python3 -m venv "$home" && "$home/bin/pip" install --quiet --requirement "$wanted" || return
  fi
  cp "$wanted" "$home/"
}
