apiVersion: v2
name: membership-application
description: A Spring Boot application whose pods form a cluster
type: application
version: 0.1.0
