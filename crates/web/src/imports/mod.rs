//! Imports of services, hours, appointments and stock from a sheet: a template, an upload, a
//! preview and a confirmation.
//!
//! The preview's form carries the requests that it describes, so any node can apply them. The
//! services validate and authorise each one again.

mod appointments;
mod form;
mod hours;
mod messages;
mod preview;
mod scope;
mod services;
mod stock;
mod undo;

use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::Portal;
use form::Sheet;

const WORKBOOK_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

routes! {
    GET "import" => page;
    POST "import" => submit;
    GET "import-template" => template;
    GET "import-undo" => undo::confirm;
    POST "import-undo" => undo::apply;
    POST "import-messages" => messages::submit;
}

/// Whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    matches!(context.portal, Some(Portal::Ward | Portal::Operations))
        && context.page.starts_with("import")
}

async fn page(context: &RequestContext<'_>) -> PageResult {
    form::show(context, None).await
}

async fn submit(context: &RequestContext<'_>) -> PageResult {
    let result = match (Sheet::requested(context)?, context.fields.has("confirm")) {
        (Sheet::Services, false) => Box::pin(services::preview(context)).await,
        (Sheet::Services, true) => Box::pin(services::apply(context)).await,
        (Sheet::Hours, false) => Box::pin(hours::preview(context)).await,
        (Sheet::Hours, true) => Box::pin(hours::apply(context)).await,
        (Sheet::Appointments, _) => Box::pin(appointments::submit(context)).await,
        (Sheet::Stock, false) => Box::pin(stock::preview(context)).await,
        (Sheet::Stock, true) => Box::pin(stock::apply(context)).await,
    };
    match result {
        // The error page repeats a confirmation, but cannot repeat an upload.
        Err(failure) if failure.is_retryable() && context.fields.has("confirm") => Err(failure),
        Err(failure) => form::show(context, Some(&failure)).await,
        result => result,
    }
}

async fn template(context: &RequestContext<'_>) -> PageResult {
    let sheet = Sheet::requested(context)?;
    let workbook = match sheet {
        Sheet::Services => Box::pin(services::template(context)).await,
        Sheet::Hours => Box::pin(hours::template(context)).await,
        Sheet::Appointments => Box::pin(appointments::template(context)).await,
        Sheet::Stock => Box::pin(stock::template(context)).await,
    };
    match workbook {
        Ok(bytes) => layout::download(WORKBOOK_TYPE, &sheet.file_name(context), bytes),
        Err(failure) => form::show(context, Some(&failure)).await,
    }
}

/// Writes a workbook on a blocking thread.
async fn write_file(
    write: impl FnOnce() -> std::io::Result<Vec<u8>> + Send + 'static,
) -> Result<Vec<u8>, PageError> {
    let written = tokio::task::spawn_blocking(write).await.unwrap_or_else(|it| Err(it.into()));
    written.map_err(|error| PageError::Rpc(tonic::Status::internal(error.to_string())))
}

/// Prefixes a rejection with what it concerns. A transient error is returned as it is.
fn with_subject(context: &RequestContext<'_>, subject: &str, failure: PageError) -> PageError {
    if failure.is_retryable() {
        return failure;
    }
    PageError::InvalidInput(format!("{subject}: {}", failure.message(context)))
}
