//! The context of one browser request: the user, page, form fields and language.

use crate::limits::{FORM_BYTES_MAX, FORM_TIMEOUT};
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::request::portal::{Portal, ROOT};
use crate::state::WebUi;
use crate::translation::{Translation, capitalize};
use api::v1;
use http::request::Parts;
use http::uri::Authority;
use http::{HeaderValue, Method, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use i18n::{Arguments, Language, Localize, Message, t};
use ledger::model::Moment;
use output::Cell;
use prost::bytes::Bytes;
use serde::de::DeserializeOwned;
use std::fmt::Display;
use std::net::IpAddr;
use std::str::FromStr;
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, OnceLock, PoisonError};
use tonic::body::Body;
use tonic::service::Routes;
use uuid::Uuid;

/// The context of one request.
pub struct RequestContext<'a> {
    /// The state shared by all requests.
    pub site: &'a WebUi,
    /// The gRPC services to call.
    pub services: Routes,
    /// The HTTP request without its body.
    pub head: Parts,
    /// The portal; `None` for the front page and shared resources.
    pub portal: Option<Portal>,
    /// The last segment of the path.
    pub page: String,
    /// For a path `for-X/page`, the key `X`, which identifies the person that the page is about;
    /// empty for other paths. Relative links keep the `for-X/` prefix, so each browser tab stays on
    /// its own person.
    pub subject_key: String,
    /// If the signed-in citizen is acting on behalf of another person, the record that authorises
    /// them to do so.
    pub acting_for: Option<v1::Representation>,
    /// The form's fields, or the query's if there is no form.
    pub fields: Fields,
    /// The user's language; Spanish by default.
    pub language: Language,
    /// The operator-supplied translation, if the user chose one.
    pub translation: Option<&'a Translation>,
    /// The cluster's time when the request arrived.
    pub now: Moment,
    /// The user's token; empty if there is none.
    pub token: String,
    /// The authenticated user. It is empty until `login::authenticate` has run.
    pub caller: v1::GetCallerResponse,
    /// Whether the user's facility has beds. Only the ward's portal finds out; `true` elsewhere.
    pub has_beds: bool,
    /// The ID of the patient who is present with the staff user, once known. Later calls send it in
    /// the `x-cupo-person` header.
    pub present_patient: OnceLock<Uuid>,
    /// The file that was uploaded with the form; empty if there is none.
    pub file: Bytes,
    /// Whether a write has taken its request ID from the form.
    pub(super) has_written: AtomicBool,
    /// The body of a form with a file, until [`RequestContext::read_upload`] reads it.
    pub(super) upload: Mutex<Option<Body>>,
    pub(super) file_stream: tokio::sync::Mutex<super::file_stream::FileStream>,
    /// The permission whose lack an error on this page reports.
    pub missing_permission: OnceLock<v1::Permission>,
    pub(super) unavailable: Mutex<Vec<&'static str>>,
    cookies: Mutex<Vec<HeaderValue>>,
}

impl<'a> RequestContext<'a> {
    /// Creates the context from the request's URL and headers. The body is read later, by
    /// `read_form`.
    pub fn new(site: &'a WebUi, services: Routes, head: Parts) -> Self {
        let path = head.uri.path().strip_prefix(ROOT).unwrap_or_default();
        let portal_page =
            path.split_once('/').and_then(|(part, page)| Some((Portal::from_code(part)?, page)));
        let page = portal_page.map_or(path, |(_, page)| page);
        let (subject_key, page) =
            page.strip_prefix("for-").and_then(|rest| rest.split_once('/')).unwrap_or(("", page));
        let mut context = Self {
            portal: portal_page.map(|(portal, _)| portal),
            page: page.to_owned(),
            subject_key: subject_key.to_owned(),
            acting_for: None,
            translation: None,
            fields: Fields::read(head.uri.query().unwrap_or_default().as_bytes()),
            language: Language::default(),
            now: (site.clock)(),
            token: String::new(),
            caller: v1::GetCallerResponse::default(),
            has_beds: true,
            present_patient: OnceLock::new(),
            file: Bytes::new(),
            has_written: AtomicBool::new(false),
            upload: Mutex::default(),
            file_stream: tokio::sync::Mutex::default(),
            missing_permission: OnceLock::new(),
            unavailable: Mutex::default(),
            cookies: Mutex::default(),
            site,
            services,
            head,
        };
        let find_language =
            |tag: &str| match site.settings.translations.iter().find(|entry| entry.tag == tag) {
                Some(custom) => Some((Language::Es, Some(custom))),
                None => Language::from_tag(tag).map(|language| (language, None)),
            };
        let chosen = find_language(context.fields.text("lang"));
        (context.language, context.translation) =
            chosen.or(find_language(context.cookie("lang"))).unwrap_or_default();
        if chosen.is_some() {
            context.set_cookie("/", "lang", context.language_tag());
        }
        context
    }

