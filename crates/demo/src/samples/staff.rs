//! The staff of the demo's hospital: a login for each job on the front page.

use super::patients::put_display_name;
use crate::logins::Logins;
use api::convert::request::author_text;
use api::v1::{self, Job};
use client::{ClientError, Session};
use ledger::model::{Author, Role};
use std::io;
use synthetic::Establishment;

/// The jobs that have their own login. The nurse uses the ward's.
pub(super) const JOB_HOLDERS: [(Job, &str); 7] = [
    (Job::WardDoctor, "Dr. Raúl Prueba"),
    (Job::ClinicDoctor, "Dra. Ana Ejemplo"),
    (Job::Receptionist, "Rosa Muestra"),
    (Job::Pharmacist, "Q.F.B. Irene Prueba"),
    (Job::Laboratory, "Quím. Hugo Ejemplo"),
    (Job::Administrator, "Lic. Marta Muestra"),
    (Job::Director, "Dra. Carmen Prueba"),
];

/// The simulated colleague who books the sample appointments.
pub(super) const RECEPTIONIST: v1::Author = job_author(Job::Unspecified);

/// The desk that refers patients from other hospitals.
pub(crate) const OTHER_HOSPITALS_DESK: v1::Author =
    v1::Author { principal: 101, role: v1::Role::Desk as i32 };

/// The regulator whom the front page's card signs in, and a simulated colleague.
pub(super) const REGULATORS: [(v1::Author, &str); 2] = [
    (v1::Author { principal: 102, role: v1::Role::Desk as i32 }, "Dra. Sara Ejemplo"),
    (v1::Author { principal: 103, role: v1::Role::Desk as i32 }, "Dr. Luis Muestra"),
];

pub(super) const fn job_author(job: Job) -> v1::Author {
    v1::Author { principal: 900 + job as u64, role: v1::Role::Facility as i32 }
}

pub(super) fn token_name(job: Job) -> String {
    format!("ward-job-{}", job as i32)
}

/// Issues the tokens that the front page's cards sign in with.
pub(crate) fn issue_job_tokens(logins: &Logins, hospital: &Establishment) -> io::Result<()> {
    for (job, _) in JOB_HOLDERS {
        let author = Author { principal: job_author(job).principal, role: Role::Facility };
        logins.issue_token(&token_name(job), author, Some(hospital.record.clues), None)?;
    }

    let regulator = Author { principal: REGULATORS[0].0.principal, role: Role::Desk };
    let centre = super::night::centre(hospital).record.clues;
    let name = format!("desk-job-{}", Job::Regulator as i32);
    logins.issue_token(&name, regulator, Some(centre), None).map(drop)
}

pub(super) async fn set_names(session: &Session) -> Result<(), ClientError> {
    let simulated = [(RECEPTIONIST, "Julia Ejemplo"), (OTHER_HOSPITALS_DESK, "Dr. Iván Prueba")];
    let all = JOB_HOLDERS.map(|(job, name)| (job_author(job), name)).into_iter().chain(simulated);
    let requests = all.chain(REGULATORS).map(|(author, name)| {
        put_display_name(session, format!("staff/{}", author_text(&author)), name, String::new())
    });
    futures::future::try_join_all(requests).await.map(drop)
}
