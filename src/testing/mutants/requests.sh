# The bounds on the requests and replies that streams carry. src/testing/scripts/mutants.sh reads this file.

mutant 'a merged state stays queued' PushPullTests#requestsReleaseTheirSlotsAndTheirMemory \
  StateMerger.java $'this.merges.remove();\n\t\tif (isMerging())' 'if (false)'
mutant 'the reply of a seed is released before it is decoded' UnauthenticatedStreamTests#theReplyOfASeedKeepsItsBytesUntilItIsDecoded \
  Streams.java 'decodeReplyAsync(reply, release, handler);' 'release.run(); decodeReplyAsync(reply, release, handler);'
mutant 'any number of replies are decoded at a time' UnauthenticatedStreamTests#fourRepliesAreDecodedAtATime \
  Streams.java 'CODEC_THREADS = 4' 'CODEC_THREADS = 1000'
mutant 'the reply of a seed keeps its bytes' UnauthenticatedStreamTests#theReplyOfASeedKeepsItsBytesUntilItIsDecoded \
  Streams.java 'releaseFrame.run();' ''
mutant 'a decompressed copy ignores the memory limit' UnauthenticatedStreamTests#streamsAreLimitedByDefaultAndTheirBytesAndCopiesByAFifthOfTheMemory \
  GossipParts.java 'Math.min(CodecSettings.DEFAULT_MAX_STREAM' 'Math.max(CodecSettings.DEFAULT_MAX_STREAM'
mutant 'any number of requests are decoded at a time' UnauthenticatedStreamTests#twoRequestsAreDecodedAtATime \
  InboundRequests.java 'CODEC_THREADS = 2' 'CODEC_THREADS = 1000'
mutant 'a decoded request ignores the budget' UnauthenticatedStreamTests#aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget \
  InboundRequests.java 'tryReserve(size)' 'tryReserve(size) && false'
mutant 'the members in a request are free' PushPullTests#anOversizedEntryCountsTowardTheMemoryBudgetWithItsActualSize \
  InboundRequests.java 'InboundRequests::estimateBytes' '(node) -> 0'
mutant 'the user state in a request is free' UnauthenticatedStreamTests#aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget \
  InboundRequests.java 'state.userState().length + state.nodes()' 'state.nodes()'
mutant 'a channel message is free' UnauthenticatedStreamTests#aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget \
  InboundRequests.java 'extension.length()' '0'
mutant 'a user message is free' UnauthenticatedStreamTests#aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget \
  InboundRequests.java '-> user.payload().length' '-> 0'
mutant 'a handled request keeps its memory' PushPullTests#requestsReleaseTheirSlotsAndTheirMemory \
  InboundRequests.java 'request.releaseMemory();' ''
mutant 'a state that waits to be encoded is free' UnauthenticatedStreamTests#theStateForAReplayedRequestCountsAgainstTheBudgetUntilItIsEncoded \
  InboundRequests.java '? state.userState().length +' '?'
mutant 'an encoded state keeps its memory' UnauthenticatedStreamTests#theStateForAReplayedRequestCountsAgainstTheBudgetUntilItIsEncoded \
  InboundRequests.java 'this.memory.adjustUsed(-size);' ''
mutant 'a state that cannot be encoded keeps its memory' UnauthenticatedStreamTests#aStateThatCannotBeEncodedReturnsItsBytesAndThoseOfItsRequest \
  InboundRequests.java $'Error ex) {\n\t\t\t\tthis.memory.adjustUsed(-size);' $'Error ex) {\n\t\t\t\t'
mutant 'a request that fails in the codec keeps its permit' UnauthenticatedStreamTests#aStateThatCannotBeEncodedReturnsItsBytesAndThoseOfItsRequest \
  InboundRequests.java 'this.context.runtime().execute(reply::abort);' ''
mutant 'a request that cannot be decrypted keeps its permit' UnauthenticatedStreamTests#aRequestKeepsItsBytesAfterAResetUntilItIsDecoded \
  InboundRequests.java 'sendReply(reply, new Message.ErrorReply(String.valueOf(refusal.getMessage())));' ''
mutant 'a request with another label keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  InboundRequests.java 'reply.send(RefusalTrailer.append(StreamCodec.encodeLabelRefusal(), this.context.application()));' ''
mutant 'a dropped request keeps its permit' UnauthenticatedStreamTests#aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget \
  InboundRequests.java 'reply.close();' ''
