# Replicated maps and their handover. src/testing/scripts/mutants.sh reads this file.

mutant 'a repeated handover request skips pages' MapPagingTests#aHandoverStartsAgainIfItsReceiverRestartsBetweenPages \
  Handover.java 'this.search.takeCursor(' 'this.search.cursor('
mutant 'a delayed handover request skips pages' MapPagingTests#aHandoverStartsAgainIfItsReceiverHasRestartedAndCaughtUpUnnoticed \
  Responder.java '!this.merged.containsKey(request.previous())' 'false'
mutant 'a handover to the next member skips pages' MapPagingTests#aHandoverStartsAgainIfAnotherMemberTakesOverBetweenPages \
  Handover.java 'this.search.takeCursor(peer.name())' '(askedAt == null) ? this.furthestCursor : this.search.takeCursor(peer.name())'
mutant 'a page of an earlier handover counts for the next' MapPagingTests#theLateConfirmationOfAFailedFlushDoesNotCountForTheNext \
  Handover.java 'if (this.search.owns(exchange, peer)) {' 'if (true) {'
mutant 'collected tombstones count against the limit for good' MapMemoryTests#collectedTombstonesStopCountingAgainstTheLimit \
  MapTable.java 'this.memory.account(entry, sign);' 'this.memory.account(entry, entry.isTombstone() ? Math.max(sign, 0) : sign);'
mutant 'tombstones that time out keep their bytes' MapMemoryTests#collectedTombstonesStopCountingAgainstTheLimit \
  MapTable.java 'delete(due);' 'delete(due); this.memory.account(due, 1);'
mutant 'tombstones count as values' MapMemoryTests#roomIsMadeWithoutWaitingForATimer \
  MapMemory.java 'valueBytes() + growth' 'valueBytes() + this.tombstoneBytes.get() + growth'
mutant 'a discarded map keeps its bytes' MapMemoryTests#aMapWhoseCreationFailsReturnsItsMemory \
  MapTable.java 'entries().forEach(this::delete);' ''
mutant 'a restarted member broadcasts no writes' ReplicatedMapTests#aWriteWhileStoppedDoesNotHoldBackThoseAfterTheRestart \
  MapOutbox.java $'this.batch = null;\n\t\tthis.sendScheduled = false;' 'this.batch = null;'
mutant 'a failed loader does not run after a restart' ReplicatedMapTests#aLoaderThatHasFailedRunsAgainOnlyAfterARestart \
  DefaultReplicatedMaps.java 'map.loader().reset();' ''
mutant 'a full map refuses to overwrite a value' MapMemoryTests#aFullMapAcceptsAValueThatReplacesOneOfTheSameSize \
  MapTable.java 'entry.weight() - freed' 'entry.weight()'
mutant 'a holder stays unreachable after it has returned' HoldersTests#aHolderThatHasReturnedWithoutTheMapIsNotAwaited \
  Holders.java $'this.unreachableSinceNanos.remove(name);\n\t\t\tClusterMember before' 'ClusterMember before'
mutant 'a wildcard hides a map from its listener' MapListenerTests#eachListenerHearsExactlyTheMapsOfItsValueType \
  MapEvents.java '= withoutWildcards(valueType)' '= valueType'
mutant 'an inherited listener hears every map' MapListenerTests#eachListenerHearsExactlyTheMapsOfItsValueType \
  MapListenerFactory.java '(method, 0, type)' '(method, 0)'
