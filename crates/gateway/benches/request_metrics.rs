//! Measures the time that recording request metrics adds to one API call.

use futures::{FutureExt, future};
use gateway::MetricsLayer;
use std::convert::Infallible;
use std::hint::black_box;
use std::sync::Arc;
use std::time::Instant;
use tonic::codegen::http::{Request, Response, Uri};
use tower::{Layer, Service, service_fn};

const BENCHMARK_ROUNDS: u32 = 200;
const CALLS_PER_ROUND: u32 = 1_000;

/// Returns the time per call, in nanoseconds, in the fastest of several rounds. The fastest round
/// is the one that other processes disturbed least.
fn nanoseconds_per_call(mut service: impl Service<Request<()>>) -> u128 {
    let uri = Uri::from_static("/cupo.v1.BookingService/Book");
    let round = |_| {
        let start = Instant::now();
        for _ in 0..CALLS_PER_ROUND {
            let mut request = Request::new(());
            *request.uri_mut() = uri.clone();
            black_box(service.call(black_box(request)).now_or_never());
        }
        (start.elapsed() / CALLS_PER_ROUND).as_nanos()
    };
    (0..BENCHMARK_ROUNDS).map(round).min().unwrap_or_default()
}

fn main() {
    let empty = service_fn(|_: Request<()>| future::ok::<_, Infallible>(Response::new(())));
    let bare = nanoseconds_per_call(empty);
    let counted = nanoseconds_per_call(MetricsLayer(Arc::default()).layer(empty));
    println!("an empty call: {bare} ns; counted: {counted} ns");
    println!("counting adds {} ns to a call", counted.saturating_sub(bare));
}
