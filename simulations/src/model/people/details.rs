//! Patient details and case summaries.

use crate::model::Model;
use crate::model::bookings::commitments::find_commitment;
use ledger::limits::{DISCLOSURES_MAX, EXPIRIES_PER_ENTRY_MAX};
use ledger::model::{
    CalendarOwner, Case, CaseSummary, CitizenSession, Detail, DetailField, Encrypted,
    InitialSummary, Moment, PackedDetails, PersonDetails, PersonId, ReasonStub, Role, Sealed,
};
use ledger::operations::{PutDetails, PutSummary, RecordDisclosures, RewrapDetail, VerifyPhone};
use ledger::{Done, Limit, Rejection};
use std::collections::BTreeMap;

pub(super) const STAFF_ROLES: &[Role] = &[Role::Desk, Role::Facility, Role::Operator];
const STAFF_AND_PATIENTS: &[Role] = &[Role::Desk, Role::Facility, Role::Operator, Role::Citizen];

type DetailFields = BTreeMap<DetailField, Encrypted>;

impl Model {
    pub(crate) fn check_role(&self, roles: &[Role]) -> Result<(), Rejection> {
        let is_allowed = self.author.is_some_and(|author| roles.contains(&author.role));
        if is_allowed { Ok(()) } else { Err(Rejection::RoleMissing) }
    }

    pub(crate) fn retention_days(&self) -> Result<u16, Rejection> {
        let days = self.policies.last().and_then(|policy| policy.details_days);
        days.ok_or(Rejection::DetailsDisabled)
    }

    pub(super) fn stored_fields(&self, person: PersonId) -> DetailFields {
        let fields = self.details.get(&person).into_iter().flat_map(|it| it.fields.iter());
        fields.map(|detail| (detail.field, detail.value)).collect()
    }

    fn store_fields(&mut self, person: PersonId, fields: DetailFields) {
        let phone = DetailField::Phone;
        let is_same_phone = self.stored_fields(person).get(&phone) == fields.get(&phone);
        let former = self.details.remove(&person);
        let registrations = former.as_ref().and_then(|it| it.registrations.clone());
        let verified = former.filter(|former| is_same_phone && former.phone_verified);
        let phone_verified = verified.is_some();
        let phone_attestation = verified.and_then(|former| former.phone_attestation);
        let fields: Vec<_> =
            fields.into_iter().map(|(field, value)| Detail { field, value }).collect();
        let fields = PackedDetails::new(&fields);
        let last_used = self.moment;
        self.store_details(
            person,
            PersonDetails { fields, phone_verified, last_used, phone_attestation, registrations },
        );
    }

    /// Stores details, or removes them if they have neither a field nor a facility's copy.
    pub(super) fn store_details(&mut self, person: PersonId, details: PersonDetails) {
        if details.fields.is_empty() && details.registrations().iter().all(|it| it.copy.is_none()) {
            self.details.remove(&person);
        } else {
            self.details.insert(person, details);
        }
    }

    /// Revokes the links that went to a person, if they lose a phone or an e-mail address.
    fn revoke_links_if(&mut self, person: PersonId, is_lost: impl Fn(&DetailField) -> bool) {
        let is_contact =
            |field: &&DetailField| matches!(field, DetailField::Phone | DetailField::Email);
        if self.stored_fields(person).keys().filter(is_contact).any(is_lost) {
            self.revoke_links_about(person);
            self.revoke_links_of_representative(person);
        }
    }

