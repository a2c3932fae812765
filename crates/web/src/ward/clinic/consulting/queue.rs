//! The day's patients of one practitioner, in the order in which they are called.

use crate::components::staff::login_resource;
use crate::components::{datetime, places};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ward::clinic::agenda::join_long_visits;
use crate::ward::clinic::period::{Appointment, Clinic};
use crate::ward::clinic::practitioners;
use api::Order as _;
use api::convert::service::is_study;
use api::v1::service_kind::Kind;
use api::v1::{self, CommitmentStatus as Status};
use ledger::limits::SAME_DAY_SECONDS;
use std::collections::BTreeSet;

pub struct Queue<'a> {
    pub clinic: Clinic<'a>,
    /// The facility's practitioners.
    pub practitioners: BTreeSet<u32>,
    /// The user's display name.
    pub name: Option<v1::DisplayName>,
    /// Whose list this is; `None` for the whole facility's.
    pub practitioner: Option<u32>,
    /// Sorted by time.
    pub visits: Vec<Appointment>,
    /// Whether the visits that have ended are missing.
    pub lacks_ended: bool,
}

impl<'a> Queue<'a> {
    /// Fetches the list in the `practitioner` field, where 0 is the facility's, or else the user's.
    pub async fn fetch(context: &'a RequestContext<'a>) -> Result<Self, PageError> {
        let clinic = Clinic::fetch(context).await?;
        let schedules = clinic.schedules().await?;
        let login = context.caller.author.as_ref().map(login_resource);
        let names = context.fetch_staff_names(Vec::from_iter(login.clone())).await;
        let name = login.and_then(|login| names.get(&login).cloned());
        let practitioners = practitioners::scheduled(&schedules);
        let own = name.as_ref().and_then(|name| name.practitioner);
        let chosen = context.fields.parsed("practitioner").or(own);
        let practitioner = chosen.filter(|number| practitioners.contains(number));

        // A slot without a practitioner belongs to all who work in its service.
        let works_in = |number: u32, service: &String| {
            let own = schedules.iter().filter(|schedule| schedule.service == *service);
            own.flat_map(|schedule| &schedule.shifts).any(|shift| shift.practitioner == number)
        };
        let is_listed = |booking: &v1::Commitment| match practitioner {
            Some(number) if booking.practitioner == 0 => works_in(number, &booking.service),
            Some(number) => booking.practitioner == number,
            None => {
                let kind = places::service_kind(&clinic.facility, &booking.service);
                !matches!(kind.and_then(|it| it.kind), Some(Kind::Outpatient(it)) if is_study(it))
            }
        };

        let today = clinic.today;
        let mut found = clinic.with_ended(clinic.bookings_on(today).await?, today..=today).await?;
        found.all.retain(|Appointment { booking, date, .. }| {
            // A night shift's patients stay on the list after midnight.
            let has_just_come = booking.arrive_time.is_some_and(|time| {
                context.now.seconds_since(datetime::moment(time)) < SAME_DAY_SECONDS
            });
            booking.status() != Status::Held
                && (*date == today || has_just_come)
                && (is_listed(booking) || is_own_consultation(context, booking))
        });
        join_long_visits(&mut found.all);

        let lacks_ended = found.lacks_ended;
        Ok(Self { clinic, practitioners, name, practitioner, visits: found.all, lacks_ended })
    }

    /// Returns the patient whom the user is seeing.
    pub fn current(&self) -> Option<&Appointment> {
        self.visits.iter().find(|it| is_own_consultation(self.clinic.context, &it.booking))
    }

    /// Returns the patients in the waiting room, next one first.
    pub fn waiting(&self) -> Vec<&Appointment> {
        let mut all: Vec<_> = self.visits.iter().filter(|it| is_waiting(&it.booking)).collect();
        all.order_by_key(|it| turn(it));
        all
    }
}

pub fn is_own_consultation(context: &RequestContext<'_>, booking: &v1::Commitment) -> bool {
    booking.consultation_author.is_some() && booking.consultation_author == context.caller.author
}

fn is_waiting(booking: &v1::Commitment) -> bool {
    booking.status() == Status::Arrived && booking.consultation_time.is_none()
}

/// Returns a patient's turn: the time of their appointment or, if they came late, of their arrival.
fn turn(visit: &Appointment) -> (i64, u64) {
    let start = visit.start.seconds;
    (visit.booking.arrive_time.map_or(start, |time| time.seconds.max(start)), visit.booking.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use calendar::LocalDate;
    use prost_types::Timestamp;

    #[test]
    fn neither_an_early_nor_a_late_patient_passes_a_punctual_one() {
        let at = |minute: i64| Timestamp { seconds: minute * 60, nanos: 0 };
        let visit = |start, arrival| Appointment {
            booking: v1::Commitment { arrive_time: Some(at(arrival)), ..Default::default() },
            start: at(start),
            date: LocalDate::new(2027, 1, 5).unwrap(),
        };

        let punctual = turn(&visit(30, 25));
        assert!(punctual < turn(&visit(60, 0)));
        assert!(punctual < turn(&visit(0, 40)));
    }
}
