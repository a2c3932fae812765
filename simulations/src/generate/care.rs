//! Generates operations on studies, medicines and documents.

use super::Entry;
use super::draft::CommandDraft;
use super::policies::permissive_rule;
use ledger::model::{
    AttachmentId, AttachmentParent, Audience, Author, BasisKind, Channel, Clave, Day, DocumentId,
    DocumentKind, DocumentRequestId, DocumentSource, Encrypted, Ending, FacilityId, Feature,
    FeatureLevel, FileFormat, Fingerprint, LineId, LineStatus, Medicine, MedicineId, Moment,
    PersonId, Place, Policy, PolicyVersion, Purposes, Role, Rule, Scope, Sealed, ServiceKind,
    SlotId, Specialty, StoredFile, StudyId, StudyOrder, Text,
};
use ledger::operations::{
    AddAttachment, AddService, AttachmentTarget, BookStudy, CancelLine, CancelStudy,
    CloseDocumentRequest, Correct, DeclineDocument, Dispense, EnterLine, FetchDocument, Fulfil,
    GrantConsent, OpenAttachment, PublishAgenda, PublishDocument, PutMedicines, PutPolicy,
    PutService, RaiseLevel, ReadDocuments, RecordLineCall, RecordLineNotice, RecordResultCall,
    RecordResultNotice, ReleaseAttachment, ReleaseLine, RemoveAttachment, RemoveDocument,
    ReportStock, RequestDocument, ReserveLine, RewrapAttachment, SendDocument, StockCountCutoff,
    StockRow, UndoDispense,
};
use ledger::{Command, Operation};
use std::collections::BTreeMap;
use std::sync::Arc;

const LABORATORY: ServiceKind = ServiceKind::Outpatient(Specialty(49));
const CLINIC: ServiceKind = ServiceKind::Outpatient(Specialty(3));

