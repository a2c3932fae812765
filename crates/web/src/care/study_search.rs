//! The search for a pair of slots: a study, and the consultation that needs its result.

use super::frame::{self, Frame};
use super::{consent, parts, study_order};
use crate::components::{datetime, places};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required, fail_on_outage, none_if_forbidden};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Field, Item, Notice, Tag};
use api::Order as _;
use api::convert::service::is_study;
use api::names::Name;
use api::v1::service_kind::Kind;
use api::v1::{self, ExclusionReason, Specialty};
use calendar::LocalDate;
use i18n::t;
use input::values::time::parse_time_of_day;
use maud::{Html, ToHtml, html};
use output::Cell;
use output::tables::labels;
use prost::bytes::Bytes;
use prost_types::Timestamp;

/// The value of the `visit` field for a study that no consultation needs.
pub const NO_VISIT: &str = "none";

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Search {
    /// The study to rebook; absent for a new one.
    id: Option<u64>,
    kind: i32,
    /// A specialty's number, the name of a booked consultation, or [`NO_VISIT`].
    visit: String,
    date: String,
    time: String,
    zone: String,
}

/// Renders the form that asks for the kind of study and for its consultation.
pub async fn form(
    context: &RequestContext<'_>,
    person: &Bytes,
    is_open: bool,
) -> Result<Html, PageError> {
    let form = new_study_form(context, person, "").await?;
    Ok(ui::disclosure("book", t!(context, "web-care-book-study"), is_open, form))
}

/// Renders that form for a doctor, who usually needs no consultation for the result.
pub async fn order_form(context: &RequestContext<'_>, person: &Bytes) -> Result<Html, PageError> {
    new_study_form(context, person, NO_VISIT).await
}

async fn new_study_form(
    context: &RequestContext<'_>,
    person: &Bytes,
    visit: &str,
) -> Result<Html, PageError> {
    let mut visits = booked_visits(context, person, None).await?;
    if !frame::is_citizen(context) {
        visits.push((NO_VISIT.to_owned(), t!(context, "web-consulting-no-visit").to_owned()));
    }

    let kind = parts::select(context, "kind", t!("care-column-study"), kinds(context, is_study));
    let inputs = html! { (kind) (visit_field(context, visits).value(visit)) };
    Ok(search_form(context, &frame::query(context), inputs, true))
}

/// Returns the names and labels of a patient's consultations, or of those in one specialty.
async fn booked_visits(
    context: &RequestContext<'_>,
    person: &Bytes,
    specialty: Option<i32>,
) -> Result<Vec<(String, String)>, PageError> {
    // Staff who cannot read the patient's record still see the visits at their own facility.
    let found = context.fetch_permissions(person).await;
    let mut visits: Vec<_> =
        fail_on_outage(found)?.into_iter().flat_map(|it| it.commitments).collect();
    if visits.is_empty()
        && !frame::is_citizen(context)
        && let Some(Some(profile)) = fail_on_outage(context.fetch_profile(person, true).await)?
    {
        visits = profile.visits;
    }
    visits.retain(|it| it.status() == v1::CommitmentStatus::Booked && it.slot_start_time.is_some());
    let directory = context.fetch_directory(visits.iter().map(|it| &it.service).collect()).await?;

    let visits = visits.iter().filter_map(|it| {
        let kind = places::service_kind(directory.get(&it.service), &it.service)?;
        let time = context.date_time(it.slot_start_time?, &it.time_zone);
        let label = format!("{}, {time}", context.kind_label(Some(kind)));
        let is_study = matches!(kind.kind?, Kind::Outpatient(number) if is_study(number));
        let is_wanted = specialty.is_none_or(|it| kind.kind == Some(Kind::Outpatient(it)));
        (is_wanted && !is_study)
            .then(|| (it.name.clone(), t!(context, "web-care-booked-visit", label)))
    });
    Ok(visits.collect())
}

/// Warns staff who are about to book a second consultation in a specialty, and offers the first.
async fn second_visit_warning(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let is_new = !frame::is_citizen(context) && !context.fields.has("id");
    let specialty = context.fields.parsed("visit").filter(|_| is_new);
    let Some(person) = frame::patient(context)?.filter(|_| specialty.is_some()) else {
        return Ok(html! {});
    };
    let visits = booked_visits(context, &person, specialty).await?;

    Ok(ui::optional(visits.first().map(|(name, label)| {
        let url = context.fields.only(&["case", "kind"]).with("visit", name).to_url("study-search");
        Notice::warning(label)
            .advice(html! { a href=(url) { (t!(context, "web-care-use-visit")) } })
    })))
}

/// Returns the numbers and labels of some specialties or kinds of study.
fn kinds(context: &RequestContext<'_>, is_wanted: fn(i32) -> bool) -> Vec<(String, String)> {
    let all = (1..=u8::MAX.into()).filter(|it| Specialty::try_from(*it).is_ok() && is_wanted(*it));
    all.map(|number| (number.to_string(), context.cell_title(labels::specialty(number)))).collect()
}

