//! What there is to be had of a service at a glance, before anybody looks closer.

/// What there is to be had of a service. It is written in four bits, so that a nation's fit into a
/// processor's near memory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Vacancy {
    /// It is closed, nobody has confirmed its beds, or it has published no slots.
    #[default]
    Nothing,
    /// Its ward has never reported, or not since fewer beds were confirmed than it spoke of.
    Unheard,
    /// Its ward is full, as far as it was heard of.
    Full,
    /// It has a free bed, or slots at all.
    Room {
        /// How many whole twelfths of its beds are taken, up to 11; 0 for slots.
        twelfths: u8,
    },
}

/// Room is written as this and its twelfths, which fill the four bits.
const ROOM: u64 = 4;

impl Vacancy {
    /// Whether there may be something.
    #[must_use]
    pub const fn has_room(self) -> bool {
        matches!(self, Self::Room { .. })
    }

    /// How full it is at least, in thousandths.
    #[must_use]
    pub const fn least_load_permille(self) -> u16 {
        match self {
            Self::Room { twelfths } => twelfths as u16 * 1_000 / 12,
            _ => 0,
        }
    }

    /// Its four bits.
    #[must_use]
    pub(crate) const fn bits(self) -> u64 {
        match self {
            Self::Nothing => 0,
            Self::Unheard => 1,
            Self::Full => 2,
            Self::Room { twelfths } => ROOM + twelfths as u64,
        }
    }

    /// The one of these four bits.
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
