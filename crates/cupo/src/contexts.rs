//! Named contexts: saved identity and cluster options, so that they need not be repeated in each
//! command. The file is owner-only because it holds tokens.

use api::v1::Author;
use auth::{FileError, FileProblem, Provider, Secret, Tokens, UnverifiedClaims, read_secret_text};
use errors::LocalError;
use i18n::{process, t};
use input::files::replace;
use input::values::{self, choices};
use ledger::model::Clues;
use output::print_stderr;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs::{DirBuilder, File, OpenOptions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// A token is renewed if it expires within this many seconds, so that it stays valid for as long as
/// a command can take.
const RENEW_MARGIN_SECONDS: u64 = 60;

/// A user's saved contexts.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Contexts {
    /// The name of the context used when none is given; empty if there is none.
    pub current: String,
    /// The contexts by name.
    #[serde(rename = "context")]
    pub all: BTreeMap<String, SavedContext>,
}

/// The saved defaults for options that a command omits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SavedContext {
    /// The servers, or the file that lists them, for `--cluster`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The servers' CA certificate, for `--authority`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub authority: Option<PathBuf>,
    /// The client certificate, for `--certificate`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate: Option<PathBuf>,
    /// The caller's role and ID, for `--author`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The caller's facility, for `--at-facility`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facility: Option<String>,
    /// The caller's institution, for `--on-behalf-of`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_behalf_of: Option<String>,
    /// The access token.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<Secret>,
    /// The identity provider used to sign in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provider: Option<ProviderSession>,
}

/// The settings and refresh token of an OpenID Connect provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProviderSession {
    /// The provider's issuer URL.
    pub issuer: String,
    /// This program's OAuth client ID.
    pub client: String,
    /// The requested OAuth scope.
    pub scope: String,
    /// The resource indicator (RFC 8707), if the provider requires one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resource: Option<String>,
    /// The refresh token.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refresh: Option<Secret>,
}

impl Contexts {
    /// Reads the contexts file. A missing file gives no contexts.
    ///
    /// # Errors
    /// Fails if the file is unreadable, corrupt, or readable by other users.
    pub fn load() -> Result<Self, LocalError> {
        match contexts_file_path() {
            Some(file) => Self::read_from(&file),
            None => Ok(Self::default()),
        }
    }

    fn read_from(file: &Path) -> Result<Self, LocalError> {
        let name = || file.display().to_string();
        let invalid = |texts| LocalError::InvalidFile { file: name(), problem: texts };
        let text = match read_secret_text(file) {
            Ok(text) => text,
            Err(FileError { problem: FileProblem::Io(error), .. }) => {
                return match error.kind() {
                    io::ErrorKind::NotFound => Ok(Self::default()),
                    _ => Err(LocalError::Unreadable { file: name(), error }),
                };
            }
            Err(FileError { problem, .. }) => return Err(invalid(problem.texts())),
        };
        toml::from_str(&text).map_err(|error| {
            // Report only the line number: the parser's message would quote the file, which holds
            // tokens.
            let at = error.span().map_or(0, |span| span.start.min(text.len()));
            let line = text[..at].lines().count().max(1);
            invalid(t!("cli-invalid-contexts-line", line))
        })
    }

    /// Updates the contexts file under an exclusive lock.
    ///
    /// # Errors
    /// Returns the closure's error, or fails if the file cannot be read or written.
    pub fn update<T, E: From<LocalError>>(
        update: impl FnOnce(&mut Self) -> Result<T, E>,
    ) -> Result<T, E> {
        let file = contexts_file_path()
            .ok_or_else(|| LocalError::impossible(t!("cli-no-contexts-directory")))?;
        let unwritable = |error| LocalError::Unwritable { file: file.display().to_string(), error };
        let folder = file.parent().unwrap_or(Path::new("."));
        let lock = DirBuilder::new().recursive(true).mode(0o700).create(folder).and_then(|()| {
            let lock = OpenOptions::new()
                .write(true)
                .create(true)
                .truncate(true)
                .mode(0o600)
                .open(folder.join("contexts.lock"))?;
            lock.lock()?;
            Ok(lock)
        });
        let _lock: File = lock.map_err(unwritable)?;
        let mut contexts = Self::read_from(&file)?;
        let result = update(&mut contexts)?;
        contexts.write(&file).map_err(unwritable)?;
        Ok(result)
    }

    /// Writes the contexts file atomically.
    fn write(&self, file: &Path) -> io::Result<()> {
        let text = Secret::from(toml::to_string(self).map_err(io::Error::other)?);
        replace(file, text.reveal().as_bytes())
    }

