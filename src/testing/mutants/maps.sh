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
mutant 'a flush waits for a stalled third member' MapFlushTests#aStalledThirdMemberDoesNotHoldUpAFlush \
  Channel.java 'merged ? CompletableFuture.completedFuture(null) :' 'false ? CompletableFuture.completedFuture(null) :'
mutant 'each flush waits until a member stalls again' MapFlushTests#aMemberThatHasStalledLongAgoAddsNoDelay \
  ChangeSender.java 'topic().flushResponsive(' 'topic().flush('
mutant 'a flush skips a slow member' MapFlushTests#aFlushWaitsForASlowMemberThatMakesProgress \
  SendStream.java 'this::firstSegmentNeededByResponsivePeers' '() -> Long.MAX_VALUE'
mutant 'a flush needs neither a merge nor acknowledgments' HoldersTests#aFlushThatNoHolderHasMergedFailsIfALiveMemberNeverAcknowledges \
  Channel.java 'merged ? CompletableFuture.completedFuture(null) :' 'true ? CompletableFuture.completedFuture(null) :'
mutant 'a flush waits for the fetch of a newcomer' MapFlushTests#aNewcomerOnlyHasToAcknowledgeTheWrites \
  Handover.java 'onFetcherHasChanges(reply);' ''
mutant 'a newcomer confirms a deferred write' MapFlushTests#aDeferredWriteWaitsForTheFetch \
  Handover.java '&& !hasDeferredChanges()' ''
mutant 'a newcomer confirms a write that preceded it' MapFlushTests#aWriteFromBeforeTheNewcomerOpenedTheMapWaitsForTheFetch \
  Handover.java '>= this.changeCount - this.latestConfirmedChange' '> 0'
mutant 'a newcomer confirms a write that it has dropped' MapFlushTests#aWriteThatTheNewcomerHasDroppedWaitsForTheFetch \
  Responder.java 'this.changesReceivedByMember.remove(member);' ''
mutant 'a newcomer confirms a write that it has not received' MapFlushTests#aWriteThatTheNewcomerHasNotAcknowledgedWaitsForTheFetch \
  Handover.java 'this.acknowledgedExchanges.containsKey(reply.exchange())' 'true'
mutant 'a newcomer stands in for a silent holder' MapFlushTests#aNewcomerReplacesASilentHolderOnlyAfterItsFetch \
  Handover.java 'this.search.awaitsOnly(this.fetchersWithChanges)' 'true'
mutant 'a newcomer stands in for a failed holder' MapFlushTests#aNewcomerReplacesASilentHolderOnlyAfterItsFetch \
  Handover.java '&& this.context.holders().unreachable().isEmpty()' ''
mutant 'a leave does not wait for the fetch of a newcomer' MapFlushTests#aLeaveWaitsForTheFetch \
  Handover.java 'else if (!this.leaving &&' 'else if ('
mutant 'a flush of equal copies sends a digest' MapFlushTests#theFlushOfAQuietMapCostsAtMostTwoKilobytes \
  Responder.java 'Arrays.equals(hash, request.hash())' 'false'
mutant 'a flush takes different copies for equal' MapFlushTests#aHolderWithoutUdpConfirmsAFlushOverTcp \
  Responder.java 'Arrays.equals(hash, request.hash())' 'true'
