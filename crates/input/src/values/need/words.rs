//! Splits a text into the vocabulary's words and phrases, and finds which of them are negated.

use super::vocabulary::{Cue, PHRASE_WORDS_MAX, Role, Term, Vocabulary};
use super::{background, spelling};
use crate::normalize::normalize;
use std::ops::Range;
use std::sync::LazyLock;
use unicode_normalization::char::is_combining_mark;

static UNKNOWN: LazyLock<Term> = LazyLock::new(Term::default);

/// The meaning of a known word in another sense.
static ORDINARY: LazyLock<Term> = LazyLock::new(Term::default);

/// The most links between two phrases that belong together.
pub(super) const LINKS_MAX: usize = 8;

/// Words that answer a form's question with no.
const NEGATIVE_ANSWERS: [&str; 6] = ["NO", "NEGATIVO", "NEGATIVA", "NEGADO", "NEGADA", "NINGUNO"];

/// What separates a word from the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gap {
    /// Nothing, as in `70a` or `G2`.
    None,
    Space,
    /// Punctuation that ends a clause.
    Pause,
}

/// The punctuation before a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    None,
    Comma,
    Bracket,
    /// A colon, or a dash or slash between spaces.
    Colon,
    /// The end of a sentence or a line.
    Stop,
}

impl Mark {
    fn of(between: &str) -> Self {
        if between.contains(':') {
            Self::Colon
        } else if between.contains(['.', '\n']) {
            Self::Stop
        } else if between.contains('(') {
            Self::Bracket
        } else if between.contains([',', ';', ')']) {
            Self::Comma
        } else if between.contains(['-', '/']) && between.contains(' ') {
            Self::Colon
        } else {
            Self::None
        }
    }
}

/// A run of letters, or a number such as `70`, `1.5` or `80/50`.
pub(super) struct Word {
    pub span: Range<usize>,
    pub key: String,
    gap: Gap,
    mark: Mark,
}

/// A word or phrase of a text, with its meaning.
pub(super) struct Phrase<'a> {
    pub span: Range<usize>,
    pub typed: &'a str,
    /// The normalised words without links, with their spelling corrected.
    pub key: String,
    pub gap: Gap,
    pub mark: Mark,
    pub term: &'a Term,
    /// The correct spelling, if the phrase is misspelt.
    pub correction: Option<String>,
    /// The index of the phrase that negates this one.
    pub negation: Option<usize>,
    /// Whether the phrase tells of the patient's past, or of another person.
    pub is_background: bool,
    /// Whether the need holds all that the phrase says, so that the reason omits it.
    pub is_consumed: bool,
}

impl Phrase<'_> {
    pub(super) fn is(&self, role: Role) -> bool {
        self.term.role == role
    }

    pub(super) fn is_known(&self) -> bool {
        !std::ptr::eq(self.term, &raw const *UNKNOWN)
    }

    pub(super) fn has(&self, cue: Cue) -> bool {
        self.term.cue == Some(cue)
    }

    pub(super) fn is_any(&self, keys: &[&str]) -> bool {
        keys.contains(&self.key.as_str())
    }

    /// Whether the phrase is said of this patient, now: it is not negated, in the past, or about a
    /// relative.
    pub(super) const fn is_affirmed(&self) -> bool {
        self.negation.is_none() && !self.is_background
    }

    pub(super) fn opens_clause(&self) -> bool {
        self.mark != Mark::None
    }

    /// Whether the phrase is a unit in which an age can be given.
    pub(super) const fn is_period(&self) -> bool {
        matches!(
            self.term.role,
            Role::Years
                | Role::Months
                | Role::Weeks
                | Role::Days
                | Role::DaysOfLife
                | Role::HoursOfLife
        )
    }

    /// Whether the phrase can be part of a request, and says nothing about the condition.
    pub(super) fn is_shorthand(&self) -> bool {
        let is_keyword = matches!(
            self.term.role,
            Role::Keyword | Role::Link | Role::Bed | Role::Visit | Role::Remote | Role::Life
        );
        is_keyword
            || self.is_period()
            || self.is_numeric()
            || self.has(Cue::Patient)
            || self.term.number.is_some()
            || self.is_any(&["RN", "RECIEN NACIDO", "RECIEN NACIDA", "F"])
    }

    pub(super) fn is_numeric(&self) -> bool {
        self.typed.starts_with(|letter: char| letter.is_ascii_digit())
    }

    /// Returns the whole part of a number. A ratio or a time of day has none.
    pub(super) fn number(&self) -> Option<u32> {
        self.term.number.or_else(|| self.typed.split('.').next()?.parse().ok())
    }

    /// Makes the phrase an ordinary word.
    pub(super) fn forget(&mut self) {
        self.term = &ORDINARY;
        self.correction = None;
    }

    /// Makes the phrase a part of a name, without a meaning of its own.
    pub(super) fn consume_as_name(&mut self) {
        self.term = &UNKNOWN;
        self.is_consumed = true;
    }
}

