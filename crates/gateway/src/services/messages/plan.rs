//! Decides which message to send a patient next, by comparing a visit's current state with the last
//! message about it. The decision does not depend on individual events, so missing an event cannot
//! lose a message.

use super::visit::Visit;
use crate::limits::{CONFIRMATION_AGE_SECONDS_MAX, MESSAGE_RETRY_SECONDS, URGENT_NOTICE_SECONDS};
use ledger::View;
use ledger::model::{Delivery, Ending, Moment, PatientMessage, Status, Topic};
use notifications::Messenger;
use notifications::timing::parse_zone_or_default;
use wire::v1::MessageKind;

/// Returns the message that is due about a visit, if any. The caller fills in its `media` (phone,
/// e-mail or both).
pub(super) fn due_message(
    view: &View,
    visit: &Visit<'_>,
    messenger: &Messenger,
    now: Moment,
) -> Option<PatientMessage> {
    if visit.start <= now {
        return None;
    }
    let (booking, facts_hash) = (visit.booking, visit.facts_hash());
    let last = booking.delivery().map(|delivery| delivery.message);
    let (told, covered) = (last.map(|last| last.topic), last.map_or(0, |last| last.lead_hours));
    let zone = parse_zone_or_default(&visit.profile.zone);
    let reminder =
        messenger.quiet.due_lead_hours(&messenger.reminder_hours, zone, visit.start, now);
    let reminder = reminder.filter(|hours| covered == 0 || *hours < covered);
    let is_new =
        told.is_none() && now.seconds_since(booking.granted) < CONFIRMATION_AGE_SECONDS_MAX;
    let topic = match (booking.status, told) {
        (Status::Held, None) if visit.is_offer(view) => Topic::Offer,
        (Status::Ended(Ending::Released | Ending::Withdrawn), Some(Topic::Offer)) => {
            Topic::OfferWithdrawn
        }
        (Status::Ended(_), Some(Topic::Cancelled | Topic::OfferWithdrawn)) => return None,
        (Status::Ended(Ending::Cancelled), _) | (Status::Ended(Ending::Withdrawn), Some(_)) => {
            Topic::Cancelled
        }
        (Status::Held | Status::Arrived | Status::Ended(_), _) => return None,
        _ if view.is_stranded(visit.id) => {
            let can_wait = messenger.quiet.covers(zone, now)
                && visit.start.seconds_since(now) > URGENT_NOTICE_SECONDS;
            let is_due = told != Some(Topic::Closed) || reminder.is_some();
            (is_due && !can_wait).then_some(Topic::Closed)?
        }
        _ if is_new && visit.replaced_booking().is_some() => Topic::Moved,
        // For a series, send a booking confirmation only for the first visit. The later visits get
        // only reminders.
        _ if is_new && booking.series().is_none_or(|first| first == visit.id) => Topic::Booked,
        (_, Some(Topic::Offer)) => Topic::Booked,
        _ if last.is_some_and(|last| last.facts_hash != facts_hash) => Topic::Moved,
        (_, Some(Topic::Closed | Topic::Cancelled)) => Topic::Reconfirmed,
        _ => reminder.map(|_| Topic::Reminder)?,
    };
    let sequence = last.map_or(1, |last| last.sequence.saturating_add(1));
    let lead_hours = reminder.unwrap_or(covered);
    Some(PatientMessage { sequence, topic, facts_hash, lead_hours, media: 0 })
}

/// Returns a visit's queued message if its content is still accurate and it may be sent now.
pub(super) fn sendable_message(
    view: &View,
    visit: &Visit<'_>,
    messenger: &Messenger,
    now: Moment,
) -> Option<Delivery> {
    let delivery = visit.booking.delivery().filter(|delivery| awaits_sending(delivery, now))?;
    let (topic, status) = (delivery.message.topic, visit.booking.status);
    let is_true = match topic {
        Topic::Offer => status == Status::Held,
        Topic::Cancelled | Topic::OfferWithdrawn => !status.is_live(),
        _ => status == Status::Booked && view.is_stranded(visit.id) == (topic == Topic::Closed),
    };
    let is_quiet = || messenger.quiet.covers(parse_zone_or_default(&visit.profile.zone), now);
    let is_current = now < visit.start && due_message(view, visit, messenger, now).is_none();
    (is_true && is_current && !(topic == Topic::Reminder && is_quiet())).then_some(delivery)
}

/// Whether a message still has to be sent by phone or e-mail, and its retry period has not ended.
pub(super) const fn awaits_sending(delivery: &Delivery, now: Moment) -> bool {
    delivery.pending != 0 && now.seconds_since(delivery.queued) < MESSAGE_RETRY_SECONDS
}

/// Returns the API's `MessageKind` for a message topic, and the name sent to the SMS gateway.
pub(super) const fn kind_and_name(topic: Topic) -> (MessageKind, &'static str) {
    match topic {
        Topic::Booked => (MessageKind::Confirmation, "confirmation"),
        Topic::Reminder => (MessageKind::Reminder, "reminder"),
        Topic::Offer => (MessageKind::Offer, "offer"),
        Topic::Moved | Topic::Closed | Topic::Reconfirmed => (MessageKind::Change, "change"),
        Topic::Cancelled | Topic::OfferWithdrawn => (MessageKind::Cancellation, "cancellation"),
    }
}
