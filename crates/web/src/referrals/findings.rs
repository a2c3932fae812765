//! A transfer note's vital and danger signs, and the triage level that they suggest.

use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Card, Facts, Field, Tag};
use api::convert::findings::sign_description;
use api::v1;
use i18n::{Language, Message, t};
use maud::{Html, html};

/// The only measurement with a decimal. The API takes it in tenths.
const TEMPERATURE: &str = "temperature_tenths";

/// The field and label of each measurement.
const MEASURES: [(&str, Message); 7] = [
    ("systolic", t!("web-referral-systolic")),
    ("diastolic", t!("web-referral-diastolic")),
    ("heart_rate", t!("web-referral-heart-rate")),
    ("respiratory_rate", t!("web-referral-respiratory-rate")),
    ("oxygen_saturation", t!("web-referral-saturation")),
    (TEMPERATURE, t!("web-referral-temperature")),
    ("pain", t!("web-referral-pain")),
];

/// The patient's age, which selects the rules.
const AGE: [(&str, Message); 2] =
    [("years", t!("web-desk-age-years")), ("months", t!("web-referral-months"))];

/// The field, label and options of each list. Options are numbered from 1, as in the API.
const LISTS: [(&str, Message, &[Message]); 3] = [
    (
        "consciousness",
        t!("web-referral-consciousness"),
        &[
            t!("web-referral-alert"),
            t!("web-referral-confused"),
            t!("web-referral-voice"),
            t!("web-referral-responds-pain"),
            t!("web-referral-unresponsive"),
        ],
    ),
    ("oxygen", t!("web-referral-oxygen"), &[t!("web-referral-no"), t!("web-referral-yes")]),
    (
        "pregnancy",
        t!("web-referral-pregnancy"),
        &[t!("web-referral-no"), t!("web-referral-yes"), t!("web-referral-postpartum")],
    ),
];

/// Iterates over the danger signs, with their fields and labels.
fn signs() -> impl Iterator<Item = (i32, String, Message)> {
    (1..=i32::from(u8::MAX)).filter_map(|sign| {
        let name = v1::Sign::try_from(sign).ok()?.as_str_name().to_lowercase();
        Some((sign, name, sign_description(sign)?))
    })
}

/// Returns the label of a field of the API's findings.
pub fn label(field: &str) -> Option<Message> {
    match field {
        "age_months" => Some(t!("web-referral-age-months")),
        TEMPERATURE => Some(t!("web-referral-temperature-tenths")),
        "signs" => Some(t!("web-referral-signs")),
        _ => MEASURES.into_iter().find(|(name, _)| *name == field).map(|(_, label)| label),
    }
}

fn parse_number(name: &str, text: &str) -> Option<u32> {
    let text = text.trim();
    if name != TEMPERATURE {
        return text.parse::<u16>().ok().map(u32::from);
    }
    let (whole, tenth) = text.split_once(['.', ',']).unwrap_or((text, "0"));
    if !whole.is_empty() && tenth.len() == 1 {
        format!("{whole}{tenth}").parse().ok()
    } else {
        None
    }
}

/// Returns the field and label of the first measurement that is not a number.
pub fn malformed_field(form: &Fields) -> Option<(&'static str, Message)> {
    let mut all = MEASURES.into_iter().chain(AGE);
    all.find(|(name, _)| form.has(name) && parse_number(name, form.text(name)).is_none())
}

/// Reads a form that has no [`malformed_field`].
pub fn from_fields(form: &Fields) -> v1::Findings {
    let number = |name: &str| parse_number(name, form.text(name));
    let age_months = match (number("years"), number("months")) {
        // An infant's rules depend on the month, so it is never assumed.
        (None | Some(0), months) => months,
        (Some(years), months) => Some(years * 12 + months.unwrap_or(0)),
    };
    v1::Findings {
        age_months,
        systolic: number("systolic"),
        diastolic: number("diastolic"),
        heart_rate: number("heart_rate"),
        respiratory_rate: number("respiratory_rate"),
        oxygen_saturation: number("oxygen_saturation"),
        temperature_tenths: number(TEMPERATURE),
        pain: number("pain"),
        consciousness: form.parsed("consciousness").unwrap_or(0),
        supplemental_oxygen: number("oxygen").map(|option| option == 2),
        hypercapnia: form.has("hypercapnia"),
        pregnancy: form.parsed("pregnancy").unwrap_or(0),
        signs: signs().filter(|(_, name, _)| form.has(name)).map(|(sign, ..)| sign).collect(),
    }
}

