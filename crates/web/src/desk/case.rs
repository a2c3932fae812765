//! Opens and shows a case: one patient's visit to the desk, which starts when the clerk identifies
//! the patient.

use super::editor::{self, Editor};
use super::need::{self, CaseWithNeed, PatientFacts};
use super::results::Results;
use super::understood::{self, Understood};
use super::{onset, pathways, patient, referral, worklists};
use crate::components::page::Page;
use crate::components::{booking, card, datetime, layout, near, pathway, places};
use crate::request::calls::{min_revision, person_reference, reference_by_id};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, fail_on_outage, none_if_forbidden};
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Facts, Icon, Notice, PatientBanner, Tag};
use api::names::{Name, NameField};
use api::v1::person_reference::Person;
use api::v1::{self, ErrorReason};
use i18n::t;
use input::values::need::ParsedNeed;
use maud::{Html, html};

/// Opens a case from a scanned credential or a CURP, registering the patient if needed. The case
/// continues the referral in the `referral` field, or else their pending one for a bed.
pub async fn open(context: &RequestContext<'_>) -> PageResult {
    let mut case = identify(context).await?;
    let continued = match context.fields.parsed("referral") {
        Some(id) => Ok(Some(id)),
        None => Box::pin(find_pending_referral(context, &case)).await,
    };
    match continued {
        Ok(Some(id)) => case = case.with("made", &referral::url(id)),
        Ok(None) => {}
        // The failure must not stop an emergency, so the case's page reports it.
        Err(_) => case = case.with("unchecked", "1"),
    }

    // A colleague searches from the same place as the referral did.
    let referral = Box::pin(need::fetch_bed_referral(context, &case)).await?;
    let own = referral.filter(|item| item.origin == context.caller.facility);
    if let Some(start) = own.and_then(|item| item.need?.near)
        && context.own_facility().await?.position != Some(start)
    {
        case = case.with_start(&format!("{},{}", start.latitude, start.longitude));
    }

    layout::redirect(&need::save(context, &case, context.fields.text("need")))
}

/// Returns this facility's referral that has a pathway or a bed for the patient, which a new
/// request would replace.
async fn find_pending_referral(
    context: &RequestContext<'_>,
    case: &Case,
) -> Result<Option<u64>, PageError> {
    let origin = context.caller.facility.clone();
    let person = case.person();
    let open = rpc!(context, Referrals.list_referrals(ListReferralsRequest { origin, person }));
    let pending = fail_on_outage(open)?.into_iter().flat_map(|it| it.referrals).find(|it| {
        it.stage() < v1::ReferralStage::Arrived
            && it.incident.is_empty()
            && it.need.as_ref().is_some_and(|need| {
                let is_for_bed = matches!(need.kind, Some(v1::need::Kind::Bed(_)));
                need.pathway != 0 || is_for_bed && it.stage() >= v1::ReferralStage::Accepted
            })
    });
    Ok(pending.map(|it| it.id))
}

/// Renders links to the holds, bookings and referrals made for the same patient in earlier visits
/// to the desk (cases) that this browser has saved.
pub fn earlier_case_links(context: &RequestContext<'_>, case: &Case) -> Html {
    let mut all = Case::all(context);
    all.retain(|other| {
        other.person() == case.person() && other.0.text("case") != case.0.text("case")
    });
    html! { @for other in &all { @if let Some(to) = created_item_url(other) {
        @let text = other.0.text("need");
        (Button::link(t!(context, "web-desk-served-earlier-computer", text), to).quiet())
    } } }
}

