//! The table of all operations, with each one's number, allowed roles and feature.

use super::rights;
use crate::model::{Feature, FeatureLevel, Roles};
use crate::state::Step;
use crate::{Done, Refusal};

/// Passes the list of operations to another macro, as `number Name: ROLES, Feature;`. The numbers
/// are part of the log format and are never reused.
#[macro_export]
#[rustfmt::skip]
macro_rules! each_act {
    ($make:ident) => { $make! {
    /// Register an institution or rename it.
    10 PutInstitution: ANYBODY, Base;
    /// Register or update a facility.
    11 PutFacility: ANYBODY, Base;
    /// Close a facility.
    12 CloseFacility: ANYBODY, Base;
    /// Merge a duplicate facility into another.
    13 MergeFacility: ANYBODY, Base;
    /// Close one service of a facility.
    14 CloseService: ANYBODY, Base;
    /// Confirm how many beds a service has.
    15 ConfirmCapacity: ANYBODY, Base;
    /// Set a service's admission rules.
    16 SetIntake: FACILITIES, Base;
    /// Reopen a closed facility.
    17 ReopenFacility: ANYBODY, Base;
    /// Reopen a closed service.
    18 ReopenService: ANYBODY, Base;
    /// Publish a facility's public key for encrypting envelopes.
    19 PublishEnvelopeKey: FACILITIES, Base;
    /// Report a ward's beds.
    20 Report: ANYBODY, Base;
    /// Confirm that a facility's last reports are still accurate.
    21 Heartbeat: ANYBODY, Base;
    /// Acknowledge that an ended commitment's bed is free again.
    22 Acknowledge: ANYBODY, Base;
    /// Record a manual bed count.
    23 CountBeds: ANYBODY, BedCounts;
    /// Publish slots.
    30 PublishAgenda: ANYBODY, Base;
    /// Block or unblock slots.
    31 BlockSlots: ANYBODY, Base;
    /// Withdraw a published agenda.
    32 WithdrawAgenda: ANYBODY, Base;
    /// Hold or book the first available candidate of each item.
    40 Hold: ANYBODY, Base;
    /// Turn a hold into a booking.
    41 Confirm: ANYBODY, Base;
    /// Release a hold.
    42 Release: ANYBODY, Base;
    /// Extend a hold.
    43 Extend: ANYBODY, Base;
    /// Cancel a booking.
    44 Cancel: ANYBODY, Base;
    /// Record a patient's arrival.
    45 Arrive: ANYBODY, Base;
    /// Discharge a patient.
    46 Discharge: ANYBODY, Base;
    /// Complete a visit.
    47 Fulfil: ANYBODY, Base;
    /// Record a no-show.
    48 NoShow: ANYBODY, Base;
    /// Move a booking to another place in one commit.
    49 Transfer: ANYBODY, Base;
    /// Record a facility's dispute of a commitment.
    50 Dispute: ANYBODY, Base;
    /// Undo a booking status that was entered by mistake.
    51 Correct: STAFF, Corrections;
    /// Exchange the beds or appointments of two patients.
    52 Exchange: ANYBODY, PatientConflicts;
    /// Register a person.
    60 RegisterPerson: ANYBODY, Base;
    /// Link another identifier to a person.
    61 LinkPerson: ANYBODY, Base;
    /// Merge two records of the same person.
    62 MergePersons: ANYBODY, Base;
    /// Erase a person's identifying data.
    63 ErasePerson: ANYBODY, Base;
    /// Import an institution's affiliation data.
    64 FeedAffiliations: ANYBODY, Base;
    /// Issue, renew, replace, suspend or revoke a credential.
    65 ChangeCredential: ANYBODY, Base;
    /// Unlink an identifier from a person.
    66 UnlinkPerson: ANYBODY, Base;
    /// Record a death, or undo a mistaken death record.
    67 RecordDeath: STAFF, PatientConflicts;
    /// Add a representative.
    68 Represent: STAFF, Representatives;
    /// End a representation.
    69 EndRepresentation: PATIENTS, Representatives;
    /// Record a consent.
    70 GrantConsent: PATIENTS, Base;
    /// Revoke a consent.
    71 RevokeConsent: PATIENTS, Base;
    /// Answer a consent request.
    72 AnswerConsentRequest: PATIENTS, Base;
    /// Keep or release a booking that lost its legal basis.
    73 DecideBooking: PATIENTS, Base;
    /// Enter a judicial order.
    74 EnterOrder: ANYBODY, Base;
    /// Countersign a judicial order.
    75 CountersignOrder: ANYBODY, Base;
    /// End a judicial order early.
    76 EndOrder: ANYBODY, Base;
    /// Justify an emergency afterwards.
    77 Justify: NAMED, Base;
    /// Check that an appointment will have a legal basis on its day.
    78 ReviewBooking: SEEKERS, Base;
    /// Confirm a colleague's statement that a person consented.
    130 CountersignConsent: STAFF, ConsentEvidence;
    /// Report that the person did not give a consent.
    131 DisputeConsent: PATIENTS, ConsentEvidence;
    /// Close a consent dispute.
    132 CloseConsentDispute: AUDITORS, ConsentEvidence;
    /// Set a new version of the policy.
    80 PutPolicy: OPERATORS, Base;
    /// Raise the feature level.
    81 RaiseLevel: OPERATORS, Base;
    /// Revoke a caller's existing tokens.
    82 EndLogins: NAMED, TokenRevocation;
    /// Attach a patient's encrypted identity to a booking.
    90 AttachEnvelope: ANYBODY, Base;
    /// Release an envelope to its facility.
    91 ReleaseEnvelope: FACILITY, Base;
    /// Destroy an envelope.
    92 ShredEnvelope: ANYBODY, Base;
    /// Authorise and record a disclosure of personal data.
    93 Disclose: ANYBODY, Base;
    /// Record a bulk export.
    94 HandOut: REGISTER, OwnershipChecks;
    /// Record a read of personal data that needed no legal basis.
    95 Tell: ANYBODY, OwnershipChecks;
    /// Audit a read of a facility's lists.
    96 ReadList: ANYBODY, ListReadAudit;
    /// Create, replace or remove a calendar feed.
    97 PutCalendar: PATIENTS, CalendarFeeds;
    /// Request a referral.
    100 RequestReferral: PATIENTS, Base;
    /// Set a referral's triage level.
    101 TriageReferral: STAFF, Base;
    /// Make offers for a referral, or record that none was possible.
    102 MakeOffers: SEEKERS, Base;
    /// Answer an offer.
    103 AnswerOffer: FACILITIES, Base;
    /// Advance a referral to a later stage.
    104 AdvanceReferral: PATIENTS, Base;
    /// Close a referral early.
    105 CloseReferral: PATIENTS, Base;
    /// Refer a patient back to the origin, or waive the return.
    106 ReturnReferral: STAFF, Base;
    /// Set a service's schedule.
    110 PutSchedule: ANYBODY, Schedules;
    /// Advance a service's booking horizon.
    111 RollSchedule: ANYBODY, Schedules;
    /// Confirm attendance at an appointment.
    112 Attend: ANYBODY, Schedules;
    /// Join a waiting list.
    113 JoinWaiting: PATIENTS, Schedules;
    /// Leave a waiting list.
    114 LeaveWaiting: ANYBODY, Schedules;
    /// Offer a slot to a patient on a waiting list.
    115 OfferPlace: ANYBODY, Schedules;
    /// Book several visits at one service.
    116 BookSeries: ANYBODY, Schedules;
    /// Change a teleconsultation's modality.
    117 SetModality: STAFF, Quotas;
    /// Cancel a visit and the following visits of its series.
    118 CancelSeries: ANYBODY, LinkedSeries;
    /// Move a visit and the following visits of its series.
    119 TransferSeries: ANYBODY, LinkedSeries;
    } };
}

macro_rules! declare {
    ($($(#[$about:meta])* $number:literal $name:ident: $roles:ident, $feature:ident;)*) => {
        /// An operation on the ledger. Each has a file in `operations/` with its checks in order of
        /// precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Digestible)]
        #[repr(u16)]
        pub enum Act {
            /// Advance the time, so that due timers fire.
            Tick = 1,
            $($(#[$about])* $name(super::$name) = $number,)*
        }

        impl Act {
            /// Runs the operation's checks, then its writes.
            pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
                match self {
                    Self::Tick => Ok(Done::Plain),
                    $(Self::$name(act) => act.apply(step),)*
                }
            }

            /// Returns the roles and feature level from its row in the table.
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
