//! One consultation: the patient's page, with all that the doctor can order and the visit's end.

use super::queue::is_own_consultation;
use super::{LIST_PAGE, refer, step_fields};
use crate::components::patients::boxed_reason;
use crate::components::staff::login_resource;
use crate::components::{datetime, layout};
use crate::patient::{self, PageParts};
use crate::request::calls::linearizable;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Card, Drawer, Facts, Icon, Item, Tag};
use crate::ward::clinic::agenda::check_in::find_by_number;
use crate::ward::clinic::agenda::visits::describe_status;
use crate::ward::clinic::contacts::format_number;
use crate::ward::clinic::period::{Appointment, Clinic, add_days};
use crate::{care, referrals};
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status, ErrorReason};
use i18n::{Message, t};
use maud::{Html, html};

/// The panels, each with its value of the `panel` field.
const PANELS: [(&str, Message, Icon); 4] = [
    ("refer", t!("web-consulting-refer"), Icon::Swap),
    ("study", t!("web-consulting-order-study"), Icon::Flask),
    ("prescribe", t!("web-consulting-prescribe"), Icon::Pill),
    ("follow-up", t!("web-consulting-follow-up"), Icon::Calendar),
];

/// The intervals that are offered for the next visit.
const FOLLOW_UP_WEEKS: [i16; 5] = [1, 2, 4, 8, 12];

/// Renders the consultation of the booking in the `visit` field, or of the request's case.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let clinic = &Clinic::fetch(context).await?;
    if let Some(id) = context.fields.parsed("visit") {
        return open(context, &find_by_number(clinic, id, linearizable()).await?);
    }

    let case = patient::require_case(context)?;
    let visit = match case.0.parsed("visit") {
        Some(id) => match find_by_number(clinic, id, linearizable()).await {
            Err(error) if error.reason() == Some(ErrorReason::Forgotten) => None,
            booking => clinic.appointments([booking?]).all.pop(),
        },
        None => None,
    };
    let fields = context.fields.only(&["case", "practitioner"]);

    let mut side = None;
    if let Some((name, title, _)) = PANELS.iter().find(|it| it.0 == context.fields.text("panel")) {
        let form = fields.clone().with("panel", name);
        let content = match *name {
            "refer" => match Box::pin(refer::panel(context, &case, form)).await? {
                refer::Outcome::Form(form) => form,
                refer::Outcome::Sent(id) => {
                    return layout::redirect(&fields.with("referred", id).to_url("consultation"));
                }
            },
            "study" => Box::pin(care::order_form(context, &case.person())).await?,
            "prescribe" => Box::pin(care::prescribe(context, &case.person(), form)).await?,
            _ => follow_up(clinic, &case, visit.as_ref()),
        };
        let title = context.translate(*title);
        let close_url = &fields.to_url("consultation");
        side = Some(Drawer { title, close_url, facts: Facts::default(), content }.render(context));
    }

    let lead = html! {
        @if let Some(id) = context.fields.parsed::<u64>("referred") {
            (Box::pin(refer::confirmation(context, id)).await)
        }
        (Box::pin(orders_card(clinic, visit.as_ref(), &fields)).await)
    };
    let actions = steps(context, visit.as_ref().map(|it| &it.booking), side.is_none());
    let parts = PageParts { title: t!(context, "web-consulting-title"), actions, lead, side };
    Box::pin(patient::render_with(context, &case, Some(parts))).await
}

/// Opens a case for a visit's patient. A visit without a patient has only its steps.
fn open(context: &RequestContext<'_>, booking: &v1::Commitment) -> PageResult {
    let mark = format_number(context, &booking.name);
    if booking.person.is_empty() {
        let advice = ui::panel(t!(context, "web-consulting-no-patient"));
        return context.page(&mark, html! { (advice) (steps(context, Some(booking), true)) });
    }

    let case = Case::find_by_person(context, &booking.person)
        .unwrap_or_else(|| Case::new(context, &booking.person))
        .with("mark", &mark)
        .with("visit", &booking.id.to_string());
    case.save(context);
    let list = context.fields.text("practitioner");
    layout::redirect(&case.query().with("practitioner", list).to_url("consultation"))
}

