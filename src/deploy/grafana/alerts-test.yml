# Situations that IncidentDrillTests does not simulate: promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 15s

tests:
  - name: A healthy cluster is quiet
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '2x80'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",status="alive"}'
        values: '2x80'
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="failed"}'
        values: '0x80'
      - series: 'membership_health_score{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_health_score{job="app",instance="b",membership_cluster="shop"}'
        values: '1x80'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="failed"}'
        values: '7x80'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="joined"}'
        values: '9x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0.2x80'
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="too_old"}'
        values: '3x80'
      - series: 'membership_encryption_key_usage_ratio{job="app",instance="a",membership_cluster="shop"}'
        values: '0.1x80'
      - series: 'membership_certificate_expiry_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '7000000x80'
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: 'NaN+0x3 40x76'
      - series: 'membership_services_out_of_sync{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_job_owner{job="app",instance="a",membership_cluster="shop",membership_job="billing"}'
        values: '1x80'
      - series: 'membership_job_owner{job="app",instance="b",membership_cluster="shop",membership_job="billing"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples: []

  - name: Two healthy clusters with the same cluster target label are quiet
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",cluster="prod-eu",status="alive"}'
        values: '2x80'
      - series: 'membership_health_score{job="app",instance="a",membership_cluster="shop",cluster="prod-eu"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",cluster="prod-eu",status="alive"}'
        values: '2x80'
      - series: 'membership_health_score{job="app",instance="b",membership_cluster="shop",cluster="prod-eu"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="c",membership_cluster="billing",cluster="prod-eu",status="alive"}'
        values: '1x80'
      - series: 'membership_health_score{job="app",instance="c",membership_cluster="billing",cluster="prod-eu"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="c",membership_cluster="billing"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples: []

  - name: Five restarts between two scrapes
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="failed"}'
        values: '0x120'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="failed"}'
        values: '0x19 5x100'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="joined"}'
        values: '2x19 7x100'
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '2x120'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MembershipFlapping"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: A rolling update and a single crash are no crash loop
    interval: 15s
    input_series:
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="failed"}'
        values: '0x19 1x60'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="left"}'
        values: '0x19 20x60'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="joined"}'
        values: '2x19 23x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples: []

  - name: A partition in which most members have no metrics
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '5x7 3x40'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",status="alive"}'
        values: '5x7 2x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_member_events_total{job="app",instance="a",membership_cluster="shop",event="joined"}'
        values: '4x48'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MembershipViewsDiffer"}', value: 1}

  - name: Two members never meet
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '1x40'
      - series: 'membership_health_score{job="app",instance="a",membership_cluster="shop"}'
        values: '0x40'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",status="alive"}'
        values: '1x40'
      - series: 'membership_health_score{job="app",instance="b",membership_cluster="shop"}'
        values: '0x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="MembershipAlone"}', value: 2}

  - name: Two members never meet, and report through a Collector
    # The monitoring guide allows a push every 60 seconds and a scrape every 30, so the newest sample can be 90 seconds old.
    interval: 91s
    input_series:
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '1x20'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x20'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",status="alive"}'
        values: '1x20'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="MembershipAlone"}', value: 2}

  - name: UDP is blocked for one member, and then allowed again
    interval: 15s
    input_series:
      - series: 'membership_probes_total{job="app",instance="a",membership_cluster="shop",outcome="tcp"}'
        values: '0+15x40 600x40'
      - series: 'membership_probes_total{job="app",instance="a",membership_cluster="shop",outcome="direct"}'
        values: '0x40 15+15x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '6x80'
      - series: 'membership_probes_total{job="app",instance="b",membership_cluster="shop",outcome="tcp"}'
        values: '0+3x80'
      - series: 'membership_probes_total{job="app",instance="b",membership_cluster="shop",outcome="direct"}'
        values: '0+12x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="b",membership_cluster="shop",status="alive"}'
        values: '6x80'
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MembershipUdpBlocked",instance="a"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []

  - name: A member stays unhealthy
    interval: 15s
    input_series:
      - series: 'membership_health_score{job="app",instance="a",membership_cluster="shop"}'
        values: '5x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_members{job="app",instance="a",membership_cluster="shop",status="alive"}'
        values: '2x120'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MembershipUnhealthy"}', value: 1}

  - name: User events and remote events are lost
    interval: 15s
    input_series:
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="too_old"}'
        values: '0x7 1x60'
      - series: 'membership_topic_undelivered_total{job="app",instance="a",membership_cluster="shop",reason="lost"}'
        values: '0x7 1x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="MembershipMessagesDropped"}', value: 2}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []

  - name: Queries are skipped once, in bursts, or around a restart
    interval: 15s
    input_series:
      # one late call
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="query_skipped"}'
        values: '0x40 1x80'
      # a burst between two scrapes
      - series: 'membership_messages_dropped_total{job="app",instance="b",membership_cluster="shop",reason="query_skipped"}'
        values: '0x40 32x80'
      # a burst of two minutes, which spans two windows
      - series: 'membership_messages_dropped_total{job="app",instance="c",membership_cluster="shop",reason="query_skipped"}'
        values: '0x41 4+4x7 32x72'
      # a series that begins during a burst
      - series: 'membership_messages_dropped_total{job="app",instance="d",membership_cluster="shop",reason="query_skipped"}'
        values: '8+8x3 32x116'
      # a restart, and a burst in the new process
      - series: 'membership_messages_dropped_total{job="app",instance="e",membership_cluster="shop",reason="query_skipped"}'
        values: '500x40 0+8x4 32x76'
      # late calls in the first and the third window
      - series: 'membership_messages_dropped_total{job="app",instance="f",membership_cluster="shop",reason="query_skipped"}'
        values: '0x40 1x23 2x56'
      # late calls in two successive windows
      - series: 'membership_messages_dropped_total{job="app",instance="g",membership_cluster="shop",reason="query_skipped"}'
        values: '0x40 1x11 2x68'
    promql_expr_test:
      - expr: count_over_time(ALERTS[30m])
        eval_time: 30m
        exp_samples: []

  - name: Queries are skipped for 20 minutes
    interval: 15s
    input_series:
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="query_skipped"}'
        values: '0+5x80 400x40'
      # one in two minutes
      - series: 'membership_messages_dropped_total{job="app",instance="b",membership_cluster="shop",reason="query_skipped"}'
        values: '0 1x7 2x7 3x7 4x7 5x7 6x7 7x7 8x7 9x7 10x47'
      # across a restart
      - series: 'membership_messages_dropped_total{job="app",instance="c",membership_cluster="shop",reason="query_skipped"}'
        values: '0+5x49 5+5x30 155x40'
    promql_expr_test:
      - expr: ALERTS
        eval_time: 6m
        exp_samples: []
      # Each alert fires at all 48 evaluations.
      - expr: sum by (alertname, instance, reason) (count_over_time(ALERTS{alertstate="firing"}[11m59s]))
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="MembershipMessagesDropped",instance="a",reason="query_skipped"}', value: 48}
          - {labels: '{alertname="MembershipMessagesDropped",instance="b",reason="query_skipped"}', value: 48}
          - {labels: '{alertname="MembershipMessagesDropped",instance="c",reason="query_skipped"}', value: 48}
      - expr: ALERTS
        eval_time: 23m
        exp_samples: []

  - name: A member that keeps skipping queries also drops one message for each other reason
    interval: 15s
    input_series:
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="query_skipped"}'
        values: '0+5x80'
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="broadcast_queue_full"}'
        values: '0x39 1x40'
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="application_queue_full"}'
        values: '0x39 1x40'
      - series: 'membership_messages_dropped_total{job="app",instance="a",membership_cluster="shop",reason="too_old"}'
        values: '0x39 1x40'
    promql_expr_test:
      - expr: count by (reason) (ALERTS{alertname="MembershipMessagesDropped", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{reason="query_skipped"}', value: 1}
          - {labels: '{reason="broadcast_queue_full"}', value: 1}
          - {labels: '{reason="application_queue_full"}', value: 1}
          - {labels: '{reason="too_old"}', value: 1}
      - expr: count by (reason) (ALERTS)
        eval_time: 15m
        exp_samples:
          - {labels: '{reason="query_skipped"}', value: 1}

  - name: The member list fills its share of the memory, first briefly and then for good
    interval: 15s
    input_series:
      - series: 'membership_memory_usage_ratio{job="app",instance="a",membership_cluster="shop"}'
        values: '0.99x8 0.6x10 0.99x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="MembershipMemoryUsageHigh"}', value: 1}

  - name: The key approaches its usage limit
    interval: 15s
    input_series:
      - series: 'membership_encryption_key_usage_ratio{job="app",instance="a",membership_cluster="shop"}'
        values: '0.4x7 0.6x20'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="MembershipKeyUsageHigh"}', value: 1}

  - name: A certificate expires within a week and is renewed
    interval: 15s
    input_series:
      - series: 'membership_certificate_expiry_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '500000x39 7000000x20'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MembershipCertificateExpiring"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []

  - name: One member has never synced, and another no longer does
    interval: 15s
    input_series:
      - series: 'membership_services_out_of_sync{job="app",instance="a",membership_cluster="shop"}'
        values: '1x80'
      - series: 'membership_services_out_of_sync{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: 'NaN+0x80'
      - series: 'membership_services_full_sync_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0+15x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MembershipServicesNotSynced"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="MembershipServicesNotSynced"}', value: 2}

  # Member a stops, b has never synced, and the process of c exits. As a control, d stops and its NaN is kept.
  - name: The database discards NaN
    interval: 15s
    input_series:
      - series: 'membership_health_score{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x8'
      - series: 'membership_services_out_of_sync{job="app",instance="a",membership_cluster="shop"}'
        values: '1x80'
      - series: 'membership_health_score{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_services_out_of_sync{job="app",instance="b",membership_cluster="shop"}'
        values: '1x80'
      - series: 'membership_health_score{job="app",instance="c",membership_cluster="shop"}'
        values: '0x8'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="c",membership_cluster="shop"}'
        values: '0x4'
      - series: 'membership_health_score{job="app",instance="d",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="d",membership_cluster="shop"}'
        values: '0x8 NaN+0x72'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MembershipStopped",instance="a"}', value: 1}
          - {labels: '{alertname="MembershipStopped",instance="d"}', value: 1}
          - {labels: '{alertname="MembershipServicesNotSynced",instance="b"}', value: 1}

  - name: A process that resumes after a pause is not stalled, but a blocked event loop is
    interval: 15s
    input_series:
      - series: 'membership_heartbeat_age_seconds{job="app",instance="resumed",membership_cluster="shop"}'
        values: '0x7 20x3 0x28'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="blocked",membership_cluster="shop"}'
        values: '0x7 15+15x32'
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MembershipLoopStalled",instance="blocked"}', value: 1}

  - name: A short listener queue that keeps draining is quiet, even if it is rarely seen empty
    interval: 15s
    input_series:
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x100'
      - series: 'membership_event_queue_depth{job="app",instance="a",membership_cluster="shop"}'
        values: '2x3 0x3 1x3 3x3 1x3 2x3 1x3 4x3 1x3 0x3 2x3 1x3 0x52'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[20m])
        eval_time: 20m
        exp_samples: []

  - name: A blocked or slow listener is reported, even next to a busy one
    interval: 15s
    input_series:
      - series: 'membership_heartbeat_age_seconds{job="app",instance="blocked",membership_cluster="shop"}'
        values: '0x100'
      - series: 'membership_event_queue_depth{job="app",instance="blocked",membership_cluster="shop"}'
        values: '0x7 1x92'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="flooded",membership_cluster="shop"}'
        values: '0x100'
      - series: 'membership_event_queue_depth{job="app",instance="flooded",membership_cluster="shop"}'
        values: '0x3 2x3 0x3 1800+1800x88'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="beside-busy",membership_cluster="shop"}'
        values: '0x100'
      - series: 'membership_event_queue_depth{job="app",instance="beside-busy",membership_cluster="shop"}'
        values: '0x7 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3 3x3 5x3 4x3'
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing",instance="blocked"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="MembershipListenerBlocked",instance="blocked"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing",instance="flooded"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="MembershipListenerBlocked",instance="flooded"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing",instance="beside-busy"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="MembershipListenerBlocked",instance="beside-busy"}', value: 1}

  - name: An instance lacks the cluster name
    interval: 15s
    input_series:
      - series: 'membership_members{job="app",instance="c",status="alive"}'
        values: '1x60'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="c"}'
        values: '0x60'
      - series: 'membership_drops_total{job="app",instance="c",reason="label_mismatch"}'
        values: '1+0.25x60'
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="shop",reason="label_mismatch"}'
        values: '1+0.25x60'
    promql_expr_test:
      - expr: count by (alertname, membership_cluster) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="MembershipClusterNameMismatch"}', value: 1}
          - {labels: '{alertname="MembershipClusterNameMismatch",membership_cluster="shop"}', value: 1}

  - name: An instance with a mistyped cluster name fails to start every five minutes
    interval: 15s
    input_series:
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="shop",reason="label_mismatch"}'
        values: '10x3 20x19 30x19 40x19 50x19'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MembershipClusterNameMismatch"}', value: 1}

  - name: Instances keep trying seeds with another key or TLS setting
    interval: 15s
    input_series:
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="a",reason="decryption_failed"}'
        values: '1+0.25x60'
      - series: 'membership_drops_total{job="app",instance="b",membership_cluster="b",reason="not_encrypted"}'
        values: '1+0.25x60'
      - series: 'membership_drops_total{job="app",instance="c",membership_cluster="c",reason="unexpected_encryption"}'
        values: '1+0.25x60'
      - series: 'membership_drops_total{job="app",instance="d",membership_cluster="d",reason="tls_refused"}'
        values: '1+0.25x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="MembershipEncryptionMismatch"}', value: 4}

  - name: A port scan, an HTTP health check, or late packets after a key rotation are quiet
    interval: 15s
    input_series:
      - series: 'membership_drops_total{job="app",instance="a",reason="not_encrypted"}'
        values: '1x19 20+20x4 100x75'
      - series: 'membership_drops_total{job="app",instance="a",reason="http"}'
        values: '1+3x99'
      - series: 'membership_drops_total{job="app",instance="b",membership_cluster="shop",reason="decryption_failed"}'
        values: '1x19 4x79'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[24m])
        eval_time: 24m
        exp_samples: []

  - name: A stray packet, or one failed start, of another cluster is quiet
    interval: 15s
    input_series:
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="shop",reason="label_mismatch"}'
        values: '1x19 2x19 3x59'
      - series: 'membership_drops_total{job="app",instance="b",membership_cluster="billing",reason="label_mismatch"}'
        values: '1x19 11x79'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[24m])
        eval_time: 24m
        exp_samples: []

  - name: The maps of a member together approach their limit, and then shrink
    interval: 15s
    input_series:
      - series: 'membership_map_usage{job="app",instance="a",membership_cluster="shop",map="flags"}'
        values: '0.3x80'
      - series: 'membership_map_usage{job="app",instance="a",membership_cluster="shop",map="tokens"}'
        values: '0.1x7 0.55x39 0.1x32'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MembershipMapsNearlyFull",instance="a"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: []

  - name: Half-full maps of several members or scrape jobs, a short peak, and a member that has exited are quiet
    interval: 15s
    input_series:
      - series: 'membership_map_usage{job="app",instance="a",membership_cluster="shop",map="flags"}'
        values: '0.5x80'
      - series: 'membership_map_usage{job="pods",instance="a",membership_cluster="shop",map="flags"}'
        values: '0.5x80'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_map_usage{job="app",instance="b",membership_cluster="shop",map="flags"}'
        values: '0.5x7 0.9x3 0.5x68'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="b",membership_cluster="shop"}'
        values: '0x80'
      - series: 'membership_map_usage{job="app",instance="exited",membership_cluster="shop",map="flags"}'
        values: '0.5x7 0.9'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="exited",membership_cluster="shop"}'
        values: '0x8'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[19m])
        eval_time: 19m
        exp_samples: []

  # Only the running member is scraped. Each start takes over a minute, and Kubernetes' delay grows to five.
  - name: Newcomers with another key or cluster name keep failing to start, and are then corrected
    interval: 15s
    input_series:
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="shop",reason="decryption_failed"}'
        values: '3x4 6x4 9x6 12x8 15x14 18x24 21x24 24x24 27x24 30x60'
      - series: 'membership_drops_total{job="app",instance="a",membership_cluster="shop",reason="label_mismatch"}'
        values: '3x4 6x4 9x6 12x8 15x14 18x24 21x24 24x24 27x24 30x60'
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[25m]) >= 100)
        eval_time: 36m
        exp_samples:
          - {labels: '{alertname="MembershipEncryptionMismatch"}', value: 1}
          - {labels: '{alertname="MembershipClusterNameMismatch"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 46m
        exp_samples: []

  - name: A catalog is full, first briefly and then for good
    interval: 15s
    input_series:
      - series: 'membership_services_omitted{job="app",instance="a",membership_cluster="shop"}'
        values: '3x8 0x10 40x40'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x80'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[8m])
        eval_time: 8m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="MembershipCatalogFull"}', value: 1}

  - name: One state approaches its limit, beside a half-full one and a map
    interval: 15s
    input_series:
      - series: 'membership_channel_usage{job="app",instance="a",membership_cluster="shop",channel="votes"}'
        values: '0.5x7 0.85x32'
      - series: 'membership_channel_usage{job="app",instance="a",membership_cluster="shop",channel="owners"}'
        values: '0.5x40'
      - series: 'membership_channel_usage{job="app",instance="a",membership_cluster="shop",channel="map.flags.1"}'
        values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'
      - series: 'membership_heartbeat_age_seconds{job="app",instance="a",membership_cluster="shop"}'
        values: '0x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: count by (alertname, channel) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MembershipChannelNearlyFull",channel="votes"}', value: 1}
