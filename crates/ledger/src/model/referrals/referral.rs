//! Referrals: a need that is followed from the request until the patient is back (NOM-046-SSA2's
//! *referencia y contrarreferencia*).
//!
//! Every stage has an owner, a clock, and something that happens when it runs out. Nobody is in
//! limbo: what has no place yet goes on being searched for, in the sight of a worklist.
//!
//! | stage | owner | clock | when it runs out |
//! |---|---|---|---|
//! | requested | sending desk | time to triage, or of a level suggested | escalated; given up |
//! | searching | worker; once escalated, | the triage's time | escalated, searched on; given up |
//! | | sending desk | | |
//! | offered | those asked | an offer's deadline | unanswered; the last one: searching |
//! | | | and the triage's time | escalated |
//! | accepted, transport arranged, departed | sending desk | arrival | escalated; a no-show |
//! | arrived | receiving facility | 12 hours (NOM-027-SSA3, 5.6) | escalated, and again |
//! | admitted | receiving facility | time to give up | escalated, and again |
//! | return owed | receiving facility | time to return | escalated; closed as unreturned |
//! | returned | origin | the visit's time | escalated; a no-show, unreturned |
//! | closed | nobody | a day | forgotten: the journal has it |
//!
//! Whoever does not come is not sent for again, and the referral is closed; but a bed that still
//! waits for them is taken back by whoever says so, and another is searched for. Of a visit that
//! nobody reported on the return is owed at once, and escalated.
//!
//! What follows a semicolon happens as long after the escalation as the policy says, or when a
//! slot that is searched for should have begun. Who lies in a bed is never given up: whoever must
//! act is reminded until they do. [`Referral::clock`] is the third column, `Step::referral_due` the
//! last.

use super::decision::Decision;
use super::offer::{Offer, OfferAnswer, OfferKind};
use super::stage::Stage;
use super::times::ByTriage;
use super::turn::Turn;
use crate::limits::{ARRIVED_SECONDS, CLOSED_SECONDS, SEARCH_SECONDS_MIN};
use crate::model::added::Added;
use crate::model::beds::need::Need;
use crate::model::cluster::author::Author;
use crate::model::consent::basis::Triage;
use crate::model::ids::{CommitmentId, FacilityId, ServiceId};
use crate::model::moment::Moment;
use crate::model::people::person::PersonId;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A referral as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Referral {
    /// The facility that refers; none when a citizen asks for themself, and there is nothing to
    /// return to.
    pub origin: Option<FacilityId>,
    /// For whom.
    pub person: Option<PersonId>,
    /// What is needed.
    pub need: Need,
    /// How urgent somebody says it is.
    pub triage: Option<Triage>,
    /// How urgent a rule set says it is.
    pub suggested: Option<Suggestion>,
    /// Who asked.
    pub author: Author,
    /// When.
    pub requested: Moment,
    /// Grows with every change of offers and of urgency: what was proposed for an earlier round is
    /// refused, so that whoever proposes may repeat itself after any crash.
    pub round: u32,
    /// Where it stands.
    pub stage: Stage,
    /// When this search began, or the stage after it.
    pub since: Moment,
    /// When something happens by itself.
    pub deadline: Moment,
    /// Until when the patient should be there: the booking's arrival deadline, or when a slot
    /// begins; [`Moment::ZERO`] where there is no booking.
    pub expected: Moment,
    /// When those who bring the patient say that they will be there; [`Moment::ZERO`] before they
    /// do.
    pub announced: Moment,
    /// When its clock last ran out; none while it runs.
    pub escalated: Option<Moment>,
    /// The hold or booking it lives from.
    pub commitment: Option<CommitmentId>,
    /// Its offers: all that are open, and the newest of those that are over.
    pub offers: Vec<Offer>,
    /// The number of the newest offer.
    pub last_offer: u32,
    /// Services that refused or did not answer: not offered again until the search is widened.
    pub passed: Vec<ServiceId>,
    /// Why the last offers were made, or none could be.
    pub decision: Option<Arc<Decision>>,
    /// Where the person is known already, if it was said.
    pub known_at: Added<FacilityId>,
    /// Who said how urgent it is, where it was not said when it was asked for.
    pub triaged_by: Added<Author>,
}

/// What a rule set makes of the answers to its questions. It may raise a human's level, never
/// lower it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Suggestion {
    /// The level.
    pub triage: Triage,
    /// The rule set's version.
    pub rules: u32,
    /// The rules that spoke: for each, the bit of its number.
    pub reasons: u64,
}

