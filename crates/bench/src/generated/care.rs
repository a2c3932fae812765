//! The referrals, studies, prescription lines and document pointers that the first year of the
//! traffic in `cluster/docs/limits.md` leaves in the ledger.

use super::{GeneratedCountry, appointment_need, institution, person_id};
use identity::{Binding, Keys};
use ledger::model::{
    Case, Clave, Day, DocumentKind, FacilityId, Medicine, MedicineId, Need, PersonId, Place,
    ServiceKind, SlotId, Specialty, StudyOrder, Text, Triage,
};
use ledger::operations::{
    AnswerOffer, BookStudy, EnterLine, InitialOffering, OfferReply, PublishDocument, PutMedicines,
    PutService, PutSummary, RequestReferral,
};
use ledger::{Done, Operation};
use router::ServiceIndex;
use std::io;
use std::sync::Arc;
use synthetic::Establishment;

/// The nation's people and records, in millions.
const PEOPLE: u64 = 120;
const REFERRALS: u64 = 2;
const STUDIES: u64 = 7;
const LINES: u64 = 7;
const DOCUMENTS: u64 = 44;

/// How often one record is drawn again after a rejection, such as that of a full slot.
const ATTEMPTS_MAX: u32 = 1_000;

const LABORATORY: ServiceKind = ServiceKind::Outpatient(Specialty(49));
const MEDICINES: u16 = 200;
const LINE_SECONDS: u64 = 60 * 86_400;
const SUMMARY: &str = "Paciente de ejemplo: dolor de tres meses que no mejora con el tratamiento";

/// Adds a laboratory with the hours of the facility's first service.
pub(super) fn add_laboratory(facility: &mut Establishment) {
    let Some(mut pattern) = facility.patterns.first().cloned() else { return };
    let service = PutService::new("laboratory", LABORATORY);

    pattern.service = service.code.clone();
    facility.patterns.push(pattern);
    facility.record.services.push(service);
}

/// A slot of an outpatient service.
#[derive(Clone, Copy)]
pub(super) struct OutpatientSlot {
    pub id: SlotId,
    pub facility: FacilityId,
    pub specialty: Specialty,
}

impl GeneratedCountry {
    /// Adds the records, and the bookings of the referrals and studies.
    pub(super) fn add_care(&mut self, keys: &Keys) -> io::Result<()> {
        let index = ServiceIndex::build(&self.ledger);
        self.add_share(REFERRALS, |country| country.add_referral(&index, keys))?;
        self.add_share(STUDIES, |country| country.add_study(keys))?;
        self.list_free_places();

        let name = text("Medicamento de ejemplo")?;
        let medicine =
            |number: u16| Medicine { clave: Clave(number.into()), name: name.clone(), group: 4 };
        let medicines = (0..MEDICINES).map(medicine).collect();
        self.apply(Operation::PutMedicines(PutMedicines { medicines }))?;
        self.add_share(LINES, Self::add_line)?;

        self.add_share(DOCUMENTS, Self::add_document)
    }

    /// Adds this country's share of the nation's `millions` of records.
    fn add_share(
        &mut self,
        millions: u64,
        add: impl Fn(&mut Self) -> io::Result<Done>,
    ) -> io::Result<()> {
        self.repeat(u64::from(self.size.people) * millions / PEOPLE, add)
    }

    /// Adds `count` records, and draws one again if it is rejected.
    pub(super) fn repeat(
        &mut self,
        count: u64,
        add: impl Fn(&mut Self) -> io::Result<Done>,
    ) -> io::Result<()> {
        for _ in 0..count {
            let mut attempts = 1;
            while let Err(error) = add(self) {
                if attempts == ATTEMPTS_MAX {
                    return Err(io::Error::other(format!("{error}; raise --facilities or --days")));
                }
                attempts += 1;
            }
        }
        Ok(())
    }

    /// Refers a patient for an appointment.
    fn add_referral(&mut self, index: &ServiceIndex, keys: &Keys) -> io::Result<Done> {
        let OutpatientSlot { facility, specialty, .. } = self.random_slot(false)?;
        let near = self.ledger.facility(facility).map(|it| it.profile.position);
        let person = self.covered_patient(facility)?;
        let origin = self.next_covered_facility(facility);
        let need = appointment_need(specialty, near, self.now);
        self.refer(index, keys, (origin, person), need, Triage::Green)
    }

    /// Returns the next facility after `after` that may refer everyone without a consent.
    pub(super) fn next_covered_facility(&self, after: FacilityId) -> FacilityId {
        let count = self.size.facilities;
        let mut later = (1..count).map(|step| FacilityId((after.0 + step) % count));
        later.find(|id| self.is_covered(*id)).unwrap_or(after)
    }

