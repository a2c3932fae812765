//! Gives the planner what the ledger knows about a visit, and builds the next message's record.

use super::series;
use super::visit::{Visit, is_stranded};
use crate::limits::{
    CONFIRMATION_AGE_SECONDS_MAX, MESSAGE_RETRY_SECONDS, REPAIR_WAIT_SECONDS, URGENT_NOTICE_SECONDS,
};
use ledger::View;
use ledger::model::{Audience, Delivery, Ending, Moment, PatientMessage, Status, Topic};
use notifications::plan::{Comparison, reminder_topic};
use notifications::timing::{Timing, parse_zone_or_default};
use notifications::visit::VisitStatus;

/// Returns the message that is due about a visit, if any. `media` returns the bit set of media that
/// reach the patient.
pub fn due_message(
    view: &View,
    visit: &Visit<'_>,
    timing: Timing<'_>,
    media: &dyn Fn() -> u8,
    now: Moment,
) -> Option<PatientMessage> {
    if visit.start <= now || !visit.has_patient(view) {
        return None;
    }
    let delivery = visit.booking.delivery();
    let last = delivery.map(|delivery| delivery.message);
    let covered = last.map_or(0, |last| last.lead_hours);
    let zone = parse_zone_or_default(&visit.profile.zone);
    let timing = Timing { quiet: timing.quiet.spread_by(visit.id.0), ..timing };
    let reminder = timing.due_reminder(zone, visit.start, (covered != 0).then_some(covered), now);
    let revoked = visit.links_revoked(view, now);
    let is_silent = visit.booking.visit_flags().silent;
    let media =
        || if is_silent || series::carrier(view, visit, now).is_some() { 0 } else { media() };
    let news = compare(view, visit, now).and_then(|comparison| {
        if comparison.needs_notice() {
            comparison.notice()
        } else {
            reminder.and(reminder_topic(comparison.current))
        }
    });
    let topic = news.or_else(|| {
        let Some(Delivery { message, accepted, .. }) = delivery else {
            // There is no message to repeat, but a new recipient must learn of the next visit.
            let is_due = now.seconds_since(revoked?) < CONFIRMATION_AGE_SECONDS_MAX
                && is_true(view, visit, Topic::Reminder)
                && series::is_next(view, visit, now);
            return is_due.then_some(Topic::Reminder);
        };
        let is_due = is_true(view, visit, message.topic)
            && (must_repeat(message.audience(), accepted, revoked, media)
                || is_repair_wait_over(visit, now));
        is_due.then_some(message.topic)
    })?;
    // A change to a silent visit is recorded without media, which puts it on the call list.
    if is_silent && matches!(topic, Topic::Booked | Topic::Reminder) {
        return None;
    }
    // The patient waits neither for a closure nor for a repeated message, and representations
    // expire at midnight.
    let can_wait = (topic == Topic::Closed || (news.is_none() && topic != Topic::Offer))
        && visit.start.seconds_since(now) > URGENT_NOTICE_SECONDS;
    if can_wait && timing.quiet.covers(zone, now) {
        return None;
    }
    Some(PatientMessage {
        sequence: last.map_or(1, |last| last.sequence.saturating_add(1)),
        topic,
        facts_hash: visit.facts_hash(),
        lead_hours: reminder.unwrap_or(covered),
        media: media(),
        links_revoked: revoked,
    })
}

