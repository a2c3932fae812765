//! Every act, once: its number, who may ask for it, and the feature level that it came with.

use super::rights;
use crate::state::Step;
use crate::words::{FeatureLevel, Roles};
use crate::{Done, Refusal};

/// Hands the list of acts to a macro: `number Name: ROLES, LEVEL;`. The numbers are part of the
/// log's format and are never used again.
#[macro_export]
#[rustfmt::skip]
macro_rules! each_act {
    ($make:ident) => { $make! {
    /// Register an institution or rename it.
    10 PutInstitution: ANYBODY, FIRST;
    /// Register a facility or bring its record up to date.
    11 PutFacility: ANYBODY, FIRST;
    /// Close a facility.
    12 CloseFacility: ANYBODY, FIRST;
    /// Make a facility another one's duplicate.
    13 MergeFacility: ANYBODY, FIRST;
    /// Close one service of a facility.
    14 CloseService: ANYBODY, FIRST;
    /// Confirm how many beds a service has.
    15 ConfirmCapacity: ANYBODY, FIRST;
    /// Say whom a service takes in.
    16 SetIntake: FACILITIES, FIRST;
    /// Open a closed facility again.
    17 ReopenFacility: ANYBODY, FIRST;
    /// Open a closed service again.
    18 ReopenService: ANYBODY, FIRST;
    /// Publish the key to which a facility's envelopes are sealed.
    19 PublishEnvelopeKey: FACILITIES, FIRST;
    /// A ward's statement of its beds.
    20 Report: ANYBODY, FIRST;
    /// A facility says that what it last said still stands.
    21 Heartbeat: ANYBODY, FIRST;
    /// A ward says that an ended commitment's bed is free again.
    22 Acknowledge: ANYBODY, FIRST;
    /// Somebody has counted the beds of a ward.
    23 CountBeds: ANYBODY, COUNTING;
    /// Publish slots.
    30 PublishAgenda: ANYBODY, FIRST;
    /// Take slots out of use, or back into it.
    31 BlockSlots: ANYBODY, FIRST;
    /// Withdraw a published agenda.
    32 WithdrawAgenda: ANYBODY, FIRST;
    /// Take places: the first candidate of each leg that has room.
    40 Hold: ANYBODY, FIRST;
    /// Turn a hold into a booking.
    41 Confirm: ANYBODY, FIRST;
    /// Give a hold back.
    42 Release: ANYBODY, FIRST;
    /// Keep a hold longer.
    43 Extend: ANYBODY, FIRST;
    /// Cancel a booking.
    44 Cancel: ANYBODY, FIRST;
    /// The patient has arrived.
    45 Arrive: ANYBODY, FIRST;
    /// The patient has left the bed.
    46 Discharge: ANYBODY, FIRST;
    /// The visit has taken place.
    47 Fulfil: ANYBODY, FIRST;
    /// The patient did not come.
    48 NoShow: ANYBODY, FIRST;
    /// Move a booking to another place in one commit.
    49 Transfer: ANYBODY, FIRST;
    /// A facility disputes a commitment.
    50 Dispute: ANYBODY, FIRST;
    /// Take back a status that was entered by mistake.
    51 Correct: STAFF, CORRECTING;
    /// Let two patients who lie in beds change places.
    52 Exchange: ANYBODY, MINDING;
    /// Enter a person in the register.
    60 RegisterPerson: ANYBODY, FIRST;
    /// Let one more identifier lead to a person.
    61 LinkPerson: ANYBODY, FIRST;
    /// Two people are one.
    62 MergePersons: ANYBODY, FIRST;
    /// Take away everything that leads to a person.
    63 ErasePerson: ANYBODY, FIRST;
    /// An institution says for whom it answers.
    64 FeedAffiliations: ANYBODY, FIRST;
    /// Issue, renew, replace, suspend or revoke a credential.
    65 ChangeCredential: ANYBODY, FIRST;
    /// Let an identifier no longer lead to a person.
    66 UnlinkPerson: ANYBODY, FIRST;
    /// Somebody has died, or that was recorded by mistake.
    67 RecordDeath: STAFF, MINDING;
    /// Let somebody act for another.
    68 Represent: STAFF, REPRESENTING;
    /// Let them do so no longer.
    69 EndRepresentation: PATIENTS, REPRESENTING;
    /// Give a permission.
    70 GrantConsent: PATIENTS, FIRST;
    /// Withdraw a permission.
    71 RevokeConsent: PATIENTS, FIRST;
    /// Answer a consent request.
    72 AnswerConsentRequest: PATIENTS, FIRST;
    /// Say what becomes of a booking whose permission was withdrawn.
    73 DecideBooking: PATIENTS, FIRST;
    /// Enter a judicial order.
    74 EnterOrder: ANYBODY, FIRST;
    /// Vouch for a judicial order as a second officer.
    75 CountersignOrder: ANYBODY, FIRST;
    /// End a judicial order before its time.
    76 EndOrder: ANYBODY, FIRST;
    /// Justify an emergency afterwards.
    77 Justify: NAMED, FIRST;
    /// Look whether an appointment will be lawful on its day.
    78 ReviewBooking: SEEKERS, FIRST;
    /// Put a new version of the policy in force.
    80 PutPolicy: OPERATORS, FIRST;
    /// Put a higher feature level in force.
    81 RaiseLevel: OPERATORS, FIRST;
    /// End the tokens that somebody was given so far.
    82 EndLogins: NAMED, ENDING_LOGINS;
    /// Attach what identifies a patient, sealed, to a booking.
    90 AttachEnvelope: ANYBODY, FIRST;
    /// Hand an envelope to the facility it is sealed for.
    91 ReleaseEnvelope: FACILITY, FIRST;
    /// Destroy an envelope.
    92 ShredEnvelope: ANYBODY, FIRST;
    /// Show something about a person.
    93 Disclose: ANYBODY, FIRST;
    /// Hand out what names everybody.
    94 HandOut: REGISTER, OWNING;
    /// Remember that something about a person was told.
    95 Tell: ANYBODY, OWNING;
    /// Remember that a facility's lists were read.
    96 ReadList: ANYBODY, SHOWING;
    /// Give a calendar an address, or end it.
    97 PutCalendar: PATIENTS, SHOWING;
    /// Ask for a place for somebody, and follow them until they are back.
    100 RequestReferral: PATIENTS, FIRST;
    /// Say how urgent a referral is.
    101 TriageReferral: STAFF, FIRST;
    /// Offer places for a referral, or say that there are none now.
    102 MakeOffers: SEEKERS, FIRST;
    /// Answer an offer.
    103 AnswerOffer: FACILITIES, FIRST;
    /// A referral's patient is a step further.
    104 AdvanceReferral: PATIENTS, FIRST;
    /// A referral is no longer asked for.
    105 CloseReferral: PATIENTS, FIRST;
    /// Return a referral's patient to the origin, or say why not.
    106 ReturnReferral: STAFF, FIRST;
    /// Say the hours of a service.
    110 PutSchedule: ANYBODY, SCHEDULING;
    /// Open more days of them.
    111 RollSchedule: ANYBODY, SCHEDULING;
    /// A patient will come to their appointment.
    112 Attend: ANYBODY, SCHEDULING;
    /// Wait for an appointment.
    113 JoinWaiting: PATIENTS, SCHEDULING;
    /// Wait no longer.
    114 LeaveWaiting: ANYBODY, SCHEDULING;
    /// Hold a place for somebody who waits.
    115 OfferPlace: ANYBODY, SCHEDULING;
    /// Book several visits at one service.
    116 BookSeries: ANYBODY, SCHEDULING;
    /// Hold a teleconsultation in another way.
    117 SetModality: STAFF, QUOTAS;
    } };
}

macro_rules! declare {
    ($($(#[$about:meta])* $number:literal $name:ident: $roles:ident, $level:ident;)*) => {
        /// What is asked. Each act has a file in `acts/` with its checks in order of precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        #[repr(u16)]
        pub enum Act {
            /// Time has passed; whatever is due happens.
            Tick = 1,
            $($(#[$about])* $name(super::$name) = $number,)*
        }

        impl Act {
            /// Asks the act: its checks, then its writes.
            pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
                match self {
                    Self::Tick => Ok(Done::Plain),
                    $(Self::$name(act) => act.apply(step),)*
                }
            }

            /// The roles and the level of its row.
            pub(super) const fn listed(&self) -> (Roles, FeatureLevel) {
                match self {
                    Self::Tick => (rights::ANYBODY, FeatureLevel::FIRST),
                    $(Self::$name(_) => (rights::$roles, FeatureLevel::$level),)*
                }
            }
        }
    };
}

each_act!(declare);
