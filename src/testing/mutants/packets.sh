# The bounds on packets, by UDP and by TCP. src/testing/scripts/mutants.sh reads this file.

mutant 'a read pass takes any number of datagrams' PacketBufferAllocatorTests#aReadPassOfASocketThatNeverRunsEmptyIsBoundedInPacketsAndBytes \
  PacketBufferAllocator.java 'READ_PASS = 8192' 'READ_PASS = 100_000'
mutant 'a full region of datagrams is kept' PacketBufferAllocatorTests#aFullRegionIsFreedWhenItsPacketsHaveBeenDelivered \
  PacketBufferAllocator.java 'full.release();' ''
mutant 'a read pass takes any number of bytes' PacketBufferAllocatorTests#aReadPassOfASocketThatNeverRunsEmptyIsBoundedInPacketsAndBytes \
  PacketBufferAllocator.java 'totalBytesRead() < MAX_BYTES_PER_READ_PASS &&' ''
mutant 'a delivered datagram keeps its buffer' PacketBufferAllocatorTests#aFullRegionIsFreedWhenItsPacketsHaveBeenDelivered \
  PacketReceiver.java 'datagram.release();' ''
mutant 'an incomplete packet outlives an error' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java $'describe(cause));\n\t\t\tthis.channel.close();' 'describe(cause));'
mutant 'a connection for packets ignores its limit' StreamBudgetTests#persistentConnectionsAreLimitedPerAddressAndInTotal \
  FramedConnection.java 'tryMakePersistent()' 'tryMakePersistent() && false'
mutant 'an idle connection keeps its permit' StreamBudgetTests#anIdleConnectionForPacketsReturnsItsPermit \
  FramedConnection.java '(this.idleSinceLastCheck)' '(false)'
mutant 'a silent connection keeps its permit' PacketsByTcpTests#aConnectionWithoutAFrameIsClosedAtTheStreamTimeout \
  FramedConnection.java $'else {\n\t\t\tdropConnection(TransportDrop.STREAM_TIMEOUT);' 'else {'
mutant 'an incomplete packet ignores the budget' UnauthenticatedStreamTests#anIncompleteFirstFrameIsReservedOrDiscardedImmediately \
  FramedConnection.java 'tryReserve(PacketFrames.MAX_BYTES)' 'tryReserve(PacketFrames.MAX_BYTES) && false'
mutant 'an incomplete packet keeps its bytes' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java 'this.streamContext.budget().release(PacketFrames.MAX_BYTES);' ''
mutant 'a complete packet keeps its reservation' FramedConnectionTests#theTimeoutOfACompletedFrameDoesNotCloseTheConnection \
  FramedConnection.java 'releasePartialFrame();' ''
mutant 'an ignored frame keeps its reservation' StreamBudgetTests#aFrameThatIsIgnoredAmongPacketsReturnsItsBytes \
  FramedConnection.java $'hasPartialFrame()) {\n\t\t\treleasePartialFrame();' $'hasPartialFrame()) {\n\t\t\t'
mutant 'a stream header keeps its reservation' UnauthenticatedStreamTests#aStreamWhoseHeaderArrivesInTwoPartsKeepsNoReservationForIt \
  FramedConnection.java $'releasePartialFrame();\n\t\tChannelPipeline' $'\n\t\tChannelPipeline'
mutant 'a closed connection keeps its reservation' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java $'releasePartialFrame();\n\t}' $'\n\t}'
mutant 'an incomplete packet outlives its peer' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java 'event == ChannelInputShutdownEvent.INSTANCE' 'false'
mutant 'an incomplete packet outlives its timeout' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java $'dropConnection(TransportDrop.STREAM_TIMEOUT));\n\t}\n\n\tprivate' '{ }); } private'
mutant 'any number of acknowledgments are queued' UnauthenticatedStreamTests#oneAcknowledgmentIsQueuedForAPeerThatDoesNotRead \
  FramedConnection.java 'this.lastAck.isSuccess()' 'true'
mutant 'a sent acknowledgment blocks the next' StreamBudgetTests#anAcknowledgmentThatWasSentMakesRoomForTheNext \
  FramedConnection.java 'this.lastAck.isSuccess()' 'false'
mutant 'a closed connection keeps its timer' StreamBudgetTests#anIncompletePacketReturnsItsBytesWhenItsConnectionEnds \
  FramedConnection.java $'this.closed = true;\n\t\tthis.timeoutTimer.cancel();' $'this.closed = true;\n\t\t'
mutant 'a packet can exceed its reservation' StreamBudgetTests#aPacketThatIsLongerThanItsReservationIsRefusedAtItsHeader \
  PacketFrameDecoder.java 'LITTLE_ENDIAN, PacketFrames.MAX_BYTES' 'LITTLE_ENDIAN, Integer.MAX_VALUE'
