//! A user who follows links and submits forms, as a browser without JavaScript does.

use super::html::Element;
use super::site::{CALLED_METHODS_HEADER, FAILING_METHOD_HEADER};
use super::world::send;
use http::{Request, Response};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// How long background work, such as indexing or dispatching, may take.
const UPDATE_TIMEOUT: Duration = Duration::from_secs(30);

/// A signed-in user, with the page that they last opened.
#[derive(Clone)]
pub struct User {
    origin: String,
    cookies: BTreeMap<String, String>,
    /// What the user has typed on this page.
    typed: BTreeMap<String, String>,
    file: Option<String>,
    /// Headers that replace or add to those of every request.
    pub headers: BTreeMap<&'static str, String>,
    /// The page's path and query.
    pub url: String,
    pub status: u16,
    pub html: String,
    pub page: Element,
}

impl User {
    pub(super) fn new(origin: &str, token: &str) -> Self {
        Self {
            origin: origin.to_owned(),
            cookies: [("cupo_login".to_owned(), token.to_owned())].into(),
            typed: BTreeMap::new(),
            file: None,
            headers: [("origin", origin.to_owned())].into(),
            url: "/web/".to_owned(),
            status: 0,
            html: String::new(),
            page: Element::default(),
        }
    }

    /// Opens a URL, which may be relative to the current page, and follows its redirects.
    pub fn open(&mut self, url: &str) -> &mut Self {
        self.load(self.request("GET", url), String::new())
    }

    /// Sets a field of the form that is submitted next.
    pub fn fill(&mut self, name: &str, value: &str) -> &mut Self {
        self.typed.insert(name.to_owned(), value.to_owned());
        self
    }

    /// Chooses the file of the form that is submitted next.
    pub fn attach(&mut self, contents: &str) -> &mut Self {
        self.file = Some(contents.to_owned());
        self
    }

    /// Fills a field and presses Enter in it.
    #[track_caller]
    pub fn enter(&mut self, name: &str, value: &str) -> &mut Self {
        let has_field = |form: &&Element| {
            let is_visible = |it: &Element| it.attribute("type") != Some("hidden");
            form.descendants().iter().any(|it| it.attribute("name") == Some(name) && is_visible(it))
        };
        let Some(form) = self.page.all("form").into_iter().find(has_field).cloned() else {
            panic!("no field {name} in {}: {}", self.url, self.text());
        };
        self.fill(name, value).submit(&form, form.all("button").first().copied())
    }

    /// Activates the content's first link or button with this label, or else the first whose text
    /// contains it.
    #[track_caller]
    pub fn click(&mut self, label: &str) -> &mut Self {
        self.click_in("main", label)
    }

    /// Like [`Self::click`], within the element that has this ID.
    #[track_caller]
    pub fn click_in(&mut self, id: &str, label: &str) -> &mut Self {
        let page = self.page.clone();
        let controls = page
            .by_id(id)
            .into_iter()
            .flat_map(Element::descendants)
            .filter(|it| it.name == "a" || it.name == "button");
        let matching = controls.filter(|it| it.text().contains(label));
        let Some(control) = matching.min_by_key(|it| it.text() != label) else {
            panic!("no link or button {label} in {}#{id}: {}", self.url, self.text());
        };
        if let Some(url) = control.attribute("href") {
            return self.open(url);
        }

        let owns_control = |form: &&Element| match control.attribute("form") {
            Some(owner) => form.attribute("id") == Some(owner),
            None => form.descendants().iter().any(|it| std::ptr::eq(*it, control)),
        };
        let form = page.all("form").into_iter().find(owns_control).expect("a button has a form");
        self.submit(form, Some(control))
    }

    fn submit(&mut self, form: &Element, button: Option<&Element>) -> &mut Self {
        let mut fields = form.default_fields();
        for (name, value) in std::mem::take(&mut self.typed) {
            let exists = form.descendants().iter().any(|it| it.attribute("name") == Some(&name));
            assert!(exists, "no field {name} in the form of {}: {}", self.url, form.text());
            fields.insert(name, value);
        }
        let of_button = |name| button.and_then(|button| button.attribute(name));
        if let Some((name, value)) = of_button("name").zip(of_button("value")) {
            fields.insert(name.to_owned(), value.to_owned());
        }

        let action = of_button("formaction").or(form.attribute("action")).unwrap_or("");
        let method = of_button("formmethod").or(form.attribute("method"));
        let query = serde_urlencoded::to_string(&fields).expect("text fields");
        if method != Some("post") {
            return self
                .open(&format!("{}?{query}", action.split(['?', '#']).next().expect("a path")));
        }

        let (media_type, body) = match form.attribute("enctype") {
            Some(_) => ("multipart/form-data; boundary=part", multipart(&fields, self.file.take())),
            None => ("application/x-www-form-urlencoded", query),
        };
        self.load(self.request("POST", action).header("content-type", media_type), body)
    }

