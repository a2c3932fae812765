//! The cookie by which a browser is known as an enabled device.

use crate::limits::DEVICE_COOKIE_SECONDS;
use crate::request::context::RequestContext;
use crate::request::portal::ROOT;
use http::{HeaderValue, Response, header};
use tonic::body::Body;

/// Returns the number that this browser got when a manager enabled it.
pub fn device(context: &RequestContext<'_>) -> Option<u64> {
    context.cookie("device").parse().ok()
}

/// Makes the browser keep its number, also after a sign-out.
pub fn keep_device(context: &RequestContext<'_>, response: &mut Response<Body>, device: u64) {
    let secure = if context.is_local() { "" } else { "; Secure" };
    let cookie = format!(
        "cupo_device={device}; Path={ROOT}; HttpOnly; SameSite=Lax; \
         Max-Age={DEVICE_COOKIE_SECONDS}{secure}"
    );
    response.headers_mut().extend(HeaderValue::try_from(cookie).map(|it| (header::SET_COOKIE, it)));
}
