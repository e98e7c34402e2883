# The bounds on streams and links. src/testing/scripts/mutants.sh reads this file.

mutant 'the default for streams is no limit' UnauthenticatedStreamTests#streamsAreLimitedByDefaultAndTheirBytesAndCopiesByAFifthOfTheMemory \
  DefaultTransportConfig.java 'maxInboundStreams(512)' 'maxInboundStreams(65535)'
mutant 'the default for an address is no limit' UnauthenticatedStreamTests#streamsAreLimitedByDefaultAndTheirBytesAndCopiesByAFifthOfTheMemory \
  DefaultTransportConfig.java 'maxInboundStreamsPerAddress(64)' 'maxInboundStreamsPerAddress(512)'
mutant 'persistent connections have no total limit' StreamBudgetTests#persistentConnectionsAreLimitedPerAddressAndInTotal \
  StreamEngine.java 'CONNECTIONS = 8192' 'CONNECTIONS = Integer.MAX_VALUE'
mutant 'an address has no limit of persistent connections' StreamBudgetTests#persistentConnectionsAreLimitedPerAddressAndInTotal \
  StreamEngine.java 'PER_ADDRESS = 1024' 'PER_ADDRESS = Integer.MAX_VALUE'
mutant 'the acceptor remembers a closed connection' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  StreamAcceptor.java 'this.permitsByChannel.remove(stream);' ''
mutant 'a closed connection keeps its permit' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  StreamAcceptor.java 'permit.release();' ''
mutant 'the transport remembers a closed connection' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  NettyTransport.java 'this.inboundChannels.remove(stream)' '{ }'
mutant 'a request needs no permit' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  InboundStream.java $'this.permit.retain();\n\t\t\tthis.permitRetained = true;' ''
mutant 'a reset releases a queued request' UnauthenticatedStreamTests#aRequestKeepsItsBytesAfterAResetUntilItIsDecoded \
  InboundStream.java $'State.READING) {\n\t\t\treleaseRequest();' $'this.state) {\n\t\t\treleaseRequest();'
mutant 'an answered request keeps its permit' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  InboundStream.java 'this.permit.release();' ''
mutant 'a stream that is kept open ignores its limit' StreamBudgetTests#persistentConnectionsAreLimitedPerAddressAndInTotal \
  InboundStream.java 'tryMakePersistent()' 'tryMakePersistent() && false'
mutant 'a stream that is kept open outlives its peer' StreamBudgetTests#aStreamThatIsKeptOpenHoldsOnlyAPersistentPermitUntilItEnds \
  InboundStream.java ' || this.state == State.KEPT_OPEN' ''
mutant 'bytes after a request are collected' StreamBudgetTests#aCompleteRequestKeepsOnlyItsOwnBytesUntilItIsAnswered \
  InboundStream.java 'this.state != State.READING' 'false'
mutant 'a request with a reply keeps its bytes' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  InboundStream.java $'this.replied = true;\n\t\treleaseRequest();' 'this.replied = true;'
mutant 'a request without a reply keeps its bytes' StreamBudgetTests#aCompleteRequestKeepsOnlyItsOwnBytesUntilItIsAnswered \
  InboundStream.java $'releaseRequest();\n\t\tif (this.state != State.WRITING' $'\n\t\tif (this.state != State.WRITING'
mutant 'a request that is kept open keeps its bytes' StreamBudgetTests#aStreamThatIsKeptOpenHoldsOnlyAPersistentPermitUntilItEnds \
  InboundStream.java $'boolean resetOnExit) {\n\t\treleaseRequest();' $'boolean resetOnExit) {\n\t\t'
mutant 'a request whose handler throws keeps its bytes' StreamBudgetTests#aRequestWhoseHandlerThrowsReturnsItsBytes \
  InboundStream.java $'finally {\n\t\t\tclose();' 'finally { closeAndRelease();'
mutant 'an incomplete request keeps its bytes' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java $'State.READING) {\n\t\t\treleaseRequest();' $'State.READING) {\n\t\t\t'
mutant 'an incomplete request outlives its peer' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java $'State.READING) {\n\t\t\tonPeerClosed();' $'State.READING) {\n\t\t\t'
mutant 'an incomplete request outlives its timeout' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java 'dropStream(TransportDrop.STREAM_TIMEOUT);' ''
mutant 'a reply ignores the budget' StreamBudgetTests#aReplyOverTheBudgetIsNotSent \
  InboundStream.java 'tryReserve(frame.length)' 'tryReserve(frame.length) && false'
mutant 'a reply keeps its bytes' StreamBudgetTests#aReplyReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java 'this.engine.budget.release(this.reservedReplyBytes);' ''
mutant 'a reply outlives its peer' StreamBudgetTests#aReplyReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java 'this.state == State.LINGERING ||' ''
mutant 'a reply outlives its timeout' StreamBudgetTests#aReplyReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java $'== State.LINGERING) {\n\t\t\tcloseAndRelease();' $'== State.LINGERING) {\n\t\t\t'
mutant 'a stream outlives an error' StreamBudgetTests#aReplyReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java 'describe(cause));' 'describe(cause)); return;'
mutant 'a stream outlives its channel' StreamBudgetTests#aReplyReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java $'}\n\t\tonPeerClosed();' '}'
mutant 'a reply waits for its peer to close' StreamBudgetTests#aReplyDoesNotWaitForTheStreamTimeoutIfItsPeerDoesNotClose \
  InboundStream.java 'LINGER_NANOS, this::closeAndRelease' 'LINGER_NANOS, () -> { }'
