//! The outcomes that each operation can have according to its documentation, and those that the
//! model test cannot reach.

use super::coverage::Pair;
use std::collections::BTreeSet;

/// Outcomes that any command can have before its operation runs.
const ANY: &str = "Repeated RequestTooOld RequestFromFuture RequestMalformed RequestReused TooLate";
/// The rejection of a command that opens a new request stream when the ledger already remembers the
/// maximum number of streams. Any command can get it, but the limit is reached for only a few
/// minutes of a scenario, so the coverage check requires it only for `Tick`.
const STREAM_LIMIT: &str = "TooManyStreams";
/// Rejections of operations on a hold.
const HELD: &str = "UnknownCommitment Forgotten OtherPerson NotYours FencingMismatch Expired \
                    AlreadyReleased AlreadyCancelled AlreadyEnded AlreadyArrived AlreadyBooked \
                    OfReferral";
/// Rejections of operations on a booking.
const BOOKED: &str = "UnknownCommitment Forgotten OtherPerson NotYours Expired AlreadyReleased \
                      AlreadyCancelled AlreadyEnded NotBooked";
/// Rejections of operations on a booking that `CancelSeries` and `TransferSeries` can also get, but
/// too rarely for the coverage check to require them.
const BOOKED_RARE: &str = "Forgotten OtherPerson Expired AlreadyReleased AlreadyCancelled \
                             AlreadyEnded NotBooked AlreadyArrived";
/// The rejections that an operation can get because a requested place is unknown or unavailable.
const PLACE: &str = "UnknownService FacilityClosed ServiceClosed WrongKind CapacityUnconfirmed \
                    NeverReported StaleFacility Taken UnknownAgenda UnknownSlot SlotBegun Blocked \
                    SlotTwice";
/// The rejections for an unavailable place that was offered or booked earlier. That place is known
/// to have existed, so `UnknownService` and `UnknownSlot` are left out.
const OFFERED_PLACE: &str = "FacilityClosed ServiceClosed WrongKind CapacityUnconfirmed \
                              NeverReported StaleFacility Taken UnknownAgenda SlotBegun Blocked \
                              SlotTwice";
/// The rejections that an operation gets if its service is unknown or closed, or the service's
/// facility is closed.
const OPEN: &str = "UnknownService FacilityClosed ServiceClosed";

/// Rejections of scheduling operations, which need an open appointment service and a high enough
/// feature level.
const CLINIC: &str = "UnknownService FacilityClosed ServiceClosed WrongKind UpgradeUnfinished";
/// Rejections of operations on two people.
const TWO_PEOPLE: &str = "UpgradeUnfinished RoleMissing UnknownPerson";
/// Rejections that come from taking a slot for a patient, which several operations do by running a
/// hold internally. The coverage check requires them only for `Hold` itself.
const INNER_HOLD: &str = "PersonErased UnknownPerson NotYetLawful NotCountersigned PersonDied \
                           PersonMissing PermissionTooShort RoleMissing OutOfBounds:PerBasis";
/// The rejections of a schedule whose slots have already ended, or whose service would have too
/// many agendas.
const SLOT_LAYOUT: &str = "OutOfBounds:AgendaTime CatalogueFull:Agendas";

/// Rejections of operations on a referral.
const REFERRAL: &str = "UnknownReferral Forgotten ReferralClosed";

/// Rejections by the legal-basis check, including those about the patient.
const LEGAL_BASIS: &str =
    "PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned";
/// The rejections that an operation gets if its caller may not record a patient's decision, or may
/// not do so through the given channel (such as the app or a counter).
const CHANNEL: &str = "RoleMissing WitnessMissing OtherPerson";
/// The rejections for an invalid scope (purposes, institutions and period) of a consent or judicial
/// order.
const SCOPE: &str = "OutOfBounds:Purposes OutOfBounds:ScopeInstitutions OutOfBounds:ScopeTime \
                     UnknownInstitution";

