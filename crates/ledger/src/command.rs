//! What the log carries: one act, and who asks for it, until when, under which identity.

use crate::acts::{
    Acknowledge, AdvanceReferral, AnswerConsentRequest, AnswerOffer, Arrive, AttachEnvelope,
    Attend, BlockSlots, BookSeries, Cancel, ChangeCredential, CloseFacility, CloseReferral,
    CloseService, Confirm, ConfirmCapacity, Correct, CountBeds, CountersignOrder, DecideBooking,
    Discharge, Disclose, Dispute, EndLogins, EndOrder, EndRepresentation, EnterOrder, ErasePerson,
    Exchange, Extend, FeedAffiliations, Fulfil, GrantConsent, HandOut, Heartbeat, Hold,
    JoinWaiting, Justify, LeaveWaiting, LinkPerson, MakeOffers, MergeFacility, MergePersons,
    NoShow, OfferPlace, PublishAgenda, PublishEnvelopeKey, PutCalendar, PutFacility,
    PutInstitution, PutPolicy, PutSchedule, RaiseLevel, ReadList, RecordDeath, RegisterPerson,
    Release, ReleaseEnvelope, ReopenFacility, ReopenService, Report, RequestReferral,
    ReturnReferral, ReviewBooking, RevokeConsent, RollSchedule, SetIntake, SetModality,
    ShredEnvelope, Tell, Transfer, TriageReferral, UnlinkPerson, WithdrawAgenda,
};
use crate::words::{
    Author, FeatureLevel, Moment, PolicyVersion, Presence, Representation, RequestId,
};

/// A command: everything the ledger needs to decide, and nothing it would have to look up outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// What makes it itself when it is sent twice.
    pub request: RequestId,
    /// Refused when the log's moment is later; [`Moment::ZERO`] when the sender waits for ever.
    pub not_after: Moment,
    /// Who asks.
    pub author: Option<Author>,
    /// Where they work, and in whose name they ask.
    pub presence: Presence,
    /// The version of the policy the sender had in mind.
    pub policy: Option<PolicyVersion>,
    /// What is asked.
    pub act: Act,
}

impl Command {
    /// A command whose own numbers identify it, from nobody in particular and without deadline.
    #[must_use]
    pub const fn natural(act: Act) -> Self {
        Self {
            request: RequestId::Natural,
            not_after: Moment::ZERO,
            author: None,
            presence: Presence::NONE,
            policy: None,
            act,
        }
    }

    /// The feature level that a program must know to read this: the act's, or that of what is said
    /// of who asks.
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        let said = match self.presence {
            Presence::NONE => FeatureLevel::FIRST,
            said if said.representative.0.is_some() => FeatureLevel::REPRESENTING,
            _ => FeatureLevel::OWNING,
        };
        self.act.level().max(said)
    }

    /// The feature level that this waits for while only `in_force` is. Raising a level waits for
    /// none: every member is asked before it is proposed.
    #[must_use]
    pub fn waits_for(&self, in_force: FeatureLevel) -> Option<FeatureLevel> {
        let level = self.level();
        (level > in_force && !matches!(self.act, Act::RaiseLevel(_))).then_some(level)
    }
}

