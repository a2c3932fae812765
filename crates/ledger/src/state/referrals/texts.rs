//! Which text about a transfer is due.
//!
//! The answer depends only on the replicated state and the time. The leader records a text before
//! it sends it, which changes the answer, so no two leaders send the same one.

use crate::limits::{
    NO_BED_TEXT_DELAY_SECONDS, TEXT_ATTEMPTS_MAX, TEXT_RETRY_SECONDS, TEXT_WINDOW_SECONDS,
};
use crate::model::{
    BookedBed, Crew, Facility, Moment, OnCallPhone, Referral, ReferralId, TextKind, TextStatus,
    TextTopic, TransferText,
};
use crate::state::State;
use alloc::vec::Vec;

/// Whether a text about a referral can become due or is in flight, whatever the time.
pub(super) fn may_need_text(referral: &Referral) -> bool {
    let has_crew = referral
        .crew()
        .is_some_and(|crew| !crew.phone.is_empty() && (referral.awaits_bed() || crew.called_off));

    has_crew
        || referral.awaits_acknowledgement()
        || referral.texts().iter().any(|text| text.status == TextStatus::Sending)
}

/// Notes that a crew's transfer was closed before the arrival, or has been reopened.
pub(super) fn mark_called_off(before: &Referral, after: &mut Referral) {
    if before.stage.is_open() == after.stage.is_open() || after.crew().is_none() {
        return;
    }

    let called_off = before.awaits_bed();
    if let Some(crew) = &mut after.coordination_mut().crew {
        crew.called_off = called_off;
    }
}

/// Whether a text can be sent, given its earlier attempts. One whose result is unknown may have
/// arrived, so it is not repeated.
fn may_attempt(attempts: &[&TransferText], now: Moment) -> bool {
    attempts.len() < TEXT_ATTEMPTS_MAX
        && attempts.iter().all(|text| {
            text.status == TextStatus::Failed
                && now.seconds_since(text.started) >= TEXT_RETRY_SECONDS
        })
}

impl State {
    /// Returns the next text about a referral, if one is due.
    pub fn due_text(&self, id: ReferralId, now: Moment) -> Option<TextTopic> {
        let referral = self.referrals.records.get(id.0)?;
        let to_crew = referral.crew().and_then(|crew| due_crew_text(referral, crew, now));
        to_crew.or_else(|| self.due_alert(id, referral, now))
    }

    /// Iterates over the unacknowledged patients that one alert announces: a referral's own, or
    /// all of its incident's for that ward. A text for each would bury the phone.
    pub fn alerted_patients<'a>(
        &'a self,
        id: ReferralId,
        referral: &'a Referral,
        bed: BookedBed,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> {
        let incident = referral.incident().map(|incident| incident.id);
        let members = incident.into_iter().flat_map(|incident| self.incident_referrals(incident));

        members.chain(incident.is_none().then_some((id, referral))).filter(move |(_, it)| {
            it.awaits_acknowledgement() && it.expected_bed().is_some_and(|it| it.ward == bed.ward)
        })
    }

