//! State that all requests to one server share.

pub(crate) mod assets;
pub(crate) mod providers;

use crate::settings::Settings;
use futures::stream::BoxStream;
use ledger::model::Moment;
use std::sync::Arc;
use std::time::Duration;

/// What live pages need from their node.
pub trait Changes: Send + Sync + 'static {
    /// Returns a stream that yields whenever the named resource changes, or `None` if the stream
    /// limit is reached.
    fn subscribe(&self, name: String) -> Option<BoxStream<'static, ()>>;

    /// Returns how old the node's data may be, or `None` if that is unknown.
    fn staleness(&self) -> Option<Duration>;
}

/// The web UI of one server.
pub struct WebUi {
    pub(crate) settings: Settings,
    pub(crate) clock: Box<dyn Fn() -> Moment + Send + Sync>,
    pub(crate) changes: Arc<dyn Changes>,
    pub(crate) providers: providers::ProviderCache,
    pub(crate) assets: assets::Assets,
}

impl WebUi {
    /// Creates the web UI. `clock` gives the cluster's time.
    pub fn new(
        settings: Settings,
        clock: impl Fn() -> Moment + Send + Sync + 'static,
        changes: impl Changes,
    ) -> Self {
        Self {
            assets: assets::Assets::new(&settings.config.colour, settings.logo.as_deref()),
            providers: providers::ProviderCache::new(settings.config.provider.len()),
            clock: Box::new(clock),
            changes: Arc::new(changes),
            settings,
        }
    }
}
