//! A doctor's list: who is next, who is still to come, and the new results.

use super::queue::Queue;
use super::{LIST_PAGE, step_fields, visit_url};
use crate::components::page::Page;
use crate::components::patients::reason_start;
use crate::components::staff::login_resource;
use crate::components::{datetime, layout};
use crate::referrals::worklist;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Icon, Item, NextStep, Notice, Tag};
use crate::ward::clinic::agenda::visits::describe_status;
use crate::ward::clinic::contacts::Contacts;
use crate::ward::clinic::period::{Appointment, Clinic};
use crate::ward::clinic::practitioners;
use crate::ward::offers;
use api::names::Name;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, ToHtml, html};

/// Renders the list.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let queue = Box::pin(Queue::fetch(context)).await?;
    let clinic = &queue.clinic;
    let finished = context.fields.parsed("finished").map(|id| (id, Name::Booking(id).to_string()));
    let records = queue.visits.iter().map(|it| &it.booking.name);
    let records = records.chain(finished.iter().map(|(_, name)| name)).collect();
    let contacts = Contacts::fetch_names(clinic, records).await;
    let results = Box::pin(crate::care::new_results(context, queue.practitioner)).await?;
    let requests = Box::pin(offers::render_appointment_alert(context, &clinic.facility)).await;
    let follow_ups = Box::pin(worklist::render_links(context)).await;

    let of = |is_wanted: fn(&v1::Commitment) -> bool| -> Vec<_> {
        queue.visits.iter().filter(|it| is_wanted(&it.booking)).collect()
    };
    let current = queue.current().map(|it| it.booking.id);
    let mut inside = of(|it| it.consultation_time.is_some());
    inside.retain(|it| Some(it.booking.id) != current);
    let card = |title, visits: Vec<&Appointment>| {
        let rows = visits.iter().map(|it| row(&contacts, it));
        ui::optional((!visits.is_empty()).then(|| Card::new(title).counted_list(rows)))
    };

    let body = html! {
        div.reminders.screen { (requests) (follow_ups) }
        @if let Some((id, name)) = &finished {
            @let text = t!(context, "web-consulting-finished", name = contacts.title(name));
            (ui::undo(context, text, "consult", step_fields(context, *id, "reopen")))
        }
        div.split {
            div.column id="turns" data-live {
                @if queue.lacks_ended {
                    (Notice::warning(t!(context, "web-clinic-ended-unavailable")))
                }
                (next_step(&queue, &contacts))
                (card(t!(context, "web-consulting-waiting"), queue.waiting()))
                (card(t!(context, "web-consulting-inside"), inside))
                @let expected = of(|it| it.status() == Status::Booked);
                (card(t!(context, "web-consulting-expected"), expected))
                (card(t!(context, "web-consulting-done"), of(|it| it.end_time.is_some())))
            }
            div.column { div.column id="results" data-live { (results) } (chooser(&queue)) }
        }
    };

    let close = Fields::default().with_some("practitioner", queue.practitioner).to_url("close-day");
    let owner = match queue.practitioner {
        Some(number) => clinic.practitioner_label(number),
        None => t!(context, "web-consulting-everyone").to_owned(),
    };
    Page::new(t!(context, "web-consulting-title"))
        .wide()
        .subtitle(ui::meta(&[&owner, &capitalize(&context.format_day(clinic.today))]))
        .actions(Button::link(t!(context, "web-close-day-title"), close))
        .live("live")
        .render(context, body)
}

fn next_step(queue: &Queue<'_>, contacts: &Contacts<'_>) -> Html {
    let context = queue.clinic.context;
    let (turn, visit, action) = match (queue.current(), queue.waiting().first()) {
        (Some(visit), _) => {
            let url = visit_url(context, visit.booking.id);
            let open = Button::link(t!(context, "web-consulting-continue"), url).main().large();
            (t!(context, "web-consulting-current"), visit, open.to_html())
        }
        (None, Some(visit)) => {
            let call = Button::submit(t!(context, "web-consulting-call-next")).main().large();
            let fields = context.fields.only(&["practitioner"]).with("step", "next");
            (t!(context, "web-consulting-next"), *visit, call.post("consult", fields))
        }
        (None, None) => {
            let title = t!(context, "web-consulting-nobody");
            let advice = t!(context, "web-consulting-nobody-hint");
            return ui::panel(ui::empty_state(Icon::People, title, advice));
        }
    };

    let title = &contacts.title(&visit.booking.name);
    NextStep { turn, title, detail: facts(contacts, visit), action }.to_html()
}

