//! Authentication: certificates, tokens and the identities that they establish.
//!
//! Start at [`Caller`], which is all that the rest of cupo knows about an authenticated caller.

mod caller;
pub mod http_client;
mod jitsi;
pub mod limits;
mod oidc;
mod secret;
mod session;
pub mod supervision;
#[cfg(test)]
mod testing;
mod tls;
mod tokens;

pub use caller::{Caller, derive_principal};
pub use jitsi::{JitsiServer, RoomAccess};
pub use oidc::llave_mx::{Account, CitizenSignInError, Profile};
pub use oidc::pkce::Pkce;
pub use oidc::sign_in::{DeviceAuthorization, Provider, SignInError, Tokens};
pub use secret::Secret;
pub use session::SessionOrigin;
pub use tls::authority::{Authority, IssuedCertificate};
pub use tls::certificate::CertificateRejection;
pub use tls::connecting::{Acceptor, ClientTls, connector};
pub use tls::expiry::expiry_times;
pub use tls::files::{FileError, FileProblem, TlsFiles, read_secret_text};
pub use tls::public_certificate::PublicCertificate;
pub use tls::stream::{Stream, TlsError};
pub use tls::subject::{Certificate, Subject};
pub use tls::{EXPIRY_WARNING_DAYS, Tls, crypto_provider};
pub use tokens::accounts;
pub use tokens::authenticator::{AuthError, Authenticator};
pub use tokens::citizens::{CitizenLogin, CitizenSignIn};
pub use tokens::dpop::{Binding, RequestTarget};
pub use tokens::issuer::{BuiltInIssuer, IssuerError, TokenClaims};
pub use tokens::unverified::{UnverifiedClaims, binding_from_certificate_or_jwk};
