//! An incident gives nobody wider access to a known person.

use super::details::get_details;
use super::notes;
use super::property::successful_reads;
use super::{ANA_CURP_PREFIX, Bookings, HOSPITAL, PATIENT_HOSPITAL, Referrals, Scenario, outcome};
use crate::callers::Connection;
use crate::people::consent::from_now;
use crate::people::registry::{by_curp, curp};
use crate::world::{hospital, request_id, ward};
use api::v1::incident_service_client::IncidentServiceClient as Incidents;
use api::v1::{self, Triage};
use ledger::model::Role;

/// The hospital at the incident's site. It covers neither Ana nor unidentified people.
const RECEIVER: &str = "OCSSA000010";
const SITE: v1::Position = v1::Position { latitude: 18.0, longitude: -97.0 };

/// An incident whose only patient has a bed at [`RECEIVER`].
struct Crash {
    scenario: Scenario,
    coordinator: Connection,
    receiver: Connection,
    operator: Connection,
    referral: String,
    death_confirmed: Option<bool>,
}

impl Crash {
    async fn open(office: &str, triage: Triage) -> Self {
        let scenario = Scenario::with_name().await;
        scenario.node.world.put_institution("SSA").await;
        let mut record = v1::FacilityRecord {
            institution_code: "SSA".into(),
            position: Some(SITE),
            ..hospital(RECEIVER, 4)
        };
        if let Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) }) =
            &mut record.services[0].kind
        {
            bed.set_age_group(v1::AgeGroup::Adult);
        }
        scenario.node.world.import(vec![record]).await;
        scenario.node.world.report(RECEIVER, 1, 4).await;
        let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
        let need = Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() });
        let request = v1::CreateIncidentRequest {
            title: "Choque".into(),
            site: Some(SITE),
            justification: v1::JustificationReason::LifeInDanger.into(),
            groups: vec![v1::PatientGroup {
                count: 1,
                triage: triage.into(),
                need,
                ..Default::default()
            }],
            request_id: request_id(),
            ..Default::default()
        };
        let coordinator = scenario.staff(17, Role::Desk, office);
        let opened = Incidents::new(coordinator.clone()).create_incident(request).await;
        let patient = opened.expect("open an incident").into_inner().patients.remove(0);
        assert_eq!(patient.facility, format!("facilities/{RECEIVER}"));
        let receiver = scenario.staff(30, Role::Facility, RECEIVER);
        let operator = scenario.staff(1, Role::Operator, "");
        Self {
            scenario,
            coordinator,
            receiver,
            operator,
            referral: patient.referral,
            death_confirmed: Some(true),
        }
    }

    async fn identify_as_ana(&self, caller: &Connection) -> String {
        self.identify(caller, ANA_CURP_PREFIX).await
    }

    async fn identify(&self, caller: &Connection, curp_prefix: &str) -> String {
        let request = v1::IdentifyPatientRequest {
            name: self.referral.clone(),
            person: by_curp(&curp(curp_prefix)),
            death_confirmed: self.death_confirmed,
            request_id: request_id(),
            ..Default::default()
        };
        let request = self.scenario.with_patient(request);
        outcome(Incidents::new(caller.clone()).identify_patient(request).await)
    }

    async fn close_as_died(&self, caller: &Connection) -> String {
        let request = v1::CloseReferralRequest {
            name: self.referral.clone(),
            reason: v1::CloseReason::Died.into(),
            death_confirmed: self.death_confirmed,
            request_id: request_id(),
            ..Default::default()
        };
        outcome(Referrals::new(caller.clone()).close_referral(request).await)
    }

    async fn unidentify(&self, caller: &Connection) -> String {
        let name = self.referral.clone();
        let request =
            v1::UndoIdentificationRequest { name, request_id: request_id(), ..Default::default() };
        outcome(Incidents::new(caller.clone()).undo_identification(request).await)
    }

    async fn undo_death(&self, caller: &Connection) -> String {
        let request = v1::UndoReferralDeathRequest {
            name: self.referral.clone(),
            mistake: "Tiene pulso".into(),
            request_id: request_id(),
            ..Default::default()
        };
        outcome(Referrals::new(caller.clone()).undo_referral_death(request).await)
    }

    async fn depart(&self) {
        let request = v1::AdvanceReferralRequest {
            name: self.referral.clone(),
            stage: v1::ReferralStage::Departed.into(),
            expected_time: Some(from_now(600)),
            request_id: request_id(),
            ..Default::default()
        };
        let mut referrals = Referrals::new(self.coordinator.clone());
        assert_eq!(outcome(referrals.advance_referral(request).await), "");
    }

    async fn arrive(&self) {
        let name = "bookings/1".into();
        let request =
            v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
        assert_eq!(outcome(Bookings::new(self.receiver.clone()).record_arrival(request).await), "");
    }
}

