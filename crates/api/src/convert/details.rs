//! Validation of patient details and case summaries. Errors never quote the invalid value.

use crate::convert::need;
use crate::limits::{
    AGE_YEARS_MAX, CASE_REASON_CHARACTERS_MAX, CHART_NUMBER_BYTES_MAX, CHART_NUMBERS_MAX,
    EMAIL_BYTES_MAX, FULL_NAME_BYTES_MAX,
};
use crate::validate::parse_enum;
use crate::{FieldError, Problem, free_text, names, v1};
use i18n::{Language, Message, t};
use ledger::model::{Case, DetailField, Text};

/// Top-level domains that are no part of any name.
const COMMON_DOMAINS: [&str; 5] = ["com", "info", "mx", "net", "org"];

/// The fields of `PersonDetails` that belong to a facility's registration, and not to the person.
pub const NUMBER_FIELDS: [&str; 2] = ["chart_numbers", "nss"];

/// Returns a field's name in `PersonDetails`.
#[must_use]
pub const fn field_name(field: DetailField) -> &'static str {
    match field {
        DetailField::FullName => "full_name",
        DetailField::BirthDate => "birth_date",
        DetailField::Sex => "sex",
        DetailField::Phone => "phone",
        DetailField::Email => "email",
        DetailField::Language => "language",
        DetailField::HomeFacility => "home_facility",
        DetailField::Postcode => "postcode",
    }
}

/// Parses a list of `PersonDetails` field names. `list` is the name of the request field that holds
/// the list, for use in errors.
///
/// # Errors
/// Fails if a name is not that of a field that can be set.
pub fn parse_fields(list: &str, input: &[String]) -> Result<Vec<DetailField>, FieldError> {
    let is_field = |name: &String| DetailField::ALL.iter().any(|field| field_name(*field) == name);
    if !input.iter().all(is_field) {
        let fields = DetailField::ALL.map(field_name).join(", ");
        return Err(FieldError::new(
            list,
            Problem::MalformedValue(t!("details-unknown-field", fields)),
        ));
    }
    let is_listed = |field: &DetailField| input.iter().any(|name| name == field_name(*field));
    Ok(DetailField::ALL.into_iter().filter(is_listed).collect())
}

/// Returns a field of a message as text; empty if it is not set.
#[must_use]
pub fn text(details: &v1::PersonDetails, field: DetailField) -> &str {
    match field {
        DetailField::FullName => &details.full_name,
        DetailField::BirthDate => &details.birth_date,
        DetailField::Sex if details.sex() == v1::Sex::Unspecified => "",
        DetailField::Sex => details.sex().as_str_name(),
        DetailField::Phone => &details.phone,
        DetailField::Email => &details.email,
        DetailField::Language => &details.language,
        DetailField::HomeFacility => &details.home_facility,
        DetailField::Postcode => &details.postcode,
    }
}

/// Sets a field of `details` from its text form, as returned by [`text`].
pub fn set_text(details: &mut v1::PersonDetails, field: DetailField, text: String) {
    match field {
        DetailField::FullName => details.full_name = text,
        DetailField::BirthDate => details.birth_date = text,
        DetailField::Sex => details.set_sex(v1::Sex::from_str_name(&text).unwrap_or_default()),
        DetailField::Phone => details.phone = text,
        DetailField::Email => details.email = text,
        DetailField::Language => details.language = text,
        DetailField::HomeFacility => details.home_facility = text,
        DetailField::Postcode => details.postcode = text,
    }
}

/// Returns a field in its canonical form, or `None` if it is not set. The caller checks that a
/// birth date is plausible and that a home facility exists.
///
/// # Errors
/// Fails if the value is malformed.
pub fn canonical(
    details: &v1::PersonDetails,
    field: DetailField,
) -> Result<Option<String>, FieldError> {
    let name = field_name(field);
    let input = text(details, field).trim();
    let invalid = |message: Message| FieldError::new(name, Problem::MalformedValue(message.into()));
    let value = match field {
        DetailField::Sex => need::sex(name, details.sex).map(|_| input.to_owned())?,
        _ if input.is_empty() => String::new(),
        DetailField::FullName => {
            let words = input.split_whitespace().collect::<Vec<_>>().join(" ");
            free_text::read::<FULL_NAME_BYTES_MAX>(name, &words)?;
            if !words.chars().any(char::is_alphabetic) {
                return Err(invalid(t!("details-invalid-name")));
            }
            if words.split(' ').any(is_internet_address) {
                return Err(invalid(t!("details-name-is-address")));
            }
            words
        }
        DetailField::BirthDate => input.to_owned(),
        DetailField::Phone => {
            normalize_phone(input).ok_or_else(|| invalid(t!("details-invalid-phone")))?
        }
        DetailField::Email => {
            let checked = Text::<EMAIL_BYTES_MAX>::new(input);
            checked.map_err(|error| FieldError::new(name, Problem::InvalidText(error)))?;
            normalize_email(input).ok_or_else(|| invalid(t!("details-invalid-email")))?
        }
        DetailField::Language => {
            let language = Language::from_tag(input);
            language.ok_or_else(|| invalid(t!("details-invalid-language")))?.code().to_owned()
        }
        DetailField::HomeFacility => format!("facilities/{}", names::clues(name, input)?),
        DetailField::Postcode if input.len() == 5 && is_digits(input) => input.to_owned(),
        DetailField::Postcode => return Err(invalid(t!("details-invalid-postcode"))),
    };
    Ok(Some(value).filter(|value| !value.is_empty()))
}

