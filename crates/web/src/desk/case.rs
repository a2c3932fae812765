//! A case, which is one patient's visit to the desk: identification, care need, and available
//! places.

use crate::components::booking::BookingView;
use crate::components::forms::{self, TextInput};
use crate::components::{card, hours, layout, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::{
    at_least, linearizable, person_reference, reference_by_id, single_candidate,
};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, if_permitted};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::person_reference::Person;
use wire::v1::{self, BasisKind, ErrorReason};

/// Opens a case (one patient's visit to the desk) from a scanned credential or a CURP, registering
/// the patient if needed.
pub async fn open(context: &RequestContext<'_>) -> PageResult {
    let typed = context.fields.text("card").trim();
    if !context.fields.has("unknown")
        && let Some(address) = url_for_number(context, typed).await
    {
        return layout::redirect(&address);
    }
    match identify(context).await {
        Ok(case) => {
            let need = context.fields.text("need");
            case.with("need", need).save(context);
            layout::redirect(&case.query().with("need", need).to_url("case"))
        }
        Err(failure) => {
            Box::pin(super::render_home(context, Some(&failure.message(context)))).await
        }
    }
}

/// Returns the URL to open if the clerk typed a number. `folio N` opens booking N. A bare number
/// opens the referral with that ID or, if the desk cannot read such a referral, the booking.
async fn url_for_number(context: &RequestContext<'_>, typed: &str) -> Option<String> {
    if let Some(number) = typed.to_lowercase().strip_prefix("folio") {
        return number.trim().parse::<u64>().ok().map(crate::components::booking::url);
    }
    let id = typed.parse::<u64>().ok()?;
    let (name, consistency) = (format!("referrals/{id}"), linearizable());
    let referral = rpc!(context, Referrals.get_referral(GetReferralRequest { name, consistency }));
    let is_booking = referral.is_err() && BookingView::fetch_with_group(context, id).await.is_ok();
    Some(with("id", id).to_url(if is_booking { "booking" } else { "referral" }))
}

/// Renders links to the holds, bookings and referrals made for the same patient in earlier visits
/// to the desk (cases) that this browser has saved.
pub fn earlier_case_links(context: &RequestContext<'_>, case: &Case) -> Markup {
    let mut all = Case::all(context);
    all.retain(|other| {
        other.person() == case.person() && other.0.text("case") != case.0.text("case")
    });
    html! { @for other in &all { @if let Some(to) = created_item_url(other) {
        p {
            a href=(to) {
                (t!(context, "web-desk-served-earlier-computer", text = other.0.text("need")))
            }
        }
    } } }
}

async fn identify(context: &RequestContext<'_>) -> Result<Case, PageError> {
    let (person, generation) = if context.fields.has("unknown") {
        let (kind, label) =
            (v1::Standing::Unidentified.into(), context.request_id(0)?.replace('-', ""));
        let clues = wire::names::last_segment(&context.caller.facility).to_owned();
        (Person::Temporary(v1::TemporaryIdentifier { kind, clues, label }), 0)
    } else {
        card::identify(context, context.fields.text("card"))?
    };
    let mark = match &person {
        Person::Curp(curp) => format!("CURP {}…", &curp[..4]),
        Person::Number(_) => t!(context, "web-desk-credential").to_owned(),
        Person::Temporary(_) => t!(context, "web-desk-unidentified-patient").to_owned(),
    };
    let (number, revision) = match person {
        Person::Number(number) => (number, 0),
        other => {
            let person = person_reference(other);
            let registered =
                rpc_write!(context, People.register_person(RegisterPersonRequest { person }))?;
            (registered.number, registered.revision)
        }
    };
    let verification = rpc!(
        context,
        People.verify(VerifyRequest {
            person: reference_by_id(&number),
            purpose: v1::Purpose::Booking.into(),
            consistency: at_least(revision),
            generation,
        })
    )?;
    if matches!(verification.reason(), ErrorReason::UnknownPerson | ErrorReason::PersonErased) {
        return Err(PageError::InvalidInput(
            wire::reason::catalogue_entry(verification.reason())
                .message(&verification.metadata, context.language),
        ));
    }
    let card = match (generation > 0 && !verification.credential_good, verification.permitted) {
        (false, _) => "",
        (true, true) => "void",
        (true, false) => "unchecked",
    };
    // A consent or an order permits a booking, but does not mean that this institution covers the
    // patient.
    let (covered, permitted) = match verification.basis {
        None => (places::institution_labels(&verification.institution_codes), ""),
        Some(_) => (String::new(), "1"),
    };
    let mark = format!("{mark} · {}", card::short_id(&number));
    let case = Case::new(context, &number).with("mark", &mark).with("card", card);
    Ok(case.with("covered", &covered).with("permitted", permitted))
}

