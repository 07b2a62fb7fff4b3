#!/usr/bin/env bash
# release.sh COMMIT [packages]: builds an earlier release from the history, once, and prints the folder of its distribution or packages.
# The word "previous" stands for the commit of the last release.
set -euo pipefail
[[ $1 != previous ]] || set -- 27a97768 "${@:2}"
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
built=$root/target/releases/$1${2:+-packages}

mkdir -p "${built%/*}"
exec 8>"$built.lock"
flock 8
if [[ ! -d $built ]]; then
  if ! git -C "$root" cat-file -e "$1^{commit}" 2>/dev/null; then
    echo "check: this test builds commit $1, which is not in this checkout's history; type: git fetch --unshallow" >&2
    exit 69
  fi
  # Outside the checkout, where tests that read all sources would find these too.
  sources=$(mktemp -d)
  trap 'rm -rf "$sources" "$built.new"' EXIT
  export ECHOFIELD_CLASS_ARCHIVE=off
  if (($# > 1)); then
    # The version of a package has its commit and that commit's time.
    git clone --quiet --shared --no-checkout "$root" "$sources"
    git -C "$sources" checkout --quiet --detach "$1"
    "$sources/tools/package" "$built.new" >&2 8>&-
  else
    git -C "$root" archive "$1" | tar -C "$sources" -xmf -
    "$sources/tools/echofield" version >&2 8>&-
    cp -RT "$sources/tools/target/dist" "$built.new"
  fi
  mv "$built.new" "$built"
  # A class archive halves each of the many starts, and fits only this place.
  [[ ! -x $built/bin/echofield ]] || ECHOFIELD_CLASS_ARCHIVE=now "$built/bin/echofield" 8>&-
fi
echo "$built"
