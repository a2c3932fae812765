//! The studies of a patient or a facility, and one study's page.

use super::frame::{self, Frame};
use super::{confirm, consent, parts, requests, study_order, study_search};
use crate::components::{attachments, booking, datetime, layout};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required, none_if_forbidden};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::convert::care::study::result_window;
use api::names::{Name, NameField};
use api::v1::{self, CommitmentStatus, Study, StudyStatus};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;
use prost_types::Timestamp;

/// Names a study. Staff also see its number, which tells a repetition apart.
fn title(context: &RequestContext<'_>, study: &Study) -> String {
    let kind = context.cell_title(labels::specialty(study.specialty));
    let number = study.name.id();
    if frame::is_citizen(context) {
        kind
    } else {
        t!(context, "web-care-study-number", kind, number)
    }
}

fn status(context: &RequestContext<'_>, study: &Study) -> Tag {
    let label = context.cell_title(labels::study_status(study.status));
    match study.status() {
        _ if study.needs_rebooking => Tag::warning(label),
        StudyStatus::ResultOverdue => Tag::warning(label),
        StudyStatus::ResultOwed => Tag::pending(label),
        StudyStatus::Booked | StudyStatus::ResultReady => Tag::good(label),
        _ => Tag::plain(label),
    }
}

fn awaits_repetition(study: &Study) -> bool {
    study.needs_rebooking && study.status() == StudyStatus::ResultDeclined
}

fn warnings(context: &RequestContext<'_>, study: &Study) -> Html {
    html! {
        (requests::correction_notice(context, study.result_correction, study.result_retracted))
        @if awaits_repetition(study) { (Notice::warning(t!(context, "web-care-repeat-study"))) }
    }
}

/// Formats the time of a booking that stands or took place.
fn slot_time(context: &RequestContext<'_>, booking: &Option<v1::Commitment>) -> Option<String> {
    let it = booking.as_ref()?;
    let stands = it.end_time.is_none() || it.status() == CommitmentStatus::Fulfilled;
    stands.then_some(context.date_time(it.slot_start_time?, &it.time_zone))
}

/// Returns the records that may name a study's patient. A booking that has just ended can give its
/// facility an access that the study does not.
fn records(study: &Study) -> Vec<&String> {
    let bookings = [&study.booking, &study.visit].into_iter().flatten();
    bookings.map(|it| &it.name).chain([&study.name]).collect()
}

/// Returns a warning if moving a booking to the slot with this start and end would make a study's
/// result late.
pub fn move_warning(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    slot: [Option<Timestamp>; 2],
) -> Option<Html> {
    let [start, end] = [slot[0]?, slot[1]?].map(datetime::moment);
    if result_window(booking).contains(start, end) {
        return None;
    }
    let url = with("id", booking.study.id()).to_url("study-search");
    let search = Button::link(t!(context, "web-care-pairs"), url).quiet();
    Some(Notice::warning(t!(context, "web-care-move-too-late")).action(search).to_html())
}

/// Whether a fetched result is wrong, and its reader has yet to fetch a correction.
fn awaits_correction(study: &Study) -> bool {
    study.result_correction > 0 && study.status() != StudyStatus::ResultReceived
}

pub fn row(context: &RequestContext<'_>, study: &Study, patient: Option<&str>) -> Item {
    let title = title(context, study);
    Item::link(patient.unwrap_or(&title), frame::query_for(context, &study.name).to_url("study"))
        .lead(ui::disc(Icon::Flask))
        .line(ui::optional(patient.map(|_| &title)))
        .meta(&[
            &ui::optional(study.order.as_ref().map(|it| &it.examination)),
            &ui::optional(slot_time(context, &study.booking)),
        ])
        .detail(warnings(context, study))
        .status(status(context, study))
}

/// Renders the unread results that a practitioner awaits, or that nobody in particular does.
pub async fn new_results(
    context: &RequestContext<'_>,
    practitioner: Option<u32>,
) -> Result<Html, PageError> {
    let fetch = async {
        let statuses = [StudyStatus::ResultReady.into()];
        Ok(rpc_list!(
            context,
            Studies.list_studies(ListStudiesRequest { statuses: statuses.to_vec() }).studies
        ))
    };
    let Some(mut all) = none_if_forbidden(fetch.await)? else { return Ok(html! {}) };
    all.retain(|it| parts::is_own(context, &it.orderer));
    let is_others =
        |it: &mut Study| practitioner.is_some_and(|own| ![0, own].contains(&it.practitioner));
    let others = all.extract_if(.., is_others).count();

    let patients = context.fetch_patients(all.iter().flat_map(records).collect()).await;
    let name = |study| records(study).into_iter().find_map(|record| patients.name(record));
    let rows = all.iter().map(|it| Ok(row(context, it, name(it))));
    let card =
        parts::list(context, t!("web-consulting-results"), t!("web-consulting-no-results"), rows)?;
    Ok(match others {
        0 => card,
        count => card.foot(
            html! { a href="studies" { (t!(context, "web-consulting-other-results", count)) } },
        ),
    }
    .to_html())
}