impl CommandDraft<'_> {
    fn study_order(&mut self) -> Option<Arc<StudyOrder>> {
        if !self.model.level.supports(Feature::StudyOrders) || !self.rng.once_in(4) {
            return None;
        }

        let examination = Text::encrypted(self.rng.one_of(["one", "other"]))?;
        Some(Arc::new(StudyOrder { reason: examination.clone(), examination, facility: None }))
    }

    /// Generates an entry with one command, or leaves the entry to the other generators.
    pub fn care_entry(&mut self) -> Option<Entry> {
        let (role, operation) = match self.rng.below(108) {
            _ if self.model.level < FeatureLevel::NEWEST => {
                (Role::Operator, Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }))
            }
            0..25 => return None,
            25..35 => self.care_precondition(),
            35..70 => (Role::Facility, self.medicine_operation()),
            70..85 => self.study_operation(),
            85..100 => (Role::Facility, self.document_operation()),
            _ => (Role::Facility, self.attachment_operation()),
        };
        let role = if self.rng.once_in(40) { Role::Citizen } else { role };
        let author = Some(Author { principal: 1, role });
        let command = Command { author, ..Command::without_request_id(operation) };
        let moment = self.now.plus_seconds(if self.rng.once_in(500) { 8 * 86_400 } else { 0 });
        Some(Entry { moment, commands: vec![command] })
    }

    /// Generates a catalogue, a service, an agenda, a key, a consent or a policy.
    fn care_precondition(&mut self) -> (Role, Operation) {
        let (code, kind) = self.rng.one_of([("lab", LABORATORY), ("card", CLINIC)]);
        let operation = match self.rng.below(16) {
            0 | 1 => {
                let medicine = Medicine {
                    clave: Clave(self.rng.below(3).into()),
                    name: self.reason(),
                    group: self.rng.one_of([0, 4, 4, 4, 4, 4, 4, 2, 7]),
                };
                Operation::PutMedicines(PutMedicines { medicines: vec![medicine] })
            }
            2 | 3 => {
                let service = PutService::new(code, kind);
                Operation::AddService(AddService { facility: self.nearby_facility(), service })
            }
            4..9 => {
                let service = self.pick_service(|service| service.profile.kind == kind);
                Operation::PublishAgenda(PublishAgenda {
                    service,
                    shape: self.random_agenda_shape(),
                })
            }
            // Keys come later, because a sealed result cannot be released to its patient.
            9 | 10 if self.model.care.last_attachment >= 8 => {
                return (Role::Facility, self.publish_envelope_key());
            }
            11 => {
                let rule = Rule { purposes: Purposes::ALL, ..permissive_rule(BasisKind::Consent) };
                let replaces = self.model.policies.len().try_into().ok().filter(|count| *count > 0);
                let policy = Policy { rules: vec![rule], ..self.policy() };
                Operation::PutPolicy(PutPolicy { replaces: replaces.map(PolicyVersion), policy })
            }
            _ => {
                let until = self.now.plus_seconds(self.rng.one_of([600, 864_000]));
                let scope = Scope {
                    purposes: Purposes::ALL,
                    institutions: Vec::new(),
                    from: self.now,
                    until,
                };
                let person = self.random_person();
                let channel = Channel::App;
                let evidence = None;
                let grant = GrantConsent { person, scope, channel, witness: None, evidence };
                return (Role::Citizen, Operation::GrantConsent(grant));
            }
        };
        (Role::Operator, operation)
    }

    /// Picks one of a few facilities, so that they compete for the same patients and packs.
    fn nearby_facility(&mut self) -> FacilityId {
        if self.rng.once_in(8) { self.pick_facility() } else { FacilityId(self.rng.below(3)) }
    }

    /// Picks one of the newest records that match `filter`, or occasionally any ID.
    fn pick_id<Id: Copy + From<u64>, T>(
        &mut self,
        all: &BTreeMap<Id, T>,
        filter: impl Fn(&T) -> bool,
    ) -> Id {
        let newest: Vec<_> =
            all.iter().rev().filter(|(_, it)| filter(it)).map(|(id, _)| *id).take(6).collect();
        match self.rng.pick(&newest) {
            Some(id) if !self.rng.once_in(10) => id,
            _ => u64::from(self.rng.below(all.len() as u32 + 2)).into(),
        }
    }

    fn medicine(&mut self) -> MedicineId {
        MedicineId(if self.rng.once_in(30) { 3 } else { self.rng.below(2) as u16 })
    }

    fn medicine_operation(&mut self) -> Operation {
        let lines = &self.model.care.lines;
        let kind = self.rng.below(20);
        let line: LineId = self.pick_id(lines, |it| match kind {
            8..11 => it.status == LineStatus::Open,
            17 | 18 => !it.supplies.is_empty(),
            _ => it.reservation.is_some(),
        });
        let record = lines.get(&line);
        let other = self.nearby_facility();
        let reserved = record.and_then(|it| it.reservation.as_ref()).map(|it| it.pharmacy);
        let pharmacy = match reserved {
            Some(pharmacy) if !self.rng.once_in(10) => pharmacy,
            _ => other,
        };
        match kind {
            0..3 => Operation::ReportStock(self.stock_report(other)),
            3..8 => Operation::EnterLine(EnterLine {
                person: self.random_person(),
                issuer: other,
                folio: Text::new(self.rng.one_of(["A7", "A-07", "1-23", "12-3"]))
                    .unwrap_or_default(),
                medicine: self.medicine(),
                packs: self.rng.below(6) as u16,
                expires: self.now.plus_seconds(self.rng.one_of([600, 7_200, 864_000])),
            }),
            8..11 => {
                let pharmacies = (0..self.rng.below(4)).map(|_| self.nearby_facility()).collect();
                Operation::ReserveLine(ReserveLine { line, pharmacies })
            }
            11 => Operation::ReleaseLine(ReleaseLine {
                line,
                out_of_stock: self.rng.once_in(2).then_some(pharmacy),
            }),
            12 => Operation::CancelLine(CancelLine { line }),
            13..17 => {
                let collector = self.rng.once_in(6).then(|| self.random_person());
                Operation::Dispense(Dispense {
                    line,
                    pharmacy,
                    packs: self.rng.below(4) as u16,
                    collector,
                })
            }
            17 | 18 => {
                let last = record.and_then(|it| it.supplies.last());
                let (pharmacy, number) = last.map_or((other, 1), |it| (it.pharmacy, it.number));
                Operation::UndoDispense(UndoDispense { line, pharmacy, number })
            }
            _ => self.line_notice(line, record.map_or(0, |it| it.notices)),
        }
    }

    /// Returns the result of a message or a call, usually about the line's `latest` message.
    fn line_notice(&mut self, line: LineId, latest: u16) -> Operation {
        let number = latest + u16::from(self.rng.once_in(4));
        let delivered = self.rng.once_in(2);
        if self.rng.once_in(2) {
            let number = self.rng.once_in(2).then_some(number);
            return Operation::RecordLineCall(RecordLineCall { line, number, reached: delivered });
        }

        let revoked = self.rng.once_in(2).then_some(self.model.moment);
        let audience = self.rng.once_in(2).then_some(Audience { revoked, media: 2 });
        Operation::RecordLineNotice(RecordLineNotice {
            line,
            number,
            delivered,
            audience,
            awaits_receipt: self.rng.one_of([None, Some(false), Some(true)]),
        })
    }

    fn stock_report(&mut self, pharmacy: FacilityId) -> ReportStock {
        let stock = self.model.care.pharmacies.get(&pharmacy).cloned().unwrap_or_default();
        let counted = if self.rng.once_in(2) {
            let time = self.now.seconds() + 400 - self.rng.one_of([0, 399, 400, 400, 460, 4_000]);
            StockCountCutoff::AtTime { time: Moment::from_seconds(time) }
        } else {
            StockCountCutoff::ByNumber {
                sequence: stock.sequence + u64::from(self.rng.below(5)),
                accounted_through: (stock.last_number + 1)
                    .saturating_sub(self.rng.one_of([0, 1, 1, 1, 2, 3])),
                exceptions: stock
                    .unaccounted
                    .iter()
                    .map(|it| it.number)
                    .filter(|_| self.rng.once_in(4))
                    .collect(),
            }
        };
        let rows = vec![StockRow { medicine: self.medicine(), packs: self.rng.below(12) as u16 }];
        ReportStock { pharmacy, counted, rows, complete: self.rng.once_in(5) }
    }

    /// Picks a future slot of this kind of service, or occasionally any place.
    fn slot_of(&mut self, kind: ServiceKind) -> Place {
        let agendas = self.model.agendas.iter().filter(|(_, it)| {
            it.last_start() > self.now && self.model.services[&it.service].profile.kind == kind
        });
        let slots = agendas.flat_map(|(&agenda, it)| {
            (0..it.slot_count().min(4) as u16).map(move |index| SlotId { agenda, index })
        });
        let slot = self.rng.pick(&slots.collect::<Vec<_>>()).filter(|_| !self.rng.once_in(12));
        slot.map_or_else(|| self.pick_place(), Place::Slot)
    }

    fn study_operation(&mut self) -> (Role, Operation) {
        let model = self.model;
        let repeats = model.care.studies.values().any(|it| model.may_repeat(it));
        let id: StudyId = self.pick_id(&model.care.studies, |it| !repeats || model.may_repeat(it));
        let old = self.model.care.studies.get(&id);
        let kind = self.rng.below(12);
        let operation = match (kind, old) {
            (0, _) => {
                Operation::CancelStudy(CancelStudy { study: id, with_visit: self.rng.once_in(2) })
            }
            (1, Some(old)) if let Some(request) = old.result => {
                Operation::DeclineDocument(DeclineDocument { request })
            }
            (1 | 2, Some(old)) => Operation::Fulfil(Fulfil { commitment: old.booking }),
            (3, Some(old)) => {
                let ended =
                    Some(if old.result.is_some() { Ending::Fulfilled } else { Ending::Cancelled });
                Operation::Correct(Correct {
                    commitment: old.booking,
                    ended,
                    reason: self.reason(),
                })
            }
            _ => {
                let old = if kind < 8 { old } else { None };
                let place_of = |id| self.model.commitments.get(&id).map(|it| it.place);
                let kept = [
                    old.and_then(|it| place_of(it.booking)),
                    old.and_then(|it| place_of(it.visit)),
                ];
                let [study, visit] = kept.map(|place| place.filter(|_| self.rng.once_in(2)));
                let is_complete = old.is_some_and(|it| it.result.is_some()) && !repeats;
                let omits_study = is_complete != self.rng.once_in(if is_complete { 3 } else { 30 });
                Operation::BookStudy(BookStudy {
                    person: old
                        .map(|it| it.person)
                        .filter(|_| !self.rng.once_in(10))
                        .unwrap_or_else(|| self.random_person()),
                    study: (!omits_study)
                        .then(|| study.unwrap_or_else(|| self.slot_of(LABORATORY))),
                    visit: visit.unwrap_or_else(|| self.slot_of(CLINIC)),
                    result_seconds: self.rng.one_of([0, 0, 0, 0, 60, 60, 600, u32::MAX]),
                    replaces: (kind < 7).then_some(id),
                    without_visit: Default::default(),
                    order: self.study_order(),
                })
            }
        };
        (Role::Operator, operation)
    }

    /// Returns a result that awaits its release. Few do, so a random pick would miss them.
    fn releasable_result(&self) -> Option<AttachmentId> {
        let care = &self.model.care;
        care.attachments.iter().find_map(|(id, it)| {
            let AttachmentParent::ToRequest { request } = it.parent else { return None };
            let source = care.requests.get(&request)?.source;
            let is_result = matches!(source, DocumentSource::StudyResult { .. });
            (is_result && !it.released && it.file.as_ref()?.sealed_to.is_none()).then_some(*id)
        })
    }

    fn attachment_operation(&mut self) -> Operation {
        let model = self.model;
        let attachment: AttachmentId = self.pick_id(&model.care.attachments, |_| true);
        let kind = self.rng.below(10);
        let parent = match model.care.attachments.get(&attachment) {
            Some(existing) if kind >= 4 => existing.parent,
            _ if kind == 0 => {
                let referral = self.pick_id(&model.referrals, |it| it.person.is_some());
                AttachmentParent::ToReferral { referral }
            }
            _ => {
                let request = self.pick_id(&model.care.requests, |it| {
                    kind == 1 || matches!(it.source, DocumentSource::StudyResult { .. })
                });
                AttachmentParent::ToRequest { request }
            }
        };
        let [sender, receiver] =
            model.attachment_parties(parent).map(|(_, parties)| parties).unwrap_or_default();
        let other = self.nearby_facility();
        let key = Encrypted::new(&[self.rng.below(3) as u8]).expect("one byte is within limits");
        match kind {
            0..4 => {
                let custodian =
                    self.rng.one_of([sender, sender, sender, receiver]).unwrap_or(other);
                let target = AttachmentTarget { parent, custodian, release: self.rng.once_in(3) };
                let published = receiver.and_then(|id| model.facilities[&id].envelope_keys.last());
                let sealed_to =
                    if self.rng.once_in(4) { None } else { published.map(|it| it.fingerprint) };
                let byte = self.rng.below(24) as u8;
                let file = StoredFile {
                    id: [byte; 16],
                    size: 1,
                    format: FileFormat::Pdf,
                    hash: [byte; 32],
                    key,
                    sealed_to,
                };
                Operation::AddAttachment(AddAttachment { target, file })
            }
            4..7 => {
                let reader = self.rng.one_of([sender, receiver, receiver, Some(other), None]);
                Operation::OpenAttachment(OpenAttachment { attachment, reader })
            }
            7.. if let Some(attachment) = self.releasable_result() => {
                Operation::ReleaseAttachment(ReleaseAttachment { attachment })
            }
            7 => Operation::ReleaseAttachment(ReleaseAttachment { attachment }),
            8 => Operation::RemoveAttachment(RemoveAttachment { attachment }),
            _ if self.rng.once_in(2) => Operation::RecordResultNotice(RecordResultNotice {
                attachment: self.pick_id(&model.care.attachments, |it| it.released),
                withdrawn: self.rng.once_in(2),
                delivered: self.rng.once_in(2),
                awaits_receipt: self.now.seconds().is_multiple_of(2),
                audience: Audience { revoked: None, media: 2 },
            }),
            _ if self.rng.once_in(2) => Operation::RecordResultCall(RecordResultCall {
                attachment: self.pick_id(&model.care.attachments, |it| it.released),
                withdrawn: self.rng.once_in(2),
                reached: !self.rng.once_in(3),
            }),
            _ => Operation::RewrapAttachment(RewrapAttachment { attachment, key }),
        }
    }

    /// Generates the next step towards packs that are reserved for a person whom `issuer` treats.
    pub fn prescription_step(&mut self, person: PersonId, issuer: FacilityId) -> Operation {
        if self.model.care.medicines.is_empty() {
            let medicine = Medicine { clave: Clave(1), name: Text::default(), group: 4 };
            return Operation::PutMedicines(PutMedicines { medicines: vec![medicine] });
        } else if self.rng.once_in(3) {
            return Operation::ReportStock(self.stock_report(issuer));
        }

        Operation::EnterLine(EnterLine {
            person,
            issuer,
            folio: Text::new(self.rng.one_of(["A7", "1-23", "12-3"])).expect("it fits"),
            medicine: MedicineId(0),
            packs: 1,
            expires: self.now.plus_seconds(864_000),
        })
    }

    fn document_operation(&mut self) -> Operation {
        let care = &self.model.care;
        let document: DocumentId = self.pick_id(&care.documents, |_| true);
        let has_result = care.studies.values().any(|it| it.result.is_some());
        let wants_result = has_result && self.rng.once_in(2);
        let request: DocumentRequestId = self.pick_id(&care.requests, |it| {
            !wants_result || matches!(it.source, DocumentSource::StudyResult { .. })
        });
        let person = self.random_person();
        let reader = self.nearby_facility();
        let hash = [self.rng.below(24) as u8; 32];
        let record = care.requests.get(&request);
        match self.rng.below(20) {
            0..6 => {
                let kind = self.rng.one_of(DocumentKind::ALL);
                let date = Day(self.rng.below(9) as u16);
                Operation::PublishDocument(PublishDocument {
                    person,
                    custodian: reader,
                    kind,
                    date,
                    hash,
                })
            }
            6 => Operation::RemoveDocument(RemoveDocument { document }),
            7 => Operation::ReadDocuments(ReadDocuments { person, reader }),
            8..12 => {
                let person = care.documents.get(&document).map_or(person, |it| it.person);
                let has_store = self.rng.once_in(2).then_some(true);
                Operation::RequestDocument(RequestDocument { document, person, reader, has_store })
            }
            12..15 => {
                let key = record
                    .and_then(|it| self.model.facilities[&it.reader].envelope_keys.last())
                    .filter(|_| !self.rng.once_in(6));
                let sealed_to = key.map_or(Fingerprint([99; 8]), |key| key.fingerprint);
                let sealed = Sealed::new(&hash).expect("the envelope's size is within limits");
                Operation::SendDocument(SendDocument { request, hash, sealed, sealed_to })
            }
            15..18 => {
                let hash = record.and_then(|it| it.envelope.as_ref()).map_or(hash, |it| it.hash);
                Operation::FetchDocument(FetchDocument { request, hash })
            }
            18 => Operation::DeclineDocument(DeclineDocument { request }),
            _ => Operation::CloseDocumentRequest(CloseDocumentRequest { request }),
        }
    }
}
