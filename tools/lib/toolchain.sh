# Sourced by tools/check and tools/echofield, which set root and define say and fail. Finds Maven, and finds or installs a JDK.
# shellcheck shell=bash disable=SC2154

# shellcheck source=tools/lib/prerequisites.sh
source "$root/tools/lib/prerequisites.sh"

JAVA_MIN=25
GET_MAVEN='put Maven 3.10 or later first on the PATH; it is at https://maven.apache.org/download.cgi'
BUILD_ELSEWHERE='Run tools/package on a 64-bit Linux machine; its packages fit all CPUs (docs/install.md)'

# Sets JAVA_HOME to a JDK that can build, or stops with exit code 69 and the next step.
require_build_tools() {
  require_system
  if [[ -n ${JAVA_HOME:-} ]]; then
    [[ -x $JAVA_HOME/bin/javac ]] || fail "JAVA_HOME has no bin/javac: $JAVA_HOME. Name a JDK, or unset it" 69
    is_jdk "$JAVA_HOME" || fail "JAVA_HOME is older than Java $JAVA_MIN: $JAVA_HOME. Name a newer JDK, or unset it" 69
  elif ! find_jdk; then
    if type -P apt-get >/dev/null; then mapfile -t -O "${#missing_packages[@]}" missing_packages < <(jdk_package); fi
  fi
  install_missing
  [[ -n ${JAVA_HOME:-} ]] || find_jdk || fail "install a JDK $JAVA_MIN or later, such as Eclipse Temurin, and set JAVA_HOME" 69
  require_maven
  remember_jdk 2>/dev/null || true
}

# If the Java on the PATH is too old, leaves a link by which tools/echofield finds this one without a search.
remember_jdk() {
  if [[ $(java -version 2>&1) =~ version\ \"([0-9]+) ]] && ((BASH_REMATCH[1] >= JAVA_MIN)); then
    rm -f "$root/tools/target/jdk"
  else
    mkdir -p "$root/tools/target" && ln -sfn "$JAVA_HOME" "$root/tools/target/jdk"
  fi
}

require_system() {
  [[ $(uname -s) == Linux ]] || fail 'this needs Linux; use a virtual machine, a container or WSL 2' 69
  # Before 4.4, "set -u" takes an empty array for an error.
  ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) ||
    fail "this needs bash 4.4 or later, not $BASH_VERSION; put a newer one first on the PATH" 69
  require_protoc_for "$(uname -m)"
}

# The CPUs of proto/pom.xml, by the kernel's names and by Java's.
require_protoc_for() {
  case $1 in
    x86_64 | amd64 | aarch64 | i[3-6]86 | ppc64le | s390x) ;;
    *) fail "cannot build here: there is no protoc for this CPU ($1). $BUILD_ELSEWHERE" 69 ;;
  esac
}

is_jdk() {
  [[ -x $1/bin/javac && $("$1/bin/javac" -version 2>&1) =~ javac\ ([0-9]+) ]] && ((BASH_REMATCH[1] >= JAVA_MIN))
}

# Prefers the JDK on the PATH. Maven would take the "java" there, which may be an older one or have no compiler.
find_jdk() {
  local home
  # Version managers put scripts on the PATH, so only the program knows its home.
  home=$(javac -J-XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p') || true
  for home in ${home:+"$home"} /usr/lib/jvm/*; do
    if is_jdk "$home"; then
      export JAVA_HOME=$home
      return
    fi
  done
  return 1
}

# Prints the package of the oldest JDK that apt offers and that is new enough, or nothing.
jdk_package() {
  local version
  version=$(offered_jdk)
  if [[ -z $version ]] && as_root apt-get update -qq >&2; then version=$(offered_jdk); fi
  [[ -z $version ]] || echo "openjdk-$version-jdk-headless"
}

offered_jdk() {
  apt-cache search --names-only '^openjdk-[0-9]+-jdk-headless$' 2>/dev/null |
    awk -F - -v min="$JAVA_MIN" '$2 >= min && (!oldest || $2 < oldest) { oldest = $2 } END { print oldest }'
}

require_maven() {
  local said
  # The Maven of Debian and Ubuntu is too old.
  type -P mvn >/dev/null || fail "Maven is missing; $GET_MAVEN" 69
  said=$(mvn -B --version 2>&1 </dev/null) ||
    fail "Maven does not start with the JDK in $JAVA_HOME; install a newer Maven. It says: $said" 69
  if [[ $said =~ Apache\ Maven\ ([0-9]+)\.([0-9]+)\.[0-9]+ ]] && ((BASH_REMATCH[1] * 100 + BASH_REMATCH[2] < 310)); then
    fail "${BASH_REMATCH[0]} is too old; $GET_MAVEN" 69
  fi
  # Raspberry Pi OS runs 32-bit programs on a 64-bit kernel.
  if [[ $said =~ arch:\ \"([^\"]+) ]]; then require_protoc_for "${BASH_REMATCH[1]}"; fi
}

# Allows one build at a time in a checkout, until descriptor 9 is closed. No build removes the locked file.
lock_checkout() {
  exec 9<"$root/pom.xml"
  if type -P flock >/dev/null && ! flock -n 9; then
    say 'another build or check is running in this checkout; waiting for it'
    flock 9
  fi
}
