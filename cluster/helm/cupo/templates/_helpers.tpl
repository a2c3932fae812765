{{/* The labels of all the release's objects. */}}
{{- define "cupo.labels" -}}
{{ include "cupo.releaseSelector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Selects the nodes and the console. */}}
{{- define "cupo.releaseSelector" -}}
app.kubernetes.io/name: cupo
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selects the nodes. */}}
{{- define "cupo.nodeSelector" -}}
{{ include "cupo.releaseSelector" . }}
app.kubernetes.io/component: node
{{- end }}

{{/* The pod settings of the nodes and the console. They meet the restricted Pod Security Standard. */}}
{{- define "cupo.pod" -}}
automountServiceAccountToken: false
# A Service whose name starts with "cupo" would add CUPO_ variables, which a node rejects.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  # Secrets belong to root. The process reads them through this group.
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The container settings of the nodes and the console. */}}
{{- define "cupo.container" -}}
{{- $repository := required "set image.repository to where you pushed the image" .Values.image.repository -}}
image: {{ printf "%s:%s" $repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* A command that waits for SIGTERM. Process 1 ignores a signal for which it has no handler. */}}
{{- define "cupo.idle" -}}
[sh, -c, "trap exit TERM; sleep infinity & wait"]
{{- end }}

{{/* A volume with the Secret of this name. cupo rejects a key that other users can read. */}}
{{- define "cupo.secretVolume" -}}
secret:
  secretName: {{ quote . }}
  defaultMode: 288 # 0440
{{- end }}
