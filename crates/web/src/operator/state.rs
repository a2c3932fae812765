//! A state on one screen: its alerts, and a map of its hospitals.

use super::alerts::{Alerts, closed_tag};
use super::figures;
use super::health::Health;
use super::selection::{MAIN_AREAS, RegionSelection, area_label};
use crate::components::map::percent_text;
use crate::components::nearby_map::base::{self, Projection};
use crate::components::page::Page;
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{Button, Card, Facts, Item};
use api::names::NameField;
use api::v1;
use geography::Outline;
use i18n::t;
use maud::{Markup, Render, html};

/// The length of the state's longer side, and the least distance between markers, in SVG units.
const STATE_SIZE: f64 = 270.0;
const MARKER_SPACING: f64 = 9.0;

/// The space for an average letter of a town's name, in SVG units.
const LETTER_WIDTH: f64 = 4.0;

/// The occupancy from which a hospital is marked as full.
const FULL_PERCENT: u32 = 90;

type Point = (f64, f64);

/// What a place on the map is. Each has its own shape.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Marker {
    Open,
    Full,
    Suspended,
    Closed,
    Silent,
    Incident,
}

impl Marker {
    const ALL: [Self; 6] =
        [Self::Open, Self::Full, Self::Suspended, Self::Closed, Self::Silent, Self::Incident];

    fn of(hospital: &v1::RegionOccupancy) -> Self {
        match hospital.beds.and_then(|beds| beds.percent) {
            _ if hospital.intake_closed || hospital.out_of_service => Self::Closed,
            _ if !hospital.suspensions.is_empty() => Self::Suspended,
            None => Self::Silent,
            Some(FULL_PERCENT..) => Self::Full,
            Some(_) => Self::Open,
        }
    }

    fn label(self, context: &RequestContext<'_>, count: usize) -> String {
        match self {
            Self::Open => t!(context, "web-operator-map-open", count),
            Self::Full => t!(context, "web-operator-map-full", count),
            Self::Suspended => t!(context, "web-operator-map-suspended", count),
            Self::Closed => t!(context, "web-operator-map-closed", count),
            Self::Silent => t!(context, "web-operator-map-silent", count),
            Self::Incident => t!(context, "web-operator-map-incidents", count),
        }
    }
}

impl Render for Marker {
    fn render(&self) -> Markup {
        html! { @match self {
            Self::Open => circle.marker.open r="3.4" {},
            Self::Full => rect.marker.full x="-4" y="-4" width="8" height="8" rx="1.5" {},
            Self::Suspended => path.marker.paused d="M0-5 5 4H-5z" {},
            Self::Closed => path.marker.closed d="M-3-3 3 3M3-3-3 3" {},
            Self::Silent => circle.marker.silent r="3.4" {},
            Self::Incident => {
                circle.halo r="9" {} path.solid d="M-1-5h2v4h4v2H1v4h-2V1h-4v-2h4z" {}
            },
        } }
    }
}

struct Place<'a> {
    marker: Marker,
    name: &'a str,
    url: String,
    position: v1::Position,
}

/// Renders the page. It shows every hospital, whichever bed area is selected.
pub async fn page(context: &RequestContext<'_>, selection: RegionSelection) -> PageResult {
    let outline = geography::outlines()
        .find(|it| it.state.clues_prefix == selection.region)
        .ok_or(PageError::NotFound)?;
    let found = RegionSelection { area: 0, ..selection }.fetch_current(context).await?;
    let alerts = Alerts::load(context, &found, ROWS_MAX).await?;
    let health = Health::load(context).await?;

    let query = context.fields.only(&["state", "area"]);
    let actions = html! {
        (Button::link(t!(context, "web-downtime-sheet"), query.to_url("downtime")).quiet())
        (Button::link(t!(context, "web-operator-all-figures"), query.with("all", 1).to_url(HOME)))
        (context.clock(""))
    };
    let map = map_card(context, outline, &found, &alerts.incidents);
    let hospitals = found.hospitals.iter().map(|it| {
        let row = Item::link(&it.display_name, hospital_url(it));
        row.end(if it.intake_closed { closed_tag(context) } else { figures::meter(it) })
    });
    let fullest = Card::new(t!(context, "web-operator-hospitals-fullest-first")).live("beds");
    let body = html! {
        div.panels.state { div.alerts { (alerts.render(context)) (fullest.list(hospitals)) } (map) }
        (health.summary(context))
    };

    let title = t!(context, "web-operator-state-now", state = outline.state.name);
    Page::new(&title).layout("room dark").live("live").actions(actions).render(context, body)
}

/// Returns the URL of a hospital's figures for all its beds.
fn hospital_url(hospital: &v1::RegionOccupancy) -> String {
    with("hospital", hospital.name.clues()).with("area", 0).to_url(HOME)
}

