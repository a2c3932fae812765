//! One request of a browser: who asks for which page, with what, and in which language.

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

/// One request.
pub struct Visit<'a> {
    /// What all visits share.
    pub site: &'a Pages,
    /// What it calls.
    pub services: Routes,
    /// The request without its form.
    pub head: Parts,
    /// Where it is; nowhere for the front page and what all workplaces share.
    pub workplace: Option<Workplace>,
    /// The last part of its path.
    pub page: String,
    /// The `X` of a path `for-X/page`, which stands for whom the page is about; else empty. Links
    /// are relative, so they stay with that person, and two tabs never mix two people up.
    pub whom: String,
    /// By what a citizen acts for another, where they do.
    pub acting: Option<v1::Representation>,
    /// What its form says, or its address where there is no form.
    pub fields: Fields,
    /// Spanish, unless they chose another.
    pub language: Language,
    /// The operator's translation from Spanish, where they chose one.
    pub translation: Option<&'a Translation>,
    /// The cluster's time when it came.
    pub now: Moment,
    /// Their token; empty for none.
    pub token: String,
    /// Who they proved to be; nobody until `sign_in` has admitted them.
    pub caller: v1::GetCallerResponse,
    /// The person who is with staff, once that is known: calls from then on say so.
    pub present: OnceLock<Uuid>,
    cookies: Mutex<Vec<HeaderValue>>,
}

impl<'a> Visit<'a> {
    /// Reads all but the form.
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

    /// Reads the form, if one is sent. One that another site made the browser send is refused.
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

    /// Whether it sends a form.
    pub fn posts(&self) -> bool {
        self.head.method == Method::POST
    }

    /// A field that pages write themselves: without it the address leads nowhere.
    pub fn needs<T: FromStr>(&self, name: &str) -> Result<T, Failure> {
        self.fields.parsed(name).filter(|_| self.fields.has(name)).ok_or(Failure::NoPage)
    }

    /// A header; empty for none.
    pub fn header(&self, name: &str) -> &str {
        self.head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// The server's name and port, as the browser knows them.
    pub fn host(&self) -> &str {
        self.head.uri.authority().map_or_else(|| self.header("host"), Authority::as_str)
    }

    /// Whether the browser takes the server for its own machine. Everywhere else it uses TLS.
    pub fn is_local(&self) -> bool {
        self.host().parse::<Authority>().is_ok_and(|known| {
            let name = known.host().trim_matches(['[', ']']);
            name == "localhost" || name.parse::<IpAddr>().is_ok_and(|at| at.is_loopback())
        })
    }

    /// `https`, or `http` where the browser does without TLS.
    pub fn scheme(&self) -> &str {
        if self.is_local() { self.head.uri.scheme_str().unwrap_or("http") } else { "https" }
    }

    /// The path of this workplace's first page.
    pub fn home(&self) -> String {
        self.workplace.map_or_else(|| ROOT.to_owned(), Workplace::path)
    }

    /// The tag of their language.
    pub fn tag(&self) -> &str {
        self.translation.map_or(self.language.tag(), |own| &own.tag)
    }

    /// The page to go back to, seen from [`Visit::home`]: this one, or that of its form.
    pub fn back(&self) -> String {
        if !self.posts() {
            let path = self.head.uri.path().strip_prefix(&self.home());
            return self.fields.to(path.unwrap_or_default());
        }
        let own = format!("://{}{}", self.host(), self.home());
        self.header("referer").split_once(&own).map_or("", |(_, page)| page).to_owned()
    }

    /// A cookie; empty for none.
    pub fn cookie(&self, name: &str) -> &str {
        let lines = self.head.headers.get_all(header::COOKIE).iter();
        let mut all = lines.filter_map(|line| line.to_str().ok()).flat_map(|line| line.split(';'));
        all.find_map(|one| one.trim().strip_prefix("cupo_")?.strip_prefix(name)?.strip_prefix('='))
            .unwrap_or_default()
    }

    /// Has the browser keep a value for the pages under a path until it is closed, or forget it if
    /// it is empty. The value holds no `;`. Scripts cannot read it.
    pub fn keep(&self, path: &str, name: &str, value: impl Display) {
        let value = value.to_string();
        let secure = if self.is_local() { "" } else { "; Secure" };
        let ends = if value.is_empty() { "; Max-Age=0" } else { "" };
        let line =
            format!("cupo_{name}={value}; Path={path}; HttpOnly; SameSite=Lax{secure}{ends}");
        let mut cookies = self.cookies.lock().unwrap_or_else(PoisonError::into_inner);
        cookies.extend(HeaderValue::try_from(line));
    }

    /// What the browser is to keep.
    pub fn into_cookies(self) -> Vec<HeaderValue> {
        self.cookies.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// A text in their language.
    pub fn say(&self, message: impl Into<Message>) -> &'static str {
        self.localize(message.into())
    }

    /// A value as the command line's tables show it.
    pub fn word(&self, cell: Cell) -> String {
        if let Cell::Word { names, .. } = cell {
            return self.say(names).to_owned();
        }
        let word = cell.human(self.language);
        self.translation
            .and_then(|own| own.of(&word).or(own.of(&capital(&word))))
            .map_or(word, str::to_owned)
    }

    /// The same at the beginning of a line.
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
