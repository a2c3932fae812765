//! The auditor's portal: a single search box, and the log of reads and decisions.

use crate::components::forms::{self, TextInput};
use crate::components::{card, consent, datetime, events, layout, receipt};
use crate::limits::EVENTS_SHOWN;
use crate::request::calls::{FacilityDirectory, person_reference};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use calendar::Zone;
use i18n::t;
use input::values;
use maud::{Markup, html};
use output::tables::NO_FACILITY;
use wire::convert::request::author_text;
use wire::v1::event::Happening;
use wire::v1::search_events_request::Of;
use wire::v1::{self};

routes! {
    GET "" => home;
    POST "" => search;
    GET "person" => person;
    GET "booking" => booking;
    GET "journal" => journal;
    GET "owed" => unjustified;
    GET "disputes" => disputes;
    POST "disputes" => close_dispute;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}

async fn home(context: &RequestContext<'_>) -> PageResult {
    render_home(context, None).await
}

async fn render_home(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let demo_person = card::demo_person(context).await;
    let (label, hint) = (
        t!(context, "web-auditor-person-booking-facility"),
        t!(context, "web-auditor-curp-credential-booking"),
    );
    let (value, button) = (context.fields.text("what"), t!(context, "web-auditor-search"));
    let line = TextInput { name: "what", label, hint, value, error, button };
    let lists = [
        (t!(context, "web-auditor-emergencies-awaiting"), "owed"),
        (t!(context, "web-auditor-disputed-consents"), "disputes"),
        (t!(context, "web-auditor-withdrawn-consents"), "journal"),
        (t!(context, "web-verify-receipt"), "verify"),
    ];
    let body = html! {
        (forms::form(HOME, Fields::default(), html! { (line) }))
        @if let Some(person) = demo_person {
            div.actions {
                (forms::button(HOME, with("what", person), t!(context, "web-demo-patient")))
            }
        }
        (forms::link_list(lists.map(|(label, to)| (label, to.to_owned()))))
    };
    context.page(t!(context, "web-auditor-search-journal"), body)
}

async fn search(context: &RequestContext<'_>) -> PageResult {
    match resolve_query(context, context.fields.text("what")).await {
        Ok(url) => layout::redirect(&url),
        Err(failure) => render_home(context, Some(&failure.message(context))).await,
    }
}

async fn resolve_query(context: &RequestContext<'_>, query: &str) -> Result<String, PageError> {
    let normalized = query.trim().to_lowercase();
    if let Ok(id) = values::parse_commitment_id(normalized.trim_start_matches("folio ")) {
        return Ok(crate::components::booking::url(id));
    } else if let Ok(clues) = values::clues(query.trim()) {
        return Ok(with("facility", clues).to_url("journal"));
    } else if let Ok(author) = values::author(&normalized.replace(' ', ":")) {
        return Ok(with("author", author_text(&author)).to_url("journal"));
    }
    // Five letters followed by digits is a mistyped CLUES, since no CURP starts that way.
    let (letters, digits) = normalized.split_at_checked(5).unwrap_or_default();
    if let Err(error) = values::clues(query.trim())
        && letters.bytes().all(|item| item.is_ascii_alphabetic())
        && (4..=7).contains(&digits.len())
        && digits.starts_with(|item: char| item.is_ascii_digit())
    {
        return Err(context.invalid_input(&error));
    }
    let unknown = |error: PageError| {
        PageError::InvalidInput(t!(
            context,
            "web-auditor-not-booking-clues-staff",
            problem = error.message(context)
        ))
    };
    let person = person_reference(card::identify(context, query).map_err(unknown)?.0);
    let response = rpc!(context, People.get_person(GetPersonRequest { person }))?;
    let case = Case::new(context, &response.person.unwrap_or_default().number);
    case.save(context);
    Ok(case.query().to_url("person"))
}

async fn person(context: &RequestContext<'_>) -> PageResult {
    let Some(case) = Case::from_request(context) else {
        return render_home(context, Some(t!(context, "web-auditor-privacy-link-not-identify")))
            .await;
    };
    let response = rpc!(
        context,
        Audit.who_saw(WhoSawRequest {
            person: case.person(),
            page_size: EVENTS_SHOWN as i32,
            page_token: context.fields.text("from").to_owned(),
        })
    )?;
    let older = Some(response.next_page_token).filter(|token| !token.is_empty());
    let older = older.map(|token| case.query().with("from", token));
    let title = t!(context, "web-auditor-person-mark", mark = card::short_id(&case.person()));
    context.page(&title, table(context, &response.events, older).await?)
}

