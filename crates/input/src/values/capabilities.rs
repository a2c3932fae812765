//! Parses capabilities by code or name, and a facility's list of them.

use super::error::{ValueError, invalid};
use super::shift_hours::{parse_range, resolve_shift_minutes};
use super::weekdays::parse_days;
use crate::normalize::normalize;
use api::v1::{CapabilityHours, FacilityCapability};
use api_columns::tables::diversion;
use i18n::{Texts, t};
use ledger::model::Capability;

const SYNONYMS: [(&str, Capability); 7] = [
    ("CATETERISMO", Capability::CATHETERISATION),
    ("CATHETERIZATION", Capability::CATHETERISATION),
    ("FIBRINOLISIS", Capability::THROMBOLYSIS),
    ("TAC", Capability::CT),
    ("QUEMADOS", Capability::BURNS),
    ("SANGRE", Capability::BLOOD),
    ("HEMODIALISIS", Capability::DIALYSIS),
];

const INVALID_HOURS: ValueError = invalid(t!("diversion-hours-malformed"));

/// Parses a capability's code, or its name in either language. Only the cluster can tell whether
/// its policy has a code that is not standard.
///
/// # Errors
/// Fails if the text is neither.
pub fn parse_capability(text: &str) -> Result<Capability, ValueError> {
    let key = normalize(text);
    let is_named = |capability: &Capability| {
        let label = diversion::capability(&capability.to_string());
        let names = Texts::from_fn(|language| normalize(&label.to_display_text(language)));
        names.es == key || names.en == key
    };
    let synonym = SYNONYMS.into_iter().find(|(name, _)| *name == key).map(|(_, meant)| meant);
    synonym
        .or_else(|| Capability::standard().find(is_named))
        .or_else(|| Capability::parse(&key.to_ascii_lowercase().replace(' ', "-")))
        .ok_or_else(|| {
            let text: String = text.trim().chars().take(40).collect();
            ValueError::FormattedMessage(t!("diversion-name-unknown", text))
        })
}

/// Parses a list such as `tomografía; hemodinamia (lun-vie 08:00-20:00); sin neurocirugía`.
///
/// # Errors
/// Fails if a name or its hours are invalid or ambiguous.
pub fn parse_declarations(text: &str) -> Result<Vec<FacilityCapability>, ValueError> {
    let text = text.replace("\n(", " (");
    let mut all = Vec::new();
    for item in split_outside_hours(&text, &[';', ',', '\n']) {
        all.extend(parse_conjunction(item)?);
    }
    Ok(all)
}

fn split_outside_hours<'a>(text: &'a str, separators: &[char]) -> Vec<&'a str> {
    let mut is_in_hours = false;
    let items = text.split(|letter: char| {
        is_in_hours = letter == '(' || is_in_hours && letter != ')';
        !is_in_hours && separators.contains(&letter)
    });
    items.map(str::trim).filter(|item| !item.is_empty()).collect()
}

/// Parses `tomografía y hemodinamia`. Fails if a negation or hours could apply to one or to both.
fn parse_conjunction(text: &str) -> Result<Vec<FacilityCapability>, ValueError> {
    let words = split_outside_hours(text, &[' ']);
    let parts = words.split(|word| matches!(normalize(word).as_str(), "Y" | "E" | "AND"));
    let mut all: Vec<FacilityCapability> = Vec::new();
    for part in parts.filter(|part| !part.is_empty()) {
        let next = parse_declaration(&part.join(" ").replace('\n', " "))?;
        if let Some(last) = all.last()
            && ((last.absent && !next.absent) || (last.hours.is_empty() && !next.hours.is_empty()))
        {
            return Err(invalid(t!("diversion-list-ambiguous")));
        }
        all.push(next);
    }
    Ok(all)
}

fn is_all_day(text: &str) -> bool {
    let key = normalize(text).replace(' ', "");
    let unit = key.trim_start_matches("LAS").strip_prefix("24");
    matches!(unit, Some("H" | "HR" | "HRS" | "HORAS" | "HOURS"))
}

