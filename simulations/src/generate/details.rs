//! Generates operations on patient details and case summaries.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::limits::DISCLOSURES_MAX;
use ledger::model::{
    AgeGroup, Author, Case, Detail, DetailField, Encrypted, Feature, InitialSummary, NoteKind,
    PersonId, PhoneAttestation, Role, Sealed,
};
use ledger::operations::{
    AddReferralNote, Disclosure, EnterSignInCode, IssueSignInCode, PutDetails, PutRegistration,
    PutSummary, RecordDisclosures, RewrapDetail, VerifyPhone,
};
use std::sync::Arc;

impl CommandDraft<'_> {
    /// Picks one of only three encrypted values for a patient detail, so that an update often
    /// equals the value already stored.
    fn random_encrypted_value(&mut self) -> Encrypted {
        Encrypted::new(&[1, self.rng.below(3) as u8]).expect("the value's size is within limits")
    }

    fn detail_field(&mut self) -> DetailField {
        if self.rng.once_in(2) { DetailField::Phone } else { self.rng.one_of(DetailField::ALL) }
    }

    fn detail(&mut self) -> Detail {
        Detail { field: self.detail_field(), value: self.random_encrypted_value() }
    }

    /// Picks a person, often one whose details (such as name or phone number) are stored.
    fn person_with_details(&mut self) -> PersonId {
        let people: Vec<_> = self.model.details.keys().copied().collect();
        match self.rng.pick(&people) {
            Some(person) if self.rng.once_in(2) => person,
            _ => self.random_person(),
        }
    }

    pub fn put_details(&mut self) -> Operation {
        Operation::PutDetails(PutDetails {
            person: self.person_with_details(),
            set: (0..self.rng.below(4)).map(|_| self.detail()).collect(),
            clear: (0..self.rng.below(2)).map(|_| self.detail_field()).collect(),
            add_only: (0..self.rng.below(2)).map(|_| self.detail_field()).collect(),
            age: self.corrected_age(),
        })
    }

    pub fn put_registration(&mut self) -> Operation {
        Operation::PutRegistration(PutRegistration {
            person: self.person_with_details(),
            facility: self.pick_facility(),
            copy: (!self.rng.once_in(3)).then(|| self.random_encrypted_value()),
            remove: self.rng.once_in(5),
            revoke_links: self.rng.once_in(8),
        })
    }

    fn corrected_age(&mut self) -> Option<AgeGroup> {
        let is_set = self.model.level.0 >= 11 && self.rng.once_in(2);
        is_set.then(|| self.rng.one_of([AgeGroup::Adult, AgeGroup::Paediatric]))
    }

    pub fn verify_phone(&mut self) -> Operation {
        let person = self.person_with_details();
        let phone = self.random_encrypted_value();
        let attestation = self.rng.once_in(3).then(|| PhoneAttestation {
            institution: Some(self.institution()),
            sole_witness: self.rng.once_in(2).then_some(Author { principal: 1, role: Role::Desk }),
            proves_identity: self.rng.once_in(2),
        });
        Operation::VerifyPhone(VerifyPhone { person, phone, attestation })
    }

    /// Issues or enters a sign-in code, often for the person who got the latest one.
    pub fn sign_in_code_operation(&mut self) -> Operation {
        let latest = self.model.sign_in_codes.values().next_back().copied();
        let person = match latest {
            Some(code) if self.rng.once_in(2) => code.person,
            _ => self.person_with_details(),
        };
        let hash = match latest {
            Some(code) if self.rng.once_in(2) => code.hash,
            _ => [self.rng.below(200) as u8; 16],
        };
        if self.rng.once_in(2) {
            let request = [self.rng.below(2) as u8; 16];
            return Operation::EnterSignInCode(EnterSignInCode { person, hash, request });
        }
        let phone = [self.rng.below(2) as u8; 16];
        let budget = self.rng.one_of([1, 3, 1_000, 1_000]);
        Operation::IssueSignInCode(IssueSignInCode { person, phone, hash, budget })
    }

    pub fn rewrap_detail(&mut self) -> Operation {
        let person = self.person_with_details();
        let old = self.detail();
        let new = self.random_encrypted_value();
        Operation::RewrapDetail(RewrapDetail { person, old, new })
    }

    pub fn put_summary(&mut self) -> Operation {
        let case = if self.rng.once_in(2) {
            Case::OfCommitment { commitment: self.pick_commitment(|c| c.status.is_live()) }
        } else {
            Case::OfReferral { referral: self.pick_referral(|_| true) }
        };
        let value = (!self.rng.once_in(6)).then(|| self.random_encrypted_value());
        Operation::PutSummary(PutSummary {
            case,
            value,
            age: self.corrected_age(),
            whole: self.long_reason(),
        })
    }

    fn long_reason(&mut self) -> Option<Sealed> {
        let is_long = self.model.level.supports(Feature::LongReasons) && self.rng.once_in(2);
        is_long.then(|| Sealed::new(self.random_encrypted_value().bytes())).flatten()
    }

    pub fn initial_summary(&mut self) -> Option<Arc<InitialSummary>> {
        if !self.model.level.supports(Feature::InitialSummaries) || !self.rng.once_in(4) {
            return None;
        }
        let request = self.model.revision.0.into();
        Some(Arc::new(InitialSummary {
            request,
            value: self.random_encrypted_value(),
            whole: self.long_reason(),
        }))
    }

    pub fn add_referral_note(&mut self) -> Operation {
        let referral = self.pick_referral(|it| it.stage.is_open() && it.origin.is_some());
        let kind = self.rng.one_of(NoteKind::ALL);
        let writer = self.model.referrals.get(&referral).and_then(|record| match kind {
            NoteKind::Transfer | NoteKind::Answer => record.origin,
            _ => Some(self.model.services.get(&record.offers.last()?.service)?.facility),
        });
        let facility = match writer {
            Some(writer) if !self.rng.once_in(8) => writer,
            _ => self.pick_facility(),
        };
        let content = Sealed::new(&[1, 2]).expect("the note's size is within limits");
        Operation::AddReferralNote(AddReferralNote { referral, kind, facility, content })
    }

    pub fn record_disclosures(&mut self) -> Operation {
        let disclosure = Disclosure { person: self.random_person(), basis: None };
        let disclosures = vec![disclosure; self.rng.one_of([0, 1, 2, DISCLOSURES_MAX + 1])];
        let institution = Some(self.institution());
        Operation::RecordDisclosures(RecordDisclosures { institution, disclosures, purpose: None })
    }
}
