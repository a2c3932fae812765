//! Encodings and character widths of the standard PDF fonts.

/// Helvetica widths of the printable ASCII characters, starting with the space, in thousandths of
/// the font size (Adobe's metrics).
#[rustfmt::skip]
const PLAIN_WIDTHS: [u16; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278,
    556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556,
    1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778,
    667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556,
    333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556,
    556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];

/// Widths of Helvetica Bold.
#[rustfmt::skip]
const BOLD_WIDTHS: [u16; 95] = [
    278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278,
    556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611,
    975, 722, 722, 722, 722, 667, 611, 778, 722, 278, 556, 722, 611, 833, 722, 778,
    667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 333, 278, 333, 584, 556,
    333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556, 278, 889, 611, 611,
    611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584,
];

/// Characters at codes 128 to 159, where the font encoding differs from ISO 8859-1.
const TYPOGRAPHIC_CODES: [(char, u8); 16] = [
    ('€', 128),
    ('‚', 130),
    ('„', 132),
    ('…', 133),
    ('†', 134),
    ('‰', 137),
    ('Œ', 140),
    ('‘', 145),
    ('’', 146),
    ('“', 147),
    ('”', 148),
    ('•', 149),
    ('–', 150),
    ('—', 151),
    ('™', 153),
    ('œ', 156),
];

/// Symbols and Greek letters in the Symbol font's encoding, with their widths in thousandths.
#[rustfmt::skip]
const SYMBOLS: [(char, u8, u16); 36] = [
    ('−', 45, 549), ('Δ', 68, 612), ('∆', 68, 612), ('Σ', 83, 592), ('Ω', 87, 768),
    ('α', 97, 631), ('β', 98, 549), ('χ', 99, 549), ('δ', 100, 494), ('ε', 101, 439),
    ('φ', 102, 521), ('γ', 103, 411), ('η', 104, 603), ('κ', 107, 549), ('λ', 108, 549),
    ('μ', 109, 576), ('π', 112, 549), ('θ', 113, 521), ('ρ', 114, 549), ('σ', 115, 603),
    ('τ', 116, 439), ('ω', 119, 686), ('ψ', 121, 686), ('≤', 163, 549), ('∞', 165, 713),
    ('↔', 171, 1_042), ('←', 172, 987), ('↑', 173, 603), ('→', 174, 987), ('↓', 175, 603),
    ('≥', 179, 549), ('≠', 185, 549), ('≈', 187, 549), ('√', 214, 549), ('⇒', 222, 987),
    ('∑', 229, 713),
];

/// The width assumed for characters that are not in the width tables, in thousandths of the font
/// size. It is roughly the width of the widest characters.
const FALLBACK_WIDTH: u16 = 1_000;

/// The font that contains a character, and the character's code in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EncodedChar {
    /// A code in Helvetica or Helvetica Bold, which use the WinAnsi encoding.
    Letter(u8),
    /// A code in the Symbol font.
    Symbol(u8),
}

/// Encodes a character for the font that contains it. Returns `None` if no font does.
pub(super) fn encode_char(character: char) -> Option<EncodedChar> {
    let character = printable_substitute(character);
    if let Ok(byte @ (32..=126 | 160..=255)) = u8::try_from(u32::from(character)) {
        return Some(EncodedChar::Letter(byte));
    }
    let letter = TYPOGRAPHIC_CODES.iter().find(|(candidate, _)| *candidate == character);
    let symbol = || SYMBOLS.iter().find(|(candidate, ..)| *candidate == character);
    let symbol = || symbol().map(|(_, byte, _)| EncodedChar::Symbol(*byte));
    letter.map(|(_, byte)| EncodedChar::Letter(*byte)).or_else(symbol)
}

/// Returns a printable substitute: subscript and superscript digits become plain digits, and
/// special spaces and hyphens become their ASCII forms.
fn printable_substitute(character: char) -> char {
    let digit = |first: u32| char::from_digit(u32::from(character) - first, 10);
    match character {
        '₀'..='₉' => digit(0x2080).unwrap_or(character),
        '⁰' | '⁴'..='⁹' => digit(0x2070).unwrap_or(character),
        '\u{2000}'..='\u{200a}' | '\u{202f}' => ' ',
        '\u{2010}' | '\u{2011}' => '-',
        '′' => '\'',
        '″' => '"',
        other => other,
    }
}

/// Returns whether a character can be printed. This covers Western European letters, common quotes
/// and dashes, and the symbols and Greek letters used in medicine.
#[must_use]
pub fn is_printable(character: char) -> bool {
    encode_char(character).is_some()
}

/// Returns the width of a line of text at font size `size`, both in micrometres. Accented letters
/// are measured as their base letter, and characters that are not in the width tables as
/// `FALLBACK_WIDTH`.
#[must_use]
pub fn text_width_um(text: &str, size: u32, is_bold: bool) -> u32 {
    let widths = if is_bold { &BOLD_WIDTHS } else { &PLAIN_WIDTHS };
    let width_of = |character: char| {
        let character = printable_substitute(character);
        if let Some((.., width)) = SYMBOLS.iter().find(|(candidate, ..)| *candidate == character) {
            return u64::from(*width);
        }
        let index = ascii_of_same_width(character).and_then(|it| (it as usize).checked_sub(32));
        u64::from(index.and_then(|index| widths.get(index)).copied().unwrap_or(FALLBACK_WIDTH))
    };
    let thousandths: u64 = text.chars().map(width_of).sum();
    u32::try_from(thousandths * u64::from(size) / 1_000).unwrap_or(u32::MAX)
}

/// Returns an ASCII character of about the same width, if there is one.
fn ascii_of_same_width(character: char) -> Option<char> {
    let similar = match character {
        '¡' => 'f',
        '¿' => 'F',
        '°' | 'º' | 'ª' => '*',
        '·' => '.',
        '‘' | '’' => '(',
        '“' | '”' => '"',
        '–' => 'a',
        other => characters::without_accents(std::iter::once(other)).next()?,
    };
    similar.is_ascii().then_some(similar)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_width_matches_font_metrics() {
        assert_eq!(text_width_um("", 3_000, false), 0);
        // The widths of `M`, `i` and a space add up to 833 + 222 + 278.
        assert_eq!(text_width_um("Mi ", 1_000, false), 1_333);
        assert_eq!(text_width_um("Mi ", 1_000, true), 1_389);
        assert_eq!(text_width_um("ñÁ", 2_000, false), text_width_um("nA", 2_000, false));
        assert!(text_width_um("œ", 1_000, false) >= text_width_um("M", 1_000, false));
    }

    #[test]
    fn printable_characters_have_an_encoding() {
        for (character, byte) in
            [(' ', 32), ('~', 126), ('ñ', 0xf1), ('°', 0xb0), ('—', 151), ('₂', b'2'), ('⁹', b'9')]
        {
            assert_eq!(encode_char(character), Some(EncodedChar::Letter(byte)));
        }
        assert_eq!(encode_char('≥'), Some(EncodedChar::Symbol(179)));
        assert_eq!(text_width_um("≥₂", 1_000, true), 549 + 556);
        for character in ['\n', '\u{7f}', '\u{9f}', '病'] {
            assert!(!is_printable(character), "{character:?}");
        }
    }
}
