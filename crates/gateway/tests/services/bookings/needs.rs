//! The rules that turn a request's fields, record and reason into a need.

use crate::pathways::put_table;
use crate::people::consent::from_now;
use crate::referrals::{Client, create, field, get, set_up, triage};
use crate::schedules::{clinic, slots};
use crate::world::{World, book, hospital, leg, reason, request_id, ward};
use api::v1::Pathway::{HeartAttack, Obstetric, Stroke, Trauma, Unspecified};
use api::v1::Triage::{Blue, Green, Orange, Red, Yellow};
use api::v1::{self, BedArea, need::Kind};
use input::policy::example_pathways;

async fn with_pathways() -> (World, Client) {
    let (world, client) = set_up().await;
    put_table(&world, example_pathways()).await.expect("put the policy");
    (world, client)
}

fn bed(area: BedArea) -> v1::Need {
    let bed = v1::BedNeed { area: area.into(), ..Default::default() };
    v1::Need { kind: Some(Kind::Bed(bed)), ..Default::default() }
}

fn bed_of(need: &v1::Need) -> v1::BedNeed {
    let Some(Kind::Bed(bed)) = need.kind else { panic!("{need:?} is not for a bed") };
    bed
}

fn summary(reason: &str) -> v1::CaseSummary {
    v1::CaseSummary { reason: reason.into(), ..Default::default() }
}

fn preview(need: v1::Need, level: v1::Triage, reason: &str) -> v1::AssessNeedRequest {
    v1::AssessNeedRequest {
        need: Some(need),
        triage: level.into(),
        summary: Some(summary(reason)),
        origin: create().origin,
        author: create().author,
        ..Default::default()
    }
}

async fn assess(
    client: &mut Client,
    need: v1::Need,
    level: v1::Triage,
    reason: &str,
) -> v1::AssessNeedResponse {
    client.assess_need(preview(need, level, reason)).await.expect(reason).into_inner()
}

#[tokio::test]
async fn unanswered_pathway_is_assumed_unless_the_patient_is_minor() {
    use BedArea::{Emergency, General, Intensive};
    let (_world, mut client) = with_pathways().await;
    let untriaged = v1::Triage::Unspecified;

    for (area, level, text, suggested, assumed, expected_area) in [
        (General, Red, "IAMCEST", &[HeartAttack][..], HeartAttack, Emergency),
        (Intensive, Orange, "TCE y eclampsia", &[Trauma, Obstetric], Trauma, Intensive),
        (General, Yellow, "EVC", &[Stroke], Stroke, Emergency),
        (General, untriaged, "EVC", &[Stroke], Stroke, Emergency),
        (General, Green, "EVC", &[Stroke], Unspecified, General),
        (General, Red, "IAM descartado", &[], Unspecified, General),
        (Emergency, Red, "embarazada con sangrado", &[Obstetric], Obstetric, Emergency),
    ] {
        let assessed = assess(&mut client, bed(area), level, text).await;

        let need = assessed.need.as_ref().expect("a need");
        assert_eq!(assessed.suggested_pathways().collect::<Vec<_>>(), suggested, "{text}");
        assert_eq!(need.pathway(), assumed, "{text}");
        assert_eq!(need.pathway_assumed, assumed != Unspecified, "{text}");
        assert_eq!(bed_of(need).area(), expected_area, "{text}");
        assert_eq!(assessed.triage(), level, "a reason never declares an emergency: {text}");
    }
}

#[tokio::test]
async fn staffs_answer_wins_over_the_reason() {
    let (_world, mut client) = with_pathways().await;

    let declined = v1::Need { no_pathway: true, ..bed(BedArea::General) };
    let assessed = assess(&mut client, declined.clone(), Red, "IAMCEST").await;
    assert_eq!(assessed.suggested_pathways, [0; 0]);
    assert_eq!(assessed.need.expect("a need").pathway(), Unspecified);

    let chosen = v1::Need { pathway: Stroke.into(), ..Default::default() };
    let assessed = assess(&mut client, chosen, v1::Triage::Unspecified, "IAMCEST").await;
    assert_eq!((assessed.triage(), &assessed.suggested_pathways[..]), (Red, &[][..]));
    let need = assessed.need.expect("a need");
    assert_eq!((need.pathway(), need.pathway_assumed), (Stroke, false));
    assert_eq!(bed_of(&need).area(), BedArea::Emergency);

    let both = v1::Need { pathway: Stroke.into(), ..declined };
    assert_eq!(field(client.assess_need(preview(both, Red, "")).await), "need.no_pathway");
}

