# Prometheus alert rules. Load them with rule_files. They support scrape intervals of up to 60 seconds.
# Members with the same membership_cluster label (membership.cluster-name) form one cluster, regardless of their job label.
# Keep spaces around comparison operators: the tests rely on them.
groups:
  - name: membership
    rules:
      - alert: MembershipMemberFailed
        expr: max by (membership_cluster) (membership_members{status="failed"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} member(s) of {{ or $labels.membership_cluster `the cluster` }} failed"
          description: "Find the member in /actuator/cluster?status=failed and restart it. If it is gone for good, remove it with DELETE /actuator/cluster/{name}."

      # At least four of each. increase() extrapolates, so the threshold is not a whole number.
      - alert: MembershipCrashLoop
        expr: >-
          max by (membership_cluster) (increase(membership_member_events_total{event="failed"}[15m])) > 3.5
          and max by (membership_cluster) (increase(membership_member_events_total{event="joined"}[15m])) > 3.5
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ or $labels.membership_cluster `the cluster` }} keep failing and rejoining"
          description: "Find the member in the log of any other member, and check why it exits or becomes unreachable."

      - alert: MembershipViewsDiffer
        expr: >-
          max by (membership_cluster) (membership_members{status="alive"})
          - min by (membership_cluster) (membership_members{status="alive"}) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ or $labels.membership_cluster `the cluster` }} disagree on who is alive"
          description: "The network is probably partitioned. Compare the members' views in the dashboard, and check the network between the groups."

      - alert: MembershipAlone
        expr: >-
          sum by (membership_cluster, job, instance) (membership_members{status=~"alive|suspect"}) <= 1
          and on (membership_cluster) count by (membership_cluster) (membership_health_score) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} sees no other member"
          description: "Check its seeds, cluster name and keys. /actuator/clusterdiagnosis reports the likely cause."

      - alert: MembershipUnhealthy
        expr: membership_health_score > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is too slow or too poorly connected to detect failures"
          description: "Check its garbage collection, CPU limit and packet loss."

      - alert: MembershipLoopStalled
        expr: membership_heartbeat_age_seconds > 10
        labels:
          severity: critical
        annotations:
          summary: "The event loop of {{ $labels.instance }} has been stalled for {{ $value | humanizeDuration }}"
          description: "Take a thread dump, and restart the application."

      - alert: MembershipMessagesDropped
        expr: >-
          increase(membership_messages_dropped_total[5m]) > 0
          or increase(membership_topic_undelivered_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is losing application messages ({{ $labels.reason }})"
          description: "Publish less, or fix the slow listener or unreachable member. The log has the details."

      - alert: MembershipKeyUsageHigh
        expr: max by (membership_cluster) (membership_encryption_key_usage_ratio) > 0.5
        labels:
          severity: warning
        annotations:
          summary: "The primary key of {{ or $labels.membership_cluster `the cluster` }} has reached half of its usage limit"
          description: "Rotate the encryption key."

      - alert: MembershipCertificateExpiring
        expr: membership_certificate_expiry_seconds < 604800
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew the certificate, and check that the SSL bundle is reloaded. Other members reject an expired one."

  # These stay silent without the optional modules.
  - name: membership-modules
    rules:
      # Before the first full sync, the age is NaN, the only value that differs from itself.
      - alert: MembershipServicesNotSynced
        expr: >-
          membership_services_full_sync_age_seconds > 300
          or membership_services_full_sync_age_seconds != membership_services_full_sync_age_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot sync its services with a catalog"
          description: "Find the catalog in the log or /actuator/clusterservices/local, and check its address and token."

      - alert: MembershipJobWithoutOwner
        expr: max by (membership_cluster, membership_job) (membership_job_owner) < 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No member of {{ or $labels.membership_cluster `the cluster` }} runs {{ $labels.membership_job }}"
          description: "Restart failed members or repair the network to restore the quorum. For a name that starts with leader:, check the voters."

      # A normal election can look like a whole scrape interval without a leading voter.
      - alert: MembershipNoLeadingVoter
        expr: sum by (membership_cluster) (membership_leadership_voter_leading) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "There is no leading voter in {{ or $labels.membership_cluster `the cluster` }}"
          description: "Make sure that a majority of the voters run and can reach each other. /actuator/clusterleadership shows what each one waits for."

      - alert: MembershipVotersMissing
        expr: >-
          sum by (membership_cluster) (membership_leadership_voter_running)
          < max by (membership_cluster) (membership_leadership_voter_expected)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Only {{ $value }} voters of {{ or $labels.membership_cluster `the cluster` }} are running"
          description: "Start the missing voters before the majority is lost."
