//! The citizen's portal, designed for one-handed use on a phone.

mod appointment;
mod book;
mod calendar_entry;
mod credential;
mod family;
mod permissions;
mod waiting;

pub use family::act_for;

use crate::components::booking::{self, Booking};
use crate::components::{consent, forms, receipt, remote, when};
use crate::request::calls::numbered;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use crate::translation::capital;
use i18n::{Message, t};
use maud::{Markup, html};
use output::tables::words;
use wire::v1::{self, CommitmentStatus as Status, ReferralStage as Stage};

routes! {
    GET "" => home;
    GET "book" => book::question;
    GET "whom" => family::whom;
    GET "family" => family::page;
    POST "dismiss" => family::dismiss;
    GET "hours" => book::hours;
    GET "check" => book::check;
    POST "check" => book::take;
    GET "wait" => waiting::near;
    POST "wait" => waiting::change;
    GET "waiting" => waiting::own;
    POST "attend" => appointment::attend;
    GET "booking" => appointment::page;
    GET "calendar" => calendar_entry::download;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::change;
    POST "decide" => appointment::decide;
    POST "answer" => consent::answer;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::ask_to_cancel;
    POST "cancel" => booking::cancel;
    GET "permissions" => permissions::list;
    POST "withdraw" => permissions::withdraw;
    POST "dispute" => permissions::dispute;
    GET "seen" => permissions::seen;
    GET "credential" => credential::page;
    GET "code.png" => credential::picture;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}

/// Fetches the user's consents and commitments.
async fn own(visit: &Visit<'_>) -> Result<v1::GetPermissionsResponse, Failure> {
    let person = numbered(&visit.caller.person);
    ask!(visit, Consents.get_permissions(GetPermissionsRequest { person }))
}

/// Returns the action that a booking needs from its patient, if any.
fn asks(one: &v1::Commitment) -> Option<Message> {
    let is_asked = one.basis.unwrap_or_default().kind() == v1::BasisKind::ConsentRequest;
    let waits = one.status() == Status::Held && (is_asked || one.referral.is_empty())
        || one.undecided_time.is_some();
    waits
        .then_some(t!("web-citizen-waits-answer"))
        .or(one.stranded.then_some(t!("web-citizen-must-moved")))
}

async fn home(visit: &Visit<'_>) -> Answer {
    let v1::GetPermissionsResponse { commitments: mut all, consents, .. } = own(visit).await?;
    all.sort_by_key(|one| (asks(one).is_none(), when::moment(one.slot_start_time)));
    let all = Booking::visits(visit, all).await?;
    let without_people = true;
    let mut waiting =
        list!(visit, Referrals.list_referrals(ListReferralsRequest { without_people }).referrals);
    waiting.retain(|one| one.stage() < Stage::Accepted);
    let (is_own, others) = (visit.acting.is_none(), family::links(visit, ""));
    let mut more = vec![
        (t!(visit, "web-citizen-my-waiting-lists"), "waiting"),
        (t!(visit, "web-appointments-calendar"), "subscription"),
        (t!(visit, "web-citizen-my-credential"), "credential"),
        (t!(visit, "web-citizen-my-family"), "family"),
        (t!(visit, "web-citizen-permissions"), "permissions"),
        (t!(visit, "web-citizen-looked-data"), "seen"),
        (t!(visit, "web-verify-receipt"), "verify"),
    ];
    more.retain(|(_, to)| family::is_offered(visit, to));
    let book = if others.is_empty() { "book" } else { "whom" };
    let body = html! {
        (permissions::notice(visit, &consents))
        @if all.is_empty() { p { (t!(visit, "web-citizen-no-appointment")) } }
        @for one in &all { (card(visit, one)) }
        @for one in &waiting {
            div.card {
                h2 { (t!(visit, "web-citizen-place-being-sought")) }
                p {
                    (visit.need(one.need.as_ref())) ": "
                    (visit.word(words::referral_stage(one.stage)))
                }
            }
        }
        p { a.button.main.wide href=(book) { (t!(visit, "web-citizen-book-appointment-2")) } }
        @if !others.is_empty() {
            h2 { (t!(visit, "web-citizen-my-family")) } (forms::choices(others))
        }
        h2 { (t!(visit, "web-citizen-more")) }
        (forms::choices(more.into_iter().map(|(label, to)| (label, to.to_owned()))))
    };
    visit.page(
        if is_own {
            t!(visit, "web-citizen-my-appointments")
        } else {
            t!(visit, "web-citizen-appointments")
        },
        body,
    )
}

fn card(visit: &Visit<'_>, booking: &Booking) -> Markup {
    let (one, zone) = (&booking.it, booking.zone());
    html! {
        div.card {
            @if let Some(text) = asks(one) { p { span.late { (visit.say(text)) } } }
            h2 { a href=(booking::address(one.id)) {
                @if one.slot_start_time.is_some() {
                    (capital(&visit.when(one.slot_start_time, zone)))
                } @else { (t!(visit, "web-booking-number")) " " (one.id) }
            } }
            @if booking.is_from_home() { p {
                strong { (capital(&visit.clocks(zone))) }
                (remote::in_other_zones(visit, one.slot_start_time, zone))
            } }
            p { (visit.kind(booking.kind())) br; (booking.there().display_name) }
        }
    }
}
