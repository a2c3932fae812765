//! Named contexts: what a person says of themself and of a cluster once, and not in each command.
//! They are in a file that only its user may read, since it holds their logins.

use crate::messages::Notice;
use auth::{FileError, Problem, Provider, Said, Secret, Tokens, secret_text};
use errors::PeopleError;
use i18n::process;
use i18n::t;
use input::files::replace;
use input::values::{self, choices};
use ledger::model::Clues;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs::{DirBuilder, File, OpenOptions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use wire::v1::Author;

/// A login is renewed when it holds for less than this, in seconds: a command takes no longer.
const RENEWED_BEFORE: u64 = 60;

/// The contexts of one person.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Contexts {
    /// The name of the one that is used when none is named; empty for none.
    pub current: String,
    /// All of them by name.
    #[serde(rename = "context")]
    pub all: BTreeMap<String, Kept>,
}

/// What stands for options that a command does not give.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Kept {
    /// Servers, or the file that names them, for `--cluster`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// Who certifies the servers, for `--authority`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub authority: Option<PathBuf>,
    /// What proves who asks, for `--certificate`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate: Option<PathBuf>,
    /// Who asks, for `--author`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// Where they work, for `--at-facility`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facility: Option<String>,
    /// For which institution they ask, for `--on-behalf-of`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_behalf_of: Option<String>,
    /// What proves who they are.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<Secret>,
    /// Where they signed in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provider: Option<SignedIn>,
}

/// Where somebody signs in, and how.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignedIn {
    /// What the provider calls itself.
    pub issuer: String,
    /// What it calls this program.
    pub client: String,
    /// What is asked for.
    pub scope: String,
    /// For which service, where the provider wants to know.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resource: Option<String>,
    /// What it gives a new token for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refresh: Option<Secret>,
}

impl Contexts {
    /// Reads them; none where there is no file.
    ///
    /// # Errors
    /// It cannot be read, is damaged, or others may read it.
    pub fn read() -> Result<Self, PeopleError> {
        match file() {
            Some(file) => Self::read_from(&file),
            None => Ok(Self::default()),
        }
    }

    fn read_from(file: &Path) -> Result<Self, PeopleError> {
        let name = || file.display().to_string();
        let wrong = |texts| PeopleError::Wrong { file: name(), problem: texts };
        let text = match secret_text(file) {
            Ok(text) => text,
            Err(FileError { problem: Problem::System(error), .. }) => {
                return match error.kind() {
                    io::ErrorKind::NotFound => Ok(Self::default()),
                    _ => Err(PeopleError::Unreadable { file: name(), error }),
                };
            }
            Err(FileError { problem, .. }) => {
                let texts = problem.texts();
                return Err(wrong(texts));
            }
        };
        toml::from_str(&text).map_err(|error| {
            // The rest of the complaint repeats what stands there.
            let at = error.span().map_or(0, |span| span.start.min(text.len()));
            let line = text[..at].lines().count().max(1);
            wrong(t!("cli-line-no-context", line))
        })
    }

    /// Changes them in the file, while nobody else does.
    ///
    /// # Errors
    /// What the change says, or that the file cannot be read or written.
    pub fn change<T, E: From<PeopleError>>(
        change: impl FnOnce(&mut Self) -> Result<T, E>,
    ) -> Result<T, E> {
        let file = file().ok_or_else(|| PeopleError::impossible(t!("cli-no-place-contexts")))?;
        let unwritable =
            |error| PeopleError::Unwritable { file: file.display().to_string(), error };
        let folder = file.parent().unwrap_or(Path::new("."));
        let lock = DirBuilder::new().recursive(true).mode(0o700).create(folder).and_then(|()| {
            let mut open = OpenOptions::new();
            let open = open.write(true).create(true).truncate(true).mode(0o600);
            let lock = open.open(folder.join("contexts.lock"))?;
            lock.lock()?;
            Ok(lock)
        });
        let _lock: File = lock.map_err(unwritable)?;
        let mut contexts = Self::read_from(&file)?;
        let changed = change(&mut contexts)?;
        contexts.write(&file).map_err(unwritable)?;
        Ok(changed)
    }

    /// Writes them at once or not at all.
    fn write(&self, file: &Path) -> io::Result<()> {
        let text = Secret::from(toml::to_string(self).map_err(io::Error::other)?);
        replace(file, text.reveal().as_bytes())
    }

