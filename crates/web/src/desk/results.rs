//! Renders search results, each with a button that holds or books the place.

use super::need::{self, CaseWithNeed};
use super::{case, duplicates, onset, pathways};
use crate::components::{datetime, forms, hours, near, nearby_map, occupancy, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use i18n::t;
use maud::{Markup, html};
use output::Cell;
use output::tables::{diversion, labels};
use wire::v1::{self, BasisKind};

/// Renders the rows of one search's results.
struct RowRenderer<'a> {
    context: &'a RequestContext<'a>,
    origin: v1::Facility,
    /// The kind of place searched for. A row shows its own kind only if that differs.
    need_label: String,
    is_emergency: bool,
    /// The part of a pathway's time limit that has already passed.
    elapsed_seconds: u32,
    /// The index of the place whose button gets the keyboard focus. `None` if the patient already
    /// has a place, or if the clerk may have opened the wrong patient.
    focused: Option<usize>,
}

/// Searches for places, and renders them with a map.
pub async fn render(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    policy: Option<&v1::Policy>,
) -> Result<Markup, PageError> {
    let origin = context.own_facility().await?;
    let start = case_need.need.near.or(origin.position);
    let start_name = near::name(context).unwrap_or_else(|| origin.display_name.clone());
    let is_emergency = wire::convert::policy::is_emergency(policy, case_need.triage);
    // A clinic without wards may also give a pathway's fallback before the patient leaves.
    let known_at = if case_need.need.pathway == 0 { String::new() } else { origin.name.clone() };
    let results = rpc!(
        context,
        Bookings.search_places(SearchPlacesRequest {
            need: Some(v1::Need { near: start, ..case_need.need.clone() }),
            person: case_need.case.person(),
            triage: case_need.triage,
            ask: true,
            known_at,
            limit: PLACES_SHOWN,
        })
    )?;
    let duplicate = Box::pin(duplicates::warning(context, case_need)).await;
    let has_focus = duplicate.is_none()
        && case::created_item_url(&case_need.case).is_none()
        && case_need.contradicted.is_none();
    let need_label = context.need_label(Some(&case_need.need));
    let is_own_best =
        results.candidates.first().is_some_and(|best| pathways::is_own_treatment(best, &origin));
    // Enter books an emergency at once, so it must not choose the facility that refers the patient,
    // unless a transfer would only delay a pathway's treatment.
    let is_default =
        |place: &v1::Candidate| is_own_best || !is_emergency || place.facility != origin.name;
    let focused = if has_focus { results.candidates.iter().position(is_default) } else { None };
    let elapsed_seconds = onset::elapsed_seconds(context, &case_need.need);
    let rows = RowRenderer { context, origin, need_label, is_emergency, elapsed_seconds, focused };
    let has_queues = policy.and_then(|policy| policy.routing.as_ref()?.queues).is_some();
    let order = match is_emergency {
        true if has_queues => t!(context, "web-desk-ordered-by-treatment"),
        true => t!(context, "web-desk-ordered-by-travel"),
        false => t!(context, "web-desk-ordered-by-cost"),
    };
    let warning = case_need.contradicted.as_ref().map(|stored| {
        let stored = context.age_and_sex(stored);
        forms::alert(&t!(context, "web-desk-need-contradicts-details", stored))
    });
    let rule = policy.and_then(|policy| {
        policy.pathways.iter().find(|rule| rule.pathway == case_need.need.pathway)
    });
    let remedies = results.remedies.unwrap_or_default();
    Ok(html! { (warning.unwrap_or_default()) (duplicate.unwrap_or_default()) div.results {
        section.card {
            div.row {
                h2 { (rows.need_label) }
                @if !results.candidates.is_empty() { small.end { (order) } }
            }
            @if let Some(rule) = rule {
                (pathways::render_rule(context, rule, case_need, results.candidates.first())?)
                (pathways::render_plan(context, remedies.plan.as_ref()))
                (onset::form(context, rule, case_need, &rows.origin.time_zone))
            }
            @if is_own_best { (forms::alert(t!(context, "pathway-transfer-gains-nothing"))) }
            @if results.candidates.is_empty() {
                (rows.alternatives(&remedies).await)
            } @else {
                ol.rows.places { @for (nth, place) in results.candidates.iter().enumerate() {
                    (rows.row(place, Some(nth), need::query(context)).await)
                } }
            }
            @if rule.is_some() { (rows.stabilising(remedies.stabilising.as_ref()).await) }
            (rows.overrides(&remedies.overrides, results.candidates.is_empty()).await)
            div.row {
                (forms::button("refer", need::query(context),
                    t!(context, "web-desk-refer-system-searches")))
                @if !results.candidates.is_empty() && case_need.contradicted.is_none() {
                    small.end.scripted { (t!(context, "web-desk-use-choose-enter-take")) }
                }
            }
            @if matches!(case_need.need.kind, Some(v1::need::Kind::Bed(_))) { p {
                a href=(need::query(context).to_url("agreed")) { (t!(context, "web-desk-agreed")) }
            } }
            @if !results.exclusions.is_empty() { details {
                summary { (t!(context, "web-desk-excluded-places")) }
                ul { @for entry in &results.exclusions { li {
                    (context.cell_title(labels::exclusion_reason(entry.reason))) ": " (entry.count)
                } } }
            } }
        }
        (nearby_map::render(context, start, &start_name, &results.candidates))
    } })
}

