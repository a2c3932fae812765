//! Join the waiting list of a service.

use crate::limits::{UTC_OFFSETS_MAX, WAITING_ENTRIES_MAX, WAITING_SECONDS_MAX};
use crate::model::{Ending, Feature, Moment, PersonId, ServiceId, WaitingEntry, WaitingHours};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Adds a patient to the waiting list for a time window. An existing entry keeps its position and
/// gets the new window and hours, and an offer outside them passes to the next patient.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct JoinWaiting {
    /// The service.
    pub service: ServiceId,
    /// The patient.
    pub person: PersonId,
    /// The earliest acceptable slot start (inclusive).
    pub earliest: Moment,
    /// The latest acceptable slot start (exclusive), capped at a year ahead.
    pub latest: Moment,
    /// The days and hours that suit the patient; unset for all.
    #[added(WaitingHours)]
    pub hours: Option<Arc<WaitingHours>>,
}

impl JoinWaiting {
    /// Rejections, in order: those of
    /// [`State::require_open_clinic`](crate::state::State::require_open_clinic),
    /// [`Rejection::OtherPerson`], [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::PersonDied`], lack of a legal basis for booking there now,
    /// [`Rejection::NotYours`], [`Rejection::OrderRequired`], [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { service, person, earliest, latest, hours } = self.clone();
        let now = context.moment;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let record = context.state.require_open_clinic(service)?;
        context.check_on_behalf_matches(Some(person))?;
        context.state.check_may_join_waiting(service, person, now)?;
        let latest = latest.min(now.plus_seconds(WAITING_SECONDS_MAX));
        let entry = match context.state.waiting_entry(record, person) {
            Some(entry) => {
                context.check_waiting_entry_access(record, entry)?;
                WaitingEntry { earliest, latest, hours, ..entry.clone() }
            }
            None if record.intake.needs_order_from(context.booker()) => {
                return Err(Rejection::OrderRequired);
            }
            None if record.waiting_entries().len() >= WAITING_ENTRIES_MAX => {
                return Err(Rejection::OutOfBounds { bound: Limit::Waiters });
            }
            None => WaitingEntry {
                person,
                author,
                since: now,
                earliest,
                latest,
                offered: Vec::new(),
                hold: None,
                hours,
            },
        };
        let offsets = entry.hours.as_ref().map_or(0, |hours| hours.offsets.len());
        if latest <= entry.earliest_offer_start(now) || offsets > UTC_OFFSETS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::WaitingTime });
        }

        let offer = context.state.offered_hold(&entry, now);
        context.store_waiting_entry(service, entry.clone());
        if context.state.level.supports(Feature::NoDuplicateVisits)
            && let Some(hold) = offer
            && let Ok(place) = context.state.find_commitment(hold).map(|hold| hold.place)
            && !entry.suits(context.state.slot_start_of(place))
        {
            context.end_commitment(hold, Ending::Released);
            context.offer_to_waiting_list(place);
        }
        Ok(Done::Empty)
    }
}
