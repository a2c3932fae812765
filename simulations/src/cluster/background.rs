//! Runs the product's background workers on a simulated node.

use super::counters::{CallResult, Counters};
use super::inbox::Inbox;
use super::night::Carriers;
use super::trace::Trace;
use replica::Replica;
use std::sync::Arc;
use tokio::sync::watch;
use workers::{Executor, Node, Observer, ServiceIndexCache};

/// Runs the workers until the node is killed, and records what they propose.
pub async fn run_workers(
    replica: Replica,
    trace: Trace,
    counters: Counters,
    inbox: Arc<Inbox>,
    carriers: Arc<Carriers>,
) {
    let id = replica.status().node.0;
    let observer: Observer = Box::new(move |commands, result| {
        trace.add_line(format_args!("worker of node {id} proposed {}: {result:?}", commands.len()));
        for (index, command) in commands.iter().enumerate() {
            let outcome = result.as_ref().map(|applied| &applied[index].outcome);
            counters.count_write(
                &command.operation,
                outcome.map_or(CallResult::Unknown, CallResult::classify),
            );
        }
    });
    // Keep the sender alive, because the workers stop if it is dropped. It never sends: a simulated
    // node is aborted, never closed gracefully.
    let (_sender, closing) = watch::channel(false);
    let executor = Executor::Inline;
    let search_index =
        Arc::new(ServiceIndexCache::new(Arc::default(), replica.failures().clone(), executor));
    let clock = replica.clock();
    let observer = Some(observer);
    let node = Node { replica, clock, search_index, executor, closing, observer };
    let messages = async {
        tokio::select! {
            biased;
            () = inbox.closed() => {}
            () = workers::messages::run(&node, Arc::clone(&inbox)) => {}
        }
    };
    let texts = async {
        if carriers.is_open() {
            workers::transfers::run(&node, &*carriers).await;
        }
    };
    tokio::join!(workers::run(&node), messages, texts);
}
