#!/usr/bin/env bash
# api-changes.sh: compares the stable API with that of the last release, the newest tag v*. Writes a report on each jar
# to its target/japicmp, and fails if Semantic Versioning does not allow a change under the present version.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

if ! tag=$(git describe --tags --abbrev=0 --match 'v[0-9]*' 2> /dev/null); then
  echo "There is no release yet: no tag v* to compare with."
  exit 0
fi
release=$(mktemp -d)
trap 'rm -rf "$release"' EXIT
git archive "$tag" | tar -x -C "$release"
modules=(membership-core membership-spring-boot-starter src/modules/starter-test)
list=$(IFS=, && echo "${modules[*]}")
(cd "$release" && ./mvnw -q package -DskipTests -am -pl "$list")
mkdir "$release/jars"
for module in "${modules[@]}"; do
  cp "$release/$module"/target/*.jar "$release/jars"
done
# Incompatible changes require a new major version or, before 1.0, a new minor version.
series() { grep -oE '^(0\.)?[0-9]+' <<< "$1"; }
version=$(grep -m 1 '<version>' pom.xml | sed 's/.*<version>//')
strict=true
[ "$(series "$version")" = "$(series "${tag#v}")" ] || strict=false
./mvnw package japicmp:cmp -Dapi.strict="$strict" -DskipTests -am -pl "$list" -Dapi.jars="$release/jars" -Dapi.version="${tag#v}"
