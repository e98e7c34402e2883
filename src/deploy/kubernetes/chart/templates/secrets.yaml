{{- /*
The key that all releases of a cluster share. The first release generates it and keeps it on upgrades. Other
releases leave it alone, and it outlives its release because they may still use it.
*/}}
{{- if not .Values.encryption.existingSecret }}
{{- $name := include "membership.keySecret" . }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace $name }}
{{- if or (not $existing) (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing) .Release.Name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  annotations:
    helm.sh/resource-policy: keep
type: Opaque
data: {{- $existing.data | default (dict "key" (randBytes 32 | b64enc)) | toYaml | nindent 2 }}
{{- end }}
{{- end }}