    /// Reads the form of a POST request, rejecting cross-site submissions.
    pub async fn read_form(&mut self, body: Body) -> Result<(), PageError> {
        match self.head.method {
            Method::GET | Method::HEAD => return Ok(()),
            Method::POST => {}
            _ => return Err(PageError::NotFound),
        }
        if self.header("origin").is_empty() || self.is_cross_site() {
            return Err(PageError::CrossSite);
        }
        if self.is_upload() {
            self.upload = Mutex::new(Some(body));
            return Ok(());
        }
        let read =
            tokio::time::timeout(FORM_TIMEOUT, Limited::new(body, FORM_BYTES_MAX).collect()).await;
        let message = || t!(self, "web-form-incomplete-exceeds", form_bytes_max = FORM_BYTES_MAX);
        let form = match read {
            Ok(Ok(form)) => form,
            Ok(Err(error)) if error.is::<LengthLimitError>() => {
                return Err(PageError::FormTooLarge(message()));
            }
            _ => return Err(PageError::InvalidInput(message())),
        };
        self.fields = Fields::read(&form.to_bytes());
        Ok(())
    }

    /// Whether any header shows that another site caused the request. No single one suffices: if
    /// a service worker repeats a navigation, Firefox reports it as same-origin, and may replace
    /// its `Origin`. Only `Referer` then tells, so such a request must have one.
    pub fn is_cross_site(&self) -> bool {
        let is_foreign = |name| {
            let url = self.header(name);
            let host = url.split('/').nth(2).filter(|host| !host.is_empty());
            let own = [self.host(), self.header("x-forwarded-host")];
            !url.is_empty() && !host.is_some_and(|host| own.contains(&host))
        };
        let is_repeated = self.header("sec-fetch-mode") == "same-origin";

        !matches!(self.header("sec-fetch-site"), "" | "none" | "same-origin")
            || is_foreign("origin")
            || is_foreign("referer")
            || (is_repeated && self.header("referer").is_empty())
    }

    /// Whether the user regulates a state.
    pub fn is_regulator(&self) -> bool {
        !self.caller.regulated_state.is_empty()
    }

    /// Returns whether the request is a POST.
    pub fn is_post(&self) -> bool {
        self.head.method == Method::POST
    }

    /// Parses the form, or the query of a GET request, into a struct. A URL with a missing or
    /// invalid field gives "not found".
    pub fn form<T: DeserializeOwned>(&self) -> Result<T, PageError> {
        self.fields.deserialize().map_err(|field| {
            if self.is_post() {
                PageError::InvalidInput(t!(self, "web-form-field-invalid", field))
            } else {
                PageError::NotFound
            }
        })
    }

    /// Parses a field that the UI itself generates. A missing or invalid one gives "not found".
    pub fn required_field<T: FromStr>(&self, name: &str) -> Result<T, PageError> {
        if !self.fields.has(name) {
            return Err(PageError::NotFound);
        }
        self.fields.parsed(name).ok_or(PageError::NotFound)
    }

