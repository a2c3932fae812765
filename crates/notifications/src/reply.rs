//! Parses what a patient or an on-call doctor answers by text.

use characters::folded_words;
use unicode_normalization::UnicodeNormalization;

/// The signs that turn an answer into a question.
const DOUBTS: [char; 5] = ['?', '¿', '❓', '❔', '🤔'];

/// An unambiguous answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// Confirm the appointment, accept the offer, or acknowledge the referral with this number.
    Confirm(u64),
    /// Acknowledge an alert, with or without its referral's number.
    Acknowledge(Option<u64>),
    /// Cancel the appointment, or decline the offer, with this number.
    Cancel(u64),
    /// Send no more messages to this phone.
    OptOut,
    /// Send messages again.
    OptIn,
}

impl Reply {
    /// Parses a whole text. Any other word or a question mark makes it ambiguous. Other
    /// punctuation and emoji only separate words.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let text: String = text.chars().filter(|letter| !is_invisible(*letter)).nfkd().collect();
        if text.contains(DOUBTS) {
            return None;
        }

        let words = folded_words(&text);
        let is_filler = |word: &str| {
            ["la", "mi", "cita", "folio", "referencia", "gracias", "por", "favor"].contains(&word)
        };
        let text = words.into_iter().filter(|word| !is_filler(word)).collect::<Vec<_>>().join(" ");
        let keyword = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let number = &text[keyword.len()..];
        match keyword.trim_end() {
            "baja" | "alto" | "stop" if number.is_empty() => Some(Self::OptOut),
            "alta" | "start" if number.is_empty() => Some(Self::OptIn),
            "si" | "si confirmo" | "confirmar" | "confirmo" | "yes" | "confirm" => {
                number.parse().ok().map(Self::Confirm)
            }
            "enterado" | "enterada" | "recibido" | "recibida" | "ok" | "ack" => match number {
                "" => Some(Self::Acknowledge(None)),
                number => Some(Self::Acknowledge(Some(number.parse().ok()?))),
            },
            "cancelar" | "cancela" | "cancelo" | "cancel" => number.parse().ok().map(Self::Cancel),
            _ => None,
        }
    }
}

/// Whether a character has no width, so that it does not split a word or a number for its writer.
const fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\0' | '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}'
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_accents_and_courtesy_are_ignored() {
        for (text, expected) in [
            ("¡SÍ, 1121! Gracias", Reply::Confirm(1121)),
            ("Sí, confirmo mi cita 7", Reply::Confirm(7)),
            ("Cancela la cita 7", Reply::Cancel(7)),
            ("si1121", Reply::Confirm(1121)),
            (" Cancelar folio #7 por favor\n", Reply::Cancel(7)),
            ("Si\u{301} 7 👍🏽❤\u{fe0f}", Reply::Confirm(7)),
            ("\u{feff}CANCE\u{ad}LAR\u{a0}\u{202a}11\u{200b}21\u{202c}🙏", Reply::Cancel(1121)),
            ("“*Cancelar* 7\u{fe0f}\u{20e3}”…", Reply::Cancel(7)),
            ("Enterada, gracias", Reply::Acknowledge(None)),
            ("ENTERADO referencia 184", Reply::Acknowledge(Some(184))),
            ("Baja.", Reply::OptOut),
            ("ALTA", Reply::OptIn),
        ] {
            assert_eq!(Reply::parse(text), Some(expected), "{text}");
        }
    }

    #[test]
    fn ambiguous_text_is_no_answer() {
        for text in [
            "",
            "7",
            "no 7",
            "cancelar",
            "no cancelar 7",
            "no la cancelo 7",
            "cancelar 7?",
            "cancelar 7 8",
            "si 7 o cancelar 7",
            "baja 7",
            "no enterado",
            "cancelar 7❓",
            "¿cancelar 7",
            "cancelar 7🙏8",
            "cancelar 7/8",
            "👍 7",
            "cancelar 99999999999999999999",
        ] {
            assert_eq!(Reply::parse(text), None, "{text}");
        }
    }
}
