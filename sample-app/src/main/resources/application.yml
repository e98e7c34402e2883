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
  # Shorter intervals and timeouts, for members on one machine.
  profile: local
  # Other members see these tags, and can filter queries by them.
  tags:
    role: sample

management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus,metrics,cluster,clusterconsole,clusterdiagnosis,clusterkeys,clusterservices
  # Everything that the console can do. There is no login, so even on this machine a website can reach these operations through your
  # browser (DNS rebinding). Require authentication before you join a real cluster: see src/docs/guides/security.md.
  endpoint:
    clusterconsole:
      access: read-only
    cluster:
      access: unrestricted
    clusterkeys:
      access: unrestricted
    clusterservices:
      access: unrestricted
    health:
      # Use when-authorized everywhere else.
      show-details: always