/// Returns whether a word may be left out inside a phrase, as in `elevación del ST`.
pub(super) fn is_phrase_link(key: &str) -> bool {
    ["DE", "DEL", "EL", "LA", "AL", "POR", "EN", "UN", "OF"].contains(&key)
}

/// Splits a text into words and numbers.
pub(super) fn split(text: &str) -> Vec<Word> {
    let is_letter = |letter: char| {
        !letter.is_ascii_digit() && (letter.is_alphanumeric() || is_combining_mark(letter))
    };
    let mut words = Vec::new();
    let mut end = 0;

    while let Some(skipped) = text[end..].find(char::is_alphanumeric) {
        let start = end + skipped;
        let rest = &text[start..];
        let gap = match &text[end..start] {
            "" if end > 0 => Gap::None,
            between if between.contains([',', ';', '.', '(', ')', '\n']) => Gap::Pause,
            _ => Gap::Space,
        };

        let mark = Mark::of(&text[end..start]);

        let length = if let Some(length) = acronym_length(rest) {
            length
        } else if rest.starts_with(is_letter) {
            rest.find(|letter| !is_letter(letter)).unwrap_or(rest.len())
        } else {
            number_length(rest.as_bytes())
        };
        end = start + length;
        let key = normalize(&text[start..end]).replace(' ', "");
        words.push(Word { span: start..end, key, gap, mark });
    }
    words
}

/// Returns the length of the acronym with full stops that `text` starts with, such as `U.C.I`.
fn acronym_length(text: &str) -> Option<usize> {
    let pairs = text.as_bytes().as_chunks().0.iter();
    let count =
        pairs.take_while(|[letter, stop]| letter.is_ascii_alphabetic() && *stop == b'.').count();
    let mut rest = text.get(count * 2..).unwrap_or_default().chars();
    let has_last = rest.next().is_some_and(|last| last.is_ascii_alphabetic())
        && !rest.next().is_some_and(char::is_alphanumeric);

    let count = count + usize::from(has_last);
    (count >= 2).then(|| count * 2 - 1)
}

fn number_length(text: &[u8]) -> usize {
    let is_part = |index: &usize| {
        text[*index].is_ascii_digit()
            || b"./:".contains(&text[*index]) && text.get(index + 1).is_some_and(u8::is_ascii_digit)
    };
    (0..text.len()).take_while(is_part).count()
}

/// Reads a text as the longest phrases that the vocabulary has.
pub(super) fn scan<'a>(text: &'a str, vocabulary: &'a Vocabulary) -> Vec<Phrase<'a>> {
    to_phrases(text, split(text), vocabulary)
}

/// Like [`scan`], for some of the text's words.
pub(super) fn to_phrases<'a>(
    text: &'a str,
    mut words: Vec<Word>,
    vocabulary: &'a Vocabulary,
) -> Vec<Phrase<'a>> {
    let spellings: Vec<_> = words
        .iter_mut()
        .map(|word| {
            let (key, spelling) = spelling::correct(&word.key, vocabulary)?;
            key.clone_into(&mut word.key);
            Some(spelling)
        })
        .collect();

    let mut phrases = Vec::new();
    let mut first = 0;
    while first < words.len() {
        let (count, key, term) = longest_match(&words[first..], vocabulary);
        let range = first..first + count;
        let span = words[first].span.start..words[range.end - 1].span.end;
        let correction = spellings[range.clone()].iter().any(Option::is_some).then(|| {
            let spelt = |index: usize| spellings[index].unwrap_or(&text[words[index].span.clone()]);
            range.map(spelt).collect::<Vec<_>>().join(" ")
        });

        phrases.push(Phrase {
            typed: &text[span.clone()],
            span,
            key,
            gap: words[first].gap,
            mark: words[first].mark,
            term,
            correction,
            negation: None,
            is_background: false,
            is_consumed: false,
        });
        first += count;
    }

    mark_negations(&mut phrases);
    background::mark(&mut phrases);
    phrases
}

/// Returns the number of words in the phrase that `words` start with, its key and its meaning.
fn longest_match<'a>(words: &[Word], vocabulary: &'a Vocabulary) -> (usize, String, &'a Term) {
    let mut key = words[0].key.clone();
    let mut found = (1, key.clone(), vocabulary.term(&key).unwrap_or(&UNKNOWN));

    let clause = words.iter().enumerate().skip(1).take_while(|(_, word)| word.gap != Gap::Pause);
    let rest =
        clause.take(PHRASE_WORDS_MAX + LINKS_MAX).filter(|(_, word)| !is_phrase_link(&word.key));
    for (index, word) in rest.take(PHRASE_WORDS_MAX - 1) {
        key.push(' ');
        key.push_str(&word.key);
        if let Some(term) = vocabulary.term(&key) {
            found = (index + 1, key.clone(), term);
        }
    }
    found
}

