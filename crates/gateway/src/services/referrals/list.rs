//! Paginated lists of referrals, offers and counter-referrals.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{PAGE_LOOKED_AT_MAX, PAGE_SIZE_MAX};
use crate::live::live_of;
use crate::ownership::relation::{Care, Touched};
use crate::pagination::{self, Room};
use crate::services::catalogue::next_page;
use crate::state::Edge;
use ledger::View;
use ledger::model::{
    FacilityId, Moment, Offer, OfferAnswer, PersonId, Referral, ReferralId, Role, ServiceId, Stage,
};
use router::Atlas;
use std::collections::BTreeSet;
use std::sync::Arc;
use wire::convert::{referral, referral_message};
use wire::{names, v1};

/// A referral's sort key: urgency, time and id.
type Order = [u64; 3];

/// Referrals in list order, each with its sort key.
type Walk<'a> = Box<dyn Iterator<Item = (Order, ReferralId, &'a Referral)> + 'a>;

/// Returns a page of referrals.
pub(crate) async fn referrals(
    edge: &Edge,
    call: &Call,
    asked: v1::ListReferralsRequest,
) -> Result<v1::ListReferralsResponse, Complaint> {
    let stage = referral::stage("stage", asked.stage)?;
    let (size, consistency) =
        (pagination::size(asked.page_size, PAGE_SIZE_MAX)?, asked.consistency);
    let token = asked.page_token.clone();
    let of = v1::ListReferralsRequest {
        page_size: 0,
        page_token: String::new(),
        consistency: None,
        ..asked
    };
    let filter = pagination::filter(&of);
    let (view, from) = edge.page::<Order>(call, &token, filter, consistency).await?;
    let origin = referral::facility(&view, "origin", &of.origin)?;
    let own = |found: &Referral| is_own(edge, call, &view, found);
    let atlas = if of.state.is_empty() { Arc::default() } else { edge.map.of(&view).await };
    let fits = |found: &Referral| {
        let here = origin.is_none_or(|id| is_at(&view, found.origin, id));
        let at = match stage {
            None => found.stage.is_open(),
            Some(wanted) => referral_message::stage(found.stage) == wanted,
        };
        here && at
            && (!of.escalated || found.escalated.is_some())
            && (of.state.is_empty() || is_in(&view, &atlas, found, &of.state))
            && own(found)
    };
    let by_number = |_: &Referral| [0, 0];
    let citizen = call.who.proven().filter(|author| author.role == Role::Citizen);
    let walk: Walk<'_> = if citizen.is_some() {
        let own = call.who.person.into_iter().flat_map(|person| view.referrals_of(person));
        keyed(own, by_number, from)
    } else if let Some(facility) = referral::facility(&view, "asked", &of.asked)? {
        let ids = concerning(&view, facility).into_iter();
        keyed(ids.filter_map(|id| Some((id, view.referral(id)?))), by_number, from)
    } else if of.escalated {
        let since = |found: &Referral| found.escalated.map_or(0, Moment::micros);
        keyed(view.escalated(), move |found| [found.pressing() as u64, since(found)], from)
    } else if let Some(stage) = stage.and_then(referral::open_stage) {
        keyed(view.referrals_at(stage), |found| [0, found.since.micros()], from)
    } else {
        keyed(view.referrals_from(ReferralId(from[2])), by_number, from)
    };
    let (mut referrals, people, next) = page(&view, walk, size, fits);
    if of.without_people {
        referrals.iter_mut().for_each(|one| one.person.clear());
    } else {
        edge.listed(call, people);
    }
    let (next_page_token, revision) = (next_page(&view, next, filter), view.revision().0);
    Ok(v1::ListReferralsResponse { referrals, next_page_token, revision })
}

/// Returns a page of referrals whose counter-referral is due.
pub(crate) async fn returns(
    edge: &Edge,
    call: &Call,
    asked: v1::ListReturnsRequest,
) -> Result<v1::ListReturnsResponse, Complaint> {
    let (size, consistency) =
        (pagination::size(asked.page_size, PAGE_SIZE_MAX)?, asked.consistency);
    let token = asked.page_token.clone();
    let of = v1::ListReturnsRequest {
        page_size: 0,
        page_token: String::new(),
        consistency: None,
        ..asked
    };
    let filter = pagination::filter(&of);
    let (view, from) = edge.page::<Order>(call, &token, filter, consistency).await?;
    let owes = referral::facility(&view, "parent", &of.parent)?;
    let origin = referral::facility(&view, "origin", &of.origin)?;
    let fits = |found: &Referral| {
        origin.is_none_or(|id| is_at(&view, found.origin, id))
            && owes.is_none_or(|id| is_at(&view, referral_message::receiver(&view, found), id))
            && is_own(edge, call, &view, found)
    };
    let owed = view.referrals_at(Stage::ReturnOwed);
    let walk = keyed(owed, |found| [0, found.since.micros()], from);
    let (referrals, people, next) = page(&view, walk, size, fits);
    edge.listed(call, people);
    let (next_page_token, revision) = (next_page(&view, next, filter), view.revision().0);
    Ok(v1::ListReturnsResponse { referrals, next_page_token, revision })
}