    /// The context of this name, or the current one; an empty one where none is.
    ///
    /// # Errors
    /// There is none of this name.
    pub fn chosen(&self, named: Option<&str>) -> Result<Kept, PeopleError> {
        let name = named.unwrap_or(&self.current);
        match self.all.get(name) {
            Some(kept) => Ok(kept.clone()),
            None if name.is_empty() => Ok(Kept::default()),
            None => Err(PeopleError::NoContext { name: name.to_owned(), known: self.names() }),
        }
    }

    /// The name under which something is kept when nobody gives one.
    #[must_use]
    pub fn name<'a>(&'a self, named: Option<&'a str>) -> &'a str {
        let current = Some(self.current.as_str()).filter(|name| !name.is_empty());
        named.or(current).unwrap_or("default")
    }

    fn names(&self) -> String {
        self.all.keys().cloned().collect::<Vec<_>>().join(", ")
    }
}

impl Kept {
    /// Who asks.
    pub fn author(&self) -> Result<Option<Author>, PeopleError> {
        read("author", self.author.as_deref(), values::author)
    }

    /// Where they work.
    pub fn facility(&self) -> Result<Option<Clues>, PeopleError> {
        read("facility", self.facility.as_deref(), values::clues)
    }

    /// For which institution they ask.
    pub fn on_behalf_of(&self) -> Result<Option<String>, PeopleError> {
        read("on_behalf_of", self.on_behalf_of.as_deref(), choices::institution)
    }

    /// Takes in what a provider gave.
    pub fn take(&mut self, tokens: Tokens) {
        self.token = Some(tokens.access);
        // A provider that gives no new one goes on with the old one (RFC 6749, 6).
        if let (Some(provider), Some(refresh)) = (&mut self.provider, tokens.refresh) {
            provider.refresh = Some(refresh);
        }
    }

    /// Whether the login is nearly over, or is over.
    fn is_stale(&self, now: u64) -> bool {
        let said = self.token.as_ref().and_then(|token| Said::read(token.reveal()));
        said.and_then(|said| said.until()).is_some_and(|until| until < now + RENEWED_BEFORE)
    }

    /// The same, with a new token where the old one is nearly over and the provider gives another.
    /// Otherwise the provider's error is printed as a warning, and the old token is used.
    #[must_use]
    pub fn renewed(self, named: Option<&str>, now: u64) -> Self {
        let can_renew = |kept: &Self| {
            let provider = kept.provider.as_ref();
            kept.is_stale(now) && provider.is_some_and(|provider| provider.refresh.is_some())
        };
        if !can_renew(&self) {
            return self;
        }
        let renewed = Contexts::change(|contexts| {
            let name = contexts.name(named).to_owned();
            let kept = contexts.all.entry(name).or_default();
            // Another command may have been faster.
            if can_renew(kept)
                && let Some(provider) = kept.provider.clone()
                && let Some(refresh) = &provider.refresh
            {
                let found = Provider::find(&provider.issuer, &provider.client);
                match found.and_then(|known| known.renew(refresh.reveal())) {
                    Ok(tokens) => kept.take(tokens),
                    Err(error) => Notice::NotRenewed(error.texts()).tell(process::spoken()),
                }
            }
            Ok::<_, PeopleError>(kept.clone())
        });
        renewed.unwrap_or(self)
    }
}

/// A value of a context, which people may have written by hand.
fn read<T, E: ToString>(
    key: &str,
    text: Option<&str>,
    read: impl Fn(&str) -> Result<T, E>,
) -> Result<Option<T>, PeopleError> {
    let wrong = |error: E| {
        let error = error.to_string();
        PeopleError::impossible(t!("cli-key-context-error", key, error))
    };
    text.map(read).transpose().map_err(wrong)
}

/// Where they are: `cupo/contexts.toml` in the folder that the XDG specification names.
fn file() -> Option<PathBuf> {
    let said = std::env::var_os("XDG_CONFIG_HOME").map(PathBuf::from);
    let folder = said.filter(|folder| folder.is_absolute());
    let folder = folder.or_else(|| std::env::home_dir().map(|home| home.join(".config")))?;
    Some(folder.join("cupo").join("contexts.toml"))
}