#[tokio::test]
async fn reason_fills_only_the_gaps_and_never_invalidates_a_need() {
    let (_world, mut client) = with_pathways().await;
    let text = "mujer de 30 años, embarazada, intubada";
    let emergency = || bed(BedArea::Emergency);

    for (stated, age, is_pregnant, ventilator) in [
        (emergency(), Some(30), true, true),
        (v1::Need { age_years: Some(4), ..emergency() }, Some(4), false, true),
        (v1::Need { sex: v1::Sex::Male.into(), ..emergency() }, Some(30), false, true),
        (v1::Need { complete: true, ..emergency() }, None, false, false),
    ] {
        let need = assess(&mut client, stated.clone(), Red, text).await.need.expect("a need");

        let found = (need.age_years, need.pregnant, bed_of(&need).ventilator);
        assert_eq!(found, (age, is_pregnant, ventilator), "{stated:?}");
    }
}

#[tokio::test]
async fn reason_names_the_capabilities_that_an_emergency_needs() {
    let (_world, mut client) = with_pathways().await;

    for (level, no_pathway, text, required, preferred) in [
        (Red, false, "ERC, requiere diálisis", "dialysis", ""),
        (Yellow, false, "ERC, requiere diálisis", "", ""),
        (Red, false, "TCE severo", "", "neurosurgery"),
        (Red, false, "EVC hemorrágico", "", "neurosurgery"),
        (Red, false, "EVC isquémico vs hemorrágico", "", ""),
        (Red, true, "requiere hemodinamia", "catheterisation", ""),
        (Red, false, "requiere hemodinamia", "", ""),
    ] {
        let stated = v1::Need { no_pathway, ..bed(BedArea::Emergency) };
        let need = assess(&mut client, stated, level, text).await.need.expect("a need");

        assert_eq!(need.capabilities.concat(), required, "{text}");
        assert_eq!(need.preferred_capabilities.concat(), preferred, "{text}");
    }
}

#[tokio::test]
async fn onset_is_read_or_asked_for() {
    let (_world, mut client) = with_pathways().await;

    for (text, hours_ago, needs_onset, is_unclear) in [
        ("EVC hace 6 horas", Some(6), false, false),
        ("EVC desde anoche", None, true, true),
        ("EVC hace 30 días", None, true, true),
        ("EVC", None, true, false),
        ("código infarto hace 90 minutos", None, true, false),
        ("IAM dx hace 1 hora", Some(1), false, false),
        ("atropellado", None, false, false),
    ] {
        let assessed = assess(&mut client, bed(BedArea::Emergency), Red, text).await;

        let onset = assessed.need.expect("a need").onset_time;
        let elapsed = onset.map(|it| (from_now(0).seconds - it.seconds + 1_800) / 3_600);
        assert_eq!(elapsed, hours_ago, "{text}");
        assert_eq!(
            (assessed.needs_onset, assessed.onset_unclear),
            (needs_onset, is_unclear),
            "{text}"
        );
    }
}

fn emergency(reason: &str) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest {
        need: Some(bed(BedArea::Emergency)),
        person: Default::default(),
        triage: Red.into(),
        summary: Some(summary(reason)),
        ..create()
    }
}

#[tokio::test]
async fn retry_with_a_relative_onset_is_the_same_request() {
    let (_world, mut client) = with_pathways().await;
    let request = emergency("EVC hace 2 horas");

    let first = client.create_referral(request.clone()).await.expect("refer").into_inner();
    let retry = client.create_referral(request).await.expect("retry").into_inner();

    assert_eq!((retry.id, retry.assumed_pathway()), (first.id, Stroke));
    assert!(get(&mut client, &first.name).await.need.expect("a need").onset_time.is_some());
}

