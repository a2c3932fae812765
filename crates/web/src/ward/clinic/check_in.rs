//! Check-in at the counter, by credential, CURP, booking number or name.

use super::details;
use super::period::{Appointment, Appointments, Clinic};
use super::visits::{RowStyle, VisitList};
use crate::components::page::Page;
use crate::components::{card, layout, places, tabs};
use crate::limits::ROWS_MAX;
use crate::request::calls::{facility_prefix, linearizable, person_reference};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Notice};
use calendar::LocalDate;
use i18n::{Message, t};
use maud::{Markup, html};
use serde::Deserialize;
use wire::convert::service::is_study;
use wire::v1::ErrorReason::{Forgotten, PersonErased, UnknownPerson};
use wire::v1::service_kind::Kind;
use wire::v1::{self, CommitmentStatus as Status};

/// What the clerk typed or scanned.
#[derive(Debug, PartialEq, Eq)]
enum Query {
    Folio(u64),
    Name,
    Identifier,
}

impl Query {
    fn parse(text: &str) -> Self {
        let lower_case = text.to_lowercase();
        match lower_case.strip_prefix("folio").unwrap_or(&lower_case).trim().parse() {
            Ok(id) => Self::Folio(id),
            Err(_) if text.contains(|letter: char| letter.is_ascii_digit()) => Self::Identifier,
            Err(_) => Self::Name,
        }
    }
}

#[derive(Deserialize)]
struct CheckInForm {
    card: Option<String>,
    /// The appointment that was just checked in.
    id: Option<u64>,
}

/// Renders the check-in box.
pub fn form(context: &RequestContext<'_>, error: Option<String>, has_focus: bool) -> Markup {
    let field = Field::text("card", t!(context, "web-clinic-check-in"))
        .hide_label()
        .placeholder(t!(context, "web-clinic-check-in-hint-short"))
        .value(if error.is_some() { context.fields.text("card") } else { "" })
        .button(Button::submit(t!(context, "web-clinic-check-in-button")).main());
    let field = field.error(error).required().autofocus(has_focus);
    html! { div.scanner.screen { (ui::form("check-in", Fields::default(), field)) } }
}

/// Checks a patient in, or shows the appointment that was just checked in.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let CheckInForm { card, id } = context.form()?;
    let clinic = Clinic::fetch(context).await?;

    let mut error = None;
    if let Some(typed) = card.filter(|_| context.is_post()) {
        match Box::pin(check_in(&clinic, typed.trim())).await {
            Err(failure) if !failure.is_retryable() => error = Some(failure.message(context)),
            result => return result,
        }
    } else if let Some(id) = id {
        let found = find_by_number(&clinic, id).await?;
        let has_arrived = found.all.iter().any(|it| it.booking.status() == Status::Arrived);
        let verdict = has_arrived.then(|| Notice::success(t!(context, "web-clinic-checked-in")));
        return show(&clinic, verdict, &found).await;
    }

    let hint = ui::empty_state(Icon::Card, t!(context, "web-clinic-check-in-hint"), "");
    render(context, error, ui::panel(hint))
}

/// Finds the patient's appointments, and records the arrival if exactly one qualifies.
async fn check_in(clinic: &Clinic<'_>, typed: &str) -> PageResult {
    let context = clinic.context;
    let query = Query::parse(typed);
    let mut found = match query {
        Query::Folio(id) => find_by_number(clinic, context.current_booking_id(id).await?).await?,
        Query::Name => find_by_name(clinic, typed.to_owned()).await?,
        Query::Identifier => find_by_identifier(clinic, typed).await?,
    };
    found.all.sort_by_key(|it| it.date != clinic.today);
    found.all.truncate(ROWS_MAX);

    let chosen = match query {
        // Several people can share a name, so let the clerk choose the patient.
        Query::Name => Err(t!("web-clinic-choose-patient")),
        _ => choose(tabs::current_job(context), &clinic.facility, &found.all, clinic.today),
    };
    match chosen {
        Ok(id) => {
            let name = format!("bookings/{id}");
            let done = rpc_write!(context, Bookings.record_arrival(RecordArrivalRequest { name }))?;
            layout::redirect(&with("id", id).with("at", done.revision).to_url("check-in"))
        }
        Err(reason) => show(clinic, Some(Notice::warning(context.translate(reason))), &found).await,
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

async fn find_by_number(clinic: &Clinic<'_>, id: u64) -> Result<Appointments, PageError> {
    let context = clinic.context;
    let booking = match context.fetch_booking(&format!("bookings/{id}"), linearizable()).await {
        Ok(response) => response.commitment,
        Err(failure) if failure.is_retryable() => return Err(failure),
        Err(failure) if failure.reason() == Some(Forgotten) => return Err(failure),
        Err(_) => None,
    };

    match booking.filter(|booking| facility_prefix(&booking.service) == context.caller.facility) {
        Some(booking) if booking.number == 0 => Ok(clinic.appointments([booking])),
        Some(_) => Err(PageError::InvalidInput(t!(context, "web-clinic-folio-is-bed", id))),
        None => Err(PageError::InvalidInput(t!(context, "web-clinic-folio-unknown", id))),
    }
}

async fn find_by_name(clinic: &Clinic<'_>, query: String) -> Result<Appointments, PageError> {
    let context = clinic.context;
    let response = rpc!(
        context,
        Details.search_patients(SearchPatientsRequest { query, facility_only: true })
    )?;
    if response.truncated {
        return Err(context.input_error(t!("web-clinic-name-too-common")));
    }

    let cases: Vec<_> = response.matches.into_iter().flat_map(|patient| patient.names).collect();
    let mut found = clinic.appointments(clinic.active_bookings().await?);
    found.all.retain(|it| cases.contains(&format!("bookings/{}", it.booking.id)));
    match found.all[..] {
        [] => Err(context.input_error(t!("web-clinic-name-unknown"))),
        _ => Ok(found),
    }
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

async fn show(clinic: &Clinic<'_>, verdict: Option<Notice>, found: &Appointments) -> PageResult {
    let list = VisitList::fetch(clinic, found, found.all.iter().collect(), None).await;
    let mut bookings = found.all.iter().map(|it| &it.booking);
    let is_one_person = bookings.clone().all(|it| it.person == found.all[0].booking.person);
    let contact =
        bookings.find_map(|it| details::card(clinic.context, &list.contacts.patients, it));

    let body = html! {
        (ui::optional(verdict))
        (list.notices())
        (Card::default().list(found.all.iter().map(|it| list.row(it, RowStyle::Dated))))
        @if is_one_person { (ui::optional(contact)) }
    };
    render(clinic.context, None, body)
}

fn render(context: &RequestContext<'_>, error: Option<String>, body: Markup) -> PageResult {
    let page = Page::new(t!(context, "web-clinic-reception")).layout("reception");
    let day = Button::link(t!(context, "web-clinic-see-today"), "day");
    page.actions(html! { (form(context, error, true)) (day) }).render(context, body)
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
        let services = vec![v1::Service { name: "lab".into(), kind, ..Default::default() }];
        let date = |day| LocalDate::new(2027, 1, day).unwrap();
        let all = (0..).zip(appointments).map(|(id, &(day, status))| {
            let service = if id == 0 { "cardiology" } else { "lab" }.into();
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
        assert_eq!(Query::parse("José Ejemplo"), Query::Name);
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