/// Returns a page of the offers that a facility must answer.
pub(crate) async fn offers(
    edge: &Edge,
    call: &Call,
    asked: v1::ListOffersRequest,
) -> Result<v1::ListOffersResponse, Complaint> {
    let (size, consistency) =
        (pagination::size(asked.page_size, PAGE_SIZE_MAX)?, asked.consistency);
    let of = v1::ListOffersRequest { parent: asked.parent.clone(), ..Default::default() };
    let filter = pagination::filter(&of);
    let page = edge.page::<[u64; 3]>(call, &asked.page_token, filter, consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &asked.parent)?;
    edge.own(call, &view, &Touched::Facility(facility))?;
    let services = view.facility(facility).into_iter().flat_map(|found| found.services.iter());
    let services: BTreeSet<_> = services.map(|(_, service)| *service).collect();
    let open = services.into_iter().flat_map(|service| {
        let offered = view.offered_to(service);
        offered.flat_map(move |(id, found)| {
            let here = unanswered(found, service);
            here.map(move |offer| ([service.0.into(), id.0, offer.number.into()], id, found, offer))
        })
    });
    let (mut offers, mut next, mut room) = (Vec::new(), None, Room::new(size));
    for (key, id, found, offer) in open.skip_while(|(key, ..)| *key < from) {
        let told = referral_message::asked(&view, id, found, offer);
        if !room.takes(&told) {
            next = Some(key);
            break;
        }
        offers.push(told);
    }
    let next_page_token = next_page(&view, next, filter);
    Ok(v1::ListOffersResponse { offers, next_page_token, revision: view.revision().0 })
}

/// Returns whether the caller may see a referral. Lists omit the others.
pub(crate) fn is_own(edge: &Edge, call: &Call, view: &View, found: &Referral) -> bool {
    let care = || Care::referral(view, found).shown(view, Some(found));
    !call.who.own_only || edge.own(call, view, &Touched::Care(care())).is_ok()
}

/// Returns whether a referral belongs to this state, whose desks handle it.
fn is_in(view: &View, atlas: &Atlas, found: &Referral, state: &str) -> bool {
    let near = || atlas.nearest_facility(found.need.kind.class(), found.need.near?);
    let facility = found.origin.or_else(near).and_then(|id| view.facility(id));
    facility.is_some_and(|facility| facility.clues.state().eq_ignore_ascii_case(state))
}

/// Returns whether `facility` is `here`, following any merges since it referred or accepted.
fn is_at(view: &View, facility: Option<FacilityId>, here: FacilityId) -> bool {
    facility.is_some_and(|id| view.survivor(id) == here)
}

/// Returns a service's unanswered offers. An accepted offer needs no action, even if the place was
/// gone by then.
fn unanswered(found: &Referral, service: ServiceId) -> impl Iterator<Item = &Offer> {
    let open = found.open_offers();
    open.filter(move |offer| offer.service == service && offer.answer == OfferAnswer::Open)
}

/// Returns the referrals for which a facility has an offer to answer, holds a place or has the
/// patient.
fn concerning(view: &View, facility: FacilityId) -> BTreeSet<ReferralId> {
    let services = view.facility(facility).into_iter().flat_map(|found| found.services.iter());
    let asked = services.flat_map(|(_, service)| {
        let offered = view.offered_to(*service);
        offered.filter(|(_, found)| unanswered(found, *service).next().is_some()).map(|(id, _)| id)
    });
    let live = live_of(view, facility).into_iter();
    let received = live.filter_map(|id| view.commitment(id)?.referral());
    asked.chain(received).collect()
}

/// Attaches sort keys to an ordered list and skips to the key `from`.
fn keyed<'a>(
    list: impl Iterator<Item = (ReferralId, &'a Referral)> + 'a,
    key: impl Fn(&Referral) -> [u64; 2] + 'a,
    from: Order,
) -> Walk<'a> {
    let all = list.map(move |(id, found)| {
        let [first, then] = key(found);
        ([first, then, id.0], id, found)
    });
    Box::new(all.skip_while(move |(key, ..)| *key < from))
}

/// Returns a page, the people in it, and the next page's key. The scan is bounded even if nothing
/// matches.
fn page(
    view: &View,
    walk: Walk<'_>,
    size: usize,
    fits: impl Fn(&Referral) -> bool,
) -> (Vec<v1::Referral>, Vec<PersonId>, Option<Order>) {
    let (mut page, mut people, mut room, mut next) = (vec![], vec![], Room::new(size), None);
    for (looked_at, (key, id, found)) in walk.enumerate() {
        let told = fits(found).then(|| referral_message::brief(view, id, found));
        if looked_at >= PAGE_LOOKED_AT_MAX || told.as_ref().is_some_and(|told| !room.takes(told)) {
            next = Some(key);
            break;
        }
        people.extend(told.as_ref().and(found.person));
        page.extend(told);
    }
    (page, people, next)
}
