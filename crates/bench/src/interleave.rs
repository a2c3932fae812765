//! Interleaves measurements, so that changes in machine speed and leftover state affect them
//! equally.

use super::measurement::Measurement;
use std::time::Duration;

/// How long one measurement runs before `interleave` switches to the next.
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
    let measure = async |index, slice| match index {
        0 => measure_first(slice).await,
        _ => measure_second(slice).await,
    };
    Ok(interleave_all::<E, 2>(seconds, measure).await?.into())
}

/// Like [`interleave`], for `N` measurements. `measure` receives the index of the one to run.
///
/// # Errors
/// Returns the first error of any measurement.
pub async fn interleave_all<E, const N: usize>(
    seconds: Duration,
    mut measure: impl AsyncFnMut(usize, Duration) -> Result<Measurement, E>,
) -> Result<[Measurement; N], E> {
    let slices =
        u32::try_from(seconds.as_millis().div_ceil(TIME_SLICE.as_millis())).unwrap_or(u32::MAX);
    let slice = seconds / slices.max(1);
    let mut totals = std::array::from_fn(|_| Measurement::new());
    for _ in 0..slices {
        for (index, total) in totals.iter_mut().enumerate() {
            total.append(&measure(index, slice).await?);
        }
    }
    Ok(totals)
}
