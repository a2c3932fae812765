//! The booking wizard, one question per page. The answers so far are in the URL, so Back and links
//! work.

use super::{clinic, details, family, location, results, specialties};
use crate::components::datetime::DAY_SECONDS;
use crate::components::page::Page;
use crate::components::{hours, near, places};
use crate::limits::{SEARCH_AHEAD_DAYS, SPECIALTIES_SHOWN};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Picker};
use api::Order as _;
use api::v1::need::Kind;
use api::v1::{self, Specialty, service_kind};
use i18n::{Message, t};
use ledger::model::Moment;
use maud::html;
use output::tables::labels;
use serde::Deserialize;
use std::fmt::Display;

/// The answers that the user has given so far.
#[derive(Deserialize)]
pub struct Answers {
    #[serde(rename = "for")]
    specialty: Option<i32>,
    /// The specialty of a second visit on the same day.
    pub also: Option<i32>,
    /// Whether to ask for that second specialty.
    more: Flag,
    /// The words with which the user looks for a specialty.
    find: Option<String>,
    elsewhere: Flag,
    near: Flag,
    pub remote: Flag,
    pub part: Option<usize>,
    #[serde(rename = "move")]
    pub moves: Flag,
    /// The time, in seconds, before which the appointment must start.
    pub before: Option<u64>,
}

impl Answers {
    /// Builds the care need.
    pub fn need(&self, context: &RequestContext<'_>) -> Result<v1::Need, PageError> {
        let horizon = context.now.plus_seconds(SEARCH_AHEAD_DAYS * DAY_SECONDS);
        let latest_time = api::time::timestamp(self.before.map_or(horizon, Moment::from_seconds));
        let specialty = self.specialty.ok_or(PageError::NotFound)?;
        let slot = v1::SlotNeed { specialty, latest_time, ..Default::default() };

        let kind = if self.remote.is_set() { Kind::Teleconsultation } else { Kind::Outpatient };
        let near = Some(near::position(context)?);
        Ok(v1::Need { kind: Some(kind(slot)), near, ..Default::default() })
    }

    /// Returns the link that switches between a visit in person and a remote one.
    pub fn remote_link(&self, context: &RequestContext<'_>) -> Item {
        if self.remote.is_set() {
            link(context, t!("web-citizen-i-prefer-go-person"), "remote", "")
        } else {
            link(context, t!("web-citizen-i-prefer-remote"), "remote", 1)
        }
    }
}

/// Returns the answers that the next page keeps.
pub fn query(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["for", "remote", "near", "part", "move", "before", "also"])
}

/// Returns a link to the wizard with one answer changed.
pub fn link(context: &RequestContext<'_>, text: Message, name: &str, value: impl Display) -> Item {
    Item::link(context.translate(text), query(context).with(name, value).to_url("book"))
}

/// Shows the first unanswered question. The patient's usual clinic is offered before any search.
pub async fn next_question(context: &RequestContext<'_>) -> PageResult {
    let answers: Answers = context.form()?;

    if answers.specialty.is_none() {
        let clinic = match [answers.elsewhere, answers.remote, answers.near].map(Flag::is_set) {
            [false, false, false] => {
                clinic::fetch_own(context, details::fetch_own(context).await.as_ref()).await
            }
            _ => None,
        };
        specialty_page(context, &answers, clinic.as_ref())
    } else if answers.more.is_set() {
        specialty_page(context, &answers, None)
    } else if near::name(context).is_none() {
        let details = details::fetch_own(context).await;
        let clinic = clinic::fetch_own(context, details.as_ref()).await.and_then(|it| it.position);
        let form = location::form(context, &query(context), details.as_ref(), clinic);
        context.page(t!(context, "web-citizen-where-should-we-search"), form)
    } else if answers.part.is_none() {
        let parts = hours::TIME_PREFERENCES
            .into_iter()
            .enumerate()
            .map(|(index, text)| link(context, text, "part", index));
        context.page(t!(context, "web-citizen-when-come"), Card::default().list(parts))
    } else {
        results::page(context, &answers).await
    }
}

