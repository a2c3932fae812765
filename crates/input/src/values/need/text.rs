//! Writes a need as text that the parser reads back.

use super::vocabulary::Vocabulary;
use super::{ParsedNeed, parser};
use api::v1::{AgeClass, AgeGroup, BedArea, Sex};
use api_columns::tables::{diversion, labels, pathways};
use i18n::{Language, Texts};

type Word = Texts<&'static str>;

const fn word(es: &'static str, en: &'static str) -> Word {
    Texts { es, en }
}

impl ParsedNeed {
    /// Formats the need as text that [`ParsedNeed::parse`] accepts. Where the reason implies what
    /// the need does not have, the text denies it, as in `no embarazada`.
    #[must_use]
    pub fn to_text(&self, language: Language) -> String {
        let vocabulary = Vocabulary::current();
        let mut denials = Vec::new();

        // One denial can uncover another: who is not a newborn may be pregnant.
        loop {
            let text = self.write(language, &denials);
            let read = parser::parse(&text, &vocabulary).ok();
            match read.and_then(|read| self.missing_denial(&read, &denials)) {
                Some(denial) => denials.push(denial),
                None => break,
            }
        }

        // What only the note gave stays in the note, unless it would then be read differently.
        let implicit = self.without_noted_facts().write(language, &denials);
        let read = parser::parse(&implicit, &vocabulary);
        if read.is_ok_and(|read| read.to_partial_need() == self.to_partial_need()) {
            return implicit;
        }
        self.write(language, &denials)
    }

    fn without_noted_facts(&self) -> Self {
        let mut need = self.clone();
        if self.noted.age {
            need.set_age_class(AgeClass::Unspecified);
        }
        if self.noted.sex {
            need.summary.set_sex(Sex::Unspecified);
        }
        need
    }

    /// Returns a denial, other than those `written`, of something that only `read` has.
    fn missing_denial(&self, read: &Self, written: &[Word]) -> Option<Word> {
        let years = self.summary.age_years;
        let class = self.stated_class();
        let adds_age = years.is_none()
            && (read.summary.age_years.is_some() && class != AgeClass::Newborn
                || read.age_class != class && read.age_class != self.class_of_group());
        let adds_newborn = read.age_class == AgeClass::Newborn && class != AgeClass::Newborn;

        let denials = [
            (adds_age, word("edad desconocida", "age unknown")),
            (adds_newborn, word("no neonato", "not neonate")),
            (read.is_pregnant && !self.is_pregnant, word("no embarazada", "not pregnant")),
            (read.bed.ventilator && !self.bed.ventilator, word("sin ventilador", "no ventilator")),
            (read.bed.isolation && !self.bed.isolation, word("sin aislamiento", "no isolation")),
        ];
        let mut needed = denials.into_iter().filter(|(is_needed, _)| *is_needed).map(|(_, it)| it);
        needed.find(|denial| written.iter().all(|other| other.es != denial.es))
    }

    /// Returns the class that the word for the age group implies.
    fn class_of_group(&self) -> AgeClass {
        if self.bed.age_group() == AgeGroup::Adult {
            AgeClass::Adult
        } else {
            AgeClass::Unspecified
        }
    }

    fn age_words(&self) -> [Option<Word>; 2] {
        let class = self.stated_class();
        let years = self.summary.age_years;
        let child = word(if self.summary.sex() == Sex::Female { "niña" } else { "niño" }, "child");
        let adult = word("adulto", "adult");

        let of_class = match class {
            AgeClass::Newborn => Some(word("neonato", "neonate")),
            AgeClass::Child if years.is_none_or(|years| years == 0) => Some(child),
            AgeClass::Adolescent if years.is_none() => Some(word("adolescente", "adolescent")),
            AgeClass::Adult if years.is_none() => Some(adult),
            _ => None,
        };
        let is_implied = of_class.is_some() && matches!(class, AgeClass::Child | AgeClass::Adult);
        let of_group = match self.bed.age_group() {
            _ if is_implied || self.specialty != 0 => None,
            AgeGroup::Adult => Some(adult),
            AgeGroup::Paediatric => Some(word("pediátrico", "paediatric")),
            AgeGroup::Unspecified => None,
        };
        [of_class, of_group]
    }

    fn write(&self, language: Language, denials: &[Word]) -> String {
        let say = |word: Word| word.into_language(language).to_owned();
        let (bed, summary) = (self.bed, &self.summary);
        let required = self.capabilities.iter().map(|code| {
            format!("+{}", diversion::capability(code).to_display_text(language).replace(' ', "-"))
        });
        let pathway = pathways::pathway(self.pathway).to_display_text(language).replace(' ', "-");
        let [class, group] = self.age_words();
        let years = summary.age_years.filter(|_| self.stated_class() != AgeClass::Newborn);

        let needs = [
            self.is_remote.then(|| say(word("teleconsulta", "teleconsultation"))),
            match bed.area() {
                BedArea::Unspecified => None,
                BedArea::General => Some(say(word("cama", "bed"))),
                BedArea::Intensive => Some(say(word("UCI", "ICU"))),
                BedArea::Newborn => Some(say(word("cunero", "nursery"))),
                _ => Some(labels::area(bed.area).to_display_text(language)),
            },
            (self.specialty != 0)
                .then(|| labels::specialty(self.specialty).to_display_text(language)),
            class.filter(|_| self.specialty == 0 || years.is_none()).map(say),
            group.map(say),
            bed.ventilator.then(|| say(word("ventilador", "ventilator"))),
            bed.isolation.then(|| say(word("aislamiento", "isolation"))),
            (self.pathway != 0 || self.declines_pathway).then(|| format!("+{pathway}")),
            (!self.capabilities.is_empty()).then(|| required.collect::<Vec<_>>().join(" ")),
            (summary.sex() == Sex::Female).then(|| say(word("mujer", "female"))),
            (summary.sex() == Sex::Male).then(|| say(word("hombre", "male"))),
            years.map(|years| {
                let unit = if years == 1 { word("año", "year") } else { word("años", "years") };
                format!("{years} {}", say(unit))
            }),
            self.is_pregnant_patient().then(|| say(word("embarazada", "pregnant"))),
        ];
        let ending = [
            (self.triage != 0).then(|| labels::triage(self.triage).to_display_text(language)),
            (!summary.reason.is_empty())
                .then(|| format!("{}: {}", say(word("motivo", "reason")), summary.reason)),
        ];

        let denials = denials.iter().copied().map(say);
        let words = needs.into_iter().flatten().chain(denials).chain(ending.into_iter().flatten());
        words.collect::<Vec<_>>().join(" ")
    }
}
