//! The demo's patients. Each patient is registered and consents to care at any institution. Under
//! the default policy, that consent is the legal basis for their bookings.

use super::connections::Connections;
use super::desk::with_retry;
use super::history::Person;
use api::v1;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::policy_service_client::PolicyServiceClient;
use bytes::Bytes;
use calendar::{LocalDate, Zone};
use client::{ClientError, Session, call, reason_of};
use identity::Curp;
use input::policy;
use prost_types::Timestamp;
use uuid::Uuid;

/// The operator who is recorded as the author of affiliation feeds and policy changes.
pub const OPERATOR: v1::Author = v1::Author { principal: 1, role: v1::Role::Operator as i32 };

/// The author of the demo's bookings. A booking can be cancelled only by the author who made it.
pub const DESK_AUTHOR: v1::Author = v1::Author { principal: 1, role: v1::Role::Desk as i32 };

/// Expiry of the consents: 1 January 2100.
const CONSENT_EXPIRY: Timestamp = Timestamp { seconds: 4_102_444_800, nanos: 0 };

/// Installs the default policy, which turns on legal-basis checks. Keeps the policy of an earlier
/// demo, if there is one.
///
/// # Errors
/// Fails if the cluster rejects the request or is unreachable.
pub async fn install_default_policy(connections: &Connections) -> Result<(), tonic::Status> {
    put_policy(connections, policy::default_policy()).await
}

/// Returns the default policy with all its rules in force immediately. Unlike the default, this
/// policy never requires a request to name a person, because the demo's searches are anonymous.
#[must_use]
pub fn immediate_policy() -> v1::Policy {
    let mut policy = policy::default_policy();
    policy.rules.iter_mut().for_each(|rule| rule.from_time = None);
    policy.person_required_time = None;
    policy
}

/// Installs the [`immediate_policy`].
///
/// # Errors
/// Fails if the cluster rejects the request or is unreachable.
pub async fn install_immediate_policy(connections: &Connections) -> Result<(), tonic::Status> {
    put_policy(connections, immediate_policy()).await
}

async fn put_policy(connections: &Connections, policy: v1::Policy) -> Result<(), tonic::Status> {
    let request = v1::PutPolicyRequest {
        policy: Some(policy),
        author: Some(OPERATOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    };
    match PolicyServiceClient::new(connections.channel(0)).put_policy(request).await {
        Err(status) if reason_of(&status) != Some(v1::ErrorReason::PolicyMoved) => Err(status),
        _ => Ok(()),
    }
}

/// Registers a new patient and records their consent to be booked at any institution.
///
/// # Errors
/// Fails if the cluster rejects a request or does not respond to any retry.
pub async fn register_with_consent(session: &Session) -> Result<Person, ClientError> {
    let newcomer = v1::TemporaryIdentifier {
        // Register the patient as a foreigner, so that no CURP (Mexican personal ID code) has to be
        // made up.
        kind: v1::Standing::Foreigner.into(),
        clues: "OCIMB900001".to_owned(),
        label: Uuid::now_v7().simple().to_string(),
    };
    let person = v1::person_reference::Person::Temporary(newcomer);
    let number = register(session, person).await?;
    let grant = consent_request(Bytes::copy_from_slice(&number));
    let granted = with_retry(|| session.send(call!(ConsentServiceClient::grant_consent, grant)));
    granted.await?;
    Ok(number)
}

/// Registers a person unless they are known, and returns their ID.
pub(crate) async fn register(
    session: &Session,
    person: v1::person_reference::Person,
) -> Result<Person, ClientError> {
    let register = v1::RegisterPersonRequest {
        person: Some(v1::PersonReference { person: Some(person), ..Default::default() }),
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    };
    let registered =
        with_retry(|| session.send(call!(PeopleServiceClient::register_person, register)));
    let number = registered.await?.number;
    Person::try_from(&number[..]).map_err(|_| ClientError::IncompleteResponse { what: "number" })
}

/// The fictitious CURP of the demo's signed-in citizen.
pub(crate) const CITIZEN_CURP: &str = "XEXA880314HDFBBB02";

/// Returns a sample CURP for the citizen's child, who is 6 to 15 years old on `today`. The CURP
/// changes only once a decade, so a demo restarted on existing data finds the same child.
pub(crate) fn child_curp(today: LocalDate) -> String {
    let year: u32 = today.to_string()[..4].parse().expect("a date starts with its year");
    let born = (year - 6) / 10 * 10 % 100;
    let mut candidates = (0..10).map(|check| format!("XEXA{born:02}0101MDFBBBA{check}"));
    candidates.find(|curp| Curp::parse(curp).is_ok()).expect("one check digit is valid")
}

/// Registers the citizen who signs in with the demo's citizen token, issues their health card
/// (credential), and registers a child with that citizen as parent. No consent is recorded.
///
/// # Errors
/// Fails if the cluster rejects a request or does not respond to any retry.
pub async fn register_citizen(session: &Session) -> Result<Person, ClientError> {
    let curp = |curp: &str| v1::person_reference::Person::Curp(curp.to_owned());
    let by_curp =
        |text: &str| Some(v1::PersonReference { person: Some(curp(text)), ..Default::default() });
    let child = child_curp(Zone::MEXICO_CITY.to_local(output::tables::now()).date);
    let number = register(session, curp(CITIZEN_CURP)).await?;
    register(session, curp(&child)).await?;
    let parent = v1::AddRepresentativeRequest {
        person: by_curp(&child),
        representative: by_curp(CITIZEN_CURP),
        kind: v1::RepresentationKind::Parent.into(),
        author: Some(OPERATOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    };
    let added = session.send(call!(PeopleServiceClient::add_representative, parent));
    let issue = v1::ChangeCredentialRequest {
        person: by_curp(CITIZEN_CURP),
        change: v1::change_credential_request::Change::Issue.into(),
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    };
    let issued = session.send(call!(PeopleServiceClient::change_credential, issue));
    // Ignore errors, because an earlier demo run in the same data directory has already issued the
    // health card and linked the child. If a call failed for another reason, the user sees in the
    // web UI that the card or the child is missing.
    drop((issued.await, added.await));
    Ok(number)
}

/// Builds a consent, given at a counter, to be booked at any institution.
#[must_use]
pub fn consent_request(person: Bytes) -> v1::GrantConsentRequest {
    use v1::Purpose::{Booking, Prescription, ReferralDocuments, Teleconsultation};
    let purposes = [Booking, Teleconsultation, ReferralDocuments, Prescription];
    v1::GrantConsentRequest {
        person: Some(v1::PersonReference {
            person: Some(v1::person_reference::Person::Number(person)),
            ..Default::default()
        }),
        scope: Some(v1::Scope {
            purposes: purposes.map(Into::into).to_vec(),
            until_time: Some(CONSENT_EXPIRY),
            ..Default::default()
        }),
        given: Some(v1::Utterance { channel: v1::Channel::Counter.into(), witness: Some(1) }),
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sample_child_is_a_minor_in_any_year() {
        for year in 2026..2100 {
            let today = LocalDate::new(year, 12, 31).expect("a date");
            let born = Curp::parse(&child_curp(today)).expect("a valid CURP").birth_date();
            let age = (identity::Day::parse(&today.to_string()).expect("a date").0 - born.0) / 366;
            assert!((6..=15).contains(&age), "{age} years old in {year}");
        }
        assert_eq!(child_curp(LocalDate::new(2026, 1, 1).expect("a date")), "XEXA200101MDFBBBA9");
    }
}
