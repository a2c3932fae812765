//! Which bookings a report includes, and what is recorded for them.

use super::plan::Plan;
use crate::link::mirror::{Mirror, timestamp};
use crate::tests::{NOW, START, run, site};
use api::v1::CommitmentStatus::{Arrived, Booked, Held};
use api::v1::{Commitment, CommitmentStatus};

/// Plans for a ward whose bookings have these statuses, and IDs and numbers from 1.
fn plan(script: &str, statuses: &[CommitmentStatus], granted: u64) -> Plan {
    let site = site("");
    let mut mirror = Mirror::default();
    for (id, status) in (1..).zip(statuses) {
        let service = site.service_name("bed-general");
        let status = (*status).into();
        let grant_time = timestamp(granted);
        mirror.add(Commitment {
            id,
            number: id,
            service,
            status,
            grant_time,
            ..Default::default()
        });
    }
    mirror.arrival_times.values_mut().for_each(|time| *time = granted);
    Plan::new(&run(script, &site).board, &mirror, &site, NOW)
}

#[test]
fn bookings_follow_their_patients() {
    for (script, statuses, expected) in [
        ("A20 1A U", &[Held, Booked][..], "except [1, 2]"),
        ("A01 1A v", &[Booked], "except [1]"),
        ("A01 1A v cupo-2", &[Booked, Booked], "arrive [2] except [1]"),
        ("A01 1A v 1", &[Booked], "except [1]"),
        ("A08 1A v CUPO-1", &[Booked], "except [1]"),
        ("A01 1A v, A08 1A v CUPO-1", &[Booked], "arrive [1]"),
        ("A01 1A v CUPO-1", &[Arrived], ""),
        // The patient waits in another ward first.
        ("A01 URG^1 v CUPO-1", &[Booked], "except [1]"),
        ("A01 URG^1 v CUPO-1, A02 1A v", &[Booked], "arrive [1]"),
        ("A01 1A v CUPO-1, A02 UCI^1 v", &[Arrived], "discharge [1] except [1]"),
        // The whole stay passed while the link was down.
        ("A01 1A v CUPO-1, A03 1A v", &[Booked], "arrive [1] discharge [1] except [1]"),
        ("A01 1A v CUPO-1, A11 1A v", &[Booked], "except [1]"),
        ("A01 1A v CUPO-1, A11 1A v", &[Arrived], "undo [Arrived] except [1]"),
        ("A01 1A v CUPO-1, A11 1A v, A01 1B w CUPO-1", &[Arrived], ""),
        ("A01 URG^1 v CUPO-1, A02 1A v, A12 URG^1 v, A03 URG^1 v", &[Booked], "except [1]"),
        ("A01 1A v CUPO-1, A03 1A v, A13 1A v", &[], "undo [Fulfilled]"),
        // Staff recorded the arrivals in cupo, and the hospital's system has admitted only one.
        ("A20 1B U, A01 1A v", &[Arrived, Arrived], "except [2]"),
        // No message names the patient, so only a newer look at the free beds can include them.
        ("A20 1B U, A20 1A O", &[Arrived], "except [1]"),
        ("A20 1B U, A20 1A O, A20 1B U", &[Arrived], ""),
    ] {
        let plan = plan(script, statuses, START);
        let undone: Vec<_> =
            plan.corrections.iter().map(|correction| correction.recorded).collect();
        let parts: Vec<_> = [
            format!("undo {undone:?}"),
            format!("arrive {:?}", plan.arrivals),
            format!("discharge {:?}", plan.discharges),
            format!("except {:?}", plan.reports[0].1.exceptions),
        ]
        .into_iter()
        .filter(|part| !part.ends_with("[]"))
        .collect();
        assert_eq!(parts.join(" "), expected, "{script}");
        assert_eq!(plan.reports[0].1.accounted_through, statuses.len() as u64);
    }
}

#[test]
fn stay_before_the_booking_is_not_its_stay() {
    let returning = plan("A01 1A v, A02 UCI^1 v, A08 UCI^1 v CUPO-1", &[Booked], NOW);
    assert_eq!((returning.arrivals, returning.discharges), (vec![], vec![]));
    assert!(plan("A01 1A v, A03 1A v, A08 1A v CUPO-1", &[Arrived], NOW).discharges.is_empty());
    assert_eq!(plan("A20 1B U, A01 1A v", &[Arrived], NOW).reports[0].1.exceptions, [1]);
}

#[test]
fn bookings_beyond_the_limit_of_exceptions_are_not_included() {
    let report = &plan("A01 1A v CUPO-300", &[Booked; 300], START).reports[0].1;
    assert_eq!((report.accounted_through, report.exceptions.len()), (256, 256));
}
