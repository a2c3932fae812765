//! Computes the metrics that count beds, wards and referrals.

use super::catalogue::{
    BEDS_FREE, BEDS_REPORTING, REFERRALS_OVERDUE, REFERRALS_SEARCHING, RESTORE_ITEMS,
    RESTORE_WARDS, WARDS, WARDS_LATE, WARDS_STALE,
};
use super::policy;
use super::samples::Samples;
use crate::bed_monitor::snapshot::{Snapshot, WardRow};
use crate::limits::STALE_FACILITIES_NAMED_MAX;
use api::v1::BedArea;
use ledger::View;
use ledger::model::{Moment, RecoveryReason, Triage};
use occupancy::Beds;
use std::collections::{BTreeMap, BTreeSet};

/// Scans the wards, the open referrals, the worklist of a restore and the policy.
pub(crate) fn measure(view: &View, now: Moment) -> Samples {
    let mut samples = Samples::default();
    let snapshot = Snapshot::take(view, now);
    let mut states: BTreeMap<&str, Vec<&WardRow>> = BTreeMap::new();
    for ward in &snapshot.wards {
        let state = Some(ward.clues.state()).filter(|code| geography::find_state(code).is_some());
        states.entry(state.unwrap_or("other")).or_default().push(ward);
    }
    for (state, wards) in states {
        add_state_metrics(&mut samples, state, &wards);
    }
    samples.set(REFERRALS_SEARCHING, snapshot.searching.get(&0).copied().unwrap_or_default());
    let mut overdue = BTreeMap::from(Triage::ALL.map(|urgency| (urgency, 0_u32)));
    for (_, referral) in view.escalated_referrals() {
        *overdue.entry(referral.escalation_priority()).or_default() += 1;
    }
    for (urgency, count) in overdue {
        samples.add(REFERRALS_OVERDUE, &[urgency_label(urgency)], count);
    }

    let open = view.recovery_items(None).into_iter().filter(|item| !item.dismissed);
    let (wards, others): (Vec<_>, Vec<_>) =
        open.partition(|item| item.reason == Some(RecoveryReason::ReportDue));
    samples.set(RESTORE_WARDS, wards.len());
    samples.set(RESTORE_ITEMS, others.len());

    policy::add(&mut samples, view, now);
    samples
}

fn add_state_metrics(samples: &mut Samples, state: &str, wards: &[&WardRow]) {
    let mut areas: BTreeMap<u8, Beds> = BTreeMap::new();
    for ward in wards {
        *areas.entry(ward.area).or_default() += ward.totals.beds;
    }
    for (area, beds) in areas {
        let area = BedArea::try_from(i32::from(area))
            .unwrap_or_default()
            .as_str_name()
            .trim_start_matches("BED_AREA_")
            .to_ascii_lowercase();
        samples.add(BEDS_FREE, &[state, &area], beds.free);
        samples.add(BEDS_REPORTING, &[state, &area], beds.reporting);
    }
    samples.add(WARDS, &[state], wards.len());
    samples.add(WARDS_LATE, &[state], wards.iter().map(|ward| ward.totals.late_wards).sum::<u32>());
    let stale = || wards.iter().filter(|ward| ward.is_silent);
    let facilities: BTreeSet<&str> = stale().map(|ward| ward.clues.as_str()).collect();
    let mut named: Vec<_> = facilities.into_iter().collect();
    if named.len() > STALE_FACILITIES_NAMED_MAX {
        named.truncate(STALE_FACILITIES_NAMED_MAX);
        named.push("…");
    }
    samples.add(WARDS_STALE, &[state], stale().count()).detail = named.join(", ");
}

/// Returns the value of the `urgency` metric label for a triage level.
pub(super) const fn urgency_label(urgency: Triage) -> &'static str {
    match urgency {
        Triage::Red => "red",
        Triage::Orange => "orange",
        Triage::Yellow => "yellow",
        Triage::Green => "green",
        Triage::Blue => "blue",
    }
}
