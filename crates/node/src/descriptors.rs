//! The process's file descriptor limit, and the share of it available for client connections.

use crate::limits::{CONNECTIONS_MAX, DESCRIPTORS_KEPT};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the soft descriptor limit to the hard limit. Returns the maximum number of client
/// connections, after reserving descriptors for files and peers.
pub(super) fn connections_max() -> usize {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).is_ok();
    let allowed = if raised { maximum } else { current };
    let connections = share(allowed);
    tracing::debug!(descriptors = allowed, connections, "client connection limit set");
    connections
}

/// Returns the number of descriptors available to clients; `None` means unlimited. Clients get at
/// least a quarter, even if the limit barely exceeds the reserve.
fn share(allowed: Option<u64>) -> usize {
    let allowed = allowed.and_then(|allowed| usize::try_from(allowed).ok()).unwrap_or(usize::MAX);
    allowed.saturating_sub(DESCRIPTORS_KEPT).max(allowed / 4).min(CONNECTIONS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn client_limit_excludes_reserved_descriptors() {
        let rows = [
            (Some(64), 16),
            (Some(512), 128),
            (Some(1_024), 1_024 - DESCRIPTORS_KEPT),
            (Some(20_000), 20_000 - DESCRIPTORS_KEPT),
            (Some(1 << 20), CONNECTIONS_MAX),
            (None, CONNECTIONS_MAX),
        ];
        for (allowed, expected) in rows {
            assert_eq!(share(allowed), expected, "{allowed:?}");
        }
    }
}
