{{- if and .Values.leadership.enabled .Values.leadership.voters }}
{{- $voters := list . "voter" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-voter
spec:
  replicas: {{ .Values.leadership.voters }}
  serviceName: {{ .Release.Name }}-gossip
  # The first group forms only when all voters are running. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "membership.selector" $voters | nindent 6 }}
  template: {{- include "membership.pod" $voters | nindent 4 }}
  # The log holds only leases, and a new installation must not find a part of the old group.
  # Scaling does not change the group, so a voter needs its log when it returns.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: voter
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.leadership.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.leadership.storage | quote }}}
{{- include "membership.disruptionBudget" $voters }}
{{- end }}
