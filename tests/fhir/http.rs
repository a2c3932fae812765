//! A small HTTP client, and accessors for FHIR responses.

use crate::support::wait::WAIT_TIMEOUT;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::sync::{Arc, Mutex};

/// A caller of one node.
#[derive(Clone)]
pub struct Caller {
    pub address: String,
    pub headers: Vec<(String, String)>,
    /// Every FHIR resource that any caller received, one JSON text each.
    pub received: Arc<Mutex<Vec<String>>>,
    pub tls: Option<Arc<ClientConfig>>,
}

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    head: String,
    pub text: String,
}

impl Caller {
    pub fn new(address: &str) -> Self {
        Self {
            address: address.to_owned(),
            headers: Vec::new(),
            received: Arc::default(),
            tls: None,
        }
    }

    /// Returns a caller who uses TLS, and trusts the certificate in this file.
    pub fn over_tls(address: &str, authority: &Path) -> Self {
        let mut roots = RootCertStore::empty();
        let certificate = CertificateDer::from_pem_file(authority).expect("the file is PEM");
        roots.add(certificate).expect("the certificate is valid");
        let config = ClientConfig::builder_with_provider(auth::crypto_provider())
            .with_safe_default_protocol_versions()
            .expect("the provider has a TLS version")
            .with_root_certificates(roots)
            .with_no_client_auth();
        Self { tls: Some(Arc::new(config)), ..Self::new(address) }
    }

    /// Returns the node's origin, as a browser sends it.
    pub fn origin(&self) -> String {
        format!("{}://{}", if self.tls.is_some() { "https" } else { "http" }, self.address)
    }

    /// Returns a caller of the same node, without this one's headers and history.
    pub fn stranger(&self) -> Self {
        Self { tls: self.tls.clone(), ..Self::new(&self.address) }
    }

    /// Sends the text of a request on a new connection, and returns that of the response.
    fn exchange(&self, request: &str) -> String {
        fn over(mut stream: impl Read + Write, request: &str) -> String {
            stream.write_all(request.as_bytes()).expect("the node reads the request");
            let mut response = String::new();
            stream.read_to_string(&mut response).expect("the node responds");
            response
        }

        let stream = TcpStream::connect(&self.address).expect("the node listens");
        stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("the timeout is valid");
        stream.set_nodelay(true).expect("the option is valid");
        let Some(config) = &self.tls else { return over(stream, request) };
        let host = ServerName::from(stream.peer_addr().expect("it is connected").ip());
        let connection = ClientConnection::new(Arc::clone(config), host).expect("TLS starts");
        over(StreamOwned::new(connection, stream), request)
    }

    /// Returns this caller with a header added or replaced.
    pub fn with(&self, name: &str, value: &str) -> Self {
        let mut caller = self.clone();
        caller.headers.retain(|(other, _)| other != name);
        caller.headers.push((name.to_owned(), value.to_owned()));
        caller
    }

    /// Sends a request. `target` is a URL of this node, a path, or a path relative to `/fhir/`.
    pub fn send(&self, method: &str, target: &str, content_type: &str, body: &str) -> Response {
        let path = target.strip_prefix(&self.origin()).unwrap_or(target);
        let path = if path.starts_with('/') { path.to_owned() } else { format!("/fhir/{path}") };
        let path = path.replace('|', "%7C");
        // HTTP/1.0 rules out chunked responses.
        let mut request = format!("{method} {path} HTTP/1.0\r\nhost: {}\r\n", self.address);
        for (name, value) in &self.headers {
            request += &format!("{name}: {value}\r\n");
        }
        let length = body.len();
        request +=
            &format!("content-type: {content_type}\r\ncontent-length: {length}\r\n\r\n{body}");
        let all = self.exchange(&request);
        let (head, text) = all.split_once("\r\n\r\n").expect("the response has a head");
        let status = head[9..12].parse().expect("the response has a status");
        let response = Response { status, head: head.to_owned(), text: text.to_owned() };
        if response.header("content-type").starts_with("application/fhir+") {
            self.received.lock().expect("no test panicked").extend(text.lines().map(str::to_owned));
        }
        response
    }

    pub fn get(&self, target: &str) -> Response {
        self.send("GET", target, "text/plain", "")
    }

