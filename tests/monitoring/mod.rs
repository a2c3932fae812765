//! Metrics, alert rules, the dashboard and `cupo cluster health`, on real processes.

mod faults;
mod health;
mod monitored_cluster;
mod prometheus;
mod rules;
