//! The table of all kinds of event, for watchers and for the journal.

/// Passes the table of events to another macro. A row has the event's number and name, and each
/// field's number and encoding (see `replica/src/codec/field.rs`). The numbers are part of the
/// journal format and are never reused. A `[Topic]` line starts a group of rows that `any_event!`
/// matches. The fields named `person` and `commitment` say whom and what an event concerns.
#[macro_export]
#[rustfmt::skip]
macro_rules! each_event { ($make:ident) => { $make! {
/// The kind and data of an event. The discriminants are part of the journal format and are never
/// reused.
pub enum EventKind {
    [Catalogue]

    /// An institution was registered or renamed.
    1 InstitutionPut {
        /// The institution's code.
        1 one code: InstitutionCode,
        /// The updated record.
        2 one institution: Institution,
    },
    /// A facility was registered or its record changed.
    2 FacilityPut { 1 one clues: Clues },
    /// A facility was closed.
    3 FacilityClosed { 1 one clues: Clues },
    /// A duplicate facility record was merged into another facility.
    4 FacilityMerged {
        /// The duplicate's code.
        1 one clues: Clues,
        /// The facility that the duplicate was merged into.
        2 one into: FacilityId,
    },
    /// A service was closed.
    5 ServiceClosed { 1 one service: ServiceId },
    /// A service's admission rules were set.
    23 IntakeSet {
        /// The service.
        1 one service: ServiceId,
        /// The new rules.
        2 one intake: Intake,
    },
    /// A service's preparation instructions were set or removed.
    240 PreparationSet {
        1 one service: ServiceId,
        2 maybe text: Option<Text<PREPARATION_BYTES_MAX>>,
    },
    /// A closed facility was opened again, with its services.
    24 FacilityReopened { 1 one clues: Clues },
    /// A closed service was opened again.
    25 ServiceReopened { 1 one service: ServiceId },
    /// A facility published a new public key for encrypting the envelopes (patient identity data)
    /// that are sent to it.
    26 EnvelopeKeyPublished {
        /// The facility code (CLUES) that was published with the key.
        1 one clues: Clues,
        /// The key's fingerprint.
        2 one fingerprint: Fingerprint,
    },
    /// A facility stated how many emergencies it can start per hour.
    230 EmergencyRateSet {
        /// The facility's current code.
        1 one clues: Clues,
        /// Emergencies per hour; 0 if the statement was removed.
        2 one rate: u8,
    },

    [Diversion]

    /// A facility suspended its intake, a ward or a capability, or changed that suspension.
    150 Suspended { 1 one facility: FacilityId, 2 one suspension: Suspension },
    /// A suspension expired, or staff ended it.
    151 Resumed { 1 one facility: FacilityId, 2 one target: SuspensionTarget },

    [Capacity]

    /// An import or a ward's first report proposed a bed total, pending an operator's confirmation.
    6 CapacityProposed {
        /// The service.
        1 one service: ServiceId,
        /// The proposed number of beds.
        2 one beds: u32,
    },
    /// A number of beds was confirmed by an operator.
    7 CapacityConfirmed {
        /// The service.
        1 one service: ServiceId,
        /// The confirmed number of beds.
        2 one beds: u32,
    },
    /// A report claimed more beds than are registered. The extra beds cannot be booked until an
    /// operator confirms them.
    8 ClaimHeld {
        /// The service.
        1 one service: ServiceId,
        /// The number of beds that the ward reported.
        2 one beds: u32,
        /// The number of beds registered for the service.
        3 one registered: u32,
    },
    /// A bed service's availability changed, because the ward sent a report or acknowledged that a
    /// bed is free again.
    9 BedsChanged {
        /// The service.
        1 one service: ServiceId,
        /// The number of beds that can be held or booked now.
        2 one available: u32,
        /// The number of holds and bookings for which the ward has no bed.
        3 one overcommitted: u32,
        /// The sequence number of the ward's latest report.
        4 one sequence: u64,
    },
    /// A ward acknowledged that an ended commitment's bed is free again.
    37 Returned {
        /// The service.
        1 one service: ServiceId,
        /// The commitment's number in that ward.
        2 one number: u64,
    },

    [Agenda]

    /// An agenda's slots were published. The event is emitted again whenever a weekly agenda gains
    /// or loses weeks.
    20 AgendaPublished {
        /// The service.
        1 one service: ServiceId,
        /// The agenda's ID.
        2 one agenda: AgendaId,
        /// The time grid of its slots.
        3 one shape: AgendaShape,
        /// Set if this is a weekly agenda, which has one row of slots per week.
        #[added]
        4 maybe weekly: Option<bool>,
    },
    /// Slots were blocked or unblocked.
    21 SlotsBlocked {
        /// The agenda.
        1 one agenda: AgendaId,
        /// The index of the first slot.
        2 one first: u16,
        /// The number of slots.
        3 one count: u16,
        /// `true` if the slots were blocked, `false` if they were unblocked.
        4 one blocked: bool,
    },
    /// An agenda was withdrawn.
    22 AgendaWithdrawn { 1 one agenda: AgendaId },

    [Commitment]

    /// A hold or booking was granted.
    30 Granted {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// The bed or slot.
        2 one place: Place,
        /// The service that the bed or slot belongs to.
        3 one service: ServiceId,
        /// The commitment's sequence number in its ward; 0 for a slot.
        4 one number: u64,
        /// The slot's start time; [`Moment::ZERO`] for a bed.
        5 one start: Moment,
        /// The commitment's position in the group of commitments that one command granted.
        6 one group: GroupPosition,
        /// Whether the place was booked directly, without a hold.
        7 one booked: bool,
        /// When the hold expires or, for a booked bed, when the patient must have arrived.
        8 one deadline: Moment,
        /// The patient, if known.
        9 maybe person: Option<PersonId>,
        /// The legal basis for cross-institution care.
        10 maybe basis: Option<Basis>,
        /// The earlier commitment that this one replaces, if the patient was transferred.
        11 maybe transferred_from: Option<CommitmentId>,
        /// Whether the place was granted even though there was no free capacity.
        12 one overcapacity: bool,
        /// The reason for granting the place over capacity. Absent in events of older releases.
        13 maybe reason: Option<Text<REASON_BYTES_MAX>>,
        /// The facility whose desk took this bed without a referral.
        #[added]
        20 maybe sender: Option<FacilityId>,
        /// When staff agreed the transfer, if they entered it afterwards.
        #[added]
        21 maybe agreed: Option<Moment>,
        /// The length of a slot that was granted with others, which tells their visits apart.
        #[added]
        30 maybe length_seconds: Option<u32>,
        /// What the facility recorded about the visit.
        #[added]
        22 maybe visit: Option<Arc<VisitFlags>>,
    },
    /// A hold became a booking.
    31 Booked {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// Its new deadline.
        2 one deadline: Moment,
        /// The patient and legal basis, for cross-institution care.
        3 maybe crossing: Option<Crossing>,
    },
    /// A hold was extended, or the booking of a patient who is on the way.
    32 Extended {
        /// The hold or booking.
        1 one commitment: CommitmentId,
        /// Its new deadline.
        2 one deadline: Moment,
        /// Set if it is a booking.
        #[added]
        3 maybe is_booking: Option<bool>,
    },
    /// The patient arrived.
    33 Arrived {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The patient and legal basis, for cross-institution care.
        2 maybe crossing: Option<Crossing>,
        /// Set if the hospital then lacked a capability that the patient's referral requires. A
        /// pathway requires those of its preferred treatment.
        #[added]
        10 maybe lacks_capability: Option<bool>,
        /// When the patient arrived, if staff recorded it afterwards.
        #[added]
        11 maybe time: Option<Moment>,
    },
    /// The patient missed the arrival deadline.
    34 Overdue {
        /// The booking.
        1 one commitment: CommitmentId,
    },
    /// A facility reported that it cannot honour a booking, or never agreed to it.
    35 Disputed {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// The facility's reason for the dispute. Absent in events of older releases.
        2 maybe reason: Option<Text<REASON_BYTES_MAX>>,
    },
    /// A merge was undone, and a hold or booking went to the other record.
    750 BookingReassigned {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// Its patient from now on.
        2 one person: PersonId,
    },
    /// A commitment ended.
    36 Ended {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// The bed or slot that it occupied.
        2 one place: Place,
        /// The commitment's sequence number in its ward; 0 for a slot.
        3 one number: u64,
        /// How the commitment ended.
        4 one ending: Ending,
        /// The patient, included so that a per-person history needs no second lookup.
        5 maybe person: Option<PersonId>,
        /// The slot's start time; [`Moment::ZERO`] for a bed.
        6 one start: Moment,
        /// Set if the patient received care outside their own institution.
        #[added]
        10 maybe provided: Option<ProvidedCare>,
        /// When the patient left the bed, if staff recorded that afterwards.
        #[added]
        11 maybe time: Option<Moment>,
    },
    /// A booking status that was entered by mistake was undone.
    38 Corrected {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The ending (such as a no-show) that was undone; `None` if an arrival was undone.
        2 maybe ended: Option<Ending>,
        /// The booking's new sequence number among its ward's commitments; 0 for a slot.
        3 one number: u64,
        /// Its new deadline.
        4 one deadline: Moment,
        /// The reason for the correction.
        5 one reason: Text<REASON_BYTES_MAX>,
    },
    /// Two patients exchanged places. Each booking gets one such event.
    39 Exchanged {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The patient, if known.
        2 maybe person: Option<PersonId>,
        /// The patient's new place.
        3 one place: Place,
        /// The booking's sequence number among the commitments of its new ward.
        4 one number: u64,
        /// The other booking of the exchange, which had this place before.
        5 one with: CommitmentId,
        /// Set if the patient's former bed was outside their own institution.
        #[added]
        10 maybe provided: Option<ProvidedCare>,
    },

    [Person]

    /// A person was registered.
    50 PersonRegistered {
        /// The person.
        1 one person: PersonId,
        /// Their registration status.
        2 one status: PersonStatus,
    },
    /// An identifier token was linked to a person. The event omits the token, because the journal
    /// cannot be erased.
    51 PersonLinked {
        /// The person.
        1 one person: PersonId,
        /// The version of the gateway key with which the identifier token was computed.
        2 one version: u8,
    },
    /// A person was erased, so no identifier resolves to them.
    52 PersonErased {
        /// The person.
        1 one person: PersonId,
    },
    /// Two records of the same person were merged.
    53 PersonsMerged {
        /// The duplicate.
        1 one person: PersonId,
        /// The person record that the duplicate was merged into.
        2 one into: PersonId,
    },
    /// A staff member asked to merge a record or to give it a CURP, which another must confirm.
    235 IdentityChangeProposed {
        /// The record.
        1 one person: PersonId,
    },
    /// A staff member declined a proposed change of a record's identity.
    751 IdentityChangeDeclined {
        /// The record.
        1 one person: PersonId,
    },
    /// Staff said that two similar patients are two people, or took that back.
    752 MarkedDifferent {
        /// One patient.
        1 one person: PersonId,
        /// The other.
        2 one other: PersonId,
        /// Whether they are different.
        3 one different: bool,
    },
    /// A patient's record was separated from the person with whom it was wrongly merged.
    78 IdentificationUndone {
        /// The patient, who has their own record again.
        1 one person: PersonId,
        /// The person whose identity they had.
        2 one from: PersonId,
    },
    /// An institution reported a person's coverage.
    54 AffiliationChanged {
        /// The person.
        1 one person: PersonId,
        /// The new affiliation.
        2 one affiliation: Affiliation,
    },
    /// A person's credential changed.
    55 CredentialChanged {
        /// The credential's holder.
        1 one person: PersonId,
        /// The credential's sequence number for this person.
        2 one generation: u16,
        /// Its new status.
        3 one status: CredentialStatus,
        /// The first day on which the credential is no longer valid.
        4 one until: Day,
    },
    /// A batch of an institution's affiliation feed was applied.
    56 FeedApplied {
        /// The institution.
        1 one institution: InstitutionCode,
        /// The batch's sequence number.
        2 one sequence: u64,
        /// The number of lines in the batch that changed something.
        3 one changed: u32,
        /// The number of lines in the batch about people who are not registered.
        4 one unknown: u32,
    },
    /// An identifier token was unlinked from a person.
    57 PersonUnlinked {
        /// The person.
        1 one person: PersonId,
        /// The version of the gateway key with which the identifier token was computed.
        2 one version: u8,
    },
    /// A death was recorded, or a mistaken death record was undone.
    58 PersonDied {
        /// The person.
        1 one person: PersonId,
        /// If a mistaken death record was undone, the explanation of the mistake; otherwise `None`.
        2 maybe mistake: Option<Text<REASON_BYTES_MAX>>,
    },
    /// A person was authorised to act on behalf of another person.
    59 Represented(representation: Representation),
    /// A person's authority to act for another person was ended.
    77 RepresentationEnded(representation: Representation),
    /// A person gave a consent.
    60 ConsentGranted {
        /// The consent's ID.
        1 one consent: ConsentId,
        /// The person.
        2 one person: PersonId,
        /// The permitted purposes.
        3 one purposes: Purposes,
        /// The number of institutions that the consent covers; 0 means all institutions.
        4 one institutions: u8,
        /// The time at which the consent expires.
        5 one until: Moment,
        /// The channel through which the consent was given.
        6 one channel: Channel,
        /// The evidence that the person agreed.
        #[added]
        7 maybe evidence: Option<Evidence>,
    },
    /// A consent was countersigned or disputed, or its dispute was closed.
    130 ConsentReviewed {
        1 one consent: ConsentId,
        2 one person: PersonId,
        3 one review: ConsentReview,
    },
    /// A person revoked a consent.
    61 ConsentRevoked { 1 one consent: ConsentId, 2 one person: PersonId },
    /// A person's consent was requested.
    62 ConsentRequested {
        /// The request's ID.
        1 one request: ConsentRequestId,
        /// The person.
        2 one person: PersonId,
        /// The deadline for an answer.
        3 one deadline: Moment,
    },
    /// A person answered a consent request.
    63 ConsentAnswered {
        /// The request.
        1 one request: ConsentRequestId,
        /// The person.
        2 one person: PersonId,
        /// The consent that was given; `None` if the person declined.
        3 maybe consent: Option<ConsentId>,
    },
    /// A consent request expired unanswered.
    64 ConsentRequestExpired {
        /// The request.
        1 one request: ConsentRequestId,
        /// The person whose consent was requested.
        2 one person: PersonId,
    },
    /// A judicial order was entered.
    65 OrderEntered {
        /// The order's ID.
        1 one order: OrderId,
        /// The person that it concerns.
        2 one person: PersonId,
    },
    /// A second officer countersigned a judicial order.
    66 OrderCountersigned {
        /// The order.
        1 one order: OrderId,
        /// The person that it concerns.
        2 one person: PersonId,
    },
    /// A judicial order was ended before its expiry.
    67 OrderEnded { 1 one order: OrderId, 2 one person: PersonId },
    /// A commitment's legal basis changed.
    68 BasisChanged {
        /// The commitment.
        1 one commitment: CommitmentId,
        /// The patient.
        2 one person: PersonId,
        /// The new legal basis; `None` if the commitment no longer needs one.
        3 maybe basis: Option<Basis>,
    },
    /// A booking lost its legal basis and awaits the patient's decision to keep or release it.
    69 Undecided {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The patient.
        2 one person: PersonId,
        /// The deadline for the decision.
        3 one deadline: Moment,
    },
    /// A cross-institution booking was made without consent because of an emergency, so the caller
    /// must justify it afterwards.
    70 JustificationOwed {
        /// The justification's ID.
        1 one justification: JustificationId,
        /// The commitment to justify.
        2 one commitment: CommitmentId,
        /// The patient.
        3 one person: PersonId,
        /// The deadline for the justification.
        4 one due: Moment,
    },
    /// A caller recorded why an emergency left no time to obtain the patient's consent.
    71 Justified {
        /// The justification.
        1 one justification: JustificationId,
        /// The patient.
        2 one person: PersonId,
        /// The reason given.
        3 one reason: JustificationReason,
    },
    /// The deadline for justifying an emergency booking made without consent has passed.
    72 JustificationOverdue {
        /// The justification.
        1 one justification: JustificationId,
        /// The patient.
        2 one person: PersonId,
    },
    /// A version of the policy came into force.
    73 PolicyPut { 1 one version: PolicyVersion },
    /// A cross-institution action was rejected for lack of a legal basis.
    74 Denied {
        /// The person concerned.
        1 one person: PersonId,
        /// The attempted action.
        2 one action: Action,
        /// The reason for the denial.
        3 one denial: Denial,
        /// The institution concerned, if any.
        4 maybe institution: Option<InstitutionCode>,
    },
    /// An envelope with a patient's encrypted identity was attached.
    80 EnvelopeAttached {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The patient.
        2 one person: PersonId,
        /// The SHA-256 hash of the encrypted envelope.
        3 one hash: [u8; 32],
    },
    /// A facility was given access to a booking's envelope (the patient's encrypted identity).
    81 EnvelopeReleased {
        /// The booking.
        1 one commitment: CommitmentId,
        /// The patient.
        2 one person: PersonId,
        /// The SHA-256 hash of the encrypted envelope.
        3 one hash: [u8; 32],
        /// The legal basis for the access; `None` if the reader is the patient's own institution.
        4 maybe basis: Option<Basis>,
    },
    /// A booking's envelope (the patient's encrypted identity) was destroyed.
    82 EnvelopeShredded { 1 one commitment: CommitmentId, 2 one person: PersonId },
    /// Personal data was disclosed.
    83 Disclosed {
        /// The person whose data was disclosed.
        1 one person: PersonId,
        /// The receiving institution; `None` for operators, auditors and the person themselves.
        2 maybe institution: Option<InstitutionCode>,
        /// The purpose of the disclosure.
        3 one purpose: Purpose,
        /// The disclosure's legal basis; `None` if the reader is the person's own institution.
        4 maybe basis: Option<Basis>,
    },
    /// A person's details, or the summary of a referral, hold or booking, changed.
    140 Details(event: DetailsEvent),

    [Cluster]

    /// A higher feature level came into force.
    75 LevelRaised {
        /// The new level.
        1 one level: FeatureLevel,
    },
    /// All access tokens issued to a caller so far were revoked.
    76 TokensRevoked {
        /// The caller whose tokens were revoked.
        1 one of: Author,
    },
    /// A bulk export with data about all patients was made.
    84 Exported {
        1 one kind: ExportKind,
        2 one first: Revision,
        3 one last: Revision,
        4 one to: Text<2>,
    },

    [Nested]

    /// A display name or account changed, a service was added, or an auditor reviewed an access.
    160 Staff(event: StaffEvent),
    /// A scheduling event at an appointment service.
    27 Schedule(event: ScheduleEvent),
    /// A list of bookings was read, or a reader was given access to it.
    85 Read(event: ReadEvent),
    /// A study, a pharmacy's stock, a prescription line or a document changed.
    170 Care(event: CareEvent),
    /// A referral changed.
    100 Referral {
        /// The referral.
        1 one referral: ReferralId,
        /// The patient, if known.
        2 maybe person: Option<PersonId>,
        /// The change.
        3 one event: ReferralEvent,
    },
}
} }; }
