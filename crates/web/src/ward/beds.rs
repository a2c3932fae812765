//! Bed reporting: one tap per bed, a full count of six numbers, or "unchanged".

use super::count::{Count, Heap};
use crate::components::{forms, frame};
use crate::request::calls::{at_least, newest};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::{Message, t};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use wire::v1;

/// The tap buttons: the label, the state that it is shown next to, and the states that it moves a
/// bed from and to.
const TAPS: [(Message, Heap, Heap, Heap); 8] = [
    (t!("web-ward-walk-admitted"), Heap::Free, Heap::Free, Heap::Occupied),
    (t!("web-ward-walk-left"), Heap::Occupied, Heap::Occupied, Heap::Dirty),
    (t!("web-ward-start-cleaning"), Heap::Dirty, Heap::Dirty, Heap::Cleaning),
    (t!("web-ward-ready"), Heap::Cleaning, Heap::Cleaning, Heap::Free),
    (t!("web-ward-no-staff-oxygen"), Heap::Blocked, Heap::Free, Heap::Blocked),
    (t!("web-ward-unblock"), Heap::Blocked, Heap::Blocked, Heap::Free),
    (t!("web-ward-broke-down"), Heap::Broken, Heap::Free, Heap::Broken),
    (t!("web-ward-repaired"), Heap::Broken, Heap::Broken, Heap::Free),
];

/// Renders all wards of the facility.
pub fn board(visit: &Visit<'_>, wards: &[v1::Capacity], bookings: &[v1::Commitment]) -> Markup {
    html! { @if !wards.is_empty() {
        h2 { (t!(visit, "web-ward-beds")) }
        (forms::main_button("same", with("ward", &visit.caller.facility),
            t!(visit, "web-ward-all-before")))
        div.wards { @for ward in wards { (card(visit, ward, bookings)) } }
    } }
}

fn card(visit: &Visit<'_>, ward: &v1::Capacity, bookings: &[v1::Commitment]) -> Markup {
    let (count, named) = (Count::of(ward, bookings), with("ward", &ward.name));
    let own = bookings.iter().filter(|one| one.service == ward.name);
    let kept = own.filter(|one| one.status() != v1::CommitmentStatus::Arrived).count();
    let offered = if ward.freshness() == v1::Freshness::Silent { 0 } else { ward.available };
    let heaps = html! { @for heap in Heap::ALL { div.heap {
        p { strong.large { (count.heaps[*heap as usize]) } " " (visit.say(*heap)) }
        @for (number, (text, beside, from, to)) in TAPS.iter().enumerate() {
            @if beside == heap && count.moved(*from, *to).is_some() {
                button name="tap" value=(number) { (visit.say(*text)) }
            }
        }
    } } };
    html! { div.card id=(wire::names::code(&ward.name)) {
        h3 { (visit.kind(ward.kind)) }
        p {
            strong { (t!(visit, "web-ward-offer-offered", offered)) } " · "
            (visit.heard(ward.heard_time, ward.freshness()))
            br; (t!(visit, "web-ward-kept-way", kept))
            @let all = count.heaps.iter().sum::<u32>() + count.aside;
            @if all < ward.registered {
                br; (t!(visit, "web-ward-counted-registered-2", all, registered = ward.registered))
            }
            @if count.aside > 0 {
                br; (t!(visit, "web-ward-empty-not-offered", aside = count.aside))
            }
        }
        @if count.unplaced > 0 {
            p.alarm { (t!(visit, "web-ward-arrived-without-free-bed", unplaced = count.unplaced)) }
        }
        @if ward.overcommitted > 0 {
            p.alarm {
                (t!(visit, "web-ward-bookings-without-bed", overcommitted = ward.overcommitted))
            }
        }
        @if let Some(claimed) = ward.claimed_beds {
            p.alarm {
                (t!(visit, "web-ward-counted-registered", claimed, registered = ward.registered))
            }
        }
        (forms::form("tap", named.clone().with("seen", count.seen()), heaps))
        div.actions {
            a.button href=(named.to("count")) { (t!(visit, "web-ward-count-again")) }
            @if ward.beds.is_some() { (forms::button("same", named, t!(visit, "web-ward-before"))) }
        }
    } }
}

