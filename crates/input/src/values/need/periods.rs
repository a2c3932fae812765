//! Tells ages from the other numbers in a text, such as durations and vital signs.

use super::vocabulary::{AgeWord, Cue, Role};
use super::words::{Gap, LINKS_MAX, Mark, Phrase};
use api::Order as _;
use api::limits::ADULT_YEARS;
use std::ops::{Range, RangeInclusive};

pub(super) const YEAR_DAYS: u32 = 365;

/// The weeks of a pregnancy in which a baby can be born.
const BIRTH_WEEKS: RangeInclusive<u32> = 20..=43;

/// A baby born before this week is preterm.
const TERM_WEEKS: u32 = 37;

/// The highest age that is given in months. A higher number before `M` is years and a sex.
const MONTHS_MAX: u32 = 24;

/// The highest number without a unit that is read as an age.
const BARE_YEARS_MAX: u32 = 105;

/// How surely a period is the patient's age, surest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    Stated,
    /// It is the age unless the text has another, as in `neumonía 8 meses`.
    Likely,
    /// It follows a word such as `madre`, with which the text starts.
    Relative,
}

/// A period that may be the patient's age.
#[derive(Clone, Debug)]
pub(super) struct Period {
    pub days: u32,
    pub certainty: Certainty,
    /// The phrases that say no more than the whole years. The reason keeps an infant's exact age.
    pub phrases: Range<usize>,
    /// Whether it was given in years, so that zero does not mean a newborn.
    pub is_in_years: bool,
}

impl Period {
    pub(super) const fn years(&self) -> u32 {
        self.days / YEAR_DAYS
    }
}

/// A number and the phrases around it.
struct Context<'p, 'a> {
    phrases: &'p [Phrase<'a>],
    index: usize,
    count: u32,
}

