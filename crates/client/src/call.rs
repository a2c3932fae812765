//! Wraps an RPC so that a session can retry it on one server after another.

/// Builds the closure that a [`Session`](crate::Session) runs on each server. The closure calls the
/// RPC with a clone of the request. The request must be a variable, so that every attempt has the
/// same request ID. For a stream, which has no deadline, pass `streaming_request` as a third
/// argument.
///
/// ```text
/// session.read(call!(CatalogueServiceClient::get_facility, request)).await
/// ```
#[macro_export]
macro_rules! call {
    ($client:ident :: $rpc:ident, $request:ident) => {
        $crate::call!($client::$rpc, $request, request)
    };
    ($client:ident :: $rpc:ident, $request:ident, $how:ident) => {
        |asked: $crate::Attempt| {
            let request = asked.$how($request.clone());
            async move { $client::new(asked.channel).$rpc(request).await }
        }
    };
}
