# mDNS. src/testing/scripts/mutants.sh reads this file.

mutant 'the mDNS responder gets too large a subnet' MdnsAnnouncementTests#onlyTheSubnetOfTheInterfaceIsAnswered \
  MdnsAnnouncement.java 'each.getNetworkPrefixLength()' '16'
mutant 'the mDNS responder gets a fast clock' MdnsAnnouncementTests#unicastResponsesAreLimited \
  MdnsAnnouncement.java 'source, System.nanoTime()' 'source, System.nanoTime() * 1000'
mutant 'a multicast mDNS response goes to the querier' MdnsAnnouncementTests#queriesFromTheMdnsPortGetOneMulticastResponsePerSecond \
  MdnsAnnouncement.java 'response.destination()' 'source'
mutant 'an mDNS query can have any length' MdnsResponderTests#badDatagramsLogNothingAndClosingEndsTheThread \
  MdnsAnnouncement.java 'MAX_QUERY_BYTES = 1500' 'MAX_QUERY_BYTES = 65536'
mutant 'a burst of mDNS responses has no limit' MdnsResponderTests#unicastResponsesAreLimitedForAllSourcesTogether \
  MdnsResponder.java 'Math.min(MAX_CREDIT_NANOS,' 'Math.min(Long.MAX_VALUE,'
mutant 'unicast mDNS responses have no limit' MdnsResponderTests#unicastResponsesAreLimitedForAllSourcesTogether \
  MdnsResponder.java 'this.creditNanos -= UNICAST_INTERVAL_NANOS;' ''
mutant 'multicast mDNS responses have no limit' MdnsResponderTests#atMostOneResponsePerSecondIsMulticast \
  MdnsResponder.java 'this.multicastLimit.tryAcquire(nanoTime)' 'true'
mutant 'mDNS answers any subnet' MdnsResponderTests#onlyASourceOnTheLinkIsAnswered \
  MdnsResponder.java 'subnet.contains(source)' 'true'
mutant 'mDNS answers link-local addresses of any link' MdnsResponderTests#onlyASourceOnTheLinkIsAnswered \
  MdnsResponder.java 'scopeOf(source) == scopeOf(subnet.network())' 'true'
mutant 'an mDNS lookup keeps every seed' MdnsTests#aLookupKeepsAtMost512SeedsBesidesItsOwnAddress \
  MdnsLookup.java 'found.size() < MAX_SEEDS' 'true'
