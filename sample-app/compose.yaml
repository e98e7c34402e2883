# Three members, Prometheus with the alert rules, and Grafana with the dashboards. After ./mvnw package -DskipTests:
#
#   export GOSSIP_KEY=$(openssl rand -base64 32)
#   docker compose -f sample-app/compose.yaml up
#
# Grafana is at http://localhost:3000, and the alerts are at http://localhost:9090/alerts.
# Nothing requires a login, so all ports are bound to localhost.
x-member: &member
  image: eclipse-temurin:25-jre
  command:
    - java
    - -XX:+ExitOnOutOfMemoryError
    - -jar
    - /sample-app.jar
    - --server.address=0.0.0.0
    - --membership.bind-address=0.0.0.0
    - --membership.cluster-name=sample
    - --membership.profile=lan
    - --membership.join=node-1,node-2
  volumes:
    - ./target/sample-app.jar:/sample-app.jar:ro
  environment: &environment
    MEMBERSHIP_ENCRYPTION_KEYS: ${GOSSIP_KEY:?set it to the output of openssl rand -base64 32}

services:
  node-1:
    <<: *member
    environment: {<<: *environment, MEMBERSHIP_NODE_NAME: node-1}
    ports: ["127.0.0.1:8081:8080"]
  node-2:
    <<: *member
    environment: {<<: *environment, MEMBERSHIP_NODE_NAME: node-2}
    ports: ["127.0.0.1:8082:8080"]
  node-3:
    <<: *member
    environment: {<<: *environment, MEMBERSHIP_NODE_NAME: node-3}
    ports: ["127.0.0.1:8083:8080"]
  prometheus:
    image: prom/prometheus:v3.17.1
    volumes:
      - ./monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../src/deploy/grafana/alerts.yml:/etc/prometheus/alerts.yml:ro
    ports: ["127.0.0.1:9090:9090"]
  grafana:
    image: grafana/grafana:13.2.3
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/dashboards/dashboard.json
    volumes:
      - ./monitoring/grafana-datasource.yml:/etc/grafana/provisioning/datasources/membership.yml:ro
      - ./monitoring/grafana-dashboards.yml:/etc/grafana/provisioning/dashboards/membership.yml:ro
      - ../src/deploy/grafana:/etc/dashboards:ro
    ports: ["127.0.0.1:3000:3000"]
