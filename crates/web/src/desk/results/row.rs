//! One place of the results: what speaks for and against it, and the button that takes it.

use super::{Results, bed_type};
use crate::components::{datetime, hours, places};
use crate::desk::comparison::{Comparison, Hospital, SendForm};
use crate::desk::need;
use crate::referrals::ward_fit::{self, Drawback};
use crate::request::error::{PageError, Required};
use crate::request::fields::Fields;
use crate::ui::{self, Button, Icon, Tag};
use api::v1::{self, BasisKind};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::Cell;
use output::tables::diversion;

/// The list that a place is in.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Listing {
    /// The results, at this index.
    Ranked(usize),
    /// The best place without this requirement.
    Relaxed(&'static str),
    Stabilising,
    /// The wards that give other care, or that no road leads to.
    Override,
    /// The best ward of the desk's own facility.
    Own,
}

impl Results<'_> {
    /// Describes a place's hospital, without the drawbacks of its ward.
    pub(super) fn hospital<'b>(
        &'b self,
        place: &'b v1::Candidate,
        listing: Listing,
    ) -> Result<Hospital<'b>, PageError> {
        let context = self.context;
        let cost = place.cost.required("cost")?;
        let required = &self.request.need.capabilities;
        let is_checked = matches!(listing, Listing::Ranked(_) | Listing::Relaxed(_));

        let mut caveats = Vec::new();
        if place.unreachable {
            caveats.push(t!(context, "pathway-no-road").to_owned());
        }
        if self.request.replaced_ward.as_ref().is_some_and(|ward| *ward != place.service) {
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
            in_time: Some(place.in_time),
            checked: if is_checked { required } else { &[] },
            caveats,
        })
    }

    /// Returns the ways in which a ward falls short of the need, most serious first.
    pub(super) fn drawbacks(&self, place: &v1::Candidate) -> Vec<Drawback> {
        let context = self.context;
        let (Some(v1::need::Kind::Bed(needed)), Some(bed)) =
            (self.request.need.kind, bed_type(place))
        else {
            return Vec::new();
        };

        let full = place.overcapacity.then(|| Drawback {
            title: t!(context, "web-decision-full"),
            advice: t!(context, "web-decision-full-advice"),
        });
        let ventilator = (needed.ventilator && !bed.ventilator).then(|| Drawback {
            title: t!(context, "web-decision-no-ventilator"),
            advice: t!(context, "web-decision-no-ventilator-advice"),
        });
        let isolation = (needed.isolation && !bed.isolation).then(|| Drawback {
            title: t!(context, "web-decision-no-isolation"),
            advice: t!(context, "web-decision-no-isolation-advice"),
        });

        let fit = ward_fit::drawbacks(context, &self.request.need, place.kind, place.ward_fit());
        full.into_iter().chain(fit).chain(ventilator).chain(isolation).collect()
    }

    pub(super) fn row(
        &self,
        comparison: &Comparison<'_>,
        place: &v1::Candidate,
        listing: Listing,
    ) -> Result<Html, PageError> {
        let context = self.context;
        let hospital = self.hospital(place, listing)?.with_drawbacks(&self.drawbacks(place));
        let mut row = comparison.row(&hospital);
        // The rank is the number of the place's pin, and an emergency has no map.
        if let Listing::Ranked(index) = listing
            && !self.request.is_emergency_bed()
        {
            row.rank = index + 1;
        }
        row.is_recommended = self.is_default(listing);
        row.chips = html! { (row.chips) (self.chips(place)) };
        row.action = self.action(comparison, place, &hospital, listing);

        let institution = places::institution_label(&place.institution);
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
            return Ok(row.to_html());
        }

        let distance = place.distance_metres.map(|metres| Cell::Distance { metres: metres.into() });
        let distance = ui::optional(distance.map(|cell| context.cell_text(cell)));
        let seconds = hospital.minutes_to_treatment() * 60;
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
        Ok(row.to_html())
    }

    /// Whether a place has the filled button and the focus.
    fn is_default(&self, listing: Listing) -> bool {
        listing == Listing::Ranked(0) && self.has_default() && !self.must_refer()
    }

    /// Renders the kind of ward, what it has, and the patient's relation to it.
    pub(super) fn chips(&self, place: &v1::Candidate) -> Html {
        let context = self.context;
        let count = place.free;
        let has = |text| Tag::good(text).icon(Icon::Ok);

        html! {
            @if let Some(bed) = bed_type(place) {
                @if bed.ventilator { (has(t!(context, "web-desk-ventilator"))) }
                @if bed.isolation { (has(t!(context, "web-desk-isolation"))) }
                @if self.request.is_emergency_bed() || self.is_other_kind(bed) {
                    @let ward = v1::BedType { ventilator: false, isolation: false, ..bed };
                    @let kind = Some(v1::service_kind::Kind::Bed(ward));
                    (Tag::plain(context.kind_label(Some(v1::ServiceKind { kind }))))
                }
                @if !place.overcapacity {
                    (Tag::plain(match self.open_beds.get(&place.service) {
                        Some(total) => t!(context, "web-desk-free-beds-of", count, total),
                        None => t!(context, "web-desk-free-beds", count),
                    }))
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

    fn is_other_kind(&self, bed: v1::BedType) -> bool {
        matches!(self.request.need.kind, Some(v1::need::Kind::Bed(needed))
            if needed.area != bed.area || ![0, needed.age_group].contains(&bed.age_group))
    }

    fn slot_links(&self, place: &v1::Candidate) -> Html {
        let context = self.context;
        let query = need::query(context).with("service", &place.service);
        let other = Button::link(t!(context, "web-desk-another-day-time"), query.to_url("hours"));
        let several = if places::is_remote(place.kind) {
            t!(context, "web-desk-consulting-room-series")
        } else {
            t!(context, "web-desk-series-visits")
        };
        let several = Button::link(several, query.with("several", 1).to_url("hours"));

        html! { p.links { (other.quiet()) (several.quiet()) } }
    }

    /// Returns the fields that name a place, and any requirement that the clerk gives up for it.
    fn place_fields(&self, place: &v1::Candidate, listing: Listing) -> Fields {
        let fields = need::query(self.context).with("place", &place.place);
        match listing {
            Listing::Relaxed(without) => fields.with("without", without),
            _ => fields,
        }
    }

    /// Returns the form that books a place at once.
    pub(super) fn send_form(&self, place: &v1::Candidate, listing: Listing) -> SendForm<'static> {
        let context = self.context;
        // One ward may be in several lists.
        let list = match listing {
            Listing::Ranked(_) => "ranked",
            Listing::Relaxed(without) => without,
            Listing::Stabilising => "stabilising",
            Listing::Override => "override",
            Listing::Own => "own",
        };
        let label = match listing {
            _ if place.facility == self.origin.name => t!(context, "web-desk-keep-here"),
            Listing::Ranked(0) => t!(context, "web-desk-book-now"),
            _ => t!(context, "web-decision-choose"),
        };

        let overcapacity = place.overcapacity.then_some(1);
        let fields = self.place_fields(place, listing).with_some("overcapacity", overcapacity);

        SendForm {
            id: format!("send-{list}-{}", place.place_number),
            action: "keep",
            fields: fields.with("now", 1).with_some("etag", self.request.etag.as_ref()),
            label,
            is_recommended: self.is_default(listing),
        }
    }

    fn action(
        &self,
        comparison: &Comparison<'_>,
        place: &v1::Candidate,
        hospital: &Hospital<'_>,
        listing: Listing,
    ) -> Html {
        let context = self.context;
        let request = self.request;
        let call = ui::optional(Button::call(&hospital.facility.telephone));
        if request.is_bed() && place.free == 0 && !place.overcapacity {
            return call;
        }

        if self.can_send(place) {
            return comparison.send_button(hospital, &self.send_form(place, listing));
        }

        let fields = self.place_fields(place, listing);
        if request.is_bed() && request.triage != 0 {
            let refer = Button::submit(t!(context, "web-desk-refer-relaxed"));
            let is_relaxed = matches!(listing, Listing::Relaxed(_));
            return if is_relaxed { refer.post("refer", fields) } else { call };
        }

        let label = match place.basis() {
            BasisKind::ConsentRequest => t!(context, "web-desk-hold-ask-consent"),
            _ => t!(context, "web-desk-hold"),
        };
        let is_default = self.is_default(listing);
        let hold = Button::submit(html! { (label) span.sr { ": " (place.facility_display_name) } });
        hold.main_if(is_default).autofocus(is_default).post("keep", fields)
    }
}
