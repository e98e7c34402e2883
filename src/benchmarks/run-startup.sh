#!/bin/sh
# Starts and stops a web application in turns: plain, with the starter and with JGroups, each without an AOT cache, with
# one trained with onRefresh and with one trained while it runs. Prints a table of the medians and of what each library adds.
#
#   src/benchmarks/run-startup.sh [ROUNDS]      default: 7
#
# JAVA_OPTS (of the application; default: -Xmx512m), OUT (file for the records)
set -eu
here=$(cd "$(dirname "$0")" && pwd)
jar=$here/harness/target/benchmarks.jar
java=${JAVA_HOME:+$JAVA_HOME/bin/}java

(cd "$here/../.." && ./mvnw -q package -Pbenchmarks -pl src/benchmarks/harness,src/benchmarks/application -am -DskipTests)
out=${OUT:-$here/harness/target/startup-$(date +%Y%m%d-%H%M%S).jsonl}
echo "# load $(uptime | sed 's/.*average[s]*: //'), records: $out" >&2
"$java" -jar "$jar" startup "$here/application/target" "${1:-7}" > "$out"
"$java" -jar "$jar" startup-table "$out"
