//! Opens pages and submits forms without a browser.

use super::network::browser;
use crate::fhir::http::{Caller, Response};
use uuid::Uuid;

/// A user of one of the web UI's portals, with the page that they last opened.
pub struct User {
    caller: Caller,
    portal: &'static str,
    pub url: String,
    pub page: String,
}

impl User {
    pub fn new(staff: &Caller, portal: &'static str) -> Self {
        Self { caller: browser(staff), portal, url: String::new(), page: String::new() }
    }

    pub fn open(&mut self, url: &str) {
        let response = self.caller.get(&format!("/web/{}/{url}", self.portal));
        assert_eq!(response.status, 200, "{response:?}");
        url.clone_into(&mut self.url);
        self.page = response.text;
    }

    /// Submits a form, keeps its cookie, and follows its redirect.
    pub fn submit(&mut self, action: &str, fields: &str) {
        let target = format!("/web/{}/{action}", self.portal);
        let body = format!("{fields}&request={}", Uuid::now_v7());
        let response =
            self.caller.send("POST", &target, "application/x-www-form-urlencoded", &body);
        self.receive(response);
    }

    /// Opens a link that sets a cookie and redirects.
    pub fn follow(&mut self, url: &str) {
        self.receive(self.caller.get(&format!("/web/{}/{url}", self.portal)));
    }

    fn receive(&mut self, response: Response) {
        if let Some((cookie, _)) = response.header("set-cookie").split_once(';') {
            let (name, _) = cookie.split_once('=').expect("a cookie has a name");
            self.caller.headers.retain(|(_, earlier)| !earlier.starts_with(&format!("{name}=")));
            self.caller.headers.push(("cookie".into(), cookie.into()));
        }
        match response.status {
            303 => self.open(response.header("location")),
            _ => self.page = response.text,
        }
    }

    #[track_caller]
    pub fn assert_shows(&self, text: &str) {
        assert!(self.page.contains(text), "no {text} in {}", self.page);
    }

    pub fn first_value(&self, name: &str) -> String {
        let (_, rest) = self.page.split_once(&format!("name=\"{name}\" value=\"")).expect(name);
        rest.chars().take_while(|it| *it != '"').collect()
    }
}
