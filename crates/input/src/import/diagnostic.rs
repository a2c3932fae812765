//! Import diagnostics for a row, in both languages.

use super::columns::Column;
use crate::table::{self, RowError};
use api::v1::ErrorReason;
use i18n::{Texts, t};
use ledger::limits::ADDRESS_BYTES_MAX;
use ledger::model::{CluesError, TextError};

/// A warning about a row that is still imported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// The code's check digit does not match.
    CheckDigit {
        /// The expected digit.
        expected: u8,
    },
    /// A former code's check digit does not match.
    FormerCheckDigit {
        /// The former code.
        code: String,
    },
    /// A former code is malformed and was ignored.
    FormerMalformed {
        /// The cell's text.
        text: String,
    },
    /// A former code was ignored because it belongs to the facility in another row.
    FormerCodeInUse {
        /// The former code.
        code: String,
        /// The line number of the row that the code belongs to.
        line: u64,
    },
    /// The state given by the letters of the CLUES code differs from the state column. The state
    /// column is used.
    StateDiffers,
    /// The row has no municipality.
    MunicipalityMissing,
    /// The row has no position, so the position of a nearby main town is used.
    PositionMissing {
        /// The town's name.
        town: &'static str,
    },
    /// Latitude and longitude were swapped.
    PositionSwapped,
    /// The longitude's minus sign was missing.
    PositionSign,
    /// The position is far from every town of the state.
    PositionFar,
    /// The level of care is not recognised.
    LevelUnknown {
        /// The cell's text.
        text: String,
    },
    /// The status is not recognised; the facility is assumed to be operating.
    StatusUnknown {
        /// The cell's text.
        text: String,
    },
    /// The address is too long or not plain text, and was ignored.
    AddressUnreadable,
    /// The telephone number does not have ten digits and was ignored.
    TelephoneUnreadable {
        /// The cell's text.
        text: String,
    },
    /// The facility has edited a field, so the row's different value is ignored.
    EditKept {
        /// The field's name in the API.
        field: String,
    },
    /// A service is closed in the cluster and stays closed.
    ServiceClosed {
        /// The service's resource name.
        name: String,
    },
    /// The number of beds is invalid and was ignored.
    BedsUnreadable {
        /// The cell's text.
        text: String,
    },
    /// A service sheet changes a ward's confirmed number of beds.
    BedsChanged {
        /// The number in the cluster.
        from: u32,
        /// The number in the sheet.
        to: u32,
    },
    /// A service sheet changes a facility's name, which may mean that the facility's code was
    /// mistyped.
    Renamed {
        /// The name in the cluster.
        from: String,
    },
    /// A catalogue changes the facility's name, level or position.
    Overwritten {
        /// The name in the cluster.
        name: String,
        /// The level in the cluster; 0 for none.
        level: i32,
        /// The latitude and longitude in the cluster.
        position: String,
    },
    /// A catalogue says that a facility is out of operation, but it is open in the cluster.
    StillOpen,
    /// A service sheet omits one of the facility's services, which stays open.
    ServiceOmitted {
        /// The service's code.
        code: String,
    },
    /// A service sheet adds a service beside an omitted one of the same kind.
    ServiceSimilar {
        /// The new service's code.
        code: String,
        /// The omitted service's code.
        existing: String,
    },
}

/// The reason why a row was skipped: the facility provides no care, or the cluster's data takes
/// precedence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SkipReason {
    /// The facility is out of operation.
    OutOfOperation,
    /// The facility is not operating yet.
    NotYetOpen,
    /// The facility provides no care: a court, an office, a warehouse and so on.
    NotCareFacility {
        /// The facility type or name that shows that it provides no care.
        what: String,
    },
    /// The facility was closed in the cluster, and an import does not reopen it.
    Closed,
    /// The row uses a former code of the facility.
    FormerCode {
        /// The current code.
        present: String,
    },
    /// The row is one of the template's samples.
    Sample,
}

/// The reason why a row was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowRejection {
    /// The invalid column; `None` for the row as a whole.
    pub column: Option<Column>,
    /// The problem found.
    pub problem: Problem,
}

