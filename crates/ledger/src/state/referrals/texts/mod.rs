//! Which texts about a transfer cupo owes.
//!
//! The answer depends only on the replicated state and the time. The leader records a text before
//! it sends it, which changes the answer, so no two leaders make the same attempt.

mod crew;
mod level_12;
mod schedule;
mod staff;

use crate::model::{
    BedAlert, CallParty, Facility, Feature, Moment, OnCallPhone, OwedText, Referral, ReferralId,
    TextAudience, TextKind, TextStatus, TextTopic, TransferText,
};
use crate::state::State;
use alloc::string::ToString;
use alloc::vec::Vec;

/// Whether a text about a referral can become due, or can still get a result or an answer.
pub(super) fn may_need_text(referral: &Referral) -> bool {
    let has_crew = referral
        .crew()
        .is_some_and(|crew| !crew.phone.is_empty() && (referral.awaits_bed() || crew.called_off));
    let is_open = |text: &TransferText| {
        referral.awaits_bed() || text.outdated || text.status == TextStatus::Sending
    };

    has_crew
        || referral.awaits_acknowledgement()
        || referral.awaits_bed() && referral.expected_bed().is_none()
        || referral.texts().iter().any(is_open)
}

impl State {
    /// Returns the texts that cupo owes about a referral, whether or not they are due yet.
    pub fn owed_texts(&self, id: ReferralId, now: Moment) -> Vec<OwedText> {
        let Some(referral) = self.referrals.records.get(id.0) else { return Vec::new() };
        if !self.level.supports(Feature::PersistentAlerts) {
            let due = self.due_text(id, referral, now);
            return due.map(|topic| OwedText { topic, due: Moment::ZERO }).into_iter().collect();
        }

        let is_in_doubt = referral.crew().is_some() && self.is_destination_in_doubt(id, referral);
        crew::owed(referral, is_in_doubt, now)
            .into_iter()
            .chain(self.owed_alerts(id, referral, now))
            .chain(self.owed_stand_downs(referral, now))
            .collect()
    }

    /// Returns with which texts about other patients one can share an SMS; `None` for none.
    pub fn audience(&self, topic: &TextTopic) -> Option<TextAudience> {
        let phone =
            topic.phone.as_ref().filter(|_| self.level.supports(Feature::PersistentAlerts))?;
        let hospital = topic
            .bed
            .filter(|_| matches!(topic.kind, TextKind::OnCall | TextKind::StandDown))
            .and_then(|bed| Some(self.facility_of_ward(bed.ward)?.0));

        let number = phone.number.to_string();
        Some(TextAudience { number, kind: topic.kind, has_bed: topic.bed.is_some(), hospital })
    }

    /// Returns a referral's text and those that share its SMS, until their patients arrive.
    pub fn texts_of_sms<'a>(
        &'a self,
        id: ReferralId,
        text: &'a TransferText,
    ) -> Vec<(ReferralId, &'a Referral, &'a TransferText)> {
        let Some(referral) = self.referrals.records.get(id.0) else { return Vec::new() };
        let mut all = alloc::vec![(id, referral, text)];

        if let Some(sms) = text.sms.filter(|_| text.topic.phone.is_some()) {
            let others = self.referrals.texting.iter().filter(|other| **other != id);
            all.extend(others.filter_map(|other| {
                let referral = self.referrals.records.get(other.0)?;
                Some((*other, referral, referral.texts().iter().rfind(|it| it.sms == Some(sms))?))
            }));
        }
        all
    }

    /// Returns the patients that an on-call text announced, and that its phone can still
    /// acknowledge. One who was sent to the ward again since has an alert of their own.
    pub fn unacknowledged_patients<'a>(
        &'a self,
        id: ReferralId,
        text: &'a TransferText,
    ) -> Vec<(ReferralId, &'a Referral, &'a TransferText)> {
        let mut all = self.texts_of_sms(id, text);

        // At level 12, an incident's first patient in a ward has the text for all of them.
        if let (None, Some(bed), Some(&(_, referral, _))) = (text.sms, text.topic.bed, all.first())
            && referral.incident().is_some()
        {
            return self
                .alerted_patients(id, referral, bed)
                .map(|(id, it)| (id, it, text))
                .collect();
        }
        all.retain(|(_, referral, text)| {
            referral.awaits_acknowledgement() && referral.is_current(text)
        });
        all
    }

    /// Whether the hospital that has a patient's bed may be unable to receive them.
    pub fn is_destination_in_doubt(&self, id: ReferralId, referral: &Referral) -> bool {
        use BedAlert::{LacksCapability, NoBed, OutOfService, OutsideHours, Suspended, Unsuitable};
        let has_alert = || {
            matches!(
                self.referral_alert(id, referral),
                Some(
                    OutOfService | NoBed | Suspended | LacksCapability | OutsideHours | Unsuitable
                )
            )
        };

        referral.expected_bed().is_some()
            && (referral.refusal_time(CallParty::Destination).is_some() || has_alert())
    }

    /// Iterates over the phones of the regulation centres of a case's states.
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

impl Referral {
    /// Iterates over the texts for which [`Self::is_current`] holds, oldest first.
    pub fn current_texts(&self) -> impl DoubleEndedIterator<Item = &TransferText> {
        self.texts().iter().filter(|text| self.is_current(text))
    }

    /// Whether a text is about the current request for an acknowledgement, the current search, or
    /// the current crew's link.
    #[must_use]
    pub fn is_current(&self, text: &TransferText) -> bool {
        let TextTopic { kind, bed, since, .. } = text.topic;
        if kind.is_for_crew() {
            return self.crew().is_some_and(|crew| crew.issued == since);
        }

        let current = match bed {
            Some(_) => self.acknowledgement.map(|it| it.requested),
            None => self.awaits_bed().then_some(self.since),
        };
        bed == self.expected_bed() && current == Some(since)
    }

    /// Whether the patient is more urgent than an alert said.
    #[must_use]
    pub fn has_worsened_since(&self, text: &TransferText) -> bool {
        self.urgency().zip(text.topic.urgency).is_some_and(|(now, told)| now < told)
    }
}
