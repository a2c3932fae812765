//! What a person has permitted, and who looked at them.

use crate::failure::Answer;
use crate::fields::with;
use crate::limits::EVENTS_SHOWN;
use crate::visit::{Visit, capital};
use crate::workplace::HOME;
use crate::{consent, events, forms, frame, places, when};
use client::records::NO_PLACE;
use maud::{Markup, html};
use terminal::catalogue;
use wire::v1;

catalogue! {
    /// What is said of permissions.
    Text {
        Title: "Permisos" | "Permissions";
        About: "Otra institución solo te atiende con tu permiso, por orden judicial o en urgencia."
            | "Another institution sees you only by your permission, a court order or emergency.";
        None: "No has dado ningún permiso." | "You have given no permission.";
        All: "Todas las instituciones" | "All institutions";
        Scope: "Para: {}. Hasta el {}." | "For: {}. Until {}.";
        Resting: "Reservas que dependen de él: {}. Si lo retiras, decides si las conservas."
            | "Bookings that depend on it: {}. If you withdraw it, you decide whether they stay.";
        Withdraw: "Retirar este permiso" | "Withdraw this permission";
        Withdrawn: "Retirado el {}." | "Withdrawn on {}.";
        Over: "Ya terminó." | "It has ended.";
        Order: "Orden judicial {} de {}." | "Judicial order {} of {}.";
        Seen: "Quién vio los datos" | "Who looked at the data";
        SeenAbout: "Lo más reciente primero, sin lo que hiciste tú."
            | "The newest first, without what you did yourself.";
        Nobody: "Nadie más, en esta parte del registro." | "Nobody else, in this part of the log.";
        Right: "Fundamento: {}" | "By right of: {}";
        Older: "Ver lo anterior" | "See older ones";
    }
}

fn scope(visit: &Visit<'_>, scope: Option<&v1::Scope>) -> Markup {
    let scope = scope.cloned().unwrap_or_default();
    let until = visit.day_of(scope.until_time, NO_PLACE);
    html! {
        h2 {
            (places::institutions(&scope.institution_codes))
            @if scope.institution_codes.is_empty() { (visit.say(Text::All)) }
        }
        p { (visit.fill(Text::Scope, &[&events::purposes(visit, &scope.purposes), &until])) }
    }
}

/// Their permissions, the newest first, and judicial orders about them.
pub async fn list(visit: &Visit<'_>) -> Answer {
    let own = super::own(visit).await?;
    let body = html! {
        p { (visit.say(Text::About)) }
        @if own.consents.is_empty() { p { (visit.say(Text::None)) } }
        @for one in own.consents.iter().rev() { div.card {
            (scope(visit, one.scope.as_ref()))
            @let until = when::moment(one.scope.as_ref().and_then(|scope| scope.until_time));
            @if one.revoke_time.is_some() {
                p { (visit.fill(Text::Withdrawn, &[&visit.day_of(one.revoke_time, NO_PLACE)])) }
            } @else if until <= visit.now {
                p { (visit.say(Text::Over)) }
            } @else {
                @if !one.commitments.is_empty() {
                    p.hint { (visit.fill(Text::Resting, &[&one.commitments.len()])) }
                }
                (forms::button("withdraw", with("id", one.id), visit.say(Text::Withdraw)))
            }
        } }
        @for one in &own.orders { div.card {
            (scope(visit, one.scope.as_ref()))
            p { (visit.fill(Text::Order, &[&one.case_number, &one.issuer])) }
            @if one.end_time.is_some() { p { (visit.say(Text::Over)) } }
        } }
    };
    visit.page(visit.say(Text::Title), body)
}

/// Withdraws one. Bookings that now wait for their word are shown next.
pub async fn withdraw(visit: &Visit<'_>) -> Answer {
    let (id, given) = (visit.needs("id")?, consent::given(visit));
    let done = change!(visit, Consents.revoke_consent(RevokeConsentRequest { id, given }))?;
    if done.undecided > 0 { frame::see(HOME) } else { frame::see("permissions") }
}

/// Who else looked or decided.
pub async fn seen(visit: &Visit<'_>) -> Answer {
    let (mut all, mut from) = (Vec::new(), visit.fields.text("from").to_owned());
    // Their own looks are many: each page of theirs is one.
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
                br; (visit.fill(Text::Right, &[&right]))
            }
            br; span.hint { (capital(&visit.when(one.time, zone))) ", " (visit.clocks(zone)) }
        } } }
    };
    let mut rows: Vec<Markup> = all.iter().map(row).collect();
    rows.dedup_by(|one, other| one.0 == other.0);
    let body = html! {
        p { (visit.say(if all.is_empty() { Text::Nobody } else { Text::SeenAbout })) }
        ul.rows { @for row in rows { (row) } }
        @if !from.is_empty() {
            p { a href=(with("from", &from).to("seen")) { (visit.say(Text::Older)) } }
        }
    };
    visit.page(visit.say(Text::Seen), body)
}
