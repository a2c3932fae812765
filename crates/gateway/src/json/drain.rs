//! Discards the unread body of a rejected HTTP/2 request.
//!
//! Dropping such a body resets its stream, and clients such as curl then report a transport error
//! instead of the response. HTTP/1 has the same problem, which `connections::linger` solves.

use crate::limits::{LINGER_IDLE_TIMEOUT, LINGER_TIMEOUT};
use axum::body::HttpBody;
use futures::FutureExt;
use futures::stream;
use http_body_util::{BodyExt, StreamBody};
use tokio::runtime::Handle;
use tokio::time::timeout;
use tonic::body::Body;

/// Wraps a body so that, when it is dropped early, its remainder is read for a limited time.
pub(super) fn drain_on_drop(body: Body) -> Body {
    if body.is_end_stream() {
        return body;
    }
    Body::new(StreamBody::new(stream::unfold(UnreadBody(body), |mut unread| async move {
        Some((unread.0.frame().await?, unread))
    })))
}

struct UnreadBody(Body);

impl Drop for UnreadBody {
    fn drop(&mut self) {
        let mut body = std::mem::take(&mut self.0);
        if let Ok(runtime) = Handle::try_current()
            && !body.is_end_stream()
        {
            runtime.spawn(
                timeout(LINGER_TIMEOUT, async move {
                    while let Ok(Some(Ok(_))) = timeout(LINGER_IDLE_TIMEOUT, body.frame()).await {}
                })
                .boxed(),
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::StreamExt;
    use prost::bytes::Bytes;
    use std::convert::Infallible;

    #[tokio::test]
    async fn dropped_body_is_read_to_its_end() {
        let (sender, mut read) = tokio::sync::mpsc::unbounded_channel();
        let chunks = stream::iter(0..3).map(move |chunk| {
            sender.send(chunk).expect("the test is waiting");
            Ok::<_, Infallible>(Bytes::from_static(b"chunk"))
        });
        drop(drain_on_drop(Body::new(axum::body::Body::from_stream(chunks))));
        for expected in [Some(0), Some(1), Some(2), None] {
            assert_eq!(read.recv().await, expected);
        }
    }
}
