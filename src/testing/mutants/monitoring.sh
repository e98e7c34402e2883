# The meters, the broadcast queue of the endpoint, and the diagnosis. src/testing/scripts/mutants.sh reads this file.

mutant 'the endpoint omits refused events' ClusterEndpointTests#theBroadcastQueueIncludesEveryQueueBothBacklogsAndRefusedEvents \
  ClusterDescriptor.java ' + refused, depths' ', depths'
mutant 'the traffic swaps its directions' ClusterMeterValuesTests#eachSeriesShowsItsOwnSources \
  ClusterMeters.java 'metrics.bytes(direction)' 'metrics.bytes(Direction.values()[1 - direction.ordinal()])'
mutant 'each depth shows the membership queue' ClusterMeterValuesTests#eachSeriesShowsItsOwnSources \
  ClusterMeters.java 'broadcastQueueDepth(queue)' 'broadcastQueueDepth(QueueKind.MEMBERSHIP)'
mutant 'a symptom is listed beside its cause' FirstStartLogTests#closedConnectionsAreNotListedBesideTheirCause \
  diagnosis/Findings.java 'this.findingsByRank.values().forEach((rank) -> rank.remove(symptom));' ''
