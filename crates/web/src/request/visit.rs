//! The context of one browser request: the user, page, form fields and language.

use crate::limits::{FORM_BYTES_MAX, FORM_PATIENCE};
use crate::request::failure::Failure;
use crate::request::fields::Fields;
use crate::request::workplace::{ROOT, Workplace};
use crate::state::Pages;
use crate::translation::Translation;
use crate::translation::capital;
use http::request::Parts;
use http::uri::Authority;
use http::{HeaderValue, Method, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use i18n::Language;
use i18n::{Arguments, Localize, Message, t};
use ledger::model::Moment;
use output::Cell;
use std::fmt::Display;
use std::net::IpAddr;
use std::str::FromStr;
use std::sync::{Mutex, OnceLock, PoisonError};
use tonic::body::Body;
use tonic::service::Routes;
use uuid::Uuid;
use wire::v1;

/// The context of one request.
pub struct Visit<'a> {
    /// The state shared by all requests.
    pub site: &'a Pages,
    /// The gRPC services to call.
    pub services: Routes,
    /// The HTTP request without its body.
    pub head: Parts,
    /// The portal; `None` for the front page and shared resources.
    pub workplace: Option<Workplace>,
    /// The last segment of the path.
    pub page: String,
    /// The `X` of a path `for-X/page`, which stands for the person that the page is about;
    /// otherwise empty. Links are relative, so they stay with that person and tabs never mix people
    /// up.
    pub whom: String,
    /// The representation under which a citizen is acting for another person, if any.
    pub acting: Option<v1::Representation>,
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
    /// The authenticated user; empty until `sign_in` has run.
    pub caller: v1::GetCallerResponse,
    /// The patient who is present with the staff user, once known. Later calls include them.
    pub present: OnceLock<Uuid>,
    cookies: Mutex<Vec<HeaderValue>>,
}

impl<'a> Visit<'a> {
    /// Creates the context from everything but the body.
    pub fn new(site: &'a Pages, services: Routes, head: Parts) -> Self {
        let path = head.uri.path().strip_prefix(ROOT).unwrap_or_default();
        let within = path.split_once('/').and_then(|(at, page)| Some((Workplace::of(at)?, page)));
        let page = within.map_or(path, |(_, page)| page);
        let whom = page.strip_prefix("for-").and_then(|rest| rest.split_once('/'));
        let (whom, page) = whom.unwrap_or(("", page));
        let mut visit = Self {
            workplace: within.map(|(workplace, _)| workplace),
            page: page.to_owned(),
            whom: whom.to_owned(),
            acting: None,
            translation: None,
            fields: Fields::read(head.uri.query().unwrap_or_default().as_bytes()),
            language: Language::default(),
            now: (site.clock)(),
            token: String::new(),
            caller: v1::GetCallerResponse::default(),
            present: OnceLock::new(),
            cookies: Mutex::default(),
            site,
            services,
            head,
        };
        let known = |tag: &str| match site.settings.translations.iter().find(|one| one.tag == tag) {
            Some(own) => Some((Language::Es, Some(own))),
            None => Language::of_tag(tag).map(|language| (language, None)),
        };
        let chosen = known(visit.fields.text("lang"));
        (visit.language, visit.translation) =
            chosen.or(known(visit.cookie("lang"))).unwrap_or_default();
        if chosen.is_some() {
            visit.keep("/", "lang", visit.tag());
        }
        visit
    }

    /// Reads the form of a POST request, rejecting cross-site submissions.
    pub async fn read_form(&mut self, body: Body) -> Result<(), Failure> {
        match self.head.method {
            Method::GET | Method::HEAD => return Ok(()),
            Method::POST => {}
            _ => return Err(Failure::NoPage),
        }
        let is_own = match self.header("sec-fetch-site") {
            "" => self.header("origin").split_once("://").is_some_and(|(_, at)| at == self.host()),
            site => site == "same-origin",
        };
        if !is_own {
            return Err(Failure::Foreign);
        }
        let read =
            tokio::time::timeout(FORM_PATIENCE, Limited::new(body, FORM_BYTES_MAX).collect());
        let form = match read.await {
            Ok(Ok(form)) => form,
            Ok(Err(error)) if error.is::<LengthLimitError>() => {
                return Err(Failure::FormTooLarge(t!(
                    self,
                    "web-form-cut-off-more",
                    form_bytes_max = FORM_BYTES_MAX
                )));
            }
            _ => {
                return Err(Failure::Wrong(t!(
                    self,
                    "web-form-cut-off-more",
                    form_bytes_max = FORM_BYTES_MAX
                )));
            }
        };
        self.fields = Fields::read(&form.to_bytes());
        Ok(())
    }

