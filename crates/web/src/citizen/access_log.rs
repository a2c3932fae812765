//! The log of who read a patient's data or made decisions about them, summarised by viewer.

use crate::components::staff::{StaffNames, login_resource};
use crate::components::{events, hours};
use crate::limits::{ACCESS_LINES_SHOWN, ACCESS_PAGES_MAX, ACCESS_VIEWERS_SHOWN};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Icon, Tag};
use api::Order as _;
use api::v1::{self, event::Happening};
use client::limits::HISTORY_PAGE_MAX;
use i18n::t;
use maud::{Html, html};
use prost_types::Timestamp;
use serde::Deserialize;
use std::cmp::Reverse;

/// An action, which one viewer took one or more times on one day.
struct LogEntry {
    /// The event of the action's most recent occurrence.
    event: v1::Event,
    time: Timestamp,
    description: String,
    count: usize,
}

impl LogEntry {
    /// Identifies the viewer by their login, because only some events name their facility.
    fn viewer(&self) -> (Option<v1::Author>, &str) {
        let Self { event, .. } = self;
        (event.author, if event.author.is_some() { "" } else { &event.author_facility })
    }

    fn is_refusal(&self) -> bool {
        let Some(Happening::Person(change)) = &self.event.happening else { return false };
        change.kind() == v1::person_change::Kind::Denied
    }

    fn is_repeat_of(&self, other: &Self) -> bool {
        let day = |line: &Self| hours::local_date(line.time, &line.event.time_zone);
        self.description == other.description
            && self.event.facility == other.event.facility
            && day(self) == day(other)
    }
}

/// Groups actions by viewer and merges repeated ones, newest first, until a page is full. If older
/// actions remain, also returns the revision before which the next page starts. A revision is never
/// split between pages.
fn group_by_viewer(mut all: Vec<LogEntry>) -> (Vec<Vec<LogEntry>>, Option<u64>) {
    all.order_by_key(|line| Reverse(line.event.revision));
    let mut viewers = Vec::<Vec<LogEntry>>::new();
    let mut revision = 0;

    for line in all {
        let viewer = viewers.iter().position(|lines| lines[0].viewer() == line.viewer());
        let repeated =
            viewer.and_then(|at| viewers[at].iter().position(|it| it.is_repeat_of(&line)));
        let is_full = viewers.iter().flatten().count() >= ACCESS_LINES_SHOWN
            || viewer.is_none() && viewers.len() >= ACCESS_VIEWERS_SHOWN;
        if is_full && repeated.is_none() && line.event.revision < revision {
            return (viewers, Some(revision));
        }

        revision = line.event.revision;
        match (viewer, repeated) {
            (Some(viewer), Some(index)) => viewers[viewer][index].count += 1,
            (Some(viewer), None) => viewers[viewer].push(line),
            (None, _) => viewers.push(vec![line]),
        }
    }
    (viewers, None)
}

/// The fetched part of the log.
#[derive(Default)]
struct Log {
    events: Vec<v1::Event>,
    /// The token and the oldest revision of each fetched page.
    pages: Vec<(String, u64)>,
    /// The oldest revision whose events have all been fetched; `None` if the whole log was fetched.
    complete_from: Option<u64>,
}

async fn fetch_log(context: &RequestContext<'_>, mut from: String) -> Result<Log, PageError> {
    let mut log = Log::default();
    for _ in 0..ACCESS_PAGES_MAX {
        let person = context.caller.person.clone();
        let page_size = HISTORY_PAGE_MAX;
        let page_token = from.clone();
        let page = rpc!(context, Audit.who_saw(WhoSawRequest { person, page_size, page_token }))?;
        let oldest = page.events.last().map_or(0, |event| event.revision);
        log.pages.push((std::mem::replace(&mut from, page.next_page_token), oldest));
        log.events.extend(page.events);
        log.complete_from = (!from.is_empty()).then_some(oldest + 1);
        if from.is_empty() {
            break;
        }
    }
    Ok(log)
}

fn describe(context: &RequestContext<'_>, event: &v1::Event) -> String {
    let mut text = events::describe(context, event);
    if let Some(Happening::Commitment(change)) = &event.happening {
        text = t!(context, "web-booking-number-id-status", id = change.id, status = text);
    }
    Vec::from_iter([text].into_iter().chain(events::legal_basis(context, event))).join(". ")
}

#[derive(Deserialize)]
struct Query {
    /// The page token.
    #[serde(default)]
    from: String,
    /// The revision before which the page starts.
    before: Option<u64>,
}

