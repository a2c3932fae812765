//! The one function that decides whether two patients are the same.
//!
//! It adds up evidence as record linkage does (Fellegi and Sunter, 1969). A field's weight is
//! log2(m / u) bits, where m is how often its values agree that way for one person, and u for two.
//! The weights are estimates: cupo has no labelled records to learn them from. A name is weighed as
//! a whole, because relatives share most of its words.

use crate::name::{Alignment, Frequency, Likeness, Word, align};
use crate::{Name, Patient};
use identity::Day;

/// The evidence from which staff are asked, in bits.
const ASK_BITS: i32 = 13;
/// The evidence that an identical name and date of birth need to stand in for an identifier. Two
/// very common words, such as "Juan García", fall short without a phone.
const SAME_BITS: i32 = 27;
/// The most that a name can weigh. Its words are not independent.
const NAME_BITS_MAX: i32 = 20;
/// The most that the shared words can weigh if another word conflicts, as among siblings.
const CONFLICTING_NAME_BITS_MAX: i32 = 14;

/// What to do about two patients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// They are two people.
    Different,
    /// A person must decide.
    Ask,
    /// An entry may be put on the stored patient's record. Two stored records are still merged
    /// only by a person.
    Same,
}

/// How the values of one field compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Agreement {
    /// At least one is missing.
    Unknown,
    /// They are equal.
    Equal,
    /// One name leaves out or abbreviates words of the other.
    Shortened,
    /// They differ as two versions of one value often do.
    Similar,
    /// They differ.
    Different,
}

/// The main thing that staff should know about a pair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// They share a date of birth and most of a name, but may be two people.
    PossibleTwins,
    /// One is named after the other, as in "RN de Rosa Luna".
    PossibleRelative,
    /// They have one name and two dates of birth, as a parent and child may.
    Namesakes,
    /// They have the same chart number.
    SameChartNumber,
    /// They have the same NSS.
    SameNss,
    /// Their dates of birth look like a typing error.
    SimilarBirthDate,
    /// The words of their names are in another order.
    ReorderedName,
    /// One name leaves out or abbreviates words of the other.
    ShorterName,
    /// Their names differ slightly.
    SimilarName,
    /// Their names are the same.
    SameName,
}

/// The result of [`compare`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each agreement is named after its field")]
pub struct Comparison {
    /// What to do.
    pub verdict: Verdict,
    /// The evidence that they are one person, in bits.
    pub bits: i32,
    /// What to tell staff, unless they are different.
    pub reason: Reason,
    pub name: Agreement,
    pub birth_date: Agreement,
    pub sex: Agreement,
    pub phone: Agreement,
    pub chart_number: Agreement,
    pub nss: Agreement,
    pub curp: Agreement,
}

/// How two names relate, from the closest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NameRelation {
    Equal,
    /// One leaves out or abbreviates words.
    Shorter,
    Mistyped,
    /// A relative may have each of the following.
    Reordered,
    Lookalike,
    Conflicting,
}

/// Compares two patients. The order of the arguments does not matter.
#[must_use]
pub fn compare(one: &Patient, other: &Patient) -> Comparison {
    let (relation, name_bits) = compare_names(&one.name, &other.name);
    let mut result = compare_without_names(one, other);
    result.bits += name_bits;
    result.name = match relation {
        _ if one.name.is_empty() || other.name.is_empty() => Agreement::Unknown,
        NameRelation::Equal => Agreement::Equal,
        NameRelation::Shorter => Agreement::Shortened,
        NameRelation::Mistyped => Agreement::Similar,
        _ => Agreement::Different,
    };

    let is_provisional = one.name.is_provisional() || other.name.is_provisional();
    let is_named_after = one.name.is_provisional() != other.name.is_provisional();
    let is_unrefuted_namesake = result.name == Agreement::Equal
        && result.birth_date != Agreement::Different
        && result.curp != Agreement::Different;
    result.verdict = if result.is_same(relation, is_provisional) {
        Verdict::Same
    } else if is_named_after
        && result.birth_date == Agreement::Different
        && result.curp != Agreement::Equal
    {
        Verdict::Different
    } else if result.bits >= ASK_BITS || result.curp == Agreement::Equal || is_unrefuted_namesake {
        Verdict::Ask
    } else {
        Verdict::Different
    };
    result.reason = if is_named_after && result.birth_date != Agreement::Equal {
        Reason::PossibleRelative
    } else {
        result.explain(relation, is_provisional)
    };
    result
}

