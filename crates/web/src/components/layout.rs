//! Responses other than pages: files and redirects.

use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use http::{HeaderValue, Response, StatusCode, header};
use output::{Format, Printer, Rows};
use tonic::body::Body;

/// Builds a response with this media type.
pub fn content_response(
    media_type: &'static str,
    body: impl Into<axum::body::Body>,
) -> Response<Body> {
    let mut response = Response::new(Body::new(body.into()));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(media_type));
    response
}

/// Builds a file download response.
pub fn download(
    media_type: &'static str,
    name: &str,
    body: impl Into<axum::body::Body>,
) -> PageResult {
    let mut response = content_response(media_type, body);
    let disposition = HeaderValue::try_from(format!("attachment; filename=\"{name}\""));
    response
        .headers_mut()
        .insert(header::CONTENT_DISPOSITION, disposition.map_err(|_| PageError::NotFound)?);
    Ok(response)
}

/// Responds with a table as a CSV file for a spreadsheet.
pub fn download_csv(context: &RequestContext<'_>, name: &str, rows: &Rows) -> PageResult {
    let mut bytes = Vec::new();
    let printed = Printer::new(&mut bytes, Format::Excel, context.language).print_rows(rows);
    printed.map_err(|error| PageError::Rpc(tonic::Status::internal(error.to_string())))?;
    download("text/csv; charset=utf-8", name, bytes)
}

/// Redirects with 303 See Other, so that a reload does not repeat a change.
pub fn redirect(url: &str) -> PageResult {
    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::SEE_OTHER;
    let url = HeaderValue::try_from(url).map_err(|_| PageError::NotFound)?;
    response.headers_mut().insert(header::LOCATION, url);
    Ok(response)
}
