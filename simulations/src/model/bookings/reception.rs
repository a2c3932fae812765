//! The options with which a facility books and moves visits in its own slots.

use crate::model::{Commitment, Model};
use ledger::model::{
    Booker, CommitmentId, MoveOptions, Place, Role, Status, Text, VisitFlags, VisitOptions,
};
use ledger::operations::{Arrive, Cancel, CancelImported, Hold, HoldOrBook, Transfer};
use ledger::{Done, Granted, Limit, Rejection};

pub(super) const OVERBOOKED: &str = "sobrecupo de recepción";

impl Model {
    pub(super) fn grant_visit(
        &mut self,
        operation: &Hold,
        options: &VisitOptions,
    ) -> Result<Granted, Rejection> {
        let VisitFlags { walk_in, promised, .. } = options.flags;
        let places: Vec<_> =
            operation.items.iter().flat_map(|item| item.candidates.iter().copied()).collect();
        self.check_visit_options(&places, walk_in)?;
        if let Some(promised) = promised {
            let mut starts = places.iter().map(|place| self.slot_start_or_zero(*place).seconds());
            if operation.items.len() > 1
                || starts.any(|start| start.abs_diff(promised.seconds()) >= 86_400)
            {
                return Err(Rejection::OutOfBounds { bound: Limit::AgendaTime });
            }
        }

        let mut after = self.clone();
        let mut result = after.grant_places(operation, None);
        if options.overbook && result.as_ref().is_err_and(lacks_room) {
            let booker = Booker { is_extra_walk_in: walk_in, ..self.booker() };
            let extra = Hold { overcapacity: Text::new(OVERBOOKED).ok(), ..operation.clone() };
            result = after.grant_as_booker(booker, &extra, None);
        }
        let granted = result?;

        if walk_in && operation.terms == HoldOrBook::Book {
            for id in after.commitments[&granted.first].group(granted.first) {
                after.arrive(&Arrive::now(id))?;
            }
        }
        *self = after;
        Ok(granted)
    }

    pub(super) fn move_own_visit(
        &mut self,
        operation: &Transfer,
        booking: &Commitment,
        options: MoveOptions,
    ) -> Result<Granted, Rejection> {
        self.check_visit_options(&operation.candidates, options.keep_arrival)?;
        self.check_visit_options(&[booking.place], options.keep_arrival)?;

        let mut after = self.clone();
        let mut result = after.move_single_booking(operation, booking, self.booker(), false);
        if options.overbook && result.as_ref().is_err_and(lacks_room) {
            result = after.move_single_booking(operation, booking, self.booker(), true);
        }
        let granted = result?;

        let facility = |place| self.service_of(place).map(|id| self.services[&id].facility);
        let stays = facility(booking.place) == facility(after.commitments[&granted.first].place);
        if options.keep_arrival && booking.status == Status::Arrived && stays {
            after.arrive(&Arrive::now(granted.first))?;
            after.change_commitment(granted.first, |it| it.extras.arrived = booking.extras.arrived);
        }
        *self = after;
        Ok(granted)
    }

    pub(crate) fn cancel_imported(
        &mut self,
        operation: &CancelImported,
    ) -> Result<Done, Rejection> {
        let commitment = operation.commitment;
        let flags = flags_of(&self.live_booking(commitment)?);
        flags.import.ok_or(Rejection::WrongKind)?;

        self.cancel(&Cancel { commitment })?;
        self.change_commitment(commitment, |booking| {
            booking.extras.dispute = Text::new("importada por error").ok();
            if flags.silent {
                booking.extras.cancelled_visit = None;
            }
        });
        Ok(Done::Empty)
    }

    fn check_visit_options(
        &self,
        places: &[Place],
        records_arrival: bool,
    ) -> Result<(), Rejection> {
        match self.author.map(|author| author.role) {
            None | Some(Role::Citizen | Role::Auditor) => Err(Rejection::RoleMissing),
            Some(Role::Desk) if records_arrival => Err(Rejection::RoleMissing),
            _ if places.iter().any(|it| matches!(it, Place::Bed(_))) => Err(Rejection::WrongKind),
            _ => Ok(()),
        }
    }

    pub(super) fn check_second_visit(
        &self,
        operation: &Hold,
        place: Place,
    ) -> Result<(), Rejection> {
        let is_requested = operation.visit.as_ref().is_some_and(|it| it.reject_second_visit);
        if !is_requested || operation.person.is_none() {
            return Ok(());
        }

        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let start = self.slot_start_or_zero(place);
        let mut booking = Vec::<CommitmentId>::new();
        for (id, other) in &self.commitments {
            let is_earlier_consultation = self.level.0 >= 12
                && other.status == Status::Arrived
                && self.slot_start_or_zero(other.place).plus_seconds(43_200) <= start;
            if matches!(other.status, Status::Booked | Status::Arrived)
                && !is_earlier_consultation
                && other.person.map(resolve) == operation.person.map(resolve)
                && self.service_of(other.place) == self.service_of(place)
                && self.moment < self.start_time(other.place).plus_seconds(43_200)
                && !other.group(*id).iter().any(|member| booking.contains(member))
            {
                booking.push(*id);
            }
        }
        if self.level.0 >= 12 {
            booking.sort_by_key(|id| {
                let other = self.slot_start_or_zero(self.commitments[id].place);
                other.seconds().abs_diff(start.seconds())
            });
        }
        booking.truncate(32);
        if booking.is_empty() { Ok(()) } else { Err(Rejection::SecondVisit { booking }) }
    }

    pub(super) fn initial_flags(&self, operation: &Hold, place: Place) -> VisitFlags {
        let Some(options) = &operation.visit else { return VisitFlags::default() };
        let promised = options.flags.promised.filter(|it| *it != self.slot_start_or_zero(place));
        VisitFlags { promised, ..options.flags }
    }

    pub(crate) fn flags_after_move(&self, moved: &Commitment, place: Place) -> VisitFlags {
        let flags = flags_of(moved);
        let is_today = self.slot_start_or_zero(place) < self.moment.plus_seconds(43_200);
        match moved.extras.transferred_from.and_then(|id| self.commitments.get(&id)) {
            Some(previous) if previous.place == place => flags_of(previous),
            _ => VisitFlags {
                walk_in: flags.walk_in && is_today,
                promised: None,
                import: None,
                ..flags
            },
        }
    }
}

fn flags_of(booking: &Commitment) -> VisitFlags {
    booking.extras.visit.as_deref().map_or_else(VisitFlags::default, |flags| *flags)
}

const fn lacks_room(rejection: &Rejection) -> bool {
    use Rejection::{Blocked, OtherQuota, PractitionerBusy, Reserved, SlotBegun, Taken};
    matches!(rejection, Taken | Reserved | OtherQuota | PractitionerBusy | SlotBegun | Blocked)
}