/// Whether two patients are worth comparing. It is much faster than [`compare`].
pub(crate) fn may_match(one: &Patient, other: &Patient) -> bool {
    let fields = compare_without_names(one, other);
    let words = one.name.words.iter().map(|word| word_bits(word.frequency()));
    fields.birth_date != Agreement::Different
        || fields.bits + words.sum::<i32>().min(NAME_BITS_MAX) >= ASK_BITS
}

impl Comparison {
    /// Whether an identifier agrees, and nothing else casts doubt on it. A family shares its NSS,
    /// and in many clinics its chart, so with those a shorter name may be either twin's.
    fn is_same(&self, name: NameRelation, is_provisional: bool) -> bool {
        use Agreement::{Different, Equal, Similar};

        if matches!(self.birth_date, Similar | Different) || self.sex == Different {
            return false;
        }
        if self.curp == Equal {
            return name <= NameRelation::Shorter || self.name == Agreement::Unknown;
        }
        if is_provisional || [self.curp, self.chart_number, self.nss].contains(&Different) {
            return false;
        }

        let is_born_same_day = self.birth_date == Equal;
        match name {
            NameRelation::Equal if self.chart_number == Equal => true,
            NameRelation::Equal if self.nss == Equal => is_born_same_day,
            NameRelation::Equal => {
                is_born_same_day && self.phone != Different && self.bits >= SAME_BITS
            }
            _ => false,
        }
    }

    fn explain(&self, name: NameRelation, is_provisional: bool) -> Reason {
        let may_be_two = name >= NameRelation::Reordered
            || is_provisional
            || self.sex == Agreement::Different
            || self.curp == Agreement::Different;
        match (self.birth_date, name) {
            (Agreement::Equal, _) if may_be_two => Reason::PossibleTwins,
            (Agreement::Different, _) if name <= NameRelation::Mistyped => Reason::Namesakes,
            _ if self.chart_number == Agreement::Equal => Reason::SameChartNumber,
            _ if self.nss == Agreement::Equal => Reason::SameNss,
            (Agreement::Similar, _) => Reason::SimilarBirthDate,
            (_, NameRelation::Equal) => Reason::SameName,
            (_, NameRelation::Shorter) => Reason::ShorterName,
            (_, NameRelation::Reordered) => Reason::ReorderedName,
            _ => Reason::SimilarName,
        }
    }
}

fn compare_without_names(one: &Patient, other: &Patient) -> Comparison {
    let birth_date = compare_birth_dates(one.birth_date, other.birth_date);
    let sex = compare_values(one.sex, other.sex);
    let phone = compare_values(one.phone.as_ref(), other.phone.as_ref());
    let chart_number = compare_lists(&one.chart_numbers, &other.chart_numbers);
    let nss = compare_values(one.nss.as_ref(), other.nss.as_ref());
    let curp = compare_values(one.curp, other.curp);

    // A household shares these, so only the strongest counts. Duplicates often have two charts.
    let household = [weigh(phone, 7, -2), weigh(chart_number, 12, -1), weigh(nss, 12, -5)];
    let for_household = household.into_iter().fold(0, i32::max);
    let against_household: i32 = household.into_iter().filter(|bits| *bits < 0).sum();
    let birth_bits = if birth_date == Agreement::Similar { 6 } else { weigh(birth_date, 14, -6) };
    let bits =
        birth_bits + weigh(sex, 1, -3) + for_household + against_household + weigh(curp, 30, -12);

    Comparison {
        verdict: Verdict::Different,
        bits,
        reason: Reason::SimilarName,
        name: Agreement::Unknown,
        birth_date,
        sex,
        phone,
        chart_number,
        nss,
        curp,
    }
}