async fn booking(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let mut entries = events::booking_history(context, id).await?;
    entries.reverse();
    let body = table(context, &entries, None).await?;
    context.page(&t!(context, "web-auditor-booking-id", id), body)
}

/// Lists the events at the facility in the `facility` field, or those by the author in the `author`
/// field. If neither field is set, lists the consent withdrawals.
async fn journal(context: &RequestContext<'_>) -> PageResult {
    let filter_fields = context.fields.only(&["facility", "author"]);
    let author = filter_fields.has("author").then(|| values::author(filter_fields.text("author")));
    let author = author.transpose().map_err(|_| PageError::NotFound)?;
    let (title, filter) = match (filter_fields.text("facility"), author) {
        ("", None) => {
            (t!(context, "web-auditor-withdrawn-consents").to_owned(), Of::Withdrawals(true))
        }
        ("", Some(author)) => (author_text(&author), Of::Staff(author)),
        (clues, _) => {
            let response = context.facility(&format!("facilities/{clues}")).await?;
            (
                format!(
                    "{} · {}",
                    response.display_name,
                    wire::names::last_segment(&response.name)
                ),
                Of::Facility(response.name),
            )
        }
    };
    let response = rpc!(
        context,
        Audit.search_events(SearchEventsRequest {
            of: Some(filter),
            last: last_revision(context).await?,
            page_size: EVENTS_SHOWN as i32,
            page_token: context.fields.text("from").to_owned(),
        })
    )?;
    let older = Some(response.next_page_token).filter(|token| !token.is_empty());
    let older = older.map(|token| filter_fields.clone().with("from", token));
    let table = table(context, &response.events, older).await?;
    let body = html! {
        form action="journal" {
            (forms::hidden(&filter_fields))
            label for="until" { (t!(context, "web-auditor-until-mexico-city-time")) }
            div.line {
                input id="until" name="until" type="datetime-local"
                    value=(context.fields.text("until"));
                button { (t!(context, "web-auditor-search")) }
            }
        }
        (table)
    };
    context.page(&title, body)
}

/// Returns the newest revision to show. If the `until` form field has a time, this is the last
/// revision up to the end of that minute, found by binary search. Otherwise it is the value of the
/// `last` form field.
async fn last_revision(context: &RequestContext<'_>) -> Result<Option<u64>, PageError> {
    if !context.fields.has("until") {
        return Ok(context.fields.parsed("last"));
    }
    let until = values::time::parse_time(&context.fields.text("until").replace('T', " "));
    let until = until.and_then(|time| time.resolve_in(Zone::MEXICO_CITY));
    let until = until.map_err(|error| context.invalid_input(&error))?;
    let (mut low, mut high) = (0, rpc!(context, Audit.get_head(GetHeadRequest {}))?.revision);
    while low < high {
        let middle = high - (high - low) / 2;
        let time = match rpc!(context, Audit.get_head(GetHeadRequest { revision: Some(middle) })) {
            Err(error) if error.reason() == Some(v1::ErrorReason::RevisionCompacted) => None,
            response => response?.head.and_then(|head| head.time),
        };
        let is_before = datetime::moment(time) < until.plus_seconds(60);
        (low, high) = if is_before { (middle, high) } else { (low, middle - 1) };
    }
    Ok(Some(low))
}

async fn unjustified(context: &RequestContext<'_>) -> PageResult {
    let page = rpc!(
        context,
        Policies.list_justifications(ListJustificationsRequest {
            page_token: context.fields.text("from").to_owned(),
        })
    )?;
    let body = html! {
        @if page.justifications.is_empty() { p { (t!(context, "web-auditor-no-results")) } }
        ul.rows { @for item in &page.justifications { li { p {
            (booking_link(context, item.commitment_id)) " · " (author_link(context, item.author))
            " · "
            (t!(context, "web-auditor-due-when",
                when = context.date_time(item.due_time, NO_FACILITY)))
            @if item.overdue { " " span.late { (t!(context, "web-auditor-overdue")) } }
        } } } }
        @if !page.next_page_token.is_empty() {
            p {
                a href=(with("from",
                    &page.next_page_token).to_url("owed")) { (t!(context, "web-auditor-see-more")) }
            }
        }
    };
    context.page(t!(context, "web-auditor-emergencies-awaiting"), body)
}

