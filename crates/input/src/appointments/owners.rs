//! Decides the practitioner and the service of each entry.
//!
//! A row's own cell comes first, then the heading of its column, the last subheading and the tab.

use super::caption::{Caption, Owner};
use super::clinic::{Clinic, only, words};
use super::columns::Column;
use super::entries::Entry;
use super::hours::Scope;
use super::questions::{Asked, Choice, Question, Questions, Topic, Unknown, key, verbatim};
use crate::table::cell::excerpt;
use i18n::t;

const ANY: &str = "any";
const SKIP: &str = "skip";
const ABOVE: &str = "above";

/// Where an entry's practitioner is named.
#[derive(Clone)]
pub(super) enum OwnerText {
    Cell(String),
    /// In the same column of an earlier row, because this one's cell is empty.
    Above(String),
    Caption(Owner),
    Tab,
}

impl OwnerText {
    pub fn of_subheading(caption: &Caption, clinic: &Clinic) -> Option<Self> {
        let owner = match (caption.titled_owner(clinic), caption.owner(clinic)) {
            (Owner::Unstated, Owner::Unstated | Owner::Unknown(_)) => return None,
            (Owner::Unstated, owner) | (owner, _) => owner,
        };
        Some(Self::Caption(owner))
    }

    /// Returns the owner in the heading of a column of patients.
    pub fn of_label(label: &str, clinic: &Clinic) -> Option<Self> {
        match Caption::new(label).owner(clinic) {
            Owner::Unstated => None,
            Owner::Unknown(_) => Some(Self::Caption(Owner::Unknown(label.to_owned()))),
            owner => Some(Self::Caption(owner)),
        }
    }
}

/// What a tab's name, its titles and the user say about its rows.
pub(super) struct TabOwner {
    pub asked: Asked,
    /// The staff number, or 0 for any. `None` if the tab is left out.
    pub practitioner: Result<Option<u32>, Unknown>,
    service: String,
}

/// The evidence about one tab.
pub(super) struct TabFacts<'a> {
    /// The position among the tabs, from 1.
    pub number: usize,
    pub name: &'a str,
    pub is_visible: bool,
    pub lines: usize,
    pub has_table: bool,
    /// Whether its rows or columns name their own practitioners.
    pub names_practitioners: bool,
    /// Whether any tab of the file is one practitioner's.
    pub has_practitioners_tab: bool,
    pub titles: &'a [Caption],
}

impl TabOwner {
    pub fn ask(facts: &TabFacts<'_>, clinic: &Clinic, questions: &mut Questions<'_>) -> Self {
        let named = Caption::new(facts.name).owner(clinic);
        let titled = facts.titles.iter().map(|title| title.titled_owner(clinic));
        let titled = titled.rev().find(|owner| *owner != Owner::Unstated);

        let inferred = match (&named, titled) {
            _ if !facts.has_table || !facts.is_visible => Some(SKIP.to_owned()),
            (Owner::Practitioner(number), None) => Some(number.to_string()),
            (Owner::Unstated | Owner::Service(_), Some(Owner::Practitioner(number))) => {
                Some(number.to_string())
            }
            (Owner::Practitioner(number), Some(title)) if title == named => {
                Some(number.to_string())
            }
            _ if facts.names_practitioners => Some(ANY.to_owned()),
            // In a book with a tab for each doctor, an unnamed one is probably a doctor's too.
            (Owner::Unstated, None)
                if facts.has_practitioners_tab && clinic.has_several_practitioners() =>
            {
                None
            }
            (Owner::Unstated | Owner::Service(_), None) => Some(ANY.to_owned()),
            (Owner::Unknown(_), None)
                if !clinic.has_several_practitioners()
                    && !Caption::new(facts.name).is_subheading() =>
            {
                Some(ANY.to_owned())
            }
            // The name is nobody's, or a copied tab has kept another doctor's title.
            _ => None,
        };

        let mut asked = Asked::new();
        let describe = || tab_question(facts, inferred, clinic);
        let value = questions.ask(&mut asked, &format!("tab:{}", facts.number), describe);
        let practitioner = value.map(|value| (value != SKIP).then(|| staff_number(value)));
        let service = if let Owner::Service(name) = named { name } else { String::new() };
        Self { asked, practitioner, service }
    }
}

/// Whether a tab's name or titles give it to a practitioner, even to an unknown one.
pub(super) fn is_practitioners_tab(captions: &[Caption], clinic: &Clinic) -> bool {
    matches!(captions[0].owner(clinic), Owner::Practitioner(_))
        || captions.iter().any(|caption| caption.titled_owner(clinic) != Owner::Unstated)
}

fn tab_question(facts: &TabFacts<'_>, inferred: Option<String>, clinic: &Clinic) -> Question {
    let any = if facts.names_practitioners {
        t!("import-visit-tab-by-row")
    } else {
        t!("import-visit-any-practitioner")
    };
    let mut choices = Vec::new();
    if facts.has_table {
        choices.extend(clinic.practitioner_choices().chain([Choice::new(ANY, any)]));
    }
    choices.push(Choice::new(SKIP, t!("import-visit-tab-skip")));

    let title = match facts.name {
        "" => t!("import-visit-whole-file").into(),
        name => verbatim(&excerpt(name)),
    };
    let detail = if facts.is_visible {
        t!("import-visit-tab-rows", count = facts.lines)
    } else {
        t!("import-visit-tab-hidden", count = facts.lines)
    };
    Question { topic: Topic::Tab, inferred, ..Question::new(title, detail, choices) }
}

