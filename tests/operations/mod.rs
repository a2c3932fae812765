//! Operator procedures: bootstrap, membership changes and upgrades.

mod bootstrap;
mod helm;
mod maintenance;
mod members;
mod rolling;
mod services;
mod settings;
mod upgrade;
