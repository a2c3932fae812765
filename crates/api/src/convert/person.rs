//! Conversions for people, their consents and consent requests.

use crate::convert::{commitment, request};
use crate::free_text::{Decryptor, reveal};
use crate::input::{FieldError, Problem};
use crate::validate::{check_max_count, parse_enum};
use crate::{names, time, v1};
use ledger::View;
use ledger::limits::SCOPE_INSTITUTIONS_MAX;
use ledger::model::{
    Affiliation, BasisKind, Channel, CommitmentId, Consent, ConsentId, ConsentRequest,
    ConsentRequestId, Coverage, Credential, CredentialStatus, Disposition, InstitutionCode,
    JudicialOrder, Justification, JustificationId, JustificationReason, Moment, OrderId, PersonId,
    PersonStatus, Purpose, Purposes, Representation, Scope,
};
use v1::person_reference::Person as Named;

/// A reference to a person in a request. A CURP or temporary identifier is not turned into a token
/// here, because only the gateway has the key.
#[derive(Clone, Debug, PartialEq)]
pub enum ParsedPersonReference<'a> {
    /// A person ID.
    Number(PersonId),
    /// A CURP, not yet validated.
    Curp(&'a str),
    /// A temporary identifier assigned by a facility.
    Temporary(&'a v1::TemporaryIdentifier),
}

/// Parses a required person reference.
///
/// # Errors
/// Fails if the reference is missing, the ID is invalid, or biometric data is present.
pub fn parse_reference<'a>(
    field: &str,
    input: Option<&'a v1::PersonReference>,
) -> Result<ParsedPersonReference<'a>, FieldError> {
    let missing = || FieldError::new(field, Problem::Missing);
    let input = input.ok_or_else(missing)?;
    let biometrics = [
        ("fingerprint", &input.fingerprint),
        ("face", &input.face),
        ("iris", &input.iris),
        ("voice", &input.voice),
    ];
    if let Some((name, _)) = biometrics.into_iter().find(|(_, bytes)| !bytes.is_empty()) {
        return Err(FieldError::new(name, Problem::BiometricUnsupported).within(field));
    }
    match input.person.as_ref().ok_or_else(missing)? {
        Named::Number(bytes) => {
            let number =
                request::parse_person_id("number", bytes).map_err(|error| error.within(field))?;
            number.map(ParsedPersonReference::Number).ok_or_else(missing)
        }
        Named::Curp(text) => Ok(ParsedPersonReference::Curp(text)),
        Named::Temporary(temporary) => Ok(ParsedPersonReference::Temporary(temporary)),
    }
}

