//! The options with which a facility books and moves visits in its own slots.
//!
//! The ledger itself tries the free slots before it overbooks a walk-in. If the caller chose, two
//! counters could both see the last place as free, and neither would ask to overbook.

use super::arrive::Arrive;
use super::hold::{Hold, HoldOrBook};
use super::transfer::Transfer;
use crate::limit_kind::Limit;
use crate::limits::{PROMISE_OFFSET_SECONDS_MAX, REASON_BYTES_MAX, SAME_DAY_SECONDS};
use crate::model::{
    Booker, Commitment, CommitmentId, Feature, MoveOptions, Place, Role, Status, Text, VisitFlags,
    VisitOptions,
};
use crate::outcome::Granted;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

impl Hold {
    /// Grants slots, and records a walk-in's arrival. Rejections, in order: those of
    /// [`check_options`], [`Rejection::OutOfBounds`] for the promised time, those of the grant, and
    /// those of [`Arrive`].
    pub(super) fn grant_visit(
        &self,
        context: &mut ApplyContext<'_>,
        options: &VisitOptions,
    ) -> Result<Granted, Rejection> {
        let candidates = || self.items.iter().flat_map(|item| &item.candidates);
        check_options(context, candidates(), options.flags.walk_in)?;
        if let Some(promised) = options.flags.promised {
            let is_near = |place: &Place| {
                let start = context.state.slot_start_of(*place);
                start.seconds().abs_diff(promised.seconds()) < PROMISE_OFFSET_SECONDS_MAX
            };
            if self.items.len() > 1 || !candidates().all(is_near) {
                return Err(Rejection::OutOfBounds { bound: Limit::AgendaTime });
            }
        }

        if !options.flags.walk_in || self.terms != HoldOrBook::Book {
            return self.grant_or_overbook(context, options);
        }
        context.atomically(|context| {
            let granted = self.grant_or_overbook(context, options)?;
            for item in 0..u64::from(granted.items) {
                Arrive::now(CommitmentId(granted.first.0 + item)).apply(context)?;
            }
            Ok(granted)
        })
    }

    fn grant_or_overbook(
        &self,
        context: &mut ApplyContext<'_>,
        options: &VisitOptions,
    ) -> Result<Granted, Rejection> {
        match self.grant(context, None) {
            Err(rejection) if options.overbook && lacks_room(&rejection) => {
                let booker = Booker { is_extra_walk_in: options.flags.walk_in, ..context.booker() };
                let extra = Self { overcapacity: Some(overbooking_reason()?), ..self.clone() };
                extra.grant_with_booker(booker, context, None)
            }
            result => result,
        }
    }
}

impl Transfer {
    /// Moves one visit. Rejections, in order: those of [`check_options`], of the move, and of
    /// [`Arrive`].
    pub(super) fn move_visit(
        &self,
        context: &mut ApplyContext<'_>,
        booking: &Commitment,
        options: MoveOptions,
    ) -> Result<Granted, Rejection> {
        let places = self.candidates.iter().chain([&booking.place]);
        check_options(context, places, options.keep_arrival)?;

        context.atomically(|context| {
            let booker = context.booker();
            let granted = match self.move_single_booking(context, booking.clone(), booker, None) {
                Err(rejection) if options.overbook && lacks_room(&rejection) => {
                    let reason = Some(overbooking_reason()?);
                    self.move_single_booking(context, booking.clone(), booker, reason)?
                }
                result => result?,
            };

            let stays = context.facility_of(granted.first) == context.facility_of(self.commitment);
            if options.keep_arrival && booking.status == Status::Arrived && stays {
                Arrive::now(granted.first).apply(context)?;
                context.state.commitments.update(granted.first.0, |moved| {
                    moved.extras_mut().arrived = booking.arrived();
                });
            }
            Ok(granted)
        })
    }
}

impl ApplyContext<'_> {
    /// Returns a booking's flags after a move to `place`. Moving it back restores its old ones,
    /// except for a later choice about its messages.
    pub(super) fn flags_after_move(&self, booking: &Commitment, place: Place) -> VisitFlags {
        let previous =
            booking.extras().transferred_from.and_then(|id| self.state.commitments.get(id.0));
        if let Some(previous) = previous.filter(|previous| previous.place == place) {
            let source =
                if self.state.level.supports(Feature::VisitMessages) { booking } else { previous };
            return VisitFlags { silent: source.visit_flags().silent, ..previous.visit_flags() };
        }

        let flags = booking.visit_flags();
        let walk_in = flags.walk_in
            && self.state.slot_start_of(place) < self.moment.plus_seconds(SAME_DAY_SECONDS);
        VisitFlags { silent: flags.silent, walk_in, ..VisitFlags::default() }
    }
}

/// Rejections, in order: [`Rejection::RoleMissing`] for a caller who is not staff, or for a desk
/// that would record an arrival; [`Rejection::WrongKind`] for a bed.
fn check_options<'a>(
    context: &ApplyContext<'_>,
    mut places: impl Iterator<Item = &'a Place>,
    records_arrival: bool,
) -> Result<(), Rejection> {
    let is_allowed = match context.author.map(|author| author.role) {
        Some(Role::Facility | Role::Operator) => true,
        Some(Role::Desk) => !records_arrival,
        _ => false,
    };
    if !is_allowed {
        return Err(Rejection::RoleMissing);
    }
    if places.any(|place| matches!(place, Place::Bed(_))) {
        return Err(Rejection::WrongKind);
    }
    Ok(())
}

/// Whether overbooking may help. A blocked candidate can hide another one's rejection.
pub(super) const fn lacks_room(rejection: &Rejection) -> bool {
    matches!(
        rejection,
        Rejection::Taken
            | Rejection::Reserved
            | Rejection::OtherQuota
            | Rejection::PractitionerBusy
            | Rejection::SlotBegun
            | Rejection::Blocked
    )
}

fn overbooking_reason() -> Result<Text<REASON_BYTES_MAX>, Rejection> {
    Text::new("sobrecupo de recepción").map_err(|_| Rejection::Internal)
}
