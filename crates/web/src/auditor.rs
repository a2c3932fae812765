//! The auditor's portal: a single search box, and the log of reads and decisions.

use crate::components::forms::{self, Line};
use crate::components::{card, consent, events, frame, receipt, when};
use crate::limits::EVENTS_SHOWN;
use crate::request::calls::{Directory, reference};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use calendar::Zone;
use i18n::t;
use input::values;
use maud::{Markup, html};
use output::tables::NO_PLACE;
use wire::convert::request::author_text;
use wire::v1::event::Happening;
use wire::v1::{self, search_events_request::Of};

routes! {
    GET "" => home;
    POST "" => search;
    GET "person" => person;
    GET "booking" => booking;
    GET "journal" => journal;
    GET "owed" => owed;
    GET "disputes" => disputes;
    POST "disputes" => close_dispute;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}

async fn home(visit: &Visit<'_>) -> Answer {
    first_page(visit, None).await
}

async fn first_page(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let trial = card::of_trial(visit).await;
    let (label, hint) = (
        t!(visit, "web-auditor-person-booking-facility"),
        t!(visit, "web-auditor-curp-credential-booking"),
    );
    let (value, button) = (visit.fields.text("what"), t!(visit, "web-auditor-search"));
    let line = Line { name: "what", label, hint, value, wrong, button };
    let lists = [
        (t!(visit, "web-auditor-emergencies-owe"), "owed"),
        (t!(visit, "web-auditor-disputed-permissions"), "disputes"),
        (t!(visit, "web-auditor-permissions-withdrawn"), "journal"),
        (t!(visit, "web-verify-receipt"), "verify"),
    ];
    let body = html! {
        (forms::form(HOME, Fields::default(), html! { (line) }))
        @if let Some(person) = trial {
            div.actions {
                (forms::button(HOME, with("what", person), t!(visit, "web-demo-citizen")))
            }
        }
        (forms::choices(lists.map(|(label, to)| (label, to.to_owned()))))
    };
    visit.page(t!(visit, "web-auditor-search-journal"), body)
}

async fn search(visit: &Visit<'_>) -> Answer {
    match address(visit, visit.fields.text("what")).await {
        Ok(address) => frame::see(&address),
        Err(failure) => first_page(visit, Some(&failure.told(visit))).await,
    }
}

async fn address(visit: &Visit<'_>, what: &str) -> Result<String, Failure> {
    let short = what.trim().to_lowercase();
    if let Ok(id) = values::commitment(short.trim_start_matches("folio ")) {
        return Ok(crate::components::booking::address(id));
    } else if let Ok(clues) = values::clues(what.trim()) {
        return Ok(with("facility", clues).to("journal"));
    } else if let Ok(author) = values::author(&short.replace(' ', ":")) {
        return Ok(with("author", author_text(&author)).to("journal"));
    }
    // Five letters followed by digits is a mistyped CLUES, since no CURP starts that way.
    let (letters, digits) = short.split_at_checked(5).unwrap_or_default();
    if let Err(why) = values::clues(what.trim())
        && letters.bytes().all(|one| one.is_ascii_alphabetic())
        && (4..=7).contains(&digits.len())
        && digits.starts_with(|one: char| one.is_ascii_digit())
    {
        return Err(visit.unread(&why));
    }
    let unknown = |why: Failure| {
        Failure::Wrong(t!(visit, "web-auditor-no-booking-clues-clerk", problem = why.told(visit)))
    };
    let person = reference(card::read(visit, what).map_err(unknown)?.0);
    let found = ask!(visit, People.get_person(GetPersonRequest { person }))?;
    let case = Case::of(visit, &found.person.unwrap_or_default().number);
    case.keep(visit);
    Ok(case.name().to("person"))
}

async fn person(visit: &Visit<'_>) -> Answer {
    let Some(case) = Case::named(visit) else {
        return first_page(visit, Some(t!(visit, "web-auditor-address-not-say-whom"))).await;
    };
    let found = ask!(
        visit,
        Audit.who_saw(WhoSawRequest {
            person: case.person(),
            page_size: EVENTS_SHOWN as i32,
            page_token: visit.fields.text("from").to_owned(),
        })
    )?;
    let older = Some(found.next_page_token).filter(|token| !token.is_empty());
    let older = older.map(|token| case.name().with("from", token));
    let title = t!(visit, "web-auditor-person-mark", mark = card::mark(&case.person()));
    visit.page(&title, table(visit, &found.events, older).await?)
}

