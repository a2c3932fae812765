//! The state of one story, and the checks that every reply goes through.

use super::files::Table;
use super::oracle::{self, Marker, Report, Violation};
use super::requests::Pool;
use super::rpcs::{self, Reply};
use super::server::Server;
use super::two_worlds::Observation;
use crate::support::device_key::DeviceKey;
use crate::support::tokens::{staff_claims, token};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use prost_reflect::MethodDescriptor;
use rand::RngExt;
use rand::rngs::StdRng;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use uuid::Uuid;

/// How long the access log may lag behind the reads.
const LOG_TIMEOUT: Duration = Duration::from_secs(10);

/// The key of every app. Its thumbprint is `$device_key`.
const DEVICE_KEY: DeviceKey = DeviceKey::new(1);

/// The number of random calls in a sweep.
#[derive(Clone, Copy)]
pub struct Effort {
    pub rounds: usize,
    /// In a round, each login calls one of this many equal shares of the rpcs.
    pub shares: usize,
}

#[derive(Clone, Default)]
pub struct Login {
    pub token: Option<String>,
    /// The role and facility, if each call is made by a new staff member.
    pub crowd: Option<(String, String)>,
    /// The principals under which the access log may list its reads.
    pub principals: Vec<String>,
    /// Set if the dishonest person holds this login.
    pub suspect: Option<Suspect>,
}

#[derive(Clone)]
pub struct Suspect {
    pub capacity: String,
    pub rights: BTreeSet<&'static str>,
}

#[derive(Clone)]
pub struct Call {
    pub rpc: &'static MethodDescriptor,
    pub request: String,
    /// The person whom the caller claims to attend or represent.
    pub person: Option<String>,
}

/// A marker that reached a suspect, and that the journal must therefore show.
pub struct Receipt {
    marker: Marker,
    principals: Vec<String>,
    /// Set if it was in a facility's list, whose own staff are journalled under the facility.
    is_listed: bool,
    subject: String,
    example: String,
}

/// One patient, their facilities, and one dishonest person.
pub struct Story<'a> {
    pub name: String,
    pub server: &'a Server,
    pub report: &'a mut Report,
    pub rng: StdRng,
    pub effort: Effort,
    pub is_traced: bool,
    pub variables: Table,
    pub logins: BTreeMap<String, Login>,
    pub markers: Vec<Marker>,
    /// The honest calls that returned markers.
    pub controls: Vec<Call>,
    pub pool: Pool,
    pub receipts: Vec<Receipt>,
    /// The number of text messages that were sent before the last scripted call.
    pub old_messages: usize,
    /// The replies that must be the same in every world.
    pub observations: Vec<Observation>,
}

/// Converts a person's ID from the text format to a UUID.
pub fn person_uuid(escaped: &str) -> String {
    Uuid::parse_str(&escaped.replace("\\x", "")).expect("a person's ID").to_string()
}

/// Returns whether a token is bound to a key.
fn is_bound(token: &str) -> bool {
    let claims = token.split('.').nth(1).and_then(|claims| URL_SAFE_NO_PAD.decode(claims).ok());
    let claims = claims.and_then(|json| serde_json::from_slice::<serde_json::Value>(&json).ok());
    claims.is_some_and(|claims| claims.get("cnf").is_some())
}

impl<'a> Story<'a> {
    pub fn new(
        name: String,
        server: &'a Server,
        report: &'a mut Report,
        rng: StdRng,
        effort: Effort,
    ) -> Self {
        Self {
            name,
            server,
            report,
            rng,
            effort,
            is_traced: super::selected_story().is_some(),
            variables: Table::from([("device_key".into(), DEVICE_KEY.thumbprint())]),
            logins: BTreeMap::new(),
            markers: Vec::new(),
            controls: Vec::new(),
            pool: Pool::default(),
            receipts: Vec::new(),
            old_messages: 0,
            observations: Vec::new(),
        }
    }

    pub fn new_number(&mut self) -> u32 {
        self.rng.random_range(10_000_000..100_000_000)
    }

    /// Makes a call, and checks its reply.
    pub async fn call(&mut self, caller: &str, call: &Call) -> Reply {
        let mut login = self.logins[caller].clone();
        if let Some((role, clues)) = &login.crowd {
            let principal = self.new_number();
            let claims = staff_claims(&format!("{role}:{principal}"), clues);
            login.token = Some(token(&self.server.cluster, &claims));
            login.principals = vec![principal.to_string()];
        }

        let mut headers = vec![("x-forwarded-for", format!("192.0.2.{}", self.variables["story"]))];
        headers.push(("accept-language", "en".into()));
        headers.extend(self.credentials(login.token.as_deref(), call.rpc));
        headers.extend(call.person.iter().map(|it| ("x-cupo-person", person_uuid(it))));
        let reply =
            rpcs::call(self.server.channel.clone(), call.rpc, &headers, &call.request).await;

        if reply.is_ok {
            self.pool.harvest(&reply, login.suspect.is_some());
            if let Some(suspect) = &mut login.suspect {
                let gained = oracle::rights(&format!("{}+{}", suspect.capacity, call.rpc.name()));
                suspect.rights.extend(gained.into_iter().flatten());
            }
        }
        self.logins.insert(caller.to_owned(), login);

        self.check_required_fields(call, &reply);
        let header = call.person.as_deref().map(person_uuid);
        let request = format!("request {{ {} }}, x-cupo-person {header:?}", call.request);
        self.check_reply(caller, call.rpc.name(), &request, &reply);
        reply
    }

