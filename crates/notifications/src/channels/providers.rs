//! Tries the configured providers in turn, each within its rate limit.

use super::pacer::{Lane, Pacer, lock};
use super::{
    Callback, CallbackError, Channel, DeliveryError, Inbound, ProviderResponse, Statistics,
    provider_name,
};
use crate::OutgoingMessage;
use crate::limits::{OUTAGE_PAUSE, PHONE_REQUESTS_MAX, WEBHOOK_REQUESTS_DEFAULT};
use api::Order as _;
use ledger::model::{Medium, Provider, ReceiptStatus, Receipts, TextRoute};
use std::sync::Mutex;
use std::time::Instant;

/// The providers from which no receipt is expected.
const WITHOUT_RECEIPTS: u8 = Provider::Smtp as u8 | Provider::Webhook as u8;

/// The providers of a cluster.
#[derive(Debug, Default)]
pub struct Providers {
    /// The providers, in the order in which they are tried.
    pub routes: Vec<Route>,
    /// Whether messages invite patients to reply by text.
    pub invite_replies: bool,
    /// How long a receipt may take before staff are asked to telephone; 0 for no limit.
    pub receipt_seconds: u64,
}

/// One provider's client, rate limit and counters.
#[derive(Debug)]
pub struct Route {
    channel: Box<dyn Channel>,
    per_second: u32,
    pacer: Pacer,
    /// When the last request found the provider unavailable, and why.
    outage: Mutex<Option<(Instant, DeliveryError)>>,
    statistics: Mutex<Statistics>,
}

impl Route {
    /// Limits a channel to `per_second` requests; 0 for no limit.
    pub fn new(channel: impl Channel + 'static, per_second: u32) -> Self {
        Self {
            channel: Box::new(channel),
            per_second,
            pacer: Pacer::new(per_second),
            outage: Mutex::default(),
            statistics: Mutex::default(),
        }
    }

    /// Returns the provider.
    pub fn provider(&self) -> Provider {
        self.channel.provider()
    }

    /// Returns the provider's name.
    pub fn name(&self) -> &'static str {
        provider_name(self.provider())
    }

    /// Returns a copy of the counters.
    pub fn statistics(&self) -> Statistics {
        lock(&self.statistics).clone()
    }

    /// Waits for the rate limit, sends a message, and blocks until the provider responds.
    pub fn submit(&self, message: &OutgoingMessage) -> ProviderResponse {
        let lane = match message.kind {
            OutgoingMessage::TRANSFER => Lane::Emergency,
            OutgoingMessage::CODE => Lane::Code,
            OutgoingMessage::OFFER | OutgoingMessage::REPLY => Lane::Offer,
            OutgoingMessage::PICKUP | OutgoingMessage::RESULT => Lane::Pickup,
            _ => Lane::Routine,
        };
        if let Err(wait) = self.pacer.acquire(lane) {
            let detail = format!("{} is rate-limited for {} s", self.name(), wait.as_secs());
            let retry_after = Some(wait);
            return DeliveryError::Unavailable { detail, misconfigured: false, retry_after }.into();
        }
        let response = self.channel.submit(message);
        match &response.result {
            Err(DeliveryError::Unavailable { retry_after: Some(wait), .. }) => {
                self.pacer.pause(*wait)
            }
            Err(error @ DeliveryError::Unavailable { .. }) => {
                *lock(&self.outage) = Some((Instant::now(), error.clone()));
            }
            _ => *lock(&self.outage) = None,
        }
        lock(&self.statistics).record_request(self.name(), &response.result);
        response
    }

    /// Authenticates, parses and counts a callback.
    ///
    /// # Errors
    /// If the provider did not send it, or it is malformed.
    pub fn receive(&self, callback: &Callback<'_>) -> Result<Vec<Inbound>, CallbackError> {
        let parsed = self.channel.parse_callback(callback);
        let mut statistics = lock(&self.statistics);
        let items =
            parsed.inspect_err(|error| statistics.record_rejected_callback(self.name(), *error))?;
        for item in &items {
            if let Inbound::Receipt { status, code, .. } = item {
                statistics.record_receipt(self.name(), *status == ReceiptStatus::Delivered, code);
            }
        }
        Ok(items)
    }

    fn recent_outage(&self) -> Option<DeliveryError> {
        let (at, error) = lock(&self.outage).clone()?;
        (at.elapsed() < OUTAGE_PAUSE).then_some(error)
    }
}

impl Providers {
    /// Iterates over the providers of a medium.
    pub fn of(&self, medium: Medium) -> impl Iterator<Item = &Route> {
        self.routes.iter().filter(move |route| route.provider().medium() == medium)
    }

    /// Returns the provider with this name.
    #[must_use]
    pub fn named(&self, name: &str) -> Option<&Route> {
        self.routes.iter().find(|route| route.name() == name)
    }

