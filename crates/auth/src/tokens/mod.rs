//! Issues and verifies access tokens.

pub mod accounts;
pub(crate) mod authenticator;
pub(crate) mod callers;
pub(crate) mod citizens;
pub(crate) mod claims;
pub(crate) mod cryptography;
pub(crate) mod dpop;
pub(crate) mod issuer;
pub(crate) mod issuer_check;
pub(crate) mod keyring;
pub(crate) mod keys;
pub(crate) mod refresh_token;
pub(crate) mod token_cache;
pub(crate) mod unverified;
