//! Simulated clerks, who change patients' details and read them from any node's disk.

use super::callers::CallerGroup;
use super::desk::ClientContext;
use super::people::random_person;
use crate::cluster::counters::Activity;
use crate::cluster::country::operator;
use ledger::model::{Author, Detail, DetailField, Encrypted, PersonId};
use ledger::operations::PutDetails;
use ledger::{Operation, View};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::Instant;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

/// The fields to which no message is sent.
const FIELDS: [DetailField; 3] =
    [DetailField::FullName, DetailField::BirthDate, DetailField::Postcode];

/// The values are long, so that corruption of a checkpoint often hits one.
const VALUE_BYTES: usize = 300;

/// The clerks who change details. They are slow, so that most values come from a checkpoint.
pub const CLERKS: CallerGroup =
    CallerGroup { client: 7_000, name: "clerk", pause_millis_max: 1_500, generate: change };

/// Returns a value that shows whose it is, and whether it is intact.
fn value(person: PersonId, field: DetailField, version: u8) -> Encrypted {
    let pattern = [version, field as u8, person.key() as u8];
    Encrypted::new(&pattern.repeat(VALUE_BYTES / pattern.len())).expect("it is within the limit")
}

fn change(view: &View, rng: &mut ChaCha8Rng) -> Option<(Author, Operation)> {
    if !view.stores_details() {
        return None;
    }

    let person = random_person(rng);
    let mut set = Vec::new();
    let mut clear = Vec::new();
    for field in FIELDS {
        match rng.random_range(0..5) {
            0 => clear.push(field),
            1 => {}
            version => set.push(Detail { field, value: value(person, field, version) }),
        }
    }

    let put = PutDetails { person, set, clear, add_only: Vec::new(), age: None };
    Some((operator(), Operation::PutDetails(put)))
}

/// Reads details at random nodes until `until`. A read may fail, but it must not return a value
/// that was not written.
pub async fn read_details(context: ClientContext, mut rng: ChaCha8Rng, until: Instant) {
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(rng.random_range(20..=100))).await;
        let Some((node, replica)) = context.mesh.random_node(&mut rng) else { continue };
        let person = random_person(&mut rng);
        let view = replica.view();

        match catch_unwind(AssertUnwindSafe(|| view.details(person))) {
            Ok(Some(details)) => {
                for Detail { field, value: found } in details.fields.iter() {
                    assert_eq!(found, value(person, field, found.key_version()), "at node {node}");
                }
                if view.unsaved_details_count() == 0 {
                    context.mesh.counters.count(Activity::DetailsReadFromDisk);
                }
            }
            Ok(None) => {}
            Err(_) => context.mesh.record_lost_details(node),
        }
    }
}