    /// Returns the context called `requested_name`. Without a name, returns the current context, or
    /// an empty one if there is no current context.
    ///
    /// # Errors
    /// Fails if no context has this name.
    pub fn get(&self, requested_name: Option<&str>) -> Result<SavedContext, LocalError> {
        let name = requested_name.unwrap_or(&self.current);
        match self.all.get(name) {
            Some(saved) => Ok(saved.clone()),
            None if name.is_empty() => Ok(SavedContext::default()),
            None => Err(LocalError::NoContext { name: name.to_owned(), existing: self.names() }),
        }
    }

    /// Returns `requested_name`, or else the name of the current context, or else `default`.
    #[must_use]
    pub fn name<'a>(&'a self, requested_name: Option<&'a str>) -> &'a str {
        let current = Some(self.current.as_str()).filter(|name| !name.is_empty());
        requested_name.or(current).unwrap_or("default")
    }

    fn names(&self) -> String {
        self.all.keys().cloned().collect::<Vec<_>>().join(", ")
    }
}

impl SavedContext {
    /// Parses the saved author.
    pub fn author(&self) -> Result<Option<Author>, LocalError> {
        parse_saved_value("author", self.author.as_deref(), values::author)
    }

    /// Parses the saved facility.
    pub fn facility(&self) -> Result<Option<Clues>, LocalError> {
        parse_saved_value("facility", self.facility.as_deref(), values::parse_clues)
    }

    /// Parses the saved institution.
    pub fn on_behalf_of(&self) -> Result<Option<String>, LocalError> {
        parse_saved_value("on_behalf_of", self.on_behalf_of.as_deref(), choices::parse_institution)
    }

    /// Stores the tokens that a provider returned.
    pub fn store_tokens(&mut self, tokens: Tokens) {
        self.token = Some(tokens.access);
        // If the provider returns no new refresh token, the old one stays valid (RFC 6749, section
        // 6).
        if let (Some(provider), Some(refresh)) = (&mut self.provider, tokens.refresh) {
            provider.refresh = Some(refresh);
        }
    }

    /// Returns whether the access token has expired or is about to.
    fn token_needs_renewal(&self, now: u64) -> bool {
        let claims = self.token.as_ref().and_then(|token| UnverifiedClaims::read(token.reveal()));
        claims
            .and_then(|claims| claims.expires_at())
            .is_some_and(|until| until < now + RENEW_MARGIN_SECONDS)
    }

    /// Returns the context with a refreshed token if the current one is about to expire. If the
    /// refresh fails, prints the provider's error as a warning and keeps the old token.
    #[must_use]
    pub fn with_fresh_token(self, requested_name: Option<&str>, now: u64) -> Self {
        let can_renew = |saved: &Self| {
            let provider = saved.provider.as_ref();
            saved.token_needs_renewal(now)
                && provider.is_some_and(|provider| provider.refresh.is_some())
        };
        if !can_renew(&self) {
            return self;
        }
        let renewed = Contexts::update(|contexts| {
            let name = contexts.name(requested_name).to_owned();
            let saved = contexts.all.entry(name).or_default();
            // Check again, because another process may have renewed the token before this one got
            // the lock.
            if can_renew(saved)
                && let Some(provider) = saved.provider.clone()
                && let Some(refresh) = &provider.refresh
            {
                let discovered = Provider::discover(&provider.issuer, &provider.client);
                match discovered
                    .and_then(|provider_client| provider_client.refresh_tokens(refresh.reveal()))
                {
                    Ok(tokens) => saved.store_tokens(tokens),
                    Err(error) => {
                        let notice = t!("notice-session-not-renewed", detail = error.texts());
                        print_stderr(&notice.into_language(process::current()));
                    }
                }
            }
            Ok::<_, LocalError>(saved.clone())
        });
        renewed.unwrap_or(self)
    }
}

/// Parses a saved value, which the user may have edited by hand.
fn parse_saved_value<T, E: ToString>(
    key: &str,
    text: Option<&str>,
    read: impl Fn(&str) -> Result<T, E>,
) -> Result<Option<T>, LocalError> {
    let invalid = |error: E| {
        let error = error.to_string();
        LocalError::impossible(t!("cli-key-context-error", key, error))
    };
    text.map(read).transpose().map_err(invalid)
}

/// Returns the path of `cupo/contexts.toml` in the XDG configuration directory.
fn contexts_file_path() -> Option<PathBuf> {
    let config_home = std::env::var_os("XDG_CONFIG_HOME").map(PathBuf::from);
    let folder = config_home
        .filter(|folder| folder.is_absolute())
        .or_else(|| std::env::home_dir().map(|home| home.join(".config")))?;
    Some(folder.join("cupo").join("contexts.toml"))
}