    /// Returns the text for the next phone, if the last one has had its time or is out of reach.
    fn due_alert(&self, id: ReferralId, referral: &Referral, now: Moment) -> Option<TextTopic> {
        let awaited = referral.acknowledgement.0.filter(|it| it.receipt.is_none())?;
        let bed = referral.expected_bed()?;
        if now.seconds_since(awaited.requested) >= TEXT_WINDOW_SECONDS
            || self.alerted_patients(id, referral, bed).next()?.0 != id
        {
            return None;
        }

        let sent: Vec<_> =
            referral.current_texts().filter(|text| !text.topic.kind.is_for_crew()).collect();
        let wait = self.referral_times().answer.seconds_for(referral.urgency()?);
        let is_awaited = |text: &&TransferText| {
            !matches!(text.status, TextStatus::Failed | TextStatus::Unknown)
                && now.seconds_since(text.started) < wait
        };
        if sent.iter().any(is_awaited) {
            return None;
        }

        let hospital = self.facilities.get(self.services.get(bed.ward.0.into())?.facility.0.into());
        let mut phones: Vec<_> = phones_of(hospital?).map(|it| (TextKind::OnCall, it)).collect();
        if now >= awaited.due && self.case_regulator(referral).is_none() {
            phones.extend(self.regulator_phones(referral).map(|it| (TextKind::Regulator, it)));
        }

        // Every phone gets its first attempt before any gets a second.
        let (_, kind, phone) = phones
            .into_iter()
            .filter(|(_, phone)| phone.covers(bed.ward, referral.need.pathway.0))
            .filter_map(|(kind, phone)| {
                let is_same = |it: &OnCallPhone| it.number == phone.number;
                let mut attempts = sent.clone();
                attempts.retain(|text| text.topic.phone.as_ref().is_some_and(is_same));
                may_attempt(&attempts, now).then_some((attempts.len(), kind, phone))
            })
            .min_by_key(|(attempts, ..)| *attempts)?;
        Some(TextTopic {
            kind,
            bed: Some(bed),
            since: awaited.requested,
            phone: Some(phone.clone()),
        })
    }

    fn regulator_phones<'a>(
        &'a self,
        referral: &'a Referral,
    ) -> impl Iterator<Item = &'a OnCallPhone> {
        self.open_centres()
            .filter(|(_, centre)| {
                self.case_facilities(referral).any(|it| it.clues.state() == centre.clues.state())
            })
            .flat_map(|(_, centre)| phones_of(centre))
    }
}

fn phones_of(facility: &Facility) -> impl Iterator<Item = &OnCallPhone> {
    facility.on_call().into_iter().flat_map(|on_call| &on_call.phones)
}

/// Whether a text is about the current request for an acknowledgement, or the current crew's link.
fn is_current(referral: &Referral, text: &TransferText) -> bool {
    let TextTopic { kind, bed, since, .. } = text.topic;
    if kind.is_for_crew() {
        return referral.crew().is_some_and(|crew| crew.issued == since);
    }
    bed == referral.expected_bed()
        && referral.acknowledgement.0.is_some_and(|it| it.requested == since)
}

impl Referral {
    /// Iterates over the texts about the current bed and the current crew's link, oldest first.
    pub fn current_texts(&self) -> impl DoubleEndedIterator<Item = &TransferText> {
        self.texts().iter().filter(|text| is_current(self, text))
    }
}

/// Returns what the crew has yet to be told.
fn due_crew_text(referral: &Referral, crew: &Crew, now: Moment) -> Option<TextTopic> {
    let sent: Vec<_> = referral.current_texts().filter(|it| it.topic.kind.is_for_crew()).collect();
    let is_first = sent.iter().all(|text| text.topic.kind == TextKind::CrewLink);
    let waited = now.seconds_since(referral.since);

    let bed = referral.expected_bed();
    let kind = match bed {
        _ if crew.phone.is_empty() => return None,
        Some(bed) if bed == crew.known && is_first => TextKind::CrewLink,
        Some(_) => TextKind::CrewRedirect,
        // A crew that has handed the patient over has nothing to call off.
        None if crew.called_off && crew.at_door.is_none() => TextKind::CrewCalledOff,
        None if referral.awaits_bed() && waited >= NO_BED_TEXT_DELAY_SECONDS => TextKind::CrewNoBed,
        None => return None,
    };
    let topic = TextTopic { kind, bed, since: crew.issued, phone: None };

    let is_recent = now.seconds_since(referral.since.max(crew.issued)) < TEXT_WINDOW_SECONDS;
    let attempts: Vec<_> = sent.into_iter().rev().take_while(|text| text.topic == topic).collect();
    (is_recent && may_attempt(&attempts, now)).then_some(topic)
}