/// Each operation with its possible outcomes, as space-separated names. A rejection that names a
/// limit has the limit after a colon, as in `OutOfBounds:Beds`.
const OPERATIONS: &[(&str, &[&str])] = &[
    ("Tick", &["Plain", STREAM_LIMIT]),
    ("PutInstitution", &["Plain CatalogueFull:Institutions"]),
    (
        "PutFacility",
        &[
            "Facility OutOfBounds:Position OutOfBounds:Municipality OutOfBounds:Aliases",
            "OutOfBounds:Services OutOfBounds:Beds UnknownInstitution CodesDisagree FacilityClosed",
            "KindFixed CatalogueFull:Aliases CatalogueFull:Services",
        ],
    ),
    ("CloseFacility", &["Plain UnknownFacility FacilityClosed HasCommitments"]),
    (
        "MergeFacility",
        &[
            "Facility UnknownFacility FacilityClosed SameFacility CatalogueFull:Aliases",
            "HasCommitments",
        ],
    ),
    ("CloseService", &["Plain HasCommitments", OPEN]),
    ("ReopenFacility", &["Plain UnknownFacility FacilityClosed"]),
    ("ReopenService", &["Plain UnknownService FacilityClosed"]),
    ("ConfirmCapacity", &["Plain WrongKind OutOfBounds:Beds", OPEN]),
    (
        "Report",
        &[
            "Plain Stale Proposed ClaimHeld Overcommitted WrongKind OtherIncarnation",
            "Inconsistent:BedTotals Inconsistent:Beds Inconsistent:Available",
            "Inconsistent:Exceptions WatermarkWentBack WatermarkAhead OutOfBounds:ReportSequence",
            "CountedOutside UpgradeUnfinished",
            OPEN,
        ],
    ),
    ("Heartbeat", &["Plain UnknownFacility FacilityClosed OtherIncarnation NeverReported"]),
    ("Acknowledge", &["Plain UnknownService WrongKind OtherIncarnation NothingToReturn"]),
    (
        "CountBeds",
        &[
            "Plain Proposed ClaimHeld Overcommitted WrongKind CountedOutside NeverReported",
            "Inconsistent:BedTotals Inconsistent:Beds Inconsistent:Available UpgradeUnfinished",
            OPEN,
        ],
    ),
    (
        "PublishAgenda",
        &[
            "Agenda WrongKind OutOfBounds:Slots OutOfBounds:SlotLength OutOfBounds:RowLength",
            "OutOfBounds:SlotCapacity OutOfBounds:AgendaTime CatalogueFull:Agendas AgendaOverlaps",
            OPEN,
        ],
    ),
    ("BlockSlots", &["Plain UnknownAgenda UnknownSlot"]),
    ("PutSchedule", &["Plain ScheduleMoved WouldStrand OutOfBounds:Schedule", CLINIC]),
    ("RollSchedule", &["Plain ScheduleMoved NoSchedule OutOfBounds:Schedule", CLINIC]),
    ("Attend", &["Plain WrongKind AlreadyArrived SlotBegun Blocked UpgradeUnfinished", BOOKED]),
    (
        "JoinWaiting",
        &[
            "Plain RoleMissing OtherPerson PersonDied NotYours OutOfBounds:WaitingTime",
            CLINIC,
            LEGAL_BASIS,
        ],
    ),
    ("LeaveWaiting", &["Plain UnknownService OtherPerson NotWaiting NotYours UpgradeUnfinished"]),
    ("OfferPlace", &["Granted NotWaiting UpgradeUnfinished"]),
    ("BookSeries", &["Series SeriesBroken OutOfBounds:Visits NeedsPermission", CLINIC]),
    ("CancelSeries", &["Plain NotInSeries UpgradeUnfinished NotYours UnknownCommitment"]),
    ("TransferSeries", &["Series SeriesBroken NotInSeries UpgradeUnfinished NotYours"]),
    ("SetModality", &["Plain NotRemote RoleMissing UpgradeUnfinished", BOOKED]),
    ("WithdrawAgenda", &["Plain UnknownAgenda HasCommitments"]),
    (
        "Hold",
        &[
            "Granted OutOfBounds:Legs OutOfBounds:Candidates OutOfBounds:HoldSeconds",
            "OutOfBounds:ArrivalSeconds OutOfBounds:PerBasis OutOfBounds:ConsentRequests",
            "ReasonMissing PersonMissing PermissionTooShort Reserved RoleMissing HoldsAnother",
            "HasAnother PersonDied OtherQuota PractitionerBusy TooManyVisits",
            PLACE,
            LEGAL_BASIS,
        ],
    ),
    ("Confirm", &["Plain PersonMissing PermissionTooShort AwaitingAnswer", HELD, LEGAL_BASIS]),
    ("Release", &["Plain", HELD]),
    (
        "Extend",
        &[
            "Granted OutOfBounds:HoldSeconds PersonMissing PermissionTooShort AwaitingAnswer",
            HELD,
            LEGAL_BASIS,
        ],
    ),
    ("Cancel", &["Plain AlreadyArrived", BOOKED]),
    (
        "Arrive",
        &[
            "Plain UnknownPerson NeedsPermission PermissionTooShort NotYetLawful NotCountersigned",
            "TooEarly AwaitingDecision",
            BOOKED,
        ],
    ),
    ("Discharge", &["Plain WrongKind NotArrived", BOOKED]),
    ("Fulfil", &["Plain WrongKind TooEarly NotArrived", BOOKED]),
    ("NoShow", &["Plain AlreadyArrived SlotNotBegun", BOOKED]),
    (
        "Transfer",
        &[
            "Granted OutOfBounds:Candidates OutOfBounds:ArrivalSeconds PersonMissing",
            "GrantedTogether SideCannotFollow PermissionTooShort Reserved PersonDied",
            BOOKED,
            PLACE,
            LEGAL_BASIS,
        ],
    ),
    ("Dispute", &["Plain", BOOKED]),
    (
        "Correct",
        &[
            "Plain UpgradeUnfinished RoleMissing NotArrived AlreadyArrived GivenAway WrongStage",
            "NotRecorded",
            "PersonMissing PermissionTooShort AwaitingAnswer OutOfBounds:PerBasis",
            BOOKED,
            OFFERED_PLACE,
            LEGAL_BASIS,
        ],
    ),
    (
        "Exchange",
        &[
            "Plain UpgradeUnfinished NotArrived WrongKind SameWard PersonDied PersonMissing",
            "PermissionTooShort RoleMissing OutOfBounds:PerBasis",
            "Granted NotExchangeable GrantedTogether SlotBegun Blocked",
            BOOKED,
            LEGAL_BASIS,
        ],
    ),
    (
        "RecordDeath",
        &["Person UpgradeUnfinished RoleMissing UnknownPerson PersonErased ReasonMissing"],
    ),
    ("Represent", &["Person SamePerson OutOfBounds:RepresentationDays", TWO_PEOPLE]),
    ("EndRepresentation", &["Person", TWO_PEOPLE]),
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
    ("ErasePerson", &["Plain RoleMissing UnknownPerson PersonErased OtherPerson HasCommitments"]),
    (
        "FeedAffiliations",
        &["FeedApplied Stale OutOfBounds:FeedLines OutOfBounds:Days UnknownInstitution FeedGap"],
    ),
    (
        "ChangeCredential",
        &["Plain UnknownPerson PersonErased PersonTemporary CredentialIs CohortClosed"],
    ),
    (
        "GrantConsent",
        &[
            "Consent UnknownPerson PersonErased OutOfBounds:Consents UpgradeUnfinished",
            CHANNEL,
            SCOPE,
        ],
    ),
    ("RevokeConsent", &["Withdrawn UnknownConsent ConsentOver", CHANNEL]),
    (
        "CountersignConsent",
        &["Plain RoleMissing UnknownConsent ConsentOver SameOfficer UpgradeUnfinished"],
    ),
    ("DisputeConsent", &["Withdrawn RoleMissing UnknownConsent OtherPerson UpgradeUnfinished"]),
    ("CloseConsentDispute", &["Plain RoleMissing UnknownConsent UpgradeUnfinished"]),
    (
        "AnswerConsentRequest",
        &[
            "Consent Withdrawn UnknownConsentRequest OutOfBounds:ScopeTime OutOfBounds:Consents",
            "UpgradeUnfinished",
            CHANNEL,
        ],
    ),
    ("DecideBooking", &["Withdrawn UnknownCommitment Forgotten NothingToDecide", CHANNEL]),
    ("ReviewBooking", &["Plain RoleMissing UnknownCommitment Forgotten NothingToDecide"]),
    (
        "EnterOrder",
        &["Order RoleMissing ReasonMissing UnknownPerson PersonErased OutOfBounds:Orders", SCOPE],
    ),
    ("CountersignOrder", &["Plain RoleMissing UnknownOrder OrderOver SameOfficer"]),
    ("EndOrder", &["Withdrawn RoleMissing UnknownOrder OrderOver"]),
    ("Justify", &["Plain Withdrawn RoleMissing UnknownJustification"]),
    (
        "PutPolicy",
        &[
            "Policy RoleMissing OutOfBounds:Rules OutOfBounds:Cohorts OutOfBounds:PolicySeconds",
            "OutOfBounds:CredentialDays OutOfBounds:ReferralTimes UnknownInstitution PolicyMoved",
        ],
    ),
    ("RaiseLevel", &["Plain RoleMissing"]),
    ("EndLogins", &["Plain RoleMissing UpgradeUnfinished"]),
    (
        "PutCalendar",
        &["Plain RoleMissing UpgradeUnfinished UnknownService UnknownPerson PersonErased"],
    ),
    ("AttachEnvelope", &["Plain PersonMissing WrongEnvelopeKey", BOOKED, LEGAL_BASIS]),
    (
        "ReleaseEnvelope",
        &[
            "Plain RoleMissing PersonMissing NoEnvelope UnknownCommitment Forgotten Expired",
            "OtherPerson NotYours",
            "AlreadyReleased AlreadyCancelled AlreadyEnded NotBooked",
            "NeedsPermission NotYetLawful NotCountersigned",
        ],
    ),
    ("ShredEnvelope", &["Plain NoEnvelope", BOOKED]),
    ("Disclose", &["Plain RoleMissing", LEGAL_BASIS]),
    ("PublishEnvelopeKey", &["Plain RoleMissing UnknownFacility FacilityClosed"]),
    ("SetIntake", &["Plain RoleMissing WrongKind OutOfBounds:Beds", OPEN]),
    (
        "RequestReferral",
        &[
            "Referral RoleMissing OutOfBounds:Need OutOfBounds:Referrals UnknownFacility",
            "FacilityClosed PersonMissing UnknownPerson PersonErased PersonDied",
        ],
    ),
    ("TriageReferral", &["Referral RoleMissing WrongStage", REFERRAL]),
    (
        "MakeOffers",
        &[
            "Referral RoleMissing OutOfBounds:Candidates OutOfBounds:Invitations",
            "OutOfBounds:HoldSeconds OutOfBounds:ArrivalSeconds OutOfBounds:Decision",
            "ReferralMoved WrongStage NotAnEmergency PassedOver AlreadyHeld ReasonMissing",
            "PersonMissing PermissionTooShort Reserved",
            REFERRAL,
            PLACE,
            LEGAL_BASIS,
        ],
    ),
    (
        "AnswerOffer",
        &[
            "Referral RoleMissing UnknownOffer OfferOver AlreadyHeld AwaitingAnswer PersonMissing",
            "PermissionTooShort Reserved ReasonMissing",
            REFERRAL,
            OFFERED_PLACE,
            LEGAL_BASIS,
        ],
    ),
    (
        "AdvanceReferral",
        &["Referral RoleMissing NotYours WrongStage OutOfBounds:ArrivalSeconds", REFERRAL],
    ),
    ("CloseReferral", &["Referral RoleMissing NotYours WrongStage", REFERRAL]),
    (
        "ReturnReferral",
        &[
            "Referral RoleMissing OutOfBounds:Candidates WrongStage NotTheOrigin",
            "PersonMissing PermissionTooShort Reserved",
            REFERRAL,
            PLACE,
            LEGAL_BASIS,
        ],
    ),
];

