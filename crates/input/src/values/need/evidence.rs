//! Decides which words say something about the need. A word without clear evidence loses its
//! meaning, and stays in the reason as an ordinary word.

use super::background::is_remote_date;
use super::vocabulary::{Cue, Role};
use super::words::{self, Gap, Mark, Phrase};

/// The most words about the condition in a note that is as terse as a clerk's line.
const BRIEF_WORDS_MAX: usize = 4;

/// The fewest words about the condition in a text that counts as sentences.
const SENTENCE_WORDS_MIN: usize = 2;

/// The most letters in an abbreviation such as `prob.`
const ABBREVIATION_LETTERS_MAX: usize = 4;

/// The most phrases between a word and the evidence for it.
const REACH: usize = 8;

pub(super) fn is_brief(note: &[Phrase<'_>]) -> bool {
    note.iter().filter(|it| !it.is_shorthand()).count() <= BRIEF_WORDS_MAX
}

fn next<'p, 'a>(phrases: &'p [Phrase<'a>], index: usize) -> Option<&'p Phrase<'a>> {
    phrases.get(index + 1).filter(|it| !it.opens_clause())
}

/// Iterates backwards over the phrases before `index` in its clause.
fn before<'p, 'a>(phrases: &'p [Phrase<'a>], index: usize) -> impl Iterator<Item = &'p Phrase<'a>> {
    let inside = (1..=index).rev().take(REACH).take_while(|at| !phrases[*at].opens_clause());
    inside.map(|at| &phrases[at - 1])
}

