//! Passes unary calls through tonic as raw bytes. Tonic's call code is generic over the request and
//! response types, so with typed messages it would be compiled again for each method in each
//! calling crate.

use prost::Message;
use prost::bytes::{Buf, BufMut, Bytes};
use std::convert::Infallible;
use tonic::body::Body;
use tonic::client::{Grpc, GrpcService};
use tonic::codec::{BufferSettings, Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::codegen::http::uri::PathAndQuery;
use tonic::codegen::{Body as HttpBody, BoxFuture, StdError, http};
use tonic::server::UnaryService;
use tonic::{Request, Response, Status};

/// The initial size of a call's buffer, which grows to fit its message. Tonic's default of 8 KiB
/// would take two cold pages for each call.
const BUFFER_BYTES: usize = 256;

/// The size at which tonic sends its buffer. A unary call has one message, so any value works.
const FLUSH_BYTES: usize = 32 << 10;

/// The request or response of a unary method. Prost's own methods are generic over the buffer, so
/// every crate that called them would compile each message's codec again.
pub trait Wire {
    /// Encodes the message.
    fn to_bytes(&self) -> Bytes;

    /// Decodes a message.
    ///
    /// # Errors
    /// Fails with INTERNAL, as gRPC specifies, if the bytes are malformed.
    fn from_bytes(bytes: Bytes) -> Result<Self, Status>
    where
        Self: Sized;
}

/// A codec that passes message bytes through unchanged.
struct RawCodec;

impl Codec for RawCodec {
    type Encode = Bytes;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for RawCodec {
    type Item = Bytes;
    type Error = Status;

    fn encode(&mut self, message: Bytes, to: &mut EncodeBuf<'_>) -> Result<(), Status> {
        to.put_slice(&message);
        Ok(())
    }

    fn buffer_settings(&self) -> BufferSettings {
        BufferSettings::new(BUFFER_BYTES, FLUSH_BYTES)
    }
}

impl Decoder for RawCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(from.copy_to_bytes(from.remaining())))
    }

    fn buffer_settings(&self) -> BufferSettings {
        BufferSettings::new(BUFFER_BYTES, FLUSH_BYTES)
    }
}

type ResponseFuture = BoxFuture<Response<Bytes>, Status>;

/// A type-erased server method, for one call.
struct Method(Option<Box<dyn FnOnce(Request<Bytes>) -> ResponseFuture + Send>>);

impl UnaryService<Bytes> for Method {
    type Response = Bytes;
    type Future = ResponseFuture;

    fn call(&mut self, request: Request<Bytes>) -> ResponseFuture {
        self.0.take().expect("tonic calls a unary method once")(request)
    }
}

/// Serves one call. The limits are the sizes of the largest request and response.
pub(crate) fn serve<B>(
    request: http::Request<B>,
    (request_max, response_max): (Option<usize>, Option<usize>),
    method: Box<dyn FnOnce(Request<Bytes>) -> ResponseFuture + Send>,
) -> BoxFuture<http::Response<Body>, Infallible>
where
    B: HttpBody<Error: Into<StdError> + Send> + Send + 'static,
{
    Box::pin(async move {
        let mut server = tonic::server::Grpc::new(RawCodec)
            .apply_max_message_size_config(request_max, response_max);
        Ok(server.unary(Method(Some(method)), request).await)
    })
}

/// Makes one call as a client.
pub(crate) async fn send<T>(
    client: &mut Grpc<T>,
    path: &'static str,
    request: Request<Bytes>,
) -> Result<Response<Bytes>, Status>
where
    T: GrpcService<Body, Error: Into<StdError>>,
    T::ResponseBody: HttpBody<Data = Bytes, Error: Into<StdError> + Send> + Send + 'static,
{
    let not_ready = |error: StdError| Status::unknown(format!("Service was not ready: {error}"));
    client.ready().await.map_err(|error| not_ready(error.into()))?;
    client.unary(request, PathAndQuery::from_static(path), RawCodec).await
}

pub(crate) fn encode_request<Q: Wire>(request: Request<Q>) -> Request<Bytes> {
    let (metadata, extensions, message) = request.into_parts();
    Request::from_parts(metadata, extensions, message.to_bytes())
}

pub(crate) fn decode_request<Q: Wire>(request: Request<Bytes>) -> Result<Request<Q>, Status> {
    let (metadata, extensions, bytes) = request.into_parts();
    Ok(Request::from_parts(metadata, extensions, Q::from_bytes(bytes)?))
}

pub(crate) fn encode_response<R: Wire>(
    response: Result<Response<R>, Status>,
) -> Result<Response<Bytes>, Status> {
    let (metadata, message, extensions) = response?.into_parts();
    Ok(Response::from_parts(metadata, message.to_bytes(), extensions))
}

pub(crate) fn decode_response<R: Wire>(
    response: Result<Response<Bytes>, Status>,
) -> Result<Response<R>, Status> {
    let (metadata, bytes, extensions) = response?.into_parts();
    Ok(Response::from_parts(metadata, R::from_bytes(bytes)?, extensions))
}

pub(crate) fn decode_message<M: Message + Default>(bytes: Bytes) -> Result<M, Status> {
    M::decode(bytes).map_err(|error| Status::internal(error.to_string()))
}
