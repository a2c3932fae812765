//! Eligibility checks at a clinic's counter: whether a person may be seen here now, and on what
//! legal basis.
//!
//! Any node can answer for an institution's own patients, even without a quorum. It can also deny
//! another institution's patient without a quorum, because denials are journalled asynchronously.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::journal::read_journal::Reader;
use crate::limits::VERIFY_PEOPLE_MAX;
use crate::state::GatewayState;
use api::convert::{person, request};
use api::v1::ErrorReason;
use api::{outcome, reason, time, v1};
use ledger::model::{
    Action, Affiliation, Basis, BasisKind, ConsentId, Day, InstitutionCode, Moment, OrderId,
    PersonId, Purpose, RequestId,
};
use ledger::operations::Disclose;
use ledger::{Command, Operation, Rejection, View};

/// Verifies one person.
pub(super) async fn verify_one(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::VerifyRequest,
) -> Result<v1::VerifyResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let check = EligibilityCheck::read(gateway, call, &view, input)?;
    let mut denied = Vec::new();
    let response = check.run(gateway, call, &view, input, &mut denied).await?;
    gateway.record_reads_async(call, denied);
    Ok(response)
}

/// Verifies a batch of people, such as everyone in a waiting room, all at one revision.
pub(super) async fn verify_many(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::VerifyManyRequest,
) -> Result<v1::VerifyManyResponse, ApiError> {
    let count = input.requests.len();
    if count > VERIFY_PEOPLE_MAX {
        return Err(ApiError::batch_too_large(count, VERIFY_PEOPLE_MAX));
    }
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let mut responses = Vec::with_capacity(count);
    let mut denied = Vec::new();
    for (index, input) in input.requests.iter().enumerate() {
        let result = match EligibilityCheck::read(gateway, call, &view, input) {
            Ok(check) => check.run(gateway, call, &view, input, &mut denied).await,
            Err(error) => Err(error),
        };
        // One mistyped CURP must not fail the whole batch.
        responses.push(result.unwrap_or_else(|error| error_response(&view, index, error)));
    }
    gateway.record_reads_async(call, denied);
    Ok(v1::VerifyManyResponse { responses, revision: view.revision().0 })
}

/// Returns the response for a batch item that failed.
fn error_response(view: &View, index: usize, error: ApiError) -> v1::VerifyResponse {
    let (reason, metadata) = match error {
        ApiError::InvalidInput(error) => {
            let unfit = outcome::invalid_input(0, &error.within_item("requests", index));
            (unfit.reason, unfit.metadata)
        }
        other => (other.reason().into(), other.metadata()),
    };
    v1::VerifyResponse { reason, metadata, revision: view.revision().0, ..Default::default() }
}

/// A parsed verification request, with its identifier pseudonymized.
struct EligibilityCheck {
    subject: PersonRef,
    institution: InstitutionCode,
    purpose: Purpose,
    generation: u32,
}

impl EligibilityCheck {
    fn read(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        input: &v1::VerifyRequest,
    ) -> Result<Self, ApiError> {
        let purpose = match input.purpose {
            0 => Purpose::Availability,
            value => person::purpose("purpose", value)?,
        };
        Ok(Self {
            subject: gateway.person_ref("person", input.person.as_ref())?,
            institution: institution(call, view, &input.institution_code)?,
            purpose,
            generation: input.generation,
        })
    }

    /// Returns the verification result. Data disclosed under a legal basis other than affiliation
    /// is returned only after the read is journalled.
    async fn run(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        input: &v1::VerifyRequest,
        denied: &mut Vec<Command>,
    ) -> Result<v1::VerifyResponse, ApiError> {
        let result = self.evaluate(gateway, view);
        let institution = Some(self.institution);
        let author = input.author.as_ref();
        if result.basis.is_none() {
            let registered = self.subject.find("person", view).ok();
            if result.permitted {
                // The person's own institution needs no legal basis, but the read is still
                // journalled.
                gateway.record_disclosure_async(
                    &call.with_author(author)?,
                    registered,
                    institution,
                    self.purpose,
                );
            } else if let Some(person) = registered {
                let purpose = self.purpose;
                denied.push(Command {
                    request: RequestId::Natural,
                    not_after: call.not_after,
                    author: call.caller.resolve_author(author)?,
                    caller: gateway.caller_context(call)?,
                    policy: None,
                    operation: Operation::Disclose(Disclose { person, institution, purpose }),
                });
            }
            return Ok(result);
        }
        let reader = Reader { author, institution_code: self.institution.as_str() };
        let audited_view =
            gateway.view_after_audited_read(call, &self.subject, reader, self.purpose).await?;
        Ok(self.evaluate(gateway, &audited_view))
    }

