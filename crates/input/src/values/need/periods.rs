//! Tells ages from the other numbers in a text, such as durations and vital signs.

use super::vocabulary::{AgeWord, Role};
use super::words::{Gap, Phrase};
use api::Order as _;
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
    /// It follows a word such as `madre`.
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
        self.phrases[..self.index].iter().rfind(|phrase| !phrase.is(Role::Link))
    }

    fn follows(&self, keys: &[&str]) -> bool {
        self.phrases[..self.index].last().is_some_and(|phrase| keys.contains(&phrase.key.as_str()))
    }

    fn unit(&self) -> Option<&Phrase<'a>> {
        self.phrases.get(self.index + 1).filter(|phrase| phrase.gap != Gap::Pause)
    }

    /// Returns the first phrase after the unit that is not a link, and its index.
    fn qualifier(&self) -> Option<(usize, &Phrase<'a>)> {
        let rest = self.phrases.iter().enumerate().skip(self.index + 2);
        rest.take_while(|(_, it)| it.gap != Gap::Pause && !["CON", "Y"].contains(&it.key.as_str()))
            .find(|(_, phrase)| !phrase.is(Role::Link))
    }

    /// Whether the number follows a word for the patient, or the initial of a sex.
    fn follows_person(&self) -> bool {
        self.previous()
            .is_some_and(|it| it.term.age.is_some() || it.term.sex.is_some() || it.is(Role::Person))
            || self.follows_initial()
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
    }

    /// Whether the number is a reading such as `sat 85%`, and not the extent in `2do grado 40%`.
    fn is_vital_sign(&self) -> bool {
        self.follows_role(Role::Measure) && !self.follows(&["GRADO"])
    }

    /// Whether `de` follows the unit, as in `3 días de evolución`.
    fn is_qualified(&self) -> bool {
        self.phrases.get(self.index + 2).is_some_and(|it| ["DE", "OF"].contains(&it.key.as_str()))
    }

    fn follows_relative(&self) -> bool {
        let clause = self.phrases[..self.index].iter().rev().filter(|it| !it.is(Role::Link));
        let mut near = clause.take(3).take_while(|it| !it.is_numeric());
        near.any(|it| it.is(Role::Relative))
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
        let certainty = if life.is_some() || matches!(role, Role::DaysOfLife | Role::HoursOfLife) {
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

    fn certainty(&self, unit: Role) -> Option<Certainty> {
        let may_be_duration = self.is_qualified() || unit != Role::Years && !self.follows_person();
        let is_duration = may_be_duration
            && self.qualifier().is_some_and(|(_, it)| it.is(Role::Duration) || it.term.pregnant);
        if self.is_bound() || is_duration {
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

/// Returns the periods that may be the patient's age, surest first.
pub(super) fn ages(text: &str, phrases: &[Phrase<'_>]) -> Vec<Period> {
    let mut periods: Vec<_> = numbers(phrases)
        .filter(|number| !is_percentage(text, number))
        .filter_map(|number| {
            let mut period = number.period()?;
            let continues_age = number.previous().is_some_and(|it| {
                !period.is_in_years && matches!(it.term.role, Role::Years | Role::Months)
            });
            if period.is_in_years && number.follows_relative() {
                period.certainty = Certainty::Relative;
            }
            (!continues_age || number.follows_person()).then_some(period)
        })
        .collect();
    periods.order_by_key(|period| period.certainty);
    periods
}

/// Returns the weeks of gestation, if a baby could be born at them.
pub(super) fn gestation_weeks(phrases: &[Phrase<'_>]) -> Option<u32> {
    let is_gestation = |number: &Context<'_, '_>| {
        let is_age = number.is_qualified()
            && number
                .qualifier()
                .is_some_and(|(_, it)| matches!(it.term.role, Role::Life | Role::Duration));
        let is_weeks = |it: &Phrase<'_>| matches!(it.term.role, Role::Gestation | Role::Weeks);
        BIRTH_WEEKS.contains(&number.count) && number.unit().is_some_and(is_weeks) && !is_age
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
    let distance = |number: &Context<'_, '_>| {
        let burns = phrases.iter().enumerate().filter(|(_, it)| it.is(Role::Burn));
        burns.map(|(index, _)| index.abs_diff(number.index)).min()
    };
    numbers(phrases)
        .filter(|number| is_percentage(text, number) && !number.is_vital_sign())
        .filter_map(|number| Some((distance(&number)?, number.count)))
        .min()
        .map(|(_, percentage)| percentage)
}