    /// Returns how many concurrent requests keep the first phone provider busy for a second or two.
    #[must_use]
    pub fn phone_concurrency(&self) -> usize {
        match self.of(Medium::Phone).next().map(|route| (route.provider(), route.per_second)) {
            Some((Provider::Webhook, 0)) => WEBHOOK_REQUESTS_DEFAULT,
            None | Some((_, 0)) => PHONE_REQUESTS_MAX,
            Some((_, rate)) => PHONE_REQUESTS_MAX.min(rate as usize * 2),
        }
    }

    /// Whether a provider that sends receipts has accepted a message, and not yet delivered it.
    #[must_use]
    pub const fn awaits_receipt(receipts: Receipts) -> bool {
        receipts.accepted & !WITHOUT_RECEIPTS != 0 && !receipts.delivered
    }

    /// Whether a message that was accepted this long ago should have had a receipt. None is
    /// expected from a mail server or a webhook.
    #[must_use]
    pub const fn is_receipt_overdue(&self, receipts: Receipts, age_seconds: u64) -> bool {
        receipts.accepted & WITHOUT_RECEIPTS == 0
            && self.receipt_seconds != 0
            && age_seconds >= self.receipt_seconds
    }

    /// Iterates over the providers that send an SMS, in order.
    pub fn sms_providers(&self) -> impl Iterator<Item = Provider> {
        self.of(Medium::Phone).map(Route::provider).filter(|it| *it != Provider::WhatsApp)
    }

    /// Describes a provider's place among those that send an SMS.
    #[must_use]
    pub fn text_route(&self, provider: Provider) -> TextRoute {
        TextRoute {
            provider,
            sends_receipts: provider as u8 & WITHOUT_RECEIPTS == 0,
            has_next: self.sms_providers().last() != Some(provider),
        }
    }

    /// Returns a bit mask of the SMS providers up to this one, or none if no other follows it.
    #[must_use]
    pub fn sms_providers_through(&self, provider: Provider) -> u8 {
        let all: Vec<_> = self.sms_providers().collect();
        let count =
            all.iter().position(|it| *it == provider).map_or(0, |index| (index + 1) % all.len());
        all[..count].iter().fold(0, |mask, provider| mask | *provider as u8)
    }

    /// Sends a message through the first provider of its medium that accepts it, and returns that
    /// provider. `excluded` is a bit mask of providers to skip.
    ///
    /// # Errors
    /// If none accepts it. It is rejected or unavailable only if that holds for every provider.
    pub fn send(
        &self,
        medium: Medium,
        message: &OutgoingMessage,
        excluded: u8,
    ) -> Result<Provider, DeliveryError> {
        let mut routes: Vec<_> = self.of(medium).collect();
        if message.template.name.is_empty() && message.kind != OutgoingMessage::REPLY {
            routes.retain(|route| route.provider() != Provider::WhatsApp);
        }
        if message.kind == OutgoingMessage::CODE {
            // WhatsApp reports an unknown number only in a receipt, when the code is gone.
            routes.order_by_key(|route| route.provider() == Provider::WhatsApp);
        }
        let exhausted = || DeliveryError::Rejected { detail: "no provider is left".to_owned() };
        let mut errors = Vec::new();
        for (index, route) in routes.iter().enumerate() {
            let result = match route.recent_outage() {
                _ if route.provider() as u8 & excluded != 0 => Err(exhausted()),
                Some(error) if index + 1 < routes.len() => Err(error),
                _ => route.submit(message).result,
            };
            match result {
                Ok(()) => return Ok(route.provider()),
                // An opt-out binds every provider, but covers neither a code that was requested nor
                // an emergency.
                Err(error @ DeliveryError::OptedOut { .. })
                    if ![OutgoingMessage::CODE, OutgoingMessage::TRANSFER]
                        .contains(&message.kind) =>
                {
                    return Err(error);
                }
                Err(error) => errors.push(error),
            }
        }
        Err(errors.into_iter().reduce(combine).unwrap_or_else(exhausted))
    }
}

/// Combines two providers' errors into one that is retried as soon as either could succeed.
fn combine(first: DeliveryError, second: DeliveryError) -> DeliveryError {
    use DeliveryError::{Deferred, Rejected, Unavailable};
    let detail = format!("{}; {}", first.detail(), second.detail());
    match (first, second) {
        (Rejected { .. }, Rejected { .. }) => Rejected { detail },
        (Unavailable { retry_after: first, .. }, Unavailable { retry_after: second, .. }) => {
            // Each provider's pacer enforces its own, longer pause.
            let shortest = first.into_iter().chain(second).min();
            let retry_after = shortest.map(|wait| wait.min(OUTAGE_PAUSE));
            Unavailable { detail, misconfigured: false, retry_after }
        }
        _ => Deferred { detail, misconfigured: false },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::channels::Webhook;

    #[test]
    fn gateway_gets_few_requests_unless_it_has_a_rate() {
        for (rate, expected) in [(0, 16), (50, 100), (500, 256)] {
            let webhook = Webhook::new("https://sms.example/", "AAECAwQFBgcICQoLDA0ODxAREhMUFRYX");
            let routes = vec![Route::new(webhook.expect("a valid webhook"), rate)];
            assert_eq!(Providers { routes, ..Providers::default() }.phone_concurrency(), expected);
        }
    }
}
