//! The rule for each class of data. `THREATS.md` prints the rules with their doc comments.

use super::grounds::Ground::{
    self, Admitted, AdmittedUnidentified, AnyBasis, AnyDesk, AnyStaff, AskedByPatient,
    AtOwnCounter, Attending, Author, CaseAuthor, Consulted, Covers, DocumentBasis, Emergency,
    Feeder, HasCase, IndependentBasis, KnowsAllDetails, OpenQuestion, OwnInstitution, Performing,
    PrescriptionBasis, RecentHandover, Registered, RegisteredByName, Regulates, StateDesk,
    Treating, WorksThere,
};
use super::resource::Resource;
use super::session::Assurance;
use ledger::model::{Purpose, Role};

/// Who may access one class of data.
pub(super) struct Rule {
    /// The weakest session in which the person or their representative may.
    pub citizens: Option<Assurance>,
    /// The grounds on which staff may. The first one that holds decides the basis.
    pub staff: &'static [Ground],
    /// The roles that need no ground.
    pub nationwide: &'static [Role],
    /// Whether the data is stored encrypted. Its rule then also binds trusted local callers.
    pub is_encrypted: bool,
    /// How a read is journalled.
    pub journal: Journal,
}

/// When a read enters the person's access log, and with which purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Journal {
    /// The change, list or export has an event of its own.
    OwnEvent,
    /// In the background, so that the read works without a quorum.
    After(Purpose),
    /// Before the response, which fails without a quorum.
    Before(Purpose),
}

const CLOSED: Rule = Rule {
    citizens: None,
    staff: &[],
    nationwide: &[],
    is_encrypted: false,
    journal: Journal::OwnEvent,
};

/// A facility's beds, schedules and lists.
const FACILITY: Rule =
    Rule { staff: &[WorksThere], nationwide: &[Role::Operator, Role::Auditor], ..CLOSED };

/// Hold or book a place.
const PLACE: Rule = Rule {
    citizens: Some(Assurance::Unverified),
    staff: &[AnyDesk, WorksThere],
    nationwide: &[Role::Operator],
    ..CLOSED
};

/// Set a triage level, or book a bed beyond capacity.
const URGENCY: Rule = Rule { staff: &[AnyStaff], nationwide: &[Role::Operator], ..CLOSED };

/// Name the patient of a request, whose legal basis the ledger then checks.
const PATIENT: Rule = Rule {
    citizens: Some(Assurance::Unverified),
    staff: &[AnyStaff],
    nationwide: &[Role::Operator, Role::Auditor],
    journal: Journal::After(Purpose::Availability),
    ..CLOSED
};

/// A person's record, as far as the method allows the session.
const RECORD: Rule = Rule {
    citizens: Some(Assurance::Unverified),
    staff: &[Covers],
    nationwide: &[Role::Operator, Role::Auditor],
    journal: Journal::Before(Purpose::Availability),
    ..CLOSED
};

/// Change a person's identifiers.
const IDENTITY: Rule =
    Rule { staff: &[AdmittedUnidentified, Covers], nationwide: &[Role::Operator], ..CLOSED };

/// Record or undo a death.
const DEATH: Rule = Rule {
    staff: &[Author, WorksThere, Admitted, Covers],
    nationwide: &[Role::Operator],
    ..CLOSED
};

/// Identify a casualty.
const IDENTIFICATION: Rule =
    Rule { staff: &[WorksThere, Covers], nationwide: &[Role::Operator], ..CLOSED };

/// Record or end a representation.
const REPRESENTATION: Rule = Rule {
    citizens: Some(Assurance::Own),
    staff: &[Covers],
    nationwide: &[Role::Operator],
    ..CLOSED
};

/// A booking, referral, study or consent.
const CARE: Rule = Rule {
    citizens: Some(Assurance::Unverified),
    staff: &[Author, WorksThere, Attending, AskedByPatient, HasCase],
    nationwide: &[Role::Operator, Role::Auditor],
    journal: Journal::After(Purpose::Booking),
    ..CLOSED
};

