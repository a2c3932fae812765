//! Temporary identifiers, which a facility assigns to patients who have no CURP (national person
//! ID) or cannot show it.

use crate::curp::Curp;
use crate::error::TemporaryIdError;
use crate::limits::TEMPORARY_CHARACTERS_MAX;
use crate::nss::Nss;
use ledger::model::Clues;
use std::fmt;
use zeroize::Zeroizing;

/// The reason for a temporary identifier. The discriminants must not change, because tokens are
/// derived from them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum TemporaryKind {
    /// A newborn who is not yet registered.
    Newborn = 1,
    /// A foreign national without a CURP.
    Foreigner = 2,
    /// A patient whose identity is unknown or who cannot be asked.
    Unidentified = 3,
}

/// An identifier assigned by a facility, such as a wristband number, unique per facility and kind.
/// Its label is redacted when formatted and zeroized on drop.
#[derive(Clone, PartialEq, Eq)]
pub struct TemporaryId {
    kind: TemporaryKind,
    facility: Clues,
    label: Zeroizing<String>,
}

impl TemporaryId {
    /// Creates an identifier, converting the label to upper case.
    ///
    /// # Errors
    /// Fails if the label is empty, longer than 32 characters, contains characters outside `A-Z
    /// 0-9 - . /`, or is a CURP or NSS (which must be passed as such). The error does not contain
    /// the label.
    pub fn new(
        kind: TemporaryKind,
        facility: Clues,
        label: &str,
    ) -> Result<Self, TemporaryIdError> {
        let characters = label.chars().count();
        if characters == 0 || characters > TEMPORARY_CHARACTERS_MAX {
            return Err(TemporaryIdError::InvalidLength { characters });
        }
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '.' | '/');
        if let Some(position) = label.chars().position(|c| !is_allowed(c)) {
            return Err(TemporaryIdError::InvalidCharacter { position: position + 1 });
        }
        if Curp::parse(label).is_ok() || Nss::parse(label).is_ok() {
            return Err(TemporaryIdError::IsPermanentId);
        }
        Ok(Self { kind, facility, label: Zeroizing::new(label.to_ascii_uppercase()) })
    }

    /// Returns the reason why the identifier is temporary.
    #[must_use]
    pub fn kind(&self) -> TemporaryKind {
        self.kind
    }

    pub(crate) fn facility_bytes(&self) -> &[u8] {
        self.facility.as_str().as_bytes()
    }

    pub(crate) fn label(&self) -> &str {
        &self.label
    }
}

impl fmt::Debug for TemporaryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Temporary({:?}, {}, …)", self.kind, self.facility)
    }
}

impl fmt::Display for TemporaryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("…")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn facility() -> Clues {
        Clues::parse("OCIMB001234").expect("valid CLUES")
    }

    #[test]
    fn new_validates_and_uppercases_label() {
        #[track_caller]
        fn assert_parsed_label(label: &str, expected: Result<&str, TemporaryIdError>) {
            let identifier = TemporaryId::new(TemporaryKind::Newborn, facility(), label);
            assert_eq!(
                identifier.as_ref().map(TemporaryId::label),
                expected.as_ref().map(|l| *l),
                "{label}"
            );
        }
        assert_parsed_label("rn-2026/0007", Ok("RN-2026/0007"));
        assert_parsed_label("X", Ok("X"));
        assert_parsed_label(&"7".repeat(32), Ok(&"7".repeat(32)));
        assert_parsed_label(
            &"7".repeat(33),
            Err(TemporaryIdError::InvalidLength { characters: 33 }),
        );
        assert_parsed_label("", Err(TemporaryIdError::InvalidLength { characters: 0 }));
        assert_parsed_label("RN 7", Err(TemporaryIdError::InvalidCharacter { position: 3 }));
        assert_parsed_label("RNÑ", Err(TemporaryIdError::InvalidCharacter { position: 3 }));
        assert_parsed_label("12345678903", Err(TemporaryIdError::IsPermanentId));
        assert_parsed_label("zaxa400101hdfbbb03", Err(TemporaryIdError::IsPermanentId));
    }

    #[test]
    fn debug_and_display_redact_label() {
        let identifier =
            TemporaryId::new(TemporaryKind::Unidentified, facility(), "RN-7").expect("valid label");
        assert_eq!(
            format!("{identifier:?} {identifier}"),
            "Temporary(Unidentified, OCIMB001234, …) …"
        );
    }
}
