//! Decides which log filter is in force, and adds the implicit directives to it.

use gateway::LogLevel;
use std::time::Instant;
use tracing::level_filters::LevelFilter;

/// The default log directives for libraries that the operator's filter does not mention.
///
/// openraft logs every failed call to a peer as an error, in the same module as its fatal errors.
/// The replica reports both itself, as `peer unreachable` and `raft stopped unexpectedly`. The
/// other libraries log every network frame at the debug level.
const LIBRARY_DIRECTIVES: [(&str, &str); 5] = [
    ("openraft", "openraft=off,openraft::storage=error,openraft::core::sm=error"),
    ("h2", "h2=error"),
    ("hyper", "hyper=error"),
    ("tonic", "tonic=error"),
    ("tower", "tower=error"),
];

/// Lifecycle messages, level changes and counts of suppressed lines are logged at any level.
const LIFECYCLE_DIRECTIVE: &str = "node::logging=info";

/// The `log` setting, and an operator's override of it.
pub(super) struct FilterState {
    configured: String,
    /// The temporary filter that an operator requested in place of the `log` setting; empty if
    /// there is none.
    requested: String,
    /// When the override ends.
    until: Option<Instant>,
}

impl FilterState {
    pub fn new(configured: &str) -> Self {
        Self { configured: configured.to_owned(), requested: String::new(), until: None }
    }

    /// Returns the filter in force. An override that only names targets is added to the setting, so
    /// that it does not silence all other targets.
    pub fn current(&self) -> String {
        let is_level = |directive: &str| directive.parse::<LevelFilter>().is_ok();
        if self.requested.is_empty() {
            self.configured.clone()
        } else if self.requested.split(',').any(is_level) {
            self.requested.clone()
        } else {
            format!("{},{}", self.configured, self.requested)
        }
    }

    pub fn level(&self, now: Instant) -> LogLevel {
        LogLevel {
            filter: self.current(),
            configured_filter: self.configured.clone(),
            reverts_in: self.until.map(|until| until.saturating_duration_since(now)),
        }
    }

    /// Stores the value of the `log` setting. If the value has changed, any temporary override
    /// ends, because the setting is now the operator's latest instruction.
    pub fn set_configured(&mut self, filter: &str) {
        if filter != self.configured {
            *self = Self::new(filter);
        }
    }

    pub fn set_override(&mut self, filter: &str, until: Option<Instant>) {
        self.requested = filter.to_owned();
        self.until = if filter.is_empty() { None } else { until };
    }

    /// Ends the override if its time is up.
    pub fn expire(&mut self, now: Instant) {
        if self.until.is_some_and(|until| until <= now) {
            self.set_override("", None);
        }
    }
}

/// Returns the filter with its implicit directives. They come first, so that an explicit directive
/// for the same target overrides them.
pub(super) fn with_implicit_directives(filter: &str) -> String {
    let is_named =
        |library: &str| filter.split(',').any(|it| it.split('=').next() == Some(library));
    let libraries = LIBRARY_DIRECTIVES.iter().filter(|(library, _)| !is_named(library));
    let implicit = libraries.map(|(_, directives)| *directives);
    Vec::from_iter(implicit.chain([LIFECYCLE_DIRECTIVE, filter])).join(",")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use tracing::Level;
    use tracing_subscriber::filter::Targets;

    #[test]
    fn implicit_directives_apply_unless_overridden() {
        for (filter, target, level, expected) in [
            ("info", "replica::peers", Level::INFO, true),
            ("trace", "openraft::replication", Level::ERROR, false),
            ("info", "openraft::storage::callback", Level::ERROR, true),
            ("info,openraft=debug", "openraft::storage::helper", Level::DEBUG, true),
            ("info,openraft::engine=debug", "openraft::engine", Level::DEBUG, true),
            ("info,openraft::engine=debug", "openraft::replication", Level::ERROR, false),
            ("debug", "h2::codec", Level::DEBUG, false),
            ("error", "node::logging", Level::INFO, true),
        ] {
            let targets: Targets = with_implicit_directives(filter).parse().unwrap();
            assert_eq!(targets.would_enable(target, &level), expected, "{filter}: {target}");
        }
    }

    #[test]
    fn override_ends_on_time_or_when_the_setting_changes() {
        let now = Instant::now();
        let minute = Duration::from_secs(60);
        let mut state = FilterState::new("info");
        state.set_override("replica=debug", Some(now + minute));
        state.set_configured("info");
        state.expire(now);
        assert_eq!(state.current(), "info,replica=debug");
        assert_eq!(state.level(now).reverts_in, Some(minute));
        state.expire(now + minute);
        assert_eq!((&*state.current(), state.level(now).reverts_in), ("info", None));

        state.set_override("trace", Some(now));
        state.set_override("debug", None);
        state.expire(now + minute);
        assert_eq!(state.current(), "debug", "a new override cancels the earlier one's timer");
        state.set_configured("warn");
        assert_eq!(state.current(), "warn");
    }
}
