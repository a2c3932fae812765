//! Binary: the contents of an attached file, and the DocumentReference that describes it. Contents
//! are streamed, so their two interactions are not in the route table.

use super::study;
use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::ids;
use crate::limits::BODY_TIMEOUT;
use crate::reply::{self, Page, Reply, select_page};
use crate::terminology::{organization, patient_reference};
use api::names::{Name, NameField};
use api::v1;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use client::attachments::{InProcess, Upload, response_headers};
use futures::{StreamExt, TryStreamExt, stream};
use http::{Method, Response, StatusCode};
use http_body_util::BodyExt;
use i18n::t;
use serde_json::{Value, json};
use tonic::body::Body;

/// The start of the ID of an attachment's DocumentReference.
pub const REFERENCE_PREFIX: &str = "attachment-";

/// Returns the ID that a read names, or an empty one for a create; `None` for any other request.
pub fn route<'a>(method: &Method, path: &'a str) -> Option<&'a str> {
    match (method.as_str(), path) {
        ("POST", "Binary") => Some(""),
        ("GET", _) => path.strip_prefix("Binary/").filter(|id| ids::is_id(id)),
        _ => None,
    }
}

/// Returns the entry of the CapabilityStatement.
pub fn capability() -> Value {
    json!({ "type": "Binary", "interaction": [{ "code": "read" }, { "code": "create" }] })
}

fn header<'a>(context: &'a Context, name: &str) -> &'a str {
    context.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}

/// Returns the name of the study or referral in a reference to a ServiceRequest.
fn parent(context: &Context, field: &str, reference: &str) -> Result<String> {
    let id = context.referenced_id("ServiceRequest", reference).unwrap_or_default();
    let referral = || ids::number(id).map(|number| Name::Referral(number).to_string());
    study::name_of(id).or_else(referral).ok_or_else(|| Error::invalid(field, "ServiceRequest/ID"))
}

/// Attaches the body to the ServiceRequest that `X-Security-Context` names.
pub async fn create(context: &Context, body: Body) -> Result<Reply> {
    context.admit().await?;
    if header(context, "content-type").contains("json") {
        let text = t!("attachment-needs-raw-body");
        return Err(Error::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "structure", text));
    }
    let parent = parent(context, "X-Security-Context", header(context, "x-security-context"))?;
    let release = context.parameters.flag("release")?;
    let request_id = context.request_id().await?;
    let transport = InProcess::new(context.prepare_call(()));
    let start = v1::StartUploadRequest { parent, release, ..Default::default() };
    let mut upload = Upload::start(&transport, start).await?;
    let mut chunks = body.into_data_stream();
    loop {
        let Ok(Ok(chunk)) = tokio::time::timeout(BODY_TIMEOUT, chunks.try_next()).await else {
            upload.cancel().await;
            return Err(Error::new(
                StatusCode::BAD_REQUEST,
                "structure",
                t!("attachment-interrupted"),
            ));
        };
        let Some(chunk) = chunk else { break };
        upload.write(&chunk).await?;
    }
    let file = upload.finish(request_id).await?;
    Ok(reply::located(context, StatusCode::CREATED, resource(&file)))
}

/// Returns a file as it is or, if the client asks for FHIR JSON, as a resource.
pub async fn read(context: &Context) -> Result<Response<Body>> {
    let name = Name::Attachment(context.parse_id(ids::number)?).to_string();
    let (file, parts) = InProcess::new(context.prepare_call(())).open(name).await?;
    let mut response = Response::builder();
    let body = if header(context, "accept").contains("application/fhir+json") {
        response = response
            .header("content-type", "application/fhir+json; charset=utf-8")
            .header("cache-control", "no-store");
        let start = format!("{},\"data\":\"", resource(&file).to_string().trim_end_matches('}'));
        let data = parts.map_ok(|part| STANDARD.encode(part));
        let end = stream::iter([Ok("\"}".to_owned())]);
        axum::body::Body::from_stream(stream::iter([Ok(start)]).chain(data).chain(end))
    } else {
        for (name, value) in response_headers(&file) {
            response = response.header(name, value);
        }
        axum::body::Body::from_stream(parts)
    };
    response.body(Body::new(body)).map_err(|_| Error::not_found("Binary"))
}

fn resource(file: &v1::Attachment) -> Value {
    let id = file.name.id();
    json!({ "resourceType": "Binary", "id": id, "contentType": file.media_type })
}

/// Reads an attachment's DocumentReference.
pub async fn read_reference(context: &Context, number: u64) -> Result<Value> {
    let name = Name::Attachment(number).to_string();
    let consistency = linearizable();
    let found =
        rpc!(context, Documents.get_attachment(GetAttachmentRequest { name, consistency }))?;
    Ok(reference(context, &found.attachment.unwrap_or_default()))
}

/// Searches the DocumentReferences of the ServiceRequest that `related` names.
pub async fn search_references(context: &Context) -> Result<Page> {
    let parent = parent(context, "related", context.parameters.get("related").unwrap_or_default())?;
    let consistency = linearizable();
    let list =
        rpc!(context, Documents.get_attachments(GetAttachmentsRequest { parent, consistency }))?;
    let number = |it: &v1::Attachment| it.name.number().unwrap_or_default();
    let (files, next) = select_page(context, list.attachments, number)?;
    Ok(Page::new(files.iter().map(|file| reference(context, file)), next))
}

fn reference(context: &Context, file: &v1::Attachment) -> Value {
    let id = file.name.id();
    json!({
        "resourceType": "DocumentReference",
        "id": format!("{REFERENCE_PREFIX}{id}"),
        "status": if file.withdrawn { "entered-in-error" } else { "current" },
        "docStatus": file.correction.then_some("amended"),
        "subject": patient_reference(&file.person),
        "custodian": organization(file.custodian.as_ref()),
        "content": [{ "attachment": {
            "contentType": file.media_type,
            "size": file.size_bytes,
            "url": format!("{}/Binary/{id}", context.base),
        } }],
    })
}
