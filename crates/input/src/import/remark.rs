//! What the import has to say of a row, in both languages.

use super::columns::Column;
use crate::table::{self, Broken};
use i18n::Texts;
use i18n::t;
use ledger::limits::ADDRESS_BYTES_MAX;
use ledger::model::{CluesError, TextError};
use wire::v1::ErrorReason;

/// Something worth telling about a row that is imported nevertheless.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// The code's last digit is not the one its other characters ask for.
    CheckDigit {
        /// The digit they ask for.
        expected: u8,
    },
    /// The same of a former code.
    FormerCheckDigit {
        /// The former code.
        code: String,
    },
    /// A former code is none, and was left out.
    FormerMalformed {
        /// What stands there.
        text: String,
    },
    /// A former code is another row's code, and was left out.
    FormerTaken {
        /// The former code.
        code: String,
        /// That row's line.
        line: u64,
    },
    /// The code's letters and the column name different states; the column counts.
    StateDiffers,
    /// The row does not say in which municipality it is.
    MunicipalityMissing,
    /// The row has no position; that of a town stands for it.
    PositionMissing {
        /// Which town.
        town: &'static str,
    },
    /// Latitude and longitude stood in each other's place.
    PositionSwapped,
    /// The longitude's minus was missing.
    PositionSign,
    /// The position is far from every town of the state.
    PositionFar,
    /// The level of care is not one that is known.
    LevelUnknown {
        /// What stands there.
        text: String,
    },
    /// The status is not one that is known; the row counts as operating.
    StatusUnknown {
        /// What stands there.
        text: String,
    },
    /// The address is too long or no plain text, and was left out.
    AddressUnreadable,
    /// The telephone number is none with ten digits, and was left out.
    TelephoneUnreadable {
        /// What stands there.
        text: String,
    },
    /// A service is closed at the cluster, and stays so.
    ServiceClosed {
        /// Its name.
        name: String,
    },
    /// The number of beds cannot be read, and was left out.
    BedsUnreadable {
        /// What stands there.
        text: String,
    },
}

/// Why a row was passed over: it is no place where anybody is treated, or the cluster knows better.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Skip {
    /// It does not operate any more.
    OutOfOperation,
    /// It does not operate yet.
    NotYetOpen,
    /// It is a court, an office, a store …
    NotCare {
        /// What it is.
        what: String,
    },
    /// It was closed at the cluster, and no catalogue opens it again.
    Closed,
    /// The facility has another code now.
    GivenUp {
        /// Which.
        present: String,
    },
}

/// Why a row was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// In which column; none for the row as a whole.
    pub column: Option<Column>,
    /// What is wrong there.
    pub problem: Problem,
}

/// What is wrong with a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// It is no row that could be read.
    Line(Broken),
    /// Nothing stands there.
    Missing,
    /// It is no CLUES.
    BadClues(CluesError),
    /// It is no number.
    NotANumber {
        /// What stands there.
        text: String,
    },
    /// There is no such state.
    UnknownState {
        /// What stands there.
        text: String,
    },
    /// The municipality's number begins with another state's.
    OtherState {
        /// What stands there.
        text: String,
        /// The number of the row's state.
        state: u16,
    },
    /// The position is not in Mexico.
    OutsideMexico,
    /// The text is too long or holds a control character.
    BadText(TextError),
    /// An earlier row has the same code.
    Duplicate {
        /// Its line.
        line: u64,
    },
    /// The cluster refused it.
    Cluster {
        /// Its reason.
        reason: ErrorReason,
        /// What it said beside it: the codes that disagree, for one.
        details: Vec<(String, String)>,
    },
}

impl Warning {
    /// A short name that never changes, for programs.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::CheckDigit { .. } => "check-digit",
            Self::FormerCheckDigit { .. } => "former-check-digit",
            Self::FormerMalformed { .. } => "former-malformed",
            Self::FormerTaken { .. } => "former-taken",
            Self::StateDiffers => "state-differs",
            Self::MunicipalityMissing => "municipality-missing",
            Self::PositionMissing { .. } => "position-missing",
            Self::PositionSwapped => "position-swapped",
            Self::PositionSign => "position-sign",
            Self::PositionFar => "position-far",
            Self::LevelUnknown { .. } => "level-unknown",
            Self::StatusUnknown { .. } => "status-unknown",
            Self::BedsUnreadable { .. } => "beds-unreadable",
            Self::AddressUnreadable => "address-unreadable",
            Self::TelephoneUnreadable { .. } => "telephone-unreadable",
            Self::ServiceClosed { .. } => "service-closed",
        }
    }

    /// Its text.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::CheckDigit { expected } => t!("import-check-digit-clues-should", expected),
            Self::FormerCheckDigit { code } => t!("import-check-digit-former-code", code),
            Self::FormerMalformed { text } => t!("import-former-code-no-clues", text),
            Self::FormerTaken { code, line } => t!("import-former-code-line-left", code, line),
            Self::StateDiffers => t!("import-clues-column-name").into(),
            Self::MunicipalityMissing => t!("import-not-say-municipality").into(),
            Self::PositionMissing { town } => t!("import-no-position", town),
            Self::PositionSwapped => t!("import-latitude-longitude-swapped").into(),
            Self::PositionSign => t!("import-longitude-minus-missing").into(),
            Self::PositionFar => t!("import-far-every-main-town").into(),
            Self::LevelUnknown { text } => t!("import-unknown-level-care", text),
            Self::StatusUnknown { text } => t!("import-unknown-status", text),
            Self::BedsUnreadable { text } => t!("import-number-beds-cannot-read", text),
            Self::AddressUnreadable => {
                t!("import-address-left-out", address_bytes_max = ADDRESS_BYTES_MAX)
            }
            Self::TelephoneUnreadable { text } => t!("import-telephone-not-ten-digits", text),
            Self::ServiceClosed { name } => t!("import-closed-stays", name),
        }
    }
}

