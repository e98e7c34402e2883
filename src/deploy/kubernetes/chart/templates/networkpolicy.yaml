# Only the members reach the gossip port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels:
      app: {{ .Release.Name }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: {{ .Release.Name }}
      ports:
        - {port: 7946, protocol: UDP}
        - {port: 7946, protocol: TCP}
    - ports:
        - {port: {{ .Values.port }}, protocol: TCP}
