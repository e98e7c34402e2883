# Finds the members to join. Pods are in it before they are ready, because members may wait for each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: {{ .Release.Name }}
  ports:
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: gossip-tcp, port: 7946, protocol: TCP, appProtocol: tcp}
---
# For the clients of the application.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app: {{ .Release.Name }}
  ports:
    - {name: http, port: 80, targetPort: http}
