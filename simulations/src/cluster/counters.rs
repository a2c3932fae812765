//! Coverage counters for a run. An activity that never occurs is never checked, so each kind is
//! counted.

use ledger::model::BasisKind;
use ledger::{Event, EventKind, Operation, Outcome};
use replica::{Consistency, PeerCall};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

/// A kind of activity in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Activity {
    /// A client read.
    Read(Freshness, CallResult),
    /// A client write.
    Write(WriteKind, CallResult),
    /// A call between nodes.
    Call(PeerCall, CallResult),
    /// A message was blocked by a cut link.
    Cut,
    /// One request was sent to two nodes at once.
    SentTwice,
    /// A leader was observed for the first time in a raft term.
    LeaderElected,
    /// A leadership transfer was requested.
    LeadershipTransfer(CallResult),
    /// A higher feature level was requested.
    LevelRaise(CallResult),
    /// The set of voters changed.
    MembersChanged,
    /// A node took a checkpoint on its own.
    CheckpointTaken,
    /// A node took a checkpoint on request.
    CheckpointRequested,
    /// A node installed a checkpoint that it received from a peer.
    CheckpointInstalled,
    /// A node purged old entries from its raft log.
    LogPurged,
    /// A patient got a place at an institution that does not cover them, on this kind of legal
    /// basis.
    Crossing(BasisKind),
    /// A booking lost its legal basis and awaited the patient's decision to keep or release it.
    Undecided,
    /// A request was denied for lack of a legal basis.
    Denied,
    /// An emergency patient was sent to a full ward.
    Overcapacity,
    /// An existing agenda was published again with more or fewer weeks of slots.
    WeeksChanged,
    /// A patient received a message.
    MessageReceived,
    /// The middle of the run was restored from disk images.
    Restored,
    /// A patient's details were read from a checkpoint.
    DetailsReadFromDisk,
}

/// The result of a client request or of a call between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CallResult {
    /// The request or call succeeded.
    Done,
    /// The request or call was rejected.
    Rejected,
    /// The outcome is unknown, or no response arrived.
    Unknown,
    /// The simulated network delivered the message twice.
    Duplicated,
}

/// The consistency level of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Freshness {
    /// A linearizable read.
    Linearizable,
    /// A read that must reflect at least the last revision that the client has seen.
    AtLeast,
    /// A read that may return state that is out of date, up to a maximum age.
    Stale,
}

/// The kinds of client write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WriteKind {
    /// Hold or book a place.
    Hold,
    /// Confirm a hold.
    Confirm,
    /// Release a hold.
    Release,
    /// Cancel a booking.
    Cancel,
    /// Record an arrival.
    Arrive,
    /// Record a discharge.
    Discharge,
    /// Submit a ward report.
    Report,
    /// Confirm a ward's number of beds.
    Capacity,
    /// Grant a consent.
    GrantConsent,
    /// Revoke a consent.
    RevokeConsent,
    /// Answer a consent request.
    AnswerConsent,
    /// Decide whether to keep or release a booking.
    Decide,
    /// Enter a judicial order.
    Order,
    /// Countersign a judicial order.
    Countersign,
    /// End a judicial order.
    EndOrder,
    /// Record why an emergency patient was treated at another institution.
    Justify,
    /// Change the policy.
    Policy,
    /// Submit an institution's update of which people it covers.
    Affiliate,
    /// Attach an encrypted envelope with the patient's data to a booking.
    Attach,
    /// Request a referral.
    Refer,
    /// Triage a referral.
    Triage,
    /// Make offers, as the dispatcher does.
    Offer,
    /// Accept or decline a referral's offer.
    AnswerOffer,
    /// Report a referred patient's progress.
    Advance,
    /// Close a referral.
    Close,
    /// Record a counter-referral, which sends the patient back to the referring facility.
    Return,
    /// Set a ward's intake rules.
    Intake,
    /// Publish a schedule.
    PutSchedule,
    /// Open more weeks of a schedule.
    RollSchedule,
    /// Book a series of visits.
    Series,
    /// Join a waiting list.
    JoinWaiting,
    /// Leave a waiting list.
    LeaveWaiting,
    /// Hold a slot for a waiting patient.
    OfferSlot,
    /// Confirm attendance.
    Attend,
    /// Change a teleconsultation's modality.
    Modality,
    /// Exchange two appointments.
    Exchange,
}

impl Freshness {
    const ALL: [Self; 3] = [Self::Linearizable, Self::AtLeast, Self::Stale];

    /// Returns the `Freshness` under which a read with this consistency is counted.
    pub const fn classify(consistency: Consistency) -> Self {
        match consistency {
            Consistency::Linearizable => Self::Linearizable,
            Consistency::AtLeast(_) => Self::AtLeast,
            Consistency::Stale { .. } => Self::Stale,
        }
    }
}

impl WriteKind {
    /// The kinds of write that citizens, courts and authorities send. Their simulated clients never
    /// retry.
    const LEGAL_WRITES: [Self; 10] = [
        Self::GrantConsent,
        Self::RevokeConsent,
        Self::AnswerConsent,
        Self::Decide,
        Self::Order,
        Self::Countersign,
        Self::EndOrder,
        Self::Justify,
        Self::Policy,
        Self::Affiliate,
    ];

