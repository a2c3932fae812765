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
pub use oidc::llave_mx::{Account, CitizenSignInError};
pub use oidc::pkce::Pkce;
pub use oidc::sign_in::{DeviceAuthorization, Provider, SignInError, Tokens};
pub use secret::Secret;
pub use tls::Tls;
pub use tls::authority::{Authority, IssuedCertificate};
pub use tls::certified::{Certificate, Subject};
pub use tls::connecting::{Acceptor, ClientTls, connector};
pub use tls::files::{FileError, FileProblem, TlsFiles, secret_text};
pub use tls::presented::CertificateRejection;
pub use tls::public_certificate::PublicCertificate;
pub use tls::stream::{Stream, TlsError};
pub use tokens::citizens::CitizenSignIn;
pub use tokens::issuer::{IssuerError, TokenClaims, TrustedIssuer};
pub use tokens::logins::{AuthError, Authenticator};
pub use tokens::possession::{Binding, RequestTarget};
pub use tokens::shown::{UnverifiedClaims, binding};
