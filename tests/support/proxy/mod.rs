//! A proxy between the nodes that can delay, block, throttle or reset their connections.
//!
//! Members know each other by proxy addresses. The proxy identifies the calling node, so each of
//! the six directed links has its own condition and a partition can be one-way.

mod caller;
mod link;
mod pump;

pub use link::Links;

use super::Cluster;
use pump::End;
use std::net::{Ipv4Addr, SocketAddr};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

/// A running proxy. Dropping it closes all connections.
pub struct Proxy {
    /// The conditions of all links.
    pub links: Links,
    _listeners: JoinSet<()>,
}

impl Proxy {
    /// Listens on the addresses by which the cluster's members know each other. The nodes must be
    /// running.
    pub async fn before(cluster: &Cluster, seed: u64) -> Self {
        let links = Links::new(cluster.nodes.len(), seed);
        let processes: Vec<u32> = cluster.nodes.iter().map(|node| node.process()).collect();
        let mut listeners = JoinSet::new();
        for to in 0..cluster.nodes.len() {
            let (behind, real) = (cluster.peer_port_behind(to), cluster.peer_port(to));
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, behind)).await;
            let listener = listener.expect("the proxy port is free");
            let (processes, links) = (processes.clone(), links.clone());
            listeners.spawn(listen(listener, real, to, processes, links));
        }
        Self { links, _listeners: listeners }
    }
}

/// Accepts connections to one node. They are closed when this task ends.
async fn listen(listener: TcpListener, real: u16, to: usize, processes: Vec<u32>, links: Links) {
    let mut under_way = JoinSet::new();
    loop {
        let (near, peer) = listener.accept().await.expect("accept succeeds");
        let here = listener.local_addr().expect("the listener is bound");
        // Skip the connection if the caller has already exited.
        let Some(from) = caller::find(peer, here, &processes) else { continue };
        let links = links.clone();
        under_way.spawn(async move {
            let real = SocketAddr::from((Ipv4Addr::LOCALHOST, real));
            links.passable(from, to).await;
            let Ok(far) = TcpStream::connect(real).await else { return };
            carry(near, far, from, to, links).await;
        });
        while under_way.try_join_next().is_some() {}
    }
}

/// Relays bytes in both directions until both are closed or the connection is reset.
async fn carry(near: TcpStream, far: TcpStream, from: usize, to: usize, links: Links) {
    for end in [&near, &far] {
        // Only the link's condition should add delay, not Nagle's algorithm.
        drop(end.set_nodelay(true));
    }
    let (mut near_in, mut near_out) = near.into_split();
    let (mut far_in, mut far_out) = far.into_split();
    let torn = {
        let up = pump::run(&mut near_in, &mut far_out, links.link(from, to));
        let down = pump::run(&mut far_in, &mut near_out, links.link(to, from));
        tokio::pin!(up, down);
        // After a clean close of one direction, the other continues. A reset ends both.
        tokio::select! {
            end = &mut up => end == End::Torn || down.await == End::Torn,
            end = &mut down => end == End::Torn || up.await == End::Torn,
        }
    };
    if torn {
        // A zero linger time makes the close send RST instead of FIN.
        for end in [&near_out, &far_out] {
            drop(end.as_ref().set_zero_linger());
        }
    }
}