const fn weigh(agreement: Agreement, equal: i32, different: i32) -> i32 {
    match agreement {
        Agreement::Equal => equal,
        Agreement::Different => different,
        Agreement::Unknown | Agreement::Shortened | Agreement::Similar => 0,
    }
}

fn compare_values<T: PartialEq>(one: Option<T>, other: Option<T>) -> Agreement {
    match one.zip(other) {
        None => Agreement::Unknown,
        Some((one, other)) if one == other => Agreement::Equal,
        Some(_) => Agreement::Different,
    }
}

fn compare_lists(one: &[String], other: &[String]) -> Agreement {
    if one.iter().any(|value| other.contains(value)) {
        return Agreement::Equal;
    }
    compare_values(one.first(), other.first())
}

/// Dates are similar if the day and month are swapped, or if one digit is wrong or swapped with
/// the next.
fn compare_birth_dates(one: Option<Day>, other: Option<Day>) -> Agreement {
    let Some((one, other)) = one.zip(other) else { return Agreement::Unknown };
    if one == other {
        return Agreement::Equal;
    }

    let (year, month, day) = one.year_month_day();
    let [one_digits, other_digits] = [one, other].map(digits);
    let mut wrong = (0..one_digits.len()).filter(|at| one_digits[*at] != other_digits[*at]);
    let is_typo = match (wrong.next(), wrong.next(), wrong.next()) {
        (_, None, _) => true,
        (Some(first), Some(second), None) => {
            second == first + 1
                && one_digits[first] == other_digits[second]
                && one_digits[second] == other_digits[first]
        }
        _ => false,
    };
    if is_typo || other.year_month_day() == (year, day, month) {
        Agreement::Similar
    } else {
        Agreement::Different
    }
}

/// Returns the digits of YYYYMMDD.
fn digits(date: Day) -> [i32; 8] {
    let (year, month, day) = date.year_month_day();
    let number = year * 10_000 + i32::from(month) * 100 + i32::from(day);
    [10_000_000, 1_000_000, 100_000, 10_000, 1_000, 100, 10, 1].map(|unit| number / unit % 10)
}

/// Returns how two names relate, and their weight in bits.
pub(crate) fn compare_names(one: &Name, other: &Name) -> (NameRelation, i32) {
    let alignment = align(one, other, Word::likeness);
    let Alignment { only_in_one, only_in_other, .. } = alignment;
    let unpaired = only_in_one.min(only_in_other);
    let lookalikes = alignment.count(Likeness::Lookalike);
    let dropped = only_in_one.abs_diff(only_in_other);
    let typos = alignment.count(Likeness::Typo) + 2 * alignment.count(Likeness::TwoTypos);

    let relation = if unpaired > 0 || alignment.pairs.is_empty() {
        NameRelation::Conflicting
    } else if lookalikes > 0 {
        NameRelation::Lookalike
    } else if alignment.is_reordered() {
        NameRelation::Reordered
    } else if typos > 0 {
        NameRelation::Mistyped
    } else if dropped > 0 || alignment.count(Likeness::Shortened) > 0 {
        NameRelation::Shorter
    } else {
        NameRelation::Equal
    };

    let shared = alignment.pairs.iter().map(|pair| {
        let words = [&one.words[pair.one], &other.words[pair.other]];
        let [one, other] = words.map(|word| word_bits(word.frequency()));
        match pair.likeness {
            Likeness::Shortened => 3,
            Likeness::Lookalike => 0,
            _ => one.min(other),
        }
    });
    let has_conflict = unpaired + lookalikes > 0;
    let bits_max = if has_conflict { CONFLICTING_NAME_BITS_MAX } else { NAME_BITS_MAX };
    let reordered = usize::from(alignment.is_reordered());
    let against = 10 * unpaired + 6 * lookalikes + 3 * reordered + 2 * typos + dropped;
    let against = i32::try_from(against).expect("a name has few words");
    (relation, shared.sum::<i32>().min(bits_max) - against)
}

const fn word_bits(frequency: Frequency) -> i32 {
    match frequency {
        Frequency::VeryCommon => 5,
        Frequency::Common => 8,
        Frequency::Unusual => 10,
    }
}
