# Prometheus alert rules. Load them with rule_files. They support scrape and push intervals of up to 60 seconds.
# Members with the same membership_cluster label (membership.cluster-name) form one cluster, and the instance label identifies a member.
# Keep spaces around comparison operators: the tests rely on them.
# Mimir and Grafana Cloud accept 20 rules in a group by default. Groups are evaluated independently, so keep a recorded series with its readers.
groups:
  - name: membership
    rules:
      # One series for each running member, even if several jobs scrape it. Prometheus shows a pushed sample for five minutes,
      # so this omits old samples, and those of a stopped member, whose heartbeat age is NaN.
      - record: instance:membership_heartbeat_age_seconds:running
        expr: >-
          max by (membership_cluster, instance) (
            membership_heartbeat_age_seconds and last_over_time(membership_heartbeat_age_seconds[100s]) >= 0)

      # The number of members that each member sees. Stalled and unreachable members have their own alerts.
      - record: instance:membership_members:present
        expr: >-
          max by (membership_cluster, instance) (sum without (status) (membership_members{status=~"alive|suspect|leaving"}))
          and instance:membership_heartbeat_age_seconds:running <= 10
          unless on (membership_cluster, instance) membership_reachable == 0

      # How far the smallest view falls short of the number of members, or of the largest view, which includes members without metrics.
      # The halves of an even split have views of the same size. Members that are alone have their own alert.
      - record: cluster:membership_members:missing
        expr: >-
          (count by (membership_cluster) (instance:membership_members:present > 1) > max by (membership_cluster) (instance:membership_members:present)
            or max by (membership_cluster) (instance:membership_members:present))
          - min by (membership_cluster) (instance:membership_members:present > 1)

      - alert: MembershipMemberFailed
        expr: >-
          max by (membership_cluster) (membership_members{status="failed"}
            and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} member(s) of {{ or $labels.membership_cluster `the cluster` }} failed"
          description: "Search the log of another member for 'has failed'. If the process has exited, start it. If it does not respond, check its host and network. If it is gone for good, remove it with DELETE /actuator/cluster/{name}, which requires management.endpoint.cluster.access=unrestricted."

      # Members are sampled at different times, so recent joins and leaves explain some difference. They do not end a firing alert.
      - alert: MembershipViewsDiffer
        expr: >-
          cluster:membership_members:missing
          > max by (membership_cluster) (sum without (event) (increase(membership_member_events_total{event=~"joined|left"}[150s])))
          or cluster:membership_members:missing > 0 and on (membership_cluster) ALERTS{alertname="MembershipViewsDiffer", alertstate="firing"}
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "Some members of {{ or $labels.membership_cluster `the cluster` }} do not see {{ $value }} of the others"
          description: "The cluster is split, and each part may run the same jobs. Find the parts in the logs or in /actuator/cluster, and repair the network between them. If it works, compare their seeds and keys. If the parts are separate environments, give each its own membership.cluster-name."

      - alert: MembershipAlone
        expr: >-
          instance:membership_members:present <= 1
          and on (membership_cluster) count by (membership_cluster) (instance:membership_members:present) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} sees no other member"
          description: "Check its network, seeds, names and keys. Its log and /actuator/clusterdiagnosis report the likely cause."

      - alert: MembershipUnreachable
        expr: >-
          membership_reachable == 0
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Other members cannot reach {{ $labels.instance }} at its advertised address"
          description: "It runs no jobs, and its log shows the address. Correct membership.advertise-address and restart it, or allow inbound TCP and UDP to that address."

      # The TCP fallback keeps such a member alive, so no other alert fires.
      - alert: MembershipUdpBlocked
        expr: >-
          increase(membership_probes_total{outcome="tcp"}[3m])
          > ignoring (outcome) increase(membership_probes_total{outcome="direct"}[3m]) + 5
          and on (membership_cluster, instance) instance:membership_members:present
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} reaches other members by TCP, but not by UDP"
          description: "Calls fail, events are delayed, and a leave looks like a failure. Allow UDP to the gossip port in both directions, or set membership.transport.packets=tcp on all members."

      # A poorly connected member causes failed probes and refutations on all members, but it has the most of both.
      - record: instance:membership_refutations_total:weighted
        expr: >-
          (increase(membership_refutations_total[5m]) > 3.5)
          * ignoring (outcome) increase(membership_probes_total{outcome="failed"}[5m])

      - alert: MembershipUnhealthy
        expr: >-
          (membership_health_score > 3
            or instance:membership_refutations_total:weighted
              > on (membership_cluster) group_left 0.75 * max by (membership_cluster) (instance:membership_refutations_total:weighted))
          and on (membership_cluster, instance) max_over_time(instance:membership_members:present[3m]) > 1
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Probes to or from {{ $labels.instance }} keep failing"
          description: "Check its network for packet loss and short outages, and its log for stalls. Replace the instance if you cannot fix the cause."

      - alert: MembershipStarved
        expr: >-
          increase(membership_stalls_total[3m]) > 5
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is paused frequently"
          description: "Raise or remove its CPU limit, and check its garbage collection."

      # A process that resumes after a pause can report one high sample, which lasts until the next scrape.
      - alert: MembershipLoopStalled
        expr: >-
          membership_heartbeat_age_seconds > 10
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The event loop of {{ $labels.instance }} has been stalled for {{ $value | humanizeDuration }}"
          description: "Take a thread dump, and restart the application."

      # A busy listener's queue can be nonempty in many consecutive samples, so this omits a queue that shrinks and was recently empty.
      # Shrinking is not enough, because the gauge is a sum, and a busy listener would hide a blocked one.
      - alert: MembershipListenerBlocked
        expr: >-
          membership_event_queue_depth > 0
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
          unless (resets(membership_event_queue_depth[5m]) > 0 and min_over_time(membership_event_queue_depth[10m]) == 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} events are waiting for a listener on {{ $labels.instance }}"
          description: "A listener of the application is blocked or too slow. Take a thread dump to find it, and restart the application."

      - alert: MembershipMemoryUsageHigh
        expr: >-
          membership_memory_usage_ratio > 0.9
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running out of memory for cluster data, and may omit members"
          description: "Increase the heap, or raise membership.limits.memory."

      - alert: MembershipKeyUsageHigh
        expr: >-
          max by (membership_cluster) (membership_encryption_key_usage_ratio
            and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running) > 0.5
        labels:
          severity: warning
        annotations:
          summary: "The primary key of {{ or $labels.membership_cluster `the cluster` }} has reached half of its usage limit"
          description: "Rotate the encryption key."

      - alert: MembershipCertificateExpiring
        expr: >-
          membership_certificate_expiry_seconds < 604800
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:running
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew the certificate, and check that the SSL bundle is reloaded. Other members reject an expired one."

  # These rules stay silent without the optional modules.
  - name: membership-modules
    rules:
      # The running members, as above. Groups are evaluated independently, so each records the series that it reads.
      - record: instance:membership_heartbeat_age_seconds:modules
        expr: >-
          max by (membership_cluster, instance) (
            membership_heartbeat_age_seconds and last_over_time(membership_heartbeat_age_seconds[100s]) >= 0)

      # All maps of a member share one limit, which membership_memory_usage_ratio does not include.
      - alert: MembershipMapsNearlyFull
        expr: >-
          max by (membership_cluster, instance) (sum without (map) (membership_map_usage)) > 0.8
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:modules
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The replicated maps of {{ $labels.instance }} use {{ $value | humanizePercentage }} of their limit"
          description: "At the limit, a put that adds data fails in every map. Find the largest map in /actuator/cluster, and remove keys or give them a time to live. Otherwise, increase the heap or membership.limits.memory on all instances."

      - alert: MembershipChannelNearlyFull
        expr: >-
          membership_channel_usage > 0.8
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:modules
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The state of channel {{ $labels.channel }} on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit"
          description: "Above the limit, new members cannot fetch it, and lost changes are not repaired. Shrink the state, or transfer it in pages. The limit is StateChannelConfig.maxStateBytes or a fifth of membership.limits.memory, whichever is lower."

      # Before the first full sync, the age is NaN, or absent in VictoriaMetrics.
      - alert: MembershipServicesNotSynced
        expr: >-
          (membership_services_out_of_sync unless membership_services_full_sync_age_seconds <= 300)
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:modules
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot sync its services with a catalog"
          description: "Find the catalog in the log or /actuator/clusterservices/local, and check its address and token."

      - alert: MembershipCatalogFull
        expr: >-
          membership_services_omitted > 0
          and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:modules
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The service catalog of {{ $labels.instance }} is full, and omits {{ $value }} instance(s)"
          description: "It does not call the omitted instances. Increase the heap, or raise membership.limits.memory."

      - alert: MembershipJobWithoutOwner
        expr: >-
          max by (membership_cluster, membership_job) (membership_job_owner
            and on (membership_cluster, instance) instance:membership_heartbeat_age_seconds:modules) < 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No member of {{ or $labels.membership_cluster `the cluster` }} runs {{ $labels.membership_job }}"
          description: "Restart failed members or repair the network to restore the quorum."

  - name: membership-lifecycle
    rules:
      # One partition fails many members at once, so this takes four separate failures, or more than two for each member.
      # The alert then lasts until ten minutes pass without a failure, because the restarts of a crash loop slow down.
      - alert: MembershipFlapping
        expr: >-
          max by (membership_cluster) (increase(membership_member_events_total{event="failed"}[10m])) > 0
          and on (membership_cluster) (
            (changes(membership_member_events_total{event="failed"}[15m]) > 3
              or increase(membership_member_events_total{event="failed"}[15m]) > 3.5 > ignoring (event, status) 2 * max_over_time(membership_members{status="alive"}[15m]))
            and ignoring (event) increase(membership_member_events_total{event="joined"}[15m]) > 3.5
            or ALERTS{alertname="MembershipFlapping", alertstate="firing"})
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ or $labels.membership_cluster `the cluster` }} keep failing and rejoining"
          description: "Search the logs for 'has failed' to find the member that most others report. If its process has exited, fix the crash. If it does not respond, replace the instance or repair its network."

      # A stopped member's heartbeat age is NaN. VictoriaMetrics discards NaN, so look for the absence of a number.
      - alert: MembershipStopped
        expr: >-
          last_over_time(membership_health_score[100s]) and membership_health_score
          unless on (membership_cluster, instance) last_over_time(membership_heartbeat_age_seconds[100s]) >= 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "The application on {{ $labels.instance }} is running, but its member has stopped"
          description: "Find the reason in its log, and restart the application."

      # A misnamed instance looks like a healthy cluster of one, or keeps failing to start. Either way, it keeps trying its seeds.
      # The window covers the longest delay of a crash loop, and a single burst leaves it before the alert fires.
      # A firing alert uses a longer window, because a slow start adds to that delay.
      - alert: MembershipClusterNameMismatch
        expr: >-
          max by (membership_cluster) (increase(membership_drops_total{reason="label_mismatch"}[6m])) > 1.5
          or max by (membership_cluster) (increase(membership_drops_total{reason="label_mismatch"}[9m])) > 1.5
            and on (membership_cluster) ALERTS{alertname="MembershipClusterNameMismatch", alertstate="firing"}
        for: 8m
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ or $labels.membership_cluster `the cluster without a name` }} keep rejecting a peer with another cluster name"
          description: "Search their logs for 'another name' to find its address. Correct its membership.cluster-name. If it belongs to another cluster, correct the seeds of both."

      # Both sides count a refusal, so this also fires if only the refused instance is monitored. A port scan is a single burst.
      - alert: MembershipEncryptionMismatch
        expr: >-
          max by (membership_cluster) (increase(membership_drops_total{reason=~"decryption_failed|not_encrypted|unexpected_encryption|tls_refused"}[6m])) > 1.5
          or max by (membership_cluster) (increase(membership_drops_total{reason=~"decryption_failed|not_encrypted|unexpected_encryption|tls_refused"}[9m])) > 1.5
            and on (membership_cluster) ALERTS{alertname="MembershipEncryptionMismatch", alertstate="firing"}
        for: 7m
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ or $labels.membership_cluster `the cluster without a name` }} keep failing to communicate with a peer that has another key or TLS setting"
          description: "Their logs and diagnoses name the peer. Compare membership.encryption.keys and membership.ssl.bundle of both. If it belongs to another cluster, correct the seeds."

  - name: membership-messages
    rules:
      # The caller of a skipped query sees a timeout and can handle it, and a busy start skips a few. So only lasting skips count.
      # A burst can span two windows, but not three. A window of two minutes could hold a single sample.
      - alert: MembershipMessagesDropped
        expr: >-
          increase(membership_messages_dropped_total{reason!="query_skipped"}[5m]) > 0
          or increase(membership_topic_undelivered_total[5m]) > 0
          or increase(membership_messages_dropped_total{reason="query_skipped"}[3m]) > 0
            and increase(membership_messages_dropped_total{reason="query_skipped"}[3m] offset 3m) > 0
            and increase(membership_messages_dropped_total{reason="query_skipped"}[3m] offset 6m) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is losing application messages ({{ $labels.reason }})"
          description: "Fix the slow listener, slow query handler, or unreachable member, or send less. For skipped queries, a longer timeout can also help. The log has the details."
