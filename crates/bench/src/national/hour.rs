//! The changes of the day's busiest hour, and the bytes that the next checkpoint writes for them.
//! The shares follow the traffic in `cluster/docs/limits.md`.

use super::NationalCluster;
use crate::generated::patients::consenting_person;
use crate::results::report;
use crate::test_bed::SEED;
use crate::visitors::Visitors;
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::person_reference::Person;
use demo::DemoError;
use demo::people::OPERATOR;
use futures::{StreamExt, TryStreamExt, stream};
use ledger::model::{CommitmentId, PersonId};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::io;
use std::time::Duration;
use synthetic::SeededRng;
use tonic::{Code, Status};
use uuid::Uuid;

/// The hour has a tenth of a day's visits. For each, one booking ends and another is made.
const PEOPLE_PER_VISIT: u32 = 1_000;
/// Assumed: one visit in ten changes the patient's details.
const VISITS_PER_EDIT: u32 = 10;

const CONCURRENT_CALLS: usize = 32;
const BOOKING_ROUND: Duration = Duration::from_millis(200);

/// The size of each file in the checkpoint directory.
type Files = BTreeMap<OsString, u64>;

impl NationalCluster<'_> {
    /// Sends the hour's changes as fast as the node takes them.
    pub(super) async fn send_an_hours_traffic(&self) -> Result<(), DemoError> {
        let country = self.args.country;
        let visits = (country.people / PEOPLE_PER_VISIT).min(country.bookings);
        let mut rng = SeededRng::new(SEED, 4);

        let ids: BTreeSet<_> = (0..visits).map(|_| rng.below(country.bookings)).collect();
        let calls = stream::iter(ids).map(|id| self.cancel(CommitmentId(id.into())));
        let results: Vec<_> = calls.buffer_unordered(CONCURRENT_CALLS).try_collect().await?;
        let ended = results.into_iter().filter(|has_ended| *has_ended).count();

        let edits = visits / VISITS_PER_EDIT;
        let patients = (0..edits).map(|_| consenting_person(&mut rng, country.people));
        let calls = stream::iter(patients).map(|person| self.change_postcode(person));
        calls.buffer_unordered(CONCURRENT_CALLS).try_collect::<()>().await?;

        let mut booked = 0;
        while booked < u64::from(visits) {
            let round = self.rounds.replace(self.rounds.get() + 1);
            let visitors = Visitors::new(&self.places, self.now, round);
            let [_, bookings] = visitors
                .with_population(country.people)
                .run_closed_loop(&self.addresses[..1], CONCURRENT_CALLS as u32, BOOKING_ROUND)
                .await?;
            if bookings.operations == 0 {
                return Err(io::Error::other("no booking succeeds; raise --facilities").into());
            }
            booked += bookings.operations;
        }

        report(&json!({
            "measurement": "hour", "ended": ended, "booked": booked, "edits": edits,
        }));
        Ok(())
    }

    /// Returns `false` if the ID is that of a hold, or of a booking that has ended.
    async fn cancel(&self, booking: CommitmentId) -> Result<bool, Status> {
        let request = v1::CancelBookingRequest {
            name: format!("bookings/{booking}"),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        match BookingServiceClient::new(self.first.channel(0)).cancel_booking(request).await {
            Ok(_) => Ok(true),
            Err(status) if status.code() == Code::FailedPrecondition => Ok(false),
            Err(status) => Err(status),
        }
    }

    async fn change_postcode(&self, person: PersonId) -> Result<(), Status> {
        let number = Person::Number(person.key().to_be_bytes().to_vec().into());
        let request = v1::PutPersonDetailsRequest {
            person: Some(v1::PersonReference { person: Some(number), ..Default::default() }),
            details: Some(v1::PersonDetails { postcode: "68000".into(), ..Default::default() }),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        DetailsServiceClient::new(self.first.channel(0)).put_person_details(request).await.map(drop)
    }

    pub(super) fn checkpoint_files(&self) -> io::Result<Files> {
        let entries = std::fs::read_dir(self.layout.nodes()[0].data.join("checkpoints"))?;
        let describe = |entry: std::fs::DirEntry| Ok((entry.file_name(), entry.metadata()?.len()));
        entries.map(|entry| describe(entry?)).collect()
    }

    /// Reports the size of the first checkpoint, and that of the files written since.
    pub(super) fn report_checkpoint_size(&self, before: &Files) -> io::Result<()> {
        let mut new = self.checkpoint_files()?;
        new.retain(|name, _| !before.contains_key(name));

        let megabytes = |files: &Files| (files.values().sum::<u64>() / 100_000) as f64 / 10.0;
        report(&json!({
            "measurement": "checkpoint-size",
            "megabytes": megabytes(before),
            "written_megabytes": megabytes(&new),
        }));
        Ok(())
    }
}
