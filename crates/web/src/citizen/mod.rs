//! The citizen's portal, designed for one-handed use on a phone.

mod appointment;
mod book;
mod calendar_entry;
mod consents;
mod credential;
mod family;
mod waiting;

pub use family::act_for;

use crate::components::booking::{self, BookingView};
use crate::components::{consent, datetime, forms, receipt, teleconsultation};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::translation::capitalize;
use i18n::{Message, t};
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::{self, CommitmentStatus as Status, ReferralStage as Stage};

routes! {
    GET "" => home;
    GET "book" => book::next_question;
    GET "whom" => family::choose_patient;
    GET "family" => family::page;
    POST "dismiss" => family::end_representation;
    GET "hours" => book::hours;
    GET "check" => book::check;
    POST "check" => book::submit;
    GET "wait" => waiting::nearby_facilities;
    POST "wait" => waiting::join_or_leave;
    GET "waiting" => waiting::my_lists;
    POST "attend" => appointment::attend;
    GET "booking" => appointment::page;
    GET "calendar" => calendar_entry::download;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    POST "decide" => appointment::decide;
    POST "answer" => consent::answer;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::confirm_cancellation;
    POST "cancel" => booking::cancel;
    GET "permissions" => consents::list;
    POST "withdraw" => consents::withdraw;
    POST "dispute" => consents::dispute;
    GET "seen" => consents::access_log;
    GET "credential" => credential::page;
    GET "code.png" => credential::picture;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}

/// Fetches the user's consents and commitments.
async fn own_permissions(
    context: &RequestContext<'_>,
) -> Result<v1::GetPermissionsResponse, PageError> {
    let person = reference_by_id(&context.caller.person);
    rpc!(context, Consents.get_permissions(GetPermissionsRequest { person }))
}

/// Returns the action that a booking needs from its patient, if any.
fn required_action(entry: &v1::Commitment) -> Option<Message> {
    let awaits_consent = entry.basis.unwrap_or_default().kind() == v1::BasisKind::ConsentRequest;
    let needs_answer = entry.status() == Status::Held
        && (awaits_consent || entry.referral.is_empty())
        || entry.undecided_time.is_some();
    needs_answer
        .then_some(t!("web-citizen-needs-answer"))
        .or(entry.stranded.then_some(t!("web-citizen-must-rescheduled")))
}

async fn home(context: &RequestContext<'_>) -> PageResult {
    let v1::GetPermissionsResponse { commitments: mut all, consents, .. } =
        own_permissions(context).await?;
    all.sort_by_key(|entry| {
        (required_action(entry).is_none(), datetime::moment(entry.slot_start_time))
    });
    let all = BookingView::group_into_visits(context, all).await?;
    let without_people = true;
    let mut waiting = rpc_list!(
        context,
        Referrals.list_referrals(ListReferralsRequest { without_people }).referrals
    );
    waiting.retain(|entry| entry.stage() < Stage::Accepted);
    let (is_own, others) = (context.acting_for.is_none(), family::represented_links(context, ""));
    let mut more = vec![
        (t!(context, "web-citizen-my-waiting-lists"), "waiting"),
        (t!(context, "web-appointments-calendar"), "subscription"),
        (t!(context, "web-citizen-my-credential"), "credential"),
        (t!(context, "web-citizen-my-family"), "family"),
        (t!(context, "web-citizen-consents"), "permissions"),
        (t!(context, "web-citizen-accessed-data"), "seen"),
        (t!(context, "web-verify-receipt"), "verify"),
    ];
    more.retain(|(_, to)| family::is_page_available(context, to));
    let book = if others.is_empty() { "book" } else { "whom" };
    let body = html! {
        (consents::staff_consent_notice(context, &consents))
        @if all.is_empty() { p { (t!(context, "web-citizen-no-appointments")) } }
        @for entry in &all { (card(context, entry)) }
        @for entry in &waiting {
            div.card {
                h2 { (t!(context, "web-citizen-we-looking-place")) }
                p {
                    (context.need_label(entry.need.as_ref())) ": "
                    (context.cell_text(labels::referral_stage(entry.stage)))
                }
            }
        }
        p { a.button.main.wide href=(book) { (t!(context, "web-citizen-book-appointment-2")) } }
        @if !others.is_empty() {
            h2 { (t!(context, "web-citizen-my-family")) } (forms::link_list(others))
        }
        h2 { (t!(context, "web-citizen-more")) }
        (forms::link_list(more.into_iter().map(|(label, to)| (label, to.to_owned()))))
    };
    context.page(
        if is_own {
            t!(context, "web-citizen-my-appointments")
        } else {
            t!(context, "web-citizen-appointments")
        },
        body,
    )
}

fn card(context: &RequestContext<'_>, booking: &BookingView) -> Markup {
    let (entry, zone) = (&booking.commitment, booking.zone());
    html! {
        div.card {
            @if let Some(text) = required_action(entry) {
                p { span.late { (context.translate(text)) } }
            }
            h2 { a href=(booking::url(entry.id)) {
                @if entry.slot_start_time.is_some() {
                    (capitalize(&context.date_time(entry.slot_start_time, zone)))
                } @else { (t!(context, "web-booking-number")) " " (entry.id) }
            } }
            @if booking.is_from_home() { p {
                strong { (capitalize(&context.zone_label(zone))) }
                (teleconsultation::in_other_zones(context, entry.slot_start_time, zone))
            } }
            p { (context.kind_label(booking.kind())) br; (booking.destination().display_name) }
        }
    }
}
