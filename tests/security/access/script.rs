//! Runs the steps of a script. The README in this folder lists them.

use super::files;
use super::oracle::{self, Marker, Violation};
use super::rpcs::{self, Reply};
use super::story::{Call, Login, Story, Suspect, person_uuid};
use crate::support::secrets::TestPerson;
use crate::support::tokens::{citizen_claims, claims, staff_claims, token};
use auth::accounts::AuthenticatorKey;
use rand::RngExt;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant, SystemTime};

/// How long a step waits for the node's background work.
const STEP_TIMEOUT: Duration = Duration::from_secs(30);

/// How long a suspect waits for a message that should not come.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(1);

const POLL_INTERVAL: Duration = Duration::from_millis(20);

fn unix_seconds() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().expect("the clock is after 1970").as_secs()
}

impl Story<'_> {
    /// Runs a script until an honest step fails.
    pub async fn run(&mut self, script: &str) -> Result<(), String> {
        for paragraph in files::lines(script).split(String::is_empty) {
            for line in paragraph {
                let failed = |error| format!("{script}: {line}\n    {error}");
                let planted = self.plant_markers(line);
                let text = files::expand(&planted, &self.variables).map_err(failed)?;
                let words: Vec<_> = text.split(' ').collect();

                if let ["try", step @ ..] = &words[..] {
                    if Box::pin(self.step(step, ATTEMPT_TIMEOUT)).await.is_err() {
                        break;
                    }
                } else {
                    Box::pin(self.step(&words, STEP_TIMEOUT)).await.map_err(failed)?;
                }
            }
        }
        Ok(())
    }

    async fn step(&mut self, words: &[&str], timeout: Duration) -> Result<(), String> {
        match *words {
            ["for", ..] => {}
            ["run", script] => self.run(script).await?,
            ["let", name, ref source @ ..] => {
                let value = self.evaluate(source);
                self.variables.insert(name.into(), value);
            }
            ["mark", class, text] => self.mark(class, text),
            ["login", name, ref source @ ..] => self.login(name, source).await?,
            ["suspect", name, capacity] => self.suspect(name, capacity, None),
            ["suspect", name, capacity, "through", parent] => {
                self.suspect(name, capacity, Some(parent));
            }
            ["observe", caller, rpc, ref request @ ..] => {
                let call = Call { rpc: rpcs::rpc(rpc), request: request.join(" "), person: None };
                self.observe(caller, &call).await;
            }
            ["observe-all", caller] => self.observe_all(caller).await,
            ["probe"] => self.probe().await,
            ["sweep"] => self.sweep().await?,
            ["receive", caller, phone, what] => self.receive(caller, phone, what, timeout).await?,
            ["wait", ref call @ ..] => {
                let deadline = Instant::now() + timeout;
                while let Err(error) = self.scripted_call(call).await {
                    if Instant::now() > deadline {
                        return Err(error);
                    }
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
            }
            ["deny", caller, rpc, ..] => {
                if let Ok((call, _)) = self.scripted_call(&words[1..]).await {
                    let subject = format!("{caller} called {rpc}");
                    self.report.add(&self.name, Violation::NotDenied, subject, call.request);
                }
            }
            ["control", class, ref call @ ..] => {
                let (call, reply) = self.scripted_call(call).await?;
                if !self.markers_in(&reply).iter().any(|(marker, _)| marker.class == class) {
                    return Err(format!("no marker of the class {class} is in {reply:?}"));
                }
                self.controls.push(call);
            }
            _ => drop(self.scripted_call(words).await?),
        }
        Ok(())
    }

    /// Runs `CALLER[@VARIABLE] RPC REQUEST [-> VARIABLE=PATH...]`.
    async fn scripted_call(&mut self, words: &[&str]) -> Result<(Call, Reply), String> {
        let mut parts = words.split(|word| *word == "->");
        let Some([caller, rpc, request @ ..]) = parts.next() else { panic!("no step: {words:?}") };
        let (caller, person) = match caller.split_once('@') {
            Some((caller, variable)) => (caller, Some(self.variables[variable].clone())),
            None => (*caller, None),
        };

        let call = Call { rpc: rpcs::rpc(rpc), request: request.join(" "), person };
        self.old_messages = self.server.receivers.requests().len();
        let reply = self.call(caller, &call).await;
        if !reply.is_ok {
            return Err(format!("{reply:?}"));
        }

        for capture in parts.flatten() {
            let (name, path) = capture.split_once('=').expect("a capture is VARIABLE=PATH");
            let value = reply.get(path).ok_or_else(|| format!("no {path} is in {reply:?}"))?;
            self.variables.insert(name.into(), value.into());
        }
        Ok((call, reply))
    }

    fn evaluate(&mut self, source: &[&str]) -> String {
        static PEOPLE: AtomicUsize = AtomicUsize::new(0);
        match *source {
            ["=", value] => value.into(),
            ["number"] => self.new_number().to_string(),
            ["curp"] => TestPerson::new(PEOPLE.fetch_add(1, Ordering::Relaxed) % 1_000).curp,
            ["in", minutes, "minutes"] => {
                let minutes: u64 = minutes.parse().expect("a number of minutes");
                format!("{{seconds:{}}}", (unix_seconds() / 60 + minutes) * 60)
            }
            ["secret", link] => link.rsplit(['=', '#']).take(1).collect(),
            ["totp", key] => AuthenticatorKey::parse(key).expect("a key").code_at(unix_seconds()),
            _ => panic!("no value: {source:?}"),
        }
    }

    /// Replaces each `<class>` with a new marker of 12 letters.
    fn plant_markers(&mut self, line: &str) -> String {
        let mut parts = line.split('<');
        let mut text: String = parts.by_ref().take(1).collect();
        for part in parts {
            let (class, rest) = part.split_once('>').expect("a marker is <CLASS>");
            let word: String = (0..12).map(|_| self.rng.random_range('a'..='z')).collect();
            self.mark(class, &word);
            text += &word;
            text += rest;
        }
        text
    }

    fn mark(&mut self, class: &str, text: &str) {
        let marker = Marker { class: class.into(), text: text.into() };
        self.report.planted.push(marker.clone());
        self.markers.push(marker);
    }

    async fn login(&mut self, name: &str, source: &[&str]) -> Result<(), String> {
        let number = self.new_number();
        let claims = match *source {
            ["token", token] => return self.add_login(name, token, Login::default()).await,
            ["anonymous"] => {
                self.logins.insert(name.into(), Login::default());
                return Ok(());
            }
            ["crowd", role, clues] => {
                let crowd = Some((role.into(), clues.into()));
                self.logins.insert(name.into(), Login { crowd, ..Login::default() });
                return Ok(());
            }
            ["citizen", person] => citizen_claims(number as usize, &person_uuid(person)),
            [role] => claims(&format!("{role}:{number}")),
            [role, clues] => staff_claims(&format!("{role}:{number}"), clues),
            [role, clues, principal] => staff_claims(&format!("{role}:{principal}"), clues),
            _ => panic!("no login: {source:?}"),
        };

        let token = Some(token(&self.server.cluster, &claims));
        let principals = vec![claims.author.principal.to_string()];
        self.logins.insert(name.into(), Login { token, principals, ..Login::default() });
        Ok(())
    }

    /// Adds a login whose token the node issued, with the rights and principals of `parent`.
    pub async fn add_login(
        &mut self,
        name: &str,
        token: &str,
        parent: Login,
    ) -> Result<(), String> {
        self.logins.insert(name.into(), Login { token: Some(token.into()), crowd: None, ..parent });
        self.scripted_call(&[name, "GetCaller", "->", "caller=author.principal"]).await?;

        let login = self.logins.get_mut(name).expect("it was just added");
        login.principals.push(self.variables["caller"].clone());
        Ok(())
    }

    fn suspect(&mut self, name: &str, capacity: &str, parent: Option<&str>) {
        let mut rights = oracle::rights(capacity).expect("rights.txt lists the capacity");
        let parent = parent.map(|parent| self.logins[parent].clone());
        let login = self.logins.get_mut(name).expect("the login exists");

        if let Some(parent) = parent {
            rights = &rights & &parent.suspect.expect("the parent is a suspect").rights;
            login.principals.extend(parent.principals);
        }
        login.suspect = Some(Suspect { capacity: capacity.into(), rights });
    }

    /// Waits for the text message that the last call caused, and sets `$code` or `$link`.
    async fn receive(
        &mut self,
        caller: &str,
        phone: &str,
        what: &str,
        timeout: Duration,
    ) -> Result<(), String> {
        let extract = |word: &str| match what {
            "link" => {
                word.split_once("/web/m/").map(|(_, token)| token.split('?').take(1).collect())
            }
            _ => (word.len() >= 6 && word.parse::<u32>().is_ok()).then(|| word.to_owned()),
        };

        let deadline = Instant::now() + timeout;
        while Instant::now() < deadline {
            let messages = self.server.receivers.requests();
            for message in messages[self.old_messages..].iter().filter(|it| it["to"] == phone) {
                let text = message["text"].as_str().expect("a message has a text");
                let Some(value) = text.split_whitespace().find_map(extract) else { continue };

                if self.logins[caller].suspect.is_some() {
                    self.pool.add(what, &value);
                }
                self.variables.insert(what.into(), value);
                let reply = Reply { is_ok: true, fields: vec![("text".into(), text.into())] };
                self.check_reply(caller, "a text message", phone, &reply);
                return Ok(());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Err(format!("{phone} got no {what}"))
    }
}
