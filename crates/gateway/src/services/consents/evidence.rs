//! Consent evidence: how a request supplies it, countersignatures and disputes.

use super::withdrawal_response;
use crate::access::{CallerIdentity, CareParties, Resource};
use crate::admission::CallContext;
use crate::citizens::sign_in;
use crate::errors::ApiError;
use crate::messaging::codes::CodeContext;
use crate::state::GatewayState;
use api::convert::{person, request};
use api::v1::ErrorReason;
use api::v1::send_code_request::Use;
use api::{FieldError, MutatingRequest, names, v1};
use auth::SessionOrigin;
use i18n::{Message, t};
use ledger::model::{Channel, ConsentId, Evidence, PersonId, Purpose, RequestId, Role};
use ledger::operations::{CloseConsentDispute, CountersignConsent, DisputeConsent};
use ledger::{Operation, Rejection, View};
use replica::Consistency;

/// The evidence in a request that the patient personally made the consent decision.
pub(super) struct Proof<'a> {
    /// The scanned text of the patient's signed credential (health card); may be empty.
    pub credential_code: &'a str,
    /// The one-time code that was sent to the patient's phone; may be empty.
    pub one_time_code: &'a str,
}

impl Proof<'_> {
    /// Verifies the health card or one-time code, if the request has one, and returns the call with
    /// the patient marked as present. `person` looks up the patient that the request is about.
    pub async fn verify(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        input: &(dyn MutatingRequest + Sync),
        person: &(dyn Fn(&View) -> Result<PersonId, ApiError> + Sync),
    ) -> Result<CallContext, ApiError> {
        let call = &call.with_author(input.author())?;
        if self.one_time_code.is_empty() {
            return verify_credential(gateway, call, self.credential_code).await;
        }
        let invalid = |text: Message| Err(FieldError::inconsistent("one_time_code", text).into());
        if !self.credential_code.is_empty() {
            return invalid(t!("message-code-or-credential"));
        }
        if call.caller.author.is_some_and(|author| author.role == Role::Citizen) {
            return invalid(t!("api-staff-only"));
        }
        let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
        let request = RequestId::Unique(request::parse_uuid("request_id", input.request_id())?);
        let person = match person(&view) {
            Ok(person) => {
                let binding = CodeContext::new(gateway, call, &view, person, Use::Consent)?;
                binding.redeem(gateway, call, self.one_time_code, input.request_id()).await?;
                Some(view.person(person)?.0)
            }
            // The lookup failed only because this is a retry, and the first attempt closed the
            // consent request. Accept the retry, since the ledger will only return its cached
            // response.
            Err(_) if view.cached_outcome(&request).is_some() => call.caller.person,
            Err(error) => return Err(error),
        };
        Ok(call.with_caller(CallerIdentity { person, credential_presented: true, ..call.caller }))
    }

    /// Returns the kind of evidence for a consent that this caller records, once the proof has been
    /// verified.
    pub fn evidence(&self, call: &CallContext, view: &View) -> Option<Evidence> {
        match call.caller.authenticated_author() {
            _ if !self.one_time_code.is_empty() && is_sole_witness_of_phone(call, view) => {
                Some(Evidence::StaffStatement)
            }
            _ if !self.one_time_code.is_empty() => Some(Evidence::OneTimeCode),
            _ if call.caller.credential_presented => Some(Evidence::Credential),
            Some(author) if author.role == Role::Citizen => Some(match call.caller.origin() {
                Some(SessionOrigin::Counter { scanned: true, .. }) => Evidence::Credential,
                Some(SessionOrigin::Counter { scanned: false, .. }) => Evidence::StaffStatement,
                _ => Evidence::Account,
            }),
            Some(_) => Some(Evidence::StaffStatement),
            None => None,
        }
    }
}

/// Whether only the caller has verified the patient's phone, which may then be the caller's own.
fn is_sole_witness_of_phone(call: &CallContext, view: &View) -> bool {
    let witness = call
        .caller
        .person
        .and_then(|person| view.phone_attestation(person, view.moment())?.sole_witness);
    witness
        .zip(call.caller.author)
        .is_some_and(|(witness, caller)| view.may_be_same_person(witness, caller))
}

/// Verifies the patient's signed credential (health card) in `code`, unless `code` is empty.
/// Returns the call with the card's holder set as its person, so that the ledger rejects a request
/// about anyone else.
async fn verify_credential(
    gateway: &GatewayState,
    call: &CallContext,
    code: &str,
) -> Result<CallContext, ApiError> {
    if code.is_empty() {
        return Ok(*call);
    }
    if call.caller.authenticated_author().is_some_and(|author| author.role == Role::Citizen) {
        return Err(credential_error(t!("api-staff-only")).into());
    }
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let holder = sign_in::scanned_card_holder(gateway, &view, code).map_err(|error| match error
        .reason()
    {
        ErrorReason::SignInNotOffered => credential_error(t!("api-credentials-unverifiable")),
        _ => credential_error(t!("api-credential-invalid")),
    })?;
    Ok(call.with_caller(CallerIdentity {
        person: Some(holder),
        credential_presented: true,
        ..call.caller
    }))
}

