//! Passes unary calls through tonic as raw bytes. Tonic's call code is generic over the request and
//! response types, so with typed messages it would be compiled again for each method in each
//! calling crate.

use prost::Message;
use prost::bytes::{Buf, BufMut, Bytes};
use tonic::codec::{BufferSettings, Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::codegen::BoxFuture;
use tonic::server::UnaryService;
use tonic::{Request, Response, Status};

/// The initial size of a call's buffer, which grows to fit its message. Tonic's default of 8 KiB
/// would take two cold pages for each call.
const BUFFER_BYTES: usize = 256;

/// The size at which tonic sends its buffer. A unary call has one message, so any value works.
const FLUSH_BYTES: usize = 32 << 10;

/// A codec that passes message bytes through unchanged.
pub(crate) struct RawCodec;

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

/// A type-erased server method.
pub(crate) struct Method(Box<dyn FnMut(Request<Bytes>) -> Result<ResponseFuture, Status> + Send>);

impl UnaryService<Bytes> for Method {
    type Response = Bytes;
    type Future = ResponseFuture;

    fn call(&mut self, request: Request<Bytes>) -> ResponseFuture {
        self.0(request).unwrap_or_else(|status| Box::pin(async { Err(status) }))
    }
}

/// Wraps a typed server method so that it takes and returns bytes.
pub(crate) fn method<Q: Message + Default, A: Message + 'static>(
    mut typed: impl UnaryService<Q, Response = A, Future = BoxFuture<Response<A>, Status>>
    + Send
    + 'static,
) -> Method {
    Method(Box::new(move |request| {
        let (metadata, extensions, bytes) = request.into_parts();
        let response =
            typed.call(Request::from_parts(metadata, extensions, decode_message(bytes)?));
        Ok(Box::pin(async { Ok(response.await?.map(encode_message)) }))
    }))
}

/// Decodes the response that a client received.
pub(crate) fn answer<A: Message + Default>(raw: Response<Bytes>) -> Result<Response<A>, Status> {
    let (metadata, bytes, extensions) = raw.into_parts();
    Ok(Response::from_parts(metadata, decode_message(bytes)?, extensions))
}

pub(crate) fn encode_message(message: impl Message) -> Bytes {
    message.encode_to_vec().into()
}

/// Decodes a message. gRPC specifies INTERNAL for messages that cannot be parsed.
fn decode_message<M: Message + Default>(bytes: Bytes) -> Result<M, Status> {
    M::decode(bytes).map_err(|error| Status::internal(error.to_string()))
}