    /// Returns a header, or an empty string if it is absent.
    pub fn header(&self, name: &str) -> &str {
        self.head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// Returns the server's host and port as the browser sees them.
    pub fn host(&self) -> &str {
        self.head.uri.authority().map_or_else(|| self.header("host"), Authority::as_str)
    }

    /// Returns whether the browser addresses the server by a loopback name or address. Any other
    /// host is assumed to use TLS.
    pub fn is_local(&self) -> bool {
        self.host().parse::<Authority>().is_ok_and(|authority| {
            let name = authority.host().trim_matches(['[', ']']);
            name == "localhost" || name.parse::<IpAddr>().is_ok_and(|part| part.is_loopback())
        })
    }

    /// Returns `https`, or `http` for a local connection without TLS.
    pub fn scheme(&self) -> &str {
        if self.is_local() { self.head.uri.scheme_str().unwrap_or("http") } else { "https" }
    }

    /// Returns the path of this portal's home page.
    pub fn home_path(&self) -> String {
        self.portal.map_or_else(|| ROOT.to_owned(), Portal::path)
    }

    /// Returns the tag of the user's language.
    pub fn language_tag(&self) -> &str {
        self.translation.map_or(self.language.tag(), |custom| &custom.tag)
    }

    /// Returns the page to go back to, relative to [`RequestContext::home_path`]: the current page
    /// or, for a POST, the page that submitted the form.
    pub fn back_url(&self) -> String {
        if !self.is_post() {
            let path = self.head.uri.path().strip_prefix(&self.home_path());
            return self.fields.to_url(path.unwrap_or_default());
        }
        let home_url = format!("://{}{}", self.host(), self.home_path());
        self.header("referer").split_once(&home_url).map_or("", |(_, page)| page).to_owned()
    }

    /// Returns a cookie, or an empty string if it is absent.
    pub fn cookie(&self, name: &str) -> &str {
        let lines = self.head.headers.get_all(header::COOKIE).iter();
        let mut all = lines.filter_map(|line| line.to_str().ok()).flat_map(|line| line.split(';'));
        all.find_map(|entry| {
            entry.trim().strip_prefix("cupo_")?.strip_prefix(name)?.strip_prefix('=')
        })
        .unwrap_or_default()
    }

    /// Sets an HTTP-only session cookie for the pages under a path, or deletes it if the value is
    /// empty. The value must not contain `;`.
    pub fn set_cookie(&self, path: &str, name: &str, value: impl Display) {
        let value = value.to_string();
        let secure = if self.is_local() { "" } else { "; Secure" };
        let expiry = if value.is_empty() { "; Max-Age=0" } else { "" };
        let line =
            format!("cupo_{name}={value}; Path={path}; HttpOnly; SameSite=Lax{secure}{expiry}");
        let mut cookies = self.cookies.lock().unwrap_or_else(PoisonError::into_inner);
        cookies.extend(HeaderValue::try_from(line));
    }

    /// Returns the `Set-Cookie` values for the response.
    pub fn into_cookies(self) -> Vec<HeaderValue> {
        self.cookies.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns a text in the user's language.
    pub fn translate(&self, message: impl Into<Message>) -> &'static str {
        self.localize(message.into())
    }

    /// Returns an invalid-input error with this message, in the user's language.
    pub fn input_error(&self, message: Message) -> PageError {
        PageError::InvalidInput(self.translate(message).to_owned())
    }

    /// Formats a cell as the CLI's tables do, in the user's language.
    pub fn cell_text(&self, cell: Cell) -> String {
        if let Cell::Label { names, .. } = cell {
            return self.translate(names).to_owned();
        }
        cell.to_display_text(self.language)
    }

    /// Formats a cell with an initial capital.
    pub fn cell_title(&self, cell: Cell) -> String {
        capitalize(&self.cell_text(cell))
    }

    /// Formats a count with thousands separators.
    pub fn format_count(&self, count: u32) -> String {
        self.cell_text(Cell::Count(count.into()))
    }
}

impl Localize for RequestContext<'_> {
    fn localize(&self, message: Message) -> &'static str {
        let translated = self.translation.and_then(|custom| custom.bundle.text(message.id()));
        translated.unwrap_or_else(|| self.language.localize(message))
    }

    fn localize_with(&self, message: Message, arguments: &Arguments<'_>) -> String {
        let translated = self
            .translation
            .and_then(|custom| custom.bundle.format(message.id(), arguments, self.language));
        translated.unwrap_or_else(|| self.language.localize_with(message, arguments))
    }
}
