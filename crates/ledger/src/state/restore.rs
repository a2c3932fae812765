//! Building a ledger from the records of a checkpoint.

use super::index_jobs::{IndexJob, index_jobs};
use super::{CachedOutcome, Feed, LegalBases, Meta, Referrals, Requests, State, Timer};
use crate::digest::Digest;
use crate::model::{Account, AccountId, DisplayName, StaffMember};
use crate::model::{
    Agenda, AgendaId, Author, Calendar, CalendarOwner, Case, CaseSummary, Clues, Commitment,
    CommitmentId, Consent, ConsentId, ConsentRequest, ConsentRequestId, Day, DetailsRecord,
    Envelope, Facility, FacilityId, FieldsStub, Institution, InstitutionCode, JudicialOrder,
    Justification, JustificationId, Moment, Occupancy, OrderId, PackedDetails, Person,
    PersonDetails, PersonId, Place, Policy, PolicyVersion, PresenceState, ReasonStub, Referral,
    ReferralId, Sealed, Service, ServiceId, Status,
};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// An error from loading a checkpoint's records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreError {
    /// A record is a duplicate, or refers to one that was not loaded before it.
    InvalidRecord {
        /// The table it belongs to.
        table: &'static str,
        /// The record's key.
        number: u64,
    },
    /// The digest of the loaded records differs from the checkpoint's.
    DigestMismatch {
        /// The digest stored in the checkpoint.
        expected: Digest,
        /// The digest of the loaded records.
        found: Digest,
    },
}

impl fmt::Display for RestoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InvalidRecord { table, number } => {
                write!(f, "record {number} of {table} is a duplicate or refers to a missing record")
            }
            Self::DigestMismatch { expected, found } => {
                write!(f, "the digest of the records is {:x}, expected {:x}", found.0, expected.0)
            }
        }
    }
}

impl core::error::Error for RestoreError {}

/// Loads a checkpoint's records and rebuilds the derived state. Tables must be loaded in the order
/// in which their methods are declared here.
#[derive(Debug)]
pub struct Restorer {
    state: State,
    expected: Digest,
    /// The last people that were loaded. They are added to the state in batches.
    people: Vec<(PersonId, Person)>,
    /// The last details that were loaded, which are added in batches too.
    details: Vec<(PersonId, DetailsRecord)>,
    /// Their values, if the checkpoint has those in the same records.
    values: Vec<(PersonId, PackedDetails)>,
}

/// The number of people that are added to the state at once.
const PEOPLE_PER_BATCH: usize = 8_192;

impl Restorer {
    /// Starts a restore from a checkpoint's metadata.
    #[must_use]
    pub fn new(meta: &Meta) -> Self {
        let state = State {
            moment: meta.moment,
            revision: meta.revision,
            incarnation: meta.incarnation,
            level: meta.level,
            journal: meta.journal,
            catalogue_revision: meta.catalogue_revision,
            next_agenda: meta.next_agenda,
            next_commitment: meta.next_commitment,
            next_ended: meta.next_ended,
            requests: Requests::with_creation_floors(
                meta.request_floor_millis,
                meta.stream_floor_millis,
            ),
            legal_bases: LegalBases {
                next_consent: meta.next_consent,
                consent_sweep: meta.consent_sweep,
                next_order: meta.next_order,
                next_request: meta.next_consent_request,
                next_justification: meta.next_justification,
                ..LegalBases::default()
            },
            referrals: Referrals {
                next: meta.next_referral,
                lost_id_ranges: meta
                    .restorations
                    .iter()
                    .map(|restoration| restoration.referral..restoration.first)
                    .collect(),
                ..Referrals::default()
            },
            restorations: meta.restorations.clone(),
            ..State::default()
        };
        Self {
            state,
            expected: meta.digest,
            people: Vec::new(),
            details: Vec::new(),
            values: Vec::new(),
        }
    }

    /// Loads an institution.
    pub fn load_institution(&mut self, code: InstitutionCode, institution: Institution) {
        self.state.institutions.insert(code, institution);
    }

