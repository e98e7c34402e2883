#!/bin/sh
# Runs a command in a new network namespace, in which packets to $BENCHMARK_ADDRESS return to the same host with a delay.
#
#   src/benchmarks/with-delay.sh ROUND_TRIP_MS COMMAND...
#
# Requires Linux, root, ip, unshare, and Go.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
delay=$here/harness/target/delay
if [ "$1" != --in-namespace ]; then
  [ "$1" -eq 0 ] || go build -o "$delay" "$here/delay/main.go"
  exec unshare --net sh "$0" --in-namespace "$@"
fi
export BENCHMARK_ROUND_TRIP="$2"
shift 2
ip link set lo up
if [ "$BENCHMARK_ROUND_TRIP" -gt 0 ]; then
  export BENCHMARK_ADDRESS=10.0.0.2
  ip tuntap add wan mode tun
  ip address add 10.0.0.1 peer $BENCHMARK_ADDRESS dev wan
  ip link set wan txqueuelen 10000 up
  "$delay" wan "${BENCHMARK_ROUND_TRIP}ms" &
  trap 'kill $!' EXIT
  trap 'exit 1' INT TERM
fi
"$@"