/// Documented outcomes that the model test cannot reach, with the reason.
pub const IMPOSSIBLE: [(&str, &str, &str); 14] = [
    ("(each)", "Internal", "an internal check; only a bug in the ledger triggers it"),
    (
        "(each)",
        "UpgradeUnfinished",
        "few operations and fields need more than the first feature level",
    ),
    ("PutFacility", "CatalogueFull Facilities", "needs 131,072 facilities, which takes minutes"),
    ("Hold", "TooManyCommitments", "needs fifty million commitments"),
    ("Hold", "Taken at 20,000 in a ward", "has the same outcome as a full ward"),
    ("(each)", "CatalogueFull People, Consents, Orders", "needs a million records or more"),
    ("Hold", "OutOfBounds ConsentRequests in all", "needs a million consent requests"),
    ("ChangeCredential", "OutOfBounds Generations", "needs 65,535 credentials of one person"),
    ("PutPolicy", "CatalogueFull Policies", "needs 65,536 versions"),
    ("RequestReferral", "TooManyReferrals", "needs two million referrals"),
    ("AnswerOffer", "UnknownService, UnknownSlot", "neither is removed once it has been offered"),
    ("MakeOffers", "OutOfBounds PerBasis", "a limit of the hold that it takes; covered by Hold"),
    ("AttachEnvelope", "CatalogueFull Envelopes", "needs 262,144 envelopes or a gibibyte"),
    ("ReleaseEnvelope", "PersonErased, UnknownPerson", "an unregistered person has no envelope"),
];

