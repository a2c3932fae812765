//! DocumentReference: a pointer in a patient's index. It has no content, title or diagnosis.

use super::patient::{self, Patient};
use super::{binary, update};
use crate::context::{Context, linearizable};
use crate::elements::{Elements, Form};
use crate::error::{Error, Result};
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::{Page, select_page};
use crate::terminology::{
    DOCUMENT_KIND, code_in, identifier_in, identifier_system, organization, patient_reference,
};
use api::names::NameField;
use api::v1;
use hex::FromHex;
use i18n::t;
use serde_json::{Value, json};
use uuid::Uuid;

/// The search parameters.
pub const SEARCH: &[Parameter] =
    &[patient::BY_ID, patient::BY_CURP, Parameter::new("related", "reference")];

/// The name of the identifier system of a document's hash. `Attachment.hash` is always SHA-1.
const HASH: &str = "sha-256";

/// The elements of a new pointer. It cannot replace another, or restrict who may see it.
const ELEMENTS: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("docStatus", Form::OneOf(&["final", "amended"])),
        ("identifier", Form::List),
        ("type", Form::Object),
        ("subject", Form::Object),
        ("custodian", Form::Object),
        ("content", Form::Single),
        ("content.attachment", Form::Object),
        ("content.attachment.creation", Form::Text),
    ],
    descriptive: "contained masterIdentifier category date author authenticator description \
        context content.format content.attachment.contentType content.attachment.data \
        content.attachment.url content.attachment.size content.attachment.hash \
        content.attachment.title",
};

/// Parses an ID, `{person}.{number}`. It has the person, because the index is read by person.
fn parse_id(id: &str) -> Option<(Uuid, u64)> {
    let (person, number) = id.split_once('.')?;
    Uuid::try_parse(person).ok().zip(ids::number(number))
}

fn number(document: &v1::Document) -> u64 {
    document.name.number().unwrap_or_default()
}

async fn fetch_index(context: &Context, person: Uuid) -> Result<v1::GetDocumentsResponse> {
    let person = Patient::Id(person).message();
    let consistency = linearizable();
    rpc!(context, Documents.get_documents(GetDocumentsRequest { person, consistency }))
}

async fn fetch(context: &Context) -> Result<v1::Document> {
    let (person, id) = context.parse_id(parse_id)?;
    let found =
        fetch_index(context, person).await?.documents.into_iter().find(|it| number(it) == id);
    found.ok_or_else(|| Error::not_found("DocumentReference"))
}

/// Reads a pointer, or the description of an attachment.
pub async fn read(context: &Context) -> Result<Value> {
    if let Some(number) = context.id.strip_prefix(binary::REFERENCE_PREFIX).and_then(ids::number) {
        return binary::read_reference(context, number).await;
    }
    Ok(resource(context, &fetch(context).await?))
}

/// Searches a patient's pointers, and warns if those of other institutions are left out.
pub async fn search(context: &Context) -> Result<Page> {
    let by = context.parameters.exactly_one(&["patient", "patient.identifier", "related"])?;
    if by == "related" {
        return binary::search_references(context).await;
    }
    let id = patient::searched(context, by).await?;
    let index = fetch_index(context, id).await?;
    let (documents, next) = select_page(context, index.documents, number)?;
    if !index.complete {
        context.warn(t!("fhir-documents-need-consent"));
    }
    Ok(Page::new(documents.iter().map(|it| resource(context, it)), next).about(id))
}

/// Publishes a pointer.
pub async fn create(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "current")])?;
    ELEMENTS.check(context, &context.body)?;
    let body = &context.body;
    let field = "DocumentReference.type";
    let kind = code_in(&body["type"], &DOCUMENT_KIND.url())
        .ok_or_else(|| Error::required(field, &DOCUMENT_KIND.expected()))?;
    let kind = DOCUMENT_KIND.parse(field, kind)?;
    let hash = identifier_in(body, HASH)
        .and_then(|text| <[u8; 32]>::from_hex(text).ok())
        .ok_or_else(|| {
            let expected = format!("{}|[0-9a-f]{{64}}", identifier_system(HASH));
            Error::required("DocumentReference.identifier", &expected)
        })?;
    let date = body["content"][0]["attachment"]["creation"]
        .as_str()
        .and_then(|date| date.split('T').next())
        .ok_or_else(|| {
            Error::required("DocumentReference.content.attachment.creation", "2027-03-01")
        })?;
    let facility =
        context.referenced_organization("DocumentReference.custodian", &body["custodian"])?;
    let response = rpc!(
        context,
        Documents.publish_document(PublishDocumentRequest {
            person: Patient::Id(patient::subject(context).await?).message(),
            facility,
            kind,
            date: date.to_owned(),
            sha256: hash.to_vec().into(),
            request_id: context.request_id().await?,
        })
    )?;
    Ok(resource(context, &response.document.unwrap_or_default()))
}

/// Returns the pointer that an earlier create published, if it is in this patient's index.
pub async fn find_created(context: &Context, id: u64) -> Result<Option<Value>> {
    let index = fetch_index(context, patient::subject(context).await?).await?;
    let Some(document) = index.documents.iter().find(|it| number(it) == id) else {
        return Ok(None);
    };
    // A corrected document may keep its identifier, and is no retry of the first version.
    let hash = identifier_in(&context.body, HASH).unwrap_or_default();
    let is_same = hash.eq_ignore_ascii_case(&hex::encode(&document.sha256));
    Ok(is_same.then(|| resource(context, document)))
}

/// Removes a pointer, which is the only update that is supported.
pub async fn update(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "entered-in-error")])?;
    let document = fetch(context).await?;
    update::check(context, Ok(resource(context, &document)), &["type", "custodian"]).await?;
    let name = document.name.clone();
    let request_id = context.request_id().await?;
    rpc!(context, Documents.remove_document(RemoveDocumentRequest { name, request_id }))?;
    let mut removed = resource(context, &document);
    removed["status"] = "entered-in-error".into();
    Ok(removed)
}

fn resource(context: &Context, document: &v1::Document) -> Value {
    let person = ids::person_id(&document.person).unwrap_or_default();
    let hash = hex::encode(&document.sha256);
    json!({
        "resourceType": "DocumentReference",
        "id": format!("{person}.{}", number(document)),
        "identifier": [{ "system": identifier_system(HASH), "value": hash }],
        "status": "current",
        "type": DOCUMENT_KIND.concept(document.kind, context.language()),
        "subject": patient_reference(&document.person),
        "custodian": organization(document.custodian.as_ref()),
        "content": [{ "attachment": { "creation": document.date } }],
    })
}
