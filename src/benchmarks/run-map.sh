#!/bin/sh
# Measures the replicated map beside Hazelcast's ReplicatedMap in the same three JVMs, and prints Markdown tables.
#
#   src/benchmarks/run-map.sh [ROW]...
#   default: strings:30000:1000 records:30000:1000 reads:100000 writes:100000
#
# A row is one of:
#   strings:ENTRIES:BYTES  a catch-up of random text
#   records:ENTRIES:BYTES  a catch-up of records, of at least 55 bytes as JSON
#   reads:ENTRIES
#   writes:ENTRIES
#   flushes:ENTRIES        put and flush, beside Hazelcast's IMap.set
#   key                    encrypts our traffic in the rows that follow
#
# PAIRS      measured pairs of turns for each row (7)
# CLASS_PATH runs these classes instead of building with Maven, for example to measure another version of the library
# JAVA_OPTS  (of all members; default: -Xms1g -Xmx1g). -Dwriters=16 sets the number of writing threads, and
#            -Dwarm-up=7 the pairs before each row, which are not counted
#
# Requires Linux.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ -z "${CLASS_PATH:-}" ]; then
  (cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/jvm-peers -am -DskipTests >&2)
  CLASS_PATH=$here/jvm-peers/target/classes:$(cat "$here/jvm-peers/target/class-path"):$here/harness/target/classes
fi
[ $# -gt 0 ] || set -- strings:30000:1000 records:30000:1000 reads:100000 writes:100000
echo "# load $(cut -d ' ' -f 1-3 /proc/loadavg)" >&2
# Hazelcast asks for these for its best performance.
access="--add-modules java.se --add-exports java.base/jdk.internal.ref=ALL-UNNAMED"
for package in java.base/java.lang java.base/sun.nio.ch java.management/sun.management jdk.management/com.sun.management.internal; do
  access="$access --add-opens $package=ALL-UNNAMED"
done
# shellcheck disable=SC2086
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" ${JAVA_OPTS:--Xms1g -Xmx1g} $access -XX:-UseDynamicNumberOfCompilerThreads \
  -XX:+AlwaysPreTouch --enable-native-access=ALL-UNNAMED -cp "$CLASS_PATH" io.membership.benchmarks.peers.MapBenchmark "${PAIRS:-7}" "$@"
