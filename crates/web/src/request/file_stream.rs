//! Forms with a document, which is passed on as it arrives. The file must be their last field.

use crate::limits::{
    DISCARDED_BYTES_MAX, FILE_CHUNK_BYTES_MAX, FILE_STALL_TIMEOUT, FORM_TIMEOUT,
    READ_AHEAD_BYTES_MAX, UPLOAD_TIMEOUT,
};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use api::convert::care::attachment;
use futures::{Stream, StreamExt, TryStreamExt};
use http_body_util::BodyExt;
use i18n::t;
use ledger::limits::FILE_BYTES_MAX;
use multer::{Field, Multipart};
use prost::bytes::Bytes;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use tokio::time::timeout;
use tonic::Status;
use tonic::body::Body;

/// The pages whose file is a document.
pub(super) const DOCUMENT_PAGES: [&str; 3] = ["attachment", "documents", "document-request"];

/// The unread rest of a form's document.
#[derive(Default)]
pub struct FileStream {
    field: Option<Field<'static>>,
    bytes_read: usize,
}

impl RequestContext<'_> {
    /// Reads the fields that precede a document.
    pub(super) async fn open_file_stream(&mut self, body: Body) -> Result<(), PageError> {
        let boundary = multer::parse_boundary(self.header("content-type")).unwrap_or_default();
        let form = timeout(FORM_TIMEOUT, read_fields(body, boundary)).await.ok().flatten();
        let (fields, file) = form.ok_or_else(|| self.input_error(t!("attachment-interrupted")))?;
        self.fields = fields;
        self.file_stream.get_mut().field = Some(file);
        Ok(())
    }

    /// Returns the next bytes of the document, or `None` at its end.
    pub async fn next_file_chunk(&self) -> Result<Option<Bytes>, PageError> {
        let mut stream = self.file_stream.lock().await;
        let field = stream.field.as_mut().ok_or(PageError::NotFound)?;
        let received = timeout(FILE_STALL_TIMEOUT, field.chunk()).await;
        let Ok(Ok(chunk)) = received else {
            stream.field = None;
            return Err(self.input_error(t!("attachment-interrupted")));
        };
        stream.bytes_read += chunk.as_ref().map_or(0, Bytes::len);
        match stream.bytes_read {
            0 if chunk.is_none() => Err(self.input_error(t!("care-document-empty"))),
            0..=FILE_BYTES_MAX => Ok(chunk),
            _ => Err(PageError::FormTooLarge(attachment::too_large().into_language(self.language))),
        }
    }

    /// Reads what is left of a rejected document, so that the browser shows the response.
    pub async fn discard_file(&mut self) {
        let Some(mut field) = self.file_stream.get_mut().field.take() else { return };
        let discard = async { while let Ok(Some(_)) = field.chunk().await {} };
        timeout(UPLOAD_TIMEOUT, discard).await.ok();
    }
}

fn split(mut bytes: Bytes) -> impl Stream<Item = Result<Bytes, Status>> {
    futures::stream::iter(std::iter::from_fn(move || {
        let length = bytes.len().min(FILE_CHUNK_BYTES_MAX);
        (length > 0).then(|| Ok(bytes.split_to(length)))
    }))
}

async fn read_fields(body: Body, boundary: String) -> Option<(Fields, Field<'static>)> {
    // Whatever precedes the file is buffered, so it has a lower limit.
    let bytes_max = Arc::new(AtomicU64::new(READ_AHEAD_BYTES_MAX));
    let limit = Arc::clone(&bytes_max);
    let mut received = 0;
    // The parser rejects a form whose first boundary arrives together with the end of the stream.
    // An empty last chunk keeps them apart.
    let end = futures::stream::iter([Ok::<_, Status>(Bytes::new())]);
    let chunks =
        body.into_data_stream().map_ok(split).try_flatten().chain(end).then(move |chunk| {
            let limit = Arc::clone(&limit);
            let offset = received;
            received += chunk.as_ref().map_or(0, |it| it.len() as u64);
            async move {
                // The parser takes every chunk that is ready, so offer them one at a time.
                tokio::task::yield_now().await;
                if offset > limit.load(Ordering::Relaxed) {
                    return Err(Status::out_of_range("the form is too large"));
                }
                chunk
            }
        });
    let mut parts = Multipart::new(chunks, boundary);
    let mut fields = Fields::default();
    loop {
        let part = parts.next_field().await.ok()??;
        let name = part.name()?.to_owned();
        if name == "file" {
            bytes_max.store(DISCARDED_BYTES_MAX, Ordering::Relaxed);
            return Some((fields, part));
        }
        fields = fields.with(&name, part.text().await.ok()?);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn form_that_arrives_in_one_chunk_is_read() {
        let form = "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\nHb 13\r\n--b--\r\n";
        let body = Body::new(axum::body::Body::from(form));
        let (_, file) = read_fields(body, "b".to_owned()).await.expect("the form is complete");
        assert_eq!(file.text().await.expect("the file is complete"), "Hb 13");
    }
}
