//! Offer a slot to a patient on a waiting list.

use crate::limits::{WAITING_ENTRIES_TRIED_MAX, WAITING_HOLD_SECONDS};
use crate::model::{Feature, PersonId, Place, WaitingEntry};
use crate::operations::{Hold, HoldOrBook};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};
use alloc::vec;
use alloc::vec::Vec;

/// Holds a slot for a waiting patient, in the name of the caller who added them to the list. It is
/// an ordinary hold, which is later confirmed or released, or expires. The same slot is never
/// offered to a patient twice.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct OfferPlace {
    /// The slot.
    pub place: Place,
    /// The waiting patient.
    pub person: PersonId,
}

impl OfferPlace {
    /// Rejections, in order: [`Rejection::NotWaiting`] if the patient has no entry that this slot
    /// can be offered to, then those of a [`Hold`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { place, person } = self.clone();
        let (service, record) =
            context.state.service_of(place).map_err(|_| Rejection::NotWaiting)?;
        let mut entry = context
            .state
            .waiting_entry(record, person)
            .filter(|candidate| context.entry_accepts_place(candidate, place))
            .ok_or(Rejection::NotWaiting)?
            .clone();
        let hold = Hold::with_defaults(
            vec![place],
            HoldOrBook::Hold { seconds: WAITING_HOLD_SECONDS },
            Some(person),
        );
        let caller = context.author.replace(entry.author);
        let granted = hold.grant(context, None);
        context.author = caller;
        let granted = granted?;

        entry.offered.push(place);
        entry.hold = Some(granted.first);
        context.apply_schedule_event(ScheduleEvent::PlaceOffered { service, entry });
        Ok(Done::Granted(granted))
    }
}

impl ApplyContext<'_> {
    fn entry_accepts_place(&self, entry: &WaitingEntry, place: Place) -> bool {
        let start = self.state.slot_start_of(place);
        let is_sooner = |service| start < self.state.latest_offer_start(service, entry);
        let precedes_result = |service| self.state.offer_precedes_result(service, entry, start);
        entry.earliest_offer_start(self.moment) <= start
            && entry.suits(start)
            && !entry.offered.contains(&place)
            && !entry.is_exhausted(self.moment)
            && self.state.offered_hold(entry, self.moment).is_none()
            && self.state.service_id_of(place).is_ok_and(is_sooner)
            && !self.state.service_id_of(place).is_ok_and(precedes_result)
    }

    /// Offers a slot that was just freed to the first suitable waiting patient, before another
    /// caller can book it. Patients who ignored their last offer are skipped here, because they may
    /// be asleep and the ledger cannot tell whether it is night where they are.
    pub(crate) fn offer_to_waiting_list(&mut self, place: Place) {
        if !self.state.level.supports(Feature::ImmediateOffers) || matches!(place, Place::Bed(_)) {
            return;
        }
        let Ok((_, service)) = self.state.service_of(place) else { return };
        let suited = service
            .waiting_entries()
            .iter()
            .filter(|candidate| self.entry_accepts_place(candidate, place));
        let responsive = suited
            .filter(|candidate| !self.state.ignored_last_offer(candidate))
            .take(WAITING_ENTRIES_TRIED_MAX);
        let people: Vec<_> = responsive.map(|candidate| candidate.person).collect();
        let caller_context = core::mem::take(&mut self.caller);
        for person in people {
            if (OfferPlace { place, person }).apply(self).is_ok() {
                break;
            }
        }
        self.caller = caller_context;
    }
}
