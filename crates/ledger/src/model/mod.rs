//! The domain model: plain data types, one concept per file.

mod account;
pub(crate) mod beds;
mod care;
pub(crate) mod catalogue;
mod change;
pub(crate) mod cluster;
mod commitment;
pub(crate) mod consent;
mod day;
mod dropped_edit;
mod ids;
mod messages;
mod moment;
pub(crate) mod numbered;
mod offline;
pub(crate) mod people;
mod permission;
mod prehashed;
mod record_fields;
mod recovery;
pub(crate) mod referrals;
pub(crate) mod schedules;
mod sign_in_code;
mod staff;
mod text;

pub use account::{
    Account, AccountChange, AccountId, AccountProfile, AccountStatus, Job, Username,
};
pub use beds::availability::AvailabilitySummary;
pub use beds::board::{Bed, BedState, Board};
pub use beds::need::{Need, NeedKind};
pub use beds::patient::{AgeClass, Patient, PatientTraits, Pregnancy};
pub use beds::ward::{BedCount, ExcessClaim, Registered, StatedBeds, Ward, WardReport};
pub use beds::ward_table::{Shortfall, Suitability, WardFit};
pub use care::CareRecord;
pub use care::attachment::{Attachment, AttachmentParent, FileFormat, ResultNotice, StoredFile};
pub use care::document::{
    Document, DocumentKind, DocumentReader, DocumentRequest, DocumentSource, FormerReader,
    ResultHistory,
};
pub(crate) use care::folio::is_same_folio;
pub use care::line::{
    LineStatus, Notice, NoticeFollowUp, PackHandover, PrescriptionLine, Reservation,
};
pub use care::medicine::{Clave, Dispensing, Medicine, Pharmacy};
pub use care::study::{ResultWindow, Study, StudyOrder, StudyStatus};
pub use catalogue::capability::{
    AddedCapabilities, Capability, CapabilityHours, CapabilitySet, DeclaredCapability,
    FacilityCapabilities, ZoneOffset,
};
pub use catalogue::clues::{Clues, CluesError};
pub use catalogue::edit::{EditedFields, FacilityEdit};
pub use catalogue::facility::{Alias, Facility, FacilityProfile, FacilityStatus, Level, Position};
pub use catalogue::institution::{Holiday, Holidays, Institution, InstitutionCode};
pub use catalogue::on_call::{OnCall, OnCallPhone, RegulationCentre, ShiftNote, StoredOnCall};
pub use catalogue::presence::{OpenScreen, PresenceReport, PresenceSignal, PresenceState};
pub use catalogue::service::{
    Acceptance, AgeGroup, BedArea, BedType, Intake, Service, ServiceClass, ServiceCode,
    ServiceKind, ServiceProfile, ServiceStatus, Sex, Specialty, Unreliability,
};
pub use catalogue::suspension::{Suspension, SuspensionReason, SuspensionTarget, Suspensions};
pub use catalogue::teleconsultation::{Contact, Modality};
pub use change::{
    ChangeKind, ChangeRecord, CodeSet, FacilityClosing, KeptRecord, Obstacle, RecentChange,
    UndoAction, UndoOrigin, UndoProgress, UndoStep, UndoSubject,
};
pub use cluster::author::{Author, CallerContext, CitizenSession, Role, Roles};
pub use cluster::expected_revision::ExpectedRevision;
pub use cluster::feature_level::{Feature, FeatureLevel};
pub use cluster::request::{RequestId, is_uuid_v7, uuid_millis};
pub(crate) use cluster::required_level::{RequiredLevel, level_if_set};
pub use cluster::restoration::Restoration;
pub use commitment::{
    Commitment, CommitmentExtras, Ending, GroupPosition, PackedExtras, Place, Status,
};
pub use consent::basis::{
    Action, Actions, Basis, BasisKind, ExportKind, Purpose, Purposes, Triage,
};
pub use consent::evidence::{Attestation, ConsentDispute, ConsentReview, Evidence, EvidenceRules};
pub use consent::policy::{Cohort, Feeders, JournalDays, Policy, Rule};
pub(crate) use consent::policy_settings::{SETTINGS, Setting};
pub use consent::records::{
    Channel, Consent, ConsentRequest, Disposition, JudicialOrder, Justification,
    JustificationReason, Scope,
};
pub use day::Day;
pub use dropped_edit::{DroppedEdit, DroppedEntry};
pub use ids::{
    AgendaId, AttachmentId, CommitmentId, ConsentId, ConsentRequestId, DocumentId,
    DocumentRequestId, FacilityId, IncidentId, JustificationId, LineId, MedicineId, OrderId,
    PolicyVersion, ReferralId, ServiceId, SessionId, SlotId, StudyId,
};
pub use messages::{
    Audience, CancelledVisit, Delivery, HandledReply, Medium, OneTimeCode, PatientMessage,
    Provider, ReceiptStatus, Receipts, ReplyKey, ReplyOutcome, ReplySource, Topic,
};
pub use moment::{Moment, Revision};
pub use offline::{OfflineDevice, OfflineEntry, OfflineKind, OfflineProblem, OfflineRecord};
pub use people::coverage_period::{CombinedPeriods, CoveragePeriod};
pub use people::death::{
    DeathEffects, EndedBooking, EndedLine, EndedReferral, EndedWait, UndoneDeath,
};
pub use people::details::{
    Case, CaseSummary, Detail, DetailField, DetailsRecord, Encrypted, FieldsStub, InitialSummary,
    PackedDetails, PersonDetails, PhoneAttestation, ReasonStub, Registration, Registrations,
};
pub use people::device_session::{DeviceSession, SessionGrant, SessionPhone};
pub use people::envelope::{Envelope, EnvelopeKey, EnvelopeKeys, Fingerprint, Sealed};
pub use people::identification::Identification;
pub use people::merge::{DifferentPeople, FormerRecord, Merge, PatientRecord};
pub use people::person::{
    Affiliation, Coverage, Credential, CredentialStatus, Link, Person, PersonExtras, PersonId,
    PersonStatus,
};
pub use people::proposal::{IdentityChange, IdentityProposal};
pub use people::representation::{
    ConsentProxy, Representation, RepresentationKind, Representatives, Witnesses,
};
pub use permission::{
    Permission, PermissionReason, Permissions, TakenPermission, TakenPermissions,
};
pub use prehashed::Prehashed;
pub(crate) use record_fields::Fields;
pub use record_fields::RecordField;
pub use recovery::{
    ChangeTopic, DroppedChanges, RecoveryAction, RecoveryItem, RecoveryReason, RecoverySubject,
};
pub use referrals::acknowledgement::{Acknowledgement, WardReceipt};
pub use referrals::alert::{BedAlert, DestinationWatch};
pub use referrals::coordination::{
    BookedBed, CallParty, CallResult, CaseAssignment, CaseCall, Coordination, Crew, CrewChange,
};
pub use referrals::decision::{Decision, Excluded, ExcludedWard, ExcludedWards, RankedCandidate};
pub use referrals::emergency_queue::{EmergencyQueue, QueueClass, QueueRule};
pub use referrals::incident::{Incident, IncidentMember, IncidentProfile};
pub use referrals::journey::Journey;
pub use referrals::note::{NoteKind, ReferralNote, ReferralNotes};
pub use referrals::offer::{DeclineReason, Offer, OfferAnswer, OfferKind};
pub use referrals::pathway::{
    DisabledPathways, Pathway, PathwayAnswer, PathwayRule, PathwayTable, Treatment, TreatmentTier,
};
pub use referrals::queue_priority::QueuePriority;
pub(crate) use referrals::referral::StageTimeouts;
pub use referrals::referral::{Referral, Suggestion};
pub use referrals::routing::{Detour, Routing};
pub use referrals::search_radius::SearchRadius;
pub use referrals::stage::{CloseReason, ReturnReason, Stage};
pub use referrals::times::{
    ByTriage, InstitutionTimes, Overcapacity, QUEUE_DELAY_SECONDS, ReferralTimes,
};
pub use referrals::transfer_text::{
    OwedText, TextAudience, TextKind, TextRoute, TextStatus, TextTopic, TransferText,
};
pub use schedules::agenda::{Agenda, AgendaShape, DroppedSlots, SlotList};
pub use schedules::attendance::Attendance;
pub use schedules::calendar::{Calendar, CalendarOwner};
pub use schedules::free_slots::FreeSlot;
pub use schedules::occupancy::Occupancy;
pub use schedules::opening::PlannedSlot;
pub use schedules::quota::{Booker, Quota, Quotas, Session, Sessions, Weekly};
pub use schedules::schedule::{
    AbsenceImport, AbsenceImports, Closure, Horizon, Offset, Schedule, Shift, Timetable,
};
pub use schedules::series::{PendingSeries, SeriesOptions};
pub use schedules::staffing::{Assignment, Practitioners, Staffing};
pub use schedules::visit::{BookedSlot, Consultation, MoveOptions, VisitFlags, VisitOptions};
pub use schedules::waiting::{WaitingEntry, WaitingHours, WaitingList};
pub use sign_in_code::SignInCode;
pub use staff::{DisplayName, FindingId, FindingRule, StaffMember};
pub use text::{Text, TextError};
