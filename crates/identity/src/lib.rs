//! Personal identifiers and the keys that protect them.
//!
//! Start at [`Identifier`] and [`Keys`], which turn identifiers into tokens; at [`Issuer`] and
//! [`Verifier`] for credentials, and [`RevocationList`] for revoked ones; at [`seal`] and [`open`]
//! for a patient's documents, encrypted for one facility.
//!
//! Invariants: no message, `Debug` or `Display` shows an identifier or a secret, and both are
//! zeroed on drop; signed or sealed data has exactly one encoding, and a flipped bit is rejected;
//! no input can cause a panic; verifying a credential needs only the published keys and a
//! revocation list.
//!
//! Must not use: clocks (dates and times are arguments), random number generators ([`RandomBytes`]
//! are arguments), disks, networks, threads.

mod credential;
mod curp;
mod day;
mod details;
mod envelope;
mod error;
mod identifier;
mod key_id;
mod key_text;
pub mod limits;
mod nss;
mod random_bytes;
mod temporary;
mod token;

pub use credential::revocation::RevocationList;
pub use credential::{
    Credential, ExpiryTimeZone, Issuer, PresentationTime, PublishedKey, PublishedKeys,
    RevocationStatus, SignedCredential, VerifiedCredential, Verifier,
};
pub use curp::{Curp, NameLetters};
pub use day::Day;
pub use details::Binding;
pub use envelope::{
    Destination, Envelope, FacilityKey, FacilityPublicKey, Fingerprint, Subject, open, seal,
    seal_file,
};
pub use error::{
    Bilingual, CredentialError, CurpError, FacilityKeyError, IssueError, KeysError, NssError,
    OpenError, PublishedKeysError, RevocationListError, SealError, SigningKeyError,
    TemporaryIdError, VerifyError,
};
pub use identifier::Identifier;
pub use key_id::KeyId;
pub use nss::Nss;
pub use random_bytes::RandomBytes;
pub use temporary::{TemporaryId, TemporaryKind};
pub use token::{KeyFile, Keys, Token, TransferLink};