impl RowRenderer<'_> {
    /// Renders the best places found by relaxing the search, for example with a larger radius.
    async fn alternatives(&self, remedies: &v1::Remedies) -> Markup {
        let context = self.context;
        let alternatives = [
            (t!("web-desk-without-isolation"), &remedies.without_isolation, "isolation"),
            (t!("web-desk-without-ventilator"), &remedies.without_ventilator, "ventilator"),
            (t!("web-desk-without-isolation-ventilator"), &remedies.without_both, "both"),
            (t!("web-desk-later"), &remedies.later, ""),
        ];
        html! {
            (forms::alert(context.translate(if remedies.nowhere {
                t!("web-desk-no-facility-country-offers")
            } else {
                t!("web-desk-no-place-type-available")
            })))
            @for (title, place, without) in alternatives { @if let Some(place) = place {
                h3 { (context.translate(title)) }
                @let fields = need::query(context).with("without", without);
                ul.rows.places { (self.row(place, None, fields).await) }
            } }
        }
    }

    /// Renders the nearest ward that can stabilise the patient, with its telephone number.
    async fn stabilising(&self, place: Option<&v1::Candidate>) -> Markup {
        let context = self.context;
        let Some(place) = place else {
            return forms::alert(t!(context, "pathway-stabilising-none"));
        };
        let mut fields = need::query(context).with("stabilising", 1);
        if let Some(v1::service_kind::Kind::Bed(bed)) = place.kind.and_then(|kind| kind.kind)
            && bed.area() == v1::BedArea::Emergency
        {
            let without = match (bed.isolation, bed.ventilator) {
                (true, true) => "",
                (true, false) => "ventilator",
                (false, true) => "isolation",
                (false, false) => "both",
            };
            fields = fields.with("emergency", 1).with("without", without);
        }
        let facility = context.facility(&place.facility).await.ok();
        html! { div id="stabilising" {
            h3 { (t!(context, "pathway-stabilising-title")) }
            ul.rows.places { (self.row(place, None, fields).await) }
            @if let Some(facility) = facility.filter(|it| it.name != self.origin.name) {
                p { (t!(context, "pathway-call-first")) " " (places::facility_label(&facility)) }
            }
        } }
    }

    /// Renders the wards that the ranking passed over, which staff may still choose.
    async fn overrides(&self, wards: &[v1::Candidate], is_open: bool) -> Markup {
        html! { @if !wards.is_empty() { details id="overrides" open[is_open] {
            summary { (t!(self.context, "pathway-overrides-title")) }
            ul.rows.places { @for place in wards {
                (self.row(place, None, need::query(self.context)).await)
            } }
        } } }
    }

    /// Renders one search result. `nth` is its index in the ranked results, or `None` if it is
    /// shown outside them.
    async fn row(&self, place: &v1::Candidate, nth: Option<usize>, fields: Fields) -> Markup {
        let context = self.context;
        let kind = context.kind_label(place.kind);
        let needs_consent = place.basis() == BasisKind::ConsentRequest;
        let books_directly = self.is_emergency && !needs_consent;
        let label = match (needs_consent, books_directly) {
            (true, _) => t!(context, "web-desk-hold-ask-consent"),
            (_, true) => t!(context, "web-desk-book-now"),
            _ => t!(context, "web-desk-hold"),
        };
        // The stabilising ward may also be in another list.
        let list = if fields.has("stabilising") { "stabilising" } else { "place" };
        let take =
            fields.with("place", &place.place).with("now", if books_directly { "1" } else { "" });
        let tier = place.treatment.as_ref().map(|it| it.tier.to_string());
        let take = take.with("tier", tier.unwrap_or_default());
        let id = format!("{list}-{}", place.place_number);
        let is_default = nth.is_some() && nth == self.focused;
        let button = html! {
            button.main[is_default] autofocus[is_default] aria-describedby=(id) { (label) }
        };
        html! { li {
            span.pin { @if let Some(nth) = nth { (nth + 1) } }
            div.facts id=(id) {
                p.place {
                    strong { (place.facility_display_name) }
                    small {
                        @if place.facility == self.origin.name {
                            (t!(context, "web-desk-own-facility")) " · "
                        }
                        (places::institution_label(&place.institution)) " · "
                        @if kind != self.need_label { (kind) " · " }
                        (self.basis(place))
                    }
                    (pathways::render_treatment(context, place, self.elapsed_seconds))
                }
                (self.render_travel(place))
                @if place.start_time.is_some() { (self.render_slot(place)) }
                @else { (self.render_beds(place).await) }
            }
            @if place.free > 0 || place.start_time.is_some() { (forms::form("keep", take, button)) }
        } }
    }

    fn basis(&self, place: &v1::Candidate) -> String {
        let context = self.context;
        match place.basis() {
            BasisKind::Unspecified => t!(context, "web-desk-no-consent-needed").to_owned(),
            BasisKind::ConsentRequest => t!(context, "web-desk-needs-consent").to_owned(),
            _ => {
                let basis_kind = context.cell_text(labels::basis_kind(place.basis));
                t!(context, "web-desk-legal-basis", basis_kind)
            }
        }
    }

    fn render_travel(&self, place: &v1::Candidate) -> Markup {
        let minutes = place.cost.unwrap_or_default().way_seconds.div_ceil(60);
        let metres = place.distance_metres.unwrap_or_default().into();
        html! { p {
            @if places::is_remote(place.kind) { small { (self.context.travel_label(place)) } }
            @else if place.unreachable {
                strong { (t!(self.context, "pathway-no-road")) }
                small { (self.context.cell_text(Cell::Distance { metres })) br;
                    (t!(self.context, "pathway-no-road-hint"))
                }
            }
            @else {
                strong { (datetime::format_duration(minutes)) }
                small { (self.context.cell_text(Cell::Distance { metres })) br;
                    @if place.travel_measured { (t!(self.context, "web-time-measured")) }
                    @else { (t!(self.context, "web-time-estimated")) }
                }
                @if place.start_time.is_none() {
                    (self.context.wait_on_arrival(place.cost.unwrap_or_default().wait_seconds))
                }
            }
            @if place.saturated || place.capability_unknown {
                small.late { (self.context.cell_title(diversion::caveat(place))) }
            }
        } }
    }

    /// Renders a ward's free beds, its occupancy and the age of its report.
    async fn render_beds(&self, place: &v1::Candidate) -> Markup {
        let context = self.context;
        let name = place.service.clone();
        let consistency = allow_stale();
        let response =
            rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }));
        let open = response.ok().and_then(|response| Some(response.capacity?.beds?.open));
        let percent =
            open.and_then(|open| occupancy::percent(open.saturating_sub(place.free), open));
        html! {
            p {
                strong { (t!(context, "web-desk-free", free = place.free)) }
                small { (context.report_age(place.heard_time, place.freshness())) }
            }
            p { @if let Some(percent) = percent {
                small { (t!(context, "web-desk-occupied", percent)) } (occupancy::bar(percent))
            } }
        }
    }

    /// Renders the first free slot, with links to the others.
    fn render_slot(&self, place: &v1::Candidate) -> Markup {
        let context = self.context;
        let to = need::query(context).with("service", &place.service);
        let several = match places::is_remote(place.kind) {
            true => t!(context, "web-desk-consulting-room-series"),
            false => t!(context, "web-desk-series-visits"),
        };
        html! { p.slot {
            strong {
                (context.date_time(place.start_time, &place.time_zone))
                (hours::local_time_suffix(
                    context, place.start_time, &place.time_zone, &self.origin
                ))
                (hours::quota_suffix(context, place.quota))
            }
            small {
                a href=(to.to_url("hours")) { (t!(context, "web-desk-another-day-time")) } " · "
                a href=(to.with("several", 1).to_url("hours")) { (several) }
            }
        } }
    }
}

/// Renders the days and times of one service.
pub async fn hours_page(context: &RequestContext<'_>) -> PageResult {
    if context.fields.has("several") {
        let link =
            |slot: Fields, hour: &str| html! { a.button href=(slot.to_url("several")) { (hour) } };
        return hours::page(context, link).await;
    }
    let offer = |slot: Fields, hour: &str| {
        forms::button(if slot.has("move") { "move" } else { "keep" }, slot, hour)
    };
    hours::page(context, offer).await
}
