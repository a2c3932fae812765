//! By what right something is done for a person at another institution than theirs.

use crate::model::ids::PolicyVersion;
use crate::model::numbered::numbered;

/// Why a step across institutions was lawful, as the ledger found it when it decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Basis {
    /// What kind of right it is.
    pub kind: BasisKind,
    /// The number of the consent, order, consent request or justification it refers to.
    pub reference: u64,
    /// The version of the policy under which it sufficed.
    pub policy: Option<PolicyVersion>,
}

/// The kinds of legal basis (LGPDPPSO arts. 7 and 16; LGS art. 55).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum BasisKind {
    /// The person's express, scoped, revocable permission.
    Consent = 1,
    /// A duly justified judicial order.
    JudicialOrder = 2,
    /// Care that cannot wait; a justification is owed afterwards.
    Emergency = 3,
    /// The person was asked and has not answered: enough to keep a place for a moment where policy
    /// says so, and for nothing else.
    ConsentRequest = 4,
    /// The right that a booking rested on is gone, and its person said that it stands, or policy
    /// said so where they said nothing, or they were there already. Refers to the right that is
    /// gone; 0 where that was their own institution's answer.
    Kept = 5,
}

numbered!(BasisKind: Consent, JudicialOrder, Emergency, ConsentRequest, Kept);

/// What is done for a person, as far as the law tells one from another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Deed {
    /// A place is kept for a moment.
    Hold = 1,
    /// A place is booked.
    Book = 2,
    /// The person is received.
    Receive = 4,
    /// Something about the person is shown.
    Disclose = 8,
}

numbered!(Deed: Hold, Book, Receive, Disclose);

/// Several deeds at once: their numbers' sum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Deeds(pub u8);

impl Deeds {
    /// Every deed there is.
    pub const ALL: Self = Self(15);

    /// Whether this one is among them.
    #[must_use]
    pub const fn has(self, deed: Deed) -> bool {
        self.0 & deed as u8 != 0
    }
}

/// What for (LGPDPPSO art. 12: data serve the purpose they were given for).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Purpose {
    /// To say whether they may be seen here.
    Availability = 1,
    /// To take a bed or an appointment.
    Booking = 2,
    /// To take a teleconsultation.
    Teleconsultation = 4,
    /// To read what a referral says of them.
    ReferralDocuments = 8,
    /// To prescribe; from 2028.
    Prescription = 16,
}

numbered!(Purpose: Availability, Booking, Teleconsultation, ReferralDocuments, Prescription);

/// Several purposes at once: their numbers' sum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Purposes(pub u8);

impl Purposes {
    /// Every purpose there is.
    pub const ALL: Self = Self(31);

    /// Whether this one is among them.
    #[must_use]
    pub const fn has(self, purpose: Purpose) -> bool {
        self.0 & purpose as u8 != 0
    }

    /// Whether it names at least one, and none that does not exist.
    #[must_use]
    pub const fn is_sound(self) -> bool {
        self.0 != 0 && self.0 & !Self::ALL.0 == 0
    }
}

impl From<Purpose> for Purposes {
    fn from(purpose: Purpose) -> Self {
        Self(purpose as u8)
    }
}

/// What is handed out that names everybody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Extract {
    /// Part of the journal, as a file that can be checked.
    Journal = 1,
    /// What happened, as a list.
    Events = 2,
    /// A copy of the whole state, to be kept.
    Copy = 3,
    /// What happens from now on.
    Watch = 4,
}

numbered!(Extract: Journal, Events, Copy, Watch);

impl Extract {
    /// Whether it is taken by machines that go on by themselves, which may not say who they are.
    #[must_use]
    pub const fn goes_to_machines(self) -> bool {
        matches!(self, Self::Copy | Self::Watch)
    }
}

/// How urgent care is: the five colours of triage. How soon each must be seen is each
/// institution's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Triage {
    /// Now.
    Red = 1,
    /// Within minutes.
    Orange = 2,
    /// Urgent.
    Yellow = 3,
    /// Less urgent.
    Green = 4,
    /// Not urgent.
    Blue = 5,
}

numbered!(Triage: Red, Orange, Yellow, Green, Blue);
