//! The appointments of one day, with filters.

use super::period::{Appointment, Clinic, add_days};
use super::visits::{self, RowStyle, VisitList};
use super::{appointments, check_in, practitioners};
use crate::components::layout;
use crate::components::page::Page;
use crate::limits::ROWS_MAX;
use crate::referrals::worklist;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Icon};
use crate::ward::{disputes, offers};
use calendar::LocalDate;
use i18n::{Message, t};
use input::normalize::normalize;
use maud::{Markup, html};
use serde::Deserialize;
use wire::names::last_segment;
use wire::v1;
use wire::v1::CommitmentStatus::{self as Status, Arrived, Booked, Fulfilled, NoShow};

/// The filters that may go into a URL, which a patient's name must not.
pub const FILTER_FIELDS: [&str; 5] = ["date", "practitioner", "service", "status", "skip"];

/// The values of the `status` filter.
const STATUS_FILTERS: [(&str, Status); 4] =
    [("expected", Booked), ("waiting", Arrived), ("attended", Fulfilled), ("absent", NoShow)];

/// The query of a day or a week.
#[derive(Deserialize)]
pub struct Query {
    pub date: Option<String>,
    /// The booking whose step was just recorded.
    pub changed: Option<u64>,
    practitioner: Option<u32>,
    service: Option<String>,
    status: Option<String>,
    name: Option<String>,
    skip: Option<usize>,
}

impl Query {
    fn status(&self) -> Option<Status> {
        let code = self.status.as_deref()?;
        STATUS_FILTERS.iter().find(|(other, _)| *other == code).map(|(_, status)| *status)
    }

    /// Returns whether a booking is confirmed, and passes the filters other than day and name.
    fn matches(&self, booking: &v1::Commitment) -> bool {
        booking.status() != Status::Held
            && self.status().is_none_or(|status| status == booking.status())
            && self.practitioner.is_none_or(|number| number == booking.practitioner)
            && self.service.as_ref().is_none_or(|code| code == last_segment(&booking.service))
    }
}

struct Day<'a> {
    clinic: &'a Clinic<'a>,
    query: Query,
    date: LocalDate,
    schedules: Vec<v1::Schedule>,
    matching: Vec<&'a Appointment>,
    /// The number of matching appointments before those of `list`.
    skip: usize,
    list: VisitList<'a>,
}

/// Redirects to the day's list with the request's filters.
pub async fn redirect(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&context.fields.only(&FILTER_FIELDS).to_url("day"))
}

/// Lists the appointments on `date` and, for today, the earlier ones that have no outcome.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let mut query: Query = context.form()?;
    query.name = query.name.filter(|name| context.is_post() && !name.trim().is_empty());
    if context.is_post() && query.name.is_none() {
        return redirect(context).await;
    }

    let clinic = &Clinic::fetch(context).await?;
    let date = clinic.parse_date(query.date.as_deref())?;
    let schedules = clinic.schedules().await?;
    let active = clinic.active_bookings().await?;
    let disputes = disputes::render_alert(context, &active);
    let found = clinic.with_ended(active, date..=date).await?;
    let requests = Box::pin(offers::render_appointment_alert(context, &clinic.facility)).await;
    let follow_ups = Box::pin(worklist::render_links(context)).await;

    let mut matching: Vec<_> = found.all.iter().filter(|it| query.matches(&it.booking)).collect();
    matching.retain(|it| it.date == date || (date == clinic.today && it.date < date));
    matching.sort_by_key(|it| it.date < date);
    if let Some(typed) = &query.name {
        let cases = matching.iter().map(|it| &it.booking.name).collect();
        let patients = context.fetch_patients(cases).await;
        let is_match = |name| name_matches(name, typed);
        matching.retain(|it| patients.name(&it.booking.name).is_some_and(is_match));
    }

    let skip = query.skip.filter(|skip| *skip < matching.len()).unwrap_or(0);
    let shown = matching.iter().copied().skip(skip).take(ROWS_MAX).collect();
    let list = VisitList::fetch(clinic, &found, shown, query.changed).await;
    let day = Day { clinic, query, date, schedules, matching, skip, list };
    day.render(context, html! { (disputes) (requests) (follow_ups) })
}