    /// Loads a facility and adds its codes to the directory.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_facility(
        &mut self,
        id: FacilityId,
        facility: Facility,
    ) -> Result<(), RestoreError> {
        let number = u64::from(id.0);
        ensure_valid("facilities", number, self.state.facilities.get(number).is_none())?;
        let former: Vec<Clues> = facility.aliases.iter().map(|alias| alias.clues).collect();
        for clues in former.into_iter().chain([facility.clues]) {
            // A merged facility keeps its code for display, but the code resolves to the surviving
            // facility.
            if facility.status != crate::model::FacilityStatus::Merged {
                self.state.directory.insert(clues, id);
            }
        }
        if facility.status == crate::model::FacilityStatus::Merged {
            self.state.merged_facilities.insert((facility.clues, id));
        }
        if let Some(due) = facility.next_resumption() {
            self.state.deadlines.insert((due, Timer::Suspension(id)));
        }
        if facility.regulation.is_some() {
            self.state.regulation_centres.insert(id);
        }
        self.state.facilities.insert(number, facility);
        Ok(())
    }

    /// Loads a facility's presence.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_presence(
        &mut self,
        id: FacilityId,
        presence: PresenceState,
    ) -> Result<(), RestoreError> {
        let number = u64::from(id.0);
        ensure_valid("presence", number, self.state.presence.get(number).is_none())?;
        self.state.presence.insert(number, presence);
        Ok(())
    }

    /// Loads a service and resets its derived fields.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_service(
        &mut self,
        id: ServiceId,
        mut service: Service,
    ) -> Result<(), RestoreError> {
        let number = u64::from(id.0);
        ensure_valid("services", number, self.state.services.get(number).is_none())?;
        service.agendas.0 = Arc::new(BTreeSet::new());
        if let Some(ward) = &mut service.ward {
            ward.live.0 = Arc::new(BTreeMap::new());
            ward.unaccounted.0 = 0;
        }
        self.state.services.insert(number, service);
        Ok(())
    }

    /// Loads an agenda and resets its derived fields.
    ///
    /// # Errors
    /// Fails on a duplicate ID or a missing service.
    pub fn load_agenda(&mut self, id: AgendaId, mut agenda: Agenda) -> Result<(), RestoreError> {
        let number = u64::from(id.0);
        ensure_valid("agendas", number, self.state.agendas.get(number).is_none())?;
        agenda.taken.0 = Occupancy::default();
        let service = u64::from(agenda.service.0);
        let service_found = self.state.services.update_derived(service, |service| {
            Arc::make_mut(&mut service.agendas).insert(id);
        });
        ensure_valid("agendas", number, service_found.is_some())?;
        self.state.deadlines.insert((agenda.next_eviction().1, Timer::Agenda(id)));
        self.state.index_practitioners(id, &agenda);
        self.state.agendas.insert(number, agenda);
        Ok(())
    }

    /// Loads a commitment and, if it is live, adds it to its ward or agenda. Commitments must be
    /// loaded in ID order.
    ///
    /// # Errors
    /// Fails on a duplicate ID or a missing place.
    pub fn load_commitment(
        &mut self,
        id: CommitmentId,
        commitment: Commitment,
    ) -> Result<(), RestoreError> {
        ensure_valid("commitments", id.0, self.state.commitments.get(id.0).is_none())?;
        if commitment.status.is_live() {
            ensure_valid("commitments", id.0, self.occupy_place(id, &commitment).is_some())?;
            if let Some(deadline) = commitment.extras().decision_deadline {
                self.state.deadlines.insert((deadline, Timer::Undecided(id)));
                let person = commitment.person.map(|person| (person, id));
                self.state.legal_bases.undecided.extend(person);
            }
        }
        self.state.cancelled_visits.insert(id, commitment.cancelled_visit());
        self.state.called_off_beds.extend(commitment.called_off_ward().map(|ward| (ward, id)));
        self.state.series.extend(commitment.series().map(|series| (series, id)));
        self.state.beds_by_sender.update(id, &commitment);
        self.state.commitments.insert(id.0, commitment);
        Ok(())
    }

    fn occupy_place(&mut self, id: CommitmentId, commitment: &Commitment) -> Option<()> {
        let number = commitment.number;
        match commitment.place {
            Place::Bed(service) => {
                self.state.services.update_derived(u64::from(service.0), |service| {
                    let ward = service.ward.as_mut()?;
                    ward.unaccounted.0 += u32::from(!ward.accounts_for(number));
                    Arc::make_mut(&mut ward.live).insert(number, id).is_none().then_some(())
                })?
            }
            Place::Slot(slot) => {
                self.state.agendas.update_derived(u64::from(slot.agenda.0), |agenda| {
                    (agenda.has_slot(slot) && agenda.taken.add(id, slot.index)).then_some(())
                })?
            }
        }
    }

    /// Loads an ended commitment's position in the eviction queue.
    ///
    /// # Errors
    /// Fails on a duplicate position, or if the commitment is missing or live.
    pub fn load_ended_commitment(
        &mut self,
        number: u64,
        id: CommitmentId,
    ) -> Result<(), RestoreError> {
        let ended =
            self.state.commitments.get(id.0).is_some_and(|c| matches!(c.status, Status::Ended(_)));
        ensure_valid("ended", number, ended && self.state.ended.get(number).is_none())?;
        self.state.insert_ended(number, id);
        Ok(())
    }

    /// Loads a unique request's cached outcome.
    ///
    /// # Errors
    /// Fails on a duplicate.
    pub fn load_unique_outcome(
        &mut self,
        uuid: u128,
        cached: CachedOutcome,
    ) -> Result<(), RestoreError> {
        ensure_valid(
            "requests",
            uuid as u64,
            self.state.requests.restore_unique_outcome(uuid, cached),
        )
    }

    /// Loads a bulk stream.
    ///
    /// # Errors
    /// Fails on a duplicate.
    pub fn load_stream(&mut self, id: u128, first: u64, used: Moment) -> Result<(), RestoreError> {
        ensure_valid("streams", id as u64, self.state.requests.restore_stream(id, first, used))
    }

    /// Loads the cached outcome of a stream's command.
    ///
    /// # Errors
    /// Fails on a duplicate or a missing stream.
    pub fn load_stream_outcome(
        &mut self,
        id: u128,
        sequence: u64,
        cached: CachedOutcome,
    ) -> Result<(), RestoreError> {
        let valid = self.state.requests.restore_stream_outcome(id, sequence, cached);
        ensure_valid("stream receipts", sequence, valid)
    }

    /// Loads a person. People must be loaded in ID order.
    ///
    /// # Errors
    /// Fails unless the ID is greater than the previous one.
    pub fn load_person(&mut self, id: PersonId, person: Person) -> Result<(), RestoreError> {
        let ascends = self.people.last().is_none_or(|(previous, _)| *previous < id);
        ensure_valid("people", id.key() as u64, ascends)?;
        if self.people.len() == PEOPLE_PER_BATCH {
            self.state.people.load(self.people.drain(..));
        }
        self.people.push((id, person));
        Ok(())
    }

    /// Loads how far an institution's affiliation feed has been applied.
    pub fn load_feed(&mut self, institution: InstitutionCode, feed: Feed) {
        self.state.people.feeds.insert(institution, feed);
    }

    /// Loads an entry of the credential revocation list.
    pub fn load_revoked_credential(&mut self, until: Day, person: PersonId, generation: u16) {
        self.state.people.add_revocation(person, generation, until);
    }

    /// Loads a policy version. Versions must be loaded in order.
    ///
    /// # Errors
    /// Fails if it is not higher than the previous version.
    pub fn load_policy(
        &mut self,
        version: PolicyVersion,
        policy: Policy,
    ) -> Result<(), RestoreError> {
        let number = u64::from(version.0);
        let previous = self.state.legal_bases.policy_version().map_or(0, |version| version.0);
        ensure_valid("policies", number, version.0 > previous)?;
        self.state.legal_bases.push_policy(version, policy);
        Ok(())
    }

    /// Loads a record of the recent changes.
    pub fn load_change_record(&mut self, record: crate::model::ChangeRecord) {
        self.state.changes.load(record);
    }

    /// Loads a display name.
    pub fn load_display_name(&mut self, member: StaffMember, name: DisplayName) {
        self.state.display_names.put(member, Some(name));
    }

    /// Loads a staff account.
    pub fn load_account(&mut self, id: AccountId, account: Account) {
        self.state.accounts.insert(id, account);
    }

    /// Loads a person's one-time code.
    pub fn load_code(&mut self, person: PersonId, code: crate::model::OneTimeCode) {
        self.state.codes.insert(person, code);
    }

    /// Loads a sign-in code.
    pub fn load_sign_in_code(&mut self, number: u64, code: crate::model::SignInCode) {
        self.state.sign_in_codes.insert(number, code);
    }

    /// Loads a citizen's renewable session.
    pub fn load_device_session(&mut self, session: crate::model::DeviceSession) {
        self.state.device_sessions.insert(session);
    }

    /// Loads a phone number that has opted out of messages.
    pub fn load_opt_out(&mut self, phone: crate::model::Encrypted) {
        self.state.opt_outs.insert(phone);
    }

    /// Loads a device that may work without a connection.
    pub fn load_offline_device(
        &mut self,
        facility: FacilityId,
        id: u64,
        device: crate::model::OfflineDevice,
    ) {
        self.state.offline.put_device(facility, id, Some(device));
    }

    /// Loads an entry that a device sent.
    pub fn load_offline_record(&mut self, record: crate::model::OfflineRecord) {
        self.state.offline.put_record(record);
    }

    /// Loads a patient's reply.
    pub fn load_reply(&mut self, reply: crate::model::HandledReply) {
        self.state.replies.insert(reply);
    }

    /// Loads an item of the worklist of a restore.
    pub fn load_recovery_item(&mut self, item: crate::model::RecoveryItem) {
        self.state.worklist.put(item);
    }

    /// Loads a token revocation.
    pub fn load_revocation(&mut self, author: Author, at: Moment) {
        self.state.revocations.insert(author, at);
    }

    /// Loads a calendar feed.
    pub fn load_calendar(&mut self, owner: CalendarOwner, calendar: Calendar) {
        self.state.calendars.put(owner, Some(calendar));
    }

    /// Loads a person's details. They must be loaded in the order of the people's IDs.
    ///
    /// # Errors
    /// Fails if they are empty, or the ID is not greater than the previous one.
    pub fn load_details(
        &mut self,
        person: PersonId,
        details: PersonDetails,
    ) -> Result<(), RestoreError> {
        let record = DetailsRecord::new(FieldsStub::new(person, &details.fields), &details);
        self.load_details_record(person, record)?;
        if !details.fields.is_empty() {
            self.values.push((person, details.fields));
        }
        Ok(())
    }

    /// As [`Self::load_details`], for details whose values stay on disk. The restored ledger must
    /// then [adopt](crate::Ledger::adopt_saved_values) those.
    ///
    /// # Errors
    /// As [`Self::load_details`].
    pub fn load_details_record(
        &mut self,
        person: PersonId,
        record: DetailsRecord,
    ) -> Result<(), RestoreError> {
        let ascends = self.details.last().is_none_or(|(previous, _)| *previous < person);
        ensure_valid("details", person.key() as u64, ascends && !record.is_empty())?;
        if self.details.len() == PEOPLE_PER_BATCH {
            self.state.details.load(self.details.drain(..));
            self.state.details.values.load(self.values.drain(..));
        }
        self.details.push((person, record));
        Ok(())
    }

    /// Loads a case's summary.
    pub fn load_summary(&mut self, case: Case, summary: CaseSummary) {
        self.state.details.put_summary(case, Some(summary));
    }

    /// Loads a long reason that is not on disk, after the summaries that have it.
    pub fn load_long_reason(&mut self, stub: ReasonStub, value: Sealed) {
        self.state.details.values.put_reason(stub, value);
    }

    /// Loads a consent.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_consent(&mut self, id: ConsentId, consent: Consent) -> Result<(), RestoreError> {
        let permissions = &mut self.state.legal_bases;
        ensure_valid("consents", id.0, permissions.consents.get(id.0).is_none())?;
        permissions.disputed.extend(consent.has_open_dispute().then_some(id));
        permissions.consents.insert(id.0, consent);
        Ok(())
    }

    /// Loads a judicial order.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_order(&mut self, id: OrderId, order: JudicialOrder) -> Result<(), RestoreError> {
        let permissions = &mut self.state.legal_bases;
        ensure_valid("orders", id.0, permissions.orders.get(id.0).is_none())?;
        permissions.orders.insert(id.0, order);
        Ok(())
    }

    /// Loads a pending consent request.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_consent_request(
        &mut self,
        id: ConsentRequestId,
        request: ConsentRequest,
    ) -> Result<(), RestoreError> {
        let permissions = &mut self.state.legal_bases;
        ensure_valid("consent requests", id.0, permissions.requests.get(id.0).is_none())?;
        self.state.deadlines.insert((request.deadline, Timer::ConsentRequest(id)));
        permissions.requests.insert(id.0, request);
        Ok(())
    }

    /// Loads a pending justification.
    ///
    /// # Errors
    /// Fails on a duplicate ID.
    pub fn load_justification(
        &mut self,
        id: JustificationId,
        justification: Justification,
    ) -> Result<(), RestoreError> {
        let permissions = &mut self.state.legal_bases;
        ensure_valid("justifications", id.0, permissions.justifications.get(id.0).is_none())?;
        if !justification.overdue {
            self.state.deadlines.insert((justification.due, Timer::Justification(id)));
        }
        self.state.justifications_by_author.insert((justification.author, id));
        permissions.justifications.insert(id.0, justification);
        Ok(())
    }

    /// Loads a commitment's envelope.
    ///
    /// # Errors
    /// Fails on a duplicate, or if the commitment is missing or has no patient.
    pub fn load_envelope(
        &mut self,
        id: CommitmentId,
        envelope: Envelope,
    ) -> Result<(), RestoreError> {
        let person = self.state.commitments.get(id.0).and_then(|commitment| commitment.person);
        let new = person.is_some() && self.state.envelopes.get(id.0).is_none();
        ensure_valid("envelopes", id.0, new)?;
        self.state.envelopes_by_person.extend(person.map(|person| (person, id)));
        self.state.envelope_bytes += envelope.sealed.bytes().len() as u64;
        self.state.envelopes.insert(id.0, envelope);
        Ok(())
    }

    /// Loads and indexes a referral.
    ///
    /// # Errors
    /// Fails on a duplicate or not yet assigned ID.
    pub fn load_referral(
        &mut self,
        id: ReferralId,
        referral: Referral,
    ) -> Result<(), RestoreError> {
        let referrals = &self.state.referrals;
        let valid = id.0 < referrals.next && referrals.records.get(id.0).is_none();
        ensure_valid("referrals", id.0, valid)?;
        self.state.insert_referral(id, referral);
        Ok(())
    }

    /// Loads a record of studies, medicines or documents.
    pub fn load_care_record(&mut self, record: crate::model::CareRecord) {
        self.state.care_mut().load(record);
    }

    /// Rebuilds the remaining derived state and returns the result.
    ///
    /// # Errors
    /// Fails if the records' digest differs from the checkpoint's.
    pub(crate) fn finish(mut self, run: fn(Vec<IndexJob<'_>>)) -> Result<State, RestoreError> {
        self.state.people.load(self.people.into_iter());
        self.state.details.load(self.details.into_iter());
        self.state.details.values.load(self.values.into_iter());
        run(index_jobs(&mut self.state));

        for (.., agenda) in self.state.agendas_by_practitioner.clone() {
            self.state.refresh_busy_slots(agenda);
        }
        for number in 0..self.state.services.len() {
            let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
            self.state.refresh_availability(id);
            self.state.index_clinic_work(id);
            let entries =
                self.state.services.get(id.0.into()).map_or(&[][..], Service::waiting_entries);
            self.state.waiting.extend(entries.iter().map(|entry| (entry.person, id)));
            if self.state.services.get(number).is_some_and(|service| !service.agendas.is_empty()) {
                self.state.recompute_openings(id, self.state.moment);
            }
        }
        self.state.restore_closures();
        let found = self.state.digest();
        if found == self.expected {
            Ok(self.state)
        } else {
            Err(RestoreError::DigestMismatch { expected: self.expected, found })
        }
    }
}

const fn ensure_valid(table: &'static str, number: u64, valid: bool) -> Result<(), RestoreError> {
    if valid { Ok(()) } else { Err(RestoreError::InvalidRecord { table, number }) }
}