fn credential_error(texts: Message) -> FieldError {
    FieldError::inconsistent("credential_code", texts)
}

/// Rejects the call if the scanned credential (health card) belongs to someone other than `person`,
/// who is giving consent.
pub(super) fn check_holder(
    call: &CallContext,
    view: &View,
    person: PersonId,
) -> Result<(), FieldError> {
    let person = view.person(person).map_or(person, |(current, _)| current);
    if call.caller.credential_presented && call.caller.person != Some(person) {
        return Err(credential_error(t!("api-credential-of-other-person")));
    }
    Ok(())
}

/// Parses the channel and witness of a consent statement. If the statement names no witness and the
/// caller scanned the patient's health card, the caller is the witness.
pub(super) fn consent_statement(
    call: &CallContext,
    statement: Option<&v1::Utterance>,
) -> Result<(Channel, Option<u64>), FieldError> {
    let (channel, witness) = person::consent_statement(statement)?;
    let scanner = if call.caller.credential_presented { call.caller.author } else { None };
    Ok((channel, witness.or(scanner.map(|author| author.principal))))
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    request: &v1::GetConsentRequest,
) -> Result<v1::GetConsentResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let id = ConsentId(request.id);
    let consent = view.consent(id).ok_or(Rejection::UnknownConsent)?;
    if gateway.check_access(call, &view, &Resource::Record(consent.person)).is_err() {
        gateway.check_access(
            call,
            &view,
            &Resource::CareParties(CareParties::for_consent(&consent)),
        )?;
    }
    gateway.record_disclosure_async(call, [consent.person], None, Purpose::Booking);
    let mut message = person::consent_message(&view, id, &consent);
    // List only the bookings that the caller may see, because other institutions may have made
    // bookings under the same consent.
    message.commitments.retain(|name| {
        let booking = names::commitment("name", name).ok().and_then(|id| view.commitment(id));
        let care =
            booking.map(|booking| Resource::CareParties(CareParties::for_booking(&view, booking)));
        care.is_some_and(|care| gateway.check_access(call, &view, &care).is_ok())
    });
    Ok(v1::GetConsentResponse { consent: Some(message), revision: view.revision().0 })
}

pub(super) async fn countersign(
    gateway: &GatewayState,
    call: &CallContext,
    request: &v1::CountersignConsentRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation =
        Operation::CountersignConsent(CountersignConsent { consent: ConsentId(request.id) });
    gateway.change_without_result(call, request, |_, _| Ok(operation.clone())).await
}

pub(super) async fn dispute(
    gateway: &GatewayState,
    call: &CallContext,
    request: &v1::DisputeConsentRequest,
) -> Result<v1::WithdrawalResponse, ApiError> {
    let bookings = person::parse_disposition("bookings", request.bookings)?;
    let operation =
        Operation::DisputeConsent(DisputeConsent { consent: ConsentId(request.id), bookings });
    Ok(withdrawal_response(&gateway.change(call, request, |_, _| Ok(operation.clone())).await?))
}

pub(super) async fn list_disputes(
    gateway: &GatewayState,
    call: &CallContext,
    request: &v1::ListConsentDisputesRequest,
) -> Result<v1::ListConsentDisputesResponse, ApiError> {
    let author = call
        .caller
        .resolve_author(request.author.as_ref())?
        .filter(|author| matches!(author.role, Role::Auditor | Role::Operator))
        .ok_or(Rejection::RoleMissing)?;
    let read = |view: &View, from: u64, size: usize| {
        let mut ids = view.disputed_consents(ConsentId(from));
        let page = ids.by_ref().take(size).filter_map(|id| {
            let consent = view.consent(id)?;
            Some((Some(consent.person), person::consent_message(view, id, &consent)))
        });
        (page.collect(), ids.next().map(|id| id.0))
    };
    let size = request.page_size;
    let token = &request.page_token;
    let (consents, next_page_token, revision) =
        gateway.numbered_page(call, author, size, token, "consentDisputes", read).await?;
    Ok(v1::ListConsentDisputesResponse { consents, next_page_token, revision })
}

pub(super) async fn close_dispute(
    gateway: &GatewayState,
    call: &CallContext,
    request: &v1::CloseConsentDisputeRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation =
        Operation::CloseConsentDispute(CloseConsentDispute { consent: ConsentId(request.id) });
    gateway.change_without_result(call, request, |_, _| Ok(operation.clone())).await
}