mutant 'the packet decoder keeps its buffer' UnauthenticatedStreamTests#aBurstOfPacketsLeavesNoLargerBufferThanIsReserved \
  PacketFrameDecoder.java 'internalBuffer().capacity() > maxBytes' 'false'
mutant 'packets leave any number of tasks' UnauthenticatedStreamTests#packetsAreDroppedWhileTheTasksOfEarlierOnesPileUp \
  StreamContext.java 'followUpTasks() >= MAX_FOLLOW_UP_TASKS' 'followUpTasks() < 0'
mutant 'a task stays counted after it has run' UnauthenticatedStreamTests#packetsAreDroppedWhileTheTasksOfEarlierOnesPileUp \
  LoopRuntime.java 'this.followUpTasks--;' ''
mutant 'packets ignore the send budget' UnauthenticatedStreamTests#unsentPacketsShareOneBudgetButLeaveRoomForAPeerWithoutABacklog \
  PacketConnection.java 'added.reservedBytes == 0 &&' 'false &&'
mutant 'a packet that is sent keeps its share' UnauthenticatedStreamTests#unsentPacketsShareOneBudgetButLeaveRoomForAPeerWithoutABacklog \
  PacketConnection.java 'releasePacket(next);' 'this.unsentPackets--;'
mutant 'a packet that fails keeps its share' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java 'releasePacket(packet);' 'this.unsentPackets--;'
mutant 'a packet stays counted for its connection' SendBudgetTests#aConnectionMaySendOnePacketBeyondTheBudgetAfterEarlierOnesWereSentOrRefused \
  PacketConnection.java 'this.unsentPackets--;' ''
mutant 'a packet over the budget stays counted' SendBudgetTests#aConnectionMaySendOnePacketBeyondTheBudgetAfterEarlierOnesWereSentOrRefused \
  PacketConnection.java 'failPacket(added, new IOException("the memory budget for unsent packets is exhausted"));' ''
mutant 'a connection queues any number of packets' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java 'this.queuedBytes > MAX_QUEUED_BYTES' 'false'
mutant 'a displaced packet keeps its share' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java 'failPacket(dequeuePacket(),' 'java.util.List.of(dequeuePacket(),'
mutant 'a packet that cannot be written keeps its share' SendBudgetTests#aPacketThatCannotBeWrittenReturnsItsShare \
  PacketConnection.java 'failPacket(next, result.cause());' ''
mutant 'the packets of a rejected connection keep their shares' SendBudgetTests#packetsReturnTheirSharesWhenTheirConnectionIsRejected \
  PacketConnection.java 'failQueuedPackets(cause);' ''
mutant 'a packet during the backoff keeps its share' SendBudgetTests#packetsReturnTheirSharesWhenTheirConnectionIsRejected \
  PacketConnection.java 'failPacket(added, this.connectFailure);' ''
mutant 'the packets of a closed connection keep their shares' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java $'accept(this);\n\t\tfailQueuedPackets(cause);' $'accept(this);\n\t\t'
mutant 'written packets that were not sent keep their shares' SendBudgetTests#packetsInNettysQueueReturnTheirSharesWhenTheirConnectionIsClosed \
  PacketConnection.java $'failQueuedPackets(cause);\n\t\tConnector.close(this.channel);' $'failQueuedPackets(cause);\n\t\t'
mutant 'packets wait for a connection forever' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java 'close(new IOException("timed out connecting to " + Addresses.format(peer)))' '{ }'
mutant 'a rejected connection keeps its place' PacketsByTcpTests#aPeerThatReturnsGetsPacketsAgain \
  PacketConnection.java '() -> close(cause)' '() -> { }'
mutant 'a closed connection for packets keeps its place' SendBudgetTests#packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut \
  PacketConnection.java 'this.closeListener.accept(this);' ''
mutant 'packets open any number of connections' SendBudgetTests#theLeastRecentlyUsedConnectionIsEvictedWithItsPackets \
  PacketConnections.java 'evictIfFull();' ''
mutant 'the packets of an evicted connection keep their shares' SendBudgetTests#theLeastRecentlyUsedConnectionIsEvictedWithItsPackets \
  PacketConnections.java 'unused.close(new IOException("the connection was evicted because too many are open"));' ''
mutant 'canceled timers are not purged' TimerQueueTests#canceledTimersArePurgedWhenTheQueueHasDoubled \
  TimerQueue.java 'purgeCanceledTimers();' ''
mutant 'the threshold for a purge only grows' TimerQueueTests#canceledTimersArePurgedWhenTheQueueHasDoubled \
  TimerQueue.java '2 * this.timers.size()' '2 * this.purgeSize'
