{{- /*
A Secret that all releases of a cluster share. The first release generates it and keeps its content on upgrades. Other
releases leave it alone, and it outlives its release because they may still use it.
*/}}
{{- define "membership.sharedSecret" }}
{{- $existing := lookup "v1" "Secret" .root.Release.Namespace .name }}
{{- if or (not $existing) (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing) .root.Release.Name) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .name }}
  annotations:
    helm.sh/resource-policy: keep
type: {{ .type }}
data: {{- $existing.data | default .data | toYaml | nindent 2 }}
{{- end }}
{{- end }}

{{- if not .Values.encryption.existingSecret }}
{{- $data := dict "key" (randBytes 32 | b64enc) }}
{{- include "membership.sharedSecret" (dict "root" . "name" (include "membership.keySecret" .) "type" "Opaque" "data" $data) }}
{{- end }}

{{- if and .Values.leadership.enabled (not .Values.leadership.existingSecret) }}
{{- $authority := genCAWithKey "membership-authority" 3650 (genPrivateKey "ecdsa") }}
{{- $member := genSignedCertWithKey "member" nil (list "member") 3650 $authority (genPrivateKey "ecdsa") }}
{{- $data := dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $member.Cert) "tls.key" (b64enc $member.Key) }}
{{- include "membership.sharedSecret" (dict "root" . "name" (include "membership.certificateSecret" .) "type" "kubernetes.io/tls" "data" $data) }}
{{- end }}
