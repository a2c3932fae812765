//! The base map under the pins: land, state borders and the largest towns.

use super::{PIN_SPACING, Point};
use maud::{Html, html};

/// Half of the map's width and height, in SVG units.
const HALF_SIZE: f64 = 150.0;

const KM_PER_DEGREE: f64 = 111.2;

/// More names would distract from the pins.
const TOWNS_MAX: usize = 6;

/// The space for an average letter of a town's name, in SVG units.
const LETTER_WIDTH: f64 = 7.0;
const LINE_HEIGHT: f64 = 18.0;

/// An equirectangular projection that is true to scale at the map's centre.
pub struct Projection {
    centre: [f64; 2],
    units_per_degree: [f64; 2],
}

impl Projection {
    /// Positions are in degrees north and east.
    pub fn new(centre: [f64; 2], units_per_km: f64) -> Self {
        let north = units_per_km * KM_PER_DEGREE;
        Self { centre, units_per_degree: [north, north * centre[0].to_radians().cos()] }
    }

    /// Returns a position's point, in whole SVG units.
    pub fn point(&self, [north, east]: [f64; 2]) -> Point {
        let x = (east - self.centre[1]) * self.units_per_degree[1];
        let y = (self.centre[0] - north) * self.units_per_degree[0];
        (x.round(), y.round())
    }
}

/// The rectangle that a name or a pin covers.
#[derive(Clone, Copy)]
struct Area {
    centre: Point,
    width: f64,
    height: f64,
}

impl Area {
    fn overlaps(&self, other: &Self) -> bool {
        (self.centre.0 - other.centre.0).abs() * 2.0 < self.width + other.width
            && (self.centre.1 - other.centre.1).abs() * 2.0 < self.height + other.height
    }

    fn is_on_map(&self) -> bool {
        self.centre.0.abs() + self.width / 2.0 <= HALF_SIZE
            && self.centre.1.abs() + self.height / 2.0 <= HALF_SIZE
    }
}

struct Town {
    name: &'static str,
    point: Point,
    label_y: f64,
}

/// Renders the base map. No name covers one of `marks`, each of which has the size of a pin.
pub(super) fn render(projection: &Projection, marks: &[Point]) -> Html {
    let land = land_path(projection);
    html! {
        @if !land.is_empty() { path.land.here d=(land) {} }
        @for town in place_towns(projection, marks) { g.town {
            circle.axis cx=(town.point.0) cy=(town.point.1) r="1.5" {}
            text.axis x=(town.point.0) y=(town.label_y) dy="4" { (town.name) }
        } }
    }
}

/// Returns the polygons whose bounding boxes touch the map, as SVG path data.
pub fn land_path(projection: &Projection) -> String {
    let spans_map = |points: &[Point], axis: fn(&Point) -> f64| {
        points.iter().any(|point| axis(point) < HALF_SIZE)
            && points.iter().any(|point| axis(point) > -HALF_SIZE)
    };
    let mut path = String::new();
    for border in geography::borders() {
        let mut points: Vec<Point> = border.iter().map(|it| projection.point(*it)).collect();
        points.dedup();
        if points.len() < 3 || !spans_map(&points, |it| it.0) || !spans_map(&points, |it| it.1) {
            continue;
        }
        path += &format!("M{} {}l", points[0].0, points[0].1);
        for (from, to) in points.iter().zip(&points[1..]) {
            path += &format!(" {} {}", to.0 - from.0, to.1 - from.1);
        }
        path.push('z');
    }
    path
}

/// Returns the most populous towns whose names fit above or below them.
fn place_towns(projection: &Projection, marks: &[Point]) -> Vec<Town> {
    let mark = |centre: Point| Area { centre, width: PIN_SPACING, height: PIN_SPACING };
    let mut taken: Vec<Area> = marks.iter().copied().map(mark).collect();
    let visible = geography::towns_within(|position| mark(projection.point(position)).is_on_map());
    let placed = visible.into_iter().filter_map(|(name, position)| {
        let (x, y) = projection.point(position);
        let width = name.chars().count() as f64 * LETTER_WIDTH;
        // The larger offsets clear a pin that stands on the town.
        let label = [-10.0, 10.0, 22.0, -22.0]
            .into_iter()
            .map(|down: f64| Area { centre: (x, y + down), width, height: LINE_HEIGHT })
            .find(|label| label.is_on_map() && !taken.iter().any(|it| it.overlaps(label)))?;
        taken.push(label);
        Some(Town { name, point: (x, y), label_y: label.centre.1 })
    });
    placed.take(TOWNS_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const AGUASCALIENTES: [f64; 2] = [21.88, -102.29];

    #[test]
    fn largest_town_is_named_clear_of_the_pins() {
        let projection = Projection::new(AGUASCALIENTES, 2.5);
        let first = |marks: &[Point]| {
            let towns = place_towns(&projection, marks);
            (towns[0].name, towns[0].label_y)
        };
        assert_eq!(first(&[]), ("Aguascalientes", -10.0));
        assert_eq!(first(&[(0.0, 0.0)]), ("Aguascalientes", 22.0));
        assert_eq!(first(&[(0.0, 0.0), (20.0, 25.0)]), ("Aguascalientes", -22.0));
    }

    #[test]
    fn only_nearby_land_is_sent() {
        let bytes = |centre, units_per_km| land_path(&Projection::new(centre, units_per_km)).len();
        assert!((100..4_000).contains(&bytes(AGUASCALIENTES, 2.5)));
        assert!((4_000..20_000).contains(&bytes(AGUASCALIENTES, 0.1)));
        assert_eq!(bytes([25.0, -92.0], 2.5), 0, "the middle of the Gulf");
    }
}
