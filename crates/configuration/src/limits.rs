//! Bounds of what a configuration may say, and of connections between machines.

use std::time::Duration;

/// Bytes of a cluster's name: it stands in prompts and log lines.
pub const CLUSTER_NAME_BYTES_MAX: usize = 32;

/// Members a cluster may begin with. More voters make every write slower and none safer.
pub const MEMBERS_MAX: usize = 9;

/// Threads that serve calls. More than a large machine has cores is a slip of the finger.
pub const WORKER_THREADS_MAX: u64 = 256;

/// Calls being answered at once: each may hold a message of its largest size in memory.
pub const IN_FLIGHT_MAX: u64 = 65_536;

/// How long a server may take to accept a connection: on the same machine it is microseconds, and
/// across the country well under this.
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// How often a silent connection is asked whether it lives.
pub const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(2);

/// How long it may take to say so: a server that is stopped, not dead, is left after both.
pub const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(2);

/// Places of one login: all are looked at whenever it asks for more.
pub const SHARE_PLACES_MAX: u64 = 16_384;
