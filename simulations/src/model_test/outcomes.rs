//! The outcomes that each operation can have according to its documentation, and those that the
//! model test cannot reach.

use super::coverage::OutcomePair;
use std::collections::BTreeSet;

/// The outcomes that any command can get from the checks that run before its operation is executed.
const COMMON_OUTCOMES: &str =
    "Repeated RequestTooOld RequestFromFuture RequestMalformed RequestReused TooLate";
/// The rejection of a command that opens a new request stream when the ledger already remembers the
/// maximum number of streams. Any command can get it, but the limit is reached for only a few
/// minutes of a scenario, so the coverage check requires it only for `Tick`.
const STREAM_LIMIT_REJECTION: &str = "TooManyStreams";
/// Rejections of operations on a hold.
const HOLD_ERRORS: &str = "UnknownCommitment Forgotten OtherPerson NotYours FencingMismatch \
    Expired AlreadyReleased AlreadyCancelled AlreadyEnded AlreadyArrived AlreadyBooked \
    OfReferral";
/// Rejections of operations on a booking.
const BOOKING_ERRORS: &str = "UnknownCommitment Forgotten OtherPerson NotYours Expired \
    AlreadyReleased AlreadyCancelled AlreadyEnded NotBooked";
/// Rejections of operations on a booking that `CancelSeries` and `TransferSeries` can also get, but
/// too rarely for the coverage check to require them.
const RARE_BOOKING_ERRORS: &str = "Forgotten OtherPerson Expired AlreadyReleased AlreadyCancelled \
                             AlreadyEnded NotBooked AlreadyArrived";
/// The rejections that an operation can get because a requested place is unknown or unavailable.
const PLACE_ERRORS: &str = "UnknownService FacilityClosed ServiceClosed WrongKind \
    CapacityUnconfirmed NeverReported StaleFacility Taken UnknownAgenda UnknownSlot SlotBegun \
    Blocked SlotTwice";
/// The rejections that an operation gets if a place that was offered or booked earlier is no longer
/// available. Unlike `PLACE_ERRORS`, the list omits `UnknownService` and `UnknownSlot`, because the
/// place is known to have existed.
const OFFERED_PLACE_ERRORS: &str = "FacilityClosed ServiceClosed WrongKind CapacityUnconfirmed \
                              NeverReported StaleFacility Taken UnknownAgenda SlotBegun Blocked \
                              SlotTwice";
/// The rejections that an operation gets if its service is unknown or closed, or the service's
/// facility is closed.
const SERVICE_ERRORS: &str = "UnknownService FacilityClosed ServiceClosed";

/// Rejections of scheduling operations, which need an open appointment service and a high enough
/// feature level.
const CLINIC_ERRORS: &str =
    "UnknownService FacilityClosed ServiceClosed WrongKind UpgradeUnfinished";
/// Rejections of operations on two people.
const TWO_PEOPLE_ERRORS: &str = "UpgradeUnfinished RoleMissing UnknownPerson";
/// The rejections that an operation can get when it holds a slot for a patient as one of its steps.
/// The coverage check requires them only for the `Hold` operation itself.
const SLOT_HOLD_ERRORS: &str = "PersonErased UnknownPerson NotYetLawful NotCountersigned \
    PersonDied PersonMissing PermissionTooShort RoleMissing OutOfBounds:PerBasis";
/// The rejections of a schedule whose slots have already ended, or whose service would have too
/// many agendas.
const SLOT_LAYOUT_ERRORS: &str = "OutOfBounds:AgendaTime CatalogueFull:Agendas";

/// Rejections of operations on a person's details.
const DETAILS_ERRORS: &str = "UpgradeUnfinished RoleMissing UnknownPerson";

/// Rejections of operations on a referral.
const REFERRAL_ERRORS: &str = "UnknownReferral Forgotten ReferralClosed";

/// Rejections by the legal-basis check, including those about the patient.
const BASIS_ERRORS: &str =
    "PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned";
/// The rejections that an operation gets if its caller may not record a patient's decision, or may
/// not do so through the given channel (such as the app or a counter).
const CHANNEL_ERRORS: &str = "RoleMissing WitnessMissing OtherPerson";
/// The rejections for an invalid scope (purposes, institutions and period) of a consent or judicial
/// order.
const SCOPE_ERRORS: &str = "OutOfBounds:Purposes OutOfBounds:ScopeInstitutions \
    OutOfBounds:ScopeTime UnknownInstitution";

