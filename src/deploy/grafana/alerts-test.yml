# When each alert fires, and when it does not: promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 15s

tests:
  - name: A healthy cluster is quiet
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",status="alive"}'
        values: '2x80'
      - series: 'membership_members{job="other",instance="b",status="alive"}'
        values: '2x80'
      - series: 'membership_members{job="app",instance="a",status="suspect"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="a",status="failed"}'
        values: '0x80'
      - series: 'membership_members{job="other",instance="b",status="failed"}'
        values: '0x80'
      - series: 'membership_health_score{job="app",instance="a"}'
        values: '0x80'
      - series: 'membership_health_score{job="other",instance="b"}'
        values: '1x80'
      - series: 'membership_suspicions_total{job="app",instance="a",outcome="started"}'
        values: '0+0x80'
      - series: 'membership_refutations_total{job="app",instance="a"}'
        values: '3x80'
      - series: 'membership_probes_total{job="app",instance="a",outcome="tcp"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a"}'
        values: '0.1x80'
      - series: 'membership_stalls_total{job="app",instance="a"}'
        values: '2x80'
      - series: 'membership_broadcast_queue_depth{job="app",instance="a",kind="membership"}'
        values: '0 3 1 0x77'
      - series: 'membership_broadcast_dropped_total{job="app",instance="a"}'
        values: '7x80'
      - series: 'membership_topic_undelivered_total{job="app",instance="a",reason="lost"}'
        values: '7x80'
      - series: 'membership_drops_total{job="app",instance="a",reason="label_mismatch"}'
        values: '1x80'
      - series: 'membership_push_pull_age_seconds{job="app",instance="a"}'
        values: '30x80'
      - series: 'membership_name_conflicts_total{job="app",instance="a"}'
        values: '1x80'
      - series: 'membership_snapshot_errors_total{job="app",instance="a"}'
        values: '4x80'
      - series: 'membership_event_queue_depth{job="app",instance="a"}'
        values: '0x80'
      - series: 'membership_encrypted{job="app",instance="a"}'
        values: '1x80'
      - series: 'membership_encryption_key_usage_ratio{job="app",instance="a"}'
        values: '0.01x80'
      - series: 'membership_certificate_expiry_seconds{job="app",instance="a"}'
        values: '700000-15x80'
      - series: 'membership_certificate_expiry_seconds{job="other",instance="b"}'
        values: 'NaN+0x80'
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="a"}'
        values: 'NaN NaN 0+15x19 0+15x19 0+15x19 0+15x19'
    promql_expr_test:
      - expr: ALERTS
        eval_time: 15m
        exp_samples: []

  - name: A failed member is reported after a minute, once for all applications
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",status="failed"}'
        values: '1x40'
      - series: 'membership_members{job="other",instance="b",status="failed"}'
        values: '1x40'
    alert_rule_test:
      - alertname: MembershipMemberFailed
        eval_time: 45s
        exp_alerts: []
      - alertname: MembershipMemberFailed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "1 member(s) of the cluster failed"
              description: >-
                A member crashed or is unreachable. It is remembered for
                membership.members.reconnect-timeout; `serf force-leave -prune NAME` or
                DELETE /actuator/cluster/{name} removes it from all members immediately.

  - name: A job without an owner is reported after two minutes
    interval: 15s
    input_series:
      - series: 'membership_job_owner{job="app",instance="a",name="billing"}'
        values: '0x40'
      - series: 'membership_job_owner{job="app",instance="a",name="reports"}'
        values: '0x40'
      - series: 'membership_job_owner{job="other",instance="b",name="reports"}'
        values: '1x40'
    alert_rule_test:
      - alertname: MembershipJobWithoutOwner
        eval_time: 1m45s
        exp_alerts: []
      - alertname: MembershipJobWithoutOwner
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, name: billing}
            exp_annotations:
              summary: "billing of the cluster has no owner"
              description: >-
                No member runs its methods. For @OnOwner, the candidates have no quorum; for a name that starts with
                leader:, the voters have no majority. The latest missed run is made up when a member takes over.

  - name: A member without a quorum is reported after two minutes
    interval: 15s
    input_series:
      - series: 'membership_quorum{job="app",instance="a"}'
        values: '1x40'
      - series: 'membership_quorum{job="other",instance="b"}'
        values: '0x40'
    alert_rule_test:
      - alertname: MembershipNoQuorum
        eval_time: 1m45s
        exp_alerts: []
      - alertname: MembershipNoQuorum
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: other, instance: b}
            exp_annotations:
              summary: "b has no quorum"
              description: >-
                It sees too few members to act for the cluster, so it does no work that only one member should do. The
                network is split and it is in the smaller part, many members have failed, or it has met no other.

  - name: Two clusters of different sizes do not disagree
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",cluster="primary",status="alive"}'
        values: '2x40'
      - series: 'membership_members{job="other",instance="b",cluster="primary",status="alive"}'
        values: '2x40'
      - series: 'membership_members{job="app",instance="a",cluster="wan",status="alive"}'
        values: '5x40'
      - series: 'membership_members{job="other",instance="b",cluster="wan",status="alive"}'
        values: '5x40'
    promql_expr_test:
      - expr: ALERTS
        eval_time: 9m
        exp_samples: []

  - name: Each other alert fires for what it is made for
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",status="alive"}'
        values: '3x80'
      - series: 'membership_members{job="other",instance="b",status="alive"}'
        values: '1x80'
      - series: 'membership_health_score{job="app",instance="a"}'
        values: '5x80'
      - series: 'membership_health_score{job="other",instance="b"}'
        values: '0x80'
      - series: 'membership_suspicions_total{job="app",instance="a",outcome="started"}'
        values: '0+1x80'
      - series: 'membership_refutations_total{job="app",instance="a"}'
        values: '0+1x80'
      - series: 'membership_probes_total{job="app",instance="a",outcome="tcp"}'
        values: '0+1x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a"}'
        values: '0+15x80'
      - series: 'membership_stalls_total{job="app",instance="a"}'
        values: '0+1x80'
      - series: 'membership_broadcast_queue_depth{job="app",instance="a",kind="user"}'
        values: '0+50x80'
      - series: 'membership_broadcast_dropped_total{job="app",instance="a"}'
        values: '0+1x80'
      - series: 'membership_topic_undelivered_total{job="app",instance="a",reason="lost"}'
        values: '0+1x80'
      - series: 'membership_drops_total{job="app",instance="a",reason="label_mismatch"}'
        values: '0+15x80'
      - series: 'membership_push_pull_age_seconds{job="app",instance="a"}'
        values: '0+15x80'
      - series: 'membership_name_conflicts_total{job="app",instance="a"}'
        values: '0+1x80'
      - series: 'membership_event_queue_depth{job="app",instance="a"}'
        values: '5000x80'
      - series: 'membership_encrypted{job="app",instance="a"}'
        values: '0x80'
      - series: 'membership_encryption_key_usage_ratio{job="app",instance="a"}'
        values: '0.6x80'
      - series: 'membership_certificate_expiry_seconds{job="app",instance="a"}'
        values: '604900-15x80'
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="a"}'
        values: '0+15x80'
      - series: 'membership_services_full_sync_age_seconds{job="other",instance="b"}'
        values: 'NaN+0x80'
    promql_expr_test:
      - expr: count by (alertname, alertstate) (ALERTS)
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MembershipViewsDiffer", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipAlone", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipSuspicionStorm", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipFalselyAccused", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipUdpBlocked", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipUnhealthy", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipLoopStalled", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipLoopStalls", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipQueueGrowing", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipBroadcastsDropped", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipBroadcastsUndelivered", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipInboundDrops", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipPushPullOverdue", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipNameConflict", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipEventsPileUp", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipUnencrypted", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipKeyWornOut", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipCertificateExpiring", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipServicesNotSynced", alertstate="firing"}', value: 1}
          - {labels: '{alertname="MembershipServicesNeverSynced", alertstate="firing"}', value: 1}

  - name: Services that are not synced are reported after five minutes
    interval: 15s
    input_series:
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="a"}'
        values: '0+15x40'
      - series: 'membership_services_full_sync_age_seconds{job="other",instance="b"}'
        values: 'NaN+0x40'
    alert_rule_test:
      - alertname: MembershipServicesNotSynced
        eval_time: 5m
        exp_alerts: []
      - alertname: MembershipServicesNotSynced
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: app, instance: a}
            exp_annotations:
              summary: "a has not synced its services with every catalog for 6m 0s"
              description: >-
                Full syncs fail, so differences are not repaired. The log and the endpoint clusterservices name the catalog.
                With more than 1000 members or a longer membership.services.sync.interval, raise the limit.
      - alertname: MembershipServicesNeverSynced
        eval_time: 4m45s
        exp_alerts: []
      - alertname: MembershipServicesNeverSynced
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: other, instance: b}
            exp_annotations:
              summary: "b has not synced its services with every catalog since it started"
              description: A catalog was never reached or rejects the updates. Look at its address, its token, and the log.

  - name: A full catalog is reported after a minute, and no longer when there is room
    interval: 15s
    input_series:
      - series: 'membership_services_omitted{job="app",instance="a"}'
        values: '0x4 120x12 0x8'
    alert_rule_test:
      - alertname: MembershipCatalogFull
        eval_time: 2m
        exp_alerts: []
      - alertname: MembershipCatalogFull
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: app, instance: a}
            exp_annotations:
              summary: "The catalog of a has no room for 120 instances"
              description: Calls go to a subset of the instances of large services. Increase the heap or membership.limits.memory.
      - alertname: MembershipCatalogFull
        eval_time: 6m
        exp_alerts: []

  - name: A snapshot that cannot be written is reported after a minute, and no longer when it can
    interval: 15s
    input_series:
      - series: 'membership_snapshot_errors_total{job="app",instance="a"}'
        values: '0x4 1+1x20 21x40'
    alert_rule_test:
      - alertname: MembershipSnapshotNotWritten
        eval_time: 1m
        exp_alerts: []
      - alertname: MembershipSnapshotNotWritten
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: app, instance: a}
            exp_annotations:
              summary: "a cannot write its snapshot"
              description: >-
                The disk is full, or the file of membership.snapshot.path is not writable; see the log. After a restart the
                member may not know any other to join.
      - alertname: MembershipSnapshotNotWritten
        eval_time: 14m
        exp_alerts: []

  - name: Voters without a leader, a voter that stopped and too few voters are reported
    interval: 15s
    input_series:
      - series: 'membership_leadership_voter_leading{job="app",instance="a"}'
        values: '1x8 0x40'
      - series: 'membership_leadership_voter_leading{job="other",instance="b"}'
        values: '0x48'
      - series: 'membership_leadership_voter_running{job="app",instance="a"}'
        values: '1x48'
      - series: 'membership_leadership_voter_running{job="other",instance="b"}'
        values: '1x8 0x40'
      - series: 'membership_leadership_voter_expected{job="app",instance="a"}'
        values: '3x48'
    alert_rule_test:
      - alertname: MembershipNoLeader
        eval_time: 3m
        exp_alerts: []
      - alertname: MembershipNoLeader
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The voters of the cluster have no leader"
              description: >-
                No member can become a leader. A majority of the voters must run and reach each other;
                the endpoint clusterleadership of each shows what it waits for.
      - alertname: MembershipVoterStopped
        eval_time: 4m
        exp_alerts: []
      - alertname: MembershipVoterStopped
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: other, instance: b}
            exp_annotations:
              summary: "The voter of b does not run"
              description: >-
                Its log is damaged or missing, or it waits for other voters. The health details and the endpoint
                clusterleadership give the reason.
      - alertname: MembershipVotersMissing
        eval_time: 4m
        exp_alerts: []
      - alertname: MembershipVotersMissing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Only 1 voters of the cluster run"
              description: >-
                Without a majority there is no leader. Start the members that are missing, or others with
                membership.leadership.voter=true.

  - name: Three voters with one leader are quiet, also after an election, but not after many
    interval: 15s
    input_series:
      - series: 'membership_leadership_voter_leading{job="app",instance="a"}'
        values: '1x8 0 0 0x110'
      - series: 'membership_leadership_voter_leading{job="other",instance="b"}'
        values: '0x8 0 0 1x110'
      - series: 'membership_leadership_voter_running{job="app",instance="a"}'
        values: '1x120'
      - series: 'membership_leadership_voter_running{job="other",instance="b"}'
        values: '1x120'
      - series: 'membership_leadership_voter_running{job="app",instance="c"}'
        values: '1x120'
      - series: 'membership_leadership_voter_expected{job="app",instance="a"}'
        values: '3x120'
      - series: 'membership_leadership_voter_term{job="app",instance="a"}'
        values: '1x8 2x60 2+1x50'
    promql_expr_test:
      - expr: ALERTS
        eval_time: 16m
        exp_samples: []
    alert_rule_test:
      - alertname: MembershipVotersRestless
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The voters of the cluster hold frequent elections"
              description: Look for a voter with CPU starvation, a slow disk, or an unreliable network.

  - name: A leader or owner in one cluster does not hide its absence in another
    interval: 15s
    input_series:
      - series: 'membership_job_owner{job="app",instance="a",cluster="eu",name="billing"}'
        values: '1x40'
      - series: 'membership_job_owner{job="app",instance="b",cluster="us",name="billing"}'
        values: '0x40'
      - series: 'membership_leadership_voter_leading{job="app",instance="a",cluster="eu"}'
        values: '1x40'
      - series: 'membership_leadership_voter_leading{job="app",instance="b",cluster="us"}'
        values: '0x40'
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MembershipJobWithoutOwner", cluster="us"}', value: 1}
          - {labels: '{alertname="MembershipNoLeader", cluster="us"}', value: 1}