    pub fn post(&self, target: &str, body: &Value) -> Response {
        self.send("POST", target, "application/fhir+json", &body.to_string())
    }

    /// Updates a resource with this status.
    pub fn put_status(&self, resource: &Value, status: &str) -> Response {
        let mut body = resource.clone();
        body["status"] = status.into();
        self.send("PUT", &url_of(resource), "application/fhir+json", &body.to_string())
    }

    /// Searches with `POST _search`.
    pub fn search(&self, resource_type: &str, form: &str) -> Response {
        self.send(
            "POST",
            &format!("{resource_type}/_search"),
            "application/x-www-form-urlencoded",
            form,
        )
    }

    /// Calls an operation on Appointment. A value is a resource, a Reference, or a string.
    pub fn operation(&self, name: &str, parameters: &[(&str, Value)]) -> Response {
        let entry = |(name, value): &(&str, Value)| match value {
            Value::String(_) => json!({ "name": name, "valueString": value }),
            Value::Bool(_) => json!({ "name": name, "valueBoolean": value }),
            _ if value["resourceType"].is_string() => json!({ "name": name, "resource": value }),
            _ => json!({ "name": name, "valueReference": value }),
        };
        let entries: Vec<Value> = parameters.iter().map(entry).collect();
        let body = json!({ "resourceType": "Parameters", "parameter": entries });
        self.post(&format!("Appointment/${name}"), &body)
    }

    /// Returns the resources of all pages of a search.
    pub fn all_pages(&self, target: &str) -> Vec<Value> {
        let page = self.get(target);
        let mut resources = page.matches();
        resources.extend(page.link("next").into_iter().flat_map(|next| self.all_pages(&next)));
        resources
    }
}

impl Response {
    /// Returns a header's value; empty if it is absent.
    pub fn header(&self, name: &str) -> &str {
        let mut fields = self.head.lines().filter_map(|line| line.split_once(": "));
        fields.find(|(other, _)| *other == name).map_or("", |(_, value)| value)
    }

    /// Asserts success, and parses the body.
    #[track_caller]
    pub fn ok(&self) -> Value {
        assert!(matches!(self.status, 200 | 201), "{} {}", self.status, self.text);
        serde_json::from_str(&self.text).expect("the body is JSON")
    }

    /// Returns the matches in a bundle.
    #[track_caller]
    pub fn matches(&self) -> Vec<Value> {
        let bundle = self.ok();
        let entries = items(&bundle["entry"]).iter().filter(|it| it["search"]["mode"] == "match");
        entries.map(|entry| entry["resource"].clone()).collect()
    }

    /// Returns the only match in a bundle.
    #[track_caller]
    pub fn only(&self) -> Value {
        let mut matches = self.matches();
        assert_eq!(matches.len(), 1, "{}", self.text);
        matches.remove(0)
    }

    pub fn link(&self, relation: &str) -> Option<String> {
        let bundle = self.ok();
        let link = items(&bundle["link"]).iter().find(|link| link["relation"] == relation)?;
        Some(text(&link["url"]).to_owned())
    }

    /// Asserts that this is an OperationOutcome with the status, and that it contains `expected`.
    #[track_caller]
    pub fn assert_error(&self, status: u16, expected: &str) {
        let outcome: Value = serde_json::from_str(&self.text).unwrap_or_default();
        assert_eq!(
            (self.status, &outcome["resourceType"]),
            (status, &json!("OperationOutcome")),
            "{}",
            self.text
        );
        assert!(self.text.contains(expected), "no {expected:?} in {}", self.text);
    }
}

pub fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

#[track_caller]
pub fn text(value: &Value) -> &str {
    value.as_str().expect("the value is a string")
}

/// Returns a resource's relative URL.
pub fn url_of(resource: &Value) -> String {
    format!("{}/{}", text(&resource["resourceType"]), text(&resource["id"]))
}

/// Returns a Reference to a resource.
pub fn reference(resource: &Value) -> Value {
    json!({ "reference": url_of(resource) })
}

/// Returns a copy of a resource with these elements replaced.
pub fn edited(resource: &Value, changes: Value) -> Value {
    let mut copy = resource.clone();
    for (name, value) in changes.as_object().expect("the changes are an object") {
        copy[name] = value.clone();
    }
    copy
}
