{{/* The pod template. Takes the root context and the component, "member" or "voter". */}}
{{- define "membership.pod" -}}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $voter := eq (last .) "voter" }}
{{- $selector := include "membership.selector" . }}
{{- $labels := merge (fromYaml $selector) (include "membership.clusterSelector" $root | fromYaml) ($values.podLabels | default dict) }}
{{- $ports := include "membership.ports" $root | fromJson }}
{{- $probed := hasKey $ports "management" | ternary "management" "http" }}
{{- $health := printf "%s/health/" (include "membership.actuatorPath" $root) }}
{{- $liveness := include "membership.probe" (list (dict "httpGet" (dict "path" (print $health "liveness") "port" $probed)) $values.livenessProbe) | fromYaml }}
{{- $request := merge (dict "port" $probed) (pick ($liveness.httpGet | default dict) "scheme" "httpHeaders") -}}
metadata:
  labels: {{- toYaml $labels | nindent 4 }}
  {{- with $values.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  terminationGracePeriodSeconds: {{ add $values.preStopSeconds $values.shutdownSeconds }}
  # Service links would define variables such as SERVER_PORT, which Spring Boot reads as properties.
  enableServiceLinks: false
  automountServiceAccountToken: {{ not (empty $values.serviceAccountName) }}
  {{- range $field := list "serviceAccountName" "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
  {{- with get $values $field }}
  {{ $field }}: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  securityContext: {{- toYaml $values.podSecurityContext | nindent 4 }}
  {{- with $values.topologySpread.keys }}
  topologySpreadConstraints:
    {{- range . }}
    - topologyKey: {{ quote . }}
      maxSkew: 1
      whenUnsatisfiable: {{ $values.topologySpread.whenUnsatisfiable }}
      labelSelector:
        matchLabels: {{- $selector | nindent 10 }}
      {{- if not $voter }}
      matchLabelKeys: [pod-template-hash]
      {{- end }}
    {{- end }}
  {{- end }}
  containers:
    - name: application
      image: {{ required "Set image to the image of the application." $values.image | quote }}
      securityContext: {{- toYaml $values.securityContext | nindent 8 }}
      ports:
        - {name: http, containerPort: {{ $ports.http }}}
        {{- with $ports.management }}
        - {name: management, containerPort: {{ . }}}
        {{- end }}
        - {name: gossip-udp, containerPort: {{ $ports.gossip }}, protocol: UDP}
        - {name: gossip-tcp, containerPort: {{ $ports.gossip }}, protocol: TCP}
        {{- if $voter }}
        - {name: voter, containerPort: {{ $ports.voter }}}
        {{- end }}
        {{- with $values.extraPorts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      env: {{- include "membership.env" . | trim | nindent 8 }}
      {{- with $values.envFrom }}
      envFrom: {{- toYaml . | nindent 8 }}
      {{- end }}
      startupProbe:
        {{- if $voter }}
        # Holds an update until this voter has caught up. It never gives up, because a restart cannot restore a majority.
        {{- $caughtUp := dict "httpGet" (merge (dict "path" (print $health "voter")) $request) "periodSeconds" 2 "failureThreshold" 1000000000 }}
        {{- $timing := pick ($values.startupProbe | default dict) "initialDelaySeconds" "periodSeconds" "timeoutSeconds" }}
        {{- include "membership.probe" (list $caughtUp $timing) | nindent 8 }}
        {{- else }}
        {{- $started := merge (dict "periodSeconds" 2 "failureThreshold" 60) (pick $liveness "httpGet" "tcpSocket" "exec" "grpc") }}
        {{- include "membership.probe" (list $started $values.startupProbe) | nindent 8 }}
        {{- end }}
      livenessProbe: {{- toYaml $liveness | nindent 8 }}
      {{- $ready := dict "httpGet" (merge (dict "path" (print $health "readiness")) $request) }}
      readinessProbe: {{- include "membership.probe" (list $ready $values.readinessProbe) | nindent 8 }}
      {{- with $values.preStopSeconds }}
      # The pod keeps serving until it has been removed from the Service on every node.
      lifecycle:
        preStop:
          sleep: {seconds: {{ . }}}
      {{- end }}
      resources: {{- toYaml $values.resources | nindent 8 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $values.leadership.enabled }}
        - {name: leadership, mountPath: /etc/leadership, readOnly: true}
        {{- end }}
        {{- if $voter }}
        - {name: voter, mountPath: /var/lib/voter}
        {{- end }}
        {{- with $values.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if $values.leadership.enabled }}
    - {name: leadership, secret: {secretName: {{ include "membership.certificateSecret" $root | quote }}}}
    {{- end }}
    {{- with $values.volumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* The disruption budget of a workload. Takes the same arguments. */}}
{{- define "membership.disruptionBudget" -}}
{{- if (first .).Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ (first .).Release.Name }}-{{ last . }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "membership.selector" . | nindent 6 }}
{{- end }}
{{- end }}