impl Skip {
    /// A short name that never changes, for programs.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::OutOfOperation => "out-of-operation",
            Self::NotYetOpen => "not-yet-open",
            Self::NotCare { .. } => "not-care",
            Self::Closed => "closed",
            Self::GivenUp { .. } => "given-up",
        }
    }

    /// Its text.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::OutOfOperation => t!("import-out-operation").into(),
            Self::NotYetOpen => t!("import-not-yet-open").into(),
            Self::NotCare { what } => {
                t!("import-no-place-care", what)
            }
            Self::Closed => t!("import-closed-stays-cupo").into(),
            Self::GivenUp { present } => t!("import-code-former", present),
        }
    }
}

impl Refusal {
    pub(crate) const fn at(column: Column, problem: Problem) -> Self {
        Self { column: Some(column), problem }
    }

    /// The heading of the column that it is about; none for the row as a whole.
    #[must_use]
    pub fn heading(&self) -> Option<&'static str> {
        match self.problem {
            Problem::Line(Broken::Damaged { column, .. }) => Some(column),
            _ => self.column.map(table::Column::heading),
        }
    }

    /// A short name that never changes, for programs.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self.problem {
            Problem::Line(Broken::FieldCount { .. }) => "field-count",
            Problem::Line(Broken::OpenQuote { .. }) => "open-quote",
            Problem::Line(Broken::Damaged { .. }) => "damaged",
            Problem::Line(Broken::Formula { .. }) => "formula-error",
            Problem::Missing => "missing",
            Problem::BadClues(_) => "bad-clues",
            Problem::NotANumber { .. } => "not-a-number",
            Problem::UnknownState { .. } => "unknown-state",
            Problem::OtherState { .. } => "other-state",
            Problem::OutsideMexico => "outside-mexico",
            Problem::BadText(_) => "bad-text",
            Problem::Duplicate { .. } => "duplicate",
            Problem::Cluster { .. } => "cluster",
        }
    }

    /// Its text, without the column.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match &self.problem {
            Problem::Line(broken) => broken.texts(),
            Problem::Missing => t!("import-empty").into(),
            Problem::BadClues(error) => bad_clues(*error),
            Problem::NotANumber { text } => {
                t!("import-no-number", text)
            }
            Problem::UnknownState { text } => {
                t!("import-no-state", text)
            }
            Problem::OtherState { text, state } => {
                t!("import-not-state", text, state = format!("{state:02}"))
            }
            Problem::OutsideMexico => t!("import-position-not-mexico").into(),
            Problem::BadText(error) => bad_text(*error),
            Problem::Duplicate { line } => t!("import-same-code-line", line),
            Problem::Cluster { reason, details } => by_cluster(*reason, details),
        }
    }
}

/// What the cluster's reason means for a row, and what to do about it.
fn by_cluster(reason: ErrorReason, details: &[(String, String)]) -> Texts<String> {
    let (row, facts) = (wire::reason::row(reason), details.iter().cloned().collect());
    let texts = row.remedy_here(&facts);
    let what = |language| row.what(&facts, language);
    t!("import-cluster-refused", name = row.name, what = Texts::each(what), detail = texts)
}

fn bad_clues(error: CluesError) -> Texts<String> {
    match error {
        CluesError::Length { bytes } => t!("import-clues-11-characters-not", bytes),
        CluesError::Character { position } => {
            let what = if position < 5 { t!("import-letter-z") } else { t!("import-digit") };
            t!("import-character-clues-must", position = position + 1, what)
        }
    }
}

fn bad_text(error: TextError) -> Texts<String> {
    match error {
        TextError::TooLong { bytes, bytes_max } => t!("import-text-bytes", bytes, bytes_max),
        TextError::ControlCharacter => t!("import-text-holds-control").into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_cluster_refused_is_explained() {
        let refusal = |reason, details: &[(&str, &str)]| Refusal {
            column: None,
            problem: Problem::Cluster {
                reason,
                details: details.iter().map(|(k, v)| ((*k).to_owned(), (*v).to_owned())).collect(),
            },
        };
        let codes = [("one", "OCIMB000123"), ("other", "OCSSA000120")];
        let told = refusal(ErrorReason::CodesDisagree, &codes).texts();
        for text in [&told.es, &told.en] {
            assert!(text.contains("CODES_DISAGREE") && text.contains("OCSSA000120"), "{text}");
        }
        assert!(told.es.contains("fusiónalos") && told.en.contains("merge them"), "{told:?}");
        let told = refusal(ErrorReason::CatalogueFull, &[]).texts();
        assert!(told.en.contains("close what no longer exists"), "{}", told.en);
    }
}