/// Lists the other people who read the patient's data or made decisions about the patient.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let Query { from, before } = context.form()?;
    let log = fetch_log(context, from).await?;
    let revisions = log.complete_from.unwrap_or(0)..before.unwrap_or(u64::MAX);
    let mut all = Vec::new();
    for event in log.events {
        if event.author != context.caller.author && revisions.contains(&event.revision) {
            let time = event.time.required("time")?;
            all.push(LogEntry { description: describe(context, &event), event, time, count: 1 });
        }
    }

    let (viewers, rest) = group_by_viewer(all);
    let older = rest.or(log.complete_from).and_then(|before| {
        let (from, _) = log.pages.iter().find(|page| page.1 < before).or(log.pages.last())?;
        Some(with("from", from).with("before", before).to_url("seen"))
    });
    let shown: Vec<_> = viewers.iter().flatten().map(|line| line.event.clone()).collect();
    let directory = events::fetch_facilities(context, &shown).await?;
    let names = events::fetch_names(context, shown.iter().map(|event| event.author)).await;

    let body = html! {
        @if viewers.is_empty() {
            (ui::empty_state(Icon::Shield, t!(context, "web-citizen-no-access-others-part"), ""))
        } @else { p.soft { (t!(context, "web-citizen-newest-first-excluding-own")) } }
        @for (index, lines) in viewers.iter().enumerate() {
            (viewer_card(context, index, lines, &directory, &names))
        }
        @if let Some(url) = older {
            (Button::link(t!(context, "web-citizen-see-older-entries"), url).quiet())
        }
        (Button::link(t!(context, "web-citizen-unknown-viewer"), "permissions").quiet())
    };
    context.page(t!(context, "web-citizen-accessed-data"), body)
}

/// Renders one viewer: who they are, how often and when they last appear, and what they did.
fn viewer_card(
    context: &RequestContext<'_>,
    index: usize,
    lines: &[LogEntry],
    directory: &FacilityDirectory,
    names: &StaffNames,
) -> Html {
    let latest = &lines[0].event;
    let mut workplaces = lines.iter().map(|line| &*line.event.author_facility);
    let workplace = workplaces.find(|name| !name.is_empty()).map(|name| directory.get(name));
    let zone = workplace.map_or(&latest.time_zone, |facility| &facility.time_zone);
    let role = html! {
        (events::role_label(context, latest.author))
        @if let Some(facility) = workplace { ", " (facility.display_name) }
    };
    let name = latest.author.as_ref().and_then(|author| names.get(&login_resource(author)));
    let count = lines.iter().map(|line| line.count).sum::<usize>();
    let day = context.format_date(lines[0].time, zone);

    let summary = html! {
        @if let Some(name) = name { bdi { (name.text) } small { (role) } } @else { (role) }
        small { (t!(context, "web-citizen-accesses", count, day)) }
        @if lines.iter().all(LogEntry::is_refusal) {
            (Tag::plain(t!(context, "web-citizen-only-refused")))
        }
    };
    let actions = html! {
        @for LogEntry { event, time, description, count } in lines { p {
            (description)
            small {
                (capitalize(&context.date_time(*time, zone)))
                @if *count > 1 { " (" (t!(context, "web-citizen-times-that-day", count)) ")" }
                @if workplace.is_none_or(|own| own.name != event.facility) {
                    br; (directory.get(&event.facility).display_name)
                }
            }
        } }
        small { (capitalize(&context.zone_label(zone))) }
    };
    ui::disclosure(&format!("viewer-{index}"), summary, false, actions)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(revision: u64, principal: u64, day: i64) -> LogEntry {
        let author = Some(v1::Author { principal, role: v1::Role::Desk.into() });
        let event = v1::Event { revision, author, ..Default::default() };
        let time = Timestamp { seconds: (20_000 + day) * 86_400, nanos: 0 };
        LogEntry { event, time, description: "read".to_owned(), count: 1 }
    }

    #[test]
    fn one_viewers_repeats_on_one_day_are_merged() {
        let all = vec![line(1, 7, 0), line(2, 7, 1), line(3, 8, 1), line(4, 7, 1)];
        let (viewers, rest) = group_by_viewer(all);
        let found = viewers.iter().flatten().map(|line| (line.event.revision, line.count));
        assert_eq!((Vec::from_iter(found), rest), (vec![(4, 2), (1, 1), (3, 1)], None));
    }

    #[test]
    fn page_break_does_not_split_a_revision() {
        for (limit, viewer_step) in [(ACCESS_LINES_SHOWN, 0), (ACCESS_VIEWERS_SHOWN, 1)] {
            let all = (1..=limit as u32 + 2)
                .map(|n| line(n.into(), viewer_step * u64::from(n), n.into()));
            let (viewers, rest) = group_by_viewer(all.chain([line(3, 0, 0)]).collect());
            assert_eq!((viewers.iter().flatten().count(), rest), (limit + 1, Some(3)));
        }
    }
}
