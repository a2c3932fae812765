//! Which feature level an act, or a field of one, came with. A program that does not know that
//! level could not read it, or would pass over the field and come to another state.

use super::PutSchedule;
use crate::command::Act;
use crate::words::FeatureLevel;

impl Act {
    /// The feature level that a program must know to read this. What the first release had needs no
    /// row. A later act has one, and so has a later field, for where it is set:
    ///
    /// ```text
    /// Self::CallAmbulance(_) => FeatureLevel(9),
    /// Self::Hold(act) if act.companion.0.is_some() => FeatureLevel(9),
    /// ```
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        match self {
            Self::RaiseLevel(act) => act.to,
            Self::HandOut(_) | Self::Tell(_) => FeatureLevel::OWNING,
            Self::ReadList(_) | Self::PutCalendar(_) => FeatureLevel::SHOWING,
            Self::CountBeds(_) => FeatureLevel::COUNTING,
            Self::Report(act) if act.counted.0.is_some() => FeatureLevel::COUNTING,
            Self::Represent(_) | Self::EndRepresentation(_) => FeatureLevel::REPRESENTING,
            Self::Correct(_) => FeatureLevel::CORRECTING,
            Self::EndLogins(_) => FeatureLevel::ENDING_LOGINS,
            Self::Exchange(_) | Self::RecordDeath(_) => FeatureLevel::MINDING,
            Self::Hold(act) if act.another.0.is_some() => FeatureLevel::MINDING,
            Self::SetModality(_) => FeatureLevel::QUOTAS,
            Self::PutSchedule(act) if says_more_than_hours(act) => FeatureLevel::QUOTAS,
            Self::RollSchedule(act) if act.sessions.0.is_some() => FeatureLevel::QUOTAS,
            Self::PutSchedule(_)
            | Self::RollSchedule(_)
            | Self::Attend(_)
            | Self::JoinWaiting(_)
            | Self::LeaveWaiting(_)
            | Self::OfferPlace(_)
            | Self::BookSeries(_) => FeatureLevel::SCHEDULING,
            _ => FeatureLevel::FIRST,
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
