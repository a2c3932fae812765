//! The cards of a patient's page, other than those that `care` provides.

use crate::components::booking::series;
use crate::components::booking::{self, BookingView, waiting};
use crate::components::{consent, datetime, hours, patients, places, representatives};
use crate::referrals;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, none_if_rejected};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Facts, Icon, Item, Step, Tag};
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use prost::bytes::Bytes;

/// Renders the coming appointments, and the past ones under a fold.
pub async fn visits(
    context: &RequestContext<'_>,
    profile: Option<&v1::GetPatientProfileResponse>,
) -> Result<Html, PageError> {
    let Some(profile) = profile else { return Ok(html! {}) };
    let (coming, past): (Vec<_>, Vec<_>) = profile.visits.iter().cloned().partition(is_live);
    let coming = BookingView::group_into_visits(context, coming).await?;
    // The ledger no longer has a past teleconsultation's other bookings.
    let past = past.into_iter().map(|visit| v1::Commitment { modality: 0, ..visit }).collect();
    let past = BookingView::group_into_visits(context, past).await?;

    let rows = coming.iter().rev().filter_map(|it| visit_row(context, it));
    let mut card = Card::new(t!(context, "web-patient-visits")).list(rows);
    if coming.is_empty() {
        card = card.body(html! { p.soft { (t!(context, "web-patient-no-visits")) } });
    }

    let title = html! { (t!(context, "web-patient-past-visits")) (ui::badge(past.len(), false)) };
    let history = html! {
        (Card::default().list(past.iter().filter_map(|it| visit_row(context, it))))
        @if profile.incomplete { small { (t!(context, "web-patient-visits-incomplete")) } }
    };
    Ok(html! {
        (card)
        @if !past.is_empty() || profile.incomplete {
            (ui::disclosure("past", title, coming.is_empty(), history))
        }
    })
}

/// Renders the visits of the patient's series at this facility that have no slot yet.
pub async fn pending_visits(context: &RequestContext<'_>, case: &Case) -> Result<Html, PageError> {
    let all = none_if_rejected(series::fetch_pending(context, Some(&case.person())).await)?;

    let mut cards = Vec::new();
    for pending in all.iter().flatten() {
        let facility = context.facility(&pending.service).await?;
        let service = context.service_label(&facility, &pending.service);
        let rows = pending.visits.iter().map(|it| series::row(context, it, &pending.time_zone));
        let mut card = Card::new(t!(context, "web-series-without-slot", service))
            .list(rows.collect::<Result<Vec<_>, _>>()?);

        if context.portal == Some(Portal::Ward) {
            let id = pending.series.id();
            let cancel = Button::submit(t!(context, "web-series-cancel-pending"))
                .danger()
                .post("series-visits", case.query().with("series", id));
            card = card.aside(ui::action_menu(context, &format!("series-{id}"), cancel));
        }
        cards.push(card);
    }
    Ok(html! { @for card in cards { (card) } })
}

fn is_live(visit: &v1::Commitment) -> bool {
    matches!(visit.status(), Status::Held | Status::Booked | Status::Arrived)
}

fn visit_row(context: &RequestContext<'_>, view: &BookingView) -> Option<Item> {
    let visit = &view.commitment;
    let start = visit.slot_start_time?;
    let date = hours::local_date(start, view.zone());
    let is_here = visit.service.facility_name() == context.caller.facility;
    let kind = context.kind_label(view.kind());
    let doctor = ui::optional(view.practitioner.as_ref().map(|it| &it.text));
    let place = ui::optional((!is_here).then_some(&view.facility.display_name));
    if !is_live(visit) {
        let day = capitalize(&context.format_day(date));
        let status = Tag::plain(view.title(context));
        return Some(Item::new(kind).meta(&[&day, &doctor, &place]).status(status));
    }

    let is_today = date == datetime::zone(view.zone()).to_local(context.now).date;
    let status = match visit.status() {
        Status::Booked if visit.stranded => Some(Tag::warning(view.title(context))),
        Status::Booked => is_today.then(|| Tag::good(t!(context, "web-patient-today"))),
        _ => Some(Tag::plain(view.title(context))),
    };
    let item = match context.portal {
        _ if !is_here => Item::new(kind),
        Some(Portal::Ward) => Item::link(kind, with("visit", visit.id).to_url("day")),
        _ => Item::link(kind, booking::url(visit.id)),
    };
    let time = html! { (Icon::Time) " " (datetime::format_hour(start, view.zone())) };
    let item = item.lead(hours::date_tile(context, date)?).meta(&[&time, &doctor, &place]);
    Some(item.status(ui::optional(status)))
}

