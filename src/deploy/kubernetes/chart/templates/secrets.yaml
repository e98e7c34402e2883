{{- /*
The key that all releases of a cluster share. The first release generates it and keeps it on upgrades. Other
releases leave it alone, and it outlives its release because they may still use it.
*/}}
{{- $name := include "membership.generatedSecret" . }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $deployment := lookup "apps/v1" "Deployment" .Release.Namespace (include "membership.name" .) }}
{{- $supplied := .Values.encryption.existingSecret }}
{{- range $variable, $_ := .Values.env }}
  {{- $supplied = or $supplied (eq (include "membership.property" $variable) "MEMBERSHIPENCRYPTIONKEYS") }}
{{- end }}
{{- $key := dig "data" "key" "" $existing }}
{{- if and $existing $deployment }}
  {{- include "membership.requireKeptSecret" (list . $existing $deployment) }}
{{- end }}
{{- if not $supplied }}
{{- include "membership.requireSameKey" (list . $key $deployment) }}
{{- if not $key }}
  {{- include "membership.requireNoRunningKey" . }}
{{- end }}
{{- /* Aliases of one cluster must not each generate a key. Only .Release is shared between them, so the first marks it. */}}
{{- $rendered := print "membership.io/secret/" $name }}
{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing }}
{{- if and (not (hasKey .Release $rendered)) (or (not $existing) (eq $owner .Release.Name)) }}
{{- $_ := set .Release $rendered true }}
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