/// Returns the URL of the hold, booking or referral that was created during this desk visit
/// (`case`), if any.
pub fn created_item_url(case: &Case) -> Option<String> {
    case.0.has("made").then(|| format!("{HOME}{}", case.0.text("made")))
}

/// Returns the saved desk visit that the request's `case` field names. Fails if this browser no
/// longer has it.
pub fn require_case(context: &RequestContext<'_>) -> Result<Case, PageError> {
    Case::from_request(context).ok_or_else(|| {
        PageError::InvalidInput(t!(context, "web-desk-patient-record-no-longer").to_owned())
    })
}

/// A patient's visit to the desk (a case), with the care need and triage level parsed from the
/// clerk's input.
struct CaseNeed {
    case: Case,
    need: v1::Need,
    triage: i32,
}

impl CaseNeed {
    fn read(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let case = require_case(context)?;
        let (need, triage) = input::values::need::read(context.fields.text("need"))
            .map_err(|error| context.invalid_input(&error))?;
        Ok(Self { case, need, triage })
    }

    async fn is_emergency(&self, context: &RequestContext<'_>) -> Result<bool, PageError> {
        let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
        let threshold = policy.map_or(v1::Triage::Orange.into(), |policy| policy.emergency_triage);
        Ok((1..=threshold).contains(&self.triage))
    }

    fn record_and_redirect(&self, context: &RequestContext<'_>, address: &str) -> PageResult {
        self.case.with("made", address).save(context);
        layout::redirect(address)
    }
}

fn case_query(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case", "need"])
}

/// Handles the care need that the clerk typed. The text goes into the URL only if it parses as a
/// need, because other text might contain a patient's name.
pub async fn submit_need(context: &RequestContext<'_>) -> PageResult {
    let Ok(case_need) = CaseNeed::read(context) else { return Box::pin(page(context)).await };
    case_need.case.with("need", context.fields.text("need")).save(context);
    layout::redirect(&case_query(context).to_url("case"))
}

/// Renders the patient's coverage, and the need input or its search results.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let Some(case) = Case::from_request(context) else {
        return Box::pin(super::render_home(
            context,
            Some(t!(context, "web-desk-patient-record-no-longer")),
        ))
        .await;
    };
    // Show a failed search as an error on the input, so that the clerk can enter another need.
    let searched = async || search(context, &CaseNeed::read(context)?).await;
    let (results, error) = match context.fields.has("need") {
        true => searched().await.map_or_else(
            |failure| (None, Some(failure.message(context))),
            |results| (Some(results), None),
        ),
        false => (None, None),
    };
    let (label, hint) =
        (t!(context, "web-desk-patient-need"), t!(context, "web-desk-example-icu-adult"));
    let (value, button) = (context.fields.text("need"), t!(context, "web-desk-search"));
    let line = TextInput { name: "need", label, hint, value, error: error.as_deref(), button };
    let beds = if results.is_none() { bed_booking_ids(context, &case).await? } else { Vec::new() };
    let body = html! {
        (render_coverage(context, &case))
        (earlier_case_links(context, &case))
        @if case.0.text("card") == "void" {
            (forms::alert(t!(context, "web-desk-credential-no-longer-valid")))
        }
        @if case.0.text("card") == "unchecked" {
            p { (t!(context, "web-desk-whether-credential-replaced")) }
        }
        @for id in beds {
            @let to = format!(
                "{HOME}for-{}/{}", case.0.text("case"), crate::components::booking::url(id)
            );
            p.done { a href=(to) { (t!(context, "web-desk-see-bed-already-booked", id)) } }
        }
        @if let Some(to) = created_item_url(&case) {
            p.done { a href=(to) autofocus { (t!(context, "web-desk-see-place-already")) } }
        }
        (forms::form(
            "case",
            case.query(),
            line.render_with_focus(results.is_none() && created_item_url(&case).is_none())
        ))
        @if let Some(results) = results { (results) }
    };
    context.page(&t!(context, "web-desk-find-place", need = case.0.text("mark")), body)
}

