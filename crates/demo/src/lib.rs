//! The demo: three real servers with a synthetic country and simulated booking desks. Users can
//! watch it and kill its servers, and an external checker verifies that no acknowledged booking is
//! lost.
//!
//! Start at [`run`]. [`Servers`] keeps the processes running; [`bootstrap`] bootstraps the cluster
//! and loads the country; `wards`, [`hl7`], [`desk`] and [`people`] simulate its users, and
//! `samples` adds named people and their cases; [`history`] and [`check`]
//! record and verify what clients observed. [`conformance`] uses the same servers to test a
//! hospital's own client.

mod arguments;
pub mod bootstrap;
pub mod check;
mod child;
mod command;
pub mod conformance;
mod connections;
mod counters;
pub mod desk;
mod error;
pub mod feed;
pub mod history;
pub mod hl7;
mod layout;
mod lock;
mod logins;
mod past_figures;
mod past_occupancy;
pub mod people;
mod phone;
mod samples;
pub mod schedules;
mod screen;
mod servers;
mod signals;
mod wards;

pub use arguments::Demo;
pub use child::{exit_with_parent, spawn_child, stop_child};
pub use command::run;
pub use connections::{Connections, HTTP2_WINDOW_BYTES};
pub use error::DemoError;
pub use layout::Layout;
pub use logins::Logins;
pub use servers::{ServerEvent, Servers};
pub use signals::StopSignals;
