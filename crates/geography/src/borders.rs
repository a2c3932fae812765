//! The states' outlines as positions, for maps of a region. They can be several kilometres off.

use crate::outlines::{Outline, outlines};
use std::sync::LazyLock;

/// The cone constant of the outlines' Lambert projection, from its two standard parallels.
const CONE: f64 = 0.399_481_349;

/// The projection's central meridian, in degrees east.
const MERIDIAN: f64 = -102.0;

/// The north pole in map units, fitted to the outlines' source by least squares.
const POLE: [f64; 2] = [473.98, -4_414.55];

/// The distance from the pole to the equator in map units, from the same fit.
const EQUATOR_RADIUS: f64 = 5_651.55;

static BORDERS: LazyLock<Vec<Vec<[f64; 2]>>> =
    LazyLock::new(|| outlines().flat_map(Outline::polygons).collect());

/// Returns a polygon for each state and large island. Each vertex is in degrees north and east.
#[must_use]
pub fn borders() -> &'static [Vec<[f64; 2]>] {
    &BORDERS
}

impl Outline {
    /// Returns this state's part of [`borders`].
    pub fn polygons(self) -> impl Iterator<Item = Vec<[f64; 2]>> {
        self.path.split_terminator('z').map(parse_polygon)
    }
}

/// Parses SVG path data with one absolute move and then relative lines, as in `M479 414l-1 2-6 3`.
fn parse_polygon(path: &str) -> Vec<[f64; 2]> {
    let spaced = path.replace('-', " -");
    let numbers: Vec<f64> =
        spaced.split(['M', 'l', ' ']).filter_map(|it| it.parse().ok()).collect();
    let (steps, _) = numbers.as_chunks::<2>();
    let mut point = [0.0_f64; 2];
    let mut polygon = Vec::new();
    for &[right, down] in steps {
        point = [point[0] + right, point[1] + down];
        polygon.push(unproject(point));
    }
    polygon
}

fn unproject([x, y]: [f64; 2]) -> [f64; 2] {
    let east = x - POLE[0];
    let south = y - POLE[1];
    let tangent = (EQUATOR_RADIUS / (east * east + south * south).sqrt()).powf(CONE.recip());
    [2.0 * tangent.atan().to_degrees() - 90.0, MERIDIAN + east.atan2(south).to_degrees() / CONE]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn borders_reach_the_corners_of_the_country() {
        for (name, north, east) in [
            ("Playas de Tijuana", 32.53_f64, -117.12_f64),
            ("Los Algodones", 32.72, -114.72),
            ("the mouth of the Suchiate", 14.53, -92.23),
        ] {
            let mut vertices = borders().iter().flatten();
            assert!(
                vertices.any(|it| (it[0] - north).abs().max((it[1] - east).abs()) < 0.05),
                "{name}"
            );
        }
    }
}
