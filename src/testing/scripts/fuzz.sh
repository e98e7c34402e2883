#!/usr/bin/env bash
# fuzz.sh LIMIT PATTERN CLASSPATH: runs Jazzer on each @Property of the module in the working directory whose
# Class.method matches PATTERN. Maven calls it for each module: ./mvnw test-compile exec:exec@fuzz -Dfuzz=10m -Dfuzz.only=Decoder
# LIMIT is a time for each property (10s, 5m) or a number of executions (10000000). Each property runs in a dedicated JVM
# and logs to target/fuzz. FUZZ_SEED sets the fuzzer's random seed; 0 picks a new one.
set -euo pipefail

limit=${1:?usage: ./mvnw test-compile exec:exec@fuzz -Dfuzz=10m [-Dfuzz.only=Decoder]}
[ -d src/test/java ] || exit 0
if [[ $limit =~ ^[0-9]+$ ]]; then
  export JAZZER_MAX_EXECUTIONS=$limit JAZZER_MAX_DURATION=24h
else
  export JAZZER_MAX_DURATION=$limit
fi

# Jazzer scans the whole class path many times at each start. No property needs these large libraries.
CLASSPATH=$(tr : '\n' <<< "$3" | grep -vE '/(archunit|byte-buddy|guava|jimfs|tomcat|aspectjweaver)-[^/]*\.jar$' | paste -sd:)
export CLASSPATH
# Tracing comparisons allocates ten times as much as some decoders, which would exceed their allocation limits.
export JAZZER_TRACE=cov

# Prints the class and the method of each property.
properties() {
  local file class
  for file in $(cd src/test/java && grep -rlE '^\s*@Property\b' . | cut -c 3- | sort); do
    class=${file%.java}
    sed -nE "/^\s*@Property\b/,/void /s/.*void ([A-Za-z0-9]*)\(.*/${class//\//.}.\1/p" "src/test/java/$file"
  done
}

fuzz() { # qualified method
  local class=${1%.*} method=${1##*.}
  local name=${class##*.}.$method
  local log=target/fuzz/$name.log
  mkdir -p target/fuzz
  # A run that reports no coverage was not guided.
  if "${JAVA_HOME:+$JAVA_HOME/bin/}java" -ea -Xmx1g -XX:TieredStopAtLevel=1 -DJAZZER_FUZZ=true -Djazzer.hooks=true \
    com.code_intelligence.jazzer.Jazzer --target_class="$class" --target_method="$method" -seed="${FUZZ_SEED:-1}" > "$log" 2>&1 &&
    grep -aq 'DONE *cov: ' "$log"; then
    echo "$name: $(grep -a '^Done ' "$log")"
  else
    tail -n 60 "$log"
    echo "$name: FAILED"
    return 1
  fi
}
export -f fuzz

selected=$(properties | grep -E "$2") || exit 0
xargs -n 1 -P "$(getconf _NPROCESSORS_ONLN)" bash -c 'fuzz "$@"' fuzz <<< "$selected"