impl<'a> Context<'_, 'a> {
    fn previous(&self) -> Option<&Phrase<'a>> {
        self.earlier().find(|phrase| !phrase.is(Role::Link))
    }

    /// Iterates backwards over the phrases near the number.
    fn earlier(&self) -> impl Iterator<Item = &Phrase<'a>> {
        self.phrases[..self.index].iter().rev().take(LINKS_MAX)
    }

    /// Iterates backwards over those in its clause.
    fn clause(&self) -> impl Iterator<Item = &Phrase<'a>> {
        let inside = (1..=self.index).rev().take_while(|at| !self.phrases[*at].opens_clause());
        inside.take(LINKS_MAX).map(|at| &self.phrases[at - 1])
    }

    /// Returns the phrase after the unit, in the same clause.
    fn next(&self) -> Option<&Phrase<'a>> {
        self.phrases.get(self.index + 2).filter(|it| !it.opens_clause())
    }

    fn follows(&self, keys: &[&str]) -> bool {
        self.phrases[..self.index].last().is_some_and(|phrase| keys.contains(&phrase.key.as_str()))
    }

    fn unit(&self) -> Option<&Phrase<'a>> {
        self.phrases.get(self.index + 1).filter(|phrase| phrase.gap != Gap::Pause)
    }

    /// Returns the first phrase after the unit that is not a link, and its index.
    fn qualifier(&self) -> Option<(usize, &Phrase<'a>)> {
        let rest = self.phrases.iter().enumerate().skip(self.index + 2).take(LINKS_MAX);
        rest.take_while(|(_, it)| it.gap != Gap::Pause && !["CON", "Y"].contains(&it.key.as_str()))
            .find(|(_, phrase)| !phrase.is(Role::Link))
    }

    /// Whether the number follows a word for the patient, or the initial of a sex.
    fn follows_person(&self) -> bool {
        self.previous().is_some_and(is_person) || self.has_subject() || self.follows_initial()
    }

    /// Whether nothing but `de` stands between a word for the patient and the number.
    fn has_subject(&self) -> bool {
        let mut earlier = self.earlier().skip_while(|it| it.is_any(&["DE", "TIENE"]));
        earlier.next().is_some_and(|it| {
            let is_label = it.key == "EDAD" && earlier.next().is_none_or(|it| it.key != "LA");
            is_person(it) || is_label
        })
    }

    fn follows_initial(&self) -> bool {
        let is_unit = self.index >= 2 && self.phrases[self.index - 2].is_numeric();
        self.follows(&["F", "M", "H"]) && !is_unit
    }

    fn follows_reason(&self) -> bool {
        !self.follows_person()
            && self
                .previous()
                .is_some_and(|it| !matches!(it.term.role, Role::Keyword | Role::Bed | Role::Years))
    }

    fn follows_role(&self, role: Role) -> bool {
        self.phrases[self.index].gap != Gap::Pause && self.previous().is_some_and(|it| it.is(role))
    }

    /// Whether the number belongs to what precedes it, as in `G2` or `hace 2 horas`.
    fn is_bound(&self) -> bool {
        self.phrases[self.index].gap == Gap::None && !self.follows_person()
            || self.follows_role(Role::Since)
            || self.earlier().next().is_some_and(|it| it.is(Role::Since) || it.is(Role::Duration))
            || self.follows(&["LOS", "LAS"])
            || self.earlier().take(3).map(|it| it.key.as_str()).eq(["DE", "EDAD", "LA"])
            || self.phrases[self.index].is_background && !self.follows_relative()
    }

    /// Whether the number is a reading such as `sat 85%`, and not the extent in `2do grado 40%`.
    fn is_vital_sign(&self) -> bool {
        self.follows_role(Role::Measure) && !self.follows(&["GRADO"])
    }

    /// Whether `de` follows the unit, as in `3 días de evolución`.
    fn is_qualified(&self) -> bool {
        self.next().is_some_and(|it| it.is_any(&["DE", "OF"]))
    }

    fn follows_relative(&self) -> bool {
        let words = self.earlier().filter(|it| !it.is(Role::Link) || it.has(Cue::Patient));
        let mut near = words.take(3).take_while(|it| !it.is_numeric() && !is_person(it));
        near.any(|it| it.is(Role::Relative))
    }

    /// Whether the period is that of something else, as in `2 años de tos`.
    fn measures_something(&self) -> bool {
        let is_own = |it: &Phrase<'_>| it.is(Role::Life) || is_person(it) || it.is_numeric();
        self.is_qualified() && self.qualifier().is_some_and(|(_, it)| !is_own(it))
    }

    /// Whether the number ends a description such as `paciente diabética e hipertensa de`.
    fn follows_description(&self) -> bool {
        let is_adjective = |it: &&Phrase<'_>| !it.is(Role::Link) || it.is_any(&["Y", "E"]);
        let mut description = self.clause().skip(1).take(5);
        self.follows(&["DE"])
            && description.find(|it| is_person(it) || !is_adjective(it)).is_some_and(is_person)
    }

    fn says_age(&self) -> bool {
        self.unit().is_some_and(|it| matches!(it.term.role, Role::DaysOfLife | Role::HoursOfLife))
            || self.qualifier().is_some_and(|(_, it)| it.is(Role::Life))
    }

    /// Whether a period in a clerk's line can be the age. After a word about the condition, a
    /// child's age must not read as a duration: `neumonía 8 meses`, but not `tos de 2 años`.
    fn fits_line(&self, period: &Period) -> bool {
        if !self.follows_reason() || self.says_age() {
            return self.follows_person() || !self.measures_something();
        }

        let is_grammar = |it: &Phrase<'_>| it.is(Role::Link) || it.is(Role::Negation);
        let is_terse = !self.clause().any(is_grammar)
            || self.next().is_some_and(|it| it.is(Role::Keyword))
                && !self.clause().take(1).any(is_grammar);
        !self.measures_something()
            && (period.years() >= ADULT_YEARS
                || is_terse && self.phrases[self.index].mark != Mark::Bracket)
    }

    /// Returns how surely a period in a note is the patient's age. Mistaking a duration would make
    /// an adult a child, so a child's age needs a word that ties it to the patient.
    fn certainty_in_note(&self, period: &Period, is_brief: bool) -> Option<Certainty> {
        let number = &self.phrases[self.index];
        let is_adult = period.years() >= ADULT_YEARS;
        let has_unit = period.phrases.len() != 1;
        let is_range = self.unit().is_some_and(|it| it.key == "A" && it.gap != Gap::None)
            && self.next().is_some_and(Phrase::is_numeric);
        if self.follows_relative() || is_range || number.gap == Gap::None && self.follows_initial()
        {
            return None;
        }
        if self.says_age() && has_unit {
            return Some(Certainty::Stated);
        }

        let continues = self.next().is_some_and(|it| {
            it.is(Role::Link) || it.is(Role::Negation) || it.key.ends_with("NDO")
        });
        let is_pregnant = self.previous().is_some_and(|it| it.term.pregnant && it.is_affirmed());
        if !has_unit {
            let is_count = self.unit().is_some_and(|it| !it.is(Role::Link));
            let is_clear = self.has_subject() && (!is_count || is_adult && self.follows(&["DE"]))
                || self.index == 0 && self.unit().is_some_and(|it| it.is_any(&["F", "M"]));
            return is_clear.then_some(Certainty::Likely);
        }
        if self.has_subject() {
            let is_baby = self.previous().is_some_and(|it| it.term.age.is_some());
            let is_linked = period.is_in_years || is_baby || self.follows(&["DE", "EDAD"]);
            let is_clear = is_adult || !self.measures_something() && (is_linked || !continues);
            return is_clear.then_some(period.certainty);
        }
        if self.measures_something() || self.follows(&["CON", "POR", "EN", "A", "Y", "WITH", "FOR"])
        {
            return None;
        }

        let opens = self.index <= LINKS_MAX
            && self.earlier().all(|it| it.is(Role::Keyword) || it.is_any(&["F", "M", "H"]));
        let precedes_person = period.is_in_years && self.next().is_some_and(is_person);
        let is_long = period.is_in_years || self.unit().is_some_and(|it| it.is(Role::Months));
        let is_last = self.phrases[self.index..].iter().take(LINKS_MAX).all(Phrase::is_shorthand);
        let stands_apart = number.opens_clause() && number.mark != Mark::Bracket;
        let is_clear = precedes_person
            || opens && is_long && !continues
            || is_adult && (opens || self.follows_description() || is_pregnant || stands_apart)
            || is_adult && is_brief && is_last && !self.follows(&["DE"]);
        is_clear.then_some(Certainty::Likely)
    }

    fn period(&self) -> Option<Period> {
        let unit = self.unit();
        let role = match unit.map(|unit| (unit.key.as_str(), unit.term.role)) {
            Some(("A", _)) if self.is_a_for_years() => Role::Years,
            Some(("M", _)) if self.count > MONTHS_MAX => return self.without_unit(true),
            Some(("F", _)) => return self.without_unit(true),
            Some((_, Role::Unit | Role::Grams | Role::Gestation)) => return None,
            Some((_, role)) => role,
            None => Role::Reason,
        };
        let days = match role {
            Role::Years => self.count.saturating_mul(YEAR_DAYS),
            Role::Months => self.count.saturating_mul(YEAR_DAYS).div_ceil(12),
            Role::Weeks => self.count.saturating_mul(7),
            Role::Days | Role::DaysOfLife => self.count,
            Role::Hours | Role::HoursOfLife => self.count / 24,
            _ => return self.without_unit(false),
        };

        let life = self.qualifier().filter(|(_, it)| {
            it.is(Role::Life) && (self.is_qualified() || !it.key.starts_with("NACID"))
        });
        let certainty = if self.is_bound() {
            return None;
        } else if life.is_some() || matches!(role, Role::DaysOfLife | Role::HoursOfLife) {
            Certainty::Stated
        } else {
            self.certainty(role)?
        };
        let is_in_years = role == Role::Years;
        let end = life.map_or(self.index + 2, |(index, _)| index + 1);
        let phrases = if is_in_years { self.index..end } else { 0..0 };
        Some(Period { days, certainty, phrases, is_in_years })
    }

    /// Whether `a` after the number is short for `años`, and not the `a` of `3 a 5 días`.
    fn is_a_for_years(&self) -> bool {
        let is_range = self.phrases.get(self.index + 2).is_some_and(Phrase::is_numeric);
        self.phrases[self.index].is_numeric()
            && (self.unit().is_some_and(|unit| unit.gap == Gap::None)
                || !self.follows_reason()
                || !is_range && !self.follows_role(Role::Measure))
    }

    fn is_adult_age(&self, unit: Role) -> bool {
        unit == Role::Years
            && (self.count >= ADULT_YEARS || self.next().is_some_and(|it| it.term.pregnant))
    }

    fn certainty(&self, unit: Role) -> Option<Certainty> {
        let may_be_duration =
            self.is_qualified() || !self.follows_person() && !self.is_adult_age(unit);
        let is_duration = may_be_duration
            && self.qualifier().is_some_and(|(_, it)| it.is(Role::Duration) || it.term.pregnant);
        let is_elapsed =
            |it: &Phrase<'_>| it.key.starts_with("EVOL") || it.is_any(&["ATRAS", "ANTES"]);
        if is_duration || self.next().is_some_and(is_elapsed) {
            return None;
        }

        let age = self.previous().and_then(|it| it.term.age);
        let is_baby = matches!(age, Some(AgeWord::Newborn | AgeWord::Preterm | AgeWord::Infant));
        let is_child = matches!(age, Some(AgeWord::Child | AgeWord::Paediatric))
            || self.follows_role(Role::Person);
        let is_linked = self.follows(&["DE", "POR", "CON", "FOR", "OF"]);
        let next = self.phrases.get(self.index + 2).map(|it| it.key.as_str());
        let introduces_symptom = self.follows(&["CON", "WITH"])
            || !is_linked && matches!(next, Some("CON" | "DE" | "SIN" | "EN" | "OF"));
        let is_letter_m = self.unit().is_some_and(|unit| unit.key == "M");
        let may_be_sex = self.unit().is_some_and(|unit| unit.typed == "M");

        match unit {
            Role::Years if self.follows_reason() => Some(Certainty::Likely),
            Role::Years => Some(Certainty::Stated),
            Role::Weeks if BIRTH_WEEKS.contains(&self.count) => None,
            _ if self.follows(&["CON", "WITH"]) => None,
            _ if is_baby => Some(Certainty::Stated),
            Role::Months if is_child => Some(Certainty::Stated),
            Role::Months if may_be_sex && !self.follows_person() => None,
            Role::Months if self.follows_reason() && (is_linked || is_letter_m) => None,
            Role::Months => Some(Certainty::Likely),
            _ if self.follows_reason() || introduces_symptom => None,
            Role::Days => Some(Certainty::Likely),
            _ => (is_child && is_linked).then_some(Certainty::Likely),
        }
    }

    /// Reads `mujer de 70` or `45 F` as years.
    fn without_unit(&self, precedes_initial: bool) -> Option<Period> {
        let age = self.previous().and_then(|it| it.term.age);
        let is_baby = matches!(age, Some(AgeWord::Newborn | AgeWord::Preterm | AgeWord::Infant));
        let is_introduced = precedes_initial || self.follows(&["DE"]);
        let is_age = self.follows_person()
            || self.unit().is_some_and(|unit| ["F", "M"].contains(&unit.typed))
            || self.follows(&["EDAD", "AGED", "PACIENTE", "PX", "PTE"])
            || is_introduced && (!self.follows_reason() || self.follows_relative());
        let is_plain = self.phrases[self.index].typed.bytes().all(|it| it.is_ascii_digit());
        let is_in_range = (1..=BARE_YEARS_MAX).contains(&self.count);

        (is_age && is_plain && is_in_range && !is_baby && !self.is_bound()).then(|| Period {
            days: self.count * YEAR_DAYS,
            certainty: Certainty::Likely,
            phrases: self.index..self.index + 1,
            is_in_years: true,
        })
    }
}

