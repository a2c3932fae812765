//! Who did what, when and by what right.

use crate::calls::Directory;
use crate::failure::Failure;
use crate::places;
use crate::visit::Visit;
use client::records::{self, words};
use terminal::catalogue;
use terminal::output::Cell;
use wire::v1::event::Happening;
use wire::v1::{self, Role, person_change};

catalogue! {
    Text {
        Desk: "Mesa de referencia" | "Referral desk";
        Facility: "Personal del hospital" | "Hospital staff";
        Citizen: "La persona o su representante" | "The person or their representative";
        Operator: "Operación del servicio" | "The service's operator";
        Auditor: "Auditoría" | "Auditor";
        Nobody: "El sistema" | "The system";
        Looked: "Consultó datos" | "Looked at data";
        Denied: "Se le negó el acceso" | "Was refused access";
        Own: "institución propia de la persona" | "the person's own institution";
        OwnData: "datos propios o de quien representa"
            | "their own data, or of whom they represent";
        Duty: "su función" | "their duty";
        For: "{} para: {}" | "{} for: {}";
        Care: "reservar y atender" | "booking and care";
    }
}

/// The facilities where these happened, and where their authors work.
pub async fn directory(visit: &Visit<'_>, events: &[v1::Event]) -> Result<Directory, Failure> {
    let names = events.iter().flat_map(|one| [&one.facility, &one.author_facility]).collect();
    visit.directory(names).await
}

/// The role of an author.
pub fn role(visit: &Visit<'_>, author: Option<v1::Author>) -> &'static str {
    visit.say(match author.unwrap_or_default().role() {
        Role::Unspecified => Text::Nobody,
        Role::Desk => Text::Desk,
        Role::Facility => Text::Facility,
        Role::Citizen => Text::Citizen,
        Role::Operator => Text::Operator,
        Role::Auditor => Text::Auditor,
    })
}

/// Purposes in words.
pub fn purposes(visit: &Visit<'_>, all: &[i32]) -> String {
    let word = |one: &i32| match v1::Purpose::try_from(*one) {
        Ok(v1::Purpose::Booking) => Cell::text(visit.say(Text::Care)),
        _ => words::purpose(*one),
    };
    visit.word(Cell::List(all.iter().map(word).collect()))
}

/// What happened.
pub fn what(visit: &Visit<'_>, event: &v1::Event) -> String {
    let words = records::happened(event).into_iter().filter(|word| *word != Cell::Nothing);
    let mut words: Vec<Cell> = words.collect();
    words.dedup();
    let plain = visit.title(Cell::List(words));
    let Some(Happening::Person(change)) = &event.happening else { return plain };
    let mut text = match change.kind() {
        person_change::Kind::Disclosed => visit.say(Text::Looked).to_owned(),
        person_change::Kind::Denied => visit.say(Text::Denied).to_owned(),
        _ => plain,
    };
    if let Some(one) = &change.representation {
        text = format!("{text}: {}", crate::representatives::representative(visit, one));
    }
    if !change.institution_code.is_empty() {
        text = format!("{text} ({})", places::institution(&change.institution_code));
    }
    match &change.purposes[..] {
        [] => text,
        // Those who look in their own right state no purpose.
        _ if change.kind() == person_change::Kind::Disclosed
            && change.institution_code.is_empty() =>
        {
            text
        }
        all => visit.fill(Text::For, &[&text, &purposes(visit, all)]),
    }
}

/// By what right; nothing where none is recorded or needed.
pub fn right(visit: &Visit<'_>, event: &v1::Event) -> Option<String> {
    let (basis, otherwise) = match event.happening.as_ref()? {
        Happening::Commitment(change) => {
            let is_grant = change.kind() == v1::commitment_change::Kind::Granted;
            let is_judged = event.policy_version.is_some() && !change.person.is_empty();
            (change.basis, (is_grant && is_judged).then_some(Text::Own))
        }
        Happening::Person(change) => {
            let is_own = event.author.is_some_and(|author| author.role() == Role::Citizen);
            let right = if is_own { Text::OwnData } else { Text::Duty };
            (change.basis, (change.kind() == person_change::Kind::Disclosed).then_some(right))
        }
        Happening::Referral(change) => (change.basis, None),
        _ => return None,
    };
    let recorded = basis.map(|basis| visit.word(words::basis_kind(basis.kind)));
    recorded.or(otherwise.map(|text| visit.say(text).to_owned()))
}

/// What happened to a booking, oldest first.
pub async fn of_booking(visit: &Visit<'_>, id: u64) -> Result<Vec<v1::Event>, Failure> {
    let by = Some(v1::list_booking_history_request::By::Name(format!("bookings/{id}")));
    let page_size = client::limits::HISTORY_PAGE_MAX;
    let found =
        ask!(visit, Bookings.list_booking_history(ListBookingHistoryRequest { by, page_size }))?;
    Ok(found.histories.into_iter().flat_map(|history| history.events).collect())
}
