//! The process's file descriptor limit, and the share of it available for client connections.

use crate::limits::{CONNECTIONS_MAX, DESCRIPTORS_RESERVED};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the soft descriptor limit to the hard limit. Returns the maximum number of client
/// connections, after reserving descriptors for files and peers.
pub(super) fn raise_descriptor_limit() -> usize {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).is_ok();
    let descriptor_limit = if raised { maximum } else { current };
    let connections = client_connection_limit(descriptor_limit);
    tracing::debug!(descriptors = descriptor_limit, connections, "client connection limit set");
    connections
}

/// Returns the number of descriptors available to clients. A `descriptor_limit` of `None` means
/// unlimited. Clients get at least a quarter of the limit, even if it barely exceeds the reserve.
fn client_connection_limit(descriptor_limit: Option<u64>) -> usize {
    let descriptor_limit = descriptor_limit
        .and_then(|descriptor_limit| usize::try_from(descriptor_limit).ok())
        .unwrap_or(usize::MAX);
    descriptor_limit
        .saturating_sub(DESCRIPTORS_RESERVED)
        .max(descriptor_limit / 4)
        .min(CONNECTIONS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn client_limit_excludes_reserved_descriptors() {
        let rows = [
            (Some(64), 16),
            (Some(512), 128),
            (Some(1_024), 1_024 - DESCRIPTORS_RESERVED),
            (Some(20_000), 20_000 - DESCRIPTORS_RESERVED),
            (Some(1 << 20), CONNECTIONS_MAX),
            (None, CONNECTIONS_MAX),
        ];
        for (descriptor_limit, expected) in rows {
            assert_eq!(client_connection_limit(descriptor_limit), expected, "{descriptor_limit:?}");
        }
    }
}
