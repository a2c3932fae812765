//! The wording of the messages that the cluster sends. A message is a list of sentences: an e-mail
//! has them all, and an SMS has the most important ones that fit. None names a service.

mod appointment;
mod pickup;
mod result;
#[cfg(test)]
mod tests;
mod transfer;

pub use appointment::Announcement;
pub use pickup::{Pickup, Reservation};
pub use result::ResultNews;
pub use transfer::TransferNews;

use crate::limits::{
    FIRST_NAME_CHARS_MAX, INSTITUTION_CHARS_MAX, PLACE_CHARS_MAX, SMS_SEGMENTS_MAX,
};
use crate::text::{Place, segment_count, to_gsm7};
use api::Order as _;
use i18n::{Language, t};
use ledger::limits::CODE_VALID_SECONDS;
use ledger::model::Medium;
use unicode_normalization::char::is_combining_mark;

/// A message as one of the templates in `whatsapp-templates.json`.
#[derive(Clone, Debug, Default)]
pub struct WhatsAppTemplate {
    /// The template's name; empty if WhatsApp cannot carry the message.
    pub name: &'static str,
    /// The parameters of its body, in order. None is empty or has a line break.
    pub parameters: Vec<String>,
}

/// A written message.
#[derive(Clone, Debug)]
pub struct Wording {
    /// The text of the e-mail or SMS.
    pub text: String,
    /// The same message for WhatsApp.
    pub template: WhatsAppTemplate,
}

/// Whom a message is about.
#[derive(Clone, Copy, Debug)]
pub enum Patient<'a> {
    /// The message's reader.
    Reader,
    /// A patient who may be a relative of the reader, with their full name if it is known.
    Relative(&'a str),
}

/// Writes the messages for one recipient and medium.
#[derive(Clone, Copy, Debug)]
pub struct Writer<'a> {
    /// The name by which patients know the sender.
    pub sender: &'a str,
    /// The recipient's language.
    pub language: Language,
    /// The medium.
    pub medium: Medium,
    /// Whether the cluster receives replies by text.
    pub accepts_replies: bool,
    /// Whom the messages are about.
    pub patient: Patient<'a>,
}

/// The order in which sentences get room in an SMS.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    Required,
    Preparation,
    FormerTime,
    Replies,
    Telephone,
    LinkLabel,
    Courtesy,
}

type Sentence = (Priority, String);

impl Writer<'_> {
    /// Writes a one-time code's message. `sentence` starts with the code, so that a phone's
    /// notification shows it.
    #[must_use]
    pub fn code(&self, code: &str, sentence: &str) -> Wording {
        let signature = (Priority::Courtesy, format!("- {}", self.sender));
        Wording {
            text: fit(&[(Priority::Required, sentence.to_owned()), signature], 1),
            template: WhatsAppTemplate { name: "cupo_code", parameters: vec![code.to_owned()] },
        }
    }

    /// Writes the message of a code that proves consent. It has no WhatsApp form: WhatsApp fixes
    /// the text of a code, which would not say what the patient agrees to.
    #[must_use]
    pub fn consent_code(&self, code: &str, institution: Option<&str>) -> Wording {
        let language = self.language;
        let minutes = CODE_VALID_SECONDS / 60;
        let sentence = match institution.map(|name| shorten(name, INSTITUTION_CHARS_MAX)) {
            Some(institution) => {
                t!(language, "message-text-code-consent-institution", code, institution, minutes)
            }
            None => t!(language, "message-text-code-consent", code, minutes),
        };
        Wording { template: WhatsAppTemplate::default(), ..self.code(code, &sentence) }
    }

    /// Returns the relative's first name, or `None` if the reader is the patient.
    fn relative(&self) -> Option<String> {
        let Patient::Relative(full_name) = self.patient else { return None };
        Some(match first_name(full_name) {
            Some(name) => shorten(name, FIRST_NAME_CHARS_MAX),
            None => t!(self.language, "message-text-relative").to_owned(),
        })
    }

    fn place(&self, place: Place<'_>) -> String {
        let label = place.label(self.language);
        match self.medium {
            Medium::Mail => label,
            Medium::Phone => shorten_middle(&label, PLACE_CHARS_MAX),
        }
    }

    /// Joins the sentences after the sender's name.
    fn text(&self, mut sentences: Vec<Sentence>) -> String {
        sentences.insert(0, (Priority::Required, format!("{}:", self.sender)));
        match self.medium {
            Medium::Mail => join(&sentences),
            Medium::Phone => fit(&sentences, SMS_SEGMENTS_MAX),
        }
    }

    /// Fills a template, whose first two parameters are the sender and the patient.
    fn template(&self, name: &'static str, rest: Vec<String>) -> WhatsAppTemplate {
        let reader = || t!(self.language, "message-text-reader").to_owned();
        let first = [self.sender.to_owned(), self.relative().unwrap_or_else(reader)];
        let one_line = |text: String| text.split_whitespace().collect::<Vec<_>>().join(" ");
        WhatsAppTemplate { name, parameters: first.into_iter().chain(rest).map(one_line).collect() }
    }
}

/// Returns the first name, if it is safe to send. Staff of any institution may have typed it, so
/// it must not be able to form a link or a phone number.
#[must_use]
pub fn first_name(full_name: &str) -> Option<&str> {
    let word = full_name.split_whitespace().next()?.trim_end_matches(',');
    // A full stop may end an abbreviation, as in "Ma. Elena".
    let letters = word.strip_suffix('.').unwrap_or(word);

    let is_allowed = |c: char| c.is_alphabetic() || is_combining_mark(c) || "-'’".contains(c);
    (letters.starts_with(char::is_alphabetic) && letters.chars().all(is_allowed)).then_some(word)
}

fn join<'a>(sentences: impl IntoIterator<Item = &'a Sentence>) -> String {
    sentences.into_iter().map(|(_, text)| text.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns an SMS with the required sentences, and with each other one that still fits.
fn fit(sentences: &[Sentence], segments: usize) -> String {
    let sentences: Vec<Sentence> =
        sentences.iter().map(|(priority, text)| (*priority, to_gsm7(text))).collect();
    let render = |included: &[bool]| {
        join(sentences.iter().zip(included).filter_map(|(it, is_in)| is_in.then_some(it)))
    };
    let mut included: Vec<_> = sentences.iter().map(|it| it.0 == Priority::Required).collect();
    let mut optional: Vec<_> = (0..sentences.len()).filter(|index| !included[*index]).collect();
    optional.order_by_key(|index| sentences[*index].0);
    let segments = segments.max(segment_count(&render(&included)));

    for index in optional {
        included[index] = true;
        included[index] = segment_count(&render(&included)) <= segments;
    }
    render(&included)
}

/// Shortens a text to `limit` characters, at the end of a word if possible.
fn shorten(text: &str, limit: usize) -> String {
    if text.chars().count() <= limit {
        return text.to_owned();
    }
    let start: String = text.chars().take(limit - "...".len()).collect();
    format!("{}...", start.rsplit_once(' ').map_or(start.as_str(), |(words, _)| words))
}

/// Shortens a text to `limit` characters, but keeps its end, where a facility's name has its town.
fn shorten_middle(text: &str, limit: usize) -> String {
    let length = text.chars().count();
    if length <= limit {
        return text.to_owned();
    }

    let start = shorten(text, limit / 2);
    let room = limit - start.chars().count();
    let end: String = text.chars().skip(length - room).collect();
    format!("{start}{}", end.find(' ').map_or(end.as_str(), |at| &end[at..]))
}