/// Outcomes that are reachable but too rare to require in a million commands. Examples: rejections
/// of counter-referrals, of which there are few; anonymous transfers to another institution; holds
/// whose legal basis has become insufficient; offers to a patient who already has that slot; and
/// visits fulfilled days early.
const RARE: &[(&str, &str)] = &[
    ("Represent", "PersonErased PersonDied OutOfBounds:Representatives"),
    ("EndRepresentation", "PersonErased OtherPerson"),
    ("AnswerOffer", "NotCountersigned NotYetLawful PermissionTooShort SlotTwice PersonDied"),
    ("Confirm", "NotCountersigned NotYetLawful PermissionTooShort"),
    ("Correct", OFFERED_PLACE),
    (
        "Correct",
        "WrongStage PersonMissing PermissionTooShort AwaitingAnswer OutOfBounds:PerBasis \
         PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned GivenAway \
         AlreadyReleased Expired NotBooked",
    ),
    ("Exchange", LEGAL_BASIS),
    (
        "Exchange",
        "PersonDied PersonMissing PermissionTooShort RoleMissing OutOfBounds:PerBasis Expired \
         AlreadyReleased NotBooked OtherPerson",
    ),
    ("Extend", "NotCountersigned NotYetLawful PermissionTooShort"),
    ("Fulfil", "TooEarly"),
    ("MakeOffers", "SlotTwice PersonDied"),
    (
        "ReturnReferral",
        "Blocked NotYetLawful PermissionTooShort PersonErased Reserved SlotTwice UnknownPerson \
         PersonDied",
    ),
    ("JoinWaiting", "PermissionTooShort"),
    ("OfferPlace", "Taken Blocked HoldsAnother HasAnother SlotTwice NeedsPermission"),
    ("OfferPlace", INNER_HOLD),
    ("BookSeries", INNER_HOLD),
    ("PutSchedule", SLOT_LAYOUT),
    ("RollSchedule", SLOT_LAYOUT),
    ("Transfer", "RoleMissing OtherQuota PractitionerBusy"),
    ("Exchange", "SlotTwice AlreadyArrived"),
    ("SetModality", INNER_HOLD),
    ("SetModality", "NeedsPermission AwaitingDecision"),
    ("OfferPlace", "OtherQuota PractitionerBusy TooManyVisits"),
    ("MakeOffers", "OtherQuota PractitionerBusy"),
    ("AnswerOffer", "OtherQuota PractitionerBusy"),
    ("ReturnReferral", "OtherQuota PractitionerBusy"),
    ("Correct", "HasAnother PersonDied UnknownSlot"),
    ("CancelSeries", BOOKED_RARE),
    ("TransferSeries", BOOKED_RARE),
    ("TransferSeries", INNER_HOLD),
    ("TransferSeries", OPEN),
    ("TransferSeries", "UnknownCommitment UnknownAgenda UnknownSlot WrongKind NeedsPermission"),
];

/// Returns the pairs of operation and outcome that may be reached but are not required.
#[must_use]
pub fn rare_outcomes() -> BTreeSet<Pair> {
    let others = OPERATIONS.iter().filter(|(_, lists)| !lists.contains(&STREAM_LIMIT));
    let others = others.map(|(operation, _)| (*operation, STREAM_LIMIT));
    let by_representative =
        OPERATIONS.iter().map(|(operation, _)| (*operation, "NotRepresented OnlyThePerson"));
    RARE.iter()
        .copied()
        .chain(others)
        .chain(by_representative)
        .flat_map(|(operation, list)| pairs(operation, list))
        .collect()
}

/// Returns the pairs of operation and outcome that must be reached.
#[must_use]
pub fn required_outcomes() -> BTreeSet<Pair> {
    let all = OPERATIONS.iter().flat_map(|(operation, lists)| {
        lists.iter().chain([&ANY]).flat_map(|list| pairs(operation, list))
    });
    let rare = rare_outcomes();
    all.filter(|pair| !rare.contains(pair)).collect()
}

fn pairs(operation: &str, list: &str) -> impl Iterator<Item = Pair> {
    list.split_whitespace().map(move |outcome| (operation.to_owned(), outcome.to_owned()))
}
