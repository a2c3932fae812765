//! The alerts that cupo owes while an emergency is unacknowledged or has no bed, and the
//! stand-downs that correct them.

use super::phones_of;
use super::schedule::{self, Repetition};
use crate::limits::{NO_BED_TEXT_DELAY_SECONDS, STAND_DOWN_WINDOW_SECONDS};
use crate::model::{
    BookedBed, Facility, Moment, OnCallPhone, OwedText, Referral, ReferralId, Stage, TextKind,
    TextStatus, TextTopic, TransferText,
};
use crate::state::State;
use alloc::vec::Vec;

/// A patient for whom staff must act.
#[derive(Clone, Copy)]
struct Duty {
    /// The bed that nobody has acknowledged; `None` if there is no bed.
    bed: Option<BookedBed>,
    since: Moment,
    /// From when phones outside the receiving hospital are texted.
    escalates: Moment,
}

impl State {
    fn duty(&self, id: ReferralId, referral: &Referral) -> Option<Duty> {
        if let Some(bed) = referral.expected_bed() {
            let awaited = referral.acknowledgement.filter(|it| it.receipt.is_none())?;
            return Some(Duty { bed: Some(bed), since: awaited.requested, escalates: awaited.due });
        }

        let lacks_bed = referral.awaits_bed()
            && self.is_emergency(referral.urgency()?)
            && self.blocking_referral(id, referral).is_none();
        let escalates = referral.since.plus_seconds(NO_BED_TEXT_DELAY_SECONDS);
        lacks_bed.then_some(Duty { bed: None, since: referral.since, escalates })
    }

    /// Returns an alert for each phone whose turn has come. A phone's turn comes when every earlier
    /// one has had the time to answer, or is out of reach.
    pub(super) fn owed_alerts(
        &self,
        id: ReferralId,
        referral: &Referral,
        now: Moment,
    ) -> Vec<OwedText> {
        let Some((duty, urgency)) = self.duty(id, referral).zip(referral.urgency()) else {
            return Vec::new();
        };
        let wait = self.referral_times().answer.seconds_for(urgency);
        let ends_turn = |text: &&TransferText| {
            let has_failed = matches!(text.status, TextStatus::Failed | TextStatus::Unknown);
            has_failed && text.provider_to_skip().is_none()
                || now.seconds_since(text.started) >= wait
        };

        let mut owed = Vec::new();
        let mut is_turn = true;
        for (kind, phone) in self.phones_for(referral, duty.bed) {
            let mut attempts: Vec<_> = referral
                .current_texts()
                .filter(|text| {
                    text.topic.kind.is_alert() && text.phone_number() == Some(&*phone.number)
                })
                .collect();
            is_turn &= kind == TextKind::OnCall || now >= duty.escalates;
            let is_owed = is_turn || !attempts.is_empty();
            is_turn &= attempts.iter().any(ends_turn);

            attempts.retain(|text| !referral.has_worsened_since(text));
            if is_owed
                && let Some(due) = schedule::next_attempt(attempts, Repetition::UntilAnswered)
            {
                let Duty { bed, since, .. } = duty;
                let topic = TextTopic {
                    kind,
                    bed,
                    since,
                    phone: Some(phone.clone()),
                    urgency: Some(urgency),
                };
                owed.push(OwedText { topic, due });
            }
        }
        owed
    }

