//! Parsers for the API's enum values, as users write them.

use super::enum_value_name;
use super::error::{ValueError, invalid};
use crate::normalize::normalize;
use api::v1;
use api_columns::Cell;
use api_columns::tables::{accounts, diversion, labels, schedules};
use i18n::{Texts, t};

/// Defines a parser for each enum. The unspecified value is never accepted. If cupo displays labels
/// for an enum, the parser also accepts those labels.
macro_rules! enum_parsers {
    ($(
        $(#[$doc:meta])* $function:ident($list:ty, $prefix:literal $(, $shown:path)?;
            $wrong:expr);
    )*) => {
        $(
            $(#[$doc])*
            pub fn $function(text: &str) -> Result<i32, ValueError> {
                let named = <$list>::from_str_name(&enum_value_name($prefix, text)).map(i32::from);
                match named.filter(|number| *number != 0) {
                    Some(number) => Ok(number),
                    None => match_label(text, &[$($shown)?], invalid($wrong)),
                }
            }
        )*

        #[test]
        fn prefixes_match_the_enum_value_names() {
            $(
                let name = enum_value_name($prefix, "unspecified");
                assert!(<$list>::from_str_name(&name).is_some(), "{name}");
            )*
        }
    };
}

/// The enum numbers to try when matching a label. The range covers the largest enum.
pub(crate) const ENUM_NUMBERS: std::ops::Range<i32> = 1..200;

/// Common synonyms and the codes they stand for.
const SYNONYMS: [(&str, &str); 20] = [
    ("radiografía", "x-ray"),
    ("TAC", "ct"),
    ("mamografía", "mammography"),
    ("ECG", "electrocardiogram"),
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

/// Returns the enum number whose code or label, in Spanish or English, equals the text or contains
/// all its words. Case, accents and inflection are ignored: `Roja` matches red.
///
/// # Errors
/// Returns `no_match` if nothing matches, or lists the matches if there are several.
pub(crate) fn match_label(
    text: &str,
    names: &[fn(i32) -> Cell],
    no_match: ValueError,
) -> Result<i32, ValueError> {
    let synonym = SYNONYMS.iter().find(|(word, _)| normalize(word) == normalize(text));
    let wanted = word_stems(synonym.map_or(text, |(_, word)| word));
    let words =
        names.iter().flat_map(|name| ENUM_NUMBERS.map(move |number| (number, name(number))));
    let labels: Vec<_> = words
        .filter_map(|(number, cell)| match cell {
            Cell::Label { code, names } => {
                Some((number, [code, names.texts().es, names.texts().en]))
            }
            _ => None,
        })
        .collect();
    let find = |predicate: &dyn Fn(&[String]) -> bool| -> Vec<_> {
        labels
            .iter()
            .filter(|(_, names)| names.iter().any(|name| predicate(&word_stems(name))))
            .collect()
    };
    let exact = find(&|name| *name == wanted);
    let has_all = |name: &[String]| wanted.iter().all(|word| name.contains(word));
    let matches = if exact.is_empty() && !wanted.is_empty() { find(&has_all) } else { exact };
    match matches[..] {
        [] => Err(no_match),
        [(number, _)] => Ok(*number),
        _ => {
            let choices = Texts::from_fn(|language| {
                let names = matches
                    .iter()
                    .map(|(_, [_, es, en])| Texts { es: *es, en: *en }.into_language(language));
                names.collect::<Vec<_>>().join(t!(language, "input-or"))
            });
            Err(ValueError::FormattedMessage(t!("input-text-could-choices", text, choices)))
        }
    }
}

/// Splits text into words and strips their gender and plural endings.
fn word_stems(text: &str) -> Vec<String> {
    let text = normalize(text);
    text.split(' ').map(stem).filter(|stem| !stem.is_empty()).map(str::to_owned).collect()
}

/// Strips the gender and plural endings of a normalised word.
pub(super) fn stem(word: &str) -> &str {
    word.trim_end_matches(['A', 'E', 'O', 'S'])
}

/// Parses a consent's standard term: `booking`, `care`, or `visit:` and the end of the visit.
///
/// # Errors
/// Fails if the term is unknown or the time is invalid.
pub fn parse_consent_term(text: &str) -> Result<v1::ConsentTerm, ValueError> {
    if let Some(end) = text.strip_prefix("visit:") {
        let base_time = api::time::timestamp(super::time::parse_end_mexico_city(end)?);
        return Ok(v1::ConsentTerm { kind: v1::ConsentTermKind::Visit.into(), base_time });
    }
    let kind = match text {
        "booking" => v1::ConsentTermKind::Booking,
        "care" => v1::ConsentTermKind::Care,
        _ => return Err(invalid(t!("input-consent-term"))),
    };
    Ok(v1::ConsentTerm { kind: kind.into(), base_time: None })
}

enum_parsers! {
    /// Parses a staff account's permission.
    parse_permission(v1::Permission, "PERMISSION", accounts::permission;
        t!("account-permission-format"));
    /// Parses a reason for taking a permission.
    parse_permission_reason(v1::PermissionReason, "PERMISSION_REASON", accounts::permission_reason;
        t!("account-permission-reason-format"));
    /// Parses the reason for a suspension.
    suspension_reason(v1::SuspensionReason, "SUSPENSION_REASON", diversion::reason;
        t!("diversion-reason-invalid"));
    /// Parses a study's status.
    study_status(v1::StudyStatus, "STUDY_STATUS", labels::study_status;
        t!("care-input-study-status"));
    /// Parses a prescription line's status.
    line_status(v1::LineStatus, "LINE_STATUS", labels::line_status; t!("care-input-line-status"));
    /// Parses a kind of document.
    document_kind(v1::DocumentKind, "DOCUMENT_KIND", labels::document_kind;
        t!("care-input-document-kind"));
    /// Parses a document request's status.
    request_status(v1::DocumentRequestStatus, "DOCUMENT_REQUEST_STATUS",
        labels::document_request_status; t!("care-input-request-status"));
    /// Parses the way in which one person legally represents another.
    representation_kind(v1::RepresentationKind, "REPRESENTATION_KIND",
        api_columns::tables::representation_kind;
        t!("input-invalid-representative-kind"));
    /// Parses a purpose of use.
    purpose(v1::Purpose, "PURPOSE", labels::purpose;
        t!("input-invalid-purpose"));
    /// Parses an action that a policy rule can permit.
    action(v1::Deed, "DEED";
        t!("input-invalid-action"));
    /// Parses a kind of legal basis.
    basis(v1::BasisKind, "BASIS_KIND", labels::basis_kind;
        t!("input-invalid-legal-basis"));
    /// Parses a triage level.
    triage(v1::Triage, "TRIAGE", labels::triage;
        t!("input-invalid-triage-level"));
    /// Parses a level of care.
    level(v1::CareLevel, "CARE_LEVEL", labels::level;
        t!("input-invalid-level"));
    /// Parses a patient's sex, for single-sex services.
    sex(v1::Sex, "SEX", labels::sex;
        t!("input-invalid-sex"));
    /// Parses an appointment's type.
    visit_type(v1::VisitType, "VISIT_TYPE", schedules::visit_type;
        t!("input-visit-type-invalid"));
    /// Parses the channel of a consent statement.
    channel(v1::Channel, "CHANNEL", labels::channel;
        t!("input-invalid-channel"));
    /// Parses whether to keep or release a booking whose consent was withdrawn.
    disposition(v1::Disposal, "DISPOSAL";
        t!("input-invalid-booking-decision"));
    /// Parses a caller's role.
    role(v1::Role, "ROLE";
        t!("input-invalid-role"));
    /// Parses a coverage status.
    coverage(v1::Coverage, "COVERAGE", labels::coverage;
        t!("input-invalid-coverage"));
    /// Parses a referral stage.
    stage(v1::ReferralStage, "REFERRAL_STAGE", labels::referral_stage;
        t!("input-invalid-stage"));
    /// Parses the stage that a referral advances to.
    progress(v1::ReferralStage, "REFERRAL_STAGE";
        t!("input-invalid-next-stage"));
    /// Parses the reason for closing a referral.
    close_reason(v1::CloseReason, "CLOSE_REASON", labels::close_reason;
        t!("input-invalid-close-reason"));
    /// Parses the reason why a patient is not referred back to the facility that sent them.
    return_reason(v1::ReturnReason, "RETURN_REASON";
        t!("input-invalid-no-return-reason"));
    /// Parses the kind of a referral's note.
    note_kind(v1::NoteKind, "NOTE_KIND", labels::note_kind; t!("note-problem-kind"));
    /// Parses the reason for declining an offer.
    decline_reason(v1::OfferRefusal, "OFFER_REFUSAL", labels::offer_refusal;
        t!("input-invalid-decline-reason"));
    /// Parses the reason why consent could not be requested in an emergency.
    justification(v1::JustificationReason, "JUSTIFICATION_REASON";
        t!("input-invalid-justification"));
}

/// Parses a three-letter institution code, in either case.
pub fn parse_institution(text: &str) -> Result<String, ValueError> {
    let code = text.to_ascii_uppercase();
    if ledger::model::InstitutionCode::parse(&code).is_some() {
        return Ok(code);
    }
    Err(invalid(t!("input-invalid-institution-code")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values;

    #[test]
    fn labels_and_synonyms_are_accepted() {
        #[track_caller]
        fn assert_synonyms(
            read: fn(&str) -> Result<i32, ValueError>,
            published: &str,
            written: &[&str],
        ) {
            let number = read(published).expect("the code is valid");
            for text in written {
                assert_eq!(read(text), Ok(number), "{text}");
            }
        }
        assert_synonyms(representation_kind, "helper", &["persona de apoyo"]);
        assert_synonyms(stage, "return-owed", &["contrarreferencia pendiente"]);
        assert_synonyms(basis, "consent-request", &["solicitud pendiente"]);
        assert_synonyms(basis, "consent", &["consentimiento"]);
        assert_synonyms(triage, "red", &["RED", "rojo", "Roja", "ROJO "]);
        assert_synonyms(triage, "yellow", &["amarillo", "amarilla"]);
        assert_synonyms(level, "second", &["segundo", "Segundo nivel"]);
        assert_synonyms(sex, "female", &["mujer", "Femenino"]);
        assert_synonyms(coverage, "active", &["activo", "activa"]);
        assert_synonyms(
            values::parse_bed_area,
            "intensive",
            &["Terapia intensiva", "cuidados intensivos", "UCI"],
        );
        assert_synonyms(values::age_group, "paediatric", &["pediátrico", "pediatrica"]);
        let cardiology = ["Cardiología", "cardiologia", "8", "CARDIOLOGY"];
        assert_synonyms(values::specialty, "cardiology", &cardiology);
        assert_synonyms(values::specialty, "gynaecology-obstetrics", &["Ginecología"]);
    }

    #[test]
    fn ambiguous_text_is_rejected_with_all_matches() {
        let error = values::specialty("cirugía").expect_err("several specialties match").texts();
        assert!(error.es.contains("cirugía general o ") && error.en.contains("plastic surgery"));
        for text in ["", "purpura", "unspecified", "o", "sin decir"] {
            assert!(triage(text).is_err(), "{text}");
        }
    }
}
