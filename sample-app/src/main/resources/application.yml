spring:
  application:
    name: sample

# Only this machine can reach the console and the cluster. Before you open this up, configure keys: see src/docs/guides/security.md.
server:
  address: 127.0.0.1
  port: 8080

membership:
  bind-address: 127.0.0.1
  bind-port: 7946
  # The console needs no login. Without this check, a web site could read it through the browser of a developer (DNS rebinding).
  web:
    check-all-requests: true
  # Members on one machine hear of each other within a fraction of a second.
  profile: local

management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus,metrics,cluster,clusterconsole,clusterdiagnosis,clusterevents,clusterkeys,clustermembers,clusterqueries,clusterservices
  # Everything that the console can do. Fine for local access; elsewhere, require authentication before you allow this.
  endpoint:
    clusterconsole:
      access: read-only
    cluster:
      access: unrestricted
    clusterevents:
      access: unrestricted
    clusterkeys:
      access: unrestricted
    clustermembers:
      access: unrestricted
    clusterqueries:
      access: unrestricted
    clusterservices:
      access: unrestricted
    health:
      # Use when-authorized everywhere else.
      show-details: always
