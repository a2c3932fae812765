//! Generates catalogue operations.

use super::draft::CommandDraft;
use ledger::limits::{ALIASES_PER_FACILITY_MAX, BEDS_PER_SERVICE_MAX, SERVICES_PER_FACILITY_MAX};
use ledger::model::{
    Alias, BedArea, BedType, Clues, ExpectedRevision, FacilityEdit, FacilityProfile, Feature,
    Institution, InstitutionCode, Revision, ServiceKind, Specialty, Text,
};
use ledger::operations::{
    CloseFacility, CloseService, ConfirmCapacity, EditFacility, MergeFacility, PublishAgenda,
    PutFacility, PutInstitution, PutService, ReopenFacility, ReopenService, Report, SetBeds,
};
use ledger::{Command, Operation};

const BED_SERVICE_KIND: ServiceKind = ServiceKind::Bed(BedType {
    ventilator: true,
    censable: false,
    ..BedType::standard(BedArea::Intensive)
});

/// The services that a facility may have, with their kinds.
const SERVICES: [(&str, ServiceKind); 5] = [
    ("icu", BED_SERVICE_KIND),
    ("ward", BED_SERVICE_KIND),
    ("card", ServiceKind::Outpatient(Specialty(3))),
    ("tele", ServiceKind::Teleconsultation(Specialty(3))),
    ("er", BED_SERVICE_KIND),
];

