//! The ambulance crew's page, `t/TOKEN`. It needs no login, and names no patient.

use super::ended_page;
use crate::components::page::Page;
use crate::components::{datetime, layout, live};
use crate::referrals::coordination;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::request::portal::ROOT;
use crate::ui::{self, Button, Card, Facts, Icon, Notice, Tag};
use api::names::Name;
use api::v1::journey::State;
use api::v1::report_transfer_request::Step;
use api::v1::{self, ErrorReason, GetTransferResponse as Transfer};
use i18n::t;
use maud::{Html, html};
use output::tables::pathways;
use serde::Deserialize;

/// The choices for the time until the arrival, in minutes.
const ARRIVAL_MINUTES: [u32; 9] = [5, 10, 15, 20, 30, 45, 60, 120, 240];

#[derive(Deserialize)]
struct Query {
    /// The step whose time of arrival the page asks for.
    ask: Option<i32>,
    /// Whether the destination changed before the crew's report arrived.
    moved: Flag,
    live: Flag,
}

#[derive(Deserialize)]
struct Report {
    step: i32,
    booking: String,
    #[serde(default)]
    minutes: u32,
}

/// Returns the path of a crew's page.
pub fn path(token: &str) -> String {
    format!("{ROOT}t/{token}")
}

/// Shows the transfer, or records the crew's report.
pub async fn page(context: &RequestContext<'_>, token: &str) -> PageResult {
    if token.is_empty() {
        return ended_page(context);
    }

    let result =
        if context.is_post() { report(context, token).await } else { show(context, token).await };
    match result {
        // An open page follows a redirect, but takes an error for an outage.
        Err(error) if error.reason() == Some(ErrorReason::UnknownTransferLink) => {
            layout::redirect(&path(""))
        }
        result => result,
    }
}

async fn report(context: &RequestContext<'_>, token: &str) -> PageResult {
    let Report { step, booking, minutes } = context.form()?;
    let result = rpc_write!(
        context,
        Transfers.report_transfer(ReportTransferRequest {
            token: token.to_owned(),
            step,
            booking,
            minutes
        })
    );

    match result {
        Ok(_) => layout::redirect(&path(token)),
        Err(error) if error.reason() == Some(ErrorReason::ReferralMoved) => {
            layout::redirect(&with("moved", 1).to_url(&path(token)))
        }
        Err(error) => Err(error),
    }
}

async fn show(context: &RequestContext<'_>, token: &str) -> PageResult {
    let query: Query = context.form()?;
    let transfer =
        rpc!(context, Transfers.get_transfer(GetTransferRequest { token: token.to_owned() }))?;
    if query.live.is_set() {
        return live::resource_stream(context, Name::Referral(transfer.referral_id).to_string());
    }

    let screen = Screen { context, transfer: &transfer, path: path(token) };
    let content = match &transfer.destination {
        _ if screen.state() == State::Received => screen.received(),
        _ if transfer.called_off => screen.stop(
            t!(context, "web-transfer-called-off"),
            t!(context, "web-transfer-called-off-advice"),
        ),
        None => screen
            .stop(t!(context, "web-transfer-no-bed"), t!(context, "web-transfer-no-bed-advice")),
        Some(destination) => match transfer.crew.as_ref().required("crew")? {
            crew if crew.unconfirmed => screen.redirected(destination),
            crew => screen.under_way(destination, crew, &query),
        },
    };

    let title = t!(context, "web-desk-referral-id", id = transfer.referral_id);
    let stream = with("live", 1).to_url(&screen.path);
    let page = Page::new(&title).layout("crew").own_heading().live(&stream).script("sound.js");
    page.render(context, html! { div id="transfer" data-live { (content) } })
}

struct Screen<'a> {
    context: &'a RequestContext<'a>,
    transfer: &'a Transfer,
    path: String,
}

