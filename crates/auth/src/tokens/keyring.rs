//! An issuer's keys, kept fresh by a thread of their own: calls never wait for an issuer whose key
//! is known.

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

/// Where an issuer's keys are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// In this file.
    File(PathBuf),
    /// At this address.
    Address { address: String, authorities: Option<PathBuf> },
    /// Where the issuer of this name says.
    Published { issuer: String, authorities: Option<PathBuf> },
}

/// The keys of one issuer.
#[derive(Debug)]
pub(crate) struct Keyring {
    /// Where they come from.
    pub source: Source,
    known: watch::Receiver<Known>,
    wanted: SyncSender<()>,
}

#[derive(Clone, Debug, Default)]
struct Known {
    keys: Arc<Keys>,
    /// When a token last made it necessary to ask for them, whatever came of it.
    asked: Option<Instant>,
}

#[derive(Deserialize)]
struct Discovered {
    jwks_uri: String,
}

impl Source {
    /// Refuses an address that is never asked.
    ///
    /// # Errors
    /// Why not.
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

    /// How often they are read anyway, and the least time between readings for unknown keys.
    const fn pace(&self) -> (Duration, Duration) {
        match self {
            Self::File(_) => (FILE_INTERVAL, FILE_PAUSE),
            Self::Address { .. } | Self::Published { .. } => (KEYS_INTERVAL, KEYS_PAUSE),
        }
    }
}

impl Keyring {
    /// Reads the keys from now on. A file must be good at once; an issuer may answer later.
    ///
    /// # Errors
    /// What is wrong with the file, or that there is no thread.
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

    /// The keys as they are known.
    pub fn keys(&self) -> Arc<Keys> {
        self.known.borrow().keys.clone()
    }

    /// The keys, among them one that may have signed so: where it is missing they are asked for
    /// again, and awaited for a moment unless that was just tried.
    pub async fn keys_for(&self, id: Option<&str>, algorithm: Algorithm) -> Arc<Keys> {
        let mut known = self.known.clone();
        let Known { keys, asked } = known.borrow_and_update().clone();
        if keys.suiting(id, algorithm).next().is_some() {
            return keys;
        }
        // An error says that somebody else asks already.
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
    /// What was read last, or why nothing was.
    read: Result<String, Texts<String>>,
    known: watch::Sender<Known>,
    wanted: Receiver<()>,
}

impl Keeper {
    /// Goes on until nobody has the keyring any more.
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

    /// The keys, if they are others than before. What is wrong is logged once.
    fn fresh(&mut self) -> Option<Arc<Keys>> {
        let read = self.source.read();
        if read == self.read {
            return None;
        }
        let keys = read.clone().and_then(|text| Keys::parse(&text));
        self.read = read;
        match keys {
            Ok(keys) => {
                tracing::info!(source = ?self.source, "the keys of an issuer of tokens are read");
                Some(Arc::new(keys))
            }
            Err(problem) => {
                tracing::warn!(
                    source = ?self.source, problem = problem.en,
                    "the keys of an issuer of tokens cannot be read; those known before stay"
                );
                None
            }
        }
    }
}
