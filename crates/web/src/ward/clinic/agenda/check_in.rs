//! Finding a patient's appointments at the counter, and checking them in.

use super::visits::{self, Visits};
use super::{Agenda, Panel, columns, visit};
use crate::components::{card, patients, places, tabs};
use crate::limits::ROWS_MAX;
use crate::referrals;
use crate::referrals::typed::CaseNumber;
use crate::request::calls::{linearizable, person_reference};
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Card, Facts, Field, Icon, Item, Notice};
use crate::ward::clinic::period::{Appointment, Appointments, Clinic};
use api::Order as _;
use api::convert::service::is_study;
use api::names::{Name, NameField};
use api::v1::ErrorReason::{Forgotten, PersonErased, UnknownPerson};
use api::v1::service_kind::Kind;
use api::v1::{self, CommitmentStatus as Status};
use calendar::LocalDate;
use i18n::{Message, t};
use input::values::parse_curp;
use maud::{Html, html};
use serde::Deserialize;

/// The length of a Mexican phone number, which a folio can have too.
const PHONE_DIGITS: usize = 10;

/// What the clerk typed or scanned.
#[derive(Debug, PartialEq, Eq)]
enum Query {
    Folio(u64),
    /// A name, a date of birth or a phone.
    Details,
    Identifier,
}

impl Query {
    fn parse(text: &str) -> Self {
        let lower_case = text.to_lowercase();
        match lower_case.strip_prefix("folio").unwrap_or(&lower_case).trim().parse() {
            Ok(id) => Self::Folio(id),
            Err(_) if card::resembles_identifier(text) || parse_curp(text).is_ok() => {
                Self::Identifier
            }
            Err(_) => Self::Details,
        }
    }
}

#[derive(Deserialize)]
struct CheckInForm {
    card: String,
    /// Whether to show the appointments without recording an arrival.
    find: Flag,
}

struct Found {
    visits: Vec<Appointment>,
    /// The matching patients who have none of `visits`.
    others: Vec<v1::PatientMatch>,
    /// Whether the text identifies one person. Several can share a name or a phone.
    is_exact: bool,
}

/// Returns the filters that a scan keeps. It always returns to today.
fn kept_filters(agenda: &Agenda<'_>) -> Fields {
    agenda.filters().with("date", "").with("skip", "")
}

/// Renders the scanner's box.
pub(super) fn form(agenda: &Agenda<'_>, panel: &Panel) -> Html {
    let Agenda { context, query, .. } = agenda;
    let error = if let Panel::ScanError(error) = panel { Some(error) } else { None };
    // After a button in a list's row, the focus must not take the browser away from that row.
    let has_focus = !query.is_list() || query.changed.is_none();
    let button = Button::submit(t!(context, "web-clinic-check-in-button"));
    let field = Field::text("card", t!(context, "web-clinic-check-in"))
        .hide_label()
        .placeholder(t!(context, "web-clinic-check-in-hint-short"))
        .value(if error.is_some() { context.fields.text("card") } else { "" })
        .button(button.main_if(!matches!(panel, Panel::Details(_))));

    let content = html! {
        (field.error(error).required().autofocus(has_focus))
        (Button::submit(t!(context, "web-agenda-find")).icon(Icon::Find).value("find", 1))
    };
    let filters = kept_filters(agenda);
    html! { div.scanner.screen { (ui::form(&filters.to_url("check-in"), filters, content)) } }
}

/// Handles what the clerk typed or scanned.
pub(super) async fn panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    if let Some(CaseNumber::Referral(id)) = CaseNumber::read(agenda.context.fields.text("card")) {
        return Ok(Panel::Redirect(referrals::url(id)));
    }

    match Box::pin(check_in(agenda)).await {
        Err(error) if !error.is_retryable() => Ok(Panel::ScanError(error.message(agenda.context))),
        result => result,
    }
}

