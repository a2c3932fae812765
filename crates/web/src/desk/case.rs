//! One patient at the desk: identification, care need, and available places.

use crate::components::booking::Booking;
use crate::components::forms::{self, Line};
use crate::components::{card, frame, hours, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::{at_least, newest, numbered, only, reference};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure, if_permitted};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::words;
use wire::v1::person_reference::Person;
use wire::v1::{self, BasisKind, ErrorReason};

/// Opens a case from a credential or CURP, registering the patient if needed.
pub async fn open(visit: &Visit<'_>) -> Answer {
    let typed = visit.fields.text("card").trim();
    if !visit.fields.has("unknown")
        && let Some(address) = by_number(visit, typed).await
    {
        return frame::see(&address);
    }
    match identify(visit).await {
        Ok(case) => {
            let need = visit.fields.text("need");
            case.with("need", need).keep(visit);
            frame::see(&case.name().with("need", need).to("case"))
        }
        Err(failure) => Box::pin(super::first_page(visit, Some(&failure.told(visit)))).await,
    }
}

/// The page that a typed number opens: with "folio" a booking; else the referral with that number,
/// or the booking if the desk has no such referral.
async fn by_number(visit: &Visit<'_>, typed: &str) -> Option<String> {
    if let Some(number) = typed.to_lowercase().strip_prefix("folio") {
        return number.trim().parse::<u64>().ok().map(crate::components::booking::address);
    }
    let id = typed.parse::<u64>().ok()?;
    let (name, consistency) = (format!("referrals/{id}"), newest());
    let referral = ask!(visit, Referrals.get_referral(GetReferralRequest { name, consistency }));
    let is_booking = referral.is_err() && Booking::numbered(visit, id).await.is_ok();
    Some(with("id", id).to(if is_booking { "booking" } else { "referral" }))
}

/// Renders links to what this computer arranged for the same patient in earlier cases.
pub fn earlier(visit: &Visit<'_>, case: &Case) -> Markup {
    let mut all = Case::all(visit);
    all.retain(|other| {
        other.person() == case.person() && other.0.text("case") != case.0.text("case")
    });
    html! { @for other in &all { @if let Some(to) = made(other) {
        p {
            a href=(to) {
                (t!(visit, "web-desk-served-earlier-computer", text = other.0.text("need")))
            }
        }
    } } }
}

async fn identify(visit: &Visit<'_>) -> Result<Case, Failure> {
    let (person, generation) = if visit.fields.has("unknown") {
        let (kind, label) =
            (v1::Standing::Unidentified.into(), visit.request_id(0)?.replace('-', ""));
        let clues = wire::names::code(&visit.caller.facility).to_owned();
        (Person::Temporary(v1::TemporaryIdentifier { kind, clues, label }), 0)
    } else {
        card::read(visit, visit.fields.text("card"))?
    };
    let mark = match &person {
        Person::Curp(curp) => format!("CURP {}…", &curp[..4]),
        Person::Number(_) => t!(visit, "web-desk-credential").to_owned(),
        Person::Temporary(_) => t!(visit, "web-desk-unidentified-person").to_owned(),
    };
    let (number, revision) = match person {
        Person::Number(number) => (number, 0),
        other => {
            let person = reference(other);
            let known = change!(visit, People.register_person(RegisterPersonRequest { person }))?;
            (known.number, known.revision)
        }
    };
    let seen = ask!(
        visit,
        People.verify(VerifyRequest {
            person: numbered(&number),
            purpose: v1::Purpose::Booking.into(),
            consistency: at_least(revision),
            generation,
        })
    )?;
    if matches!(seen.reason(), ErrorReason::UnknownPerson | ErrorReason::PersonErased) {
        return Err(Failure::Wrong(
            wire::reason::row(seen.reason()).told(&seen.metadata, visit.language),
        ));
    }
    let card = match (generation > 0 && !seen.credential_good, seen.permitted) {
        (false, _) => "",
        (true, true) => "void",
        (true, false) => "unchecked",
    };
    // A consent or an order permits a booking, but does not mean that this institution covers the
    // patient.
    let (covered, permitted) = match seen.basis {
        None => (places::institutions(&seen.institution_codes), ""),
        Some(_) => (String::new(), "1"),
    };
    let mark = format!("{mark} · {}", card::mark(&number));
    let case = Case::of(visit, &number).with("mark", &mark).with("card", card);
    Ok(case.with("covered", &covered).with("permitted", permitted))
}

