#!/usr/bin/env bash
# release-notes.sh TAG: prints the changelog's entry of a release. Exits with 65 unless this checkout is exactly that release.
# The tag need not exist yet, so a release can be tried before it is tagged.
set -euo pipefail
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
tag=$1

refuse() {
  printf 'package: %s\n' "$1" >&2
  exit 65
}

version=$(sed -n 's,.*<revision>\(.*\)</revision>.*,\1,p' "$root/pom.xml")
[[ $version != *-SNAPSHOT ]] || refuse "$version is not a release; remove -SNAPSHOT from revision in pom.xml"
[[ $tag == "v$version" ]] || refuse "the tag $tag differs from the version in pom.xml; use v$version"
[[ $(grep -m 1 '^## ' "$root/CHANGELOG.md") == "## $version ("[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]")" ]] ||
  refuse "begin CHANGELOG.md with the heading \"## $version ($(date -u +%F))\""

# Packages are named after the commit, and dated by its history.
[[ -e $root/.git ]] || refuse 'a release needs a Git checkout'
[[ $(git -C "$root" rev-parse --is-shallow-repository) == false ]] || refuse 'a release needs the whole history; type: git fetch --unshallow'
[[ -z $(git -C "$root" status --porcelain) ]] || refuse 'the checkout has changes that are not committed; see git status'
if tagged=$(git -C "$root" rev-parse --quiet --verify "refs/tags/$tag^{commit}"); then
  [[ $tagged == "$(git -C "$root" rev-parse HEAD)" ]] || refuse "$tag is another commit; type: git checkout $tag"
fi

# GitHub shows each line break of a release's notes, so wrapped lines are joined. In a workflow, links lead to the tag's pages.
pages=${GITHUB_REPOSITORY:+${GITHUB_SERVER_URL:-}/$GITHUB_REPOSITORY/blob/$tag/}
awk '
  /^## / { if (entries++) exit; next }
  !entries { next }
  /^```/ { is_code = !is_code }
  !is_code && line != "" && $0 != "" && !/^(```|#|- |[0-9]+\. |\|)/ { sub(/^ +/, ""); line = line " " $0; next }
  { if (has_begun) print line; line = $0; has_begun = has_begun || line != "" }
  END { if (line != "") print line }' "$root/CHANGELOG.md" | sed -E "s,\]\(([^):]+)\),]($pages\1),g"