macro_rules! enum_readers {
    ($($(#[$doc:meta])* $read:ident($type:ty);)*) => {$(
        $(#[$doc])*
        ///
        /// # Errors
        /// Fails if the enum value is undefined.
        pub fn $read(field: &str, actual: i32) -> Result<$type, FieldError> {
            parse_enum(field, actual, <$type>::from_number)
        }
    )*};
}

enum_readers! {
    /// Parses a person's registration status.
    registration_status(PersonStatus);
    /// Parses a person's coverage status at an institution.
    coverage(Coverage);
    /// Parses a purpose of use.
    purpose(Purpose);
    /// Parses the channel through which a person gave a consent statement.
    channel(Channel);
    /// Parses the reason why consent could not be requested in an emergency.
    justification_reason(JustificationReason);
    /// Parses a kind of legal basis.
    basis_kind(BasisKind);
}

/// Parses whether to keep or release the bookings that depend on a withdrawn consent. Returns
/// `None` if unset.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn parse_disposition(field: &str, actual: i32) -> Result<Option<Disposition>, FieldError> {
    if actual == 0 {
        return Ok(None);
    }
    parse_enum(field, actual, Disposition::from_number).map(Some)
}

/// Parses a consent statement into its channel and witness.
///
/// # Errors
/// Fails if the statement is missing or the channel is invalid.
pub fn consent_statement(
    input: Option<&v1::Utterance>,
) -> Result<(Channel, Option<u64>), FieldError> {
    let input = input.ok_or_else(|| FieldError::new("given", Problem::Missing))?;
    let channel = channel("channel", input.channel).map_err(|error| error.within("given"))?;
    Ok((channel, input.witness))
}

/// Parses the scope of a consent or judicial order. If the scope has no start time, it applies from
/// when the consent or order is granted.
///
/// # Errors
/// Fails if a purpose, institution or time is invalid.
pub fn parse_required_scope(input: Option<&v1::Scope>) -> Result<Scope, FieldError> {
    let input = input.ok_or_else(|| FieldError::new("scope", Problem::Missing))?;
    read_scope(input).map_err(|error| error.within("scope"))
}

fn read_scope(input: &v1::Scope) -> Result<Scope, FieldError> {
    let codes = &input.institution_codes;
    check_max_count("institution_codes", codes.len(), SCOPE_INSTITUTIONS_MAX)?;
    let institutions = codes.iter().map(|code| institution("institution_codes", code));
    let from = input.from_time.as_ref();
    let until =
        input.until_time.as_ref().ok_or_else(|| FieldError::new("until_time", Problem::Missing))?;
    Ok(Scope {
        purposes: purposes("purposes", &input.purposes)?,
        institutions: institutions.collect::<Result<_, _>>()?,
        from: from.map_or(Ok(Moment::ZERO), |from| time::moment("from_time", from))?,
        until: time::moment("until_time", until)?,
    })
}

/// Parses a set of purposes.
///
/// # Errors
/// Fails if any purpose is invalid.
pub fn purposes(field: &str, input: &[i32]) -> Result<Purposes, FieldError> {
    input.iter().try_fold(Purposes::default(), |set, number| {
        purpose(field, *number).map(|purpose| Purposes(set.0 | purpose as u8))
    })
}

/// Parses a three-letter institution code.
///
/// # Errors
/// Fails if the code is malformed.
pub fn institution(field: &str, code: &str) -> Result<InstitutionCode, FieldError> {
    InstitutionCode::parse(code).ok_or_else(|| FieldError::new(field, Problem::InvalidInstitution))
}

/// Converts an affiliation to a message.
#[must_use]
pub fn affiliation_message(affiliation: &Affiliation) -> v1::Affiliation {
    v1::Affiliation {
        institution_code: affiliation.institution.to_string(),
        coverage: affiliation.coverage as i32,
        from_date: time::day_text(affiliation.from),
        until_date: time::day_text(affiliation.until),
    }
}

/// Converts a credential to a message.
#[must_use]
pub fn credential_message(credential: &Credential) -> v1::Credential {
    v1::Credential {
        generation: credential.generation.into(),
        until_date: time::day_text(credential.until),
        status: credential.status as i32,
    }
}

/// Converts a credential's status to its protobuf enum.
#[must_use]
pub const fn credential_status(status: CredentialStatus) -> v1::CredentialStatus {
    match status {
        CredentialStatus::Active => v1::CredentialStatus::Active,
        CredentialStatus::Suspended => v1::CredentialStatus::Suspended,
        CredentialStatus::Revoked => v1::CredentialStatus::Revoked,
    }
}

/// Converts a purpose to its protobuf enum.
#[must_use]
pub const fn purpose_message(purpose: Purpose) -> v1::Purpose {
    match purpose {
        Purpose::Availability => v1::Purpose::Availability,
        Purpose::Booking => v1::Purpose::Booking,
        Purpose::Teleconsultation => v1::Purpose::Teleconsultation,
        Purpose::ReferralDocuments => v1::Purpose::ReferralDocuments,
        Purpose::Prescription => v1::Purpose::Prescription,
        Purpose::Records => v1::Purpose::Records,
    }
}

/// Converts a set of purposes to protobuf enum values.
#[must_use]
pub fn purposes_message(purposes: Purposes) -> Vec<i32> {
    let included = Purpose::ALL.into_iter().filter(|purpose| purposes.has(*purpose));
    included.map(|purpose| purpose as i32).collect()
}

/// Converts a scope to a message.
#[must_use]
pub fn scope_message(scope: &Scope) -> v1::Scope {
    v1::Scope {
        purposes: purposes_message(scope.purposes),
        institution_codes: scope.institutions.iter().map(ToString::to_string).collect(),
        from_time: time::timestamp(scope.from),
        until_time: time::timestamp(scope.until),
    }
}

/// Converts a person's registry record to a message.
///
/// # Errors
/// Returns the ledger's rejection if the ID is unknown.
pub fn message(view: &View, id: PersonId, now: Moment) -> Result<v1::Person, ledger::Rejection> {
    let (id, person) = view.person(id)?;
    let covering = view.covering_institutions(id, now)?;
    Ok(v1::Person {
        number: request::person_bytes(Some(id)),
        standing: person.status as i32,
        deceased: person.has_died(),
        affiliations: person.affiliations().map(affiliation_message).collect(),
        institution_codes: covering.iter().map(|(code, _)| code.to_string()).collect(),
        credential: person.credential.as_ref().map(credential_message),
        links: u32::try_from(person.links().count()).unwrap_or(u32::MAX),
        representatives: view.representatives(id, now).iter().map(representation).collect(),
        merged_from: person
            .merged_from()
            .iter()
            .map(|id| request::person_bytes(Some(*id)))
            .collect(),
    })
}

/// Converts a representation to a message.
#[must_use]
pub fn representation(entry: &Representation) -> v1::Representation {
    v1::Representation {
        person: request::person_bytes(Some(entry.person)),
        representative: request::person_bytes(Some(entry.representative)),
        kind: entry.kind as i32,
        until_date: time::day_text(entry.until),
        unconfirmed: !entry.is_confirmed(),
        recorded_by: entry.witnesses.map(|it| request::author_message(it.recorded_by)),
        confirmed_by: entry.witnesses.and_then(|it| it.confirmed_by).map(request::author_message),
    }
}

/// Converts a consent to a message.
#[must_use]
pub fn consent_message(view: &View, id: ConsentId, consent: &Consent) -> v1::Consent {
    let statement = v1::Utterance { channel: consent.channel as i32, witness: consent.witness };
    let attestation = consent.attestation;
    let dispute = consent.dispute;
    let facility = attestation.and_then(|attestation| attestation.facility);
    let countersigner = attestation.and_then(|attestation| attestation.countersigned_by);
    v1::Consent {
        id: id.0,
        person: request::person_bytes(Some(consent.person)),
        scope: Some(scope_message(&consent.scope)),
        given: Some(statement),
        grant_time: time::timestamp(consent.granted),
        revoke_time: time::timestamp(consent.revoked),
        commitments: dependent_commitments(view, BasisKind::Consent, id.0),
        evidence: attestation.map_or(0, |attestation| attestation.evidence as i32),
        recorded_by: attestation
            .map(|attestation| request::author_message(attestation.recorded_by)),
        recorded_at: facility.map_or_else(String::new, |id| names::facility_name(view, id)),
        countersigned_by: countersigner.map(request::author_message),
        used: consent.is_used_up(),
        dispute_time: dispute.and_then(|dispute| time::timestamp(dispute.opened)),
        dispute_close_time: dispute.and_then(|dispute| time::timestamp(dispute.closed?)),
    }
}

/// Converts a consent request to a message.
#[must_use]
pub fn consent_request_message(
    view: &View,
    id: ConsentRequestId,
    consent_request: &ConsentRequest,
) -> v1::ConsentRequest {
    let held = view
        .commitments_with_basis(BasisKind::ConsentRequest, id.0)
        .next()
        .and_then(|id| view.service_of(view.commitment(id)?.place));
    let facility = held.map(|(_, service)| service.facility);
    v1::ConsentRequest {
        id: id.0,
        person: request::person_bytes(Some(consent_request.person)),
        purposes: purposes_message(consent_request.purposes),
        institution_codes: consent_request.institutions.iter().map(ToString::to_string).collect(),
        through_time: time::timestamp(consent_request.through),
        deadline_time: time::timestamp(consent_request.deadline),
        holds: dependent_commitments(view, BasisKind::ConsentRequest, id.0),
        time_zone: commitment::time_zone_name(view, facility),
    }
}

fn dependent_commitments(view: &View, kind: BasisKind, reference: u64) -> Vec<String> {
    let name = |id: CommitmentId| Some(names::commitment_name(view.commitment(id)?.status, id));
    view.commitments_with_basis(kind, reference).filter_map(name).collect()
}

/// Converts a judicial order to a message.
#[must_use]
pub fn order_message(
    decryptor: &dyn Decryptor,
    view: &View,
    id: OrderId,
    order: &JudicialOrder,
) -> v1::Order {
    v1::Order {
        id: id.0,
        person: request::person_bytes(Some(order.person)),
        scope: Some(scope_message(&order.scope)),
        issuer: reveal(decryptor, view, None, &order.issuer),
        case_number: reveal(decryptor, view, None, &order.case),
        entered_by: Some(request::author_message(order.entered_by)),
        countersigned_by: order.countersigned_by.map(request::author_message),
        end_time: time::timestamp(order.ended),
    }
}

/// Converts a pending justification to a message. A justification is owed by staff who declared an
/// emergency to give a patient care at another institution.
#[must_use]
pub fn justification_message(
    id: JustificationId,
    justification: &Justification,
) -> v1::Justification {
    v1::Justification {
        id: id.0,
        person: request::person_bytes(Some(justification.person)),
        commitment_id: justification.commitment.0,
        author: Some(request::author_message(justification.author)),
        due_time: time::timestamp(justification.due),
        overdue: justification.overdue,
    }
}
