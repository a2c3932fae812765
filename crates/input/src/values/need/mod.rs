//! Parses a care need that a clerk types as free text, such as `UCI mujer 70 años infarto rojo`
//! (ICU, woman, 70 years, heart attack, triage red).

mod background;
mod evidence;
mod hints;
mod layout;
mod onset;
mod parser;
mod patient;
mod periods;
mod place;
mod spelling;
mod text;
mod triage;
mod vocabulary;
mod words;

use crate::values::error::{ValueError, invalid};
use api::AGE_YEARS_MAX;
use api::convert::need::{
    bed_age_group, class_of_years, fits_group, fits_years, has_cots, is_outside_age_group,
};
use api::limits::{ADOLESCENT_YEARS, ADULT_YEARS, CASE_REASON_CHARACTERS_MAX};
use api::v1::need::Kind;
use api::v1::{AgeClass, AgeGroup, BedArea, BedNeed, CaseSummary, Need, Sex, SlotNeed, Triage};
pub use hints::Hints;
use i18n::t;
pub use onset::{Onset, read_onset};
pub use vocabulary::{VOCABULARY_BYTES_MAX, Vocabulary};

/// Maximum length of the text that describes a need, in characters. It has room for the longest
/// reason that the API accepts, and for the keywords before it.
pub const NEED_CHARACTERS_MAX: usize = CASE_REASON_CHARACTERS_MAX + 300;

/// A patient's age, as given for a bed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Age {
    /// Whole years.
    Years(u32),
    /// The number of an [`AgeGroup`].
    Group(i32),
}

/// Parses whole years or the name of an age group.
///
/// # Errors
/// Fails on any other text, and on an age above the limit.
pub fn parse_age(text: &str) -> Result<Age, ValueError> {
    let age = match text.trim().parse::<u32>() {
        Ok(years) => (years <= AGE_YEARS_MAX).then_some(Age::Years(years)),
        Err(_) => super::age_group(text).ok().map(Age::Group),
    };
    age.ok_or_else(|| ValueError::FormattedMessage(t!("input-age-invalid", max = AGE_YEARS_MAX)))
}

/// A care need parsed from the text that a clerk typed. It may be incomplete:
/// [`ParsedNeed::to_need`] reports what is missing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ParsedNeed {
    /// The bed's requirements. The area is 0 if no type of bed was named.
    pub bed: BedNeed,
    /// The codes of the required capabilities, each typed after a plus sign.
    pub capabilities: Vec<String>,
    /// The age class, if the text or staff stated it or the age implies it.
    pub age_class: AgeClass,
    /// Whether the patient is pregnant or has just given birth.
    pub is_pregnant: bool,
    /// The emergency pathway, as in `+código-infarto`; 0 for none. Other words never set it.
    pub pathway: i32,
    /// Whether staff answered that no pathway applies, as in `+sin-código`.
    pub declines_pathway: bool,
    /// The specialty of an appointment; 0 for none.
    pub specialty: i32,
    /// Whether the appointment is a teleconsultation.
    pub is_remote: bool,
    /// The triage level; 0 for none. It is never inferred from other words.
    pub triage: i32,
    /// The patient's age and sex, and the reason for the referral. These are personal data.
    pub summary: CaseSummary,
    /// Each misspelt word, and the word that it was read as.
    pub corrections: Vec<(String, String)>,
    /// The error to report if the text mentions urgency without clearly naming a triage level.
    unclear_triage: Option<ValueError>,
    /// What only a doctor's note gave, so that the patient's record wins over it.
    noted: Noted,
}

/// Whether each fact came from a note, and not from staff's own words or choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Noted {
    age: bool,
    sex: bool,
}

impl ParsedNeed {
    /// Parses words in Spanish or English, in any order. Words that do not describe the place or
    /// the patient are kept as the reason for the referral, and a doctor's note is kept whole.
    ///
    /// # Errors
    /// Fails if keywords contradict each other, or if the text or its reason is too long.
    pub fn parse(text: &str) -> Result<Self, ValueError> {
        let max = CASE_REASON_CHARACTERS_MAX;
        let too_long = || ValueError::FormattedMessage(t!("input-reason-too-long", max));
        let text = text.replace("\r\n", "\n");
        if text.chars().count() > NEED_CHARACTERS_MAX {
            return Err(too_long());
        }

        let need = parser::parse(&text, &Vocabulary::current())?;
        if need.summary.reason.chars().count() > max {
            return Err(too_long());
        }
        Ok(need)
    }

