# All applications. The driver adds the name, the profiles and, for this library, the seeds.
server.port: 8080
server.shutdown: graceful
management.endpoint.health.probes.enabled: true
spring.cloud.loadbalancer.retry.enabled: false
---
spring.config.activate.on-profile: eureka
eureka.client.service-url.defaultZone: http://registry:8080/eureka/
eureka.instance.prefer-ip-address: true
---
spring.config.activate.on-profile: eureka & fast
eureka.client.registry-fetch-interval-seconds: 5
eureka.instance.lease-renewal-interval-in-seconds: 5
eureka.instance.lease-expiration-duration-in-seconds: 10
spring.cloud.loadbalancer.cache.enabled: false
---
# Standalone mode, as in the reference documentation of Spring Cloud Netflix.
spring.config.activate.on-profile: eureka-server
spring.main.sources: org.springframework.cloud.netflix.eureka.server.EurekaServerMarkerConfiguration
eureka.instance.hostname: registry
eureka.client.service-url.defaultZone: http://registry:8080/eureka/
eureka.client.register-with-eureka: false
eureka.client.fetch-registry: false
---
spring.config.activate.on-profile: eureka-server & fast
eureka.server.enable-self-preservation: false
eureka.server.eviction-interval-timer-in-ms: 1000
eureka.server.use-read-only-response-cache: false
---
spring.config.activate.on-profile: consul
spring.cloud.consul.discovery.prefer-ip-address: true
# By default, Spring Cloud Consul also returns the instances whose checks fail.
spring.cloud.consul.discovery.query-passing: true
---
spring.config.activate.on-profile: consul & fast
spring.cloud.consul.discovery.health-check-interval: 1s
spring.cloud.consul.discovery.health-check-timeout: 1s
spring.cloud.loadbalancer.cache.enabled: false