mutant 'an ended stream keeps its timer' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  InboundStream.java $'State.ENDED;\n\t\tthis.timeoutTimer.cancel();' $'State.ENDED;\n\t\t'
mutant 'the stream budget ignores the memory limit' UnauthenticatedStreamTests#streamsAreLimitedByDefaultAndTheirBytesAndCopiesByAFifthOfTheMemory \
  GossipCore.java 'Math.min(this.config.transport().inboundByteBudget(),' 'Math.max(this.config.transport().inboundByteBudget(),'
mutant 'connections are not limited' HostileStreamTests#theTotalNumberOfStreamsIsLimitedAcrossAllAddresses \
  StreamLimits.java 'this.total >= this.max ||' ''
mutant 'an address has no limit of streams' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  StreamLimits.java '|| this.countByAddress.getOrDefault(from, 0) >= this.maxPerAddress' ''
mutant 'a stream stays in the total' UnauthenticatedStreamTests#aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered \
  StreamLimits.java 'this.total--;' ''
mutant 'a stream stays counted for its address' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  StreamLimits.java '(count == 1) ? null : count - 1' 'count'
mutant 'an address without streams is remembered' StreamBudgetTests#anIncompleteRequestReturnsItsBytesWhenItsStreamEnds \
  StreamLimits.java '(count == 1) ? null : count - 1' 'count - 1'
mutant 'a persistent connection still counts as a stream' StreamBudgetTests#aStreamThatIsKeptOpenHoldsOnlyAPersistentPermitUntilItEnds \
  Permit.java 'leaveLimit();' ''
mutant 'a persistent connection keeps its permit' StreamBudgetTests#aStreamThatIsKeptOpenHoldsOnlyAPersistentPermitUntilItEnds \
  Permit.java 'this.limits = this.persistentLimits;' ''
mutant 'a byte budget has no limit' UnauthenticatedStreamTests#aRequestKeepsItsBytesAfterAResetUntilItIsDecoded \
  ByteBudget.java 'bytes > this.availableBytes' 'false'
mutant 'a frame ignores the budget' UnauthenticatedStreamTests#aRequestKeepsItsBytesAfterAResetUntilItIsDecoded \
  FrameBuffer.java 'throw new FrameRefusedException(TransportDrop.BYTE_BUDGET,' 'new FrameRefusedException(TransportDrop.BYTE_BUDGET,'
mutant 'a complete frame keeps its spare bytes' StreamBudgetTests#aCompleteRequestKeepsOnlyItsOwnBytesUntilItIsAnswered \
  FrameBuffer.java 'this.budget.release(this.reservedBytes - end);' ''
mutant 'a released frame keeps its bytes' UnauthenticatedStreamTests#aRequestKeepsItsBytesAfterAResetUntilItIsDecoded \
  FrameBuffer.java 'this.budget.release(this.reservedBytes);' ''
mutant 'an incomplete reply keeps its bytes' StreamBudgetTests#anIncompleteReplyReturnsItsBytesWhenItsStreamEnds \
  OutboundStream.java 'releaseReply();' ''
mutant 'the reply of a seed outlives its timeout' ExchangeTests#aReplyThatTricklesDoesNotProlongTheDeadline \
  OutboundStream.java 'this::onTimeout' '() -> { }'
mutant 'a refused reply keeps its bytes' ExchangeTests#aReplyOverTheByteBudgetIsRefused \
  OutboundStream.java 'failExchange(ex);' ''
mutant 'bytes after a reply are collected' StreamBudgetTests#onlyOneReplyIsReadEvenIfTheStreamStaysOpen \
  OutboundStream.java 'this.callbackNotified || this.replyBuffer == null' 'this.replyBuffer == null'
mutant 'a link starts a large frame before its greeting' LinkLimitsTests#aPeerWithoutTheKeyCannotStartALargeFrameOrStayConnected \
  InboundLink.java 'this.admitted ? this.engine' 'true ? this.engine'
mutant 'an unfinished frame of a link is free' LinkLimitsTests#anUnfinishedFrameReservesOnlyWhatArrivesUntilTheStreamTimeout \
  InboundLink.java '!budget().tryReserve(size)' 'false'
mutant 'an unfinished frame of a link keeps its bytes' LinkLimitsTests#anUnfinishedFrameReservesOnlyWhatArrivesUntilTheStreamTimeout \
  InboundLink.java 'budget().release(this.reservedBytes);' ''
mutant 'links are not limited' LinkLimitsTests#theIdlestLinkIsEvictedAtTheLimit \
  InboundLink.java 'inboundLinks.size() >= MAX_LINKS' 'inboundLinks.size() < 0'
mutant 'the unsent bytes of a link are free' LinkLimitsTests#unsentBytesOfAllLinksShareOneBudget \
  OutboundLink.java 'this.links.reserve(length);' ''
mutant 'an ended link keeps its unsent bytes' LinkLimitsTests#unsentBytesOfAllLinksShareOneBudget \
  OutboundLink.java 'this.links.release(this.unsentBytes);' ''