#[tokio::test]
async fn assumed_pathway_is_confirmed_or_removed() {
    let (_world, mut client) = with_pathways().await;
    let created = client.create_referral(emergency("EVC hemorrágico")).await.expect("refer");
    let name = created.into_inner().name;
    let answer = |pathway: v1::Pathway, no_pathway, onset_time| v1::SetReferralPathwayRequest {
        name: name.clone(),
        pathway: pathway.into(),
        no_pathway,
        onset_time,
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(field(client.set_referral_pathway(answer(Stroke, true, None)).await), "no_pathway");

    for (request, pathway, is_assumed, needs_onset) in [
        (answer(Unspecified, false, Some(from_now(0))), Stroke, true, false),
        (answer(Stroke, false, None), Stroke, false, false),
        (answer(Unspecified, true, None), Unspecified, false, false),
        (answer(HeartAttack, false, None), HeartAttack, false, true),
    ] {
        client.set_referral_pathway(request).await.expect("answer");

        let referral = get(&mut client, &name).await;
        let need = referral.need.expect("a need");
        assert_eq!((need.pathway(), need.pathway_assumed), (pathway, is_assumed));
        assert_eq!(need.no_pathway, pathway == Unspecified);
        assert_eq!(need.preferred_capabilities.is_empty(), pathway != Stroke);
        assert_eq!(referral.needs_onset, needs_onset);
    }
}

#[tokio::test]
async fn correction_obeys_the_rules_of_a_request() {
    let (_world, mut client) = with_pathways().await;
    let refer = |level: v1::Triage, reason| v1::CreateReferralRequest {
        need: Some(bed(BedArea::General)),
        triage: level.into(),
        ..emergency(reason)
    };
    let choose = |name: &str| v1::SetReferralPathwayRequest {
        name: name.to_owned(),
        pathway: HeartAttack.into(),
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    let mut names = Vec::new();
    for request in [refer(Green, "IAM"), refer(v1::Triage::Unspecified, "IAM"), refer(Red, "dolor")]
    {
        names.push(client.create_referral(request).await.expect("refer").into_inner().name);
    }

    let error = client.set_referral_pathway(choose(&names[0])).await.expect_err("it is green");
    assert_eq!(reason(&error), "NOT_URGENT");
    let green = v1::TriageReferralRequest { triage: Green.into(), ..triage(&names[1]) };
    assert_eq!(reason(&client.triage_referral(green).await.expect_err("a pathway")), "NOT_URGENT");

    client.set_referral_pathway(choose(&names[2])).await.expect("correct it");
    let corrected = get(&mut client, &names[2]).await;
    assert_eq!(bed_of(corrected.need.as_ref().expect("a need")).area(), BedArea::Emergency);
    assert_ne!(corrected.alert(), v1::BedAlert::Unspecified, "its general bed no longer suits");
}

#[tokio::test]
async fn appointment_is_questioned_but_not_changed() {
    let (_world, mut client) = with_pathways().await;
    let slot = v1::SlotNeed { specialty: v1::Specialty::Cardiology.into(), ..Default::default() };

    for (no_pathway, expected) in [(false, &[HeartAttack][..]), (true, &[])] {
        let need =
            v1::Need { kind: Some(Kind::Outpatient(slot)), no_pathway, ..Default::default() };
        let assessed = assess(&mut client, need.clone(), Blue, "IAMCEST").await;

        assert_eq!(assessed.suggested_pathways().collect::<Vec<_>>(), expected);
        assert_eq!(assessed.need, Some(need));
    }
}

#[tokio::test]
async fn chosen_ward_reports_the_pathway_that_its_reason_suggests() {
    let (world, _) = with_pathways().await;
    let request =
        v1::BookRequest { summary: Some(summary("IAMCEST")), ..book(&ward("OCIMB000022")) };

    let booked = world.booking().await.book(request).await.expect("book").into_inner();

    assert_eq!(booked.suggested_pathways().collect::<Vec<_>>(), [HeartAttack]);
}

/// Returns a clinic, and a request for a referral to its specialty.
async fn appointment() -> (World, Client, v1::CreateReferralRequest) {
    let (world, _) = clinic("America/Tijuana", 7).await;
    world.hospital("OCIMB000010", 4).await;
    let kind = slots(&world).await[0].kind.expect("a kind").kind;
    let Some(v1::service_kind::Kind::Outpatient(specialty)) = kind else { panic!("{kind:?}") };
    let need = v1::Need {
        kind: Some(Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })),
        near: hospital("BCIMB000010", 1).position,
        ..Default::default()
    };

    let client = Client::new(world.channel(0).await);
    (world, client, v1::CreateReferralRequest { need: Some(need), triage: Blue.into(), ..create() })
}

