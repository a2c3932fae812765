//! The pages under `/web/`: five workplaces on the services that every other caller uses.
//!
//! Enter at [`Pages`]. A request becomes a `visit`, passes `sign_in`, and goes to its workplace:
//! `citizen`, `desk`, `ward`, `operations` or `auditor`. Each file begins with its texts.
//!
//! Invariants: a page knows and does only what its visitor's login may, because it calls the
//! services with that login; every page works without script; no address names a person; a form
//! that is sent twice is carried out once; a server keeps nothing about a visitor, so any other
//! can answer the next request.
//!
//! Absent: rules about places, the replica, requests from the browser to any other host.

#[macro_use]
mod request;

mod auditor;
mod citizen;
mod components;
mod desk;
mod limits;
mod login;
mod operator;
mod routes;
mod settings;
mod state;
mod translation;
mod ward;

pub use settings::{Settings, SettingsError};
pub use state::Pages;
