//! Distances on a unit sphere, without special cases at the poles or the date line. Sines are
//! computed in software, so that they are the same on every machine.

use ledger::model::Position;

/// The mean radius of the earth (IUGG), in metres.
const EARTH_RADIUS_METRES: f64 = 6_371_008.8;

/// A point on the unit sphere.
pub type Point = [f64; 3];

/// Converts a position to a point on the unit sphere.
pub fn point(position: Position) -> Point {
    let (latitude, longitude) = (radians(position.latitude_e6), radians(position.longitude_e6));
    let (cosine, sine) = (libm::cos(latitude), libm::sin(latitude));
    [cosine * libm::cos(longitude), cosine * libm::sin(longitude), sine]
}

/// Returns the great-circle distance between two positions, in metres.
#[must_use]
pub fn distance_metres(from: Position, to: Position) -> u32 {
    chord_squared_to_metres(chord_squared(&point(from), &point(to)))
}

fn radians(degrees_e6: i32) -> f64 {
    (f64::from(degrees_e6) / 1e6).to_radians()
}

/// The largest argument for which `small_asin` replaces the exact arcsine. The argument is half a
/// chord length on the unit sphere, and this value corresponds to 127 km. Below it, the first terms
/// of the Taylor series give the arcsine to within the last two bits.
const SMALL_ASIN_MAX: f64 = 0.01;

/// Converts a squared chord length to the surface distance in metres.
pub fn chord_squared_to_metres(chord_squared: f64) -> u32 {
    let half = (chord_squared.max(0.0).sqrt() / 2.0).min(1.0);
    let angle = if half < SMALL_ASIN_MAX { small_asin(half) } else { libm::asin(half) };
    (2.0 * angle * EARTH_RADIUS_METRES + 0.5) as u32
}

/// Approximates the arcsine of a small value cheaply. This pays off because a search computes
/// hundreds of distances, most of them short.
fn small_asin(x: f64) -> f64 {
    let squared = x * x;
    x + x * squared * (1.0 / 6.0 + squared * (3.0 / 40.0 + squared * (15.0 / 336.0)))
}

/// Returns the squared chord length between two points.
pub fn chord_squared(a: &Point, b: &Point) -> f64 {
    a.iter().zip(b).map(|(a, b)| (a - b) * (a - b)).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distances_match_known_great_circle_distances() {
        #[track_caller]
        fn assert_distance(from: (i32, i32), to: (i32, i32), expected: u32, tolerance: u32) {
            let at = |(latitude_e6, longitude_e6)| point(Position { latitude_e6, longitude_e6 });
            let (a, b) = (at(from), at(to));
            let squared = chord_squared(&a, &b);
            assert!(
                chord_squared_to_metres(squared).abs_diff(expected) <= tolerance,
                "{}",
                chord_squared_to_metres(squared)
            );
        }
        assert_distance((19_432_608, -99_133_208), (19_432_608, -99_133_208), 0, 0);
        // Mexico City to Guadalajara, and to Tijuana.
        assert_distance((19_432_608, -99_133_208), (20_666_820, -103_391_820), 464_500, 5_000);
        assert_distance((19_432_608, -99_133_208), (32_533_489, -117_018_204), 2_304_000, 10_000);
        // Points on either side of the date line are close.
        assert_distance((0, 179_999_000), (0, -179_999_000), 222, 2);
        // The result is accurate on both sides of `SMALL_ASIN_MAX`, where `chord_squared_to_metres`
        // switches from the Taylor series to the exact arcsine.
        for step in -50..50_i32 {
            let half = SMALL_ASIN_MAX + f64::from(step) * 1e-9;
            let exact = 2.0 * libm::asin(half) * EARTH_RADIUS_METRES;
            let actual = f64::from(chord_squared_to_metres(4.0 * half * half));
            assert!((actual - exact).abs() <= 0.500_001, "{actual} {exact}");
        }
        // Antipodal points.
        assert_distance((0, 0), (0, 180_000_000), 20_015_115, 100);
    }
}
