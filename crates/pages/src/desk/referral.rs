//! One referral: where it stands, who was asked, and what the desk does next.

use crate::calls::{Directory, newest};
use crate::cases::Case;
use crate::failure::{Answer, Failure};
use crate::fields::with;
use crate::visit::Visit;
use crate::{booking, forms, frame, places, when};
use client::records::{self, words};
use maud::{Markup, html};
use terminal::catalogue;
use wire::v1::{self, CloseReason, ReferralStage as Stage};

catalogue! {
    Text {
        Title: "Referencia {}" | "Referral {}";
        Since: "desde hace {}" | "for {}";
        Turn: "le toca {}" | "waits for {}";
        Late: "fuera de tiempo" | "out of time";
        Place: "Ver el lugar, folio {}" | "See the place, number {}";
        Ask: "Pedir el permiso de la persona" | "Ask for the person's permission";
        Asked: "A quién se preguntó" | "Who was asked";
        Until: "hasta las {}" | "until {}";
        Arranged: "Ya hay traslado" | "Transport is arranged";
        Departed: "Ya salió" | "They have left";
        Arrives: "Llega en {}" | "Arrives in {}";
        Announced: "Llegada anunciada: {}" | "Announced arrival: {}";
        Triage: "Decir el triage" | "Set the triage level";
        Close: "Cerrar la referencia" | "Close the referral";
        Agreed: "el hospital acepta: falta el permiso de la persona"
            | "the hospital accepts: the person's permission is missing";
        Bed: "Esta persona ya tiene otra cama, folio {}. Si sobra, hay que cancelarla."
            | "This person has another bed already, number {}. Have it cancelled if it is spare.";
        NoRoom: "Aún no hay un lugar así a su alcance. En cuanto lo haya, se pregunta."
            | "There is no such place within reach yet. As soon as there is, it is asked for.";
        Before: "Esperan antes en todo el país: {}." | "Waiting before it in the country: {}.";
        Instead: "Ver qué hay cerca, y qué quedó fuera" | "See what is near, and what was left out";
        PassOn: "Para pasarla a un colega, dile su número o mándale la dirección de esta página."
            | "To pass it on to a colleague, tell them its number or send this page's address.";
        Twice: "No se busca: la referencia {} de esta persona ya tiene un lugar así."
            | "No search is made: this person's referral {} has such a place already.";
    }
}

/// The times until an arrival to choose from.
const WAY_MINUTES: [u16; 6] = [15, 30, 60, 120, 240, 480];

/// The referral `id`, as it stands.
pub async fn named(visit: &Visit<'_>) -> Result<v1::Referral, Failure> {
    let (name, consistency) = (format!("referrals/{}", visit.needs::<u64>("id")?), newest());
    let found = ask!(visit, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    Ok(found.referral.unwrap_or_default())
}

/// Whether the person had to be asked for an offer.
fn asks(offer: &v1::Offer) -> bool {
    offer.basis.unwrap_or_default().kind() == v1::BasisKind::ConsentRequest
}

/// A referral in a list: what, since when, and whose turn it is.
pub fn row(visit: &Visit<'_>, one: &v1::Referral, at: &Directory, to: Option<&str>) -> Markup {
    let what =
        format!("{} · {}", visit.fill(Text::Title, &[&one.id]), visit.need(one.need.as_ref()));
    html! { p {
        (visit.triage(one.urgency)) " "
        strong { @if let Some(to) = to { a href=(to) { (what) } } @else { (what) } }
        " · " (visit.since(visit.say(Text::Since), one.request_time))
        @if one.escalate_time.is_some() { " " span.late { (visit.say(Text::Late)) } }
        br; (visit.title(words::referral_stage(one.stage)))
        @if one.close_reason != 0 { ": " (visit.word(words::close_reason(one.close_reason))) }
        @if one.offers.iter().any(|one| one.answer() == v1::OfferAnswer::Agreed && asks(one)) {
            "; " strong { (visit.say(Text::Agreed)) }
        } @else if one.owner != 0 {
            "; " (visit.fill(Text::Turn, &[&visit.word(words::referral_owner(one.owner))]))
        }
        @if !one.owner_facility.is_empty() { ": " (places::named(at.of(&one.owner_facility))) }
    } }
}

/// The page of the referral `id`.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let it = named(visit).await?;
    let names = it.offers.iter().map(|offer| &offer.service).chain([&it.owner_facility]).collect();
    let directory = visit.directory(names).await?;
    let offers = it.offers.iter().rev().map(|offer| {
        html! { p {
            (places::named(directory.of(&offer.service))) br;
            strong { (visit.title(words::offer_answer(offer.answer))) }
            @if offer.refusal != 0 { ": " (visit.word(words::offer_refusal(offer.refusal))) }
            @if offer.answer() == v1::OfferAnswer::Open {
                ", " (visit.fill(Text::Until, &[&visit.soon(offer.deadline_time, &it.time_zone)]))
            }
        } }
    });
    let body = html! { (super::kept::whose(visit, &it.person)) div id="referral" data-live {
        (row(visit, &it, &directory, None))
        @if !it.waits_for.is_empty() {
            @let other = records::code(&it.waits_for);
            @let to = with("id", other).to("referral");
            p.alarm { a href=(to) { (visit.fill(Text::Twice, &[&other])) } }
        }
        @for other in it.in_the_way.iter().map(|name| records::code(name)) {
            p.alarm { a href=(booking::address(other)) { (visit.fill(Text::Bed, &[&other])) } }
        }
        @if it.announced_time.is_some() {
            p { (visit.fill(Text::Announced, &[&visit.soon(it.announced_time, &it.time_zone)])) }
        }
        @if it.stage() == Stage::Searching && it.waits_for.is_empty() { (waits(visit, &it)) }
        (steps(visit, &it))
        (forms::counted(visit.say(Text::Asked), offers))
    } p.hint.screen { (visit.say(Text::PassOn)) } };
    let stream = with("of", "referral").with("id", it.id).to("live");
    visit.live_page(&visit.fill(Text::Title, &[&it.id]), &stream, body)
}

