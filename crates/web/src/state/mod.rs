//! State that all requests to one server share.

pub(crate) mod beds;
pub(crate) mod providers;

use crate::settings::Settings;
use futures::stream::BoxStream;
use ledger::model::Moment;
use sha2::{Digest, Sha256};

pub(crate) const STYLE: &str = include_str!("../../assets/cupo.css");
pub(crate) const SCRIPT: &str = include_str!("../../assets/cupo.js");
pub(crate) const ICON: &str = include_str!("../../assets/icon.svg");

pub(crate) type WatchChangesFn = dyn Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync;

/// The web UI of one server.
pub struct WebUi {
    pub(crate) settings: Settings,
    pub(crate) clock: Box<dyn Fn() -> Moment + Send + Sync>,
    pub(crate) watch_changes: Box<WatchChangesFn>,
    pub(crate) providers: providers::ProviderCache,
    pub(crate) snapshot_cache: beds::SnapshotCache,
    /// A hash of the stylesheet, script and logo. Asset URLs include it and so change with the
    /// content, which lets browsers cache the assets indefinitely.
    pub(crate) assets_hash: String,
    pub(crate) style: String,
}

impl WebUi {
    /// Creates the web UI. `clock` gives the cluster's time. `changes` returns a stream that yields
    /// whenever the named resource changes, or `None` if the stream limit is reached.
    pub fn new(
        settings: Settings,
        clock: impl Fn() -> Moment + Send + Sync + 'static,
        changes: impl Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync + 'static,
    ) -> Self {
        let style: String = STYLE.lines().map(str::trim).collect();
        let style = format!("{style}:root{{--own:{}}}", settings.config.colour);
        let logo = settings.logo.as_deref().unwrap_or(ICON);
        let digest = Sha256::digest([style.as_str(), SCRIPT, logo].concat());
        Self {
            assets_hash: digest[..4].iter().map(|byte| format!("{byte:02x}")).collect(),
            providers: providers::ProviderCache::new(settings.config.provider.len()),
            snapshot_cache: beds::SnapshotCache::default(),
            clock: Box::new(clock),
            watch_changes: Box::new(changes),
            settings,
            style,
        }
    }
}
