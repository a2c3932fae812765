//! The agenda's heading, counts and filters.

use super::query::STATUS_FILTERS;
use super::{Agenda, Panel, check_in, search_fields, visits};
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Facts, Field, Icon, TabLink};
use crate::ward::clinic::period::{Appointment, add_days};
use crate::ward::clinic::{close_day, practitioners};
use api::names::NameField;
use api::v1::CommitmentStatus as Status;
use i18n::{Message, t};
use maud::{Html, html};

/// Renders the switch between the day's grid, its list and the week.
pub fn view_switch(context: &RequestContext<'_>, fields: &Fields, is_list: bool) -> Html {
    let fields = fields.only(&["date", "practitioner", "service", "case", "move"]);
    let list = fields.clone().with("view", "list");
    let is_week = context.page == "week";

    let links = [
        TabLink::new(t!(context, "web-ward-day"), fields.to_url("day"), !is_list && !is_week),
        TabLink::new(t!(context, "web-agenda-list"), list.to_url("day"), is_list),
        TabLink::new(t!(context, "web-ward-tab-week"), fields.to_url("week"), is_week),
    ];
    ui::view_switch(t!(context, "web-agenda-view"), links)
}

/// Renders the date, the links to other days and views, and the day's actions.
pub(super) fn heading(agenda: &Agenda<'_>, title: &str, all: &[Appointment]) -> Html {
    let Agenda { context, clinic, date, query, .. } = agenda;
    let fields = agenda.fields().with("skip", "");
    let url = |date| fields.clone().with("date", date).to_url("day");
    let arrow = |label, by| Button::link(html! { span.sr { (label) } }, url(add_days(*date, by)));
    let walk_in = fields.only(&["practitioner", "service", "case"]).with("panel", "walk-in");

    let is_waiting = |it: &&Appointment| {
        it.date == *date
            && it.booking.status() == Status::Arrived
            && it.booking.consultation_time.is_none()
    };
    let count = all.iter().filter(is_waiting).count();
    let waiting = agenda.filters().with("skip", "").with("status", "waiting").to_url("day");
    let waiting = Button::link(html! { b { (t!(context, "web-agenda-waiting", count)) } }, waiting);

    html! { div.heading {
        div.row.tight id="title" data-live {
            (arrow(t!(context, "web-clinic-previous-day"), -1).icon(Icon::Back))
            (arrow(t!(context, "web-clinic-next-day"), 1).icon(Icon::Next))
            h1 { (title) }
        }
        (view_switch(context, &fields, query.is_list()))
        @if *date != clinic.today {
            (Button::link(t!(context, "web-clinic-go-today"), url(clinic.today)).quiet())
        }
        div.end id="waiting" data-live { @if count > 0 { (waiting.icon(Icon::People).quiet()) } }
        (Button::link(t!(context, "web-agenda-walk-in"), walk_in.to_url("day")).icon(Icon::Plus))
        @if *date <= clinic.today {
            (Button::link(t!(context, "web-close-day-title"), close_day::url(&fields)))
        }
        (menu(agenda))
    } }
}

fn menu(agenda: &Agenda<'_>) -> Html {
    let context = agenda.context;
    let open = |label, panel| Button::link(label, agenda.panel_url(panel));
    let filter = agenda.fields().with("panel", "filter").to_url("day");

    let actions = html! {
        (Button::link(t!(context, "web-agenda-filter"), filter).icon(Icon::Calendar))
        (next_free_link(agenda).icon(Icon::Find))
        (open(t!(context, "web-agenda-absence"), "absence").icon(Icon::Pause))
        (Button::link(t!(context, "web-import-appointments-link"), "import?sheet=appointments")
            .icon(Icon::Document))
        @if agenda.query.is_list() { (Button::print(t!(context, "web-clinic-print"))) }
    };
    ui::action_menu(context, "day-menu", actions)
}

/// Returns the link to the first later day that has a free slot.
pub(super) fn next_free_link(agenda: &Agenda<'_>) -> Button {
    let fields = agenda.fields().only(&["date", "practitioner", "service", "case", "move"]);
    let url = fields.with("next_free", 1).to_url("day");
    Button::link(t!(agenda.context, "web-agenda-next-free"), url)
}

/// Renders the scanner's box, the filters in use, and the work that is left over.
pub(super) fn render(agenda: &Agenda<'_>, panel: &Panel, all: &[Appointment]) -> Html {
    let Agenda { context, clinic, query, .. } = agenda;
    let stranded =
        all.iter().filter(|it| it.booking.stranded || it.booking.study_needs_rebooking).count();
    let is_overdue = |it: &&Appointment| it.date < clinic.today && it.booking.end_time.is_none();
    let count = all.iter().filter(is_overdue).count();
    let overdue = agenda.filters().with("view", "list").to_url("day") + "#earlier";
    let warning = |text: String, url: String| Button::link(text, url).icon(Icon::Warning).quiet();

    let filters: Vec<_> = [
        query.practitioner.map(|number| clinic.practitioner_label(number)),
        query.service.as_ref().map(|code| clinic.service_label(code)),
        query.status().map(|status| visits::status_label(context, status)),
    ]
    .into_iter()
    .flatten()
    .collect();
    let unfiltered = agenda.fields().only(&["date", "view", "case", "move"]).to_url("day");

    html! { div.head.row.wrap {
        @if !matches!(panel, Panel::Form(_)) && agenda.moving.is_none() {
            (check_in::form(agenda, panel))
        }
        @if !filters.is_empty() {
            b { (filters.join(", ")) } " "
            (Button::link(t!(context, "web-agenda-show-all"), unfiltered).quiet())
        }
        div.row.wrap.end id="pending" data-live {
            @if stranded > 0 {
                @let text = t!(context, "web-clinic-to-reschedule", stranded);
                (warning(text, agenda.panel_url("stranded")))
            }
            @if count > 0 && agenda.date == clinic.today && !query.is_list() {
                (warning(t!(context, "web-agenda-overdue", count), overdue))
            }
        }
    } }
}

/// Returns the form that chooses a date and filters.
pub(super) fn filter_panel(agenda: &Agenda<'_>) -> Panel {
    let Agenda { context, clinic, .. } = agenda;
    let select = |name, label: Message, mut options: Vec<(String, String)>| {
        options.insert(0, (String::new(), t!(context, "web-clinic-all").to_owned()));
        Field::select(name, context.translate(label), options).value(context.fields.text(name))
    };
    let mut people = practitioners::scheduled(&agenda.schedules);
    people.extend(agenda.query.practitioner);
    let people = practitioners::options(clinic, &people);
    let services = clinic
        .services()
        .map(|service| service.name.code())
        .map(|code| (code.to_owned(), clinic.service_label(code)));
    let statuses =
        STATUS_FILTERS.map(|(code, it)| (code.to_owned(), visits::status_label(context, it)));

    let date = Field::input("date", "date", t!(context, "web-ward-day"));
    let content = html! {
        (date.value(agenda.date).autofocus(true))
        (select("practitioner", t!("web-clinic-practitioner"), people))
        (select("service", t!("web-clinic-service"), services.collect()))
        @if agenda.query.is_list() {
            (select("status", t!("web-clinic-status"), statuses.into()))
            (Field::text("name", t!(context, "web-clinic-name")))
        }
        (ui::action_bar(Button::submit(t!(context, "web-clinic-filter")).main()))
    };
    let kept = search_fields(context).with_some("view", agenda.query.is_list().then_some("list"));
    let form = ui::form("day", kept, content);
    Panel::Form(agenda.drawer(t!(context, "web-agenda-filter"), Facts::default(), form))
}
