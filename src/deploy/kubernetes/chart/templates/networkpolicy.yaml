{{- if .Values.networkPolicy.enabled }}
{{- $ports := include "membership.ports" . | fromJson -}}
# Only members of the cluster reach its ports. The listed ports of the application are open to all, and any other port is blocked.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "membership.name" . | quote }}
spec:
  podSelector:
    matchLabels: {{- include "membership.releaseSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "membership.clusterSelector" . | nindent 14 }}
        - podSelector:
            matchLabels: {{- include "membership.memberSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.additionalPeers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {port: {{ $ports.gossip }}, protocol: UDP}
        - {port: {{ $ports.gossip }}, protocol: TCP}
    - ports:
        - {port: {{ $ports.http }}, protocol: TCP}
        {{- range .Values.extraPorts }}
        - {port: {{ .containerPort }}, protocol: {{ .protocol | default "TCP" }}}
        {{- end }}
    {{- if $ports.management }}
    {{- if and .Values.podMonitor.enabled (not .Values.networkPolicy.managementPeers) }}
      {{- fail (printf "podMonitor.enabled is true, but the network policy blocks the management port %v. Add Prometheus to networkPolicy.managementPeers." $ports.management) }}
    {{- end }}
    # Probes come from the pod's node, which a policy never blocks.
    - from:
        - podSelector:
            matchLabels: {{- include "membership.clusterSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.managementPeers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {port: {{ $ports.management }}, protocol: TCP}
    {{- end }}
{{- end }}
