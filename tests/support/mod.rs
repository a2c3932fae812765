//! Test support: a cluster of three real servers, a retrying client, a small synthetic country, and
//! an observer that records the responses.
//!
//! Start at [`Cluster::start`].

pub mod bundle;
pub mod client;
pub mod cluster;
pub mod country;
pub mod desk;
pub mod device_key;
pub mod http2;
pub mod machine;
pub mod mail;
pub mod node;
pub mod observer;
pub mod outcome_check;
pub mod program;
pub mod proxy;
pub mod receivers;
pub mod scenario;
pub mod secrets;
pub mod terminal;
pub mod tokens;
pub mod wait;

pub use client::{Client, error_reason};
pub use cluster::Cluster;
pub use country::SyntheticCountry;
pub use desk::{Desk, Load};
pub use outcome_check::check_final_state;
pub use scenario::Scenario;
pub use wait::wait_until;
