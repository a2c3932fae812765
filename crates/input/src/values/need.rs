//! Parses a free-text care need as a clerk types it: `UCI adulto con ventilador, rojo`.

use crate::normalize::normalize;
use crate::values;
use crate::values::choices;
use crate::values::error::{ValueError, invalid};
use i18n::{Texts, t};
use wire::v1::need::Kind;
use wire::v1::{AgeGroup, BedArea, BedNeed, Need, Sex, SlotNeed, Triage};

/// Maximum length of a need, in characters.
pub const NEED_CHARACTERS_MAX: usize = 120;

/// Parser state: the attributes collected from the words read so far.
#[derive(Default)]
struct NeedParser<'a> {
    /// The input before normalisation, for error messages.
    original_text: &'a str,
    bed: BedNeed,
    is_bed: bool,
    is_visit: bool,
    is_remote: bool,
    sex: i32,
    triage: i32,
    /// The words that name an area or a specialty.
    name_words: Vec<&'a str>,
    /// Like `name`, but including age words, which are part of some specialty names.
    name_with_age: Vec<&'a str>,
}

/// Parses a need and its triage level (0 if absent). Words may be in Spanish or English, in any
/// order.
///
/// # Errors
/// Fails on an unknown or contradictory word. No word is ignored.
pub fn read(text: &str) -> Result<(Need, i32), ValueError> {
    if text.chars().count() > NEED_CHARACTERS_MAX {
        return Err(invalid(t!("input-use-120-characters-fewer")));
    }
    let mut parser = NeedParser { original_text: text, ..NeedParser::default() };
    let text = normalize(text);
    let mut words = text.split_whitespace();
    while let Some(word) = words.next() {
        match word {
            "SIN" | "WITHOUT" | "NO" => match words.next() {
                Some("VENTILADOR" | "VENTILATOR" | "AISLAMIENTO" | "ISOLATION") => {}
                _ => return Err(unknown_words_error(parser.original_text, word)),
            },
            word => parser.push_word(word)?,
        }
    }
    Ok((Need { kind: Some(parser.kind()?), sex: parser.sex, ..Need::default() }, parser.triage))
}

impl<'a> NeedParser<'a> {
    fn push_word(&mut self, word: &'a str) -> Result<(), ValueError> {
        match word {
            "CON" | "DE" | "EN" | "PARA" | "Y" | "UN" | "UNA" | "TRIAGE" | "PACIENTE" | "WITH"
            | "FOR" | "AND" | "A" | "AN" | "IN" | "PATIENT" => {}
            "URGENTE" | "URGENT" => {
                return Err(invalid(t!("input-specify-urgency-triage")));
            }
            "CAMA" | "BED" => self.is_bed = true,
            "CITA" | "CONSULTA" | "APPOINTMENT" | "VISIT" => self.is_visit = true,
            "TELECONSULTA" | "TELECONSULTATION" => self.is_remote = true,
            "VENTILADOR" | "VENTILATOR" | "INTUBADO" | "INTUBADA" => self.bed.ventilator = true,
            "AISLAMIENTO" | "AISLADO" | "AISLADA" | "ISOLATION" => self.bed.isolation = true,
            "MUJER" | "WOMAN" | "FEMALE" => set_once(&mut self.sex, Sex::Female.into())?,
            "HOMBRE" | "MAN" | "MALE" => set_once(&mut self.sex, Sex::Male.into())?,
            "ADULTO" | "ADULTA" | "ADULTOS" | "ADULT" => {
                set_once(&mut self.bed.age_group, AgeGroup::Adult.into())?;
            }
            "NINO" | "NINA" | "CHILD" | "PEDIATRICO" | "PEDIATRICA" | "PEDIATRICOS"
            | "PAEDIATRIC" | "PEDIATRIC" => {
                set_once(&mut self.bed.age_group, AgeGroup::Paediatric.into())?;
                self.name_with_age.push(if word.ends_with(['C', 'D']) {
                    "PAEDIATRIC"
                } else {
                    "PEDIATRICA"
                });
            }
            word => match choices::triage(word) {
                Ok(triage) => set_once(&mut self.triage, triage)?,
                Err(_) => {
                    let word = match word {
                        "ICU" => "UCI",
                        "PARTO" => "LABOR",
                        "TRAUMA" => "TRAUMATOLOGIA",
                        "NEONATO" | "NEONATALES" => "NEONATAL",
                        word => word,
                    };
                    self.name_words.push(word);
                    self.name_with_age.push(word);
                }
            },
        }
        Ok(())
    }