    pub(crate) fn put_details(&mut self, operation: &PutDetails) -> Result<Done, Rejection> {
        self.check_role(STAFF_AND_PATIENTS)?;
        self.retention_days()?;
        let person = self.resolve_person(operation.person)?;
        let before = self.stored_fields(person);
        let mut after = before.clone();
        after.retain(|field, _| !operation.clear.contains(field));
        after.extend(operation.set.iter().map(|detail| (detail.field, detail.value.clone())));
        let mut protected = before.iter().filter(|(field, _)| operation.add_only.contains(field));
        if protected.any(|(field, value)| after.get(field) != Some(value)) {
            return Err(Rejection::DetailProtected);
        }
        self.revoke_links_if(person, |field| after.get(field) != before.get(field));
        if after.get(&DetailField::Phone) != before.get(&DetailField::Phone) {
            let could_sign_in = self.details.get(&person).is_some_and(|it| it.phone_verified)
                || self.sign_in_codes.values().any(|it| it.person == person);
            if could_sign_in && self.level.0 >= 11 {
                self.calendars.remove(&CalendarOwner::OfPerson { person });
            }
            for (&code, record) in self.sign_in_codes.iter_mut().filter(|it| it.1.person == person)
            {
                let is_caller = self.caller.session == Some(CitizenSession::ByPhone { code });
                record.changed_phone = is_caller.then_some(true);
            }
        }
        let is_corrected =
            after.get(&DetailField::BirthDate) != before.get(&DetailField::BirthDate);
        self.store_fields(person, after);
        if let Some(age) = operation.age.filter(|_| is_corrected) {
            self.correct_cases_of(person, age);
        }
        Ok(Done::Person(person))
    }

    pub(crate) fn verify_phone(&mut self, operation: &VerifyPhone) -> Result<Done, Rejection> {
        self.check_role(STAFF_AND_PATIENTS)?;
        self.retention_days()?;
        let person = self.resolve_person(operation.person)?;
        let is_current =
            self.stored_fields(person).get(&DetailField::Phone) == Some(&operation.phone);
        let details = match self.details.get_mut(&person) {
            Some(details) if is_current => details,
            _ => return Err(Rejection::PhoneChanged),
        };
        details.phone_verified = true;
        details.phone_attestation = operation.attestation.map(Into::into);
        details.last_used = self.moment;
        Ok(Done::Person(person))
    }

    pub(crate) fn rewrap_detail(&mut self, operation: &RewrapDetail) -> Result<Done, Rejection> {
        self.check_role(&Role::ALL)?;
        let person = self.resolve_person(operation.person)?;
        if let Some(details) = self.details.get_mut(&person) {
            let mut fields: Vec<_> = details.fields.iter().collect();
            for detail in fields.iter_mut().filter(|detail| **detail == operation.old) {
                detail.value = operation.new.clone();
            }
            details.fields = PackedDetails::new(&fields);

            let mut registrations = details.registrations().to_vec();
            let copies = registrations.iter_mut().filter_map(|it| it.copy.as_mut());
            for copy in copies.filter(|copy| **copy == operation.old.value) {
                *copy = operation.new.clone();
            }
            details.set_registrations(&registrations);
        }
        Ok(Done::Empty)
    }

    pub(crate) fn put_summary(&mut self, operation: &PutSummary) -> Result<Done, Rejection> {
        self.check_role(STAFF_ROLES)?;
        self.retention_days()?;
        let patient = match operation.case {
            Case::OfCommitment { commitment } => find_commitment(self, commitment)?.person,
            Case::OfReferral { referral } => match self.referrals.get(&referral) {
                Some(record) => record.person,
                None if referral.0 < self.next_referral => return Err(Rejection::Forgotten),
                None => return Err(Rejection::UnknownReferral),
            },
        };
        let person = patient.map(|id| self.resolve_person(id)).transpose()?;
        let written_for = operation.case;
        let whole = self.long_reason(&operation.whole);
        match operation.value.clone() {
            Some(value) => self.summaries.insert(
                written_for,
                CaseSummary { person, written_for, value, request: None, whole },
            ),
            None => self.summaries.remove(&written_for),
        };
        if let Some(age) = operation.age {
            self.correct_case(operation.case, age);
        }
        Ok(Done::Empty)
    }

    pub(crate) fn put_initial_summary(
        &mut self,
        case: Case,
        patient: Option<PersonId>,
        summary: Option<&InitialSummary>,
    ) {
        let person = patient.map(|id| self.resolve_person(id)).transpose();
        if let (Some(summary), Ok(person), Ok(_)) = (summary, person, self.retention_days()) {
            let value = summary.value.clone();
            let request = Some(summary.request);
            let whole = self.long_reason(&summary.whole);
            self.summaries
                .insert(case, CaseSummary { person, written_for: case, value, request, whole });
        }
    }

