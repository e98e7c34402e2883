#!/bin/sh
# Measures the CPU time and the allocation of a message, beside JGroups or HTTP in the same JVMs, and prints a Markdown
# table. The default takes up to six minutes on two cores. The last column counts the suspicions of all members since
# the warm-up began; no member fails, so each of them is false.
#
#   src/benchmarks/run-cost.sh ["SETUP ROW..."]...
#   default: "plain events:1000 topic:1000" "key events:1000 topic:1000"
#            "plain ask:100 ask-url:100 ask:4000 ask-url:4000 ask:900000 ask-url:900000"
#
# SETUP      plain, key (AES), tls, ten (members instead of three), or distant (a round trip of 250 ms; only for calls,
#            and with the requirements of with-delay.sh). Each argument starts new JVMs
# ROW        KIND:BYTES. The kinds are events, topic, ask, ask-url (compared with HttpURLConnection), and callers (100
#            concurrent callers of ask)
# PAIRS      measured pairs of turns for each row (5). A pair takes 1.5 seconds on loopback
# WARM_UP    seconds for each row after which the warm-up ends, even if the JIT compilers are still busy (19)
# CLASS_PATH runs these classes instead of building with Maven, for example to measure another version of the library
# JAVA_OPTS  (of all applications; default: -Xms1g -Xmx1g)
#
# Requires Linux.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ -z "${CLASS_PATH:-}" ]; then
  (cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/jvm-peers -am -DskipTests >&2)
  CLASS_PATH=$here/jvm-peers/target/classes:$(cat "$here/jvm-peers/target/class-path"):$here/harness/target/classes
fi
[ $# -gt 0 ] || set -- "plain events:1000 topic:1000" "key events:1000 topic:1000" \
  "plain ask:100 ask-url:100 ask:4000 ask-url:4000 ask:900000 ask-url:900000"
echo "| ours / peer | CPU time, ratio | CPU time, µs | allocated, KB | per second | latency, ms | JIT | suspicions |"
echo "| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |"
for rows in "$@"; do
  echo "# $rows, load $(cut -d ' ' -f 1-3 /proc/loadavg)" >&2
  case $rows in
    distant*) set -- "$here/with-delay.sh" 250 ;;
    *) set -- ;;
  esac
  # shellcheck disable=SC2086
  "$@" "${JAVA_HOME:+$JAVA_HOME/bin/}java" ${JAVA_OPTS:--Xms1g -Xmx1g} -XX:-UseDynamicNumberOfCompilerThreads \
    --enable-native-access=ALL-UNNAMED \
    -cp "$CLASS_PATH" io.membership.benchmarks.peers.CostBenchmark "${PAIRS:-5}" "${WARM_UP:-19}" $rows
done
