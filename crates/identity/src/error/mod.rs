//! Errors, one enum per operation. None includes an identifier or a secret.

mod bilingual;
mod credential;
mod envelope;
mod identifier;
mod keys;

pub use bilingual::Bilingual;
pub use credential::{CredentialError, IssueError, RevocationListError, VerifyError};
pub use envelope::{OpenError, SealError};
pub use identifier::{CurpError, NssError, TemporaryIdError};
pub use keys::{FacilityKeyError, KeysError, PublishedKeysError, SigningKeyError};
