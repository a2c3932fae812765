//! Checks suspensions against the journal: referrals respect them, and each of them ends.

use crate::cluster::run::NodeHistory;
use ledger::model::{FacilityId, Moment, Suspension, SuspensionReason, SuspensionTarget};
use ledger::{Event, EventKind, ReferralEvent};
use replica::limits::CLOCK_AHEAD_MAX;
use std::collections::BTreeMap;

/// Returns the offers and acceptances of beds that were suspended, other than for saturation.
pub fn check_destinations(history: &NodeHistory) -> Vec<String> {
    let mut current = Vec::new();
    let mut required = BTreeMap::new();
    let mut violations = Vec::new();
    for event in &history.events {
        track(&mut current, event);
        let EventKind::Referral { referral, event: change, .. } = &event.kind else { continue };
        let ward = match change {
            ReferralEvent::Requested { need, .. } => {
                required.insert(*referral, need.required());
                continue;
            }
            ReferralEvent::Offered { service, .. } | ReferralEvent::Accepted { service, .. } => {
                *service
            }
            _ => continue,
        };
        let Some(service) = history.view.service(ward).filter(|it| it.ward.is_some()) else {
            continue;
        };
        let capabilities = required.get(referral).copied().unwrap_or_default();
        let mut targets = vec![SuspensionTarget::AllIntake, SuspensionTarget::Ward(ward)];
        targets.extend(capabilities.iter().map(SuspensionTarget::Capability));
        // A search uses the cluster's time, which may be ahead of the entry's timestamp.
        let latest_search_time = event.moment.plus_seconds(CLOCK_AHEAD_MAX.as_secs());
        for (facility, suspension) in &current {
            if *facility == service.facility
                && suspension.reason != SuspensionReason::Saturation
                && latest_search_time < suspension.until
                && targets.contains(&suspension.target)
            {
                let revision = event.revision.0;
                violations.push(format!(
                    "revision {revision} sends {referral:?} to {ward:?} despite {suspension:?}"
                ));
            }
        }
    }
    violations
}

/// Returns the first suspension that outlived its end time.
pub fn check_endings(history: &NodeHistory) -> Vec<String> {
    let mut current = Vec::new();
    for events in history.events.chunk_by(|first, other| first.moment == other.moment) {
        for event in events {
            track(&mut current, event);
        }
        if let Some(violation) = find_overdue(&current, events[0].moment) {
            return vec![violation];
        }
    }
    find_overdue(&current, history.moment).into_iter().collect()
}

fn find_overdue(current: &[(FacilityId, Suspension)], now: Moment) -> Option<String> {
    let (facility, suspension) = current.iter().find(|(_, it)| it.until <= now)?;
    Some(format!("at {now}, {facility:?} still has {suspension:?}"))
}

fn track(current: &mut Vec<(FacilityId, Suspension)>, event: &Event) {
    let (facility, target, new) = match event.kind {
        EventKind::Suspended { facility, suspension } => {
            (facility, suspension.target, Some((facility, suspension)))
        }
        EventKind::Resumed { facility, target } => (facility, target, None),
        _ => return,
    };
    current.retain(|(at, old)| *at != facility || old.target != target);
    current.extend(new);
}
