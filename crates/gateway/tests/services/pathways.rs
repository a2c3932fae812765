//! The policy's emergency pathways, and referrals that follow one.

use crate::people::consent::{from_now, policy};
use crate::referrals::{Client, advance, create, field, get, set_up};
use crate::world::{World, book, hospital, request_id, ward};
use api::v1;
use input::policy::example_pathways;
use tonic::Status;

pub(crate) async fn put_table(world: &World, pathways: Vec<v1::PathwayRule>) -> Result<(), Status> {
    let request = v1::PutPolicyRequest {
        policy: Some(v1::Policy { pathways, ..policy() }),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    world.policies().await.put_policy(request).await.map(drop)
}

/// Sets up a referring hospital and a receiving one, each with three free emergency beds.
async fn set_up_emergency_rooms() -> (World, Client) {
    let world = World::new(1).await;
    for clues in ["OCIMB000010", "OCIMB000022"] {
        world.import(vec![with(clues, &[])]).await;
        world.report(clues, 1, 3).await;
    }
    let client = Client::new(world.channel(0).await);
    (world, client)
}

/// Returns a hospital with an emergency ward and these capabilities.
pub(crate) fn with(clues: &str, codes: &[&str]) -> v1::FacilityRecord {
    let declare =
        |code: &&str| v1::FacilityCapability { code: (*code).into(), ..Default::default() };
    let bed = v1::BedType { area: v1::BedArea::Emergency.into(), ..Default::default() };
    let mut record = hospital(clues, 4);
    record.services[0].kind =
        Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) });
    v1::FacilityRecord { capabilities: codes.iter().map(declare).collect(), ..record }
}

pub(crate) fn heart_attack() -> v1::CreateReferralRequest {
    let pathway = v1::Pathway::HeartAttack.into();
    v1::CreateReferralRequest {
        need: create().need.map(|need| v1::Need { pathway, ..need }),
        person: Default::default(),
        triage: v1::Triage::Red.into(),
        ..create()
    }
}

#[tokio::test]
async fn referral_needs_the_table_and_records_its_fallback() {
    let (world, mut client) = set_up_emergency_rooms().await;
    assert_eq!(field(client.create_referral(heart_attack()).await), "need.pathway");

    put_table(&world, example_pathways()).await.expect("put the policy");
    let created = client.create_referral(heart_attack()).await.expect("refer").into_inner();
    let referral = get(&mut client, &created.name).await;
    let fallback = Some(v1::Treatment {
        tier: v1::TreatmentTier::Fallback.into(),
        capabilities: vec!["thrombolysis".into()],
        limit_seconds: 7_200,
        door_seconds: 0,
    });
    assert_eq!(created.treatment, fallback);
    assert_eq!(referral.treatment, fallback);
    assert_eq!(created.plan, referral.plan);
    assert_eq!(referral.plan.expect("the plan").first_treatment, fallback);
    assert_eq!(referral.need.expect("the need").pathway(), v1::Pathway::HeartAttack);
    assert_eq!(referral.stabilising_ward, ward("OCIMB000010"));
}

