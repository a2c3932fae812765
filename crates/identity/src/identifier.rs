//! A person's external identifiers (CURP, social security number or temporary ID). Pseudonymous
//! tokens are derived only from these.

use crate::curp::Curp;
use crate::nss::Nss;
use crate::temporary::TemporaryId;

/// An identifier of a person. It never leaves the gateway; only its [token](crate::Keys), a keyed
/// pseudonym, does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Identifier {
    /// The national population registry code.
    Curp(Curp),
    /// The IMSS social security number.
    Nss(Nss),
    /// A temporary identifier assigned by a facility.
    Temporary(TemporaryId),
}

impl Identifier {
    /// Returns the byte strings from which the token is computed: a tag for the kind of identifier,
    /// the facility code (temporary identifiers only), and the identifier itself. The tag and the
    /// facility code have fixed lengths, so their concatenation is unambiguous.
    pub(crate) fn token_input(&self) -> [&[u8]; 3] {
        match self {
            Self::Curp(curp) => [&[1], &[], curp.as_bytes()],
            Self::Nss(nss) => [&[2], &[], nss.as_bytes()],
            Self::Temporary(temporary) => {
                let kind: &[u8] = match temporary.kind() {
                    crate::TemporaryKind::Newborn => &[3, 1],
                    crate::TemporaryKind::Foreigner => &[3, 2],
                    crate::TemporaryKind::Unidentified => &[3, 3],
                };
                [kind, temporary.facility_bytes(), temporary.label().as_bytes()]
            }
        }
    }
}

impl From<Curp> for Identifier {
    fn from(curp: Curp) -> Self {
        Self::Curp(curp)
    }
}

impl From<Nss> for Identifier {
    fn from(nss: Nss) -> Self {
        Self::Nss(nss)
    }
}

impl From<TemporaryId> for Identifier {
    fn from(temporary: TemporaryId) -> Self {
        Self::Temporary(temporary)
    }
}