/// Whether a phrase stands for the patient.
fn is_person(phrase: &Phrase<'_>) -> bool {
    let term = phrase.term;
    phrase.has(Cue::Patient)
        || phrase.is_affirmed()
            && !phrase.is(Role::Relative)
            && (term.age.is_some() || term.sex.is_some() || phrase.is(Role::Person))
}

fn numbers<'p, 'a>(phrases: &'p [Phrase<'a>]) -> impl Iterator<Item = Context<'p, 'a>> {
    let context = move |(index, phrase): (usize, &Phrase<'_>)| {
        Some(Context { phrases, index, count: phrase.number()? })
    };
    phrases.iter().enumerate().filter_map(context)
}

fn is_percentage(text: &str, number: &Context<'_, '_>) -> bool {
    text[number.phrases[number.index].span.end..].trim_start().starts_with('%')
        || number.unit().is_some_and(|unit| unit.key == "PORCIENTO")
}

/// Returns the periods that are neither percentages nor the months of `2 años 6 meses`.
fn periods<'p, 'a>(
    text: &str,
    phrases: &'p [Phrase<'a>],
) -> impl Iterator<Item = (Context<'p, 'a>, Period)> {
    numbers(phrases).filter(move |number| !is_percentage(text, number)).filter_map(|number| {
        let period = number.period()?;
        let continues_age = number.previous().is_some_and(|it| {
            !period.is_in_years && matches!(it.term.role, Role::Years | Role::Months)
        });
        (!continues_age || number.follows_person()).then_some((number, period))
    })
}