pub async fn list(context: &RequestContext<'_>) -> PageResult {
    let patient = frame::patient(context)?;
    let person = patient.as_ref().and_then(reference_by_id);
    let consistency = linearizable();
    let all = rpc_list!(
        context,
        Studies.list_studies(ListStudiesRequest { person: person.clone(), consistency }).studies
    );
    let frame = Frame::load(context, "studies").await?;
    let empty = t!("web-care-no-studies");

    if let Some(person) = &patient {
        let is_next = all.is_empty() || !frame::is_citizen(context);
        let search = study_search::form(context, person, is_next).await?;
        let consent = consent::form(context, "studies", false).await?;
        let rows = all.iter().rev().map(|it| Ok(row(context, it, None)));
        let list = parts::list(context, t!("web-care-recent-studies"), empty, rows)?;
        return frame.render(t!("web-care-studies"), list, html! { (search) (consent) });
    }

    let patients = context.fetch_patients(all.iter().flat_map(records).collect()).await;
    let name = |study| records(study).into_iter().find_map(|record| patients.name(record));
    let list = |title, is_listed: fn(&Study) -> bool| {
        let rows = all.iter().filter(|it| is_listed(it)).map(|it| Ok(row(context, it, name(it))));
        parts::list(context, title, empty, rows)
    };
    let if_any = |title, is_listed: fn(&Study) -> bool| {
        all.iter().any(is_listed).then(|| list(title, is_listed)).transpose().map(ui::optional)
    };
    let main = html! {
        (if_any(t!("web-care-corrected-results"), awaits_correction)?)
        (if_any(t!("web-care-need-slots"), |it| it.needs_rebooking)?)
        (if_any(t!("web-care-overdue-results"), |it| it.status() == StudyStatus::ResultOverdue)?)
        (list(t!("web-care-other-results"),
            |it| !it.result.is_empty() && it.status() != StudyStatus::ResultOverdue)?)
    };
    let side = html! {
        (list(t!("web-care-booked-studies"), |it| it.status() == StudyStatus::Booked)?)
        (if_any(t!("web-care-cancelled-studies"), |it| it.status() == StudyStatus::Cancelled)?)
        @if context.portal == Some(Portal::Ward) {
            p.screen { (Button::link(t!(context, "web-care-preparation"), "preparation").quiet()) }
        }
    };
    frame.render(t!("web-care-studies"), main, side)
}

