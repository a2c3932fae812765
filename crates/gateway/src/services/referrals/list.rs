//! Paginated lists of referrals, offers and counter-referrals.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::live_commitments;
use crate::errors::ApiError;
use crate::limits::{ANSWER_LISTED_SECONDS, PAGE_SIZE_MAX, SCANNED_PER_PAGE_MAX};
use crate::pagination;
use crate::pagination::{PageCapacity, encode_page_token};
use crate::referrals::is_visible;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{referral, referral_message};
use api::v1::consistency::Want;
use api::{names, time, v1};
use calendar::schedule::Calendar;
use ledger::View;
use ledger::model::{
    FacilityId, Moment, Offer, OfferAnswer, PersonId, Referral, ReferralId, Role, ServiceId, Stage,
};
use router::ServiceIndex;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A referral's sort key: urgency, time and id.
type SortKey = [u64; 3];

/// Referrals in list order, each with its sort key.
type SortedReferrals<'a> = Box<dyn Iterator<Item = (SortKey, ReferralId, &'a Referral)> + 'a>;

/// Returns a page of referrals.
pub(super) async fn list_referrals(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::ListReferralsRequest,
) -> Result<v1::ListReferralsResponse, ApiError> {
    let stage = referral::stage("stage", input.stage)?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency.take();
    let token = std::mem::take(&mut input.page_token);
    let query = v1::ListReferralsRequest { page_size: 0, ..input };
    let filter = pagination::filter_fingerprint(&query);
    let (view, from) =
        gateway.page_view_and_start::<SortKey>(call, &token, filter, consistency).await?;
    let origin = referral::resolve_facility(&view, "origin", &query.origin)?;
    let follow_up =
        referral::resolve_facility(&view, "follow_up_facility", &query.follow_up_facility)?;
    let person = api::convert::request::parse_person_id("person", &query.person)?;
    let is_patient = |id| person.is_some_and(|person| view.ids_of(person).contains(&id));
    let visible = |record: &Referral| is_visible(gateway, call, &view, record);
    let index = if query.state.is_empty() {
        Arc::default()
    } else {
        gateway.service_index.get(&view).await
    };
    // Dashboards poll this list, so they share the bed monitor's scan of the referrals.
    let cached_ids = match consistency.and_then(|consistency| consistency.want) {
        Some(Want::MaxStaleness(age)) if query.unacknowledged && query.asked.is_empty() => {
            let age_max = time::duration("consistency.max_staleness", &age)?;
            let snapshot = gateway.bed_monitor.snapshot(&view, gateway.now(&view), age_max).await;
            Some(snapshot.unacknowledged.clone())
        }
        _ => None,
    };
    let is_match = |record: &Referral| {
        let here = origin.is_none_or(|id| is_same_facility(&view, record.origin, id))
            || (query.include_without_origin && record.origin.is_none());
        let at = match stage {
            None => record.stage.is_open() || follow_up.is_some(),
            Some(wanted) => referral_message::stage(record.stage) == wanted,
        };
        here && at
            && (person.is_none() || record.person.is_some_and(is_patient))
            && (!query.escalated || record.escalated.is_some())
            && (!query.unacknowledged || record.awaits_acknowledgement())
            && (query.state.is_empty() || is_in_state(&view, &index, record, &query.state))
            && visible(record)
    };
    let open_stage = stage.and_then(referral::open_stage);
    let is_citizen = call.caller.authenticated_author().is_some_and(|it| it.role == Role::Citizen);
    let by_patient = is_citizen || (person.is_some() && query.asked.is_empty());
    let sorted: SortedReferrals<'_> = if let Some(facility) = follow_up {
        let ids = view.follow_up_referrals(facility).into_iter();
        with_sort_keys(ids.filter_map(|id| Some((id, view.referral(id)?))), by_number, from)
    } else if by_patient {
        let patient = if is_citizen { call.caller.person } else { person };
        with_sort_keys(patient.into_iter().flat_map(|id| view.referrals_of(id)), by_number, from)
    } else if let Some(facility) = referral::resolve_facility(&view, "asked", &query.asked)? {
        let ids = referrals_involving(&view, facility).into_iter();
        with_sort_keys(ids.filter_map(|id| Some((id, view.referral(id)?))), by_number, from)
    } else if let Some(facility) = origin {
        let others = query.include_without_origin.then(|| view.referrals_with_origin(None));
        let sent = view.referrals_sent_by(facility).chain(others.into_iter().flatten());
        match open_stage {
            _ if query.escalated => sort(sent, by_escalation, from),
            Some(_) => sort(sent, by_stage_time, from),
            None => sort(sent, by_number, from),
        }
    } else if query.escalated {
        with_sort_keys(view.escalated_referrals(), by_escalation, from)
    } else if let Some(stage) = open_stage {
        with_sort_keys(view.referrals_at_stage(stage), by_stage_time, from)
    } else if let Some(ids) = cached_ids {
        let records = ids.into_iter().filter_map(|id| Some((id, view.referral(id)?)));
        with_sort_keys(records, by_number, from)
    } else if query.unacknowledged {
        with_sort_keys(view.referrals_awaiting_bed(), by_number, from)
    } else {
        with_sort_keys(view.referrals_from(ReferralId(from[2])), by_number, from)
    };
    let (mut referrals, people, next) = collect_page(&view, sorted, size, is_match);
    if query.unacknowledged {
        for item in &mut referrals {
            let offers = view.referral(ReferralId(item.id)).into_iter().flat_map(|it| &it.offers);
            item.offers = offers.map(|offer| referral_message::offer(&view, offer)).collect();
        }
    }
    referrals.iter_mut().for_each(|item| hide_staff(call, item));
    if query.without_people {
        referrals.iter_mut().for_each(|item| item.person.clear());
    }
    if !query.without_people || person.is_some() {
        gateway.record_listed_people(call, people);
    }
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListReferralsResponse { referrals, next_page_token, revision: view.revision().0 })
}