/// Returns whether each word of `query` begins a word of `name`, ignoring case and accents.
fn name_matches(name: &str, query: &str) -> bool {
    let words: Vec<_> = name.split_whitespace().map(normalize).collect();
    let mut parts = query.split_whitespace().map(normalize);
    parts.all(|part| words.iter().any(|word| word.starts_with(&part)))
}

/// Renders the `title` of the day or week that starts on `first`, between links to its neighbours.
pub fn navigation(clinic: &Clinic<'_>, title: &str, first: LocalDate, days: i16) -> Markup {
    let context = clinic.context;
    let filters = context.fields.only(&FILTER_FIELDS).with("skip", "");
    let url = |date| filters.clone().with("date", date).to_url(&context.page);
    let [previous, next] = match days {
        1 => [t!(context, "web-clinic-previous-day"), t!(context, "web-clinic-next-day")],
        _ => [t!(context, "web-clinic-previous-week"), t!(context, "web-clinic-next-week")],
    };
    let arrow = |label, by| Button::link(html! { span.sr { (label) } }, url(add_days(first, by)));

    html! {
        div.row.grow {
            (arrow(previous, -days).icon(Icon::Back))
            h2 { (title) }
            (arrow(next, days).icon(Icon::Next))
        }
        @if !(first..add_days(first, days)).contains(&clinic.today) {
            (Button::link(t!(context, "web-clinic-go-today"), url(clinic.today)).quiet())
        }
    }
}

