//! Move the rest of a series.

use super::book_series::{free_at, is_unavailable};
use crate::model::{Booker, CommitmentId, Horizon, Moment, Place};
use crate::operations::Transfer;
use crate::state::{State, Step};
use crate::{Done, Refusal};
use alloc::vec;
use alloc::vec::Vec;

/// Moves a visit to a slot, and the following booked visits of its series to that slot's service by
/// the same amount of local time. All move or none.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct TransferSeries {
    /// The first visit to move.
    pub commitment: CommitmentId,
    /// Its new slot.
    pub place: Place,
}

impl TransferSeries {
    /// Rejections, in order: those of the [rest of a series](Step::rest_of_series), those of an
    /// unknown place and of a [clinic](State::clinic); then [`Refusal::SeriesBroken`] for a visit
    /// whose new time is unavailable, or any other rejection of a [`Transfer`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let visits = step.rest_of_series(self.commitment)?;
        let to = self.place;
        let service = step.state.service_at(to)?;
        let known = step.state.clinic(service)?;
        let horizon = known.timetable.0.as_ref().map(|timetable| timetable.horizon.clone());
        let clock = Clock(horizon.unwrap_or_default());
        let places = visits.iter().map(|id| Ok(step.state.known(*id)?.place));
        let places = places.collect::<Result<Vec<_>, Refusal>>()?;
        let local = |state: &State, place| clock.local(state.start_of(place));
        let shift = local(step.state, to) - local(step.state, places[0]);
        let mut order: Vec<usize> = (0..visits.len()).collect();
        // A visit may move into the slot of the next one, which must be vacated first.
        if shift > 0 {
            order.reverse();
        }

        let first = CommitmentId(step.state.next_commitment);
        step.atomically(|step| {
            for index in order {
                let starts = clock.moment(local(step.state, places[index]) + shift);
                let mut candidates = vec![to];
                if index > 0 {
                    let (known, wanted) =
                        (step.state.clinic(service)?, step.state.practitioner(to));
                    candidates = free_at(step.state, known, starts, wanted);
                }
                let booker = Booker { follows: index > 0, ..step.booker() };
                let transfer =
                    Transfer { commitment: visits[index], candidates, arrival_seconds: 0 };
                let booking = step.state.known(visits[index])?.clone();
                transfer.move_alone(step, booking, booker).map_err(|why| match why {
                    why if is_unavailable(&why) => Refusal::SeriesBroken { starts },
                    why => why,
                })?;
            }
            Ok(())
        })?;
        places.into_iter().for_each(|place| step.pass_on(place));
        let booked = (0..visits.len()).fold(0, |bits, _| bits << 1 | 1);
        Ok(Done::Series { first, booked })
    }
}

/// Converts between timestamps and a service's local time, using the offsets stored with its
/// schedule.
struct Clock(Horizon);

impl Clock {
    fn offset(&self, at: Moment) -> i64 {
        i64::from(self.0.nearest_offset(at)) * 1_000_000
    }

    /// Local time in microseconds.
    fn local(&self, at: Moment) -> i64 {
        at.micros().cast_signed() + self.offset(at)
    }

    fn moment(&self, local: i64) -> Moment {
        let utc = |offset: i64| Moment::from_micros((local - offset).max(0).cast_unsigned());
        let estimate = utc(self.offset(utc(0)));
        utc(self.offset(estimate))
    }
}