    /// Returns whether the request is a POST.
    pub fn posts(&self) -> bool {
        self.head.method == Method::POST
    }

    /// Parses a field that the UI itself generates. A missing or invalid one gives "not found".
    pub fn needs<T: FromStr>(&self, name: &str) -> Result<T, Failure> {
        self.fields.parsed(name).filter(|_| self.fields.has(name)).ok_or(Failure::NoPage)
    }

    /// Returns a header, or an empty string if it is absent.
    pub fn header(&self, name: &str) -> &str {
        self.head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// Returns the server's host and port as the browser sees them.
    pub fn host(&self) -> &str {
        self.head.uri.authority().map_or_else(|| self.header("host"), Authority::as_str)
    }

    /// Returns whether the browser addresses the server as localhost. All other hosts use TLS.
    pub fn is_local(&self) -> bool {
        self.host().parse::<Authority>().is_ok_and(|known| {
            let name = known.host().trim_matches(['[', ']']);
            name == "localhost" || name.parse::<IpAddr>().is_ok_and(|at| at.is_loopback())
        })
    }

    /// Returns `https`, or `http` for a local connection without TLS.
    pub fn scheme(&self) -> &str {
        if self.is_local() { self.head.uri.scheme_str().unwrap_or("http") } else { "https" }
    }

    /// Returns the path of this portal's home page.
    pub fn home(&self) -> String {
        self.workplace.map_or_else(|| ROOT.to_owned(), Workplace::path)
    }

    /// Returns the tag of the user's language.
    pub fn tag(&self) -> &str {
        self.translation.map_or(self.language.tag(), |own| &own.tag)
    }

    /// Returns the page to go back to, relative to [`Visit::home`]: this one, or the one that
    /// submitted the form.
    pub fn back(&self) -> String {
        if !self.posts() {
            let path = self.head.uri.path().strip_prefix(&self.home());
            return self.fields.to(path.unwrap_or_default());
        }
        let own = format!("://{}{}", self.host(), self.home());
        self.header("referer").split_once(&own).map_or("", |(_, page)| page).to_owned()
    }

    /// Returns a cookie, or an empty string if it is absent.
    pub fn cookie(&self, name: &str) -> &str {
        let lines = self.head.headers.get_all(header::COOKIE).iter();
        let mut all = lines.filter_map(|line| line.to_str().ok()).flat_map(|line| line.split(';'));
        all.find_map(|one| one.trim().strip_prefix("cupo_")?.strip_prefix(name)?.strip_prefix('='))
            .unwrap_or_default()
    }

    /// Sets an HTTP-only session cookie for the pages under a path, or deletes it if the value is
    /// empty. The value must not contain `;`.
    pub fn keep(&self, path: &str, name: &str, value: impl Display) {
        let value = value.to_string();
        let secure = if self.is_local() { "" } else { "; Secure" };
        let ends = if value.is_empty() { "; Max-Age=0" } else { "" };
        let line =
            format!("cupo_{name}={value}; Path={path}; HttpOnly; SameSite=Lax{secure}{ends}");
        let mut cookies = self.cookies.lock().unwrap_or_else(PoisonError::into_inner);
        cookies.extend(HeaderValue::try_from(line));
    }

    /// Returns the `Set-Cookie` values for the response.
    pub fn into_cookies(self) -> Vec<HeaderValue> {
        self.cookies.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns a text in the user's language.
    pub fn say(&self, message: impl Into<Message>) -> &'static str {
        self.localize(message.into())
    }

    /// Formats a cell as the CLI's tables do, in the user's language.
    pub fn word(&self, cell: Cell) -> String {
        if let Cell::Word { names, .. } = cell {
            return self.say(names).to_owned();
        }
        let word = cell.human(self.language);
        self.translation
            .and_then(|own| own.of(&word).or(own.of(&capital(&word))))
            .map_or(word, str::to_owned)
    }

    /// Formats a cell with an initial capital.
    pub fn title(&self, cell: Cell) -> String {
        capital(&self.word(cell))
    }
}

impl Localize for Visit<'_> {
    fn localize(&self, message: Message) -> &'static str {
        let translated = self.translation.and_then(|own| own.bundle.text(message.id()));
        translated.unwrap_or_else(|| self.language.localize(message))
    }

    fn localize_with(&self, message: Message, arguments: &Arguments<'_>) -> String {
        let translated = self
            .translation
            .and_then(|own| own.bundle.format(message.id(), arguments, self.language));
        translated.unwrap_or_else(|| self.language.localize_with(message, arguments))
    }
}
