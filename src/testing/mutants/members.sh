# Admission, and the bounds on members, events, queries, and channels. src/testing/scripts/mutants.sh reads this file.

mutant 'a listener ignores the memory limit' MailboxTests#aListenerGetsItsShareOfTheMemoryBudget \
  Mailbox.java 'Math.min(DEFAULT_BYTES,' 'Math.max(DEFAULT_BYTES,'
mutant 'recent events ignore the memory limit' LamportBufferTests#theEntriesStayWithinTheirShareOfASmallMemoryBudget \
  LamportBuffer.java 'Math.min(MAX_BYTES, memory.limit())' 'MAX_BYTES'
mutant 'a forgotten event keeps its bytes' LamportBufferTests#theEntriesStayWithinTheirShareOfASmallMemoryBudget \
  LamportBuffer.java 'this.usedBytes -= slot.usedBytes;' ''
mutant 'a forgotten event keeps its share' LamportBufferTests#theEntriesStayWithinTheirShareOfASmallMemoryBudget \
  LamportBuffer.java 'this.memory.adjustUsed(-slot.usedBytes);' ''
mutant 'a state channel queues any number of calls' StateChannelTests#aSlowStateSlowsDownTheSenderAndAStuckOneCatchesUpLater \
  StateCalls.java 'MAX_PENDING_CALLS = 10_000' 'MAX_PENDING_CALLS = Integer.MAX_VALUE'
mutant 'the parts of a segment ignore the memory limit' TopicFuzzTests#forgedPartsStayWithinTheMemoryBudgetAndExpire \
  ReceiveStream.java '!tryReserve(number, partial)' 'false'
mutant 'an incomplete segment keeps its bytes' TopicFuzzTests#forgedPartsStayWithinTheMemoryBudgetAndExpire \
  ReceiveStream.java 'release(this.partialSegment);' ''
mutant 'a rejected call keeps its bytes' QueryThreadsTests#aCallThatIsRejectedFromTheQueueNoLongerCountsAgainstTheMemoryLimit \
  QueryThreads.java 'this.completion.complete(false);' ''
mutant 'handlers ignore the memory limit' QueryThreadsTests#aCallCountsAgainstTheMemoryLimitUntilItCompletes \
  QueryThreads.java '|| this.acceptedQueryBytes > query.memoryLimit() / 4' ''
mutant 'a handled call keeps its bytes' QueryThreadsTests#aCallCountsAgainstTheMemoryLimitUntilItCompletes \
  QueryThreads.java 'this.acceptedQueryBytes -= call.query().size();' ''
mutant 'a call that never completes keeps its bytes' QueryThreadsTests#aResultThatNeverCompletesIsAbandonedAtTheDeadline \
  QueryThreads.java 'Futures.withTimeout(handled, call.query().remaining())' 'handled'
mutant 'every refused sender is remembered' RefusalTests#onlyTheLatestSendersOfAReasonAreRemembered \
  Refusals.java 'lastDropNanosByPeer = new LruMap<>(MAX_PEERS_PER_REASON)' 'lastDropNanosByPeer = new LruMap<>(100_000)'
mutant 'every logged sender is remembered' RefusalTests#onlyTheLatestSendersOfAReasonAreRemembered \
  Refusals.java 'lastLogNanosByPeer = new LruMap<>(MAX_PEERS_PER_REASON)' 'lastLogNanosByPeer = new LruMap<>(100_000)'
mutant 'any network is allowed' JoinTests#anExcludedNodeGetsInNeitherDirectlyNorThroughAnotherMember \
  TransportConfig.java 'block.contains(address)' 'true'
mutant 'members are not limited' HostileTrafficTests#aFloodOfForgedMembersIsStoppedAtTheLimit \
  MemberCapacity.java 'this.table.size() >= this.context.config().members().max()' 'false'
mutant 'every accuser is remembered' SuspicionTests#onlyTheAccusersThatCountAreRemembered \
  table/Suspicion.java 'this.accusers.contains(from)' '!this.accusers.add(from)'
mutant 'an indirect ping keeps an overlong name' HostileTrafficTests#anIndirectPingWithAnOverlongNameIsDropped \
  PingResponder.java '|| MessageChecks.isNameTooLong(request.sourceNode())' ''
