//! Describes the calls that a [`Session`](crate::Session) retries on one server after another.

/// Encodes a unary call. Every attempt sends the same bytes, and so the same request ID.
///
/// ```text
/// session.read(call!(CatalogueServiceClient::get_facility, request)).await
/// ```
#[macro_export]
macro_rules! call {
    ($client:ident :: $rpc:ident, $request:expr) => {
        <$client<api::Unsent>>::$rpc(&$request)
    };
}

/// Returns an [`api::Pager`] for a list RPC.
#[macro_export]
macro_rules! pages {
    ($client:ident :: $rpc:ident, $request:expr) => {
        api::Pager::new(<$client<api::Unsent>>::$rpc, $request)
    };
}

/// Builds the closure with which [`Session::open_stream`](crate::Session::open_stream) opens a
/// stream of responses.
#[macro_export]
macro_rules! stream {
    ($client:ident :: $rpc:ident, $request:ident) => {
        |attempt: $crate::Attempt| {
            let request = attempt.streaming_request($request.clone());
            async move { $client::new(attempt.channel).$rpc(request).await }
        }
    };
}
