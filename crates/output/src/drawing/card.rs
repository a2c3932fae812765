//! The printable card: fixed text and a QR code, without the holder's name.

use super::{Drawing, QrImage, Shape};
use crate::drawing::error::{PictureError, SHEET_CARDS_MAX};
use identity::SignedCredential;

/// The width and height of a bank-card-sized card (ID-1 in ISO/IEC 7810), in micrometres.
const CARD_UM: (u32, u32) = (85_600, 53_980);

/// Letter paper, the standard in Mexico: 215.9 × 279.4 mm.
const SHEET_UM: (u32, u32) = (215_900, 279_400);

/// Cutting gap between cards on a sheet.
const GAP_UM: u32 = 4_000;

/// Columns of cards per sheet.
const SHEET_COLUMNS: u32 = 2;

/// Rows of cards per sheet.
const SHEET_ROWS: u32 = 4;

/// Side length of the QR code, including its blank border. The card's text uses the remaining
/// width.
const QR_CODE_SIDE_UM: u32 = 46_000;

/// Margin between the card's edge and its text.
const MARGIN_UM: u32 = 4_000;

/// The font size of the card's text, in micrometres.
const FONT_SIZE_UM: u32 = 2_300;
const LINE_SPACING_UM: u32 = 2_900;

const _: () = {
    assert!(SHEET_COLUMNS as usize * SHEET_ROWS as usize == SHEET_CARDS_MAX);
    assert!(SHEET_COLUMNS * CARD_UM.0 + (SHEET_COLUMNS - 1) * GAP_UM <= SHEET_UM.0);
    assert!(SHEET_ROWS * CARD_UM.1 + (SHEET_ROWS - 1) * GAP_UM <= SHEET_UM.1);
};

/// Draws the front of a credential's card at its physical size.
///
/// # Errors
/// Fails if the credential is malformed.
pub fn card(signed: &SignedCredential) -> Result<Drawing, PictureError> {
    let malformed = PictureError::Malformed { bytes: signed.as_bytes().len() };
    let (credential, key) = signed.unverified_claims().ok_or(malformed)?;
    let picture = QrImage::encode(signed)?;
    let code = picture.drawing(QR_CODE_SIDE_UM / picture.side_modules());
    let mut drawing = Drawing::new(CARD_UM.0, CARD_UM.1);
    let top = (CARD_UM.1 - code.height_um()) / 2;
    let left = CARD_UM.0 - code.width_um() - 500;
    drawing.overlay(code, left, top);
    let mut text = |y, size, is_bold, text: String| {
        drawing.push(Shape::Text { x: MARGIN_UM, y, size, is_bold, text });
    };
    text(10_000, 6_000, true, "cupo".to_string());
    let lines = [
        "Credencial de servicios".to_string(),
        "de salud".to_string(),
        "Health services".to_string(),
        "credential".to_string(),
        String::new(),
        "Vigente / Valid".to_string(),
        format!("{} - {}", credential.issued, credential.expires),
        format!("Generación {} · {key}", credential.generation),
        String::new(),
        "Si la encuentra, llévela a".to_string(),
        "un centro de salud.".to_string(),
        "If found, hand it in at".to_string(),
        "a health centre.".to_string(),
    ];
    for (line, y) in lines.into_iter().zip((15_500..).step_by(LINE_SPACING_UM as usize)) {
        text(y, FONT_SIZE_UM, false, line);
    }
    Ok(drawing)
}

/// Draws up to eight cards on letter paper, with cut lines.
///
/// # Errors
/// Fails if there are no credentials or more than eight, or if one is malformed.
pub fn sheet(credentials: &[SignedCredential]) -> Result<Drawing, PictureError> {
    if credentials.is_empty() || credentials.len() > SHEET_CARDS_MAX {
        return Err(PictureError::InvalidCardCount { cards: credentials.len() });
    }
    let mut drawing = Drawing::new(SHEET_UM.0, SHEET_UM.1);
    let margin = |sheet, card, count| (sheet - count * card - (count - 1) * GAP_UM) / 2;
    let left = margin(SHEET_UM.0, CARD_UM.0, SHEET_COLUMNS);
    let top = margin(SHEET_UM.1, CARD_UM.1, SHEET_ROWS);
    for (index, signed) in (0..).zip(credentials) {
        let x = left + index % SHEET_COLUMNS * (CARD_UM.0 + GAP_UM);
        let y = top + index / SHEET_COLUMNS * (CARD_UM.1 + GAP_UM);
        drawing.push(Shape::CutLine { x, y, width: CARD_UM.0, height: CARD_UM.1 });
        drawing.overlay(card(signed)?, x, y);
    }
    Ok(drawing)
}
