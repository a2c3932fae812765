//! Everything that can happen, for those who watch and for the journal.

use crate::limits::REASON_BYTES_MAX;
use crate::model::*;
use crate::{Crossing, Denial, Referred, Scheduled, Shown};

/// What happened. Numbers are part of the journal's format and are never used again.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[repr(u16)]
pub enum Happening {
    /// An institution was registered or renamed.
    InstitutionPut {
        /// Its code.
        code: InstitutionCode,
        /// What it is now.
        institution: Institution,
    } = 1,
    /// A facility was registered or its record changed.
    FacilityPut {
        /// Its code now.
        clues: Clues,
    } = 2,
    /// A facility was closed.
    FacilityClosed {
        /// Its code.
        clues: Clues,
    } = 3,
    /// A facility was found to be another's duplicate.
    FacilityMerged {
        /// Its code.
        clues: Clues,
        /// The one it leads to.
        into: FacilityId,
    } = 4,
    /// A service was closed.
    ServiceClosed {
        /// Which.
        service: ServiceId,
    } = 5,
    /// A number of beds was proposed by an import or a first report.
    CapacityProposed {
        /// Of which service.
        service: ServiceId,
        /// Beds.
        beds: u32,
    } = 6,
    /// A number of beds was confirmed by an operator.
    CapacityConfirmed {
        /// Of which service.
        service: ServiceId,
        /// Beds.
        beds: u32,
    } = 7,
    /// A report claimed more beds than are registered; nothing is granted on the difference.
    ClaimHeld {
        /// Of which service.
        service: ServiceId,
        /// Beds claimed.
        beds: u32,
        /// Beds registered.
        registered: u32,
    } = 8,
    /// The places of a service of beds changed: a report, or a place given back.
    BedsChanged {
        /// Of which service.
        service: ServiceId,
        /// Places that may be granted now.
        available: u32,
        /// Commitments without room.
        overcommitted: u32,
        /// The report that said so.
        sequence: u64,
    } = 9,
    /// Slots were published; a weekly agenda is published again whenever its rows change.
    AgendaPublished {
        /// Of which service.
        service: ServiceId,
        /// Under this number.
        agenda: AgendaId,
        /// When they are.
        shape: AgendaShape,
        /// Said where it is a weekly one.
        weekly: Added<bool>,
    } = 20,
    /// Slots were taken out of use, or back into it.
    SlotsBlocked {
        /// Of which agenda.
        agenda: AgendaId,
        /// The first.
        first: u16,
        /// How many.
        count: u16,
        /// Out of use, or back.
        blocked: bool,
    } = 21,
    #[allow(missing_docs, reason = "its field is that of the act `WithdrawAgenda`")]
    /// An agenda was withdrawn.
    AgendaWithdrawn { agenda: AgendaId } = 22,
    /// It was said whom a service takes in.
    IntakeSet {
        /// Which service.
        service: ServiceId,
        /// Whom.
        intake: Intake,
    } = 23,
    /// A closed facility was opened again, with its services.
    FacilityReopened {
        /// Its code.
        clues: Clues,
    } = 24,
    /// A closed service was opened again.
    ServiceReopened {
        /// Which.
        service: ServiceId,
    } = 25,
    /// A facility published the key to which its envelopes are sealed from now on.
    EnvelopeKeyPublished {
        /// The code that the key names.
        clues: Clues,
        /// The key's short name.
        fingerprint: Fingerprint,
    } = 26,
    /// Something happened at a service with appointments.
    Scheduled(Scheduled) = 27,
    /// A place was taken.
    Granted {
        /// The commitment.
        commitment: CommitmentId,
        /// Where.
        place: Place,
        /// The service it belongs to.
        service: ServiceId,
        /// Its number among its ward's; 0 for a slot.
        number: u64,
        /// When a slot begins; [`Moment::ZERO`] for a bed.
        start: Moment,
        /// Those granted with it.
        joint: Joint,
        /// Whether it is a booking at once.
        booked: bool,
        /// Its deadline.
        deadline: Moment,
        /// For whom.
        person: Option<PersonId>,
        /// By what right.
        basis: Option<Basis>,
        /// The commitment it was transferred from.
        transferred_from: Option<CommitmentId>,
        /// Whether it was granted beyond the room there was.
        overcapacity: bool,
        /// Why it was; older events do not say.
        reason: Option<Text<REASON_BYTES_MAX>>,
    } = 30,
    /// A hold became a booking.
    Booked {
        /// Which.
        commitment: CommitmentId,
        /// Its new deadline.
        deadline: Moment,
        /// For whom and by what right, where it crosses institutions.
        crossing: Option<Crossing>,
    } = 31,
    /// A hold is kept longer.
    Extended {
        /// Which.
        commitment: CommitmentId,
        /// Its new deadline.
        deadline: Moment,
    } = 32,
    /// The patient arrived.
    Arrived {
        /// Which.
        commitment: CommitmentId,
        /// Who and by what right, where it crosses institutions.
        crossing: Option<Crossing>,
    } = 33,
    /// The patient should have arrived by now.
    Overdue {
        /// Which.
        commitment: CommitmentId,
    } = 34,
    /// A facility disputes it.
    Disputed {
        /// Which.
        commitment: CommitmentId,
        /// Why; older events do not say.
        reason: Option<Text<REASON_BYTES_MAX>>,
    } = 35,
    /// It is over.
    Ended {
        /// Which.
        commitment: CommitmentId,
        /// Where it took room.
        place: Place,
        /// Its number among its ward's; 0 for a slot.
        number: u64,
        /// How it ended.
        ending: Ending,
        /// For whom it was, so that a history by person needs no second look-up.
        person: Option<PersonId>,
        /// When its slot begins; [`Moment::ZERO`] for a bed.
        start: Moment,
    } = 36,
    /// A ward said that an ended commitment's bed is free again.
    Returned {
        /// Of which service.
        service: ServiceId,
        /// The commitment's number there.
        number: u64,
    } = 37,
    /// What was entered of a booking by mistake was taken back.
    Corrected {
        /// Which.
        commitment: CommitmentId,
        /// How it had ended; none where its patient had been said to be there.
        ended: Option<Ending>,
        /// Its number in its ward from now on.
        number: u64,
        /// When something happens by itself.
        deadline: Moment,
        /// Why.
        reason: Text<REASON_BYTES_MAX>,
    } = 38,
    /// Somebody lies in the bed of another patient, who lies in theirs.
    Exchanged {
        /// Which.
        commitment: CommitmentId,
        /// For whom.
        person: Option<PersonId>,
        /// Where they lie now.
        place: Place,
        /// Its number in that ward from now on.
        number: u64,
        /// Whose place it was.
        with: CommitmentId,
    } = 39,
    /// A person was entered in the register.
    PersonRegistered {
        /// Who.
        person: PersonId,
        /// How they stand.
        standing: Standing,
    } = 50,
    /// A link leads to a person. Which, the journal never says: it could not be erased.
    PersonLinked {
        /// To whom.
        person: PersonId,
        /// Made by which key.
        version: u8,
    } = 51,
    /// Nothing leads to a person any more.
    PersonErased {
        /// To whom.
        person: PersonId,
    } = 52,
    /// Two people were found to be one.
    PersonsMerged {
        /// The one who is given up.
        person: PersonId,
        /// The one who stays.
        into: PersonId,
    } = 53,
    /// An institution says whether it answers for somebody.
    AffiliationChanged {
        /// For whom.
        person: PersonId,
        /// What it says.
        affiliation: Affiliation,
    } = 54,
    /// Somebody's credential changed.
    CredentialChanged {
        /// Whose.
        person: PersonId,
        /// Its number among theirs.
        generation: u16,
        /// How it is.
        status: CredentialStatus,
        /// Its first day without validity.
        until: Day,
    } = 55,
    /// A command of an institution's feed was taken.
    FeedTaken {
        /// Whose.
        institution: InstitutionCode,
        /// Its number.
        sequence: u64,
        /// Lines that changed something.
        changed: u32,
        /// Lines about people who are not registered.
        unknown: u32,
    } = 56,
    /// A link leads to a person no longer.
    PersonUnlinked {
        /// To whom it led.
        person: PersonId,
        /// Made by which key.
        version: u8,
    } = 57,
    /// Somebody has died, or lives and that was a mistake.
    PersonDied {
        /// Who.
        person: PersonId,
        /// Why it was recorded, where that was a mistake.
        mistake: Option<Text<REASON_BYTES_MAX>>,
    } = 58,
    /// Somebody acts for another.
    Represented(Representation) = 59,
    /// They do so no longer.
    RepresentationEnded(Representation) = 77,
    /// Somebody gave a permission.
    ConsentGranted {
        /// Under this number.
        consent: ConsentId,
        /// Who.
        person: PersonId,
        /// What for.
        purposes: Purposes,
        /// At how many institutions; 0 for all.
        institutions: u8,
        /// Until when.
        until: Moment,
        /// How.
        channel: Channel,
        /// What shows that they agreed.
        evidence: Added<Evidence>,
    } = 60,
    /// A consent was countersigned or disputed, or its dispute was closed.
    #[allow(missing_docs, reason = "the field names say it all")]
    ConsentReviewed { consent: ConsentId, person: PersonId, review: ConsentReview } = 130,
    /// Somebody withdrew a permission.
    #[allow(missing_docs, reason = "the field names say it all")]
    ConsentRevoked { consent: ConsentId, person: PersonId } = 61,
    /// Somebody was asked for a permission.
    ConsentRequested {
        /// Under this number.
        request: ConsentRequestId,
        /// Who.
        person: PersonId,
        /// Until when an answer counts.
        deadline: Moment,
    } = 62,
    /// Somebody answered.
    ConsentAnswered {
        /// Which request.
        request: ConsentRequestId,
        /// Who.
        person: PersonId,
        /// The permission they gave; none if they refused.
        consent: Option<ConsentId>,
    } = 63,
    /// Nobody answered in time.
    ConsentRequestExpired {
        /// Which request.
        request: ConsentRequestId,
        /// Who was asked.
        person: PersonId,
    } = 64,
    /// A judicial order was entered.
    OrderEntered {
        /// Under this number.
        order: OrderId,
        /// About whom.
        person: PersonId,
    } = 65,
    /// A second officer vouches for an order.
    OrderCountersigned {
        /// Which.
        order: OrderId,
        /// About whom.
        person: PersonId,
    } = 66,
    /// An order was ended before its time.
    OrderEnded {
        /// Which.
        order: OrderId,
        /// About whom.
        person: PersonId,
    } = 67,
    /// A commitment rests on another right than before.
    BasisChanged {
        /// Which.
        commitment: CommitmentId,
        /// For whom.
        person: PersonId,
        /// By what right; none when it no longer needs any.
        basis: Option<Basis>,
    } = 68,
    /// A booking waits for its person's word, since they withdrew the permission.
    Undecided {
        /// Which.
        commitment: CommitmentId,
        /// Whose word.
        person: PersonId,
        /// Until when.
        deadline: Moment,
    } = 69,
    /// An emergency across institutions must still be justified.
    JustificationOwed {
        /// Under this number.
        justification: JustificationId,
        /// For which commitment.
        commitment: CommitmentId,
        /// For whom.
        person: PersonId,
        /// Until when.
        due: Moment,
    } = 70,
    /// An emergency was justified.
    Justified {
        /// Which.
        justification: JustificationId,
        /// For whom.
        person: PersonId,
        /// Why.
        reason: JustificationReason,
    } = 71,
    /// An emergency was not justified in time.
    JustificationOverdue {
        /// Which.
        justification: JustificationId,
        /// For whom.
        person: PersonId,
    } = 72,
    /// A version of the policy came into force.
    PolicyPut {
        /// Which.
        version: PolicyVersion,
    } = 73,
    /// Something across institutions was refused because nothing permits it.
    Denied {
        /// For whom.
        person: PersonId,
        /// What was to be done.
        deed: Deed,
        /// Why not.
        denial: Denial,
        /// At which institution, where there was one.
        institution: Option<InstitutionCode>,
    } = 74,
    /// A higher feature level came into force.
    LevelRaised {
        /// Which.
        level: FeatureLevel,
    } = 75,
    /// Tokens were ended that somebody had been given before.
    LoginsEnded {
        /// Whose.
        of: Author,
    } = 76,
    /// What identifies a patient was attached, sealed.
    EnvelopeAttached {
        /// To which booking.
        commitment: CommitmentId,
        /// Whose.
        person: PersonId,
        /// SHA-256 of the sealed bytes.
        hash: [u8; 32],
    } = 80,
    /// The facility was handed an envelope.
    EnvelopeReleased {
        /// Of which booking.
        commitment: CommitmentId,
        /// Whose.
        person: PersonId,
        /// SHA-256 of the sealed bytes.
        hash: [u8; 32],
        /// By what right; none within their own institution.
        basis: Option<Basis>,
    } = 81,
    /// An envelope was destroyed.
    EnvelopeShredded {
        /// Of which booking.
        commitment: CommitmentId,
        /// Whose.
        person: PersonId,
    } = 82,
    /// Something about a person was shown.
    Disclosed {
        /// About whom.
        person: PersonId,
        /// To which institution; none for the register's own people and for the person.
        institution: Option<InstitutionCode>,
        /// What for.
        purpose: Purpose,
        /// By what right; none within their own institution.
        basis: Option<Basis>,
    } = 83,
    /// What names everybody was handed out.
    #[allow(missing_docs, reason = "its fields are those of the act `HandOut`")]
    HandedOut { extract: Extract, first: Revision, last: Revision, to: Text<2> } = 84,
    /// A list of bookings was read, or opened to a reader.
    Shown(Shown) = 85,
    /// A step of a referral.
    Referral {
        /// Which.
        referral: ReferralId,
        /// For whom.
        person: Option<PersonId>,
        /// What happened to it.
        step: Referred,
    } = 100,
}
