//! Why a command was refused. The numbers are published and never used again.

use crate::bound::Bound;
use crate::model::numbered::numbered;
use crate::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use alloc::vec::Vec;

/// Hands the list of refusals to a macro: `number Name { number mode field: Type, … }`, where a
/// mode is `one`, `maybe` or `many`. Whoever stores or tells refusals derives it from this list.
/// Each stands one to one for a reason in `proto/cupo/v1/reason.proto`, under its number.
#[macro_export]
#[rustfmt::skip]
macro_rules! refusals {
    ($make:ident) => { $make! {
pub enum Refusal {
    /// A check that ought to hold did not; the state is unchanged, and operators are told.
    1 Internal,

    // Identity and time.
    /// The request is older than the ledger remembers, so it may have been carried out before.
    10 RequestTooOld,
    /// The request's own clock is too far ahead.
    11 RequestFromFuture,
    /// The request's id is no UUIDv7, or its sequence in a stream is beyond any that could be
    /// real.
    12 RequestMalformed,
    /// The same id came with another body.
    13 RequestReused,
    /// The command waited past its sender's deadline.
    14 TooLate,
    /// As many bulk streams as are remembered were used in the last minutes.
    15 TooManyStreams,
    /// What is asked for belongs to a feature level that is not in force yet.
    16 UpgradeUnfinished {
        /// The level.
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
    /// The codes given belong to different facilities; merge them first.
    25 CodesDisagree {
        /// One of them.
        1 one one: Clues,
        /// Another.
        2 one other: Clues,
    },
    /// It has live commitments, which would be stranded.
    26 HasCommitments {
        /// How many.
        1 one count: u32,
        /// The first of them.
        2 many named: CommitmentId,
    },
    /// A service cannot change from beds to slots or to another kind of either.
    27 KindFixed,
    /// A bound of the catalogue is met.
    28 CatalogueFull {
        /// What there is too much of.
        1 one bound: Bound,
    },
    /// A number in the command is out of its bounds.
    29 OutOfBounds {
        /// Which.
        1 one bound: Bound,
    },
    /// A facility cannot be merged into itself.
    30 SameFacility,

    // Reports.
    /// The service has no beds to report, or no agenda to publish.
    40 WrongKind,
    /// The report speaks of another incarnation of the cluster.
    41 OtherIncarnation {
        /// This one.
        1 one incarnation: u64,
    },
    /// The report accounts for less than the last one did.
    42 WatermarkWentBack {
        /// The last one's.
        1 one accounted_through: u64,
    },
    /// The report accounts for commitments that were never granted.
    43 WatermarkAhead {
        /// The newest commitment's number.
        1 one last_number: u64,
    },
    /// The numbers of the report contradict each other.
    44 Inconsistent {
        /// Which.
        1 one bound: Bound,
    },
    /// Nobody has confirmed how many beds the service has.
    46 CapacityUnconfirmed,
    /// The acknowledgement speaks of a place that the last word already gives as free, or that
    /// was
    /// never accounted for.
    47 NothingToReturn,
    /// The facility has said nothing yet.
    48 NeverReported,
    /// The beds were counted at a moment that has not come, or before they were counted last.
    49 CountedOutside {
        /// When they were counted last.
        1 one from: Moment,
        /// The present moment.
        2 one until: Moment,
    },

    // Places.
    /// No such agenda.
    60 UnknownAgenda,
    /// No such slot.
    61 UnknownSlot,
    /// The slot has begun.
    62 SlotBegun,
    /// The slot or bed is blocked.
    63 Blocked,
    /// The facility has not been heard of for too long.
    64 StaleFacility,
    /// Somebody else has it: no candidate has room.
    65 Taken,
    /// The slots overlap slots that the service already has.
    66 AgendaOverlaps {
        /// With this agenda.
        1 one agenda: AgendaId,
    },
    /// The hours of the service have changed since they were read.
    67 ScheduleMoved,
    /// People are booked at times that the new hours do not have.
    68 WouldStrand {
        /// How many holds and bookings.
        1 one count: u32,
        /// The first of them.
        2 many named: CommitmentId,
    },
    /// The service has not said its hours.
    69 NoSchedule,
    /// The person is not on the waiting list, or does not wait for this.
    70 NotWaiting,
    /// A visit of a series cannot be booked, and none was.
    71 SeriesBroken {
        /// When it would begin.
        1 one starts: Moment,
    },
    /// The slot is kept for another channel or kind of visit.
    72 OtherQuota,
    /// The appointments are at different services, or at the same time.
    73 NotExchangeable,
    /// The booking is no teleconsultation.
    74 NotRemote,
    /// The slot's practitioner has a patient in another service at that time.
    75 PractitionerBusy,
    /// The patient already has the maximum number of visits to this service on that day.
    76 TooManyVisits {
        /// Those visits.
        1 many booking: CommitmentId,
    },
    /// The booking is not part of a series.
    77 NotInSeries,

    // Commitments.
    /// No such commitment was ever granted.
    80 UnknownCommitment,
    /// It ended long ago; its history has the rest.
    81 Forgotten,
    /// It was granted to another author.
    82 NotYours,
    /// The fencing number is not the commitment's.
    83 FencingMismatch {
        /// The commitment's.
        1 one fencing: Revision,
    },
    /// The hold's deadline has passed.
    84 Expired,
    /// The hold was given back.
    85 AlreadyReleased,
    /// It is a booking already.
    86 AlreadyBooked,
    /// It was cancelled.
    87 AlreadyCancelled,
    /// The patient has arrived already.
    88 AlreadyArrived,
    /// It ended in another way.
    89 AlreadyEnded,
    /// It is a hold; confirm it first.
    90 NotBooked,
    /// The patient has not arrived.
    91 NotArrived,
    /// The slot has not begun.
    92 SlotNotBegun,
    /// The ledger has as many commitments as it may.
    93 TooManyCommitments,
    /// Overcapacity needs an author and a reason.
    94 ReasonMissing,
    /// It was granted with others that stand: a move would part them, and whoever cancels one
    /// later
    /// would leave the other.
    95 GrantedTogether,
    /// The person has a hold of a place of this kind already: one at a time is kept from
    /// others.
    96 HoldsAnother {
        /// The oldest such hold; none when the same command takes another bed of this kind.
        1 maybe hold: CommitmentId,
    },
    /// The appointment is too far ahead to have taken place, or its patient to be there.
    97 TooEarly {
        /// When it begins.
        1 one starts: Moment,
    },
    /// The person has a place in this slot already.
    98 SlotTwice {
        /// Which; none where the same command takes it.
        1 many booking: CommitmentId,
    },
    /// Its place was given to somebody else after it ended.
    99 GivenAway,
    /// The person is booked already where they cannot be at both: in a bed of the same kind, or at
    /// a visit at the same time. Another is taken only on purpose.
    100 HasAnother {
        /// Which; none where the same command takes it.
        1 many booking: CommitmentId,
    },
    /// Both lie in the same ward, which gives out its own beds.
    101 SameWard,
    /// What is said to be a mistake is not recorded of the booking, or no longer.
    102 NotRecorded,
    /// Another slot that was booked with this one has no free slot at the new time.
    103 SideCannotFollow,

    // People.
    /// No such person.
    110 UnknownPerson,
    /// The number or the link belongs to another person; where they are the same, merge them.
    111 PersonTaken,
    /// They are the same person already.
    112 SamePerson,
    /// The person is known for the time being only; merge them into a registered one first.
    113 PersonTemporary,
    /// Nothing leads to the person any more.
    114 PersonErased,
    /// Policy asks for whom the place is.
    115 PersonMissing,
    /// Lines of the feed are missing before these.
    116 FeedGap {
        /// The number that comes next.
        1 one expected: u64,
    },
    /// The person has no credential, or one that this cannot be done to.
    117 CredentialIs {
        /// How it is; none when there is none.
        1 maybe status: CredentialStatus,
    },
    /// Those of that age may not enrol yet.
    118 CohortClosed {
        /// From when they may; [`Moment::MAX`] when no date is set.
        1 one opens: Moment,
    },
    /// The person has died.
    119 PersonDied,
    /// The one does not act for the other, or no longer.
    120 NotRepresented,
    /// A representative asks for what the person alone decides.
    121 OnlyThePerson,

    // Permission.
    /// The facility is of another institution than the person's, and nothing permits it: ask
    /// them.
    130 NeedsPermission {
        /// The facility's institution.
        1 one institution: InstitutionCode,
        /// What for.
        2 one purpose: Purpose,
    },
    /// What permits it ends before the visit.
    131 PermissionTooShort {
        /// When it ends.
        1 one until: Moment,
    },
    /// What would permit it counts only from a later day.
    132 NotYetLawful {
        /// From when.
        1 one from: Moment,
    },
    /// The order has not been countersigned.
    133 NotCountersigned {
        /// Which.
        1 one order: OrderId,
    },
    /// The person has been asked and has not answered.
    134 AwaitingAnswer {
        /// In which request.
        1 one request: ConsentRequestId,
    },
    /// No such consent.
    135 UnknownConsent,
    /// The consent was withdrawn, or has run out.
    136 ConsentOver,
    /// No such judicial order.
    137 UnknownOrder,
    /// The order was ended, or has run out.
    138 OrderOver,
    /// The second signature must be another officer's.
    139 SameOfficer,
    /// No such consent request, or its time is over.
    140 UnknownConsentRequest,
    /// Nothing about this booking waits for its person's word.
    141 NothingToDecide,
    /// No such justification is owed.
    142 UnknownJustification,
    /// The policy has changed since.
    143 PolicyMoved {
        /// The version in force.
        1 one current: PolicyVersion,
    },
    /// It must be said who does this, in a role that may.
    144 RoleMissing,
    /// What is not done with the person's own credential needs a witness.
    145 WitnessMissing,
    /// Nothing is attached to the booking.
    146 NoEnvelope,
    /// The envelope is sealed to a key that is none of the facility's.
    147 WrongEnvelopeKey,
    /// It is about another person than the one in whose name it is asked, or that was not said.
    148 OtherPerson,
    /// What permitted the booking is gone, and its person has yet to say whether it stands.
    149 AwaitingDecision {
        /// The booking.
        1 one booking: CommitmentId,
        /// The facility's institution.
        2 one institution: InstitutionCode,
        /// Until when they may say so.
        3 one until: Moment,
    },

    // Referrals.
    /// No such referral was ever requested.
    160 UnknownReferral,
    /// The referral is closed.
    161 ReferralClosed {
        /// Why.
        1 one reason: CloseReason,
    },
    /// The referral has changed since; look again.
    162 ReferralMoved {
        /// Its round now.
        1 one round: u32,
    },
    /// Not at this stage of the referral.
    163 WrongStage {
        /// Its stage.
        1 one stage: Stage,
    },
    /// No such offer, or one that is over and was forgotten.
    164 UnknownOffer,
    /// The offer is over.
    165 OfferOver {
        /// What became of it.
        1 one answer: OfferAnswer,
    },
    /// The service was passed over in this search; widen it first.
    166 PassedOver {
        /// Which.
        1 one service: ServiceId,
    },
    /// The person holds a place of this kind already, by another referral.
    167 AlreadyHeld {
        /// Which.
        1 one referral: ReferralId,
    },
    /// Facilities are told instead of asked in an emergency only.
    168 NotAnEmergency,
    /// The ward's last places are kept for its own institution's people.
    169 Reserved,
    /// The hold belongs to a referral: answer its offer, or close it.
    170 OfReferral {
        /// Which.
        1 one referral: ReferralId,
    },
    /// There are as many referrals as there may be.
    171 TooManyReferrals,
    /// The place of a return is at the origin.
    172 NotTheOrigin,
}
    } };
}

#[allow(non_camel_case_types, reason = "a mode of the list above")]
type one<T> = T;
#[allow(non_camel_case_types, reason = "a mode of the list above")]
type maybe<T> = Option<T>;
#[allow(non_camel_case_types, reason = "a mode of the list above")]
type many<T> = Vec<T>;

macro_rules! define {
    (pub enum Refusal { $($(#[$about:meta])* $number:literal $name:ident
        $({ $($(#[$which:meta])* $_key:literal $mode:ident $field:ident: $type:ty,)* })?,
    )* }) => {
        /// Why a command was refused. One list for all commands: the same refusal means the same
        /// everywhere. Each act's file names the refusals it gives, in order of precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Digestible)]
        #[repr(u16)]
        pub enum Refusal {
            $($(#[$about])* $name $({ $($(#[$which])* $field: $mode<$type>,)* })? = $number,)*
        }

        impl Refusal {
            /// Its published number.
            #[must_use]
            pub const fn number(&self) -> u16 {
                match self { $(Self::$name { .. } => $number,)* }
            }
        }
    };
}
refusals!(define);

impl Refusal {
    /// What the law had against it, if it was the law. Such a refusal is remembered as an event:
    /// somebody tried.
    #[must_use]
    pub const fn denial(&self) -> Option<Denial> {
        Some(match self {
            Self::NeedsPermission { .. } | Self::AwaitingDecision { .. } => Denial::NoPermission,
            Self::PermissionTooShort { .. } => Denial::TooShort,
            Self::NotYetLawful { .. } => Denial::NotYetLawful,
            Self::NotCountersigned { .. } => Denial::NotCountersigned,
            Self::AwaitingAnswer { .. } => Denial::Unanswered,
            _ => return None,
        })
    }
}

/// What the law had against a deed across institutions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Denial {
    /// Nothing permits it.
    NoPermission = 1,
    /// What permits it ends too early.
    TooShort = 2,
    /// What would permit it counts only from a later day.
    NotYetLawful = 3,
    /// The order has not been countersigned.
    NotCountersigned = 4,
    /// The person has not answered.
    Unanswered = 5,
}

numbered!(Denial: NoPermission, TooShort, NotYetLawful, NotCountersigned, Unanswered);
