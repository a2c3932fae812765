//! Feature levels: which rules a cluster applies, so that two releases can run side by side.

use crate::limits::TableLimit;
use core::fmt;

/// The set of features that a cluster has enabled. Members may run different releases as long as
/// all of them support the cluster's level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct FeatureLevel(pub u16);

impl TableLimit {
    /// Returns the limit of a cluster at this level.
    #[must_use]
    pub const fn at(self, level: FeatureLevel) -> u64 {
        if level.supports(Feature::NationalLimits) { self.raised } else { self.original }
    }
}

impl FeatureLevel {
    /// The level of the first release, at which every cluster starts.
    pub const FIRST: Self = Self(1);
    /// The lowest level at which a node serves clients: that of the last release. Lower levels
    /// exist only to replay stored logs, so no code outside the ledger asks about their features.
    pub const OLDEST_SERVED: Self = Self(12);
    /// The highest level that this build supports. All features added between two releases share
    /// one level.
    pub const NEWEST: Self = Self(13);

    /// Whether the feature is enabled at this level.
    #[must_use]
    pub const fn supports(self, feature: Feature) -> bool {
        self.0 >= feature.level().0
    }
}

/// Declares [`Feature`] from a table of `Name = level` rows.
macro_rules! features {
    ($($(#[$doc:meta])* $name:ident = $level:literal,)*) => {
        /// A change to the replicated state or its rules.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Feature {
            $($(#[$doc])* $name,)*
        }

        impl Feature {
            /// The level that enables this feature.
            #[must_use]
            pub const fn level(self) -> FeatureLevel {
                FeatureLevel(match self {
                    $(Self::$name => $level,)*
                })
            }
        }

        const _: () = assert!($($level <= FeatureLevel::NEWEST.0)&&*);
    };
}

features! {
    /// Everything in the first release.
    Base = 1,
    /// A cluster can be restored from a backup.
    Restore = 2,
    /// Adds checks so that a mistyped ID or a later request cannot take a bed or slot away from a
    /// patient.
    PlaceProtection = 2,
    /// Only the patient or their provider may act on the patient's records.
    OwnershipChecks = 3,
    /// A ward's bed count states the time at which the beds were counted.
    BedCounts = 3,
    /// A booking status that was entered by mistake can be undone.
    Corrections = 3,
    /// Tokens can be revoked before they expire.
    TokenRevocation = 4,
    /// The ledger rejects a second bed or an overlapping visit for the same patient, and any
    /// booking after the patient's death.
    PatientConflicts = 4,
    /// Schedules in local time, attendance confirmation, waiting lists and series.
    Schedules = 5,
    /// Any referral desk of a facility can manage the referrals that the facility's other desks
    /// made.
    SharedReferrals = 5,
    /// People can act on behalf of their children and relatives, and a desk can change the bookings
    /// of a patient who is at its counter.
    Representatives = 6,
    /// Quotas, overbooking, walk-in bookings, slot exchanges and teleconsultation modalities.
    Quotas = 6,
    /// Calendar subscriptions.
    CalendarFeeds = 6,
    /// Reads of a facility's lists are recorded in the journal.
    ListReadAudit = 6,
    /// When a teleconsultation is rescheduled, the bookings of all its participants move together.
    TeleconsultationMoves = 7,
    /// A freed slot is offered to the waiting list by the same command that frees it.
    ImmediateOffers = 7,
    /// Recording a death cancels the patient's future bookings.
    CancelOnDeath = 7,
    /// Shifts and closures can name a practitioner.
    ShiftPractitioners = 7,
    /// Institutions have their own holidays.
    InstitutionHolidays = 7,
    /// Facilities have street addresses.
    FacilityAddresses = 7,
    /// One agenda can hold the slots of a recurring shift for many consecutive weeks.
    WeeklyAgendas = 8,
    /// When a teleconsultation is rescheduled, a participant's new slot may be longer than the old
    /// one.
    MoveIntoLongerSlot = 8,
    /// A consent records its evidence, and can be countersigned and disputed.
    ConsentEvidence = 9,
    /// The policy lists the staff logins that may send affiliation feeds.
    AffiliationFeeders = 9,
    /// Staff logins and practitioners have display names.
    DisplayNames = 9,
    /// A facility's staff can add services to that facility.
    AddedServices = 9,
    /// The journal records auditors' reviews of unusual access, and their exported reports.
    AccessReviews = 9,
    /// Each slot records its practitioner, so that a practitioner cannot be booked in two services
    /// at the same time.
    PractitionerResources = 9,
    /// Links waiting lists to bookings: booking a visit narrows the time window of the patient's
    /// waiting-list entry or ends the entry, and accepting an offered slot replaces the patient's
    /// later booking. An offer is withdrawn when its slot is closed.
    LinkedWaitingLists = 9,
    /// Limits a patient's visits to one service on one day.
    DailyVisitLimit = 9,
    /// The ledger records messages to patients, answers given through the links in those messages,
    /// telephone calls to patients, and one-time codes.
    Messages = 9,
    /// The visits of a series are linked, and can be cancelled or moved together.
    LinkedSeries = 9,
    /// Slots that were booked together are rescheduled together, and the old booking records which
    /// booking replaced it.
    GroupMoves = 9,
    /// A cancellation can be undone. A schedule change does not remove a slot while the status of
    /// one of its bookings can still be corrected.
    CancellationUndo = 9,
    /// The ledger stores encrypted names and contact details of people, and encrypted summaries of
    /// referrals and bookings.
    PatientDetails = 9,
    /// Staff have accounts, with which they sign in without an identity provider.
    StaffAccounts = 9,
    /// Leadership transfers, drained members and read replicas. Older nodes cannot perform those
    /// changes, and would drop a member's drain and replica flags.
    NodeMaintenance = 9,
    /// A ward's report can list its beds one by one.
    BedBoards = 9,
    /// A schedule holds the absences that were imported from practitioners' calendars.
    ImportedAbsences = 9,
    /// Studies with their consultations, medicines that patients are owed, the index of documents,
    /// and the purpose of reading that index.
    Care = 9,
    /// Undoing a death restores what it ended, and a person's or facility's other records follow a
    /// merge, an erasure or a closure.
    DependentRecords = 10,
    /// After a restore, policy versions skip those that the lost cluster may have used.
    PolicyVersionGap = 10,
    /// A patient's links and pickup codes are revoked when a recipient loses the right to them.
    LinkRevocation = 10,
    /// Citizens sign in with a code, and a phone records who verified it.
    CodeSignIn = 10,
    /// An encrypted phone or e-mail address may name the outside institution that added it.
    ContactSources = 10,
    /// A staff account records its holder's job.
    StaffJobs = 10,
    /// A cancelled appointment stays on the call list until its patient has been told.
    CancellationCalls = 10,
    /// Providers' receipts tell accepted messages from delivered ones.
    DeliveryReceipts = 10,
    /// A phone can opt out of messages.
    OptOuts = 10,
    /// Neither a waiting-list offer nor an undone cancellation leaves a patient with two visits for
    /// one need.
    NoDuplicateVisits = 10,
    /// A study's result can be corrected or retracted, even after its request is closed.
    ResultCorrections = 10,
    /// Referrals and document requests can have files in the document store.
    Attachments = 10,
    /// A cancelled study is kept, so that it can be restored. A study follows only moves to a
    /// suitable service, and a waiting list offers no consultation before its result is due.
    StudyChanges = 10,
    /// A service can require a doctor's order, so that only staff book it.
    DoctorsOrders = 10,
    /// Different spellings of a folio are one prescription.
    FolioSpellings = 10,
    /// The packs of an undone handover go to the waiting lines if their own line cannot take them.
    ReturnedPackOffers = 10,
    /// A ward that is out of service takes no patient over capacity. A referral whose bed is lost
    /// is escalated, and staff can redirect it.
    DestinationAlerts = 10,
    /// Capabilities of facilities and needs, and suspensions.
    Diversion = 10,
    /// The policy defines emergency pathways, and a referral records its pathway and treatment.
    Pathways = 10,
    /// A hospital states how many emergencies it can start per hour, and an emergency's candidates
    /// are ranked again by their queues when its bed is booked.
    EmergencyQueues = 10,
    /// Incidents and evacuations, which refer many unidentified patients at once.
    Incidents = 10,
    /// A ward acknowledges each emergency patient who is referred to it.
    WardAcknowledgements = 10,
    /// A referral carries clinical notes, and written advice can close it.
    ReferralNotes = 10,
    /// A second emergency referral for a bed repeats or replaces its sender's first one, and is
    /// independent of other senders' referrals.
    DuplicateReferrals = 10,
    /// A routing decision records which travel times were measured.
    RoadTimes = 10,
    /// The limits of the largest tables fit the whole country's traffic.
    NationalLimits = 10,
    /// The policy can limit how long ended consents are retained.
    ConsentRetention = 10,
    /// A facility can take places in its own slots, without naming a person, for the appointments
    /// that its own system made.
    ExternalAppointments = 10,
    /// A bed that a desk takes without a referral records its sender and when it was agreed. The
    /// sender's other desks can manage it, and cannot take a second bed by accident.
    DirectTransfers = 11,
    /// Institutions and admission rules record when they last changed, so that an edit of an
    /// outdated copy can be rejected.
    ExpectedRevisions = 11,
    /// A facility's staff edit its contact details and capabilities, and set plausible numbers of
    /// beds.
    FacilityEdits = 11,
    /// Agents and screens report their presence, and searches prefer a facility that is online.
    FacilityPresence = 11,
    /// A visit of several slots cannot be moved in part after the patient has arrived, and
    /// changes its modality as a whole.
    WholeVisits = 11,
    /// A hold, booking or referral is stored with its summary in one command.
    InitialSummaries = 11,
    /// Free text about a patient, such as the reason for a correction, is stored encrypted.
    EncryptedText = 11,
    /// A person's details list the facilities that registered or booked them.
    FacilityPatients = 11,
    /// A study whose result was declined can be repeated or cancelled.
    RepeatedStudies = 11,
    /// A study's order says what to examine and why.
    StudyOrders = 11,
    /// A service can tell its patients how to prepare.
    Preparation = 11,
    /// A waiting patient is offered only the days and hours that suit them.
    WaitingHours = 11,
    /// For reports, the journal records that a waiting patient already has a visit, that a patient
    /// arrived at a hospital that could not treat them, and the lengths of a group's slots.
    ReportFacts = 11,
    /// For monthly statements, the journal records the care that one institution provided for
    /// another, and a booking records who covered its patient on arrival.
    Statements = 11,
    /// Staff accounts have permissions, which the policy can enforce.
    JobPermissions = 11,
    /// A pathway's time limit can run from the first symptom or the diagnosis.
    PathwayOnset = 11,
    /// A closed building's slots are blocked, and its pharmacy neither offers nor reserves packs.
    BuildingClosures = 11,
    /// A referral's destination is checked against the patient's need until the admission.
    DestinationWatch = 11,
    /// A corrected age changes the need of an open referral, and alerts the sender of a bed that no
    /// longer suits.
    AgeCorrections = 11,
    /// An arrival at a bed can be recorded afterwards, with its time. Undoing it clears that time.
    ArrivalTimes = 11,
    /// Walk-ins, visits without messages, promised times and overbooked moves. A visit records its
    /// arrival time, and an earlier overbooking of its slot does not prevent a correction. A
    /// closure also closes the slots of patients who have arrived.
    Reception = 11,
    /// Enabled devices send what reception recorded without a connection.
    OfflineReception = 11,
    /// An identification can be undone, and so can a death through the referral that it closed. An
    /// identified casualty's bed does not replace another sender's.
    IdentificationUndo = 11,
    /// A representation, a merge and a new CURP need two independent staff members. An authority
    /// ends with the representation or provisional record that it came from.
    WitnessedAuthority = 11,
    /// A receipt can blame the provider or its account, so that the message is repeated.
    ProviderFaults = 11,
    /// A command says how a citizen's session began. The journal names a counter session's clerk.
    SessionOrigins = 11,
    /// Only a sender's emergency opens a referral's notes and files, and the journal tells a read
    /// of notes from a read of details.
    NoteAccess = 11,
    /// The cluster notifies a patient when a result is released, corrected or retracted.
    ResultMessages = 11,
    /// A patient whom no message about their medicine has reached is on the call list.
    MedicineCalls = 11,
    /// A restore enters lost bookings again, and lists what staff must settle.
    RestoreWorklist = 11,
    /// The transfer of a referral's bed records the travel time to its new ward.
    TransferTravel = 11,
    /// A routine referral's offer can last for days. Its facility can accept it for another slot,
    /// and take back a refusal.
    RoutineReferrals = 11,
    /// Changes to the policy, coverage and the catalogues can be undone for a week, and a shorter
    /// retention destroys nothing meanwhile. A booking whose coverage returns awaits no decision.
    UndoableChanges = 11,
    /// A text file may be in Windows-1252.
    Latin1Text = 11,
    /// A patient's reply acts once, and not after a later decision.
    OrderedReplies = 11,
    /// One visit of a group can be cancelled alone, as a link, a reply and a study's cancellation
    /// do. The rest of the group can still move.
    SingleVisitAnswers = 11,
    /// An emergency that is repeated from another origin gets that origin's time limit at once.
    OriginTimeLimits = 11,
    /// Undoing an arrival restores the transport's stage, estimate and deadline.
    RestoredTransport = 11,
    /// A need describes its patient, and one table says which wards can receive them.
    WardTable = 12,
    /// A pathway's time limit includes the time from the hospital's door to the treatment.
    DoorToTreatment = 12,
    /// Reception merges its patients, tells them apart and replaces a wrong CURP, and a merge can
    /// be undone. A registration can have a chart number and an NSS.
    RecordRepair = 12,
    /// A patient without an identifier needs no consent at the institution that registered them,
    /// and statements charge their care to nobody.
    OwnPatients = 12,
    /// A patient can remove a facility's copy of their details, and undoing an import revokes its
    /// consents.
    CopyRemoval = 12,
    /// The early close of a referral can be undone, whether or not it had a place.
    ReferralReopening = 12,
    /// An incident gives wristbands to its dead, and books no bed for them.
    DeadCasualties = 12,
    /// A full ward can turn new patients away without alerting the senders of those it expects.
    FullSuspensions = 12,
    /// Nobody reviews a permission that they took themselves.
    PermissionReview = 12,
    /// A discharge can be recorded afterwards, with its time. For statements, the journal records
    /// the time zone of the facility that provided the care.
    DischargeTimes = 12,
    /// A request without a legal basis is denied before it learns of a death.
    DeathPrivacy = 12,
    /// A waiting patient is not offered the slot that they moved away from.
    VacatedSlots = 12,
    /// A series' visits beyond the horizon are booked when their days open.
    PendingVisits = 12,
    /// A login names its practitioner, a visit records who is seeing the patient, and one command
    /// records a day's outcomes.
    Consultations = 12,
    /// The bed count with the latest time is in force, whatever the order of arrival.
    OrderedCounts = 12,
    /// An undone discharge takes a bed again, if a report may have counted it as free.
    UndoneDischarges = 12,
    /// A study can be booked without a consultation.
    StudiesWithoutVisit = 12,
    /// A visit's messages can be turned on or off after it was booked.
    VisitMessages = 12,
    /// A citizen's app has a renewable session, which is bound to the device's key.
    DeviceSessions = 12,
    /// A move to the booking's own slot has a rejection of its own.
    SameSlotMoves = 12,
    /// Regulators take a state's cases, on-call phones are texted, and a crew has a link.
    Regulation = 12,
    /// An undo restores single fields, recomputes the slots that depend on them, and can itself be
    /// undone. So can a clinic's published hours.
    ReversibleUndo = 12,
    /// The worklist of a restore lists the changes that it dropped.
    DroppedChanges = 12,
    /// A checkpoint has the values of details apart from their records, so that they need not be in
    /// memory. It has patches for the chunks that changed little.
    DetailsOnDisk = 12,
    /// The event of an extension says whether it extended a booking or a hold.
    BookingExtensions = 12,
    /// A need records that its pathway was assumed or declined, and staff can remove a referral's
    /// pathway. Setting one turns a need for a general bed into one for an emergency bed.
    PathwayAnswers = 13,
    /// A case summary can have a long reason, which stays on disk.
    LongReasons = 13,
    /// A policy has the default pathways and emergency queues, unless it disables or replaces them.
    /// An incident's patients are always ranked by the queues.
    EmergencyDefaults = 13,
    /// A sender has one bed for a patient, whatever its area, unless they ask for another. The bed
    /// of a patient who worsens before leaving replaces the earlier one.
    OneBed = 13,
    /// An emergency stops being a legal basis if its triage is lowered before the patient leaves.
    LoweredEmergencies = 13,
    /// cupo texts staff about an emergency until one of them acts, and one SMS can cover several
    /// patients.
    PersistentAlerts = 13,
    /// A transfer's progress is one record, which a redirect keeps. A crew at the door has left.
    Journeys = 13,
    /// A redirect or a new triage level can name the state that its author saw.
    ReferralEtags = 13,
    /// Regulators work on their state's incidents, and a hospital declines casualties in one
    /// command. An incident's emergency covers the arrival of a casualty who was identified since.
    SharedIncidents = 13,
}

impl Default for FeatureLevel {
    fn default() -> Self {
        Self::FIRST
    }
}

impl fmt::Display for FeatureLevel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
