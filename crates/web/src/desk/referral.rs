//! One referral: its status, its offers, and the desk's next actions.

use crate::components::{booking, forms, frame, places, when};
use crate::request::calls::{Directory, newest};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::t;
use maud::{Markup, html};
use output::tables::words;
use wire::v1::{self, CloseReason, ReferralStage as Stage};

/// The selectable travel times until arrival, in minutes.
const WAY_MINUTES: [u16; 6] = [15, 30, 60, 120, 240, 480];

/// Fetches the referral in the `id` field.
pub async fn named(visit: &Visit<'_>) -> Result<v1::Referral, Failure> {
    let (name, consistency) = (format!("referrals/{}", visit.needs::<u64>("id")?), newest());
    let found = ask!(visit, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    Ok(found.referral.unwrap_or_default())
}

/// Returns whether an offer needs the patient's consent.
fn asks(offer: &v1::Offer) -> bool {
    offer.basis.unwrap_or_default().kind() == v1::BasisKind::ConsentRequest
}

/// Renders a referral as a list row: its need, its age, and the party that must act next.
pub fn row(visit: &Visit<'_>, one: &v1::Referral, at: &Directory, to: Option<&str>) -> Markup {
    let what = format!(
        "{} · {}",
        t!(visit, "web-desk-referral-id", id = one.id),
        visit.need(one.need.as_ref())
    );
    html! { p {
        (visit.triage(one.urgency)) " "
        strong { @if let Some(to) = to { a href=(to) { (what) } } @else { (what) } }
        " · " (visit.since(|age| t!(visit, "web-desk-age", age), one.request_time))
        @if one.escalate_time.is_some() { " " span.late { (t!(visit, "web-desk-out-time-2")) } }
        br; (visit.title(words::referral_stage(one.stage)))
        @if one.close_reason != 0 { ": " (visit.word(words::close_reason(one.close_reason))) }
        @if one.offers.iter().any(|one| one.answer() == v1::OfferAnswer::Agreed && asks(one)) {
            "; " strong { (t!(visit, "web-desk-hospital-accepts")) }
        } @else if one.owner != 0 {
            "; "
            (t!(visit, "web-desk-waits-referral-owner",
                referral_owner = visit.word(words::referral_owner(one.owner))))
        }
        @if !one.owner_facility.is_empty() { ": " (places::named(at.of(&one.owner_facility))) }
    } }
}

/// Renders the referral in the `id` field.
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
                ", "
                (t!(visit, "web-desk-until-soon",
                    time = visit.soon(offer.deadline_time, &it.time_zone)))
            }
        } }
    });
    let body = html! { (super::kept::whose(visit, &it.person)) div id="referral" data-live {
        (row(visit, &it, &directory, None))
        @if !it.waits_for.is_empty() {
            @let other = wire::names::code(&it.waits_for);
            @let to = with("id", other).to("referral");
            p.alarm { a href=(to) { (t!(visit, "web-desk-no-search-made", other)) } }
        }
        @for other in it.in_the_way.iter().map(|name| wire::names::code(name)) {
            p.alarm {
                a href=(booking::address(other)) {
                    (t!(visit, "web-desk-person-another-bed-already", other))
                }
            }
        }
        @if it.announced_time.is_some() {
            p {
                (t!(visit, "web-desk-announced-arrival",
                    time = visit.soon(it.announced_time, &it.time_zone)))
            }
        }
        @if it.stage() == Stage::Searching && it.waits_for.is_empty() { (waits(visit, &it)) }
        (steps(visit, &it))
        (forms::counted(t!(visit, "web-desk-asked"), offers))
    } p.hint.screen { (t!(visit, "web-desk-pass-colleague-tell-number")) } };
    let stream = with("of", "referral").with("id", it.id).to("live");
    visit.live_page(&t!(visit, "web-desk-referral-id", id = it.id), &stream, body)
}

/// Explains why no offer is open, with a link to alternatives.
fn waits(visit: &Visit<'_>, it: &v1::Referral) -> Markup {
    let case = Case::all(visit).into_iter().find(|case| case.person() == it.person);
    html! {
        p {
            (t!(visit, "web-desk-no-place-within-reach"))
            @if let Some(before) = it.queue_position {
                " " (t!(visit, "web-desk-waiting-before-country", before))
            }
        }
        @if let Some(case) = case {
            p {
                a href=(case.0.only(&["case", "need"]).to("case")) {
                    (t!(visit, "web-desk-see-near-left-out"))
                }
            }
        }
    }
}

fn steps(visit: &Visit<'_>, it: &v1::Referral) -> Markup {
    use CloseReason::{Died, Improved, TakenElsewhere, Withdrawn};
    let (id, stage, place) = (with("id", it.id), it.stage(), wire::names::code(&it.commitment));
    let ahead = [
        (Stage::TransportArranged, t!("web-desk-transport-arranged")),
        (Stage::Departed, t!("web-desk-left")),
    ];
    let levels = (1..=v1::Triage::Blue.into()).map(|one| (one, visit.title(words::triage(one))));
    let reasons = [Withdrawn, Improved, TakenElsewhere, Died].map(i32::from);
    let reasons = reasons.map(|one| (one, visit.title(words::close_reason(one))));
    let asks = it.offers.iter().any(|one| one.commitment == it.commitment && asks(one));
    html! {
        div.actions {
            @if !place.is_empty() { a.button href=(booking::address(place)) {
                @if asks && stage == Stage::Offered {
                    (t!(visit, "web-desk-ask-person-permission"))
                }
                @else { (t!(visit, "web-desk-see-place-number", place)) }
            } }
        }
        @for (next, text) in ahead { @if (Stage::Accepted..=next).contains(&stage) {
            details id={ "stage-" (next as i32) } {
                summary { (visit.say(text)) }
                @let ways = WAY_MINUTES.map(|minutes| {
                    (minutes.into(), t!(visit, "web-desk-arrives-length",
                        duration = when::length(minutes.into())))
                });
                (forms::one_of("referral", id.clone().with("stage", next as i32), "minutes", ways))
            }
        } }
        @if stage < Stage::Arrived {
            details id="triage" open[stage == Stage::Requested] {
                summary { (t!(visit, "web-desk-set-triage-level")) }
                (forms::one_of("referral", id.clone(), "triage", levels))
            }
            details id="close" {
                summary { (t!(visit, "web-desk-close-referral")) }
                (forms::one_of("referral", id, "close", reasons))
            }
        }
    }
}

/// Sets the referral's `triage`, advances it to a `stage`, or closes it.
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
