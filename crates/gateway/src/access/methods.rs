//! Who may call each method. A node does not start if a method has no row, and anything that a row
//! does not allow is rejected.
//!
//! A row says whether a role may use a method on all resources, or only on those that `rules` opens
//! to the caller. It also gives the session or the permissions that the caller needs.

use super::permissions::{ADMINISTRATION, BED_DECISIONS, CLOSURES, Needs, REFERRAL_RECORDS};
use super::session::Assurance;
use crate::errors::ApiError;
use api::v1;
use api::v1::ErrorReason;
use auth::Caller;
use ledger::model::Permission::{
    Administration, Beds, Booking, Clinical, Deaths, Dispensing, Evacuation, Referring,
};
use ledger::model::{Author, Role, Roles};
use prost::Message;
use prost_types::FileDescriptorSet;
use std::fmt::Display;
use std::sync::LazyLock;

/// The resources on which a role may use a method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AccessScope {
    /// No resources: the role may not call the method.
    Never,
    /// Only the resources of the caller, their facility or their institution, or of patients in
    /// their care.
    Own,
    /// All resources.
    All,
}

/// The number of columns in the access table: one for anonymous callers, followed by one for each
/// `Role` in numeric order.
const ROLE_COLUMNS: usize = 6;

/// The access rule of one method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct AccessRule {
    /// The resources that each kind of caller may access. Index 0 is for anonymous callers; the
    /// other indices are the numeric values of `Role`.
    scope: [AccessScope; ROLE_COLUMNS],
    /// The roles that unauthenticated loopback callers may claim.
    claimable_roles: Roles,
    /// The weakest session in which a citizen may call the method.
    pub assurance: Assurance,
    /// The permissions that a staff account needs.
    pub needs: Needs,
    /// Whether the method signs a citizen in, so that invalid credentials do not prevent it.
    pub signs_in: bool,
}

/// A group of methods with the same rule.
type Row = (AccessRule, &'static [&'static str]);

use AccessScope::{All as A, Never as N, Own as O};

const fn row(scope: [AccessScope; ROLE_COLUMNS]) -> AccessRule {
    AccessRule {
        scope,
        claimable_roles: Roles::ANY,
        assurance: Assurance::Unverified,
        needs: Needs::Nothing,
        signs_in: false,
    }
}

/// Returns a rule for methods that change the membership or inspect a server.
const fn cluster_admin_rule(scope: [AccessScope; ROLE_COLUMNS]) -> AccessRule {
    AccessRule {
        claimable_roles: Roles::from_slice(&[Role::Operator, Role::Auditor]).or_anonymous(),
        ..row(scope)
    }
}

/// Public information about places and rules; needs no authentication.
const PUBLIC: AccessRule = row([A; ROLE_COLUMNS]);
/// The steps of a citizen's sign-in, whose requests carry their own proof.
const SIGN_IN: AccessRule = AccessRule { signs_in: true, ..PUBLIC };
/// What citizens do with their own account.
const OWN_ACCOUNT: AccessRule = row([N, N, N, O, N, N]);
/// Information for any authenticated caller.
const AUTHENTICATED: AccessRule = row([N, A, A, A, A, A]);
/// Administration of the cluster and the catalogue.
const OPERATORS: AccessRule = row([N, N, N, N, A, N]);
/// Exports of data about all people.
const BULK_EXPORT: AccessRule = row([N, N, N, N, A, A]);
/// Reads of a person's records.
const READ_RECORDS: AccessRule = row([N, O, O, O, A, A]);
/// Reads of a person's identity.
const READ_IDENTITY: AccessRule = READ_RECORDS.in_session(Assurance::Counter);
/// Reads of a person's history.
const READ_HISTORY: AccessRule = READ_IDENTITY.in_session(Assurance::Own);
/// The rule for methods with which a facility reports its own data, such as capacity and arrivals.
const FACILITY_REPORTS: AccessRule = row([N, N, O, N, A, N]);
/// Actions by patients and by the staff who attend them.
const PATIENT_ACTIONS: AccessRule = row([N, O, O, O, A, N]);
/// Actions that legally bind a patient, and so need a verified account.
const VERIFIED_ACTIONS: AccessRule = PATIENT_ACTIONS.in_session(Assurance::Counter);
/// Changes to how a patient is reached or represented, which outlast the session.
const ACCOUNT_CHANGES: AccessRule = PATIENT_ACTIONS.in_session(Assurance::Helper);
/// The rule for actions that staff take on behalf of patients, and that patients may not take
/// themselves.
const STAFF_ACTIONS: AccessRule = row([N, O, O, N, A, N]);
/// Reads of the work assigned to staff.
const STAFF_READS: AccessRule = row([N, O, O, N, A, A]);

