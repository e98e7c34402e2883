{{- if .Values.networkPolicy.enabled }}
{{- $ports := include "membership.ports" . | fromJson -}}
# Only members of the cluster reach its ports. The web server is open to all.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name | quote }}
spec:
  podSelector:
    matchLabels: {{- include "membership.releaseSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "membership.clusterSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.additionalPeers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {port: {{ $ports.gossip }}, protocol: UDP}
        - {port: {{ $ports.gossip }}, protocol: TCP}
        {{- if .Values.leadership.enabled }}
        - {port: {{ $ports.voter }}, protocol: TCP}
        {{- end }}
    - ports:
        - {port: {{ $ports.http }}, protocol: TCP}
        {{- with $ports.management }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
{{- end }}
