//! What a crew must be told about their destination.

use super::schedule::{self, Repetition};
use crate::limits::{NO_BED_TEXT_DELAY_SECONDS, TEXT_WINDOW_SECONDS};
use crate::model::{Crew, Moment, OwedText, Referral, TextKind, TextTopic, TransferText};
use alloc::vec::Vec;

/// Returns the text that a referral's crew is owed. A change is repeated until they confirm it.
pub(super) fn owed(referral: &Referral, is_in_doubt: bool, now: Moment) -> Option<OwedText> {
    let crew = referral.crew()?;
    let topic = topic(referral, crew, is_in_doubt, now)?;
    let repetition = if referral.awaits_crew_confirmation() {
        Repetition::UntilAnswered
    } else if topic.kind == TextKind::CrewNoBed || is_recent(referral, crew, topic.kind, now) {
        Repetition::Once
    } else {
        return None;
    };

    let due = schedule::next_attempt(attempts(referral, &topic), repetition)?;
    Some(OwedText { topic, due })
}

/// Returns the news that the crew's latest text should have.
pub(super) fn topic(
    referral: &Referral,
    crew: &Crew,
    is_in_doubt: bool,
    now: Moment,
) -> Option<TextTopic> {
    let sent: Vec<_> = sent(referral).collect();
    let is_first = sent.iter().all(|text| text.topic.kind == TextKind::CrewLink);
    let waited = now.seconds_since(referral.since);

    let bed = referral.expected_bed();
    let has_heard_of_bed = sent.iter().any(|text| text.topic.bed == bed);
    let was_stopped = sent.last().is_some_and(|text| {
        !matches!(text.topic.kind, TextKind::CrewLink | TextKind::CrewRedirect)
    });
    // A crew that has handed the patient over has nothing to call off.
    let is_called_off = crew.called_off && referral.journey().at_door_since().is_none();
    let kind = match bed {
        _ if crew.phone.is_empty() => return None,
        Some(_) if has_heard_of_bed && is_in_doubt => TextKind::CrewInDoubt,
        Some(_) if has_heard_of_bed && was_stopped => TextKind::CrewResumed,
        Some(bed) if bed == crew.known && is_first => TextKind::CrewLink,
        Some(_) => TextKind::CrewRedirect,
        None if is_called_off => TextKind::CrewCalledOff,
        None if referral.awaits_bed() && waited >= NO_BED_TEXT_DELAY_SECONDS => TextKind::CrewNoBed,
        None => return None,
    };
    Some(TextTopic { kind, bed, since: crew.issued, phone: None, urgency: None })
}

/// Whether news is still worth a text. A doubt can arise or end at any time of a long journey.
pub(super) fn is_recent(referral: &Referral, crew: &Crew, kind: TextKind, now: Moment) -> bool {
    matches!(kind, TextKind::CrewInDoubt | TextKind::CrewResumed)
        || now.seconds_since(referral.since.max(crew.issued)) < TEXT_WINDOW_SECONDS
}

/// Returns the attempts at the crew's latest news, oldest first.
pub(super) fn attempts<'a>(referral: &'a Referral, topic: &TextTopic) -> Vec<&'a TransferText> {
    let mut attempts: Vec<_> =
        sent(referral).rev().take_while(|text| text.topic == *topic).collect();
    attempts.reverse();
    attempts
}

fn sent(referral: &Referral) -> impl DoubleEndedIterator<Item = &TransferText> {
    referral.current_texts().filter(|text| text.topic.kind.is_for_crew())
}