/// Finds the patient's appointments, and records the arrival if exactly one qualifies.
async fn check_in(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let form: CheckInForm = context.form()?;
    let typed = form.card.trim();
    let mut found = Box::pin(find(clinic, typed)).await?;
    columns::join_long_visits(&mut found.visits);
    found.visits.order_by_key(|it| it.date != clinic.today);
    found.visits.truncate(ROWS_MAX);

    let filters = kept_filters(agenda);
    let chosen = match &found.visits[..] {
        [] => Err(t!("web-agenda-no-visit")),
        [only] if form.find.is_set() && found.others.is_empty() => {
            return Ok(Panel::Redirect(filters.with("visit", only.booking.id).to_url("day")));
        }
        _ if !found.is_exact || form.find.is_set() => Err(t!("web-clinic-choose-patient")),
        all => choose(tabs::current_job(context), &clinic.facility, all, clinic.today),
    };
    match chosen {
        Ok(id) => {
            visits::record_step(context, id, "arrived").await?;
            Ok(Panel::Redirect(filters.with("id", id).to_url("check-in")))
        }
        Err(reason) => Ok(show(agenda, reason, &found).await),
    }
}

async fn find(clinic: &Clinic<'_>, typed: &str) -> Result<Found, PageError> {
    let context = clinic.context;
    let exact = match Query::parse(typed) {
        Query::Folio(id) => {
            let id = context.current_booking_id(id).await?;
            find_by_number(clinic, id, linearizable()).await.map(|it| clinic.appointments([it]))
        }
        Query::Identifier => find_by_identifier(clinic, typed).await,
        Query::Details => {
            let found = search(clinic, typed.to_owned(), false).await?;
            return found.ok_or_else(|| context.input_error(t!("web-clinic-name-unknown")));
        }
    };
    let error = match exact {
        Ok(found) => return Ok(Found { visits: found.all, others: Vec::new(), is_exact: true }),
        Err(error) if error.is_retryable() => return Err(error),
        Err(error) => error,
    };

    // The facility also knows its patients who have no visit, or whose consent is used up.
    match parse_curp(typed).ok() {
        Some(curp) => search(clinic, curp, true).await?.ok_or(error),
        None if typed.len() == PHONE_DIGITS => {
            search(clinic, typed.to_owned(), false).await?.ok_or(error)
        }
        None => Err(error),
    }
}

/// Returns the number of the patient's only booked appointment today, or else why they cannot be
/// checked in. A laboratory receives only studies.
fn choose(
    job: v1::Job,
    facility: &v1::Facility,
    appointments: &[Appointment],
    today: LocalDate,
) -> Result<u64, Message> {
    let is_laboratory = job == v1::Job::Laboratory;
    let mut received = appointments.iter().filter(|it| {
        let kind = places::service_kind(facility, &it.booking.service).and_then(|it| it.kind);
        !is_laboratory || matches!(kind, Some(Kind::Outpatient(specialty)) if is_study(specialty))
    });
    let of_today = received.clone().filter(|it| it.date == today).map(|it| &it.booking);
    let has = |status| of_today.clone().any(|booking| booking.status() == status);
    let expected: Vec<_> = of_today.clone().filter(|it| it.status() == Status::Booked).collect();

    Err(match expected[..] {
        // A second scan must not check the patient in for their next appointment too.
        _ if has(Status::Arrived) => t!("web-clinic-already-checked-in"),
        [booking] if booking.stranded => t!("web-clinic-slot-closed"),
        [booking] => return Ok(booking.id),
        [_, _, ..] => t!("web-clinic-several"),
        [] if is_laboratory && received.clone().next().is_none() => t!("web-clinic-not-a-study"),
        [] if has(Status::NoShow) => t!("web-clinic-marked-absent"),
        [] if has(Status::Fulfilled) => t!("web-clinic-already-attended"),
        [] if received.any(|it| it.booking.status() == Status::Booked) => {
            t!("web-clinic-another-day")
        }
        [] => t!("web-clinic-not-active"),
    })
}

