#!/bin/sh
# Measures the capacity of ClusterTemplate.ask between two Spring Boot applications, and offers 80% of it throughout,
# except for 30 seconds each at 125% and 200%. It also stalls the callee for five seconds. Prints a Markdown table of the
# throughput and the recovery. Each kind of call takes about three minutes for each round trip.
#
#   src/benchmarks/run-overload.sh [ROUND_TRIPS_MS] [CALLS] [LOADS]
#   default: "0 250" "large-answer slow small" "80 125 200"
#
# CALLS      large-answer (2 KB), large-request (2 KB), very-large (900 KB in both directions), slow (a handler of
#            200 ms), very-slow (2.5 s), small
# LOADS      percentages of the capacity; 80 stalls the callee
# TLS=1      uses mutual TLS
# CLASS_PATH runs these classes instead of building with Maven
# JAVA_OPTS  (of both applications; default: -Xmx1g)
#
# Has the requirements of with-delay.sh.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ -z "${CLASS_PATH:-}" ]; then
  (cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/jvm-peers -am -DskipTests >&2)
  CLASS_PATH=$here/jvm-peers/target/classes:$(cat "$here/jvm-peers/target/class-path"):$here/harness/target/classes
fi
echo "| round trip, ms | calls | capacity/s | offered | answered | before | 10 s after | load average |"
echo "| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |"
for round_trip in ${1:-0 250}; do
  # shellcheck disable=SC2086
  "$here/with-delay.sh" "$round_trip" "${JAVA_HOME:+$JAVA_HOME/bin/}java" ${JAVA_OPTS:--Xmx1g} -cp "$CLASS_PATH" \
    io.membership.benchmarks.peers.OverloadBenchmark "${2:-large-answer slow small}" "${3:-80 125 200}"
done
