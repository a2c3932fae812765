//! Move a visit and the later visits of its series.

use super::book_series::{free_slots_at, is_unavailable};
use crate::model::{Booker, CommitmentId, Horizon, Moment, PendingSeries, Place};
use crate::operations::Transfer;
use crate::state::{ApplyContext, State};
use crate::{Done, Rejection};
use alloc::vec;
use alloc::vec::Vec;

/// Moves a visit to a new slot. The following booked visits of its series move to that slot's
/// service and shift by the same amount of local time. Either all visits move or none does.
/// Its pending visits shift too.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct TransferSeries {
    /// The first visit to move.
    pub commitment: CommitmentId,
    /// Its new slot.
    pub place: Place,
}

impl TransferSeries {
    /// Rejections, in order: those of [`ApplyContext::rest_of_series`], those for an unknown place,
    /// those of [`State::require_open_clinic`]; then [`Rejection::SeriesBroken`] for a visit whose
    /// new time is unavailable, or any other rejection of a [`Transfer`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let visits = context.rest_of_series(self.commitment)?;
        let to = self.place;
        let service = context.state.service_id_of(to)?;
        let clinic = context.state.require_open_clinic(service)?;
        let horizon = clinic.timetable.as_ref().map(|timetable| timetable.horizon.clone());
        let clock = LocalTime(horizon.unwrap_or_default());
        let places = visits
            .iter()
            .map(|id| Ok(context.state.find_commitment(*id)?.place))
            .collect::<Result<Vec<_>, Rejection>>()?;
        let local = |state: &State, place| clock.to_local_micros(state.slot_start_of(place));
        let shift = local(context.state, to) - local(context.state, places[0]);
        let mut order: Vec<usize> = (0..visits.len()).collect();
        // When moving to later times, move the last visit first, because a visit's new slot may be
        // the one that the next visit still occupies.
        if shift > 0 {
            order.reverse();
        }

        let person = context.state.find_commitment(self.commitment)?.person;
        let pending = context.state.pending_series_of(self.commitment);
        let first = CommitmentId(context.state.next_commitment);
        context.atomically(|context| {
            for index in order {
                let starts = clock.to_moment(local(context.state, places[index]) + shift);
                let mut candidates = vec![to];
                if index > 0 {
                    let clinic = context.state.require_open_clinic(service)?;
                    let wanted = context.state.practitioner(to);
                    candidates = free_slots_at(context.state, clinic, starts, wanted);
                }
                let booker = Booker { is_follow_up: index > 0, ..context.booker() };
                let transfer = Transfer {
                    commitment: visits[index],
                    candidates,
                    arrival_seconds: 0,
                    routes: None,
                    options: None,
                };
                let booking = context.state.find_commitment(visits[index])?.clone();
                transfer.move_single_booking(context, booking, booker, None).map_err(
                    |rejection| match rejection {
                        rejection if is_unavailable(&rejection) => {
                            Rejection::SeriesBroken { starts }
                        }
                        rejection => rejection,
                    },
                )?;
            }
            Ok(())
        })?;
        if let Some(old) = pending.filter(|it| it.cancelled.is_none()) {
            let shifted = |start: &Moment| clock.to_moment(clock.to_local_micros(*start) + shift);
            let series = PendingSeries {
                service,
                facility: context.locate_place(to).1,
                practitioner: context.state.practitioner(to),
                starts: old.starts.iter().map(shifted).collect(),
                ..old
            };
            context.store_pending_series(series);
            context.book_pending_visits(service);
        }
        places.into_iter().for_each(|place| context.offer_vacated_slot(person, place));
        let booked = (0..visits.len()).fold(0, |bits, _| bits << 1 | 1);
        Ok(Done::Series { first, booked })
    }
}

/// Converts between timestamps and a service's local time, using the offsets stored with its
/// schedule.
struct LocalTime(Horizon);

impl LocalTime {
    fn offset(&self, at: Moment) -> i64 {
        i64::from(self.0.nearest_offset(at)) * 1_000_000
    }

    /// Converts a timestamp to local time, in microseconds.
    fn to_local_micros(&self, at: Moment) -> i64 {
        at.micros().cast_signed() + self.offset(at)
    }

    fn to_moment(&self, local: i64) -> Moment {
        let utc = |offset: i64| Moment::from_micros((local - offset).max(0).cast_unsigned());
        let estimate = utc(self.offset(utc(0)));
        utc(self.offset(estimate))
    }
}
