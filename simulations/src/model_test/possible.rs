//! The outcomes that each operation can have according to its documentation, and those that the
//! model test cannot reach.

use super::coverage::Pair;
use std::collections::BTreeSet;

/// Outcomes that any command can have before its operation runs.
const ANY: &str = "Repeated RequestTooOld RequestFromFuture RequestMalformed RequestReused TooLate";
/// An outcome that any command can have while all streams are in use. That lasts only minutes of a
/// scenario, so it is required of just one operation.
const CROWDED: &str = "TooManyStreams";
/// Rejections of operations on a hold.
const HELD: &str = "UnknownCommitment Forgotten OtherPerson NotYours FencingMismatch Expired \
                    AlreadyReleased AlreadyCancelled AlreadyEnded AlreadyArrived AlreadyBooked \
                    OfReferral";
/// Rejections of operations on a booking.
const BOOKED: &str = "UnknownCommitment Forgotten OtherPerson NotYours Expired AlreadyReleased \
                      AlreadyCancelled AlreadyEnded NotBooked";
/// Rejections that few bookings of a series get.
const BOOKED_SELDOM: &str = "Forgotten OtherPerson Expired AlreadyReleased AlreadyCancelled \
                             AlreadyEnded NotBooked AlreadyArrived";
/// Rejections of a place.
const ROOM: &str = "UnknownService FacilityClosed ServiceClosed WrongKind CapacityUnconfirmed \
                    NeverReported StaleFacility Taken UnknownAgenda UnknownSlot SlotBegun Blocked \
                    SlotTwice";
/// Rejections of an offered place, which is known to have existed.
const ROOM_OF_OFFERS: &str = "FacilityClosed ServiceClosed WrongKind CapacityUnconfirmed \
                              NeverReported StaleFacility Taken UnknownAgenda SlotBegun Blocked \
                              SlotTwice";
/// Rejections of a service that must be open.
const OPEN: &str = "UnknownService FacilityClosed ServiceClosed";

/// Rejections of a service that must have appointments, and of scheduling operations.
const CLINIC: &str = "UnknownService FacilityClosed ServiceClosed WrongKind UpgradeUnfinished";
/// Rejections of operations on two people.
const OF_TWO: &str = "UpgradeUnfinished RoleMissing UnknownPerson";
/// Rejections of the hold through which another operation takes a slot. They are required only of
/// `Hold` itself.
const OF_ITS_HOLD: &str = "PersonErased UnknownPerson NotYetLawful NotCountersigned PersonDied \
                           PersonMissing PermissionTooShort RoleMissing OutOfBounds:PerBasis";
/// Rejections of slots that are resent after they have ended, or sent to a service with too many
/// agendas.
const LAID_OUT: &str = "OutOfBounds:AgendaTime CatalogueFull:Agendas";

/// Rejections of operations on a referral.
const REFERRAL: &str = "UnknownReferral Forgotten ReferralClosed";

/// Rejections by the legal-basis check, including those about the patient.
const LAW: &str = "PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned";
/// Rejections of the channel or caller that records a patient's decision.
const HEARD: &str = "RoleMissing WitnessMissing OtherPerson";
/// Rejections of a scope.
const SCOPE: &str = "OutOfBounds:Purposes OutOfBounds:ScopeInstitutions OutOfBounds:ScopeTime \
                     UnknownInstitution";

