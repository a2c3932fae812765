//! Sample referrals between hospitals, in every stage.

use super::patients::new_patient;
use super::staff::OTHER_HOSPITALS_DESK;
use super::{facility_name, request_id, wait_minutes};
use crate::people::{DESK_AUTHOR, OPERATOR};
use api::convert::place::position_message;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use api::v1::{self, BedArea, ReferralStage as Stage, Triage};
use client::{ClientError, Session, call};
use futures::stream::{FuturesUnordered, StreamExt};
use std::time::Duration;
use synthetic::{Establishment, SHORTAGE_STATES, SeededRng};
use tokio::time::MissedTickBehavior;

/// Pause between new referrals elsewhere in the country.
const REFERRAL_INTERVAL: Duration = Duration::from_secs(4);

/// The minutes between new referrals to and from the demo's hospital.
const LOCAL_INTERVAL_MINUTES: u64 = 4;

/// How long an offer waits for a visitor's answer. A yellow one would expire after ten minutes.
const ANSWER_MINUTES: u64 = 8;

/// How long a patient stays in a bed, or waits for one that does not exist.
const STAY_MINUTES: u64 = 20;

/// A sample reason for a referral, with the bed and the triage level that it needs.
pub(super) type Condition = (&'static str, BedArea, Triage);

const SAMPLE_CONDITIONS: [Condition; 6] = [
    ("Neumonía con insuficiencia respiratoria", BedArea::Intensive, Triage::Yellow),
    ("Fractura de cadera", BedArea::General, Triage::Yellow),
    ("Diabetes descompensada", BedArea::General, Triage::Yellow),
    ("Infarto agudo de miocardio", BedArea::Intensive, Triage::Orange),
    ("Apendicitis aguda", BedArea::General, Triage::Orange),
    ("Insuficiencia renal", BedArea::General, Triage::Green),
];

/// A sample condition for which no bed is ever found, because no synthetic ward has intensive care
/// with isolation.
pub(super) const UNPLACEABLE_CONDITION: Condition =
    ("Sepsis; requiere aislamiento", BedArea::Intensive, Triage::Red);

/// A referral to create.
#[derive(Clone, Copy)]
pub(super) struct Case<'a> {
    pub origin: &'a Establishment,
    /// The hospital around which to search.
    pub near: &'a Establishment,
    pub author: v1::Author,
    pub condition: Condition,
    pub pathway: v1::Pathway,
    /// The stage to which the demo advances the referral at once. The rest takes real time.
    pub stage: Stage,
}

/// Keeps referring patients from the `neighbour` to the demo's `hospital`, from there to a heart
/// `centre`, and between the `others`. It never returns.
pub(super) async fn refer_patients(
    session: &Session,
    [neighbour, hospital, centre]: [&Establishment; 3],
    others: &[Establishment],
    seed: u64,
) {
    let case = |origin, near, condition, stage| Case {
        author: if origin == hospital { DESK_AUTHOR } else { OTHER_HOSPITALS_DESK },
        origin,
        near,
        condition,
        pathway: v1::Pathway::Unspecified,
        stage,
    };
    let incoming = |nth: usize, stage| case(neighbour, hospital, SAMPLE_CONDITIONS[nth], stage);
    let outgoing = |nth: usize, stage| case(hospital, centre, SAMPLE_CONDITIONS[nth], stage);
    let first = [
        incoming(2, Stage::Arrived),
        incoming(4, Stage::Departed),
        incoming(0, Stage::Offered),
        incoming(1, Stage::Offered),
        outgoing(5, Stage::Offered),
        outgoing(2, Stage::Departed),
        outgoing(3, Stage::Departed),
        outgoing(1, Stage::Arrived),
    ];
    let short: Vec<_> = others
        .iter()
        .filter(|other| SHORTAGE_STATES.contains(&other.record.clues.state()))
        .take(3)
        .collect();

    let mut rng = SeededRng::new(seed, 1 << 43);
    let mut running = FuturesUnordered::from_iter(first.map(|case| refer(session, case)));
    let mut shortage_due = output::tables::now();
    let mut local_due = shortage_due.plus_seconds(60 * LOCAL_INTERVAL_MINUTES);
    let mut timer = tokio::time::interval(REFERRAL_INTERVAL);
    timer.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = timer.tick() => {}
            // Errors are expected: a ward may fill, or a visitor may take a case over.
            Some(_) = running.next() => continue,
        }

        let start = |case| running.push(refer(session, case));
        let origin = rng.pick(others);
        start(case(origin, origin, *rng.pick(&SAMPLE_CONDITIONS), Stage::Departed));
        let now = output::tables::now();
        if now >= local_due {
            local_due = now.plus_seconds(60 * LOCAL_INTERVAL_MINUTES);
            start(incoming(rng.below(3) as usize, Stage::Offered));
            start(outgoing(rng.below(3) as usize, Stage::Offered));
        }
        if now >= shortage_due {
            shortage_due = now.plus_seconds(60 * STAY_MINUTES);
            for origin in &short {
                start(case(origin, origin, UNPLACEABLE_CONDITION, Stage::Searching));
            }
        }
    }
}

pub(super) fn sample_findings(referral: u64) -> v1::Findings {
    let mut rng = SeededRng::new(referral, 0);
    v1::Findings {
        systolic: Some(rng.between(112, 150)),
        diastolic: Some(rng.between(66, 92)),
        heart_rate: Some(rng.between(76, 104)),
        respiratory_rate: Some(rng.between(16, 20)),
        oxygen_saturation: Some(rng.between(94, 98)),
        ..Default::default()
    }
}