async fn fetch(context: &RequestContext<'_>, name: String) -> Result<Study, PageError> {
    let consistency = linearizable();
    rpc!(context, Studies.get_study(GetStudyRequest { name, consistency }))?.study.required("study")
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Renders a study, with the reason why its order was not saved.
async fn render(context: &RequestContext<'_>, error: Option<&PageError>) -> PageResult {
    frame::patient(context)?;
    let study = fetch(context, frame::requested_name(context, "studies")?).await?;
    let mut frame = Frame::load(context, "studies").await?;
    frame.name_patient(&study.person, records(&study)).await;

    let mut next = Vec::new();
    if study.needs_rebooking {
        next.extend(study_search::search(context, None).await?);
    }
    if !study.result.is_empty() {
        if frame::is_citizen(context) {
            next.push(attachments::own_results(context, &study.result).await?);
        } else if let Some(it) =
            none_if_forbidden(requests::fetch(context, study.result.clone()).await)?
        {
            next.push(Card::default().list([requests::row(context, &it, None)?]).to_html());
        }
    }

    let aside = html! { (status(context, &study)) (actions(context, &study)) };
    let card = Card::new(title(context, &study)).aside(aside);
    let heading = t!("care-column-study");
    let order = study_order::render(context, &study, error);
    let preparation = booking::preparation_notice(context, &study.preparation);
    if next.is_empty() {
        let card = with_slots(context, card, &study)?;
        let main = html! { (warnings(context, &study)) (card) (preparation) };
        return frame.render(heading, main, order);
    }
    let main = html! { (card) (warnings(context, &study)) @for part in next { (part) } };
    let slots = with_slots(context, Card::default(), &study)?;
    frame.render(heading, main, html! { (order) (slots) (preparation) })
}

fn actions(context: &RequestContext<'_>, study: &Study) -> Html {
    let fields = frame::query_for(context, &study.name);
    let is_cancelled = study.status() == StudyStatus::Cancelled;
    let search = |label| Button::link(label, fields.to_url("study-search"));
    if is_cancelled && !study.needs_rebooking {
        return search(t!(context, "web-care-book-again")).main().to_html();
    }

    let name = title(context, study);
    let cancel =
        |how, label| confirm::button(label, "study", fields.clone().with("do", how), &name);
    let actions = html! {
        @if !study.needs_rebooking {
            @if study.result.is_empty() { (search(t!(context, "web-care-change-slots"))) }
            @else { (search(t!(context, "web-care-find-visit"))) }
        }
        @if study.result.is_empty() && !is_cancelled || awaits_repetition(study) {
            (cancel("cancel", t!(context, "web-care-cancel-study")))
            @if !study.without_visit {
                (cancel("cancel-both", t!(context, "web-care-cancel-both")))
            }
        }
    };
    ui::action_menu(context, "actions", actions)
}

/// Adds the time and place of the study and of its consultation, and when the result is due.
fn with_slots(context: &RequestContext<'_>, card: Card, study: &Study) -> Result<Card, PageError> {
    let visit = study.visit_kind.map(|kind| context.kind_label(Some(kind)));
    let visit = visit.as_deref().unwrap_or(t!(context, "web-care-visit"));
    let mut rows = Vec::new();
    for (icon, label, booking, at) in [
        (Icon::Flask, t!(context, "care-column-study"), &study.booking, &study.performer),
        (Icon::Calendar, visit, &study.visit, &study.orderer),
    ] {
        let Some(time) = slot_time(context, booking) else { continue };
        let title = html! { small { (label) } " " (capitalize(&time)) };
        rows.push(Item::new(title).lead(ui::disc(icon)).line(parts::facility(at)?));
    }

    let is_own = frame::is_citizen(context) || parts::is_own(context, &study.performer);
    let institution = |at: &Option<v1::FacilitySummary>| at.clone().map(|it| it.institution);
    Ok(card.list(rows).foot(html! {
        @if let Some(it) = study.booking.as_ref().filter(|it| is_own && it.end_time.is_none()) {
            (Button::link(t!(context, "web-care-study-booking"), booking::url(it.id)))
        }
        @if study.due_time.is_some() && study.status() < StudyStatus::ResultDeclined { small {
            @let time = parts::time_at(context, study.due_time, &study.orderer)?;
            (t!(context, "web-care-result-due", time))
            @if institution(&study.performer) != institution(&study.orderer) {
                " " (t!(context, "web-care-result-needs-consent"))
            }
        } }
    }))
}

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct StudyForm {
    r#do: String,
    /// Absent for a new study.
    id: Option<u64>,
    study: String,
    visit: String,
    /// Both slots as `STUDY,VISIT`, because a button submits only one field.
    pair: String,
}

/// Books the submitted pair of slots, replaces the order, or cancels the study.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let person = frame::patient(context)?.as_ref().and_then(reference_by_id);
    let StudyForm { r#do, id, study, visit, pair } = context.form()?;
    let name = id.map_or_else(String::new, |id| Name::Study(id).to_string());
    // Staff who open a study from their worklist act for its patient, who may have booked it.
    if person.is_none() && id.is_some() {
        context.mark_present(&fetch(context, name.clone()).await?.person);
    }

    match r#do.as_str() {
        "book" => {
            let without_visit = visit == study_search::NO_VISIT;
            let (study, visit) = pair.split_once(',').unwrap_or((&study, &visit));
            let booked = rpc_write!(
                context,
                Studies.book_study(BookStudyRequest {
                    person,
                    study_place: study.to_owned(),
                    visit_place: visit.to_owned(),
                    replaces: name,
                    without_visit,
                    order: study_order::submitted(context),
                })
            );

            let name = match booked {
                Err(error) if !error.is_retryable() && context.fields.has("examination") => {
                    return match id {
                        Some(_) => Box::pin(render(context, Some(&error))).await,
                        None => Box::pin(study_search::render(context, Some(&error))).await,
                    };
                }
                booked => booked?.study.required("study")?.name,
            };
            let consultation = Case::from_request(context).and_then(|it| it.consultation_url());
            let own_page = || frame::query_for(context, &name).to_url("study");
            layout::redirect(&consultation.filter(|_| id.is_none()).unwrap_or_else(own_page))
        }
        action @ ("cancel" | "cancel-both") => {
            let with_visit = action == "cancel-both";
            rpc_write!(context, Studies.cancel_study(CancelStudyRequest { name, with_visit }))?;
            layout::redirect(&frame::query(context).to_url("studies"))
        }
        _ => Err(PageError::NotFound),
    }
}
