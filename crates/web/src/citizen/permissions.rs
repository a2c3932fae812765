//! A patient's consents, and the log of who accessed their data.

use crate::components::{consent, events, forms, frame};
use crate::limits::EVENTS_SHOWN;
use crate::request::failure::Answer;
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use crate::translation::capital;
use i18n::t;
use maud::{Markup, html};
use std::cmp::Reverse;
use wire::v1;

/// Renders a link to the consents page while a staff-recorded consent is in force.
pub fn notice(visit: &Visit<'_>, consents: &[v1::Consent]) -> Markup {
    let needs_check =
        |one| consent::is_staff_recorded(one) && consent::is_in_force(visit, one) && !one.used;
    let is_offered = super::family::is_offered(visit, "permissions");
    html! { @if is_offered && consents.iter().any(needs_check) {
        p { a href="permissions" { (t!(visit, "web-citizen-staff-recorded-permissions")) } }
    } }
}

/// Lists the user's consents and judicial orders. Consents in force come first, and among them
/// those that staff recorded; otherwise the newest is first.
pub async fn list(visit: &Visit<'_>) -> Answer {
    let mut own = super::own(visit).await?;
    own.consents.sort_by_key(|one| {
        Reverse((consent::is_in_force(visit, one), consent::is_staff_recorded(one), one.id))
    });
    let directory =
        visit.directory(own.consents.iter().map(|one| &one.recorded_at).collect()).await?;
    let body = html! {
        @if visit.fields.has("reported") {
            (forms::done(t!(visit, "web-citizen-we-withdrew-permission")))
        }
        @if !own.undecided.is_empty() {
            p { a href="./" { (t!(visit, "web-citizen-decide-whether-keep")) } }
        }
        p { (t!(visit, "web-citizen-another-institution-sees")) }
        @if own.consents.is_empty() { p { (t!(visit, "web-citizen-given-no-permission")) } }
        @for one in &own.consents { div.card {
            (consent::summary(visit, one, &directory))
            @if consent::is_in_force(visit, one) && !one.used {
                @if !one.commitments.is_empty() {
                    p.hint {
                        (t!(visit, "web-citizen-bookings-depend",
                            commitments_count = one.commitments.len()))
                    }
                }
                (forms::button("withdraw", with("id", one.id),
                    t!(visit, "web-citizen-withdraw-permission")))
            }
            @if consent::is_staff_recorded(one) && one.dispute_time.is_none() { details {
                summary { (t!(visit, "web-citizen-not-me")) }
                p { (t!(visit, "web-citizen-not-give-permission-we")) }
                (forms::button("dispute", with("id", one.id), t!(visit, "web-citizen-yes-report")))
            } }
        } }
        @for one in &own.orders { div.card {
            (consent::scope(visit, one.scope.as_ref()))
            p {
                (t!(visit, "web-citizen-judicial-order", case_number = one.case_number,
                    issuer = one.issuer))
            }
            @if one.end_time.is_some() { p { (t!(visit, "web-consent-ended")) } }
        } }
    };
    visit.page(t!(visit, "web-citizen-permissions"), body)
}

/// Withdraws a consent, then shows any bookings that now need the patient's decision.
pub async fn withdraw(visit: &Visit<'_>) -> Answer {
    let (id, given) = (visit.needs("id")?, consent::given(visit));
    let done = change!(visit, Consents.revoke_consent(RevokeConsentRequest { id, given }))?;
    if done.undecided > 0 { frame::see(HOME) } else { frame::see("permissions") }
}

/// Reports that the patient did not give a consent.
pub async fn dispute(visit: &Visit<'_>) -> Answer {
    let id = visit.needs("id")?;
    change!(visit, Consents.dispute_consent(DisputeConsentRequest { id }))?;
    frame::see("permissions?reported=1")
}

/// Lists the reads of the patient's data, and decisions about them, by other people.
pub async fn seen(visit: &Visit<'_>) -> Answer {
    let (mut all, mut from) = (Vec::new(), visit.fields.text("from").to_owned());
    // Fetch several pages, because most events are the patient's own: each page view is one.
    for _ in 0..10 {
        let (person, page_size) = (visit.caller.person.clone(), EVENTS_SHOWN as i32);
        let page =
            ask!(visit, Audit.who_saw(WhoSawRequest { person, page_size, page_token: from }))?;
        all.extend(page.events.into_iter().filter(|one| one.author != visit.caller.author));
        from = page.next_page_token;
        if from.is_empty() || all.len() >= EVENTS_SHOWN / 5 {
            break;
        }
    }
    let directory = events::directory(visit, &all).await?;
    let row = |one: &v1::Event| {
        let [works, there] = [&one.author_facility, &one.facility].map(|name| directory.of(name));
        let zone = if works.name.is_empty() { &one.time_zone } else { &works.time_zone };
        html! { li { p {
            strong {
                (events::role(visit, one.author))
                @if !works.name.is_empty() { ", " (works.display_name) }
            }
            br; (events::what(visit, one)) @if !there.name.is_empty() { ": " (there.display_name) }
            @if let Some(right) = events::right(visit, one) {
                br; (t!(visit, "web-citizen-right", right))
            }
            br; span.hint { (capital(&visit.when(one.time, zone))) ", " (visit.clocks(zone)) }
        } } }
    };
    let mut rows: Vec<Markup> = all.iter().map(row).collect();
    rows.dedup_by(|one, other| one.0 == other.0);
    let body = html! {
        p {
            (visit.say(if all.is_empty() {
                t!("web-citizen-nobody-else-part-log")
            } else {
                t!("web-citizen-newest-first-without")
            }))
        }
        ul.rows { @for row in rows { (row) } }
        @if !from.is_empty() {
            p {
                a href=(with("from", &from).to("seen")) {
                    (t!(visit, "web-citizen-see-older-ones"))
                }
            }
        }
    };
    visit.page(t!(visit, "web-citizen-looked-data"), body)
}
