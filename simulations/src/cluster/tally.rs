//! Coverage counters for a run. An activity that never occurs is never checked, so each kind is
//! counted.

use ledger::model::BasisKind;
use ledger::{Act, Event, Happening, Outcome};
use replica::{Consistency, PeerCall};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

/// A kind of activity in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deed {
    /// A client read.
    Read(Freshness, Fate),
    /// A client write.
    Write(Kind, Fate),
    /// A call between nodes.
    Call(PeerCall, Fate),
    /// A message was blocked by a cut link.
    Cut,
    /// One request was sent to two nodes at once.
    AskedTwice,
    /// A node was first seen to lead in a term.
    LeaderElected,
    /// A leadership transfer was requested.
    HandOver(Fate),
    /// A higher feature level was requested.
    Raised(Fate),
    /// The set of voters changed.
    MembersChanged,
    /// A node took a checkpoint on its own.
    CheckpointTaken,
    /// A node took a checkpoint on request.
    CheckpointAsked,
    /// A node installed a checkpoint from a peer.
    CheckpointInstalled,
    /// A log was purged.
    LogPurged,
    /// Care crossed institutions on this kind of legal basis.
    Rested(BasisKind),
    /// A booking awaited the patient's decision.
    Undecided,
    /// A request was denied for lack of a legal basis.
    Denied,
    /// An emergency patient was sent to a full ward.
    Crowded,
    /// A weekly agenda gained or lost weeks.
    WeeksChanged,
}

/// The result of a request or message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// It succeeded.
    Done,
    /// It was rejected.
    Refused,
    /// The outcome is unknown, or no response arrived.
    Unknown,
    /// It was duplicated.
    Twice,
}

/// The consistency level of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Freshness {
    /// A linearizable read.
    Linearizable,
    /// At least the client's last known revision.
    AtLeast,
    /// Any state up to a maximum age.
    Stale,
}

/// The kinds of client write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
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
    Permit,
    /// Revoke a consent.
    Withdraw,
    /// Answer a consent request.
    Answer,
    /// Decide whether to keep or release a booking.
    Decide,
    /// Enter a judicial order.
    Order,
    /// Countersign a judicial order.
    Countersign,
    /// End a judicial order.
    EndOrder,
    /// Justify an emergency.
    Justify,
    /// Change the policy.
    Policy,
    /// Feed affiliations.
    Affiliate,
    /// Attach an envelope.
    Attach,
    /// Request a referral.
    Refer,
    /// Triage a referral.
    Triage,
    /// Make offers, as the dispatcher does.
    Offer,
    /// Answer an offer.
    AnswerOffer,
    /// Report a referred patient's progress.
    Advance,
    /// Close a referral.
    Close,
    /// Record a counter-referral.
    Return,
    /// Set a ward's intake rules.
    Intake,
    /// Publish a schedule.
    Hours,
    /// Open more weeks of a schedule.
    Roll,
    /// Book a series of visits.
    Series,
    /// Join a waiting list.
    Wait,
    /// Leave a waiting list.
    Leave,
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

    /// Returns the level of a read.
    pub const fn of(want: Consistency) -> Self {
        match want {
            Consistency::Linearizable => Self::Linearizable,
            Consistency::AtLeast(_) => Self::AtLeast,
            Consistency::Stale { .. } => Self::Stale,
        }
    }
}

impl Kind {
    /// Writes by citizens, courts and authorities, which are never retried.
    const SAID: [Self; 10] = [
        Self::Permit,
        Self::Withdraw,
        Self::Answer,
        Self::Decide,
        Self::Order,
        Self::Countersign,
        Self::EndOrder,
        Self::Justify,
        Self::Policy,
        Self::Affiliate,
    ];

    /// Referral writes, which are mostly sent once.
    const REFERRED: [Self; 8] = [
        Self::Refer,
        Self::Triage,
        Self::Offer,
        Self::AnswerOffer,
        Self::Advance,
        Self::Close,
        Self::Return,
        Self::Intake,
    ];

