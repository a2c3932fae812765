//! Works out whether a text asks for an appointment or a bed, and for which.

use super::ParsedNeed;
use super::parser::Sentence;
use super::triage::is_red_or_orange;
use super::vocabulary::{AgeWord, Role, Vocabulary};
use super::words::Phrase;
use super::{hints, periods};
use crate::values;
use crate::values::error::{ValueError, invalid};
use api::Order as _;
use api::v1::{AgeClass, BedArea, Sex, Triage};
use i18n::t;
use std::ops::Range;

/// The burnt share of the body from which a burn is major, in percent.
const MAJOR_BURN_PERCENT: u32 = 20;

/// The same for a child.
const CHILD_MAJOR_BURN_PERCENT: u32 = 10;

/// The most words in the name of a specialty, not counting links.
const NAME_WORDS_MAX: usize = 4;

/// Of several wards in a text, the first in this order is the destination: `en urgencias, requiere
/// UCI` asks for intensive care.
const PRECEDENCE: [BedArea; 10] = [
    BedArea::NeonatalIntensive,
    BedArea::Burns,
    BedArea::Intensive,
    BedArea::Intermediate,
    BedArea::Labour,
    BedArea::Psychiatric,
    BedArea::Newborn,
    BedArea::Emergency,
    BedArea::Recovery,
    BedArea::General,
];

fn most_specific(areas: impl Iterator<Item = BedArea>) -> Option<BedArea> {
    areas.min_by_key(|area| PRECEDENCE.iter().position(|other| other == area))
}