async fn booking(visit: &Visit<'_>) -> Answer {
    let id = visit.needs("id")?;
    let mut all = events::of_booking(visit, id).await?;
    all.reverse();
    let body = table(visit, &all, None).await?;
    visit.page(&t!(visit, "web-auditor-booking-id", id), body)
}

/// Lists the events at a `facility`, those by an `author`, or else the consent withdrawals.
async fn journal(visit: &Visit<'_>) -> Answer {
    let asked = visit.fields.only(&["facility", "author"]);
    let author = asked.has("author").then(|| values::author(asked.text("author")));
    let author = author.transpose().map_err(|_| Failure::NoPage)?;
    let (title, of) = match (asked.text("facility"), author) {
        ("", None) => {
            (t!(visit, "web-auditor-permissions-withdrawn").to_owned(), Of::Withdrawals(true))
        }
        ("", Some(author)) => (author_text(&author), Of::Staff(author)),
        (clues, _) => {
            let found = visit.facility(&format!("facilities/{clues}")).await?;
            (
                format!("{} · {}", found.display_name, wire::names::code(&found.name)),
                Of::Facility(found.name),
            )
        }
    };
    let found = ask!(
        visit,
        Audit.search_events(SearchEventsRequest {
            of: Some(of),
            last: last_revision(visit).await?,
            page_size: EVENTS_SHOWN as i32,
            page_token: visit.fields.text("from").to_owned(),
        })
    )?;
    let older = Some(found.next_page_token).filter(|token| !token.is_empty());
    let older = older.map(|token| asked.clone().with("from", token));
    let table = table(visit, &found.events, older).await?;
    let body = html! {
        form action="journal" {
            (forms::hidden(&asked))
            label for="until" { (t!(visit, "web-auditor-until-mexico-city-time")) }
            div.line {
                input id="until" name="until" type="datetime-local"
                    value=(visit.fields.text("until"));
                button { (t!(visit, "web-auditor-search")) }
            }
        }
        (table)
    };
    visit.page(&title, body)
}

/// Returns the revision in `last`, or else the last revision in the minute `until`.
async fn last_revision(visit: &Visit<'_>) -> Result<Option<u64>, Failure> {
    if !visit.fields.has("until") {
        return Ok(visit.fields.parsed("last"));
    }
    let until = values::time::time(&visit.fields.text("until").replace('T', " "));
    let until = until.and_then(|time| time.at(Zone::CAPITAL));
    let until = until.map_err(|error| visit.unread(&error))?;
    let (mut low, mut high) = (0, ask!(visit, Audit.get_head(GetHeadRequest {}))?.revision);
    while low < high {
        let middle = high - (high - low) / 2;
        let time = match ask!(visit, Audit.get_head(GetHeadRequest { revision: Some(middle) })) {
            Err(gone) if gone.reason() == Some(v1::ErrorReason::RevisionCompacted) => None,
            found => found?.head.and_then(|head| head.time),
        };
        let is_before = when::moment(time) < until.plus_seconds(60);
        (low, high) = if is_before { (middle, high) } else { (low, middle - 1) };
    }
    Ok(Some(low))
}

async fn owed(visit: &Visit<'_>) -> Answer {
    let page = ask!(
        visit,
        Policies.list_justifications(ListJustificationsRequest {
            page_token: visit.fields.text("from").to_owned(),
        })
    )?;
    let body = html! {
        @if page.justifications.is_empty() { p { (t!(visit, "web-auditor-nothing-found")) } }
        ul.rows { @for one in &page.justifications { li { p {
            (booking_link(visit, one.commitment_id)) " · " (author_link(visit, one.author)) " · "
            (t!(visit, "web-auditor-due-when", when = visit.when(one.due_time, NO_PLACE)))
            @if one.overdue { " " span.late { (t!(visit, "web-auditor-overdue")) } }
        } } } }
        @if !page.next_page_token.is_empty() {
            p {
                a href=(with("from",
                    &page.next_page_token).to("owed")) { (t!(visit, "web-auditor-see-more")) }
            }
        }
    };
    visit.page(t!(visit, "web-auditor-emergencies-owe"), body)
}