/// Returns chart numbers without surrounding spaces and empty entries.
///
/// # Errors
/// Fails if there are too many, or one is too long, has no digit, or is a CURP.
pub fn parse_chart_numbers(input: &[String]) -> Result<Vec<String>, FieldError> {
    let numbers: Vec<_> = input.iter().map(|it| it.trim()).filter(|it| !it.is_empty()).collect();
    let is_valid = |number: &&str| {
        number.len() <= CHART_NUMBER_BYTES_MAX
            && number.contains(|letter| matches!(letter, '1'..='9'))
            && number.chars().all(|it| it.is_alphanumeric() || " -/.".contains(it))
            && !free_text::contains_curp(number)
    };
    if numbers.len() > CHART_NUMBERS_MAX || !numbers.iter().all(is_valid) {
        let problem = t!(
            "details-invalid-chart-number",
            count = CHART_NUMBERS_MAX,
            max = CHART_NUMBER_BYTES_MAX
        );
        return Err(FieldError::new("chart_numbers", Problem::MalformedValue(problem)));
    }
    Ok(numbers.into_iter().map(str::to_owned).collect())
}

/// Whether a word is clearly a web or e-mail address. A full stop alone does not tell, because
/// registers have names such as "MA.ELENA". Messages apply a stricter rule of their own.
fn is_internet_address(word: &str) -> bool {
    let word = word.to_lowercase();
    let is_domain_end = |label: &str| label.contains('/') || COMMON_DOMAINS.contains(&label);
    ["://", "www.", "@"].iter().any(|mark| word.contains(mark))
        || word.split('.').skip(1).any(is_domain_end)
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns a phone number in E.164 form. A number without a country code is Mexican.
#[must_use]
pub fn normalize_phone(input: &str) -> Option<String> {
    let compact: String = input.chars().filter(|c| !" -.()".contains(*c)).collect();
    let international = compact.strip_prefix('+');
    let digits = international.unwrap_or(&compact);
    if !is_digits(digits) || digits.starts_with('0') {
        return None;
    }
    let national = match (international, digits.strip_prefix("52")) {
        (None, _) if digits.len() == 10 => digits,
        // Until 2019, a 1 followed the country code of a mobile number, and many people still write
        // it. No area code starts with 1.
        (_, Some(national)) => national.strip_prefix('1').unwrap_or(national),
        (Some(_), None) => return (8..=15).contains(&digits.len()).then(|| format!("+{digits}")),
        (None, None) => return None,
    };
    (national.len() == 10 && !national.starts_with(['0', '1'])).then(|| format!("+52{national}"))
}

/// Returns an e-mail address with its domain in lower case. Quoted names and address literals are
/// rejected, so that the address is safe in a message header.
fn normalize_email(input: &str) -> Option<String> {
    let (mailbox, domain) = input.split_once('@')?;
    let is_dotted = |text: &str, symbols: &str| {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || symbols.contains(c);
        text.split('.').all(|part| !part.is_empty() && part.chars().all(is_allowed))
    };
    (is_dotted(mailbox, "!#$%&'*+-/=?^_`{|}~") && is_dotted(domain, "-") && domain.contains('.'))
        .then(|| format!("{mailbox}@{}", domain.to_ascii_lowercase()))
}

/// Checks only the length of a reason, which bounds the work of reading it.
///
/// # Errors
/// Fails if it is too long.
pub fn check_reason_length(reason: &str) -> Result<(), FieldError> {
    let reason = reason.trim();
    let actual = reason.chars().count() - reason.matches("\r\n").count();
    let max = CASE_REASON_CHARACTERS_MAX;
    if actual > max {
        let problem = Problem::MalformedValue(t!("note-problem-long", actual, max));
        return Err(FieldError::new("reason", problem));
    }
    Ok(())
}

/// Validates a case summary, and returns it with its reason trimmed, and its line breaks as `\n`. A
/// doctor's note often has the patient's CURP or NSS, which is removed.
///
/// # Errors
/// Fails if a value is out of range, or the reason is too long.
pub fn validate_summary(input: &v1::CaseSummary) -> Result<v1::CaseSummary, FieldError> {
    check_age(input.age_years)?;
    need::sex("sex", input.sex)?;
    parse_enum("visit_type", input.visit_type, |number| {
        v1::VisitType::try_from(i32::from(number)).ok()
    })?;
    check_reason_length(&input.reason)?;

    // Word processors also break lines with a vertical tab or a form feed.
    let reason = input.reason.trim().replace("\r\n", "\n").replace(['\r', '\u{b}', '\u{c}'], "\n");
    let reason = free_text::redact_identifiers(&reason);
    let on_one_line = reason.replace(['\n', '\t'], " ");
    free_text::read::<{ CASE_REASON_CHARACTERS_MAX * char::MAX_LEN_UTF8 }>("reason", &on_one_line)?;
    Ok(v1::CaseSummary { reason, ..*input })
}

pub(super) fn check_age(age_years: Option<u32>) -> Result<(), FieldError> {
    if let Some(age) = age_years.filter(|age| *age > AGE_YEARS_MAX) {
        let problem = Problem::OutOfRange { actual: age.into(), min: 0, max: AGE_YEARS_MAX.into() };
        return Err(FieldError::new("age_years", problem));
    }
    Ok(())
}

/// Parses the name of a referral, hold or booking.
///
/// # Errors
/// Fails if the name is malformed.
pub fn parse_case_name(field: &str, name: &str) -> Result<Case, FieldError> {
    let referral = names::referral(field, name).map(|referral| Case::OfReferral { referral });
    let commitment = names::commitment(field, name).map(|id| Case::OfCommitment { commitment: id });
    let pattern = "referrals/{id}, holds/{id}, bookings/{id}";
    referral.or(commitment).map_err(|_| FieldError::new(field, Problem::MalformedName { pattern }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reason_is_limited_in_characters_and_keeps_its_lines() {
        let validate = |reason: &str| {
            let summary = v1::CaseSummary { reason: reason.into(), ..Default::default() };
            validate_summary(&summary).map(|it| it.reason)
        };
        let longest = "🫀".repeat(CASE_REASON_CHARACTERS_MAX - 2);

        assert_eq!(validate(&format!(" a\r\n{longest} ")), Ok(format!("a\n{longest}")));
        assert_eq!(validate("a\tb\u{b}c"), Ok("a\tb\nc".to_owned()));
        let error = validate(&format!("abc{longest}")).unwrap_err().problem.texts().en;
        assert!(error.contains("501 characters") && error.ends_with("500"), "{error}");
        assert!(validate("a\u{1b}[2J").is_err());
        assert_eq!(validate("tos\nXEXA400413MOCXXXA1"), Ok("tos\n***".to_owned()));
    }

    #[test]
    fn details_are_canonical_or_rejected() {
        use DetailField::*;
        let cases = [
            (FullName, " Ana   Ejemplo\tMuñoz ", Some("Ana Ejemplo Muñoz")),
            (FullName, "1234", None),
            (FullName, "MA.ELENA Ejemplo R/N", Some("MA.ELENA Ejemplo R/N")),
            (FullName, "Example.COM Ruiz", None),
            (FullName, "Ana cita.example/pago", None),
            (FullName, "https://cita.example", None),
            (FullName, "Ana GOMC850101HDFRRL09", None),
            (FullName, &"a".repeat(121), None),
            (Phone, "(55) 1234-5678", Some("+525512345678")),
            (Phone, "+52 1 55 1234 5678", Some("+525512345678")),
            (Phone, "525512345678", Some("+525512345678")),
            (Phone, "+1 202 555 0100", Some("+12025550100")),
            (Phone, "551234567", None),
            (Phone, "+52 55 1234 567", None),
            (Phone, "55 1234 567ñ", None),
            (Email, "Ana+citas@Example.ORG", Some("Ana+citas@example.org")),
            (Email, "ana@example.org, otro@example.org", None),
            (Email, "ana@example.org\r\nBcc: x", None),
            (Email, "ana@localhost", None),
            (Language, "es-MX", Some("es")),
            (Language, "fr", None),
            (Postcode, "06700", Some("06700")),
            (Postcode, "6700", None),
            (HomeFacility, "DFIMS000010", None),
        ];
        for (field, input, expected) in cases {
            let mut details = v1::PersonDetails::default();
            set_text(&mut details, field, input.to_owned());
            let actual = canonical(&details, field);
            assert_eq!(actual.ok(), expected.map(|text| Some(text.to_owned())), "{input}");
        }
    }
}
