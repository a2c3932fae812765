//! A referral's page at the desk: the sender's alerts, next task and other actions.

use super::{
    destination, ended_emergency, pathways, patient, referral, summary, ward_call, worklists,
};
use crate::components::page::Page;
use crate::components::pathway::render_plan;
use crate::components::{booking, datetime, layout};
use crate::referrals::next_step::Task;
use crate::referrals::page::{PortalParts, ReferralView};
use crate::referrals::{assignment, closing, coordination, status};
use crate::referrals::{seen_etag, seen_fields};
use crate::regulation;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Flag, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Icon, Notice, Tag};
use api::convert::need::is_outside_age_group;
use api::names::{Name, NameField};
use api::v1::{self, BedAlert, ErrorReason, ReferralStage as Stage, Triage};
use i18n::t;
use input::values::need::ParsedNeed;
use maud::{Html, html};
use output::tables::labels;
use serde::Deserialize;

/// The choices offered for the patient's remaining travel time, in minutes.
const TRAVEL_MINUTES: [u16; 6] = [15, 30, 60, 120, 240, 480];

#[derive(Deserialize)]
struct Query {
    id: u64,
    /// The form to show in place of the referral.
    form: Option<String>,
    /// The treatment that the clerk saw at the hospital that they chose.
    #[serde(default)]
    tier: i32,
    missed: Flag,
    outdated: Flag,
    kept: Flag,
    /// Whether the referral changed before the clerk's own change arrived.
    moved: Flag,
    /// The triage level with which the clerk repeated the referral.
    sent: Option<i32>,
}

/// Renders a referral, or one of its forms.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let mut item = referral::fetch(context, query.id).await?;
    update_basis(context, &mut item).await;
    let mut view = Box::pin(ReferralView::fetch(context, item)).await?;

    let is_sender = view.item.origin == context.caller.facility;
    let parts = if assignment::has_case(context, &view.item) && !is_sender {
        regulation::referral_parts(context, &view.item)
    } else if is_receiving_desk(context, &view.item) {
        let link = booking_link(&view.item, t!(context, "web-desk-see-booking"));
        let is_here =
            view.receiver() == context.caller.facility && view.item.stage() < Stage::Returned;
        PortalParts { menu: ui::optional(link.filter(|_| is_here)), ..PortalParts::default() }
    } else {
        view.alias = patient::fallback_name(context, &view.item.person);
        if let Some(name) = &query.form
            && let Some((title, form)) = find_form(context, &view.item, name)
        {
            return view.form_page(context, title, Card::new(title).id(name).body(form));
        }
        let preferred: Vec<_> = Box::pin(pathways::preferred_capabilities(context, &view.item))
            .await
            .into_iter()
            .flatten()
            .collect();
        sender_parts(context, &view, render_alerts(context, &view, &query, &preferred))
    };
    view.load_history_and_files(context).await;

    let title = referral::number(context, &view.item);
    let stream = with("of", "referral").with("id", query.id).to_url("live");
    let page = Page::new(&title).layout("case").own_heading().live(&stream);
    worklists::page_with_alerts(context, page, &view.item.name, view.render(context, parts)).await
}

/// Whether another facility sent the referral, and the clerk neither made it nor attends its
/// patient.
fn is_receiving_desk(context: &RequestContext<'_>, item: &v1::Referral) -> bool {
    let own = context.caller.facility.as_str();
    let is_from_elsewhere = !item.origin.is_empty() && item.origin != own;
    let was_asked = item.offers.iter().any(|offer| offer.service.facility_name() == own);
    is_from_elsewhere
        && was_asked
        && item.author != context.caller.author
        && context.subject_key.is_empty()
}

/// Copies the current legal basis of the hold or booking to the offer that it came from. The
/// offer's own basis may be outdated, since the patient may have consented later.
async fn update_basis(context: &RequestContext<'_>, item: &mut v1::Referral) {
    let Some(id) = item.commitment.number() else { return };
    let has_place = |offer: &&mut v1::Offer| offer.commitment.number() == Some(id);
    let Some(offer) = item.offers.iter_mut().rfind(has_place) else { return };
    let response = context.fetch_booking(&item.commitment, linearizable()).await;
    if let Some(commitment) = context
        .optional(t!("web-unavailable-booking"), response)
        .and_then(|response| response.commitment)
    {
        offer.basis = commitment.basis;
    }
}

