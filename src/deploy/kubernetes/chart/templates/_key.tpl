{{/*
Checks that keep new pods from getting another key than the running ones. They read only Secrets and Deployments in the
release's namespace, so that they need no rights to other resources. The Secret that they advise has another name than
the generated one, because Helm and Argo CD can delete a resource that the chart no longer renders.
*/}}

{{/* The value that names a Secret, as it is spelled in the top-level chart. */}}
{{- define "membership.existingSecretValue" -}}
{{ if not .Chart.IsRoot }}{{ .Chart.Name }}.{{ end }}encryption.existingSecret
{{- end }}

{{/* The cluster of a live Deployment. */}}
{{- define "membership.clusterOf" -}}
{{ dig "spec" "template" "metadata" "labels" "membership.io/cluster" "" . }}
{{- end }}

{{/* Fails unless it is certain that no pod of the cluster has a key yet. */}}
{{- define "membership.requireNoRunningKey" -}}
{{- $cluster := include "membership.cluster" . }}
{{- $kubectl := printf "kubectl --namespace %s" .Release.Namespace }}
{{- $create := printf "kubectl create secret generic %s-key --namespace %s --from-literal=key=" $cluster .Release.Namespace }}
{{- $refer := printf "Then add: --set %s=%s-key" (include "membership.existingSecretValue" .) $cluster }}
{{- /* An API server returns a list even if it is empty, or if the namespace does not exist yet. */}}
{{- $deployments := lookup "apps/v1" "Deployment" .Release.Namespace "" }}
{{- if not $deployments }}
  {{- fail (join "\n" (list
    "The chart cannot read the Kubernetes API here (helm template, Argo CD, --dry-run=client), so a generated encryption key would differ from that of running pods. Create a Secret once."
    "For a first installation:"
    (printf "  %s\"$(openssl rand -base64 32)\"" $create)
    "If pods already run, copy their key instead:"
    (printf "  key=$(%s get secret %s --output=go-template='{{base64decode .data.key}}') && %s\"$key\"" $kubectl (include "membership.generatedSecret" .) $create)
    (printf "If an earlier render has replaced that Secret, read the key with: %s exec deployment/%s -- printenv MEMBERSHIP_ENCRYPTION_KEYS" $kubectl (include "membership.name" .))
    $refer)) }}
{{- end }}
{{- range $deployments.items }}
  {{- $running := or (dig "spec" "replicas" 0 .) (dig "status" "replicas" 0 .) }}
  {{- if and $running (eq (include "membership.clusterOf" .) $cluster) }}
    {{- fail (join "\n" (list
      (printf "Secret %s is missing or has no key, and a new encryption key would differ from that of deployment/%s." (include "membership.generatedSecret" $) .metadata.name)
      (printf "If that Deployment uses another Secret, set %s to its name. Otherwise, copy the key from a running pod:" (include "membership.existingSecretValue" $))
      (printf "  key=$(%s exec deployment/%s -- printenv MEMBERSHIP_ENCRYPTION_KEYS) && %s\"$key\"" $kubectl .metadata.name $create)
      $refer
      "To start over with a new key, scale the Deployments of the cluster to zero first.")) }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Takes the context, the generated key and the live Deployment. Fails if the pods of this release use another key or, if
it has no ready pod in the cluster, those of another release do. During a rollout a Deployment does not show the key of
the old pods, and the upgrade may be the correction.
*/}}
{{- define "membership.requireSameKey" -}}
{{- $root := first . }}
{{- $key := index . 1 }}
{{- $cluster := include "membership.cluster" $root }}
{{- $deployments := list (last .) }}
{{- if not (and (dig "status" "readyReplicas" 0 (last .)) (eq (include "membership.clusterOf" (last .)) $cluster)) }}
  {{- $deployments = (lookup "apps/v1" "Deployment" $root.Release.Namespace "").items }}
{{- end }}
{{- range $deployment := $deployments }}
  {{- $status := .status | default dict }}
  {{- if and (eq (include "membership.clusterOf" .) $cluster) $status.readyReplicas (eq (int $status.updatedReplicas) (int $status.replicas)) }}
    {{- range (first .spec.template.spec.containers).env }}
      {{- $source := dig "valueFrom" "secretKeyRef" dict . }}
      {{- if and (or $source .value) (eq (include "membership.property" .name) "MEMBERSHIPENCRYPTIONKEYS") }}
        {{- $running := .value | default "" | b64enc }}
        {{- $advice := printf "Set env.%s as in that Deployment." .name }}
        {{- if $source }}
          {{- $running = lookup "v1" "Secret" $root.Release.Namespace $source.name | dig "data" $source.key "" }}
          {{- if eq $source.key "key" }}
            {{- $advice = printf "Add: --set %s=%s" (include "membership.existingSecretValue" $root) $source.name }}
          {{- end }}
        {{- end }}
        {{- if ne $key $running }}
          {{- fail (printf "New pods would get another encryption key than those of deployment/%s. %s" $deployment.metadata.name $advice) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Takes the context, the live Secret and the live Deployment. A generated Secret that was replaced by hand has lost its
annotations, so the chart no longer renders it, and the upgrade would delete it.
*/}}
{{- define "membership.requireKeptSecret" -}}
{{- $secret := (index . 1).metadata }}
{{- $deployment := (last .).metadata }}
{{- $kept := eq (dig "annotations" "helm.sh/resource-policy" "" $secret) "keep" }}
{{- $managed := or $secret.ownerReferences (dig "annotations" "meta.helm.sh/release-name" "" $secret) }}
{{- $supplied := dig "annotations" "membership.io/existing-secret" "" $deployment }}
{{- if and (gt $secret.creationTimestamp $deployment.creationTimestamp) (not (or $kept $managed $supplied)) }}
  {{- fail (printf "Secret %[1]s was created after this release, and Helm may delete it in an upgrade. Protect it first:\n  kubectl annotate secret %[1]s --namespace %[2]s helm.sh/resource-policy=keep" $secret.name $secret.namespace) }}
{{- end }}
{{- end }}
