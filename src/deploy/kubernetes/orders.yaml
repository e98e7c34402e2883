# An application named orders whose pods form a cluster. src/docs/operations.md explains the choices. The Helm chart renders
# the same.
# First create the key, once:
#   kubectl create secret generic orders-gossip --from-literal=key="$(openssl rand -base64 32)"

# Finds the members to join. Pods are in it before they are ready, because members may wait for each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: orders-gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: orders
  ports:
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: gossip-tcp, port: 7946, protocol: TCP, appProtocol: tcp}
---
# For the clients of the application.
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  selector:
    matchLabels:
      app: orders
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app: orders
    spec:
      # Longer than the graceful shutdown of the web server (30 s) and the leave together.
      terminationGracePeriodSeconds: 45
      containers:
        - name: orders
          image: registry.example/orders:1.0.0
          ports:
            - {name: http, containerPort: 8080}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: MEMBERSHIP_JOIN
              value: orders-gossip:7946
            - name: MEMBERSHIP_ENCRYPTION_KEYS
              valueFrom:
                secretKeyRef:
                  name: orders-gossip
                  key: key
            # A pod of a Deployment never returns under its name.
            - name: MEMBERSHIP_MEMBERS_TOMBSTONETIMEOUT
              value: 5m
            - name: MEMBERSHIP_MEMBERS_RECONNECTTIMEOUT
              value: 5m
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
          # No limit for the CPU: a throttled member looks as if it had failed.
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 512Mi}
---
# Only the members reach the gossip port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
spec:
  podSelector:
    matchLabels:
      app: orders
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: orders
      ports:
        - {port: 7946, protocol: UDP}
        - {port: 7946, protocol: TCP}
    - ports:
        - {port: 8080, protocol: TCP}
