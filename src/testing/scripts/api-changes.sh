#!/usr/bin/env bash
# api-changes.sh: compares the API with that of the last release, the newest tag v*. Writes a report on each published jar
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
modules=()
for module in membership-core membership-spring-boot-starter src/modules/*; do
  if [ -d "$release/$module/src/main" ]; then
    modules+=("$module")
  fi
done
list=$(IFS=, && echo "${modules[*]}")
(cd "$release" && ./mvnw -q package -DskipTests -am -pl "$list")
mkdir "$release/jars"
for module in "${modules[@]}"; do
  cp "$release/$module"/target/*.jar "$release/jars"
done
./mvnw verify -DskipTests -am -pl "$list" -Dapi.jars="$release/jars" -Dapi.version="${tag#v}"
