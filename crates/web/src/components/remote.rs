//! A teleconsultation: each participant's time, how to join, and its fallback modalities.

use crate::components::booking::{self, Booking};
use crate::components::{forms, frame, places, when};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::t;
use maud::{Markup, html};
use output::tables::schedules;
use prost_types::Timestamp;
use wire::v1::{self, CommitmentStatus as Status, Modality};

/// One time zone for each of Mexico's winter UTC offsets.
const ZONES: [&str; 4] =
    ["America/Tijuana", "America/Hermosillo", "America/Mexico_City", "America/Cancun"];

/// Renders a line for each zone with a different local time, since a patient at home could be in
/// any.
pub fn in_other_zones(visit: &Visit<'_>, time: Option<Timestamp>, own: &str) -> Markup {
    let others = ZONES.iter().filter(|zone| when::hour(time, zone) != when::hour(time, own));
    html! { @for zone in others {
        @let same_day = visit.day_of(time, zone) == visit.day_of(time, own);
        br; @if same_day { (when::hour(time, zone)) } @else { (visit.when(time, zone)) }
        ", " (visit.clocks(zone))
    } }
}

/// Renders the teleconsultation details of a booking, if it is an active teleconsultation.
pub async fn shown(visit: &Visit<'_>, booking: &Booking) -> Result<Markup, Failure> {
    let it = &booking.it;
    let Some(remote) = booking.remote.as_ref().filter(|_| it.end_time.is_none()) else {
        return Ok(html! {});
    };
    let directory = visit.directory(remote.sides.iter().map(|one| &one.service).collect()).await?;
    let in_person = remote.sides.first().filter(|_| it.modality() == Modality::InPerson);
    Ok(html! {
        h2 {
            (t!(visit, "web-consultation-held",
                modality = visit.word(schedules::modality(it.modality))))
        }
        @if remote.sides.len() > 1 { ul { @for side in &remote.sides { li {
            strong { (when::hour(side.start_time, &side.time_zone)) } ", "
            (visit.clocks(&side.time_zone)) ": " (visit.kind(side.kind)) " · "
            (places::named(directory.of(&side.service)))
        } } } }
        @if let Some(side) = in_person {
            p {
                (t!(visit, "web-takes-place", facility = directory.of(&side.service).display_name))
            }
        } @else { (connection(visit, remote, booking.zone())) }
    })
}

fn connection(visit: &Visit<'_>, remote: &v1::Teleconsultation, zone: &str) -> Markup {
    let [from, until] = [remote.open_time, remote.close_time].map(|time| when::hour(time, zone));
    html! {
        @if !remote.video_link.is_empty() {
            p { a.button.main href=(remote.video_link) rel="noreferrer" {
                (t!(visit, "web-join-video-call"))
            } }
        }
        @if !remote.telephone.is_empty() {
            p { (t!(visit, "web-telephone")) " " (forms::telephone(&remote.telephone)) }
        } @else if !remote.has_contact {
            p { (t!(visit, "web-call-facility-learn-how")) }
        } @else if when::moment(remote.close_time) <= visit.now {
            p { (t!(visit, "web-time-connect-over")) }
        } @else if remote.video_link.is_empty() {
            p { (t!(visit, "web-page-say-how-connect", from, until, clocks = visit.clocks(zone))) }
        }
    }
}

/// Renders the buttons with which staff change the modality.
pub fn fall_backs(visit: &Visit<'_>, booking: &Booking) -> Markup {
    let it = &booking.it;
    let all = [Modality::Video, Modality::Telephone, Modality::InPerson].map(i32::from);
    let stands = matches!(it.status(), Status::Booked | Status::Arrived);
    html! { @if booking.remote.is_some() && stands { div.actions {
        @for other in all.into_iter().filter(|other| *other != it.modality) {
            @let label =
                t!(visit, "web-hold-modality", modality = visit.word(schedules::modality(other)));
            (forms::button("modality", with("id", it.id).with("modality", other), &label))
        }
    } } }
}

/// Sets the `modality` of the teleconsultation `id`.
pub async fn change(visit: &Visit<'_>) -> Answer {
    let (name, modality) = (booking::name(visit)?, visit.needs("modality")?);
    change!(visit, Bookings.set_modality(SetModalityRequest { name, modality }))?;
    frame::see(&booking::address(visit.fields.text("id")))
}
