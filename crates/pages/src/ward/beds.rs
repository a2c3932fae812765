//! Reporting beds: one tap a bed, six numbers, or all as before.

use super::count::{Count, Heap};
use crate::calls::{at_least, newest};
use crate::failure::{Answer, Failure};
use crate::fields::with;
use crate::visit::Visit;
use crate::workplace::HOME;
use crate::{forms, frame};
use client::records;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use terminal::catalogue;
use wire::v1;

catalogue! {
    Text {
        Beds: "Camas" | "Beds";
        AllSame: "Todo sigue igual" | "All as before";
        Same: "Sigue igual" | "As before";
        Count: "Contar de nuevo" | "Count again";
        Offers: "Se ofrecen: {}" | "On offer: {}";
        Kept: "Apartadas para quien viene: {}" | "Kept for those on their way: {}";
        Aside: "Vacías sin ofrecer: {}" | "Empty and not offered: {}";
        Over: "Reservas sin cama: {}" | "Bookings without a bed: {}";
        Claimed: "Contaste {} y hay {} registradas: corrige, o avisa a quien opera el servicio."
            | "You counted {} and {} are registered: correct it, or tell the operator.";
        Admit: "Ingreso sin reserva" | "Walk-in admitted";
        Leave: "Egreso sin reserva" | "Walk-in left";
        Clean: "A limpieza" | "Start cleaning";
        Ready: "Ya está lista" | "Ready";
        Block: "Sin personal u oxígeno" | "No staff or oxygen";
        Unblock: "Desbloquear" | "Unblock";
        Break: "Se descompuso" | "Broke down";
        Repaired: "Reparada" | "Repaired";
        Changed: "Los números cambiaron hace un momento. Revísalos, y toca otra vez si hace falta."
            | "The numbers changed a moment ago. Look at them, and tap again if need be.";
        Hint: "Cada cama cuenta una vez; hay {} registradas. Si el paciente no ha llegado, su cama \
               cuenta como libre: el sistema se la guarda."
            | "Each bed counts once; {} are registered. If its patient has not arrived, a bed \
               counts as free: the system keeps it for them.";
        Number: "{}: escribe un número entero de 0 a {}." | "{}: write a whole number, 0 to {}.";
        Send: "Reportar" | "Report";
        Unplaced: "Llegaron sin cama libre: {}. Cuenta de nuevo."
            | "Arrived without a free bed: {}. Count again.";
        Overtaken: "Alguien llegó o contó mientras tanto. Abajo están los números de ahora; tú \
                    habías escrito {}."
            | "Somebody arrived or counted meanwhile. Below are the numbers as they are now; you \
               had written {}.";
        TooFew: "Hay {} pacientes con reserva: cuéntalos en «Ocupadas», o anota antes su egreso."
            | "{} patients have a booking: count them as occupied, or discharge them first.";
        Partial: "Contadas: {} de {} registradas" | "Counted: {} of {} registered";
    }
}

/// What a tap does: beside which heap it stands, from which it takes a bed, and where it puts it.
const TAPS: [(Text, Heap, Heap, Heap); 8] = [
    (Text::Admit, Heap::Free, Heap::Free, Heap::Occupied),
    (Text::Leave, Heap::Occupied, Heap::Occupied, Heap::Dirty),
    (Text::Clean, Heap::Dirty, Heap::Dirty, Heap::Cleaning),
    (Text::Ready, Heap::Cleaning, Heap::Cleaning, Heap::Free),
    (Text::Block, Heap::Blocked, Heap::Free, Heap::Blocked),
    (Text::Unblock, Heap::Blocked, Heap::Blocked, Heap::Free),
    (Text::Break, Heap::Broken, Heap::Free, Heap::Broken),
    (Text::Repaired, Heap::Broken, Heap::Broken, Heap::Free),
];

