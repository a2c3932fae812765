//! Sets up a server's log.

use std::io::{self, IsTerminal};
use std::sync::OnceLock;
use tracing_subscriber::prelude::*;
use tracing_subscriber::{EnvFilter, Registry, fmt, reload};

/// The filter of this process's log, once [`init`] has run.
static FILTER: OnceLock<reload::Handle<EnvFilter, Registry>> = OnceLock::new();

/// Log targets that released versions used, each paired with the target that now logs those events.
const RENAMED_LOG_TARGETS: [(&str, &str); 3] =
    [("access", "auth"), ("pages", "web"), ("gateway", "workers")];

/// Logs to stderr with the `log` setting as filter. A terminal gets colours unless `NO_COLOR` is
/// set.
pub(crate) fn init(setting: &str) {
    let colours = io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let (filter, handle) = reload::Layer::new(EnvFilter::new(with_renamed_targets(setting)));
    let output = fmt::layer().with_ansi(colours).with_writer(io::stderr);
    Registry::default().with(filter).with(output).init();
    FILTER.get_or_init(|| handle);
}

/// Applies the `log` setting.
pub(crate) fn set_configured_filter(setting: &str) {
    let filter = EnvFilter::new(with_renamed_targets(setting));
    if let Some(Err(error)) = FILTER.get().map(|handle| handle.reload(filter)) {
        tracing::error!(%error, "failed to change the log level");
    }
}

/// For each filter directive that names a target in `RENAMED_LOG_TARGETS`, adds a copy for the
/// current target. The copies come first, so a directive that names the current target overrides
/// them.
fn with_renamed_targets(setting: &str) -> String {
    let copies = setting.split(',').filter_map(|directive| {
        let (target, level) = directive.split_at(directive.find('=').unwrap_or(directive.len()));
        let (_, current) = RENAMED_LOG_TARGETS.iter().find(|(released, _)| *released == target)?;
        Some(format!("{current}{level},"))
    });
    copies.chain([setting.to_owned()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn released_targets_also_select_their_current_crates() {
        assert_eq!(with_renamed_targets("info,replica=debug"), "info,replica=debug");
        assert_eq!(with_renamed_targets("warn,access=debug"), "auth=debug,warn,access=debug");
        assert_eq!(with_renamed_targets("pages,gateway=off"), "web,workers=off,pages,gateway=off");
    }
}
