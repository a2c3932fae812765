//! What happened in a run, counted by kind: a kind of thing that never happens is not judged.

use ledger::model::BasisKind;
use ledger::{Act, Event, Happening, Outcome};
use replica::{Consistency, PeerCall};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

/// A kind of thing that happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deed {
    /// Somebody read.
    Read(Freshness, Fate),
    /// Somebody asked for something to be carried out.
    Write(Kind, Fate),
    /// One node asked another.
    Call(PeerCall, Fate),
    /// A message met a link that was cut.
    Cut,
    /// One request was sent to two nodes at once.
    AskedTwice,
    /// A node was first seen to lead in a term.
    LeaderElected,
    /// A leader was asked to hand over.
    HandOver(Fate),
    /// Somebody wanted the feature level raised.
    Raised(Fate),
    /// Who votes is not who voted before.
    MembersChanged,
    /// A node took a checkpoint without being asked.
    CheckpointTaken,
    /// A node took a checkpoint because it was asked.
    CheckpointAsked,
    /// A node installed a checkpoint that came from another.
    CheckpointInstalled,
    /// The head of a log was dropped.
    LogPurged,
    /// Something crossed institutions by this kind of right.
    Rested(BasisKind),
    /// A booking waited for its person's word.
    Undecided,
    /// The law refused.
    Denied,
    /// Somebody in danger was sent to a full ward.
    Crowded,
    /// A weekly agenda gained or lost weeks.
    WeeksChanged,
}

/// What became of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// It was done.
    Done,
    /// It was refused.
    Refused,
    /// Nobody knows, or nobody was told.
    Unknown,
    /// It came twice.
    Twice,
}

/// How true a read must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Freshness {
    /// The truth.
    Linearizable,
    /// One's own last word at least.
    AtLeast,
    /// Whatever is there, up to an age.
    Stale,
}

/// What clients ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A place.
    Hold,
    /// To book what is held.
    Confirm,
    /// To give a hold back.
    Release,
    /// To give a booking back.
    Cancel,
    /// To note that a patient came.
    Arrive,
    /// To note that a patient left.
    Discharge,
    /// To believe a ward.
    Report,
    /// To register another number of beds.
    Capacity,
    /// To permit something.
    Permit,
    /// To withdraw a permission.
    Withdraw,
    /// To answer a question.
    Answer,
    /// To say what becomes of a booking.
    Decide,
    /// To order something.
    Order,
    /// To vouch for an order.
    Countersign,
    /// To end an order.
    EndOrder,
    /// To justify an emergency.
    Justify,
    /// To change the policy.
    Policy,
    /// To say for whom an institution answers.
    Affiliate,
    /// To attach what identifies a patient.
    Attach,
    /// To find somebody a place.
    Refer,
    /// To say how urgent it is.
    Triage,
    /// To offer places, as the workers beside the leaders do.
    Offer,
    /// To answer an offer.
    AnswerOffer,
    /// To say how far a patient is.
    Advance,
    /// To ask for it no longer.
    Close,
    /// To see to a return.
    Return,
    /// To say whom a ward takes in.
    Intake,
    /// To say a clinic's hours.
    Hours,
    /// To open more of them.
    Roll,
    /// To book several visits.
    Series,
    /// To enter a waiting list.
    Wait,
    /// To leave it.
    Leave,
    /// To hold a slot for who waits.
    OfferSlot,
    /// To say that a patient will come.
    Attend,
    /// To hold a teleconsultation in another way.
    Modality,
    /// To exchange two appointments.
    Exchange,
}

impl Freshness {
    const ALL: [Self; 3] = [Self::Linearizable, Self::AtLeast, Self::Stale];

    /// The kind of a read.
    pub const fn of(want: Consistency) -> Self {
        match want {
            Consistency::Linearizable => Self::Linearizable,
            Consistency::AtLeast(_) => Self::AtLeast,
            Consistency::Stale { .. } => Self::Stale,
        }
    }
}

impl Kind {
    /// What people, courts and authorities say: none of it is asked again.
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

    /// What is said of referrals, mostly once.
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

    /// What a clinic says.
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

    /// The kind of an act; none of what no client asks for.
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
    /// What became of a command that was answered.
    pub const fn of(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Done(_) => Self::Done,
            Outcome::Refused(_) => Self::Refused,
        }
    }
}

impl Deed {
    /// Everything that a hundred runs must show. Not among it: that beds are refused to be
    /// registered, which nobody does; and what a network does with calls that are so few that it
    /// may do nothing with them: when members change, and when a checkpoint is sent.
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
            Self::Cut => String::from("message on a link that is cut"),
            Self::AskedTwice => String::from("request at two nodes at once"),
            Self::LeaderElected => String::from("leader elected"),
            Self::HandOver(fate) => format!("hand-over {fate}"),
            Self::Raised(fate) => format!("feature level raised {fate}"),
            Self::MembersChanged => String::from("members changed"),
            Self::CheckpointTaken => String::from("checkpoint taken unasked"),
            Self::CheckpointAsked => String::from("checkpoint taken as asked"),
            Self::CheckpointInstalled => String::from("checkpoint installed"),
            Self::LogPurged => String::from("log purged"),
            Self::Rested(kind) => format!("crossing by {kind:?}"),
            Self::Undecided => String::from("booking undecided"),
            Self::Denied => String::from("refused by law"),
            Self::Crowded => String::from("sent to a full ward"),
            Self::WeeksChanged => String::from("weeks of an agenda changed"),
        };
        f.pad(&text.to_lowercase())
    }
}

/// Counts. Clones count together.
#[derive(Clone, Default)]
pub struct Tally(Arc<Mutex<BTreeMap<Deed, u64>>>);

impl Tally {
    /// Counts one.
    pub fn count(&self, deed: Deed) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts.entry(deed).or_default() += 1;
    }

    /// Counts what became of a write, if it is of a kind that clients ask for.
    pub fn wrote(&self, act: &Act, fate: Fate) {
        if let Some(kind) = Kind::of(act) {
            self.count(Deed::Write(kind, fate));
        }
    }

    /// Counts by what right something crossed institutions, what became of rights, who was sent
    /// where there was no room, and which agendas were published again.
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

    /// All counts.
    pub fn counts(&self) -> BTreeMap<Deed, u64> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