impl Screen<'_> {
    fn fields(&self, step: Step) -> Fields {
        with("step", step as i32).with("booking", &self.transfer.booking)
    }

    fn state(&self) -> State {
        self.transfer.journey.map_or(State::Unspecified, |journey| journey.state())
    }

    fn received(&self) -> Html {
        let context = self.context;
        html! { div.column.pad {
            h1 { (t!(context, "web-desk-referral-id", id = self.transfer.referral_id)) }
            (Notice::success(t!(context, "web-transfer-received"))
                .advice(t!(context, "web-transfer-received-advice")))
            (self.calls(false))
        } }
    }

    /// Renders the page of a crew that has nowhere to go.
    fn stop(&self, title: &str, advice: &str) -> Html {
        let number = t!(self.context, "web-desk-referral-id", id = self.transfer.referral_id);
        html! { div.column.dark data-alarm {
            div.takeover role="alert" {
                h1.row { (Icon::Warning) (title) } p { b { (advice) } (number) }
            }
            div.column.pad { (self.calls(true)) }
        } }
    }

    /// Renders a new or restored destination, which stays until the crew confirms it.
    fn redirected(&self, destination: &v1::FacilityContact) -> Html {
        let context = self.context;
        let id = self.transfer.referral_id;
        let (title, caption, confirm) = if self.transfer.resumed {
            let caption = t!(context, "web-desk-referral-id", id);
            (t!("web-transfer-resumed"), caption, t!("web-transfer-confirm-resumed"))
        } else {
            let caption = t!(context, "web-transfer-new-destination-of", id);
            (t!("web-transfer-redirected"), caption, t!("web-transfer-confirm"))
        };
        let confirm = Button::submit(context.translate(confirm)).icon(Icon::Ok);

        html! { div.column.dark data-alarm {
            div.takeover role="alert" {
                h1.row { (Icon::Warning) (context.translate(title)) }
                @if self.transfer.resumed {
                    p { b { (t!(context, "web-transfer-resumed-advice")) } }
                }
                @if let Some(former) = &self.transfer.former_destination {
                    p { b { (t!(context, "web-transfer-not-there", name = &former.display_name)) } }
                }
            }
            div.column.pad {
                (self.doubt())
                (self.destination_card(destination, &caption))
                (confirm.main().giant().post(&self.path, self.fields(Step::Confirmed)))
                small.n { (t!(context, "web-transfer-cannot-go")) }
                (self.calls(false))
            }
        } }
    }

    fn under_way(&self, destination: &v1::FacilityContact, crew: &v1::Crew, query: &Query) -> Html {
        let Self { context, transfer, .. } = self;
        let hour = |time| datetime::format_hour(time, &destination.time_zone);
        let step = |label: &str, time: Option<_>| ui::Step {
            label: label.to_owned(),
            note: ui::optional(time.map(hour)),
        };
        let steps = [
            step(t!(context, "web-transfer-step-assigned"), crew.issue_time),
            step(t!(context, "web-transfer-step-departure"), crew.depart_time),
            step(
                t!(context, "web-transfer-step-arrival"),
                crew.door_time.or(transfer.announced_time),
            ),
        ];
        let current = if crew.door_time.is_some() { 3 } else { 1 + usize::from(transfer.departed) };
        let caption = match transfer.travel_seconds.filter(|_| !transfer.departed) {
            Some(seconds) => {
                let duration = datetime::format_duration(seconds.div_ceil(60).max(1));
                t!(context, "web-transfer-destination-at", duration)
            }
            None => t!(context, "web-transfer-destination").to_owned(),
        };

        html! { div.column.pad {
            div.row.between {
                p.chips {
                    (ui::triage(*context, transfer.urgency))
                    @if transfer.pathway != 0 {
                        (Tag::good(context.cell_text(pathways::pathway(transfer.pathway))))
                    }
                }
                h1.right {
                    (coordination::crew_name(context, crew)) " "
                    small { (t!(context, "web-desk-referral-id", id = transfer.referral_id)) }
                }
            }
            (ui::steps(&steps, current))
            @if query.moved.is_set() { (Notice::warning(t!(context, "web-transfer-moved"))) }
            (self.doubt())
            (self.destination_card(destination, &caption))
            (self.actions(crew, query.ask.and_then(|it| Step::try_from(it).ok())))
            (self.calls(false))
        } }
    }

    fn doubt(&self) -> Html {
        html! { @if self.transfer.in_doubt {
            (Notice::error(t!(self.context, "web-transfer-in-doubt"))
                .advice(t!(self.context, "web-transfer-in-doubt-advice")))
        } }
    }

    fn destination_card(&self, destination: &v1::FacilityContact, caption: &str) -> Card {
        let Self { context, transfer, .. } = self;
        let entrance = match destination.entrance.as_str() {
            "" => html! { (t!(context, "web-transfer-no-entrance")) },
            entrance => html! { b { (entrance) } },
        };
        let ward = html! {
            (context.kind_label(transfer.ward_kind))
            @if transfer.over_capacity { ". " (t!(context, "web-regulation-over-capacity")) }
        };
        let facts = Facts::default()
            .with(t!(context, "web-transfer-entrance"), entrance)
            .with(t!(context, "web-transfer-ward"), ward);
        let map = destination.position.map(|position| {
            Button::link(t!(context, "web-transfer-open-map"), map_url(context, position))
                .icon(Icon::Pin)
        });

        Card::default()
            .part(html! { div.pad.stack.tight {
                small { (caption) }
                h2 { (destination.display_name) }
                p.soft { (destination.address) }
            } })
            .part(facts.rows())
            .body(html! {
                (ui::optional(map))
                @let label = t!(context, "web-regulation-hospital");
                (ui::optional(Button::call_named(label, &destination.telephone)))
            })
    }

    fn actions(&self, crew: &v1::Crew, asked: Option<Step>) -> Html {
        let Self { context, transfer, path } = self;
        let post = |button: Button, step| button.post(path, self.fields(step));
        let ask = |label, step: Step| Button::link(label, with("ask", step as i32).to_url(path));
        if crew.door_time.is_some() {
            let undo = Button::submit(t!(context, "web-transfer-not-at-door")).icon(Icon::Undo);
            return html! {
                (Notice::success(t!(context, "web-transfer-at-door"))
                    .advice(t!(context, "web-transfer-at-door-advice")))
                (post(undo, Step::NotAtDoor))
            };
        }
        if let Some(step @ (Step::Departed | Step::Delayed)) = asked {
            let back = Button::link(t!(context, "web-back"), path).icon(Icon::Back);
            return html! { (self.arrival_question(step)) (back) };
        }

        let arrived = Button::submit(t!(context, "web-transfer-arrived"));
        let delayed = ask(t!(context, "web-transfer-delay"), Step::Delayed);
        let label = t!(context, "web-transfer-depart");
        let emphasise = |button: Button| button.icon(Icon::Ambulance).main().giant();

        html! { @if transfer.departed {
            // A change of destination clears the announced arrival.
            @if transfer.announced_time.is_none() { (self.arrival_question(Step::Departed)) }
            (post(arrived.icon(Icon::Pin).main().giant(), Step::AtDoor))
            (delayed)
            @let undo = Button::submit(t!(context, "web-transfer-not-departed"));
            (post(undo.icon(Icon::Undo).quiet(), Step::NotDeparted))
        } @else {
            @if let Some(seconds) = transfer.travel_seconds {
                @let minutes = seconds.div_ceil(60).max(1);
                @let fields = self.fields(Step::Departed).with("minutes", minutes);
                (emphasise(Button::submit(label)).post(path, fields))
            } @else {
                (emphasise(ask(label, Step::Departed)))
            }
            div.cols.tight { (post(arrived, Step::AtDoor)) (delayed) }
        } }
    }

    fn arrival_question(&self, step: Step) -> Card {
        let answers = ARRIVAL_MINUTES.map(|minutes| (minutes, datetime::format_duration(minutes)));
        Card::new(t!(self.context, "web-transfer-ask-arrival")).body(ui::answer_form(
            &self.path,
            self.fields(step),
            "minutes",
            answers,
        ))
    }

    /// Renders the telephones of the regulation centre and the sender.
    fn calls(&self, are_urgent: bool) -> Html {
        let Self { context, transfer, .. } = self;
        let contacts = [
            (t!(context, "web-transfer-centre"), &transfer.centre),
            (t!(context, "web-transfer-origin"), &transfer.origin),
        ];
        let buttons = contacts
            .into_iter()
            .filter_map(|(label, it)| Button::call_named(label, &it.as_ref()?.telephone));

        html! { @if are_urgent {
            @for (index, button) in buttons.enumerate() { (button.main_if(index == 0).large()) }
        } @else {
            p.row.wrap.center { @for button in buttons { (button.quiet()) } }
        } }
    }
}

/// Returns the URL that opens the phone's own map. An iPhone does not know the `geo` scheme.
fn map_url(context: &RequestContext<'_>, position: v1::Position) -> String {
    let point = format!("{:.6},{:.6}", position.latitude, position.longitude);
    let agent = context.header("user-agent");
    if agent.contains("iPhone") || agent.contains("iPad") {
        format!("maps://?daddr={point}")
    } else {
        format!("geo:{point}?q={point}")
    }
}