/// Fetches a booking, which must be one of this facility's appointments.
pub async fn find_by_number(
    clinic: &Clinic<'_>,
    id: u64,
    consistency: Option<v1::Consistency>,
) -> Result<v1::Commitment, PageError> {
    let context = clinic.context;
    let booking = match context.fetch_booking(&Name::Booking(id).to_string(), consistency).await {
        Ok(response) => response.commitment,
        Err(failure) if failure.is_outage() => return Err(failure),
        Err(failure) if failure.reason() == Some(Forgotten) => return Err(failure),
        Err(_) => None,
    };

    match booking.filter(|booking| booking.service.facility_name() == context.caller.facility) {
        Some(booking) if booking.number == 0 => Ok(booking),
        Some(_) => Err(PageError::InvalidInput(t!(context, "web-clinic-folio-is-bed", id))),
        None => Err(PageError::InvalidInput(t!(context, "web-clinic-folio-unknown", id))),
    }
}

/// Searches the facility's patients, with their pending visits and those of today.
async fn search(
    clinic: &Clinic<'_>,
    query: String,
    is_exact: bool,
) -> Result<Option<Found>, PageError> {
    let context = clinic.context;
    let response = rpc!(
        context,
        Details.search_patients(SearchPatientsRequest { query, facility_only: true })
    )?;
    if response.truncated {
        return Err(context.input_error(t!("web-clinic-name-too-common")));
    }
    let mut others = response.matches;
    if others.is_empty() {
        return Ok(None);
    }

    let is_own = |patient: &v1::PatientMatch, visit: &Appointment| {
        patient.person == visit.booking.person || patient.names.contains(&visit.booking.name)
    };
    let active = clinic.active_bookings().await?;
    let mut visits = clinic.with_ended(active, clinic.today..=clinic.today).await?.all;
    visits.retain(|visit| others.iter().any(|patient| is_own(patient, visit)));
    others.retain(|patient| !visits.iter().any(|visit| is_own(patient, visit)));
    Ok(Some(Found { visits, others, is_exact }))
}

async fn find_by_identifier(clinic: &Clinic<'_>, typed: &str) -> Result<Appointments, PageError> {
    let Clinic { context, today, .. } = *clinic;
    let (person, generation) = card::identify(context, typed)?;
    let person = person_reference(person);
    let purpose = v1::Purpose::Booking.into();
    let verified = rpc!(context, People.verify(VerifyRequest { person, purpose, generation }))?;
    if !verified.permitted || (generation > 0 && !verified.credential_good) {
        return Err(context.input_error(match verified.reason() {
            _ if verified.permitted => t!("web-clinic-credential-void"),
            UnknownPerson | PersonErased => {
                t!("web-clinic-no-appointment")
            }
            _ => t!("web-clinic-no-legal-basis"),
        }));
    }

    let is_own = |it: &v1::Commitment| !it.person.is_empty() && it.person == verified.number;
    let active = clinic.active_bookings().await?;
    let mut found = clinic.appointments(active.iter().filter(|it| is_own(it)).cloned());
    // Ended appointments only explain a failed check-in, so a normal one never waits for history.
    if choose(tabs::current_job(context), &clinic.facility, &found.all, today).is_err() {
        found = clinic.with_ended(active, today..=today).await?;
        found.all.retain(|it| is_own(&it.booking));
    }

    match found.all[..] {
        [] if found.lacks_ended => Err(context.input_error(t!("web-clinic-no-active-appointment"))),
        [] => Err(context.input_error(t!("web-clinic-no-appointment"))),
        _ => Ok(found),
    }
}

