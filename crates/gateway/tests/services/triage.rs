//! Triage findings and the level suggested for them.

use crate::referrals::{Client, create, field, get, set_up, triage};
use crate::world::request_id;
use api::v1;
use v1::Triage::{Blue, Green, Orange, Red, Yellow};

/// Returns findings for an adult with a heart rate of 131 and chest pain.
fn sample_findings() -> v1::Findings {
    v1::Findings {
        age_months: Some(480),
        heart_rate: Some(131),
        signs: vec![v1::Sign::ChestPain.into()],
        ..Default::default()
    }
}

fn findings_with(sign: v1::Sign) -> v1::Findings {
    v1::Findings { signs: vec![sign.into()], ..Default::default() }
}

async fn suggest(client: &mut Client, findings: v1::Findings) -> Option<v1::Suggestion> {
    let request = v1::SuggestTriageRequest { findings: Some(findings) };
    let response = client.suggest_triage(request).await.expect("valid findings").into_inner();
    assert_eq!(response.rules_version, api::convert::findings::rules_version());
    response.suggestion
}

#[tokio::test]
async fn suggestion_has_reasons_and_writes_nothing() {
    let (world, mut client) = set_up().await;
    let before = world.nodes[0].replica.view().revision();
    let suggestion =
        suggest(&mut client, sample_findings()).await.expect("the findings match a rule");
    assert_eq!(suggestion.triage(), Orange);
    let reasons: Vec<_> = suggestion.reasons.iter().map(|rule| rule.number).collect();
    assert_eq!((reasons.len(), &reasons), (2, &suggestion.rules));
    let heart = &suggestion.reasons[0];
    assert_eq!((heart.triage(), heart.source.as_str()), (Orange, "NOM-027-SSA3-2013"));
    assert!(heart.spanish.contains("dolor torácico") && heart.english.contains("chest pain"));
    assert_eq!(suggest(&mut client, sample_findings()).await, Some(suggestion));
    assert_eq!(suggest(&mut client, v1::Findings::default()).await, None);
    assert_eq!(world.nodes[0].replica.view().revision(), before);
}

#[tokio::test]
async fn suggestion_raises_urgency_until_new_findings_replace_it() {
    let (_world, mut client) = set_up().await;
    let request = v1::CreateReferralRequest {
        triage: Green.into(),
        findings: Some(sample_findings()),
        ..create()
    };
    let created = client.create_referral(request).await.expect("create the referral").into_inner();
    let suggested = created.suggestion.expect("the response has a suggestion");
    assert_eq!((suggested.triage(), suggested.reasons.len()), (Orange, 2));
    let name = created.name;
    let mut check = async |request: v1::TriageReferralRequest, levels: [v1::Triage; 3]| {
        let response =
            client.triage_referral(request).await.expect("triage the referral").into_inner();
        let found = get(&mut client, &name).await;
        let suggestion = found.suggestion.clone().expect("the referral has a suggestion");
        assert_eq!([found.triage(), suggestion.triage(), found.urgency()], levels);
        assert_eq!(suggestion.rules.len(), suggestion.reasons.len());
        response
    };
    let again = |level: v1::Triage, findings: Option<v1::Findings>| v1::TriageReferralRequest {
        triage: level.into(),
        findings,
        request_id: request_id(),
        ..triage(&name)
    };
    // If staff assign a less urgent level, the stored suggestion still sets the urgency. The
    // response has no new suggestion.
    let response = check(again(Blue, None), [Blue, Orange, Orange]).await;
    assert_eq!(response.suggestion, None);
    // If staff assign a more urgent level than the suggestion, their level sets the urgency.
    let response = check(again(Red, None), [Red, Orange, Red]).await;
    assert_eq!(response.suggestion, None);
    check(again(Yellow, None), [Yellow, Orange, Orange]).await;
    // Findings that match no rule change nothing.
    let silent = v1::Findings { pain: Some(1), ..Default::default() };
    check(again(Green, Some(silent)), [Green, Orange, Orange]).await;
    // New findings replace the previous ones, whether more or less urgent.
    check(again(Green, Some(findings_with(v1::Sign::Fracture))), [Green, Yellow, Yellow]).await;
    let unspecified = v1::Triage::Unspecified;
    check(again(unspecified, Some(findings_with(v1::Sign::Shock))), [Green, Red, Red]).await;
}

#[tokio::test]
async fn suggestion_alone_does_not_start_the_search() {
    let (_world, mut client) = set_up().await;
    let request = v1::CreateReferralRequest { findings: Some(sample_findings()), ..create() };
    let created = client.create_referral(request).await.expect("create the referral").into_inner();
    assert_eq!(created.stage(), v1::ReferralStage::Requested);
    let waits = get(&mut client, &created.name).await;
    assert_eq!(
        (waits.triage(), waits.urgency()),
        (v1::Triage::Unspecified, v1::Triage::Unspecified)
    );
    client.triage_referral(triage(&created.name)).await.expect("triage the referral");
    let found = get(&mut client, &created.name).await;
    assert_eq!((found.stage(), found.urgency()), (v1::ReferralStage::Searching, Orange));
}

#[tokio::test]
async fn invalid_findings_are_rejected_by_field() {
    let (_world, mut client) = set_up().await;
    let invalid = v1::Findings { oxygen_saturation: Some(101), ..sample_findings() };
    let request = v1::SuggestTriageRequest { findings: Some(invalid.clone()) };
    assert_eq!(field(client.suggest_triage(request).await), "findings.oxygen_saturation");
    assert_eq!(field(client.suggest_triage(v1::SuggestTriageRequest::default()).await), "findings");
    let request = v1::CreateReferralRequest { findings: Some(invalid.clone()), ..create() };
    assert_eq!(field(client.create_referral(request).await), "findings.oxygen_saturation");
    let request = v1::TriageReferralRequest { findings: Some(invalid), ..triage("referrals/1") };
    assert_eq!(field(client.triage_referral(request).await), "findings.oxygen_saturation");
    let both = v1::TriageReferralRequest {
        suggestion: Some(v1::Suggestion { triage: Red.into(), ..Default::default() }),
        findings: Some(sample_findings()),
        ..triage("referrals/1")
    };
    assert_eq!(field(client.triage_referral(both).await), "suggestion");
    let silent = v1::TriageReferralRequest {
        triage: 0,
        findings: Some(v1::Findings::default()),
        ..triage("referrals/1")
    };
    assert_eq!(field(client.triage_referral(silent).await), "triage");
}
