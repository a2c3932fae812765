//! The rules of level 12, which tries each text three times and never repeats one that may have
//! arrived. Stored logs need them.

use super::{crew, phones_of};
use crate::limits::{
    STAND_DOWN_WINDOW_SECONDS, TEXT_ATTEMPTS_MAX, TEXT_RETRY_SECONDS, TEXT_WINDOW_SECONDS,
};
use crate::model::{
    BookedBed, Crew, Moment, OnCallPhone, Referral, ReferralId, ServiceId, Stage, TextKind,
    TextStatus, TextTopic, TransferText,
};
use crate::state::State;
use alloc::vec::Vec;

/// Iterates over the on-call texts that a stand-down has yet to correct, each with its attempts. An
/// incident's text also announced other patients, so it stands.
fn owed_stand_downs(referral: &Referral) -> impl Iterator<Item = (TextTopic, Vec<&TransferText>)> {
    let outdated = referral.texts().iter().filter(|text| {
        text.outdated && text.status != TextStatus::Failed && referral.incident().is_none()
    });

    outdated.filter_map(|text| {
        let topic = TextTopic { kind: TextKind::StandDown, ..text.topic.clone() };
        let number = topic.phone.as_ref().map(|phone| &phone.number);
        let is_attempt = |it: &&TransferText| {
            it.number > text.number
                && (it.topic.kind, it.topic.bed) == (topic.kind, topic.bed)
                && it.topic.phone.as_ref().map(|phone| &phone.number) == number
        };
        let attempts: Vec<_> = referral.texts().iter().filter(is_attempt).collect();
        may_attempt(&attempts, Moment::MAX).then_some((topic, attempts))
    })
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
    pub(super) fn due_text(
        &self,
        id: ReferralId,
        referral: &Referral,
        now: Moment,
    ) -> Option<TextTopic> {
        let is_in_doubt = self.is_destination_in_doubt(id, referral);

        referral
            .crew()
            .and_then(|crew| due_crew_text(referral, crew, is_in_doubt, now))
            .or_else(|| self.due_alert(id, referral, now))
            .or_else(|| self.due_stand_down(referral, now))
    }

    /// Returns the text for a phone that expects the patient at a hospital to which they no longer
    /// go. Another ward of the same hospital is announced by its own alert.
    fn due_stand_down(&self, referral: &Referral, now: Moment) -> Option<TextTopic> {
        let hospital = |ward: ServiceId| Some(self.services.get(ward.0.into())?.facility);
        let has_bed = referral.stage >= Stage::Accepted && referral.stage.is_open();
        let current = referral.acceptance().filter(|_| has_bed).and_then(|it| hospital(it.service));

        let (topic, _) = owed_stand_downs(referral).find(|(topic, attempts)| {
            topic.bed.and_then(|bed| hospital(bed.ward)) != current
                && now.seconds_since(topic.since) < STAND_DOWN_WINDOW_SECONDS
                && may_attempt(attempts, now)
        })?;
        Some(topic)
    }

    /// Iterates over the unacknowledged patients that one alert announces: a referral's own, or
    /// all of its incident's for that ward. A text for each would bury the phone.
    pub(super) fn alerted_patients<'a>(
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
        let awaited = referral.acknowledgement.filter(|it| it.receipt.is_none())?;
        let bed = referral.expected_bed()?;
        if now.seconds_since(awaited.requested) >= TEXT_WINDOW_SECONDS
            || self.alerted_patients(id, referral, bed).next()?.0 != id
        {
            return None;
        }

        let sent: Vec<_> = referral
            .current_texts()
            .filter(|text| matches!(text.topic.kind, TextKind::OnCall | TextKind::Regulator))
            .collect();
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
            .filter(|(_, phone)| phone.covers(Some(bed.ward), referral.need.pathway))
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
            urgency: None,
        })
    }
}

/// Returns the text that is due for the crew.
fn due_crew_text(
    referral: &Referral,
    crew: &Crew,
    is_in_doubt: bool,
    now: Moment,
) -> Option<TextTopic> {
    let topic = crew::topic(referral, crew, is_in_doubt, now)?;
    let is_due = crew::is_recent(referral, crew, topic.kind, now)
        && may_attempt(&crew::attempts(referral, &topic), now);
    is_due.then_some(topic)
}
