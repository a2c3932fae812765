# The settings of cupo itself are in the folder that `cupo setup` writes, not here.

image:
  # Required: where you pushed the image built from cluster/Containerfile.
  repository: ""
  # The chart's appVersion if empty.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of Secrets with registry credentials.
  pullSecrets: []

# The number of pods: one for each machine given to `cupo setup`.
replicas: 3

# The address that nodes listen on. Use "[::]" if pods have IPv6 addresses.
listenAddress: 0.0.0.0

# Kubernetes does not allow changing these after the installation.
storage:
  size: 20Gi
  # The default class if empty.
  className: ""

# These fit a pilot; values-national.yaml fits the nation.
# There is no CPU limit, because a throttled leader misses its heartbeats.
resources:
  requests:
    cpu: "1"
    memory: 4Gi
  limits:
    memory: 4Gi

# "required" never puts two pods on one machine. "preferred" allows it, for a trial.
antiAffinity: required
# A label of the machines that names their site, such as topology.kubernetes.io/zone. If set, the
# pods must be spread evenly over at least three sites.
siteLabel: ""
# Limits the pods to some machines, for example to those in the allowed jurisdictions.
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# How long a node may take to open its data before it is restarted.
startupSeconds: 600
# How long a pod must be ready before a rolling update stops the next one. The other nodes may
# resolve its name to its old address for as long as the cluster's DNS caches it.
minReadySeconds: 30

# Runs the pods without their nodes, for commands that need a stopped node, such as a restore.
maintenance: false

# The Service RELEASE-client, which sends callers to the nodes that are ready.
service:
  type: ClusterIP
  port: 7401
  annotations: {}

# A kubernetes.io/tls Secret for the name by which callers reach that Service.
publicCertificateSecret: ""

# A pod with the command-line client and the operator's certificate.
console:
  enabled: true

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}

# Limits incoming connections. The nodes and the console may always connect. The two lists hold
# NetworkPolicy peers (podSelector, namespaceSelector or ipBlock); an empty list admits no one else.
networkPolicy:
  enabled: false
  callers: []
  scrapers: []

# More variables, volumes and mounts for the nodes, such as a volume for backups.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
