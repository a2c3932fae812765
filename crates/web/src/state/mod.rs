//! State that all requests to one server share.

pub(crate) mod assets;
pub(crate) mod providers;

use crate::settings::Settings;
use futures::stream::BoxStream;
use ledger::model::Moment;

pub(crate) type WatchChangesFn = dyn Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync;

/// The web UI of one server.
pub struct WebUi {
    pub(crate) settings: Settings,
    pub(crate) clock: Box<dyn Fn() -> Moment + Send + Sync>,
    pub(crate) watch_changes: Box<WatchChangesFn>,
    pub(crate) providers: providers::ProviderCache,
    pub(crate) assets: assets::Assets,
}

impl WebUi {
    /// Creates the web UI. `clock` gives the cluster's time. `changes` returns a stream that yields
    /// whenever the named resource changes, or `None` if the stream limit is reached.
    pub fn new(
        settings: Settings,
        clock: impl Fn() -> Moment + Send + Sync + 'static,
        changes: impl Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync + 'static,
    ) -> Self {
        Self {
            assets: assets::Assets::new(&settings.config.colour, settings.logo.as_deref()),
            providers: providers::ProviderCache::new(settings.config.provider.len()),
            clock: Box::new(clock),
            watch_changes: Box::new(changes),
            settings,
        }
    }
}
