#!/usr/bin/env bash
# mutants.sh [SEEDS] [NAME]: breaks one rule of the protocol after the other in a copy of its class, and plays the campaign
# with it. Prints whether the campaign notices (killed), and the seed. Ends with 1 if a mutant of the stall guard survives.
# The patches in mutants/ restore faults of earlier versions; the named campaigns must fail on each, or the script ends with 1.
# Rare mutants need 1000 seeds. Needs compiled classes: ./mvnw test-compile -pl src/testing/campaign -am
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

seeds=${1:-300}
only=${2:-}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
campaign=src/testing/campaign
[ -n "${CLASSPATH:-}" ] || ./mvnw -q test-compile org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath \
  -pl "$campaign" -am -DskipTests -Dmdep.outputFile=target/class-path
path=$campaign/target/test-classes:${CLASSPATH:-$(cat "$campaign/target/class-path")}
status=0

mutant() { # name, class below io/membership, substitution
  [[ -z $only || $1 == *$only* ]] || return 0
  local module=membership-core
  [[ $2 != catalog/* ]] || module=src/modules/discovery
  local source=$module/src/main/java/io/membership/$2.java out="$work/classes"
  rm -rf "$out"
  mkdir -p "$out"
  local mutated="$work/${2##*/}.java"
  perl -0pe "$3" "$source" > "$mutated"
  if cmp -s "$source" "$mutated"; then
    echo "does not apply: $1"
    status=1
    return 0
  fi
  javac -nowarn -proc:none -parameters --release 17 -d "$out" -cp "$path" "$mutated"
  if java -Xmx1g -cp "$out:$path" io.membership.campaign.MutantRun seeds 1 "$seeds" > "$work/output" 2>&1; then
    echo "SURVIVED: $1"
    [[ $1 != *stall* ]] || status=1
  elif seed=$(sed -n 's/^seed \([0-9]*\):.*/\1/p' "$work/output" | head -1) &&
    ! java -Xmx1g -cp "$path" io.membership.campaign.MutantRun seeds "$seed" 1 > /dev/null 2>&1; then
    echo "not judged: $1 (seed $seed fails without the mutant, too)"
    status=1
  else
    echo "killed: $1 ($(grep -m 1 -A 1 '^seed ' "$work/output" | cut -c 1-90 | paste -s -d ' '))"
  fi
}

restored() { # patch in mutants/, the fault of the scenario that must reveal it, the campaigns
  [[ -z $only || "restored $1" == *$only* ]] || return 0
  local patch=$PWD/src/testing/scripts/mutants/$1.patch copy=$work/$1 files kind seed
  files=$(sed -n 's,^+++ b/,,p' "$patch")
  mkdir -p "$copy/classes"
  tar -cf - $files | tar -xf - -C "$copy"
  if ! patch -s -p1 -d "$copy" < "$patch"; then
    echo "does not apply: $1"
    status=1
    return 0
  fi
  find "$copy" -name '*.java' -exec javac -nowarn -proc:none -parameters --release 17 -d "$copy/classes" -cp "$path" {} +
  for kind in "${@:3}"; do
    if java -Xmx1g -cp "$copy/classes:$path" io.membership.campaign.MutantRun "$kind" 1 3 "$2" > "$work/output" 2>&1; then
      echo "SURVIVED the $kind campaign: $1"
      status=1
    elif ! seed=$(grep -m 1 -o '^seed [0-9]*' "$work/output") ||
      ! java -Xmx1g -cp "$path" io.membership.campaign.MutantRun "$kind" "${seed#seed }" 1 "$2" > /dev/null 2>&1; then
      echo "not judged by the $kind campaign: $1 (it does not run, or fails without the mutant, too)"
      status=1
    else
      echo "killed by the $kind campaign: $1"
      grep -v '^seed \|^See \|seeds failed\|^$' "$work/output" | sed -n '1,2s/^ */  /p'
    fi
  done
}

restored lamport-buffer-discards-events BURST ledger
restored no-relay-after-a-crash CRASH_WHILE_SENDING ledger
restored firewall-proves-an-exit REJECTING_FIREWALL ledger differential

mutant 'no void probes after a stall' gossip/internal/probe/ProbeRound 's/&& this\.target\.tryDiscardProbe\(MAX_CONSECUTIVE_VOID_PROBES\)/&& false/'
mutant 'suspicions not extended after a stall' gossip/internal/state/Suspicions 's/guarded && suspicion\.extendForStalls\(/false && suspicion.extendForStalls(/'
mutant 'no fresh probe after a stall' gossip/internal/state/Suspicions 's/guarded && suspicion\.getAndClearFreshProbeNeeded\(\)/false/'
mutant 'the verdict of another member is believed' gossip/internal/state/StateMachine 's/node == null \|\| node\.isExitConfirmedBy\(dead\)/true/'
mutant 'no indirect probes' gossip/internal/probe/ProbeRound 's/this\.expectedNacks \+= this\.indirectPinger\.requestIndirectPings\([^;]*;//'
mutant 'no gossip to the dead' gossip/internal/send/Gossiper 's/case FAILED ->\s+this\.context[^;]*;/case FAILED -> false;/'
mutant 'the gone are never told' gossip/internal/send/StateRepair 's/(void notifyNodeConsideredDead\(NodeRecord node\) \{)/$1 if (node != null) return;/'
mutant 'the accuser is never told' gossip/internal/send/StateRepair 's/accuser != null && accuser/false \&\& accuser/'
mutant 'a repeated accuser counts' gossip/internal/table/Suspicion 's/!this\.accusers\.add\(from\) \|\|/(!this.accusers.add(from) \&\& false) ||/'
mutant 'a contradiction of the same incarnation is not told' gossip/internal/send/StateRepair 's/(void sendNodeItsKnownState\(NodeRecord node\) \{)/$1 if (node != null) return;/'
mutant 'no refutation' gossip/internal/state/LocalMember 's/(void refute\(NodeRecord self, long accused\) \{)/$1 if (self != null) return;/'
mutant 'no look for lost members' gossip/internal/table/LostMembers 's/(void remember\(String name, InetSocketAddress address\) \{)/$1 if (name != null) return;/'
mutant 'a rotation ignores failed members' cluster/internal/keys/KeyRotator 's/if \(!lost\.isEmpty\(\)\)/if (false)/'
mutant 'forged services are not corrected' catalog/internal/replica/CatalogReplica 's/if \(!this\.localRecord\.isContradictedBy\(update\)\)/if (true)/'
mutant 'missed user events are not repeated' cluster/internal/events/UserEvents 's/!dropIfOversized\(one\) && recordIfNew\(one\)/false/'
exit $status
