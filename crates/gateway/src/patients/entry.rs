//! Validates a patient as staff enter them, and checks that their CURP is their own.

use super::comparison::from_details;
use crate::access::{Grant, Viewer};
use crate::admission::CallContext;
use crate::details::encryption::{DetailValues, age_years};
use crate::details::registration::known_patient;
use crate::details::sources::to_sex;
use crate::errors::ApiError;
use crate::identify::{IdentifierTokens, tokenize};
use crate::state::GatewayState;
use api::convert::details;
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use i18n::t;
use identity::{Bilingual, Curp, Nss};
use ledger::View;
use ledger::model::{DetailField, Moment, PersonId};
use matching::{CurpFit, Name, Patient, check_curp};

/// The details that a registration holds, besides its chart numbers and NSS.
pub(super) const FIELDS: [DetailField; 4] =
    [DetailField::FullName, DetailField::BirthDate, DetailField::Sex, DetailField::Phone];

/// A CURP from a request.
#[derive(Clone)]
pub(crate) struct EnteredCurp {
    code: Curp,
    pub tokens: IdentifierTokens,
}

impl EnteredCurp {
    /// Parses a request's `curp` field, which may be empty.
    pub fn parse(gateway: &GatewayState, text: &str) -> Result<Option<Self>, ApiError> {
        let text = text.trim();
        if text.is_empty() {
            return Ok(None);
        }

        let code = Curp::parse(text)
            .map_err(|error| FieldError::new("curp", Problem::InvalidIdentifier(error.texts())))?;
        let tokens = tokenize(&gateway.settings.identity_keys, &code.clone().into())?;
        Ok(Some(Self { code, tokens }))
    }

    /// Rejects a CURP that is not this patient's, or that may not be unless staff confirm it.
    pub async fn check(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        viewer: &Viewer<'_>,
        details: &v1::PersonDetails,
        is_confirmed: bool,
    ) -> Result<(), ApiError> {
        let holder = self.tokens.find(viewer.view).and_then(|id| holder_name(gateway, viewer, id));
        if let Some((access, _)) = holder {
            gateway.record_details_reads(call, viewer, [access]).await?;
        }

        let name = holder.as_ref().map(|(_, name)| name);
        match reject_contradiction(check_curp(&self.code, &from_details(details), name))? {
            CurpFit::Doubtful if !is_confirmed => Err(ErrorReason::CurpUnconfirmed.into()),
            _ => Ok(()),
        }
    }
}

fn reject_contradiction(fit: CurpFit) -> Result<CurpFit, FieldError> {
    let problem = match fit {
        CurpFit::Fits | CurpFit::Doubtful => return Ok(fit),
        CurpFit::OtherBirthDate => t!("details-curp-other-birth-date"),
        CurpFit::OtherSex => t!("details-curp-other-sex"),
        CurpFit::OtherHolder => t!("details-curp-other-name"),
    };
    Err(FieldError::inconsistent("curp", problem))
}

/// Returns the name by which the caller knows a CURP's holder, with the read to journal. A hidden
/// name is not compared, because it could then be guessed letter by letter.
pub(crate) fn holder_name(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    holder: PersonId,
) -> Option<(Grant, Name)> {
    let (access, details) = known_patient(gateway, viewer, holder)?;
    Some((access, Name::new(&details.full_name))).filter(|(_, name)| !name.is_empty())
}

/// A validated patient. It has no `Debug`, so that it cannot be logged.
#[derive(Clone)]
pub(crate) struct NewPatient {
    pub curp: Option<EnteredCurp>,
    /// The details as they were entered.
    pub entered: v1::PersonDetails,
    /// The same, with a missing date of birth and sex from the CURP.
    pub details: v1::PersonDetails,
}

