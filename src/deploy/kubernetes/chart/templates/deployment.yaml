{{- /* A selector is immutable, so removing a label would break the upgrade of existing releases. */}}
{{- $selector := include "membership.memberSelector" . }}
{{- $labels := merge (fromYaml $selector) (include "membership.clusterSelector" . | fromYaml) (.Values.podLabels | default dict) }}
{{- $ports := include "membership.ports" . | fromJson }}
{{- $probed := hasKey $ports "management" | ternary "management" "http" }}
{{- $health := printf "%s/health/" (include "membership.actuatorPath" .) }}
{{- $liveness := include "membership.probe" (list (dict "httpGet" (dict "path" (print $health "liveness") "port" $probed)) .Values.livenessProbe) | fromYaml }}
{{- $request := merge (dict "port" $probed) (pick ($liveness.httpGet | default dict) "scheme" "httpHeaders") -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "membership.name" . | quote }}
  {{- with .Values.encryption.existingSecret }}
  annotations:
    membership.io/existing-secret: {{ quote . }}
  {{- end }}
spec:
  {{- if not (or .Values.autoscaling.enabled (kindIs "invalid" .Values.replicas)) }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels: {{- toYaml $labels | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ add .Values.preStopSeconds .Values.shutdownSeconds }}
      # Service links would define variables such as SERVER_PORT, which Spring Boot reads as properties.
      enableServiceLinks: false
      automountServiceAccountToken: {{ not (empty .Values.serviceAccountName) }}
      {{- range $field := list "serviceAccountName" "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- with .Values.topologySpread.keys }}
      topologySpreadConstraints:
        {{- range . }}
        - topologyKey: {{ quote . }}
          maxSkew: 1
          whenUnsatisfiable: {{ $.Values.topologySpread.whenUnsatisfiable }}
          labelSelector:
            matchLabels: {{- $selector | nindent 14 }}
          matchLabelKeys: [pod-template-hash]
        {{- end }}
      {{- end }}
      containers:
        - name: application
          image: {{ required "Set image to the image of the application." .Values.image | quote }}
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          ports:
            - {name: http, containerPort: {{ $ports.http }}}
            {{- with $ports.management }}
            - {name: management, containerPort: {{ . }}}
            {{- end }}
            - {name: gossip-udp, containerPort: {{ $ports.gossip }}, protocol: UDP}
            - {name: gossip-tcp, containerPort: {{ $ports.gossip }}, protocol: TCP}
            {{- with .Values.extraPorts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          env: {{- include "membership.env" . | trim | nindent 12 }}
          {{- with .Values.envFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          startupProbe:
            {{- $started := merge (dict "periodSeconds" 2 "failureThreshold" 90) (pick $liveness "httpGet" "tcpSocket" "exec" "grpc") }}
            {{- include "membership.probe" (list $started .Values.startupProbe) | nindent 12 }}
          livenessProbe: {{- toYaml $liveness | nindent 12 }}
          {{- $ready := dict "httpGet" (merge (dict "path" (print $health "readiness")) $request) }}
          readinessProbe: {{- include "membership.probe" (list $ready .Values.readinessProbe) | nindent 12 }}
          {{- with .Values.preStopSeconds }}
          # The pod keeps serving until it has been removed from the Service on every node.
          lifecycle:
            preStop:
              sleep: {seconds: {{ . }}}
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
