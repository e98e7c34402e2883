#!/bin/sh
# Measures clusters of our members and of other libraries in turns on the same machine, and prints a table of the
# medians and their ratios.
#
#   src/benchmarks/run-side-by-side.sh [SIZES] [PRESETS] [ROUNDS] [PEERS]      default: "10 50 100" "lan" 2 "go"
#
# SIZES     ascending. A library for the JVM that forms no cluster in any round is left out of the larger sizes
# PEERS     go (HashiCorp memberlist), hazelcast, hazelcast-reliable, jgroups, scalecube, topic (see OURS)
# OURS      what the peers are compared with: ours (user events), remote-events, or topic (their transport,
#           with byte arrays and without Spring). remote-events needs EXTRA=-processes
# EXTRA     further options for all programs, such as "-quick" or "-fails 1"
# LIMIT     seconds after which a program is stopped (900)
# JAVA_OPTS, OUT (file for the records), GOPATH (where memberlist's sources are; Debian's by default)
set -eu
here=$(cd "$(dirname "$0")" && pwd)
sizes=${1:-10 50 100}
presets=${2:-lan}
rounds=${3:-2}
peers=${4:-go}
extra=${EXTRA:-}
work=$here/harness/target
jar=$work/benchmarks.jar
go_peer=$work/go-peer
jvm_peers=$here/jvm-peers/target
java=${JAVA_HOME:+$JAVA_HOME/bin/}java

# stale FILE SOURCES...: whether the file is missing, or older than a source
stale() {
  built=$1
  shift
  [ ! -f "$built" ] || [ -n "$(find "$@" -newer "$built" \( -name '*.java' -o -name pom.xml \) | head -n 1)" ]
}

build() {
  echo "Building $1" >&2
  shift
  (cd "$here/../.." && ./mvnw -q package -Pbenchmarks -DskipTests -am "$@")
}

order=
for peer in ${OURS:-ours} $peers; do
  case $peer in
    ours) ;;
    go)
      gopath=${GOPATH:-/usr/share/gocode}
      if ! command -v go > /dev/null || [ ! -d "$gopath/src/github.com/hashicorp/memberlist" ]; then
        echo "Go or memberlist's sources are not installed: no figures of memberlist" >&2
        continue
      fi
      mkdir -p "$work"
      (cd "$here/go-peer" && GO111MODULE=off GOPATH=$gopath GOCACHE=$work/go-cache go build -o "$go_peer" .)
      ;;
    remote-events | topic | hazelcast | hazelcast-reliable | jgroups | scalecube)
      if stale "$jvm_peers/class-path" "$here/jvm-peers/src" "$here/jvm-peers/pom.xml" "$here/harness/src/main" \
        "$here/../../membership-core/src/main" "$here/../modules/channels/src/main" "$here/../modules/bus/src/main"; then
        build "the programs of JVM peers" -pl src/benchmarks/jvm-peers
      fi
      ;;
    *)
      echo "Unknown peer: $peer. The top of this script lists them." >&2
      exit 2
      ;;
  esac
  order="$order $peer"
done
if stale "$jar" "$here/harness/src" "$here/../../membership-core/src/main"; then
  build "$jar" -pl src/benchmarks/harness
fi

out=${OUT:-$work/side-by-side-$(date +%Y%m%d-%H%M%S).jsonl}
: >> "$out"

limited() {
  # ScaleCube listens on all addresses, and deserializes Java objects from anyone.
  if [ "$impl" = scalecube ]; then
    set -- unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' sh "$@"
  fi
  timeout --foreground -k 5 "${LIMIT:-900}" "$@"
}

# measure IMPLEMENTATION OPTIONS...
measure() {
  impl=$1
  shift
  # shellcheck disable=SC2086
  case $impl in
    ours) limited "$java" ${JAVA_OPTS:--Xmx1g} -jar "$jar" cluster "$@" $extra ;;
    go) limited "$go_peer" "$@" $extra ;;
    *) limited "$java" ${JAVA_OPTS:--Xmx1g} -cp "$jvm_peers/classes:$(cat "$jvm_peers/class-path"):$work/classes" \
      io.membership.benchmarks.peers.JvmPeers "$impl" "$@" $extra ;;
  esac >> "$out" || echo "# $impl failed" >&2
}

# Prints a number that grows when a cluster has formed.
clusters() {
  grep -c '"metric":"converge_ms"\|"metric":"load1_end"' "$out" || true
}

reversed=
for impl in $order; do
  reversed="$impl $reversed"
done
for preset in $presets; do
  running=$order
  for n in $sizes; do
    formed="ours go"
    round=1
    while [ "$round" -le "$rounds" ]; do
      echo "# n=$n $preset round $round of $rounds, load $(cut -d ' ' -f 1-3 /proc/loadavg)" >&2
      # each finds the machine as the one before has left it: every other round goes backwards
      [ $((round % 2)) -eq 1 ] && turns=$order || turns=$reversed
      for impl in $turns; do
        case " $running " in
          *" $impl "*)
            before=$(clusters)
            measure "$impl" -n "$n" -config "$preset" -run "$round"
            [ "$(clusters)" -eq "$before" ] || formed="$formed $impl"
            ;;
          *) echo "# $impl is left out: it formed no smaller cluster" >&2 ;;
        esac
      done
      round=$((round + 1))
    done
    running=$formed
  done
done

echo "# records: $out" >&2
"$java" -jar "$jar" compare "$out"