/// Take a regulator's case, or search for its other destinations.
const REGULATION: Rule = Rule {
    staff: &[Regulates],
    nationwide: &[Role::Operator],
    journal: Journal::After(Purpose::Booking),
    ..CLOSED
};

/// Move a booking, and so its referral's notes and files, to another institution.
const DIVERSION: Rule = Rule {
    citizens: Some(Assurance::Helper),
    staff: &[Author, WorksThere],
    nationwide: &[Role::Operator],
    ..CLOSED
};

/// Change a prescription line.
const LINE: Rule =
    Rule { citizens: Some(Assurance::Helper), staff: &[PrescriptionBasis], ..CLOSED };

/// Read a prescription line.
const LINE_READ: Rule = Rule {
    citizens: Some(Assurance::Helper),
    staff: &[PrescriptionBasis, RecentHandover],
    journal: Journal::After(Purpose::Prescription),
    ..CLOSED
};

/// Open a document or file, whose legal basis the ledger then checks.
const DOCUMENT: Rule = Rule {
    citizens: Some(Assurance::Own),
    staff: &[WorksThere],
    journal: Journal::Before(Purpose::Records),
    ..CLOSED
};

/// Read a person's name, birth date and contacts.
const DETAILS: Rule = Rule {
    citizens: Some(Assurance::Counter),
    staff: &[IndependentBasis, Treating],
    is_encrypted: true,
    journal: Journal::Before(Purpose::Booking),
    ..CLOSED
};

/// Add a missing detail.
const MISSING_DETAIL: Rule = Rule {
    citizens: Some(Assurance::Counter),
    staff: &[IndependentBasis, AnyBasis, Treating],
    nationwide: &[Role::Operator],
    is_encrypted: true,
    ..CLOSED
};

/// Replace or clear a detail, but a contact only as the representative who entered it.
const STORED_DETAIL: Rule = Rule {
    citizens: Some(Assurance::Counter),
    staff: &[IndependentBasis, Treating],
    nationwide: &[Role::Operator],
    is_encrypted: true,
    ..CLOSED
};

/// Replace, clear or verify a phone or e-mail address.
const CONTACT: Rule = Rule {
    citizens: Some(Assurance::Own),
    staff: &[OwnInstitution],
    nationwide: &[Role::Operator],
    is_encrypted: true,
    ..CLOSED
};

/// Read, correct or remove what a facility entered about its own patient.
const REGISTRATION: Rule = Rule {
    staff: &[Registered],
    is_encrypted: true,
    journal: Journal::Before(Purpose::Booking),
    ..CLOSED
};

/// Add the CURP of a patient who was registered without one.
const FIRST_CURP: Rule = Rule { staff: &[RegisteredByName], is_encrypted: true, ..CLOSED };

/// Replace or remove a wrong CURP.
const WRONG_CURP: Rule = Rule { staff: &[KnowsAllDetails], is_encrypted: true, ..CLOSED };

/// Read or undo a merge.
const MERGE: Rule =
    Rule { staff: &[WorksThere], nationwide: &[Role::Operator], is_encrypted: true, ..CLOSED };

/// Read, confirm or decline a requested merge or change of CURP.
const IDENTITY_REQUEST: Rule =
    Rule { staff: &[WorksThere, StateDesk], is_encrypted: true, ..CLOSED };

/// List the facilities that keep a copy of a person's details, or remove one.
const COPIES: Rule = Rule {
    citizens: Some(Assurance::Own),
    is_encrypted: true,
    journal: Journal::Before(Purpose::Booking),
    ..CLOSED
};

/// Read a case's patient and summary.
const CASE: Rule = Rule {
    staff: &[Treating, HasCase, Consulted, CaseAuthor, AtOwnCounter, Regulates],
    is_encrypted: true,
    journal: Journal::Before(Purpose::Booking),
    ..CLOSED
};

