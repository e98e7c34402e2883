# The verdict of a start, and what the startup waits for. src/testing/scripts/mutants.sh reads this file.

mutant 'any address can refuse the startup' SeedEvidenceTests#anExpiredAddressCannotRefuse \
  JoinEvidence.java 'if (isSeed(seen.address)) {' 'if (true) {'
mutant 'an address of the snapshot can refuse the startup' SeedEvidenceTests#anAddressOfTheSnapshotCannotRefuse \
  JoinEvidence.java 'if (isSeed(seen.address)) {' 'if (isSeed(seen.address) || !seen.name.isEmpty()) {'
mutant 'a former seed can refuse the startup' ArrivalTests#aForeignSeedThatDropsOutOfTheListDoesNotFailAColdStart \
  SourceEvidence.java 'this.addresses.clear();' ''
mutant 'an expired row can refuse the startup' SeedEvidenceTests#anExpiredAddressCannotRefuse \
  SeedListing.java '!expired.test(lookup.seed())' 'true'
mutant 'an expired row of a slow table can refuse the startup' SeedEvidenceTests#anExpiredAddressOfASlowSourceCannotRefuse \
  SeedSource.java 'randomSubsetOf(this.lateSeeds), this::isExpired' 'randomSubsetOf(this.lateSeeds), (seed) -> false'
mutant 'a seed that has exited still refuses' SeedEvidenceTests#aRefusalEndsWithItsMemberButNotWithABrokenConnection \
  JoinEvidence.java 'Streams.isConnectionRefused(cause)' 'Streams.isConnectionRefused(cause) && !is(address, Kind::isRefusal)'
mutant 'a broken connection erases a refusal' SeedEvidenceTests#aRefusalEndsWithItsMemberButNotWithABrokenConnection \
  JoinEvidence.java 'connected && !is(address, Kind::isRefusal)' 'connected'
mutant 'a wait that begins after a refusal passes' SeedEvidenceTests#aRefusalFailsOnlyTheWaitsOfApplicationsThatNeedTheCluster \
  Arrival.java 'refusalPending || this.state == ArrivalState.REFUSED' 'refusalPending'
mutant 'a pause counts toward the grace' ArrivalTests#aPauseOfTheMemberDoesNotUseUpItsGrace \
  Arrival.java 'paused > CHECK_INTERVAL.toNanos()' 'false'
mutant 'a failed merge is an admission' JoinEvidenceTests#aMergeThatFailsProvesNothing \
  JoinEvidence.java 'Fact.ADMITTED, admitted)' 'Fact.ADMITTED, true)'
mutant 'a namesake does not delay the start' NamesakeTests#onlyOneCloneStarts \
  Verdict.java 'facts.contains(Fact.NAMESAKE)' 'false'
mutant 'two searching namesakes wait for each other' NamesakeTests#onlyOneCloneStarts \
  Namesakes.java 'order < 0' 'order != 0'
mutant 'a member waits for itself' NamesakeTests#aMemberThatMeetsItselfThroughAnAliasDoesNotWait \
  Namesakes.java 'order < 0' 'order <= 0'
mutant 'an unreachable seed is a namesake' JoinEvidenceTests#aStateThatListsOnlyThisMemberIsNotFromANamesake \
  Namesakes.java ': order != 0;' ': true;'
mutant 'a restarted namesake is still awaited' NamesakeTests#aCloneDoesNotWaitForOneThatHasRestartedAndNowWaitsForIt \
  Namesakes.java $'\tforget(address);' ''
mutant 'the wait for a namesake uses up the minute' NamesakeTests#aPausedInstanceIsAwaitedForAMinuteRegardlessOfTheWaitSoFar \
  Arrival.java 'remaining.isPositive()' 'false'
mutant 'an advertised loopback address does not fail the start' AdvertisedLoopbackTests#twoHostsThatListEachOtherBothFail \
  SeedListing.java 'remote.isPresent()' 'false'

mutant 'the startup waits for no map' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  StateWait.java 'this.enabled = isEnabled(runtime);' 'this.enabled = false;'
mutant 'the startup does not wait for the fetch' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  StateWait.java 'fetchWait.run();' ''
mutant 'the startup does not wait for a loader' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  StateWait.java 'loaded = this.maps.load();' 'loaded = CompletableFuture.completedFuture(this.maps.load());'
mutant 'the web server does not wait for the maps' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  StateWaitLifecycle.java 'this.wait.run();' ''
mutant 'a map that is created late is not awaited' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  DefaultReplicatedMaps.java 'wait != null && !isCreated(open)' 'false'
mutant 'readiness does not wait for the listeners' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  StateWait.java 'this.enabled && limit.isPositive()' 'false'
mutant 'a map can be read before the fetch' MapWaitTests#eachStepOfTheStartupWaitsForTheMaps \
  MapEventPublisher.java 'deferLoaders(runtime.waitsForJoin())' 'deferLoaders(false)'
mutant 'an unknown name is absent without a direct lookup' FirstStartTests#withoutADirectLookupAMemberFindsItsClusterAfterAnOutage \
  SystemDns.java 'if (!addresses.isEmpty()) {' 'if (true) {'
mutant 'a missing name is absent without a network' FirstStartTests#withoutANetworkAMissingNameFailsTheStart \
  SeedListing.java 'return lookup.error() == null' 'return true'
mutant 'an empty provider is an answer without a network' FirstStartTests#withoutANetworkAMissingNameFailsTheStart \
  SeedListing.java 'this.distrustsEmptyAnswer = true;' ''
mutant 'another host admits a member that advertises loopback' MissingNetworkTests#aClusterThatConnectsDuringTheWaitDoesNotAdmitTheMember \
  JoinEvidence.java 'this.offline && peers()' 'false && peers()'
mutant 'the hosts file shows that the name server works' FirstStartTests#theHostsFileDoesNotShowThatTheNameServerWorks \
  SeedListing.java '.filter(this::isKnownToNameServer)' ''
mutant 'the own name excuses the names of another domain' FirstStartTests#theOwnNameSaysNothingAboutAnotherDomain \
  SeedListing.java 'domains.contains(domainOf(lookup.seed()))' '!domains.isEmpty()'
mutant 'an outage of a .local search domain is an answer' FreshLookupTests#theRepliesDecideWhetherANameIsAbsent \
  NameSearch.java '(domain) -> isIn(domain, name)' '(domain) -> false'
mutant 'an admitted member waits for a silent seed' ArrivalTests#onlyAnAdmissionByTheOwnApplicationEndsTheWaitForASilentSeed \
  Arrival.java $'switched off.\n\t\t\tthis.attempted.complete(null);' 'switched off.'
mutant 'an unreachable holder counts as lost' UnreachableHolderTests#theFetchFailsWithBothAddressesWheneverTheMapIsOpened \
  CatchUp.java 'hiddenHolder().isEmpty() && ' ''
mutant 'a lost host behind NAT stops its replacement' UnreachableHolderTests#aReplacementStartsIfTheHostIsLostAfterTheAdmission \
  SeedAliases.java 'this.aliases.remove(alias.address);' ''
mutant 'a holder that has answered is still blamed' UnreachableHolderTests#aHolderThatHasBecomeReachableIsNotBlamedForAStateThatFails \
  CatchUp.java $'(String member) {\n\t\tthis.lastHiddenHolder = null;' '(String member) {'
mutant 'events overtake an ordered refresh listener' StartingMemberTests#anOrderedRefreshListenerFinishesBeforeAnythingIsDelivered \
  ContextSubscriber.java 'return LOWEST_PRECEDENCE;' 'return HIGHEST_PRECEDENCE;'
