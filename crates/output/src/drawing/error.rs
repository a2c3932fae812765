//! Errors and limits of drawing a credential.

use i18n::{Texts, t};
use identity::Bilingual;
use thiserror::Error;

/// An error in rendering a credential.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum PictureError {
    /// The bytes are not a credential.
    Malformed {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The requested size of a QR module (square dot) is zero or too large.
    InvalidModuleSize {
        /// The requested pixels per module.
        module_pixels: u32,
    },
    /// The number of cards for a sheet is zero or more than fit on it.
    InvalidCardCount {
        /// The number of cards.
        cards: usize,
    },
}

impl Bilingual for PictureError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { bytes } => t!("identity-credential-unsigned", bytes),
            Self::InvalidModuleSize { module_pixels } => {
                t!("identity-qr-module-size", module_pixels_max = MODULE_PIXELS_MAX, module_pixels)
            }
            Self::InvalidCardCount { cards } => {
                t!("identity-sheet-card-count", sheet_cards_max = SHEET_CARDS_MAX, cards)
            }
        }
    }
}

/// Cards on one sheet of letter paper (215.9 × 279.4 mm): two columns of four.
pub const SHEET_CARDS_MAX: usize = 8;

/// Maximum pixels per side of a QR module (square dot). A higher resolution would make no visible
/// difference.
pub const MODULE_PIXELS_MAX: u32 = 64;