/// Returns a page of referrals that are due for a counter-referral (sending the patient back to the
/// referring facility).
pub(super) async fn due_counter_referrals(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::ListReturnsRequest,
) -> Result<v1::ListReturnsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency.take();
    let token = std::mem::take(&mut input.page_token);
    let query = v1::ListReturnsRequest { page_size: 0, ..input };
    let filter = pagination::filter_fingerprint(&query);
    let (view, from) =
        gateway.page_view_and_start::<SortKey>(call, &token, filter, consistency).await?;
    let receiver = referral::resolve_facility(&view, "parent", &query.parent)?;
    let origin = referral::resolve_facility(&view, "origin", &query.origin)?;
    let is_match = |record: &Referral| {
        origin.is_none_or(|id| is_same_facility(&view, record.origin, id))
            && receiver.is_none_or(|id| {
                is_same_facility(&view, referral_message::receiving_facility(&view, record), id)
            })
            && is_visible(gateway, call, &view, record)
    };
    let is_owed = |(_, record): &(ReferralId, &Referral)| record.stage == Stage::ReturnOwed;
    let sorted = if let Some(facility) = origin {
        sort(view.referrals_sent_by(facility).filter(is_owed), by_stage_time, from)
    } else if let Some(facility) = receiver {
        let facilities = view.facility_and_duplicates(facility).into_iter();
        let ids: BTreeSet<_> = facilities.flat_map(|id| view.follow_up_referrals(id)).collect();
        let records = ids.into_iter().filter_map(|id| Some((id, view.referral(id)?)));
        sort(records.filter(is_owed), by_stage_time, from)
    } else {
        with_sort_keys(view.referrals_at_stage(Stage::ReturnOwed), by_stage_time, from)
    };
    let (referrals, people, next) = collect_page(&view, sorted, size, is_match);
    gateway.record_listed_people(call, people);
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListReturnsResponse { referrals, next_page_token, revision: view.revision().0 })
}

/// Returns a page of the offers that a facility must answer, or has answered.
pub(super) async fn list_offers(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ListOffersRequest,
) -> Result<v1::ListOffersResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency;
    let query = v1::ListOffersRequest {
        parent: input.parent.clone(),
        routine: input.routine,
        answered: input.answered,
        ..Default::default()
    };
    let filter = pagination::filter_fingerprint(&query);
    let page =
        gateway.page_view_and_start::<[u64; 3]>(call, &input.page_token, filter, consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;
    let services: BTreeSet<_> = view
        .facility(facility)
        .into_iter()
        .flat_map(|record| record.services.iter())
        .map(|(_, service)| *service)
        .collect();
    let now = gateway.now(&view);
    let calendar = Calendar::of_facility(&view, facility);
    let listed = services.into_iter().flat_map(|service| offers_to(&view, service, &query, now));
    let mut offers = Vec::new();
    let mut next = None;
    let mut capacity = PageCapacity::new(size);
    for (id, record, offer) in listed {
        let key: SortKey = [offer.service.0.into(), id.0, offer.number.into()];
        if key < from {
            continue;
        }

        let days = calendar.as_ref().map_or(0, |it| it.count_working_days(now, offer.deadline));
        let message = referral_message::pending_offer_message(&view, id, record, offer, days, now);
        if !capacity.try_add(&message) {
            next = Some(key);
            break;
        }
        offers.push(message);
    }
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListOffersResponse { offers, next_page_token, revision: view.revision().0 })
}

