//! The feature level required by each operation and its optional fields. An older binary would fail
//! to decode the operation, or would ignore the field and diverge.

use super::PutSchedule;
use crate::model::{Ending, Feature, FeatureLevel};
use crate::operations::command::Act;

impl Act {
    /// Returns the feature level needed to decode this operation: the one in the operation table,
    /// or that of a newer field if it is set:
    ///
    /// ```text
    /// Self::Hold(operation) if operation.companion.0.is_some() => Feature::Companions.level(),
    /// ```
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        match self {
            Self::RaiseLevel(act) => act.to,
            Self::GrantConsent(act) if act.evidence.0.is_some() => Feature::ConsentEvidence.level(),
            Self::AnswerConsentRequest(act) if act.evidence.0.is_some() => {
                Feature::ConsentEvidence.level()
            }
            Self::PutPolicy(act) if act.policy.evidence.0.is_some() => {
                Feature::ConsentEvidence.level()
            }
            Self::PutPolicy(act) if act.policy.feeders.0.is_some() => {
                Feature::AffiliationFeeders.level()
            }
            Self::Report(act) if act.counted.0.is_some() => Feature::BedCounts.level(),
            Self::Hold(act) if act.another.0.is_some() => Feature::PatientConflicts.level(),
            Self::PutInstitution(act) if act.institution.holidays.0.is_some() => {
                Feature::InstitutionHolidays.level()
            }
            Self::PutFacility(act) if act.profile.address.0.is_some() => {
                Feature::FacilityAddresses.level()
            }
            Self::Correct(act) if act.ended == Some(Ending::Cancelled) => {
                Feature::CancellationUndo.level()
            }
            Self::BookSeries(act) if act.practitioner.0.is_some() => {
                Feature::PractitionerResources.level()
            }
            Self::PutSchedule(act)
                if act.timetable.staffed.0.is_some() || act.layout().is_staffed() =>
            {
                Feature::PractitionerResources.level()
            }
            Self::RollSchedule(act) if act.layout().is_staffed() => {
                Feature::PractitionerResources.level()
            }
            Self::PutSchedule(act) if names_a_practitioner(act) => {
                Feature::ShiftPractitioners.level()
            }
            Self::PutSchedule(act) if says_more_than_hours(act) => Feature::Quotas.level(),
            Self::RollSchedule(act) if act.sessions.0.is_some() => Feature::Quotas.level(),
            _ => self.listed().1,
        }
    }
}

fn says_more_than_hours(act: &PutSchedule) -> bool {
    let said = &act.timetable.schedule;
    act.sessions.0.is_some()
        || said.overbooking.0.is_some()
        || said.contact.0.is_some()
        || said.shifts.iter().chain(&said.extras).any(|shift| shift.quotas.0.is_some())
}

fn names_a_practitioner(act: &PutSchedule) -> bool {
    let said = &act.timetable.schedule;
    said.shifts.iter().chain(&said.extras).any(|shift| shift.practitioner.0.is_some())
        || said.closures.iter().any(|closure| closure.practitioner.0.is_some())
}
