//! Copies bytes in one direction of a proxied connection, applying the link's faults.

use super::link::Link;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::mpsc;
use tokio::time::Instant;

/// Maximum chunk size in bytes.
const CHUNK_BYTES: usize = 16 << 10;

/// Maximum number of chunks in flight. Beyond it, the sender gets backpressure.
const CHUNKS_MAX: usize = 64;

/// How one direction of a proxied connection ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PumpExit {
    /// The sender closed its side of the connection cleanly.
    Closed,
    /// The connection was reset or broke.
    Reset,
}

/// A chunk of bytes and its delivery time.
struct Chunk {
    bytes: Vec<u8>,
    due: Instant,
}

/// Copies all bytes from `from` to `to`.
pub(super) async fn run(from: &mut OwnedReadHalf, to: &mut OwnedWriteHalf, link: Link) -> PumpExit {
    let (send, receive) = mpsc::channel(CHUNKS_MAX);
    let reading = read(from, send, link.clone());
    let writing = write(receive, to, link);
    tokio::pin!(writing);
    tokio::select! {
        () = reading => writing.await,
        end = &mut writing => end,
    }
}

/// Reads chunks until the end of the stream.
async fn read(from: &mut OwnedReadHalf, send: mpsc::Sender<Chunk>, link: Link) {
    let mut bytes = vec![0; CHUNK_BYTES];
    while let Ok(count @ 1..) = from.read(&mut bytes).await {
        let chunk = Chunk { bytes: bytes[..count].to_vec(), due: Instant::now() + link.delay() };
        if send.send(chunk).await.is_err() {
            return;
        }
    }
}

/// Writes chunks in order, each once it is due and the link is unblocked.
async fn write(
    mut receive: mpsc::Receiver<Chunk>,
    to: &mut OwnedWriteHalf,
    mut link: Link,
) -> PumpExit {
    loop {
        let chunk = tokio::select! {
            () = link.wait_for_reset() => return PumpExit::Reset,
            chunk = receive.recv() => chunk,
        };
        link.wait_until_unblocked().await;
        let Some(Chunk { bytes, due }) = chunk else {
            drop(to.shutdown().await);
            return PumpExit::Closed;
        };
        tokio::time::sleep_until(due).await;
        if link.is_reset() {
            // Deliver half of the chunk before the reset.
            drop(to.write_all(&bytes[..bytes.len() / 2]).await);
            return PumpExit::Reset;
        }
        if to.write_all(&bytes).await.is_err() {
            return PumpExit::Reset;
        }
        if let Some(rate) = link.current_faults().bytes_per_second {
            tokio::time::sleep(
                Duration::from_secs(1).mul_f64(bytes.len() as f64 / f64::from(rate)),
            )
            .await;
        }
    }
}
