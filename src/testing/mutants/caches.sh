# Cluster-wide cache eviction. src/testing/scripts/mutants.sh reads this file.

mutant 'a destroyed manager still gets evictions' ScopedCacheManagerTests#anEvictionReachesTheManagerThatARefreshHasCreatedAndIsSentOnce \
  CacheManagerPostProcessor.java 'this.caches.get().removeCacheManager(manager);' ''
mutant 'an eviction outside a request fails' ScopedCacheManagerTests#anEvictionOutsideARequestReachesTheManagersOfRunningRequests \
  KnownManager.java 'catch (ScopeNotActiveException ex)' 'catch (ArithmeticException ex)'