/// A problem that causes a row to be rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The line cannot be parsed as a row.
    MalformedLine(RowError),
    /// A required cell is empty.
    MissingValue,
    /// The cell is not a valid CLUES.
    BadClues(CluesError),
    /// The cell is not a number.
    NotANumber {
        /// The cell's text.
        text: String,
    },
    /// The state is unknown.
    UnknownState {
        /// The cell's text.
        text: String,
    },
    /// The municipality's number starts with the number of a state other than the row's.
    OtherState {
        /// The cell's text.
        text: String,
        /// The number of the row's state.
        state: u16,
    },
    /// The position is not in Mexico.
    OutsideMexico,
    /// The text is too long or contains a control character.
    BadText(TextError),
    /// An earlier row has the same code.
    Duplicate {
        /// The earlier row's line number.
        line: u64,
    },
    /// A cell is invalid, or contradicts another cell of its row.
    InvalidValue(Texts<String>),
    /// A cell of a service sheet contradicts another row, or the cluster.
    Conflict(Texts<String>),
    /// The cluster rejected the row.
    RejectedByCluster {
        /// The error reason.
        reason: ErrorReason,
        /// The error metadata, such as the conflicting codes.
        details: Vec<(String, String)>,
    },
}

impl Warning {
    /// Returns a stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::CheckDigit { .. } => "check-digit",
            Self::FormerCheckDigit { .. } => "former-check-digit",
            Self::FormerMalformed { .. } => "former-malformed",
            Self::FormerCodeInUse { .. } => "former-taken",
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
            Self::EditKept { .. } => "edit-kept",
            Self::ServiceClosed { .. } => "service-closed",
            Self::BedsChanged { .. } => "beds-changed",
            Self::Renamed { .. } => "renamed",
            Self::Overwritten { .. } => "overwritten",
            Self::StillOpen => "still-open",
            Self::ServiceOmitted { .. } => "service-omitted",
            Self::ServiceSimilar { .. } => "service-similar",
        }
    }

    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::CheckDigit { expected } => t!("import-clues-check-digit", expected),
            Self::FormerCheckDigit { code } => t!("import-former-code-check-digit", code),
            Self::FormerMalformed { text } => t!("import-former-code-invalid", text),
            Self::FormerCodeInUse { code, line } => {
                t!("import-former-code-taken", code, line)
            }
            Self::StateDiffers => t!("import-clues-column-name").into(),
            Self::MunicipalityMissing => t!("import-municipality-missing").into(),
            Self::PositionMissing { town } => t!("import-coordinates-missing", town),
            Self::PositionSwapped => t!("import-latitude-longitude-swapped").into(),
            Self::PositionSign => t!("import-longitude-sign-added").into(),
            Self::PositionFar => t!("import-coordinates-far-from-state").into(),
            Self::LevelUnknown { text } => t!("import-unknown-level", text),
            Self::StatusUnknown { text } => t!("import-unknown-status", text),
            Self::BedsUnreadable { text } => t!("import-invalid-bed-count", text),
            Self::AddressUnreadable => {
                t!("import-address-ignored", address_bytes_max = ADDRESS_BYTES_MAX)
            }
            Self::TelephoneUnreadable { text } => t!("import-invalid-telephone", text),
            Self::EditKept { field } => t!("import-edit-kept", field),
            Self::ServiceClosed { name } => t!("import-service-stays-closed", name),
            Self::BedsChanged { from, to } => t!("setup-sheet-beds-changed", from, to),
            Self::Renamed { from } => t!("setup-sheet-renamed", from),
            Self::Overwritten { name, level, position } => {
                t!("import-overwritten", name, level, position)
            }
            Self::StillOpen => t!("import-still-open").into(),
            Self::ServiceOmitted { code } => t!("setup-sheet-service-omitted", code),
            Self::ServiceSimilar { code, existing } => {
                t!("setup-sheet-service-similar", code, existing)
            }
        }
    }
}

impl SkipReason {
    /// Returns a stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::OutOfOperation => "out-of-operation",
            Self::NotYetOpen => "not-yet-open",
            Self::NotCareFacility { .. } => "not-care",
            Self::Closed => "closed",
            Self::FormerCode { .. } => "given-up",
            Self::Sample => "sample",
        }
    }

    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::OutOfOperation => t!("import-out-of-operation").into(),
            Self::NotYetOpen => t!("import-not-yet-open").into(),
            Self::NotCareFacility { what } => t!("import-not-a-care-facility", what),
            Self::Closed => t!("import-facility-stays-closed").into(),
            Self::FormerCode { present } => t!("import-former-code", present),
            Self::Sample => t!("setup-sheet-sample").into(),
        }
    }
}

impl RowRejection {
    pub(crate) const fn in_column(column: Column, problem: Problem) -> Self {
        Self { column: Some(column), problem }
    }

