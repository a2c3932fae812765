//! Streams files between the browser and the document service.

use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use api::names::Name;
use api::v1;
use client::attachments::{InProcess, Upload, response_headers};
use http::Response;
use i18n::t;
use tonic::body::Body;
use uuid::Uuid;

/// Returns the connection for transfers with the user's login.
pub fn transport(context: &RequestContext<'_>) -> InProcess {
    InProcess::new(context.prepare_call(()))
}

fn requested_name(context: &RequestContext<'_>) -> Result<String, PageError> {
    Ok(Name::Attachment(context.required_field::<u64>("id")?).to_string())
}

/// Serves a file.
pub async fn open(context: &RequestContext<'_>) -> PageResult {
    // Opening a result marks it as received, so another site must not be able to cause it.
    if context.is_cross_site() {
        return Err(PageError::CrossSite);
    }
    let name = requested_name(context)?;
    let (file, parts) = transport(context).open(name).await.map_err(PageError::Rpc)?;
    let mut response = Response::builder();
    for (name, value) in response_headers(&file) {
        response = response.header(name, value);
    }
    response.body(Body::new(axum::body::Body::from_stream(parts))).map_err(|_| PageError::NotFound)
}

/// Uploads the form's document as it arrives.
pub async fn upload(context: &RequestContext<'_>, parent: String) -> Result<(), PageError> {
    let transport = transport(context);
    let release = context.fields.has("release");
    let start = v1::StartUploadRequest { parent, release, ..Default::default() };
    let rejected = |status| {
        let error = PageError::Rpc(status);
        if error.rejected_field().as_deref() != Some("data") {
            return error;
        }
        PageError::InvalidInput(
            error.message_with_label(context, t!(context, "web-care-file-label")),
        )
    };
    let mut upload = Upload::start(&transport, start).await.map_err(PageError::Rpc)?;
    loop {
        match context.next_file_chunk().await {
            Ok(Some(chunk)) => upload.write(&chunk).await.map_err(rejected)?,
            Ok(None) => break,
            Err(error) => {
                upload.cancel().await;
                return Err(error);
            }
        }
    }
    // Each attempt has a new key, so it needs a new request ID.
    upload.finish(Uuid::now_v7().to_string()).await.map(drop).map_err(rejected)
}

/// Adds or removes a referral's file, and returns to the page that has the form.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let back = context.fields.text("back");
    let mut page = back.chars().take_while(|c| !matches!(c, '?' | '#'));
    if !page.all(|c| c.is_ascii_lowercase() || c == '-') {
        return Err(PageError::NotFound);
    }
    match context.fields.text("do") {
        "add" => upload(context, context.fields.text("parent").to_owned()).await?,
        "remove" => {
            let name = requested_name(context)?;
            rpc_write!(context, Documents.remove_attachment(RemoveAttachmentRequest { name }))?;
        }
        _ => return Err(PageError::NotFound),
    }
    layout::redirect(&format!("./{back}"))
}