/// Each operation with its outcomes. A limit follows after a colon.
const ACTS: &[(&str, &[&str])] = &[
    ("Tick", &["Plain", CROWDED]),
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
        &["Plain RoleMissing OtherPerson PersonDied NotYours OutOfBounds:WaitingTime", CLINIC, LAW],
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
            ROOM,
            LAW,
        ],
    ),
    ("Confirm", &["Plain PersonMissing PermissionTooShort AwaitingAnswer", HELD, LAW]),
    ("Release", &["Plain", HELD]),
    (
        "Extend",
        &[
            "Granted OutOfBounds:HoldSeconds PersonMissing PermissionTooShort AwaitingAnswer",
            HELD,
            LAW,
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
            ROOM,
            LAW,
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
            ROOM_OF_OFFERS,
            LAW,
        ],
    ),
    (
        "Exchange",
        &[
            "Plain UpgradeUnfinished NotArrived WrongKind SameWard PersonDied PersonMissing",
            "PermissionTooShort RoleMissing OutOfBounds:PerBasis",
            "Granted NotExchangeable GrantedTogether SlotBegun Blocked",
            BOOKED,
            LAW,
        ],
    ),
    (
        "RecordDeath",
        &["Person UpgradeUnfinished RoleMissing UnknownPerson PersonErased ReasonMissing"],
    ),
    ("Represent", &["Person SamePerson OutOfBounds:RepresentationDays", OF_TWO]),
    ("EndRepresentation", &["Person", OF_TWO]),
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
        &["Fed Stale OutOfBounds:FeedLines OutOfBounds:Days UnknownInstitution FeedGap"],
    ),
    (
        "ChangeCredential",
        &["Plain UnknownPerson PersonErased PersonTemporary CredentialIs CohortClosed"],
    ),
    (
        "GrantConsent",
        &[
            "Consent UnknownPerson PersonErased OutOfBounds:Consents UpgradeUnfinished",
            HEARD,
            SCOPE,
        ],
    ),
    ("RevokeConsent", &["Withdrawn UnknownConsent ConsentOver", HEARD]),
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
            HEARD,
        ],
    ),
    ("DecideBooking", &["Withdrawn UnknownCommitment Forgotten NothingToDecide", HEARD]),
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
    ("AttachEnvelope", &["Plain PersonMissing WrongEnvelopeKey", BOOKED, LAW]),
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
    ("Disclose", &["Plain RoleMissing", LAW]),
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
            ROOM,
            LAW,
        ],
    ),
    (
        "AnswerOffer",
        &[
            "Referral RoleMissing UnknownOffer OfferOver AlreadyHeld AwaitingAnswer PersonMissing",
            "PermissionTooShort Reserved ReasonMissing",
            REFERRAL,
            ROOM_OF_OFFERS,
            LAW,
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
            ROOM,
            LAW,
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
const SELDOM: &[(&str, &str)] = &[
    ("Represent", "PersonErased PersonDied OutOfBounds:Representatives"),
    ("EndRepresentation", "PersonErased OtherPerson"),
    ("AnswerOffer", "NotCountersigned NotYetLawful PermissionTooShort SlotTwice PersonDied"),
    ("Confirm", "NotCountersigned NotYetLawful PermissionTooShort"),
    ("Correct", ROOM_OF_OFFERS),
    (
        "Correct",
        "WrongStage PersonMissing PermissionTooShort AwaitingAnswer OutOfBounds:PerBasis \
         PersonErased UnknownPerson NeedsPermission NotYetLawful NotCountersigned GivenAway \
         AlreadyReleased Expired NotBooked",
    ),
    ("Exchange", LAW),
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
    ("OfferPlace", OF_ITS_HOLD),
    ("BookSeries", OF_ITS_HOLD),
    ("PutSchedule", LAID_OUT),
    ("RollSchedule", LAID_OUT),
    ("Transfer", "RoleMissing OtherQuota PractitionerBusy"),
    ("Exchange", "SlotTwice AlreadyArrived"),
    ("SetModality", OF_ITS_HOLD),
    ("SetModality", "NeedsPermission AwaitingDecision"),
    ("OfferPlace", "OtherQuota PractitionerBusy TooManyVisits"),
    ("MakeOffers", "OtherQuota PractitionerBusy"),
    ("AnswerOffer", "OtherQuota PractitionerBusy"),
    ("ReturnReferral", "OtherQuota PractitionerBusy"),
    ("Correct", "HasAnother PersonDied UnknownSlot"),
    ("CancelSeries", BOOKED_SELDOM),
    ("TransferSeries", BOOKED_SELDOM),
    ("TransferSeries", OF_ITS_HOLD),
    ("TransferSeries", OPEN),
    ("TransferSeries", "UnknownCommitment UnknownAgenda UnknownSlot WrongKind NeedsPermission"),
];

/// Returns the pairs of operation and outcome that may be reached but are not required.
#[must_use]
pub fn seldom() -> BTreeSet<Pair> {
    let others = ACTS.iter().filter(|(_, lists)| !lists.contains(&CROWDED));
    let others = others.map(|(act, _)| (*act, CROWDED));
    let for_another = ACTS.iter().map(|(act, _)| (*act, "NotRepresented OnlyThePerson"));
    SELDOM
        .iter()
        .copied()
        .chain(others)
        .chain(for_another)
        .flat_map(|(act, list)| pairs(act, list))
        .collect()
}

/// Returns the pairs of operation and outcome that must be reached.
#[must_use]
pub fn possible() -> BTreeSet<Pair> {
    let all = ACTS
        .iter()
        .flat_map(|(act, lists)| lists.iter().chain([&ANY]).flat_map(|list| pairs(act, list)));
    let seldom = seldom();
    all.filter(|pair| !seldom.contains(pair)).collect()
}

fn pairs(act: &str, list: &str) -> impl Iterator<Item = Pair> {
    list.split_whitespace().map(move |ending| (act.to_owned(), ending.to_owned()))
}
