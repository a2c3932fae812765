//! What a certificate or a token proves of who calls.

use ledger::model::{Author, Clues, InstitutionCode, PersonId};
use sha2::{Digest, Sha256};

/// Somebody who proved who they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caller {
    /// Who asks, as the log names them.
    pub author: Author,
    /// Where they work: they speak for this facility and for no other.
    pub facility: Option<Clues>,
    /// Whose they are: they look at people for this institution and for no other.
    pub institution: Option<InstitutionCode>,
    /// The person they are, of a citizen.
    pub person: Option<PersonId>,
    /// Whether somebody has seen that the login is theirs: only then may a citizen permit anything.
    pub verified: bool,
    /// When their token was issued, in seconds of Unix time; 0 for a certificate.
    pub issued: u64,
    /// Until when it holds, in seconds of Unix time.
    pub until: u64,
}

/// The least number of a caller whom somebody else named. Those below are given by hand.
pub(crate) const NAMED_ELSEWHERE: u64 = 1 << 52;

/// The number of whoever an issuer calls by this name: always the same, and the same on every node.
/// It is less than 2⁵³, so that every program can hold it.
#[must_use]
pub fn principal(issuer: &str, subject: &str) -> u64 {
    let digest = Sha256::new().chain_update(issuer).chain_update("\n").chain_update(subject);
    let mut first = [0; 8];
    first.copy_from_slice(&digest.finalize()[..8]);
    NAMED_ELSEWHERE | (u64::from_be_bytes(first) & (NAMED_ELSEWHERE - 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_one_number_for_each_issuer() {
        let number = principal("https://login.imss.example", "17");
        assert_eq!(number, principal("https://login.imss.example", "17"));
        assert_ne!(number, principal("https://login.issste.example", "17"));
        assert_ne!(number, principal("https://login.imss.example", "18"));
        assert!((1 << 52..1 << 53).contains(&number));
    }
}
