spring:
  application:
    name: shop

# Only this machine can reach the application and the cluster. Before you open this up, configure keys: see src/docs/guides/security.md.
server:
  address: 127.0.0.1
  port: 8090

membership:
  bind-address: 127.0.0.1
  bind-port: 7955
  # Members on one machine hear of each other within a fraction of a second.
  profile: local
  # The stock evicts changed prices from this cache.
  remote-events:
    caches: prices

management:
  endpoints:
    web:
      exposure:
        include: health,cluster,clusterservices
