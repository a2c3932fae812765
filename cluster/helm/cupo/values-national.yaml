# For 120 million people: helm install --values cluster/helm/cupo/values-national.yaml
# See cluster/docs/sizing.md.

# Two checkpoints, free space for two more, and the first year's journal and index. Use a storage
# class that allows volume expansion.
storage:
  size: 900Gi

# The ledger must fit in 70% of the memory, or CupoMemoryLow fires. This lasts ten years only if
# the policy sets ended_consent_days.
resources:
  requests:
    cpu: "4"
    memory: 128Gi
  limits:
    memory: 128Gi

# A pod that is still loading its checkpoint after this time is killed, and starts over.
startupSeconds: 3600
