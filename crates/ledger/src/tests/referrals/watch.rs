//! Destinations that stop being right for a patient, who needs a CT scanner 900 seconds away.

use super::alerts::{BOOKED, DEPARTS, assert_referral};
use crate::model::BedAlert::{LacksCapability, OutsideHours, PastTimeLimit, Suspended, Unsuitable};
use crate::model::{
    Capability, CapabilityHours, CapabilitySet, CommitmentId, DeclaredCapability,
    FacilityCapabilities, ReferralId, Stage, Treatment, TreatmentTier,
};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{Operation, Outcome};
use alloc::sync::Arc;
use alloc::vec::Vec;
use alloc::{format, vec};

/// A scanner that shuts at second 3600.
fn scanner() -> DeclaredCapability {
    let hours = vec![CapabilityHours { weekday: 4, start_minute: 0, end_minute: 60 }];
    DeclaredCapability { capability: Capability::CT, is_absent: false, hours }
}

fn apply_edited(script: &mut Script, line: &str, edit: impl FnOnce(&mut Operation)) {
    let (moment, mut command) = script.parse_line(line);
    edit(&mut command.operation);
    let applied = script.ledger.apply(moment, &[command], &mut script.events);
    assert!(!matches!(applied[0].outcome, Outcome::Rejected(_)), "{line}");
}

fn import(script: &mut Script, second: u32, declared: Option<DeclaredCapability>) {
    apply_edited(script, &format!("{second} o1 facility OCIMB000011"), |operation| {
        let Operation::PutFacility(put) = operation else { unreachable!() };
        let all = FacilityCapabilities { declared: Vec::from_iter(declared), offsets: Vec::new() };
        put.profile.capabilities = Some(Arc::new(all));
    });
}

fn booked(level: u8, declared: Option<DeclaredCapability>, limit: Option<u32>) -> Script {
    let mut script = check(&format!(
        "
        0 o1 level {level} => ok
        0 d1 refer icu triage=red requires=ct stroke=1 => referral 0 Searching round 0
        "
    ));
    import(&mut script, 0, declared);
    apply_edited(&mut script, "1 - notify 0 OCIMB000011/icu rows=1", |operation| {
        let Operation::MakeOffers(offers) = operation else { unreachable!() };
        let treatment = limit.map(|limit_seconds| Treatment {
            tier: TreatmentTier::Primary,
            capabilities: CapabilitySet::default(),
            limit_seconds,
            door_seconds: None,
        });
        Arc::make_mut(&mut offers.offering.decision).treatment = treatment;
    });
    assert_referral(&script, 0, Stage::Accepted, None);
    script
}

#[test]
fn arrival_announced_after_closing_alerts_from_level_eleven() {
    for (level, alert) in [(10, None), (11, Some(OutsideHours))] {
        let mut script = booked(level, Some(scanner()), None);
        script.lines(&DEPARTS.replace("900", "3600"));
        assert_referral(&script, 0, Stage::Departed, alert);

        script.lines(&DEPARTS.replace("900", "3599"));
        assert_referral(&script, 0, Stage::Departed, None);
    }
}

#[test]
fn delay_alerts_without_any_command() {
    for (departure, stage, limit, second, alert) in [
        ("", Stage::Accepted, None, 2_700, OutsideHours),
        (DEPARTS, Stage::Departed, None, 3_600, OutsideHours),
        ("", Stage::Accepted, Some(2_000), 1_101, PastTimeLimit),
        (DEPARTS, Stage::Departed, Some(2_000), 2_001, PastTimeLimit),
        // The sender knew that this limit could not be met.
        ("", Stage::Accepted, Some(600), 2_700, OutsideHours),
    ] {
        let mut script = booked(11, Some(scanner()), limit);
        script.lines(departure);
        script.lines(&format!("{} - tick => ok", second - 1));
        assert_referral(&script, 0, stage, None);

        script.lines(&format!("{second} - tick => ok"));
        assert_referral(&script, 0, stage, Some(alert));
    }
}

#[test]
fn import_that_removes_a_capability_alerts_until_it_is_back() {
    let absent = Some(DeclaredCapability { is_absent: true, ..scanner() });
    for (before, after, alert) in [
        (Some(scanner()), None, Some(LacksCapability)),
        (Some(scanner()), absent.clone(), Some(LacksCapability)),
        (None, absent, Some(LacksCapability)),
        (None, None, None),
    ] {
        let mut script = booked(11, before, None);
        import(&mut script, 2, after);
        assert_referral(&script, 0, Stage::Accepted, alert);

        import(&mut script, 3, Some(scanner()));
        assert_referral(&script, 0, Stage::Accepted, None);
    }
}

