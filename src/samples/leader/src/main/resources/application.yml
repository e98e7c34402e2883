spring:
  application:
    name: leader

# Only this machine can reach the application and the cluster. Before you open this up, configure keys and certificates:
# see src/docs/guides/security.md and src/docs/guides/leader-election.md.
server:
  address: 127.0.0.1
  port: 8100

membership:
  # run.sh gives each instance its own name and ports.
  node-name: instance-1
  bind-address: 127.0.0.1
  bind-port: 7970
  # Members on one machine hear of each other within a fraction of a second.
  profile: local
  leadership:
    # All three instances vote.
    voters: instance-1, instance-2, instance-3
    port: 7980
    # Where an instance must find its log again after a restart.
    storage: target/voters/${membership.node-name}

management:
  endpoints.web.exposure.include: health, cluster, clusterleadership
  endpoint.clusterleadership.access: unrestricted

report:
  file: target/report.txt
  # Each hour; run.sh writes more often.
  schedule: "0 0 * * * *"
