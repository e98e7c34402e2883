apiVersion: v2
name: membership-application
description: A Spring Boot application whose pods form a cluster
type: application
version: 0.1.0
# The sleep action of the preStop hook is enabled by default since 1.30.
kubeVersion: ">=1.30.0-0"
