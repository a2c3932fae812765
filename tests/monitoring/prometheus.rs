//! A real Prometheus that scrapes a test cluster, with the shipped configuration and rules.

use super::monitored_cluster::{eventually, http_request, spare_address};
use crate::support::Cluster;
use crate::support::program::root;
use serde_json::Value;
use std::fs::{self, File};
use std::process::{Child, Command};

/// A running Prometheus. Dropping it kills its process.
pub struct Prometheus {
    address: String,
    child: Child,
}

/// Returns the contents of a file in `cluster/monitoring`.
pub fn read_monitoring_file(name: &str) -> String {
    fs::read_to_string(root().join("cluster/monitoring").join(name)).expect("the file exists")
}

impl Prometheus {
    /// Starts Prometheus. It scrapes more often than the example does, and alerts fire at once: the
    /// rules' `for` delays are checked separately by `promtool test rules`.
    pub fn start(cluster: &Cluster) -> Self {
        let folder = cluster.directory().join("prometheus");
        fs::create_dir(&folder).expect("the directory is writable");
        let config = (0..3).fold(read_monitoring_file("prometheus.yml"), |config, index| {
            config.replace(&format!("10.0.0.{}:7601", index + 1), &spare_address(cluster, index))
        });
        let rules = read_monitoring_file("alerts.yml");
        let rules = rules.split_inclusive('\n').filter(|line| !line.trim().starts_with("for:"));
        fs::write(folder.join("alerts.yml"), rules.collect::<String>()).expect("it is writable");
        fs::write(folder.join("prometheus.yml"), config.replace("15s", "500ms"))
            .expect("it is writable");
        let address = spare_address(cluster, 3);
        let child = Command::new("prometheus")
            .args(["--config.file=prometheus.yml", "--storage.tsdb.path=data"])
            .arg(format!("--web.listen-address={address}"))
            .stderr(File::create(folder.join("log")).expect("it is writable"))
            .current_dir(&folder)
            .spawn();
        Self { address, child: child.expect("prometheus is installed") }
    }

    /// Evaluates an expression, and returns its series.
    pub async fn query(&self, expression: &str) -> Result<Vec<Value>, String> {
        let encoded: String = expression.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let request = format!("GET /api/v1/query?query={encoded}");
        let (_, body) = http_request(&self.address, &request, "").await?;
        let response: Value = serde_json::from_str(&body).unwrap_or_default();
        let series = response["data"]["result"].as_array().cloned();
        series.ok_or_else(|| format!("{expression}: {body}"))
    }

    /// Waits until an expression returns a number.
    pub async fn wait_for_data(&self, expression: &str) {
        eventually(async || {
            let series = self.query(expression).await?;
            let has_data = series.iter().any(|series| series["value"][1] != "NaN");
            has_data.then_some(()).ok_or_else(|| format!("{expression} returns {series:?}"))
        })
        .await;
    }

    /// Waits until an alert fires, for this instance if one is given. Returns its summary.
    pub async fn wait_for_alert(&self, name: &str, instance: Option<&str>) -> String {
        eventually(async || {
            let (_, body) = http_request(&self.address, "GET /api/v1/alerts", "").await?;
            let response: Value = serde_json::from_str(&body).unwrap_or_default();
            let mut alerts = response["data"]["alerts"].as_array().into_iter().flatten();
            let alert = alerts.find(|alert| {
                let labels = &alert["labels"];
                alert["state"] == "firing"
                    && labels["alertname"] == name
                    && labels["instance"].as_str() == instance
            });
            let summary = alert.and_then(|alert| alert["annotations"]["summary"].as_str());
            summary.map(str::to_owned).ok_or_else(|| format!("no {name} on {instance:?}: {body}"))
        })
        .await
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}