    /// Returns what a reason for care says about a patient who needs a bed: their age, sex,
    /// pregnancy and equipment. Returns `None` if it contradicts itself.
    #[must_use]
    pub fn from_reason(reason: &str) -> Option<Self> {
        Self::parse(&format!("emergency reason: {reason}")).ok()
    }

    /// Converts an API `Need` and its triage level. The result has no patient data.
    #[must_use]
    pub fn from_need(need: &Need, triage: i32) -> Self {
        let (bed, specialty) = match need.kind {
            Some(Kind::Bed(bed)) => (bed, 0),
            Some(Kind::Outpatient(slot) | Kind::Teleconsultation(slot)) => {
                (BedNeed::default(), slot.specialty)
            }
            None => Default::default(),
        };
        let is_remote = matches!(need.kind, Some(Kind::Teleconsultation(_)));
        Self {
            bed,
            specialty,
            is_remote,
            triage,
            capabilities: need.capabilities.clone(),
            pathway: need.pathway,
            declines_pathway: need.no_pathway,
            age_class: need.age_class(),
            is_pregnant: need.pregnant,
            ..Self::default()
        }
    }

    /// Changes the need to a bed in `area`, replacing any bed area or appointment named before. A
    /// newborn's intensive care is neonatal.
    pub const fn set_area(&mut self, area: BedArea) {
        self.bed.area = match (area, self.age_class) {
            (BedArea::Intensive, AgeClass::Newborn) => BedArea::NeonatalIntensive,
            _ => area,
        } as i32;
        self.specialty = 0;
        self.is_remote = false;
    }

    /// Sets the age class, drops what contradicts it, and moves the bed between a newborn's cot and
    /// the same care for other patients.
    pub fn set_age_class(&mut self, class: AgeClass) {
        let is_newborn = class == AgeClass::Newborn;
        let is_known = class != AgeClass::Unspecified;
        let years = self.summary.age_years.filter(|years| is_known && fits_years(class, *years));

        self.noted.age = false;
        self.age_class = class;
        self.summary.age_years = if is_newborn { Some(0) } else { years };
        self.is_pregnant &= !is_newborn;
        self.bed.set_age_group(match (class, years) {
            (AgeClass::Child, None | Some(0)) => AgeGroup::Paediatric,
            (AgeClass::Adult, None) => AgeGroup::Adult,
            _ => AgeGroup::Unspecified,
        });

        self.bed.set_area(match self.bed.area() {
            BedArea::Intensive if is_newborn => BedArea::NeonatalIntensive,
            BedArea::General if is_newborn => BedArea::Newborn,
            BedArea::NeonatalIntensive if is_known && !is_newborn => BedArea::Intensive,
            BedArea::Newborn if is_known && !is_newborn => BedArea::General,
            area => area,
        });
    }

    /// Sets the sex, and drops a pregnancy that contradicts it.
    pub fn set_sex(&mut self, sex: Sex) {
        self.noted.sex = false;
        self.summary.set_sex(sex);
        self.is_pregnant &= sex == Sex::Female;
    }

    /// Replaces an age or a sex that only a doctor's note gave with the recorded one.
    pub fn prefer_record(&mut self, recorded: &CaseSummary) {
        let differs = |years: &u32| self.noted.age && self.summary.age_years != Some(*years);
        if let Some(years) = recorded.age_years.filter(differs) {
            self.summary.age_years = Some(years);
            self.set_age_class(class_of_years(years));
        }
        if self.noted.sex && recorded.sex != 0 {
            self.set_sex(recorded.sex());
        }
    }

    /// Sets the triage level, and clears any error about an unclear triage level.
    pub fn set_triage(&mut self, triage: Triage) {
        self.triage = triage.into();
        self.unclear_triage = None;
    }

    /// Returns the error to report if the text mentions urgency without clearly naming a triage
    /// level.
    #[must_use]
    pub const fn triage_error(&self) -> Option<&ValueError> {
        self.unclear_triage.as_ref()
    }

    /// Returns the stated need, which the gateway then assesses.
    ///
    /// # Errors
    /// Fails if no bed, specialty or pathway was named, or if the urgency is unclear.
    pub fn to_need(&self) -> Result<Need, ValueError> {
        if let Some(error) = &self.unclear_triage {
            return Err(error.clone());
        }
        if [self.bed.area, self.specialty, self.pathway] == [0; 3] {
            return Err(invalid(t!("input-need-has-no-service")));
        }
        Ok(self.to_partial_need())
    }

