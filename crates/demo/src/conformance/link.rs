//! The network between the client and the cluster: a TCP proxy that fails on request.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use tokio::io::{copy, copy_bidirectional, sink};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

/// What the link does with connections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// Forwards new ones to the node at this address.
    To(String),
    /// Keeps delivering the cluster's messages, but discards the client's.
    LoseRequests,
    /// Closes them all.
    Cut,
}

/// The proxy. It stops when it is dropped.
pub struct Link {
    address: SocketAddr,
    route: watch::Sender<Route>,
    _listener: JoinSet<()>,
}

impl Link {
    /// Listens on a free loopback port. The link is cut at first.
    pub async fn listen() -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let (route, routes) = watch::channel(Route::Cut);

        let mut task = JoinSet::new();
        task.spawn(async move {
            loop {
                // After any failure the client's connection closes, and the client tries again.
                if let Ok((client, _)) = listener.accept().await {
                    tokio::spawn(forward(client, routes.clone()));
                }
            }
        });
        Ok(Self { address, route, _listener: task })
    }

    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Changes the route. Only [`Route::LoseRequests`] keeps the open connections.
    pub fn set(&self, route: Route) {
        self.route.send_replace(route);
    }
}

async fn forward(mut client: TcpStream, mut routes: watch::Receiver<Route>) -> io::Result<()> {
    let Route::To(address) = routes.borrow_and_update().clone() else { return Ok(()) };
    let mut node = TcpStream::connect(address).await?;
    client.set_nodelay(true)?;
    node.set_nodelay(true)?;

    tokio::select! {
        biased;
        _ = routes.changed() => {}
        ended = copy_bidirectional(&mut client, &mut node) => return ended.map(drop),
    }
    if *routes.borrow_and_update() != Route::LoseRequests {
        return Ok(());
    }

    let (mut requests, mut responses) = client.split();
    let mut nowhere = sink();
    tokio::select! {
        _ = routes.changed() => Ok(()),
        ended = copy(&mut requests, &mut nowhere) => ended.map(drop),
        ended = copy(&mut node, &mut responses) => ended.map(drop),
    }
}