/// Returns the periods of a clerk's line that may be the patient's age, surest first.
pub(super) fn ages(text: &str, phrases: &[Phrase<'_>]) -> Vec<Period> {
    let first = phrases.iter().find(|it| !it.term.is_resource() && it.term.triage.is_none());
    let starts_with_relative = first.is_some_and(|it| it.is(Role::Relative));

    let mut ages: Vec<_> = periods(text, phrases)
        .filter(|(number, period)| number.fits_line(period))
        .filter_map(|(number, period)| {
            if period.is_in_years && number.follows_relative() {
                starts_with_relative.then_some(Period { certainty: Certainty::Relative, ..period })
            } else {
                Some(period)
            }
        })
        .collect();
    ages.order_by_key(|period| period.certainty);
    ages
}

/// Returns the periods of a note that describe its patient. Those that a word ties to the patient
/// come first.
pub(super) fn ages_in_note(text: &str, phrases: &[Phrase<'_>], is_brief: bool) -> Vec<Period> {
    let mut ages: Vec<_> = periods(text, phrases)
        .filter_map(|(number, period)| {
            let certainty = number.certainty_in_note(&period, is_brief)?;
            let is_tied = number.index == 0 || number.has_subject() || number.says_age();
            Some((!is_tied, Period { certainty, ..period }))
        })
        .collect();
    ages.order_by_key(|(is_loose, _)| *is_loose);
    ages.into_iter().map(|(_, period)| period).take(1).collect()
}

/// Returns whether the text counts months or years, other than a relative's.
pub(super) fn has_months_or_years(phrases: &[Phrase<'_>]) -> bool {
    numbers(phrases).any(|number| {
        number.unit().is_some_and(|it| matches!(it.term.role, Role::Months | Role::Years))
            && !number.follows_relative()
    })
}

/// Returns the weeks of gestation, if a baby could be born at them. Unless the text `is_terse`,
/// `32 semanas` alone does not say what they are weeks of.
pub(super) fn gestation_weeks(phrases: &[Phrase<'_>], is_terse: bool) -> Option<u32> {
    let is_gestation = |number: &Context<'_, '_>| {
        let is_age = number.is_qualified()
            && number
                .qualifier()
                .is_some_and(|(_, it)| matches!(it.term.role, Role::Life | Role::Duration));
        let is_weeks = |it: &Phrase<'_>| {
            it.is(Role::Gestation)
                || it.is(Role::Weeks)
                    && !number.follows_role(Role::Since)
                    && (is_terse || number.previous().is_some_and(|it| it.term.age.is_some()))
        };
        BIRTH_WEEKS.contains(&number.count)
            && number.unit().is_some_and(is_weeks)
            && (number.previous().is_none_or(|it| !it.is_background || it.term.pathway.is_some())
                || number
                    .earlier()
                    .any(|it| it.is_affirmed() && it.term.age == Some(AgeWord::Newborn)))
            && !is_age
    };
    numbers(phrases).find(is_gestation).map(|number| number.count)
}

pub(super) const fn is_before_term(weeks: u32) -> bool {
    weeks < TERM_WEEKS
}

/// Returns whether the text has a weight in grams that only a newborn has.
pub(super) fn has_birth_weight(phrases: &[Phrase<'_>]) -> bool {
    numbers(phrases).any(|number| {
        (400..=5_000).contains(&number.count) && number.unit().is_some_and(|it| it.is(Role::Grams))
    })
}

/// Returns the percentage of the body that is burnt: the one nearest to a word for a burn.
pub(super) fn burnt_percentage(text: &str, phrases: &[Phrase<'_>]) -> Option<u32> {
    let is_burn = |at: &usize| phrases[*at].is(Role::Burn) && phrases[*at].is_affirmed();
    let burns: Vec<_> = (0..phrases.len()).filter(is_burn).collect();
    let distance = |number: &Context<'_, '_>| {
        let next = burns.partition_point(|index| *index < number.index);
        let nearest = burns.iter().skip(next.saturating_sub(1)).take(2);
        nearest.map(|index| index.abs_diff(number.index)).min()
    };
    numbers(phrases)
        .filter(|number| is_percentage(text, number) && !number.is_vital_sign())
        .filter_map(|number| Some((distance(&number)?, number.count)))
        .min()
        .map(|(_, percentage)| percentage)
}