    /// Returns what is stated so far. Without a specialty it is for a bed, which may lack its area.
    #[must_use]
    pub fn to_partial_need(&self) -> Need {
        let mut need = Need {
            sex: self.summary.sex,
            capabilities: self.capabilities.clone(),
            pathway: self.pathway,
            no_pathway: self.declines_pathway,
            complete: true,
            ..Need::default()
        };

        let slot = SlotNeed { specialty: self.specialty, ..SlotNeed::default() };
        need.kind = Some(if self.bed.area != 0 || self.specialty == 0 {
            self.describe_patient(&mut need);
            Kind::Bed(BedNeed { age_group: self.age_group().into(), ..self.bed })
        } else if self.is_remote {
            Kind::Teleconsultation(slot)
        } else {
            Kind::Outpatient(slot)
        });
        need
    }

    /// Fills in the fields that only a need for a bed has.
    fn describe_patient(&self, need: &mut Need) {
        let (class, years) = self.age();
        need.set_age_class(class);
        need.age_years = years;

        need.pregnant = self.is_pregnant_patient();
        if need.pregnant {
            need.set_sex(Sex::Female);
        }
    }

    /// Returns the age class, unless the bed's age group was changed to one that excludes it.
    fn stated_class(&self) -> AgeClass {
        let fits = fits_group(self.age_class, self.bed.age_group());
        if fits { self.age_class } else { AgeClass::Unspecified }
    }

    /// Returns an age class and an age that agree with each other and with the age group. An age
    /// from the patient's record refines `niño` or `adulto`, but yields to what was typed.
    fn age(&self) -> (AgeClass, Option<u32>) {
        let group = self.bed.age_group();
        let class = self.stated_class();
        let is_broad =
            group != AgeGroup::Unspecified && matches!(class, AgeClass::Child | AgeClass::Adult);
        let years = self.summary.age_years.filter(|years| {
            !is_outside_age_group(group, Some(*years)) && (is_broad || fits_years(class, *years))
        });

        let is_for_newborn = class == AgeClass::Unspecified
            && has_cots(self.bed.area())
            && group != AgeGroup::Adult
            && !self.is_pregnant;
        match years {
            Some(years @ 1..) => (class_of_years(years), Some(years)),
            _ if is_for_newborn => (AgeClass::Newborn, years),
            _ if class == AgeClass::Unspecified && group == AgeGroup::Adult => {
                (AgeClass::Adult, None)
            }
            _ => (class, years),
        }
    }

    /// Returns whether the need says pregnant, of a patient who can be.
    fn is_pregnant_patient(&self) -> bool {
        self.is_pregnant && self.summary.sex() != Sex::Male && self.age_class != AgeClass::Newborn
    }

    /// Returns the age group that the text names or, failing that, the one that matches the
    /// patient's age or age class.
    #[must_use]
    pub fn age_group(&self) -> AgeGroup {
        let (class, years) = self.age();
        let youngest = match class {
            AgeClass::Unspecified => None,
            AgeClass::Newborn | AgeClass::Child => Some(0),
            AgeClass::Adolescent => Some(ADOLESCENT_YEARS),
            AgeClass::Adult => Some(ADULT_YEARS),
        };
        bed_age_group(&self.bed, years.or(youngest))
    }

    /// Returns whether the typed age, age class, age group, sex or pregnancy contradicts the stored
    /// age and sex. An age may be off by a year, as it often is around a birthday.
    #[must_use]
    pub fn contradicts(&self, stored: &CaseSummary) -> bool {
        let sex = self.summary.sex;
        let age = self.summary.age_years;
        let is_other_class = |years: u32| match self.age_class {
            AgeClass::Unspecified => false,
            AgeClass::Newborn => years > 0,
            AgeClass::Child => years >= ADULT_YEARS,
            AgeClass::Adolescent => !(ADOLESCENT_YEARS - 1..=ADULT_YEARS).contains(&years),
            AgeClass::Adult => years < ADOLESCENT_YEARS,
        };

        (sex != 0 && stored.sex != 0 && sex != stored.sex)
            || (self.is_pregnant && stored.sex() == Sex::Male)
            || age.zip(stored.age_years).is_some_and(|(typed, years)| typed.abs_diff(years) > 1)
            || stored.age_years.is_some_and(is_other_class)
            || is_outside_age_group(self.bed.age_group(), stored.age_years)
    }

    /// Returns a copy without the patient's age, age class, sex, pregnancy, reason and pathway.
    #[must_use]
    pub fn without_personal_data(&self) -> Self {
        let bed = BedNeed { age_group: self.age_group().into(), ..self.bed };
        Self {
            bed,
            pathway: 0,
            declines_pathway: false,
            age_class: AgeClass::Unspecified,
            is_pregnant: false,
            summary: CaseSummary::default(),
            corrections: Vec::new(),
            ..self.clone()
        }
    }
}

#[cfg(test)]
mod tests;
