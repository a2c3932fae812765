//! The list of rejections. Their numbers are published and never reused.

/// Passes the list of rejections to another macro. Each entry has the form `number Name { number
/// mode field: Type, … }`, where the mode is `one` (a required field), `maybe` (an `Option`) or
/// `many` (a `Vec`). The storage and API encodings are generated from this list. Each entry has a
/// reason with the same number in `proto/cupo/v1/reason.proto`.
#[macro_export]
#[rustfmt::skip]
macro_rules! rejections {
    ($make:ident) => { $make! {
pub enum Rejection {
    /// An internal check failed. The state is unchanged, and operators are notified.
    1 Internal,

    // Request IDs and deadlines.
    /// The request ID is older than the deduplication window, so it may already have been applied.
    10 RequestTooOld,
    /// The request ID's timestamp is too far in the future.
    11 RequestFromFuture,
    /// The request ID is not a UUIDv7, or its stream sequence number is out of range.
    12 RequestMalformed,
    /// The request ID was already used for a different command.
    13 RequestReused,
    /// The command's deadline passed before it was applied.
    14 TooLate,

    // Citizens' sessions.
    /// The caller has no such session, or it has ended.
    890 UnknownSession,
    /// The limit on bulk streams was reached, and none can be evicted because all were active in
    /// the last few minutes.
    15 TooManyStreams,
    /// The command needs a feature level that is not enabled yet.
    16 UpgradeUnfinished {
        /// The required level.
        1 one level: FeatureLevel,
    },

    // Catalogue.
    /// No such institution.
    20 UnknownInstitution,
    /// No such facility.
    21 UnknownFacility,
    /// No such service.
    22 UnknownService,
    /// The facility is closed or merged into another.
    23 FacilityClosed,
    /// The service is closed.
    24 ServiceClosed,
    /// The CLUES codes in the command belong to different facilities. Merge those facilities first.
    25 CodesDisagree {
        /// One of the two conflicting facility codes.
        1 one one: Clues,
        /// The other code, which belongs to a different facility.
        2 one other: Clues,
    },
    /// The facility, service or agenda still has live holds or bookings, whose patients would be
    /// left without a place.
    26 HasCommitments {
        /// The number of commitments.
        1 one count: u32,
        /// The IDs of the first few live commitments.
        2 many named: CommitmentId,
    },
    /// Patients are on the waiting list of a service that would close.
    126 HasWaitingPatients,
    /// The kind of an existing service cannot change.
    27 KindFixed,
    /// The facility already has a service with this code.
    196 ServiceExists,
    /// A size limit of the catalogue was reached.
    28 CatalogueFull {
        /// The limit that was reached.
        1 one bound: Limit,
    },
    /// A value in the command is out of range.
    29 OutOfBounds {
        /// The invalid value.
        1 one bound: Limit,
    },
    /// A facility cannot be merged into itself.
    30 SameFacility,

    // Reports.
    /// The operation does not apply to this kind of service (beds or appointments).
    40 WrongKind,
    /// The report is for another incarnation of the cluster. Each restore starts a new incarnation.
    41 OtherIncarnation {
        /// The current incarnation.
        1 one incarnation: u64,
    },
    /// The report's watermark (`accounted_through`, the highest commitment number that it includes)
    /// is lower than the previous report's.
    42 WatermarkWentBack {
        /// The previous report's `accounted_through`.
        1 one accounted_through: u64,
    },
    /// The ward's report claims to include commitments that were never granted.
    43 WatermarkAhead {
        /// The newest commitment's number.
        1 one last_number: u64,
    },
    /// The numbers of the report contradict each other.
    44 Inconsistent {
        /// The check that failed.
        1 one bound: Limit,
    },
    /// No operator has confirmed the service's number of beds.
    46 CapacityUnconfirmed,
    /// The ward acknowledged a bed as free, but the ledger was not waiting for that bed. For
    /// example, the bed was already acknowledged, or the latest report did not count it as taken.
    47 NothingToReturn,
    /// The facility has not sent a report yet.
    48 NeverReported,
    /// The time of the bed count is in the future, or before the previous count.
    49 CountedOutside {
        /// The time of the previous count.
        1 one from: Moment,
        /// The current time.
        2 one until: Moment,
    },

    // Places.
    /// No such agenda.
    60 UnknownAgenda,
    /// No such slot.
    61 UnknownSlot,
    /// The slot's start time has already passed.
    62 SlotBegun,
    /// The slot or bed is blocked.
    63 Blocked,
    /// The ward's last bed report is too old for its beds to be booked.
    64 StaleFacility,
    /// None of the candidate beds or slots has free capacity.
    65 Taken,
    /// The slots overlap slots that the service already has.
    66 AgendaOverlaps {
        /// The overlapping agenda.
        1 one agenda: AgendaId,
    },
    /// The service's schedule has changed since it was read.
    67 ScheduleMoved,
    /// The record changed after the expected revision, or that revision does not exist yet.
    152 EditConflict,
    /// No such change, or it is too old to undo.
    32 UnknownChange,
    /// The sender has a referral that has, or may still get, a bed for this patient.
    151 ReferralPending {
        /// The referral.
        1 one referral: ReferralId,
    },
    /// Patients are booked at times that the new schedule does not include.
    68 WouldStrand {
        /// The number of affected holds and bookings.
        1 one count: u32,
        /// The IDs of the first few affected holds and bookings.
        2 many named: CommitmentId,
    },
    /// The service has no schedule.
    69 NoSchedule,
    /// The person is not on the waiting list, or the slot cannot be offered to them.
    70 NotWaiting,
    /// One visit of the series could not be booked, so none of the visits was booked.
    71 SeriesBroken {
        /// The start time of that visit.
        1 one starts: Moment,
    },
    /// The slot's quota reserves it for another kind of booking, such as walk-in patients or first
    /// visits.
    72 OtherQuota,
    /// The two appointments cannot be exchanged, because they are at different services or at the
    /// same time.
    73 NotExchangeable,
    /// The booking is not a teleconsultation.
    74 NotRemote,
    /// The slot's practitioner has a patient in another service at that time.
    75 PractitionerBusy,
    /// The patient already has the maximum number of visits to this service on that day.
    76 TooManyVisits {
        /// The patient's existing visits to the service on that day.
        1 many booking: CommitmentId,
    },
    /// The patient already has a pending visit to this service.
    104 SecondVisit {
        /// Those visits.
        1 many booking: CommitmentId,
    },
    /// The service requires a doctor's order, so only staff can book it.
    109 OrderRequired,
    /// The booking is not part of a series.
    77 NotInSeries,
    /// The series has no such visit without a slot.
    870 NoPendingVisit,
    /// A colleague has already called the patient in.
    871 AlreadyCalled,
    /// The booking already has the slot to which it would move.
    891 SameSlot,
    /// The offered slot would replace a visit that the caller may not change.
    78 CannotReplace,
    /// The cancellation cannot be undone, because the patient has since booked the same care.
    79 Rebooked,

    // Commitments.
    /// No such commitment was ever granted.
    80 UnknownCommitment,
    /// The record ended long ago and was evicted. Its history is in the journal.
    81 Forgotten,
    /// The commitment belongs to another caller.
    82 NotYours,
    /// The fencing token does not match the commitment's.
    83 FencingMismatch {
        /// The current fencing token.
        1 one fencing: Revision,
    },
    /// The hold's deadline has passed.
    84 Expired,
    /// The hold was already released.
    85 AlreadyReleased,
    /// The hold was already confirmed.
    86 AlreadyBooked,
    /// The booking was already cancelled.
    87 AlreadyCancelled,
    /// The patient has arrived already.
    88 AlreadyArrived,
    /// The commitment has already ended in another way.
    89 AlreadyEnded,
    /// The worklist of a restore has no such open item.
    31 NotOnWorklist,
    /// The commitment is still a hold and must be confirmed first.
    90 NotBooked,
    /// The patient has not arrived.
    91 NotArrived,
    /// A discharge's stated time is before the arrival, or in the future.
    885 DischargeTimeOutOfRange,
    /// The slot has not begun.
    92 SlotNotBegun,
    /// The ledger's limit on commitments was reached.
    93 TooManyCommitments,
    /// A booking over capacity needs an identified caller and a reason.
    94 ReasonMissing,
    /// The commitment belongs to a group with other live members, and moving it alone would split
    /// the group.
    95 GrantedTogether,
    /// The person already holds a place of this kind. Only one such hold is allowed at a time.
    96 HoldsAnother {
        /// The person's oldest hold of this kind; `None` if the conflict is with another bed in the
        /// same command.
        1 maybe hold: CommitmentId,
    },
    /// The appointment is too far in the future to record an arrival or a completed visit.
    97 TooEarly {
        /// The appointment's start time.
        1 one starts: Moment,
    },
    /// The person has a place in this slot already.
    98 SlotTwice {
        /// The existing commitment; empty if the same command takes the slot twice.
        1 many booking: CommitmentId,
    },
    /// The ended booking cannot be restored, because its place has since been given to another
    /// patient.
    99 GivenAway,
    /// The person has a conflicting booking: a bed of the same kind, or an overlapping visit. To
    /// book anyway, the request must explicitly allow the conflict.
    100 HasAnother {
        /// The conflicting bookings; empty if the conflict is within the same command.
        1 many booking: CommitmentId,
    },
    /// The two patients cannot exchange beds because they are in the same ward, and a ward assigns
    /// its individual beds itself.
    101 SameWard,
    /// The booking does not have the status that the correction would undo.
    102 NotRecorded,
    /// Another slot that was booked together with this one cannot move with it, because its service
    /// has no free slot at the new time.
    103 SideCannotFollow,

    // People.
    /// No such person.
    110 UnknownPerson,
    /// The ID or identifier token belongs to another person. If both are the same individual, merge
    /// them.
    111 PersonTaken,
    /// The two records to be merged already belong to the same person.
    112 SamePerson,
    /// The person has only a temporary record. Merge it into a registered one first.
    113 PersonTemporary,
    /// The person was erased.
    114 PersonErased,
    /// The policy requires the patient to be named.
    115 PersonMissing,
    /// Earlier batches of the feed are missing.
    116 FeedGap {
        /// The next expected sequence number.
        1 one expected: u64,
    },
    /// The person has no credential, or the credential's status does not allow this change.
    117 CredentialIs {
        /// The credential's status; `None` if there is no credential.
        1 maybe status: CredentialStatus,
    },
    /// People born in this year cannot get a credential (health card) yet.
    118 CohortClosed {
        /// The time from which the credential can be issued; [`Moment::MAX`] if no date is set.
        1 one opens: Moment,
    },
    /// The person has died.
    119 PersonDied,
    /// The caller is not a current representative of the person.
    120 NotRepresented,
    /// A representative requested something that only the person can decide.
    121 OnlyThePerson,
    /// The policy does not allow storing patient details.
    173 DetailsDisabled,
    /// The caller may set this patient detail if it is empty, but may not replace, clear or verify
    /// it.
    174 DetailProtected,
    /// The person's phone number has changed since the verification code was sent.
    175 PhoneChanged,

    // Legal bases.
    /// The facility belongs to another institution, and there is no legal basis. Request the
    /// person's consent.
    130 NeedsPermission {
        /// The facility's institution.
        1 one institution: InstitutionCode,
        /// The purpose that needs consent.
        2 one purpose: Purpose,
    },
    /// The legal basis ends before the visit.
    131 PermissionTooShort {
        /// The time at which the legal basis ends.
        1 one until: Moment,
    },
    /// The applicable legal basis takes effect only at a later date.
    132 NotYetLawful {
        /// The time at which the legal basis takes effect.
        1 one from: Moment,
    },
    /// The judicial order has not been countersigned by a second officer.
    133 NotCountersigned {
        /// The order.
        1 one order: OrderId,
    },
    /// The person has not answered the consent request yet.
    134 AwaitingAnswer {
        /// The pending request.
        1 one request: ConsentRequestId,
    },
    /// No such consent.
    135 UnknownConsent,
    /// The consent was revoked or has expired.
    136 ConsentOver,
    /// No such judicial order.
    137 UnknownOrder,
    /// The judicial order was ended or has expired.
    138 OrderOver,
    /// A judicial order must be countersigned by a different officer than the one who entered it.
    139 SameOfficer,
    /// The consent request does not exist or has expired.
    140 UnknownConsentRequest,
    /// The booking is not awaiting the patient's decision.
    141 NothingToDecide,
    /// No emergency booking awaits a justification with this ID.
    142 UnknownJustification,
    /// The policy has changed since it was read.
    143 PolicyMoved {
        /// The version in force.
        1 one current: PolicyVersion,
    },
    /// The operation needs an identified caller with a permitted role.
    144 RoleMissing,
    /// A consent needs a witness if it is given through a channel where the person does not sign in
    /// themselves (counter, telephone or paper).
    145 WitnessMissing,
    /// The booking has no envelope (encrypted patient identity) attached.
    146 NoEnvelope,
    /// The envelope is encrypted with a key that is not one of the facility's.
    147 WrongEnvelopeKey,
    /// The command is made on behalf of someone other than the person that the record belongs to,
    /// or it names no person.
    148 OtherPerson,
    /// The booking lost its legal basis, and the patient has not yet decided whether to keep it.
    149 AwaitingDecision {
        /// The booking.
        1 one booking: CommitmentId,
        /// The facility's institution.
        2 one institution: InstitutionCode,
        /// The deadline for the decision.
        3 one until: Moment,
    },

    // Referrals.
    /// No such referral was ever requested.
    160 UnknownReferral,
    /// The referral is closed.
    161 ReferralClosed {
        /// The reason why it was closed.
        1 one reason: CloseReason,
    },
    /// The referral has changed since it was read. Read it again.
    162 ReferralMoved {
        /// The referral's current round: a counter that increases whenever its offers or its
        /// urgency change.
        1 one round: u32,
    },
    /// The operation is not allowed at the referral's current stage.
    163 WrongStage {
        /// Its stage.
        1 one stage: Stage,
    },
    /// The offer does not exist, or has ended and was evicted.
    164 UnknownOffer,
    /// The offer is no longer open.
    165 OfferOver {
        /// The offer's outcome.
        1 one answer: OfferAnswer,
    },
    /// The service already declined or ignored an offer for this referral. It can get another offer
    /// only after the search is widened.
    166 PassedOver {
        /// The service.
        1 one service: ServiceId,
    },
    /// The person already holds a place of this kind through another referral.
    167 AlreadyHeld {
        /// The other referral.
        1 one referral: ReferralId,
    },
    /// Booking without the facility's answer is allowed only in an emergency.
    168 NotAnEmergency,
    /// The ward's last free beds are reserved for patients covered by its own institution.
    169 Reserved,
    /// The hold belongs to a referral and cannot be changed directly. Answer the referral's offer
    /// or close the referral instead.
    170 OfReferral {
        /// The referral.
        1 one referral: ReferralId,
    },
    /// The ledger's limit on referrals was reached.
    171 TooManyReferrals,
    /// A return visit must be at the referring facility.
    172 NotTheOrigin,
    /// The ward has no bed in service, so it cannot take a patient even over capacity.
    124 WardOutOfService,
    /// The ward does not provide the care that the referral needs.
    125 WardUnsuitable,
    /// The facility has suspended its intake, the ward, or a required capability.
    155 IntakeSuspended,
    /// The suspension is empty or too long, or its facility has too many.
    156 SuspensionLimit,
    /// The target already has a stricter or longer suspension, which must be ended first.
    153 AlreadySuspended,
    /// No such incident.
    157 UnknownIncident,
    /// The incident is too old for more patients, or their number is out of range.
    158 IncidentLimit,
    /// The hospital already has an open evacuation.
    159 AlreadyEvacuating,
    /// The patient is already identified, or belongs to no incident.
    154 AlreadyIdentified,
    /// Another wristband with an open referral already has this identity.
    150 IdentityInUse,
    /// The referral has no such identification or death that can be undone.
    129 NothingToCorrect,
    /// No merge of this record can be undone any more.
    490 MergeFinal,
    /// The record was merged again, and that merge must be undone first.
    491 LaterMerge,
    /// A record that came after the merge is assigned to neither patient, or to both.
    492 RecordsUnassigned,
    /// The record has no CURP, or the CURP's holder has used it too.
    493 RecordInUse,
    /// The caller took this permission, so someone else must review it.
    494 OwnPermission,

    // Staff accounts.
    /// No such account.
    176 UnknownAccount,
    /// The username belongs to another person's account.
    177 UsernameTaken,
    /// The caller may not manage this account.
    178 NotAccountManager,
    /// A manager ended this permission, so it cannot be taken again before it would have expired.
    59 TakenPermissionEnded,
    /// The invitation is unknown, or was used, replaced or revoked, or has expired.
    179 InvitationInvalid,
    /// The sign-in failed. The cause is withheld, because it would help an attacker.
    180 SignInRejected,

    // Reception without internet.
    /// Only a manager may enable, list or disable devices.
    33 NotDeviceManager,
    /// The facility has the maximum number of enabled devices.
    34 TooManyDevices {
        /// The limit.
        1 one max: u32,
    },
    /// The facility or the cluster retains the maximum number of entries.
    35 TooManyOfflineEntries,
    /// The facility's worklist has no such entry.
    36 UnknownOfflineConflict,

    // Studies, medicines and documents.
    /// No such study.
    181 UnknownStudy,
    /// The study's place is not a slot for a study, or the consultation's is not one for a visit.
    182 NotAStudy,
    /// The study's result would not be ready before the consultation.
    183 StudyTooLate {
        /// The time at which the result would be ready.
        1 one ready: Moment,
    },
    /// The study has already taken place.
    184 StudyCompleted,
    /// The medicine is not in the catalogue.
    185 UnknownMedicine,
    /// The medicine is in group I, II or III of article 226 of the Ley General de Salud.
    186 ControlledMedicine,
    /// No such prescription line.
    187 UnknownLine,
    /// This medicine of this prescription was already entered.
    188 LineExists {
        /// The existing line.
        1 one line: u64,
    },
    /// The line was supplied or cancelled, or has expired.
    189 LineClosed,
    /// None of the pharmacies has a pack to offer.
    190 NoStock,
    /// The line has no reservation, or none at this pharmacy.
    191 NotReserved,
    /// More packs were to be handed over than are reserved.
    192 TooManyPacks {
        /// The reserved packs.
        1 one packs: u32,
    },
    /// The line's last handover is too old to undo, or was not made by this pharmacy.
    193 NothingToUndo,
    /// The dispensing number of a stock report is below the previous report's, or does not exist.
    194 DispensingOutOfRange {
        /// The lowest valid number.
        1 one first: u64,
        /// The highest valid number.
        2 one last: u64,
    },
    /// No such document in this person's index.
    195 UnknownDocument,
    /// No such document request.
    197 UnknownDocumentRequest,
    /// The custodian has not sent the document.
    198 DocumentNotSent,
    /// The reader has yet to fetch a corrected result.
    127 CorrectionNotFetched,
    /// No such attachment, or its file was replaced or taken back.
    107 UnknownAttachment,
    /// Only a study's result whose key the cluster holds can be released to its patient.
    108 NotReleasable,
    /// A document of another institution needs a legal basis, even if the reader covers the person.
    199 DocumentNeedsConsent {
        /// The reader's institution.
        1 one institution: InstitutionCode,
        /// The purpose that needs consent.
        2 one purpose: Purpose,
    },
    /// The facility has published no key to which a document could be sealed.
    122 ReaderKeyMissing,
    /// A limit on studies, medicines, lines or documents was reached.
    123 CareLimitReached {
        /// The limit.
        1 one bound: Limit,
    },

    // Regulation and transfers.
    /// The caller is not a regulator, or not for that state.
    800 NotRegulator,
    /// Another regulator has taken or released the case since the caller read it.
    801 CaseTaken,
    /// The crew's link was revoked, or its transfer has ended.
    802 UnknownTransferLink,
}
    } };
}
