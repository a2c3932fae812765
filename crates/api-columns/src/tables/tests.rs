//! Tests of table columns, time zones and translated labels.

use super::*;
use crate::formats::{Cell, Column};
use api::v1;
use i18n::{Language, Texts};
use ledger::model::Moment;
use prost_types::Timestamp;

#[test]
fn column_keys_are_unique() {
    #[track_caller]
    fn assert_valid_columns(columns: &[Column]) {
        let mut keys: Vec<_> = columns.iter().map(|column| column.key).collect();
        keys.sort_unstable();
        keys.dedup();
        assert_eq!(keys.len(), columns.len(), "{keys:?}");
    }
    for columns in [WITH_SERVICE.columns(), CAPACITY.columns(), PLACE.columns(), COST.columns()] {
        assert_valid_columns(columns);
    }
    for columns in [GRANT.columns(), COMMITMENT.columns(), MEMBER.columns(), EVENT.columns()] {
        assert_valid_columns(columns);
    }
    for columns in [
        WARD.columns(),
        PERSON.columns(),
        CONSENT.columns(),
        REFERRAL.columns(),
        DECISION.columns(),
    ] {
        assert_valid_columns(columns);
    }
}

/// In `cupo facility show -o json` and `csv`, each number appears under its own key.
#[test]
fn bed_counts_appear_under_their_keys() {
    let ward = v1::Service {
        name: "facilities/OCIMB000123/services/general".into(),
        intake: Some(v1::Intake {
            sex: 0,
            reserved_beds: 4,
            automatic: true,
            order_required: None,
        }),
        ..Default::default()
    };
    let visits = v1::Service { name: "visits".into(), ..Default::default() };
    let beds = v1::Capacity {
        name: ward.name.clone(),
        available: 7,
        committed: 2,
        registered: 30,
        ..Default::default()
    };
    let facility = v1::Facility { services: vec![ward, visits], ..Default::default() };
    let rows = service_rows(&facility, &[beds], Moment::ZERO);
    let actual = |row: usize, key: &str| {
        let at = SERVICE_DETAILS
            .columns()
            .iter()
            .position(|column| column.key == key)
            .expect("the column exists");
        rows[row][at].to_csv_field()
    };
    let numbers = ["available", "committed", "registered", "reserved_beds", "automatic"];
    assert_eq!(numbers.map(|key| actual(0, key)), ["7", "2", "30", "4", "true"]);
    assert_eq!(numbers.map(|key| actual(1, key)), [""; 5]);
}

#[test]
fn costs_are_shown_in_minutes() {
    let cost = v1::Cost { total_seconds: 90, ..v1::Cost::default() };
    let candidate = v1::Candidate { cost: Some(cost), ..v1::Candidate::default() };
    let decided = v1::DecisionRow { total_seconds: 90, ..v1::DecisionRow::default() };
    let minutes = Cell::Decimal { value: 1.5, decimals: 1 };
    assert_eq!(place(&candidate, Moment::ZERO)[10], minutes);
    assert_eq!(decision_row(&decided)[1], minutes);
}

/// An evening in Tijuana that is already the next day in UTC and in Mexico City.
const TIJUANA_EVENING: Timestamp = Timestamp { seconds: 1_809_671_400, nanos: 0 };

#[test]
fn times_use_the_facility_time_zone() {
    #[track_caller]
    fn assert_time_cell(cell: &Cell, stamp: &str, human: &str) {
        assert_eq!(cell.json(), stamp);
        assert_eq!(cell.to_display_text(Language::Es), human);
    }
    let tijuana = "2027-05-06 23:30:00 America/Tijuana";
    assert_time_cell(
        &time(Some(&TIJUANA_EVENING), "America/Tijuana"),
        "2027-05-06T23:30:00-07:00",
        tijuana,
    );
    assert_time_cell(
        &moment(Some(&TIJUANA_EVENING), "America/Tijuana"),
        "2027-05-07T06:30:00Z",
        tijuana,
    );
    let capital = "2027-05-07 00:30:00 America/Mexico_City";
    for zone in [NO_FACILITY, "Not/AZone"] {
        assert_time_cell(&time(Some(&TIJUANA_EVENING), zone), "2027-05-07T06:30:00Z", capital);
    }
    assert_eq!(time(None, "America/Cancun"), Cell::Empty);
}

