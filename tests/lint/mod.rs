//! Checks of the source tree and its dependencies.

mod dependencies;
mod layers;
mod levels;
mod modules;
mod stored_text;
mod tidy;
