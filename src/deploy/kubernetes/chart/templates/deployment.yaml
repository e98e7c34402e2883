apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      # Longer than the graceful shutdown of the web server (30 s) and the leave together.
      terminationGracePeriodSeconds: 45
      containers:
        - name: {{ .Release.Name }}
          image: {{ required "Set image to the image of the application." .Values.image }}
          ports:
            - {name: http, containerPort: {{ .Values.port }}}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: MEMBERSHIP_JOIN
              value: {{ .Release.Name }}-gossip:7946
            - name: MEMBERSHIP_ENCRYPTION_KEYS
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.secret | default (printf "%s-gossip" .Release.Name) }}
                  key: key
            # A pod of a Deployment never returns under its name.
            - name: MEMBERSHIP_MEMBERS_TOMBSTONETIMEOUT
              value: 5m
            - name: MEMBERSHIP_MEMBERS_RECONNECTTIMEOUT
              value: 5m
            {{- range $name, $value := .Values.env }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
