//! The selected referral: what its sender asks, and the proposed appointment.

use super::{Entry, answer, filter, list};
use crate::components::patients::{headline, is_short_reason, whole_reason};
use crate::components::{attachments, booking, hours, places};
use crate::referrals::{self, page::ReferralView};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required, none_if_forbidden};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Facts, Icon, Notice};
use api::names::NameField;
use api::v1::{self, NoteKind, OfferAnswer};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

pub(super) async fn render(
    context: &RequestContext<'_>,
    entry: &Entry,
    step: Option<&str>,
) -> Result<Html, PageError> {
    let mut view = ReferralView::default();
    if entry.is_declined() {
        view.directory = context.fetch_directory(vec![&entry.asked.origin]).await?;
    } else {
        let item = referrals::fetch(context, entry.id).await?;
        view = Box::pin(ReferralView::fetch(context, item)).await?;
    }

    let is_open = matches!(entry.offer.answer(), OfferAnswer::Open | OfferAnswer::Agreed);
    let content = match step {
        Some("date") if is_open || entry.asked.reopenable => {
            Box::pin(answer::choose_date(context, entry)).await?
        }
        Some("decline") if is_open => answer::choose_reason(context, entry),
        _ if entry.is_declined() => render_refusal(context, entry),
        _ => {
            let files = fetch_files(context, entry).await;
            let hold = context.fetch_booking(&view.item.commitment, None).await;
            let hold = context
                .optional(t!("web-unavailable-booking"), hold)
                .and_then(|response| response.commitment);
            let warnings = render_warnings(context, hold.as_ref());
            let actions = render_actions(context, entry, &view)?;
            let mut notes = view.render_notes(context);
            if ui::is_empty(&notes) {
                notes = ui::empty_state(Icon::Document, t!(context, "web-inbox-no-note"), "");
            }
            html! { div.notes { (warnings) (notes) (files) } (actions) }
        }
    };
    Ok(html! { article.card id="selected" { (render_header(context, entry, &view)) (content) } })
}

fn render_header(context: &RequestContext<'_>, entry: &Entry, view: &ReferralView) -> Html {
    let v1::AskedOffer { referral, origin, request_time, .. } = &entry.asked;
    let summary = view.patients.summary(referral);
    let name = view.patients.name(referral).map(str::to_owned);
    let person = name.or_else(|| summary.map(|it| headline(context, Some(it))));
    let origin = view.directory.get(origin);
    let sender = html! { @if !origin.name.is_empty() {
        (origin.display_name) ", " (places::institution_label(&origin.institution))
    } };
    let facts = Facts::default()
        .with_some(t!(context, "web-inbox-patient"), person)
        .with(t!(context, "web-referral-sender"), sender)
        .with(t!(context, "web-inbox-telephone"), ui::telephone(&origin.telephone))
        .with_some(t!(context, "web-inbox-sent"), request_time.map(|time| context.render_age(time)))
        .with(t!(context, "web-desk-referral"), entry.id);

    let sheet = with("id", entry.id).to_url("referral-print");
    let menu = html! { @if !entry.is_declined() {
        (Button::link(t!(context, "web-inbox-history"), referrals::url(entry.id)).icon(Icon::Time))
        (Button::link(t!(context, "web-referral-sheet"), sheet).icon(Icon::Print))
    } };
    html! { div.pad.stack {
        div.row {
            h2.big.grow { (list::title(context, entry, summary)) }
            (ui::action_menu(context, "more", menu))
        }
        (facts)
        @if let Some(reason) = summary.map(|it| &it.reason).filter(|it| !is_short_reason(it)) {
            p { (whole_reason(reason)) }
        }
    } }
}

async fn fetch_files(context: &RequestContext<'_>, entry: &Entry) -> Html {
    let parent = entry.asked.referral.clone();
    let listed = rpc!(context, Documents.get_attachments(GetAttachmentsRequest { parent }));
    let mut files = match none_if_forbidden(listed) {
        Ok(Some(listed)) => listed.attachments,
        Ok(None) => return html! {},
        Err(error) => return html! { (Notice::error(error.message(context))) },
    };

    files.retain(|file| !file.withdrawn);
    let links = html! { @if !files.is_empty() {
        div.chips { @for file in &files { (attachments::open_link(context, file)) } }
    } };
    Facts::default().with(t!(context, "web-care-attachments"), links).rows()
}

fn render_warnings(context: &RequestContext<'_>, hold: Option<&v1::Commitment>) -> Html {
    let basis = hold.and_then(|hold| hold.basis);
    html! {
        @if basis.is_some_and(|it| it.kind() == v1::BasisKind::ConsentRequest) {
            (Notice::warning(t!(context, "web-inbox-needs-consent")))
        }
        @if hold.is_some_and(|hold| hold.stranded) {
            (Notice::warning(t!(context, "web-inbox-slot-gone")))
        }
    }
}

fn render_refusal(context: &RequestContext<'_>, entry: &Entry) -> Html {
    let reason = context.cell_text(labels::offer_refusal(entry.offer.refusal));
    html! { div.body.stack {
        h3 { (t!(context, "web-inbox-declined")) ": " (reason) }
        @if entry.asked.reopenable {
            p { (t!(context, "web-inbox-can-reopen")) }
            (answer::undo_button(context, entry))
        } @else { p { (t!(context, "web-inbox-cannot-reopen")) } }
    } }
}

fn render_actions(
    context: &RequestContext<'_>,
    entry: &Entry,
    view: &ReferralView,
) -> Result<Html, PageError> {
    let Entry { id, offer, .. } = entry;
    let is_booked = offer.answer() == OfferAnswer::Accepted;
    let day = offer.start_time.map(|start| hours::local_date(start, &offer.time_zone));
    let when =
        offer.start_time.map(|start| capitalize(&context.date_time(start, &offer.time_zone)));
    let note = |kind: NoteKind, label: &str, icon| {
        let to = filter(context).with("id", id).with("kind", kind as i32).with("inbox", 1);
        let link = Button::link(label, to.to_url("referral-note")).icon(icon);
        ui::optional(view.may_write(kind).then_some(link))
    };

    let (label, buttons) = if is_booked {
        let booked = view.item.commitment.number().required("commitment")?;
        let link = Button::link(t!(context, "web-inbox-change"), booking::url(booked));
        (t!(context, "web-inbox-booked"), html! { (link) })
    } else {
        (t!(context, "web-inbox-proposed"), answer::accept_buttons(context, *id, offer))
    };
    Ok(html! {
        div.actions { section.next {
            (ui::optional(day.and_then(|day| hours::date_tile(context, day))))
            div.grow { small { (label) } " " @if let Some(when) = when { h3 { (when) } } }
            (buttons)
        } }
        div.chips.others {
            (note(NoteKind::Question, t!(context, "web-referral-ask"), Icon::Document))
            (note(NoteKind::Advice, t!(context, "web-referral-advise"), Icon::Pen))
            @if !is_booked { (answer::decline_link(context, *id)) }
        }
    })
}
