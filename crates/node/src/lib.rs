//! A node: its data, its replica, its edge, its peer server, and the way all of them end.
//!
//! Enter at [`run`]; where a cluster lost its disks, at [`restore::look`].

mod check;
mod data;
mod descriptors;
mod ending;
mod error;
mod key;
mod key_check;
mod key_mismatch;
mod keys;
pub mod limits;
mod logging;
mod node;
mod notice;
mod rate_limits;
pub mod restore;
mod servers;
mod site;
mod transport;
mod ways;

pub use check::{check, check_providers};
pub use data::adopt;
pub use error::StartError;

use configuration::Configuration;
use errors::Exit;

/// Serves until asked to stop.
///
/// # Errors
/// Why the server did not start.
pub fn run(read: &Configuration) -> Result<Exit, StartError> {
    logging::init(&read.node.log);
    let threads = usize::try_from(read.node.worker_threads).unwrap_or(1);
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(threads)
        .thread_name("cupo")
        .enable_all()
        .build()
        .map_err(StartError::Threads)?;
    let exit = runtime.block_on(node::live(read))?;
    // Whatever still runs has had its time.
    runtime.shutdown_background();
    Ok(exit)
}