/// Renders the patient's coverage, with links to this desk's actions on their record.
fn render_coverage(context: &RequestContext<'_>, case: &Case) -> Markup {
    let own = places::institution_label(&context.caller.institution_code);
    let consent = ("consent", t!(context, "web-desk-record-consent"));
    let (text, (to, label)) = match case.0.text("covered") {
        "" if case.0.has("permitted") => (t!(context, "web-desk-not-cover-but", own), consent),
        "" => (t!(context, "web-desk-neither-covers-nor-consent", own), consent),
        covered => (
            t!(context, "web-desk-covered-another", covered),
            ("representatives", t!(context, "web-desk-representatives")),
        ),
    };
    html! { p {
        (text) " " a href=(case.query().to_url("bookings")) { (t!(context, "web-desk-bookings")) }
        " · " a href=(case.query().to_url(to)) { (label) }
    } }
}

/// Returns the IDs of the patient's bed bookings. It is empty if this institution does not cover
/// the patient, or if this case has already created a hold, booking or referral.
async fn bed_booking_ids(context: &RequestContext<'_>, case: &Case) -> Result<Vec<u64>, PageError> {
    if !case.0.has("covered") || created_item_url(case).is_some() {
        return Ok(Vec::new());
    }
    let person = reference_by_id(&case.person());
    let results = rpc!(context, Consents.get_permissions(GetPermissionsRequest { person }));
    let all = if_permitted(results)?.unwrap_or_default().commitments;
    Ok(all.iter().filter(|entry| entry.slot_start_time.is_none()).map(|entry| entry.id).collect())
}

async fn search(context: &RequestContext<'_>, case_need: &CaseNeed) -> Result<Markup, PageError> {
    let facility = context.facility(&context.caller.facility).await?;
    let is_emergency = case_need.is_emergency(context).await?;
    let results = rpc!(
        context,
        Bookings.search_places(SearchPlacesRequest {
            need: Some(v1::Need { near: facility.position, ..case_need.need.clone() }),
            person: case_need.case.person(),
            triage: case_need.triage,
            ask: true,
            limit: PLACES_SHOWN,
        })
    )?;
    let is_new = created_item_url(&case_need.case).is_none();
    let remedies = results.remedies.unwrap_or_default();
    let alternatives = [
        (t!("web-desk-without-isolation"), remedies.without_isolation),
        (t!("web-desk-without-ventilator"), remedies.without_ventilator),
        (t!("web-desk-without-isolation-ventilator"), remedies.without_both),
        (t!("web-desk-later"), remedies.later),
    ];
    Ok(html! {
        h2 {
            (context.triage_label(case_need.triage)) " " (context.need_label(Some(&case_need.need)))
        }
        @if results.candidates.is_empty() {
            (forms::alert(context.translate(if remedies.nowhere {
                t!("web-desk-no-facility-country-offers")
            } else {
                t!("web-desk-no-place-type-available")
            })))
            @for (title, place) in &alternatives { @if let Some(place) = place {
                h2 { (context.translate(*title)) }
                ul.rows { (row(context, place, &facility, is_emergency, false)) }
            } }
        } @else {
            p.hint.scripted { (t!(context, "web-desk-use-choose-enter-take")) }
            ul.rows { @for (nth, place) in results.candidates.iter().enumerate() {
                (row(context, place, &facility, is_emergency, is_new && nth == 0))
            } }
        }
        (forms::button("refer", case_query(context), t!(context, "web-desk-refer-system-searches")))
        @if !results.exclusions.is_empty() { details {
            summary { (t!(context, "web-desk-excluded-places")) }
            ul { @for entry in &results.exclusions {
                li {
                    (context.cell_title(labels::exclusion_reason(entry.reason))) ": " (entry.count)
                }
            } }
        } }
    })
}