fn sender_parts(context: &RequestContext<'_>, view: &ReferralView, alerts: Html) -> PortalParts {
    let item = &view.item;
    let mut call = ward_call::task(context, view);
    let urgent_call = call.take_if(|call| call.is_urgent);
    let remarks = html! {
        @if let (Some(current), None) = (&item.acknowledgement, &urgent_call) {
            p { (ward_call::tag(context, current)) }
        }
        @if let (Some(time), Some(_)) = (item.announced_time, &item.alternative) {
            @let time = context.format_short_time(time, &item.time_zone);
            (Tag::plain(html! { (t!(context, "web-desk-announced-arrival")) ": " (time) }))
        }
        // Neither a call nor an alert may block the transfer.
        @if urgent_call.is_some() || is_in_doubt(item) {
            (ui::optional(departure(context, view, false)))
        }
        @if let Some(call) = call { (call.detail) (call.action) }
        @if item.stage() == Stage::Searching && item.waits_for.is_empty() {
            p { (t!(context, "web-desk-no-place-type-available-within")) }
            @if let Some(before) = item.queue_position {
                small {
                    @if before == 0 { (t!(context, "web-desk-first-in-queue")) }
                    @else { (t!(context, "web-desk-referrals-ahead-nationwide", before)) }
                }
            }
        }
    };
    let exit = Button::link(t!(context, "web-desk-next-patient"), HOME).autofocus(true);

    PortalParts {
        alerts: html! { (alerts) (ui::optional(ward_call::offline_notice(context, view))) },
        needs_decision: item.alternative.is_some(),
        task: urgent_call
            .or_else(|| ended_emergency::task(context, view))
            .or_else(|| next_task(context, view)),
        exit: ui::optional(view.is_due().then_some(exit)),
        remarks,
        cards: status::other_hospitals(context, view),
        forms: html! { @if item.stage() != Stage::Closed {
            (summary::form(context, &view.patients, &item.name))
        } @else if item.close_reason() == v1::CloseReason::Died && !item.person.is_empty() {
            (closing::render_undo_death(context, "referral", with("id", item.id)))
        } },
        menu: html! {
            (ui::optional(booking_link(item, t!(context, "web-desk-see-booking"))))
            (ui::optional(reopen_button(context, view)))
            @for (name, icon) in FORMS {
                @if let Some(link) = form_link(context, item, name) {
                    @if name == "close" { hr; }
                    (link.icon(icon))
                }
            }
        },
    }
}

fn render_alerts(
    context: &RequestContext<'_>,
    view: &ReferralView,
    query: &Query,
    preferred: &[String],
) -> Html {
    let ReferralView { item, patients, directory, .. } = view;
    let warn = |text: String, url: String| Notice::warning(html! { a href=(url) { (text) } });

    html! {
        @if query.missed.is_set() { (Notice::error(t!(context, "web-desk-chosen-unavailable"))) }
        @if query.moved.is_set() { (crate::referrals::changed_notice(context)) }
        @if query.outdated.is_set() { (Notice::error(t!(context, "pathway-choice-outdated"))) }
        @if query.kept.is_set() { (Notice::warning(t!(context, "web-desk-bed-kept"))) }
        (ui::optional(query.sent.and_then(|level| kept_triage_notice(context, item, level))))
        (summary::send_failure_alert(context))
        (closing::render_undone(context))
        (closing::render_reopen(context, item.close_reason, item.reopen_deadline_time, "referral",
            with("id", item.id)))
        (destination::render(context, item, directory, preferred, query.tier))
        (render_plan(context, item.plan.as_ref()))
        @if !item.waits_for.is_empty() {
            @let other = item.waits_for.id();
            (warn(t!(context, "web-desk-search-paused", other), referral::url(other)))
        }
        @for other in item.in_the_way.iter().map(|name| name.id()) {
            (warn(t!(context, "web-desk-patient-already-another", other), booking::url(other)))
        }
        @if summary::has_age_mismatch(item, patients, directory) {
            (Notice::error(t!(context, "web-desk-age-mismatch")))
        }
    }
}