/// Renders a patient's age and why they have come.
fn facts(contacts: &Contacts<'_>, visit: &Appointment) -> Html {
    let context = contacts.clinic.context;
    let summary = contacts.patients.summary(&visit.booking.name);
    let age = ui::optional(summary.map(|it| context.age_and_sex(it)));
    let reason = ui::optional(summary.map(|it| reason_start(&context.reason_for_care(it))));
    ui::meta(&[&age, &reason, &contacts.number(&visit.booking.name)])
}

fn row(contacts: &Contacts<'_>, visit: &Appointment) -> Item {
    let context = contacts.clinic.context;
    let booking = &visit.booking;
    let name = contacts.title(&booking.name);
    let button = |label: &str| Button::submit(html! { (label) span.sr { ": " (name) } });

    let title = match booking.end_time {
        None => html! { a href=(visit_url(context, booking.id)) { (name) } },
        Some(_) => name.to_html(),
    };
    let action = match booking.status() {
        Status::Arrived if booking.consultation_time.is_none() => {
            let call = button(t!(context, "web-consulting-call"));
            call.post("consult", step_fields(context, booking.id, "call"))
        }
        Status::Booked | Status::Arrived => html! {},
        _ => {
            let open = button(t!(context, "web-agenda-open-patient")).quiet();
            crate::patient::open_button(open, &booking.person)
        }
    };

    Item::new(title)
        .detail(facts(contacts, visit))
        .lead(html! { time { (datetime::format_hour(visit.start, &booking.time_zone)) } })
        .end(Tag::plain(describe_status(context, visit)))
        .end(action)
}

/// Asks once which list is the user's, and lets them see a colleague's.
fn chooser(queue: &Queue<'_>) -> Html {
    let context = queue.clinic.context;
    if queue.practitioners.is_empty() {
        return html! {};
    }

    let own = queue.name.as_ref().and_then(|name| name.practitioner);
    let is_linked = own.is_some_and(|number| queue.practitioners.contains(&number));
    let mut options = vec![("0".to_owned(), t!(context, "web-consulting-everyone").to_owned())];
    options.extend(practitioners::options(&queue.clinic, &queue.practitioners));
    let content = html! {
        (Field::select("practitioner", t!(context, "web-clinic-practitioner"), options)
            .value(queue.practitioner.unwrap_or(0)))
        div.chips {
            (Button::submit(t!(context, "web-consulting-mine")).value("mine", 1))
            (Button::submit(t!(context, "web-consulting-view-only")).quiet())
        }
    };

    let title =
        if is_linked { t!("web-consulting-other-list") } else { t!("web-consulting-which") };
    let form = ui::form(LIST_PAGE, Fields::default(), content);
    ui::disclosure("list", context.translate(title), !is_linked, form)
}

/// Shows the chosen list or, with the field `mine`, makes it the user's on every device.
pub async fn choose_practitioner(context: &RequestContext<'_>) -> PageResult {
    let number: u32 = context.required_field("practitioner")?;
    if !context.fields.has("mine") {
        return layout::redirect(&with("practitioner", number).to_url(LIST_PAGE));
    }

    let name = login_resource(context.caller.author.as_ref().required("author")?);
    let text = own_name(context, &name, number).await?;
    let display_name =
        Some(v1::DisplayName { text, room: String::new(), practitioner: Some(number) });
    rpc_write!(context, Staff.put_display_name(PutDisplayNameRequest { name, display_name }))?;
    layout::redirect(LIST_PAGE)
}

/// Returns the user's display name. A login without one takes its practitioner's.
async fn own_name(
    context: &RequestContext<'_>,
    login: &str,
    number: u32,
) -> Result<String, PageError> {
    let names = vec![login.to_owned()];
    let mut found = rpc!(context, Staff.get_display_names(GetDisplayNamesRequest { names }))?;
    Ok(match found.display_names.remove(login) {
        Some(name) => name.text,
        None if number == 0 => String::new(),
        None => Clinic::fetch(context).await?.practitioner_label(number),
    })
}
