//! Consent evidence: how a request supplies it, countersignatures and disputes.

use super::withdrawal;
use crate::admission::{Call, Who};
use crate::errors::Complaint;
use crate::ownership::relation::{Care, Touched};
use crate::services::sign_in;
use crate::state::Edge;
use i18n::{Message, t};
use ledger::model::{Added, Channel, ConsentId, Evidence, Feature, PersonId, Purpose, Role};
use ledger::operations::{CloseConsentDispute, CountersignConsent, DisputeConsent};
use ledger::{Act, Refusal, View};
use replica::Consistency;
use wire::convert::person;
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, names, v1};

/// Verifies the credential that a request carries, if any. Returns the call with its holder named
/// as present, so that the ledger rejects a request about another person.
pub(crate) async fn with_credential(
    edge: &Edge,
    call: &Call,
    code: &str,
) -> Result<Call, Complaint> {
    if code.is_empty() {
        return Ok(*call);
    }
    if call.who.proven().is_some_and(|author| author.role == Role::Citizen) {
        return Err(unfit(t!("api-staff-only")).into());
    }
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let holder = sign_in::scanned(edge, &view, code).map_err(|error| match error.reason() {
        ErrorReason::SignInNotOffered => unfit(t!("api-server-cannot-verify")),
        _ => unfit(t!("api-credential-misread-no")),
    })?;
    Ok(call.made_by(Who { person: Some(holder), credential_presented: true, ..call.who }))
}

fn unfit(texts: Message) -> FieldError {
    FieldError::new("credential_code", Problem::Unfit(texts.into()))
}

/// Rejects a credential whose holder is not the person who consents.
pub(crate) fn check_holder(call: &Call, view: &View, person: PersonId) -> Result<(), FieldError> {
    let person = view.person(person).map_or(person, |(current, _)| current);
    if call.who.credential_presented && call.who.person != Some(person) {
        return Err(unfit(t!("api-credential-belongs-another")));
    }
    Ok(())
}

/// Parses the channel and witness of a consent statement. A caller who scans a credential is the
/// default witness.
pub(crate) fn utterance(
    call: &Call,
    given: Option<&v1::Utterance>,
) -> Result<(Channel, Option<u64>), FieldError> {
    let (channel, witness) = person::utterance(given)?;
    let scanner = call.who.author.filter(|_| call.who.credential_presented);
    Ok((channel, witness.or(scanner.map(|author| author.principal))))
}

/// Returns the kind of evidence for a consent that this caller records.
pub(crate) fn evidence(call: &Call, view: &View) -> Added<Evidence> {
    let evidence = match call.who.proven() {
        _ if call.who.credential_presented => Some(Evidence::Credential),
        Some(author) if author.role == Role::Citizen => Some(Evidence::Account),
        Some(_) => Some(Evidence::StaffStatement),
        None => None,
    };
    Added(evidence.filter(|_| view.level().supports(Feature::ConsentEvidence)))
}

pub(crate) async fn get(
    edge: &Edge,
    call: &Call,
    request: &v1::GetConsentRequest,
) -> Result<v1::GetConsentResponse, Complaint> {
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let id = ConsentId(request.id);
    let consent = view.consent(id).ok_or(Refusal::UnknownConsent)?;
    if edge.own(call, &view, &Touched::Record(consent.person)).is_err() {
        edge.own(call, &view, &Touched::Care(Care::consent(consent)))?;
    }
    edge.told(call, [consent.person], None, Purpose::Booking);
    let mut message = person::consent_message(&view, id, consent);
    // Other institutions may have made bookings under the same consent.
    message.commitments.retain(|name| {
        let booking = names::commitment("name", name).ok().and_then(|id| view.commitment(id));
        let care = booking.map(|booking| Touched::Care(Care::booking(&view, booking)));
        care.is_some_and(|care| edge.own(call, &view, &care).is_ok())
    });
    Ok(v1::GetConsentResponse { consent: Some(message), revision: view.revision().0 })
}

pub(crate) async fn countersign(
    edge: &Edge,
    call: &Call,
    request: &v1::CountersignConsentRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let act = Act::CountersignConsent(CountersignConsent { consent: ConsentId(request.id) });
    edge.plain(call, request, |_, _| Ok(act.clone())).await
}

pub(crate) async fn dispute(
    edge: &Edge,
    call: &Call,
    request: &v1::DisputeConsentRequest,
) -> Result<v1::WithdrawalResponse, Complaint> {
    let bookings = person::disposal("bookings", request.bookings)?;
    let act = Act::DisputeConsent(DisputeConsent { consent: ConsentId(request.id), bookings });
    Ok(withdrawal(&edge.change(call, request, |_, _| Ok(act.clone())).await?))
}

pub(crate) async fn list_disputes(
    edge: &Edge,
    call: &Call,
    request: &v1::ListConsentDisputesRequest,
) -> Result<v1::ListConsentDisputesResponse, Complaint> {
    let author = call.who.author(request.author.as_ref())?;
    let author = author.filter(|author| matches!(author.role, Role::Auditor | Role::Operator));
    let author = author.ok_or(Refusal::RoleMissing)?;
    let read = |view: &View, from: u64, size: usize| {
        let mut ids = view.disputed_consents(ConsentId(from));
        let page = ids.by_ref().take(size).filter_map(|id| {
            let consent = view.consent(id)?;
            Some((Some(consent.person), person::consent_message(view, id, consent)))
        });
        (page.collect(), ids.next().map(|id| id.0))
    };
    let (size, token) = (request.page_size, &request.page_token);
    let (consents, next_page_token, revision) =
        edge.numbered(call, author, size, token, "consentDisputes", read).await?;
    Ok(v1::ListConsentDisputesResponse { consents, next_page_token, revision })
}

pub(crate) async fn close_dispute(
    edge: &Edge,
    call: &Call,
    request: &v1::CloseConsentDisputeRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let act = Act::CloseConsentDispute(CloseConsentDispute { consent: ConsentId(request.id) });
    edge.plain(call, request, |_, _| Ok(act.clone())).await
}
