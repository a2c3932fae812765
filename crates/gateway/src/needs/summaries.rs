//! The pathways that a summary suggests for a patient whose bed does not depend on it.

use super::suggested_pathways;
use crate::details::repeated::stored_summary;
use crate::state::GatewayState;
use api::convert::need;
use api::v1;
use input::values::need::Hints;
use ledger::View;
use ledger::model::{Case, Place, Status};

/// Returns the pathways that a case's new summary suggests while its patient awaits a bed, apart
/// from the case's own and those of the summary that it had in the view `before`.
pub(crate) fn suggested_by_summary(
    gateway: &GatewayState,
    before: &View,
    case: Case,
    summary: &v1::CaseSummary,
) -> Vec<i32> {
    let view = gateway.replica.view();
    let Some(need) = awaited_need(&view, case, summary) else { return Vec::new() };
    let suggested_by =
        |it: &v1::CaseSummary| suggested_pathways(&view, &Hints::read(&it.reason), &need);

    let mut suggested = suggested_by(summary);
    suggested.retain(|pathway| *pathway != need.pathway());
    if let Some(answered) = stored_summary(gateway, before, case).as_ref().map(suggested_by) {
        suggested.retain(|pathway| !answered.contains(pathway));
    }
    suggested.into_iter().map(i32::from).collect()
}

/// Returns the pathways that a summary suggests for a bed whose ward the caller chose.
pub(crate) fn suggested_for_chosen_ward(view: &View, summary: &v1::CaseSummary) -> Vec<i32> {
    let suggested = suggested_pathways(view, &Hints::read(&summary.reason), &patient_of(summary));
    suggested.into_iter().map(i32::from).collect()
}

/// Returns the need of a case whose patient awaits a bed.
fn awaited_need(view: &View, case: Case, summary: &v1::CaseSummary) -> Option<v1::Need> {
    let referral = match case {
        Case::OfReferral { referral } => referral,
        Case::OfCommitment { commitment } => {
            let booking = view.commitment(commitment)?;
            let Some(referral) = booking.referral() else {
                let is_awaited = matches!(booking.place, Place::Bed(_))
                    && matches!(booking.status, Status::Held | Status::Booked);
                return is_awaited.then(|| patient_of(summary));
            };
            referral
        }
    };
    view.referral(referral).filter(|it| it.awaits_bed()).map(|it| need::message(&it.need))
}

fn patient_of(summary: &v1::CaseSummary) -> v1::Need {
    v1::Need { sex: summary.sex, ..Default::default() }
}
