//! The table of all operations, with each one's number, allowed roles and feature.

use super::roles;
use crate::model::Roles;
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Passes the list of operations to another macro. Each entry has the form `number Name: ROLES,
/// Feature;`, giving the roles that may request the operation and the feature that enables it. The
/// numbers are part of the log format and are never reused.
#[macro_export]
#[rustfmt::skip]
macro_rules! each_operation {
    ($make:ident) => { $make! {
    /// Register an institution or rename it.
    10 PutInstitution: ANY, Base;
    /// Register or update a facility.
    11 PutFacility: ANY, Base;
    /// Close a facility.
    12 CloseFacility: ANY, Base;
    /// Merge a duplicate facility into another.
    13 MergeFacility: ANY, Base;
    /// Close one service of a facility.
    14 CloseService: ANY, Base;
    /// Confirm how many beds a service has.
    15 ConfirmCapacity: ANY, Base;
    /// Edit a facility's telephone, address or capabilities.
    470 EditFacility: FACILITIES_AND_OPERATORS, FacilityEdits;
    /// Set a ward's number of beds, or request it from an operator.
    471 SetBeds: FACILITIES_AND_OPERATORS, FacilityEdits;
    /// Set a service's admission rules.
    16 SetIntake: FACILITIES_AND_OPERATORS, Base;
    /// Set a service's preparation instructions.
    700 SetPreparation: FACILITIES_AND_OPERATORS, Preparation;
    /// Suspend a facility's intake, a ward or a capability.
    210 Suspend: FACILITIES_AND_OPERATORS, Diversion;
    /// End a suspension early.
    211 Resume: FACILITIES_AND_OPERATORS, Diversion;
    /// Reopen a closed facility.
    17 ReopenFacility: ANY, Base;
    /// Reopen a closed service.
    18 ReopenService: ANY, Base;
    /// Publish a facility's public key for encrypting envelopes.
    19 PublishEnvelopeKey: FACILITIES_AND_OPERATORS, Base;
    /// Set how many emergencies a hospital can start per hour.
    460 SetEmergencyRate: FACILITIES_AND_OPERATORS, EmergencyQueues;
    /// Report a ward's beds.
    20 Report: ANY, Base;
    /// Confirm that a facility's last reports are still accurate.
    21 Heartbeat: ANY, Base;
    /// Record that facilities' agents and screens can reach the cluster.
    740 RecordPresence: ANY, FacilityPresence;
    /// Acknowledge that an ended commitment's bed is free again.
    22 Acknowledge: ANY, Base;
    /// Record a manual bed count.
    23 CountBeds: ANY, BedCounts;
    /// Publish slots.
    30 PublishAgenda: ANY, Base;
    /// Block or unblock slots.
    31 BlockSlots: ANY, Base;
    /// Withdraw a published agenda.
    32 WithdrawAgenda: ANY, Base;
    /// Hold or book one or more places atomically, each chosen from a list of candidates.
    40 Hold: ANY, Base;
    /// Turn a hold into a booking.
    41 Confirm: ANY, Base;
    /// Release a hold.
    42 Release: ANY, Base;
    /// Extend a hold.
    43 Extend: ANY, Base;
    /// Cancel a booking.
    44 Cancel: ANY, Base;
    /// Cancel one visit of a group.
    563 CancelVisit: ANY, SingleVisitAnswers;
    /// Cancel an appointment that was imported by mistake.
    565 CancelImported: ANY, Reception;
    /// Record a patient's arrival.
    45 Arrive: ANY, Base;
    /// Discharge a patient.
    46 Discharge: ANY, Base;
    /// Complete a visit.
    47 Fulfil: ANY, Base;
    /// Record a no-show.
    48 NoShow: ANY, Base;
    /// Enable or disable a device that works without a connection.
    730 PutOfflineDevice: FACILITIES_AND_OPERATORS, OfflineReception;
    /// Apply an entry that was made without a connection, or put it on the worklist.
    731 RecordOfflineEntry: FACILITY, OfflineReception;
    /// Take such an entry off the worklist, or put it back.
    732 SettleOfflineEntry: FACILITY, OfflineReception;
    /// Move a booking to another place in one commit.
    49 Transfer: ANY, Base;
    /// Record a facility's dispute of a commitment.
    50 Dispute: ANY, Base;
    /// Undo a booking status that was entered by mistake.
    51 Correct: STAFF, Corrections;
    /// Exchange the beds or appointments of two patients.
    52 Exchange: ANY, PatientConflicts;
    /// Register a person.
    60 RegisterPerson: ANY, Base;
    /// Link another identifier to a person.
    61 LinkPerson: ANY, Base;
    /// Merge two records of the same person.
    62 MergePersons: ANY, Base;
    /// Erase a person's identifying data.
    63 ErasePerson: ANY, Base;
    /// Import an institution's affiliation data.
    64 FeedAffiliations: ANY, Base;
    /// Issue, renew, replace, suspend or revoke a credential.
    65 ChangeCredential: ANY, Base;
    /// Unlink an identifier from a person.
    66 UnlinkPerson: ANY, Base;
    /// Record a death, or undo a mistaken death record.
    67 RecordDeath: STAFF, PatientConflicts;
    /// Add a representative.
    68 Represent: STAFF, Representatives;
    /// End a representation.
    69 EndRepresentation: STAFF_AND_PATIENTS, Representatives;
    /// Set or clear some of a person's details.
    140 PutDetails: STAFF_AND_PATIENTS, PatientDetails;
    /// Mark a person's phone as verified.
    141 VerifyPhone: STAFF_AND_PATIENTS, PatientDetails;
    /// Re-encrypt one of a person's details with a newer key.
    142 RewrapDetail: ANY_AUTHENTICATED, PatientDetails;
    /// Set or remove the patient summary of a referral, hold or booking.
    143 PutSummary: STAFF, PatientDetails;
    /// Record in the journal a read of several people's details or case summaries.
    144 RecordDisclosures: STAFF_AND_PATIENTS, PatientDetails;
    /// Add, replace or remove a person's registration at a facility.
    145 PutRegistration: STAFF, FacilityPatients;
    /// Register a facility's patient who has no identifier.
    750 RegisterOwnPatient: STAFF, OwnPatients;
    /// Remove a facility's copy of a person's details, at their request.
    751 RemoveCopy: STAFF_AND_PATIENTS, CopyRemoval;
    /// Merge two patients of a facility.
    752 MergePatients: STAFF, RecordRepair;
    /// Undo a merge.
    753 UndoMerge: STAFF, RecordRepair;
    /// Record that two similar patients are two people.
    754 MarkDifferent: STAFF, RecordRepair;
    /// Replace or remove a wrong CURP.
    755 ReplaceCurp: STAFF, RecordRepair;
    /// Decline a proposed change of identity.
    756 DeclineIdentityChange: STAFF, RecordRepair;
    /// Record a consent.
    70 GrantConsent: STAFF_AND_PATIENTS, Base;
    /// Revoke a consent.
    71 RevokeConsent: STAFF_AND_PATIENTS, Base;
    /// Answer a consent request.
    72 AnswerConsentRequest: STAFF_AND_PATIENTS, Base;
    /// Keep or release a booking that lost its legal basis.
    73 DecideBooking: STAFF_AND_PATIENTS, Base;
    /// Enter a judicial order.
    74 EnterOrder: ANY, Base;
    /// Countersign a judicial order.
    75 CountersignOrder: ANY, Base;
    /// End a judicial order early.
    76 EndOrder: ANY, Base;
    /// Record why an emergency left no time to obtain consent.
    77 Justify: ANY_AUTHENTICATED, Base;
    /// Check that an appointment will still have a legal basis on the day of the visit.
    78 ReviewBooking: DESKS_AND_WORKERS, Base;
    /// Confirm a colleague's statement that a person consented.
    130 CountersignConsent: STAFF, ConsentEvidence;
    /// Report that the person did not give a consent.
    131 DisputeConsent: STAFF_AND_PATIENTS, ConsentEvidence;
    /// Close a consent dispute.
    132 CloseConsentDispute: AUDITORS, ConsentEvidence;
    /// Set a new version of the policy.
    80 PutPolicy: OPERATORS, Base;
    /// Undo a recent change.
    720 UndoChange: STAFF, UndoableChanges;
    /// Separate an import from its author's previous one.
    721 StartChange: ANY, UndoableChanges;
    /// Raise the feature level.
    81 RaiseLevel: OPERATORS, Base;
    /// Revoke a caller's existing tokens.
    82 EndLogins: ANY_AUTHENTICATED, TokenRevocation;
    /// Set or remove a display name.
    160 PutDisplayName: ANY_AUTHENTICATED, DisplayNames;
    /// Add a service to a facility.
    161 AddService: ANY, AddedServices;
    /// Review or reopen a finding of unusual access.
    162 ReviewFinding: AUDITORS, AccessReviews;
    /// Create a staff account with an invitation.
    163 InviteAccount: STAFF, StaffAccounts;
    /// Invalidate an account's password and authenticator, and issue a new invitation.
    164 ReinviteAccount: STAFF, StaffAccounts;
    /// Revoke an account.
    165 RevokeAccount: STAFF, StaffAccounts;
    /// Set or clear an account's job.
    690 SetAccountJob: STAFF, StaffJobs;
    /// Set an account's permissions.
    691 SetAccountPermissions: STAFF, JobPermissions;
    /// Take a permission for a limited time.
    692 TakePermission: STAFF, JobPermissions;
    /// End a permission that a staff member took.
    693 EndTakenPermission: STAFF, JobPermissions;
    /// Register an account's password and authenticator.
    166 AcceptInvitation: ANY, StaffAccounts;
    /// Sign in to an account.
    167 SignIn: ANY, StaffAccounts;
    /// Count a failed sign-in.
    168 RecordSignInFailure: ANY, StaffAccounts;
    /// Issue a citizen's sign-in code.
    540 IssueSignInCode: ANY, CodeSignIn;
    /// Enter a citizen's sign-in code.
    541 EnterSignInCode: ANY, CodeSignIn;
    /// Start a citizen's renewable session.
    890 StartSession: ANY, DeviceSessions;
    /// Renew such a session.
    891 RenewSession: ANY, DeviceSessions;
    /// Sign a citizen out of one device, or of all.
    892 RevokeSessions: CITIZENS, DeviceSessions;
    /// Attach a patient's encrypted identity to a booking.
    90 AttachEnvelope: ANY, Base;
    /// Give a facility access to a booking's envelope (the patient's encrypted identity).
    91 ReleaseEnvelope: FACILITY, Base;
    /// Destroy a booking's envelope (the patient's encrypted identity).
    92 ShredEnvelope: ANY, Base;
    /// Authorise and record a disclosure of personal data.
    93 Disclose: ANY, Base;
    /// Record a bulk export.
    94 RecordExport: OPERATORS_AND_AUDITORS, OwnershipChecks;
    /// Record a read of personal data that needed no legal basis.
    95 RecordRead: ANY, OwnershipChecks;
    /// Record in the journal that a facility's bookings or events were read.
    96 ReadList: ANY, ListReadAudit;
    /// Create, replace or remove a calendar feed.
    97 PutCalendar: STAFF_AND_PATIENTS, CalendarFeeds;
    /// Request a referral.
    100 RequestReferral: STAFF_AND_PATIENTS, Base;
    /// Set a referral's triage level.
    101 TriageReferral: STAFF, Base;
    /// Make offers for a referral, or record that none was possible.
    102 MakeOffers: DESKS_AND_WORKERS, Base;
    /// Answer an offer.
    103 AnswerOffer: FACILITIES_AND_OPERATORS, Base;
    /// Advance a referral to a later stage.
    104 AdvanceReferral: STAFF_AND_PATIENTS, Base;
    /// Close a referral early.
    105 CloseReferral: STAFF_AND_PATIENTS, Base;
    /// Undo the early close of a referral.
    830 ReopenReferral: STAFF, ReferralReopening;
    /// Refer a patient back to the referring facility, or waive that return.
    106 ReturnReferral: STAFF, Base;
    /// Book a ward that staff chose for a referral, in place of its current one.
    400 RedirectReferral: STAFF, DestinationAlerts;
    /// Correct a referral's pathway, or the time from which its limit runs.
    401 SetPathway: STAFF, PathwayOnset;
    /// Record that a ward knows of an emergency patient.
    430 AcknowledgeReferral: STAFF, WardAcknowledgements;
    /// Add a clinical note to a referral.
    655 AddReferralNote: STAFF, ReferralNotes;
    /// Refer unidentified patients of a new or an open incident.
    480 AddIncidentPatients: STAFF, Incidents;
    /// Record who an incident's patient is.
    481 IdentifyPatient: STAFF, Incidents;
    /// Make an incident's patient unidentified again.
    482 UndoIdentification: STAFF, IdentificationUndo;
    /// Undo the death that closed a referral.
    483 UndoReferralDeath: STAFF, IdentificationUndo;
    /// Set a service's schedule.
    110 PutSchedule: ANY, Schedules;
    /// Open a service's schedule for booking further ahead.
    111 RollSchedule: ANY, Schedules;
    /// Confirm attendance at an appointment.
    112 Attend: ANY, Schedules;
    /// Queue a message to a patient.
    150 QueueMessage: ANY, Messages;
    /// Record the result of sending a message.
    151 RecordDelivery: ANY, Messages;
    /// Record what a provider reports about a message.
    560 RecordReceipt: ANY, DeliveryReceipts;
    /// Stop or resume the messages to a phone.
    561 PutOptOut: ANY, OptOuts;
    /// Record the delivery of a message about a study's result.
    562 RecordResultNotice: ANY, ResultMessages;
    /// Record a telephone call about a study's result.
    564 RecordResultCall: STAFF, ResultMessages;
    /// Record a telephone call about a prescription line.
    573 RecordLineCall: STAFF, MedicineCalls;
    /// Record a telephone call to a patient.
    152 RecordCall: STAFF, Messages;
    /// Report a booking, or its ending, that a restore lost.
    710 ReportLostBooking: FACILITIES_AND_OPERATORS, RestoreWorklist;
    /// Settle an item of the worklist of a restore.
    711 SettleRecoveryItem: STAFF, RestoreWorklist;
    /// Apply the answer that a patient gave through the link in a message.
    153 AnswerLink: ANY, Messages;
    /// Issue a one-time code.
    154 IssueCode: ANY, Messages;
    /// Enter a one-time code.
    155 EnterCode: ANY, Messages;
    /// Join a waiting list.
    113 JoinWaiting: STAFF_AND_PATIENTS, Schedules;
    /// Leave a waiting list.
    114 LeaveWaiting: ANY, Schedules;
    /// Offer a slot to a patient on a waiting list.
    115 OfferPlace: ANY, Schedules;
    /// Book several visits at one service.
    116 BookSeries: ANY, Schedules;
    /// Change a teleconsultation's modality.
    117 SetModality: STAFF, Quotas;
    /// Cancel a visit and the following visits of its series.
    118 CancelSeries: ANY, LinkedSeries;
    /// Move a visit and the following visits of its series.
    119 TransferSeries: ANY, LinkedSeries;
    /// Give up visits of a series that have no slot yet.
    870 CancelPendingVisits: STAFF, PendingVisits;
    /// Call a patient in from the waiting room, or send them back.
    871 SetConsultation: FACILITY, Consultations;
    /// Record the outcomes of a day's visits, or undo them.
    872 CloseDay: FACILITIES_AND_OPERATORS, Consultations;
    /// Turn the messages about visits on or off.
    873 SetVisitMessages: FACILITIES_AND_OPERATORS, VisitMessages;
    /// Book a study together with the consultation that needs its result, or rebook both.
    170 BookStudy: STAFF_AND_PATIENTS, Care;
    /// Cancel a study.
    171 CancelStudy: STAFF_AND_PATIENTS, Care;
    /// Add medicines to the catalogue, or change them.
    172 PutMedicines: OPERATORS, Care;
    /// Report a pharmacy's stock.
    173 ReportStock: FACILITIES_AND_OPERATORS, Care;
    /// Enter a prescription line that could not be supplied.
    174 EnterLine: STAFF, Care;
    /// Reserve packs for a line.
    175 ReserveLine: STAFF_AND_PATIENTS, Care;
    /// Give up a line's reservation.
    176 ReleaseLine: STAFF_AND_PATIENTS, Care;
    /// Cancel a line.
    177 CancelLine: STAFF, Care;
    /// Hand over reserved packs.
    178 Dispense: FACILITIES_AND_OPERATORS, Care;
    /// Undo a line's last handover.
    179 UndoDispense: FACILITIES_AND_OPERATORS, Care;
    /// Record the result of sending a message about a line.
    180 RecordLineNotice: ANY, Care;
    /// Publish a pointer to a document.
    181 PublishDocument: STAFF, Care;
    /// Remove a pointer.
    182 RemoveDocument: STAFF_AND_PATIENTS, Care;
    /// Authorise and record a facility's read of a person's pointers.
    183 ReadDocuments: STAFF, Care;
    /// Request a document from its custodian.
    184 RequestDocument: STAFF, Care;
    /// Send a requested document, sealed to its reader.
    185 SendDocument: STAFF, Care;
    /// Authorise and record the release of a sealed document to its reader.
    186 FetchDocument: STAFF, Care;
    /// Decline a document request, or take back what was sent.
    187 DeclineDocument: STAFF, Care;
    /// Close a document request.
    188 CloseDocumentRequest: STAFF, Care;
    /// Attach a stored file to a referral or a document request.
    640 AddAttachment: STAFF, Attachments;
    /// Authorise and record a read of a file.
    641 OpenAttachment: STAFF_AND_PATIENTS, Attachments;
    /// Let the patient read a study's result.
    642 ReleaseAttachment: STAFF, Attachments;
    /// Take a file back.
    643 RemoveAttachment: STAFF, Attachments;
    /// Move a file's key to a newer identity key.
    644 RewrapAttachment: ANY, Attachments;
    /// Make a facility a regulation centre, or end that.
    800 SetRegulationCentre: OPERATORS, Regulation;
    /// Add a regulation centre's shift note.
    801 AddShiftNote: STAFF, Regulation;
    /// Remove a shift note.
    802 RemoveShiftNote: STAFF, Regulation;
    /// Take a case, hand it to a colleague, or release it.
    803 AssignCase: STAFF, Regulation;
    /// Record a call about a case.
    804 RecordCaseCall: STAFF, Regulation;
    /// Replace a facility's on-call phones and ambulance entrance.
    805 PutOnCall: STAFF, Regulation;
    /// Record a text about a transfer before it is sent.
    806 StartText: ANY, Regulation;
    /// Record the result of such a text.
    807 RecordTextStatus: ANY, Regulation;
    /// Issue a link for an ambulance crew.
    808 IssueCrewLink: STAFF, Regulation;
    /// Revoke that link.
    809 RevokeCrewLink: STAFF, Regulation;
    /// Record what the crew reports through it.
    810 ReportTransfer: STAFF, Regulation;
    /// Give back the beds of the casualties whom a hospital cannot receive.
    811 DeclineCasualties: FACILITIES_AND_OPERATORS, SharedIncidents;
    } };
}

macro_rules! declare {
    ($($(#[$about:meta])* $number:literal $name:ident: $roles:ident, $feature:ident;)*) => {
        /// An operation on the ledger. Each has a file in `operations/` with its checks in order of
        /// precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
        #[repr(u16)]
        pub enum Operation {
            /// Advance the time, so that due timers fire.
            Tick = 1,
            $($(#[$about])* #[level($feature)] $name(super::$name) = $number,)*
        }

        impl Operation {
            /// Runs the operation's checks, then its writes.
            pub(crate) fn apply(&self, step: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
                match self {
                    Self::Tick => Ok(Done::Empty),
                    $(Self::$name(act) => act.apply(step),)*
                }
            }

            /// Returns this operation's allowed roles, as listed in the table.
            pub(super) const fn listed_roles(&self) -> Roles {
                match self {
                    Self::Tick => roles::ANY,
                    $(Self::$name(_) => roles::$roles,)*
                }
            }
        }
    };
}

each_operation!(declare);
