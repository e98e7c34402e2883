# The application is named after the release, or RELEASE-ALIAS in an umbrella chart. See src/docs/guides/kubernetes.md.

# Required: the image of the application, with its tag.
image: ""
imagePullSecrets: []

# Ignored with autoscaling. Set it to null if another autoscaler, such as KEDA, scales the Deployment.
replicas: 3

autoscaling:
  enabled: false
  minReplicas: 3
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# Port of the web server and the probes.
port: 8080
# Other ports of the application, such as {name: grpc, containerPort: 9090}. The Service and the network policy open them.
extraPorts: []

# Fields that override those of the default probes, such as {timeoutSeconds: 3}.
# The defaults request the actuator's health groups, and follow the ports and the context path in env.
livenessProbe: {}
readinessProbe: {}
# Defaults to the check of the liveness probe, for up to three minutes. Finding the cluster can take one of them.
startupProbe: {}

# Releases in one namespace with the same value form one cluster. Defaults to the application's name.
cluster: ""

encryption:
  # Secret whose entry "key" holds the gossip keys. By default, the first release of a cluster generates CLUSTER-gossip.
  # Required where the chart cannot read the API server: helm template, Argo CD and --dry-run=client.
  existingSecret: ""

# Environment variables by name. Each is a value, or a source such as {secretKeyRef: {name: db, key: password}}.
# They replace the chart's variables for the same property, in any spelling.
env: {}
# ConfigMaps and Secrets with more variables. Kubernetes gives precedence to env and to the chart's variables.
envFrom: []

# Time for load balancers and kube-proxy to stop routing to a pod before it receives SIGTERM.
preStopSeconds: 5
# Time from SIGTERM to SIGKILL. It covers the web server's graceful shutdown (30 s), running jobs and the leave.
shutdownSeconds: 55

# No CPU limit: a throttled member looks as if it had failed.
# The memory calculator of a buildpack image needs more than 512Mi for a servlet application.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}

networkPolicy:
  enabled: true
  # Members outside this namespace or this chart, as entries of a NetworkPolicy's "from".
  additionalPeers: []
  # Clients of a separate management port besides the cluster's pods, such as Prometheus, in the same form.
  managementPeers: []

# Requires the Prometheus Operator, and an application that exposes /actuator/prometheus.
podMonitor:
  enabled: false
  # Labels that your Prometheus selects PodMonitors by, such as {release: kube-prometheus-stack}.
  labels: {}
  # How Prometheus verifies the pods if livenessProbe.httpGet.scheme is HTTPS, such as {serverName: orders, ca: ...}.
  tlsConfig: {}

podDisruptionBudget:
  enabled: true

# Pods are spread evenly over each of these node labels where possible.
topologySpread:
  keys: [kubernetes.io/hostname, topology.kubernetes.io/zone]
  whenUnsatisfiable: ScheduleAnyway

# These two satisfy the restricted Pod Security Standard.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# The library does not use the Kubernetes API, so a token is mounted only for an account that is named here.
serviceAccountName: ""
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
volumes: []
volumeMounts: []
