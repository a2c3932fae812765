# A pod reads its node ID from POD.toml in a Secret. The ID is deliberately not in this template:
# replacing one node would otherwise restart the others, and cost the quorum.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "cupo.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  # No node is ready without a quorum, so none may wait for another to start.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "cupo.nodeSelector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "cupo.nodeSelector" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "cupo.pod" . | nindent 6 }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      # Covers the preStop hook and the default stop_seconds.
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "cupo.nodeSelector" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "cupo.nodeSelector" $ | nindent 20 }}
            {{- end }}
      {{- with .Values.siteLabel }}
      topologySpreadConstraints:
        - topologyKey: {{ quote . }}
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {{- include "cupo.nodeSelector" $ | nindent 14 }}
      {{- end }}
      containers:
        - name: cupo
          {{- include "cupo.container" . | nindent 10 }}
          workingDir: /etc/cupo
          {{- if .Values.maintenance }}
          command: {{ include "cupo.idle" . }}
          {{- else }}
          command: [cupo, server, run, --config, $(POD_NAME).toml]
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: {{ div .Values.startupSeconds 2 }}
          # Does not depend on the quorum, which a restart would not bring back.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          lifecycle:
            # Keep serving until the Service has stopped sending new connections.
            preStop:
              sleep: {seconds: 5}
          {{- end }}
          # Shows why a node did not start in `kubectl describe pod`.
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - {name: api, containerPort: 7401}
            - {name: peer, containerPort: 7501}
            - {name: metrics, containerPort: 7601}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: CUPO_NODE_LISTEN, value: "{{ .Values.listenAddress }}:7401"}
            - {name: CUPO_NODE_METRICS_LISTEN, value: "{{ .Values.listenAddress }}:7601"}
            - {name: CUPO_NODE_DATA, value: /var/lib/cupo/data}
            - {name: CUPO_NODE_TLS__CERTIFICATE, value: $(POD_NAME).pem}
            - {name: CUPO_NODE_TLS__KEY, value: /run/cupo/node.key}
            {{- if .Values.publicCertificateSecret }}
            - {name: CUPO_NODE_TLS__PUBLIC_CERTIFICATE, value: /run/cupo/public/tls.crt}
            - {name: CUPO_NODE_TLS__PUBLIC_KEY, value: /run/cupo/public/tls.key}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cupo}
            - {name: files, mountPath: /etc/cupo, readOnly: true}
            # Only this pod's key. Such a mount is never updated, but a renewal keeps the key.
            - name: keys
              mountPath: /run/cupo/node.key
              subPathExpr: $(POD_NAME).key
              readOnly: true
            {{- if .Values.publicCertificateSecret }}
            - {name: public, mountPath: /run/cupo/public, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: files
          {{- include "cupo.secretVolume" (print .Release.Name "-files") | nindent 10 }}
        - name: keys
          {{- include "cupo.secretVolume" (print .Release.Name "-keys") | nindent 10 }}
        {{- with .Values.publicCertificateSecret }}
        - name: public
          {{- include "cupo.secretVolume" . | nindent 10 }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
