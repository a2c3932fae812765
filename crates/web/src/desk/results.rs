//! The results of a search. A triaged patient gets a bed only through a referral: an emergency goes
//! to the hospital that the clerk chooses, and any other patient to one that accepts.

use super::comparison::{Comparison, Hospital, SendForm};
use super::need::{self, CaseWithNeed};
use super::{duplicates, onset, pathways};
use crate::components::{datetime, hours, near, nearby_map, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::{FacilityDirectory, allow_stale};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::request::fields::Fields;
use crate::ui::{self, Button, Card, Icon, Item, NextStep, Notice, Tag};
use api::v1::{self, BasisKind, service_kind::Kind};
use i18n::t;
use maud::{Markup, Render, html};
use output::Cell;
use output::tables::{diversion, labels};
use std::collections::BTreeMap;

/// The list that a place is in.
#[derive(Clone, Copy, PartialEq)]
enum Listing {
    /// The results, at this index.
    Ranked(usize),
    /// The best place without this requirement.
    Relaxed(&'static str),
    Stabilising,
    /// The wards that the ranking passed over.
    Override,
}

/// The places that a search found.
pub struct Results<'a> {
    context: &'a RequestContext<'a>,
    request: &'a CaseWithNeed,
    origin: v1::Facility,
    found: v1::SearchPlacesResponse,
    remedies: v1::Remedies,
    directory: FacilityDirectory,
    /// The beds in service, by ward.
    open_beds: BTreeMap<String, u32>,
    duplicate: Option<Notice>,
    /// Whether the desk's own facility is the best place for the pathway's treatment.
    is_own_best: bool,
    /// Whether the first place has the filled button and the focus.
    has_default: bool,
}

impl<'a> Results<'a> {
    /// Searches for places.
    pub async fn fetch(
        context: &'a RequestContext<'a>,
        request: &'a CaseWithNeed,
    ) -> Result<Self, PageError> {
        let origin = context.own_facility().await?;
        let near = request.need.near.or(origin.position);
        // A clinic without wards may also give a pathway's fallback before the patient leaves.
        let known_at = if request.need.pathway == 0 { String::new() } else { origin.name.clone() };
        let mut found = rpc!(
            context,
            Bookings.search_places(SearchPlacesRequest {
                need: Some(v1::Need { near, ..request.need.clone() }),
                person: request.case.person(),
                triage: request.triage,
                ask: true,
                known_at,
                limit: PLACES_SHOWN,
            })
        )?;
        let remedies = found.remedies.take().required("remedies")?;
        let duplicate = Box::pin(duplicates::warning(context, request)).await;

        // Enter books an emergency at once, so the facility that refers the patient must not come
        // first, unless a transfer would only delay a pathway's treatment.
        let is_own_best = found.candidates.first().is_some_and(|best| {
            best.facility == origin.name && best.treatment.is_some() && !best.capability_unknown
        });
        let may_stay = is_own_best || !request.is_emergency;
        let best = found.candidates.iter().position(|it| may_stay || it.facility != origin.name);
        if let Some(index) = best {
            found.candidates[..=index].rotate_right(1);
        }
        let has_default = best.is_some()
            && duplicate.is_none()
            && !request.needs_review()
            && (!request.is_bed() || can_send(request, &found.candidates[0]));

        let others = relaxed(&remedies).map(|(place, _)| place).chain(&remedies.stabilising);
        let all: Vec<_> = others.chain(&found.candidates).chain(&remedies.overrides).collect();
        let names = all.iter().map(|it| &it.facility).chain(request.booked_ward());
        let directory = context.fetch_directory(names.collect()).await?;
        let mut open_beds = BTreeMap::new();
        for place in all {
            let open = fetch_open_beds(context, place).await;
            open_beds.extend(open.map(|open| (place.service.clone(), open)));
        }

        Ok(Self {
            context,
            request,
            origin,
            found,
            remedies,
            directory,
            open_beds,
            duplicate,
            is_own_best,
            has_default,
        })
    }

    /// Returns the time zone of the desk's facility.
    pub fn zone(&self) -> &str {
        &self.origin.time_zone
    }

    /// Renders the warnings, the places and their map.
    pub fn render(&self) -> Result<Markup, PageError> {
        let Self { context, request, ref remedies, .. } = *self;
        let ranked = &self.found.candidates;
        let rule = request.rule.as_ref();
        let mut comparison = Comparison {
            context,
            preferred: rule.map_or(&[], |rule| &rule.capabilities),
            elapsed_seconds: rule.map(|_| onset::elapsed_seconds(context, request.need.onset_time)),
            scale_seconds: 0,
            zone: self.zone(),
        };
        // A hospital that is hours past the limit would shrink the other bars to nothing.
        let scaled = ranked.iter().take(if rule.is_some() { 2 } else { ranked.len() });
        let others = relaxed(remedies).map(|(place, _)| place).chain(&remedies.stabilising);
        for place in scaled.chain(others) {
            comparison.fit(&self.hospital(place, Listing::Override)?);
        }

        let start = request.need.near.or(self.origin.position);
        let start_name = near::name(context).unwrap_or_else(|| self.origin.display_name.clone());
        let overrides = html! { ul.list { @for place in &remedies.overrides {
            (self.row(&comparison, place, Listing::Override)?)
        } } };

        Ok(html! {
            (ui::optional(self.duplicate.as_ref()))
            (pathways::render_warnings(context, request, &self.directory))
            (pathways::render_plan(context, remedies.plan.as_ref()))
            @if self.is_own_best {
                (Notice::warning(t!(context, "pathway-transfer-gains-nothing")))
            }
            div.split.results {
                div.column {
                    @if self.must_refer() { (self.referral_step()) }
                    (self.places(&comparison)?)
                    @if let Some(place) = &remedies.stabilising {
                        (Card::new(t!(context, "pathway-stabilising-title")).id("stabilising")
                            .aside(self.call_first(place))
                            .list([self.row(&comparison, place, Listing::Stabilising)?]))
                    } @else if rule.is_some() {
                        (Notice::warning(t!(context, "pathway-stabilising-none")))
                    }
                    @if !remedies.overrides.is_empty() {
                        @let title = t!(context, "pathway-overrides-title");
                        (ui::disclosure("overrides", title, ranked.is_empty(), overrides))
                    }
                }
                div.column {
                    (nearby_map::render(context, start, &start_name, ranked))
                    (self.side_notes()?)
                }
            }
        })
    }

    /// Whether the main action is to let the cluster ask hospitals.
    fn must_refer(&self) -> bool {
        let best = self.found.candidates.first();
        best.is_none_or(|best| self.request.is_bed() && !can_send(self.request, best))
    }

    fn refer_button(&self) -> Button {
        Button::submit(t!(self.context, "web-desk-refer-system-searches"))
    }

    fn referral_step(&self) -> NextStep<'static> {
        let context = self.context;
        let title = match (self.found.candidates.is_empty(), self.remedies.nowhere) {
            (true, true) => t!(context, "web-desk-no-facility-country-offers"),
            (true, false) => t!(context, "web-desk-no-place-type-available"),
            (false, _) => t!(context, "web-desk-acceptance-needed"),
        };
        let is_main = self.duplicate.is_none() && !self.request.needs_review();
        let button = self.refer_button().large().main_if(is_main).autofocus(is_main);

        NextStep {
            turn: "",
            title,
            detail: html! { (t!(context, "web-desk-referral-explained")) },
            action: button.post("refer", need::query(context)),
        }
    }

    /// Renders the ranked places or, without any, the best ones that meet fewer requirements.
    fn places(&self, comparison: &Comparison<'_>) -> Result<Markup, PageError> {
        let context = self.context;
        let mut rows = Vec::new();
        let mut in_time = 0;
        for (index, place) in self.found.candidates.iter().enumerate() {
            let hospital = self.hospital(place, Listing::Ranked(index))?;
            in_time += usize::from(comparison.minutes_late(&hospital) == Some(0));
            rows.push(self.row(comparison, place, Listing::Ranked(index))?);
        }

        let count = rows.len();
        let needs_bed = self.request.rule.is_some() && !pathways::has_preferred_bed(self.request);
        let is_late = needs_bed && in_time == 0;
        // A plan is already a warning, and a second one would push a phone's button out of view.
        let has_plan = count > 0 && self.remedies.plan.is_some();
        let title = if count == 0 {
            for (place, without) in relaxed(&self.remedies) {
                rows.push(self.row(comparison, place, Listing::Relaxed(without))?);
            }
            t!(context, "web-desk-closest-matches").to_owned()
        } else if !self.request.is_bed() {
            t!(context, "web-desk-appointments-found", count)
        } else if in_time > 0 {
            t!(context, "pathway-options-in-time", count = in_time)
        } else if is_late && has_plan {
            t!(context, "pathway-none-in-time").to_owned()
        } else {
            t!(context, "web-desk-beds-found", count)
        };

        let legend = ui::optional(self.request.is_bed().then(|| comparison.legend()));
        let card = Card::new(title).id("places").aside(legend);
        Ok(html! {
            @if is_late && !has_plan { (Notice::warning(t!(context, "pathway-none-in-time"))) }
            @if !rows.is_empty() { (card.list(rows)) }
        })
    }

    fn call_first(&self, place: &v1::Candidate) -> Markup {
        let number = &self.directory.get(&place.facility).telephone;

        html! { @if place.facility != self.origin.name && !number.is_empty() {
            p { (t!(self.context, "pathway-call-first")) " " (ui::telephone(number)) }
        } }
    }

    /// Renders how the places were chosen, and the other ways to get one.
    fn side_notes(&self) -> Result<Markup, PageError> {
        let context = self.context;
        let query = need::query(context);
        let notes = html! {
            (pathways::render_rule(context, self.request)?)
            @if !self.must_refer() {
                small {
                    @if self.request.is_emergency { (t!(context, "web-desk-sending-explained")) }
                    @else { (t!(context, "web-desk-ordered-by-cost")) "." }
                    " " span.scripted { (t!(context, "web-desk-use-choose-enter-take")) }
                }
                (self.refer_button().post("refer", query.clone()))
            }
            @if self.request.is_bed() {
                (Button::link(t!(context, "web-desk-agreed"), query.to_url("agreed")).quiet())
            }
        };
        let excluded = html! { ul.list { @for entry in &self.found.exclusions {
            (Item::new(context.cell_title(labels::exclusion_reason(entry.reason))).end(entry.count))
        } } };

        Ok(html! {
            (ui::panel(notes))
            @if !self.found.exclusions.is_empty() {
                @let title = t!(context, "web-desk-excluded-places");
                (ui::disclosure("excluded", title, false, excluded))
            }
        })
    }

    fn hospital<'b>(
        &'b self,
        place: &'b v1::Candidate,
        listing: Listing,
    ) -> Result<Hospital<'b>, PageError> {
        let context = self.context;
        let cost = place.cost.required("cost")?;
        let required = &self.request.need.capabilities;
        let is_checked = matches!(listing, Listing::Ranked(_) | Listing::Relaxed(_));

        let mut caveats = Vec::new();
        if let Some(v1::need::Kind::Bed(needed)) = self.request.need.kind
            && let Some(bed) = bed_type(place)
        {
            let lacks = [
                (needed.isolation && !bed.isolation, t!(context, "web-desk-without-isolation")),
                (needed.ventilator && !bed.ventilator, t!(context, "web-desk-without-ventilator")),
                (place.unreachable, t!(context, "pathway-no-road")),
            ];
            caveats.extend(lacks.iter().filter(|it| it.0).map(|it| it.1.to_owned()));
        }
        if self.request.booked_ward().is_some_and(|ward| *ward != place.service) {
            caveats.push(t!(context, "web-desk-loses-bed").to_owned());
        }
        if place.saturated || (place.capability_unknown && !is_checked) {
            caveats.push(context.cell_title(diversion::treatment_caveat(place)));
        }

        Ok(Hospital {
            facility: self.directory.get(&place.facility),
            travel_seconds: cost.way_seconds,
            has_road: !place.unreachable,
            wait_seconds: cost.wait_seconds,
            treatment: place.treatment.as_ref(),
            checked: if is_checked { required } else { &[] },
            caveats,
        })
    }

    fn row(
        &self,
        comparison: &Comparison<'_>,
        place: &v1::Candidate,
        listing: Listing,
    ) -> Result<Markup, PageError> {
        let context = self.context;
        let hospital = self.hospital(place, listing)?;
        let institution = places::institution_label(&place.institution);
        let mut row = comparison.row(&hospital);
        row.rank = if let Listing::Ranked(index) = listing { index + 1 } else { 0 };
        row.is_recommended = self.has_default && row.rank == 1;
        row.chips = html! { (row.chips) (self.chips(place)) };
        row.action = self.action(comparison, place, &hospital, listing);

        if let Some(start) = place.start_time {
            let zone = &place.time_zone;
            row.meta = ui::meta(&[&institution, &context.travel_label(place)]);
            row.time_bar = self.slot_links(place);
            row.time = datetime::format_hour(start, zone);
            row.caption = html! {
                (context.format_date(start, zone))
                (hours::local_time_suffix(context, start, zone, &self.origin))
                (hours::quota_suffix(context, place.quota))
            };
            return Ok(row.render());
        }

        let distance = place.distance_metres.map(|metres| Cell::Distance { metres: metres.into() });
        let distance = ui::optional(distance.map(|cell| context.cell_text(cell)));
        let seconds = hospital.seconds_to_treatment();
        let report = context.report_age(place.heard_time, place.freshness());
        row.meta = ui::meta(&[&institution, &distance, &report]);
        if place.unreachable {
            row.time_bar = html! { p { (t!(context, "pathway-no-road-hint")) } };
            row.time.clear();
            row.caption = html! {};
        } else if seconds == 0 {
            row.caption = html! { (t!(context, "web-no-travel")) };
        } else {
            let duration = context.travel_time(seconds, place.travel_measured);
            row.caption = html! { (t!(context, "web-desk-treated-in", duration)) };
        }
        Ok(row.render())
    }

    fn chips(&self, place: &v1::Candidate) -> Markup {
        let context = self.context;
        let count = place.free;
        let has = |text| Tag::good(text).icon(Icon::Ok);

        html! {
            @if let Some(bed) = bed_type(place) {
                @if bed.ventilator { (has(t!(context, "web-desk-ventilator"))) }
                @if bed.isolation { (has(t!(context, "web-desk-isolation"))) }
                (Tag::plain(match self.open_beds.get(&place.service) {
                    Some(total) => t!(context, "web-desk-free-beds-of", count, total),
                    None => t!(context, "web-desk-free-beds", count),
                }))
                @if let Some(v1::need::Kind::Bed(needed)) = self.request.need.kind {
                    @if needed.area != bed.area || ![0, needed.age_group].contains(&bed.age_group) {
                        (Tag::plain(context.kind_label(place.kind)))
                    }
                }
            }
            @if self.request.booked_ward() == Some(&place.service) {
                (Tag::good(t!(context, "web-desk-current-destination")).icon(Icon::Bed))
            }
            @if place.facility == self.origin.name {
                (Tag::plain(t!(context, "web-desk-own-facility")).icon(Icon::Home))
            }
            @if place.basis() == BasisKind::ConsentRequest {
                (Tag::pending(t!(context, "web-desk-needs-consent")).icon(Icon::Shield))
            }
        }
    }

    fn slot_links(&self, place: &v1::Candidate) -> Markup {
        let context = self.context;
        let query = need::query(context).with("service", &place.service);
        let other = Button::link(t!(context, "web-desk-another-day-time"), query.to_url("hours"));
        let several = match places::is_remote(place.kind) {
            true => t!(context, "web-desk-consulting-room-series"),
            false => t!(context, "web-desk-series-visits"),
        };
        let several = Button::link(several, query.with("several", 1).to_url("hours"));

        html! { p.links { (other.quiet()) (several.quiet()) } }
    }

    fn action(
        &self,
        comparison: &Comparison<'_>,
        place: &v1::Candidate,
        hospital: &Hospital<'_>,
        listing: Listing,
    ) -> Markup {
        let context = self.context;
        let request = self.request;
        let is_recommended = self.has_default && listing == Listing::Ranked(0);
        let fields = relaxation(need::query(context), place, listing).with("place", &place.place);
        let call = ui::optional(Button::call(&hospital.facility.telephone));
        if request.is_bed() && place.free == 0 {
            return call;
        }

        if can_send(request, place) {
            // The stabilising ward may also be in another list.
            let list = if listing == Listing::Stabilising { "stabilising" } else { "send" };
            let id = &format!("{list}-{}{}", place.place_number, fields.text("without"));
            let label = match place.facility == self.origin.name {
                true => t!(context, "web-desk-keep-here"),
                false => t!(context, "web-desk-book-now"),
            };
            let fields = fields.with("now", 1);
            let form = SendForm { id, action: "keep", fields, label, is_recommended };
            return comparison.send_button(hospital, &form);
        }

        if request.is_bed() && request.triage != 0 {
            let refer = Button::submit(t!(context, "web-desk-refer-relaxed"));
            let is_relaxed = matches!(listing, Listing::Relaxed(_));
            return if is_relaxed { refer.post("refer", fields) } else { call };
        }

        let label = match place.basis() {
            BasisKind::ConsentRequest => t!(context, "web-desk-hold-ask-consent"),
            _ => t!(context, "web-desk-hold"),
        };
        let hold = Button::submit(html! { (label) span.sr { ": " (place.facility_display_name) } });
        hold.main_if(is_recommended).autofocus(is_recommended).post("keep", fields)
    }
}

