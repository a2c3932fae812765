//! External identifiers of a person, the only input from which tokens are derived.

use crate::curp::Curp;
use crate::nss::Nss;
use crate::temporary::Temporary;

/// An identifier of a person. It never leaves the gateway; only its [token](crate::Keys) does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Identifier {
    /// The national population registry code.
    Curp(Curp),
    /// The IMSS social security number.
    Nss(Nss),
    /// A temporary identifier assigned by a facility.
    Temporary(Temporary),
}

impl Identifier {
    /// Returns the token input: the kind's number, then the bytes that distinguish identifiers of
    /// that kind. In a temporary identifier, both parts before the label have a fixed length, so
    /// the encoding is unambiguous.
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

impl From<Temporary> for Identifier {
    fn from(temporary: Temporary) -> Self {
        Self::Temporary(temporary)
    }
}
