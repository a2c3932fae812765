//! Test support: a cluster of three real servers, a retrying client, a small synthetic country, and
//! an observer that records the responses.
//!
//! Start at [`Cluster::start`].

pub mod client;
pub mod cluster;
pub mod desk;
pub mod greeting;
pub mod nation;
pub mod node;
pub mod observer;
pub mod page;
pub mod program;
pub mod proxy;
pub mod secrets;
pub mod story;
pub mod verdict;

pub use client::{Client, reason_of};
pub use cluster::Cluster;
pub use desk::{Desk, Load};
pub use nation::SyntheticCountry;
pub use story::Scenario;
pub use verdict::final_check;