fn row(
    context: &RequestContext<'_>,
    place: &v1::Candidate,
    facility: &v1::Facility,
    is_emergency: bool,
    is_first: bool,
) -> Markup {
    let (basis_label, label) = match place.basis() {
        BasisKind::Unspecified => {
            (t!(context, "web-desk-no-consent-needed").to_owned(), t!("web-desk-hold"))
        }
        BasisKind::ConsentRequest => {
            (t!(context, "web-desk-needs-consent").to_owned(), t!("web-desk-hold-ask-consent"))
        }
        _ => (
            t!(
                context,
                "web-desk-legal-basis",
                basis_kind = context.cell_text(labels::basis_kind(place.basis))
            ),
            t!("web-desk-hold"),
        ),
    };
    let books_directly = is_emergency && label == t!("web-desk-hold");
    let take = case_query(context)
        .with("place", &place.place)
        .with("now", if books_directly { "1" } else { "" });
    let id = format!("place-{}", place.place_number);
    let label = context.translate(if books_directly { t!("web-desk-book-now") } else { label });
    let button =
        html! { button.main[is_first] autofocus[is_first] aria-describedby=(id) { (label) } };
    html! { li {
        p id=(id) {
            strong { (place.facility_display_name) } " · "
            (places::institution_label(&place.institution))
            " · " (basis_label) br;
            (context.kind_label(place.kind)) " · " (context.travel_label(place))
            " · "
            @if place.start_time.is_some() {
                strong { (context.date_time(place.start_time, &place.time_zone)) }
                (hours::local_time_suffix(context, place.start_time, &place.time_zone, facility))
                (hours::quota_suffix(context, place.quota)) " · "
                @let to = case_query(context).with("service", &place.service);
                a href=(to.to_url("hours")) { (t!(context, "web-desk-another-day-time")) } " · "
                @let label = if places::is_remote(place.kind) {
                    t!("web-desk-consulting-room-series")
                } else {
                    t!("web-desk-series-visits")
                };
                a href=(to.with("several", 1).to_url("hours")) { (context.translate(label)) }
            } @else {
                strong { (t!(context, "web-desk-free", free = place.free)) } " · "
                (context.report_age(place.heard_time, place.freshness()))
            }
        }
        (forms::form("keep", take, button))
    } }
}

/// Renders the days and times of one service.
pub async fn hours(context: &RequestContext<'_>) -> PageResult {
    if context.fields.has("several") {
        let link =
            |slot: Fields, hour: &str| html! { a.button href=(slot.to_url("several")) { (hour) } };
        return hours::page(context, link).await;
    }
    let offer = |slot: Fields, hour: &str| {
        forms::button(if slot.has("move") { "move" } else { "keep" }, slot, hour)
    };
    hours::page(context, offer).await
}

/// Holds a place, requesting consent if needed. In an emergency, books it directly.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseNeed::read(context)?;
    let place = match context.fields.text("place") {
        "" => hours::require_slot(context).await?.name,
        place => place.to_owned(),
    };
    let all = [&place, context.fields.text("room"), context.fields.text("station")];
    let all = all.into_iter().filter(|place| !place.is_empty());
    let legs = all.map(|place| v1::Leg { candidates: single_candidate(place) }).collect();
    let (person, triage, ask_person) = (case_need.case.person(), case_need.triage, true);
    let granted = if context.fields.has("now") {
        rpc_write!(context, Bookings.book(BookRequest { legs, person, triage }))?
    } else {
        rpc_write!(
            context,
            Bookings.create_hold(CreateHoldRequest { legs, person, triage, ask_person })
        )?
    };
    let other = granted.in_the_way.first().map_or("", |name| wire::names::last_segment(name));
    let id = granted.grants.first().map_or(0, |grant| grant.id);
    case_need.record_and_redirect(context, &with("id", id).with("other", other).to_url("booking"))
}

/// Creates a referral, so that the cluster searches and sends offers to hospitals.
pub async fn refer(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseNeed::read(context)?;
    let created = rpc_write!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin: context.caller.facility.clone(),
            person: case_need.case.person(),
            need: Some(case_need.need.clone()),
            triage: case_need.triage,
        })
    )?;
    case_need.record_and_redirect(context, &with("id", created.id).to_url("referral"))
}
