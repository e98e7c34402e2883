#!/bin/sh
# Publishes user events at a fixed rate in clusters of 2, 3 and 10 members, with and without a Serf agent, and prints a
# table of the missing events and the longest delays. Requires serf.
#
#   src/benchmarks/run-user-events.sh [EVENTS_PER_SECOND] [ROUNDS] [WARM_UP_ROUNDS]      default: 300 1 1
#
# JAVA_OPTS (default: -Xmx1g), OUT (file for the records)
set -eu
here=$(cd "$(dirname "$0")" && pwd)
peers=$here/jvm-peers/target
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
(cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/jvm-peers -am -DskipTests)
out=${OUT:-$here/harness/target/user-events-$(date +%Y%m%d-%H%M%S).jsonl}
echo "# load $(cut -d ' ' -f 1-3 /proc/loadavg), records: $out" >&2
# shellcheck disable=SC2086
"$java" ${JAVA_OPTS:--Xmx1g} -cp "$peers/classes:$(cat "$peers/class-path"):$here/harness/target/classes" \
  io.membership.benchmarks.peers.EventRateBenchmark "${3:-1}" "${2:-1}" "${1:-300}" > "$out"
"$java" -jar "$here/harness/target/benchmarks.jar" compare "$out"
