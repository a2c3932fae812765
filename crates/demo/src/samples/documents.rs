//! Sample documents of the demo's citizen, and the hospital that keeps and sends them.

use super::patients::{citizen, today};
use super::{facility_name, request_id};
use crate::people::DESK_AUTHOR;
use client::{ClientError, Session, call};
use identity::{FacilityKey, RandomBytes};
use output::documents::sealed;
use std::path::Path;
use std::time::Duration;
use synthetic::Establishment;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::document_service_client::DocumentServiceClient as Documents;
use wire::v1::{self, DocumentKind, DocumentRequestStatus};

/// Each document's kind, its age in days and its text.
const DOCUMENTS: [(DocumentKind, i32, &str); 2] = [
    (DocumentKind::Discharge, 200, "Nota de egreso de muestra. El paciente es ficticio.\n"),
    (DocumentKind::Laboratory, 30, "Resultados de muestra. El paciente es ficticio.\n"),
];

/// How often the custodian looks for requests.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Publishes an envelope key for the demo's hospital, and writes its secret to `file`.
pub(crate) async fn publish_envelope_key(
    session: &Session,
    hospital: &Establishment,
    file: &Path,
) -> Result<(), crate::error::DemoError> {
    let key = FacilityKey::generate(hospital.record.clues, &RandomBytes::new(rand::random()));
    crate::logins::write_private(file, &key.to_text())?;
    let request = v1::PublishEnvelopeKeyRequest {
        name: facility_name(hospital),
        public_key: key.public().as_bytes().to_vec().into(),
        author: Some(crate::people::OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(CatalogueServiceClient::publish_envelope_key, request)).await?;
    Ok(())
}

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
        // Only the text with the requested hash can be sealed.
        let seal =
            |text: &str| sealed::seal(&owed, text.as_bytes(), RandomBytes::new(rand::random()));
        let Some(sealed) = DOCUMENTS.iter().find_map(|(_, _, text)| seal(text).ok()) else {
            continue;
        };
        let request = v1::SendDocumentRequest {
            name: owed.name,
            sealed: sealed.into(),
            author: Some(DESK_AUTHOR),
            request_id: request_id(),
            ..Default::default()
        };
        session.send(call!(Documents::send_document, request)).await?;
    }
    Ok(())
}
