//! Interleaves two measurements, so that changes in machine speed and leftover state affect both
//! equally.

use super::measurement::Measurement;
use std::time::Duration;

/// How long one measurement runs before `interleave` switches to the other.
const TIME_SLICE: Duration = Duration::from_secs(1);

/// Alternates between two measurements until each has run for `seconds`. Each call receives the
/// duration of its slice.
///
/// # Errors
/// Returns the first error of either measurement.
pub async fn interleave<E>(
    seconds: Duration,
    mut measure_first: impl AsyncFnMut(Duration) -> Result<Measurement, E>,
    mut measure_second: impl AsyncFnMut(Duration) -> Result<Measurement, E>,
) -> Result<(Measurement, Measurement), E> {
    let slices =
        u32::try_from(seconds.as_millis().div_ceil(TIME_SLICE.as_millis())).unwrap_or(u32::MAX);
    let slice = seconds / slices.max(1);
    let (mut first, mut second) = (Measurement::new(), Measurement::new());
    for _ in 0..slices {
        first.append(&measure_first(slice).await?);
        second.append(&measure_second(slice).await?);
    }
    Ok((first, second))
}
