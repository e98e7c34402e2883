# The name of the release is the name of the application.

# Required: the image of the application, with its tag.
image: ""

replicas: 3

# Port of the web server, with the actuator endpoints.
port: 8080

# Name of the secret whose entry "key" encrypts the gossip; by default NAME-gossip. Create it first:
#   kubectl create secret generic orders-gossip --from-literal=key="$(openssl rand -base64 32)"
secret: ""

# Further environment variables, by name.
env: {}

# No limit for the CPU: a throttled member looks as if it had failed.
resources:
  requests: {cpu: 500m, memory: 512Mi}
  limits: {memory: 512Mi}