async fn refer(session: &Session, case: Case<'_>) -> Result<(), ClientError> {
    let name = create(session, case).await?;
    follow(session, name, case).await
}

/// Creates a referral with its patient, summary and note, and returns its name.
pub(super) async fn create(session: &Session, case: Case<'_>) -> Result<String, ClientError> {
    let (reason, area, triage) = case.condition;
    let bed = v1::BedNeed {
        area: area.into(),
        age_group: v1::AgeGroup::Adult.into(),
        isolation: case.condition == UNPLACEABLE_CONDITION,
        ventilator: false,
    };
    let request = v1::CreateReferralRequest {
        origin: facility_name(case.origin),
        known_at: facility_name(case.near),
        person: new_patient(session).await?,
        need: Some(v1::Need {
            kind: Some(v1::need::Kind::Bed(bed)),
            near: Some(position_message(case.near.record.profile.position)),
            pathway: case.pathway.into(),
            ..Default::default()
        }),
        triage: triage.into(),
        author: Some(case.author),
        request_id: request_id(),
        ..Default::default()
    };
    let created = session.send(call!(Referrals::create_referral, request)).await?;
    let request = v1::PutCaseSummaryRequest {
        name: created.name.clone(),
        summary: Some(v1::CaseSummary { reason: reason.to_owned(), ..Default::default() }),
        author: Some(case.author),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(DetailsServiceClient::put_case_summary, request)).await?;
    let request = v1::AddReferralNoteRequest {
        name: created.name.clone(),
        kind: v1::NoteKind::Transfer.into(),
        content: Some(v1::NoteContent {
            text: "Requiere atención especializada con la que no cuenta la unidad.".into(),
            diagnosis: reason.into(),
            substances: "Negados.".into(),
            allergies: if created.id % 3 == 0 { "Penicilina" } else { "Ninguna conocida" }.into(),
            findings: Some(sample_findings(created.id)),
            treatment: "Vía venosa permeable y monitoreo continuo.".into(),
            physician: "Dra. Elena Muestra".into(),
            licence: "00000000".into(),
            ..Default::default()
        }),
        facility: facility_name(case.origin),
        author: Some(case.author),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(DetailsServiceClient::add_referral_note, request)).await?;
    Ok(created.name)
}

/// Takes a sample referral to its end, so that cases do not pile up.
pub(super) async fn follow(
    session: &Session,
    name: String,
    case: Case<'_>,
) -> Result<(), ClientError> {
    match case.stage {
        Stage::Searching => wait_minutes(STAY_MINUTES).await,
        Stage::Offered => wait_minutes(ANSWER_MINUTES).await,
        _ => {}
    }

    let referral = fetch(session, name).await?;
    if referral.stage() == Stage::Searching {
        return close(session, referral.name, case.author).await;
    }

    let open = referral.offers.iter().filter(|offer| offer.answer() == v1::OfferAnswer::Open);
    let wanted = facility_name(case.near);
    if let Some(offer) = open.min_by_key(|offer| !offer.service.starts_with(&wanted)) {
        let request = v1::AnswerOfferRequest {
            name: referral.name.clone(),
            offer: offer.number,
            accepted: true,
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        if session.send(call!(Referrals::answer_offer, request)).await.is_err() {
            return close(session, referral.name, case.author).await;
        }
    }
    if let Some(awaited) = referral.acknowledgement {
        let request = v1::AcknowledgeReferralRequest {
            name: referral.name.clone(),
            ward: awaited.ward,
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        session.send(call!(Referrals::acknowledge_referral, request)).await?;
    }

    let travel_minutes = 10 + referral.id % 15;
    let arrival = output::tables::now().plus_seconds(60 * travel_minutes);
    let request = v1::AdvanceReferralRequest {
        name: referral.name,
        stage: Stage::Departed.into(),
        expected_time: api::time::timestamp(arrival),
        author: Some(case.author),
        request_id: request_id(),
        ..Default::default()
    };
    let departed = session.send(call!(Referrals::advance_referral, request)).await?;
    if case.stage != Stage::Arrived {
        wait_minutes(travel_minutes).await;
    }

    let name = departed.commitment.clone();
    send!(session, OPERATOR, Bookings::record_arrival, RecordArrivalRequest { name })?;
    wait_minutes(STAY_MINUTES).await;

    let name = departed.commitment;
    send!(session, OPERATOR, Bookings::record_discharge, RecordDischargeRequest { name }).map(drop)
}

pub(super) async fn fetch(session: &Session, name: String) -> Result<v1::Referral, ClientError> {
    let want = Some(v1::consistency::Want::Linearizable(true));
    let request = v1::GetReferralRequest { name, consistency: Some(v1::Consistency { want }) };
    let response = session.read(call!(Referrals::get_referral, request)).await?;
    response.referral.ok_or(ClientError::IncompleteResponse { what: "referral" })
}

/// Ends a referral that found no bed.
async fn close(session: &Session, name: String, author: v1::Author) -> Result<(), ClientError> {
    let reason = v1::CloseReason::TakenElsewhere.into();
    send!(session, author, Referrals::close_referral, CloseReferralRequest { name, reason })
        .map(drop)
}