mutant 'indirect pings are not limited' HostileTrafficTests#aReplayedIndirectPingIsServedOnlyUpToALimitInEachProbeTimeout \
  PingResponder.java 'this.pinger.pendingTimeouts() >= MAX_PENDING_PINGS' 'false'
mutant 'an oversized message waits for the alive delegate' AliveGateTests#anOversizedMessageDoesNotWaitForTheDelegate \
  AliveGate.java '|| isInvalid(alive)' ''
mutant 'the queue of events is not limited' EventBurstTests#publishingIsRejectedWhenTooManyEventsAreQueued \
  OutgoingEvents.java 'this.sendQueue.size() >= this.context.config().events().queueCapacity()' 'false'
mutant 'a nack misses the end of the probe' ProbeTests#aLostHostDoesNotRaiseTheHealthScoreOfItsProbers \
  Formulas.java ' / 5 * 4;' ';'
mutant 'an indirect ping stays counted' HostileTrafficTests#aReplayedIndirectPingIsServedOnlyUpToALimitInEachProbeTimeout \
  Pinger.java 'this.pendingTimeouts--;' ''
mutant 'an indirect ping keeps its handler' HostileTrafficTests#aReplayedIndirectPingIsServedOnlyUpToALimitInEachProbeTimeout \
  Pinger.java $'this.acks.remove(sequence)) {\n\t\t\t\ttimedOut' 'true) { timedOut'
mutant 'a listener queues any number of events' MailboxTests#aFullMailboxDropsAndCountsAnEventWithoutAKey \
  MergingQueue.java 'size() < this.limits.events()' 'true'
mutant 'a listener queues any number of bytes' MailboxTests#theBytesOfQueuedEventsAreBounded \
  MergingQueue.java '<= this.limits.bytes()' '>= 0'
mutant 'a delivered event keeps its bytes' MailboxTests#theBytesOfQueuedEventsAreBounded \
  MergingQueue.java 'this.queuedBytes -= slot.bytes;' ''
mutant 'a state channel queues any number of bytes' ChannelMemoryTests#theDigestsOfReplayedExchangesStayWithinOneShareForAllChannels \
  ChannelMemory.java 'this.share.used() == 0' 'true'
mutant 'any number of queries wait for their filters' QueryTests#queriesThatWaitForTheirTagFiltersAreLimitedToTheShareOfAListener \
  QueryReceiver.java 'this.bytesAwaitingFilter < memory' 'true'
mutant 'a filtered query keeps its bytes' QueryTests#queriesThatWaitForTheirTagFiltersAreLimitedToTheShareOfAListener \
  QueryReceiver.java 'this.bytesAwaitingFilter -= size;' ''
mutant 'cached replies ignore the budget' DirectQueriesTests#aQueryStaysADuplicateAfterItsReplyAndItsBitAreForgotten \
  DirectQueries.java 'this.memory.used() > this.memory.limit()' 'false'
mutant 'an evicted reply keeps its bytes' DirectQueriesTests#aQueryStaysADuplicateAfterItsReplyAndItsBitAreForgotten \
  DirectQueries.java 'this.memory.adjustUsed(-this.cachedReplies.pollFirstEntry().getValue().length - REPLY_OVERHEAD_BYTES);' \
  'this.cachedReplies.pollFirstEntry();'
mutant 'callers are not limited' DirectQueriesTests#aFloodOfSendersStaysWithinTheBudgetAndDisplacesNoActiveSender \
  DirectQueries.java 'this.replayWindows.size() >= this.memory.limit() / 4 / SENDER_OVERHEAD_BYTES' 'false'
mutant 'a forgotten caller keeps its bytes' DirectQueriesTests#aFloodOfSendersStaysWithinTheBudgetAndDisplacesNoActiveSender \
  DirectQueries.java 'expired ? -estimateBytes() : 0' '0'
mutant 'large responses ignore the budget' LargeAnswerTests#bothSidesLearnOfAnAnswerThatExceedsTheMemoryBudget \
  Replies.java 'tryReserve(size)' 'tryReserve(size) && false'
mutant 'a large response that is sent keeps its bytes' LargeAnswerTests#consecutiveQueriesReuseTheMemory \
  Replies.java 'memory.adjustUsed(-size);' 'if (failure != null) memory.adjustUsed(-size);'
