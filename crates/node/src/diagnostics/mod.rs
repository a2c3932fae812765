//! Gives the debug service access to this process: its log level, and its files for a support
//! bundle.

mod file_sizes;
mod settings;

use crate::logging;
use api::time;
use configuration::Configuration;
use gateway::{Diagnostics, LogLevel};
use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock, PoisonError};
use std::time::Duration;
use tracing::Level;

/// The lines of `version.txt` that do not change while the process runs.
static VERSION_LINES: OnceLock<String> = OnceLock::new();

/// The configuration in force.
static ACTIVE_CONFIGURATION: Mutex<Option<Configuration>> = Mutex::new(None);

/// Records the start of the process. `commit` is the commit that the binary was built from.
pub(crate) fn init(config: &Configuration, commit: Option<&str>) {
    let version = env!("CARGO_PKG_VERSION");
    let commit = commit.unwrap_or("unknown");
    tracing::info!(node = config.node.node, version, commit, "node starting");
    let os = std::env::consts::OS;
    let arch = std::env::consts::ARCH;
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let started = time::text(api_columns::tables::now());
    VERSION_LINES.get_or_init(|| {
        format!(
            "version: {version}\ncommit: {commit}\nplatform: {os} {arch}\ncores: {cores}\n\
             started: {started}\n"
        )
    });
    set_configuration(config);
}

/// Records the configuration in force for support bundles, and applies its `log` setting.
pub(crate) fn set_configuration(config: &Configuration) {
    logging::set_configured_filter(&config.node.log);
    *ACTIVE_CONFIGURATION.lock().unwrap_or_else(PoisonError::into_inner) = Some(config.clone());
}

/// Gives the debug service access to this process's log level and support bundle files.
#[derive(Debug)]
pub(crate) struct ProcessDiagnostics;

impl Diagnostics for ProcessDiagnostics {
    fn log_level(&self) -> LogLevel {
        logging::level().expect("the log is set up before the gateway starts")
    }

    fn set_log_level(&self, filter: &str, duration: Option<Duration>) {
        logging::override_filter(filter, duration);
    }

    fn bundle_files(&self) -> BTreeMap<String, String> {
        let version = VERSION_LINES.get().map_or("", String::as_str);
        let clock = time::text(api_columns::tables::now());
        let filter = self.log_level().filter;
        let mut files = vec![
            ("version.txt", format!("{version}clock: {clock}\nlog level: {filter}\n")),
            ("log.txt", logging::recent_lines(Level::INFO)),
            ("debug-log.txt", logging::recent_lines(Level::DEBUG)),
        ];
        let config = ACTIVE_CONFIGURATION.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some(config) = config {
            files.extend([
                ("settings.txt", settings::describe(&config.values)),
                ("files.txt", file_sizes::describe(&config.node.data)),
                ("certificates.txt", describe_certificates(&config.node.tls)),
            ]);
        }
        files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect()
    }
}

/// Lists the expiry of every certificate in the node's TLS files.
fn describe_certificates(tls: &configuration::Tls) -> String {
    let files = [
        ("tls.certificate", &tls.certificate),
        ("tls.authorities", &tls.authorities),
        ("tls.public_certificate", &tls.public_certificate),
    ];
    let lines = files.into_iter().map(|(key, file)| match auth::expiry_times(file) {
        Ok(times) if times.is_empty() => format!("{key}: none\n"),
        Ok(times) => {
            times.into_iter().map(|end| format!("{key}: expires {}\n", time::text(end))).collect()
        }
        Err(error) => format!("{key}: {error}\n"),
    });
    lines.collect()
}
