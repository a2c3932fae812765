//! Separates what staff ask for from the doctor's note.
//!
//! The *request* is shorthand, in which each keyword counts and a contradiction is an error. The
//! *note* is prose: the reason keeps it whole, and it gives a fact only on clear evidence.

use super::evidence;
use super::triage::{self, Colour, is_red_or_orange};
use super::vocabulary::{AgeWord, Role, Term, Vocabulary};
use super::words::{self, Gap, Mark, Phrase};
use crate::normalize::normalize;
use crate::values::capabilities::parse_capability;
use crate::values::pathways::{is_refusal, parse_full_name};
use ledger::model::Capability;
use std::ops::Range;

/// The most words about the condition in a clerk's line. A text with more is a note.
const LINE_WORDS_MAX: usize = 8;

/// The most phrases of any kind in a request.
const REQUEST_PHRASES_MAX: usize = 48;

/// The most words that a note can add to the request.
const LIFTED_MAX: usize = 8;

/// A word with a plus sign, such as `+tomografía`. Without the sign, `diálisis` is only a reason.
pub(super) enum Requirement {
    Capability(Capability),
    Pathway(i32),
    NoPathway,
}

/// A text's request and note.
#[derive(Default)]
pub(super) struct Parts {
    pub request: String,
    pub requirements: Vec<Requirement>,
    pub note: String,
    /// Whether the note follows the keyword `motivo`.
    pub is_marked: bool,
    /// Whether the note hints at a triage level without giving one.
    pub hints_at_triage: bool,
}

/// A text, scanned without its requirements.
pub(super) struct Layout<'a> {
    text: &'a str,
    phrases: Vec<Phrase<'a>>,
    requirements: Vec<Range<usize>>,
    vocabulary: &'a Vocabulary,
}

impl<'a> Layout<'a> {
    pub(super) fn new(text: &'a str, vocabulary: &'a Vocabulary) -> Self {
        let mut requirements = Vec::new();
        let mut start = 0;
        for word in text.split_inclusive(char::is_whitespace) {
            if requirement(word, vocabulary).is_some() {
                requirements.push(start..start + word.len());
            }
            start += word.len();
        }

        let mut words = words::split(text);
        words.retain(|word| {
            let passed = requirements.partition_point(|it| it.end <= word.span.start);
            requirements.get(passed).is_none_or(|it| !it.contains(&word.span.start))
        });
        Self { text, phrases: words::to_phrases(text, words, vocabulary), requirements, vocabulary }
    }

    pub(super) fn parts(&self) -> Parts {
        let count = self.phrases.len();
        let opening = self.opening();
        let keyword = self.reason_keyword();
        let complete = self.complete_request(opening);
        let is_prose = |cut: &usize| {
            let is_doubtful = |it: &Phrase<'_>| it.term.is_ambiguous && it.term.area.is_some();
            self.phrases[*cut..].iter().any(|it| !it.is_shorthand() || is_doubtful(it))
        };
        let has_colon =
            |at: usize| self.text[self.phrases[at].span.end..].trim_start().starts_with(':');

        match (keyword, complete.filter(is_prose)) {
            (Some(keyword), cut) if keyword == opening && (cut.is_none() || has_colon(keyword)) => {
                self.marked(keyword)
            }
            (_, Some(cut)) => self.with_note(cut),
            (Some(keyword), None) if is_line(&self.phrases[..keyword]) => self.marked(keyword),
            _ if is_line(&self.phrases) => self.request(self.text.len()),
            _ => self.as_note().unwrap_or_else(|| self.with_note(count.min(REQUEST_PHRASES_MAX))),
        }
    }

    /// Reads the text as a note, whatever its length. Returns `None` if it is all shorthand.
    pub(super) fn as_note(&self) -> Option<Parts> {
        let opening = self.opening();
        let is_asked = |it: &Phrase<'_>| self.is_place(it) || it.term.triage.is_some();
        let cut = self.phrases[..opening].iter().rposition(is_asked).map_or(0, |last| last + 1);
        (opening < self.phrases.len()).then(|| self.with_note(cut))
    }

    /// Returns the shorthand at the start and at the end, as one request.
    pub(super) fn edges(&self) -> Parts {
        let opening = self.opening();
        let edges = self.phrases[..opening].iter().chain(&self.phrases[self.closing(opening)..]);
        let request = edges.map(|it| it.typed).collect::<Vec<_>>().join(" ");
        Parts { request, ..self.request(self.text.len()) }
    }

