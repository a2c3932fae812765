//! Remembers the bed bookings that were recently ended from this browser. They no longer appear in
//! any list of active bookings, so a cookie keeps their IDs for as long as staff can undo the
//! ending.

use crate::limits::CASES_MAX;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use ledger::limits::CORRECTION_WINDOW_SECONDS;

const ENDED_BOOKINGS_COOKIE: &str = "endings";

/// Returns the recently ended bookings that can still be restored, newest first, each as the fields
/// of its confirmation notice. The `time` field is in Unix seconds.
pub fn recently_ended(context: &RequestContext<'_>) -> Vec<Fields> {
    let is_recent = |notice: &Fields| {
        let age = notice.parsed("time").map(|time| context.now.seconds().saturating_sub(time));
        age.is_some_and(|age| age < CORRECTION_WINDOW_SECONDS)
    };
    let all = context
        .cookie(ENDED_BOOKINGS_COOKIE)
        .split('|')
        .map(|entry| Fields::read(entry.as_bytes()));
    all.filter(is_recent).take(CASES_MAX).collect()
}

/// Adds the ended booking that `notice` describes to the cookie, or removes it if `notice` reports
/// an undo.
pub fn update(context: &RequestContext<'_>, notice: &Fields) {
    let ending = notice.only(&["done", "id", "referral", "left"]);
    let newest = (!notice.has("undo")).then(|| ending.with("time", context.now.seconds()));
    let others =
        recently_ended(context).into_iter().filter(|other| other.text("id") != notice.text("id"));
    let all: Vec<_> = newest.into_iter().chain(others).map(|ending| ending.to_string()).collect();
    context.set_cookie(&context.home_path(), ENDED_BOOKINGS_COOKIE, all.join("|"));
}
