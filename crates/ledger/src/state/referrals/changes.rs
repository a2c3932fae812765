//! Records the changes to a transfer that cupo must report to its crew and on-call staff.

use crate::model::{Referral, Stage, TextKind};

/// Compares a referral before and after any change.
pub(super) fn record(before: &Referral, after: &mut Referral) {
    record_close(before, after);

    let Some(bed) = before.expected_bed().filter(|bed| after.expected_bed() != Some(*bed)) else {
        return;
    };
    if after.stage >= Stage::Arrived && after.stage.is_open() {
        if after.coordination.is_some() {
            let coordination = after.coordination_mut();
            coordination.rerouted = false;
            coordination.texts.iter_mut().for_each(|text| text.outdated = false);
        }
        return;
    }

    if before.has_left() && after.stage.is_open() {
        after.coordination_mut().rerouted = true;
    }
    if !after.texts().is_empty() {
        for text in &mut after.coordination_mut().texts {
            text.outdated |= text.topic.kind == TextKind::OnCall && text.topic.bed == Some(bed);
        }
    }
}

/// Notes that a crew's transfer was closed before the arrival, or has been reopened.
fn record_close(before: &Referral, after: &mut Referral) {
    if before.stage.is_open() == after.stage.is_open() || after.crew().is_none() {
        return;
    }

    let called_off = before.awaits_bed();
    if let Some(crew) = &mut after.coordination_mut().crew {
        crew.resumed = crew.called_off;
        crew.called_off = called_off;
    }
}