    fn request(&self, method: &str, url: &str) -> http::request::Builder {
        let base = url::Url::parse(&format!("{}{}", self.origin, self.url)).expect("a URL");
        let mut url = base.join(url).expect("a relative URL");
        url.set_fragment(None);
        assert_eq!(url.origin(), base.origin(), "pages link only to their own server");

        let cookies: Vec<_> = self.cookies.iter().map(|(k, v)| format!("{k}={v}")).collect();
        let request = Request::builder()
            .method(method)
            .uri(url.as_str())
            .header("cookie", cookies.join("; "));
        self.headers.iter().fold(request, |request, (name, value)| request.header(*name, value))
    }

    fn load(&mut self, request: http::request::Builder, body: String) -> &mut Self {
        let request = request.body(body).expect("a valid request");
        let is_get = request.method() == "GET";
        self.url = request.uri().path_and_query().expect("a path").to_string();
        let response = send(request);
        let header = |name| response.headers().get(name).map(|it| it.to_str().expect("ASCII"));

        for cookie in response.headers().get_all("set-cookie") {
            let pair = cookie.to_str().expect("ASCII").split(';').next().expect("a pair");
            let (name, value) = pair.split_once('=').expect("a cookie has a name");
            self.cookies.insert(name.to_owned(), value.to_owned());
        }
        if let Some(location) = header("location") {
            return self.open(location);
        }

        let is_page = header("content-type").is_some_and(|it| it.starts_with("text/html"));
        self.typed.clear();
        self.status = response.status().as_u16();
        self.html.clone_from(response.body());
        self.page = if is_page { Element::parse(&self.html) } else { Element::default() };
        if is_page
            && is_get
            && self.status == 200
            && !self.headers.contains_key(FAILING_METHOD_HEADER)
        {
            self.check_outages(header(CALLED_METHODS_HEADER).expect("the test's site"));
        }
        self
    }

    pub(super) fn get_while_failing(&self, method: &str) -> Response<String> {
        let request = self.request("GET", &self.url).header(FAILING_METHOD_HEADER, method);
        send(request.body(String::new()).expect("a valid request"))
    }

    /// Makes every call of a method fail for this user's requests, or none if it is `None`.
    pub fn fail(&mut self, method: Option<&str>) -> &mut Self {
        match method {
            Some(method) => self.headers.insert(FAILING_METHOD_HEADER, method.to_owned()),
            None => self.headers.remove(FAILING_METHOD_HEADER),
        };
        self
    }

    /// Returns the text of the page's content.
    pub fn text(&self) -> String {
        self.page.by_id("main").map_or_else(|| self.html.clone(), Element::text)
    }

    /// Returns a field of the page's URL.
    #[track_caller]
    pub fn query(&self, name: &str) -> String {
        let query = self.url.split_once('?').map_or("", |(_, query)| query);
        let found = form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name);
        found.unwrap_or_else(|| panic!("no {name} in {}: {}", self.url, self.text())).1.into_owned()
    }

    #[track_caller]
    pub fn shows(&mut self, text: &str) -> &mut Self {
        assert!(self.text().contains(text), "no {text} in {}: {}", self.url, self.text());
        self
    }

    #[track_caller]
    pub fn hides(&mut self, text: &str) -> &mut Self {
        assert!(!self.text().contains(text), "{text} is in {}: {}", self.url, self.text());
        self
    }

    /// Reloads the page until it shows a text.
    #[track_caller]
    pub fn reload_until(&mut self, text: &str) -> &mut Self {
        let deadline = Instant::now() + UPDATE_TIMEOUT;
        while !self.text().contains(text) && Instant::now() < deadline {
            std::thread::sleep(Duration::from_millis(50));
            self.open("");
        }
        self.shows(text)
    }
}

fn multipart(fields: &BTreeMap<String, String>, file: Option<String>) -> String {
    let part = |disposition: &str, value: &str| {
        format!("--part\r\nContent-Disposition: form-data; {disposition}\r\n\r\n{value}\r\n")
    };
    let fields = fields.iter().map(|(name, value)| part(&format!("name=\"{name}\""), value));
    let file = file.map(|file| part("name=\"file\"; filename=\"sample.csv\"", &file));
    fields.chain(file).collect::<String>() + "--part--\r\n"
}
