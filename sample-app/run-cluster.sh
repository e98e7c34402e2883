#!/usr/bin/env bash
# Runs three members of one cluster until Ctrl-C. See RunCluster.java for the options.
cd "$(dirname "$0")/.." || exit
java=java
if [ -x "${JAVA_HOME:-/nonexistent}/bin/java" ]; then java=$JAVA_HOME/bin/java; fi
command -v "$java" > /dev/null || { echo 'No java found. Install JDK 25 or later, and set JAVA_HOME or the PATH.' >&2; exit 1; }
exec "$java" -XX:TieredStopAtLevel=1 sample-app/RunCluster.java "$@"