async fn identify(context: &RequestContext<'_>) -> Result<Case, PageError> {
    let (person, generation) = if context.fields.has("unknown") {
        let kind = v1::Standing::Unidentified.into();
        let label = context.request_id(0)?.replace('-', "");
        let clues = context.caller.facility.clues().to_owned();
        (Person::Temporary(v1::TemporaryIdentifier { kind, clues, label }), 0)
    } else {
        card::identify(context, context.fields.text("card"))?
    };
    let mark = match &person {
        Person::Curp(curp) => format!("CURP {}…", &curp[..4]),
        Person::Number(_) if generation > 0 => t!(context, "web-desk-credential").to_owned(),
        Person::Number(number) => patient::fallback_name(context, number),
        Person::Temporary(_) => t!(context, "web-desk-unidentified-patient").to_owned(),
    };
    let registered = match person {
        Person::Number(number) => v1::PersonResponse { number, ..Default::default() },
        other => {
            let person = person_reference(other);
            rpc_write!(context, People.register_person(RegisterPersonRequest { person }))?
        }
    };
    let verification = rpc!(
        context,
        People.verify(VerifyRequest {
            person: reference_by_id(&registered.number),
            purpose: v1::Purpose::Booking.into(),
            consistency: min_revision(registered.revision),
            generation,
        })
    )?;
    if matches!(verification.reason(), ErrorReason::UnknownPerson | ErrorReason::PersonErased) {
        return Err(PageError::InvalidInput(
            api::reason::catalogue_entry(verification.reason())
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
    let case = patient::new_case(context, &registered).with("mark", &mark).with("card", card);
    Ok(case.with("covered", &covered).with("permitted", permitted))
}

/// Returns the URL of the hold, booking or referral that was created during this desk visit
/// (`case`), if any.
pub fn created_item_url(case: &Case) -> Option<String> {
    case.0.has("made").then(|| format!("{HOME}{}", case.0.text("made")))
}

/// Returns the booking or referral that a case created.
pub fn created_item(case: &Case) -> Option<Name<'static>> {
    let (page, query) = case.0.text("made").split_once('?')?;
    let id = Fields::read(query.as_bytes()).parsed("id")?;
    Some(if page == "referral" { Name::Referral(id) } else { Name::Booking(id) })
}

/// Returns the page that shows a hold, booking or referral.
pub fn page_of(item: &str) -> &'static str {
    match item.resource() {
        Some(Name::Referral(_)) => "referral",
        _ => "booking",
    }
}

/// Returns the saved desk visit that the request's `case` field names. Fails if this browser no
/// longer has it.
pub fn require_case(context: &RequestContext<'_>) -> Result<Case, PageError> {
    Case::from_request(context)
        .ok_or_else(|| context.input_error(t!("web-desk-patient-record-no-longer")))
}

/// Renders the patient with the results for their need, or with the form that edits it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    match require_case(context) {
        Ok(case) => {
            let text = need::typed_text(context, &case);
            Box::pin(show(context, case, text, None)).await
        }
        Err(failure) => Box::pin(worklists::home_with_error(context, &failure)).await,
    }
}

/// Like [`page`], for the need in `text`. `rejected_onset` names a pathway and its error.
pub async fn show(
    context: &RequestContext<'_>,
    case: Case,
    text: String,
    rejected_onset: Option<(i32, PageError)>,
) -> PageResult {
    let known = Box::pin(PatientFacts::fetch(context, &case)).await?;
    let (typed, mut error) = match ParsedNeed::parse(&text) {
        Ok(typed) => (typed, None),
        Err(error) => (ParsedNeed::default(), Some(context.invalid_input(&error))),
    };
    let typed = known.fill_missing(typed);
    let view = CaseView { case: &case, known: &known, text: &text, typed: &typed };
    let lacks_start = context.fields.has("near") && near::name(context).is_none();

    // A failed search shows beside the need, so that the clerk can enter another.
    if !(text.is_empty() || lacks_start || context.fields.has("edit") || rejected_onset.is_some()) {
        match Box::pin(view.search(context)).await {
            Ok(page) => return Ok(page),
            Err(failure) => error = Some(failure),
        }
    }

    let beds = booked_beds(context, &case).await?;
    let zone = context.own_facility().await?.time_zone;
    let has_focus =
        !lacks_start && rejected_onset.is_none() && context.fields.text("edit") != "onset";
    let pathway = rejected_onset.as_ref().map_or(typed.pathway, |(pathway, _)| *pathway);
    let onset = known.rule(pathway).map(|rule| {
        let saved = known.onset(&case, pathway).map(|it| datetime::format_exact_time(it, &zone));
        onset::field(context, rule, saved, rejected_onset.map(|(_, it)| it.message(context)))
    });
    let error = error.filter(|_| !text.is_empty()).map(|failure| failure.message(context));
    let suggested = Box::pin(need::unanswered_pathways(context, &typed)).await?;
    let editor = Editor {
        case: &case,
        text: &text,
        typed: &typed,
        known: &known,
        suggested: &suggested,
        error,
        onset,
        has_focus,
    };

    let body = html! {
        (view.banner(context, &html! {}))
        (view.credential_notice(context))
        (render_created_item(context, &case, false))
        @for bed in &beds { (booked_bed_notice(context, &case, bed)) }
        (editor.render(context))
        (render_coverage(context, &case))
        (earlier_case_links(context, &case))
    };
    worklists::page_with_sidebar(context, search_page(context, "live"), body).await
}

