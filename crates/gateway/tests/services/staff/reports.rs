//! Tests directors' reports: suppression, access and validation.

use super::staff;
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::pathways::{heart_attack, put_table};
use crate::people::consent::from_now;
use crate::world::{hospital, reason, request_id};
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::report_service_client::ReportServiceClient;
use ledger::model::Role;
use tonic::Code;

fn request(region: &str) -> v1::GetReportRequest {
    let want = Some(v1::consistency::Want::Linearizable(true));
    let consistency = Some(v1::Consistency { want });
    v1::GetReportRequest { region: region.into(), consistency, ..Default::default() }
}

fn comparison(specialty: i32) -> v1::GetComparisonRequest {
    let consistency = request("").consistency;
    v1::GetComparisonRequest { specialty, consistency, ..Default::default() }
}

#[tokio::test]
async fn comparison_hides_a_specialty_until_it_has_five_patients() {
    let (world, mut referrals) = crate::referrals::set_up().await;
    let mut reports = ReportServiceClient::new(world.channel(0).await);
    let mut visit =
        v1::CreateReferralRequest { person: Default::default(), ..crate::referrals::create() };
    let slot = v1::SlotNeed { specialty: 8, ..Default::default() };
    visit.need.as_mut().expect("the need").kind = Some(v1::need::Kind::Outpatient(slot));

    for patients in 1..=5 {
        visit.request_id = request_id();
        referrals.create_referral(visit.clone()).await.expect("refer");

        let table = reports.get_comparison(comparison(8)).await.expect("compare").into_inner();
        assert_eq!(table.specialties.contains(&8), patients == 5);
        for figures in [&table.totals, &table.hospitals[0].figures] {
            let wait = figures.iter().find(|it| it.kind() == v1::FigureKind::TimeToAppointment);
            assert_eq!(wait.map(|it| it.at_least), (patients == 5).then_some(true));
        }
    }
}

#[tokio::test]
async fn comparison_rejects_a_long_period_and_an_unknown_specialty() {
    let (world, _) = crate::referrals::set_up().await;
    let mut reports = ReportServiceClient::new(world.channel(0).await);
    let long = v1::GetComparisonRequest { first_date: "2020-01-01".into(), ..comparison(0) };
    for (field, invalid) in [("first_date", long), ("specialty", comparison(70_000))] {
        let status = reports.get_comparison(invalid).await.expect_err(field);
        assert!(status.message().contains(field), "{status}");
    }
}

#[tokio::test]
async fn waiting_patients_are_suppressed_until_there_are_five() {
    let (world, mut referrals) = crate::referrals::set_up().await;
    let mut reports = ReportServiceClient::new(world.channel(0).await);
    for patients in 1..=5_u8 {
        let person = vec![patients; 16].into();
        let referral = v1::CreateReferralRequest { person, ..crate::referrals::create() };
        referrals.create_referral(referral).await.expect("refer");
        let report = reports.get_report(request("OC")).await.expect("report").into_inner();
        let bed = report
            .figures
            .iter()
            .find(|it| it.kind() == v1::FigureKind::TimeToBed)
            .expect("the time to a bed");
        let suppressed = patients < 5;
        let count = Some(v1::FigureCount { value: if suppressed { 0 } else { 5 }, suppressed });
        assert_eq!((bed.count, bed.waiting, bed.median.is_none()), (count, count, suppressed));
        assert_eq!(bed.at_least, !suppressed);
    }
    let elsewhere = reports.get_report(request("DF")).await.expect("report").into_inner();
    assert_eq!(elsewhere.figures[0].count, Some(v1::FigureCount::default()));
}

