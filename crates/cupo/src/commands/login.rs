//! `cupo login`, `cupo logout` and `cupo context`: saved credentials and options.

use super::Failure;
use super::context::Common;
use crate::contexts::{Contexts, Kept, SignedIn};
use crate::messages::Notice;
use auth::limits::TOKEN_BYTES_MAX;
use auth::{Pkce, Provider, Said, Tokens};
use clap::{Args, Subcommand};
use errors::Exit;
use errors::PeopleError;
use i18n::t;
use i18n::{process, say};
use input::files;
use input::values;
use output::sheet;
use output::tables::{self, NO_PLACE};
use output::{Cell, Printer};
use prost_types::Timestamp;
use std::io;
use std::path::{Path, PathBuf};

/// Arguments of `cupo login`.
#[derive(Clone, Debug, Args)]
pub struct Login {
    #[arg(long, value_name = "URL", conflicts_with = "token",
        help = say(t!("help-login-issuer")))]
    pub issuer: Option<String>,
    #[arg(long, value_name = "ID", default_value = "cupo", hide_default_value = true,
        requires = "issuer",
        help = say(t!("help-login-client")))]
    pub client: String,
    #[arg(long, default_value = "openid", hide_default_value = true, requires = "issuer",
        help = say(t!("help-login-scope")))]
    pub scope: String,
    #[arg(long, value_name = "URI", requires = "issuer",
        help = say(t!("help-login-resource")))]
    pub resource: Option<String>,
    #[arg(long, value_name = "FILE|-",
        help = say(t!("help-login-token")))]
    pub token: Option<PathBuf>,
}

/// Subcommands for named contexts.
#[derive(Clone, Debug, Subcommand)]
pub enum Contextual {
    #[command(about = say(t!("help-login-contextual-list")))]
    List,
    #[command(about = say(t!("help-login-contextual-show")))]
    Show {
        #[arg(value_name = "NAME", help = say(t!("help-login-show-name")))]
        name: Option<String>,
    },
    #[command(about = say(t!("help-login-contextual-use")))]
    Use {
        #[arg(value_name = "NAME", help = say(t!("help-login-use-name")))]
        name: String,
    },
    #[command(about = say(t!("help-login-contextual-remove")))]
    Remove {
        #[arg(value_name = "NAME", help = say(t!("help-login-remove-name")))]
        name: String,
    },
}

sheet! {
    /// A context and its signed-in user.
    CONTEXT context(name: &str, is_current: bool, kept: &Kept) {
        let said = kept.token.as_ref().and_then(|token| Said::read(token.reveal()));
        let text = |text: &Option<String>| text.as_deref().map_or(Cell::Nothing, Cell::text);
        let file = |file: &Option<PathBuf>| {
            file.as_ref().map_or(Cell::Nothing, |file| Cell::text(file.display().to_string()))
        };
        let claim = |claim| said.as_ref().and_then(|said| said.text(claim));
        "name" t!("column-context-name") => Cell::text(name);
        "current" t!("column-context-current") => Cell::Flag(is_current);
        "cluster" t!("column-context-cluster") => text(&kept.cluster);
        "authority" t!("column-context-authority") => file(&kept.authority);
        "certificate" t!("column-context-certificate") => file(&kept.certificate);
        "author" t!("column-context-author") => text(&kept.author);
        "facility" t!("column-context-facility") => text(&kept.facility);
        "on_behalf_of" t!("column-context-on-behalf-of") => text(&kept.on_behalf_of);
        "issuer" t!("column-context-issuer") => claim("iss").map_or(Cell::Nothing, Cell::text);
        "subject" t!("column-context-subject") => claim("sub").map_or(Cell::Nothing, Cell::text);
        "until_time" t!("column-context-until-time") => until(said.as_ref().and_then(Said::until));
    }
}

/// Formats a Unix timestamp in seconds as a cell.
pub(super) fn until(seconds: Option<u64>) -> Cell {
    let seconds = seconds.and_then(|seconds| i64::try_from(seconds).ok());
    let time = seconds.map(|seconds| Timestamp { seconds, nanos: 0 });
    tables::moment(time.as_ref(), NO_PLACE)
}

/// Signs in, and saves the session and the given options in the context.
///
/// # Errors
/// Fails if sign-in fails or the context cannot be saved.
pub fn login(common: &Common, wanted: &Login) -> Result<Exit, Failure> {
    let named = common.context.as_deref();
    let (provider, tokens) = match &wanted.token {
        Some(file) => (None, brought(file)?),
        None => {
            let provider = provider(named, wanted)?;
            let tokens = confirmed(&provider)?;
            (Some(provider), tokens)
        }
    };
    let said = Said::read(tokens.access.reveal());
    // cupo's own issuer uses the `--author` format as the subject. Other issuers' subjects are
    // opaque.
    let author = said.as_ref().and_then(|said| said.text("sub"));
    let author = author.filter(|subject| values::author(subject).is_ok()).map(str::to_owned);
    let changed = Contexts::change(|contexts| {
        let name = contexts.name(named).to_owned();
        let kept = contexts.all.entry(name.clone()).or_default();
        common.keep(kept);
        kept.author = author;
        kept.provider = provider;
        kept.take(tokens);
        contexts.current.clone_from(&name);
        Ok::<_, PeopleError>((name, kept.clone()))
    });
    let (name, kept) = changed?;
    show(common, &name, true, &kept)
}

