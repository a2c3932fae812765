//! Operator procedures: bootstrap, membership changes and upgrades.

mod bootstrap;
mod helm;
mod maintenance;
mod keys;
mod logs;
mod members;
mod reload;
mod rolling;
mod services;
mod settings;
mod upgrade;
