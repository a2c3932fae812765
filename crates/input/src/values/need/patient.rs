//! Works out the patient's age, sex and pregnancy. Staff's request wins over the note, which only
//! fills gaps and never causes an error.

use super::ParsedNeed;
use super::parser::{Sentence, contradiction_error, set_once};
use super::periods::{self, Certainty, Period};
use super::vocabulary::{AgeWord, Role};
use super::words::Phrase;
use crate::values::error::{ValueError, invalid};
use api::AGE_YEARS_MAX;
use api::convert::need::{class_of_years, fits_group, fits_years, has_cots, is_outside_age_group};
use api::limits::{
    ADOLESCENT_YEARS, ADULT_YEARS, NEWBORN_DAYS, PREGNANCY_YEARS_MAX, PREGNANCY_YEARS_MIN,
};
use api::v1::{AgeClass, AgeGroup, BedArea, Sex};
use i18n::t;

/// The age up to which a preterm baby still needs a newborn's care, in days.
const PRETERM_DAYS_MAX: u32 = 89;

/// What one part of the text says about the patient's age.
#[derive(Default)]
struct AgeEvidence {
    words: Vec<AgeWord>,
    periods: Vec<Period>,
}

impl AgeEvidence {
    fn of(phrases: &[Phrase<'_>], periods: Vec<Period>) -> Self {
        // In `madre adolescente`, the second word is not about the patient.
        let is_own = |index: usize| index == 0 || !phrases[index - 1].is(Role::Relative);
        let words = phrases.iter().enumerate().filter(|(index, it)| {
            it.is_affirmed() && (is_own(*index) || it.term.age == Some(AgeWord::Newborn))
        });
        Self { words: words.filter_map(|(_, it)| it.term.age).collect(), periods }
    }

    /// Reads a note. One that contradicts itself says nothing, so that staff are asked.
    fn of_note(sentence: &Sentence<'_>) -> Self {
        let periods = periods::ages_in_note(sentence.tail_text, &sentence.tail, sentence.is_brief);
        let mut note = Self::of(&sentence.tail, periods);

        // `prematuro, en control desde los 8 meses` is no newborn, although it gives no age.
        if note.periods.is_empty() && periods::has_months_or_years(&sentence.tail) {
            note.words.retain(|it| !matches!(it, AgeWord::Newborn | AgeWord::Preterm));
        }
        let years = note.periods.first().map(Period::years);
        if note.group().is_ok_and(|group| !is_outside_age_group(group, years)) {
            note
        } else {
            Self::default()
        }
    }

    fn has(&self, word: AgeWord) -> bool {
        self.words.contains(&word)
    }

    fn has_baby(&self) -> bool {
        self.has(AgeWord::Newborn) || self.has(AgeWord::Preterm)
    }

    /// Returns the class that the words other than those for a newborn name.
    fn class(&self) -> AgeClass {
        if self.has(AgeWord::Adolescent) {
            AgeClass::Adolescent
        } else if self.has(AgeWord::Adult) {
            AgeClass::Adult
        } else if self.has(AgeWord::Infant) || self.has(AgeWord::Child) {
            AgeClass::Child
        } else {
            AgeClass::Unspecified
        }
    }

    fn group(&self) -> Result<AgeGroup, ValueError> {
        let children = [AgeWord::Infant, AgeWord::Child, AgeWord::Paediatric];
        match (self.has(AgeWord::Adult), children.iter().any(|word| self.has(*word))) {
            (true, true) => Err(contradiction_error()),
            (true, false) => Ok(AgeGroup::Adult),
            (false, true) => Ok(AgeGroup::Paediatric),
            (false, false) => Ok(AgeGroup::Unspecified),
        }
    }
}

/// Sets the sex, age, age class, age group and pregnancy. Returns whether the patient is preterm.
pub(super) fn read(sentence: &mut Sentence<'_>, need: &mut ParsedNeed) -> Result<bool, ValueError> {
    let head = AgeEvidence::of(&sentence.head, periods::ages(sentence.head_text, &sentence.head));
    let tail = if head.has(AgeWord::Unknown) {
        AgeEvidence::default()
    } else {
        AgeEvidence::of_note(sentence)
    };
    read_sex(sentence, need)?;
    need.bed.set_age_group(head.group()?);

    let period = choose_period(sentence, &head, &tail, need.bed.age_group())?;
    need.summary.age_years = period.as_ref().map(Period::years);
    check_years(need)?;

    let weeks = periods::gestation_weeks(&sentence.head, true)
        .or_else(|| periods::gestation_weeks(&sentence.tail, sentence.is_brief));
    let is_preterm = head.has(AgeWord::Preterm)
        || tail.has(AgeWord::Preterm)
        || weeks.is_some_and(periods::is_before_term);
    let is_newborn = match &period {
        _ if sentence.denies(|term| term.age == Some(AgeWord::Newborn)) => false,
        Some(period) if !period.is_in_years => {
            period.days <= if is_preterm { PRETERM_DAYS_MAX } else { NEWBORN_DAYS }
                || sentence.states(|term| term.age == Some(AgeWord::Newborn))
                    && period.certainty != Certainty::Stated
        }
        Some(period) if period.days > 0 => false,
        _ => names_newborn(sentence, &head, &tail, need, weeks.is_some()),
    };

    need.age_class = match &period {
        _ if is_newborn => AgeClass::Newborn,
        Some(period) if period.days > 0 || !period.is_in_years => class_of_years(period.years()),
        _ => named_class(&head, &tail, need),
    };
    if is_newborn {
        need.summary.age_years = Some(0);
    }
    if need.age_class == AgeClass::Child && need.summary.age_years.is_none_or(|years| years == 0) {
        need.bed.set_age_group(AgeGroup::Paediatric);
    }
    check_newborn(sentence, need)?;
    need.noted.age = head.words.is_empty()
        && head.periods.is_empty()
        && !(tail.words.is_empty() && tail.periods.is_empty());

    read_pregnancy(sentence, need, weeks.is_some())?;
    Ok(is_newborn && is_preterm)
}

fn read_sex(sentence: &Sentence<'_>, need: &mut ParsedNeed) -> Result<(), ValueError> {
    let keywords = sentence.head.iter().filter(|it| it.is(Role::Keyword) && it.is_affirmed());
    for sex in keywords.filter_map(|it| it.term.sex) {
        set_once(&mut need.summary.sex, sex.into())?;
    }

    // After `madre`, words such as `primigesta` may describe her.
    let own = |phrases: &[Phrase<'_>]| {
        let own = phrases.iter().take_while(|it| !it.is(Role::Relative));
        own.filter(|it| it.is_affirmed()).find_map(|it| it.term.sex)
    };
    let beside_number = sentence.head.windows(2).any(|pair| {
        pair[0].typed == "F" && pair[1].is_numeric() || pair[0].is_numeric() && pair[1].typed == "F"
    });
    let is_obstetric = sentence.states(|term| term.pregnant || term.area == Some(BedArea::Labour));
    let of_note = sentence.tail.iter().filter(|it| it.is_affirmed()).find_map(|it| it.term.sex);
    let implied = own(&sentence.head)
        .or_else(|| of_note.filter(|sex| *sex == Sex::Female || !is_obstetric))
        .or_else(|| beside_number.then_some(Sex::Female));
    if let Some(sex) = implied.filter(|_| need.summary.sex == 0) {
        need.summary.set_sex(sex);
        need.noted.sex = of_note == Some(sex) && own(&sentence.head).is_none();
    }
    Ok(())
}

/// Returns the period that is the patient's age, and removes it from the reason.
fn choose_period(
    sentence: &mut Sentence<'_>,
    head: &AgeEvidence,
    tail: &AgeEvidence,
    group: AgeGroup,
) -> Result<Option<Period>, ValueError> {
    let has = |word| head.has(word) || tail.has(word);
    let has_baby = head.has_baby() || tail.has_baby();
    let is_child = has_baby
        || group == AgeGroup::Paediatric
        || sentence.mentions(|term| term.area.is_some_and(has_cots));
    let is_pregnant = sentence.mentions(|term| term.pregnant && term.role != Role::Gestation);
    let fits_words = |period: &Period| {
        !is_outside_age_group(group, Some(period.years()))
            && (!head.has(AgeWord::Adolescent) || fits_years(AgeClass::Adolescent, period.years()))
            && (!head.has(AgeWord::Newborn) || period.years() == 0 || is_pregnant)
    };
    let is_plausible = |period: &&Period| match period.certainty {
        Certainty::Stated => true,
        Certainty::Relative => !is_child && fits_words(period),
        Certainty::Likely if period.is_in_years => fits_words(period),
        Certainty::Likely => {
            let is_grown = has(AgeWord::Grown) && period.days <= PRETERM_DAYS_MAX;
            fits_words(period) && (is_child || !is_pregnant && !is_grown)
        }
    };

    let Some(period) = head.periods.iter().find(is_plausible) else {
        let is_newborn = sentence.states(|term| term.age == Some(AgeWord::Newborn));
        let mut periods = tail.periods.iter().filter(is_plausible);
        return Ok(periods
            .find(|it| fits_words(it) && !is_newborn && it.years() <= AGE_YEARS_MAX)
            .cloned());
    };

    let mut stated = head.periods.iter().filter(|it| it.certainty == Certainty::Stated);
    if stated.any(|other| other.years() != period.years()) {
        return Err(contradiction_error());
    }
    for phrase in &mut sentence.head[period.phrases.clone()] {
        phrase.is_consumed = true;
    }
    Ok(Some(period.clone()))
}

fn check_years(need: &ParsedNeed) -> Result<(), ValueError> {
    let years = need.summary.age_years;
    if years.is_some_and(|years| years > AGE_YEARS_MAX) {
        return Err(ValueError::FormattedMessage(t!("input-age-too-high", max = AGE_YEARS_MAX)));
    }
    if is_outside_age_group(need.bed.age_group(), years) {
        return Err(outside_group_error());
    }
    Ok(())
}

pub(super) fn outside_group_error() -> ValueError {
    let texts = t!("input-age-outside-group", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
    ValueError::FormattedMessage(texts)
}

/// Returns whether a text without an exact age describes a newborn, and not a pregnant woman.
fn names_newborn(
    sentence: &Sentence<'_>,
    head: &AgeEvidence,
    tail: &AgeEvidence,
    need: &ParsedNeed,
    has_gestation: bool,
) -> bool {
    if sentence.states(|term| term.age == Some(AgeWord::Newborn)) {
        return true;
    }
    if head.has(AgeWord::Adult) || head.has(AgeWord::Adolescent) || head.has(AgeWord::Unknown) {
        return false;
    }

    // The text names its patient first: `puérpera con RN`, but `RN de madre primigesta`.
    let first = sentence.affirmed().map(|it| it.term).find(|term| {
        matches!(term.age, Some(AgeWord::Newborn | AgeWord::Preterm))
            && (head.has_baby() || tail.has_baby())
            || term.pregnant && (term.role == Role::Keyword || term.sex.is_some())
    });
    if let Some(term) = first {
        let is_woman = head.has(AgeWord::Grown)
            && sentence.mentions(|term| term.pregnant && term.role != Role::Gestation);
        return !term.pregnant
            && !sentence.states(|term| term.pregnant)
            && (head.has(AgeWord::Newborn) || tail.has(AgeWord::Newborn) || !is_woman);
    }

    let is_grown = head.has(AgeWord::Grown) || tail.has(AgeWord::Grown);
    let is_baby = need.summary.sex() == Sex::Male && !is_grown
        || head.has(AgeWord::Infant)
        || !is_grown
            && !sentence.mentions(|term| term.pregnant && term.role != Role::Gestation)
            && (head.has(AgeWord::Child)
                || sentence.mentions(|term| term.role == Role::Offspring)
                || sentence.mentions(|term| term.area.is_some_and(has_cots))
                || periods::has_birth_weight(&sentence.head)
                || periods::has_birth_weight(&sentence.tail));
    has_gestation && is_baby && !periods::has_months_or_years(&sentence.tail)
}

fn named_class(head: &AgeEvidence, tail: &AgeEvidence, need: &ParsedNeed) -> AgeClass {
    let fits = |class: &AgeClass| {
        *class != AgeClass::Unspecified
            && fits_group(*class, need.bed.age_group())
            && need.summary.age_years.is_none_or(|years| fits_years(*class, years))
    };
    [head.class(), tail.class()].into_iter().find(fits).unwrap_or(AgeClass::Unspecified)
}

/// Rejects `RN 70 años` and `neonato adulto`, but not a mother with her baby.
fn check_newborn(sentence: &Sentence<'_>, need: &ParsedNeed) -> Result<(), ValueError> {
    let is_named = sentence.states(|term| term.age == Some(AgeWord::Newborn))
        || sentence.head.iter().any(|it| ["RN", "RECIEN NACIDO"].contains(&it.key.as_str()))
            && !sentence.mentions(|term| term.pregnant);
    let is_older = need.summary.age_years.is_some_and(|years| years > 0)
        || need.bed.age_group() == AgeGroup::Adult;
    if is_named && is_older { Err(contradiction_error()) } else { Ok(()) }
}

fn read_pregnancy(
    sentence: &Sentence<'_>,
    need: &mut ParsedNeed,
    has_gestation: bool,
) -> Result<(), ValueError> {
    let is_male = need.summary.sex() == Sex::Male;
    let is_stated = sentence.states(|term| term.pregnant);
    if is_stated && is_male {
        return Err(invalid(t!("input-pregnant-male")));
    }

    let is_other_age = match need.summary.age_years {
        Some(years) => !(PREGNANCY_YEARS_MIN..=PREGNANCY_YEARS_MAX).contains(&years),
        None => sentence.mentions(|term| term.age == Some(AgeWord::Infant)),
    };
    let is_implied = (has_gestation || sentence.mentions(|term| term.pregnant))
        && !sentence.denies(|term| term.pregnant)
        && !is_male
        && !is_other_age;
    need.is_pregnant = need.age_class != AgeClass::Newborn && (is_stated || is_implied);
    Ok(())
}