async fn show(agenda: &Agenda<'_>, verdict: Message, found: &Found) -> Panel {
    let context = agenda.context;
    let bookings = found.visits.iter().map(|it| &it.booking).collect();
    let visits = Visits::fetch(agenda, bookings).await;

    let rows = found.visits.iter().map(|it| visits.row(it, true));
    let others = found.others.iter().map(|patient| {
        let born = patient.details.as_ref().and_then(|it| patients::birth_date(context, it));
        let born = ui::optional(born.map(|date| t!(context, "web-patient-born", date)));
        Item::new(patients::name(context, patient))
            .meta(&[&born, &patients::death_tag(context, patient)])
            .end(visit::patient_buttons(context, &patient.person))
    });
    let content = html! {
        (Notice::warning(context.translate(verdict)))
        (Card::default().list(rows.chain(others)))
    };
    Panel::Details(agenda.drawer(t!(context, "web-agenda-found"), Facts::default(), content))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TODAY: u32 = 5;
    const LATER: u32 = 6;

    /// Chooses between a consultation and, if there is a second appointment, a study.
    fn decide(job: v1::Job, appointments: &[(u32, Status)]) -> Result<u64, &'static str> {
        let kind = Some(Kind::Outpatient(v1::Specialty::Laboratory.into()));
        let kind = Some(v1::ServiceKind { kind });
        let name = |code| Name::Service { clues: "OCIMB000001", code }.to_string();
        let services = vec![v1::Service { name: name("lab"), kind, ..Default::default() }];
        let date = |day| LocalDate::new(2027, 1, day).unwrap();
        let all = (0..).zip(appointments).map(|(id, &(day, status))| {
            let service = name(if id == 0 { "cardiology" } else { "lab" });
            let status = status.into();
            let booking = v1::Commitment { id, service, status, ..Default::default() };
            Appointment { booking, start: Default::default(), date: date(day) }
        });

        let facility = v1::Facility { services, ..Default::default() };
        choose(job, &facility, &all.collect::<Vec<_>>(), date(TODAY)).map_err(|text| text.id())
    }

    #[test]
    fn typed_text_is_a_folio_a_name_or_an_identifier() {
        assert_eq!(Query::parse("27"), Query::Folio(27));
        assert_eq!(Query::parse("Folio 27"), Query::Folio(27));
        assert_eq!(Query::parse("José Ejemplo"), Query::Details);
        assert_eq!(Query::parse("José 12/04/1968"), Query::Details);
        assert_eq!(Query::parse("XEXA200101MDFBBB09"), Query::Identifier);
    }

    #[test]
    fn only_a_single_expected_appointment_of_today_is_checked_in() {
        use Status::{Arrived, Booked, Cancelled, Fulfilled, NoShow};
        for (appointments, expected) in [
            (&[(TODAY, Booked), (LATER, Booked)][..], Ok(0)),
            (&[(TODAY, Fulfilled), (TODAY, Booked)], Ok(1)),
            (&[(TODAY, Booked), (TODAY, Booked)], Err("web-clinic-several")),
            (&[(TODAY, Arrived), (TODAY, Booked)], Err("web-clinic-already-checked-in")),
            (&[(TODAY, NoShow), (LATER, Booked)], Err("web-clinic-marked-absent")),
            (&[(TODAY, Fulfilled)], Err("web-clinic-already-attended")),
            (&[(LATER, Booked)], Err("web-clinic-another-day")),
            (&[(TODAY, Cancelled)], Err("web-clinic-not-active")),
        ] {
            assert_eq!(decide(v1::Job::Receptionist, appointments), expected);
        }
    }

    #[test]
    fn laboratory_never_checks_in_a_consultation() {
        let [today, later] = [TODAY, LATER].map(|day| (day, Status::Booked));
        assert_eq!(decide(v1::Job::Laboratory, &[today, today]), Ok(1));
        assert_eq!(decide(v1::Job::Laboratory, &[today, later]), Err("web-clinic-another-day"));
        assert_eq!(decide(v1::Job::Laboratory, &[today]), Err("web-clinic-not-a-study"));
    }
}
