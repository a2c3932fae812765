//! People, their consents and their representatives through the services.

mod changes;
pub(crate) mod citizens;
mod code_sign_in;
pub(crate) mod consent;
pub(crate) mod consent_terms;
pub(crate) mod envelopes;
mod free_text;
pub(crate) mod phone;
pub(crate) mod registry;
pub(crate) mod representatives;
pub(crate) mod review;
