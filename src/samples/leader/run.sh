#!/usr/bin/env bash
# Builds the sample and runs three instances on this machine, each in a separate process, until Ctrl-C. One of them
# writes the report. Kill it, and watch another one go on.
#
#   bash src/samples/leader/run.sh
#
# HTTP_PORT and GOSSIP_PORT are the first instance's ports (8100, 7970); the others use the next ports.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

http_port=${HTTP_PORT:-8100}
gossip_port=${GOSSIP_PORT:-7970}
jar=src/samples/leader/target/leader.jar
pids=()

java=java
if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then java=$JAVA_HOME/bin/java; fi
command -v "$java" > /dev/null || { echo "No java found. A JDK 17 or newer is needed: set JAVA_HOME or the PATH." >&2; exit 1; }

echo "Building (the first time takes about a minute)"
# The wrapper downloads its Maven version; without access to it, use an installed Maven.
maven=./mvnw
if ! "$maven" --version > /dev/null 2>&1; then
  command -v mvn > /dev/null || "$maven" --version
  maven=mvn
fi
# The breadth-first collector downloads POMs in parallel.
"$maven" -q -B ${MAVEN_OPTIONS:-} package -DskipTests -Daether.dependencyCollector.impl=bf -am \
  -pl src/samples/leader

folder=$(mktemp -d)
# A later build replaces the jar, and a running JVM still reads from its own.
cp "$jar" "$folder/leader.jar"

end_all() {
  trap '' INT TERM HUP
  trap - EXIT
  local pid
  for pid in "${pids[@]:-}"; do kill "$pid" 2> /dev/null || true; done
  for pid in "${pids[@]:-}"; do
    while kill -0 "$pid" 2> /dev/null; do sleep 0.1; done
  done
  rm -rf "$folder"
}
trap end_all EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
trap 'exit 129' HUP

touch "$folder/report.txt"
for n in 0 1 2; do
  "$java" -Xmx128m -XX:TieredStopAtLevel=1 -jar "$folder/leader.jar" \
    --server.port=$((http_port + n)) --membership.bind-port=$((gossip_port + n)) \
    --membership.node-name="instance-$((n + 1))" --membership.join="127.0.0.1:$gossip_port,127.0.0.1:$((gossip_port + 1))" \
    --membership.leadership.port=$((gossip_port + 10 + n)) --membership.leadership.storage="$folder/voter-$n" \
    --report.file="$folder/report.txt" '--report.schedule=*/2 * * * * *' \
    --spring.main.banner-mode=off --logging.level.root=error >&2 &
  pids+=($!)
  # Without this, the shell prints a message when the process ends.
  disown
done

echo "
Three instances run here, and one of them writes the report every two seconds:
  instance-1   pid ${pids[0]}   http://127.0.0.1:$http_port/actuator/clusterleadership
  instance-2   pid ${pids[1]}   http://127.0.0.1:$((http_port + 1))/actuator/clusterleadership
  instance-3   pid ${pids[2]}   http://127.0.0.1:$((http_port + 2))/actuator/clusterleadership

Try in another terminal:
  kill the writer        kill -9 PID    (another one goes on after some seconds)
  shut it down           kill PID       (another one goes on at once)
  stop it for a while    kill -STOP PID; sleep 20; kill -CONT PID    (it does not write when it wakes)

Ctrl-C here ends them all. The report:
"
tail -f "$folder/report.txt" &
pids+=($!)
disown
wait_for_end() { while kill -0 "${pids[$1]}" 2> /dev/null; do sleep 1; done; }
for n in 0 1 2; do wait_for_end "$n"; done