impl CommandDraft<'_> {
    /// Generates the initial data: the catalogue in the first entry, and reports and agendas in the
    /// second.
    pub fn bootstrap_commands(&mut self, first: bool) -> Vec<Command> {
        if first {
            let mut operations: Vec<Operation> = ["IMB", "IMS"].map(put_institution).into();
            operations.extend((0..4).map(|number| Operation::PutFacility(self.hospital(number))));
            return operations.into_iter().map(Command::without_request_id).collect();
        }
        let services: Vec<_> =
            self.model.services.iter().map(|(id, s)| (*id, s.profile.kind)).collect();
        let operations = services.into_iter().map(|(service, kind)| {
            if kind.is_bed() {
                Operation::Report(Report { service, ..self.valid_report(service) })
            } else {
                let shape = self.random_agenda_shape();
                Operation::PublishAgenda(PublishAgenda { service, shape })
            }
        });
        operations.map(Command::without_request_id).collect()
    }

    fn hospital(&mut self, number: u32) -> PutFacility {
        let services = SERVICES.iter().take(4).filter(|(_, kind)| kind.is_bed() || number < 2).map(
            |(code, kind)| PutService {
                beds: kind.is_bed().then(|| self.rng.between(1, 6)),
                confirmed: number > 0,
                ..PutService::new(code, *kind)
            },
        );
        let mut put = PutFacility::example(clues(number).as_str(), services.collect());
        put.profile.institution = institution_code(usual_institution(number));
        put
    }

    pub fn put_institution(&mut self) -> Operation {
        let mut operation = put_institution(self.rng.one_of(["IMB", "IMS", "IST", "SSA"]));
        if let Operation::PutInstitution(put) = &mut operation {
            put.expected = self.expected_revision();
        }
        operation
    }

    /// Generates an absent, old, current or future revision.
    pub fn expected_revision(&mut self) -> Option<ExpectedRevision> {
        if !self.model.level.supports(Feature::ExpectedRevisions) {
            return None;
        }
        let read = self.rng.one_of([None, Some(0), Some(self.model.revision.0), Some(u64::MAX)]);
        read.map(|read| ExpectedRevision { read: Revision(read) })
    }

    pub fn put_facility(&mut self) -> Operation {
        let mut operation = PutFacility::example(self.clues().as_str(), self.services());
        operation.profile.institution = self.owning_institution(operation.clues);
        match self.rng.below(16) {
            0..3 => operation.aliases.push(self.alias()),
            3 | 4 => {
                operation.aliases = (0..self.rng.between(4, 12)).map(|_| self.alias()).collect()
            }
            _ => {}
        }
        match self.rng.below(40) {
            0 => operation.profile.position.latitude_e6 = 90_000_001,
            1 => operation.profile.position.longitude_e6 = -180_000_001,
            2 => operation.profile.municipality = self.rng.one_of([0, 1_000, 33_000]),
            3 => operation.aliases = vec![self.alias(); ALIASES_PER_FACILITY_MAX + 1],
            4 => {
                operation.services =
                    vec![PutService::new("icu", BED_SERVICE_KIND); SERVICES_PER_FACILITY_MAX + 1]
            }
            5 | 6 => operation.profile.institution = institution_code("ZZZ"),
            7 => operation.profile.municipality = self.rng.one_of([1_001, 32_999]),
            8..16 => operation.profile.telephone = Text::new("951 000 0000").ok(),
            _ => {}
        }
        Operation::PutFacility(operation)
    }

    /// Returns a facility's current institution, or occasionally a different one.
    fn owning_institution(&mut self, clues: Clues) -> InstitutionCode {
        let existing = self
            .model
            .facility_by_clues
            .get(&clues)
            .map(|id| self.model.facilities[id].profile.institution);
        let another = self.rng.one_of(["IMB", "IMS"]);
        let changes = self.rng.once_in(8);
        match existing {
            Some(institution) if !changes => institution,
            _ => institution_code(another),
        }
    }

    fn services(&mut self) -> Vec<PutService> {
        (0..self.rng.below(4)).map(|_| self.put_service()).collect()
    }

    pub fn put_service(&mut self) -> PutService {
        let (code, kind) = self.rng.one_of(SERVICES);
        let other = ServiceKind::Outpatient(Specialty(9));
        let kind = if self.rng.once_in(20) { other } else { kind };
        let beds = match self.rng.below(24) {
            0 => Some(0),
            1 => Some(BEDS_PER_SERVICE_MAX + 1),
            2 => Some(1),
            _ => (kind.is_bed() && !self.rng.once_in(3)).then(|| self.rng.between(1, 6)),
        };
        PutService { beds, confirmed: self.rng.once_in(2), ..PutService::new(code, kind) }
    }

    /// Generates a CLUES that may or may not be registered.
    fn clues(&mut self) -> Clues {
        let existing = self.model.facility_by_clues.len() as u32;
        clues(self.rng.below(existing + existing / 2 + 3))
    }

    fn alias(&mut self) -> Alias {
        // Usually pick a high facility number, whose CLUES is unlikely to be registered yet.
        let number = self.rng.below(40_000);
        let clues = if self.rng.once_in(12) { self.clues() } else { clues(1_000 + number) };
        Alias { clues, since: self.now }
    }

    /// Generates an edit, sometimes with the capabilities of another facility.
    pub fn edit_facility(&mut self) -> Operation {
        let other = self.pick_facility();
        let other = self.model.facilities.get(&other);
        let capabilities = other.and_then(|other| other.profile.capabilities.clone());
        let edit = FacilityEdit {
            telephone: self.rng.once_in(2).then(|| self.reason()),
            address: self.rng.once_in(2).then(|| self.reason()),
            capabilities: capabilities.filter(|_| self.rng.once_in(3)),
            follow_catalogue: self.rng.once_in(3),
        };

        let facility = self.pick_facility();
        Operation::EditFacility(EditFacility { facility, edit, expected: self.expected_revision() })
    }

    pub fn set_beds(&mut self) -> Operation {
        let service = self.pick_service(|service| service.profile.kind.is_bed());
        let beds = self.rng.one_of([0, 2, 4, 5, 6, 8, 10, 27, 30, 31, BEDS_PER_SERVICE_MAX + 1]);
        let expected = self.rng.once_in(3).then(|| self.rng.between(1, 6));
        Operation::SetBeds(SetBeds { service, beds, expected })
    }

    pub fn close_facility(&mut self) -> Operation {
        Operation::CloseFacility(CloseFacility { facility: self.pick_facility() })
    }

    pub fn merge_facility(&mut self) -> Operation {
        let duplicate = self.pick_facility();
        let into = self.pick_facility();
        Operation::MergeFacility(MergeFacility { duplicate, into })
    }

    pub fn close_service(&mut self) -> Operation {
        Operation::CloseService(CloseService { service: self.pick_service(|_| true) })
    }

    pub fn reopen_facility(&mut self) -> Operation {
        Operation::ReopenFacility(ReopenFacility { facility: self.pick_facility() })
    }

    /// Generates an operation that reopens a service, usually one that is closed.
    pub fn reopen_service(&mut self) -> Operation {
        let services = self.model.services.iter().filter(|(_, service)| !service.open);
        let closed: Vec<_> = services.map(|(id, _)| *id).collect();
        let any = self.pick_service(|_| true);
        let service = match self.rng.pick(&closed) {
            Some(service) if !self.rng.once_in(3) => service,
            _ => any,
        };
        Operation::ReopenService(ReopenService { service })
    }

    pub fn confirm_capacity(&mut self) -> Operation {
        let beds = match self.rng.below(12) {
            0 => 0,
            1 => BEDS_PER_SERVICE_MAX + 1,
            _ => self.rng.between(1, 6),
        };
        let service = self.pick_service(|service| service.profile.kind.is_bed());
        Operation::ConfirmCapacity(ConfirmCapacity { service, beds })
    }
}

/// Builds the operation that registers an institution, using its code as its name.
pub(super) fn put_institution(code: &str) -> Operation {
    let institution = Institution::with_name(Text::new(code).unwrap_or_default());
    Operation::PutInstitution(PutInstitution {
        code: institution_code(code),
        institution,
        expected: None,
    })
}

/// Parses an institution code.
pub(super) fn institution_code(text: &str) -> InstitutionCode {
    InstitutionCode::parse(text).expect("the code has three letters")
}

/// Returns the CLUES for a facility number.
pub(super) fn clues(number: u32) -> Clues {
    Clues::parse(&format!("OCIMB{:06}", number % 1_000_000)).expect("the CLUES is well formed")
}

/// Returns the institution of one of the initial facilities.
fn usual_institution(number: u32) -> &'static str {
    if number.is_multiple_of(2) { "IMB" } else { "IMS" }
}

/// Returns the sample facility profile for an institution.
pub(super) fn facility_profile(institution: &str) -> FacilityProfile {
    let profile = PutFacility::example("OCIMB000000", Vec::new()).profile;
    FacilityProfile { institution: institution_code(institution), ..profile }
}