/// All wards of the facility.
pub fn board(visit: &Visit<'_>, wards: &[v1::Capacity], bookings: &[v1::Commitment]) -> Markup {
    html! { @if !wards.is_empty() {
        h2 { (visit.say(Text::Beds)) }
        (forms::main_button("same", with("ward", &visit.caller.facility), visit.say(Text::AllSame)))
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
    html! { div.card id=(records::code(&ward.name)) {
        h3 { (visit.kind(ward.kind)) }
        p {
            strong { (visit.fill(Text::Offers, &[&offered])) } " · "
            (visit.heard(ward.heard_time, ward.freshness()))
            br; (visit.fill(Text::Kept, &[&kept]))
            @let all = count.heaps.iter().sum::<u32>() + count.aside;
            @if all < ward.registered { br; (visit.fill(Text::Partial, &[&all, &ward.registered])) }
            @if count.aside > 0 { br; (visit.fill(Text::Aside, &[&count.aside])) }
        }
        @if count.unplaced > 0 { p.alarm { (visit.fill(Text::Unplaced, &[&count.unplaced])) } }
        @if ward.overcommitted > 0 { p.alarm { (visit.fill(Text::Over, &[&ward.overcommitted])) } }
        @if let Some(claimed) = ward.claimed_beds {
            p.alarm { (visit.fill(Text::Claimed, &[&claimed, &ward.registered])) }
        }
        (forms::form("tap", named.clone().with("seen", count.seen()), heaps))
        div.actions {
            a.button href=(named.to("count")) { (visit.say(Text::Count)) }
            @if ward.beds.is_some() { (forms::button("same", named, visit.say(Text::Same))) }
        }
    } }
}

/// A ward and its beds, with everything that was acknowledged.
pub async fn standing(visit: &Visit<'_>, name: &str) -> Result<(v1::Capacity, Count), Failure> {
    // The arrivals that are read are this facility's.
    if crate::calls::facility_of(name) != visit.facility(&visit.caller.facility).await?.name {
        return Err(Failure::NoPage);
    }
    let (name, consistency) = (name.to_owned(), newest());
    let found = ask!(visit, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
    let ward = found.capacity.unwrap_or_default();
    let count = Count::of(&ward, &super::bookings(visit, at_least(found.revision)).await?);
    Ok((ward, count))
}

/// Reports a count, or that all is as before, and says the revision. It counts as made before
/// [`standing`] looked, so the bed of whoever arrives meanwhile is still taken off it.
pub async fn report(visit: &Visit<'_>, name: &str, count: Option<Count>) -> Result<u64, Failure> {
    let (beds, available) = count.map(|count| count.report()).unzip();
    let (as_before, counted_time) = (count.is_none(), wire::time::timestamp(visit.now));
    let counts =
        vec![v1::WardCount { name: name.to_owned(), beds, available, as_before, counted_time }];
    // It needs no identity: the same count twice is the same count.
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
    frame::see(&format!("{}#{}", with("at", revision).to(HOME), records::code(name)))
}

/// Moves one bed.
pub async fn tap(visit: &Visit<'_>) -> Answer {
    let (_, _, from, to) = *TAPS.get(visit.needs::<usize>("tap")?).ok_or(Failure::NoPage)?;
    let (_, count) = standing(visit, visit.fields.text("ward")).await?;
    match count.moved(from, to).filter(|_| count.seen() == visit.fields.text("seen")) {
        None => Err(Failure::Wrong(visit.say(Text::Changed).to_owned())),
        moved => reported(visit, moved).await,
    }
}

/// Says that one ward, or every ward, is as before.
pub async fn as_before(visit: &Visit<'_>) -> Answer {
    reported(visit, None).await
}

/// The six numbers, as they stand.
pub async fn form(visit: &Visit<'_>) -> Answer {
    let (ward, count) = standing(visit, visit.fields.text("ward")).await?;
    numbers(visit, &ward, count, None)
}

fn field(heap: Heap) -> String {
    format!("{heap:?}").to_lowercase()
}

fn numbers(visit: &Visit<'_>, ward: &v1::Capacity, count: Count, wrong: Option<&str>) -> Answer {
    // What they wrote about other numbers than these must not be sent again unseen.
    let value = |heap: Heap| match count.seen() == visit.fields.text("seen") {
        true => visit.fields.text(&field(heap)).to_owned(),
        false => count.heaps[heap as usize].to_string(),
    };
    let inside = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p.hint { (visit.fill(Text::Hint, &[&ward.registered])) }
        div.numbers { @for heap in Heap::ALL { label {
            (visit.say(*heap))
            input name=(field(*heap)) value=(value(*heap)) inputmode="numeric" required
                autocomplete="off" autofocus[*heap == Heap::Free];
        } } }
        p { button.main { (visit.say(Text::Send)) } }
    };
    let named = with("ward", &ward.name).with("seen", count.seen());
    visit.page(&visit.kind(ward.kind), forms::form("count", named, inside))
}

/// Takes the six numbers, unless somebody arrived or counted since the form was opened.
pub async fn counted(visit: &Visit<'_>) -> Answer {
    let (ward, count) = standing(visit, visit.fields.text("ward")).await?;
    let again = |wrong: &str| numbers(visit, &ward, count, Some(wrong));
    let mut heaps = [0; 6];
    for heap in Heap::ALL {
        match visit.fields.parsed(&field(*heap)).filter(|beds| *beds <= BEDS_PER_SERVICE_MAX) {
            Some(beds) => heaps[*heap as usize] = beds,
            None => {
                return again(
                    &visit.fill(Text::Number, &[&visit.say(*heap), &BEDS_PER_SERVICE_MAX]),
                );
            }
        }
    }
    if count.seen() != visit.fields.text("seen") && count.heaps != heaps {
        return again(&visit.fill(Text::Overtaken, &[&count.anew(heaps).seen()]));
    } else if heaps[Heap::Occupied as usize] < count.booked {
        return again(&visit.fill(Text::TooFew, &[&count.booked]));
    }
    reported(visit, Some(count.anew(heaps))).await.or_else(|failure| again(&failure.told(visit)))
}