/// Converts the value of a choice to a staff number, which is 0 for [`ANY`].
fn staff_number(value: &str) -> u32 {
    match value {
        ANY => 0,
        number => number.parse().expect("the other choices are staff numbers"),
    }
}

/// Sets the practitioner and the service that each entry names. `tabs` has each tab's owner.
pub(super) fn resolve(
    entries: &mut [Entry<'_>],
    tabs: &[TabOwner],
    clinic: &Clinic,
    questions: &mut Questions<'_>,
) {
    for entry in entries {
        let tab = &tabs[entry.line.tab];
        entry.practitioner = practitioner(entry, tab, clinic, questions);
        entry.service = match (entry.row.get(Column::Service), &entry.owner_text) {
            ("", OwnerText::Caption(Owner::Service(name))) => Ok(name.clone()),
            ("", _) => Ok(tab.service.clone()),
            (text, _) => service(text, &mut entry.asked, clinic, questions),
        };
    }
}

fn practitioner(
    entry: &mut Entry<'_>,
    tab: &TabOwner,
    clinic: &Clinic,
    questions: &mut Questions<'_>,
) -> Result<u32, Unknown> {
    let asked = &mut entry.asked;
    let text = match &entry.owner_text {
        OwnerText::Caption(Owner::Practitioner(number)) => return Ok(*number),
        OwnerText::Cell(text) | OwnerText::Caption(Owner::Unknown(text)) => text,
        OwnerText::Above(text) if clinic.has_several_practitioners() => {
            if questions.ask(asked, "empty-doctors", || empty_question(text))? == ANY {
                return Ok(0);
            }
            text
        }
        OwnerText::Above(_) | OwnerText::Caption(_) | OwnerText::Tab => "",
    };
    if words(text).is_empty() {
        asked.extend(&tab.asked);
        return tab.practitioner.clone()?.ok_or(Unknown::Open);
    }
    if let Some(number) = text.parse().ok().or_else(|| clinic.practitioner(text)) {
        return Ok(number);
    }
    // The names of a column that is still in question may not be patients at all.
    if !entry.block.asked.is_empty() {
        return Err(Unknown::Open);
    }

    let describe = || {
        let any = Choice::new(ANY, t!("import-visit-any-practitioner"));
        Question::new(
            t!("import-visit-ask-practitioner", text = excerpt(text)),
            t!("import-visit-unknown-practitioner"),
            clinic.practitioner_choices().chain([any]),
        )
    };
    questions.ask(asked, &key("doctor", text), describe).map(staff_number)
}

fn empty_question(above: &str) -> Question {
    Question::new(
        t!("import-visit-ask-empty-practitioner"),
        t!("import-visit-empty-practitioner-detail", above = excerpt(above)),
        [
            Choice::new(ABOVE, t!("import-visit-same-as-above")),
            Choice::new(ANY, t!("import-visit-any-practitioner")),
        ],
    )
}

fn service(
    text: &str,
    asked: &mut Asked,
    clinic: &Clinic,
    questions: &mut Questions<'_>,
) -> Result<String, Unknown> {
    if let Some(name) = clinic.service(text) {
        return Ok(name.to_owned());
    }

    let describe = || {
        Question::new(
            t!("import-visit-ask-service", text = excerpt(text)),
            t!("import-visit-service-detail"),
            clinic.service_choices(|_| true),
        )
    };
    questions.ask(asked, &key("service", text), describe).map(|code| clinic.service_name(code))
}

/// Sets the service of an entry that names none, if its practitioner works in several.
pub(super) fn infer_service(entry: &mut Entry<'_>, clinic: &Clinic, questions: &mut Questions<'_>) {
    let (Ok(""), &Ok(practitioner), &Ok(date), &Ok(minute)) =
        (entry.service.as_deref(), &entry.practitioner, &entry.date, &entry.minute)
    else {
        return;
    };
    let scope = Scope { service: "", practitioner, date: None };
    let possible = clinic.hours.services(scope, None);
    if possible.len() < 2 {
        return;
    }

    let working = clinic.hours.services(Scope { date: Some(date), ..scope }, Some(minute));
    if working.is_empty() {
        entry.service = Err(t!("import-visit-no-hours").into());
    } else if let Some(name) = only(working.iter()) {
        entry.service = Ok((*name).to_owned());
    } else {
        let describe = || {
            let title = match clinic.practitioner_name(practitioner) {
                Some(name) => t!("import-visit-ask-practitioners-service", name),
                None => t!("import-visit-ask-missing-service").into(),
            };
            let choices = clinic.service_choices(|name| possible.contains(name));
            Question::new(title, t!("import-visit-missing-service-detail"), choices)
        };
        let key = format!("service-of:{}-{practitioner}", entry.line.tab + 1);
        let code = questions.ask(&mut entry.asked, &key, describe);
        entry.service = code.map(|code| clinic.service_name(code));
    }
}
