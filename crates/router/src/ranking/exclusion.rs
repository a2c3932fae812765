//! Why services were left out, counted.

use ledger::Refusal;

/// Why a service that was looked at was left out. The numbers are in the journal's decisions, and
/// those of the published `ExclusionReason`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u16)]
pub enum Exclusion {
    /// It, or its facility, is closed.
    Closed = 1,
    /// It belongs to an institution that was not asked for.
    OtherInstitution = 2,
    /// Its beds are not of the type asked for.
    OtherType = 3,
    /// Nobody has confirmed how many beds it has.
    Unconfirmed = 4,
    /// It has never reported.
    NeverReported = 5,
    /// It has not reported for too long.
    Silent = 6,
    /// It is full.
    Full = 7,
    /// It has published no slots in the window.
    NoSlots = 8,
    /// Its level of care is too low.
    LowerLevel = 9,
    /// It is for the other sex.
    OtherSex = 10,
    /// It is farther away than asked.
    TooFar = 11,
    /// It refused already, or did not answer.
    Passed = 12,
    /// Its last places are reserved for its own institution's patients.
    Reserved = 13,
    /// It has room but needs the person's consent: they can be asked.
    NeedsPermission = 14,
    /// It has room, but the legal basis is not valid yet, or no longer, or not for long enough.
    NotPermitted = 15,
}

impl Exclusion {
    /// Every reason, in the order of their numbers.
    pub const ALL: [Self; 15] = [
        Self::Closed,
        Self::OtherInstitution,
        Self::OtherType,
        Self::Unconfirmed,
        Self::NeverReported,
        Self::Silent,
        Self::Full,
        Self::NoSlots,
        Self::LowerLevel,
        Self::OtherSex,
        Self::TooFar,
        Self::Passed,
        Self::Reserved,
        Self::NeedsPermission,
        Self::NotPermitted,
    ];

    /// The reason that corresponds to a refusal of the ledger.
    pub(crate) const fn of(refusal: &Refusal) -> Self {
        match refusal {
            Refusal::NeedsPermission { .. } => Self::NeedsPermission,
            refusal if refusal.denial().is_some() => Self::NotPermitted,
            Refusal::CapacityUnconfirmed => Self::Unconfirmed,
            Refusal::NeverReported => Self::NeverReported,
            Refusal::StaleFacility => Self::Silent,
            Refusal::Taken | Refusal::Blocked => Self::Full,
            _ => Self::Closed,
        }
    }
}

/// How many services were left out, by reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Excluded([u32; Exclusion::ALL.len() + 1]);

impl Excluded {
    pub(crate) const fn add(&mut self, why: Exclusion, services: u32) {
        let count = &mut self.0[why as usize];
        *count = count.saturating_add(services);
    }

    /// How many were left out for this reason.
    #[must_use]
    pub const fn count(&self, why: Exclusion) -> u32 {
        self.0[why as usize]
    }

    /// Every reason for which services were left out, and how many.
    pub fn iter(&self) -> impl Iterator<Item = (Exclusion, u32)> + '_ {
        Exclusion::ALL.into_iter().map(|why| (why, self.count(why))).filter(|(_, count)| *count > 0)
    }
}
