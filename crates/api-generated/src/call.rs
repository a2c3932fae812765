//! Unary calls whose request is already encoded.
//!
//! A front end makes hundreds of calls. It sends them all through one [`Caller`], so that a call
//! site compiles neither a transport nor a codec of its own.

use crate::unary::{self, Wire};
use prost::bytes::Bytes;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use tonic::body::Body;
use tonic::client::{Grpc, GrpcService};
use tonic::codegen::StdError;
use tonic::{Request, Response, Status};

/// The transport of a client that only describes calls: each of its methods returns a [`Call`].
#[derive(Debug)]
pub enum Unsent {}

/// A method and its encoded request.
#[derive(Clone, Debug)]
pub struct RawCall {
    path: &'static str,
    message: Bytes,
}

impl RawCall {
    /// Sends the call once, with the metadata and extensions of `request`.
    ///
    /// # Errors
    /// Fails if the transport fails or the server rejects the call.
    pub async fn send<T>(&self, service: T, request: Request<()>) -> Result<Response<Bytes>, Status>
    where
        T: GrpcService<Body, ResponseBody = Body, Error: Into<StdError>>,
    {
        let request = request.map(|()| self.message.clone());
        unary::send(&mut Grpc::new(service), self.path, request).await
    }
}

/// A call whose response is an `R`.
#[derive(Clone, Debug)]
pub struct Call<R> {
    /// The call without its type.
    pub raw: RawCall,
    response: PhantomData<fn() -> R>,
}

impl<R> Call<R> {
    pub(crate) fn new(path: &'static str, request: &dyn Wire) -> Self {
        Self { raw: RawCall { path, message: request.to_bytes() }, response: PhantomData }
    }

    /// Sends the call.
    pub fn send<E>(self, caller: &dyn Caller<Error = E>) -> Reply<'_, R, E> {
        Reply::new(caller, caller.send_raw(self.raw))
    }
}

/// The future of an encoded response.
pub type RawReply<'a, E> = Pin<Box<dyn Future<Output = Result<Bytes, E>> + Send + 'a>>;

/// Sends calls with a front end's transport and credentials.
pub trait Caller: Sync {
    /// The front end's error.
    type Error;

    /// Sends a call.
    fn send_raw(&self, call: RawCall) -> RawReply<'_, Self::Error>;

    /// Converts the status of a response that cannot be decoded.
    fn decode_error(&self, status: Status) -> Self::Error;
}

/// The future of a call's response.
#[must_use = "a call is sent only if it is awaited"]
pub struct Reply<'a, R, E> {
    caller: &'a dyn Caller<Error = E>,
    raw: RawReply<'a, E>,
    response: PhantomData<fn() -> R>,
}

impl<'a, R, E> Reply<'a, R, E> {
    /// Decodes the output of `raw`.
    pub fn new(caller: &'a dyn Caller<Error = E>, raw: RawReply<'a, E>) -> Self {
        Self { caller, raw, response: PhantomData }
    }
}

impl<R: Wire, E> Future for Reply<'_, R, E> {
    type Output = Result<R, E>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        Poll::Ready(match ready!(self.raw.as_mut().poll(context)) {
            Ok(bytes) => R::from_bytes(bytes).map_err(|status| self.caller.decode_error(status)),
            Err(error) => Err(error),
        })
    }
}
