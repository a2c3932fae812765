//! Errors of drawing a credential.

use i18n::{Texts, t};
use identity::Spanish;
use thiserror::Error;

/// Why a picture is not drawn.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum PictureError {
    /// It is no credential.
    Malformed {
        /// Bytes given.
        bytes: usize,
    },
    /// Too many or no pixels.
    Pixels {
        /// Pixels asked for.
        module_pixels: u32,
    },
    /// Too many or no cards.
    Cards {
        /// Cards given.
        cards: usize,
    },
}

impl Spanish for PictureError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { bytes } => t!("identity-bytes-no-credential", bytes),
            Self::Pixels { module_pixels } => t!(
                "identity-module-takes-1-pixels",
                module_pixels_max = MODULE_PIXELS_MAX,
                module_pixels
            ),
            Self::Cards { cards } => {
                t!("identity-sheet-takes-1-cards", sheet_cards_max = SHEET_CARDS_MAX, cards)
            }
        }
    }
}

/// Cards on one sheet of letter paper (215.9 × 279.4 mm): two columns of four.
pub const SHEET_CARDS_MAX: usize = 8;

/// Pixels a side of one QR module may take in a picture: beyond it nobody sees a difference.
pub const MODULE_PIXELS_MAX: u32 = 64;
