//! The web UI under `/web/`: five role-specific portals built on the same services as every other
//! client.
//!
//! The entry point is [`WebUi`]. A request gets a context (`request`), is authenticated (`login`),
//! and is routed (`routes`) to its portal: `citizen`, `desk`, `ward`, `operator` or `auditor`.
//! Pages are composed of the design system in `ui`. Portals share `components`, and the pages of
//! `care`. Texts are the `web-*` messages of the `i18n` crate, and `translation` loads additional
//! languages. `help` serves the user `guides`.
//!
//! Invariants: a page can read and do only what the user's session may, because it calls the
//! services with that session; every page works without JavaScript; no URL identifies a person; a
//! form submitted twice takes effect once; servers store no per-user state, so any of them can
//! serve the next request.
//!
//! This crate has no booking logic, does not access the replica, and makes the browser contact no
//! other host.

#[macro_use(rpc, rpc_pages)]
extern crate api;

#[macro_use]
mod request;

mod accounts;
mod auditor;
mod care;
mod citizen;
mod components;
mod desk;
mod downtime;
mod front;
mod gallery;
mod guides;
mod help;
mod imports;
mod incidents;
mod limits;
mod login;
mod message_link;
mod operator;
mod patient;
mod referrals;
mod regulation;
mod report;
mod routes;
mod settings;
mod start_page;
mod state;
mod transfers;
mod translation;
mod ui;
mod ward;

pub use settings::{Settings, SettingsError};
pub use state::{Changes, WebUi};
