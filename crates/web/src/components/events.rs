//! Describes journal events: the actor, the action and the legal basis.

use crate::components::places;
use crate::request::calls::Directory;
use crate::request::failure::Failure;
use crate::request::visit::Visit;
use i18n::t;
use output::Cell;
use output::tables::{self, words};
use wire::v1::event::Happening;
use wire::v1::{self, Role, person_change};

/// Fetches the facilities of these events and of their authors.
pub async fn directory(visit: &Visit<'_>, events: &[v1::Event]) -> Result<Directory, Failure> {
    let names = events.iter().flat_map(|one| [&one.facility, &one.author_facility]).collect();
    visit.directory(names).await
}

/// Returns the label of an author's role.
pub fn role(visit: &Visit<'_>, author: Option<v1::Author>) -> &'static str {
    visit.say(match author.unwrap_or_default().role() {
        Role::Unspecified => t!("web-system"),
        Role::Desk => t!("web-referral-desk"),
        Role::Facility => t!("web-hospital-staff"),
        Role::Citizen => t!("web-person-representative"),
        Role::Operator => t!("web-service-operator"),
        Role::Auditor => t!("web-auditor"),
    })
}

/// Formats a list of purposes.
pub fn purposes(visit: &Visit<'_>, all: &[i32]) -> String {
    let word = |one: &i32| match v1::Purpose::try_from(*one) {
        Ok(v1::Purpose::Booking) => Cell::text(t!(visit, "web-booking-care")),
        _ => words::purpose(*one),
    };
    visit.word(Cell::List(all.iter().map(word).collect()))
}

/// Describes an event.
pub fn what(visit: &Visit<'_>, event: &v1::Event) -> String {
    let words = tables::happened(event).into_iter().filter(|word| *word != Cell::Nothing);
    let mut words: Vec<Cell> = words.collect();
    words.dedup();
    let plain = visit.title(Cell::List(words));
    let Some(Happening::Person(change)) = &event.happening else { return plain };
    let mut text = match change.kind() {
        person_change::Kind::Disclosed => t!(visit, "web-looked-data").to_owned(),
        person_change::Kind::Denied => t!(visit, "web-refused-access").to_owned(),
        _ => plain,
    };
    if let Some(one) = &change.representation {
        text =
            format!("{text}: {}", crate::components::representatives::representative(visit, one));
    }
    if !change.institution_code.is_empty() {
        text = format!("{text} ({})", places::institution(&change.institution_code));
    }
    match &change.purposes[..] {
        [] => text,
        // A read that needs no legal basis states no purpose.
        _ if change.kind() == person_change::Kind::Disclosed
            && change.institution_code.is_empty() =>
        {
            text
        }
        all => t!(visit, "web-text-purposes", text, purposes = purposes(visit, all)),
    }
}

/// Describes an event's legal basis, or returns `None` if none is recorded or needed.
pub fn right(visit: &Visit<'_>, event: &v1::Event) -> Option<String> {
    let (basis, otherwise) = match event.happening.as_ref()? {
        Happening::Commitment(change) => {
            let is_grant = change.kind() == v1::commitment_change::Kind::Granted;
            let is_judged = event.policy_version.is_some() && !change.person.is_empty();
            (change.basis, (is_grant && is_judged).then_some(t!("web-person-own-institution")))
        }
        Happening::Person(change) => {
            let is_own = event.author.is_some_and(|author| author.role() == Role::Citizen);
            let right = if is_own { t!("web-own-data-whom-represent") } else { t!("web-duty") };
            (change.basis, (change.kind() == person_change::Kind::Disclosed).then_some(right))
        }
        Happening::Referral(change) => (change.basis, None),
        _ => return None,
    };
    let recorded = basis.map(|basis| visit.word(words::basis_kind(basis.kind)));
    recorded.or(otherwise.map(|text| visit.say(text).to_owned()))
}

/// Fetches a booking's events, oldest first.
pub async fn of_booking(visit: &Visit<'_>, id: u64) -> Result<Vec<v1::Event>, Failure> {
    let by = Some(v1::list_booking_history_request::By::Name(format!("bookings/{id}")));
    let page_size = client::limits::HISTORY_PAGE_MAX;
    let found =
        ask!(visit, Bookings.list_booking_history(ListBookingHistoryRequest { by, page_size }))?;
    Ok(found.histories.into_iter().flat_map(|history| history.events).collect())
}
