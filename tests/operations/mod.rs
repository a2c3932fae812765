//! Operator procedures: bootstrap, membership changes and upgrades.

mod bootstrap;
mod keys;
mod members;
mod reload;
mod rolling;
mod services;
mod settings;
mod upgrade;