/// What is asked. Each act has a file in `acts/` with its checks in order of precedence.
/// The numbers are part of the log's format and are never used again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u16)]
pub enum Act {
    /// Time has passed; whatever is due happens.
    Tick = 1,
    /// Register an institution or rename it.
    PutInstitution(PutInstitution) = 10,
    /// Register a facility or bring its record up to date.
    PutFacility(PutFacility) = 11,
    /// Close a facility.
    CloseFacility(CloseFacility) = 12,
    /// Make a facility another one's duplicate.
    MergeFacility(MergeFacility) = 13,
    /// Close one service of a facility.
    CloseService(CloseService) = 14,
    /// Confirm how many beds a service has.
    ConfirmCapacity(ConfirmCapacity) = 15,
    /// Say whom a service takes in.
    SetIntake(SetIntake) = 16,
    /// Open a closed facility again.
    ReopenFacility(ReopenFacility) = 17,
    /// Open a closed service again.
    ReopenService(ReopenService) = 18,
    /// Publish the key to which a facility's envelopes are sealed.
    PublishEnvelopeKey(PublishEnvelopeKey) = 19,
    /// A ward's statement of its beds.
    Report(Report) = 20,
    /// A facility says that what it last said still stands.
    Heartbeat(Heartbeat) = 21,
    /// A ward says that an ended commitment's bed is free again.
    Acknowledge(Acknowledge) = 22,
    /// Somebody has counted the beds of a ward.
    CountBeds(CountBeds) = 23,
    /// Publish slots.
    PublishAgenda(PublishAgenda) = 30,
    /// Take slots out of use, or back into it.
    BlockSlots(BlockSlots) = 31,
    /// Withdraw a published agenda.
    WithdrawAgenda(WithdrawAgenda) = 32,
    /// Take places: the first candidate of each leg that has room.
    Hold(Hold) = 40,
    /// Turn a hold into a booking.
    Confirm(Confirm) = 41,
    /// Give a hold back.
    Release(Release) = 42,
    /// Keep a hold longer.
    Extend(Extend) = 43,
    /// Cancel a booking.
    Cancel(Cancel) = 44,
    /// The patient has arrived.
    Arrive(Arrive) = 45,
    /// The patient has left the bed.
    Discharge(Discharge) = 46,
    /// The visit has taken place.
    Fulfil(Fulfil) = 47,
    /// The patient did not come.
    NoShow(NoShow) = 48,
    /// Move a booking to another place in one commit.
    Transfer(Transfer) = 49,
    /// A facility disputes a commitment.
    Dispute(Dispute) = 50,
    /// Take back a status that was entered by mistake.
    Correct(Correct) = 51,
    /// Let two patients who lie in beds change places.
    Exchange(Exchange) = 52,
    /// Enter a person in the register.
    RegisterPerson(RegisterPerson) = 60,
    /// Let one more identifier lead to a person.
    LinkPerson(LinkPerson) = 61,
    /// Two people are one.
    MergePersons(MergePersons) = 62,
    /// Take away everything that leads to a person.
    ErasePerson(ErasePerson) = 63,
    /// An institution says for whom it answers.
    FeedAffiliations(FeedAffiliations) = 64,
    /// Issue, renew, replace, suspend or revoke a credential.
    ChangeCredential(ChangeCredential) = 65,
    /// Let an identifier no longer lead to a person.
    UnlinkPerson(UnlinkPerson) = 66,
    /// Somebody has died, or that was recorded by mistake.
    RecordDeath(RecordDeath) = 67,
    /// Let somebody act for another.
    Represent(Representation) = 68,
    /// Let them do so no longer.
    EndRepresentation(EndRepresentation) = 69,
    /// Give a permission.
    GrantConsent(GrantConsent) = 70,
    /// Withdraw a permission.
    RevokeConsent(RevokeConsent) = 71,
    /// Answer a consent request.
    AnswerConsentRequest(AnswerConsentRequest) = 72,
    /// Say what becomes of a booking whose permission was withdrawn.
    DecideBooking(DecideBooking) = 73,
    /// Enter a judicial order.
    EnterOrder(EnterOrder) = 74,
    /// Vouch for a judicial order as a second officer.
    CountersignOrder(CountersignOrder) = 75,
    /// End a judicial order before its time.
    EndOrder(EndOrder) = 76,
    /// Justify an emergency afterwards.
    Justify(Justify) = 77,
    /// Look whether an appointment will be lawful on its day.
    ReviewBooking(ReviewBooking) = 78,
    /// Put a new version of the policy in force.
    PutPolicy(PutPolicy) = 80,
    /// Put a higher feature level in force.
    RaiseLevel(RaiseLevel) = 81,
    /// End the tokens that somebody was given so far.
    EndLogins(EndLogins) = 82,
    /// Attach what identifies a patient, sealed, to a booking.
    AttachEnvelope(AttachEnvelope) = 90,
    /// Hand an envelope to the facility it is sealed for.
    ReleaseEnvelope(ReleaseEnvelope) = 91,
    /// Destroy an envelope.
    ShredEnvelope(ShredEnvelope) = 92,
    /// Show something about a person.
    Disclose(Disclose) = 93,
    /// Hand out what names everybody.
    HandOut(HandOut) = 94,
    /// Remember that something about a person was told.
    Tell(Tell) = 95,
    /// Remember that a facility's lists were read.
    ReadList(ReadList) = 96,
    /// Give a calendar an address, or end it.
    PutCalendar(PutCalendar) = 97,
    /// Ask for a place for somebody, and follow them until they are back.
    RequestReferral(RequestReferral) = 100,
    /// Say how urgent a referral is.
    TriageReferral(TriageReferral) = 101,
    /// Offer places for a referral, or say that there are none now.
    MakeOffers(MakeOffers) = 102,
    /// Answer an offer.
    AnswerOffer(AnswerOffer) = 103,
    /// A referral's patient is a step further.
    AdvanceReferral(AdvanceReferral) = 104,
    /// A referral is no longer asked for.
    CloseReferral(CloseReferral) = 105,
    /// Return a referral's patient to the origin, or say why not.
    ReturnReferral(ReturnReferral) = 106,
    /// Say the hours of a service.
    PutSchedule(PutSchedule) = 110,
    /// Open more days of them.
    RollSchedule(RollSchedule) = 111,
    /// A patient will come to their appointment.
    Attend(Attend) = 112,
    /// Wait for an appointment.
    JoinWaiting(JoinWaiting) = 113,
    /// Wait no longer.
    LeaveWaiting(LeaveWaiting) = 114,
    /// Hold a place for somebody who waits.
    OfferPlace(OfferPlace) = 115,
    /// Book several visits at one service.
    BookSeries(BookSeries) = 116,
    /// Hold a teleconsultation in another way.
    SetModality(SetModality) = 117,
}
