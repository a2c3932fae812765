//! The facility's capacity stream.

use super::mirror::Mirror;
use crate::context::{Interruption, opening_request};
use crate::limits::PEER_TIMEOUT;
use crate::site::Site;
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::event::Happening;
use api::v1::stream_capacity_response::Message;
use api::v1::{CapacityItem, StreamCapacityRequest, StreamCapacityResponse};
use client::{Attempt, Session};
use std::ops::Range;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout_at};
use tokio_stream::wrappers::UnboundedReceiverStream;
use tonic::{Status, Streaming};

pub struct Stream {
    /// Holds at most one message, because the next is sent only after the outcomes of the last.
    requests: mpsc::UnboundedSender<StreamCapacityRequest>,
    responses: Streaming<StreamCapacityResponse>,
    last_sequence: u64,
    last_heard: Instant,
}

impl Stream {
    /// Opens the stream, which continues after a revision if one is given.
    async fn connect(
        session: &Session,
        site: &Site,
        resume_after_revision: Option<u64>,
    ) -> Result<Self, Interruption> {
        let open = |attempt: Attempt| {
            let (requests, queue) = mpsc::unbounded_channel();
            // The queue's receiver exists, so sending cannot fail.
            let _ = requests.send(StreamCapacityRequest {
                resume_after_revision,
                ..opening_request(site, session)
            });
            let request = attempt.streaming_request(UnboundedReceiverStream::new(queue));
            async move {
                let mut client = CapacityServiceClient::new(attempt.channel);
                let response = client.stream_capacity(request).await?;
                Ok::<_, Status>(response.map(|responses| (requests, responses)))
            }
        };
        let (requests, responses) = session.open_stream(open).await?;
        Ok(Self { requests, responses, last_sequence: 0, last_heard: Instant::now() })
    }

    /// Returns the blocks after one revision, up to another, or `None` if they are not retained.
    pub async fn read_blocks(
        session: &Session,
        site: &Site,
        after: u64,
        last: u64,
    ) -> Result<Option<Vec<(u64, Range<u64>)>>, Interruption> {
        let mut stream = Self::connect(session, site, Some(after)).await?;
        let mut past = Mirror::default();
        while past.revision < last {
            match stream.receive(session).await? {
                Some(Message::Live(_)) => return Ok(None),
                Some(Message::Bookmark(bookmark)) => past.revision = bookmark.revision,
                Some(Message::Events(batch)) => {
                    for event in batch.events.iter().filter(|event| event.revision <= last) {
                        if let Some(Happening::Agenda(change)) = &event.happening {
                            past.apply_agenda_change(change, event.revision);
                        }
                    }
                    past.revision = batch.revision;
                }
                _ => {}
            }
        }
        Ok(Some(past.take_blocks()))
    }

    /// Opens the stream, and reads the facility's live commitments from it.
    pub async fn open(session: &Session, site: &Site) -> Result<(Self, Mirror), Interruption> {
        let mut stream = Self::connect(session, site, None).await?;
        let mut mirror = Mirror::default();
        loop {
            match stream.receive(session).await? {
                Some(Message::Opened(opened)) => mirror = Mirror::new(&opened),
                Some(Message::Live(live)) => {
                    live.commitments.into_iter().for_each(|commitment| mirror.add(commitment));
                    if live.complete {
                        mirror.revision = live.revision;
                        return Ok((stream, mirror));
                    }
                }
                _ => {}
            }
        }
    }

    /// Waits for the next message; `None` is one of a newer release. It is safe to cancel.
    pub async fn receive(&mut self, session: &Session) -> Result<Option<Message>, Interruption> {
        let received = timeout_at(self.last_heard + PEER_TIMEOUT, self.responses.message())
            .await
            .map_err(|_| Interruption("the stream is silent".to_owned()))?;
        let response = received.map_err(|status| session.stream_error(status))?;
        self.last_heard = Instant::now();
        Ok(response.ok_or_else(|| Interruption("the stream ended".to_owned()))?.message)
    }

    /// Sends items. If the stream has ended, `receive` says why.
    pub fn send(&mut self, items: impl Iterator<Item = Item>) {
        let number = |item| {
            self.last_sequence += 1;
            CapacityItem { sequence: self.last_sequence, item: Some(item) }
        };
        let items = items.map(number).collect();
        let _ = self.requests.send(StreamCapacityRequest { items, ..Default::default() });
    }
}
