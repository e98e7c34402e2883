#!/bin/sh
# Runs the same caller and callee under load with this library, Eureka and Consul, and prints a Markdown table: how fast
# calls follow instances that start, stop and crash, and how many calls a rolling restart loses.
#
#   src/benchmarks/run-discovery.sh [REGISTRIES] [ROUNDS]      default: "ours eureka eureka-fast consul consul-fast" 1
#
# Requires Linux, unshare, nsenter, ip, root or user namespaces, and consul on the PATH.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
registries=${1:-ours eureka eureka-fast consul consul-fast}
rounds=${2:-1}
modules=$here/discovery
logs=$modules/target/$(date +%Y%m%d-%H%M%S)
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
PATH=$PATH:/usr/sbin

programs="unshare nsenter ip hostname"
case $registries in *consul*) programs="$programs consul" ;; esac
for program in $programs; do
  command -v "$program" > /dev/null || { echo "$program is not on the PATH" >&2; exit 1; }
done
case $registries in *consul*) echo "# $(consul version | head -n 1)" >&2 ;; esac

module=:membership-benchmarks-discovery
(cd "$here/../.." && ./mvnw -q package -DskipTests -Pbenchmarks -am \
  -pl $module-membership,$module-eureka,$module-eureka-server,$module-consul >&2)

# No packet leaves the network namespace, and no process outlives the PID namespace.
echo "# logs: $logs" >&2
# shellcheck disable=SC2086
exec unshare --map-root-user --net --pid --mount-proc --kill-child sh -ec '
  ip link set lo up
  ip link add name lan address 02:00:00:00:00:01 up type bridge
  ip address add 10.0.0.1/24 dev lan
  exec "$@"' sh \
  "$java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$modules/membership/target/classes" \
  io.membership.benchmarks.discovery.DiscoveryBenchmark "$modules" "$logs" "$rounds" $registries
