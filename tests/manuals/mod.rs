//! The manuals: their commands run, their links resolve, and the generated pages are current.

mod apps;
mod examples;
mod links;
mod reference;
mod rules;
mod secure;
