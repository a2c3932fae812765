//! A compact availability summary of a service, used to filter before a detailed check.

/// A summary of a service's availability. It takes four bits, so that the summaries of the whole
/// country fit in the CPU cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Vacancy {
    /// The service is closed, has no confirmed bed count, or has published no slots.
    #[default]
    Nothing,
    /// The ward has no current report.
    Unheard,
    /// The ward is full according to its last report.
    Full,
    /// The service has a free bed or published slots.
    Room {
        /// Bed occupancy in whole twelfths, up to 11; 0 for slots.
        twelfths: u8,
    },
}

/// `Room` is encoded as this base plus its twelfths, which fills the four bits.
const ROOM: u64 = 4;

impl Vacancy {
    /// Whether a place may be available.
    #[must_use]
    pub const fn has_room(self) -> bool {
        matches!(self, Self::Room { .. })
    }

    /// Returns a lower bound of the occupancy, in thousandths.
    #[must_use]
    pub const fn least_load_permille(self) -> u16 {
        match self {
            Self::Room { twelfths } => twelfths as u16 * 1_000 / 12,
            _ => 0,
        }
    }

    /// Encodes the summary in four bits.
    #[must_use]
    pub(crate) const fn bits(self) -> u64 {
        match self {
            Self::Nothing => 0,
            Self::Unheard => 1,
            Self::Full => 2,
            Self::Room { twelfths } => ROOM + twelfths as u64,
        }
    }

    /// Decodes a summary from the low four bits.
    #[must_use]
    pub(crate) const fn from_bits(bits: u64) -> Self {
        match bits & 15 {
            1 => Self::Unheard,
            2 => Self::Full,
            room @ ROOM..=15 => Self::Room { twelfths: (room - ROOM) as u8 },
            _ => Self::Nothing,
        }
    }
}
