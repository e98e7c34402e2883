# Cluster-wide cache eviction. src/testing/scripts/mutants.sh reads this file.

mutant 'a closed manager fails an eviction' ScopedCacheManagerTests#anEvictionReachesTheManagerThatARefreshHasCreatedAndIsSentOnce \
  CacheManagerPostProcessor.java 'this.caches.get().onDestroyed(manager);' ''
mutant 'a store misses evictions between its managers' ScopedCacheManagerTests#aStoreThatOutlivesItsManagerKeepsItsValuesUntilItMissesAnEviction \
  ListedCache.java 'this.scopedStores.recordEviction();' ''
mutant 'an eviction outside a request fails' ScopedCacheManagerTests#anEvictionOutsideARequestReachesTheManagersOfRunningRequests \
  KnownManager.java 'catch (ScopeNotActiveException ex)' 'catch (ArithmeticException ex)'
mutant 'a load is dated from its miss' StaleLoadTests#aValueFromASnapshotThatPrecedesAnEvictionIsDiscardedAtTheEnd \
  TransactionManagerPostProcessor.java 'clock().beginTransaction(transaction);' ''
mutant 'every request dates its loads' StaleLoadTests#aLoadIsDatedFromItsRequestOnlyUnderOpenInView \
  CacheClock.java 'unit.hasPersistenceContext.getAsBoolean()' 'true'
mutant 'an own eviction hides an earlier one' StaleLoadTests#theOwnEvictionsOfARequestAreIgnoredButDoNotHideThoseOfOthers \
  CacheClock.java 'previous <= unit.knownUntil(cache, slot)' 'true'
mutant 'own evictions count against a request' StaleLoadTests#theOwnEvictionsOfARequestAreIgnoredButDoNotHideThoseOfOthers \
  ListedCache.java 'this.clock.onOwnChange(this, slot, previous, time);' ''
