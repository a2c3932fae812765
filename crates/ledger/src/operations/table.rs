//! Every act, once: its number, who may ask for it, and the feature level that it came with.

use super::rights;
use crate::model::{Feature, FeatureLevel, Roles};
use crate::state::Step;
use crate::{Done, Refusal};

/// Hands the list of acts to a macro: `number Name: ROLES, Feature;`. The numbers are part of the
/// log's format and are never used again.
#[macro_export]
#[rustfmt::skip]
macro_rules! each_act {
    ($make:ident) => { $make! {
    /// Register an institution or rename it.
    10 PutInstitution: ANYBODY, Base;
    /// Register a facility or bring its record up to date.
    11 PutFacility: ANYBODY, Base;
    /// Close a facility.
    12 CloseFacility: ANYBODY, Base;
    /// Make a facility another one's duplicate.
    13 MergeFacility: ANYBODY, Base;
    /// Close one service of a facility.
    14 CloseService: ANYBODY, Base;
    /// Confirm how many beds a service has.
    15 ConfirmCapacity: ANYBODY, Base;
    /// Say whom a service takes in.
    16 SetIntake: FACILITIES, Base;
    /// Open a closed facility again.
    17 ReopenFacility: ANYBODY, Base;
    /// Open a closed service again.
    18 ReopenService: ANYBODY, Base;
    /// Publish the key to which a facility's envelopes are sealed.
    19 PublishEnvelopeKey: FACILITIES, Base;
    /// A ward's statement of its beds.
    20 Report: ANYBODY, Base;
    /// A facility says that what it last said still stands.
    21 Heartbeat: ANYBODY, Base;
    /// A ward says that an ended commitment's bed is free again.
    22 Acknowledge: ANYBODY, Base;
    /// Somebody has counted the beds of a ward.
    23 CountBeds: ANYBODY, BedCounts;
    /// Publish slots.
    30 PublishAgenda: ANYBODY, Base;
    /// Take slots out of use, or back into it.
    31 BlockSlots: ANYBODY, Base;
    /// Withdraw a published agenda.
    32 WithdrawAgenda: ANYBODY, Base;
    /// Take places: the first candidate of each leg that has room.
    40 Hold: ANYBODY, Base;
    /// Turn a hold into a booking.
    41 Confirm: ANYBODY, Base;
    /// Give a hold back.
    42 Release: ANYBODY, Base;
    /// Keep a hold longer.
    43 Extend: ANYBODY, Base;
    /// Cancel a booking.
    44 Cancel: ANYBODY, Base;
    /// The patient has arrived.
    45 Arrive: ANYBODY, Base;
    /// The patient has left the bed.
    46 Discharge: ANYBODY, Base;
    /// The visit has taken place.
    47 Fulfil: ANYBODY, Base;
    /// The patient did not come.
    48 NoShow: ANYBODY, Base;
    /// Move a booking to another place in one commit.
    49 Transfer: ANYBODY, Base;
    /// A facility disputes a commitment.
    50 Dispute: ANYBODY, Base;
    /// Take back a status that was entered by mistake.
    51 Correct: STAFF, Corrections;
    /// Let two patients who lie in beds change places.
    52 Exchange: ANYBODY, PatientConflicts;
    /// Enter a person in the register.
    60 RegisterPerson: ANYBODY, Base;
    /// Let one more identifier lead to a person.
    61 LinkPerson: ANYBODY, Base;
    /// Two people are one.
    62 MergePersons: ANYBODY, Base;
    /// Take away everything that leads to a person.
    63 ErasePerson: ANYBODY, Base;
    /// An institution says for whom it answers.
    64 FeedAffiliations: ANYBODY, Base;
    /// Issue, renew, replace, suspend or revoke a credential.
    65 ChangeCredential: ANYBODY, Base;
    /// Let an identifier no longer lead to a person.
    66 UnlinkPerson: ANYBODY, Base;
    /// Somebody has died, or that was recorded by mistake.
    67 RecordDeath: STAFF, PatientConflicts;
    /// Let somebody act for another.
    68 Represent: STAFF, Representatives;
    /// Let them do so no longer.
    69 EndRepresentation: PATIENTS, Representatives;
    /// Give a permission.
    70 GrantConsent: PATIENTS, Base;
    /// Withdraw a permission.
    71 RevokeConsent: PATIENTS, Base;
    /// Answer a consent request.
    72 AnswerConsentRequest: PATIENTS, Base;
    /// Say what becomes of a booking whose permission was withdrawn.
    73 DecideBooking: PATIENTS, Base;
    /// Enter a judicial order.
    74 EnterOrder: ANYBODY, Base;
    /// Vouch for a judicial order as a second officer.
    75 CountersignOrder: ANYBODY, Base;
    /// End a judicial order before its time.
    76 EndOrder: ANYBODY, Base;
    /// Justify an emergency afterwards.
    77 Justify: NAMED, Base;
    /// Look whether an appointment will be lawful on its day.
    78 ReviewBooking: SEEKERS, Base;
    /// Confirm a colleague's statement that a person consented.
    130 CountersignConsent: STAFF, ConsentEvidence;
    /// Report that the person did not give a consent.
    131 DisputeConsent: PATIENTS, ConsentEvidence;
    /// Close that report.
    132 CloseConsentDispute: AUDITORS, ConsentEvidence;
    /// Put a new version of the policy in force.
    80 PutPolicy: OPERATORS, Base;
    /// Put a higher feature level in force.
    81 RaiseLevel: OPERATORS, Base;
    /// End the tokens that somebody was given so far.
    82 EndLogins: NAMED, TokenRevocation;
    /// Attach what identifies a patient, sealed, to a booking.
    90 AttachEnvelope: ANYBODY, Base;
    /// Hand an envelope to the facility it is sealed for.
    91 ReleaseEnvelope: FACILITY, Base;
    /// Destroy an envelope.
    92 ShredEnvelope: ANYBODY, Base;
    /// Show something about a person.
    93 Disclose: ANYBODY, Base;
    /// Hand out what names everybody.
    94 HandOut: REGISTER, OwnershipChecks;
    /// Remember that something about a person was told.
    95 Tell: ANYBODY, OwnershipChecks;
    /// Remember that a facility's lists were read.
    96 ReadList: ANYBODY, ListReadAudit;
    /// Give a calendar an address, or end it.
    97 PutCalendar: PATIENTS, CalendarFeeds;
    /// Ask for a place for somebody, and follow them until they are back.
    100 RequestReferral: PATIENTS, Base;
    /// Say how urgent a referral is.
    101 TriageReferral: STAFF, Base;
    /// Offer places for a referral, or say that there are none now.
    102 MakeOffers: SEEKERS, Base;
    /// Answer an offer.
    103 AnswerOffer: FACILITIES, Base;
    /// A referral's patient is a step further.
    104 AdvanceReferral: PATIENTS, Base;
    /// A referral is no longer asked for.
    105 CloseReferral: PATIENTS, Base;
    /// Return a referral's patient to the origin, or say why not.
    106 ReturnReferral: STAFF, Base;
    /// Say the hours of a service.
    110 PutSchedule: ANYBODY, Schedules;
    /// Open more days of them.
    111 RollSchedule: ANYBODY, Schedules;
    /// A patient will come to their appointment.
    112 Attend: ANYBODY, Schedules;
    /// Wait for an appointment.
    113 JoinWaiting: PATIENTS, Schedules;
    /// Wait no longer.
    114 LeaveWaiting: ANYBODY, Schedules;
    /// Hold a place for somebody who waits.
    115 OfferPlace: ANYBODY, Schedules;
    /// Book several visits at one service.
    116 BookSeries: ANYBODY, Schedules;
    /// Hold a teleconsultation in another way.
    117 SetModality: STAFF, Quotas;
    /// Cancel a visit and the following visits of its series.
    118 CancelSeries: ANYBODY, LinkedSeries;
    /// Move a visit and the following visits of its series.
    119 TransferSeries: ANYBODY, LinkedSeries;
    } };
}

macro_rules! declare {
    ($($(#[$about:meta])* $number:literal $name:ident: $roles:ident, $feature:ident;)*) => {
        /// What is asked. Each act has a file in `acts/` with its checks in order of precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Digestible)]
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
                    $(Self::$name(_) => (rights::$roles, Feature::$feature.level()),)*
                }
            }
        }
    };
}

each_act!(declare);
