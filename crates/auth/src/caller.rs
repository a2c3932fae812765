//! The identity that a certificate or token establishes.

use crate::session::SessionOrigin;
use ledger::model::{Author, Clues, InstitutionCode, PersonId, SessionId};
use sha2::{Digest, Sha256};

/// An authenticated caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caller {
    /// The caller's role and numeric ID, which the log records as the author of the caller's
    /// commands.
    pub author: Author,
    /// If set, the caller may act only for this facility.
    pub facility: Option<Clues>,
    /// If set, the caller may look up people only on behalf of this institution.
    pub institution: Option<InstitutionCode>,
    /// The caller's person id, if the caller is a citizen.
    pub person: Option<PersonId>,
    /// Whether the account holder's identity was verified. Only verified citizens may give consent.
    pub verified: bool,
    /// The institution on whose word a citizen is `person`: its staff signed them in, or verified
    /// the phone with which they signed in.
    pub vouched_by: Option<InstitutionCode>,
    /// How the session began.
    pub origin: SessionOrigin,
    /// The renewable session that the token belongs to. The token is valid only while it lasts.
    pub session: Option<SessionId>,
    /// Whether the token was issued to a staff account. Such a token is valid only while the
    /// account exists.
    pub is_staff_account: bool,
    /// The token's issue time in Unix seconds; 0 for a certificate.
    pub issued_at: u64,
    /// When the caller's token or certificate expires, in Unix seconds.
    pub expires_at: u64,
}

/// The start of the range of principal numbers (numeric caller IDs) that are derived from external
/// issuers' tokens. Lower numbers are assigned by cupo or by an operator.
pub(crate) const EXTERNAL_PRINCIPAL_MIN: u64 = 1 << 52;

/// Derives a principal number (the numeric ID of a caller) from a token's issuer and subject,
/// identically on every node. It is below 2⁵³, so that every client can represent it exactly.
#[must_use]
pub fn derive_principal(issuer: &str, subject: &str) -> u64 {
    let digest = Sha256::new().chain_update(issuer).chain_update("\n").chain_update(subject);
    let mut first = [0; 8];
    first.copy_from_slice(&digest.finalize()[..8]);
    EXTERNAL_PRINCIPAL_MIN | (u64::from_be_bytes(first) & (EXTERNAL_PRINCIPAL_MIN - 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn principal_is_stable_per_issuer_and_subject() {
        let number = derive_principal("https://login.imss.example", "17");
        assert_eq!(number, derive_principal("https://login.imss.example", "17"));
        assert_ne!(number, derive_principal("https://login.issste.example", "17"));
        assert_ne!(number, derive_principal("https://login.imss.example", "18"));
        assert!((1 << 52..1 << 53).contains(&number));
    }
}