/// Says that repeating the referral did not lower it to the level `sent`, and offers to do that.
fn kept_triage_notice(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    sent: i32,
) -> Option<Notice> {
    if sent <= item.triage || item.stage() >= Stage::Arrived {
        return None;
    }

    let level = context.cell_text(labels::triage(sent));
    let lower = Button::submit(t!(context, "web-desk-lower-triage-to", level))
        .post("referral", seen_fields(item).with("triage", sent));
    let level = context.cell_text(labels::triage(item.triage));
    Some(Notice::warning(t!(context, "web-desk-triage-kept", level)).action(lower))
}

/// Whether an alert questions the destination, so that leaving is not the obvious next step.
fn is_in_doubt(item: &v1::Referral) -> bool {
    !matches!(item.alert(), BedAlert::Unspecified | BedAlert::DestinationChanged)
        || coordination::refusal(item).is_some()
}

fn next_task(context: &RequestContext<'_>, view: &ReferralView) -> Option<Task> {
    let item = &view.item;
    let awaits_consent =
        |it: &v1::Offer| it.commitment == item.commitment && referral::needs_consent(it);

    match item.stage() {
        Stage::Requested => {
            let task = Task::new(t!("web-referral-next-triage"), triage_form(context, item));
            Some(Task { is_urgent: true, ..task })
        }
        Stage::Offered if item.offers.iter().any(awaits_consent) => {
            let link = booking_link(item, t!(context, "web-desk-ask-patient-consent"))?;
            Some(Task::new(t!("web-referral-task-consent"), link.main()))
        }
        _ if is_in_doubt(item) => None,
        // A change of destination clears the announced arrival.
        Stage::Departed if item.alert != 0 || item.announced_time.is_none() => {
            let link = form_link(context, item, "departure")?;
            let task = Task::new(t!("web-referral-task-new-arrival"), link.main());
            Some(Task { is_urgent: true, ..task })
        }
        _ => Some(Task::new(t!("web-referral-task-departure"), departure(context, view, true)?)),
    }
}

/// Renders the button that records the departure for a bed, with the estimated travel time.
fn departure(context: &RequestContext<'_>, view: &ReferralView, is_main: bool) -> Option<Html> {
    let item = &view.item;
    let is_waiting = view.is_for_bed() && item.stage() < Stage::Departed;
    let offer = referral::accepted_offer(item).filter(|_| is_waiting)?;
    let mut rows = item.decision.iter().flat_map(|decision| &decision.rows);
    let Some(row) = rows.find(|row| row.service == offer.service) else {
        return Some(html! { (form_link(context, item, "departure")?.main_if(is_main)) });
    };

    let minutes = row.way_seconds.div_ceil(60).max(1);
    let label = t!(context, "web-desk-leaves-now", duration = datetime::format_duration(minutes));
    let fields = with("id", item.id).with("stage", Stage::Departed as i32).with("minutes", minutes);
    Some(Button::submit(label).icon(Icon::Ambulance).main_if(is_main).post("referral", fields))
}

fn booking_link(item: &v1::Referral, label: &str) -> Option<Button> {
    let id = item.commitment.id();
    (!id.is_empty()).then(|| Button::link(label, booking::url(id)).icon(Icon::Document))
}

/// Renders a button that opens a case for the referral's patient, with the same need. A colleague
/// who takes over can thus correct the patient's details or choose another place.
fn reopen_button(context: &RequestContext<'_>, view: &ReferralView) -> Option<Html> {
    let item = &view.item;
    let person = uuid::Uuid::from_slice(&item.person).ok()?;
    let mut need = ParsedNeed::from_need(item.need.as_ref()?, item.urgency);
    if let Some(summary) = view.patients.summary(&item.name) {
        need.summary.clone_from(summary);
    }
    // A corrected age selects the age group of the next search.
    if is_outside_age_group(need.bed.age_group(), need.summary.age_years) {
        need.bed.age_group = v1::AgeGroup::Unspecified.into();
    }

    let fields = with("need", need.to_text(context.language)).with("referral", item.id);
    let button = Button::submit(t!(context, "web-desk-open-patient-places")).icon(Icon::Swap);
    let is_offered = context.subject_key.is_empty() && item.stage() != Stage::Closed;
    is_offered.then(|| button.post(HOME, fields.with("card", person)))
}

