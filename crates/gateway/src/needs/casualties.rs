//! The needs of an incident's groups of patients.

use super::record::Record;
use super::{Requester, Stated, assess};
use crate::errors::ApiError;
use api::convert::incident::group_need;
use api::v1::{self, need::Kind};
use api::{FieldError, Problem};
use input::values::need::ParsedNeed;
use ledger::View;
use ledger::model::Moment;

/// Returns the groups with their assessed needs, for a request that was made at `time`.
pub(crate) fn assess_groups(
    view: &View,
    groups: &[v1::PatientGroup],
    time: Moment,
) -> Result<Vec<v1::PatientGroup>, ApiError> {
    let assess_group = |(index, group): (usize, &v1::PatientGroup)| {
        let (need, summary) = read(group).map_err(|error| error.within_item("groups", index))?;
        let stated = Stated {
            summary: summary.as_ref(),
            ..Stated::new(Some(&need), group.triage, Requester::Incident, time)
        };
        let need = assess(view, &stated, &Record::UNKNOWN)?.need;
        Ok(v1::PatientGroup { need, description: String::new(), ..*group })
    };
    groups.iter().enumerate().map(assess_group).collect()
}

/// Returns the need that a group states, and the summary in its description.
fn read(group: &v1::PatientGroup) -> Result<(v1::Need, Option<v1::CaseSummary>), FieldError> {
    let stated = group_need(group.need.clone(), None, None);
    if group.description.is_empty() {
        return Ok((stated, None));
    }

    let age_group = match stated.kind {
        Some(Kind::Bed(bed)) => Some(bed.age_group).filter(|it| *it != 0),
        _ => None,
    };
    let pathway = (stated.pathway != 0 || stated.no_pathway).then_some(stated.pathway);
    if stated != group_need(None, age_group, pathway) {
        return Err(FieldError::new("need", Problem::MutuallyExclusive { other: "description" }));
    }

    let mut typed = ParsedNeed::parse(&group.description)
        .map_err(|error| FieldError::inconsistent("description", error.texts()))?;
    if typed.bed.area == 0 && typed.specialty == 0 {
        typed.set_area(v1::BedArea::Emergency);
    }

    let need = group_need(Some(typed.to_partial_need()), age_group, pathway);
    // The need has the age, which the group's own age group may have replaced.
    Ok((need, Some(v1::CaseSummary { reason: typed.summary.reason, ..Default::default() })))
}
