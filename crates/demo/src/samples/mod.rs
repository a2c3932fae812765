//! Sample people and cases, so that the demo's pages are not empty. Most involve the hospital that
//! the demo's staff tokens belong to.

mod clinic;
mod patients;
mod referrals;

pub(crate) use clinic::open_clinic;
pub(crate) use patients::{put_sample_details, set_login_names};

use client::Session;
use std::sync::Arc;
use synthetic::Establishment;

/// Affiliates the demo's citizen with the hospital's institution, books appointments at the
/// hospital's clinic, and keeps referring patients between hospitals.
pub(crate) async fn run_sample_cases(
    session: Arc<Session>,
    hospital: Establishment,
    others: Vec<Establishment>,
    seed: u64,
) {
    let appointments = async {
        let facility = facility_name(&hospital);
        if let Err(error) = patients::affiliate_family(&session, &hospital).await {
            output::print_stderr(&format!("cupo affiliation feed: {error}"));
        }
        if let Err(error) = clinic::book_appointments(&session, &facility, seed).await {
            output::print_stderr(&format!("cupo booking create: {error}"));
        }
    };
    tokio::join!(appointments, referrals::refer_patients(&session, &hospital, &others, seed));
}

/// Returns a facility's resource name.
pub(crate) fn facility_name(establishment: &Establishment) -> String {
    format!("facilities/{}", establishment.record.clues)
}

fn request_id() -> String {
    uuid::Uuid::now_v7().to_string()
}