/// Returns whether an ordinary word follows, which may give another sense: `terapia ocupacional`.
fn is_qualified(phrases: &[Phrase<'_>], index: usize) -> bool {
    next(phrases, index).is_some_and(|it| !it.is_shorthand() && !it.term.has_effect())
}

/// Returns whether the text asks for a phrase: `requiere UCI`, `no hay ventilador`.
pub(super) fn is_requested(phrases: &[Phrase<'_>], index: usize) -> bool {
    let is_between = |it: &&Phrase<'_>| {
        !it.has(Cue::Request) && (it.is(Role::Link) || it.is(Role::Bed) || it.has(Cue::Detail))
    };
    let verb = before(phrases, index).find(|it| !is_between(it));
    phrases[index].is_affirmed()
        && (verb.is_some_and(|it| it.has(Cue::Request) && it.is_affirmed())
            || words::is_lacked(phrases, index))
}

/// Returns whether a short text is written in sentences, and not in a clerk's shorthand. A full
/// stop after a short word may only mark an abbreviation.
pub(super) fn is_in_sentences(phrases: &[Phrase<'_>]) -> bool {
    let ends_sentence = |[last, first]: &[Phrase<'_>; 2]| {
        first.mark == Mark::Stop
            && last.typed.chars().count() > ABBREVIATION_LETTERS_MAX
            && first.typed.starts_with(char::is_uppercase)
    };
    let has_sentence = phrases.array_windows().any(ends_sentence)
        || phrases.iter().any(|it| it.has(Cue::Patient))
            && phrases.iter().any(|it| it.has(Cue::Request));
    has_sentence && phrases.iter().filter(|it| !it.is_shorthand()).count() >= SENTENCE_WORDS_MIN
}

/// In a clerk's line, an ambiguous word counts unless it is in the middle of other words. In
/// sentences that ask for a ward, the other wards are only mentioned.
pub(super) fn weigh_line(phrases: &mut [Phrase<'_>]) {
    let opening = phrases.iter().take_while(|it| it.is_shorthand()).count();
    if is_in_sentences(phrases) {
        let is_ward =
            |at: &usize| phrases[*at].is(Role::Keyword) && phrases[*at].term.area.is_some();
        let (requested, mentioned): (Vec<_>, Vec<_>) =
            (opening..phrases.len()).filter(is_ward).partition(|at| is_requested(phrases, *at));
        if !requested.is_empty() {
            mentioned.into_iter().for_each(|at| phrases[at].forget());
        }
    }

    for index in opening..phrases.len() {
        let is_among_words = before(phrases, index).next().is_none_or(|it| !it.is(Role::Keyword));
        let phrase = &phrases[index];
        if phrase.term.is_ambiguous && is_among_words && is_qualified(phrases, index) {
            phrases[index].forget();
        }
    }
}

/// Keeps the meaning of only those words of a note that clearly describe the patient now.
/// `is_critical` says that staff asked for critical care, which makes `VM` a ventilator.
pub(super) fn weigh_note(phrases: &mut [Phrase<'_>], is_critical: bool) {
    let is_brief = is_brief(phrases);
    let past = past_tense(phrases);
    let mut introduction = Introduction::default();
    let mut is_clear = Vec::with_capacity(phrases.len());

    for (index, phrase) in phrases.iter().enumerate() {
        let term = phrase.term;
        introduction.advance(phrase);
        is_clear.push(if term.is_resource() && !term.pregnant && term.age.is_none() {
            !past[index] && is_needed(phrases, index, is_brief, is_critical)
        } else if term.pregnant {
            introduction.has_person |= term.sex.is_some() && phrase.is_affirmed();
            !past[index] && is_pregnancy(phrases, index)
        } else if term.age.is_some() || term.sex.is_some() || phrase.is(Role::Person) {
            phrase.is_affirmed() && introduction.accepts(phrases, index, is_brief)
        } else {
            true
        });
    }

    for (phrase, is_clear) in phrases.iter_mut().zip(is_clear) {
        if !is_clear && !phrase.is(Role::Relative) {
            phrase.forget();
        }
    }
}

/// Returns, for each phrase, whether its sentence tells of the past at that point.
fn past_tense(phrases: &[Phrase<'_>]) -> Vec<bool> {
    let mut past = Vec::with_capacity(phrases.len());
    let mut is_past = false;
    for (index, phrase) in phrases.iter().enumerate() {
        if phrase.mark == Mark::Stop || phrase.has(Cue::Now) || phrase.has(Cue::Complaint) {
            is_past = false;
        }
        is_past |=
            phrase.is(Role::History) || phrase.has(Cue::Past) || is_remote_date(phrases, index);

        // `antecedente de EPOC, intubado` returns to the present, as weeks of gestation do.
        let is_present = phrase.gap == Gap::Pause || phrase.is(Role::Gestation);
        past.push(is_past && !is_present);
    }

    let mut is_dated = false;
    for (index, phrase) in phrases.iter().enumerate().rev() {
        past[index] |= is_dated && !phrase.term.pregnant;
        is_dated |= is_remote_date(phrases, index) || phrase.has(Cue::Birth);
        is_dated &= phrase.gap != Gap::Pause || phrase.mark == Mark::Bracket;
    }
    past
}

/// Returns whether a word for a ward, a ventilator or isolation says what the patient needs.
fn is_needed(phrases: &[Phrase<'_>], index: usize, is_brief: bool, is_critical: bool) -> bool {
    let phrase = &phrases[index];
    let term = phrase.term;
    if phrase.correction.is_some() && !is_brief {
        return false;
    }
    if term.is_ambiguous {
        let stands_alone = !is_qualified(phrases, index);
        return term.area.is_none() && stands_alone && is_requested(phrases, index)
            || term.ventilator && is_critical && (stands_alone || index == 0);
    }

    // A note names many wards and services that the patient has passed through.
    let is_last = is_brief
        && index + 1 == phrases.len()
        && before(phrases, index).next().is_none_or(|it| !it.is(Role::Link));
    term.ventilator
        || term.role == Role::Burn
        || term.isolation && (is_brief || phrase.key.contains(' '))
        || is_last
        || is_requested(phrases, index)
}

/// Returns whether a word about pregnancy says that the patient is pregnant: `embarazo de 20
/// semanas` does, but `busca embarazo` and `dos cesáreas` do not.
fn is_pregnancy(phrases: &[Phrase<'_>], index: usize) -> bool {
    let is_length = |it: &Phrase<'_>| {
        matches!(it.term.role, Role::Weeks | Role::Months | Role::Gestation | Role::Days)
    };
    let is_count = |it: &Phrase<'_>| it.is(Role::Link) || it.number().is_some();
    let mut after = phrases[index + 1..].iter().take(4).skip_while(|it| is_count(it));
    let mut earlier = before(phrases, index).filter(|it| !it.is(Role::Link));

    !phrases[index].term.is_ambiguous
        || phrases[..index].iter().rev().take(REACH).all(|it| it.is_shorthand() && it.key != "CON")
            && phrases[index].term.sex.is_none()
        || after.next().is_some_and(is_length)
        || earlier.next().is_some_and(is_length)
}

/// How far a note has introduced its patient. Later words for a person are about someone else, or
/// about the patient's past.
#[derive(Default)]
struct Introduction {
    /// Whether the current clause has a word such as `paciente`.
    has_patient: bool,
    /// Whether it has a word such as `niña`.
    has_person: bool,
    had_patient: bool,
    had_person: bool,
}

impl Introduction {
    fn advance(&mut self, phrase: &Phrase<'_>) {
        if phrase.opens_clause() {
            self.had_patient |= self.has_patient;
            self.had_person |= self.has_person;
        }
        self.has_patient |= phrase.has(Cue::Patient);
    }

    fn accepts(&mut self, phrases: &[Phrase<'_>], index: usize, is_brief: bool) -> bool {
        let phrase = &phrases[index];
        let previous = before(phrases, index).next();
        let is_possessed =
            previous.is_some_and(|it| {
                it.is_any(&["CON", "SU", "DEL", "TIENE", "COMO", "ERA"])
                    || it.key == "DE" && before(phrases, index).nth(1).is_none()
            }) || before(phrases, index).nth(1).is_some_and(|it| it.is_any(&["TIENE", "TUVO"]));
        let opens = before(phrases, index).find(|it| !it.is_shorthand() || it.key == "CON");
        let opens = opens.is_none_or(|it| it.has(Cue::Presents) || it.has(Cue::Complaint));
        let has_age = precedes_age(phrases, index);

        let is_clear = if phrase.term.is_ambiguous || phrase.is(Role::Person) {
            opens && (has_age || index == 0 || previous.is_some_and(Phrase::is_shorthand))
        } else {
            opens || has_age || is_brief && previous.is_none_or(|it| !it.is(Role::Link))
        };
        let is_first = !self.had_person && (!self.had_patient || has_age);
        let is_only_sex = phrase.term.age.is_none() && !phrase.is(Role::Person);

        let is_accepted =
            is_clear && !is_possessed && !phrase.is(Role::Specialty) && (is_first || is_only_sex);
        self.has_person |= is_accepted && !is_only_sex;
        is_accepted
    }
}

fn precedes_age(phrases: &[Phrase<'_>], index: usize) -> bool {
    let mut rest = phrases[index + 1..].iter().take(3).skip_while(|it| it.key == "DE");
    rest.next().is_some_and(|it| it.number().is_some())
        && rest.next().is_some_and(|it| it.is_period() || it.key == "A")
}