    /// The kinds of write that concern referrals. Most of these writes are never retried.
    const REFERRAL_WRITES: [Self; 8] = [
        Self::Refer,
        Self::Triage,
        Self::Offer,
        Self::AnswerOffer,
        Self::Advance,
        Self::Close,
        Self::Return,
        Self::Intake,
    ];

    /// The kinds of write that the simulated clinic sends to manage schedules and appointments.
    const SCHEDULING_WRITES: [Self; 9] = [
        Self::PutSchedule,
        Self::RollSchedule,
        Self::Series,
        Self::JoinWaiting,
        Self::LeaveWaiting,
        Self::OfferSlot,
        Self::Attend,
        Self::Modality,
        Self::Exchange,
    ];

    const ALL: [Self; 8] = [
        Self::Hold,
        Self::Confirm,
        Self::Release,
        Self::Cancel,
        Self::Arrive,
        Self::Discharge,
        Self::Report,
        Self::Capacity,
    ];

    /// Returns the kind of an operation, or `None` if no simulated client sends it.
    pub const fn classify(operation: &Operation) -> Option<Self> {
        Some(match operation {
            Operation::Hold(_) => Self::Hold,
            Operation::Confirm(_) => Self::Confirm,
            Operation::Release(_) => Self::Release,
            Operation::Cancel(_) => Self::Cancel,
            Operation::Arrive(_) => Self::Arrive,
            Operation::Discharge(_) => Self::Discharge,
            Operation::Report(_) => Self::Report,
            Operation::ConfirmCapacity(_) => Self::Capacity,
            Operation::GrantConsent(_) => Self::GrantConsent,
            Operation::RevokeConsent(_) => Self::RevokeConsent,
            Operation::AnswerConsentRequest(_) => Self::AnswerConsent,
            Operation::DecideBooking(_) => Self::Decide,
            Operation::EnterOrder(_) => Self::Order,
            Operation::CountersignOrder(_) => Self::Countersign,
            Operation::EndOrder(_) => Self::EndOrder,
            Operation::Justify(_) => Self::Justify,
            Operation::PutPolicy(_) => Self::Policy,
            Operation::FeedAffiliations(_) => Self::Affiliate,
            Operation::AttachEnvelope(_) => Self::Attach,
            Operation::RequestReferral(_) => Self::Refer,
            Operation::TriageReferral(_) => Self::Triage,
            Operation::MakeOffers(_) => Self::Offer,
            Operation::AnswerOffer(_) => Self::AnswerOffer,
            Operation::AdvanceReferral(_) => Self::Advance,
            Operation::CloseReferral(_) => Self::Close,
            Operation::ReturnReferral(_) => Self::Return,
            Operation::SetIntake(_) => Self::Intake,
            Operation::PutSchedule(_) => Self::PutSchedule,
            Operation::RollSchedule(_) => Self::RollSchedule,
            Operation::BookSeries(_) => Self::Series,
            Operation::JoinWaiting(_) => Self::JoinWaiting,
            Operation::LeaveWaiting(_) => Self::LeaveWaiting,
            Operation::OfferPlace(_) => Self::OfferSlot,
            Operation::Attend(_) => Self::Attend,
            Operation::SetModality(_) => Self::Modality,
            Operation::Exchange(_) => Self::Exchange,
            _ => return None,
        })
    }
}

impl CallResult {
    /// Returns the result for a command's outcome.
    pub const fn classify(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Done(_) => Self::Done,
            Outcome::Rejected(_) => Self::Rejected,
        }
    }
}

