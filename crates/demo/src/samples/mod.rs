//! Sample people and cases, so that the demo's pages are not empty. Most involve the hospital that
//! the demo's staff tokens belong to.

/// Sends a write with these fields, an author and a new request ID.
macro_rules! send {
    (
        $session:expr, $author:expr,
        $client:ident::$method:ident, $request:ident { $($field:ident),* }
    ) => {{
        let author = Some($author);
        let request_id = request_id();
        let request = v1::$request { $($field,)* author, request_id, ..Default::default() };
        $session.send(call!($client::$method, request)).await
    }};
}

mod beds;
mod clinic;
mod diversion;
mod documents;
mod inbox;
mod incident;
mod manager;
mod medicines;
mod night;
mod patients;
mod reception;
mod referrals;
mod staff;
mod statements;

pub(crate) use beds::heart_centres;
pub(crate) use clinic::open_clinic;
pub(crate) use manager::set_up_hospital;
pub(crate) use night::{night_hospitals, run_night};
pub(crate) use patients::{put_sample_details, set_login_names};
pub(crate) use staff::{OTHER_HOSPITALS_DESK, issue_job_tokens};

use api::Order as _;
use client::Session;
use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;
use synthetic::Establishment;

/// The number of nearby hospitals whose pharmacies report stock.
const NEIGHBOURS: usize = 4;

/// The minutes between new studies at the demo's hospital.
const STUDY_INTERVAL_MINUTES: u64 = 45;

/// How often a long wait reads the clock.
const CLOCK_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Affiliates the demo's citizen with the hospital's institution, adds appointments, studies,
/// prescriptions and documents, and keeps the hospital and the country at work.
pub(crate) async fn run_sample_cases(
    session: Arc<Session>,
    counter: Session,
    hospital: Establishment,
    others: Vec<Establishment>,
    seed: u64,
) {
    let mut neighbours: Vec<&Establishment> = others.iter().collect();
    neighbours.order_by_key(|other| {
        let a = other.record.profile.position;
        let b = hospital.record.profile.position;
        a.latitude_e6.abs_diff(b.latitude_e6) + a.longitude_e6.abs_diff(b.longitude_e6)
    });
    // Another institution could not publish the citizen's documents without their consent.
    let institution = hospital.record.profile.institution;
    let custodian =
        neighbours.iter().copied().find(|it| it.record.profile.institution == institution);
    // A distant incident leaves the nearby beds to the visitor.
    let distant = neighbours.get(neighbours.len() / 2).copied();
    let farthest = statements::farthest_hospitals(&neighbours, institution.as_str());
    neighbours.truncate(NEIGHBOURS);

    let session = &*session;
    let care = async {
        let mut reception = reception::Reception::new(session, &counter, &hospital, seed);
        report("staff name", staff::set_names(session).await);
        report("affiliation feed", patients::affiliate_family(session, &hospital).await);
        let agenda = async {
            report("schedule publish", open_clinic(session, &hospital, true).await);
            report("booking create", clinic::book_family(session, &hospital).await);
            report("booking create", reception.start().await);
            for _ in 0..2 {
                report("study book", clinic::book_studies(&counter, session, &hospital).await);
            }
        };
        let pharmacies = medicines::open_pharmacies(session, &hospital, &neighbours);
        report("medicine", tokio::join!(pharmacies, agenda).0);

        let routine = async {
            report("referral request", inbox::fill(session, &hospital, &neighbours).await);
        };
        let exchange = async {
            report("booking create", statements::exchange_care(session, &farthest).await);
        };
        tokio::join!(reception.run(), routine, exchange, async {
            if let Some(custodian) = custodian {
                report("document publish", documents::keep_documents(session, custodian).await);
            }
        });
    };
    let studies = async {
        loop {
            wait_minutes(STUDY_INTERVAL_MINUTES).await;
            drop(clinic::book_studies(&counter, session, &hospital).await);
        }
    };
    let referrals = async {
        let centres = heart_centres(&hospital);
        report("facility import", beds::open(session, &centres, &[9, 10, 11, 12, 13, 14]).await);
        let staffed: Vec<_> = centres.iter().chain([&hospital]).collect();
        report("facility edit", night::list_on_call_phones(session, &staffed).await);
        if let Some(hospital) = distant {
            report("incident open", incident::open_road_crash(session, hospital).await);
        }
        if let Some(neighbour) = neighbours.first() {
            report("facility suspend", diversion::suspend_scanner(session, neighbour).await);
            let route = [*neighbour, &hospital, &centres[0]];
            referrals::refer_patients(session, route, &others, seed).await;
        }
    };
    tokio::join!(care, studies, referrals, beds::keep_counts_fresh(session));
}

/// Makes a session that of the hospital's simulated receptionist.
pub(crate) fn at_counter(session: Session, hospital: &Establishment) -> Session {
    as_staff(session, staff::RECEPTIONIST, hospital)
}

fn as_staff(session: Session, author: api::v1::Author, facility: &Establishment) -> Session {
    session
        .with_metadata("x-cupo-author", Some(api::convert::request::author_text(&author)))
        .with_metadata("x-cupo-facility", Some(facility.record.clues.to_string()))
}

fn report(command: &str, result: Result<(), impl Display>) {
    result.unwrap_or_else(|error| output::print_stderr(&format!("cupo {command}: {error}")));
}

/// Waits by the wall clock, as the cluster's deadlines do. A timer stops while a laptop sleeps.
async fn wait_minutes(minutes: u64) {
    let until = output::tables::now().plus_seconds(60 * minutes);
    while output::tables::now() < until {
        tokio::time::sleep(CLOCK_POLL_INTERVAL).await;
    }
}

/// Returns a facility's resource name.
pub(crate) fn facility_name(establishment: &Establishment) -> String {
    format!("facilities/{}", establishment.record.clues)
}

fn request_id() -> String {
    uuid::Uuid::now_v7().to_string()
}
