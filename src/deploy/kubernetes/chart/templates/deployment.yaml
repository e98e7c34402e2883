{{- $members := list . "member" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name | quote }}
spec:
  {{- if not (or .Values.autoscaling.enabled (kindIs "invalid" .Values.replicas)) }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "membership.selector" $members | nindent 6 }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template: {{- include "membership.pod" $members | nindent 4 }}
{{- include "membership.disruptionBudget" $members }}