impl Activity {
    /// Returns the activities that must each occur at least once in a hundred runs. The list omits
    /// rejected `ConfirmCapacity` writes, which no simulated client causes, and lost or duplicated
    /// messages for the rare peer calls (membership changes and checkpoint transfers).
    pub fn all_expected() -> Vec<Self> {
        let mut expected = vec![
            Self::Cut,
            Self::SentTwice,
            Self::LeaderElected,
            Self::LeadershipTransfer(CallResult::Done),
            Self::LevelRaise(CallResult::Done),
            Self::LevelRaise(CallResult::Rejected),
            Self::MembersChanged,
            Self::CheckpointTaken,
            Self::CheckpointRequested,
            Self::CheckpointInstalled,
            Self::LogPurged,
            Self::Write(WriteKind::Capacity, CallResult::Done),
            Self::Write(WriteKind::Capacity, CallResult::Unknown),
            Self::Undecided,
            Self::Denied,
            Self::Overcapacity,
            Self::WeeksChanged,
            Self::MessageReceived,
            Self::Restored,
            Self::DetailsReadFromDisk,
            Self::Crossing(BasisKind::Consent),
            Self::Crossing(BasisKind::JudicialOrder),
            Self::Crossing(BasisKind::Emergency),
            Self::Crossing(BasisKind::ConsentRequest),
            Self::Crossing(BasisKind::Kept),
            Self::Write(WriteKind::Attach, CallResult::Done),
            Self::Write(WriteKind::Attach, CallResult::Rejected),
            Self::Write(WriteKind::RevokeConsent, CallResult::Rejected),
            Self::Write(WriteKind::AnswerConsent, CallResult::Rejected),
            Self::Write(WriteKind::Countersign, CallResult::Rejected),
            Self::Write(WriteKind::Policy, CallResult::Rejected),
        ];
        expected.extend(WriteKind::LEGAL_WRITES.map(|kind| Self::Write(kind, CallResult::Done)));
        expected.extend(WriteKind::REFERRAL_WRITES.map(|kind| Self::Write(kind, CallResult::Done)));
        expected
            .extend(WriteKind::SCHEDULING_WRITES.map(|kind| Self::Write(kind, CallResult::Done)));
        let rejected = [WriteKind::Offer, WriteKind::AnswerOffer];
        expected.extend(rejected.map(|kind| Self::Write(kind, CallResult::Rejected)));
        expected.push(Self::Write(WriteKind::Offer, CallResult::Unknown));
        for freshness in Freshness::ALL {
            let results = [CallResult::Done, CallResult::Rejected];
            expected.extend(results.map(|result| Self::Read(freshness, result)));
        }
        for kind in WriteKind::ALL.into_iter().filter(|kind| *kind != WriteKind::Capacity) {
            let results = [CallResult::Done, CallResult::Rejected, CallResult::Unknown];
            expected.extend(results.map(|result| Self::Write(kind, result)));
        }
        for call in PeerCall::ALL {
            expected.push(Self::Call(call, CallResult::Done));
            if matches!(
                call,
                PeerCall::Vote
                    | PeerCall::Append
                    | PeerCall::Forward
                    | PeerCall::ReadIndex
                    | PeerCall::Gossip
            ) {
                expected.extend(
                    [CallResult::Unknown, CallResult::Duplicated]
                        .map(|result| Self::Call(call, result)),
                );
            }
        }
        expected
    }
}

impl fmt::Display for CallResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Done => "done",
            Self::Rejected => "refused",
            Self::Unknown => "unknown",
            Self::Duplicated => "twice",
        })
    }
}

impl fmt::Display for Activity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Read(freshness, result) => format!("read {freshness:?} {result}"),
            Self::Write(kind, result) => format!("write {kind:?} {result}"),
            Self::Call(call, result) => format!("call {call:?} {result}"),
            Self::Cut => String::from("message blocked by a cut link"),
            Self::SentTwice => String::from("request sent to two nodes"),
            Self::LeaderElected => String::from("leader elected"),
            Self::LeadershipTransfer(result) => format!("leadership transfer {result}"),
            Self::LevelRaise(result) => format!("feature level raised {result}"),
            Self::MembersChanged => String::from("members changed"),
            Self::CheckpointTaken => String::from("automatic checkpoint"),
            Self::CheckpointRequested => String::from("requested checkpoint"),
            Self::CheckpointInstalled => String::from("checkpoint installed"),
            Self::LogPurged => String::from("log purged"),
            Self::Crossing(kind) => format!("crossing by {kind:?}"),
            Self::Undecided => String::from("booking undecided"),
            Self::Denied => String::from("denied: no legal basis"),
            Self::Overcapacity => String::from("sent to a full ward"),
            Self::MessageReceived => String::from("message to a patient"),
            Self::DetailsReadFromDisk => String::from("details read from disk"),
            Self::Restored => String::from("restore"),
            Self::WeeksChanged => String::from("weeks of an agenda changed"),
        };
        f.pad(&text.to_lowercase())
    }
}

/// Activity counters. Clones share the counts.
#[derive(Clone, Default)]
pub struct Counters(Arc<Mutex<BTreeMap<Activity, u64>>>);

impl Counters {
    /// Increments an activity's count.
    pub fn count(&self, activity: Activity) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts.entry(activity).or_default() += 1;
    }

    /// Counts the result of a write, if it is of a kind that clients send.
    pub fn count_write(&self, operation: &Operation, result: CallResult) {
        if let Some(kind) = WriteKind::classify(operation) {
            self.count(Activity::Write(kind, result));
        }
    }

    /// Counts the activities that show in journal events: cross-institution care by legal basis,
    /// bookings that await the patient's decision, denials, grants beyond a ward's capacity, and
    /// agendas that were published again.
    pub fn count_events(&self, events: &[Event]) {
        let mut agendas = BTreeSet::new();
        for event in events {
            if let EventKind::Granted { overcapacity: true, .. } = event.kind {
                self.count(Activity::Overcapacity);
            }
            match event.kind {
                EventKind::Granted { basis: Some(basis), .. }
                | EventKind::BasisChanged { basis: Some(basis), .. } => {
                    self.count(Activity::Crossing(basis.kind));
                }
                EventKind::Undecided { .. } => self.count(Activity::Undecided),
                EventKind::Denied { .. } => self.count(Activity::Denied),
                EventKind::AgendaPublished { agenda, .. } if !agendas.insert(agenda) => {
                    self.count(Activity::WeeksChanged);
                }
                _ => {}
            }
        }
    }

    /// Returns all counts.
    pub fn counts(&self) -> BTreeMap<Activity, u64> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
