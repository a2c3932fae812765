//! Measures a follower that has fallen so far behind that it needs the leader's checkpoint.

use super::{LOAD_TIMEOUT, NationalCluster};
use crate::limits::PEOPLE_MAX;
use crate::people::{curp_reference, fictitious_curp};
use crate::processes::{memory_megabytes_of, process_id, reset_peak_memory, send_signal};
use crate::registry::save_checkpoint;
use crate::results::report;
use api::v1;
use api::v1::people_service_client::PeopleServiceClient;
use demo::bootstrap::fetch_status;
use demo::people::OPERATOR;
use demo::{Connections, DemoError};
use replica::CheckpointPolicy;
use rustix::process::Signal;
use serde_json::json;
use std::io;
use std::time::Duration;
use uuid::Uuid;

/// The entries beyond those that the log retains. A paused process still receives a few.
const EXTRA_ENTRIES: u64 = 500;

const POLL_INTERVAL: Duration = Duration::from_millis(200);

impl NationalCluster<'_> {
    /// Pauses the third node until the others have purged their logs. Reports its memory before,
    /// during and after its install of a checkpoint.
    pub(super) async fn measure_install(&self) -> Result<(), DemoError> {
        let process = process_id(self.servers, 3)?;
        let before = memory_megabytes_of(process);

        send_signal(process, Signal::STOP)?;
        let revision = self.purge_logs().await?;
        if before.is_some() {
            reset_peak_memory(process)?;
        }
        send_signal(process, Signal::CONT)?;

        let follower = Connections::new(&self.addresses[2..], 1)?;
        let caught_up = wait_for_revision(&follower, revision);
        self.run_load("install", &self.addresses[..2], caught_up).await?;

        let after = memory_megabytes_of(process);
        report(&json!({
            "measurement": "install-memory",
            "megabytes_before": before.map(|[resident, _]| resident),
            "peak_megabytes": after.map(|[_, peak]| peak),
            "megabytes_after": after.map(|[resident, _]| resident),
        }));
        Ok(())
    }

    /// Appends more entries than a log retains, and makes the first two nodes write a checkpoint.
    /// Returns the last entry's revision.
    async fn purge_logs(&self) -> Result<u64, DemoError> {
        let mut client = PeopleServiceClient::new(self.first.channel(0));
        let mut revision = 0;
        for number in 0..CheckpointPolicy::default().retained_entries + EXTRA_ENTRIES {
            let request = v1::RegisterPersonRequest {
                person: Some(curp_reference(&fictitious_curp(PEOPLE_MAX - 1 - number as u32))),
                author: Some(OPERATOR),
                request_id: Uuid::now_v7().to_string(),
                ..Default::default()
            };
            revision = client.register_person(request).await?.into_inner().revision;
        }

        let second = Connections::new(&self.addresses[1..2], 1)?;
        tokio::try_join!(save_checkpoint(&self.first), save_checkpoint(&second))?;
        Ok(revision)
    }
}

async fn wait_for_revision(node: &Connections, revision: u64) -> Result<(), DemoError> {
    let reached = async {
        while !fetch_status(&node.channel(0)).await.is_ok_and(|it| it.revision >= revision) {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    let result = tokio::time::timeout(LOAD_TIMEOUT, reached).await;
    Ok(result.map_err(|_| io::Error::other("node 3 did not catch up"))?)
}