/// Returns the form's values for these findings.
pub fn to_fields(findings: &v1::Findings) -> Fields {
    let mut form = Fields::default()
        .with("consciousness", findings.consciousness)
        .with("pregnancy", findings.pregnancy);
    for (name, value) in [
        ("years", findings.age_months.map(|months| months / 12)),
        ("months", findings.age_months.map(|months| months % 12)),
        ("systolic", findings.systolic),
        ("diastolic", findings.diastolic),
        ("heart_rate", findings.heart_rate),
        ("respiratory_rate", findings.respiratory_rate),
        ("oxygen_saturation", findings.oxygen_saturation),
        ("pain", findings.pain),
        ("oxygen", findings.supplemental_oxygen.map(|is_given| 1 + u32::from(is_given))),
        ("hypercapnia", findings.hypercapnia.then_some(1)),
    ] {
        if let Some(value) = value {
            form = form.with(name, value);
        }
    }
    if let Some(tenths) = findings.temperature_tenths {
        form = form.with(TEMPERATURE, format!("{}.{}", tenths / 10, tenths % 10));
    }
    let present = signs().filter(|(sign, ..)| findings.signs.contains(sign));
    present.fold(form, |form, (_, name, _)| form.with(&name, 1))
}

/// Renders the form's inputs. `fill` gives the field of a name its value and its error.
pub fn inputs(
    context: &RequestContext<'_>,
    form: &Fields,
    fill: impl Fn(Field, &str) -> Field,
) -> Card {
    let checkbox = |name: &str, label: Message| {
        ui::checkbox(name, capitalize(context.translate(label)), form.has(name))
    };
    let measures = html! {
        @for (name, label) in AGE.into_iter().chain(MEASURES) {
            (fill(Field::text(name, context.translate(label)).input_mode("decimal"), name))
        }
        @for (name, label, options) in LISTS {
            @let unset = (String::new(), t!(context, "web-referral-not-assessed"));
            @let options = (1_u8..).zip(options)
                .map(|(number, text)| (number.to_string(), context.translate(*text)));
            @let options = [unset].into_iter().chain(options);
            (fill(Field::select(name, context.translate(label), options), name))
        }
    };
    let has_signs = signs().any(|(_, name, _)| form.has(&name));
    let signs = html! { div.tiles { @for (_, name, text) in signs() { (checkbox(&name, text)) } } };

    Card::new(t!(context, "web-referral-vitals")).body(html! {
        @if !context.is_post() && MEASURES.iter().any(|(name, _)| form.has(name)) {
            (ui::Notice::warning(t!(context, "web-referral-vitals-copied")))
        }
        (ui::field_grid(measures))
        (checkbox("hypercapnia", t!("web-referral-hypercapnia")))
        (ui::disclosure("signs", t!(context, "web-referral-signs"), has_signs, signs))
    })
}

/// Adds the findings that were recorded to a note's rows.
pub fn add_rows(context: &RequestContext<'_>, rows: Facts, findings: &v1::Findings) -> Facts {
    let form = to_fields(findings);
    let mut vitals = Facts::default();
    for (name, label) in MEASURES {
        vitals = vitals.with(context.translate(label), form.text(name));
    }
    for (name, label, options) in LISTS {
        let chosen = form.parsed::<usize>(name).and_then(|it| options.get(it.checked_sub(1)?));
        vitals =
            vitals.with_some(context.translate(label), chosen.map(|it| context.translate(*it)));
    }

    let target = findings.hypercapnia.then(|| t!(context, "web-referral-hypercapnia"));
    let signs = html! { @for text in findings.signs.iter().copied().filter_map(sign_description) {
        (Tag::warning(capitalize(context.translate(text))))
    } };
    rows.with(t!(context, "web-referral-vital-signs"), html! { (vitals) (ui::optional(target)) })
        .with(t!(context, "web-referral-signs"), signs)
}

/// Renders a suggested level with its reasons.
pub fn render_suggestion(context: &RequestContext<'_>, suggestion: &v1::Suggestion) -> Html {
    html! {
        (ui::triage(context, suggestion.triage))
        @for rule in &suggestion.reasons { small {
            @if context.language == Language::Es { (rule.spanish) } @else { (rule.english) }
        } }
        small { (t!(context, "web-referral-suggestion-limits")) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn findings_round_trip_through_the_form() {
        let form = Fields::read(b"years=1&months=3&temperature_tenths=38,5&oxygen=1&sign_shock=1");
        let expected = v1::Findings {
            age_months: Some(15),
            temperature_tenths: Some(385),
            supplemental_oxygen: Some(false),
            signs: vec![v1::Sign::Shock.into()],
            ..Default::default()
        };
        assert_eq!(from_fields(&form), expected);
        assert_eq!(from_fields(&to_fields(&expected)), expected);
        assert_eq!(from_fields(&Fields::read(b"years=0")), v1::Findings::default());
    }

    #[test]
    fn every_danger_sign_has_a_label() {
        let defined = (1..=255).filter(|sign| v1::Sign::try_from(*sign).is_ok());
        assert_eq!(signs().count(), defined.count());
    }
}
