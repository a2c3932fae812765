//! Citizens' sign-in, and the sessions of their apps.

pub(crate) mod sessions;
pub(crate) mod sign_in;
