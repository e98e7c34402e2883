{{- if .Values.podMonitor.enabled }}
{{- $ports := include "membership.ports" . | fromJson -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "membership.name" . | quote }}
  {{- with .Values.podMonitor.labels }}
  labels: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    matchLabels: {{- include "membership.releaseSelector" . | nindent 6 }}
  jobLabel: app.kubernetes.io/name
  podMetricsEndpoints:
    - port: {{ hasKey $ports "management" | ternary "management" "http" }}
      path: {{ include "membership.actuatorPath" . }}/prometheus
      scheme: {{ dig "httpGet" "scheme" "HTTP" (.Values.livenessProbe | default dict) | lower }}
      {{- with .Values.podMonitor.tlsConfig }}
      tlsConfig: {{- toYaml . | nindent 8 }}
      {{- end }}
      interval: 30s
{{- end }}