/// A negation applies to one phrase of its clause: the next one or, as in `IAM descartado` and
/// `ventilador: no`, the one before it.
fn mark_negations(phrases: &mut [Phrase<'_>]) {
    for index in 0..phrases.len() {
        let with_effect = |other: &usize| phrases[*other].term.has_effect();
        let after = (index + 1..phrases.len())
            .take(LINKS_MAX)
            .take_while(|next| phrases[*next].gap != Gap::Pause)
            .find(|next| !phrases[*next].is(Role::Link));
        let before = index.checked_sub(1).filter(|_| phrases[index].gap != Gap::Pause);

        let phrase = &phrases[index];
        let is_answer = phrase.is_any(&NEGATIVE_ANSWERS);
        let ends_clause = phrases.get(index + 1).is_none_or(|next| next.gap == Gap::Pause);
        // A paste that loses its line breaks gives `Alergias: no IAMCEST`.
        let may_end_line = is_answer
            && phrase.mark == Mark::Colon
            && after.is_some_and(|next| phrases[next].term.pathway.is_some());

        let negated = match phrase.term.role {
            _ if is_answer && ends_clause => before.filter(with_effect),
            _ if may_end_line => None,
            Role::Negation => after,
            Role::NegationAfter => {
                before.filter(with_effect).filter(|it| !phrases[*it].is(Role::Keyword)).or(after)
            }
            _ => None,
        };
        if let Some(negated) = negated.filter(|it| !is_lacked(phrases, *it)) {
            phrases[negated].negation = Some(index);
        }
    }
}

/// Returns whether a phrase names what the hospital lacks, and so asks for: `no hay ventilador`,
/// `sin ventilador disponible`.
pub(super) fn is_lacked(phrases: &[Phrase<'_>], index: usize) -> bool {
    let is_part = |it: &Phrase<'_>| it.is(Role::Link) || it.is(Role::Bed);
    let inside = (1..=index).rev().take(LINKS_MAX).take_while(|at| phrases[*at].gap != Gap::Pause);
    let before = inside.map(|at| &phrases[at - 1]).find(|it| !is_part(it));
    let mut after = phrases[index + 1..]
        .iter()
        .take_while(|it| it.gap != Gap::Pause)
        .take(3)
        .skip_while(|it| is_part(it) || it.term.area.is_some());

    before.is_some_and(|it| {
        it.is(Role::Lack)
            || it.is(Role::Negation) && after.next().is_some_and(|it| it.is(Role::Available))
    })
}

/// Puts back the consumed words that a link ties into the middle of a sentence, as in `dolor en
/// mujer embarazada con fiebre`.
pub(super) fn keep_sentences_whole(phrases: &mut [Phrase<'_>]) {
    let is_content = |it: &Phrase<'_>| !it.is_consumed && !it.is(Role::Link);
    let first = phrases.iter().position(is_content);
    let Some((first, last)) = first.zip(phrases.iter().rposition(is_content)) else { return };

    for run in phrases[first..=last].split_mut(is_content) {
        let is_tied = [run.first(), run.last()].into_iter().flatten().any(|it| it.is(Role::Link));
        if is_tied && run.iter().all(|it| it.term.triage.is_none()) {
            run.iter_mut().for_each(|it| it.is_consumed = false);
        }
    }
}

/// Returns the phrases that were not consumed, as they were typed. Links such as `de` stay only
/// between other words.
pub(super) fn remainder(text: &str, phrases: &[Phrase<'_>]) -> String {
    let mut kept = String::new();
    let mut has_pause = false;

    for run in phrases.chunk_by(|one, next| one.is_consumed == next.is_consumed) {
        let content = content_range(run).filter(|_| !run[0].is_consumed);
        let skipped = content.as_ref().map_or(run.len(), |range| range.start + 1);
        has_pause |= run[..skipped].iter().any(|it| it.gap == Gap::Pause);
        let Some(range) = content else { continue };

        let start = text[..run[range.start].span.start].trim_end_matches(['(', '¿', '<', '>']);
        let rest =
            text[run[range.end - 1].span.end..].trim_start_matches([')', '?', '%', '°', '+']);
        let words = &text[start.len()..text.len() - rest.len()];
        if !kept.is_empty() {
            kept.push_str(if has_pause && !words.starts_with('(') { ", " } else { " " });
        }
        kept.push_str(&words.split_whitespace().collect::<Vec<_>>().join(" "));
        has_pause = false;
    }
    kept
}

/// Returns the phrases of a run without the links at its ends.
fn content_range(run: &[Phrase<'_>]) -> Option<Range<usize>> {
    let is_content = |phrase: &Phrase<'_>| !phrase.is(Role::Link);
    let first = run.iter().position(is_content)?;
    let last = run.iter().rposition(is_content)?;

    // The links of `dx 02:30` tell which time it is, and the `A` of `hepatitis A` is not a link.
    let start = if run[first].typed.contains(':') { 0 } else { first };
    let has_suffix = run.get(last + 1).is_some_and(|it| it.typed == "A" || it.gap == Gap::None);
    Some(start..last + 1 + usize::from(has_suffix))
}