    /// Refers a patient from their facility, and accepts the first offer.
    pub(super) fn refer(
        &mut self,
        index: &ServiceIndex,
        keys: &Keys,
        (origin, person): (FacilityId, PersonId),
        need: Need,
        triage: Triage,
    ) -> io::Result<Done> {
        let request = RequestReferral {
            origin: Some(origin),
            person: Some(person),
            need,
            triage: Some(triage),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering(None),
            summary: None,
            allow_conflict: None,
        };
        let Done::Referral { referral, .. } = self.apply(Operation::RequestReferral(request))?
        else {
            return Err(io::Error::other("the patient already has this referral"));
        };

        let offers = router::plan(index, &self.ledger, referral, self.now);
        let offers = offers.ok_or_else(|| io::Error::other("a referral has no place"))?;
        self.apply(Operation::MakeOffers(offers))?;
        let answer = AnswerOffer { referral, offer: 1, answer: OfferReply::Accept };
        self.apply(Operation::AnswerOffer(answer))?;

        let case = Case::OfReferral { referral };
        let value = keys.encrypt(Binding::Summary(case), SUMMARY.as_bytes());
        self.apply(Operation::PutSummary(PutSummary { case, value, age: None, whole: None }))
    }

    fn add_study(&mut self, keys: &Keys) -> io::Result<Done> {
        let study = self.random_slot(true)?;
        let visit = self.random_slot(false)?;
        let person =
            self.choose_patient(if self.is_covered(study.facility) { visit.id } else { study.id });
        self.book_study(keys, person, study, visit)
    }

    pub(super) fn book_study(
        &mut self,
        keys: &Keys,
        person: PersonId,
        study: OutpatientSlot,
        visit: OutpatientSlot,
    ) -> io::Result<Done> {
        let encrypt = |plain| {
            keys.encrypt_text(keys.current_version(), Some(person), &text(plain)?)
                .ok_or_else(|| io::Error::other("an order cannot be encrypted"))
        };
        let order = StudyOrder {
            examination: encrypt("Biometría hemática")?,
            reason: encrypt("Control de ejemplo")?,
            facility: Some(visit.facility),
        };

        self.apply(Operation::BookStudy(BookStudy {
            person,
            study: Some(Place::Slot(study.id)),
            visit: Place::Slot(visit.id),
            result_seconds: 3_600,
            replaces: None,
            without_visit: Default::default(),
            order: Some(Arc::new(order)),
        }))
    }

    fn add_line(&mut self) -> io::Result<Done> {
        let issuer = FacilityId(self.rng.below(self.size.facilities));
        let person = self.covered_patient(issuer)?;
        self.enter_line(person, issuer)
    }

    pub(super) fn enter_line(&mut self, person: PersonId, issuer: FacilityId) -> io::Result<Done> {
        let line = EnterLine {
            person,
            issuer,
            folio: text(&format!("EJEMPLO-{}", self.ledger.revision()))?,
            medicine: MedicineId(self.rng.below(MEDICINES.into()) as u16),
            packs: 1,
            expires: self.now.plus_seconds(LINE_SECONDS),
        };
        self.apply(Operation::EnterLine(line))
    }

    fn add_document(&mut self) -> io::Result<Done> {
        let custodian = FacilityId(self.rng.below(self.size.facilities));
        let person = self.covered_patient(custodian)?;
        self.publish_document(person, custodian)
    }

    pub(super) fn publish_document(
        &mut self,
        person: PersonId,
        custodian: FacilityId,
    ) -> io::Result<Done> {
        let mut hash = [0; 32];
        hash[..8].copy_from_slice(&self.ledger.revision().0.to_le_bytes());

        let date = Day::from_moment(self.now);
        let document =
            PublishDocument { person, custodian, kind: DocumentKind::Summary, date, hash };
        self.apply(Operation::PublishDocument(document))
    }

    /// Returns a random person, if the facility may treat everyone without a consent.
    fn covered_patient(&mut self, facility: FacilityId) -> io::Result<PersonId> {
        if !self.is_covered(facility) {
            return Err(io::Error::other(format!(
                "too few facilities belong to {}",
                institution()
            )));
        }
        Ok(person_id(self.rng.below(self.size.people), self.size.people))
    }

    /// Returns a random slot for a study or for a consultation. It may be full.
    pub(super) fn random_slot(&mut self, is_study: bool) -> io::Result<OutpatientSlot> {
        let draw = |_| {
            let id = *self.rng.pick(&self.free);
            let service = self.ledger.service(self.ledger.agenda(id.agenda)?.service)?;
            let ServiceKind::Outpatient(specialty) = service.profile.kind else { return None };
            let slot = OutpatientSlot { id, facility: service.facility, specialty };
            (specialty.is_study() == is_study).then_some(slot)
        };
        (0..ATTEMPTS_MAX).find_map(draw).ok_or_else(|| io::Error::other("too few slots"))
    }
}

fn text<const MAX: usize>(text: &str) -> io::Result<Text<MAX>> {
    Text::new(text).map_err(|_| io::Error::other("a sample text is too long"))
}