#[tokio::test]
async fn emergency_gets_no_appointment_by_any_call() {
    let (world, mut client, referral) = appointment().await;
    let slot = slots(&world).await.remove(0).name;
    let routine = client.create_referral(referral.clone()).await.expect("refer").into_inner();
    let suggestion = Some(v1::Suggestion { triage: Red.into(), ..Default::default() });
    let again = || v1::CreateReferralRequest {
        another: true,
        request_id: request_id(),
        ..referral.clone()
    };
    let mut desk = world.booking().await;

    for level in [Red, Orange].map(i32::from) {
        let author = create().author;
        let search = v1::SearchPlacesRequest {
            need: referral.need.clone(),
            triage: level,
            author,
            ..Default::default()
        };
        let hold = v1::CreateHoldRequest {
            legs: vec![leg(&slot)],
            triage: level,
            author,
            request_id: request_id(),
            ..Default::default()
        };
        let raised = v1::TriageReferralRequest { triage: level, ..triage(&routine.name) };
        let results = [
            desk.search_places(search).await.map(drop),
            desk.create_hold(hold).await.map(drop),
            desk.book(v1::BookRequest { triage: level, author, ..book(&slot) }).await.map(drop),
            client
                .create_referral(v1::CreateReferralRequest { triage: level, ..again() })
                .await
                .map(drop),
            client.triage_referral(raised).await.map(drop),
        ];
        for (index, result) in results.into_iter().enumerate() {
            assert_eq!(reason(&result.expect_err("it needs a bed")), "NEEDS_BED", "call {index}");
        }
    }

    let suggested = v1::CreateReferralRequest { suggestion, ..again() };
    let error = client.create_referral(suggested).await.expect_err("the rules make it red");
    assert_eq!(reason(&error), "NEEDS_BED");
    assert_eq!(get(&mut client, &routine.name).await.urgency(), Blue);
}

#[tokio::test]
async fn origin_has_one_open_referral_to_a_specialty() {
    let (world, mut client, first) = appointment().await;
    let next = || v1::CreateReferralRequest { request_id: request_id(), ..first.clone() };
    let created = client.create_referral(first.clone()).await.expect("refer").into_inner();
    let retry = client.create_referral(first.clone()).await.expect("a retry is no second referral");
    assert_eq!(retry.into_inner().id, created.id);

    let error = client.create_referral(next()).await.expect_err("it is open");
    assert_eq!(reason(&error), "ALREADY_REFERRED");
    assert!(error.message().contains(&created.name), "{error}");

    world.hospital("OCIMB000022", 4).await;
    let elsewhere = v1::CreateReferralRequest { origin: "facilities/OCIMB000022".into(), ..next() };
    client.create_referral(elsewhere).await.expect("another facility's referral does not count");

    let close = v1::CloseReferralRequest {
        name: created.name,
        reason: v1::CloseReason::Withdrawn.into(),
        author: create().author,
        request_id: request_id(),
        ..Default::default()
    };
    client.close_referral(close).await.expect("close");
    client.create_referral(next()).await.expect("a closed referral does not count");
    let deliberate = v1::CreateReferralRequest { another: true, ..next() };
    client.create_referral(deliberate).await.expect("staff mean it");
}
