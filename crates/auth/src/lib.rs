//! Authentication: certificates, tokens and the identities that they establish.
//!
//! Start at [`Caller`], which is all that the rest of cupo knows about an authenticated caller.

mod caller;
pub mod http_client;
pub mod limits;
mod oidc;
mod secret;
pub mod supervision;
#[cfg(test)]
mod testing;
mod tls;
mod tokens;

pub use caller::{Caller, principal};
pub use oidc::llave_mx::{Account, NotSignedIn};
pub use oidc::pkce::Pkce;
pub use oidc::sign_in::{Invitation, Provider, SignInError, Tokens};
pub use secret::Secret;
pub use tls::Tls;
pub use tls::authority::{Authority, Issued};
pub use tls::certified::{Certificate, Certified};
pub use tls::connecting::{Acceptor, Outgoing, connector};
pub use tls::files::{FileError, Problem, TlsFiles, secret_text};
pub use tls::presented::Void;
pub use tls::public_certificate::PublicCertificate;
pub use tls::stream::{Stream, Unsecured};
pub use tokens::citizens::Citizens;
pub use tokens::issuer::{Issuer, IssuerError, Login};
pub use tokens::logins::{Logins, Unproven};
pub use tokens::possession::{Binding, Target};
pub use tokens::shown::{Said, binding};