/// Lists the consents that patients report they did not give.
async fn disputes(visit: &Visit<'_>) -> Answer {
    let page_token = visit.fields.text("from").to_owned();
    let page =
        ask!(visit, Consents.list_consent_disputes(ListConsentDisputesRequest { page_token }))?;
    let directory =
        visit.directory(page.consents.iter().map(|one| &one.recorded_at).collect()).await?;
    let body = html! {
        @if page.consents.is_empty() { p { (t!(visit, "web-auditor-nothing-found")) } }
        @for one in &page.consents { div.card {
            (consent::summary(visit, one, &directory))
            p {
                (t!(visit, "web-auditor-permission-recorded", id = one.id)) " "
                @if one.recorded_by.is_some() { (author_link(visit, one.recorded_by)) }
                @else if let Some(witness) = one.given.and_then(|given| given.witness) {
                    (t!(visit, "web-auditor-witness", witness))
                }
                @if one.countersigned_by.is_some() {
                    br; (t!(visit, "web-auditor-countersigned")) " "
                    (author_link(visit, one.countersigned_by))
                }
            }
            div.actions {
                @let person = uuid::Uuid::from_slice(&one.person).unwrap_or_default();
                (forms::button(HOME, with("what", person), t!(visit, "web-auditor-see-person")))
                (forms::button("disputes", with("id", one.id),
                    t!(visit, "web-auditor-mark-examined")))
            }
        } }
        @if !page.next_page_token.is_empty() {
            @let to = with("from", &page.next_page_token).to("disputes");
            p { a href=(to) { (t!(visit, "web-auditor-see-more")) } }
        }
    };
    visit.page(t!(visit, "web-auditor-disputed-permissions"), body)
}

async fn close_dispute(visit: &Visit<'_>) -> Answer {
    let id = visit.needs("id")?;
    change!(visit, Consents.close_consent_dispute(CloseConsentDisputeRequest { id }))?;
    frame::see("disputes")
}

fn booking_link(visit: &Visit<'_>, id: u64) -> Markup {
    html! { a href=(crate::components::booking::address(id)) { (t!(visit, "web-auditor-booking-id", id)) } }
}

/// Renders an author, with a link for staff only: a citizen's ID would identify them in the URL.
fn author_link(visit: &Visit<'_>, author: Option<v1::Author>) -> Markup {
    let staff = author.filter(|one| one.role() != v1::Role::Citizen).map(|one| author_text(&one));
    html! {
        (events::role(visit, author))
        @if let Some(staff) = staff {
            " " a href=(with("author", &staff).to("journal")) { (staff) }
        }
    }
}

async fn table(
    visit: &Visit<'_>,
    all: &[v1::Event],
    older: Option<Fields>,
) -> Result<Markup, Failure> {
    let directory = events::directory(visit, all).await?;
    let headings = [
        t!("web-auditor-when"),
        t!("web-auditor-who"),
        t!("web-auditor-what"),
        t!("web-auditor-legal-basis"),
        t!("web-auditor-proof"),
    ];
    Ok(html! {
        @if all.is_empty() { p { (t!(visit, "web-auditor-nothing-found")) } } @else {
            @let rows = html! { @for one in all { (row(visit, one, &directory)) } };
            (forms::table(t!(visit, "web-auditor-newest-first"),
                &headings.map(|text| visit.say(text)), rows))
        }
        @if let Some(older) = older {
            p { a href=(older.to(&visit.page)) { (t!(visit, "web-auditor-see-older-ones")) } }
        }
    })
}

fn row(visit: &Visit<'_>, one: &v1::Event, directory: &Directory) -> Markup {
    let place = |name: &str| {
        let to = with("facility", wire::names::code(name)).to("journal");
        html! { @if !name.is_empty() { br; a href=(to) { (directory.of(name).display_name) } } }
    };
    let (booking, person) = match &one.happening {
        Some(Happening::Commitment(change)) => (Some(change.id), &change.person[..]),
        Some(Happening::Person(change)) => (None, &change.person[..]),
        Some(Happening::Agenda(change)) => (None, &change.person[..]),
        Some(Happening::Referral(change)) => (None, &change.person[..]),
        _ => (None, &[][..]),
    };
    let person = uuid::Uuid::from_slice(person).ok().filter(|_| visit.page != "person");
    html! { tr {
        td { (when::exact(one.time, &one.time_zone)) br; small { (visit.clocks(&one.time_zone)) } }
        td { (author_link(visit, one.author)) (place(&one.author_facility)) }
        td {
            (events::what(visit, one))
            @if let Some(id) = booking { " · " (booking_link(visit, id)) }
            (place(&one.facility))
            @if let Some(person) = person {
                (forms::button(HOME, with("what", person), t!(visit, "web-auditor-see-person")))
            }
        }
        td { (events::right(visit, one).unwrap_or_default()) }
        td { a href=(with("revision", one.revision).to("receipt")) { "↓\u{a0}" (one.revision) } }
    } }
}