mutant 'a large response that fails keeps its bytes' LargeAnswerTests#bothSidesLearnOfAnAnswerWhoseConnectionFails \
  Replies.java 'memory.adjustUsed(-size);' 'if (failure == null) memory.adjustUsed(-size);'
mutant 'received responses ignore the budget' LargeAnswerTests#aSenderThatIsOutOfMemoryRejectsAnAnswerThatDoesNotFit \
  OutgoingQuery.java 'tryReserve(size)' 'tryReserve(size) && false'
mutant 'received responses keep their bytes' LargeAnswerTests#consecutiveQueriesReuseTheMemory \
  OutgoingQuery.java 'this.memory.adjustUsed(-this.reservedBytes);' ''
mutant 'an incarnation that is learned by push/pull is never verified' MergeLawTests#anIncarnationResetThatIsLearnedByPushPullIsVerified \
  AliveValidator.java '&& !this.verificationPostponed' '&& false'
mutant 'a sole accuser starts no push/pull' MissedLeaveTests#aMemberWithoutUdpReportsALeave \
  Suspicions.java 'this.pushPull.consultPeers();' ''
mutant 'an accusation is not repeated before the verdict' MissedLeaveTests#twoMembersThatConfirmEachOtherReportALeave \
  Suspicions.java 'this.stateRepair.repeatAccusation(node);' ''
mutant 'every accuser starts a push/pull' OutageTests#aLostZoneCausesNoBurstOfPushPulls \
  Suspicions.java '!suspicion.isShared()' 'true'

mutant 'an isolated member refutes its failure without learning of it' LocalOutagesTests#eachIsolationIsReportedOnce \
  StateRepair.java '(node.status() == MemberStatus.FAILED) ?' 'false ?'
mutant 'each copy of a verdict is an outage' LocalOutagesTests#aVerdictWithoutARunIsReportedOnceHoweverOftenAndLateItArrives \
  LocalOutages.java 'accused <= this.handledIncarnation ||' ''
mutant 'a pause and its verdict are two outages' LocalOutagesTests#eachLongPauseIsReportedOnce \
  LocalOutages.java 'accused > this.pausedIncarnation ||' 'true ||'
mutant 'a verdict on another run is an outage' LocalOutagesTests#aLateVerdictOnAnotherProcessIsNotReported \
  LocalOutages.java 'run == 0 || run == this.context.runId()' 'true'
mutant 'a restarted seed reports the failure of its earlier run' LocalOutagesTests#aVerdictThatGreetsARestartedSeedIsNotReportedEvenIfItIsRepeatedLater \
  LocalOutages.java 'this.context.now() - this.firstPeerNanos >= this.suspicions.minTimeoutNanos()' 'true'
mutant 'new tags hide an outage' LocalOutagesTests#eachIsolationOfAMemberThatChangesItsTagsIsReportedOnce \
  StateMachine.java '(alive.run() == 0 || alive.run() == node.presumedRunId())' 'false'
mutant 'a member refutes the leave that it has sent ahead' LeaveAfterEventsTests#aMemberWhoseGossipTakesSecondsDoesNotReturnInTheMeantime \
  LocalMember.java '!this.leaving && this.reachability' 'this.reachability'
mutant 'a leave is sent ahead although direct copies are off' LeaveAfterEventsTests#aMemberWithoutDirectCopiesSendsNoLeaveAheadOfTheGossipOfItsEvents \
  Gossiper.java 'if (this.context.config().gossip().direct()) {' 'if (true) {'
mutant 'a leave waits for any number of events' LeaveAfterEventsTests#aLeaveDoesNotWaitForEventsBeyondItsTimeout \
  LeaveCoordinator.java 'this.context.schedule(config.broadcastTimeout(), leave);' ''
mutant 'a leave overtakes the last event' LeaveAfterEventsTests#withoutLossOrReorderingTheLeaveFollowsTheLastEvent \
  BroadcastQueues.java 'this.directMessageCopies.queue(encoded' 'this.directUpdateCopies.queue(encoded'
mutant 'a tag change has no direct copy' DisseminationTests#aTagChangeAndALeaveReachAllMembersInOneHop \
  LocalMember.java 'gossipAndSendDirect(MessageCodec.encode(alive), self.name, null)' 'gossip(MessageCodec.encode(alive), self.name)'
