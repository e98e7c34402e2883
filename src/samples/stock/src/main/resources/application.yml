spring:
  application:
    # The name by which others call this application.
    name: stock

# Only this machine can reach the application and the cluster. Before you open this up, configure keys: see src/docs/guides/security.md.
server:
  address: 127.0.0.1
  port: 8091

membership:
  bind-address: 127.0.0.1
  bind-port: 7956
  # Members on one machine hear of each other within a fraction of a second.
  profile: local
  # Changed prices reach all instances, and the caches of the shop.
  remote-events:
    cache-scope: shop

stock:
  # How long an answer takes.
  work: 20ms
