{{- if .Values.console.enabled }}
# The nodes' names resolve only inside Kubernetes, so the operator's commands run in this pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-console
  labels: {{- include "cupo.labels" . | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "cupo.releaseSelector" . | nindent 6 }}
      app.kubernetes.io/component: console
  template:
    metadata:
      labels:
        {{- include "cupo.releaseSelector" . | nindent 8 }}
        app.kubernetes.io/component: console
    spec:
      {{- include "cupo.pod" . | nindent 6 }}
      containers:
        - name: console
          {{- include "cupo.container" . | nindent 10 }}
          workingDir: /tmp
          command: {{ include "cupo.idle" . }}
          env:
            - {name: HOME, value: /tmp}
            - {name: CUPO_AUTHOR, value: "operator:1"}
            - {name: CUPO_AUTHORITY, value: /etc/cupo/authority.pem}
            - {name: CUPO_CERTIFICATE, value: /etc/cupo/operator-1.pem}
            - {name: CUPO_CLUSTER, value: /etc/cupo/cluster.toml}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
          volumeMounts:
            - {name: operator, mountPath: /etc/cupo, readOnly: true}
            - {name: scratch, mountPath: /tmp}
      volumes:
        - name: operator
          {{- include "cupo.secretVolume" (print .Release.Name "-operator") | nindent 10 }}
        - name: scratch
          emptyDir: {}
{{- end }}
