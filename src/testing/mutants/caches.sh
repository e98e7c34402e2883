# Cluster-wide cache eviction. src/testing/scripts/mutants.sh reads this file.

mutant 'a destroyed manager stays tracked' ScopedCacheManagerTests#aDestroyedManagerIsForgottenEvenIfItsCacheIsInUse \
  CacheManagerPostProcessor.java 'this.caches.get().onDestroyed(manager);' ''
mutant 'a closed manager fails an eviction' ScopedCacheManagerTests#aScopedManagerThatIsClosedWithoutNoticeFailsNoEviction \
  ListedCache.java '!manager.tryForget()' 'true'
mutant 'a kept cache is not cleared' ScopedCacheManagerTests#aCacheThatTheApplicationKeepsIsClearedBeforeUseIfItIsBehind \
  CacheHandle.java 'this.known.markUsed(this.listedCache, this.target);' ''
mutant 'an own change hides a missed eviction' ScopedCacheManagerTests#aCacheThatTheApplicationKeepsStillCachesUntilItMissesAnEviction \
  ScopedStores.java 'compareAndSet(count - 1, count)' 'set(count)'
mutant 'a store misses evictions between its managers' ScopedCacheManagerTests#aStoreThatOutlivesItsManagerKeepsItsValuesUntilItMissesAnEviction \
  ListedCache.java 'this.scopedStores.recordEviction(except);' ''
mutant 'an eviction outside a request fails' ScopedCacheManagerTests#anEvictionOutsideARequestReachesTheManagersOfRunningRequests \
  KnownManager.java 'catch (ScopeNotActiveException ex)' 'catch (ArithmeticException ex)'
mutant 'a load is dated from its miss' StaleLoadTests#aValueFromASnapshotThatPrecedesAnEvictionIsDiscardedAtTheEnd \
  TransactionManagerPostProcessor.java 'clock().beginTransaction(transaction);' ''
mutant 'a timed-out transaction stays in the clock' StaleLoadTests#aTransactionThatTimesOutBeforeItsCommitLeavesTheClock \
  ThreadSynchronization.java 'this.onUnknownOutcome.run();' ''
mutant 'every request dates its loads' StaleLoadTests#aLoadIsDatedFromItsRequestOnlyUnderOpenInView \
  CacheClock.java 'unit.hasPersistenceContext.getAsBoolean()' 'true'
mutant 'an own eviction hides an earlier one' StaleLoadTests#theOwnEvictionsOfARequestAreIgnoredButDoNotHideThoseOfOthers \
  CacheClock.java 'previous <= unit.knownUntil(cache, slot)' 'true'
mutant 'own evictions count against a request' StaleLoadTests#theOwnEvictionsOfARequestAreIgnoredButDoNotHideThoseOfOthers \
  ListedCache.java 'this.clock.onOwnChange(this, slot, previous, time);' ''
