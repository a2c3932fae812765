//! Two SMS providers that fail in the ways that real ones do, and the phones behind them.

use ledger::View;
use ledger::model::{
    BookedBed, Moment, Provider, ReferralId, TextKind, TextRoute, TextStatus, TransferText,
};
use replica::Instant;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use workers::transfers::TextTransport;

/// The providers, in the order in which they are tried.
const PROVIDERS: [Provider; 2] = [Provider::Kannel, Provider::Twilio];

/// A provider's response time. A leader that dies meanwhile leaves a text without a result.
const RESPONSE_TIME: Duration = Duration::from_millis(400);

/// What a provider does with a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behaviour {
    Delivers,
    /// It delivers after up to a minute, so texts overtake each other.
    Delays,
    Refuses,
    /// It accepts the text, and then reports that it was not delivered.
    Bounces,
    /// It accepts the text, and loses it without a word.
    Loses,
}

impl Behaviour {
    pub const ALL: [Self; 5] =
        [Self::Delivers, Self::Delays, Self::Refuses, Self::Bounces, Self::Loses];
}

/// An SMS.
#[derive(Clone, Debug)]
pub struct Sms {
    /// The referral and the number of the text that its receipt names.
    pub id: (ReferralId, u32),
    /// The on-call phone; `None` for the referral's crew.
    pub phone: Option<String>,
    pub kind: TextKind,
    /// The time that it states.
    pub written: Moment,
    /// Each patient, with their bed and the start of their wait.
    pub patients: Vec<(ReferralId, Option<BookedBed>, Moment)>,
}

/// What becomes of an SMS that a provider has accepted.
pub struct Outcome {
    pub sms: Sms,
    pub status: TextStatus,
    pub route: TextRoute,
    at: Instant,
}

/// The providers of all nodes.
#[derive(Default)]
pub struct Carriers(Mutex<State>);

#[derive(Default)]
struct State {
    /// Each provider's behaviour; `None` if the cluster has no providers.
    behaviours: Option<[Behaviour; 2]>,
    accepted_count: u64,
    outcomes: Vec<Outcome>,
}

impl Carriers {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether a node that starts now sends texts.
    pub fn is_open(&self) -> bool {
        self.state().behaviours.is_some()
    }

    pub fn set_behaviours(&self, behaviours: [Behaviour; 2]) {
        self.state().behaviours = Some(behaviours);
    }

    /// Returns the deliveries and bounces that have happened since the last call.
    pub fn take_outcomes(&self) -> Vec<Outcome> {
        self.state().outcomes.extract_if(.., |outcome| outcome.at <= Instant::now()).collect()
    }

    fn submit(&self, sms: Sms, after: Option<Provider>) -> Option<TextRoute> {
        let mut state = self.state();
        let skipped =
            PROVIDERS.iter().position(|it| Some(*it) == after).map_or(0, |index| index + 1);
        let mut providers = PROVIDERS.into_iter().zip(state.behaviours?).skip(skipped);
        let (provider, behaviour) = providers.find(|(_, it)| *it != Behaviour::Refuses)?;
        let route =
            TextRoute { provider, sends_receipts: true, has_next: providers.next().is_some() };

        state.accepted_count += 1;
        let (status, seconds) = match behaviour {
            Behaviour::Delivers => (TextStatus::Delivered, state.accepted_count % 3),
            Behaviour::Delays => (TextStatus::Delivered, state.accepted_count * 37 % 60),
            Behaviour::Bounces => (TextStatus::Failed, state.accepted_count % 5),
            Behaviour::Loses | Behaviour::Refuses => return Some(route),
        };
        let at = Instant::now() + Duration::from_secs(seconds);
        state.outcomes.push(Outcome { sms, status, route, at });
        Some(route)
    }
}

impl TextTransport for Carriers {
    type Message = Sms;

    fn compose(&self, view: &View, id: ReferralId, text: &TransferText) -> Result<Sms, String> {
        let texts = view.texts_of_sms(id, text).into_iter();
        Ok(Sms {
            id: (id, text.number),
            phone: text.phone_number().map(str::to_owned),
            kind: text.topic.kind,
            written: text.started,
            patients: texts.map(|(id, _, text)| (id, text.topic.bed, text.topic.since)).collect(),
        })
    }

    async fn send(&self, sms: Sms, after: Option<Provider>) -> Result<TextRoute, String> {
        let route = self.submit(sms, after);
        tokio::time::sleep(RESPONSE_TIME).await;
        route.ok_or_else(|| "every provider refused it".to_owned())
    }
}