#[tokio::test]
async fn redirect_to_a_worse_treatment_than_expected_keeps_the_bed() {
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    let created = client.create_referral(heart_attack()).await.expect("refer").into_inner();
    let redirect = |expected_tier: i32| v1::RedirectReferralRequest {
        name: created.name.clone(),
        ward: ward("OCIMB000010"),
        expected_tier,
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    for tier in [v1::TreatmentTier::Primary as i32, 9] {
        assert_eq!(field(client.redirect_referral(redirect(tier)).await), "expected_tier");
        assert_eq!(get(&mut client, &created.name).await.commitment, created.commitment);
    }
    let moved = client.redirect_referral(redirect(v1::TreatmentTier::Fallback.into())).await;
    assert_ne!(moved.expect("redirect").into_inner().commitment, created.commitment);
}

#[tokio::test]
async fn onset_is_checked_stored_and_selects_the_limit() {
    use v1::Pathway::{HeartAttack, Stroke, Unspecified};
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    for (pathway, hours_ago, limit_minutes) in [
        (HeartAttack, 1, Some(120)),
        (Stroke, 3, Some(270)),
        (Stroke, -1, None),
        (Stroke, 8 * 24, None),
        (Unspecified, 1, None),
    ] {
        let mut onset = from_now(0);
        onset.seconds -= hours_ago * 3_600;
        let mut request = heart_attack();
        let need = request.need.as_mut().expect("the need");
        need.set_pathway(pathway);
        need.onset_time = Some(onset);

        let result = client.create_referral(request).await;
        let Some(minutes) = limit_minutes else {
            assert_eq!(field(result), "need.onset_time");
            continue;
        };
        let referral = get(&mut client, &result.expect("refer").into_inner().name).await;
        assert_eq!(referral.need.expect("the need").onset_time, Some(onset));
        assert_eq!(referral.treatment.expect("a treatment").limit_seconds, minutes * 60);
    }
}

#[tokio::test]
async fn corrected_onset_keeps_the_bed_and_selects_the_limit() {
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    let mut stroke = heart_attack();
    stroke.need.as_mut().expect("the need").set_pathway(v1::Pathway::Stroke);
    let stroke = client.create_referral(stroke).await.expect("refer").into_inner();
    let plain = v1::CreateReferralRequest { person: Default::default(), ..create() };
    let plain = client.create_referral(plain).await.expect("refer").into_inner();
    let correction = |name: &str, onset_time| v1::SetReferralPathwayRequest {
        name: name.to_owned(),
        onset_time,
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };

    let onset = Some(from_now(-3_600));
    for (name, onset) in
        [(&plain.name, onset), (&stroke.name, None), (&stroke.name, Some(from_now(3_600)))]
    {
        assert_eq!(field(client.set_referral_pathway(correction(name, onset)).await), "onset_time");
    }

    let corrected = client
        .set_referral_pathway(correction(&stroke.name, onset))
        .await
        .expect("correct the onset")
        .into_inner();
    assert_eq!(corrected.commitment, stroke.commitment);
    assert_eq!(corrected.treatment.expect("a treatment").limit_seconds, 270 * 60);
    assert_eq!(get(&mut client, &stroke.name).await.need.expect("the need").onset_time, onset);
}

#[tokio::test]
async fn corrected_pathway_alerts_a_bed_that_cannot_treat_it() {
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    let booked = client.create_referral(heart_attack()).await.expect("refer").into_inner();

    let request = v1::SetReferralPathwayRequest {
        name: booked.name.clone(),
        pathway: v1::Pathway::Stroke.into(),
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    let corrected = client.set_referral_pathway(request).await.expect("correct it").into_inner();

    assert_eq!(corrected.commitment, booked.commitment);
    assert_eq!(corrected.alert(), v1::BedAlert::LacksCapability);
    let need = get(&mut client, &booked.name).await.need.expect("the need");
    assert_eq!(need.pathway(), v1::Pathway::Stroke);
}

#[tokio::test]
async fn invalid_rule_is_rejected_with_its_field() {
    let world = World::new(1).await;
    let valid = || example_pathways().remove(0);
    for (rule, name) in [
        (valid(), "pathway"),
        (v1::PathwayRule { pathway: 9, ..valid() }, "pathway"),
        (v1::PathwayRule { capabilities: Vec::new(), ..valid() }, "capabilities"),
        (v1::PathwayRule { within: Some(Default::default()), ..valid() }, "within"),
        (v1::PathwayRule { fallback: vec!["ecmo".into()], ..valid() }, "fallback"),
        (v1::PathwayRule { door_to_treatment: valid().within, ..valid() }, "door_to_treatment"),
    ] {
        let result = put_table(&world, vec![valid(), rule]).await;
        assert_eq!(field(result), format!("policy.pathways[1].{name}"));
    }
}

#[tokio::test]
async fn late_departure_is_answered_with_the_alternatives_treatment() {
    const OTHER: &str = "OCIMB000034";
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    world
        .import(vec![with("OCIMB000022", &["catheterisation"]), with(OTHER, &["thrombolysis"])])
        .await;
    world.report(OTHER, 1, 3).await;
    let created = client.create_referral(heart_attack()).await.expect("refer").into_inner();
    assert_eq!(created.alert(), v1::BedAlert::Unspecified);

    let mut departure = advance(&created.name, v1::ReferralStage::Departed);
    departure.expected_time.as_mut().expect("an arrival time").seconds += 7_200;
    let departed = client.advance_referral(departure).await.expect("depart").into_inner();

    assert_eq!(departed.alert(), v1::BedAlert::PastTimeLimit);
    let alternative = departed.alternative.expect("an alternative");
    assert_eq!(alternative.service, ward(OTHER));
    assert_eq!(alternative.treatment.expect("its treatment").tier(), v1::TreatmentTier::Fallback);
}

#[tokio::test]
async fn transfer_to_a_distant_ward_counts_its_travel_time() {
    const DISTANT: &str = "OCIMB000034";
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    let position = Some(v1::Position { latitude: 19.4, longitude: -99.1 });
    let distant = v1::FacilityRecord { position, ..with(DISTANT, &["catheterisation"]) };
    world.import(vec![with("OCIMB000022", &["catheterisation"]), distant]).await;
    world.report(DISTANT, 1, 3).await;
    let created = client.create_referral(heart_attack()).await.expect("refer").into_inner();

    let request = v1::TransferBookingRequest {
        name: created.commitment,
        candidates: book(&ward(DISTANT)).legs.remove(0).candidates,
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    let mut bookings = world.booking().await;
    let moved = bookings.transfer_booking(request.clone()).await.expect("transfer").into_inner();

    assert_eq!(get(&mut client, &created.name).await.alert(), v1::BedAlert::PastTimeLimit);
    let retried = bookings.transfer_booking(request).await.expect("retry").into_inner();
    assert_eq!(retried.grants, moved.grants);
}

#[tokio::test]
async fn stroke_past_its_window_gets_no_preferred_treatment() {
    use v1::TreatmentTier::{Fallback, Primary};
    let (world, mut client) = set_up_emergency_rooms().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    let hospitals = ["OCIMB000010", "OCIMB000022"].map(|it| with(it, &["ct", "thrombolysis"]));
    world.import(hospitals.into()).await;

    for (hours_ago, preferred_ward, expected) in [
        (3, String::new(), Primary),
        (5, String::new(), Fallback),
        (5, ward("OCIMB000022"), Fallback),
    ] {
        let mut request = v1::CreateReferralRequest { preferred_ward, ..heart_attack() };
        let need = request.need.as_mut().expect("the need");
        need.set_pathway(v1::Pathway::Stroke);
        need.onset_time = Some(from_now(-hours_ago * 3_600));

        let created = client.create_referral(request).await.expect("refer").into_inner();
        assert_eq!(created.treatment.expect("a treatment").tier(), expected, "{hours_ago}");
        assert!(created.plan.is_none_or(|plan| plan.onward_ward.is_empty()));
    }
}

#[tokio::test]
async fn referral_keeps_a_pregnancy() {
    let (_world, mut client) = set_up().await;
    let need = create().need.map(|need| v1::Need { pregnant: true, ..need });
    let request = v1::CreateReferralRequest { need, ..heart_attack() };

    let created = client.create_referral(request).await.expect("refer").into_inner();

    let referral = get(&mut client, &created.name).await;
    assert_eq!(referral.stage(), v1::ReferralStage::Accepted);
    assert!(referral.need.expect("the need").pregnant);
}

#[tokio::test]
async fn contradictory_patient_is_rejected_with_its_field() {
    let (_world, mut client) = set_up().await;
    let valid = || create().need.expect("a need");
    let newborn = v1::AgeClass::Newborn.into();
    let cot = v1::BedNeed { area: v1::BedArea::Newborn.into(), ..Default::default() };
    let cot = Some(v1::need::Kind::Bed(cot));

    for (need, name) in [
        (v1::Need { age_class: newborn, age_years: Some(3), ..valid() }, "age_class"),
        (v1::Need { age_class: 9, ..valid() }, "age_class"),
        (v1::Need { pregnant: true, sex: v1::Sex::Male.into(), ..valid() }, "pregnant"),
        (v1::Need { kind: cot, age_years: Some(30), ..valid() }, "bed.area"),
        (
            v1::Need { preferred_capabilities: vec!["ct".into()], ..valid() },
            "preferred_capabilities",
        ),
    ] {
        let request = v1::CreateReferralRequest { need: Some(need), ..create() };
        assert_eq!(field(client.create_referral(request).await), format!("need.{name}"));
    }
}
