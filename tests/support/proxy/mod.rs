//! A proxy between the nodes that can delay, block, throttle or reset their connections.
//!
//! Members know each other by proxy addresses. The proxy identifies the calling node, so each of
//! the six directed links has its own condition and a partition can be one-way.

mod caller;
mod link;
mod pump;

pub use link::Links;

use super::Cluster;
use pump::PumpExit;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

/// A running proxy. Dropping it closes all connections.
pub struct Proxy {
    /// The faults applied to each link between two nodes.
    pub links: Links,
    pids: Arc<[AtomicU32]>,
    _listeners: JoinSet<()>,
}

impl Proxy {
    /// Listens on the addresses by which the cluster's members know each other. The nodes must be
    /// running.
    pub async fn start(cluster: &Cluster, seed: u64) -> Self {
        let links = Links::new(cluster.nodes.len(), seed);
        let pids: Arc<[_]> = cluster.nodes.iter().map(|node| AtomicU32::new(node.pid())).collect();
        let mut listeners = JoinSet::new();
        for to in 0..cluster.nodes.len() {
            let proxy_port = cluster.proxy_peer_port(to);
            let target = cluster.peer_port(to);
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, proxy_port))
                .await
                .expect("the proxy port is free");
            let pids = pids.clone();
            let links = links.clone();
            listeners.spawn(listen(listener, target, to, pids, links));
        }
        Self { links, pids, _listeners: listeners }
    }

    /// Records the process of a node that was restarted, so that its connections are accepted.
    pub fn set_pid(&self, index: usize, pid: u32) {
        self.pids[index].store(pid, Ordering::Relaxed);
    }
}

/// Accepts connections to one node. They are closed when this task ends.
async fn listen(
    listener: TcpListener,
    target: u16,
    to: usize,
    pids: Arc<[AtomicU32]>,
    links: Links,
) {
    let mut connections = JoinSet::new();
    loop {
        let (inbound, peer) = listener.accept().await.expect("accept succeeds");
        let local = listener.local_addr().expect("the listener is bound");
        let pids: Vec<u32> = pids.iter().map(|pid| pid.load(Ordering::Relaxed)).collect();
        // Skip the connection if the caller has already exited.
        let Some(from) = caller::find_process_index(peer, local, &pids) else { continue };
        let links = links.clone();
        connections.spawn(async move {
            let target = SocketAddr::from((Ipv4Addr::LOCALHOST, target));
            links.wait_until_unblocked(from, to).await;
            let Ok(outbound) = TcpStream::connect(target).await else { return };
            relay(inbound, outbound, from, to, links).await;
        });
        while connections.try_join_next().is_some() {}
    }
}

/// Relays bytes in both directions until both are closed or the connection is reset.
async fn relay(inbound: TcpStream, outbound: TcpStream, from: usize, to: usize, links: Links) {
    for end in [&inbound, &outbound] {
        // Disable Nagle's algorithm, so that the only delay is the one that the test injects.
        drop(end.set_nodelay(true));
    }
    let (mut inbound_read, mut inbound_write) = inbound.into_split();
    let (mut outbound_read, mut outbound_write) = outbound.into_split();
    let was_reset = {
        let up = pump::run(&mut inbound_read, &mut outbound_write, links.link(from, to));
        let down = pump::run(&mut outbound_read, &mut inbound_write, links.link(to, from));
        tokio::pin!(up, down);
        // After a clean close of one direction, the other continues. A reset ends both.
        tokio::select! {
            end = &mut up => end == PumpExit::Reset || down.await == PumpExit::Reset,
            end = &mut down => end == PumpExit::Reset || up.await == PumpExit::Reset,
        }
    };
    if was_reset {
        // A zero linger time makes the close send RST instead of FIN.
        for end in [&inbound_write, &outbound_write] {
            drop(end.as_ref().set_zero_linger());
        }
    }
}