    /// Returns the phones of the people who can act, in order: the receiving hospital's and, until
    /// a regulator has the case, the regulation centres' and the sender's.
    fn phones_for<'a>(
        &'a self,
        referral: &'a Referral,
        bed: Option<BookedBed>,
    ) -> Vec<(TextKind, &'a OnCallPhone)> {
        let hospital = bed.and_then(|bed| self.hospital_of(bed));
        let mut all: Vec<_> =
            hospital.into_iter().flat_map(phones_of).map(|it| (TextKind::OnCall, it)).collect();
        if self.case_regulator(referral).is_none() {
            let nearest = self.nearest_centre(referral).into_iter().flat_map(phones_of);
            let regulators = self.regulator_phones(referral).chain(nearest);
            all.extend(regulators.map(|it| (TextKind::Regulator, it)));

            let sender =
                referral.managing_facility().and_then(|id| self.facilities.get(id.0.into()));
            all.extend(sender.into_iter().flat_map(phones_of).map(|it| (TextKind::Sender, it)));
        }

        let mut phones: Vec<(_, &OnCallPhone)> = Vec::new();
        for (kind, phone) in all {
            if phone.covers(bed.map(|bed| bed.ward), referral.need.pathway)
                && phones.iter().all(|(_, earlier)| earlier.number != phone.number)
            {
                phones.push((kind, phone));
            }
        }
        phones
    }

    /// Returns the centre that is nearest to a patient who has neither a sender nor a hospital.
    fn nearest_centre(&self, referral: &Referral) -> Option<&Facility> {
        if self.case_facilities(referral).next().is_some() {
            return None;
        }

        let patient = referral.need.near?;
        self.open_centres().map(|(_, centre)| centre).min_by_key(|centre| {
            let position = centre.profile.position;
            u64::from(position.latitude_e6.abs_diff(patient.latitude_e6)).pow(2)
                + u64::from(position.longitude_e6.abs_diff(patient.longitude_e6)).pow(2)
        })
    }

    /// Returns the stand-downs for the hospitals that were alerted, and to which the patient no
    /// longer goes. Another ward of the same hospital is announced by its own alert.
    pub(super) fn owed_stand_downs(&self, referral: &Referral, now: Moment) -> Vec<OwedText> {
        let has_bed = referral.stage >= Stage::Accepted && referral.stage.is_open();
        let current = referral
            .acceptance()
            .filter(|_| has_bed)
            .and_then(|it| self.facility_of_ward(it.service));
        let outdated = referral.texts().iter().filter(|text| {
            text.outdated
                && text.status != TextStatus::Failed
                && now.seconds_since(text.topic.since) < STAND_DOWN_WINDOW_SECONDS
        });

        // The newest alert to each phone stands for the earlier ones.
        let mut handled = Vec::new();
        let mut owed = Vec::new();
        for alert in outdated.rev() {
            let Some((bed, told)) = alert.topic.bed.zip(alert.topic.phone.as_ref()) else {
                continue;
            };
            let Some((id, hospital)) = self.facility_of_ward(bed.ward) else { continue };
            let phone = successor(hospital, told, bed, referral);
            if current.is_some_and(|(current, _)| current == id)
                || handled.contains(&(id, &phone.number))
            {
                continue;
            }
            handled.push((id, &phone.number));

            // A stand-down that reached the post before a change of shift is not repeated.
            let is_for_post = |it: &OnCallPhone| {
                it.number == phone.number || phone.number != told.number && !is_listed(hospital, it)
            };
            let attempts = referral.texts().iter().filter(|text| {
                text.number > alert.number
                    && (text.topic.kind, text.topic.bed) == (TextKind::StandDown, Some(bed))
                    && text.topic.phone.as_ref().is_some_and(is_for_post)
            });
            if let Some(due) = schedule::next_attempt(attempts.collect(), Repetition::Once) {
                let topic = TextTopic {
                    kind: TextKind::StandDown,
                    phone: Some(phone.clone()),
                    urgency: None,
                    ..alert.topic
                };
                owed.push(OwedText { topic, due });
            }
        }
        owed
    }

    /// Whether the phone that an on-call text went to is still on call at that hospital.
    pub fn is_still_on_call(&self, text: &TransferText) -> bool {
        let hospital = text.topic.bed.and_then(|bed| self.hospital_of(bed));
        hospital
            .zip(text.topic.phone.as_ref())
            .is_some_and(|(hospital, phone)| is_listed(hospital, phone))
    }

    fn hospital_of(&self, bed: BookedBed) -> Option<&Facility> {
        Some(self.facility_of_ward(bed.ward)?.1)
    }
}

fn is_listed(hospital: &Facility, phone: &OnCallPhone) -> bool {
    phones_of(hospital).any(|listed| listed.number == phone.number)
}

/// Returns the phone that is on call now in place of one that was alerted: itself, the one with its
/// label, or else the ward's first.
fn successor<'a>(
    hospital: &'a Facility,
    told: &'a OnCallPhone,
    bed: BookedBed,
    referral: &Referral,
) -> &'a OnCallPhone {
    phones_of(hospital)
        .filter(|phone| phone.covers(Some(bed.ward), referral.need.pathway))
        .min_by_key(|phone| (phone.number != told.number, phone.label != told.label))
        .unwrap_or(told)
}