/// Whether the clerk may book a place without waiting for its facility or the patient's consent.
fn can_send(request: &CaseWithNeed, place: &v1::Candidate) -> bool {
    request.is_emergency && place.basis() != BasisKind::ConsentRequest
}

fn bed_type(place: &v1::Candidate) -> Option<v1::BedType> {
    if let Kind::Bed(bed) = place.kind?.kind? { Some(bed) } else { None }
}

async fn fetch_open_beds(context: &RequestContext<'_>, place: &v1::Candidate) -> Option<u32> {
    bed_type(place)?;
    let name = place.service.clone();
    let consistency = allow_stale();
    let response = rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }));
    Some(response.ok()?.capacity?.beds?.open)
}

/// Returns the best places of the relaxed searches, each with the requirement that it drops.
fn relaxed(remedies: &v1::Remedies) -> impl Iterator<Item = (&v1::Candidate, &'static str)> {
    let all = [
        (&remedies.without_isolation, "isolation"),
        (&remedies.without_ventilator, "ventilator"),
        (&remedies.without_both, "both"),
        (&remedies.later, ""),
    ];
    all.into_iter().filter_map(|(place, without)| Some((place.as_ref()?, without)))
}

/// Adds the fields that reduce the need to what a place offers.
fn relaxation(fields: Fields, place: &v1::Candidate, listing: Listing) -> Fields {
    match (listing, bed_type(place)) {
        (Listing::Relaxed(without), _) => fields.with("without", without),
        (Listing::Stabilising, Some(bed)) if bed.area() == v1::BedArea::Emergency => {
            let without = match (bed.isolation, bed.ventilator) {
                (true, true) => "",
                (true, false) => "ventilator",
                (false, true) => "isolation",
                (false, false) => "both",
            };
            fields.with("emergency", 1).with("without", without)
        }
        _ => fields,
    }
}
