//! The server's log: its format, its level, its rate limit and its recent lines.
//!
//! Start at [`init`]. An event passes the `filter` and the `rate_limit`, and `writer` then sends it
//! to stderr and to a buffer for support bundles. The state is global, like the subscriber itself.

mod filter;
#[cfg(feature = "opentelemetry")]
mod otlp;
mod rate_limit;
mod writer;

pub(crate) use writer::recent_lines;

use crate::limits::LOG_TIMER_INTERVAL;
use configuration::Node;
use errors::{Explain, Explanation};
use filter::FilterState;
use gateway::LogLevel;
use i18n::{Language, Texts};
use rate_limit::RateLimit;
use std::io::{self, IsTerminal, Write};
use std::sync::{Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};
use tracing::Level;
use tracing_subscriber::prelude::*;
use tracing_subscriber::{EnvFilter, Registry, fmt, reload};
use writer::LogWriter;

/// The log of this process, once [`init`] has run.
static LOG: OnceLock<Log> = OnceLock::new();

struct Log {
    is_json: bool,
    filter: Mutex<FilterState>,
    installed_filter: reload::Handle<EnvFilter, Registry>,
    rate_limit: RateLimit,
}

/// Starts logging to stderr. A terminal gets colours unless `NO_COLOR` is set.
///
/// # Errors
/// If the log's timer thread cannot be started.
pub(crate) fn init(node: &Node) -> io::Result<()> {
    let state = FilterState::new(&node.log);
    let (filter, installed_filter) = reload::Layer::new(env_filter(&state));
    let colours = io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let output = fmt::layer().with_writer(LogWriter::default()).log_internal_errors(false);
    let is_json = node.log_format == "json";
    let output = if is_json {
        output.json().flatten_event(true).with_span_list(false).boxed()
    } else {
        output.with_ansi(colours).boxed()
    };
    let rate_limit = RateLimit::default();
    let subscriber = Registry::default().with(filter).with(output).with(rate_limit.clone());
    #[cfg(feature = "opentelemetry")]
    let (subscriber, export_error) = match otlp::layer(node) {
        Ok(layer) => (subscriber.with(layer), None),
        Err(error) => (subscriber.with(None), Some(error)),
    };
    subscriber.init();
    #[cfg(feature = "opentelemetry")]
    if let Some(error) = export_error {
        tracing::error!(%error, "OpenTelemetry export is off: its settings are invalid");
    }
    let filter = Mutex::new(state);
    let log = LOG.get_or_init(|| Log { is_json, filter, installed_filter, rate_limit });
    // A thread keeps the timers running even if the async runtime is stuck.
    std::thread::Builder::new().name("log-timer".to_owned()).spawn(|| run_timers(log)).map(drop)
}

fn env_filter(state: &FilterState) -> EnvFilter {
    let directives = filter::with_implicit_directives(&state.current());
    #[cfg(feature = "opentelemetry")]
    let directives = otlp::with_exported_spans(directives);
    EnvFilter::new(directives)
}

/// Reports suppressed lines, and ends an override of the level when its time is up.
fn run_timers(log: &Log) {
    loop {
        std::thread::sleep(LOG_TIMER_INTERVAL);
        let now = Instant::now();
        log.rate_limit.close_windows(Some(now));
        update_filter(|state| state.expire(now));
    }
}

/// Reports the lines that are still suppressed. Call it before the process exits.
pub(crate) fn flush() {
    if let Some(log) = LOG.get() {
        log.rate_limit.close_windows(None);
    }
    #[cfg(feature = "opentelemetry")]
    otlp::flush();
}

/// Applies the `log` setting. If it has changed, it also ends any override.
pub(crate) fn set_configured_filter(filter: &str) {
    update_filter(|state| state.set_configured(filter));
}

/// Overrides the `log` setting, for `duration` if one is given. An empty filter ends the override.
pub(crate) fn override_filter(filter: &str, duration: Option<Duration>) {
    let until = duration.map(|duration| Instant::now() + duration);
    update_filter(|state| state.set_override(filter, until));
}

/// Returns the log level; `None` before [`init`].
pub(crate) fn level() -> Option<LogLevel> {
    Some(LOG.get()?.filter.lock().unwrap_or_else(PoisonError::into_inner).level(Instant::now()))
}

fn update_filter(update: impl FnOnce(&mut FilterState)) {
    let Some(log) = LOG.get() else { return };
    let mut state = log.filter.lock().unwrap_or_else(PoisonError::into_inner);
    let previous = state.current();
    update(&mut state);
    let filter = state.current();
    if filter != previous {
        match log.installed_filter.reload(env_filter(&state)) {
            Ok(()) => tracing::info!(filter, previous, "log level changed"),
            Err(error) => tracing::error!(%error, "failed to change the log level"),
        }
    }
}

fn is_json() -> bool {
    LOG.get().is_some_and(|log| log.is_json)
}

/// Writes a lifecycle message at any log level: as an English event in a JSON log, and otherwise as
/// a plain line in the operator's language.
pub(crate) fn announce(level: Level, message: Texts<String>, language: Language) {
    if !is_json() {
        let now = api::time::text(api_columns::tables::now());
        writer::push_recent_line(level, &format!("{now} {level:>5} node: {}\n", message.en));
        // If stderr is closed, there is nowhere to report the error.
        let _ = writeln!(io::stderr(), "{}", message.into_language(language));
    } else if level == Level::WARN {
        tracing::warn!("{}", message.en);
    } else {
        tracing::info!("{}", message.en);
    }
}

/// If the log format is JSON, logs why the node did not start. The command also prints the error as
/// plain text.
pub(crate) fn report_start_failure(error: &impl Explain) {
    if is_json() {
        report_fatal(&error.explain(), Language::En);
    }
}

/// Reports the error that stops the node: as an event in a JSON log, and otherwise as a plain
/// explanation in the operator's language.
pub(crate) fn report_fatal(error: &Explanation, language: Language) {
    if is_json() {
        let Explanation { reason, description, cause, hint, .. } = error;
        tracing::error!(reason, cause = cause.en, hint = hint.en, "{}", description.en);
    } else {
        // If stderr is closed, there is nowhere to report the error.
        let _ = error.print(io::stderr(), language);
    }
}
