//! Operator procedures: bootstrap, membership changes and upgrades.

mod bootstrap;
mod helm;
mod keys;
mod logs;
mod maintenance;
mod members;
mod released;
mod reload;
mod rolling;
mod services;
mod settings;
mod upgrade;
