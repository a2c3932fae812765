//! Opens pages as signed-in users do, over TLS and with their tokens.

use super::list::{Page, User};
use crate::generated::workplaces::{Workplaces, citizen};
use api::v1::Job;
use bytes::Bytes;
use demo::{DemoError, Logins};
use http_body_util::{BodyExt, Full};
use i18n::{Language, t};
use ledger::model::{Author, Role};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io;
use tonic::body::Body;
use tonic::codegen::http::{Method, Request, Response, StatusCode, header};
use tonic::transport::Channel;
use tower::ServiceExt;

/// The characters of a wrong page that its error quotes.
const QUOTED_CHARS_MAX: usize = 500;

/// One connection to a node.
pub struct Browser {
    channel: Channel,
    origin: String,
    logins: Logins,
    pub workplaces: Workplaces,
    people: u32,
    tokens: RefCell<BTreeMap<User, String>>,
}

impl Browser {
    pub fn new(
        address: &str,
        logins: Logins,
        workplaces: Workplaces,
        people: u32,
    ) -> Result<Self, DemoError> {
        logins.issue_tokens(None, Some(citizen(people)))?;
        let channel = logins.connections(&[address.to_owned()], 1)?.channel(0);
        let origin = format!("https://{address}");
        Ok(Self { channel, origin, logins, workplaces, people, tokens: RefCell::default() })
    }

    /// Loads a page. Fails unless it is complete and has its data.
    pub async fn load(&self, page: &Page) -> io::Result<()> {
        let response = self.send(page.user, &page.path, page.form.clone()).await?;
        let status = response.status();
        let body = response.into_body().collect().await.map_err(io::Error::other)?.to_bytes();
        let text = std::str::from_utf8(&body).map_err(io::Error::other)?;

        let problem = if status != StatusCode::OK {
            format!("has the status {status}")
        } else if text.contains(t!(Language::Es, "web-unavailable-advice")) {
            "lacks a part".to_owned()
        } else if !text.contains(&page.expected) {
            format!("does not show {:?}", page.expected)
        } else {
            return Ok(());
        };
        let quoted = quote(text);
        let Page { name, path, .. } = page;
        Err(io::Error::other(format!(
            "{name} ({path}), with {} people, {problem}: {quoted}",
            self.people
        )))
    }

    /// Keeps a live screen open, and loads its page after each change. It returns only an error.
    pub async fn watch(&self, stream: &str, page: &Page) -> io::Result<()> {
        loop {
            let response = self.send(page.user, stream, None).await?;
            if response.status() != StatusCode::OK {
                let status = response.status();
                return Err(io::Error::other(format!("{stream} has the status {status}")));
            }

            let mut events = response.into_body();
            while let Some(frame) = events.frame().await.transpose().map_err(io::Error::other)? {
                if frame.data_ref().is_some_and(|event| event.ends_with(b"changed\n\n")) {
                    self.load(page).await?;
                }
            }
        }
    }

    async fn send(
        &self,
        user: User,
        path: &str,
        form: Option<String>,
    ) -> io::Result<Response<Body>> {
        let mut request = Request::builder().uri(format!("{}{path}", self.origin));
        let token = self.token(user)?;
        if path.starts_with("/v1/") {
            request = request.header(header::AUTHORIZATION, format!("Bearer {token}"));
        } else {
            let cookies = format!("cupo_login={token}; cupo_job={}", job(user) as i32);
            request = request.header(header::COOKIE, cookies);
        }

        let request = match form {
            None => request.body(Body::empty()),
            Some(form) => request
                .method(Method::POST)
                .header(header::ORIGIN, &self.origin)
                .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
                .body(Body::new(Full::<Bytes>::from(form))),
        };
        let request = request.map_err(io::Error::other)?;
        self.channel.clone().oneshot(request).await.map_err(io::Error::other)
    }

    /// Returns a user's token; it is empty for the public.
    fn token(&self, user: User) -> io::Result<String> {
        if let Some(token) = self.tokens.borrow().get(&user) {
            return Ok(token.clone());
        }

        let Workplaces { hospital, clinic, .. } = self.workplaces;
        let principal = 100 + self.tokens.borrow().len() as u64;
        let issue = |role, facility| {
            self.logins.issue_token("staff", Author { principal, role }, facility, None)
        };
        let file = match user {
            User::Public => return Ok(String::new()),
            User::Citizen => self.logins.directory().join("citizen.token"),
            User::Desk => issue(Role::Desk, Some(hospital))?,
            User::Regulator => issue(Role::Desk, Some(clinic))?,
            User::Staff(_) => issue(Role::Facility, Some(hospital))?,
            User::ClinicReceptionist => issue(Role::Facility, Some(clinic))?,
            User::Operator => issue(Role::Operator, None)?,
            User::Auditor => issue(Role::Auditor, None)?,
        };
        let token = std::fs::read_to_string(file)?;
        self.tokens.borrow_mut().insert(user, token.clone());
        Ok(token)
    }
}

/// Returns the start of a page's main text, without its tags.
fn quote(page: &str) -> String {
    let main = page.split_once("<main").map_or(page, |(_, main)| main);
    let texts = main.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    let words: Vec<_> = texts.flat_map(str::split_whitespace).collect();
    words.join(" ").chars().take(QUOTED_CHARS_MAX).collect()
}

const fn job(user: User) -> Job {
    match user {
        User::Staff(job) => job,
        User::ClinicReceptionist => Job::Receptionist,
        User::Regulator => Job::Regulator,
        _ => Job::Unspecified,
    }
}