mutant 'a user message keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  InboundRequests.java 'this.reply.close();' ''
mutant 'a channel message keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  InboundRequests.java $'STATUS -> {\n\t\t\t\t\tthis.reply.close();' 'STATUS -> {'
mutant 'a ping for another member keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  InboundRequests.java $'ack == null) {\n\t\t\t\tthis.reply.close();' $'ack == null) {\n\t\t\t\t'
mutant 'a request of an unknown kind keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  InboundRequests.java $'UNKNOWN_TYPE, this.from);\n\t\t\tthis.reply.close();' $'UNKNOWN_TYPE, this.from);\n\t\t\t'
mutant 'a decoder keeps its thread' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  LimitedExecutor.java 'this.runningCount--;' ''
mutant 'a merged state keeps its memory' PushPullTests#requestsReleaseTheirSlotsAndTheirMemory \
  sync/PushPull.java $'done.run();\n\t\t}, (cause)' $'\n\t\t}, (cause)'
mutant 'a state that is not merged keeps its memory' PushPullTests#requestsReleaseTheirSlotsAndTheirMemory \
  sync/PushPull.java $'cause);\n\t\t\tdone.run();' 'cause);'
mutant 'the state of another cluster keeps its memory' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  sync/PushPull.java 'done.run();' ''
mutant 'the state of another cluster keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  sync/PushPull.java 'refused.run();' ''
mutant 'exchanges are not limited' UnauthenticatedStreamTests#anExchangeOverTheLimitIsRefusedAndReleasedImmediately \
  sync/PushPull.java 'this.inboundExchanges >= MAX_INBOUND_EXCHANGES' 'false'
mutant 'an exchange keeps its slot' PushPullTests#requestsReleaseTheirSlotsAndTheirMemory \
  sync/PushPull.java 'this.inboundExchanges--;' ''
mutant 'an exchange over the limit keeps its permit' UnauthenticatedStreamTests#anExchangeOverTheLimitIsRefusedAndReleasedImmediately \
  sync/PushPull.java $'STREAM_LIMIT, peer);\n\t\t\trefused.run();' $'STREAM_LIMIT, peer);\n\t\t\t'
mutant 'an exchange over the limit keeps its memory' UnauthenticatedStreamTests#anExchangeOverTheLimitIsRefusedAndReleasedImmediately \
  sync/PushPull.java $'done.run();\n\t\t\treturn;\n\t\t}\n\t\tthis.inboundExchanges++' $'\n\t\t\treturn;\n\t\t}\n\t\tthis.inboundExchanges++'
mutant 'a watch for another member keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  SocketFailureDetector.java 'connection.close();' ''
mutant 'a watch after a leave keeps its permit' UnauthenticatedStreamTests#everyKindOfRequestReturnsItsPermitAndItsBytes \
  SocketFailureDetector.java $'(this.localMemberLeft) {\n\t\t\tconnection.close();' $'(this.localMemberLeft) {\n\t\t\t'
mutant 'channel responses ignore the budget' ExtensionHostTests#unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember \
  DefaultExtensionHost.java 'this.streamsByRecipient.containsKey(to)' 'false'
mutant 'a channel response that is sent keeps its bytes' ExtensionHostTests#unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember \
  DefaultExtensionHost.java 'onStreamEnded(to, size);' ''
mutant 'a channel response that fails keeps its bytes' ExtensionHostTests#unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember \
  DefaultExtensionHost.java $'(cause) -> {\n\t\t\tonStreamEnded(to, size);' $'(cause) -> {\n\t\t\t'
mutant 'channel responses stay in the total' ExtensionHostTests#unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember \
  DefaultExtensionHost.java 'this.unsentBytes -= size;' ''
mutant 'channel responses stay counted for their member' ExtensionHostTests#unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember \
  DefaultExtensionHost.java '(count == 1) ? null : count - 1' 'count'
mutant 'the class name in a refusal is unbounded' DirectQueryTests#theClassNameInARefusalIsBoundedAndSafeToDisplay \
  OutgoingQuery.java 'SafeText.of(thrown)' 'thrown'