/// Renders the buttons that begin, leave or end the visit.
fn steps(context: &RequestContext<'_>, booking: Option<&v1::Commitment>, is_main: bool) -> Html {
    let list = context.fields.only(&["practitioner"]).to_url(LIST_PAGE);
    let list = Button::link(t!(context, "web-consulting-back-to-list"), list).quiet();
    let Some(booking) = booking.filter(|it| it.status() == Status::Arrived) else {
        return html! { div.row.screen { (list) } };
    };

    let button = |label: Message| Button::submit(context.translate(label));
    let post = |it: Button, step| it.post("consult", step_fields(context, booking.id, step));
    html! { div.row.wrap.screen {
        (list)
        @if is_own_consultation(context, booking) {
            (post(button(t!("web-consulting-send-back")), "send-back"))
            (post(button(t!("web-consulting-finish")).icon(Icon::Ok).main_if(is_main), "finish"))
        } @else if booking.consultation_time.is_some() {
            (post(button(t!("web-consulting-take-over")).main_if(is_main), "take-over"))
        } @else {
            (post(button(t!("web-consulting-call")).main_if(is_main), "call"))
        }
    } }
}

/// Renders why the patient has come, and the links to the panels.
async fn orders_card(clinic: &Clinic<'_>, visit: Option<&Appointment>, fields: &Fields) -> Html {
    let context = clinic.context;
    let links = html! { div.chips { @for (name, title, icon) in PANELS {
        @let url = fields.clone().with("panel", name).to_url("consultation");
        (Button::link(context.translate(title), url).icon(icon))
    } } };
    let Some(visit) = visit else { return ui::panel(links) };

    let booking = &visit.booking;
    let patients = context.fetch_patients(vec![&booking.name]).await;
    let reason = ui::optional(
        patients.summary(&booking.name).map(|it| boxed_reason(&context.reason_for_care(it))),
    );
    let other = booking.consultation_author.filter(|_| !is_own_consultation(context, booking));
    let other = Vec::from_iter(other.as_ref().map(login_resource));
    let names = context.fetch_staff_names(other.clone()).await;
    let colleague = ui::optional(other.first().and_then(|it| names.get(it)).map(|it| &it.text));
    let referral = booking.referral.number().map(|id| {
        html! { a href=(referrals::url(id)) { (t!(context, "web-ward-referral-id", id)) } }
    });

    let hour = datetime::format_hour(visit.start, &booking.time_zone);
    let card = Card::new(t!(context, "web-consulting-visit-at", hour))
        .aside(html! { (colleague) " " (Tag::plain(describe_status(context, visit))) })
        .body(html! { (ui::meta(&[&reason, &ui::optional(referral)])) (links) });
    html! { (card) }
}

/// Offers the days on which to open the agenda for the patient's next visit.
fn follow_up(clinic: &Clinic<'_>, case: &Case, visit: Option<&Appointment>) -> Html {
    let context = clinic.context;
    let mut fields = case.query();
    if let Some(Appointment { booking, .. }) = visit {
        fields = fields
            .with("service", booking.service.code())
            .with_some("practitioner", Some(booking.practitioner).filter(|number| *number > 0));
    }

    let rows = FOLLOW_UP_WEEKS.map(|weeks| {
        let date = add_days(clinic.today, 7 * weeks);
        let url = fields.clone().with("date", date).to_url("day");
        Item::link(t!(context, "web-consulting-in-weeks", weeks), url)
            .meta(&[&context.format_day(date)])
    });
    let other = Item::link(t!(context, "web-consulting-other-day"), fields.to_url("day"));
    html! {
        (Card::default().list(rows.into_iter().chain([other])))
        small { (t!(context, "web-consulting-series-hint")) }
    }
}