/// Why nobody is being asked, and what else can be done.
fn waits(visit: &Visit<'_>, it: &v1::Referral) -> Markup {
    let case = Case::all(visit).into_iter().find(|case| case.person() == it.person);
    html! {
        p {
            (visit.say(Text::NoRoom))
            @if let Some(before) = it.queue_position { " " (visit.fill(Text::Before, &[&before])) }
        }
        @if let Some(case) = case {
            p { a href=(case.0.only(&["case", "need"]).to("case")) { (visit.say(Text::Instead)) } }
        }
    }
}

fn steps(visit: &Visit<'_>, it: &v1::Referral) -> Markup {
    use CloseReason::{Died, Improved, TakenElsewhere, Withdrawn};
    let (id, stage, place) = (with("id", it.id), it.stage(), records::code(&it.commitment));
    let ahead = [(Stage::TransportArranged, Text::Arranged), (Stage::Departed, Text::Departed)];
    let levels = (1..=v1::Triage::Blue.into()).map(|one| (one, visit.title(words::triage(one))));
    let reasons = [Withdrawn, Improved, TakenElsewhere, Died].map(i32::from);
    let reasons = reasons.map(|one| (one, visit.title(words::close_reason(one))));
    let asks = it.offers.iter().any(|one| one.commitment == it.commitment && asks(one));
    html! {
        div.actions {
            @if !place.is_empty() { a.button href=(booking::address(place)) {
                @if asks && stage == Stage::Offered { (visit.say(Text::Ask)) }
                @else { (visit.fill(Text::Place, &[&place])) }
            } }
        }
        @for (next, text) in ahead { @if (Stage::Accepted..=next).contains(&stage) {
            details id={ "stage-" (next as i32) } {
                summary { (visit.say(text)) }
                @let ways = WAY_MINUTES.map(|minutes| {
                    (minutes.into(), visit.fill(Text::Arrives, &[&when::length(minutes.into())]))
                });
                (forms::one_of("referral", id.clone().with("stage", next as i32), "minutes", ways))
            }
        } }
        @if stage < Stage::Arrived {
            details id="triage" open[stage == Stage::Requested] {
                summary { (visit.say(Text::Triage)) }
                (forms::one_of("referral", id.clone(), "triage", levels))
            }
            details id="close" {
                summary { (visit.say(Text::Close)) }
                (forms::one_of("referral", id, "close", reasons))
            }
        }
    }
}

/// Sets its `triage`, advances it to a `stage`, or closes it.
pub async fn change(visit: &Visit<'_>) -> Answer {
    let name = format!("referrals/{}", visit.needs::<u64>("id")?);
    let changed = if let Some(triage) = visit.fields.parsed("triage") {
        change!(visit, Referrals.triage_referral(TriageReferralRequest { name, triage }))
    } else if let Some(stage) = visit.fields.parsed("stage") {
        let way = u64::from(visit.needs::<u16>("minutes")?) * 60;
        let expected_time = wire::time::timestamp(visit.now.plus_seconds(way));
        change!(
            visit,
            Referrals.advance_referral(AdvanceReferralRequest { name, stage, expected_time })
        )
    } else {
        let reason = visit.needs("close")?;
        change!(visit, Referrals.close_referral(CloseReferralRequest { name, reason }))
    };
    frame::see(&with("id", changed?.id).to("referral"))
}