struct CaseView<'a> {
    case: &'a Case,
    known: &'a PatientFacts,
    text: &'a str,
    typed: &'a ParsedNeed,
}

impl CaseView<'_> {
    /// Returns the patient's banner, with `end` before its menu.
    fn banner(&self, context: &RequestContext<'_>, end: &Html) -> PatientBanner<'_> {
        let Self { case, known, typed, .. } = *self;
        let link = |label, page| Button::link(label, case.query().to_url(page));
        let links = html! {
            (link(t!(context, "web-patient-page"), "patient").icon(Icon::Document))
            (link(t!(context, "web-desk-details"), "details").icon(Icon::User))
            (link(t!(context, "web-desk-bookings"), "bookings").icon(Icon::Calendar))
            (link(t!(context, "web-care-all"), "studies").icon(Icon::Pill))
            @if case.0.has("covered") {
                (link(t!(context, "web-desk-representatives"), "representatives")
                    .icon(Icon::People))
            } @else {
                (link(t!(context, "web-desk-record-consent"), "consent").icon(Icon::Shield))
            }
        };

        let end = html! { (end) (ui::action_menu(context, "record", links)) };
        let mut banner = patient::banner(context, case, known.details.as_ref(), end);
        banner.chips = html! {
            @if typed.triage != 0 || typed.bed.area != 0 { (ui::triage(context, typed.triage)) }
            @if typed.pathway != 0 {
                (Tag::good(context.cell_text(output::tables::pathways::pathway(typed.pathway))))
            }
            (context.age_and_sex(&typed.summary))
        };
        banner
    }

    fn credential_notice(&self, context: &RequestContext<'_>) -> Html {
        html! { @if self.case.0.text("card") == "void" {
            (Notice::error(t!(context, "web-desk-credential-no-longer-valid")))
        } }
    }

    /// Renders the reasons to doubt that this patient needs a place.
    fn review_notices(&self, context: &RequestContext<'_>, request: &CaseWithNeed) -> Html {
        html! {
            (self.credential_notice(context))
            @if let Some(stored) = request.contradicted.as_ref().map(|it| context.age_and_sex(it)) {
                (Notice::error(t!(context, "web-desk-need-contradicts-details", stored)))
            }
            (render_created_item(context, self.case, true))
        }
    }

    /// Searches, and renders the page with the results or with the question that they depend on.
    async fn search(&self, context: &RequestContext<'_>) -> PageResult {
        let request =
            Box::pin(CaseWithNeed::new(context, self.case, self.known, self.text)).await?;
        let view = CaseView { typed: &request.typed, ..*self };
        let results = Results::fetch(context, &request).await?;
        if request.is_emergency_bed() || results.needs_age() {
            let body = view.render_decision(context, &request, &results)?;
            let page = search_page(context, "live?of=suspensions").layout("search decision");
            return worklists::page_with_alerts(context, page, "", body).await;
        }

        let body = view.render_list(context, &request, &results)?;
        // A pathway's time bars need the sidebar's space.
        if request.rule.is_some() {
            return worklists::page_with_alerts(context, search_page(context, "live"), "", body)
                .await;
        }
        worklists::page_with_sidebar(context, search_page(context, "live"), body).await
    }

    fn render_decision(
        &self,
        context: &RequestContext<'_>,
        request: &CaseWithNeed,
        results: &Results<'_>,
    ) -> Result<Html, PageError> {
        let Self { case, known, text, typed } = *self;
        let search = Button::submit(html! { span { (t!(context, "web-decision-search-again")) } });
        let label = t!(context, "web-decision-typed");
        let end = html! {
            (ui::searched_text("need", label, text, search.icon(Icon::Find)))
            (render_time_limit(context, request, results.zone()))
        };
        let banner = PatientBanner {
            chips: ui::meta(&[&case.0.text("covered")]),
            facts: Facts::default(),
            ..self.banner(context, &end)
        };

        let answer = if results.needs_age() {
            understood::age_question(context, text)
        } else {
            results.render_decision()?
        };
        Ok(html! {
            form.card.reading method="post" action="case" novalidate {
                (ui::post_inputs(understood::form_fields(context)))
                (banner)
                (Understood { context, request, typed, known, zone: results.zone() })
            }
            (self.review_notices(context, request))
            (ui::while_unedited(answer, Notice::warning(t!(context, "web-decision-edited"))))
            (earlier_case_links(context, case))
        })
    }

    fn render_list(
        &self,
        context: &RequestContext<'_>,
        request: &CaseWithNeed,
        results: &Results<'_>,
    ) -> Result<Html, PageError> {
        let onset = request.need.onset_time;
        let edit = |field| need::query(context).with("edit", field).to_url("case");

        Ok(html! {
            (self.banner(context, &render_time_limit(context, request, results.zone())))
            div.card.summary id="need-summary" {
                p.chips.grow {
                    (editor::summary(context, self.typed))
                    @if results.assumes_adult() {
                        (Tag::warning(t!(context, "web-desk-adult-assumed")))
                    }
                }
                @if let Some(rule) = &request.rule {
                    @let time = onset.map(|it| context.format_short_time(it, results.zone()));
                    @let name = pathway::onset_label(context, rule);
                    @let label = html! { (name) " " (ui::optional(time)) };
                    (Button::link(label, edit("onset")).icon(Icon::Time).quiet())
                }
                (Button::link(t!(context, "web-desk-edit-need"), edit("need"))
                    .icon(Icon::Pen).quiet())
            }
            (self.review_notices(context, request))
            (results.render_list()?)
            (earlier_case_links(context, self.case))
        })
    }
}

