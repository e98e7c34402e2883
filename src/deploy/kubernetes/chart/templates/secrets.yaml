{{- /*
The key that all releases of a cluster share. The first release generates it and keeps it on upgrades. Other
releases leave it alone, and it outlives its release because they may still use it.
*/}}
{{- $name := include "membership.keySecret" . }}
{{- /* Aliases of one cluster must not each generate a key. Only .Release is shared between them, so the first marks it. */}}
{{- $rendered := print "membership.io/secret/" $name }}
{{- if not (or .Values.encryption.existingSecret (hasKey .Release $rendered)) }}
{{- $_ := set .Release $rendered true }}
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
