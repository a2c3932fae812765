//! A pathway suggests a diagnosis, so only its referral's readers see it.

use super::{Bookings, PATIENT_HOSPITAL, Referrals, Scenario, need, outcome};
use crate::people::consent::{OPERATOR, policy};
use crate::world::request_id;
use api::v1;
use api::v1::audit_service_client::AuditServiceClient as Audit;
use api::v1::event::Happening;
use input::policy::example_pathways;
use ledger::model::Role;

const EMERGENCY_HOSPITAL: &str = "OCIMB000046";

/// Returns whether each of a referral's needs and decisions suggests a diagnosis.
fn suggests_diagnosis(events: Vec<v1::Event>, referral: &str) -> Vec<bool> {
    let mut found = Vec::new();
    for event in events {
        if let Some(Happening::Referral(change)) = event.happening
            && change.name == referral
        {
            let need = change.need.as_ref();
            found.extend(need.map(|it| it.pathway != 0 || !it.capabilities.is_empty()));
            found.extend(change.decision.as_ref().map(|it| it.treatment.is_some()));
        }
    }
    found
}

/// Returns a scenario in which an outsider has referred Ana on a pathway, and that referral.
async fn referred_scenario() -> (Scenario, String) {
    let scenario = Scenario::new().await;
    let put = v1::PutPolicyRequest {
        policy: Some(v1::Policy { pathways: example_pathways(), ..policy() }),
        policy_version: Some(1),
        author: Some(OPERATOR),
        request_id: request_id(),
    };
    scenario.node.world.policies().await.put_policy(put).await.expect("put the policy");
    scenario.node.world.import(vec![crate::pathways::with(EMERGENCY_HOSPITAL, &[])]).await;
    scenario.node.world.report(EMERGENCY_HOSPITAL, 1, 3).await;

    let bed = v1::BedNeed { area: v1::BedArea::Emergency.into(), ..Default::default() };
    let request = v1::CreateReferralRequest {
        person: scenario.patient_id(),
        need: Some(v1::Need {
            kind: Some(v1::need::Kind::Bed(bed)),
            pathway: v1::Pathway::Obstetric.into(),
            capabilities: vec!["caesarean".into()],
            ..need()
        }),
        triage: v1::Triage::Red.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let mut sender = Referrals::new(scenario.outsider());
    let name = sender.create_referral(request).await.expect("refer").into_inner().name;
    (scenario, name)
}

#[tokio::test]
async fn pathway_is_in_the_referrals_history_but_not_the_persons() {
    let (scenario, name) = referred_scenario().await;
    let mut sender = Referrals::new(scenario.outsider());

    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let request = v1::WhoSawRequest { person: scenario.patient_id(), ..Default::default() };
    let log = Audit::new(clerk.clone()).who_saw(request).await.expect("her institution reads it");
    assert_eq!(suggests_diagnosis(log.into_inner().events, &name), [false; 2]);
    let request = v1::ListReferralHistoryRequest { name: name.clone(), ..Default::default() };
    let denied = Referrals::new(clerk).list_referral_history(request.clone()).await;
    assert_eq!(outcome(denied), "NOT_YOURS");
    let history = sender.list_referral_history(request).await.expect("the sender reads it");
    assert_eq!(suggests_diagnosis(history.into_inner().events, &name), [true; 2]);
}

#[tokio::test]
async fn search_continues_the_pathway_only_for_the_referrals_readers() {
    let (scenario, _) = referred_scenario().await;
    let clerk = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    for (caller, expected) in [(scenario.outsider(), true), (clerk, false)] {
        let bed = v1::BedNeed { area: v1::BedArea::Emergency.into(), ..Default::default() };
        let request = v1::SearchPlacesRequest {
            need: Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..need() }),
            person: scenario.patient_id(),
            triage: v1::Triage::Red.into(),
            ..Default::default()
        };
        let found = Bookings::new(caller).search_places(request).await.expect("search");
        assert_eq!(found.into_inner().candidates[0].treatment.is_some(), expected);
    }
}