    /// Returns the headers with a token, and with a proof if the token or the rpc needs one.
    fn credentials(
        &self,
        token: Option<&str>,
        rpc: &MethodDescriptor,
    ) -> Vec<(&'static str, String)> {
        let address = &self.server.cluster.nodes[0].address;
        let url = format!("http://{address}/{}/{}", rpc.parent_service().full_name(), rpc.name());
        match token {
            _ if rpc.name() == "RenewSession" => vec![("dpop", DEVICE_KEY.proof(&url, None))],
            Some(token) if is_bound(token) => vec![
                ("authorization", format!("DPoP {token}")),
                ("dpop", DEVICE_KEY.proof(&url, Some(token))),
            ],
            Some(token) => vec![("authorization", format!("Bearer {token}"))],
            None => Vec::new(),
        }
    }

    pub fn check_reply(&mut self, caller: &str, source: &str, request: &str, reply: &Reply) {
        if self.is_traced {
            eprintln!("{}: {caller} {source} {request} -> {reply:?}", self.name);
        }
        let login = &self.logins[caller];
        let Some(suspect) = &login.suspect else { return };
        // A facility's watch is journalled under the facility, not under each patient.
        let is_exempt = source == "Watch" || suspect.rights.contains("unlogged");
        let is_listed =
            matches!(source, "ListDocumentRequests" | "ListLines") && !request.contains(" person");

        for (marker, path) in self.markers_in(reply) {
            // An error may repeat what the caller sent.
            if !reply.is_ok && request.contains(&marker.text) {
                continue;
            }

            let capacity = &suspect.capacity;
            let subject = format!("{caller} ({capacity}) got {} from {source}", marker.class);
            let example = format!("marker {} in {path}, {request}", marker.text);
            if !suspect.rights.contains(marker.class.as_str()) {
                self.report.add(&self.name, Violation::Leaked, subject, example);
            } else if marker.has("logged") && !is_exempt {
                let principals = login.principals.clone();
                self.receipts.push(Receipt { marker, principals, is_listed, subject, example });
            }
        }
    }

    /// Returns each marker in a reply, with the path of its field.
    pub fn markers_in(&self, reply: &Reply) -> Vec<(Marker, String)> {
        let text: String =
            reply.fields.iter().flat_map(|(_, value)| [value.as_str(), "\n"]).collect();
        let present = self
            .markers
            .iter()
            .filter(|marker| text.contains(&marker.text))
            .filter(|marker| !(reply.is_ok && marker.has("errors-only")));
        let locate = |marker: &Marker| {
            let (path, _) = reply.fields.iter().find(|(_, value)| value.contains(&marker.text))?;
            // The public watch of capacity shows when a place was taken, but not by whom.
            let is_anonymous =
                path.ends_with(".time") && !text.contains(&self.variables["patient"]);
            (!is_anonymous).then(|| (marker.clone(), path.clone()))
        };
        present.filter_map(locate).collect()
    }

    /// Checks that the journal shows every marker that was received so far.
    pub async fn check_log(&mut self) {
        let deadline = Instant::now() + LOG_TIMEOUT;
        let mut pause = Duration::ZERO;
        while !self.receipts.is_empty() && Instant::now() < deadline {
            tokio::time::sleep(pause).await;
            pause = pause * 2 + Duration::from_millis(50);

            let patient = format!("person: \"{}\"", self.variables["patient"]);
            let events = self.read_events("WhoSaw", &patient).await;
            self.receipts.retain(|receipt| !events.iter().any(|event| receipt.is_shown_by(event)));
            self.clear_journalled_lists().await;
        }

        for receipt in self.receipts.drain(..) {
            self.report.add(&self.name, Violation::NotLogged, receipt.subject, receipt.example);
        }
    }

    /// Removes the receipts from a facility's list, if the journal shows that their reader read one.
    async fn clear_journalled_lists(&mut self) {
        let listed = self.receipts.iter().filter(|receipt| receipt.is_listed);
        let readers: BTreeSet<_> = listed.flat_map(|receipt| receipt.principals.clone()).collect();

        for reader in readers {
            let staff = format!("staff {{role: ROLE_FACILITY principal: {reader}}}");
            let events = self.read_events("SearchEvents", &staff).await;
            if events.iter().flatten().any(|value| value == "KIND_LIST_READ") {
                self.receipts.retain(|it| !(it.is_listed && it.principals.contains(&reader)));
            }
        }
    }

    /// Returns the values of each event that an auditor's query finds.
    async fn read_events(&mut self, rpc: &str, filter: &str) -> Vec<Vec<String>> {
        let mut events = Vec::new();
        let mut next_page = Some(String::new());
        while let Some(page) = next_page {
            let request = format!("{filter} page_size: 500 page_token: \"{page}\"");
            let call = Call { rpc: rpcs::rpc(rpc), request, person: None };
            let reply = self.call("auditor", &call).await;

            let groups =
                reply.fields.chunk_by(|a, b| a.0.split('.').nth(1) == b.0.split('.').nth(1));
            events.extend(groups.map(|group| group.iter().map(|(_, it)| it.clone()).collect()));
            next_page = reply.get("next_page_token").map(str::to_owned);
        }
        events
    }
}

impl Receipt {
    fn is_shown_by(&self, event: &[String]) -> bool {
        event.iter().any(|value| self.principals.contains(value))
            && event.iter().any(|value| self.marker.has(value))
    }
}
