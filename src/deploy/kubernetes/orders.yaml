# An application named orders whose pods form a cluster; see src/docs/guides/kubernetes.md.
# Generated from the Helm chart by render.sh. In your copy, change the names, the image and MEMBERSHIP_CLUSTERNAME.
# First create the key, once:
#   kubectl create secret generic orders-gossip --from-literal=key="$(openssl rand -base64 32)"
---
# Only members of the cluster reach its ports. The listed ports of the application are open to all, and any other port is blocked.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "orders"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "orders"
      app.kubernetes.io/instance: "orders"
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              membership.io/cluster: "orders"
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: "orders"
              app.kubernetes.io/instance: "orders"
              app.kubernetes.io/component: member
      ports:
        - {port: 7946, protocol: UDP}
        - {port: 7946, protocol: TCP}
    - ports:
        - {port: 8080, protocol: TCP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-member
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: "orders"
      app.kubernetes.io/instance: "orders"
      app.kubernetes.io/component: member
---
# The seeds: all pods of the cluster. They are listed before they are ready, because members may wait for each other.
apiVersion: v1
kind: Service
metadata:
  name: orders-gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    membership.io/cluster: "orders"
  ports:
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: gossip-tcp, port: 7946, protocol: TCP, appProtocol: tcp}
---
# More seeds: the pods of this application. If the cluster name changes, the old pods refuse the new ones and the rollout halts.
apiVersion: v1
kind: Service
metadata:
  name: orders-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "orders"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/component: member
  ports:
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: gossip-tcp, port: 7946, protocol: TCP, appProtocol: tcp}
---
# For the clients of the application.
apiVersion: v1
kind: Service
metadata:
  name: "orders"
spec:
  selector:
    app.kubernetes.io/name: "orders"
    app.kubernetes.io/instance: "orders"
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "orders"
  annotations:
    membership.io/existing-secret: "orders-gossip"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "orders"
      app.kubernetes.io/instance: "orders"
      app.kubernetes.io/component: member
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: member
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: orders
        membership.io/cluster: orders
    spec:
      terminationGracePeriodSeconds: 60
      # Service links would define variables such as SERVER_PORT, which Spring Boot reads as properties.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: "kubernetes.io/hostname"
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: "orders"
              app.kubernetes.io/instance: "orders"
              app.kubernetes.io/component: member
          matchLabelKeys: [pod-template-hash]
        - topologyKey: "topology.kubernetes.io/zone"
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: "orders"
              app.kubernetes.io/instance: "orders"
              app.kubernetes.io/component: member
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: application
          image: "registry.example/orders:1.0.0"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          ports:
            - {name: http, containerPort: 8080}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
          env:
            - name: "JDK_JAVA_OPTIONS"
              value: "-XX:+ExitOnOutOfMemoryError"
            - name: "MEMBERSHIP_BINDPORT"
              value: "7946"
            - name: "MEMBERSHIP_CLUSTERNAME"
              value: "orders.default"
            - name: "MEMBERSHIP_ENCRYPTION_KEYS"
              valueFrom:
                secretKeyRef:
                  key: key
                  name: orders-gossip
            - name: "MEMBERSHIP_ENCRYPTION_REQUIRED"
              value: "true"
            - name: "MEMBERSHIP_JOIN"
              value: "orders-gossip:7946,orders-peers:7946"
            - name: "POD_IP"
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: "SERVER_PORT"
              value: "8080"
          startupProbe:
            failureThreshold: 90
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
          # The pod keeps serving until it has been removed from the Service on every node.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