    /// Returns the number of phrases of shorthand that the text starts with.
    fn opening(&self) -> usize {
        let is_request = |it: &&Phrase<'_>| {
            it.is_shorthand()
                || it.is(Role::Negation)
                || self.vocabulary.is_in_specialty_name(&it.key)
        };
        self.phrases.iter().take(REQUEST_PHRASES_MAX).take_while(is_request).count()
    }

    /// Returns where the shorthand that the text ends with starts, from `start` on.
    fn closing(&self, start: usize) -> usize {
        let rest = self.phrases[start..].iter().rev().take(LIFTED_MAX);
        self.phrases.len() - rest.take_while(|it| it.is_shorthand() || self.is_place(it)).count()
    }

    fn is_place(&self, phrase: &Phrase<'_>) -> bool {
        let is_ward = phrase.is(Role::Keyword) && phrase.term.area.is_some();
        phrase.is_affirmed() && (is_ward || phrase.is(Role::Bed) || self.is_specialty(phrase))
    }

    fn is_specialty(&self, phrase: &Phrase<'_>) -> bool {
        phrase.is(Role::Specialty)
            || !phrase.is_known() && self.vocabulary.is_in_specialty_name(&phrase.key)
    }

    /// Returns the position of `motivo`, unless it is part of `motivo de consulta` or the like.
    fn reason_keyword(&self) -> Option<usize> {
        let index = self.phrases.iter().position(|it| it.is_any(&["MOTIVO", "REASON"]))?;
        let is_prose = self.phrases.get(index + 1).is_some_and(|next| {
            next.mark == Mark::None && next.is_any(&["DE", "DEL", "POR", "FOR"])
        });
        (!is_prose).then_some(index)
    }

    /// Returns the end of the opening words that give both a place and a triage level.
    fn complete_request(&self, opening: usize) -> Option<usize> {
        let phrases = &self.phrases[..opening];
        let is_name = |it: &Phrase<'_>| !it.is_shorthand() && !it.is(Role::Negation);
        let place = phrases.iter().position(|it| self.is_place(it)).or_else(|| {
            phrases.windows(2).position(|pair| pair.iter().all(is_name)).map(|first| first + 1)
        })?;
        let colour = phrases.iter().position(|it| it.term.triage.is_some())?;

        let end = place.max(colour) + 1;
        let continues = |it: &&Phrase<'_>| {
            let term = it.term;
            let is_request = term.area.is_some()
                || term.triage.is_some()
                || term.age == Some(AgeWord::Paediatric);
            is_request && it.is(Role::Keyword) && it.is_affirmed() && !term.is_ambiguous
                || place > colour && it.gap == Gap::Space && is_name(it)
        };
        Some(end + phrases[end..].iter().take_while(continues).count())
    }

    /// Returns the text before the byte `end` as a request.
    fn request(&self, end: usize) -> Parts {
        let mut parts = Parts::default();
        parts.request = self.take_requirements(0..end, &mut parts.requirements, |_, _| true);
        parts
    }

    fn marked(&self, keyword: usize) -> Parts {
        let span = &self.phrases[keyword].span;
        let is_separator = |letter: char| letter.is_whitespace() || ":,;.·".contains(letter);
        let note = self.text[span.end..].trim_start_matches(is_separator).to_owned();
        Parts { note, is_marked: true, ..self.request(span.start) }
    }

    /// Returns the phrases from `cut` on as the note, without a request that ends it.
    fn with_note(&self, cut: usize) -> Parts {
        let start = self.phrases[..cut].last().map_or(0, |it| it.span.end);
        let mut parts = self.request(start);
        let ending = self.ending_request(cut);
        let end = self.phrases.get(ending).map_or(self.text.len(), |it| it.span.start);

        // Between the words of a long note, a plus sign means "and" or "positive".
        let words = &self.phrases[cut..ending];
        let first = words.first().map_or(end, |it| it.span.start);
        let last = words.last().map_or(start, |it| it.span.end);
        let is_brief = evidence::is_brief(words);
        let is_meant = |found: &Requirement, at: usize| match found {
            Requirement::Capability(it) => {
                at < first || it.is_standard() && (is_brief || at >= last)
            }
            _ => true,
        };
        let note = self.take_requirements(start..end, &mut parts.requirements, is_meant);
        let closing =
            self.take_requirements(end..self.text.len(), &mut parts.requirements, |_, _| true);

        let is_separator = |letter: char| letter.is_whitespace() || ":,;.·".contains(letter);
        let note = note.trim_start_matches(is_separator);
        let note = if closing.is_empty() { note } else { note.trim_end_matches([' ', ',', ';']) };
        note.trim_end().clone_into(&mut parts.note);
        parts.request = format!("{}, {closing}", parts.request);

        let asked = self.phrases[..cut].iter().chain(&self.phrases[ending..]);
        self.lift_requests(&asked.collect::<Vec<_>>(), &mut parts);
        parts
    }

    /// Returns where the place and colour that follow a note start: `… convulsiva. UCI rojo`.
    fn ending_request(&self, cut: usize) -> usize {
        let count = self.phrases.len();
        let closing = self.closing(cut);
        let is_colour = |at: &usize| {
            matches!(triage::colour_at(&self.phrases, *at), Some(Colour::Named | Colour::Bare))
                && self.phrases[*at].correction.is_none()
                && self.phrases[*at].is_affirmed()
        };
        let Some(colour) = (closing..count).find(is_colour) else { return count };
        let is_lead_in = |at: &usize| {
            let is_label = self.phrases[*at].is_any(&["TRIAGE", "TRIAJE", "PRIORIDAD", "COLOR"]);
            let ends_sentence = self.phrases[*at + 1].gap == Gap::Pause
                && self.phrases[..*at].last().is_some_and(|it| it.is(Role::Link));
            is_label || self.is_place(&self.phrases[*at]) && !ends_sentence
        };
        let start = colour - (closing..colour).rev().take_while(is_lead_in).count();

        // After a word of the note, `amarillo` may describe it. Reading red is the safer mistake.
        let phrase = &self.phrases[colour];
        let is_adjective = phrase.term.is_ambiguous || phrase.is_any(&["ROJA", "AMARILLA"]);
        let is_urgent = phrase.term.triage.is_some_and(is_red_or_orange);
        let is_clear = start < colour
            || colour + 1 < count && self.is_place(&self.phrases[colour + 1])
            || triage::colour_at(&self.phrases, colour) == Some(Colour::Named)
            || colour + 1 == count && !is_adjective && (is_urgent || phrase.gap == Gap::Pause);
        if is_clear { start } else { count }
    }

    /// Adds to the request what the note clearly asks for: `triage rojo`, `requiere UCI`. A long
    /// note cannot change the place that staff chose.
    fn lift_requests(&self, asked: &[&Phrase<'_>], parts: &mut Parts) {
        let mut note = words::scan(&parts.note, self.vocabulary);
        let is_brief = evidence::is_brief(&note);
        let mut lifted = Vec::new();
        let mut hints_at_triage = false;
        for (index, phrase) in note.iter().enumerate().filter(|(_, it)| it.is_affirmed()) {
            match triage::colour_at(&note, index).filter(|_| phrase.correction.is_none()) {
                Some(Colour::Named) => lifted.push(index),
                Some(Colour::Bare) if is_brief && phrase.key == "ROJO" => lifted.push(index),
                Some(Colour::Bare | Colour::Doubtful) => {
                    hints_at_triage |= !phrase.term.is_ambiguous
                }
                _ => hints_at_triage |= phrase.is(Role::Urgent),
            }
        }

        let mut levels = asked.iter().copied().chain(lifted.iter().map(|at| &note[*at]));
        let is_emergency = levels.any(|it| it.term.triage.is_some_and(is_red_or_orange));
        let has_place = asked.iter().any(|it| self.is_place(it));
        let is_wanted =
            |at: &usize| self.is_specialty(&note[*at]) && evidence::is_requested(&note, *at);
        let specialty = (0..note.len()).find(is_wanted).map(|at| note[at].typed);

        evidence::weigh_note(&mut note, false);
        let is_ward = |at: &usize| note[*at].is(Role::Keyword) && self.is_place(&note[*at]);
        let wards: Vec<_> = (0..note.len()).filter(is_ward).collect();
        let specialty = specialty.filter(|_| !has_place && !is_emergency && wards.is_empty());
        if !has_place || is_brief {
            lifted.extend(wards);
        }

        for word in lifted.iter().take(LIFTED_MAX).map(|at| note[*at].typed).chain(specialty) {
            parts.request.extend([", ", word]);
        }
        parts.hints_at_triage = hints_at_triage;
    }

    /// Returns the text in `range` without the requirements that are meant, which go to `taken`.
    fn take_requirements(
        &self,
        range: Range<usize>,
        taken: &mut Vec<Requirement>,
        is_meant: impl Fn(&Requirement, usize) -> bool,
    ) -> String {
        let mut rest = String::new();
        let mut start = range.start;
        for span in self.requirements.iter().filter(|it| range.contains(&it.start)) {
            let found = requirement(&self.text[span.clone()], self.vocabulary);
            if let Some(found) = found.filter(|it| is_meant(it, span.start)) {
                taken.push(found);
                rest.push_str(&self.text[start..span.start]);
                start = span.end;
            }
        }
        rest + &self.text[start..range.end]
    }
}

fn is_line(phrases: &[Phrase<'_>]) -> bool {
    phrases.len() <= REQUEST_PHRASES_MAX
        && phrases.iter().filter(|it| !it.is_shorthand()).count() <= LINE_WORDS_MAX
}

fn requirement(word: &str, vocabulary: &Vocabulary) -> Option<Requirement> {
    let name = word.strip_prefix('+')?;
    if is_refusal(name) {
        return Some(Requirement::NoPathway);
    }
    if let Some(pathway) = parse_full_name(name) {
        return Some(Requirement::Pathway(pathway));
    }

    let is_keyword = || vocabulary.term(&normalize(word)).is_some_and(Term::has_effect);
    let capability = parse_capability(name).ok()?;
    (capability.is_standard() || !is_keyword()).then_some(Requirement::Capability(capability))
}