/// Lists the consents that patients report they did not give.
async fn disputes(context: &RequestContext<'_>) -> PageResult {
    let page_token = context.fields.text("from").to_owned();
    let page =
        rpc!(context, Consents.list_consent_disputes(ListConsentDisputesRequest { page_token }))?;
    let directory = context
        .fetch_directory(page.consents.iter().map(|item| &item.recorded_at).collect())
        .await?;
    let body = html! {
        @if page.consents.is_empty() { p { (t!(context, "web-auditor-no-results")) } }
        @for item in &page.consents { div.card {
            (consent::summary(context, item, &directory))
            p {
                (t!(context, "web-auditor-consent-recorded", id = item.id)) " "
                @if item.recorded_by.is_some() { (author_link(context, item.recorded_by)) }
                @else if let Some(witness) = item.given.and_then(|given| given.witness) {
                    (t!(context, "web-auditor-witness", witness))
                }
                @if item.countersigned_by.is_some() {
                    br; (t!(context, "web-auditor-countersigned")) " "
                    (author_link(context, item.countersigned_by))
                }
            }
            div.actions {
                @let person = uuid::Uuid::from_slice(&item.person).unwrap_or_default();
                (forms::button(HOME, with("what", person), t!(context, "web-auditor-see-person")))
                (forms::button("disputes", with("id", item.id),
                    t!(context, "web-auditor-mark-reviewed")))
            }
        } }
        @if !page.next_page_token.is_empty() {
            @let to = with("from", &page.next_page_token).to_url("disputes");
            p { a href=(to) { (t!(context, "web-auditor-see-more")) } }
        }
    };
    context.page(t!(context, "web-auditor-disputed-consents"), body)
}

async fn close_dispute(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    rpc_write!(context, Consents.close_consent_dispute(CloseConsentDisputeRequest { id }))?;
    layout::redirect("disputes")
}

fn booking_link(context: &RequestContext<'_>, id: u64) -> Markup {
    html! {
        a href=(crate::components::booking::url(id)) { (t!(context, "web-auditor-booking-id", id)) }
    }
}

/// Renders an event's author. Only staff get a link to their other events, because such a link for
/// a citizen would put their ID in the URL.
fn author_link(context: &RequestContext<'_>, author: Option<v1::Author>) -> Markup {
    let staff =
        author.filter(|item| item.role() != v1::Role::Citizen).map(|item| author_text(&item));
    html! {
        (events::role_label(context, author))
        @if let Some(staff) = staff {
            " " a href=(with("author", &staff).to_url("journal")) { (staff) }
        }
    }
}

async fn table(
    context: &RequestContext<'_>,
    entries: &[v1::Event],
    older: Option<Fields>,
) -> Result<Markup, PageError> {
    let directory = events::fetch_facilities(context, entries).await?;
    let headings = [
        t!("web-auditor-when"),
        t!("web-auditor-who"),
        t!("web-auditor-what"),
        t!("web-auditor-legal-basis"),
        t!("web-auditor-proof"),
    ];
    Ok(html! {
        @if entries.is_empty() { p { (t!(context, "web-auditor-no-results")) } } @else {
            @let rows = html! { @for item in entries { (row(context, item, &directory)) } };
            (forms::table(t!(context, "web-auditor-newest-first"),
                &headings.map(|text| context.translate(text)), rows))
        }
        @if let Some(older) = older {
            p {
                a href=(older.to_url(&context.page)) {
                    (t!(context, "web-auditor-see-older-events"))
                }
            }
        }
    })
}

fn row(context: &RequestContext<'_>, item: &v1::Event, directory: &FacilityDirectory) -> Markup {
    let place = |name: &str| {
        let to = with("facility", wire::names::last_segment(name)).to_url("journal");
        html! { @if !name.is_empty() { br; a href=(to) { (directory.get(name).display_name) } } }
    };
    let (booking, person) = match &item.happening {
        Some(Happening::Commitment(change)) => (Some(change.id), &change.person[..]),
        Some(Happening::Person(change)) => (None, &change.person[..]),
        Some(Happening::Agenda(change)) => (None, &change.person[..]),
        Some(Happening::Referral(change)) => (None, &change.person[..]),
        _ => (None, &[][..]),
    };
    let person = uuid::Uuid::from_slice(person).ok().filter(|_| context.page != "person");
    html! { tr {
        td {
            (datetime::exact_time(item.time, &item.time_zone))
            br; small { (context.zone_label(&item.time_zone)) }
        }
        td { (author_link(context, item.author)) (place(&item.author_facility)) }
        td {
            (events::describe(context, item))
            @if let Some(id) = booking { " · " (booking_link(context, id)) }
            (place(&item.facility))
            @if let Some(person) = person {
                (forms::button(HOME, with("what", person), t!(context, "web-auditor-see-person")))
            }
        }
        td { (events::legal_basis(context, item).unwrap_or_default()) }
        td {
            a href=(with("revision", item.revision).to_url("receipt")) { "↓\u{a0}" (item.revision) }
        }
    } }
}