    /// The clinic's writes.
    const SCHEDULED: [Self; 9] = [
        Self::Hours,
        Self::Roll,
        Self::Series,
        Self::Wait,
        Self::Leave,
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
    pub const fn of(act: &Act) -> Option<Self> {
        Some(match act {
            Act::Hold(_) => Self::Hold,
            Act::Confirm(_) => Self::Confirm,
            Act::Release(_) => Self::Release,
            Act::Cancel(_) => Self::Cancel,
            Act::Arrive(_) => Self::Arrive,
            Act::Discharge(_) => Self::Discharge,
            Act::Report(_) => Self::Report,
            Act::ConfirmCapacity(_) => Self::Capacity,
            Act::GrantConsent(_) => Self::Permit,
            Act::RevokeConsent(_) => Self::Withdraw,
            Act::AnswerConsentRequest(_) => Self::Answer,
            Act::DecideBooking(_) => Self::Decide,
            Act::EnterOrder(_) => Self::Order,
            Act::CountersignOrder(_) => Self::Countersign,
            Act::EndOrder(_) => Self::EndOrder,
            Act::Justify(_) => Self::Justify,
            Act::PutPolicy(_) => Self::Policy,
            Act::FeedAffiliations(_) => Self::Affiliate,
            Act::AttachEnvelope(_) => Self::Attach,
            Act::RequestReferral(_) => Self::Refer,
            Act::TriageReferral(_) => Self::Triage,
            Act::MakeOffers(_) => Self::Offer,
            Act::AnswerOffer(_) => Self::AnswerOffer,
            Act::AdvanceReferral(_) => Self::Advance,
            Act::CloseReferral(_) => Self::Close,
            Act::ReturnReferral(_) => Self::Return,
            Act::SetIntake(_) => Self::Intake,
            Act::PutSchedule(_) => Self::Hours,
            Act::RollSchedule(_) => Self::Roll,
            Act::BookSeries(_) => Self::Series,
            Act::JoinWaiting(_) => Self::Wait,
            Act::LeaveWaiting(_) => Self::Leave,
            Act::OfferPlace(_) => Self::OfferSlot,
            Act::Attend(_) => Self::Attend,
            Act::SetModality(_) => Self::Modality,
            Act::Exchange(_) => Self::Exchange,
            _ => return None,
        })
    }
}

impl Fate {
    /// Returns the result for a command's outcome.
    pub const fn of(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Done(_) => Self::Done,
            Outcome::Refused(_) => Self::Refused,
        }
    }
}

impl Deed {
    /// Returns the activities that a hundred runs must cover. It omits rejected bed confirmations,
    /// which no client causes, and network faults on rare calls (membership changes and checkpoint
    /// transfers).
    pub fn expected() -> Vec<Self> {
        let mut expected = vec![
            Self::Cut,
            Self::AskedTwice,
            Self::LeaderElected,
            Self::HandOver(Fate::Done),
            Self::Raised(Fate::Done),
            Self::Raised(Fate::Refused),
            Self::MembersChanged,
            Self::CheckpointTaken,
            Self::CheckpointAsked,
            Self::CheckpointInstalled,
            Self::LogPurged,
            Self::Write(Kind::Capacity, Fate::Done),
            Self::Write(Kind::Capacity, Fate::Unknown),
            Self::Undecided,
            Self::Denied,
            Self::Crowded,
            Self::WeeksChanged,
            Self::Rested(BasisKind::Consent),
            Self::Rested(BasisKind::JudicialOrder),
            Self::Rested(BasisKind::Emergency),
            Self::Rested(BasisKind::ConsentRequest),
            Self::Rested(BasisKind::Kept),
            Self::Write(Kind::Attach, Fate::Done),
            Self::Write(Kind::Attach, Fate::Refused),
            Self::Write(Kind::Withdraw, Fate::Refused),
            Self::Write(Kind::Answer, Fate::Refused),
            Self::Write(Kind::Countersign, Fate::Refused),
            Self::Write(Kind::Policy, Fate::Refused),
        ];
        expected.extend(Kind::SAID.map(|kind| Self::Write(kind, Fate::Done)));
        expected.extend(Kind::REFERRED.map(|kind| Self::Write(kind, Fate::Done)));
        expected.extend(Kind::SCHEDULED.map(|kind| Self::Write(kind, Fate::Done)));
        let refused = [Kind::Offer, Kind::AnswerOffer];
        expected.extend(refused.map(|kind| Self::Write(kind, Fate::Refused)));
        expected.push(Self::Write(Kind::Offer, Fate::Unknown));
        for freshness in Freshness::ALL {
            let fates = [Fate::Done, Fate::Refused];
            expected.extend(fates.map(|fate| Self::Read(freshness, fate)));
        }
        for kind in Kind::ALL.into_iter().filter(|kind| *kind != Kind::Capacity) {
            let fates = [Fate::Done, Fate::Refused, Fate::Unknown];
            expected.extend(fates.map(|fate| Self::Write(kind, fate)));
        }
        for call in PeerCall::ALL {
            expected.push(Self::Call(call, Fate::Done));
            if matches!(
                call,
                PeerCall::Vote
                    | PeerCall::Append
                    | PeerCall::Forward
                    | PeerCall::ReadIndex
                    | PeerCall::Pulse
            ) {
                expected.extend([Fate::Unknown, Fate::Twice].map(|fate| Self::Call(call, fate)));
            }
        }
        expected
    }
}

