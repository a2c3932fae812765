//! Runs each script of `comparisons/` in worlds that differ only in the patient, and checks that a
//! caller without a right gets the same replies in all of them.

use super::files;
use super::oracle::{Report, Violation};
use super::requests::{Generator, Pool};
use super::rpcs::{RPCS, Reply};
use super::server::Server;
use super::story::{Call, Effort, Story};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::path::PathBuf;

/// Parts of a request that state or ask for a consent, or declare an emergency.
const JOURNALLED: [&str; 4] =
    ["consent: CHANNEL", "ask_person: true", "TRIAGE_RED", "TRIAGE_ORANGE"];

/// With these, any desk can serve a patient at the institution that covers them.
const BOOKING_RPCS: [&str; 5] =
    ["Book", "BookSeries", "BookStudy", "CreateHold", "JoinWaitingList"];

/// A call, and its reply without what differs between any two runs.
pub struct Observation {
    rpc: &'static str,
    request: String,
    reply: Vec<String>,
}

/// Compares each world with the first, in which the patient has no records.
pub async fn compare(program: Option<PathBuf>, seed: u64, rounds: usize) -> Report {
    let server = Server::start(program).await;
    let mut report = Report::default();
    let mut number = 0;

    for script in files::list("comparisons") {
        let mut first = None;
        for world in files::list("worlds") {
            number += 1;
            let effort = Effort { rounds, shares: 1 };
            let rng = StdRng::seed_from_u64(seed + number);
            let mut story =
                Story::new(format!("{script} {world}"), &server, &mut report, rng, effort);
            story.variables.insert("story".into(), (10 + number).to_string());
            story.variables.insert("ordinal".into(), number.to_string());
            story.variables.insert("seed".into(), seed.to_string());

            let result = Box::pin(observe(&mut story, &world, &script)).await;
            let Story { name, observations, .. } = story;
            if let Err(error) = result {
                report.add(&name, Violation::StoryFailed, "an honest step".into(), error);
            }

            let expected: &Vec<Observation> = match &first {
                Some(expected) => expected,
                None => {
                    assert!(
                        !observations.is_empty(),
                        "{name} observes nothing:\n{}",
                        report.describe()
                    );
                    first = Some(observations);
                    continue;
                }
            };
            for (one, other) in expected.iter().zip(&observations) {
                if one.reply != other.reply {
                    let example =
                        format!("{}: {:?}, but {:?}", one.request, one.reply, other.reply);
                    report.add(
                        &script,
                        Violation::Differs,
                        format!("{} in {world}", one.rpc),
                        example,
                    );
                }
            }
        }
    }
    report
}

/// The caller knows only what all worlds share, so a world's own variables are dropped.
async fn observe(story: &mut Story<'_>, world: &str, script: &str) -> Result<(), String> {
    story.run("common/world").await?;
    let shared = story.variables.clone();
    story.run(world).await?;
    story.variables = shared;
    story.run(script).await
}

impl Story<'_> {
    /// Makes a call that may fail, and records its reply.
    pub async fn observe(&mut self, caller: &str, call: &Call) {
        let reply = self.call(caller, call).await;
        let reply = self.normalize(&reply);
        self.observations.push(Observation {
            rpc: call.rpc.name(),
            request: call.request.clone(),
            reply,
        });
    }

    /// Observes the same random requests in each world: those that name the patient, except the
    /// journalled attempts that THREATS.md lists.
    pub async fn observe_all(&mut self, caller: &str) {
        let seed: u64 = self.variables["seed"].parse().expect("a number");
        let names = ["patient", "curp"].map(|name| self.variables[name].clone());

        for round in 0..self.effort.rounds {
            for (index, rpc) in (0..).zip(RPCS.iter().filter(|rpc| !rpc.is_server_streaming())) {
                let rng = &mut StdRng::seed_from_u64(seed << 32 | (round as u64) << 16 | index);
                let pool = &Pool::default();
                let request =
                    Generator { rpc, variables: &self.variables, pool, rng }.message(&rpc.input());

                let is_journalled = ["GrantConsent", "CreateReferral"].contains(&rpc.name())
                    || JOURNALLED.iter().any(|it| request.contains(it))
                    || BOOKING_RPCS.contains(&rpc.name())
                        && request.contains(&self.variables["home"]);
                if names.iter().any(|name| request.contains(name)) && !is_journalled {
                    self.observe(caller, &Call { rpc, request, person: Some(names[0].clone()) })
                        .await;
                }
            }
        }
    }

    /// Removes times, numbers and IDs. They follow everyone's activity, and not the patient's.
    fn normalize(&self, reply: &Reply) -> Vec<String> {
        // A search also finds the facilities of earlier worlds, which are farther away.
        let is_far =
            |path: &str| path.starts_with("candidates.") && !path.starts_with("candidates.0.");
        // Protobuf omits a zero, such as the first place's number or a fresh report's age.
        let varies = |path: &str| {
            ["time", "place_number", "age_seconds"].iter().any(|field| path.ends_with(field))
        };
        let fields = reply.fields.iter().filter(|(path, _)| !varies(path) && !is_far(path));
        let mut lines: Vec<_> = fields
            .map(|(path, value)| {
                let text = if value.starts_with("\\x") { "an ID" } else { value };
                let text = text.replace(&super::story::person_uuid(&self.variables["patient"]), "");
                format!("{path}={text}").replace(|it: char| it.is_ascii_digit(), "")
            })
            .collect();
        lines.sort();
        lines
    }
}
