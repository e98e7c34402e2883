# Prometheus alert rules. Load them with rule_files. They support scrape intervals of up to 60 seconds.
# Members with the same cluster label (membership.cluster-name) form one cluster, regardless of their job label.
# One comparison a line, with spaces around the operator: the build's test relies on it to evaluate each.
# `promtool test rules alerts-test.yml` shows when each fires and when it does not.
groups:
  - name: membership
    rules:
      - alert: MembershipMemberFailed
        expr: max by (cluster) (membership_members{status="failed"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} member(s) of {{ or $labels.cluster `the cluster` }} failed"
          description: >-
            A member crashed or is unreachable. It is remembered for
            membership.members.reconnect-timeout; `serf force-leave -prune NAME` or
            DELETE /actuator/cluster/{name} removes it from all members immediately.

      - alert: MembershipViewsDiffer
        expr: >-
          max by (cluster) (membership_members{status="alive"}) - min by (cluster) (membership_members{status="alive"}) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ or $labels.cluster `the cluster` }} do not agree on who is alive"
          description: >-
            For minutes, some members have seen {{ $value }} more alive members than others: the network is probably
            partitioned. Compare the panel "Alive count by member".

      - alert: MembershipAlone
        expr: >-
          sum by (job, cluster, instance) (membership_members{status=~"alive|suspect"}) <= 1
          and on (cluster) count by (cluster) (membership_health_score) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} sees no other member"
          description: >-
            Other members of the cluster are scraped, but this one knows only itself: its seeds are not reachable, or its keys differ. Look at its log, and at the drops by reason.

      - alert: MembershipJobWithoutOwner
        expr: max by (cluster, name) (membership_job_owner) < 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.name }} of {{ or $labels.cluster `the cluster` }} has no owner"
          description: >-
            No member runs its methods. For @OnOwner, the candidates have no quorum; for a name that starts with
            leader:, the voters have no majority. The latest missed run is made up when a member takes over.

      - alert: MembershipNoQuorum
        expr: membership_quorum < 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: >-
            It sees too few members to act for the cluster, so it does no work that only one member should do. The
            network is split and it is in the smaller part, many members have failed, or it has met no other.

      - alert: MembershipSuspicionStorm
        expr: >-
          sum by (cluster) (increase(membership_suspicions_total{outcome="started"}[5m]))
          / count by (cluster) (membership_health_score) > 5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ or $labels.cluster `the cluster` }} suspect each other"
          description: >-
            Each member has seen {{ $value | printf "%.0f" }} suspicions in 5 minutes on average. Look for loss in the
            network, overload, or throttled containers: health scores and stalls show which members are unhealthy.

      - alert: MembershipFalselyAccused
        expr: increase(membership_refutations_total[10m]) > 5
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running but repeatedly suspected"
          description: It answers too late or its packets are lost. Look at its stalls, its CPU limit, and its network.

      - alert: MembershipUdpBlocked
        expr: increase(membership_probes_total{outcome="tcp"}[10m]) > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reaches other members by TCP but not by UDP"
          description: A firewall or proxy probably lets only TCP through. Gossip needs both on the same port. With packets=tcp, a firewall drops open connections.

      - alert: MembershipUnhealthy
        expr: membership_health_score > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is locally unhealthy (score {{ $value }})"
          description: Its probes fail or it must refute accusations, so it has slowed down its probing. It detects failures late.

      - alert: MembershipLoopStalled
        expr: membership_heartbeat_age_seconds > 10
        labels:
          severity: critical
        annotations:
          summary: "The event loop of {{ $labels.instance }} has been stalled for {{ $value | humanizeDuration }}"
          description: The process answers scrapes, but its membership protocol does not run. Take a thread dump.

      - alert: MembershipLoopStalls
        expr: increase(membership_stalls_total[10m]) > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} stalls often"
          description: Long garbage collections, a CPU limit that is too low, or a starved machine.

      - alert: MembershipQueueGrowing
        expr: >-
          sum by (job, cluster, instance) (membership_broadcast_queue_depth) > 500
          and sum by (job, cluster, instance) (deriv(membership_broadcast_queue_depth[10m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} broadcasts waiting, and more each minute"
          description: The application broadcasts faster than gossip can carry. Beyond the limit user broadcasts are dropped.

      - alert: MembershipBroadcastsDropped
        expr: increase(membership_broadcast_dropped_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} drops user broadcasts"
          description: Its queue is full. Broadcast less, or send large or frequent data directly.

      - alert: MembershipBroadcastsUndelivered
        expr: increase(membership_topic_undelivered_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $labels.reason }} broadcasts"
          description: >-
            Lost: this member was unreachable or too slow for longer than the sender could buffer, or the sender crashed; the
            log names it. Refused: the application sends faster than the slowest member receives.

      - alert: MembershipInboundDrops
        expr: sum by (job, cluster, instance, reason) (rate(membership_drops_total[5m])) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} drops inbound messages: {{ $labels.reason }}"
          description: >-
            A label, a key or a version that differs, a broken peer, or an attack. {{ $value | printf "%.1f" }} a second for
            minutes.

      - alert: MembershipPushPullOverdue
        expr: >-
          membership_push_pull_age_seconds > 600
          and on (job, cluster, instance) membership_members{status="alive"} > 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not exchanged its state for {{ $value | humanizeDuration }}"
          description: UDP works but TCP to the others does not. What gossip loses is not repaired.

      - alert: MembershipNameConflict
        expr: increase(membership_name_conflicts_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees two addresses with the same member name"
          description: Give each member its own membership.node-name. The log names both addresses.

      - alert: MembershipSnapshotNotWritten
        expr: increase(membership_snapshot_errors_total[5m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write its snapshot"
          description: >-
            The disk is full, or the file of membership.snapshot.path is not writable; see the log. After a restart the
            member may not know any other to join.

      - alert: MembershipEventsPileUp
        expr: membership_event_queue_depth > 1000
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} events waiting for its listeners"
          description: A listener is slow. Membership itself is not delayed, but the application learns of it late.

      - alert: MembershipUnencrypted
        expr: membership_encrypted == 0
        for: 5m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} gossips in plaintext"
          description: >-
            Whoever reaches its port can become a member. Set membership.encryption.keys, or drop this rule where the network
            is closed.

      - alert: MembershipKeyWornOut
        expr: max by (cluster) (membership_encryption_key_usage_ratio) > 0.5
        labels:
          severity: warning
        annotations:
          summary: "The primary key of {{ or $labels.cluster `the cluster` }} has reached half of its usage limit"
          description: Rotate it. Random nonces are safe for 2^32 messages of the whole cluster with one key.

      - alert: MembershipCertificateExpiring
        expr: membership_certificate_expiry_seconds < 604800
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: >-
            The other members refuse this one as soon as it has expired. Renew it, and check that the SSL bundle is reloaded.
            Lower the threshold if your certificates are renewed later than a week before they expire.

      - alert: MembershipServicesNotSynced
        expr: membership_services_full_sync_age_seconds > 300
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not synced its services with every catalog for {{ $value | humanizeDuration }}"
          description: >-
            Full syncs fail, so differences are not repaired. The log and the endpoint clusterservices name the catalog.
            With more than 1000 members or a longer membership.services.sync.interval, raise the limit.

      # Before the first full sync the age is not a number, which is the only one that differs from itself.
      - alert: MembershipServicesNeverSynced
        expr: membership_services_full_sync_age_seconds != membership_services_full_sync_age_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not synced its services with every catalog since it started"
          description: A catalog was never reached or rejects the updates. Look at its address, its token, and the log.

      - alert: MembershipCatalogFull
        expr: membership_services_omitted > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The catalog of {{ $labels.instance }} has no room for {{ $value }} instances"
          description: Calls go to a subset of the instances of large services. Increase the heap or membership.limits.memory.

      # Only with membership-leadership.
      - alert: MembershipNoLeader
        expr: sum by (cluster) (membership_leadership_voter_leading) == 0
        # A normal election can look like a whole scrape interval without a leader.
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The voters of {{ or $labels.cluster `the cluster` }} have no leader"
          description: >-
            No member can become a leader. A majority of the voters must run and reach each other;
            the endpoint clusterleadership of each shows what it waits for.

      - alert: MembershipVoterStopped
        # A spare reports 0, too, which is fine while the group is complete.
        expr: >-
          membership_leadership_voter_running == 0
          and on (cluster) (
            sum by (cluster) (membership_leadership_voter_running)
            < max by (cluster) (membership_leadership_voter_expected)
          )
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The voter of {{ $labels.instance }} does not run"
          description: >-
            Its log is damaged or missing, or it waits for other voters. The health details and the endpoint
            clusterleadership give the reason.

      - alert: MembershipVotersMissing
        expr: >-
          sum by (cluster) (membership_leadership_voter_running)
          < max by (cluster) (membership_leadership_voter_expected)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Only {{ $value }} voters of {{ or $labels.cluster `the cluster` }} run"
          description: >-
            Without a majority there is no leader. Start the members that are missing, or others with
            membership.leadership.voter=true.

      - alert: MembershipVotersRestless
        expr: max by (cluster) (delta(membership_leadership_voter_term[10m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "The voters of {{ or $labels.cluster `the cluster` }} hold frequent elections"
          description: Look for a voter with CPU starvation, a slow disk, or an unreliable network.
