//! The institutions of the health sector.

use crate::limits::NAME_BYTES_MAX;
use crate::model::{Day, Revision, Text};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// An institution's three-letter code, as used in a CLUES: `IMS` (IMSS), `IST` (ISSSTE), `IMB`
/// (IMSS-Bienestar), `SSA`, `PMX`, …
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible, RequiredLevel)]
pub struct InstitutionCode([u8; 3]);

impl InstitutionCode {
    /// Parses three letters A–Z, ignoring case. Returns `None` for any other input.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let bytes: [u8; 3] = text.as_bytes().try_into().ok()?;
        let code = bytes.map(|b| b.to_ascii_uppercase());
        code.iter().all(u8::is_ascii_uppercase).then_some(Self(code))
    }

    /// The three letters.
    #[must_use]
    pub fn as_str(&self) -> &str {
        core::str::from_utf8(&self.0).unwrap_or_default()
    }
}

impl fmt::Debug for InstitutionCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Display for InstitutionCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

/// An institution that owns or runs facilities.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Institution {
    /// Its display name, e.g. "IMSS-Bienestar".
    pub name: Text<NAME_BYTES_MAX>,
    /// The institution's holidays, in addition to the statutory ones. An update that omits this
    /// field keeps the stored holidays.
    #[added(InstitutionHolidays)]
    pub holidays: Option<Arc<Holidays>>,
    /// The revision of its last change, which the ledger sets.
    #[added(ExpectedRevisions)]
    pub changed: Option<Revision>,
}

impl Institution {
    /// Creates an institution that has a name and no holidays of its own.
    #[must_use]
    pub const fn with_name(name: Text<NAME_BYTES_MAX>) -> Self {
        Self { name, holidays: None, changed: None }
    }

    /// Returns the institution's own holidays.
    #[must_use]
    pub fn holidays(&self) -> &[Holiday] {
        self.holidays.as_ref().map_or(&[], |holidays| &holidays.days)
    }
}

/// The days on which an institution's clinics close, in addition to statutory holidays.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Holidays {
    /// The holidays, sorted by date.
    pub days: Vec<Holiday>,
}

/// An institutional holiday.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Holiday {
    /// The date, in each clinic's local time.
    pub day: Day,
    /// Its display name.
    pub name: Text<NAME_BYTES_MAX>,
    /// The labour contract or official notice that establishes the holiday.
    pub source: Text<NAME_BYTES_MAX>,
}