impl fmt::Display for Fate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Done => "done",
            Self::Refused => "refused",
            Self::Unknown => "unknown",
            Self::Twice => "twice",
        })
    }
}

impl fmt::Display for Deed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Read(freshness, fate) => format!("read {freshness:?} {fate}"),
            Self::Write(kind, fate) => format!("write {kind:?} {fate}"),
            Self::Call(call, fate) => format!("call {call:?} {fate}"),
            Self::Cut => String::from("message blocked by a cut link"),
            Self::AskedTwice => String::from("request sent to two nodes"),
            Self::LeaderElected => String::from("leader elected"),
            Self::HandOver(fate) => format!("leadership transfer {fate}"),
            Self::Raised(fate) => format!("feature level raised {fate}"),
            Self::MembersChanged => String::from("members changed"),
            Self::CheckpointTaken => String::from("automatic checkpoint"),
            Self::CheckpointAsked => String::from("requested checkpoint"),
            Self::CheckpointInstalled => String::from("checkpoint installed"),
            Self::LogPurged => String::from("log purged"),
            Self::Rested(kind) => format!("crossing by {kind:?}"),
            Self::Undecided => String::from("booking undecided"),
            Self::Denied => String::from("denied: no legal basis"),
            Self::Crowded => String::from("sent to a full ward"),
            Self::WeeksChanged => String::from("weeks of an agenda changed"),
        };
        f.pad(&text.to_lowercase())
    }
}

/// Activity counters. Clones share the counts.
#[derive(Clone, Default)]
pub struct Tally(Arc<Mutex<BTreeMap<Deed, u64>>>);

impl Tally {
    /// Increments an activity's count.
    pub fn count(&self, deed: Deed) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts.entry(deed).or_default() += 1;
    }

    /// Counts the result of a write, if it is of a kind that clients send.
    pub fn wrote(&self, act: &Act, fate: Fate) {
        if let Some(kind) = Kind::of(act) {
            self.count(Deed::Write(kind, fate));
        }
    }

    /// Counts journal events: the legal bases of crossings, undecided bookings, denials,
    /// overcapacity grants and republished agendas.
    pub fn rested(&self, events: &[Event]) {
        let mut agendas = BTreeSet::new();
        for event in events {
            if let Happening::Granted { overcapacity: true, .. } = event.happening {
                self.count(Deed::Crowded);
            }
            match event.happening {
                Happening::Granted { basis: Some(basis), .. }
                | Happening::BasisChanged { basis: Some(basis), .. } => {
                    self.count(Deed::Rested(basis.kind));
                }
                Happening::Undecided { .. } => self.count(Deed::Undecided),
                Happening::Denied { .. } => self.count(Deed::Denied),
                Happening::AgendaPublished { agenda, .. } if !agendas.insert(agenda) => {
                    self.count(Deed::WeeksChanged);
                }
                _ => {}
            }
        }
    }

    /// Returns all counts.
    pub fn counts(&self) -> BTreeMap<Deed, u64> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
