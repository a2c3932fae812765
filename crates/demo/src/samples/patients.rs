//! Gives sample names to patients and staff.

use super::request_id;
use crate::history::Person;
use crate::people::{CITIZEN_CURP, OPERATOR, child_curp, register_with_consent};
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person as Identifier;
use api::v1::staff_service_client::StaffServiceClient;
use api::v1::{self, Sex};
use bytes::Bytes;
use calendar::{LocalDate, Zone};
use client::{ClientError, Session, call};
use identity::Curp;
use synthetic::{Establishment, SeededRng, sample_person};

/// The display names of the demo's staff tokens.
const STAFF_DISPLAY_NAMES: [(&str, &str); 4] = [
    ("staff/desk:1", "Dra. Elena Muestra"),
    ("staff/facility:2", "Enf. Tomás Ejemplo"),
    ("staff/operator:4", "Ing. Lucía Prueba"),
    ("staff/auditor:5", "Lic. Andrés Muestra"),
];

pub(super) fn today() -> LocalDate {
    Zone::MEXICO_CITY.to_local(output::tables::now()).date
}

/// Returns a phone number that cannot exist, because no subscriber number begins with a zero.
pub(super) fn sample_phone(number: u32) -> String {
    format!("550{number:07}")
}

/// Sets the display names of the staff who sign in with the demo's tokens, the citizen and the
/// citizen's child.
pub(crate) async fn set_login_names(
    session: &Session,
    home_facility: &str,
) -> Result<(), ClientError> {
    for (login, text) in STAFF_DISPLAY_NAMES {
        put_display_name(session, login.to_owned(), text, String::new()).await?;
    }
    let family = [
        (CITIZEN_CURP.to_owned(), "José Ejemplo López", Sex::Male),
        (child_curp(today()), "Ximena Ejemplo Ríos", Sex::Female),
    ];
    for (curp, name, sex) in family {
        let born = Curp::parse(&curp).map(|curp| curp.birth_date().to_string());
        let details = v1::PersonDetails {
            full_name: name.to_owned(),
            birth_date: born.unwrap_or_default(),
            sex: sex.into(),
            phone: sample_phone(1),
            home_facility: home_facility.to_owned(),
            ..Default::default()
        };
        put_details(session, Identifier::Curp(curp), details).await?;
    }
    Ok(())
}

/// Affiliates the citizen and their child to the institution of their usual clinic, so that booking
/// there needs no consent.
pub(super) async fn affiliate_family(
    session: &Session,
    hospital: &Establishment,
) -> Result<(), ClientError> {
    let family = [CITIZEN_CURP.to_owned(), child_curp(today())].map(Identifier::Curp);
    affiliate(session, hospital, family.into()).await
}

/// Affiliates people with a hospital's institution.
pub(super) async fn affiliate(
    session: &Session,
    hospital: &Establishment,
    people: Vec<Identifier>,
) -> Result<(), ClientError> {
    let institution_code = hospital.record.profile.institution.to_string();
    let request = v1::GetFeedsRequest::default();
    let feeds = session.read(call!(PeopleServiceClient::get_feeds, request)).await?.feeds;
    let last = feeds.iter().find(|feed| feed.institution_code == institution_code);
    let lines = people.into_iter().map(|person| v1::AffiliationLine {
        person: reference(person),
        coverage: v1::Coverage::Active.into(),
        from_date: "2020-01-01".to_owned(),
        ..Default::default()
    });
    let request = v1::FeedAffiliationsRequest {
        sequence: last.map_or(0, |feed| feed.sequence) + 1,
        institution_code,
        lines: lines.collect(),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(PeopleServiceClient::feed_affiliations, request)).await.map(drop)
}

/// Returns the demo's signed-in citizen.
pub(super) fn citizen() -> Option<v1::PersonReference> {
    reference(Identifier::Curp(CITIZEN_CURP.to_owned()))
}

pub(super) fn reference(person: Identifier) -> Option<v1::PersonReference> {
    Some(v1::PersonReference { person: Some(person), ..Default::default() })
}

/// Sets the display name of a login or practitioner.
pub(super) async fn put_display_name(
    session: &Session,
    name: String,
    text: &str,
    room: String,
) -> Result<(), ClientError> {
    let request = v1::PutDisplayNameRequest {
        name,
        display_name: Some(v1::DisplayName { text: text.to_owned(), room, practitioner: None }),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(StaffServiceClient::put_display_name, request)).await.map(drop)
}

/// Registers an adult patient with consent and sample details.
pub(super) async fn new_patient(session: &Session) -> Result<Bytes, ClientError> {
    let person = register_with_consent(session).await?;
    put_sample_details(session, person).await?;
    Ok(Bytes::copy_from_slice(&person))
}

/// Gives a patient the details of a sample adult. One in six has no phone, and so appears on the
/// clinic's call list.
pub(crate) async fn put_sample_details(
    session: &Session,
    person: Person,
) -> Result<(), ClientError> {
    let mut rng = SeededRng::new(u128::from_be_bytes(person) as u64, 0);
    let sample = sample_person(&mut rng);
    let age_days = rng.between(20 * 365, 85 * 365) as i32;
    let born = identity::Day(identity::Day::from(today().day_number()).0 - age_days);
    let phone = (rng.below(6) > 0).then(|| sample_phone(rng.between(100, 9_999_999)));
    let details = v1::PersonDetails {
        full_name: sample.name,
        birth_date: born.to_string(),
        sex: if sample.is_female { Sex::Female } else { Sex::Male }.into(),
        phone: phone.unwrap_or_default(),
        ..Default::default()
    };
    put_details(session, Identifier::Number(Bytes::copy_from_slice(&person)), details).await
}

async fn put_details(
    session: &Session,
    person: Identifier,
    details: v1::PersonDetails,
) -> Result<(), ClientError> {
    let request = v1::PutPersonDetailsRequest {
        person: reference(person),
        details: Some(details),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(DetailsServiceClient::put_person_details, request)).await.map(drop)
}