/// Fetches a ward's capacity and current bed counts with a linearizable read.
pub async fn standing(visit: &Visit<'_>, name: &str) -> Result<(v1::Capacity, Count), Failure> {
    // The bookings read below are this facility's, so reject other facilities' wards.
    if crate::request::calls::facility_of(name)
        != visit.facility(&visit.caller.facility).await?.name
    {
        return Err(Failure::NoPage);
    }
    let (name, consistency) = (name.to_owned(), newest());
    let found = ask!(visit, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
    let ward = found.capacity.unwrap_or_default();
    let count = Count::of(&ward, &super::bookings(visit, at_least(found.revision)).await?);
    Ok((ward, count))
}

/// Reports a count, or "unchanged", and returns the revision. The count is timestamped before
/// [`standing`] read the ward, so patients who arrive meanwhile are still deducted.
pub async fn report(visit: &Visit<'_>, name: &str, count: Option<Count>) -> Result<u64, Failure> {
    let (beds, available) = count.map(|count| count.report()).unzip();
    let (as_before, counted_time) = (count.is_none(), wire::time::timestamp(visit.now));
    let counts =
        vec![v1::WardCount { name: name.to_owned(), beds, available, as_before, counted_time }];
    // No request ID is needed, because reporting a count is idempotent.
    let said = ask!(visit, Capacities.report_capacity(ReportCapacityRequest { counts }))?;
    said.wards.into_iter().filter_map(|ward| ward.outcome).try_fold(0, |last, one| {
        match one.reason {
            0 => Ok(one.revision.max(last)),
            _ => Err(Failure::Wrong(
                wire::reason::row(one.reason()).told(&one.metadata, visit.language),
            )),
        }
    })
}

async fn reported(visit: &Visit<'_>, count: Option<Count>) -> Answer {
    let name = visit.fields.text("ward");
    let revision = report(visit, name, count).await?;
    frame::see(&format!("{}#{}", with("at", revision).to(HOME), wire::names::code(name)))
}

/// Moves one bed between states.
pub async fn tap(visit: &Visit<'_>) -> Answer {
    let (_, _, from, to) = *TAPS.get(visit.needs::<usize>("tap")?).ok_or(Failure::NoPage)?;
    let (_, count) = standing(visit, visit.fields.text("ward")).await?;
    match count.moved(from, to).filter(|_| count.seen() == visit.fields.text("seen")) {
        None => Err(Failure::Wrong(t!(visit, "web-ward-numbers-changed-moment-ago").to_owned())),
        moved => reported(visit, moved).await,
    }
}

/// Reports that one ward, or every ward, is unchanged.
pub async fn as_before(visit: &Visit<'_>) -> Answer {
    reported(visit, None).await
}

/// Renders the count form with the current numbers.
pub async fn form(visit: &Visit<'_>) -> Answer {
    let (ward, count) = standing(visit, visit.fields.text("ward")).await?;
    numbers(visit, &ward, count, None)
}

fn field(heap: Heap) -> String {
    format!("{heap:?}").to_lowercase()
}

fn numbers(visit: &Visit<'_>, ward: &v1::Capacity, count: Count, wrong: Option<&str>) -> Answer {
    // If the counts changed since the form was opened, show the current ones, so that stale input
    // is not resubmitted unnoticed.
    let value = |heap: Heap| match count.seen() == visit.fields.text("seen") {
        true => visit.fields.text(&field(heap)).to_owned(),
        false => count.heaps[heap as usize].to_string(),
    };
    let inside = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p.hint { (t!(visit, "web-ward-each-bed-counts-once", registered = ward.registered)) }
        div.numbers { @for heap in Heap::ALL { label {
            (visit.say(*heap))
            input name=(field(*heap)) value=(value(*heap)) inputmode="numeric" required
                autocomplete="off" autofocus[*heap == Heap::Free];
        } } }
        p { button.main { (t!(visit, "web-ward-report")) } }
    };
    let named = with("ward", &ward.name).with("seen", count.seen());
    visit.page(&visit.kind(ward.kind), forms::form("count", named, inside))
}

/// Submits a full count, unless an arrival or another count came after the form was opened.
pub async fn counted(visit: &Visit<'_>) -> Answer {
    let (ward, count) = standing(visit, visit.fields.text("ward")).await?;
    let again = |wrong: &str| numbers(visit, &ward, count, Some(wrong));
    let mut heaps = [0; 6];
    for heap in Heap::ALL {
        match visit.fields.parsed(&field(*heap)).filter(|beds| *beds <= BEDS_PER_SERVICE_MAX) {
            Some(beds) => heaps[*heap as usize] = beds,
            None => {
                return again(&t!(
                    visit,
                    "web-ward-write-whole-number",
                    label = visit.say(*heap),
                    beds_per_service_max = BEDS_PER_SERVICE_MAX
                ));
            }
        }
    }
    if count.seen() != visit.fields.text("seen") && count.heaps != heaps {
        return again(&t!(
            visit,
            "web-ward-somebody-arrived-counted",
            entered = count.anew(heaps).seen()
        ));
    } else if heaps[Heap::Occupied as usize] < count.booked {
        return again(&t!(visit, "web-ward-patients-booking", booked = count.booked));
    }
    reported(visit, Some(count.anew(heaps))).await.or_else(|failure| again(&failure.told(visit)))
}