fn visit_field(context: &RequestContext<'_>, booked: Vec<(String, String)>) -> Field {
    let mut specialties = kinds(context, |number| !is_study(number));
    specialties.order_by(|one, other| one.1.cmp(&other.1));
    parts::select(context, "visit", t!("web-care-visit-that-needs"), [booked, specialties].concat())
}

fn search_form(context: &RequestContext<'_>, kept: &Fields, inputs: Html, is_main: bool) -> Html {
    let find = ui::action_bar(Button::submit(t!(context, "web-care-find-slots")).main_if(is_main));
    html! { form.stack action="study-search" { (ui::hidden_inputs(kept)) (inputs) (find) } }
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Renders the search, with the reason why the chosen pair was not booked.
pub async fn render(context: &RequestContext<'_>, rejection: Option<&PageError>) -> PageResult {
    let [options, form] = search(context, rejection).await?;
    Frame::load(context, "studies").await?.render(t!("web-care-book-study"), options, form)
}

/// Returns the position of the user's facility or, for a citizen, of their usual clinic.
async fn origin(context: &RequestContext<'_>) -> Result<v1::Position, PageError> {
    let mut name = Some(context.caller.facility.clone());
    if frame::is_citizen(context) {
        let found = context.fetch_details(&context.caller.person, None).await;
        name = none_if_forbidden(found)?.and_then(|it| Some(it.details?.home_facility));
    }

    let name = name
        .filter(|it| !it.is_empty())
        .ok_or_else(|| context.input_error(t!("web-care-no-origin")))?;
    context.facility(&name).await?.position.required("position")
}

/// Runs the request's search. Returns its pairs of slots, and the form that repeats it.
pub async fn search(
    context: &RequestContext<'_>,
    rejection: Option<&PageError>,
) -> Result<[Html; 2], PageError> {
    let mut search: Search = context.form()?;
    if frame::patient(context)?.is_none() && search.id.is_none() {
        return Err(PageError::NotFound);
    }
    let earliest = match search.earliest_time(context) {
        Ok(earliest) => earliest,
        Err(error) => return Ok([search.later_form(context, Some(error)), html! {}]),
    };

    let mut found = search.find_pairs(context, earliest).await;
    let is_earlier = earliest.is_some() && found.as_ref().is_ok_and(|it| it.options.is_empty());
    if is_earlier {
        found = search.find_pairs(context, None).await;
    }

    let options = match found {
        // The study's earlier consultation is no longer known.
        Err(error)
            if search.id.is_some() && error.rejected_field().as_deref() == Some("visit_need") =>
        {
            let visit = visit_field(context, Vec::new()).to_html();
            let form = search_form(context, &context.fields.only(&["case", "id"]), visit, true);
            return Ok([ui::panel(form), html! {}]);
        }
        Err(error) if error.is_retryable() => return Err(error),
        Err(error) => Notice::error(error.message(context)).to_html(),
        Ok(found) => {
            let first =
                found.options.first().and_then(|it| it.visit.as_ref().or(it.study.as_ref()));
            search.zone = first.map_or(search.zone, |it| it.time_zone.clone());
            let consent = Box::pin(consent_form(context, &found)).await?;
            html! {
                @if consent.is_some() && found.options.is_empty() {
                    (Notice::warning(t!(context, "web-care-pairs-need-consent")))
                } @else { (options(context, &found, is_earlier, rejection)?) }
                (ui::optional(consent))
            }
        }
    };
    let warning = Box::pin(second_visit_warning(context)).await?;
    Ok([options, html! { (warning) (search.later_form(context, None)) }])
}

/// Renders the consent form, if the user's own institution may have been left out for lack of one.
async fn consent_form(
    context: &RequestContext<'_>,
    found: &v1::SearchStudySlotsResponse,
) -> Result<Option<Html>, PageError> {
    let person = frame::patient(context)?.filter(|_| !frame::is_citizen(context));
    let is_missing = !context.fields.has("consent")
        && found.exclusions.iter().any(|it| it.reason() == ExclusionReason::NeedsPermission);
    let Some(person) = person.filter(|_| is_missing) else { return Ok(None) };
    if context.fetch_patient(&person).await?.is_some_and(|it| it.covered) {
        return Ok(None);
    }

    consent::form(context, "study-search", found.options.is_empty()).await.map(Some)
}

impl Search {
    async fn find_pairs(
        &self,
        context: &RequestContext<'_>,
        earliest_time: Option<Timestamp>,
    ) -> Result<v1::SearchStudySlotsResponse, PageError> {
        let mut visit_need = None;
        if let Ok(specialty) = self.visit.parse() {
            let kind = v1::need::Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() });
            let near = Some(origin(context).await?);
            visit_need = Some(v1::Need { kind: Some(kind), near, ..Default::default() });
        }

        let without_visit = self.visit == NO_VISIT;
        let is_booked = visit_need.is_none() && self.id.is_none() && !without_visit;
        rpc!(
            context,
            Studies.search_study_slots(SearchStudySlotsRequest {
                specialty: self.kind,
                visit_need,
                without_visit,
                visit: if is_booked { self.visit.clone() } else { String::new() },
                study: self.id.map_or_else(String::new, |id| Name::Study(id).to_string()),
                person: frame::patient(context)?.as_ref().and_then(reference_by_id),
                earliest_time,
                consistency: linearizable(),
            })
        )
    }

    /// Renders the form that repeats the search from a later time.
    fn later_form(&self, context: &RequestContext<'_>, error: Option<PageError>) -> Html {
        let kept = context.fields.only(&["case", "id", "kind", "visit"]).with("zone", &self.zone);
        let inputs = html! {
            (Field::input("date", "date", t!(context, "web-care-from-day")).value(&self.date))
            (Field::text("time", t!(context, "web-care-from-time")).value(&self.time)
                .error(error.as_ref().map(|it| it.message(context))))
        };
        ui::panel(search_form(context, &kept, inputs, error.is_some()))
    }

    /// Returns the time from which to search, if any. The defaults are today and midnight.
    fn earliest_time(&self, context: &RequestContext<'_>) -> Result<Option<Timestamp>, PageError> {
        let zone = datetime::zone(&self.zone);
        let date = match self.date.as_str() {
            "" if self.time.is_empty() => return Ok(None),
            "" => Some(zone.to_local(context.now).date),
            date => LocalDate::parse(date).ok(),
        };
        let time = parse_time_of_day(if self.time.is_empty() { "00:00" } else { &self.time })
            .map_err(|error| context.invalid_input(&error))?;

        let start = date
            .and_then(|date| zone.to_moment_lenient(date, time).ok())
            .ok_or_else(|| context.input_error(t!("web-clinic-date-invalid")))?;
        Ok(api::time::timestamp(start))
    }
}

