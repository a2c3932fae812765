//! Corrections of a patient's age.

use crate::model::Model;
use ledger::model::{
    AgeClass, AgeGroup, Case, CommitmentId, Ending, NeedKind, OfferAnswer, OfferKind,
    PatientTraits, PersonId, Place, ReferralId, ServiceKind, Status,
};

impl Model {
    pub(crate) fn correct_case(&mut self, case: Case, age: AgeGroup) {
        match case {
            Case::OfReferral { referral } => self.correct_referral(referral, age),
            Case::OfCommitment { commitment } => {
                if let Some(referral) = self.commitments[&commitment].extras.referral {
                    self.correct_referral(referral, age);
                }
                self.correct_direct_bed(commitment, age);
            }
        }
    }

    pub(crate) fn correct_cases_of(&mut self, person: PersonId, age: AgeGroup) {
        for id in self.referrals_of(person) {
            if self.referrals[&id].incident().is_none() {
                self.correct_referral(id, age);
            }
        }

        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let own = self.commitments.iter().filter(|(_, it)| it.person.map(resolve) == Some(person));
        for id in own.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.correct_direct_bed(id, age);
        }
    }

    /// Whether a bed is for another age than the corrected one.
    pub(crate) fn excludes_corrected_age(&self, id: CommitmentId) -> bool {
        let booking = &self.commitments[&id];
        let Place::Bed(ward) = booking.place else { return false };
        let ServiceKind::Bed(bed) = self.services[&ward].profile.kind else { return false };
        bed.area.admits_by_age()
            && bed.age != AgeGroup::Any
            && booking.extras.corrected_age.is_some_and(|age| age != bed.age)
    }

    fn correct_direct_bed(&mut self, id: CommitmentId, age: AgeGroup) {
        let bed = &self.commitments[&id];
        if matches!(bed.place, Place::Bed(_))
            && matches!(bed.status, Status::Held | Status::Booked)
            && bed.extras.referral.is_none()
        {
            self.change_commitment(id, |bed| bed.extras.corrected_age = Some(age));
        }
    }

    fn correct_referral(&mut self, id: ReferralId, age: AgeGroup) {
        let Some(referral) = self.referrals.get(&id).filter(|it| it.awaits_bed()) else { return };
        let NeedKind::Bed { area, age: stated, isolation, ventilator } = referral.need.kind else {
            return;
        };
        let children = [stated, age].into_iter().filter(|it| *it == AgeGroup::Paediatric).count();
        let was_adolescent = referral.need.traits().age == Some(AgeClass::Adolescent);
        if children != 1 && !was_adolescent || !area.admits_by_age() {
            return;
        }

        let offers: Vec<_> = referral.open_offers().copied().collect();
        self.change_referral(id, |referral| {
            referral.need.kind = NeedKind::Bed { area, age, isolation, ventilator };
            let traits = PatientTraits { age: None, ..referral.need.traits() };
            referral.need = referral.need.with_traits(traits);
            referral.round += 1;
        });
        for offer in offers {
            let need = self.referrals[&id].need;
            let ward = &self.services[&offer.service];
            let level = self.facilities[&ward.facility].profile.level;
            if need.suits_kind_at(ward.profile.kind, self.level) && level as u8 >= need.level as u8
            {
                continue;
            }
            self.end_offer(id, offer.number, OfferAnswer::Ended);
            if let OfferKind::Held(hold) = offer.kind {
                self.end_commitment(hold, Ending::Released);
            }
        }
        self.extend_watch(id);
    }
}