/// Compares a visit with the last message about it; `None` if its status gets no messages.
fn compare(view: &View, visit: &Visit<'_>, now: Moment) -> Option<Comparison> {
    let booking = visit.booking;
    let last = booking.delivery().map(|delivery| delivery.message);
    let told = last.map(|last| last.topic);
    let is_released = told == Some(Topic::Offer)
        && booking.cancelled_visit().is_none()
        && matches!(
            booking.status,
            Status::Ended(Ending::Released | Ending::Expired | Ending::Withdrawn)
        );
    let current = match (booking.status, told) {
        (Status::Held, None) if visit.is_offer(view) => VisitStatus::Offered,
        _ if is_released || booking.cancelled_visit().is_some() => VisitStatus::Cancelled,
        (Status::Ended(Ending::Cancelled), _) | (Status::Ended(Ending::Withdrawn), Some(_)) => {
            VisitStatus::Cancelled
        }
        (Status::Held | Status::Arrived | Status::Ended(_), _) => return None,
        _ if is_stranded(view, visit.id) => VisitStatus::Closed,
        _ => VisitStatus::Booked,
    };
    let is_new =
        told.is_none() && now.seconds_since(booking.granted) < CONFIRMATION_AGE_SECONDS_MAX;
    let is_replacement =
        (is_new || told == Some(Topic::Offer)) && visit.replaced_booking().is_some();
    let known = match told {
        _ if is_replacement => VisitStatus::Booked,
        // For a series, send a booking confirmation only for the first visit. The later visits get
        // only reminders.
        None if is_new && booking.series().is_none_or(|first| first == visit.id) => {
            VisitStatus::Rebooked
        }
        Some(Topic::Offer) => VisitStatus::Rebooked,
        Some(Topic::Closed) => VisitStatus::Closed,
        Some(Topic::Cancelled | Topic::OfferWithdrawn) => VisitStatus::Cancelled,
        _ => VisitStatus::Booked,
    };
    let is_moved = current == VisitStatus::Booked
        && (is_replacement || last.is_some_and(|last| last.facts_hash != visit.facts_hash()));
    Some(Comparison { known, current, is_moved, is_released })
}

/// Whether to repeat a message that a provider accepted and then lost through its own fault.
fn is_repair_wait_over(visit: &Visit<'_>, now: Moment) -> bool {
    let extras = visit.booking.extras();
    let Some(delivery) = extras.delivery else { return false };
    let is_lost = !delivery.accepted && delivery.receipts.is_some_and(|it| it.faulty.is_some());
    let is_informed = extras.called.max(extras.attendance_confirmed_at) >= Some(delivery.queued);
    if !is_lost || is_informed {
        return false;
    }

    // A repetition restarts the wait for the call list, which a pending message must still reach.
    let (shortest, longest) = REPAIR_WAIT_SECONDS;
    let wait = if delivery.pending == 0 {
        longest.min(shortest * u64::from(delivery.message.sequence))
    } else {
        longest
    };
    now.seconds_since(delivery.updated) >= wait
}

/// Whether a message on this topic agrees with the visit's status.
fn is_true(view: &View, visit: &Visit<'_>, topic: Topic) -> bool {
    let status = visit.booking.status;
    match topic {
        Topic::Offer => status == Status::Held,
        Topic::Cancelled | Topic::OfferWithdrawn => !status.is_live(),
        _ => status == Status::Booked && is_stranded(view, visit.id) == (topic == Topic::Closed),
    }
}

/// Returns a visit's queued message if its content is still accurate and it may be sent now.
pub(super) fn sendable_message(
    view: &View,
    visit: &Visit<'_>,
    timing: Timing<'_>,
    media: &dyn Fn() -> u8,
    now: Moment,
) -> Option<Delivery> {
    let delivery = visit.booking.delivery().filter(|delivery| awaits_sending(delivery, now))?;
    let topic = delivery.message.topic;
    let is_quiet = || timing.quiet.covers(parse_zone_or_default(&visit.profile.zone), now);
    let is_current = now < visit.start
        && delivery.message.links_revoked == visit.links_revoked(view, now)
        && due_message(view, visit, timing, media, now).is_none();
    (is_true(view, visit, topic) && is_current && !(topic == Topic::Reminder && is_quiet()))
        .then_some(delivery)
}

/// Whether a message still has to be sent by phone or e-mail, and its retry period has not ended.
pub const fn awaits_sending(delivery: &Delivery, now: Moment) -> bool {
    delivery.pending != 0 && now.seconds_since(delivery.queued) < MESSAGE_RETRY_SECONDS
}

/// Whether a message that was sent to `last` must be repeated: its link or code has been revoked
/// since, or it was not delivered and there is a new medium to try. `media` decrypts details, so it
/// is called only if needed.
pub fn must_repeat(
    last: Audience,
    delivered: bool,
    revoked: Option<Moment>,
    media: impl FnOnce() -> u8,
) -> bool {
    last.revoked != revoked || (!delivered && media() & !last.media != 0)
}