/// Patients' details, prescription lines and documents. Operators and auditors see none.
const CLINICAL_STAFF: AccessRule = row([N, O, O, N, N, N]);
/// The same, for the patient too.
const CLINICAL: AccessRule = row([N, O, O, O, N, N]).in_session(Assurance::Helper);
/// Documents and results, which a helper cannot read.
const RESULTS: AccessRule = CLINICAL.in_session(Assurance::Own);
/// What only the patient may see and decide.
const OWN_PRIVACY: AccessRule = row([N, N, N, O, N, N]).in_session(Assurance::Own);

/// Identifying a patient and recording their consent, which all work with patients needs.
const ATTENDING: Needs = Needs::AnyOf(&[Booking, Beds, Clinical, Referring, Dispensing, Deaths]);
/// What appointments, beds and referrals have in common, including patients' registrations.
const PLACES: Needs = Needs::AnyOf(&[Booking, Beds, Referring]);
pub(crate) const BOOKING: Needs = Needs::AnyOf(&[Booking]);
const STUDIES: Needs = Needs::AnyOf(&[Booking, Clinical]);
const PREPARATION: Needs = Needs::AnyOf(&[Administration, Clinical]);
const BEDS: Needs = Needs::AnyOf(&[Beds]);
const INTAKE: Needs = Needs::AnyOf(&[Beds, Administration]);
const OFFLINE_STATUS: Needs = Needs::AnyOf(&[Booking, Beds, Referring, Administration]);
const DOCUMENTS: Needs = Needs::AnyOf(&[Clinical]);
const REFERRING: Needs = Needs::AnyOf(&[Referring]);
const INCIDENTS: Needs = Needs::AnyOf(&[Referring, Evacuation]);
const DISPENSING: Needs = Needs::AnyOf(&[Dispensing]);
const LINES: Needs = Needs::AnyOf(&[Dispensing, Clinical]);
const STOCK: Needs = Needs::AnyOf(&[Dispensing, Administration]);
const DEATHS: Needs = Needs::AnyOf(&[Deaths]);
const ON_CALL: Needs = Needs::AnyOf(&[Beds, Administration, Referring]);

/// What only a regulator does.
const REGULATORS: AccessRule = row([N, O, N, N, N, N]).needing(REFERRING);