/// Read a referral's note.
const NOTE: Rule = Rule {
    staff: &[WorksThere, DocumentBasis, Emergency, OpenQuestion, HasCase],
    is_encrypted: true,
    journal: Journal::Before(Purpose::ReferralDocuments),
    ..CLOSED
};

/// Read a study's order.
const STUDY_ORDER: Rule = Rule {
    citizens: Some(Assurance::Own),
    staff: &[WorksThere, Performing],
    is_encrypted: true,
    journal: Journal::Before(Purpose::ReferralDocuments),
    ..CLOSED
};

/// Upload an institution's affiliations.
const FEED: Rule = Rule { staff: &[Feeder], ..CLOSED };

/// Revoke a login's tokens, or set its name.
const LOGIN: Rule = Rule {
    citizens: Some(Assurance::Unverified),
    staff: &[Author],
    nationwide: &[Role::Operator],
    ..CLOSED
};

/// Export data about everyone.
const ALL_PEOPLE: Rule = Rule { nationwide: &[Role::Operator, Role::Auditor], ..CLOSED };

impl Rule {
    /// Returns the rule for a resource's class.
    pub const fn of(resource: &Resource) -> &'static Self {
        match resource {
            Resource::Facility(_) => &FACILITY,
            Resource::Place(_) => &PLACE,
            Resource::Overcapacity | Resource::Triage => &URGENCY,
            Resource::Patient(_) => &PATIENT,
            Resource::Record(_) => &RECORD,
            Resource::Identity(_) => &IDENTITY,
            Resource::Death(_) | Resource::DeathInCare(..) => &DEATH,
            Resource::Identification(..) => &IDENTIFICATION,
            Resource::Representation(..) => &REPRESENTATION,
            Resource::CareParties(_) => &CARE,
            Resource::Regulation(_) => &REGULATION,
            Resource::Diversion(_) => &DIVERSION,
            Resource::Line(..) => &LINE,
            Resource::LineRead(..) => &LINE_READ,
            Resource::Document(..) => &DOCUMENT,
            Resource::Details(_) => &DETAILS,
            Resource::MissingDetail(_) => &MISSING_DETAIL,
            Resource::StoredDetail(_) => &STORED_DETAIL,
            Resource::Contact(_) => &CONTACT,
            Resource::Registration(_) => &REGISTRATION,
            Resource::FirstCurp(..) => &FIRST_CURP,
            Resource::WrongCurp(_) => &WRONG_CURP,
            Resource::Merge(_) => &MERGE,
            Resource::IdentityRequests(_) => &IDENTITY_REQUEST,
            Resource::Copies(_) => &COPIES,
            Resource::Case(_) => &CASE,
            Resource::Note(..) => &NOTE,
            Resource::StudyOrder(..) => &STUDY_ORDER,
            Resource::Feed(_) => &FEED,
            Resource::Login(_) => &LOGIN,
            Resource::AllPeople => &ALL_PEOPLE,
        }
    }
}

/// The rules, in the order of their definitions.
#[cfg(test)]
pub(super) const ALL: &[Rule] = &[
    FACILITY,
    PLACE,
    URGENCY,
    PATIENT,
    RECORD,
    IDENTITY,
    DEATH,
    IDENTIFICATION,
    REPRESENTATION,
    CARE,
    REGULATION,
    DIVERSION,
    LINE,
    LINE_READ,
    DOCUMENT,
    DETAILS,
    MISSING_DETAIL,
    STORED_DETAIL,
    CONTACT,
    REGISTRATION,
    FIRST_CURP,
    WRONG_CURP,
    MERGE,
    IDENTITY_REQUEST,
    COPIES,
    CASE,
    NOTE,
    STUDY_ORDER,
    FEED,
    LOGIN,
    ALL_PEOPLE,
];