/// The times that hold for one referral.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clocks {
    /// Within how long a patient of each level is to have a place.
    pub within: ByTriage,
    pub triage_seconds: u64,
    pub return_seconds: u64,
    pub expire_seconds: u64,
}

impl Referral {
    /// The level in force: the more urgent of a human's and a rule set's; none before a human has
    /// said one.
    #[must_use]
    pub fn urgency(&self) -> Option<Triage> {
        let suggested = self.suggested.map(|suggestion| suggestion.triage);
        self.triage.map(|triage| suggested.map_or(triage, |suggested| triage.min(suggested)))
    }

    /// Where the person is known already: who refers somebody knows them.
    #[must_use]
    pub fn known_at(&self) -> Option<FacilityId> {
        self.known_at.0.or(self.origin)
    }

    /// Whose word it is that it is as urgent as it is.
    #[must_use]
    pub fn triaged_by(&self) -> Author {
        self.triaged_by.0.unwrap_or(self.author)
    }

    /// Its turn in the queue.
    #[must_use]
    pub fn turn(&self) -> Turn {
        Turn::of(self.urgency().unwrap_or(Triage::Blue), self.requested)
    }

    /// How much it presses when its clock has run out: as much as its patient's state, until they
    /// are taken in. Whoever was not triaged in time may be in danger, or not.
    #[must_use]
    pub fn pressing(&self) -> Triage {
        if self.stage >= Stage::Admitted {
            return Triage::Blue;
        }
        let suggested = self.suggested.map_or(Triage::Yellow, |one| one.triage.min(Triage::Yellow));
        self.urgency().unwrap_or(suggested)
    }

    /// An offer.
    #[must_use]
    pub fn offer(&self, number: u32) -> Option<&Offer> {
        self.offers.iter().find(|offer| offer.number == number)
    }

    /// The offers that are open.
    pub fn open_offers(&self) -> impl Iterator<Item = &Offer> {
        self.offers.iter().filter(|offer| offer.answer.is_open())
    }

    /// The open offer whose place is kept by this hold.
    #[must_use]
    pub fn offer_of(&self, hold: CommitmentId) -> Option<&Offer> {
        self.open_offers().find(|offer| offer.kind == OfferKind::Held(hold))
    }

    /// Whether its place was taken in an emergency: its facility was told, not asked.
    #[must_use]
    pub fn was_told(&self) -> bool {
        let told = |offer: &Offer| matches!(offer.kind, OfferKind::Notified(_));
        self.offers.iter().any(|offer| offer.answer == OfferAnswer::Accepted && told(offer))
    }

    /// When something happens by itself: an offer's deadline passes; the stage's clock runs out;
    /// or, once it has, the referral is given up, or whoever must act reminded.
    pub(crate) fn clock(&self, clocks: &Clocks) -> Moment {
        let answer = self.open_offers().map(|offer| offer.deadline).min();
        let own = match (self.stage, self.escalated) {
            (Stage::Closed(_), _) | (_, None) => self.runs_out(clocks),
            // While there are offers, they are waited for.
            (Stage::Offered, Some(_)) => Moment::MAX,
            (Stage::Requested | Stage::Searching, Some(last)) => {
                // No slot is found any more that should have begun by now.
                last.plus_seconds(clocks.expire_seconds).min(self.need.kind.latest())
            }
            (_, Some(last)) => last.plus_seconds(clocks.expire_seconds),
        };
        answer.map_or(own, |answer| answer.min(own))
    }

    /// When the stage's clock runs out.
    fn runs_out(&self, clocks: &Clocks) -> Moment {
        match self.stage {
            Stage::Requested => {
                let suggested = self.suggested.map(|one| clocks.within.of(one.triage));
                let seconds = clocks.triage_seconds.min(suggested.unwrap_or(u64::MAX));
                self.since.plus_seconds(seconds)
            }
            Stage::Searching | Stage::Offered => {
                let within = self.urgency().map_or(0, |triage| clocks.within.of(triage));
                self.since.plus_seconds(within.max(SEARCH_SECONDS_MIN))
            }
            Stage::Accepted | Stage::TransportArranged | Stage::Departed | Stage::Returned => {
                self.expected
            }
            Stage::Arrived => self.since.plus_seconds(ARRIVED_SECONDS),
            Stage::Admitted => self.since.plus_seconds(clocks.expire_seconds),
            Stage::ReturnOwed => self.since.plus_seconds(clocks.return_seconds),
            Stage::Closed(_) => self.since.plus_seconds(CLOSED_SECONDS),
        }
    }
}
