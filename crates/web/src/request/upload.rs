//! Forms that upload a file.

use crate::limits::{FORM_BYTES_MAX, UPLOAD_TIMEOUT};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::request::file_stream::DOCUMENT_PAGES;
use crate::request::portal::Portal;
use http_body_util::{BodyExt, LengthLimitError, Limited};
use i18n::{Texts, t};
use input::icalendar::{CALENDAR_BYTES_MAX, CalendarError};
use input::table::Warnings;
use multer::Multipart;
use prost::bytes::Bytes;
use std::convert::Infallible;
use std::sync::PoisonError;

/// The staff's pages that accept a file, in the form field `file`.
const UPLOAD_PAGES: [&str; 3] = ["absences", "import", "stock"];

impl RequestContext<'_> {
    /// Returns whether the request is a form with a file, sent to a page that accepts one.
    pub fn is_upload(&self) -> bool {
        matches!(self.portal, Some(Portal::Ward | Portal::Desk | Portal::Operations))
            && UPLOAD_PAGES.iter().chain(&DOCUMENT_PAGES).any(|page| *page == self.page)
            && self.header("content-type").starts_with("multipart/form-data")
    }

    /// Reads the fields and the file of an upload, if the request is one. A file may be much larger
    /// than a form, so call this only after the user is authenticated.
    pub async fn read_upload(&mut self) -> Result<(), PageError> {
        let body = self.upload.get_mut().unwrap_or_else(PoisonError::into_inner).take();
        let Some(body) = body else { return Ok(()) };
        if DOCUMENT_PAGES.contains(&self.page.as_str()) {
            return self.open_file_stream(body).await;
        }
        let body = Limited::new(body, CALENDAR_BYTES_MAX + FORM_BYTES_MAX).collect();
        let form = match tokio::time::timeout(UPLOAD_TIMEOUT, body).await {
            Ok(Ok(body)) => {
                let content_type = self.header("content-type").to_owned();
                parse(&content_type, body.to_bytes()).await.ok()
            }
            Ok(Err(error)) if error.is::<LengthLimitError>() => {
                let texts = match self.page.as_str() {
                    "absences" => CalendarError::too_large().0,
                    _ => t!("web-care-file-too-large", max = CALENDAR_BYTES_MAX),
                };
                return Err(PageError::FormTooLarge(texts.into_language(self.language)));
            }
            _ => None,
        };
        let incomplete = || self.input_error(t!("web-clinic-upload-incomplete"));
        (self.fields, self.file) = form.ok_or_else(incomplete)?;
        Ok(())
    }

    /// Parses the uploaded file on a blocking thread.
    pub async fn parse_upload<T: Send + 'static, E: Send + 'static>(
        &self,
        parse: impl FnOnce(&[u8], &mut Warnings) -> Result<T, E> + Send + 'static,
        describe: fn(&E) -> Texts<String>,
    ) -> Result<(T, Warnings), PageError> {
        let file = self.file.clone();
        let task = tokio::task::spawn_blocking(move || {
            let mut warnings = Warnings::default();
            parse(&file, &mut warnings).map(|parsed| (parsed, warnings))
        });

        let parsed =
            task.await.map_err(|it| PageError::Rpc(tonic::Status::from_error(it.into())))?;
        parsed.map_err(|it| PageError::InvalidInput(describe(&it).into_language(self.language)))
    }
}

async fn parse(content_type: &str, body: Bytes) -> Result<(Fields, Bytes), multer::Error> {
    let body = futures::stream::iter([Ok::<_, Infallible>(body)]);
    let mut parts = Multipart::new(body, multer::parse_boundary(content_type)?);
    let mut fields = Fields::default();
    let mut file = Bytes::new();
    while let Some(part) = parts.next_field().await? {
        match part.name().unwrap_or_default().to_owned().as_str() {
            "file" => {
                fields = fields.with_some("file_name", part.file_name());
                file = part.bytes().await?;
            }
            name => fields = fields.with(name, part.text().await?),
        }
    }
    Ok((fields, file))
}