/// Returns the URL of the hold, booking or referral created for a case.
pub fn made(case: &Case) -> Option<String> {
    case.0.has("made").then(|| format!("{HOME}{}", case.0.text("made")))
}

/// Returns the case in the `case` field.
pub fn remembered(visit: &Visit<'_>) -> Result<Case, Failure> {
    Case::named(visit)
        .ok_or_else(|| Failure::Wrong(t!(visit, "web-desk-computer-no-longer").to_owned()))
}

/// A case with its parsed need and triage level.
struct Wanted {
    case: Case,
    need: v1::Need,
    triage: i32,
}

impl Wanted {
    fn read(visit: &Visit<'_>) -> Result<Self, Failure> {
        let case = remembered(visit)?;
        let (need, triage) = input::values::need::read(visit.fields.text("need"))
            .map_err(|error| visit.unread(&error))?;
        Ok(Self { case, need, triage })
    }

    async fn is_emergency(&self, visit: &Visit<'_>) -> Result<bool, Failure> {
        let policy = ask!(visit, Policies.get_policy(GetPolicyRequest {}))?.policy;
        let least = policy.map_or(v1::Triage::Orange.into(), |policy| policy.emergency_triage);
        Ok((1..=least).contains(&self.triage))
    }

    fn made(&self, visit: &Visit<'_>, address: &str) -> Answer {
        self.case.with("made", address).keep(visit);
        frame::see(address)
    }
}

fn asked(visit: &Visit<'_>) -> Fields {
    visit.fields.only(&["case", "need"])
}

/// Accepts the typed need. It goes into the URL only if it parses, because other text might contain
/// a name.
pub async fn say_need(visit: &Visit<'_>) -> Answer {
    let Ok(wanted) = Wanted::read(visit) else { return Box::pin(page(visit)).await };
    wanted.case.with("need", visit.fields.text("need")).keep(visit);
    frame::see(&asked(visit).to("case"))
}

/// Renders the patient's coverage, and the need input or its search results.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let Some(case) = Case::named(visit) else {
        return Box::pin(super::first_page(visit, Some(t!(visit, "web-desk-computer-no-longer"))))
            .await;
    };
    // If the search fails, the clerk can still enter another need.
    let searched = async || search(visit, &Wanted::read(visit)?).await;
    let (found, wrong) = match visit.fields.has("need") {
        true => searched()
            .await
            .map_or_else(|why| (None, Some(why.told(visit))), |found| (Some(found), None)),
        false => (None, None),
    };
    let (label, hint) = (t!(visit, "web-desk-need"), t!(visit, "web-desk-example-icu-adult"));
    let (value, button) = (visit.fields.text("need"), t!(visit, "web-desk-search"));
    let line = Line { name: "need", label, hint, value, wrong: wrong.as_deref(), button };
    let beds = if found.is_none() { beds(visit, &case).await? } else { Vec::new() };
    let body = html! {
        (coverage(visit, &case))
        (earlier(visit, &case))
        @if case.0.text("card") == "void" {
            (forms::alarm(t!(visit, "web-desk-credential-no-longer-good")))
        }
        @if case.0.text("card") == "unchecked" {
            p { (t!(visit, "web-desk-whether-credential-replaced")) }
        }
        @for id in beds {
            @let to = format!("{HOME}for-{}/{}", case.0.text("case"), crate::components::booking::address(id));
            p.done { a href=(to) { (t!(visit, "web-desk-bed-already-number", id)) } }
        }
        @if let Some(to) = made(&case) {
            p.done { a href=(to) autofocus { (t!(visit, "web-desk-place-requested-person")) } }
        }
        (forms::form("case", case.name(), line.shown(found.is_none() && made(&case).is_none())))
        @if let Some(found) = found { (found) }
    };
    visit.page(&t!(visit, "web-desk-find-place", need = case.0.text("mark")), body)
}

