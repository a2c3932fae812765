//! Errors, one enum per operation. None includes an identifier or a secret.

mod bilingual;
mod credential;
mod envelope;
mod identifier;
mod keys;

pub use bilingual::Bilingual;
pub use credential::{CredentialError, IssueError, ListError, VerifyError};
pub use envelope::{OpenError, SealError};
pub use identifier::{CurpError, NssError, TemporaryError};
pub use keys::{FacilityKeyError, KeysError, PublishedKeysError, SigningKeyError};
