//! Words of the public messages' closed lists, as people write them.

use super::error::{ValueError, wrong};
use super::published;
use crate::plain::plain;
use i18n::Texts;
use i18n::t;
use output::Cell;
use output::tables::words;
use wire::v1;

/// Makes readers of closed lists: what is not said has no word. A list that cupo shows is
/// understood by the words it is shown in, too.
macro_rules! choices {
    ($(
        $(#[$doc:meta])* $function:ident($list:ty, $prefix:literal $(, $shown:path)?;
            $wrong:expr);
    )*) => {
        $(
            $(#[$doc])*
            pub fn $function(text: &str) -> Result<i32, ValueError> {
                let named = <$list>::from_str_name(&published($prefix, text)).map(i32::from);
                match named.filter(|number| *number != 0) {
                    Some(number) => Ok(number),
                    None => shown(text, &[$($shown)?], wrong($wrong)),
                }
            }
        )*
    };
}

/// Numbers of the longest list.
const NUMBERS: std::ops::Range<i32> = 1..200;

/// Words that people write for others.
const ALSO: [(&str, &str); 16] = [
    ("dentista", "dentistry"),
    ("odontología", "dentistry"),
    ("pediatra", "paediatrics"),
    ("cardiólogo", "cardiology"),
    ("ginecólogo", "gynaecology-obstetrics"),
    ("terapia intensiva", "intensive"),
    ("UCI", "intensive"),
    ("ICU", "intensive"),
    ("UTI", "intensive"),
    ("UCIN", "neonatal-intensive"),
    ("vigente", "active"),
    ("femenino", "female"),
    ("masculino", "male"),
    ("primer nivel", "first"),
    ("segundo nivel", "second"),
    ("tercer nivel", "third"),
];

/// The number of the value whose code or name, in Spanish or English, a text is, or has all words
/// of. Capitals, accents and endings do not matter: `Roja` is red.
///
/// # Errors
/// `wrong` where there is none; where there are several, these.
pub(crate) fn shown(
    text: &str,
    names: &[fn(i32) -> Cell],
    wrong: ValueError,
) -> Result<i32, ValueError> {
    let also = ALSO.iter().find(|(word, _)| plain(word) == plain(text));
    let wanted = stems(also.map_or(text, |(_, word)| word));
    let words = names.iter().flat_map(|name| NUMBERS.map(move |number| (number, name(number))));
    let known: Vec<_> = words
        .filter_map(|(number, cell)| match cell {
            Cell::Word { code, names } => {
                Some((number, [code, names.texts().es, names.texts().en]))
            }
            _ => None,
        })
        .collect();
    let find = |is: &dyn Fn(&[String]) -> bool| -> Vec<_> {
        known.iter().filter(|(_, names)| names.iter().any(|name| is(&stems(name)))).collect()
    };
    let exact = find(&|name| *name == wanted);
    let has_all = |name: &[String]| wanted.iter().all(|word| name.contains(word));
    let found = if exact.is_empty() && !wanted.is_empty() { find(&has_all) } else { exact };
    match found[..] {
        [] => Err(wrong),
        [(number, _)] => Ok(*number),
        _ => {
            let choices = Texts::each(|language| {
                let names = found
                    .iter()
                    .map(|(_, [_, es, en])| Texts { es: *es, en: *en }.into_language(language));
                names.collect::<Vec<_>>().join(t!(language, "input-or"))
            });
            Err(ValueError::Formatted(t!("input-text-choices", text, choices)))
        }
    }
}

/// Words without what gender and number change about them.
fn stems(text: &str) -> Vec<String> {
    let stem = |word: &str| word.trim_end_matches(['A', 'E', 'O', 'S']).to_owned();
    plain(text).split(' ').map(stem).filter(|stem| !stem.is_empty()).collect()
}

choices! {
    /// As what somebody acts for another.
    representation_kind(v1::RepresentationKind, "REPRESENTATION_KIND",
        output::tables::representation_kind;
        t!("input-must-parent-guardian"));
    /// What something is done for.
    purpose(v1::Purpose, "PURPOSE", words::purpose;
        t!("input-purpose-availability-booking"));
    /// What is done.
    deed(v1::Deed, "DEED";
        t!("input-deed-hold-book-receive"));
    /// By what right.
    basis(v1::BasisKind, "BASIS_KIND", words::basis_kind;
        t!("input-basis-consent-judicial"));
    /// How urgent care is.
    triage(v1::Triage, "TRIAGE", words::triage;
        t!("input-triage-red-orange-yellow"));
    /// A level of care.
    level(v1::CareLevel, "CARE_LEVEL", words::level;
        t!("input-level-first-second-third"));
    /// A patient's sex, where a service takes one only.
    sex(v1::Sex, "SEX", words::sex;
        t!("input-sex-female-male"));
    /// How somebody says what they want.
    channel(v1::Channel, "CHANNEL", words::channel;
        t!("input-channel-app-counter-kiosk"));
    /// What becomes of a booking.
    disposal(v1::Disposal, "DISPOSAL";
        t!("input-booking-kept-keep-given"));
    /// Who somebody is to the system.
    role(v1::Role, "ROLE";
        t!("input-role-desk-facility-citizen"));
    /// Whether an institution answers for somebody.
    coverage(v1::Coverage, "COVERAGE", words::coverage;
        t!("input-coverage-active-suspended"));
    /// Where a referral stands.
    stage(v1::ReferralStage, "REFERRAL_STAGE", words::referral_stage;
        t!("input-stage-requested-searching"));
    /// How far a referral's patient is.
    progress(v1::ReferralStage, "REFERRAL_STAGE";
        t!("input-advances-transport-arranged"));
    /// Why a referral is no longer asked for.
    close_reason(v1::CloseReason, "CLOSE_REASON", words::close_reason;
        t!("input-closed-withdrawn-died"));
    /// Why a patient is not returned.
    return_reason(v1::ReturnReason, "RETURN_REASON";
        t!("input-reason-not-needed-followed"));
    /// Why an offer is refused.
    refusal(v1::OfferRefusal, "OFFER_REFUSAL", words::offer_refusal;
        t!("input-reason-no-bed-staff"));
    /// Why an emergency left no time to ask.
    justification(v1::JustificationReason, "JUSTIFICATION_REASON";
        t!("input-reason-life-danger-unable"));
}

/// An institution's three letters, also in lower case.
pub fn institution(text: &str) -> Result<String, ValueError> {
    let code = text.to_ascii_uppercase();
    if ledger::model::InstitutionCode::parse(&code).is_some() {
        return Ok(code);
    }
    Err(wrong(t!("input-institution-three-letters")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values;

    #[test]
    fn words_are_understood_as_people_write_them() {
        #[track_caller]
        fn check(read: fn(&str) -> Result<i32, ValueError>, published: &str, written: &[&str]) {
            let number = read(published).expect("it is published");
            for text in written {
                assert_eq!(read(text), Ok(number), "{text}");
            }
        }
        check(triage, "red", &["RED", "rojo", "Roja", "ROJO "]);
        check(triage, "yellow", &["amarillo", "amarilla"]);
        check(level, "second", &["segundo", "Segundo nivel"]);
        check(sex, "female", &["mujer", "Femenino"]);
        check(coverage, "active", &["activo", "activa"]);
        check(values::area, "intensive", &["Terapia intensiva", "cuidados intensivos", "UCI"]);
        check(values::age_group, "paediatric", &["pediátrico", "pediatrica"]);
        let cardiology = ["Cardiología", "cardiologia", "8", "CARDIOLOGY"];
        check(values::specialty, "cardiology", &cardiology);
        check(values::specialty, "gynaecology-obstetrics", &["Ginecología"]);
    }

    #[test]
    fn what_may_be_several_is_refused_with_all_of_them() {
        let told = values::specialty("cirugía").expect_err("there are seven").texts();
        assert!(told.es.contains("cirugía general o ") && told.en.contains("plastic surgery"));
        for text in ["", "purpura", "unspecified", "o", "sin decir"] {
            assert!(triage(text).is_err(), "{text}");
        }
    }
}