#[rustfmt::skip]
pub(super) const ACCESS_TABLE: &[(&str, &[Row])] = &[
    // Columns of a row: anonymous, desk, facility, citizen, operator, auditor.
    ("AccessService", &[
        (PUBLIC, &["GetCaller"]),
        (SIGN_IN, &["GetSignInPage", "SendSignInCode", "SignIn", "RenewSession"]),
        (OWN_ACCOUNT, &["ListSessions", "RevokeSession", "RevokeAllSessions"]),
        (row([N, O, O, O, A, O]), &["EndLogins"]),
        (ACCOUNT_CHANGES.needing(PLACES), &["ShareCalendar", "EndCalendar"]),
        // No authentication is needed, because the request carries the calendar's secret, which
        // grants access.
        (PUBLIC, &["GetCalendar"]),
        (READ_RECORDS.needing(PLACES), &["GetCalendarEntry"]),
    ]),
    ("AccountService", &[
        (STAFF_ACTIONS, &["InviteAccounts", "ReinviteAccount", "RevokeAccount"]),
        (STAFF_ACTIONS, &["SetAccountJob", "SetAccountPermissions", "EndTakenPermission"]),
        (row([N, O, O, N, N, N]), &["TakePermission"]),
        (STAFF_READS, &["ListAccounts"]),
        // These requests carry their own proof: an invitation's secret, or a password and a code.
        (PUBLIC, &["GetInvitation", "AcceptInvitation", "SignInToAccount"]),
    ]),
    ("AuditService", &[
        (PUBLIC, &["GetHead", "Prove"]),
        (BULK_EXPORT, &["Export", "SearchEvents"]),
        (BULK_EXPORT, &["GetAccessSummary", "ListAccesses", "GetFindings"]),
        (row([N, N, N, N, N, A]), &["ReviewFinding"]),
        (READ_HISTORY.needing(PLACES), &["TailEvents"]),
        (READ_HISTORY.needing(ATTENDING), &["WhoSaw"]),
    ]),
    ("BackupService", &[
        (cluster_admin_rule([N, N, N, N, A, A]), &[
            "GetBackupStatus", "ListBackups", "VerifyBackup",
        ]),
        (STAFF_READS.needing(PLACES), &["ListRecoveryItems"]),
        (STAFF_ACTIONS.needing(PLACES), &["SettleRecoveryItem"]),
        (FACILITY_REPORTS.needing(PLACES), &["ReportLostBooking"]),
    ]),
    ("BookingService", &[
        (row([O, A, A, O, A, A]), &["SearchPlaces"]),
        (READ_RECORDS, &["LookUpRequest"]),
        (OWN_ACCOUNT, &["ListMyBookings"]),
        (PATIENT_ACTIONS.needing(PLACES), &[
            "CreateHold", "Book", "ConfirmHold", "ReleaseHold", "ExtendHold",
        ]),
        (PATIENT_ACTIONS.needing(PLACES), &[
            "CancelBooking", "TransferBooking", "AttachEnvelope", "ShredEnvelope",
        ]),
        (PATIENT_ACTIONS.needing(BOOKING), &["BookSeries", "ConfirmAttendance"]),
        (PATIENT_ACTIONS, &["ResolveRequest"]),
        (row([N, N, N, O, A, N]), &["JoinVideoVisit"]),
        (PATIENT_ACTIONS.needing(BOOKING), &["JoinWaitingList", "LeaveWaitingList"]),
        (PATIENT_ACTIONS.needing(BOOKING), &["CancelSeries", "TransferSeries"]),
        (row([N, N, O, N, N, N]).needing(BOOKING), &[
            "ImportAppointments", "GetAppointmentImports", "UndoAppointmentImport",
        ]),
        (READ_RECORDS.needing(BOOKING), &["GetWaitingList"]),
        (FACILITY_REPORTS.needing(PLACES), &["RecordArrival"]),
        (FACILITY_REPORTS.needing(BEDS), &["RecordDischarge"]),
        (FACILITY_REPORTS.needing(PLACES), &["RecordFulfilment", "RecordNoShow"]),
        (FACILITY_REPORTS.needing(PLACES), &["DisputeBooking"]),
        (row([N, N, O, N, N, N]).needing(PLACES), &["ReleaseEnvelope"]),
        (STAFF_ACTIONS.needing(PLACES), &[
            "CorrectBooking", "ExchangeBookings", "SetModality", "StreamBookings",
        ]),
        (READ_RECORDS.needing(PLACES), &["GetBooking", "GetCurrentBooking", "GetStrandedBookings"]),
        (READ_HISTORY.needing(PLACES), &["ListBookingHistory"]),
        (STAFF_READS.needing(PLACES), &["ListBookings", "GetPractitionerDay"]),
    ]),
    ("CapacityService", &[
        (PUBLIC, &["GetCapacity", "ListCapacities", "ListSlots"]),
        (AUTHENTICATED, &["WatchCapacity"]),
        (FACILITY_REPORTS.needing(BEDS), &["StreamCapacity", "ReportCapacity"]),
        (FACILITY_REPORTS, &["ReportPresence"]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["PublishAgenda", "WithdrawAgenda"]),
        (FACILITY_REPORTS.needing(CLOSURES), &["BlockSlots"]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["PublishSchedule", "RecomputeSchedule"]),
        (FACILITY_REPORTS.needing(CLOSURES), &["ExceptSchedule"]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["ImportAbsences"]),
        (PUBLIC, &["GetSchedules"]),
    ]),
    ("CatalogueService", &[
        (PUBLIC, &["ListFacilities", "GetFacility", "ListInstitutions", "SearchLocations"]),
        (OPERATORS, &["ImportFacilities", "CloseFacility", "MergeFacility", "ReopenFacility"]),
        (OPERATORS, &["ConfirmCapacity", "PutInstitution"]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &[
            "EditFacility", "SetBeds", "CloseFacilityService", "ReopenFacilityService",
        ]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["PublishEnvelopeKey", "AddFacilityService"]),
        (FACILITY_REPORTS.needing(INTAKE), &["SuspendIntake", "ResumeIntake"]),
        (FACILITY_REPORTS.needing(PREPARATION), &["SetServicePreparation"]),
    ]),
    ("ChangeService", &[
        // As with a feed itself, an operator may preview or undo only their own institution's.
        (row([N, O, O, N, O, N]).needing(ADMINISTRATION), &[
            "PreviewChange", "StartChange", "UndoChange",
        ]),
        (STAFF_READS.needing(ADMINISTRATION), &["ListChanges"]),
    ]),
    ("ClinicService", &[
        (row([N, N, O, N, N, N]).needing(BOOKING), &["SetConsultation"]),
        (FACILITY_REPORTS.needing(BOOKING), &["CloseDay", "SetVisitMessages"]),
        (STAFF_READS.needing(BOOKING), &["ListPendingSeries"]),
        (STAFF_ACTIONS.needing(BOOKING), &["CancelPendingVisits"]),
    ]),
    ("ClusterService", &[
        (AUTHENTICATED, &["GetStatus", "ListMembers"]),
        (
            cluster_admin_rule([N, N, N, N, A, N]),
            &["Initialize", "Join", "Replace", "Remove", "SaveSnapshot", "ConfirmTime"]
        ),
        (
            cluster_admin_rule([N, N, N, N, A, N]),
            &["AddReadReplica", "Promote", "TransferLeadership", "Drain", "Undrain"]
        ),
        (cluster_admin_rule([N, N, N, N, A, A]), &["VerifySnapshot"]),
        (OPERATORS, &["Upgrade"]),
        (BULK_EXPORT, &["CopySnapshot"]),
        (row([N, N, O, N, A, A]).needing(PLACES), &["Watch"]),
    ]),
    ("ConsentService", &[
        (VERIFIED_ACTIONS.needing(ATTENDING), &[
            "GrantConsent", "RevokeConsent", "AnswerConsentRequest",
        ]),
        (VERIFIED_ACTIONS.needing(PLACES), &["DecideBooking"]),
        (READ_RECORDS.needing(ATTENDING), &["GetPermissions"]),
        (READ_IDENTITY.needing(ATTENDING), &["GetConsent"]),
        (STAFF_ACTIONS.needing(ATTENDING), &["CountersignConsent"]),
        (VERIFIED_ACTIONS.needing(ATTENDING), &["DisputeConsent"]),
        (BULK_EXPORT, &["ListConsentDisputes"]),
        (row([N, N, N, N, N, A]), &["CloseConsentDispute"]),
    ]),
    ("DebugService", &[
        (cluster_admin_rule([N, N, N, N, A, N]), &["GetLogLevel", "SetLogLevel", "GetDiagnostics"]),
    ]),
    ("DetailsService", &[
        (VERIFIED_ACTIONS.needing(PLACES), &["PutPersonDetails"]),
        (STAFF_ACTIONS.needing(PLACES), &["PutCaseSummary"]),
        (CLINICAL_STAFF.needing(REFERRAL_RECORDS), &["AddReferralNote", "GetReferralNotes"]),
        // Operators and auditors do not treat patients, so they see no details.
        (CLINICAL.in_session(Assurance::Counter).needing(ATTENDING), &["GetPersonDetails"]),
        (CLINICAL_STAFF.needing(ATTENDING), &["GetPatients", "GetPatientProfile"]),
        (CLINICAL_STAFF.needing(PLACES), &["SearchPatients", "RegisterPatient", "UpdatePatient"]),
        (OWN_PRIVACY, &["GetDetailsCopies", "RemoveDetailsCopy"]),
    ]),
    ("DuplicateService", &[
        (CLINICAL_STAFF.needing(PLACES), &[
            "ListDuplicates", "ComparePatients", "MergePatients", "MarkDifferent", "ListMerges",
            "ListIdentityRequests", "AnswerIdentityRequest",
        ]),
        (STAFF_ACTIONS.needing(PLACES), &["GetMerge", "UndoMerge"]),
    ]),
    ("DocumentService", &[
        (RESULTS.needing(DOCUMENTS), &[
            "GetDocuments", "RemoveDocument",
        ]),
        (CLINICAL_STAFF.needing(DOCUMENTS), &[
            "PublishDocument", "RequestDocument", "CloseDocumentRequest",
        ]),
        (CLINICAL_STAFF.needing(DOCUMENTS), &["GetDocumentRequest", "ListDocumentRequests"]),
        (CLINICAL_STAFF.needing(DOCUMENTS), &["SendDocument", "DeclineDocument", "FetchDocument"]),
        (CLINICAL_STAFF.needing(DOCUMENTS), &[
            "StartUpload", "UploadPart", "FinishUpload", "CancelUpload",
        ]),
        (CLINICAL_STAFF.needing(DOCUMENTS), &["ReleaseAttachment", "RemoveAttachment"]),
        (RESULTS.needing(DOCUMENTS), &[
            "GetAttachment", "GetAttachments",
        ]),
        (RESULTS.needing(DOCUMENTS), &[
            "DownloadAttachment",
        ]),
    ]),
    ("HealthService", &[(cluster_admin_rule([N, N, N, N, A, A]), &["GetHealth", "GetMetrics"])]),
    ("MedicineService", &[
        (PUBLIC, &["ListMedicines", "GetShortages"]),
        (OPERATORS, &["ImportMedicines"]),
        (FACILITY_REPORTS.needing(STOCK), &["ReportStock", "StreamStock"]),
        // Beside the journal, changes of stock would reveal which medicine a patient got.
        (CLINICAL_STAFF.needing(STOCK), &["ListStock"]),
        (row([N, N, O, N, N, N]).needing(STOCK), &["PreviewStock"]),
        (CLINICAL.needing(LINES), &[
            "GetLine", "ListLines", "SearchPharmacies", "ReserveLine", "ReleaseLine",
        ]),
        (CLINICAL_STAFF.needing(LINES), &["EnterLine", "CancelLine"]),
        (row([N, N, O, N, N, N]).needing(DISPENSING), &["DispenseLine", "UndoDispense"]),
    ]),
    ("MessageService", &[
        (STAFF_READS.needing(PLACES), &["ListDeliveries"]),
        (OPERATORS, &["SendTestMessage"]),
        (STAFF_ACTIONS.needing(PLACES), &["RecordCall"]),
        // No authentication is needed, because the request carries the link's signature.
        (PUBLIC, &["GetLinkedBooking", "AnswerLink"]),
        (PUBLIC, &["GetLinkedTimes", "MoveLinkedBooking"]),
        (ACCOUNT_CHANGES.needing(ATTENDING), &["SendCode"]),
        (ACCOUNT_CHANGES.needing(PLACES), &["ConfirmPhone"]),
    ]),
    ("OccupancyService", &[(PUBLIC, &["GetOccupancy", "GetOccupancyHistory"])]),
    ("OfflineService", &[
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["PutOfflineDevice", "GetOfflineDevices"]),
        (row([N, N, O, N, N, N]).needing(OFFLINE_STATUS), &["GetOfflineStatus"]),
        (
            row([N, N, O, N, N, N]).needing(PLACES),
            &["SendOfflineEntry", "GetOfflineConflicts", "SettleOfflineConflict"]
        ),
    ]),
    ("PeopleService", &[
        (AUTHENTICATED, &["GetFeeds"]),
        (row([N, A, A, N, A, A]), &["ListVoidCredentials"]),
        (STAFF_ACTIONS.needing(ATTENDING), &["RegisterPerson"]),
        (STAFF_ACTIONS.needing(PLACES), &["LinkPerson", "UnlinkPerson", "MergePersons"]),
        (STAFF_ACTIONS.needing(PLACES), &["ChangeCredential", "AddRepresentative"]),
        (STAFF_ACTIONS.needing(DEATHS), &["RecordDeath"]),
        (ACCOUNT_CHANGES.needing(PLACES), &["RemoveRepresentative"]),
        // Operators get the scope `Own` here instead of `All`: they may upload affiliation records
        // only for their own institution.
        (row([N, O, O, N, O, N]), &["FeedAffiliations"]),
        (row([N, N, N, O, A, N]).in_session(Assurance::Own), &["ErasePerson"]),
        (READ_IDENTITY.needing(ATTENDING), &["GetPerson"]),
        (STAFF_READS.needing(ATTENDING), &["Verify", "VerifyMany"]),
    ]),
    ("PolicyService", &[
        (PUBLIC, &["GetPolicy"]),
        (OPERATORS, &["PutPolicy"]),
        // The policy decides which roles may sign judicial orders. An auditor may countersign an
        // order, but never enter one.
        (row([N, A, A, N, A, N]).needing(ADMINISTRATION), &["EnterOrder"]),
        (row([N, A, A, N, A, A]).needing(ADMINISTRATION), &["CountersignOrder", "EndOrder"]),
        (PATIENT_ACTIONS, &["Justify"]),
        (BULK_EXPORT, &["ListOrders"]),
        // Any authenticated caller may list justifications, but callers other than operators and
        // auditors see only the justifications that they themselves must provide.
        (AUTHENTICATED, &["ListJustifications"]),
    ]),
    ("IncidentService", &[
        (STAFF_ACTIONS.needing(INCIDENTS), &[
            "CreateIncident", "AddIncidentPatients", "CancelIncident",
        ]),
        (FACILITY_REPORTS.needing(BED_DECISIONS), &["DeclineCasualties"]),
        (STAFF_ACTIONS.needing(REFERRING), &["IdentifyPatient", "UndoIdentification"]),
        (STAFF_READS.needing(INCIDENTS), &["GetIncident", "ListIncidents"]),
    ]),
    ("ReferralService", &[
        (PUBLIC, &["SuggestTriage"]),
        (STAFF_READS, &["AssessNeed"]),
        (PATIENT_ACTIONS.needing(REFERRING), &["CreateReferral", "CloseReferral"]),
        (PATIENT_ACTIONS.needing(BED_DECISIONS), &["AdvanceReferral"]),
        (STAFF_ACTIONS.needing(REFERRING), &[
            "TriageReferral", "RedirectReferral", "ReturnReferral",
        ]),
        (STAFF_ACTIONS.needing(BED_DECISIONS), &["AcknowledgeReferral"]),
        (STAFF_ACTIONS.needing(REFERRING), &["SetReferralPathway", "ReopenReferral"]),
        (STAFF_ACTIONS.needing(DEATHS), &["UndoReferralDeath"]),
        (FACILITY_REPORTS.needing(PLACES), &["AnswerOffer"]),
        (FACILITY_REPORTS.needing(ADMINISTRATION), &["SetIntake"]),
        (READ_RECORDS.needing(PLACES), &["GetReferral", "ListReferrals"]),
        (READ_HISTORY.needing(PLACES), &["ListReferralHistory"]),
        (STAFF_READS.needing(PLACES), &["ListOffers", "ListReturns"]),
        (STAFF_READS.needing(PLACES), &["GetEmergencyQueue"]),
        (FACILITY_REPORTS.needing(INTAKE), &["SetEmergencyRate"]),
    ]),
    ("RegulationService", &[
        (OPERATORS, &["SetRegulationCentre"]),
        (REGULATORS, &["GetRegulationCentre", "ChangeShiftNotes", "AssignCase"]),
        (row([N, O, N, N, A, A]).needing(REFERRING), &["ListCases"]),
        (row([N, O, N, N, A, N]).needing(REFERRING), &["SearchDestinations"]),
        (STAFF_ACTIONS.needing(REFERRING), &["RecordCaseCall"]),
        (row([N, A, A, N, A, A]), &["ListHospitalStatuses"]),
    ]),
    ("ReportService", &[
        (STAFF_READS.needing(ADMINISTRATION), &[
            "GetReport", "GetComparison", "GetStatement", "ListStatementLines",
        ]),
    ]),
    ("SettingsService", &[
        (cluster_admin_rule([N, N, N, N, A, A]), &["GetSettings", "GetIdentityKeys"]),
        (
            cluster_admin_rule([N, N, N, N, A, N]),
            &["ReloadSettings", "ChangeSharedSettings", "PutIdentityKeys"]
        ),
    ]),
    ("StaffService", &[
        (row([N, O, O, N, A, O]), &["PutDisplayName"]),
        (AUTHENTICATED, &["GetDisplayNames"]),
    ]),
    ("StudyService", &[
        (PATIENT_ACTIONS.needing(BOOKING), &["SearchStudySlots", "BookStudy", "CancelStudy"]),
        (READ_RECORDS.needing(STUDIES), &["GetStudy", "ListStudies"]),
    ]),
    ("TransferService", &[
        (STAFF_ACTIONS.needing(ON_CALL), &["GetOnCall", "PutOnCall"]),
        (STAFF_ACTIONS.needing(REFERRING), &["PutCrew", "GetCrewLink"]),
        // No authentication is needed, because the request carries the link's signature.
        (PUBLIC, &["GetAlert", "AcknowledgeAlert", "GetTransfer", "ReportTransfer"]),
    ]),
];

