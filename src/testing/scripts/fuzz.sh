#!/usr/bin/env bash
# fuzz.sh LIMIT [CLASS]: lets Jazzer look for inputs that fail, with each @Property of the core, or of the classes whose
# name contains CLASS. LIMIT is a time for each property (10s, 5m) or a number of executions (10000000). Each property
# takes a JVM and a processor of its own. The logs are in membership-core/target/fuzz. FUZZ_SEED fixes the random
# seed of the fuzzer.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

limit=${1:?usage: fuzz.sh LIMIT [CLASS], for example fuzz.sh 10m Decoder}
if [[ $limit =~ ^[0-9]+$ ]]; then
  export JAZZER_MAX_EXECUTIONS=$limit JAZZER_MAX_DURATION=24h
else
  export JAZZER_MAX_DURATION=$limit
fi

"${MAVEN:-./mvnw}" -B -q test-compile org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
  -pl membership-core -am -Dmdep.outputFile=target/class-path -Dspring-javaformat.validate.skip=true -Dcheckstyle.skip=true
cd membership-core
# Jazzer scans the whole class path many times at each start. No property needs these large libraries.
libraries=$(tr : '\n' < target/class-path | grep -vE '/(archunit|byte-buddy|guava|jimfs)-[^/]*\.jar$' | paste -sd:)
CLASSPATH=target/test-classes:target/classes:$libraries
export CLASSPATH
# Tracing comparisons allocates ten times as much as some decoders, which would break the limits of allocation.
export JAZZER_TRACE=cov
mkdir -p target/fuzz

# Prints the class and the method of each property.
properties() {
  local file class
  for file in $(cd src/test/java && grep -rlE '^\s*@Property' --include="*$1*.java" io | sort); do
    class=${file%.java}
    sed -n "/@Property/,/void /s/.*void \([A-Za-z0-9]*\)(.*/${class//\//.} \1/p" "src/test/java/$file"
  done
}

fuzz() { # class, method
  local name=${1##*.}.$2
  local log=target/fuzz/$name.log
  # A run that reports no coverage was not guided.
  if "${JAVA_HOME:+$JAVA_HOME/bin/}java" -ea -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -DJAZZER_FUZZ=true -Djazzer.hooks=true \
    com.code_intelligence.jazzer.Jazzer --target_class="$1" --target_method="$2" -seed="${FUZZ_SEED:-0}" > "$log" 2>&1 &&
    grep -aq 'DONE *cov: ' "$log"; then
    echo "$name: $(grep -a '^Done ' "$log")"
  else
    tail -n 60 "$log"
    echo "$name: FAILED"
    return 1
  fi
}
export -f fuzz

selected=$(properties "${2:-}")
[ -n "$selected" ] || { echo "No class with a @Property has '$2' in its name." >&2; exit 2; }
xargs -n 2 -P "$(getconf _NPROCESSORS_ONLN)" bash -c 'fuzz "$@"' fuzz <<< "$selected"
