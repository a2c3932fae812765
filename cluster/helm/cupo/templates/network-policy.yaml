{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "cupo.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "cupo.nodeSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: peer}]
      from:
        - podSelector:
            matchLabels: {{- include "cupo.nodeSelector" . | nindent 14 }}
    - ports: [{port: api}]
      from:
        - podSelector:
            matchLabels: {{- include "cupo.releaseSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.callers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.networkPolicy.scrapers }}
    - ports: [{port: metrics}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
