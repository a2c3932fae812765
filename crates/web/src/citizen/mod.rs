//! The citizen's portal, designed for one-handed use on a phone.

mod access_log;
mod appointment;
mod book;
mod calendar_entry;
mod check;
mod clinic;
mod consents;
mod copies;
mod credential;
mod details;
mod devices;
mod family;
mod home;
mod location;
mod pending;
mod phone;
mod results;
mod specialties;
mod times;
mod waiting;

pub use family::act_as_representative;

use crate::components::{booking, consent, receipt, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::Button;
use api::v1;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

routes! {
    GET "" => home::page;
    GET "visits" => home::visits;
    GET "profile" => home::account;
    GET "book" => book::next_question;
    GET "whom" => family::choose_patient;
    GET "family" => family::page;
    POST "dismiss" => family::end_representation;
    GET "hours" => times::page;
    GET "check" => check::page;
    POST "check" => check::submit;
    GET "wait" => waiting::join_page;
    POST "wait" => waiting::join_or_leave;
    GET "waiting" => waiting::own_lists_page;
    POST "join" => teleconsultation::join;
    POST "attend" => appointment::confirm_attendance;
    GET "booking" => appointment::page;
    GET "slip.png" => appointment::qr_code;
    GET "calendar" => calendar_entry::download;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    POST "decide" => appointment::submit_keep_or_release;
    POST "answer" => consent::answer;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::confirm_cancellation;
    POST "cancel" => booking::cancel;
    GET "permissions" => consents::list;
    POST "withdraw" => consents::withdraw;
    POST "dispute" => consents::dispute;
    GET "seen" => access_log::page;
    GET "devices" => devices::page;
    POST "sign-out-device" => devices::sign_out;
    POST "sign-out-all" => devices::sign_out_everywhere;
    GET "details" => details::page;
    POST "details" => details::save;
    POST "forget" => details::clear;
    POST "forget-copy" => copies::remove;
    GET "clinic" => clinic::page;
    POST "clinic" => clinic::save;
    POST "code" => phone::send_code;
    GET "phone" => phone::page;
    POST "phone" => phone::confirm;
    GET "credential" => credential::page;
    GET "code.png" => credential::picture;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}

/// Fetches the user's consents and commitments.
async fn fetch_own_permissions(
    context: &RequestContext<'_>,
) -> Result<v1::GetPermissionsResponse, PageError> {
    context.fetch_permissions(&context.caller.person).await
}

/// The position in a list that is too long for one page.
#[derive(Deserialize)]
struct Paging {
    #[serde(default)]
    skip: usize,
}

impl Paging {
    /// Returns this page's entries, and the link to the next page.
    fn split<'a, T>(&self, context: &RequestContext, all: &'a [T], size: usize) -> (&'a [T], Html) {
        let end = self.skip.saturating_add(size).min(all.len());
        let url = context.fields.only(&["near"]).with("skip", end).to_url(&context.page);
        let more = Button::link(t!(context, "web-citizen-see-more"), url);

        (&all[self.skip.min(end)..end], html! { @if end < all.len() { (more) } })
    }
}
