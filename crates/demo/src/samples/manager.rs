//! What the manager's page shows: the hospital's contact details, and its staff's accounts.

use super::staff::{JOB_HOLDERS, token_name};
use super::{report, request_id};
use crate::error::DemoError;
use crate::logins::Logins;
use crate::people::OPERATOR;
use api::v1::account_service_client::AccountServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{self, Job};
use auth::accounts::AuthenticatorKey;
use client::{ClientError, LATEST, Session, call};
use ledger::model::{Author, Clues, Role};
use std::time::UNIX_EPOCH;

/// Sets up the hospital, and lets the administrator's card sign in as its account manager.
pub(crate) async fn set_up_hospital(session: Session, logins: Logins, hospital: Clues) {
    let operator = api::convert::request::author_text(&OPERATOR);
    let session = session.with_metadata("x-cupo-author", Some(operator));

    report("facility edit", put_contact(&session, hospital).await);
    report("account invite", appoint_manager(&session, &logins, hospital).await);
}

async fn put_contact(session: &Session, hospital: Clues) -> Result<(), ClientError> {
    let request = v1::EditFacilityRequest {
        name: format!("facilities/{hospital}"),
        telephone: Some("555 000 0103".to_owned()),
        address: Some("Avenida Ejemplo 100, Colonia Muestra".to_owned()),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(CatalogueServiceClient::edit_facility, request)).await?;
    Ok(())
}

async fn appoint_manager(
    session: &Session,
    logins: &Logins,
    hospital: Clues,
) -> Result<(), DemoError> {
    // A demo that resumes earlier data already has the accounts.
    let facility = format!("facilities/{hospital}");
    let request = v1::ListAccountsRequest { facility, consistency: LATEST, ..Default::default() };
    let mut accounts =
        session.read(call!(AccountServiceClient::list_accounts, request)).await?.accounts;
    let is_manager = |account: &v1::Account| account.username == username(Job::Administrator);
    if !accounts.iter().any(is_manager) {
        accounts = invite(session, &request.facility).await?;
    }

    let manager = accounts.into_iter().find(is_manager).ok_or(incomplete("accounts"))?;
    if let Some((_, secret)) = manager.invitation_link.split_once("secret=") {
        activate(session, secret).await?;
    }

    let principal = manager.login.ok_or(incomplete("login"))?.principal;
    let author = Author { principal, role: Role::Facility };
    logins.issue_token(&token_name(Job::Administrator), author, Some(hospital), None)?;
    Ok(())
}

const fn incomplete(what: &'static str) -> ClientError {
    ClientError::IncompleteResponse { what }
}

fn username(job: Job) -> String {
    format!("muestra.{}", job as i32)
}

/// Invites the administrator and new staff. One of them has no job, which leaves the visitor a step
/// of the checklist.
async fn invite(session: &Session, facility: &str) -> Result<Vec<v1::Account>, ClientError> {
    let administrator = JOB_HOLDERS.into_iter().filter(|(job, _)| *job == Job::Administrator);
    let all = administrator.chain([
        (Job::Unspecified, "Dra. Sara Ejemplo"),
        (Job::Receptionist, "Nadia Muestra"),
        (Job::Laboratory, "Quím. Iván Prueba"),
    ]);
    let accounts = all.map(|(job, name)| v1::NewAccount {
        username: username(job),
        display_name: name.to_owned(),
        role: v1::Role::Facility.into(),
        facility: facility.to_owned(),
        manager: job == Job::Administrator,
        job: job.into(),
    });

    let request = v1::InviteAccountsRequest {
        accounts: accounts.collect(),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    Ok(session.send(call!(AccountServiceClient::invite_accounts, request)).await?.accounts)
}

/// Accepts an invitation with a random password, which nothing keeps.
async fn activate(session: &Session, secret: &str) -> Result<(), DemoError> {
    let request = v1::GetInvitationRequest { secret: secret.to_owned(), ..Default::default() };
    let invitation = session.read(call!(AccountServiceClient::get_invitation, request)).await?;
    let key = AuthenticatorKey::parse(&invitation.authenticator_key);
    let now = UNIX_EPOCH.elapsed().map_err(std::io::Error::other)?;

    let request = v1::AcceptInvitationRequest {
        secret: secret.to_owned(),
        code: key.ok_or(incomplete("authenticator_key"))?.code_at(now.as_secs()),
        authenticator_key: invitation.authenticator_key,
        password: request_id(),
        ..Default::default()
    };
    session.send(call!(AccountServiceClient::accept_invitation, request)).await?;
    Ok(())
}
