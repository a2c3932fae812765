//! The echo server: a baseline for the cost of gRPC itself on this machine.
//!
//! It responds to `Book`, `StreamBookings` and `Verify` with messages of realistic size, and does
//! no work. The ratio of real bookings to this baseline shows the cost of consensus, storage and
//! business rules.

use api::v1::{
    BookRequest, Grant, GrantResponse, Outcome, Standing, StreamBookingsRequest,
    StreamBookingsResponse, VerifyRequest, VerifyResponse,
};
use bytes::Bytes;
use futures::Stream;
use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use tokio::net::TcpListener;
use tokio_stream::StreamExt;
use tokio_stream::wrappers::TcpListenerStream;
use tonic::body::Body;
use tonic::codegen::http::{Request as HttpRequest, Response as HttpResponse};
use tonic::codegen::{BoxFuture, Service};
use tonic::server::{Grpc, NamedService};
use tonic::transport::Server;
use tonic::{Request, Response, Status, Streaming};
use tonic_prost::ProstCodec;
use tower::service_fn;

/// Serves until the process ends. Prints the listen address as one line on stdout.
///
/// # Errors
/// Fails if the address cannot be bound.
pub async fn serve(listen: SocketAddr) -> io::Result<()> {
    let listener = TcpListener::bind(listen).await?;
    println!("{}", listener.local_addr()?);
    let connections = TcpListenerStream::new(listener).map(|connection| {
        // Without `TCP_NODELAY`, a response waits for the ACK of the previous one.
        connection.and_then(|stream| stream.set_nodelay(true).map(|()| stream))
    });
    let server = Server::builder().add_service(EchoBookings).add_service(EchoPeople);
    server.serve_with_incoming(connections).await.map_err(io::Error::other)
}

/// A stub of `BookingService` that responds without doing any work, as a baseline.
#[derive(Clone, Copy, Debug)]
struct EchoBookings;

impl NamedService for EchoBookings {
    const NAME: &'static str = "cupo.v1.BookingService";
}

impl Service<HttpRequest<Body>> for EchoBookings {
    type Response = HttpResponse<Body>;
    type Error = Infallible;
    type Future = BoxFuture<Self::Response, Self::Error>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: HttpRequest<Body>) -> Self::Future {
        Box::pin(async move {
            Ok(match request.uri().path() {
                "/cupo.v1.BookingService/Book" => {
                    Grpc::new(ProstCodec::default()).unary(service_fn(book), request).await
                }
                "/cupo.v1.BookingService/StreamBookings" => {
                    Grpc::new(ProstCodec::default()).streaming(service_fn(stream), request).await
                }
                _ => {
                    Status::unimplemented("the echo server implements only Book and StreamBookings")
                        .into_http()
                }
            })
        })
    }
}

/// A stub of `PeopleService` that responds without doing any work, as a baseline.
#[derive(Clone, Copy, Debug)]
struct EchoPeople;

impl NamedService for EchoPeople {
    const NAME: &'static str = "cupo.v1.PeopleService";
}

impl Service<HttpRequest<Body>> for EchoPeople {
    type Response = HttpResponse<Body>;
    type Error = Infallible;
    type Future = BoxFuture<Self::Response, Self::Error>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: HttpRequest<Body>) -> Self::Future {
        Box::pin(async move {
            Ok(match request.uri().path() {
                "/cupo.v1.PeopleService/Verify" => {
                    Grpc::new(ProstCodec::default()).unary(service_fn(verify), request).await
                }
                _ => Status::unimplemented("the echo server implements only Verify").into_http(),
            })
        })
    }
}

async fn verify(request: Request<VerifyRequest>) -> Result<Response<VerifyResponse>, Status> {
    Ok(Response::new(VerifyResponse {
        standing: Standing::Registered.into(),
        permitted: true,
        since_date: "2020-01-01".to_owned(),
        institution_codes: vec![request.into_inner().institution_code],
        number: unregistered_person(1, 2),
        revision: 1_234_567,
        staleness_milliseconds: 12,
        ..VerifyResponse::default()
    }))
}

async fn book(request: Request<BookRequest>) -> Result<Response<GrantResponse>, Status> {
    let message = request.into_inner();
    let first = message.legs.first().and_then(|leg| leg.candidates.first());
    let place_number = match first.and_then(|place| place.place.as_ref()) {
        Some(api::v1::place::Place::Number(number)) => *number,
        _ => 0,
    };
    let grant = Grant {
        name: "bookings/1234567".to_owned(),
        id: 1_234_567,
        choice: 0,
        place: "facilities/OCIMB000123/slots/12345-67".to_owned(),
        place_number,
    };
    Ok(Response::new(GrantResponse {
        grants: vec![grant],
        fencing: 1_234_567,
        revision: 1_234_567,
        expire_time: None,
        in_the_way: Vec::new(),
        bookings: Vec::new(),
        summary_omitted: false,
        suggested_pathways: Vec::new(),
    }))
}

async fn stream(
    request: Request<Streaming<StreamBookingsRequest>>,
) -> Result<Response<impl Stream<Item = Result<StreamBookingsResponse, Status>> + Send>, Status> {
    let responses = request.into_inner().map(|message| {
        let message = message?;
        let outcome = Outcome {
            revision: 1_234_567,
            commitment: Some(1_234_567),
            fencing: 1_234_567,
            ..Outcome::default()
        };
        Ok::<_, Status>(StreamBookingsResponse {
            first_sequence: message.first_sequence,
            outcomes: vec![outcome; message.operations.len()],
            ..StreamBookingsResponse::default()
        })
    });
    Ok(Response::new(responses))
}

/// Returns an unregistered person number that is unique for each `worker` and `number`.
#[must_use]
pub fn unregistered_person(worker: u64, number: u64) -> Bytes {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&(worker + 1).to_be_bytes());
    bytes[8..].copy_from_slice(&number.to_be_bytes());
    Bytes::copy_from_slice(&bytes)
}
