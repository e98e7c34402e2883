# Endpoints, RPC, scripts, and untrusted data. src/testing/scripts/mutants.sh reads this file.

mutant 'a module reads serialized objects' ModuleArchitectureTests#nothingReadsSerializedObjectsOrWritesToTheStandardStreams \
  RemoteEventsLostEvent.java '@Override' 'Object read(java.io.ObjectInputStream in) throws Exception { return in.readObject(); } @Override'
mutant 'the keys endpoint is writable' WriteOperationSecurityTests#exposingTheEndpointsEnablesNoWriteOperation \
  ClusterKeysEndpoint.java 'Access.READ_ONLY' 'Access.UNRESTRICTED'
mutant 'the refresh endpoint is writable' ModuleArchitectureTests#noEndpointIsWritableByDefault \
  ClusterRefreshEndpoint.java 'Access.NONE' 'Access.UNRESTRICTED'
mutant 'the console ignores the servlet path' ConsoleSecurityTests#noSpellingOfAPathReachesTheConsoleWithoutALogin \
  ServletRequests.java 'http.getRequestURI()' '(http.getPathInfo() != null) ? http.getPathInfo() : http.getRequestURI()'
mutant 'the RPC port is on by default' AgentIntegrationTests#theRpcServerIsDisabledByDefault \
  RpcProperties.java '@DefaultValue("false") boolean enabled' '@DefaultValue("true") boolean enabled'
mutant 'a shell runs the name of an event' EventHandlersTests#aShellInterpretsTheScriptButNothingFromTheNetwork \
  handler/Handler.java '"-c", script)' '"-c", "(eval : $SERF_USER_EVENT); " + script)'
mutant 'each member gets a meter' HostileNamesTests#tenThousandNamesCreateNoMeters \
  ClusterMeters.java 'bindDrops(meters);' 'bindDrops(meters); this.memberlist.subscribeToMembers((change, member) -> registry.counter("changes", "member", member.name()));'
mutant 'a module logs a name without escaping it' UntrustedTextTests#textFromOtherMembersIsEscapedBeforeItIsLoggedOrThrown \
  handler/QueryResponder.java 'SafeText.of(query.name())' 'query.name()'
mutant 'nesting is not limited' MessageCodecTests#theNestingDepthOfAnUnknownFieldIsLimited \
  MsgpackScanner.java 'MAX_DEPTH = 16' 'MAX_DEPTH = 100_000'
mutant 'decompression is not limited' PacketCodecTests#droppingABombAllocatesLessThanTwiceThePacketLimit \
  PacketDecoder.java 'this.settings.maxPacketDecompressedBytes()' 'Integer.MAX_VALUE'
mutant 'the console records query arguments' ConsoleWebTests#theHistoryOmitsTheArgumentsOfCallsAndQueries \
  HistoryRecorder.java 'query.name(), null)' 'query.name(), new String(query.payload()))'
mutant 'the RPC port needs no key' RpcServerConfigTests#anAddressThatOthersCanReachNeedsAKey \
  RpcServerConfig.java '!ip.isLoopbackAddress()' 'false'
mutant 'guessing the RPC key is not throttled' RpcSessionTests#manyConnectionsFromOneAddressGuessNoFasterThanOne \
  AuthThrottle.java '!this.authFailures.isOverLimit(client)' 'true'
mutant 'line breaks are not escaped' HostileTrafficTests#aHostileNameIsOneLineInTheLog \
  SafeText.java "text.charAt(i) < ' ' ||" ''
