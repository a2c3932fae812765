//! Sign-in flows against OpenID Connect providers and Llave MX.

pub(crate) mod llave_mx;
pub(crate) mod pkce;
pub(crate) mod sign_in;
