# An example for a cluster whose nodes have `metrics_listen` set to port 7601.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # Use one job for each cluster. The alert rules expect its name to contain "cupo".
  - job_name: cupo
    static_configs:
      - targets: ["10.0.0.1:7601", "10.0.0.2:7601", "10.0.0.3:7601"]

# Prometheus only evaluates the rules. An Alertmanager sends the notifications:
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["localhost:9093"]
