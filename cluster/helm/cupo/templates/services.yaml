# Gives each pod the name in its certificate: POD.RELEASE.NAMESPACE.svc.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "cupo.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector: {{- include "cupo.nodeSelector" . | nindent 4 }}
  ports:
    - {name: api, port: 7401, targetPort: api}
    - {name: peer, port: 7501, targetPort: peer}
    - {name: metrics, port: 7601, targetPort: metrics}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-client
  labels: {{- include "cupo.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # Preserves the caller's address, by which unauthenticated callers are rate-limited.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{- include "cupo.nodeSelector" . | nindent 4 }}
  ports:
    - {name: api, port: {{ .Values.service.port }}, targetPort: api}