    fn kind(&self) -> Result<Kind, ValueError> {
        let name = self.name_words.join(" ");
        let is_bed = self.is_bed || self.bed.ventilator || self.bed.isolation;
        let area = match name.as_str() {
            "" if is_bed => Some(BedArea::General.into()),
            "UCI NEONATAL" | "NEONATAL UCI" | "NICU" => Some(BedArea::NeonatalIntensive.into()),
            name => values::parse_bed_area(name).ok(),
        };
        match area.filter(|_| !self.is_visit && !self.is_remote) {
            Some(area) => return Ok(Kind::Bed(BedNeed { area, ..self.bed })),
            // Reject a bare number instead of reading it as a specialty's number, because it may be
            // the patient's age.
            None if is_bed || name.parse::<u32>().is_ok() => {
                return Err(unknown_words_error(self.original_text, &name));
            }
            None => {}
        }
        let with_age = values::specialty(&self.name_with_age.join(" "));
        let specialty = with_age.or_else(|_| values::specialty(&name)).map_err(|error| {
            // A `FormattedMessage` error lists the specialties that an ambiguous name could mean,
            // so pass it on unchanged.
            if matches!(error, ValueError::FormattedMessage(_)) {
                error
            } else {
                unknown_words_error(self.original_text, &name)
            }
        })?;
        if [Triage::Red, Triage::Orange].map(i32::from).contains(&self.triage) {
            return Err(invalid(t!("input-red-orange-cannot-wait")));
        }
        let slot = SlotNeed { specialty, ..SlotNeed::default() };
        Ok(if self.is_remote { Kind::Teleconsultation(slot) } else { Kind::Outpatient(slot) })
    }
}

fn set_once(field: &mut i32, value: i32) -> Result<(), ValueError> {
    match std::mem::replace(field, value) {
        before if before == 0 || before == value => Ok(()),
        _ => Err(invalid(t!("input-specify-only-triage-colour"))),
    }
}

/// Builds the error for normalised `words`, quoting them as the user typed them.
fn unknown_words_error(typed: &str, words: &str) -> ValueError {
    let is_separator = |letter: char| letter.is_whitespace() || letter.is_ascii_punctuation();
    let original = |word: &str| {
        let found = typed.split(is_separator).find(|candidate| normalize(candidate) == word);
        found.map_or_else(|| word.to_lowercase(), str::to_owned)
    };
    let prefix = match words.split_whitespace().map(original).collect::<Vec<_>>().join(" ") {
        words if words.is_empty() => Texts::default(),
        words => t!("input-not-recognised", words),
    };
    ValueError::FormattedMessage(t!("input-specify-bed-type-icu", prefix))
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::v1::Specialty;

    #[test]
    fn parses_free_text_needs() {
        let bed = |area: BedArea, age: AgeGroup, isolation, ventilator| {
            Kind::Bed(BedNeed { area: area.into(), age_group: age.into(), isolation, ventilator })
        };
        let slot = |of: Specialty| SlotNeed { specialty: of.into(), ..SlotNeed::default() };
        let (any, adult, child) = (AgeGroup::Unspecified, AgeGroup::Adult, AgeGroup::Paediatric);
        let (icu, none) = (BedArea::Intensive, Triage::Unspecified);
        for (text, kind, triage) in [
            ("UCI adulto con ventilador, rojo", bed(icu, adult, false, true), Triage::Red),
            ("naranja: niña, terapia intensiva", bed(icu, child, false, false), Triage::Orange),
            ("ICU bed without ventilator", bed(icu, any, false, false), none),
            ("UCI neonatal", bed(BedArea::NeonatalIntensive, any, false, false), none),
            ("cama con aislamiento", bed(BedArea::General, any, true, false), none),
            ("cardiologia verde", Kind::Outpatient(slot(Specialty::Cardiology)), Triage::Green),
            ("cardiología niño", Kind::Outpatient(slot(Specialty::PaediatricCardiology)), none),
            ("cita de medicina general", Kind::Outpatient(slot(Specialty::GeneralPractice)), none),
            ("teleconsulta urología", Kind::Teleconsultation(slot(Specialty::Urology)), none),
        ] {
            let (need, level) = read(text).expect(text);
            assert_eq!((need.kind, level), (Some(kind), triage.into()), "{text}");
        }
    }

    #[test]
    fn unknown_or_contradictory_word_is_rejected() {
        let long = "cama ".repeat(25);
        for (text, expected) in [
            ("", "indica un tipo de cama"),
            ("rojo", "indica un tipo de cama"),
            ("uci ventilaodr", "ventilaodr"),
            ("uci urgente", "con su color"),
            ("uci rojo verde", "un solo color"),
            ("uci no rojo", "«no»"),
            ("cardiología rojo", "pide una cama"),
            ("niño 8", "«8»"),
            ("cardiología con ventilador", "cardiología"),
            ("cama, 70 años", "«70 años»"),
            ("cirugía", "cirugía general o"),
            (&long, "120"),
        ] {
            let message = read(text).expect_err(text).texts().es;
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