fn parse_declaration(text: &str) -> Result<FacilityCapability, ValueError> {
    let (name, hours) = match text.split_once('(') {
        Some((name, rest)) => (name, parse_hours(rest.strip_suffix(')').ok_or(INVALID_HOURS)?)?),
        None => (text, Vec::new()),
    };
    let name = name.to_lowercase();
    let lacking = ["sin ", "no "].into_iter().find_map(|negation| name.strip_prefix(negation));
    let code = parse_capability(lacking.unwrap_or(&name))?.to_string();
    Ok(FacilityCapability { code, absent: lacking.is_some(), hours })
}

/// Parses periods such as `lun-vie 08:00-14:00 / 16:00-20:00`. A period without days has those of
/// the previous one. If no period has days, all apply every day.
///
/// # Errors
/// Fails if a day or a time is invalid or ambiguous.
pub fn parse_hours(text: &str) -> Result<Vec<CapabilityHours>, ValueError> {
    if is_all_day(text) || text.trim() == "24/7" {
        return Ok(Vec::new());
    }

    let mut hours = Vec::new();
    let mut named_days = None;
    for period in text.split(['/', ';']) {
        let first_digit = period.find(|letter: char| letter.is_ascii_digit());
        let (days, times) =
            period.split_at(first_digit.ok_or(invalid(t!("diversion-times-missing")))?);
        if !days.trim().is_empty() {
            if named_days.is_none() && !hours.is_empty() {
                return Err(invalid(t!("diversion-days-missing")));
            }
            named_days = Some(parse_days(days)?);
        }

        let days = named_days.clone().unwrap_or_else(|| (1..=7).collect());
        let [start_minute, end_minute] = if is_all_day(times) {
            [0, 0]
        } else {
            resolve_shift_minutes(parse_range(times.trim())?).map_err(|(_, error)| error)?
        };
        for day in days {
            hours.push(CapabilityHours {
                weekday: i32::unsigned_abs(day),
                start_minute,
                end_minute,
            });
        }
    }
    Ok(hours)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_has_names_hours_and_absences() {
        let text = "TAC, Hemodinamia (lun, mié 08:00-20:00 / sáb 20:00-08:00); Sin diálisis; ECMO;";
        let all = parse_declarations(text).unwrap();
        let summary: Vec<_> = all.iter().map(|it| (&*it.code, it.absent, it.hours.len())).collect();
        assert_eq!(
            summary,
            [
                ("ct", false, 0),
                ("catheterisation", false, 3),
                ("dialysis", true, 0),
                ("ecmo", false, 0)
            ]
        );
        assert_eq!(
            all[1].hours[2],
            CapabilityHours { weekday: 6, start_minute: 1_200, end_minute: 480 }
        );
        for text in [
            "ct (lunes)",
            "ct (8 a 8)",
            "ct (08:00-20:00 / sáb 08:00-14:00)",
            "ct (08:00-14:00",
            "sin TAC y cesárea",
            "TAC y cesárea (08:00-14:00)",
            "12",
        ] {
            assert!(parse_declarations(text).is_err(), "{text}");
        }
    }

    #[test]
    fn everyday_spellings_are_accepted() {
        for (text, meant) in [
            ("Tomografía Y hemodinamia", "ct, catheterisation"),
            ("TAC y sin banco de sangre", "ct, no blood"),
            ("hemodinamia (24 h)\nTAC\n(24/7)", "catheterisation, ct"),
            ("TAC (lun-vie 24 horas)", "ct (lun-vie 00:00-24:00)"),
            ("ct (lun-vie 8-14 / 16-20)", "ct (lun-vie 8-14 / lun-vie 16-20)"),
            ("ct (8-14 / 16-20)", "ct (lun-dom 8-14 / lun-dom 16-20)"),
        ] {
            assert_eq!(parse_declarations(text).unwrap(), parse_declarations(meant).unwrap());
        }
    }
}