fn search_page(context: &RequestContext<'_>, stream: &'static str) -> Page<'static> {
    let page = Page::new(t!(context, "web-desk-new-request")).layout("search").own_heading();
    // The answer to a form has no URL from which to refresh the desk's alerts.
    if context.is_post() { page } else { page.live(stream) }
}

/// Renders the time left for a pathway's treatment, if its start is known.
fn render_time_limit(context: &RequestContext<'_>, request: &CaseWithNeed, zone: &str) -> Html {
    let limit = request.need.onset_time.zip(pathways::limit_seconds(request));
    let due = limit.and_then(|(onset, limit)| {
        api::time::timestamp(datetime::moment(onset).plus_seconds(limit.into()))
    });
    ui::optional(due.map(|due| context.deadline(due, zone)))
}

fn render_created_item(context: &RequestContext<'_>, case: &Case, has_focus: bool) -> Html {
    html! { @if let Some(url) = created_item_url(case) {
        @let link = Button::link(t!(context, "web-desk-see-place-already"), url);
        (Notice::success(link.quiet().autofocus(has_focus)))
    } }
}

/// Explains the patient's coverage, and any doubt about their credential.
fn render_coverage(context: &RequestContext<'_>, case: &Case) -> Html {
    let own = places::institution_label(&context.caller.institution_code);

    html! { small {
        @match case.0.text("covered") {
            "" if case.0.has("permitted") => (t!(context, "web-desk-not-cover-but", own)),
            "" => (t!(context, "web-desk-neither-covers-nor-consent", own)),
            covered => (t!(context, "web-desk-covered-another", covered)),
        }
        @if case.0.text("card") == "unchecked" {
            " " (t!(context, "web-desk-whether-credential-replaced"))
        }
    } }
}

/// Returns the URL of a page that treats the case's patient as present at the desk.
pub fn url_in_case(case: &Case, page: &str) -> String {
    format!("{HOME}for-{}/{page}", case.0.text("case"))
}

fn booked_bed_notice(context: &RequestContext<'_>, case: &Case, bed: &v1::Commitment) -> Notice {
    let (page, label) = match bed.referral.id() {
        "" => (booking::url(bed.id), t!(context, "web-desk-see-bed-already-booked", id = bed.id)),
        id => (referral::url(id), t!(context, "web-desk-see-bed-of-referral", id)),
    };
    Notice::success(Button::link(label, url_in_case(case, &page)).quiet())
}

/// Returns the patient's bed bookings. It is empty if this institution does not cover the patient,
/// or if this case has already created a hold, booking or referral.
async fn booked_beds(
    context: &RequestContext<'_>,
    case: &Case,
) -> Result<Vec<v1::Commitment>, PageError> {
    if !case.0.has("covered") || created_item_url(case).is_some() {
        return Ok(Vec::new());
    }
    let results = context.fetch_permissions(&case.person()).await;
    let all = none_if_forbidden(results)?.into_iter().flat_map(|it| it.commitments);
    Ok(all.filter(|entry| entry.slot_start_time.is_none()).collect())
}
