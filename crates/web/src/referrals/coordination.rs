//! Who has a case, and what the texts, the calls and the crew have reported.

use super::assignment::assignment;
use super::page::ReferralView;
use crate::request::context::RequestContext;
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::convert::acknowledgement::awaited;
use api::v1::transfer_text::{Kind, Status};
use api::v1::{self, ReferralStage as Stage};
use i18n::{Message, t};
use maud::{Html, ToHtml, html};
use output::tables::labels;
use prost_types::Timestamp;

/// Returns the URL of the page that records a call about a referral.
pub fn call_url(id: u64) -> String {
    with("id", id).to_url("transfer-call")
}

/// Returns the URL of the page with the crew's link.
pub fn crew_url(id: u64) -> String {
    with("id", id).to_url("transfer-crew")
}

/// Returns the crew that has a link to a referral.
pub fn crew(referral: &v1::Referral) -> Option<&v1::Crew> {
    referral.coordination.as_ref()?.crew.as_ref()
}

/// Returns since when a patient's crew has been at the hospital's door.
pub fn door_time(referral: &v1::Referral) -> Option<Timestamp> {
    referral.journey.filter(|journey| journey.state() == v1::journey::State::AtDoor)?.door_time
}

/// Returns who said that they are unable, and what to do about it.
pub fn refusal(referral: &v1::Referral) -> Option<(Message, Message)> {
    let coordination = referral.coordination.as_ref()?;
    match (coordination.ward_refusal_time, coordination.crew_refusal_time) {
        (Some(_), _) => {
            Some((t!("web-transfer-ward-refused"), t!("web-transfer-ward-refused-advice")))
        }
        (_, Some(_)) => {
            Some((t!("web-transfer-crew-refused"), t!("web-transfer-crew-refused-advice")))
        }
        (None, None) => None,
    }
}

/// Whether the crew may not know where the patient is to go now.
pub fn is_crew_unconfirmed(referral: &v1::Referral) -> bool {
    referral.coordination.as_ref().is_some_and(|it| it.crew_unconfirmed)
}

/// Whether a text is for the crew.
pub fn is_for_crew(text: &v1::TransferText) -> bool {
    !matches!(text.kind(), Kind::OnCall | Kind::Regulator | Kind::Sender | Kind::StandDown)
}

/// Whether a ward has yet to acknowledge a patient, and cupo has sent no on-call text. At level 12,
/// an incident's text is recorded with only one of its patients.
pub fn lacks_on_call_text(referral: &v1::Referral) -> bool {
    let mut texts = referral.coordination.iter().flat_map(|it| &it.texts);
    awaited(referral).is_some()
        && referral.incident.is_empty()
        && !texts.any(|it| it.kind() == Kind::OnCall)
}

pub fn crew_name(context: &RequestContext<'_>, crew: &v1::Crew) -> String {
    if crew.unit.is_empty() {
        t!(context, "web-transfer-crew").to_owned()
    } else {
        crew.unit.clone()
    }
}

/// Renders the crew's latest report.
pub fn crew_status(context: &RequestContext<'_>, crew: &v1::Crew, zone: &str) -> Html {
    let clock = |time| context.format_short_time(time, zone);
    if crew.unconfirmed {
        return Tag::warning(t!(context, "web-transfer-crew-unconfirmed")).to_html();
    }

    html! {
        @if let Some(time) = crew.confirm_time.map(clock) {
            (Tag::good(t!(context, "web-transfer-crew-confirmed", time)).icon(Icon::Ok))
        }
        @if let Some(time) = crew.door_time.map(clock) {
            (Tag::good(t!(context, "web-transfer-crew-at-door", time)))
        } @else if crew.delayed {
            (Tag::pending(t!(context, "web-transfer-crew-delayed")))
        } @else if let Some(time) = crew.depart_time.map(clock) {
            (Tag::plain(t!(context, "web-transfer-crew-departed", time)))
        } @else {
            (Tag::plain(t!(context, "web-transfer-crew-has-link")))
        }
    }
}

fn render_time(context: &RequestContext<'_>, time: Option<Timestamp>, zone: &str) -> Html {
    html! { @if let Some(time) = time {
        span.soft { (context.format_short_time(time, zone)) } " "
    } }
}

/// Says whom a call was to, and how it ended.
pub fn call_summary(context: &RequestContext<'_>, party: i32, result: i32) -> String {
    let party = context.cell_text(labels::call_party(party));
    let result = context.cell_text(labels::call_result(result));
    t!(context, "web-transfer-call-summary", party, result)
}

pub fn describe_call(context: &RequestContext<'_>, call: &v1::CaseCall, zone: &str) -> Html {
    let hospital = call.facility.as_ref().map(|it| &it.display_name);
    html! {
        (render_time(context, call.record_time, zone))
        (call_summary(context, call.party, call.result))
        (ui::meta(&[&context.staff_label(call.caller.as_ref()), &ui::optional(hospital)]))
    }
}

/// Says what a text was for, and whether it arrived.
pub fn text_summary(context: &RequestContext<'_>, text: &v1::TransferText) -> String {
    let kind = context.cell_text(labels::text_kind(text.kind));
    let status = context.cell_text(labels::text_status(text.status));
    match text.recipient.as_str() {
        "" => t!(context, "web-transfer-text-summary", kind, status),
        recipient => t!(context, "web-transfer-text-summary-to", kind, recipient, status),
    }
}

