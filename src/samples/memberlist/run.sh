#!/usr/bin/env bash
# Builds the sample and runs three members of one cluster on this machine, each in a separate process, until Ctrl-C.
#
#   bash src/samples/memberlist/run.sh
#
# GOSSIP_PORT is the first member's port (7960); the others use the next ports. With arguments, runs one member with them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

gossip_port=${GOSSIP_PORT:-7960}
jar=src/samples/memberlist/target/memberlist.jar
pids=()

java=java
if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then java=$JAVA_HOME/bin/java; fi
command -v "$java" > /dev/null || { echo "No java found. A JDK 25 or newer is needed: set JAVA_HOME or the PATH." >&2; exit 1; }

echo "Building (the first time takes about a minute)"
# The wrapper downloads its Maven version; without access to it, use an installed Maven.
maven=./mvnw
if ! "$maven" --version > /dev/null 2>&1; then
  command -v mvn > /dev/null || "$maven" --version
  maven=mvn
fi
# The breadth-first collector downloads POMs in parallel.
"$maven" -q -B ${MAVEN_OPTIONS:-} package -DskipTests -Daether.dependencyCollector.impl=bf -am \
  -pl src/samples/memberlist

if [ $# -gt 0 ]; then exec "$java" -Xmx64m -jar "$jar" "$@"; fi

# Puts the member's name before each line, and reads until the member has ended, so that no line is lost.
prefixed() {
  trap '' INT TERM HUP
  local line
  while IFS= read -r line; do printf '%s | %s\n' "$1" "$line"; done
}

end_all() {
  trap '' INT TERM HUP
  trap - EXIT
  kill "${pids[@]}" 2> /dev/null || true
  wait
  rm -f "$jar"
}

# A later build replaces the jar, and a running JVM still reads from its own.
own_jar=${jar%.jar}-$$.jar
cp "$jar" "$own_jar"
jar=$own_jar
trap end_all EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
trap 'exit 129' HUP
for n in 1 2 3; do
  "$java" -Xmx64m -XX:TieredStopAtLevel=1 -jar "$jar" --name="node-$n" --port=$((gossip_port + n - 1)) \
    "127.0.0.1:$gossip_port" "127.0.0.1:$((gossip_port + 1))" > >(prefixed "node-$n") 2>&1 &
  pids+=($!)
done
wait "${pids[@]}"
