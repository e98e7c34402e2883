name: Bug
description: Something does not work as the documentation says
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report a vulnerability privately, as SECURITY.md describes.
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
      description: Include the log lines of the members involved. Remove keys and other secrets.
    validations:
      required: true
  - type: textarea
    id: reproduce
    attributes:
      label: How to reproduce it
      description: Ideally, provide a test with SimulatedCluster or @MembershipTest (src/docs/guides/testing.md).
  - type: textarea
    id: environment
    attributes:
      label: Versions and properties
      description: Membership, Spring Boot, JDK, peers such as Serf agents, and the membership.* properties without keys.
    validations:
      required: true
