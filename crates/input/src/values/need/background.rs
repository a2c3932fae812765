//! Finds the phrases that tell of the patient's past, or of another person.
//!
//! Such a phrase suggests no pathway, so a mistake here can hide an emergency. Each rule therefore
//! reaches only as far as its grammar leaves no doubt.

use super::vocabulary::{Cue, Role};
use super::words::{Gap, Mark, Phrase};
use api::v1::Pathway;
use std::ops::{Range, RangeInclusive};

/// The most phrases that one word can affect, which keeps the work linear.
const REACH: usize = 40;

/// The most words, without links and numbers, in an item of a list of past conditions.
const ITEM_WORDS_MAX: usize = 3;

/// Fewer items than this may be one past condition and the present one.
const LIST_ITEMS_MIN: usize = 3;

const CALENDAR_YEARS: RangeInclusive<u32> = 1_940..=2_060;

pub(super) fn mark(phrases: &mut [Phrase<'_>]) {
    for index in 0..phrases.len() {
        let marked = if phrases[index].is(Role::History) {
            after_history(phrases, index)
        } else if phrases[index].is(Role::Relative) {
            of_relative(phrases, index)
        } else if is_remote_date(phrases, index) {
            around_date(phrases, index)
        } else if phrases[index].has(Cue::Former) && !precedes(phrases, index, &["A", "AL"]) {
            subject_before(phrases, index)
        } else if phrases[index].is(Role::Since) {
            let next = rest_of_clause(phrases, index).next();
            next.filter(|next| phrases[*next].term.age.is_some()).into_iter().collect()
        } else {
            continue;
        };

        for other in marked {
            phrases[other].is_background = phrases[other].term.triage.is_none();
        }
    }
}

fn is_past_verb(phrase: &Phrase<'_>) -> bool {
    phrase.has(Cue::Past) || phrase.has(Cue::Event)
}

fn precedes(phrases: &[Phrase<'_>], index: usize, keys: &[&str]) -> bool {
    rest_of_clause(phrases, index).next().is_some_and(|next| phrases[next].is_any(keys))
}

/// Returns the indexes after `index` in its clause.
fn rest_of_clause(phrases: &[Phrase<'_>], index: usize) -> Range<usize> {
    let rest = phrases[index + 1..].iter().take(REACH);
    index + 1..index + 1 + rest.take_while(|it| it.gap != Gap::Pause).count()
}

/// Returns whether the phrases have a time that makes them part of the present illness.
fn is_recent(phrases: &[Phrase<'_>]) -> bool {
    phrases.iter().any(|it| it.has(Cue::Now) || it.is_numeric() && it.typed.contains(':'))
        || phrases.windows(2).any(|pair| {
            let is_short = matches!(pair[1].term.role, Role::Hours | Role::Days);
            is_short && !pair[0].is(Role::Since) || pair[1].key.starts_with("MIN")
        })
}

/// Returns whether a phrase dates an event months or years ago: the `2019` of `en 2019`, or the
/// `hace` of `hace 3 años`.
pub(super) fn is_remote_date(phrases: &[Phrase<'_>], index: usize) -> bool {
    let mut rest = rest_of_clause(phrases, index).map(|next| &phrases[next]);
    if phrases[index].key == "HACE" {
        let unit = rest
            .take(4)
            .find(|it| it.number().is_none() && !matches!(it.term.role, Role::Link | Role::Since));
        return unit.is_some_and(|it| matches!(it.term.role, Role::Years | Role::Months));
    }

    // `2000 ml` is an amount, and `2030 hrs` a time of day.
    let has_unit = rest
        .next()
        .is_some_and(|it| matches!(it.term.role, Role::Unit | Role::Grams | Role::Hours));
    let is_time = phrases[..index].last().is_some_and(|it| it.key == "LAS");
    phrases[index].typed.parse().is_ok_and(|year| CALENDAR_YEARS.contains(&year))
        && !has_unit
        && !is_time
}

/// Returns the condition that `antecedente de` names, or the list that it opens.
fn after_history(phrases: &[Phrase<'_>], index: usize) -> Vec<usize> {
    let end = phrases.len().min(index + 1 + REACH);
    let is_content = |it: &Phrase<'_>| !it.is(Role::Link) && !it.has(Cue::Detail);
    let first = (index + 1..end)
        .take_while(|at| phrases[*at].gap != Gap::Pause || phrases[*at].mark == Mark::Colon)
        .find(|at| is_content(&phrases[*at]));
    let Some(first) = first else { return Vec::new() };

    let is_joint = |it: &Phrase<'_>| it.gap == Gap::Pause || it.is_any(&["Y", "E"]);
    let is_over = |it: &Phrase<'_>| it.mark == Mark::Stop || it.has(Cue::Complaint);
    let length = 1 + phrases[first + 1..end].iter().take_while(|it| !is_over(it)).count();
    let items: Vec<_> = phrases[first..first + length].chunk_by(|_, it| !is_joint(it)).collect();

    let own = items[0].iter().take_while(|it| it.key != "CON").count();
    if is_recent(&items[0][..own]) && phrases[index].key != "ESTUVO" {
        return Vec::new();
    }
    let mut marked = with_linked_resources(phrases, first);

    let is_item = |item: &&&[Phrase<'_>]| {
        item.iter().filter(|it| is_content(it) && !it.is_numeric()).count() <= ITEM_WORDS_MAX
            && !item.iter().any(|it| it.key == "CON")
            && !is_recent(item)
    };
    let listed: Vec<_> = items.iter().take_while(is_item).collect();

    // The last item may be the present illness, unless the note introduces that after the list.
    let is_closed = phrases[first + length..end].iter().any(|it| it.has(Cue::Complaint));
    if is_closed && listed.len() >= LIST_ITEMS_MIN {
        marked.extend(first..first + listed.iter().map(|item| item.len()).sum::<usize>());
    }
    marked
}

/// Returns `first`, and with a resource also those that it is linked to: `intubado en UCI`.
fn with_linked_resources(phrases: &[Phrase<'_>], first: usize) -> Vec<usize> {
    let is_linked = |at: &usize| {
        phrases[first].term.is_resource()
            && (phrases[*at].is(Role::Link)
                || phrases[*at].term.is_resource() && phrases[*at - 1].is(Role::Link))
    };
    std::iter::once(first).chain(rest_of_clause(phrases, first).take_while(is_linked)).collect()
}

/// Returns what a date belongs to: the condition before it, or the clause that it opens.
fn around_date(phrases: &[Phrase<'_>], index: usize) -> Vec<usize> {
    let is_lead_in = |it: &Phrase<'_>| it.is_any(&["EN", "EL", "ANO", "DEL", "DESDE"]);
    let lead_in = (1..=index).rev().take(3);
    let lead_in =
        lead_in.take_while(|at| phrases[*at].gap != Gap::Pause && is_lead_in(&phrases[at - 1]));
    let start = index - lead_in.count();

    if start > 0 && (phrases[start].gap != Gap::Pause || phrases[start].mark == Mark::Bracket) {
        // A pregnancy that began months ago goes on.
        let is_in_months = rest_of_clause(phrases, index).any(|at| phrases[at].is(Role::Months));
        let mut marked = subject_before(phrases, start);
        marked.retain(|at| !(is_in_months && phrases[*at].term.pregnant));
        return marked;
    }

    let is_past = |at: &usize| {
        let it = &phrases[*at];
        !it.has(Cue::Now) && !it.has(Cue::Complaint) && !it.is_any(&["CON", "Y"])
    };
    let marked: Vec<_> = rest_of_clause(phrases, index).take_while(is_past).collect();
    let has_verb = marked.iter().any(|at| is_past_verb(&phrases[*at]));
    if has_verb || start == 0 { marked } else { Vec::new() }
}

/// Returns the condition, or the linked resources, that end just before `index`.
fn subject_before(phrases: &[Phrase<'_>], index: usize) -> Vec<usize> {
    let mut marked = Vec::new();
    for at in (0..index).rev().take(REACH) {
        let phrase = &phrases[at];
        if phrase.term.is_resource() {
            marked.push(at);
        } else if phrase.term.pathway.is_some() || phrase.term.pregnant {
            marked.push(at);
            break;
        } else if !phrase.has(Cue::Detail) && !phrase.is_any(&["DE", "DEL", "AL", "EN"]) {
            break;
        }

        if phrase.gap == Gap::Pause {
            break;
        }
    }
    marked
}

/// Returns the words that describe a relative, and the condition that the relative has. After
/// `traído por su madre con`, the condition is the patient's.
fn of_relative(phrases: &[Phrase<'_>], index: usize) -> Vec<usize> {
    let describes = |it: &Phrase<'_>| {
        it.is(Role::Years)
            || it.is_numeric()
            || it.is_any(&["DE", "A", "EDAD"])
            || it.term.pathway.is_none()
                && (it.term.sex.is_some() || it.term.age.is_some() || it.term.pregnant)
    };
    let clause = rest_of_clause(phrases, index);
    let mut marked: Vec<_> = clause.clone().take_while(|at| describes(&phrases[*at])).collect();
    // In `madre de RN`, the baby may be the patient.
    let before_next_person = marked.iter().take_while(|at| {
        phrases[**at].term.age.is_none() || !phrases[**at - 1].is_any(&["DE", "A"])
    });
    marked.truncate(before_next_person.count());

    let mut before = phrases[..index].iter().rev().take(2);
    let is_escort = phrases[index].gap != Gap::Pause
        && before.any(|it| it.has(Cue::Escort) || it.is_any(&["POR", "CON"]));
    let condition = clause.skip(marked.len()).find(|at| {
        !phrases[*at].is_any(&["CON", "DE", "POR", "UN", "UNA"]) && !is_past_verb(&phrases[*at])
    });
    marked.extend(condition.filter(|at| !is_escort && phrases[*at].term.pathway.is_some()));

    // `madre de 24 años con eclampsia` is the patient, if the text starts with her.
    if phrases[..index].iter().rev().take(REACH).all(|it| it.term.is_resource()) {
        marked.retain(|at| {
            let term = phrases[*at].term;
            !term.pregnant && term.pathway != Some(Pathway::Obstetric)
        });
    }
    marked
}