fn has_failed(text: &v1::TransferText) -> bool {
    matches!(text.status(), Status::Failed | Status::Unknown)
}

/// Describes the texts about a transfer, oldest first. One from before a change names its hospital.
pub fn describe_texts(
    context: &RequestContext<'_>,
    log: &v1::Coordination,
    zone: &str,
) -> Vec<Html> {
    let earlier = log.earlier_texts.iter().map(|text| {
        html! { span.soft { (describe_text(context, text, zone)) (ui::meta(&[&text.hospital])) } }
    });
    earlier.chain(log.texts.iter().map(|text| describe_text(context, text, zone))).collect()
}

pub fn describe_text(context: &RequestContext<'_>, text: &v1::TransferText, zone: &str) -> Html {
    let summary = text_summary(context, text);
    html! {
        (render_time(context, text.send_time, zone))
        @if has_failed(text) { b { (summary) } } @else { (summary) }
    }
}

/// Whether the user sends the patient, or regulates their case.
fn is_coordinating(context: &RequestContext<'_>, view: &ReferralView) -> bool {
    let here = context.caller.facility.as_str();
    view.item.origin == here || context.portal == Some(Portal::Desk) && view.receiver() != here
}

/// Renders what the sender must act on: a ward or a crew that has not heard of the patient.
pub fn alerts(context: &RequestContext<'_>, view: &ReferralView) -> Html {
    let item = &view.item;
    let Some(coordination) = &item.coordination else { return html! {} };
    if item.stage() >= Stage::Arrived || !is_coordinating(context, view) {
        return html! {};
    }

    let texts = &coordination.texts;
    let is_retried = |text: &v1::TransferText| {
        texts
            .iter()
            .any(|it| (it.kind, &it.recipient) == (text.kind, &text.recipient) && !has_failed(it))
    };
    let ward_failure =
        texts.iter().rfind(|it| !is_for_crew(it) && has_failed(it) && !is_retried(it));
    let ward_failure = ward_failure.filter(|_| awaited(item).is_some());
    let crew_failure = texts.iter().rfind(|it| is_for_crew(it)).filter(|it| has_failed(it));
    // A crew that has used their link needs no text about it, nor about a confirmed change.
    let is_needless = |text: &&v1::TransferText| {
        matches!(text.kind(), Kind::CrewLink | Kind::CrewRedirect)
            && crew(item).is_some_and(|it| !it.unconfirmed && it.depart_time.is_some())
    };
    let crew_failure = crew_failure.filter(|it| !is_needless(it));
    let call = || Button::link(t!(context, "web-transfer-record-call"), call_url(item.id));

    html! {
        @if let Some((text, advice)) = refusal(item) {
            (Notice::error(context.translate(text)).advice(context.translate(advice))
                .action(call()))
        }
        @if coordination.crew_unconfirmed {
            (Notice::warning(t!(context, "web-transfer-alert-unconfirmed"))
                .advice(t!(context, "web-transfer-alert-unconfirmed-advice")).action(call()))
        }
        @for text in ward_failure.into_iter().chain(crew_failure) {
            (Notice::warning(text_summary(context, text) + ".")
                .advice(t!(context, "web-transfer-alert-text-advice")))
        }
    }
}

/// Renders the card of a referral's page, until the patient arrives.
pub fn card(context: &RequestContext<'_>, view: &ReferralView) -> Option<Card> {
    let item = &view.item;
    let can_act = view.is_due() && view.is_for_bed() && is_coordinating(context, view);
    if item.stage() >= Stage::Arrived || !can_act && item.coordination.is_none() {
        return None;
    }

    let zone = &item.time_zone;
    let regulator = assignment(item).map(|assignment| {
        let name = context.staff_label(assignment.regulator.as_ref());
        let title = if assignment.accepted {
            t!(context, "web-transfer-regulated-by", name)
        } else {
            t!(context, "web-regulation-handed-to", name)
        };
        let centre = assignment.centre.as_ref();
        Item::new(title)
            .meta(&[&ui::optional(centre.map(|it| &it.display_name))])
            .end(ui::optional(centre.and_then(|it| Button::call(&it.telephone))))
    });
    let crew = crew(item)
        .map(|crew| Item::new(crew_name(context, crew)).status(crew_status(context, crew, zone)));
    let log = item.coordination.iter().flat_map(|it| {
        let texts = describe_texts(context, it, zone).into_iter();
        texts.chain(it.calls.iter().map(|call| describe_call(context, call, zone)))
    });

    let untexted =
        lacks_on_call_text(item).then(|| t!(context, "web-transfer-no-on-call-text").to_html());

    let card = Card::new(t!(context, "web-transfer-card"))
        .list(regulator.into_iter().chain(crew))
        .list(log.chain(untexted).map(|entry| html! { li { (entry) } }));
    if !can_act {
        return Some(card);
    }
    Some(card.foot(html! {
        (Button::link(t!(context, "web-transfer-crew-link"), crew_url(item.id))
            .icon(Icon::Ambulance))
        (Button::link(t!(context, "web-transfer-record-call"), call_url(item.id)).icon(Icon::Phone))
    }))
}
