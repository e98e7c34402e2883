version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # The build uses the oldest supported version on purpose; see pom.xml.
      - dependency-name: org.springframework.boot:*
  - package-ecosystem: npm
    directories: [/src/docs/site, /src/testing/grafana]
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
