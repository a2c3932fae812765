//! Operator procedures: bootstrap, membership changes and upgrades.

mod bootstrap;
mod logs;
mod members;
mod rolling;
mod services;
mod settings;
mod upgrade;
