apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "cupo.labels" . | nindent 4 }}
spec:
  # One for any number of pods, because some of them may be read replicas, which do not vote.
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "cupo.nodeSelector" . | nindent 6 }}
