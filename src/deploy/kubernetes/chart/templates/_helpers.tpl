{{/* The name of the application. An umbrella chart can include this one under several aliases. */}}
{{- define "membership.name" -}}
{{ .Release.Name }}
{{- if not (or (eq .Chart.Name "membership-application") .Chart.IsRoot) }}-{{ lower .Chart.Name | replace "_" "-" }}{{ end }}
{{- end }}

{{- define "membership.cluster" -}}
{{ .Values.cluster | default (include "membership.name" .) }}
{{- end }}

{{/* Selects the pods of all releases that form the cluster. */}}
{{- define "membership.clusterSelector" -}}
membership.io/cluster: {{ include "membership.cluster" . | quote }}
{{- end }}

{{- define "membership.releaseSelector" -}}
app.kubernetes.io/name: {{ include "membership.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selects the members of this release, whichever cluster they were started for. */}}
{{- define "membership.memberSelector" -}}
{{ include "membership.releaseSelector" . }}
app.kubernetes.io/component: member
{{- end }}

{{- define "membership.generatedSecret" -}}
{{ include "membership.cluster" . }}-gossip
{{- end }}

{{- define "membership.keySecret" -}}
{{ .Values.encryption.existingSecret | default (include "membership.generatedSecret" .) }}
{{- end }}

{{/* Reduces the spellings of one property to one: Spring Boot binds A_B_C, A_BC, a.b-c and the list element A_BC_0 alike. */}}
{{- define "membership.property" -}}
{{ regexReplaceAll "(_[0-9]+_?|\\[[0-9]+\\])$|[-_.]" (upper .) "" }}
{{- end }}

{{/* The ports as JSON. Probes, Services and the network policy follow a port that env moves. */}}
{{- define "membership.ports" -}}
{{- $names := dict "SERVERPORT" "http" "MANAGEMENTSERVERPORT" "management" "MEMBERSHIPBINDPORT" "gossip" }}
{{- $ports := dict "http" .Values.port "gossip" 7946 }}
{{- range $variable, $value := .Values.env }}
  {{- with get $names (include "membership.property" $variable) }}
    {{- if le (int $value) 0 }}
      {{- fail (printf "Set env.%s to a port number, because the chart must know the port." $variable) }}
    {{- end }}
    {{- $_ := set $ports . (int $value) }}
  {{- end }}
{{- end }}
{{- if eq (int $ports.management) (int $ports.http) }}
  {{- $_ := unset $ports "management" }}
{{- end }}
{{- toJson $ports }}
{{- end }}

{{/* The path of the actuator. It follows the path of the liveness probe, or else the paths in env. */}}
{{- define "membership.actuatorPath" -}}
{{- $liveness := dig "httpGet" "path" "" (.Values.livenessProbe | default dict) }}
{{- if hasSuffix "/health/liveness" $liveness }}
  {{- trimSuffix "/health/liveness" $liveness }}
{{- else }}
  {{- $properties := list "SERVERSERVLETCONTEXTPATH" "SPRINGMVCSERVLETPATH" "SPRINGWEBFLUXBASEPATH" }}
  {{- if hasKey (include "membership.ports" . | fromJson) "management" }}
    {{- $properties = list "MANAGEMENTSERVERBASEPATH" }}
  {{- end }}
  {{- range $property := append $properties "MANAGEMENTENDPOINTSWEBBASEPATH" }}
    {{- $path := eq $property "MANAGEMENTENDPOINTSWEBBASEPATH" | ternary "actuator" "" }}
    {{- range $variable, $value := $.Values.env }}
      {{- if eq (include "membership.property" $variable) $property }}
        {{- if or (kindIs "map" $value) (contains "$" (toString $value)) }}
          {{- fail (printf "The chart cannot resolve env.%s. Set it to a literal path, or set livenessProbe.httpGet.path to the full path that ends in /health/liveness." $variable) }}
        {{- end }}
        {{- $path = toString $value }}
      {{- end }}
    {{- end }}
    {{- with trimAll "/" $path }}/{{ . }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A probe. Takes its defaults and the settings that override them. A probe can have only one kind of check. */}}
{{- define "membership.probe" -}}
{{- $probe := deepCopy (first .) }}
{{- $settings := last . | default dict }}
{{- range pick $settings "httpGet" "tcpSocket" "exec" "grpc" | keys }}
  {{- if get $settings . }}
    {{- $probe = pick $probe . "periodSeconds" "failureThreshold" }}
  {{- end }}
{{- end }}
{{- mergeOverwrite $probe $settings | toYaml }}
{{- end }}

{{/* The container's variables. Those of env come last, so that they can refer to the others as $(NAME). */}}
{{/* JAVA_TOOL_OPTIONS stays unset, because it would replace the value from the image or from envFrom. */}}
{{- define "membership.env" -}}
{{- $ports := include "membership.ports" . | fromJson }}
{{- $defaults := dict
  "POD_IP" (dict "fieldRef" (dict "fieldPath" "status.podIP"))
  "JDK_JAVA_OPTIONS" "-XX:+ExitOnOutOfMemoryError"
  "SERVER_PORT" $ports.http
  "MEMBERSHIP_BINDPORT" $ports.gossip
  "MEMBERSHIP_JOIN" (printf "%[1]s-gossip:%[2]d,%[1]s-peers:%[2]d" (include "membership.name" .) (int $ports.gossip))
  "MEMBERSHIP_CLUSTERNAME" (printf "%s.%s" (include "membership.cluster" .) .Release.Namespace)
  "MEMBERSHIP_ENCRYPTION_REQUIRED" true
  "MEMBERSHIP_ENCRYPTION_KEYS" (dict "secretKeyRef" (dict "name" (include "membership.keySecret" .) "key" "key")) }}
{{- range $variable, $_ := .Values.env }}
  {{- range $default := keys $defaults }}
    {{- if eq (include "membership.property" $default) (include "membership.property" $variable) }}
      {{- $_ := unset $defaults $default }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range list $defaults .Values.env }}
{{- range $variable, $value := . }}
- name: {{ $variable | quote }}
  {{- if kindIs "map" $value }}
  valueFrom: {{- toYaml $value | nindent 4 }}
  {{- else }}
  value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