fn map_card(
    context: &RequestContext<'_>,
    outline: Outline,
    found: &v1::GetOccupancyResponse,
    incidents: &[v1::Incident],
) -> Card {
    let sites = incidents.iter().filter_map(|it| {
        let url = crate::incidents::board_url(it);
        Some(Place { marker: Marker::Incident, name: &it.title, url, position: it.site? })
    });
    let hospitals = found.hospitals.iter().filter_map(|it| {
        let url = hospital_url(it);
        Some(Place { marker: Marker::of(it), name: &it.display_name, url, position: it.position? })
    });
    let places: Vec<_> = sites.chain(hospitals).collect();

    let legend = html! { ul.chips.markers { @for marker in Marker::ALL {
        @let count = places.iter().filter(|place| place.marker == marker).count();
        @if count > 0 { li.row.tight {
            svg viewBox="-6 -6 12 12" aria-hidden="true" { (marker) } (marker.label(context, count))
        } }
    } } };

    let mut areas = Facts::default();
    for area in found.areas.iter().filter(|it| MAIN_AREAS.contains(&it.area)) {
        let figure = area.beds.map(|beds| {
            html! {
                span.big { (percent_text(beds.percent)) } " "
                span.unit { (t!(context, "web-operator-free-count", count = beds.free)) }
            }
        });
        areas = areas.with_some(area_label(context, area.area), figure);
    }

    Card::new(t!(context, "incident-hospital-count", count = found.hospitals.len()))
        .live("map")
        .aside(legend)
        .part(render_map(outline, &places))
        .foot(areas)
}

/// Renders the map. Its links need a pointer, so the page also lists its places.
fn render_map(outline: Outline, places: &[Place<'_>]) -> Markup {
    let polygons: Vec<_> = outline.polygons().collect();
    let projection = fit(&polygons.concat());
    let points = places.iter().map(|it| [it.position.latitude, it.position.longitude]);
    let points = spread(points.map(|position| projection.point(position)));

    html! { svg.region viewBox="-150 -150 300 300" aria-hidden="true" {
        path.land d=(base::land_path(&projection)) {}
        @for polygon in &polygons {
            @let corners = polygon.iter().map(|position| projection.point(*position));
            path.land.here d={ "M" @for (x, y) in corners { " " (x) " " (y) } "z" } {}
        }
        (town_names(outline, &projection, points.clone()))
        @for (place, (x, y)) in places.iter().zip(&points) {
            a href=(place.url) tabindex="-1" transform={ "translate(" (x) " " (y) ")" } {
                title { (place.name) } (place.marker)
            }
        }
    } }
}

/// Names the state's towns above or below them, where a name covers none of the `taken` points.
fn town_names(outline: Outline, projection: &Projection, mut taken: Vec<Point>) -> Markup {
    let names = outline.state.towns.iter().filter_map(|town| {
        let position = [town.north_centidegrees, -town.west_centidegrees];
        let (x, y) = projection.point(position.map(|it| f64::from(it) / 100.0));
        let half_width = town.name.chars().count() as f64 * LETTER_WIDTH / 2.0;
        let y = [y + 11.0, y - 11.0, y + 20.0, y - 20.0].into_iter().find(|y| {
            let gap = |it: &Point| ((it.0 - x).abs() - half_width).max((it.1 - y).abs());
            taken.iter().all(|it| gap(it) >= MARKER_SPACING)
        })?;

        taken.extend([(x - half_width, y), (x, y), (x + half_width, y)]);
        Some(html! { text.axis x=(x) y=(y) dy="2.5" { (town.name) } })
    });
    html! { @for name in names { (name) } }
}

/// Returns the projection that fills the map with these positions.
fn fit(positions: &[[f64; 2]]) -> Projection {
    let [[south, north], [west, east]] = [0, 1].map(|axis| {
        let values = positions.iter().map(|position| position[axis]);
        [values.clone().fold(f64::MAX, f64::min), values.fold(f64::MIN, f64::max)]
    });
    let centre = [south.midpoint(north), west.midpoint(east)];
    let (half_width_km, half_height_km) = Projection::new(centre, 1.0).point([south, east]);

    Projection::new(centre, STATE_SIZE / 2.0 / half_width_km.max(half_height_km))
}

/// Moves each point along a spiral until it is clear of the earlier ones, as a city's must be.
fn spread(points: impl Iterator<Item = Point>) -> Vec<Point> {
    let mut taken: Vec<Point> = Vec::new();
    for (x, y) in points {
        let mut spiral = (0..400).map(f64::from).map(|step| {
            let radius = 3.0 * step.sqrt();
            ((x + radius * step.sin()).round(), (y + radius * step.cos()).round())
        });
        let free = spiral.find(|(x, y)| {
            taken.iter().all(|other| (other.0 - x).abs().max((other.1 - y).abs()) >= MARKER_SPACING)
        });
        taken.push(free.unwrap_or((x, y)));
    }
    taken
}