#[test]
fn every_table_shows_facility_local_time() {
    #[track_caller]
    fn assert_local_times(row: &[Cell]) {
        let times = row.iter().filter(|cell| matches!(cell, Cell::Time { .. }));
        let actual: Vec<_> = times.map(|cell| cell.to_display_text(Language::En)).collect();
        assert!(!actual.is_empty(), "the row has a time");
        for time in actual {
            assert_eq!(time, "2027-05-06 23:30:00 America/Tijuana");
        }
    }
    let at = Some(TIJUANA_EVENING);
    let time_zone = "America/Tijuana".to_owned();
    let booked = v1::Commitment {
        slot_start_time: at,
        grant_time: at,
        time_zone: time_zone.clone(),
        ..Default::default()
    };
    assert_local_times(&commitment(&booked));
    assert_local_times(&commitment_across_facilities(&booked));
    let offer = v1::Offer { deadline_time: at, time_zone: time_zone.clone(), ..Default::default() };
    assert_local_times(&made_offer(&offer));
    assert_local_times(&pending_offer(&v1::AskedOffer {
        offer: Some(offer),
        ..Default::default()
    }));
    assert_local_times(&referral(
        &v1::Referral {
            request_time: at,
            expected_time: at,
            time_zone: time_zone.clone(),
            ..Default::default()
        },
        Language::Es,
    ));
    assert_local_times(&consent_request(&v1::ConsentRequest {
        through_time: at,
        deadline_time: at,
        time_zone: time_zone.clone(),
        ..Default::default()
    }));
    let routing = v1::Decision { time: at, ..Default::default() };
    let change = v1::ReferralChange { decision: Some(routing), ..Default::default() };
    let happening = Some(v1::event::Happening::Referral(change));
    let actual = v1::Event { time: at, time_zone, happening, ..Default::default() };
    assert_local_times(&event(&actual, ""));
    assert_local_times(&event(&actual, "America/Tijuana"));
    assert_local_times(&access(&actual));
    assert_local_times(&decision(&actual));
}

#[test]
fn service_kind_has_labels() {
    let bed = v1::BedType {
        area: v1::BedArea::Intensive.into(),
        age_group: v1::AgeGroup::Paediatric.into(),
        isolation: true,
        ventilator: true,
        censable: false,
    };
    let kind = |kind| labels::kind(Some(&v1::ServiceKind { kind: Some(kind) }));
    let actual = kind(v1::service_kind::Kind::Bed(bed));
    assert_eq!(
        actual.to_display_text(Language::Es),
        "cama, cuidados intensivos, pediátricos, aislamiento, ventilador"
    );
    assert_eq!(actual.to_csv_field(), "bed intensive paediatric isolation ventilator");
    let actual = kind(v1::service_kind::Kind::Outpatient(v1::Specialty::Cardiology.into()));
    assert_eq!(actual.to_display_text(Language::En), "outpatient visit, cardiology");
}

#[test]
fn need_uses_service_labels() {
    let bed = v1::BedNeed {
        area: v1::BedArea::Intensive.into(),
        ventilator: true,
        ..v1::BedNeed::default()
    };
    let kind = Some(v1::need::Kind::Bed(bed));
    let need = v1::Need { kind, sex: v1::Sex::Female.into(), ..v1::Need::default() };
    let pending = v1::AskedOffer { need: Some(need), ..v1::AskedOffer::default() };
    assert_eq!(pending_offer(&pending)[2].to_csv_field(), "bed intensive ventilator female");
}

#[test]
fn unknown_enum_value_is_shown_as_number() {
    assert_eq!(labels::commitment_status(999), Cell::Text("999?".into()));
    let entry = labels::commitment_status(v1::CommitmentStatus::NoShow.into());
    let names = i18n::t!("word-commitment-status-no-show");
    assert_eq!(entry, Cell::Label { code: "no_show", names });
}

#[test]
fn unresponsive_server_keeps_its_row() {
    let last_error = Texts { es: "nadie escucha ahí".to_owned(), en: "nobody listens".to_owned() };
    let entry =
        v1::Member { id: 2, address: "127.0.0.1:7402".into(), voter: true, ..Default::default() };
    let silent = ServerStatus::Unresponsive { member: Some(&entry), last_error };
    let row = member("127.0.0.1:7402", &silent, Language::Es);
    assert_eq!(
        (row[0].to_csv_field(), row[1].to_csv_field()),
        ("2".into(), "127.0.0.1:7402".into())
    );
    assert!(row.contains(&Cell::text("nadie escucha ahí")), "{row:?}");
}

#[test]
fn loading_node_shows_its_progress_instead_of_a_lost_quorum_and_no_bookings() {
    let figures = [(api::health::LOADING_FIGURE.to_owned(), String::from("40"))];
    let status =
        v1::GetStatusResponse { figures: figures.into_iter().collect(), ..Default::default() };
    let server = ServerStatus::Member { member: &v1::Member::default(), status: &status };

    let row = member("h:3", &server, Language::En);
    assert!(row.contains(&Cell::text("loading a checkpoint: 40 %")), "{row:?}");
    assert!(!row.contains(&Cell::Count(0)), "{row:?}");
}

#[test]
fn removed_node_is_reported_as_removed() {
    let status = v1::GetStatusResponse { node_id: 3, revision: 7, ..Default::default() };
    let row = member("h:3", &ServerStatus::NonMember { status: &status }, Language::En);
    assert_eq!(row[0].to_csv_field(), "3");
    assert_eq!(row[2].to_csv_field(), "false");
    assert!(row.iter().any(|cell| cell.to_csv_field().contains("removed")), "{row:?}");
}

#[test]
fn unknown_triage_rule_is_shown_by_number() {
    let rule = v1::TriageRule { number: 7, spanish: "sí".into(), ..Default::default() };
    let suggestion =
        v1::Suggestion { rules: vec![7, 9], reasons: vec![rule], ..Default::default() };
    let rows = triage_rules(Some(&suggestion), Language::Es);
    assert_eq!((rows[0][2].clone(), rows[1][0].clone()), (Cell::text("sí"), Cell::Number(9)));
}