/// Asks for a specialty. One that `clinic` offers leads straight to its free times.
fn specialty_page(
    context: &RequestContext<'_>,
    answers: &Answers,
    clinic: Option<&v1::Facility>,
) -> PageResult {
    let (field, title) = match (answers.specialty, answers.remote.is_set()) {
        (Some(_), _) => ("also", t!("web-citizen-other-visit")),
        (None, true) => ("for", t!("web-citizen-teleconsultation")),
        (None, false) => ("for", t!("web-citizen-appointment")),
    };
    let query = query(context).with(field, "");
    let name = |specialty: Specialty| context.cell_title(labels::specialty(specialty.into()));
    let services: Vec<_> = clinic.into_iter().flat_map(clinic::outpatient_services).collect();

    let mut listed = match (&answers.find, clinic) {
        (Some(text), _) => specialties::search(context, text),
        (None, None) => specialties::COMMON.to_vec(),
        (None, Some(_)) => {
            let rare = specialties::all().filter(|it| !specialties::COMMON.contains(it));
            let all = specialties::COMMON.into_iter().chain(rare);
            all.filter(|it| services.iter().any(|(_, own)| *own == *it as i32)).collect()
        }
    };
    listed.truncate(SPECIALTIES_SHOWN);
    let mut rows = Vec::new();
    for &specialty in &listed {
        let row = |url| {
            let words = specialties::everyday_words(context, specialty);
            Item::link(name(specialty), url).detail(html! { small { (ui::optional(words)) } })
        };
        let mut own = services.iter().filter(|(_, own)| *own == specialty as i32).peekable();
        if own.peek().is_none() {
            let search = row(query.clone().with(field, specialty as i32).to_url("book"));
            let tag = clinic.map(|_| ui::Tag::plain(t!(context, "web-citizen-other-facility")));
            rows.push(search.detail(ui::optional(tag)));
        }
        rows.extend(own.map(|(service, _)| row(with("service", &service.name).to_url("hours"))));
    }

    let mut others: Vec<_> = specialties::all().filter(|it| !listed.contains(it)).collect();
    others.order_by_key(|specialty| name(*specialty));
    let others = others.into_iter().map(|it| Button::submit(name(it)).value(field, it as i32));
    let search = Field::input("search", "find", t!(context, "web-citizen-find-specialty"))
        .hint(t!(context, "web-citizen-find-specialty-hint"))
        .value(context.fields.text("find"))
        .button(Button::submit(t!(context, "web-citizen-find")).icon(Icon::Find));
    let can_change = clinic.is_some() && family::is_page_available(context, "clinic");
    let options = [
        clinic.map(|_| link(context, t!("web-citizen-search-other-facilities"), "elsewhere", 1)),
        Some(answers.remote_link(context)),
        Some(Item::link(t!(context, "web-citizen-another-person"), "whom")),
        can_change.then(|| Item::link(t!(context, "web-citizen-change-clinic"), clinic::URL)),
    ];

    let body = html! {
        @let kept = context.fields.clone().with("find", "");
        form action="book" { (ui::hidden_inputs(&kept)) (search) }
        @if rows.is_empty() { (Notice::warning(t!(context, "web-citizen-no-specialty-found"))) }
        (Card::default().id("specialties").list(rows))
        @if clinic.is_none() {
            (ui::disclosure("others", t!(context, "web-citizen-another-specialty"), false,
                Picker::Names.form("book", &query, others)))
        }
        @if answers.specialty.is_none() {
            h2 { (t!(context, "web-citizen-something-else")) }
            (Card::default().list(options.into_iter().flatten()))
        }
    };
    let subtitle = html! { @if let Some(clinic) = clinic {
        (t!(context, "web-citizen-at-usual-clinic")) " " (clinic.display_name)
    } };
    Page::new(context.translate(title)).subtitle(subtitle).render(context, body)
}

/// Returns booking wizard answers that search for the same kind of appointment as `service`, near
/// `facility`.
pub fn nearby_search_fields(facility: &v1::Facility, service: &str) -> Option<Fields> {
    let (specialty, remote) = match places::service_kind(facility, service)?.kind? {
        service_kind::Kind::Bed(_) => return None,
        service_kind::Kind::Outpatient(specialty) => (specialty, ""),
        service_kind::Kind::Teleconsultation(specialty) => (specialty, "1"),
    };

    let near = facility.position.map(location::format_position);
    Some(with("for", specialty).with("remote", remote).with_some("near", near).with("part", 0))
}
