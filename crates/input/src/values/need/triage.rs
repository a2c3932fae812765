//! Tells a triage level from the other colours in a text.

use super::ParsedNeed;
use super::vocabulary::{Cue, Role};
use super::words::{Gap, Phrase};
use crate::values::error::{ValueError, invalid};
use api_columns::tables::labels;
use i18n::{Texts, t};

/// Whether a level is so urgent that a text without a ward asks for an emergency's bed.
pub(super) fn is_red_or_orange(level: i32) -> bool {
    api::convert::policy::is_emergency(None, level)
}

/// What the words before a colour say about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Colour {
    /// `triage rojo`.
    Named,
    /// Nothing says what has this colour.
    Bare,
    /// `esputo rojo` may be the sputum or the patient.
    Doubtful,
    /// `labios de color azul`.
    Descriptive,
}

/// Returns `None` unless the phrase is a colour.
pub(super) fn colour_at(phrases: &[Phrase<'_>], index: usize) -> Option<Colour> {
    let level = phrases[index].term.triage?;
    let inside = (1..=index).rev().take_while(|at| phrases[*at].gap != Gap::Pause);
    let before: Vec<_> = inside.take(3).map(|at| &phrases[at - 1]).collect();
    let is_word = |at: usize| before.get(at).is_some_and(|it| !it.is_shorthand());
    let is_at = |at: usize, key: &str| before.get(at).is_some_and(|it| it.key == key);
    let subject = before.iter().find(|it| !it.is_any(&["COLOR", "DE", "EN"]));

    // In the middle of a description, only red and orange are safe to take for a triage level.
    let is_description = |at: Option<usize>| {
        at.and_then(|at| phrases.get(at))
            .is_some_and(|it| !it.is_shorthand() && !it.term.has_effect())
    };
    let is_inside = is_description(index.checked_sub(1))
        && is_description(Some(index + 1))
        && !is_red_or_orange(level);

    Some(if subject.is_some_and(|it| it.has(Cue::Triage)) || phrases[index].key.contains(' ') {
        Colour::Named
    } else if subject.is_some_and(|it| it.has(Cue::Hue))
        || is_at(0, "COLOR") && is_at(1, "DE") && is_word(2)
    {
        Colour::Descriptive
    } else if subject.is_some_and(|it| it.has(Cue::Coloured))
        || is_at(0, "COLOR") && is_word(1)
        || is_inside
    {
        Colour::Doubtful
    } else {
        Colour::Bare
    })
}

/// Sets the triage level if exactly one colour gives it. Anything else that hints at a level
/// becomes a question, as does `has_hint`.
pub(super) fn read(phrases: &mut [Phrase<'_>], has_hint: bool, need: &mut ParsedNeed) {
    let open_question = || invalid(t!("input-invalid-urgency"));
    let mut levels = Vec::new();
    let mut question = has_hint.then(open_question);
    let mut hints = Vec::new();

    for index in 0..phrases.len() {
        let colour = colour_at(phrases, index);
        let phrase = &mut phrases[index];
        match (phrase.term.triage, colour) {
            (_, Some(Colour::Descriptive)) => phrase.forget(),
            (_, Some(Colour::Doubtful)) => {
                question = question.or_else(|| phrase.correction.is_none().then(open_question));
                phrase.forget();
            }
            (Some(_), _) if !phrase.is_affirmed() => question = Some(open_question()),
            (Some(level), _) if phrase.correction.is_some() => {
                let (word, level) = (phrase.typed, name(level));
                question =
                    Some(ValueError::FormattedMessage(t!("input-triage-misspelt", word, level)));
                phrase.forget();
                hints.push(index);
            }
            (Some(level), _) if !levels.contains(&level) => levels.push(level),
            (None, _) if phrase.is(Role::Urgent) && phrase.is_affirmed() => {
                question = Some(open_question());
                hints.push(index);
            }
            _ => {}
        }
    }

    match levels[..] {
        [level] => need.triage = level,
        [one, other, ..] => {
            let texts = t!("input-triage-which", one = name(one), other = name(other));
            need.unclear_triage = Some(ValueError::FormattedMessage(texts));
        }
        [] => {
            need.unclear_triage = question;
            hints.into_iter().for_each(|index| phrases[index].is_consumed = true);
        }
    }
}

fn name(level: i32) -> Texts<String> {
    Texts::from_fn(|language| labels::triage(level).to_display_text(language))
}