impl NewPatient {
    /// Validates a patient. An empty `curp` means that they have none.
    pub fn parse(
        gateway: &GatewayState,
        curp: &str,
        details: &v1::PersonDetails,
    ) -> Result<Self, ApiError> {
        let now = gateway.clock.now();
        let curp = EnteredCurp::parse(gateway, curp)?;
        let entered = parse_details(Some(details), now)?;
        if entered.full_name.is_empty() {
            return Err(FieldError::new("full_name", Problem::Missing).within("details").into());
        }

        let mut details = entered.clone();
        if let Some(EnteredCurp { code, .. }) = &curp {
            reject_contradiction(check_curp(code, &from_details(&entered), None))?;
            let birth_date = code.birth_date().to_string();
            if details.birth_date.is_empty() && age_years(&birth_date, now).is_some() {
                details.birth_date = birth_date;
            }
            if details.sex() == v1::Sex::Unspecified {
                details.set_sex(to_sex(code.is_female()));
            }
        }
        Ok(Self { curp, entered, details })
    }

    /// Returns the tokens of the patient's CURP.
    pub fn tokens(&self) -> Option<&IdentifierTokens> {
        self.curp.as_ref().map(|curp| &curp.tokens)
    }

    /// Returns how the CURP fits, given the name that its holder is known by.
    pub fn curp_fit(&self, holder: Option<&Name>) -> Option<CurpFit> {
        Some(check_curp(&self.curp.as_ref()?.code, &from_details(&self.entered), holder))
    }

    /// Leaves out the CURP, and what it supplied.
    pub fn drop_curp(&mut self) {
        self.curp = None;
        self.details = self.entered.clone();
    }

    /// Describes the patient for a comparison with those of a view.
    pub fn describe(&self, view: &View) -> Patient {
        let curp = self.tokens().map(|tokens| match tokens.find(view) {
            Some(holder) => holder.key(),
            None => u128::from_be_bytes(tokens.current_link.token),
        });
        Patient { curp, ..from_details(&self.details) }
    }

    /// Returns a text that is equal for an entry and its repetition.
    pub fn key(&self) -> String {
        let v1::PersonDetails { full_name, birth_date, phone, .. } = &self.details;
        match self.tokens() {
            Some(curp) => hex::encode(curp.current_link.token),
            None if birth_date.is_empty() => format!("{}/{phone}", Name::new(full_name).key()),
            None => format!("{}/{birth_date}", Name::new(full_name).key()),
        }
    }
}

/// Returns a request's `details` in their canonical form.
pub(super) fn parse_details(
    input: Option<&v1::PersonDetails>,
    now: Moment,
) -> Result<v1::PersonDetails, FieldError> {
    let mut parsed = v1::PersonDetails::default();
    for (field, text) in DetailValues::parse(input, now)?.0 {
        if !FIELDS.contains(&field) {
            return Err(only_fields("details", &FIELDS));
        }
        details::set_text(&mut parsed, field, text);
    }

    if let Some(input) = input {
        let within = |error: FieldError| error.within("details");
        parsed.chart_numbers =
            details::parse_chart_numbers(&input.chart_numbers).map_err(within)?;
        parsed.nss = parse_nss(&input.nss).map_err(within)?;
    }
    Ok(parsed)
}

/// Returns an NSS as eleven digits; empty if the text is.
fn parse_nss(text: &str) -> Result<String, FieldError> {
    let digits = text.replace([' ', '-'], "");
    if !digits.is_empty() {
        let problem = Problem::InvalidIdentifier(t!("details-invalid-nss").into());
        Nss::parse(&digits).map_err(|_| FieldError::new("nss", problem))?;
    }
    Ok(digits)
}

pub(super) fn only_fields(name: &str, allowed: &[DetailField]) -> FieldError {
    let names = allowed.iter().map(|field| details::field_name(*field));
    let fields = names.chain(details::NUMBER_FIELDS).collect::<Vec<_>>().join(", ");
    FieldError::new(name, Problem::MalformedValue(t!("details-unknown-field", fields)))
}