/// Reads an existing token from a file.
fn brought(file: &Path) -> Result<Tokens, PeopleError> {
    let text = files::line(file, TOKEN_BYTES_MAX)?.trim().to_owned();
    match Said::read(&text) {
        Some(said) if said.until().is_some_and(|until| until <= tables::now().seconds()) => {
            let texts = t!("cli-token-expired");
            Err(files::ill(file, texts.into()))
        }
        Some(_) => Ok(Tokens { access: text.into(), refresh: None }),
        None => Err(no_token(file)),
    }
}

/// Returns the error for a file that does not contain a token.
pub(super) fn no_token(file: &Path) -> PeopleError {
    let problem = t!("cli-no-token-jwt").into();
    files::ill(file, problem)
}

/// Returns the provider given in the arguments, or else the one used last.
fn provider(named: Option<&str>, wanted: &Login) -> Result<SignedIn, PeopleError> {
    let Login { issuer, client, scope, resource, .. } = wanted;
    if let Some(issuer) = issuer.clone() {
        let (client, scope, resource) = (client.clone(), scope.clone(), resource.clone());
        return Ok(SignedIn { issuer, client, scope, resource, refresh: None });
    }
    let contexts = Contexts::read()?;
    let known = contexts.all.get(contexts.name(named)).and_then(|kept| kept.provider.clone());
    known.map(|known| SignedIn { refresh: None, ..known }).ok_or(PeopleError::NoProvider)
}

/// Runs the device authorisation flow: the user confirms a code in a browser, and the provider
/// returns tokens.
fn confirmed(wanted: &SignedIn) -> Result<Tokens, PeopleError> {
    let refused = |error: auth::SignInError| PeopleError::NotSignedIn(error.texts());
    let provider = Provider::find(&wanted.issuer, &wanted.client).map_err(refused)?;
    let (resource, pkce) = (wanted.resource.as_deref(), Pkce::new(rand::random()));
    let invitation = provider.invite(&wanted.scope, resource, &pkce).map_err(refused)?;
    let (address, code) = (invitation.address(), invitation.code());
    Notice::Confirm { address, code }.tell(process::spoken());
    provider.await_tokens(&invitation, &pkce).map_err(refused)
}

/// Deletes the session locally and revokes it at the provider. The rest of the context is kept.
///
/// # Errors
/// Fails if the context does not exist or its file cannot be updated.
pub fn logout(common: &Common) -> Result<Exit, Failure> {
    let signed_in = Contexts::change(|contexts| {
        contexts.chosen(common.context.as_deref())?;
        let name = contexts.name(common.context.as_deref()).to_owned();
        let Some(kept) = contexts.all.get_mut(&name) else { return Ok(None) };
        (kept.token, kept.author) = (None, None);
        let signed_in = kept.provider.clone();
        if let Some(provider) = &mut kept.provider {
            provider.refresh = None;
        }
        Ok::<_, PeopleError>(signed_in)
    })?;
    if let Some(SignedIn { issuer, client, refresh: Some(refresh), .. }) = signed_in {
        // Best effort: if the provider does not respond, the session expires there later.
        drop(
            Provider::find(&issuer, &client).and_then(|provider| provider.forget(refresh.reveal())),
        );
    }
    Ok(Exit::Done)
}

/// Runs `cupo context`.
///
/// # Errors
/// Fails if the context does not exist or its file cannot be read or updated.
pub fn contexts(common: &Common, about: &Contextual) -> Result<Exit, Failure> {
    match about {
        Contextual::List => {
            let Contexts { current, all } = Contexts::read()?;
            let rows = all.iter().map(|(name, kept)| context(name, *name == current, kept));
            let rows: Vec<_> = rows.collect();
            printer(common).records(&CONTEXT, &rows)?;
            if rows.is_empty() {
                Notice::NothingFound.tell(process::spoken());
            }
            Ok(Exit::Done)
        }
        Contextual::Show { name } => {
            let contexts = Contexts::read()?;
            let named = name.as_deref().or(common.context.as_deref());
            let (name, kept) = (contexts.name(named), contexts.chosen(named)?);
            show(common, name, name == contexts.current, &kept)
        }
        Contextual::Use { name } => {
            let kept = Contexts::change(|contexts| {
                let mut given = Kept::default();
                common.keep(&mut given);
                if given == Kept::default() {
                    contexts.chosen(Some(name))?;
                }
                let kept = contexts.all.entry(name.clone()).or_default();
                common.keep(kept);
                contexts.current.clone_from(name);
                Ok::<_, PeopleError>(kept.clone())
            })?;
            show(common, name, true, &kept)
        }
        Contextual::Remove { name } => {
            Contexts::change(|contexts| {
                contexts.chosen(Some(name))?;
                contexts.all.remove(name);
                if contexts.current == *name {
                    contexts.current.clear();
                }
                Ok::<_, PeopleError>(())
            })?;
            Ok(Exit::Done)
        }
    }
}

fn show(common: &Common, name: &str, is_current: bool, kept: &Kept) -> Result<Exit, Failure> {
    printer(common).thing(&CONTEXT, &context(name, is_current, kept))?;
    Ok(Exit::Done)
}

fn printer(common: &Common) -> Printer<io::Stdout> {
    Printer::new(io::stdout(), common.output, process::spoken())
}
