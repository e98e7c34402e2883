#!/bin/sh
# Measures the replicated map beside Hazelcast's ReplicatedMap in the same three JVMs, and prints a Markdown table.
#
#   src/benchmarks/run-map.sh [ENTRIES]...
#   default: 10000 100000
#
# PAIRS      measured pairs of turns for each size (3)
# CLASS_PATH runs these classes instead of building with Maven, for example to measure another version of the library
# JAVA_OPTS  (of all members; default: -Xms512m -Xmx512m). -Dwriters=16 sets the number of writing threads, and
#            -Dwarm-up=100000 the entries of the first pair, which is not counted
#
# Requires Linux.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ -z "${CLASS_PATH:-}" ]; then
  (cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/jvm-peers -am -DskipTests >&2)
  CLASS_PATH=$here/jvm-peers/target/classes:$(cat "$here/jvm-peers/target/class-path"):$here/harness/target/classes
fi
[ $# -gt 0 ] || set -- 10000 100000
echo "# load $(cut -d ' ' -f 1-3 /proc/loadavg)" >&2
echo "| entries | writes per second | delay, median, ms | delay, 99th percentile, ms | catch-up, ms | heap per entry, bytes |"
echo "| ---: | ---: | ---: | ---: | ---: | ---: |"
# Hazelcast asks for these for its best performance.
access="--add-modules java.se --add-exports java.base/jdk.internal.ref=ALL-UNNAMED"
for package in java.base/java.lang java.base/sun.nio.ch java.management/sun.management jdk.management/com.sun.management.internal; do
  access="$access --add-opens $package=ALL-UNNAMED"
done
# shellcheck disable=SC2086
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" ${JAVA_OPTS:--Xms512m -Xmx512m} $access -cp "$CLASS_PATH" \
  io.membership.benchmarks.peers.MapBenchmark "${PAIRS:-3}" "$@"
