//! An issuer's keys, refreshed by a dedicated thread. Calls never wait for an issuer whose key is
//! cached.

use crate::http_client::{self, Web};
use crate::limits::{FILE_INTERVAL, FILE_PAUSE, KEYS_INTERVAL, KEYS_PATIENCE, KEYS_PAUSE};
use crate::tokens::keys::Keys;
use i18n::Texts;
use jsonwebtoken::Algorithm;
use serde::Deserialize;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::thread;
use std::time::{Duration, Instant};
use tokio::sync::watch;

/// The location of an issuer's keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// A local file.
    File(PathBuf),
    /// A URL.
    Address { address: String, authorities: Option<PathBuf> },
    /// The URL in the issuer's discovery document.
    Published { issuer: String, authorities: Option<PathBuf> },
}

/// The keys of one issuer.
#[derive(Debug)]
pub(crate) struct Keyring {
    /// The location of the keys.
    pub source: Source,
    known: watch::Receiver<Known>,
    wanted: SyncSender<()>,
}

#[derive(Clone, Debug, Default)]
struct Known {
    keys: Arc<Keys>,
    /// When an unknown key last triggered a refresh, successful or not.
    asked: Option<Instant>,
}

#[derive(Deserialize)]
struct Discovered {
    jwks_uri: String,
}

impl Source {
    /// Rejects a URL that may not be fetched.
    ///
    /// # Errors
    /// The reason.
    pub fn check(&self) -> Result<(), Texts<String>> {
        match self {
            Self::File(_) => Ok(()),
            Self::Address { address, authorities }
            | Self::Published { issuer: address, authorities } => {
                Web::new(authorities.as_deref(), address).map(drop)
            }
        }
    }

    /// Reads or fetches the key set.
    pub fn read(&self) -> Result<String, Texts<String>> {
        match self {
            Self::File(file) => http_client::file(file),
            Self::Address { address, authorities } => {
                Web::new(authorities.as_deref(), address)?.get(address)
            }
            Self::Published { issuer, authorities } => {
                let web = Web::new(authorities.as_deref(), issuer)?;
                let Discovered { jwks_uri } = web.discover(issuer)?;
                web.get(&jwks_uri)
            }
        }
    }

    /// Returns the regular refresh interval, and the minimum interval between refreshes triggered
    /// by unknown keys.
    const fn pace(&self) -> (Duration, Duration) {
        match self {
            Self::File(_) => (FILE_INTERVAL, FILE_PAUSE),
            Self::Address { .. } | Self::Published { .. } => (KEYS_INTERVAL, KEYS_PAUSE),
        }
    }
}

impl Keyring {
    /// Starts the refresh thread. A file must be valid immediately; a remote issuer may respond
    /// later.
    ///
    /// # Errors
    /// If the file is invalid or the thread cannot be started.
    pub fn open(source: Source) -> Result<Self, Texts<String>> {
        let mut read = Err(Texts::default());
        let mut first = Known::default();
        if let Source::File(file) = &source {
            let text = source.read()?;
            let wrong = |problem: Texts<String>| {
                problem.map(|problem| format!("{}: {problem}", file.display()))
            };
            first = Known { keys: Arc::new(Keys::parse(&text).map_err(wrong)?), asked: None };
            read = Ok(text);
        }
        let (sender, known) = watch::channel(first);
        let (wanted, asked) = sync_channel(1);
        let keeper = Keeper { source: source.clone(), read, known: sender, wanted: asked };
        let thread = thread::Builder::new().name("issuer-keys".to_owned());
        let no_thread = |error: io::Error| i18n::io_error(&error);
        thread.spawn(move || keeper.keep()).map_err(no_thread)?;
        Ok(Self { source, known, wanted })
    }

    /// Returns the cached keys.
    pub fn keys(&self) -> Arc<Keys> {
        self.known.borrow().keys.clone()
    }

    /// Returns the keys. If none matches the key id and algorithm, first triggers a refresh and
    /// waits briefly for it, unless one was just attempted.
    pub async fn keys_for(&self, id: Option<&str>, algorithm: Algorithm) -> Arc<Keys> {
        let mut known = self.known.clone();
        let Known { keys, asked } = known.borrow_and_update().clone();
        if keys.suiting(id, algorithm).next().is_some() {
            return keys;
        }
        // An error means that a refresh is already requested.
        let _ = self.wanted.try_send(());
        let (_, pause) = self.source.pace();
        if asked.is_none_or(|asked| asked.elapsed() >= pause) {
            let _ = tokio::time::timeout(KEYS_PATIENCE, known.changed()).await;
        }
        self.keys()
    }
}

struct Keeper {
    source: Source,
    /// The result of the last read.
    read: Result<String, Texts<String>>,
    known: watch::Sender<Known>,
    wanted: Receiver<()>,
}

impl Keeper {
    /// Refreshes the keys until the keyring is dropped.
    fn keep(mut self) {
        let _guard = crate::supervision::Guard("issuer-keys-reload");
        let (interval, pause) = self.source.pace();
        let mut asked: Option<Instant> = None;
        loop {
            let keys = self.fresh();
            self.known.send_modify(|known| {
                known.keys = keys.unwrap_or_else(|| known.keys.clone());
                known.asked = asked;
            });
            let interval = if self.read.is_ok() { interval } else { pause.max(FILE_INTERVAL) };
            match self.wanted.recv_timeout(interval) {
                Ok(()) => {
                    let since = asked.map_or(pause, |asked| asked.elapsed());
                    thread::sleep(pause.saturating_sub(since));
                    asked = Some(Instant::now());
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
        }
    }

    /// Returns the keys if they have changed. Each distinct error is logged once.
    fn fresh(&mut self) -> Option<Arc<Keys>> {
        let read = self.source.read();
        if read == self.read {
            return None;
        }
        let keys = read.clone().and_then(|text| Keys::parse(&text));
        self.read = read;
        match keys {
            Ok(keys) => {
                tracing::info!(source = ?self.source, "token issuer keys loaded");
                Some(Arc::new(keys))
            }
            Err(problem) => {
                tracing::warn!(
                    source = ?self.source, problem = problem.en,
                    "failed to load token issuer keys; keeping the previous keys"
                );
                None
            }
        }
    }
}
