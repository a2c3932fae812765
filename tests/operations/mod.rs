//! Operator procedures: bootstrap, membership changes and upgrades.

mod founding;
mod members;
mod rolling;
mod services;
mod settings;
mod upgrade;