#[tokio::test]
async fn pathway_and_specialty_are_named_only_from_five_patients() {
    let (world, mut referrals) = crate::referrals::set_up().await;
    put_table(&world, input::policy::example_pathways()).await.expect("put the policy");
    let mut reports = ReportServiceClient::new(world.channel(0).await);

    // This stroke is past its limit, so it counts without an arrival.
    let mut onset = from_now(0);
    onset.seconds -= 2 * 86_400;
    let mut stroke = heart_attack();
    let need = stroke.need.as_mut().expect("the need");
    need.set_pathway(v1::Pathway::Stroke);
    need.onset_time = Some(onset);

    let mut visit =
        v1::CreateReferralRequest { person: Default::default(), ..crate::referrals::create() };
    let slot = v1::SlotNeed { specialty: 8, ..Default::default() };
    visit.need.as_mut().expect("the need").kind = Some(v1::need::Kind::Outpatient(slot));

    for patients in 1..=5 {
        for referral in [&stroke, &visit] {
            let referral =
                v1::CreateReferralRequest { request_id: request_id(), ..referral.clone() };
            referrals.create_referral(referral).await.expect("refer");
        }

        let rows = reports.get_report(request("OC")).await.expect("report").into_inner().breakdown;
        assert_eq!(rows.iter().any(|row| row.pathway != 0), patients == 5, "{patients}: {rows:?}");
        assert_eq!(
            rows.iter().any(|row| row.specialty != 0),
            patients == 5,
            "{patients}: {rows:?}"
        );
    }
}

#[tokio::test]
async fn staff_read_states_but_not_other_institutions() {
    let node = AuthenticatedNode::new().await;
    node.world.put_institution("IMS").await;
    let institution = "institutions/IMS".to_owned();
    let other = v1::FacilityRecord { institution_code: "IMS".into(), ..hospital("OCIMS000012", 4) };
    node.world.import(vec![other]).await;
    let mut director = ReportServiceClient::new(staff(&node, Role::Facility, 1, HOSPITAL));
    for region in ["", "OC", &format!("facilities/{HOSPITAL}")] {
        director.get_report(request(region)).await.expect(region);
    }
    let whole = v1::GetReportRequest { institution, ..request("") };
    for foreign in [whole, request("facilities/OCIMS000012")] {
        let status = director.get_report(foreign).await.expect_err("another institution");
        assert_eq!(reason(&status), "NOT_YOUR_INSTITUTION");
    }

    for clues in ["OCIMS000012", HOSPITAL] {
        let suspension = v1::SuspendIntakeRequest {
            name: format!("facilities/{clues}"),
            reason: v1::SuspensionReason::Staff.into(),
            duration: Some(prost_types::Duration { seconds: 3_600, nanos: 0 }),
            request_id: request_id(),
            ..Default::default()
        };
        let mut manager = CatalogueServiceClient::new(staff(&node, Role::Facility, 2, clues));
        manager.suspend_intake(suspension).await.expect("suspend");
    }
    // Diversion is counted in whole seconds.
    tokio::time::sleep(std::time::Duration::from_millis(1_100)).await;
    let state = director.get_report(request("OC")).await.expect("report").into_inner();
    let mut listed: Vec<String> = state.hospitals.into_iter().map(|it| it.facility).collect();
    listed.dedup();
    assert_eq!(listed, [format!("facilities/{HOSPITAL}")]);

    let compared = director.get_comparison(comparison(0)).await.expect("compare").into_inner();
    assert!(compared.hospitals.into_iter().map(|it| it.facility).eq(listed));
}

#[tokio::test]
async fn invalid_request_names_its_field() {
    let (world, _) = crate::referrals::set_up().await;
    let mut reports = ReportServiceClient::new(world.channel(0).await);
    let period = |first: &str, last: &str| v1::GetReportRequest {
        first_date: first.into(),
        last_date: last.into(),
        ..request("")
    };
    let unknown = v1::GetReportRequest { institution: "institutions/ZZZ".into(), ..request("") };
    for (field, invalid) in [
        ("region", request("ZZ")),
        ("institution", unknown),
        ("first_date", period("2020-02-02", "2020-02-01")),
        ("last_date", period("", "yesterday")),
    ] {
        let status = reports.get_report(invalid).await.expect_err(field);
        assert_eq!(status.code(), Code::InvalidArgument);
        assert!(status.message().contains(field), "{status}");
    }
}
