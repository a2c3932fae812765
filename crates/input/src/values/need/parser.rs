//! Parses the free text in which a clerk describes a care need.

use super::layout::{Layout, Parts, Requirement};
use super::vocabulary::{AgeWord, Role, Term, Vocabulary};
use super::words::{self, Phrase};
use super::{ParsedNeed, evidence, patient, place, triage};
use crate::values::error::{ValueError, invalid};
use api::v1::{BedArea, Triage};
use i18n::t;

/// A text, split into staff's request (the head) and the doctor's note (the tail).
pub(super) struct Sentence<'a> {
    pub head_text: &'a str,
    pub head: Vec<Phrase<'a>>,
    /// The note, which the reason keeps whole.
    pub tail_text: &'a str,
    pub tail: Vec<Phrase<'a>>,
    /// Whether the note follows the keyword `motivo`.
    pub is_marked: bool,
    /// Whether the note is as terse as a clerk's line.
    pub is_brief: bool,
}

impl<'a> Sentence<'a> {
    pub(super) fn affirmed(&self) -> impl Iterator<Item = &Phrase<'a>> {
        self.head.iter().chain(&self.tail).filter(|it| it.is_affirmed())
    }

    /// Whether the head has a phrase with this role.
    pub(super) fn has(&self, role: Role) -> bool {
        self.head.iter().any(|it| it.is(role) && it.is_affirmed())
    }

    /// Whether the head has such a keyword.
    pub(super) fn states(&self, is_wanted: impl Fn(&Term) -> bool) -> bool {
        self.head.iter().any(|it| it.is(Role::Keyword) && it.is_affirmed() && is_wanted(it.term))
    }

    /// Whether the head negates such a keyword.
    pub(super) fn denies(&self, is_wanted: impl Fn(&Term) -> bool) -> bool {
        let mut negated = self.head.iter().filter(|it| it.negation.is_some());
        negated.any(|it| it.is(Role::Keyword) && is_wanted(it.term))
    }

    /// Whether such a term occurs anywhere, and is not negated.
    pub(super) fn mentions(&self, is_wanted: impl Fn(&Term) -> bool) -> bool {
        self.affirmed().any(|it| is_wanted(it.term))
    }

    /// Whether the head states such a term, or the text mentions one that the head does not deny.
    pub(super) fn requires(&self, is_wanted: impl Fn(&Term) -> bool + Copy) -> bool {
        self.states(is_wanted) || self.mentions(is_wanted) && !self.denies(is_wanted)
    }
}

pub(super) fn parse(text: &str, vocabulary: &Vocabulary) -> Result<ParsedNeed, ValueError> {
    let layout = Layout::new(text, vocabulary);
    let parts = layout.parts();

    // A contradiction is an error only in the shorthand. Among other words, it shows that the line
    // is a short note.
    read(&parts, vocabulary).or_else(|error| {
        let is_prose = parts.note.is_empty() && read(&layout.edges(), vocabulary).is_ok();
        let is_contradiction =
            matches!(error, ValueError::FixedMessage(_)) || error == patient::outside_group_error();
        match layout.as_note().filter(|_| is_prose && is_contradiction) {
            Some(parts) => read(&parts, vocabulary),
            None => Err(error),
        }
    })
}

fn read(parts: &Parts, vocabulary: &Vocabulary) -> Result<ParsedNeed, ValueError> {
    let mut need = ParsedNeed::default();
    apply_requirements(&parts.requirements, &mut need)?;

    let (head_text, tail_text) = (parts.request.as_str(), parts.note.as_str());
    let mut head = words::scan(head_text, vocabulary);
    let is_prose = tail_text.is_empty() && evidence::is_in_sentences(&head);
    evidence::weigh_line(&mut head);
    triage::read(&mut head, parts.hints_at_triage, &mut need);
    consume_keywords(&mut head);

    let is_intensive = |it: &Phrase<'_>| {
        matches!(it.term.area, Some(BedArea::Intensive | BedArea::NeonatalIntensive))
    };
    let is_critical = need.triage == Triage::Red as i32 || head.iter().any(is_intensive);
    let mut tail = words::scan(tail_text, vocabulary);
    let is_brief = evidence::is_brief(&tail);
    evidence::weigh_note(&mut tail, is_critical);

    let is_marked = parts.is_marked;
    let mut sentence = Sentence { head_text, head, tail_text, tail, is_marked, is_brief };
    place::read_specialty(&mut sentence, vocabulary, &mut need)?;
    let is_preterm = patient::read(&mut sentence, &mut need)?;
    if need.specialty == 0 {
        need.is_remote = sentence.has(Role::Remote);
        place::read_bed(&sentence, is_preterm, &mut need)?;
    }

    need.corrections = corrections(&sentence);
    words::keep_sentences_whole(&mut sentence.head);
    let reason = if is_prose {
        head_text.to_owned()
    } else {
        format!("{} {tail_text}", words::remainder(head_text, &sentence.head))
    };
    reason.trim().clone_into(&mut need.summary.reason);
    Ok(need)
}

/// Removes from the reason the keywords whose whole meaning the need holds.
fn consume_keywords(phrases: &mut [Phrase<'_>]) {
    for index in 0..phrases.len() {
        let term = phrases[index].term;
        let is_switch = term.area.is_none()
            && (term.ventilator
                || term.isolation
                || term.pregnant
                || term.age == Some(AgeWord::Newborn));

        match (term.role, phrases[index].negation) {
            _ if phrases[index].is_background => {}
            _ if term.is_resource() && words::is_lacked(phrases, index) => {}
            (Role::Keyword | Role::Bed | Role::Visit | Role::Remote, None) => {
                phrases[index].is_consumed = true;
            }
            (Role::Keyword, Some(negation)) if is_switch => {
                phrases[index].is_consumed = true;
                phrases[negation].is_consumed = true;
            }
            _ => {}
        }
    }
}

/// Returns the misspelt phrases that affect the need, with their correct spelling.
fn corrections(sentence: &Sentence<'_>) -> Vec<(String, String)> {
    let phrases = sentence.head.iter().chain(&sentence.tail);
    phrases
        .filter(|it| it.term.triage.is_none() && (it.is_consumed || it.term.affects_need()))
        .filter_map(|it| Some((it.typed.to_owned(), it.correction.clone()?)))
        .collect()
}

pub(super) fn set_once(field: &mut i32, value: i32) -> Result<(), ValueError> {
    match std::mem::replace(field, value) {
        before if before == 0 || before == value => Ok(()),
        _ => Err(contradiction_error()),
    }
}

pub(super) fn contradiction_error() -> ValueError {
    invalid(t!("input-specify-one-age-and-sex"))
}

fn apply_requirements(all: &[Requirement], need: &mut ParsedNeed) -> Result<(), ValueError> {
    let two_pathways = || invalid(t!("pathway-only-one"));
    for requirement in all {
        match requirement {
            Requirement::Capability(it) => need.capabilities.push(it.to_string()),
            Requirement::Pathway(it) => {
                set_once(&mut need.pathway, *it).map_err(|_| two_pathways())?
            }
            Requirement::NoPathway => need.declines_pathway = true,
        }
    }

    if need.declines_pathway && need.pathway != 0 { Err(two_pathways()) } else { Ok(()) }
}