/// Returns a service's offers that match a query, by referral and number.
fn offers_to<'a>(
    view: &'a View,
    service: ServiceId,
    query: &v1::ListOffersRequest,
    now: Moment,
) -> Vec<(ReferralId, &'a Referral, &'a Offer)> {
    let mut offers = Vec::new();
    if query.answered {
        for (id, record) in view.referrals_answered_by(service) {
            let recent = record.routine_answers().filter(|offer| {
                offer.service == service
                    && now.seconds_since(offer.deadline) < ANSWER_LISTED_SECONDS
            });
            offers.extend(recent.map(|offer| (id, record, offer)));
        }
    } else {
        for (id, record) in view.referrals_offered_to(service) {
            offers.extend(unanswered_offers(record, service).map(|offer| (id, record, offer)));
        }
    }

    offers.retain(|(_, record, _)| query.routine.is_none_or(|it| it == record.is_routine()));
    offers
}

/// Removes the names of staff for a citizen, who learns only those in their own access log.
pub(super) fn hide_staff(call: &CallContext, referral: &mut v1::Referral) {
    if call.caller.author.is_some_and(|author| author.role == Role::Citizen) {
        referral.coordination = None;
    }
}

/// Returns whether a referral belongs to this Mexican state, and is therefore handled by that
/// state's desks. The state is that of the referring facility, or else of the facility nearest to
/// the patient.
fn is_in_state(view: &View, index: &ServiceIndex, record: &Referral, state: &str) -> bool {
    let near = || index.nearest_facility(record.need.kind.class(), record.need.near?);
    let facility = record.origin.or_else(near).and_then(|id| view.facility(id));
    facility.is_some_and(|facility| facility.clues.state().eq_ignore_ascii_case(state))
}

/// Returns whether `facility` is `here`, or has been merged into `here`.
fn is_same_facility(view: &View, facility: Option<FacilityId>, here: FacilityId) -> bool {
    facility.is_some_and(|id| view.surviving_facility(id) == here)
}

/// Returns a referral's offers to `service` that are still unanswered. Accepted offers are
/// excluded, even if the place was already taken when they were accepted, because the facility has
/// nothing more to do for them.
fn unanswered_offers(record: &Referral, service: ServiceId) -> impl Iterator<Item = &Offer> {
    let open = record.open_offers();
    open.filter(move |offer| offer.service == service && offer.answer == OfferAnswer::Open)
}

/// Returns the referrals for which a facility has an offer to answer, holds a place or has the
/// patient.
fn referrals_involving(view: &View, facility: FacilityId) -> BTreeSet<ReferralId> {
    let services = view.facility(facility).into_iter().flat_map(|record| record.services.iter());
    let offered_ids = services.flat_map(|(_, service)| {
        let offered = view.referrals_offered_to(*service);
        offered
            .filter(|(_, record)| unanswered_offers(record, *service).next().is_some())
            .map(|(id, _)| id)
    });
    let live = live_commitments(view, facility).into_iter();
    let received = live.filter_map(|id| view.commitment(id)?.referral());
    offered_ids.chain(received).collect()
}

const fn by_number(_: &Referral) -> [u64; 2] {
    [0, 0]
}

const fn by_stage_time(record: &Referral) -> [u64; 2] {
    [0, record.since.micros()]
}

fn by_escalation(record: &Referral) -> [u64; 2] {
    [record.escalation_priority() as u64, record.escalated.map_or(0, Moment::micros)]
}

/// Like [`with_sort_keys`], for a list in any order.
fn sort<'a>(
    list: impl Iterator<Item = (ReferralId, &'a Referral)>,
    key: fn(&Referral) -> [u64; 2],
    from: SortKey,
) -> SortedReferrals<'a> {
    let mut list: Vec<_> = list.collect();
    list.order_by_key(|(id, record)| (key(record), *id));
    with_sort_keys(list.into_iter(), key, from)
}

/// Attaches sort keys to an ordered list and skips to the key `from`.
fn with_sort_keys<'a>(
    list: impl Iterator<Item = (ReferralId, &'a Referral)> + 'a,
    key: impl Fn(&Referral) -> [u64; 2] + 'a,
    from: SortKey,
) -> SortedReferrals<'a> {
    let all = list.map(move |(id, record)| {
        let [first, then] = key(record);
        ([first, then, id.0], id, record)
    });
    Box::new(all.skip_while(move |(key, ..)| *key < from))
}

/// Returns a page, the people in it, and the next page's key. The scan is bounded even if nothing
/// matches.
fn collect_page(
    view: &View,
    sorted: SortedReferrals<'_>,
    size: usize,
    is_match: impl Fn(&Referral) -> bool,
) -> (Vec<v1::Referral>, Vec<PersonId>, Option<SortKey>) {
    let mut page = vec![];
    let mut people = vec![];
    let mut capacity = PageCapacity::new(size);
    let mut next = None;
    for (scanned, (key, id, record)) in sorted.enumerate() {
        let message = is_match(record).then(|| referral_message::summary_message(view, id, record));
        if scanned >= SCANNED_PER_PAGE_MAX
            || message.as_ref().is_some_and(|message| !capacity.try_add(message))
        {
            next = Some(key);
            break;
        }
        people.extend(message.as_ref().and(record.person));
        page.extend(message);
    }
    (page, people, next)
}