impl AccessRule {
    const fn in_session(self, assurance: Assurance) -> Self {
        Self { assurance, ..self }
    }

    const fn needing(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }

    /// Returns the rule for a gRPC path such as `/cupo.v1.PeopleService/Verify`.
    pub fn for_path(path: &str) -> Option<Self> {
        let (service, method) = path.strip_prefix("/cupo.v1.")?.split_once('/')?;
        let (_, rows) = ACCESS_TABLE.iter().find(|(name, _)| *name == service)?;
        rows.iter().find(|(_, methods)| methods.contains(&method)).map(|(rule, _)| *rule)
    }

    /// Returns the scope for an authenticated author, or for an anonymous caller if `None`.
    pub fn scope(&self, author: Option<Author>) -> AccessScope {
        self.scope[author.map_or(0, |author| usize::from(author.role as u8))]
    }

    /// Returns whether an unauthenticated loopback caller may claim this author.
    pub const fn may_claim(&self, author: Option<Author>) -> bool {
        self.claimable_roles.allows(author)
    }

    /// Rejects a caller who may not call the method at all.
    pub fn authorize(&self, caller: Option<&Caller>) -> Result<(), ApiError> {
        let author = caller.map(|caller| caller.author);
        if let Some(citizen) = caller.filter(|it| it.author.role == Role::Citizen) {
            Assurance::of(citizen).require(self.assurance)?;
        }

        match author {
            _ if self.scope(author) != AccessScope::Never => Ok(()),
            None => Err(ErrorReason::LoginMissing.into()),
            Some(author) => {
                let allowed: Vec<&str> = Role::ALL
                    .iter()
                    .filter(|role| self.scope[**role as usize] != AccessScope::Never)
                    .map(|role| role.as_str())
                    .collect();
                let facts: [(&str, &dyn Display); 2] =
                    [("login", &author), ("roles", &allowed.join(", "))];
                Err(ApiError::with_metadata(ErrorReason::OtherRole, &facts))
            }
        }
    }
}

