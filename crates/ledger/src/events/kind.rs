//! All kinds of event, for watchers and for the journal.

use crate::limits::{PREPARATION_BYTES_MAX, REASON_BYTES_MAX};
use crate::model::*;
use crate::{
    Crossing, Denial, DetailsEvent, ProvidedCare, ReadEvent, ReferralEvent, ScheduleEvent,
    StaffEvent,
};
use alloc::sync::Arc;

/// The kind and data of an event. The discriminants are part of the journal format and are never
/// reused.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[repr(u16)]
pub enum EventKind {
    /// An institution was registered or renamed.
    InstitutionPut {
        /// The institution's code.
        code: InstitutionCode,
        /// The updated record.
        institution: Institution,
    } = 1,
    /// A facility was registered or its record changed.
    FacilityPut {
        /// The facility's current code.
        clues: Clues,
    } = 2,
    /// A facility was closed.
    #[allow(missing_docs, reason = "the only field names the subject")]
    FacilityClosed { clues: Clues } = 3,
    /// A duplicate facility record was merged into another facility.
    FacilityMerged {
        /// The duplicate's code.
        clues: Clues,
        /// The facility that the duplicate was merged into.
        into: FacilityId,
    } = 4,
    /// A service was closed.
    #[allow(missing_docs, reason = "the only field names the subject")]
    ServiceClosed { service: ServiceId } = 5,
    /// An import or a ward's first report proposed a bed total, pending an operator's confirmation.
    CapacityProposed {
        /// The service.
        service: ServiceId,
        /// The proposed number of beds.
        beds: u32,
    } = 6,
    /// A number of beds was confirmed by an operator.
    CapacityConfirmed {
        /// The service.
        service: ServiceId,
        /// The confirmed number of beds.
        beds: u32,
    } = 7,
    /// A report claimed more beds than are registered. The extra beds cannot be booked until an
    /// operator confirms them.
    ClaimHeld {
        /// The service.
        service: ServiceId,
        /// The number of beds that the ward reported.
        beds: u32,
        /// The number of beds registered for the service.
        registered: u32,
    } = 8,
    /// A bed service's availability changed, because the ward sent a report or acknowledged that a
    /// bed is free again.
    BedsChanged {
        /// The service.
        service: ServiceId,
        /// The number of beds that can be held or booked now.
        available: u32,
        /// The number of holds and bookings for which the ward has no bed.
        overcommitted: u32,
        /// The sequence number of the ward's latest report.
        sequence: u64,
    } = 9,
    /// An agenda's slots were published. The event is emitted again whenever a weekly agenda gains
    /// or loses weeks.
    AgendaPublished {
        /// The service.
        service: ServiceId,
        /// The agenda's ID.
        agenda: AgendaId,
        /// The time grid of its slots.
        shape: AgendaShape,
        /// Set if this is a weekly agenda, which has one row of slots per week.
        weekly: AddedField<bool>,
    } = 20,
    /// Slots were blocked or unblocked.
    SlotsBlocked {
        /// The agenda.
        agenda: AgendaId,
        /// The index of the first slot.
        first: u16,
        /// The number of slots.
        count: u16,
        /// `true` if the slots were blocked, `false` if they were unblocked.
        blocked: bool,
    } = 21,
    #[allow(missing_docs, reason = "the field is documented on the operation `WithdrawAgenda`")]
    /// An agenda was withdrawn.
    AgendaWithdrawn { agenda: AgendaId } = 22,
    /// A service's admission rules were set.
    IntakeSet {
        /// The service.
        service: ServiceId,
        /// The new rules.
        intake: Intake,
    } = 23,
    /// A service's preparation instructions were set or removed.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    PreparationSet { service: ServiceId, text: Option<Text<PREPARATION_BYTES_MAX>> } = 240,
    /// A facility suspended its intake, a ward or a capability, or changed that suspension.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    Suspended { facility: FacilityId, suspension: Suspension } = 150,
    /// A suspension expired, or staff ended it.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    Resumed { facility: FacilityId, target: SuspensionTarget } = 151,
    /// A closed facility was opened again, with its services.
    FacilityReopened {
        /// The facility's code.
        clues: Clues,
    } = 24,
    /// A closed service was opened again.
    #[allow(missing_docs, reason = "the only field names the subject")]
    ServiceReopened { service: ServiceId } = 25,
    /// A display name or account changed, a service was added, or an auditor reviewed an access.
    Staff(StaffEvent) = 160,
    /// A facility published a new public key for encrypting the envelopes (patient identity data)
    /// that are sent to it.
    EnvelopeKeyPublished {
        /// The facility code (CLUES) that was published with the key.
        clues: Clues,
        /// The key's fingerprint.
        fingerprint: Fingerprint,
    } = 26,
    /// A facility stated how many emergencies it can start per hour.
    EmergencyRateSet {
        /// The facility's current code.
        clues: Clues,
        /// Emergencies per hour; 0 if the statement was removed.
        rate: u8,
    } = 230,
    /// A scheduling event at an appointment service.
    Schedule(ScheduleEvent) = 27,
    /// A hold or booking was granted.
    Granted {
        /// The commitment.
        commitment: CommitmentId,
        /// The bed or slot.
        place: Place,
        /// The service that the bed or slot belongs to.
        service: ServiceId,
        /// The commitment's sequence number in its ward; 0 for a slot.
        number: u64,
        /// The slot's start time; [`Moment::ZERO`] for a bed.
        start: Moment,
        /// The commitment's position in the group of commitments that one command granted.
        group: GroupPosition,
        /// Whether the place was booked directly, without a hold.
        booked: bool,
        /// When the hold expires or, for a booked bed, when the patient must have arrived.
        deadline: Moment,
        /// The patient, if known.
        person: Option<PersonId>,
        /// The legal basis for cross-institution care.
        basis: Option<Basis>,
        /// The earlier commitment that this one replaces, if the patient was transferred.
        transferred_from: Option<CommitmentId>,
        /// Whether the place was granted even though there was no free capacity.
        overcapacity: bool,
        /// The reason for granting the place over capacity. Absent in events of older releases.
        reason: Option<Text<REASON_BYTES_MAX>>,
        /// The facility whose desk took this bed without a referral.
        sender: AddedField<FacilityId>,
        /// When staff agreed the transfer, if they entered it afterwards.
        agreed: AddedField<Moment>,
        /// The length of a slot that was granted with others, which tells their visits apart.
        length_seconds: AddedField<u32>,
        /// What the facility recorded about the visit.
        visit: AddedField<Arc<VisitFlags>>,
    } = 30,
    /// A hold became a booking.
    Booked {
        /// The commitment.
        commitment: CommitmentId,
        /// Its new deadline.
        deadline: Moment,
        /// The patient and legal basis, for cross-institution care.
        crossing: Option<Crossing>,
    } = 31,
    /// A hold was extended.
    Extended {
        /// The hold.
        commitment: CommitmentId,
        /// Its new deadline.
        deadline: Moment,
    } = 32,
    /// The patient arrived.
    Arrived {
        /// The booking.
        commitment: CommitmentId,
        /// The patient and legal basis, for cross-institution care.
        crossing: Option<Crossing>,
        /// Set if the hospital then lacked a capability that the patient's referral requires. A
        /// pathway requires those of its preferred treatment.
        lacks_capability: AddedField<bool>,
        /// When the patient arrived, if staff recorded it afterwards.
        time: AddedField<Moment>,
    } = 33,
    /// The patient missed the arrival deadline.
    Overdue {
        /// The booking.
        commitment: CommitmentId,
    } = 34,
    /// A facility reported that it cannot honour a booking, or never agreed to it.
    Disputed {
        /// The commitment.
        commitment: CommitmentId,
        /// The facility's reason for the dispute. Absent in events of older releases.
        reason: Option<Text<REASON_BYTES_MAX>>,
    } = 35,
    /// A commitment ended.
    Ended {
        /// The commitment.
        commitment: CommitmentId,
        /// The bed or slot that it occupied.
        place: Place,
        /// The commitment's sequence number in its ward; 0 for a slot.
        number: u64,
        /// How the commitment ended.
        ending: Ending,
        /// The patient, included so that a per-person history needs no second lookup.
        person: Option<PersonId>,
        /// The slot's start time; [`Moment::ZERO`] for a bed.
        start: Moment,
        /// Set if the patient received care outside their own institution.
        provided: AddedField<ProvidedCare>,
    } = 36,
    /// A ward acknowledged that an ended commitment's bed is free again.
    Returned {
        /// The service.
        service: ServiceId,
        /// The commitment's number in that ward.
        number: u64,
    } = 37,
    /// A booking status that was entered by mistake was undone.
    Corrected {
        /// The booking.
        commitment: CommitmentId,
        /// The ending (such as a no-show) that was undone; `None` if an arrival was undone.
        ended: Option<Ending>,
        /// The booking's new sequence number among its ward's commitments; 0 for a slot.
        number: u64,
        /// Its new deadline.
        deadline: Moment,
        /// The reason for the correction.
        reason: Text<REASON_BYTES_MAX>,
    } = 38,
    /// Two patients exchanged places. Each booking gets one such event.
    Exchanged {
        /// The booking.
        commitment: CommitmentId,
        /// The patient, if known.
        person: Option<PersonId>,
        /// The patient's new place.
        place: Place,
        /// The booking's sequence number among the commitments of its new ward.
        number: u64,
        /// The other booking of the exchange, which had this place before.
        with: CommitmentId,
        /// Set if the patient's former bed was outside their own institution.
        provided: AddedField<ProvidedCare>,
    } = 39,
    /// A person was registered.
    PersonRegistered {
        /// The person.
        person: PersonId,
        /// Their registration status.
        status: PersonStatus,
    } = 50,
    /// An identifier token was linked to a person. The event omits the token, because the journal
    /// cannot be erased.
    PersonLinked {
        /// The person.
        person: PersonId,
        /// The version of the gateway key with which the identifier token was computed.
        version: u8,
    } = 51,
    /// A person was erased, so no identifier resolves to them.
    PersonErased {
        /// The person.
        person: PersonId,
    } = 52,
    /// Two records of the same person were merged.
    PersonsMerged {
        /// The duplicate.
        person: PersonId,
        /// The person record that the duplicate was merged into.
        into: PersonId,
    } = 53,
    /// A staff member asked to merge a record or to give it a CURP, which another must confirm.
    IdentityChangeProposed {
        /// The record.
        person: PersonId,
    } = 235,
    /// A patient's record was separated from the person as whom they were wrongly identified.
    IdentificationUndone {
        /// The patient, who is unidentified again.
        person: PersonId,
        /// The person whose identity they had.
        from: PersonId,
    } = 78,
    /// An institution reported a person's coverage.
    AffiliationChanged {
        /// The person.
        person: PersonId,
        /// The new affiliation.
        affiliation: Affiliation,
    } = 54,
    /// A person's credential changed.
    CredentialChanged {
        /// The credential's holder.
        person: PersonId,
        /// The credential's sequence number for this person.
        generation: u16,
        /// Its new status.
        status: CredentialStatus,
        /// The first day on which the credential is no longer valid.
        until: Day,
    } = 55,
    /// A batch of an institution's affiliation feed was applied.
    FeedApplied {
        /// The institution.
        institution: InstitutionCode,
        /// The batch's sequence number.
        sequence: u64,
        /// The number of lines in the batch that changed something.
        changed: u32,
        /// The number of lines in the batch about people who are not registered.
        unknown: u32,
    } = 56,
    /// An identifier token was unlinked from a person.
    PersonUnlinked {
        /// The person.
        person: PersonId,
        /// The version of the gateway key with which the identifier token was computed.
        version: u8,
    } = 57,
    /// A death was recorded, or a mistaken death record was undone.
    PersonDied {
        /// The person.
        person: PersonId,
        /// If a mistaken death record was undone, the explanation of the mistake; otherwise `None`.
        mistake: Option<Text<REASON_BYTES_MAX>>,
    } = 58,
    /// A person was authorised to act on behalf of another person.
    Represented(Representation) = 59,
    /// A person's authority to act for another person was ended.
    RepresentationEnded(Representation) = 77,
    /// A person gave a consent.
    ConsentGranted {
        /// The consent's ID.
        consent: ConsentId,
        /// The person.
        person: PersonId,
        /// The permitted purposes.
        purposes: Purposes,
        /// The number of institutions that the consent covers; 0 means all institutions.
        institutions: u8,
        /// The time at which the consent expires.
        until: Moment,
        /// The channel through which the consent was given.
        channel: Channel,
        /// The evidence that the person agreed.
        evidence: AddedField<Evidence>,
    } = 60,
    /// A consent was countersigned or disputed, or its dispute was closed.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    ConsentReviewed { consent: ConsentId, person: PersonId, review: ConsentReview } = 130,
    /// A person revoked a consent.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    ConsentRevoked { consent: ConsentId, person: PersonId } = 61,
    /// A person's consent was requested.
    ConsentRequested {
        /// The request's ID.
        request: ConsentRequestId,
        /// The person.
        person: PersonId,
        /// The deadline for an answer.
        deadline: Moment,
    } = 62,
    /// A person answered a consent request.
    ConsentAnswered {
        /// The request.
        request: ConsentRequestId,
        /// The person.
        person: PersonId,
        /// The consent that was given; `None` if the person declined.
        consent: Option<ConsentId>,
    } = 63,
    /// A consent request expired unanswered.
    ConsentRequestExpired {
        /// The request.
        request: ConsentRequestId,
        /// The person whose consent was requested.
        person: PersonId,
    } = 64,
    /// A judicial order was entered.
    OrderEntered {
        /// The order's ID.
        order: OrderId,
        /// The person that it concerns.
        person: PersonId,
    } = 65,
    /// A second officer countersigned a judicial order.
    OrderCountersigned {
        /// The order.
        order: OrderId,
        /// The person that it concerns.
        person: PersonId,
    } = 66,
    /// A judicial order was ended before its expiry.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    OrderEnded { order: OrderId, person: PersonId } = 67,
    /// A commitment's legal basis changed.
    BasisChanged {
        /// The commitment.
        commitment: CommitmentId,
        /// The patient.
        person: PersonId,
        /// The new legal basis; `None` if the commitment no longer needs one.
        basis: Option<Basis>,
    } = 68,
    /// A booking lost its legal basis and awaits the patient's decision to keep or release it.
    Undecided {
        /// The booking.
        commitment: CommitmentId,
        /// The patient.
        person: PersonId,
        /// The deadline for the decision.
        deadline: Moment,
    } = 69,
    /// A cross-institution booking was made without consent because of an emergency, so the caller
    /// must justify it afterwards.
    JustificationOwed {
        /// The justification's ID.
        justification: JustificationId,
        /// The commitment to justify.
        commitment: CommitmentId,
        /// The patient.
        person: PersonId,
        /// The deadline for the justification.
        due: Moment,
    } = 70,
    /// A caller recorded why an emergency left no time to obtain the patient's consent.
    Justified {
        /// The justification.
        justification: JustificationId,
        /// The patient.
        person: PersonId,
        /// The reason given.
        reason: JustificationReason,
    } = 71,
    /// The deadline for justifying an emergency booking made without consent has passed.
    JustificationOverdue {
        /// The justification.
        justification: JustificationId,
        /// The patient.
        person: PersonId,
    } = 72,
    /// A version of the policy came into force.
    #[allow(missing_docs, reason = "the only field names the subject")]
    PolicyPut { version: PolicyVersion } = 73,
    /// A cross-institution action was rejected for lack of a legal basis.
    Denied {
        /// The person concerned.
        person: PersonId,
        /// The attempted action.
        action: Action,
        /// The reason for the denial.
        denial: Denial,
        /// The institution concerned, if any.
        institution: Option<InstitutionCode>,
    } = 74,
    /// A higher feature level came into force.
    LevelRaised {
        /// The new level.
        level: FeatureLevel,
    } = 75,
    /// All access tokens issued to a caller so far were revoked.
    TokensRevoked {
        /// The caller whose tokens were revoked.
        of: Author,
    } = 76,
    /// An envelope with a patient's encrypted identity was attached.
    EnvelopeAttached {
        /// The booking.
        commitment: CommitmentId,
        /// The patient.
        person: PersonId,
        /// The SHA-256 hash of the encrypted envelope.
        hash: [u8; 32],
    } = 80,
    /// A facility was given access to a booking's envelope (the patient's encrypted identity).
    EnvelopeReleased {
        /// The booking.
        commitment: CommitmentId,
        /// The patient.
        person: PersonId,
        /// The SHA-256 hash of the encrypted envelope.
        hash: [u8; 32],
        /// The legal basis for the access; `None` if the reader is the patient's own institution.
        basis: Option<Basis>,
    } = 81,
    /// A booking's envelope (the patient's encrypted identity) was destroyed.
    #[allow(missing_docs, reason = "the field names are self-explanatory")]
    EnvelopeShredded { commitment: CommitmentId, person: PersonId } = 82,
    /// Personal data was disclosed.
    Disclosed {
        /// The person whose data was disclosed.
        person: PersonId,
        /// The receiving institution; `None` for operators, auditors and the person themselves.
        institution: Option<InstitutionCode>,
        /// The purpose of the disclosure.
        purpose: Purpose,
        /// The disclosure's legal basis; `None` if the reader is the person's own institution.
        basis: Option<Basis>,
    } = 83,
    /// A bulk export with data about all patients was made.
    #[allow(missing_docs, reason = "the fields are documented on the operation `RecordExport`")]
    Exported { kind: ExportKind, first: Revision, last: Revision, to: Text<2> } = 84,
    /// A list of bookings was read, or a reader was given access to it.
    Read(ReadEvent) = 85,
    /// A person's details, or the summary of a referral, hold or booking, changed.
    Details(DetailsEvent) = 140,
    /// A study, a pharmacy's stock, a prescription line or a document changed.
    Care(crate::CareEvent) = 170,
    /// A referral changed.
    Referral {
        /// The referral.
        referral: ReferralId,
        /// The patient, if known.
        person: Option<PersonId>,
        /// The change.
        event: ReferralEvent,
    } = 100,
}
