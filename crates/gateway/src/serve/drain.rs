//! Moves a drained node's clients to other nodes.
//!
//! A drained node still serves the calls that reach it. It marks its responses, for clients that
//! know other nodes, and gracefully closes its connections, for clients behind a load balancer.
//!
//! tonic closes connections gracefully only when their server shuts down. Connections are therefore
//! served by a succession of servers, and a drained node keeps replacing the one that gets the new
//! connections.

use crate::connections::Connection;
use crate::json::ProtocolRouter;
use crate::limits::DRAINED_RECONNECT_INTERVAL;
use futures::channel::mpsc;
use futures::stream::{FuturesUnordered, Stream, StreamExt};
use replica::Replica;
use std::future::{Future, pending};
use std::io;
use std::pin::pin;
use tokio::time::MissedTickBehavior;
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Response};
use tonic::transport::{Error, Server};
use tower::util::MapResponse;

/// Serves the connections until `stopped` completes, then closes them gracefully.
pub(crate) async fn serve(
    replica: &Replica,
    server: Server,
    router: ProtocolRouter,
    incoming: impl Stream<Item = io::Result<Connection>>,
    stopped: impl Future<Output = ()>,
) -> Result<(), Error> {
    let node = replica.clone();
    let service = MapResponse::new(router, move |mut response: Response<Body>| {
        if node.is_drained() {
            response.headers_mut().insert(api::DRAINED_HEADER, HeaderValue::from_static("true"));
        }
        response
    });
    // A server shuts down when the sender of its connections is dropped.
    let start_server = move || {
        let (sender, connections) = mpsc::unbounded();
        let server = server.clone();
        (sender, server.serve_with_incoming_shutdown(service.clone(), connections, pending()))
    };
    let (mut current, first) = start_server();
    let mut servers = FuturesUnordered::from_iter([first]);
    let mut previous = None;
    let mut ticks = tokio::time::interval(DRAINED_RECONNECT_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut incoming = Box::pin(incoming);
    let mut stopped = pin!(stopped);
    loop {
        tokio::select! {
            () = &mut stopped => break,
            Some(served) = servers.next() => served?,
            connection = incoming.next() => match connection {
                Some(connection) => drop(current.unbounded_send(connection)),
                None => break,
            },
            _ = ticks.tick() => {
                drop(previous.take());
                if replica.is_drained() {
                    let (sender, next) = start_server();
                    servers.push(next);
                    previous = Some(std::mem::replace(&mut current, sender));
                }
            }
        }
    }
    drop((incoming, current, previous));
    while let Some(served) = servers.next().await {
        served?;
    }
    Ok(())
}
