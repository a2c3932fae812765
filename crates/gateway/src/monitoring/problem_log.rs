//! Logs the start and the end of those problems that no other component logs.

use super::check::Report;
use i18n::Language;
use replica::Instant;
use std::collections::BTreeMap;

/// The ongoing health problems, keyed by condition name and metric label value.
#[derive(Default)]
pub(crate) struct ProblemLog(BTreeMap<(&'static str, String), OpenProblem>);

struct OpenProblem {
    since: Instant,
    is_logged: bool,
}

impl ProblemLog {
    /// Logs each problem once it has lasted for its condition's `pending_seconds`, and again when
    /// it ends.
    pub fn update(&mut self, report: &Report) {
        let mut previous = std::mem::take(&mut self.0);
        for (condition, breach) in report.known_breaches().filter(|(it, _)| it.needs_log_line) {
            let key = (condition.name, breach.subject.clone());
            let new = OpenProblem { since: Instant::now(), is_logged: false };
            let mut open = previous.remove(&key).unwrap_or(new);
            if !open.is_logged && open.since.elapsed().as_secs() >= condition.pending_seconds {
                let cause = breach.cause(condition, Language::En);
                tracing::warn!(condition = condition.name, cause, "health problem found");
                open.is_logged = true;
            }
            self.0.insert(key, open);
        }
        for (condition, subject) in previous.iter().filter(|it| it.1.is_logged).map(|it| it.0) {
            tracing::info!(condition, subject, "health problem no longer found");
        }
    }
}