    fn long_reason(&self, whole: &Option<Sealed>) -> Option<ReasonStub> {
        whole.as_ref().map(|value| ReasonStub::new(self.moment, value))
    }

    pub(crate) fn record_disclosures(
        &mut self,
        operation: &RecordDisclosures,
    ) -> Result<Done, Rejection> {
        self.check_role(STAFF_AND_PATIENTS)?;
        if operation.disclosures.len() > DISCLOSURES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Details });
        }
        Ok(Done::Empty)
    }

    /// Restarts the retention period of a person's stored details, by marking them as used now.
    pub(crate) fn touch_details(&mut self, person: Option<PersonId>) {
        if let Some(details) = person.and_then(|person| self.details.get_mut(&person)) {
            details.last_used = self.moment;
        }
    }

    pub(super) fn merge_details(&mut self, from: PersonId, into: PersonId) {
        let surviving = self.stored_fields(into);
        self.revoke_links_if(from, |field| surviving.contains_key(field));
        let mut fields = self.stored_fields(from);
        if let Some(duplicate) = self.details.remove(&from) {
            fields.extend(self.stored_fields(into));
            self.store_fields(into, fields);
            self.merge_registrations(duplicate.registrations(), into);
        }
    }

    pub(super) fn remove_details(&mut self, person: PersonId, removed: &[DetailField]) {
        let mut fields = self.stored_fields(person);
        if removed.iter().any(|field| fields.contains_key(field)) {
            self.revoke_links_if(person, |field| removed.contains(field));
            fields.retain(|field, _| !removed.contains(field));
            self.store_fields(person, fields);
        }
    }

    pub(super) fn erase_details(&mut self, person: PersonId) {
        self.details.remove(&person);
        let ids = [self.merged_from(person), vec![person]].concat();
        self.destroy_notes(|_, referral| referral.person.is_some_and(|id| ids.contains(&id)));
        self.changes.erase(&ids);
        self.sign_in_codes.retain(|_, code| !ids.contains(&code.person));
        self.summaries.retain(|_, summary| !summary.person.is_some_and(|id| ids.contains(&id)));
    }

    fn has_ongoing_care(&self, person: PersonId) -> bool {
        let live = self.commitments.values().filter(|commitment| commitment.status.is_live());
        let waiting = self.services.values().flat_map(|service| &service.waiting_list);
        let mut patients = live.filter_map(|one| one.person).chain(waiting.map(|one| one.person));
        patients.any(|id| self.resolve_person(id) == Ok(person))
            || !self.referrals_of(person).is_empty()
    }

    fn needs_details(&self, person: PersonId) -> bool {
        let pairs = self
            .valid_representations()
            .into_iter()
            .map(|entry| [entry.person, entry.representative]);
        let relatives = pairs.filter(|pair| pair.contains(&person)).flatten();
        relatives.chain([person]).any(|id| self.has_ongoing_care(id))
    }

    /// Returns the time at which details or summaries are next due to be destroyed.
    pub(crate) fn next_details_expiry(&self) -> Option<Moment> {
        let oldest = self.details.values().map(|details| details.last_used).min();
        if oldest.is_none() && self.summaries.is_empty() && self.first_with_notes().is_none() {
            return None;
        }
        let Some(days) = self.retained_days() else { return Some(self.moment) };
        let expiry = oldest.map(|at| at.plus_seconds(u64::from(days) * 86_400));
        expiry.into_iter().chain(self.changes.next_grace_end()).min()
    }

    fn retained_days(&self) -> Option<u16> {
        self.retaining_policies().filter_map(|policy| policy.details_days).max()
    }

    pub(crate) fn expire_details(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            if self.next_details_expiry().is_none_or(|due| due > self.moment) {
                return;
            }
            match self.details.iter().map(|(id, details)| (details.last_used, *id)).min() {
                Some((_, id)) if self.retained_days().is_some() && self.needs_details(id) => {
                    self.touch_details(Some(id));
                }
                Some((_, id)) => drop(self.details.remove(&id)),
                None => match self.first_with_notes() {
                    Some(first) => self.destroy_notes(|id, _| id == first),
                    None => drop(self.summaries.pop_first()),
                },
            }
        }
    }
}