    /// Returns the heading of the invalid column, or `None` for the row as a whole.
    #[must_use]
    pub fn heading(&self) -> Option<&'static str> {
        match self.problem {
            Problem::MalformedLine(RowError::UndecodableCell { column, .. }) => Some(column),
            _ => self.column.map(table::Column::heading),
        }
    }

    /// Returns a stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self.problem {
            Problem::MalformedLine(RowError::WrongFieldCount { .. }) => "field-count",
            Problem::MalformedLine(RowError::UnclosedQuote { .. }) => "open-quote",
            Problem::MalformedLine(RowError::UndecodableCell { .. }) => "damaged",
            Problem::MalformedLine(RowError::FailedFormula { .. }) => "formula-error",
            Problem::MalformedLine(RowError::AmbiguousColumns { .. }) => "ambiguous-columns",
            Problem::MalformedLine(RowError::StruckThrough) => "struck-through",
            Problem::MissingValue => "missing",
            Problem::BadClues(_) => "bad-clues",
            Problem::NotANumber { .. } => "not-a-number",
            Problem::UnknownState { .. } => "unknown-state",
            Problem::OtherState { .. } => "other-state",
            Problem::OutsideMexico => "outside-mexico",
            Problem::BadText(_) => "bad-text",
            Problem::Duplicate { .. } => "duplicate",
            Problem::InvalidValue(_) => "invalid",
            Problem::Conflict(_) => "conflict",
            Problem::RejectedByCluster { .. } => "cluster",
        }
    }

    /// Returns the message in both languages, without the column.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match &self.problem {
            Problem::MalformedLine(broken) => broken.texts(),
            Problem::MissingValue => t!("import-empty").into(),
            Problem::BadClues(error) => describe_clues_error(*error),
            Problem::NotANumber { text } => t!("import-not-a-number", text),
            Problem::UnknownState { text } => t!("import-no-state", text),
            Problem::OtherState { text, state } => {
                t!("import-outside-state", text, state = format!("{state:02}"))
            }
            Problem::OutsideMexico => t!("import-outside-mexico").into(),
            Problem::BadText(error) => describe_text_error(*error),
            Problem::Duplicate { line } => t!("import-duplicate-code", line),
            Problem::InvalidValue(texts) | Problem::Conflict(texts) => texts.clone(),
            Problem::RejectedByCluster { reason, details } => cluster_rejection(*reason, details),
        }
    }
}

/// Describes the cluster's rejection of a row, with its hint.
fn cluster_rejection(reason: ErrorReason, details: &[(String, String)]) -> Texts<String> {
    let row = api::reason::catalogue_entry(reason);
    let metadata = details.iter().cloned().collect();
    let texts = row.cli_hint(&metadata);
    let what = |language| row.description(&metadata, language);
    t!("import-cluster-rejected", name = row.name, what = Texts::from_fn(what), detail = texts)
}

fn describe_clues_error(error: CluesError) -> Texts<String> {
    match error {
        CluesError::Length { bytes } => t!("import-clues-length", bytes),
        CluesError::Character { position } => {
            let what = if position < 5 { t!("import-expected-letter") } else { t!("import-digit") };
            t!("import-clues-character", position = position + 1, what)
        }
    }
}

fn describe_text_error(error: TextError) -> Texts<String> {
    match error {
        TextError::TooLong { bytes, bytes_max } => t!("import-text-too-long", bytes, bytes_max),
        TextError::ControlCharacter => t!("import-control-character").into(),
    }
}

/// Returns the start of a cell, to quote in a diagnostic.
pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(32).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_rejection_is_explained() {
        let rejection = |reason, details: &[(&str, &str)]| RowRejection {
            column: None,
            problem: Problem::RejectedByCluster {
                reason,
                details: details.iter().map(|(k, v)| ((*k).to_owned(), (*v).to_owned())).collect(),
            },
        };
        let codes = [("one", "OCIMB000123"), ("other", "OCSSA000120")];
        let message = rejection(ErrorReason::CodesDisagree, &codes).texts();
        for text in [&message.es, &message.en] {
            assert!(text.contains("CODES_DISAGREE") && text.contains("OCSSA000120"), "{text}");
        }
        assert!(
            message.es.contains("fusiona primero las dos")
                && message.en.contains("merge the two facilities"),
            "{message:?}"
        );
        let message = rejection(ErrorReason::CatalogueFull, &[]).texts();
        assert!(
            message.en.contains("close the facilities and services that no longer exist"),
            "{}",
            message.en
        );
    }
}