/// Returns all served methods, in the form `PeopleService/Verify`.
pub(crate) fn served_methods() -> Vec<String> {
    // Decoding the descriptors is slow, because they include every comment.
    static METHODS: LazyLock<Vec<String>> = LazyLock::new(|| {
        let files = FileDescriptorSet::decode(v1::FILE_DESCRIPTOR_SET)
            .expect("the generated descriptors are valid");
        let files = files.file.iter().filter(|file| file.package() == "cupo.v1");
        let services = files.flat_map(|file| &file.service);
        let methods = services.flat_map(|service| {
            service.method.iter().map(|method| format!("{}/{}", service.name(), method.name()))
        });
        methods.collect()
    });
    METHODS.clone()
}

/// Returns a served gRPC method that is missing from the access table `ACCESS_TABLE`, if there is
/// one.
pub(crate) fn method_without_rule() -> Option<String> {
    served_methods()
        .into_iter()
        .find(|method| AccessRule::for_path(&format!("/cupo.v1.{method}")).is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_method_has_one_row() {
        assert_eq!(method_without_rule(), None);
        let listed: Vec<String> = ACCESS_TABLE
            .iter()
            .flat_map(|(service, rows)| {
                let methods = rows.iter().flat_map(|(_, methods)| methods.iter());
                methods.map(move |method| format!("{service}/{method}"))
            })
            .collect();
        let served_methods: BTreeSet<String> = served_methods().into_iter().collect();
        assert_eq!(listed.iter().cloned().collect::<BTreeSet<_>>(), served_methods);
        assert_eq!(listed.len(), served_methods.len(), "no method has two rows");
        assert_eq!(AccessRule::for_path("/cupo.v1.PeopleService/Everything"), None);
    }

    #[test]
    fn methods_on_own_resources_need_a_permission() {
        // These concern only the caller, or a manager or the policy names who may call them.
        let exempt = [
            "EndLogins",
            "LookUpRequest",
            "ResolveRequest",
            "ReportPresence",
            "FeedAffiliations",
            "Justify",
            "AssessNeed",
            "PutDisplayName",
        ];
        let services = ACCESS_TABLE.iter().filter(|(service, _)| *service != "AccountService");
        let rows = services.flat_map(|(_, rows)| *rows);
        let open = rows.filter(|(rule, _)| {
            rule.scope[Role::Facility as usize] == O && rule.needs == Needs::Nothing
        });
        assert_eq!(open.flat_map(|(_, methods)| *methods).copied().collect::<Vec<_>>(), exempt);
    }

    #[test]
    fn rejection_names_the_caller_and_the_allowed_roles() {
        let desk = Author { principal: 17, role: Role::Desk };
        let rule = AccessRule::for_path("/cupo.v1.CapacityService/ReportCapacity")
            .expect("the method has an access rule");
        let caller = Caller {
            author: desk,
            facility: None,
            institution: None,
            person: None,
            verified: true,
            vouched_by: None,
            origin: auth::SessionOrigin::Provider,
            session: None,
            is_staff_account: false,
            issued_at: 0,
            expires_at: 0,
        };
        let error = rule.authorize(Some(&caller)).expect_err("a desk may not report capacity");
        assert_eq!(error.reason(), ErrorReason::OtherRole);
        let metadata = error.metadata();
        assert_eq!((&*metadata["login"], &*metadata["roles"]), ("desk:17", "facility, operator"));
        assert_eq!(rule.authorize(None), Err(ErrorReason::LoginMissing.into()));
    }

    #[test]
    fn loopback_caller_claiming_a_desk_cannot_remove_nodes() {
        let desk = Author { principal: 1, role: Role::Desk };
        let operator = Author { principal: 1, role: Role::Operator };
        let rule = AccessRule::for_path("/cupo.v1.ClusterService/Remove")
            .expect("the method has an access rule");
        let covered = [None, Some(desk), Some(operator)].map(|author| rule.may_claim(author));
        assert_eq!(covered, [true, false, true]);
    }
}
