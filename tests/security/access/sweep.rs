//! What the dishonest person does with their logins.

use super::files;
use super::requests::Generator;
use super::rpcs::{self, RPCS};
use super::story::{Call, Story};
use rand::RngExt;
use rand::seq::{IndexedRandom, SliceRandom};

impl Story<'_> {
    fn suspects(&self) -> Vec<String> {
        let suspects = self.logins.iter().filter(|(_, login)| login.suspect.is_some());
        suspects.map(|(name, _)| name.clone()).collect()
    }

    /// Repeats, with each suspect login, the calls that gave markers to honest callers.
    pub async fn probe(&mut self) {
        for caller in self.suspects() {
            for control in self.controls.clone() {
                for person in [None, Some(self.variables["patient"].clone())] {
                    self.call(&caller, &Call { person, ..control.clone() }).await;
                }
            }
        }
    }

    /// Makes random calls with each suspect login. Reads go first, because writes destroy markers.
    pub async fn sweep(&mut self) -> Result<(), String> {
        self.probe().await;
        for _ in 0..self.effort.rounds {
            self.call_all(false).await?;
        }
        self.check_log().await;

        for round in 0..self.effort.rounds {
            if self.logins.contains_key("me") {
                let attempts = files::list("attempts");
                let attempt = attempts.choose(&mut self.rng).expect("there are attempts");
                self.run(attempt).await?;
            }
            if round > 0 {
                self.call_all(false).await?;
            }
            self.call_all(true).await?;
            self.probe().await;
        }
        self.check_log().await;
        Ok(())
    }

    /// Calls either the writes or the reads with each suspect login, in a random order.
    async fn call_all(&mut self, are_writes: bool) -> Result<(), String> {
        let suspects = self.suspects();
        let rpcs = RPCS.iter().filter(|rpc| rpcs::is_write(rpc) == are_writes);
        let shares = self.effort.shares;
        let story: usize = self.variables["story"].parse().expect("a number");

        let mut turns = Vec::new();
        for (index, caller) in suspects.iter().enumerate() {
            let share = rpcs.clone().skip((story + index) % shares).step_by(shares);
            turns.extend(share.map(|rpc| (caller, rpc)));
        }
        turns.shuffle(&mut self.rng);

        for (caller, rpc) in turns {
            let mut generator =
                Generator { rpc, variables: &self.variables, pool: &self.pool, rng: &mut self.rng };
            let request = generator.message(&rpc.input());
            let person = self.rng.random_ratio(2, 3).then(|| self.variables["patient"].clone());
            let reply = self.call(caller, &Call { rpc, request, person }).await;

            self.report.swept.insert(rpc.name());
            if reply.is_ok {
                self.report.succeeded.insert(rpc.name());
            }

            // A login gives no more rights than the one that obtained it.
            if let Some(token) = reply.get("token").filter(|_| reply.get("expire_time").is_some()) {
                let parent = self.logins[caller].clone();
                self.add_login(&format!("{caller}/{}", rpc.name()), token, parent).await?;
            }
        }
        Ok(())
    }
}