impl Day<'_> {
    fn render(&self, context: &RequestContext<'_>, alerts: Markup) -> PageResult {
        let Self { clinic, query, date, .. } = self;
        let title = match *date == clinic.today {
            true => t!(context, "web-ward-today-appointments"),
            false => t!(context, "web-clinic-other-day"),
        };
        // The subtitle names the filters, so that a printed copy says what it covers.
        let page = Page::new(title).layout("reception").subtitle(ui::meta(&[
            &clinic.facility.display_name,
            &ui::optional(query.practitioner.map(|number| clinic.practitioner_label(number))),
            &ui::optional(query.service.as_ref().map(|code| clinic.service_label(code))),
            &ui::optional(query.status().map(|status| visits::status_label(context, status))),
        ]));
        let page = page.actions(html! {
            // After a button in a row, the focus must not take the browser away from that row.
            @if *date == clinic.today { (check_in::form(context, None, query.changed.is_none())) }
            (Button::link(t!(context, "web-front-book"), "book").icon(Icon::Plus))
        });

        let lookup = appointments::number_field(context, "id", t!("web-ward-find-appointment"));
        let body = html! { (alerts) (self.list.notices()) div.split {
            div.column id="day" data-live { (self.lists(context)) }
            div.column.screen {
                (ui::panel(self.filter_form(context)))
                (ui::panel(html! { form action="booking" { (lookup) } }))
            }
        } };
        // A live update refetches the page's URL, which lacks the name.
        if query.name.is_none() { page.live("live") } else { page }.render(context, body)
    }

    fn lists(&self, context: &RequestContext<'_>) -> Markup {
        let Self { clinic, date, matching, list, .. } = self;
        let is_of_day = |it: &&Appointment| it.date == *date;
        let whole_day = &matching[..matching.partition_point(is_of_day)];
        let (of_day, earlier) = list.shown.split_at(list.shown.partition_point(is_of_day));
        let of_day = of_day.iter().map(|it| list.row(it, RowStyle::Full));
        let earlier = earlier.iter().map(|it| list.row(it, RowStyle::Dated));
        let head = html! {
            div.head.row {
                (navigation(clinic, &capitalize(&context.format_day(*date)), *date, 1))
                small { (visits::totals(context, whole_day)) }
                (self.menu(context))
            }
            @if whole_day.is_empty() {
                (ui::empty_state(Icon::Calendar, t!(context, "web-clinic-day-empty"), ""))
            }
        };

        html! {
            (Card::default().part(head).list(of_day))
            @if earlier.len() > 0 { (Card::new(t!(context, "web-clinic-earlier")).list(earlier)) }
            @if matching.len() > ROWS_MAX { (self.pager(context)) }
        }
    }

    fn menu(&self, context: &RequestContext<'_>) -> Markup {
        let Self { clinic, query, date, .. } = self;
        let closable = self.schedules.iter().filter(|schedule| match &query.service {
            _ if *date < clinic.today => false,
            Some(code) => code == last_segment(&schedule.service),
            None => schedule.shifts.iter().any(|it| Some(it.practitioner) == query.practitioner),
        });
        let closure = context.fields.only(&["practitioner"]).with("first_date", date);
        let closure = closure.with("set", "closure");

        let actions = html! {
            (Button::print(t!(context, "web-clinic-print")))
            (Button::link(t!(context, "web-clinic-see-week"), with("date", date).to_url("week"))
                .icon(Icon::Calendar))
            @for schedule in closable {
                @let form = closure.clone().with("service", &schedule.service);
                @let service = clinic.service_label(&schedule.service);
                (Button::link(t!(context, "web-clinic-close-day", service), form.to_url("schedule"))
                    .icon(Icon::Close))
            }
        };
        ui::action_menu(context, "day-menu", actions)
    }

    fn filter_form(&self, context: &RequestContext<'_>) -> Markup {
        let clinic = self.clinic;
        let select = |name, label: Message, mut options: Vec<(String, String)>| {
            options.insert(0, (String::new(), t!(context, "web-clinic-all").to_owned()));
            Field::select(name, context.translate(label), options).value(context.fields.text(name))
        };
        let mut people = practitioners::scheduled(&self.schedules);
        people.extend(self.query.practitioner);
        let services = clinic.services().map(|service| last_segment(&service.name));
        let services = services.map(|code| (code.to_owned(), clinic.service_label(code)));
        let statuses =
            STATUS_FILTERS.map(|(code, it)| (code.to_owned(), visits::status_label(context, it)));

        let content = html! {
            (Field::input("date", "date", t!(context, "web-ward-day")).value(self.date))
            @let people = practitioners::options(clinic, &people);
            (select("practitioner", t!("web-clinic-practitioner"), people))
            (select("service", t!("web-clinic-service"), services.collect()))
            (select("status", t!("web-clinic-status"), statuses.into()))
            (Field::text("name", t!(context, "web-clinic-name")).value(context.fields.text("name")))
            (Button::submit(t!(context, "web-clinic-filter")))
        };
        ui::form("day", Fields::default(), content)
    }

    fn pager(&self, context: &RequestContext<'_>) -> Markup {
        let total = self.matching.len();
        let last = total.min(self.skip + ROWS_MAX);
        let filters = context.fields.only(&FILTER_FIELDS).with("name", context.fields.text("name"));
        let go = |label, to| Button::submit(label).post("day", filters.clone().with("skip", to));

        html! { div.row.wrap {
            (t!(context, "web-clinic-rows-shown", first = self.skip + 1, last, total))
            @if self.skip > 0 {
                (go(t!(context, "web-clinic-rows-previous"), self.skip.saturating_sub(ROWS_MAX)))
            }
            @if last < total { (go(t!(context, "web-clinic-rows-next"), last)) }
        } }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_matches_by_word_prefixes_in_any_order() {
        let matches = |query| name_matches("José Ejemplo Peña", query);
        assert_eq!(["jose", "PEÑA jo", "pena"].map(matches), [true; 3]);
        assert_eq!(["ose", "josé ruiz"].map(matches), [false; 2]);
    }
}
