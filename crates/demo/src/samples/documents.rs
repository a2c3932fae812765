//! Sample documents of the demo's citizen, and the hospital that keeps and sends them.

use super::patients::{citizen, today};
use super::{facility_name, request_id};
use crate::people::DESK_AUTHOR;
use api::v1::document_service_client::DocumentServiceClient as Documents;
use api::v1::{self, DocumentKind, DocumentRequestStatus};
use client::{ClientError, Session, attachments, call};
use identity::RandomBytes;
use output::documents::sealed;
use std::time::Duration;
use synthetic::Establishment;

/// Each document's kind, its age in days and its text.
const DOCUMENTS: [(DocumentKind, i32, &str); 2] = [
    (DocumentKind::Discharge, 200, "Nota de egreso de muestra. El paciente es ficticio.\n"),
    (DocumentKind::Laboratory, 30, "Resultados de muestra. El paciente es ficticio.\n"),
];

/// How often the custodian looks for requests.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Publishes the citizen's documents at `custodian`, and then keeps answering requests for them.
pub(super) async fn keep_documents(
    session: &Session,
    custodian: &Establishment,
) -> Result<(), ClientError> {
    for (kind, age_days, text) in DOCUMENTS {
        let request = v1::PublishDocumentRequest {
            person: citizen(),
            facility: facility_name(custodian),
            kind: kind.into(),
            date: identity::Day(identity::Day::from(today().day_number()).0 - age_days).to_string(),
            sha256: sealed::hash(text.as_bytes()).to_vec().into(),
            author: Some(DESK_AUTHOR),
            request_id: request_id(),
            ..Default::default()
        };
        session.send(call!(Documents::publish_document, request)).await?;
    }
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        // A request that fails, for example during an election, is still owed in the next round.
        drop(answer_requests(session, custodian).await);
    }
}

async fn answer_requests(session: &Session, custodian: &Establishment) -> Result<(), ClientError> {
    let request = v1::ListDocumentRequestsRequest {
        facility: facility_name(custodian),
        statuses: vec![DocumentRequestStatus::Owed.into()],
        author: Some(DESK_AUTHOR),
        ..Default::default()
    };
    let owed = session.read(call!(Documents::list_document_requests, request)).await?.requests;
    for owed in owed.into_iter().filter(|it| it.permitted && it.document.is_some()) {
        let Some(file) = answer(&owed) else { continue };
        let start = attachments::answer_to(&owed, Some(DESK_AUTHOR));
        attachments::upload(session, start, &file, request_id()).await?;
    }
    Ok(())
}

/// Returns the requested sample, sealed if its reader has a key.
fn answer(request: &v1::DocumentRequest) -> Option<Vec<u8>> {
    let hash = &request.document.as_ref()?.sha256;
    let mut samples = DOCUMENTS.iter().map(|(_, _, text)| text.as_bytes());
    let sample = samples.find(|sample| hash[..] == sealed::hash(sample))?;
    match request.reader_key {
        Some(_) => sealed::seal(request, sample, RandomBytes::new(rand::random())).ok(),
        None => Some(sample.to_vec()),
    }
}