/// Renders the patient's coverage, with links to this desk's actions on their record.
fn coverage(visit: &Visit<'_>, case: &Case) -> Markup {
    let own = places::institution(&visit.caller.institution_code);
    let consent = ("consent", t!(visit, "web-desk-record-permission"));
    let (text, (to, label)) = match case.0.text("covered") {
        "" if case.0.has("permitted") => {
            (t!(visit, "web-desk-not-cover-but-permission", own), consent)
        }
        "" => (t!(visit, "web-desk-neither-covers-nor", own), consent),
        covered => (
            t!(visit, "web-desk-covered-another", covered),
            ("representatives", t!(visit, "web-desk-representatives")),
        ),
    };
    html! { p {
        (text) " " a href=(case.name().to("bookings")) { (t!(visit, "web-desk-bookings")) }
        " · " a href=(case.name().to(to)) { (label) }
    } }
}

/// Returns the beds booked for a patient that this institution covers, unless this case already
/// made a booking.
async fn beds(visit: &Visit<'_>, case: &Case) -> Result<Vec<u64>, Failure> {
    if !case.0.has("covered") || made(case).is_some() {
        return Ok(Vec::new());
    }
    let person = numbered(&case.person());
    let found = ask!(visit, Consents.get_permissions(GetPermissionsRequest { person }));
    let all = if_permitted(found)?.unwrap_or_default().commitments;
    Ok(all.iter().filter(|one| one.slot_start_time.is_none()).map(|one| one.id).collect())
}

async fn search(visit: &Visit<'_>, wanted: &Wanted) -> Result<Markup, Failure> {
    let here = visit.facility(&visit.caller.facility).await?;
    let is_emergency = wanted.is_emergency(visit).await?;
    let found = ask!(
        visit,
        Bookings.search_places(SearchPlacesRequest {
            need: Some(v1::Need { near: here.position, ..wanted.need.clone() }),
            person: wanted.case.person(),
            triage: wanted.triage,
            ask: true,
            limit: PLACES_SHOWN,
        })
    )?;
    let is_new = made(&wanted.case).is_none();
    let remedies = found.remedies.unwrap_or_default();
    let instead = [
        (t!("web-desk-without-isolation"), remedies.without_isolation),
        (t!("web-desk-without-ventilator"), remedies.without_ventilator),
        (t!("web-desk-without-isolation-ventilator"), remedies.without_both),
        (t!("web-desk-later"), remedies.later),
    ];
    Ok(html! {
        h2 { (visit.triage(wanted.triage)) " " (visit.need(Some(&wanted.need))) }
        @if found.candidates.is_empty() {
            (forms::alarm(visit.say(if remedies.nowhere {
                t!("web-desk-no-facility-anywhere")
            } else {
                t!("web-desk-no-place-now")
            })))
            @for (title, place) in &instead { @if let Some(place) = place {
                h2 { (visit.say(*title)) }
                ul.rows { (row(visit, place, &here, is_emergency, false)) }
            } }
        } @else {
            p.hint.scripted { (t!(visit, "web-desk-choose-enter-takes-place")) }
            ul.rows { @for (nth, place) in found.candidates.iter().enumerate() {
                (row(visit, place, &here, is_emergency, is_new && nth == 0))
            } }
        }
        (forms::button("refer", asked(visit), t!(visit, "web-desk-refer-let-system")))
        @if !found.exclusions.is_empty() { details {
            summary { (t!(visit, "web-desk-left-out")) }
            ul { @for one in &found.exclusions {
                li { (visit.title(words::exclusion_reason(one.reason))) ": " (one.count) }
            } }
        } }
    })
}