/// Each operation with its possible outcomes, as space-separated names. A rejection that names a
/// limit has the limit after a colon, as in `OutOfBounds:Beds`.
const OUTCOMES_BY_OPERATION: &[(&str, &[&str])] = &[
    ("Tick", &["Empty", STREAM_LIMIT_REJECTION]),
    ("PutInstitution", &["Empty CatalogueFull:Institutions"]),
    (
        "PutFacility",
        &[
            "Facility OutOfBounds:Position OutOfBounds:Municipality OutOfBounds:Aliases",
            "OutOfBounds:Services OutOfBounds:Beds UnknownInstitution CodesDisagree FacilityClosed",
            "KindFixed CatalogueFull:Aliases CatalogueFull:Services",
        ],
    ),
    (
        "AddService",
        &["Empty UpgradeUnfinished OutOfBounds:Beds UnknownFacility FacilityClosed ServiceExists"],
    ),
    ("PutDisplayName", &["Empty UpgradeUnfinished RoleMissing UnknownFacility FacilityClosed"]),
    ("ReviewFinding", &["Empty UpgradeUnfinished RoleMissing"]),
    ("PutOfflineDevice", &["Empty UpgradeUnfinished RoleMissing"]),
    ("RecordOfflineEntry", &["Empty UpgradeUnfinished RoleMissing"]),
    ("SettleOfflineEntry", &["Empty UpgradeUnfinished RoleMissing UnknownOfflineConflict"]),
    (
        "InviteAccount",
        &[
            "Empty UpgradeUnfinished RoleMissing UnknownFacility FacilityClosed",
            "NotAccountManager UsernameTaken",
        ],
    ),
    ("ReinviteAccount", &["Empty UpgradeUnfinished RoleMissing UnknownAccount NotAccountManager"]),
    ("RevokeAccount", &["Empty UpgradeUnfinished RoleMissing UnknownAccount"]),
    ("SetAccountJob", &["Empty UpgradeUnfinished RoleMissing UnknownAccount"]),
    ("SetAccountPermissions", &["Empty UpgradeUnfinished UnknownAccount"]),
    ("TakePermission", &["UpgradeUnfinished UnknownAccount"]),
    ("EndTakenPermission", &["Empty UpgradeUnfinished UnknownAccount"]),
    ("AcceptInvitation", &["Empty UpgradeUnfinished InvitationInvalid"]),
    ("SignIn", &["Empty UpgradeUnfinished SignInRejected"]),
    ("RecordSignInFailure", &["Empty UpgradeUnfinished SignInRejected"]),
    ("CloseFacility", &["Empty UnknownFacility FacilityClosed HasCommitments"]),
    (
        "MergeFacility",
        &[
            "Facility UnknownFacility FacilityClosed SameFacility CatalogueFull:Aliases",
            "HasCommitments",
        ],
    ),
    ("CloseService", &["Empty HasCommitments", SERVICE_ERRORS]),
    ("ReopenFacility", &["Empty UnknownFacility FacilityClosed"]),
    ("UndoChange", &["Empty UpgradeUnfinished RoleMissing UnknownChange"]),
    ("StartChange", &["Empty UpgradeUnfinished"]),
    ("ReopenService", &["Empty UnknownService FacilityClosed"]),
    ("EditFacility", &["Empty UpgradeUnfinished RoleMissing UnknownFacility EditConflict"]),
    ("SetBeds", &["Empty UpgradeUnfinished RoleMissing OutOfBounds:Beds EditConflict"]),
    ("ConfirmCapacity", &["Empty WrongKind OutOfBounds:Beds", SERVICE_ERRORS]),
    (
        "Report",
        &[
            "Empty Stale Proposed ClaimHeld Overcommitted WrongKind OtherIncarnation",
            "Inconsistent:BedTotals Inconsistent:Beds Inconsistent:Available",
            "Inconsistent:Exceptions WatermarkWentBack WatermarkAhead OutOfBounds:ReportSequence",
            "CountedOutside UpgradeUnfinished OutOfBounds:Beds",
            SERVICE_ERRORS,
        ],
    ),
    ("Heartbeat", &["Empty UnknownFacility FacilityClosed OtherIncarnation NeverReported"]),
    ("Acknowledge", &["Empty UnknownService WrongKind OtherIncarnation NothingToReturn"]),
    (
        "CountBeds",
        &[
            "Empty Proposed ClaimHeld Overcommitted WrongKind CountedOutside NeverReported",
            "Inconsistent:BedTotals Inconsistent:Beds Inconsistent:Available UpgradeUnfinished",
            SERVICE_ERRORS,
        ],
    ),
    (
        "PublishAgenda",
        &[
            "Agenda WrongKind OutOfBounds:Slots OutOfBounds:SlotLength OutOfBounds:RowLength",
            "OutOfBounds:SlotCapacity OutOfBounds:AgendaTime CatalogueFull:Agendas AgendaOverlaps",
            SERVICE_ERRORS,
        ],
    ),
    ("BlockSlots", &["Empty UnknownAgenda UnknownSlot"]),
    ("PutSchedule", &["Empty ScheduleMoved WouldStrand OutOfBounds:Schedule", CLINIC_ERRORS]),
    ("RollSchedule", &["Empty ScheduleMoved NoSchedule OutOfBounds:Schedule", CLINIC_ERRORS]),
    (
        "Attend",
        &["Empty WrongKind AlreadyArrived SlotBegun Blocked UpgradeUnfinished", BOOKING_ERRORS],
    ),
    (
        "JoinWaiting",
        &[
            "Empty RoleMissing OtherPerson PersonDied NotYours OutOfBounds:WaitingTime",
            CLINIC_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    ("LeaveWaiting", &["Empty UnknownService OtherPerson NotWaiting NotYours UpgradeUnfinished"]),
    ("OfferPlace", &["Granted NotWaiting UpgradeUnfinished"]),
    ("BookSeries", &["Series SeriesBroken OutOfBounds:Visits NeedsPermission", CLINIC_ERRORS]),
    ("CancelSeries", &["Empty NotInSeries UpgradeUnfinished NotYours UnknownCommitment"]),
    ("TransferSeries", &["Series SeriesBroken NotInSeries UpgradeUnfinished NotYours"]),
    ("SetModality", &["Empty NotRemote RoleMissing UpgradeUnfinished", BOOKING_ERRORS]),
    ("WithdrawAgenda", &["Empty UnknownAgenda HasCommitments"]),
    (
        "Hold",
        &[
            "Granted OutOfBounds:Legs OutOfBounds:Candidates OutOfBounds:HoldSeconds",
            "OutOfBounds:ArrivalSeconds OutOfBounds:PerBasis OutOfBounds:ConsentRequests",
            "ReasonMissing PersonMissing PermissionTooShort Reserved RoleMissing HoldsAnother",
            "HasAnother PersonDied OtherQuota PractitionerBusy TooManyVisits",
            PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    (
        "Confirm",
        &["Empty PersonMissing PermissionTooShort AwaitingAnswer", HOLD_ERRORS, BASIS_ERRORS],
    ),
    ("Release", &["Empty", HOLD_ERRORS]),
    ("QueueMessage", &["Empty UnknownCommitment UpgradeUnfinished"]),
    ("RecordDelivery", &["Empty UnknownCommitment UpgradeUnfinished"]),
    ("RecordReceipt", &["Empty UnknownCommitment UpgradeUnfinished"]),
    ("RecordPresence", &["Empty UpgradeUnfinished"]),
    ("PutOptOut", &["Empty UpgradeUnfinished"]),
    ("ReportLostBooking", &["NotOnWorklist"]),
    ("SettleRecoveryItem", &["NotOnWorklist"]),
    ("RecordCall", &["Empty RoleMissing AlreadyEnded WrongKind UpgradeUnfinished"]),
    ("AnswerLink", &["Empty UnknownCommitment NotYours UpgradeUnfinished"]),
    ("IssueCode", &["Empty UnknownPerson UpgradeUnfinished"]),
    ("EnterCode", &["Empty UnknownPerson UpgradeUnfinished"]),
    (
        "Extend",
        &[
            "Granted OutOfBounds:HoldSeconds PersonMissing PermissionTooShort AwaitingAnswer",
            HOLD_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    ("Cancel", &["Empty AlreadyArrived", BOOKING_ERRORS]),
    ("CancelVisit", &["Empty UpgradeUnfinished"]),
    (
        "Arrive",
        &[
            "Empty UnknownPerson NeedsPermission PermissionTooShort NotYetLawful NotCountersigned",
            "TooEarly AwaitingDecision",
            BOOKING_ERRORS,
        ],
    ),
    ("Discharge", &["Empty WrongKind NotArrived DischargeTimeOutOfRange", BOOKING_ERRORS]),
    ("Fulfil", &["Empty WrongKind TooEarly NotArrived", BOOKING_ERRORS]),
    ("NoShow", &["Empty AlreadyArrived SlotNotBegun", BOOKING_ERRORS]),
    (
        "Transfer",
        &[
            "Granted OutOfBounds:Candidates OutOfBounds:ArrivalSeconds PersonMissing",
            "GrantedTogether SideCannotFollow PermissionTooShort Reserved PersonDied",
            BOOKING_ERRORS,
            PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    ("Dispute", &["Empty", BOOKING_ERRORS]),
    (
        "Correct",
        &[
            "Empty UpgradeUnfinished RoleMissing NotArrived AlreadyArrived GivenAway WrongStage",
            "NotRecorded",
            "PersonMissing PermissionTooShort AwaitingAnswer OutOfBounds:PerBasis",
            BOOKING_ERRORS,
            OFFERED_PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    (
        "Exchange",
        &[
            "Empty UpgradeUnfinished NotArrived WrongKind SameWard PersonDied PersonMissing",
            "PermissionTooShort RoleMissing OutOfBounds:PerBasis",
            "Granted NotExchangeable GrantedTogether SlotBegun Blocked",
            BOOKING_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    (
        "RecordDeath",
        &[
            "Person DeathUndone UpgradeUnfinished RoleMissing",
            "UnknownPerson PersonErased ReasonMissing",
        ],
    ),
    ("Represent", &["Person SamePerson OutOfBounds:RepresentationDays", TWO_PEOPLE_ERRORS]),
    ("EndRepresentation", &["Person", TWO_PEOPLE_ERRORS]),
    ("RegisterPerson", &["Person PersonErased PersonTaken"]),
    ("LinkPerson", &["Person UnknownPerson PersonErased PersonTaken OutOfBounds:Links"]),
    ("UnlinkPerson", &["Person UnknownPerson PersonErased PersonTaken OutOfBounds:Links"]),
    (
        "MergePersons",
        &[
            "Person RoleMissing UnknownPerson PersonErased SamePerson PersonTemporary",
            "OutOfBounds:Links",
            "OutOfBounds:Affiliations OutOfBounds:Merges OutOfBounds:Consents",
        ],
    ),
    ("ErasePerson", &["Empty RoleMissing UnknownPerson PersonErased OtherPerson HasCommitments"]),
    (
        "FeedAffiliations",
        &["FeedApplied Stale OutOfBounds:FeedLines OutOfBounds:Days UnknownInstitution FeedGap"],
    ),
    (
        "ChangeCredential",
        &["Empty UnknownPerson PersonErased PersonTemporary CredentialIs CohortClosed"],
    ),
    (
        "GrantConsent",
        &[
            "Consent UnknownPerson PersonErased OutOfBounds:Consents UpgradeUnfinished",
            CHANNEL_ERRORS,
            SCOPE_ERRORS,
        ],
    ),
    ("RevokeConsent", &["Withdrawn UnknownConsent ConsentOver", CHANNEL_ERRORS]),
    (
        "CountersignConsent",
        &["Empty RoleMissing UnknownConsent ConsentOver SameOfficer UpgradeUnfinished"],
    ),
    ("DisputeConsent", &["Withdrawn RoleMissing UnknownConsent OtherPerson UpgradeUnfinished"]),
    ("CloseConsentDispute", &["Empty RoleMissing UnknownConsent UpgradeUnfinished"]),
    (
        "AnswerConsentRequest",
        &[
            "Consent Withdrawn UnknownConsentRequest OutOfBounds:ScopeTime OutOfBounds:Consents",
            "UpgradeUnfinished",
            CHANNEL_ERRORS,
        ],
    ),
    ("DecideBooking", &["Withdrawn UnknownCommitment Forgotten NothingToDecide", CHANNEL_ERRORS]),
    ("ReviewBooking", &["Empty RoleMissing UnknownCommitment Forgotten NothingToDecide"]),
    (
        "EnterOrder",
        &[
            "Order RoleMissing ReasonMissing UnknownPerson PersonErased OutOfBounds:Orders",
            SCOPE_ERRORS,
        ],
    ),
    ("CountersignOrder", &["Empty RoleMissing UnknownOrder OrderOver SameOfficer"]),
    ("EndOrder", &["Withdrawn RoleMissing UnknownOrder OrderOver"]),
    ("Justify", &["Empty Withdrawn RoleMissing UnknownJustification"]),
    (
        "PutPolicy",
        &[
            "Policy RoleMissing OutOfBounds:Rules OutOfBounds:Cohorts OutOfBounds:PolicySeconds",
            "OutOfBounds:CredentialDays OutOfBounds:ReferralTimes UnknownInstitution PolicyMoved",
            "OutOfBounds:DetailsDays",
        ],
    ),
    ("RaiseLevel", &["Empty RoleMissing"]),
    ("EndLogins", &["Empty RoleMissing UpgradeUnfinished"]),
    (
        "PutCalendar",
        &["Empty RoleMissing UpgradeUnfinished UnknownService UnknownPerson PersonErased"],
    ),
    ("AttachEnvelope", &["Empty PersonMissing WrongEnvelopeKey", BOOKING_ERRORS, BASIS_ERRORS]),
    (
        "ReleaseEnvelope",
        &[
            "Empty RoleMissing PersonMissing NoEnvelope UnknownCommitment Forgotten Expired",
            "OtherPerson NotYours",
            "AlreadyReleased AlreadyCancelled AlreadyEnded NotBooked",
            "NeedsPermission NotYetLawful NotCountersigned",
        ],
    ),
    ("ShredEnvelope", &["Empty NoEnvelope", BOOKING_ERRORS]),
    ("Disclose", &["Empty RoleMissing", BASIS_ERRORS]),
    ("PutDetails", &["Person DetailProtected DetailsDisabled", DETAILS_ERRORS]),
    ("PutRegistration", &["Person NeedsPermission DetailsDisabled UpgradeUnfinished"]),
    ("VerifyPhone", &["Person PhoneChanged DetailsDisabled", DETAILS_ERRORS]),
    ("IssueSignInCode", &["Empty UnknownPerson OutOfBounds:Codes CatalogueFull:Codes"]),
    ("EnterSignInCode", &["Empty Person UnknownPerson"]),
    ("RewrapDetail", &["Empty", DETAILS_ERRORS]),
    (
        "PutSummary",
        &[
            "Empty UpgradeUnfinished RoleMissing DetailsDisabled UnknownCommitment",
            "UnknownReferral Forgotten",
        ],
    ),
    ("RecordDisclosures", &["Empty UpgradeUnfinished RoleMissing OutOfBounds:Details"]),
    ("PublishEnvelopeKey", &["Empty RoleMissing UnknownFacility FacilityClosed"]),
    ("Suspend", &["Empty UpgradeUnfinished"]),
    ("Resume", &["Empty UpgradeUnfinished"]),
    ("SetEmergencyRate", &["Empty UpgradeUnfinished RoleMissing UnknownFacility FacilityClosed"]),
    ("SetPreparation", &["Empty"]),
    ("SetIntake", &["Empty RoleMissing WrongKind OutOfBounds:Beds", SERVICE_ERRORS]),
    (
        "RequestReferral",
        &[
            "Referral RoleMissing OutOfBounds:Need OutOfBounds:Referrals UnknownFacility",
            "FacilityClosed PersonMissing UnknownPerson PersonErased PersonDied ReferralRepeated",
        ],
    ),
    ("AddReferralNote", &["Referral UpgradeUnfinished RoleMissing DetailsDisabled NotYours"]),
    ("AcknowledgeReferral", &["Referral UpgradeUnfinished RoleMissing WrongStage"]),
    ("AddIncidentPatients", &["Referral UpgradeUnfinished UnknownIncident IncidentLimit"]),
    ("IdentifyPatient", &["Person UpgradeUnfinished AlreadyIdentified"]),
    ("UndoIdentification", &["UpgradeUnfinished NothingToCorrect"]),
    ("UndoReferralDeath", &["UpgradeUnfinished NothingToCorrect"]),
    ("RedirectReferral", &["Referral UpgradeUnfinished RoleMissing WrongStage WardUnsuitable"]),
    ("SetPathway", &["Referral OutOfBounds:Need"]),
    ("ReopenReferral", &["Referral UpgradeUnfinished NothingToCorrect"]),
    ("TriageReferral", &["Referral RoleMissing WrongStage", REFERRAL_ERRORS]),
    (
        "MakeOffers",
        &[
            "Referral RoleMissing OutOfBounds:Candidates OutOfBounds:Invitations",
            "OutOfBounds:HoldSeconds OutOfBounds:ArrivalSeconds OutOfBounds:Decision",
            "ReferralMoved WrongStage NotAnEmergency PassedOver AlreadyHeld ReasonMissing",
            "PersonMissing PermissionTooShort Reserved",
            REFERRAL_ERRORS,
            PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    (
        "AnswerOffer",
        &[
            "Referral RoleMissing UnknownOffer OfferOver AlreadyHeld AwaitingAnswer PersonMissing",
            "PermissionTooShort Reserved ReasonMissing",
            REFERRAL_ERRORS,
            OFFERED_PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
    (
        "AdvanceReferral",
        &["Referral RoleMissing NotYours WrongStage OutOfBounds:ArrivalSeconds", REFERRAL_ERRORS],
    ),
    ("CloseReferral", &["Referral RoleMissing NotYours WrongStage", REFERRAL_ERRORS]),
    (
        "ReturnReferral",
        &[
            "Referral RoleMissing OutOfBounds:Candidates WrongStage NotTheOrigin",
            "PersonMissing PermissionTooShort Reserved",
            REFERRAL_ERRORS,
            PLACE_ERRORS,
            BASIS_ERRORS,
        ],
    ),
];

/// Outcomes that are reachable but too rare to require in a million commands. Examples: rejections
/// of counter-referrals, of which there are few; anonymous transfers to another institution; holds
/// whose legal basis has become insufficient; offers to a patient who already has that slot; and
/// visits fulfilled days early.
const RARE_OUTCOMES: &[(&str, &str)] = &[
    ("AddService", "CatalogueFull:Services"),
    ("EditFacility", "FacilityClosed"),
    ("SetBeds", "WrongKind UnknownService FacilityClosed ServiceClosed"),
    ("SetAccountJob", "NotAccountManager"),
    ("SetAccountPermissions", "RoleMissing NotAccountManager"),
    ("TakePermission", "Empty RoleMissing TakenPermissionEnded"),
    ("EndTakenPermission", "RoleMissing"),
    ("CloseFacility", "HasWaitingPatients"),
    ("CloseService", "HasWaitingPatients"),
    ("MergeFacility", "HasWaitingPatients"),
    ("Represent", "PersonErased PersonDied OutOfBounds:Representatives"),
    ("LinkPerson", "Empty UpgradeUnfinished"),
    ("MergePersons", "Empty PersonDied IdentityInUse"),
    ("IdentifyPatient", "PersonDied IdentityInUse"),
    ("ReopenReferral", "RoleMissing UnknownReferral Forgotten NotYours PersonDied ReferralPending"),
    ("UndoIdentification", "Person DeathUndone RoleMissing UnknownReferral Forgotten"),
    ("UndoReferralDeath", "DeathUndone RoleMissing UnknownReferral Forgotten ReasonMissing"),
    ("EndRepresentation", "PersonErased OtherPerson"),
    ("PutDetails", "PersonErased"),
    ("Arrive", "OutOfBounds:ArrivalSeconds"),
    ("RequestReferral", "HasAnother"),
    ("SetPathway", "RoleMissing NotYours WrongStage"),
    ("SetPathway", REFERRAL_ERRORS),
    ("PutRegistration", "RoleMissing UnknownPerson PersonErased UnknownFacility"),
    ("VerifyPhone", "PersonErased"),
    ("IssueSignInCode", "PersonErased UpgradeUnfinished"),
    ("EnterSignInCode", "PersonErased UpgradeUnfinished"),
    ("RewrapDetail", "PersonErased"),
    ("PutSummary", "PersonErased UnknownPerson"),
    ("AnswerOffer", "NotCountersigned NotYetLawful PermissionTooShort SlotTwice PersonDied"),
    ("Confirm", "CannotReplace NotCountersigned NotYetLawful PermissionTooShort ReferralPending"),
    ("Confirm", "HasAnother"),
    ("Correct", OFFERED_PLACE_ERRORS),
    (
        "Correct",
        "WrongStage PersonMissing PermissionTooShort AwaitingAnswer OutOfBounds:PerBasis \
         PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned GivenAway \
         AlreadyReleased Expired NotBooked",
    ),
    ("Exchange", BASIS_ERRORS),
    (
        "Exchange",
        "PersonDied PersonMissing PermissionTooShort RoleMissing OutOfBounds:PerBasis Expired \
         AlreadyReleased NotBooked OtherPerson",
    ),
    ("Extend", "NotCountersigned NotYetLawful PermissionTooShort"),
    ("Fulfil", "TooEarly"),
    ("QueueMessage", "Forgotten"),
    ("RecordDelivery", "Forgotten"),
    ("RecordReceipt", "Forgotten"),
    ("ReportLostBooking", "RoleMissing UpgradeUnfinished"),
    ("SettleRecoveryItem", "RoleMissing UpgradeUnfinished"),
    ("RecordCall", "UnknownCommitment Forgotten OtherPerson NotYours"),
    ("AnswerLink", RARE_BOOKING_ERRORS),
    ("AnswerLink", BASIS_ERRORS),
    ("AnswerLink", "WrongKind SlotBegun Blocked OfReferral PersonMissing PermissionTooShort"),
    ("AnswerLink", "AwaitingAnswer CannotReplace"),
    ("IssueCode", "PersonErased OutOfBounds:Codes"),
    ("EnterCode", "PersonErased"),
    ("MakeOffers", "SlotTwice PersonDied"),
    ("Suspend", "RoleMissing UnknownFacility WrongKind SuspensionLimit AlreadySuspended"),
    ("Suspend", SERVICE_ERRORS),
    ("Resume", "RoleMissing UnknownFacility FacilityClosed"),
    ("Hold", "IntakeSuspended"),
    ("Transfer", "IntakeSuspended"),
    ("MakeOffers", "IntakeSuspended"),
    ("AnswerOffer", "IntakeSuspended UnknownSlot"),
    ("RedirectReferral", "IntakeSuspended"),
    ("ReturnReferral", "IntakeSuspended"),
    ("Hold", "WardOutOfService"),
    ("MakeOffers", "WardOutOfService"),
    ("AnswerOffer", "WardOutOfService"),
    ("AddReferralNote", "WrongStage UnknownFacility UnknownPerson PersonErased OutOfBounds:Notes"),
    ("AddReferralNote", REFERRAL_ERRORS),
    ("AcknowledgeReferral", "NotYours ReferralMoved"),
    ("AcknowledgeReferral", REFERRAL_ERRORS),
    ("AddIncidentPatients", "RoleMissing NotYours AlreadyEvacuating OutOfBounds:Need PersonTaken"),
    ("AddIncidentPatients", "UnknownFacility FacilityClosed"),
    ("IdentifyPatient", "RoleMissing UnknownReferral Forgotten UnknownPerson PersonErased"),
    ("IdentifyPatient", "SamePerson PersonTaken OutOfBounds:Merges OutOfBounds:Consents"),
    ("RedirectReferral", "NotYours WardOutOfService ReferralMoved AlreadyHeld ReasonMissing"),
    ("RedirectReferral", "OutOfBounds:HoldSeconds OutOfBounds:ArrivalSeconds OutOfBounds:Decision"),
    ("RedirectReferral", "NeedsPermission Reserved"),
    ("RedirectReferral", REFERRAL_ERRORS),
    ("RedirectReferral", OFFERED_PLACE_ERRORS),
    ("RedirectReferral", SLOT_HOLD_ERRORS),
    (
        "ReturnReferral",
        "Blocked NotYetLawful PermissionTooShort PersonErased Reserved SlotTwice UnknownPerson \
         PersonDied",
    ),
    ("JoinWaiting", "PermissionTooShort"),
    ("OfferPlace", "Taken Blocked HoldsAnother HasAnother SlotTwice NeedsPermission"),
    ("OfferPlace", SLOT_HOLD_ERRORS),
    ("BookSeries", SLOT_HOLD_ERRORS),
    ("PutSchedule", SLOT_LAYOUT_ERRORS),
    ("RollSchedule", SLOT_LAYOUT_ERRORS),
    ("Transfer", "RoleMissing OtherQuota PractitionerBusy"),
    ("Hold", "OrderRequired ReferralPending"),
    ("Transfer", "OrderRequired AlreadyArrived"),
    ("PutInstitution", "EditConflict"),
    ("SetIntake", "EditConflict"),
    ("SetPreparation", "RoleMissing WrongKind"),
    ("SetPreparation", SERVICE_ERRORS),
    ("PutOfflineDevice", "NotDeviceManager TooManyDevices UnknownFacility FacilityClosed"),
    ("RecordOfflineEntry", "UnknownFacility TooManyOfflineEntries"),
    ("BookSeries", "OrderRequired"),
    ("TransferSeries", "OrderRequired"),
    ("BookStudy", "OrderRequired RoleMissing"),
    ("JoinWaiting", "OrderRequired"),
    ("Exchange", "SlotTwice AlreadyArrived"),
    ("SetModality", SLOT_HOLD_ERRORS),
    ("SetModality", "NeedsPermission AwaitingDecision"),
    ("OfferPlace", "OtherQuota PractitionerBusy TooManyVisits"),
    ("MakeOffers", "OtherQuota PractitionerBusy"),
    ("AnswerOffer", "OtherQuota PractitionerBusy"),
    ("ReturnReferral", "OtherQuota PractitionerBusy"),
    ("Correct", "HasAnother PersonDied UnknownSlot Rebooked"),
    ("CancelSeries", RARE_BOOKING_ERRORS),
    ("Hold", "SecondVisit TooEarly OutOfBounds:AgendaTime"),
    ("Transfer", "TooEarly SameSlot"),
    ("CancelImported", "Empty WrongKind UnknownCommitment NotYours"),
    ("CancelImported", RARE_BOOKING_ERRORS),
    ("CancelVisit", RARE_BOOKING_ERRORS),
    ("CancelVisit", "UnknownCommitment NotYours"),
    ("TransferSeries", RARE_BOOKING_ERRORS),
    ("TransferSeries", SLOT_HOLD_ERRORS),
    ("TransferSeries", SERVICE_ERRORS),
    ("TransferSeries", "UnknownCommitment UnknownAgenda UnknownSlot WrongKind NeedsPermission"),
];

/// Returns the pairs of operation and outcome that may be reached but are not required.
#[must_use]
pub fn rare_outcomes() -> BTreeSet<OutcomePair> {
    let others = OUTCOMES_BY_OPERATION
        .iter()
        .filter(|(_, lists)| !lists.contains(&STREAM_LIMIT_REJECTION))
        .map(|(operation, _)| (*operation, STREAM_LIMIT_REJECTION));
    let by_representative = OUTCOMES_BY_OPERATION
        .iter()
        .map(|(operation, _)| (*operation, "NotRepresented OnlyThePerson"));
    RARE_OUTCOMES
        .iter()
        .copied()
        .chain(others)
        .chain(by_representative)
        .flat_map(|(operation, list)| parse_outcome_pairs(operation, list))
        .collect()
}

/// Returns the pairs of operation and outcome that must be reached.
#[must_use]
pub fn required_outcomes() -> BTreeSet<OutcomePair> {
    let all = OUTCOMES_BY_OPERATION.iter().flat_map(|(operation, lists)| {
        lists.iter().chain([&COMMON_OUTCOMES]).flat_map(|list| parse_outcome_pairs(operation, list))
    });
    let rare = rare_outcomes();
    all.filter(|pair| !rare.contains(pair)).collect()
}

fn parse_outcome_pairs(operation: &str, list: &str) -> impl Iterator<Item = OutcomePair> {
    list.split_whitespace().map(move |outcome| (operation.to_owned(), outcome.to_owned()))
}