/// Renders the waiting lists in a patient's record or, without it, those of the user's facility.
pub async fn waiting_lists(
    context: &RequestContext<'_>,
    case: &Case,
    record: Option<&v1::GetPermissionsResponse>,
) -> Result<Html, PageError> {
    let own = context.own_facility().await?;
    let services: Vec<&String> = match record {
        Some(record) => record.waiting_services.iter().collect(),
        None => places::clinics(&own).map(|it| &it.name).collect(),
    };

    let mut rows = Vec::new();
    for service in services {
        let Some(entry) =
            none_if_rejected(waiting::fetch_entry(context, service, &case.person()).await)?
                .flatten()
        else {
            continue;
        };
        let facility = context.facility(service).await?;

        let url = case.query().with("service", service).to_url("waiting-list");
        let place = ui::optional((facility.name != own.name).then_some(&facility.display_name));
        let turn = Tag::plain(t!(context, "web-patient-wait-position", position = entry.position));
        let item = Item::link(context.service_label(&facility, service), url).line(place);
        rows.push(item.detail(waiting::describe(context, &entry)).status(turn));
        if let Some(offer) = entry.offer.filter(|_| facility.name == own.name) {
            let label = t!(context, "web-patient-wait-offer");
            rows.push(Item::link(label, booking::url(offer.id)).selected(true));
        }
    }

    let card = Card::new(t!(context, "web-patient-wait-list"));
    Ok(ui::optional((!rows.is_empty()).then(|| card.list(rows))))
}

/// Renders the open referrals, if there are any.
pub async fn referrals(context: &RequestContext<'_>, person: &Bytes) -> Result<Html, PageError> {
    let person = person.clone();
    let found = rpc!(context, Referrals.list_referrals(ListReferralsRequest { person }));
    let found = none_if_rejected(found)?.filter(|it| !it.referrals.is_empty());

    Ok(ui::optional(found.map(|list| {
        let rows = list.referrals.iter().map(|it| referral_row(context, it));
        Card::new(t!(context, "web-patient-referrals")).list(rows)
    })))
}

fn referral_row(context: &RequestContext<'_>, referral: &v1::Referral) -> Item {
    let stages = [
        (Stage::Requested, t!(context, "web-patient-step-sent")),
        (Stage::Accepted, t!(context, "web-patient-step-accepted")),
        (Stage::ReturnOwed, t!(context, "web-patient-step-treated")),
        (Stage::Returned, t!(context, "web-patient-step-answered")),
    ];
    let current = stages.iter().filter(|(stage, _)| *stage <= referral.stage()).count();
    let steps = stages.map(|(_, label)| Step { label: label.to_owned(), note: html! {} });

    // Only a facility that takes part in a referral can open it without its patient.
    let own = &context.caller.facility;
    let is_party = referral.origin == *own
        || referral.offers.iter().any(|it| it.service.facility_name() == own);
    let need = context.need_label(referral.need.as_ref());
    let item =
        if is_party { Item::link(need, referrals::url(referral.id)) } else { Item::new(need) };

    let number = t!(context, "web-ward-referral-id", id = referral.id);
    let stage = referrals::status::stage_label(context, referral);
    item.meta(&[&number, &stage]).detail(ui::steps(&steps, current))
}

pub fn contact(
    context: &RequestContext<'_>,
    case: &Case,
    patient: Option<&v1::PatientMatch>,
    person: Option<&v1::Person>,
) -> Html {
    let Some(patient) = patient.filter(|_| context.caller.details_enabled) else { return html! {} };

    let details = patient.details.as_ref();
    let phone = ui::telephone(&patients::phone(context, patient));
    let facts = Facts::default()
        .with(t!(context, "web-desk-mobile"), phone)
        .with_some(t!(context, "web-patient-chart"), details.map(|it| it.chart_numbers.join(", ")))
        .with_some(t!(context, "web-patient-nss"), details.map(|it| &it.nss))
        .with_some(t!(context, "web-clinic-details-email"), details.map(|it| &it.email))
        .with_some(t!(context, "web-clinic-details-postcode"), details.map(|it| &it.postcode));
    let rows = person
        .into_iter()
        .flat_map(|it| &it.representatives)
        .map(|it| Item::new(representatives::representative_label(context, it)).lead(Icon::People));

    let edit = Button::link(t!(context, "web-patient-edit"), case.query().to_url("details"));
    let card = Card::new(t!(context, "web-patient-contact")).aside(edit.quiet());
    html! { (card.body(facts).list(rows)) }
}

/// Lists the consents that can still be used, if there are any.
pub fn consents(context: &RequestContext<'_>, all: &[v1::Consent]) -> Option<Card> {
    let usable = all.iter().filter(|it| consent::is_usable(context, it));
    let rows: Vec<_> = usable
        .filter_map(|it| it.scope.as_ref())
        .map(|scope| {
            let terms = ui::optional(consent::terms(context, scope));
            Item::new(consent::grantees(context, scope)).lead(Icon::Shield).meta(&[&terms])
        })
        .collect();

    (!rows.is_empty()).then(|| Card::new(t!(context, "web-patient-consents")).list(rows))
}
