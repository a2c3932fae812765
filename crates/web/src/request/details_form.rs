//! The values of a form that edits a patient's details. The form carries the values with which it
//! was opened, and saves only what its user changed, so that concurrent edits are kept.

use crate::request::fields::Fields;
use api::convert::details::NUMBER_FIELDS;
use api::v1::{PersonDetails, Sex};
use i18n::{Message, t};

/// The form's fields, named as in [`PersonDetails`].
pub const FIELDS: [&str; 7] =
    ["full_name", "birth_date", "sex", "phone", "email", "language", "postcode"];

/// Returns the values of a form that is opened with these details.
pub fn initial_values(details: &PersonDetails) -> Fields {
    let values = to_fields(details);
    values.iter().fold(values.clone(), |all, (name, value)| all.with(&original_name(name), value))
}

/// Adds the values with which a form was opened to its `hidden` fields.
pub fn with_originals(hidden: Fields, values: &Fields) -> Fields {
    let names = FIELDS.into_iter().chain(NUMBER_FIELDS).map(original_name);
    names.fold(hidden, |all, name| all.with(&name, values.text(&name)))
}

/// Removes the original value of a field that the form does not show, so that it is not cleared.
pub fn without_original(hidden: Fields, name: &str) -> Fields {
    hidden.with(&original_name(name), "")
}

/// Returns the values that a submitted form changed and the fields that it emptied, if any.
pub fn changes(form: &Fields) -> Result<Option<(PersonDetails, Vec<String>)>, Message> {
    let mut changed = Fields::default();
    let mut emptied = Vec::new();
    for name in FIELDS.into_iter().chain(NUMBER_FIELDS) {
        match form.text(name).trim() {
            _ if !is_changed(form, name) => {}
            "" => emptied.push(name.to_owned()),
            value => changed = changed.with(name, value),
        }
    }

    let details = from_fields(&changed)?;
    let has_changes = details != PersonDetails::default() || !emptied.is_empty();
    Ok(has_changes.then_some((details, emptied)))
}

/// Returns whether a submitted form changed a field.
pub fn is_changed(form: &Fields, name: &str) -> bool {
    form.text(name).trim() != form.text(&original_name(name)).trim()
}

fn original_name(name: &str) -> String {
    format!("was_{name}")
}

fn to_fields(details: &PersonDetails) -> Fields {
    let sex = if details.sex == 0 { String::new() } else { details.sex.to_string() };
    let PersonDetails { full_name, birth_date, phone, email, language, postcode, .. } = details;
    let values = [full_name, birth_date, &sex, phone, email, language, postcode];
    let fields = FIELDS
        .iter()
        .zip(values)
        .fold(Fields::default(), |all, (name, value)| all.with(name, value));
    fields.with("chart_numbers", details.chart_numbers.join(", ")).with("nss", &details.nss)
}

/// Converts a form's values to details.
pub fn from_fields(fields: &Fields) -> Result<PersonDetails, Message> {
    let sex = if fields.text("sex").is_empty() {
        Sex::Unspecified.into()
    } else {
        fields.parsed("sex").ok_or(t!("web-patient-sex-invalid"))?
    };

    let text = |name| fields.text(name).to_owned();
    Ok(PersonDetails {
        full_name: text("full_name"),
        birth_date: text("birth_date"),
        sex,
        phone: text("phone"),
        email: text("email"),
        language: text("language"),
        postcode: text("postcode"),
        chart_numbers: fields
            .text("chart_numbers")
            .split_terminator(',')
            .map(str::to_owned)
            .collect(),
        nss: text("nss"),
        ..Default::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_changed_fields_are_sent_and_emptied_ones_are_cleared() {
        let form = Fields::read(
            b"full_name=Ana+Ejemplo+&was_full_name=Ana+Ejemplo&phone=5550000002\
              &was_phone=5550000001&was_email=ana%40example.org&sex=1",
        );
        let phone = "5550000002".to_owned();
        let sex = Sex::Female.into();
        let expected = PersonDetails { phone, sex, ..Default::default() };
        assert_eq!(changes(&form).unwrap(), Some((expected, vec!["email".to_owned()])));
        assert_eq!(changes(&initial_values(&from_fields(&form).unwrap())).unwrap(), None);
    }

    #[test]
    fn malformed_sex_is_rejected() {
        assert!(changes(&Fields::read(b"sex=mujer&was_sex=2")).is_err());
    }

    #[test]
    fn every_form_field_survives_a_round_trip() {
        let all = FIELDS.iter().zip(1..).fold(Fields::default(), |all, (n, v)| all.with(n, v));
        assert_eq!(to_fields(&from_fields(&all).unwrap()).to_string(), all.to_string());
    }
}