fn options(
    context: &RequestContext<'_>,
    found: &v1::SearchStudySlotsResponse,
    is_earlier: bool,
    rejection: Option<&PageError>,
) -> Result<Html, PageError> {
    let rows =
        found.options.iter().take(parts::options_max(context)).enumerate().map(|(index, it)| {
            let pair =
                [&it.study, &it.visit].map(|it| it.as_ref().map_or("", |it| &it.place)).join(",");
            let label = if it.visit.is_some() {
                t!("web-care-book-pair")
            } else {
                t!("web-consulting-book-study")
            };
            let book = Button::submit(context.translate(label)).main_if(index == 0);
            let slots = html! {
                @if let Some(study) = &it.study { (slot(context, study, it.keeps_study)?) }
                @if let Some(visit) = &it.visit { (slot(context, visit, it.keeps_visit)?) }
            };
            let item = Item::default().detail(ui::field_grid(slots)).selected(index == 0);
            Ok(item.status(book.value("pair", pair)))
        });
    let asks_order =
        found.accepts_order && !frame::is_citizen(context) && !context.fields.has("id");
    let is_alone = context.fields.text("visit") == NO_VISIT
        || found.options.iter().any(|it| it.visit.is_none());
    let [title, empty] = if is_alone {
        [t!("web-consulting-study-slots"), t!("web-consulting-no-study-slots")]
    } else {
        [t!("web-care-pairs"), t!("web-care-no-pairs")]
    };
    let pairs = html! {
        @if asks_order && !found.options.is_empty() || rejection.is_some() {
            (study_order::inputs(context, None, rejection))
        }
        (parts::list(context, title, empty, rows)?)
    };
    let kept = context.fields.only(&["case", "id", "kind", "visit", "date", "time", "zone"]);

    let hints = [
        (ExclusionReason::OrderRequired, t!(context, "web-citizen-more-with-order")),
        (ExclusionReason::NeedsPermission, t!(context, "web-care-more-with-consent")),
    ];

    Ok(html! {
        @if is_earlier && !found.options.is_empty() {
            (Notice::warning(t!(context, "web-care-only-earlier-pairs")))
        }
        (ui::form("study", kept.with("do", "book"), pairs))
        @for (reason, hint) in hints {
            @if found.exclusions.iter().any(|it| it.reason() == reason) { p.soft { (hint) } }
        }
    })
}

fn slot(
    context: &RequestContext<'_>,
    slot: &v1::Candidate,
    is_kept: bool,
) -> Result<Html, PageError> {
    let time = context.date_time(slot.start_time.required("start_time")?, &slot.time_zone);
    let distance = slot.distance_metres.map(|it| Cell::Distance { metres: it.into() });
    let distance = ui::optional(distance.map(|it| context.cell_text(it)));

    Ok(html! { p {
        small { (context.kind_label(slot.kind)) } " " b { (capitalize(&time)) } " "
        @if is_kept { (Tag::plain(t!(context, "web-care-kept"))) }
        small { (slot.facility_display_name) }
        (ui::meta(&[&places::institution_label(&slot.institution), &distance]))
    } })
}