fn area_of(phrases: &[Phrase<'_>], role: Role) -> Option<BedArea> {
    let named = phrases.iter().filter(|it| it.is(role) && it.is_affirmed());
    most_specific(named.filter_map(|it| it.term.area))
}

/// Sets the specialty, if the text asks for an appointment. In a text about a bed or an emergency,
/// the name of a specialty is part of the reason.
pub(super) fn read_specialty(
    sentence: &mut Sentence<'_>,
    vocabulary: &Vocabulary,
    need: &mut ParsedNeed,
) -> Result<(), ValueError> {
    let is_remote = sentence.has(Role::Remote);
    let is_visit = is_remote || sentence.has(Role::Visit);
    let is_bed = sentence.has(Role::Bed)
        || sentence.states(|term| term.area.is_some() || term.ventilator || term.isolation);
    let is_emergency = is_red_or_orange(need.triage);
    if is_bed && (is_emergency || !is_visit) {
        return Ok(());
    }

    let Some((range, found)) = find_specialty(sentence, vocabulary) else {
        return Ok(());
    };
    let name = &sentence.head[range.clone()];
    let has_complaint = !is_whole_reason(&sentence.head, &range);
    let is_admission = if is_emergency {
        has_complaint
            || !sentence.tail.is_empty()
            || name.iter().any(|it| it.term.has_effect() || it.is_known() && it.is(Role::Reason))
    } else {
        let is_ward = area_of(name, Role::Specialty).is_some();
        let has_note = !sentence.is_marked && sentence.is_brief && !sentence.tail.is_empty();
        is_ward && (has_complaint || has_note) && !is_visit && need.triage == Triage::Yellow as i32
    };
    if is_admission {
        return Ok(());
    }

    need.specialty = found?;
    need.is_remote = is_remote;
    sentence.head[range].iter_mut().for_each(Phrase::consume_as_name);
    Ok(())
}

/// Returns whether the phrases outside `range` say nothing about the patient's condition.
fn is_whole_reason(phrases: &[Phrase<'_>], range: &Range<usize>) -> bool {
    let others = phrases.iter().enumerate().filter(|(index, _)| !range.contains(index));
    others.map(|(_, it)| it).all(|it| {
        it.is_consumed || it.is_numeric() || matches!(it.term.role, Role::Link | Role::Years)
    })
}

/// Finds the longest name of a specialty. For an ambiguous name, the error lists the candidates.
fn find_specialty(
    sentence: &Sentence<'_>,
    vocabulary: &Vocabulary,
) -> Option<(Range<usize>, Result<i32, ValueError>)> {
    let phrases = &sentence.head;
    let is_name = |it: &Phrase<'_>| {
        !it.is(Role::Link)
            && it.is_affirmed()
            && (it.correction.is_none() || !it.is_known() || it.term.role != Role::Reason)
            && (it.is(Role::Specialty) || vocabulary.is_in_specialty_name(&it.key))
    };
    // A word such as `dolor` or `trauma` names a specialty only if the text has no other complaint.
    let is_meant = |range: &Range<usize>| {
        let words: Vec<_> = phrases[range.clone()].iter().filter(|it| is_name(it)).collect();
        let is_sure = words.iter().any(|it| it.is(Role::Specialty) || !it.is_known());
        let is_possible = words.iter().any(|it| !it.is(Role::Keyword));
        is_sure || is_possible && (words.len() > 1 || is_whole_reason(phrases, range))
    };

    let mut ranges = Vec::new();
    for start in (0..phrases.len()).filter(|start| is_name(&phrases[*start])) {
        let run = (start..phrases.len())
            .take_while(|end| is_name(&phrases[*end]) || phrases[*end].is(Role::Link));
        let ends = run.filter(|end| is_name(&phrases[*end])).take(NAME_WORDS_MAX);
        ranges.extend(ends.map(|end| start..end + 1).filter(is_meant));
    }
    ranges.order_by_key(|range| std::cmp::Reverse(range.len()));

    let is_child = sentence.states(|term| {
        matches!(term.age, Some(AgeWord::Infant | AgeWord::Child | AgeWord::Paediatric))
    });
    let mut ambiguous = None;
    for range in ranges {
        match specialty(&phrases[range.clone()], is_child) {
            Err(ValueError::FixedMessage(_)) => {}
            Err(error) => ambiguous = ambiguous.or(Some((range, Err(error)))),
            found => return Some((range, found)),
        }
    }
    ambiguous
}

fn specialty(phrases: &[Phrase<'_>], is_child: bool) -> Result<i32, ValueError> {
    let words = phrases.iter().filter(|it| !it.is(Role::Link));
    let keys = words.map(|it| if it.key == "TRAUMA" { "TRAUMATOLOGIA" } else { &it.key });
    let name = keys.collect::<Vec<_>>().join(" ");

    let for_children = [format!("{name} PEDIATRICA"), format!("PAEDIATRIC {name}")];
    let mut for_children = for_children.iter().filter(|_| is_child);
    for_children
        .find_map(|it| values::specialty(it).ok())
        .map_or_else(|| values::specialty(&name), Ok)
}

/// Sets the ventilator, the isolation and the bed area. The area stays unset if the text neither
/// names nor implies one.
pub(super) fn read_bed(
    sentence: &Sentence<'_>,
    is_preterm: bool,
    need: &mut ParsedNeed,
) -> Result<(), ValueError> {
    need.bed.ventilator = sentence.requires(|term| term.ventilator);
    need.bed.isolation = sentence.requires(|term| term.isolation);

    let named = area_of(&sentence.head, Role::Keyword);
    let Some(area) = named.or_else(|| implied_area(sentence, is_preterm, need)) else {
        return Ok(());
    };
    if area == BedArea::Labour && need.summary.sex() == Sex::Male {
        return Err(invalid(t!("input-labour-bed-for-male")));
    }
    need.set_area(area);
    Ok(())
}

fn implied_area(sentence: &Sentence<'_>, is_preterm: bool, need: &ParsedNeed) -> Option<BedArea> {
    let is_emergency = is_red_or_orange(need.triage);
    let suits = |area: &BedArea| *area != BedArea::Labour || need.is_pregnant;
    let of_specialty = area_of(&sentence.head, Role::Specialty);
    let of_reason = area_of(&sentence.head, Role::Reason).filter(suits);

    if sentence.has(Role::Bed) {
        return of_specialty.or(Some(BedArea::General));
    }
    if sentence.states(|term| term.ventilator) {
        return Some(BedArea::Intensive);
    }
    if !is_emergency {
        let isolated = sentence.states(|term| term.isolation).then_some(BedArea::General);
        return of_reason.or(of_specialty).or(isolated);
    }
    if need.bed.ventilator || is_preterm {
        return Some(BedArea::Intensive);
    }

    let hinted = sentence.affirmed().filter_map(|it| it.term.emergency_area);
    let burns = is_major_burn(sentence, need).then_some(BedArea::Burns);
    let labour = hints::has_warning_sign(sentence.affirmed()).then_some(BedArea::Labour);
    let after_reason = area_of(&sentence.tail, Role::Keyword).filter(|it| *it != BedArea::General);
    let areas = hinted.chain(burns).chain(labour).chain(after_reason);
    most_specific(areas.filter(suits)).or(Some(BedArea::Emergency))
}

fn is_major_burn(sentence: &Sentence<'_>, need: &ParsedNeed) -> bool {
    let is_child = matches!(need.age_class, AgeClass::Newborn | AgeClass::Child);
    let least = if is_child { CHILD_MAJOR_BURN_PERCENT } else { MAJOR_BURN_PERCENT };
    periods::burnt_percentage(sentence.head_text, &sentence.head)
        .or_else(|| periods::burnt_percentage(sentence.tail_text, &sentence.tail))
        .is_some_and(|percentage| percentage >= least)
}
