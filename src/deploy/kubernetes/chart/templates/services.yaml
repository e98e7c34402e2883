{{- $ports := include "membership.ports" . | fromJson -}}
# The seeds: all pods of the cluster. They are listed before they are ready, because members may wait for each other.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "membership.name" . }}-gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "membership.clusterSelector" . | nindent 4 }}
  ports:
    - {name: gossip-udp, port: {{ $ports.gossip }}, protocol: UDP}
    - {name: gossip-tcp, port: {{ $ports.gossip }}, protocol: TCP, appProtocol: tcp}
---
# More seeds: the pods of this application. If the cluster name changes, the old pods refuse the new ones and the rollout halts.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "membership.name" . }}-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "membership.memberSelector" . | nindent 4 }}
  ports:
    - {name: gossip-udp, port: {{ $ports.gossip }}, protocol: UDP}
    - {name: gossip-tcp, port: {{ $ports.gossip }}, protocol: TCP, appProtocol: tcp}
---
# For the clients of the application.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "membership.name" . | quote }}
spec:
  selector: {{- include "membership.releaseSelector" . | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: http}
    {{- range .Values.extraPorts }}
    - {name: {{ quote .name }}, port: {{ .containerPort }}, protocol: {{ .protocol | default "TCP" }}}
    {{- end }}