fn row(
    visit: &Visit<'_>,
    place: &v1::Candidate,
    here: &v1::Facility,
    is_emergency: bool,
    is_first: bool,
) -> Markup {
    let (right, label) = match place.basis() {
        BasisKind::Unspecified => {
            (t!(visit, "web-desk-no-permission-needed").to_owned(), t!("web-desk-keep"))
        }
        BasisKind::ConsentRequest => {
            (t!(visit, "web-desk-permission-missing").to_owned(), t!("web-desk-keep-ask"))
        }
        _ => (
            t!(
                visit,
                "web-desk-basis-kind",
                basis_kind = visit.word(words::basis_kind(place.basis))
            ),
            t!("web-desk-keep"),
        ),
    };
    let books = is_emergency && label == t!("web-desk-keep");
    let take = asked(visit).with("place", &place.place).with("now", if books { "1" } else { "" });
    let id = format!("place-{}", place.place_number);
    let label = visit.say(if books { t!("web-desk-book-now") } else { label });
    let button =
        html! { button.main[is_first] autofocus[is_first] aria-describedby=(id) { (label) } };
    html! { li {
        p id=(id) {
            strong { (place.facility_display_name) } " · " (places::institution(&place.institution))
            " · " (right) br; (visit.kind(place.kind)) " · " (visit.way(place)) " · "
            @if place.start_time.is_some() {
                strong { (visit.when(place.start_time, &place.time_zone)) }
                (hours::by_other_clocks(visit, place.start_time, &place.time_zone, here))
                (hours::kept_for(visit, place.quota)) " · "
                @let to = asked(visit).with("service", &place.service);
                a href=(to.to("hours")) { (t!(visit, "web-desk-another-day-time")) } " · "
                @let label = if places::is_remote(place.kind) { t!("web-desk-room-series") } else {
                    t!("web-desk-series-visits")
                };
                a href=(to.with("several", 1).to("hours")) { (visit.say(label)) }
            } @else {
                strong { (t!(visit, "web-desk-free", free = place.free)) } " · "
                (visit.heard(place.heard_time, place.freshness()))
            }
        }
        (forms::form("keep", take, button))
    } }
}

/// Renders the days and times of one service.
pub async fn hours(visit: &Visit<'_>) -> Answer {
    if visit.fields.has("several") {
        let link =
            |slot: Fields, hour: &str| html! { a.button href=(slot.to("several")) { (hour) } };
        return hours::page(visit, link).await;
    }
    let offer = |slot: Fields, hour: &str| {
        forms::button(if slot.has("move") { "move" } else { "keep" }, slot, hour)
    };
    hours::page(visit, offer).await
}

/// Holds a place, requesting consent if needed. In an emergency, books it directly.
pub async fn keep(visit: &Visit<'_>) -> Answer {
    let wanted = Wanted::read(visit)?;
    let place = match visit.fields.text("place") {
        "" => hours::chosen(visit).await?.name,
        place => place.to_owned(),
    };
    let all = [&place, visit.fields.text("room"), visit.fields.text("station")];
    let all = all.into_iter().filter(|place| !place.is_empty());
    let legs = all.map(|place| v1::Leg { candidates: only(place) }).collect();
    let (person, triage, ask_person) = (wanted.case.person(), wanted.triage, true);
    let taken = if visit.fields.has("now") {
        change!(visit, Bookings.book(BookRequest { legs, person, triage }))?
    } else {
        change!(
            visit,
            Bookings.create_hold(CreateHoldRequest { legs, person, triage, ask_person })
        )?
    };
    let other = taken.in_the_way.first().map_or("", |name| wire::names::code(name));
    let id = taken.grants.first().map_or(0, |grant| grant.id);
    wanted.made(visit, &with("id", id).with("other", other).to("booking"))
}

/// Creates a referral, so that the cluster searches and sends offers to hospitals.
pub async fn refer(visit: &Visit<'_>) -> Answer {
    let wanted = Wanted::read(visit)?;
    let made = change!(
        visit,
        Referrals.create_referral(CreateReferralRequest {
            origin: visit.caller.facility.clone(),
            person: wanted.case.person(),
            need: Some(wanted.need.clone()),
            triage: wanted.triage,
        })
    )?;
    wanted.made(visit, &with("id", made.id).to("referral"))
}