#[tokio::test]
async fn identifying_a_casualty_leaves_their_note_open() {
    let crash = Crash::open(HOSPITAL, Triage::Red).await;
    let content = notes::write(&crash.coordinator, &crash.referral, v1::NoteKind::Transfer).await;
    crash.arrive().await;

    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "");
    assert_eq!(notes::read(&crash.receiver, &crash.referral).await, Ok(vec![content]));
}

#[tokio::test]
async fn treating_hospital_identifies_without_widening_its_access() {
    let crash = Crash::open(HOSPITAL, Triage::Red).await;
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "NOT_YOUR_INSTITUTION");
    crash.arrive().await;
    assert_eq!(crash.identify_as_ana(&crash.coordinator).await, "NOT_YOUR_INSTITUTION");
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "");
    for caller in [&crash.coordinator, &crash.receiver] {
        assert_eq!(successful_reads(&crash.scenario, caller).await, [""; 0]);
        assert_eq!(get_details(caller).await, Err("NEEDS_PERMISSION".into()));
    }

    let colleague = crash.scenario.staff(31, Role::Facility, RECEIVER);
    assert!(get_details(&colleague).await.is_ok());
    assert_eq!(crash.unidentify(&crash.coordinator).await, "NOT_YOUR_INSTITUTION");
    assert_eq!(crash.unidentify(&crash.receiver).await, "");
    assert_eq!(get_details(&colleague).await, Err("NEEDS_PERMISSION".into()));
}

#[tokio::test]
async fn unregistered_curp_can_be_corrected() {
    let crash = Crash::open(HOSPITAL, Triage::Red).await;
    crash.arrive().await;
    for _ in 0..2 {
        assert_eq!(crash.identify(&crash.receiver, "XEXA400101HDFBBB0").await, "");
    }
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "ALREADY_IDENTIFIED");
    assert_eq!(crash.unidentify(&crash.receiver).await, "");
    assert_eq!(crash.unidentify(&crash.receiver).await, "NOTHING_TO_CORRECT");
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "");
}

#[tokio::test]
async fn coordinator_identifies_a_person_whom_they_cover() {
    let crash = Crash::open(PATIENT_HOSPITAL, Triage::Red).await;
    assert_eq!(crash.identify_as_ana(&crash.coordinator).await, "");
    assert_eq!(crash.unidentify(&crash.coordinator).await, "");
}

#[tokio::test]
async fn sender_records_and_undoes_a_death_in_transit() {
    let mut crash = Crash::open(HOSPITAL, Triage::Red).await;
    assert_eq!(crash.identify_as_ana(&crash.operator).await, "");
    crash.depart().await;
    crash.death_confirmed = None;
    assert_eq!(crash.close_as_died(&crash.receiver).await, "NOT_YOUR_INSTITUTION");
    assert_eq!(crash.close_as_died(&crash.coordinator).await, "DEATH_UNCONFIRMED");
    crash.death_confirmed = Some(true);
    assert_eq!(crash.close_as_died(&crash.coordinator).await, "");
    assert_eq!(crash.undo_death(&crash.receiver).await, "NOT_YOUR_INSTITUTION");
    assert_eq!(crash.undo_death(&crash.coordinator).await, "");
    crash.arrive().await;
}

#[tokio::test]
async fn identified_patient_is_an_emergency_only_by_triage() {
    for (triage, expected) in [(Triage::Green, "NEEDS_PERMISSION"), (Triage::Red, "")] {
        let crash = Crash::open(HOSPITAL, triage).await;
        assert_eq!(crash.identify_as_ana(&crash.operator).await, "");
        assert_eq!(get_details(&crash.receiver).await.err().unwrap_or_default(), expected);
        let redirect = v1::RedirectReferralRequest {
            name: crash.referral.clone(),
            ward: ward(HOSPITAL),
            request_id: request_id(),
            ..Default::default()
        };
        let mut referrals = Referrals::new(crash.coordinator.clone());
        assert_eq!(outcome(referrals.redirect_referral(redirect).await), expected);
    }
}