#[test]
fn new_sex_restriction_alerts() {
    let mut script = booked(11, None, None);
    script.lines("2 f1 intake OCIMB000011/icu female=1 => ok");
    assert_referral(&script, 0, Stage::Accepted, Some(Unsuitable));
}

#[test]
fn moved_booking_is_watched_unless_the_patient_had_arrived() {
    for (arrival, alert) in [("", Some(LacksCapability)), ("2 f1 arrive 0 => ok", None)] {
        let mut script = booked(11, Some(scanner()), None);
        script.lines(arrival);
        script.lines("3 o1 transfer 0 OCIMS000015/icu => granted 1 at 0\n4 - tick => ok");
        assert_referral(&script, 0, Stage::Accepted, alert);
    }
}

#[test]
fn capability_is_watched_until_the_admission() {
    let mut script = booked(11, Some(scanner()), None);
    script.lines("900 f1 arrive 0 => ok\n4000 f1 suspend OCIMB000011 all lasts=600 => ok");
    assert_referral(&script, 0, Stage::Arrived, None);

    script.lines("4001 f1 suspend OCIMB000011 ct lasts=600 => ok");
    assert_eq!(script.ledger.referral_alert(ReferralId(0)), Some(Suspended));
    assert_eq!(script.ledger.bed_alert(CommitmentId(0)), Some(Suspended));

    script.lines("4002 f1 advance 0 admitted => referral 0 Admitted round 2 by 0");
    assert_referral(&script, 0, Stage::Admitted, None);
}

#[test]
fn capability_that_a_repeated_request_adds_is_watched() {
    let mut script = check(&BOOKED.replace("level 10", "level 11"));
    import(&mut script, 2, Some(scanner()));
    script.line("3 d1 refer icu triage=red person=1 from=OCIMB000023 requires=ct");
    assert_referral(&script, 0, Stage::Accepted, None);

    import(&mut script, 4, None);
    assert_referral(&script, 0, Stage::Accepted, Some(LacksCapability));
}

#[test]
fn neurosurgery_is_watched_for_a_severe_casualty() {
    let mut script = check(
        "
        0 o1 level 11 => ok
        0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
        1 d1 incident new 11 => referral 0 Searching round 0
        ",
    );
    let surgery = DeclaredCapability { capability: Capability::NEUROSURGERY, ..scanner() };
    import(&mut script, 1, Some(surgery));
    script.lines("2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0");

    for (line, alert) in [
        ("3 f1 suspend OCIMB000011 neurosurgery lasts=60", None),
        ("4 d1 triage 0 triage=red", Some(Suspended)),
        ("63 - tick", None),
        ("3600 - tick", Some(OutsideHours)),
    ] {
        script.line(line);
        assert_referral(&script, 0, Stage::Accepted, alert);
    }
}

#[test]
fn onset_can_be_corrected_until_the_arrival() {
    let mut script = booked(11, Some(scanner()), Some(1_000));
    script.lines("500 d1 onset 0 450 => referral 0 Accepted round 3 by 0");
    assert_referral(&script, 0, Stage::Accepted, None);

    script.lines("500 d1 onset 0 100 => referral 0 Accepted round 4 by 0");
    assert_referral(&script, 0, Stage::Accepted, Some(PastTimeLimit));

    script.lines(
        "501 d2 onset 0 450 => NotYours
        502 f1 arrive 0 => ok
        503 d1 onset 0 450 => WrongStage",
    );
    booked(10, None, None).lines("2 d1 onset 0 1 => UpgradeUnfinished");
}

#[test]
fn arrival_can_be_recorded_with_a_time_since_the_booking() {
    let mut script = check(
        "0 o1 level 11 => ok
        1000 d1 book OCIMB000011/icu => granted 0 at 0
        2000 f1 arrive 0 at=600 => OutOfBounds ArrivalSeconds
        2000 f1 arrive 0 at=2400 => OutOfBounds ArrivalSeconds",
    );
    script.lines("2000 f1 arrive 0 at=1500 => ok");

    let booking = script.ledger.commitment(CommitmentId(0)).unwrap();
    assert!(booking.had_arrived_by(booking.granted.plus_seconds(500)));
    assert!(!booking.had_arrived_by(booking.granted.plus_seconds(499)));
    booked(10, None, None).lines("2 f1 arrive 0 at=1 => UpgradeUnfinished");
}
