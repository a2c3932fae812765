//! A map of hospitals around a patient's position, with state borders and towns.

pub mod base;

use crate::components::places;
use crate::request::context::RequestContext;
use api::v1;
use base::Projection;
use i18n::t;
use maud::{Html, html};

/// The radius of the outer ring, in SVG units.
const OUTER_RING_RADIUS: f64 = 128.0;

/// The least distance between the centres of two pins, in SVG units.
const PIN_SPACING: f64 = 25.0;

/// The distances that the outer ring can mark, in kilometres. The borders are too coarse for a
/// closer view.
const RING_DISTANCES_KM: [u32; 12] = [20, 30, 50, 80, 120, 200, 300, 500, 800, 1_200, 2_000, 3_600];

type Point = (f64, f64);

/// Renders the places as pins, numbered as in the list. Teleconsultations have no map.
pub fn render(
    context: &RequestContext<'_>,
    start: Option<v1::Position>,
    start_name: &str,
    all: &[v1::Candidate],
) -> Html {
    let Some(from) = start else { return html! {} };
    if all.is_empty() || all.iter().any(|place| places::is_remote(place.kind)) {
        return html! {};
    }
    let centre = [from.latitude, from.longitude];
    let positions: Vec<_> = all
        .iter()
        .map(|place| place.position.unwrap_or(from))
        .map(|to| [to.latitude, to.longitude])
        .collect();
    let outer_km = outer_ring_km(centre, &positions);
    let projection = Projection::new(centre, OUTER_RING_RADIUS / f64::from(outer_km));
    let points: Vec<Point> = positions.iter().map(|to| projection.point(*to)).collect();
    let rings = [(outer_km / 2, OUTER_RING_RADIUS / 2.0), (outer_km, OUTER_RING_RADIUS)];
    let title = t!(context, "web-desk-map");
    let pins = spread_pins(&points);
    let mut marks = vec![(0.0, 0.0), (-136.0, -138.0)];
    marks.extend(rings.map(|(_, radius)| (0.0, radius + 7.0)));
    marks.extend_from_slice(&pins);
    html! { figure.card.nearby {
        svg.chart.local viewBox="-150 -150 300 300" role="img" aria-label=(title) {
            (base::render(&projection, &marks))
            @for (ring, radius) in rings {
                circle.range r=(radius) {}
                text.axis y=(radius + 11.0) { (ring) " km" }
            }
            text.axis x="-136" y="-134" { "↑ N" }
            @for (point, pin) in points.iter().zip(&pins) {
                line.lead x1=(point.0) y1=(point.1) x2=(pin.0) y2=(pin.1) {}
                circle.axis cx=(point.0) cy=(point.1) r="2" {}
            }
            rect.solid x="-5" y="-5" width="10" height="10" rx="2" {}
            @for (nth, (place, (x, y))) in all.iter().zip(&pins).enumerate() {
                g.pin.on[nth == 0] transform={ "translate(" (x) " " (y) ")" } {
                    title { (place.facility_display_name) }
                    circle r="11" {} text y="4.5" { (nth + 1) }
                }
            }
        }
        figcaption.foot { small { "■ " (start_name) } }
    } }
}

/// Returns the smallest ring that encloses all the positions, in kilometres.
fn outer_ring_km(centre: [f64; 2], positions: &[[f64; 2]]) -> u32 {
    let in_kilometres = Projection::new(centre, 1.0);
    let offsets = positions.iter().map(|to| in_kilometres.point(*to));
    let farthest = offsets.map(|(x, y)| (x * x + y * y).sqrt()).fold(0.0, f64::max);
    let ring = RING_DISTANCES_KM.into_iter().find(|ring| f64::from(*ring) >= farthest);
    ring.unwrap_or(RING_DISTANCES_KM[RING_DISTANCES_KM.len() - 1])
}

/// Returns the point at a distance and a bearing, in radians clockwise from north.
fn polar_point(distance: f64, bearing: f64) -> Point {
    ((distance * bearing.sin()).round(), (-distance * bearing.cos()).round())
}

fn are_pins_apart(one: Point, other: Point) -> bool {
    let right = one.0 - other.0;
    let down = one.1 - other.1;
    right * right + down * down >= PIN_SPACING * PIN_SPACING
}

/// Positions each pin at its point, or at the nearest spot that overlaps neither the map's centre
/// nor an earlier pin.
fn spread_pins(points: &[Point]) -> Vec<Point> {
    let mut taken = vec![(0.0, 0.0)];
    for &(x, y) in points {
        let spiral = (0..200).map(|step| polar_point(f64::from(step) * 0.7, f64::from(step) * 0.9));
        let free = spiral.map(|(right, down)| (x + right, y + down)).find(|(x, y)| {
            x.abs().max(y.abs()) <= OUTER_RING_RADIUS + 8.0
                && taken.iter().all(|other| are_pins_apart((*x, *y), *other))
        });
        taken.push(free.unwrap_or((x, y)));
    }
    taken.split_off(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outer_ring_contains_the_farthest_place() {
        assert_eq!(outer_ring_km([17.0, -96.0], &[[17.0, -96.0]]), 20);
        assert_eq!(outer_ring_km([17.0, -96.0], &[[17.1, -96.0], [17.55, -96.0]]), 80);
    }

    #[test]
    fn pins_at_one_point_do_not_overlap() {
        for point in [(0.0, 0.0), (0.0, -OUTER_RING_RADIUS)] {
            let pins = spread_pins(&[point; 6]);
            for (nth, pin) in pins.iter().enumerate() {
                assert!(pins[..nth].iter().all(|other| are_pins_apart(*pin, *other)));
            }
        }
    }
}