#[tokio::test]
async fn coordinator_cannot_record_a_known_persons_death_on_site() {
    let identified = Crash::open(HOSPITAL, Triage::Red).await;
    assert_eq!(identified.identify_as_ana(&identified.operator).await, "");
    assert_eq!(identified.close_as_died(&identified.coordinator).await, "NOT_YOUR_INSTITUTION");

    let dead = Crash::open(HOSPITAL, Triage::Red).await;
    assert_eq!(dead.close_as_died(&dead.coordinator).await, "");
    assert_eq!(dead.identify_as_ana(&dead.coordinator).await, "NOT_YOUR_INSTITUTION");
}

#[tokio::test]
async fn coordinator_without_coverage_records_a_death_only_before_arrival() {
    let on_site = Crash::open(PATIENT_HOSPITAL, Triage::Red).await;
    assert_eq!(on_site.close_as_died(&on_site.coordinator).await, "");
    assert_eq!(on_site.undo_death(&on_site.coordinator).await, "");

    let arrived = Crash::open(PATIENT_HOSPITAL, Triage::Red).await;
    arrived.arrive().await;
    assert_eq!(arrived.close_as_died(&arrived.coordinator).await, "NOT_YOUR_INSTITUTION");
    assert_eq!(arrived.close_as_died(&arrived.receiver).await, "");
}

#[tokio::test]
async fn identifying_a_dead_casualty_needs_a_confirmation() {
    let mut crash = Crash::open(HOSPITAL, Triage::Red).await;
    crash.arrive().await;
    for confirmed in [Some(false), None] {
        crash.death_confirmed = confirmed;
        assert_eq!(crash.close_as_died(&crash.receiver).await, "DEATH_UNCONFIRMED");
    }

    crash.death_confirmed = Some(true);
    assert_eq!(crash.close_as_died(&crash.receiver).await, "");
    crash.death_confirmed = None;
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "DEATH_UNCONFIRMED");

    crash.death_confirmed = Some(true);
    assert_eq!(crash.identify_as_ana(&crash.receiver).await, "");
    assert_eq!(crash.unidentify(&crash.receiver).await, "");
}

#[tokio::test]
async fn recording_a_death_or_merging_with_one_needs_a_confirmation() {
    let crash = Crash::open(HOSPITAL, Triage::Red).await;
    let mut people = super::People::new(crash.operator.clone());
    let ana = by_curp(&curp(ANA_CURP_PREFIX));
    let other = v1::RegisterPersonRequest {
        person: by_curp(&curp("MUER850307MNESJS0")),
        request_id: request_id(),
        ..Default::default()
    };
    people.register_person(other.clone()).await.expect("register her other record");

    for (death_confirmed, expected) in [(None, "DEATH_UNCONFIRMED"), (Some(true), "")] {
        let death = v1::RecordDeathRequest {
            person: ana.clone(),
            death_confirmed,
            request_id: request_id(),
            ..Default::default()
        };
        assert_eq!(outcome(people.record_death(death).await), expected);
    }
    for (death_confirmed, expected) in [(None, "DEATH_UNCONFIRMED"), (Some(true), "")] {
        let merge = v1::MergePersonsRequest {
            duplicate: ana.clone(),
            into: other.person.clone(),
            death_confirmed,
            request_id: request_id(),
            ..Default::default()
        };
        assert_eq!(outcome(people.merge_persons(merge).await), expected);
    }
}

#[tokio::test]
async fn childs_curp_raises_an_alert_for_an_adults_bed() {
    let crash = Crash::open(HOSPITAL, Triage::Red).await;
    let alert = async || {
        let request = v1::GetIncidentRequest {
            name: crash.referral.replace("referrals", "incidents"),
            ..Default::default()
        };
        let board = Incidents::new(crash.operator.clone()).get_incident(request).await;
        board.expect("the board").into_inner().patients[0].alert()
    };

    let year = 1970 + from_now(0).seconds / (365 * 86_400) - 4;
    let child = format!("XEXA{:02}0101MDFBBBA", year % 100);
    assert_eq!(crash.identify(&crash.operator, &child).await, "");
    assert_eq!(alert().await, v1::BedAlert::Unsuitable);

    assert_eq!(crash.unidentify(&crash.operator).await, "");
    assert_eq!(alert().await, v1::BedAlert::Unspecified);
}
