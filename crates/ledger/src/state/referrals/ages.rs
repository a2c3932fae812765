//! What a corrected age does to the beds that a patient awaits.
//!
//! A referral's need follows the age, so its search and its suggested wards do too. A booked bed is
//! kept and gets an alert, because only staff can turn an ambulance.

use crate::events::referral::ReferralEvent;
use crate::model::{
    AgeClass, AgeGroup, BedAlert, Case, CommitmentId, NeedKind, PatientTraits, PersonId, Place,
    ReferralId, ServiceKind, Status,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Returns the alert for an awaited bed without a referral, if it is for another age.
    pub(super) fn age_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        let booking = self.commitments.get(id.0)?;
        let age = booking.corrected_age()?;
        let (_, ward) = self.service_of(booking.place).ok()?;
        let ServiceKind::Bed(bed) = ward.profile.kind else { return None };

        let is_awaited = matches!(booking.status, Status::Held | Status::Booked);
        let is_excluded = bed.area.admits_by_age() && ![AgeGroup::Any, age].contains(&bed.age);
        (is_awaited && is_excluded).then_some(BedAlert::Unsuitable)
    }
}

impl ApplyContext<'_> {
    /// Applies a corrected age to a case. A referral's bed stands for the referral.
    pub fn correct_age_of_case(&mut self, case: Case, age: AgeGroup) {
        match case {
            Case::OfReferral { referral } => self.correct_age_of_referral(referral, age),
            Case::OfCommitment { commitment } => {
                match self.state.commitments.get(commitment.0).and_then(|it| it.referral()) {
                    Some(referral) => self.correct_age_of_referral(referral, age),
                    None => self.correct_age_of_bed(commitment, age),
                }
            }
        }
    }

    /// Applies a corrected age to all of a person's cases, except an incident's, whose patient may
    /// have been misidentified.
    pub fn correct_age_of_person(&mut self, person: PersonId, age: AgeGroup) {
        let open = self
            .state
            .referrals
            .open_referrals_of(person)
            .filter(|(_, referral)| referral.incident().is_none());
        for id in open.map(|(id, _)| id).collect::<Vec<_>>() {
            self.correct_age_of_referral(id, age);
        }

        for id in self.state.live_commitments_of_person(person).collect::<Vec<_>>() {
            self.correct_age_of_bed(id, age);
        }
    }

    fn correct_age_of_bed(&mut self, id: CommitmentId, age: AgeGroup) {
        let is_awaited_directly = self.state.commitments.get(id.0).is_some_and(|bed| {
            matches!((bed.place, bed.status), (Place::Bed(_), Status::Held | Status::Booked))
                && bed.referral().is_none()
        });
        if is_awaited_directly {
            let age = Some(age);
            self.state.commitments.update(id.0, |bed| bed.extras_mut().corrected_age = age);
        }
    }

    fn correct_age_of_referral(&mut self, id: ReferralId, age: AgeGroup) {
        let Ok(referral) = self.state.referrals.find_open(id) else { return };
        let origin = referral.origin;
        let mut need = referral.need;
        let traits = need.traits();
        let NeedKind::Bed { area, age: stated, .. } = &mut need.kind else { return };
        // A need without an age group already selects adult beds.
        let is_same_group = (*stated == AgeGroup::Paediatric) == (age == AgeGroup::Paediatric);
        // No correction is made to an adolescent's age, since both groups admit it.
        let is_same = is_same_group && traits.age != Some(AgeClass::Adolescent);
        if is_same || !area.admits_by_age() || !referral.awaits_bed() {
            return;
        }

        *stated = age;
        let need = need.with_traits(PatientTraits { age: None, ..traits });
        let offers = referral.open_offers().copied();
        let unsuitable: Vec<_> =
            offers.filter(|offer| !self.state.meets_need(offer.service, &need)).collect();
        self.state.update_referral(id, |referral| {
            referral.need = need;
            // Offers that were planned for the former age must be rejected.
            referral.round += 1;
        });
        self.emit_referral_event(id, None, ReferralEvent::Requested { origin, need });

        unsuitable.iter().for_each(|offer| self.withdraw_offer(id, offer));
        self.on_need_changed(id);
    }
}