/// The forms in the action menu.
const FORMS: [(&str, Icon); 4] = [
    ("transport", Icon::Time),
    ("departure", Icon::Ambulance),
    ("triage", Icon::Live),
    ("close", Icon::Close),
];

fn form_link(context: &RequestContext<'_>, item: &v1::Referral, name: &str) -> Option<Button> {
    let (title, _) = find_form(context, item, name)?;
    Some(Button::link(title, with("id", item.id).with("form", name).to_url("referral")))
}

/// Returns the title and content of one of the [`FORMS`], if the referral's stage allows it.
fn find_form(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    name: &str,
) -> Option<(&'static str, Html)> {
    use Stage::{Accepted, Departed, TransportArranged};
    let id = with("id", item.id);
    let advance = |stage: Stage| {
        let arrivals = TRAVEL_MINUTES.map(|minutes| {
            let duration = datetime::format_duration(minutes.into());
            (minutes, t!(context, "web-desk-arrives-duration", duration))
        });
        ui::answer_form("referral", id.clone().with("stage", stage as i32), "minutes", arrivals)
    };

    let (title, form) = match (name, item.stage()) {
        (_, stage) if stage >= Stage::Arrived => return None,
        ("transport", Accepted | TransportArranged) => {
            (t!("web-desk-transport-arranged"), advance(TransportArranged))
        }
        ("departure", Accepted | TransportArranged) => {
            (t!("web-desk-patient-left"), advance(Departed))
        }
        ("departure", Departed) => (t!("web-desk-correct-arrival"), advance(Departed)),
        ("triage", _) => (t!("web-desk-set-triage-level"), triage_form(context, item)),
        ("close", _) => (t!("web-desk-close-referral"), closing::render(context, "referral", id)),
        _ => return None,
    };
    Some((context.translate(title), form))
}

fn triage_form(context: &RequestContext<'_>, item: &v1::Referral) -> Html {
    let levels = (1..=Triage::Blue.into()).map(|level| (level, ui::triage(context, level)));
    html! {
        // The policy can make other levels an emergency, which then has an acknowledgement.
        @if item.acknowledgement.is_some() || matches!(item.urgency(), Triage::Red | Triage::Orange)
        { (Notice::warning(t!(context, "web-desk-lower-triage-closes-note"))) }
        (ui::answer_form("referral", seen_fields(item), "triage", levels))
    }
}

#[derive(Deserialize)]
struct Change {
    id: u64,
    alive: Flag,
    reopen: Flag,
    ward: Option<String>,
    triage: Option<i32>,
    stage: Option<i32>,
    minutes: Option<u16>,
    close: Option<i32>,
}

/// Sets the referral's `triage`, advances it to a `stage`, redirects it to a `ward`, or closes it.
/// With `reopen`, undoes its close, and with `alive` the death that closed it.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let Change { id, alive, reopen, ward, triage, stage, minutes, close } = context.form()?;
    let name = Name::Referral(id).to_string();
    if alive.is_set() {
        let undone = closing::undo_death(context, name).await?;
        return layout::redirect(&closing::with_undone(with("id", id), &undone).to_url("referral"));
    }

    let changed = if reopen.is_set() {
        closing::reopen(context, name).await
    } else if let Some(ward) = ward {
        crate::referrals::redirect(context, id, &ward).await
    } else if let Some(triage) = triage {
        let etag = seen_etag(context)?;
        rpc_write!(context, Referrals.triage_referral(TriageReferralRequest { name, triage, etag }))
    } else if let Some((stage, minutes)) = stage.zip(minutes) {
        let travel_seconds = u64::from(minutes) * 60;
        let expected_time = api::time::timestamp(context.now.plus_seconds(travel_seconds));
        rpc_write!(
            context,
            Referrals.advance_referral(AdvanceReferralRequest { name, stage, expected_time })
        )
    } else {
        let reason = close.ok_or(PageError::NotFound)?;
        let death_confirmed = Some(closing::is_death_confirmed(context));
        rpc_write!(
            context,
            Referrals.close_referral(CloseReferralRequest { name, reason, death_confirmed })
        )
    };
    match changed {
        Err(failure) if failure.reason() == Some(ErrorReason::ReferralMoved) => {
            layout::redirect(&with("id", id).with("moved", 1).to_url("referral"))
        }
        changed => layout::redirect(&referral::url(changed?.id)),
    }
}