    fn evaluate(&self, gateway: &GatewayState, view: &View) -> v1::VerifyResponse {
        let staleness = gateway.replica.staleness().unwrap_or_default();
        let response = v1::VerifyResponse {
            revision: view.revision().0,
            staleness_milliseconds: u64::try_from(staleness.as_millis()).unwrap_or(u64::MAX),
            ..Default::default()
        };
        match self.subject.find("person", view) {
            Ok(id) => self.evaluate_person(view, id, gateway.now(view), response),
            // An unregistered person is a valid result, not a caller error.
            Err(_) => denied_response(response, &Rejection::UnknownPerson),
        }
    }

    fn evaluate_person(
        &self,
        view: &View,
        id: PersonId,
        now: Moment,
        response: v1::VerifyResponse,
    ) -> v1::VerifyResponse {
        let action = match self.purpose {
            Purpose::Availability => Action::Disclose,
            Purpose::Booking | Purpose::Teleconsultation => Action::Book,
            Purpose::ReferralDocuments | Purpose::Prescription | Purpose::Records => {
                Action::Disclose
            }
        };
        let (id, person) = match view.person(id) {
            Ok(registered) => registered,
            Err(rejection) => return denied_response(response, &rejection),
        };
        let own_affiliation = person
            .affiliations()
            .find(|own_affiliation| own_affiliation.institution == self.institution);
        let coverage = own_affiliation.map_or(0, |own_affiliation| own_affiliation.coverage as i32);
        let response = v1::VerifyResponse { coverage, ..response };
        // A denied caller gets the reason and no further data.
        let permitted = |action| view.legal_basis(id, self.institution, action, self.purpose, now);
        let is_statement = |basis: &Option<Basis>| {
            let consent = basis
                .filter(|basis| basis.kind == BasisKind::Consent)
                .and_then(|basis| view.consent(ConsentId(basis.reference)));
            consent.is_some_and(|it| it.is_lone_staff_statement())
        };
        // A consent backed only by one staff member's statement allows just one booking. If the
        // action is denied, still permit the patient to be received under such a consent, for the
        // booking that they already have.
        let received =
            |rejection| permitted(Action::Receive).ok().filter(is_statement).ok_or(rejection);
        match permitted(action).or_else(received) {
            Err(rejection) => denied_response(response, &rejection),
            Ok(basis) => {
                // If the consent is backed only by one staff member's statement, hide the person's
                // affiliations and credential status.
                let hidden = is_statement(&basis);
                let covering = if hidden {
                    Vec::new()
                } else {
                    view.covering_institutions(id, now).unwrap_or_default()
                };
                let own_cover = covering.iter().find(|(code, _)| *code == self.institution);
                let affiliation = own_cover.and_then(|(_, affiliation)| *affiliation);
                let basis_start_day = basis_start_day(view, affiliation, basis.as_ref());
                let status = if hidden { None } else { person.credential.map(|held| held.status) };
                let generation = u16::try_from(self.generation).unwrap_or_default();
                v1::VerifyResponse {
                    standing: person.status as i32,
                    number: request::person_bytes(Some(id)),
                    credential_good: person.is_credential_valid(generation, Day::from_moment(now)),
                    permitted: true,
                    basis: basis.as_ref().map(request::basis_message),
                    since_date: basis_start_day.map_or_else(String::new, time::day_text),
                    credential: status.map_or(0, |status| status as i32),
                    institution_codes: covering.iter().map(|(code, _)| code.to_string()).collect(),
                    ..response
                }
            }
        }
    }
}

/// Returns the institution that the request is for; by default the caller's own.
fn institution(call: &CallContext, view: &View, code: &str) -> Result<InstitutionCode, ApiError> {
    if code.is_empty()
        && call.caller.authenticated_author().is_some()
        && let Some(own) = call.caller.acting_institution(view, None)?
    {
        return Ok(own);
    }
    let requested = person::institution("institution_code", code)?;
    call.caller.acting_institution(view, Some(requested)).map(|_| requested)
}

/// Returns the day on which the legal basis for access began. That is the start of the consent or
/// judicial order in `basis`, or the start of the person's affiliation if `basis` is `None`. Other
/// bases, and orders without a start date, return `None`.
fn basis_start_day(view: &View, own: Option<&Affiliation>, basis: Option<&Basis>) -> Option<Day> {
    let Some(basis) = basis else { return own.map(|own| own.from) };
    let began = match basis.kind {
        BasisKind::Consent => {
            view.consent(ConsentId(basis.reference)).map(|it| it.effective_from())
        }
        BasisKind::JudicialOrder => {
            let order = view.order(OrderId(basis.reference));
            order.map(|order| order.scope.from).filter(|from| *from > Moment::ZERO)
        }
        BasisKind::Emergency | BasisKind::ConsentRequest | BasisKind::Kept => None,
    };
    began.map(Day::from_moment)
}

fn denied_response(response: v1::VerifyResponse, rejection: &Rejection) -> v1::VerifyResponse {
    let error_reason: ErrorReason = reason::from_rejection(rejection);
    v1::VerifyResponse {
        reason: error_reason.into(),
        metadata: reason::metadata(rejection),
        ..response
    }
}
