//! Routine referrals that wait for the demo hospital's rheumatologist.

use super::clinic::publish_hours;
use super::patients::new_patient;
use super::referrals::sample_findings;
use super::staff::OTHER_HOSPITALS_DESK as DESK;
use super::{facility_name, request_id};
use api::convert::place::position_message;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use client::{ClientError, Session, call};
use synthetic::Establishment;

pub(super) const SERVICE_CODE: &str = "rheumatology";
pub(super) const SPECIALTY: v1::Specialty = v1::Specialty::Rheumatology;

/// The reason, the suspected diagnosis and the note of each referral.
const CASES: [[&str; 3]; 5] = [
    [
        "Dolor y rigidez en ambas manos",
        "Probable artritis reumatoide",
        "Tres meses con rigidez matutina de más de una hora. Factor reumatoide positivo.",
    ],
    ["Gota de difícil control", "Gota tofácea", "Cuatro crisis este año, pese al alopurinol."],
    ["Dolor lumbar nocturno", "Probable espondiloartritis", "Seis meses; mejora al moverse."],
    ["Ojos y boca secos", "Probable síndrome de Sjögren", "Un año de evolución, con artralgias."],
    ["Dedos pálidos con el frío", "Fenómeno de Raynaud", "Episodios diarios, sin úlceras."],
];

/// Refers patients from the `neighbours`, unless those of an earlier demo still wait.
pub(super) async fn fill(
    session: &Session,
    hospital: &Establishment,
    neighbours: &[&Establishment],
) -> Result<(), ClientError> {
    let parent = facility_name(hospital);
    let service = format!("{parent}/services/{SERVICE_CODE}");
    let request = v1::ListOffersRequest { parent, routine: Some(true), ..Default::default() };
    if !session.read(call!(Referrals::list_offers, request)).await?.offers.is_empty() {
        return Ok(());
    }

    publish_hours(session, service, &[(0, [9, 13])], true).await?;
    for (index, case) in CASES.into_iter().enumerate() {
        let Some(origin) = neighbours.get(index).or(neighbours.first()) else { break };
        refer(session, origin, hospital, case).await?;
    }
    Ok(())
}

async fn refer(
    session: &Session,
    origin: &Establishment,
    hospital: &Establishment,
    [reason, diagnosis, text]: [&str; 3],
) -> Result<(), ClientError> {
    let visit = v1::SlotNeed { specialty: SPECIALTY.into(), ..Default::default() };
    let request = v1::CreateReferralRequest {
        origin: facility_name(origin),
        known_at: facility_name(hospital),
        person: new_patient(session).await?,
        need: Some(v1::Need {
            kind: Some(v1::need::Kind::Outpatient(visit)),
            near: Some(position_message(hospital.record.profile.position)),
            ..Default::default()
        }),
        triage: v1::Triage::Green.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    let created = session.send(call!(Referrals::create_referral, request)).await?;

    let name = created.name.clone();
    let summary = Some(v1::CaseSummary { reason: reason.into(), ..Default::default() });
    send!(session, DESK, Details::put_case_summary, PutCaseSummaryRequest { name, summary })?;

    let request = v1::AddReferralNoteRequest {
        name: created.name,
        kind: v1::NoteKind::Transfer.into(),
        content: Some(v1::NoteContent {
            text: text.into(),
            diagnosis: diagnosis.into(),
            substances: "Negados.".into(),
            allergies: "Ninguna conocida".into(),
            findings: Some(sample_findings(created.id)),
            physician: "Dra. Elena Muestra".into(),
            licence: "00000000".into(),
            ..Default::default()
        }),
        facility: facility_name(origin),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(Details::add_referral_note, request)).await.map(drop)
}
