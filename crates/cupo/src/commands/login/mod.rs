//! `cupo login`, `cupo logout` and `cupo context`: saved credentials and options.

mod account;

use super::CommandError;
use super::context::GlobalOptions;
use crate::contexts::{Contexts, ProviderSession, SavedContext};
use auth::limits::TOKEN_BYTES_MAX;
use auth::{Pkce, Provider, Tokens, UnverifiedClaims};
use clap::{Args, Subcommand};
use errors::{Exit, LocalError};
use i18n::{localize, process, t};
use input::{files, values};
use output::tables::{self, NO_FACILITY};
use output::{Cell, print_stderr, sheet};
use prost_types::Timestamp;
use std::path::{Path, PathBuf};

/// Arguments of `cupo login`.
#[derive(Clone, Debug, Args)]
pub struct Login {
    #[arg(long, value_name = "URL", conflicts_with = "token",
        help = localize(t!("help-login-issuer")))]
    pub issuer: Option<String>,
    #[arg(long, value_name = "ID", default_value = "cupo", hide_default_value = true,
        requires = "issuer",
        help = localize(t!("help-login-client")))]
    pub client: String,
    #[arg(long, default_value = "openid", hide_default_value = true, requires = "issuer",
        help = localize(t!("help-login-scope")))]
    pub scope: String,
    #[arg(long, value_name = "URI", requires = "issuer",
        help = localize(t!("help-login-resource")))]
    pub resource: Option<String>,
    #[arg(long, value_name = "FILE|-",
        help = localize(t!("help-login-token")))]
    pub token: Option<PathBuf>,
    #[arg(long, value_name = "USERNAME", conflicts_with_all = ["issuer", "token"],
        help = localize(t!("account-help-login-user")))]
    pub user: Option<String>,
}

/// Subcommands for named contexts.
#[derive(Clone, Debug, Subcommand)]
pub enum ContextCommand {
    #[command(about = localize(t!("help-login-contextual-list")))]
    List,
    #[command(about = localize(t!("help-login-contextual-show")))]
    Show {
        #[arg(value_name = "NAME", help = localize(t!("help-login-show-name")))]
        name: Option<String>,
    },
    #[command(about = localize(t!("help-login-contextual-use")))]
    Use {
        #[arg(value_name = "NAME", help = localize(t!("help-login-use-name")))]
        name: String,
    },
    #[command(about = localize(t!("help-login-contextual-remove")))]
    Remove {
        #[arg(value_name = "NAME", help = localize(t!("help-login-remove-name")))]
        name: String,
    },
}

sheet! {
    /// A table row for a saved CLI context (a named set of connection settings) and its signed-in
    /// user.
    CONTEXT context(name: &str, is_current: bool, saved: &SavedContext) {
        let claims = saved.token.as_ref().and_then(|token| UnverifiedClaims::read(token.reveal()));
        let text = |text: &Option<String>| text.as_deref().map_or(Cell::Empty, Cell::text);
        let file = |file: &Option<PathBuf>| {
            file.as_ref().map_or(Cell::Empty, |file| Cell::text(file.display().to_string()))
        };
        let claim = |claim| claims.as_ref().and_then(|claims| claims.text(claim));
        "name" t!("column-context-name") => Cell::text(name);
        "current" t!("column-context-current") => Cell::Flag(is_current);
        "cluster" t!("column-context-cluster") => text(&saved.cluster);
        "authority" t!("column-context-authority") => file(&saved.authority);
        "certificate" t!("column-context-certificate") => file(&saved.certificate);
        "author" t!("column-context-author") => text(&saved.author);
        "facility" t!("column-context-facility") => text(&saved.facility);
        "on_behalf_of" t!("column-context-on-behalf-of") => text(&saved.on_behalf_of);
        "issuer" t!("column-context-issuer") => claim("iss").map_or(Cell::Empty, Cell::text);
        "subject" t!("column-context-subject") => claim("sub").map_or(Cell::Empty, Cell::text);
        "until_time" t!("column-context-until-time") =>
            time_cell(claims.as_ref().and_then(UnverifiedClaims::expires_at));
    }
}

/// Formats a Unix timestamp in seconds as a cell.
pub(super) fn time_cell(seconds: Option<u64>) -> Cell {
    let seconds = seconds.and_then(|seconds| i64::try_from(seconds).ok());
    let time = seconds.map(|seconds| Timestamp { seconds, nanos: 0 });
    tables::moment(time.as_ref(), NO_FACILITY)
}

/// Signs in, and saves the session and the given options in the context.
///
/// # Errors
/// Fails if sign-in fails or the context cannot be saved.
pub fn login(common: &GlobalOptions, args: &Login) -> Result<Exit, CommandError> {
    let requested_name = common.context.as_deref();
    let (provider, tokens) = match (&args.token, &args.user) {
        (Some(file), _) => (None, read_token(file)?),
        (_, Some(username)) => (None, account::sign_in(common, username)?),
        _ => {
            let provider = choose_provider(requested_name, args)?;
            let tokens = device_flow(&provider)?;
            (Some(provider), tokens)
        }
    };
    let claims = UnverifiedClaims::read(tokens.access.reveal());
    // In tokens issued by cupo itself, the `sub` claim has the same format as `--author`, so save
    // it as the author. The `sub` claims of other issuers are opaque and are ignored.
    let author = claims.as_ref().and_then(|claims| claims.text("sub"));
    let author = author.filter(|subject| values::author(subject).is_ok()).map(str::to_owned);
    let changed = Contexts::update(|contexts| {
        let name = contexts.name(requested_name).to_owned();
        let saved = contexts.all.entry(name.clone()).or_default();
        common.save_to(saved);
        saved.author = author;
        saved.provider = provider;
        saved.store_tokens(tokens);
        contexts.current.clone_from(&name);
        Ok::<_, LocalError>((name, saved.clone()))
    });
    let (name, saved) = changed?;
    show(common, &name, true, &saved)
}

/// Reads an existing token from a file.
fn read_token(file: &Path) -> Result<Tokens, LocalError> {
    let text = files::read_file_or_line(file, TOKEN_BYTES_MAX)?.trim().to_owned();
    match UnverifiedClaims::read(&text) {
        Some(claims)
            if claims.expires_at().is_some_and(|expiry| expiry <= tables::now().seconds()) =>
        {
            let texts = t!("cli-token-expired");
            Err(files::invalid_file_error(file, texts.into()))
        }
        Some(_) => Ok(Tokens { access: text.into(), refresh: None }),
        None => Err(no_token_error(file)),
    }
}

/// Returns the error for a file that does not contain a token.
pub(super) fn no_token_error(file: &Path) -> LocalError {
    let problem = t!("cli-not-a-token").into();
    files::invalid_file_error(file, problem)
}

/// Returns the identity provider given in the arguments, or else the one that this context used
/// last.
fn choose_provider(
    requested_name: Option<&str>,
    args: &Login,
) -> Result<ProviderSession, LocalError> {
    let Login { issuer, client, scope, resource, .. } = args;
    if let Some(issuer) = issuer.clone() {
        let client = client.clone();
        let scope = scope.clone();
        let resource = resource.clone();
        return Ok(ProviderSession { issuer, client, scope, resource, refresh: None });
    }
    let contexts = Contexts::load()?;
    let previous =
        contexts.all.get(contexts.name(requested_name)).and_then(|saved| saved.provider.clone());
    previous
        .map(|previous| ProviderSession { refresh: None, ..previous })
        .ok_or(LocalError::NoIdentityProvider)
}

/// Runs the device authorisation flow: the user confirms a code in a browser, and the provider
/// returns tokens.
fn device_flow(settings: &ProviderSession) -> Result<Tokens, LocalError> {
    let sign_in_error = |error: auth::SignInError| LocalError::NotSignedIn(error.texts());
    let provider = Provider::discover(&settings.issuer, &settings.client).map_err(sign_in_error)?;
    let resource = settings.resource.as_deref();
    let pkce = Pkce::new(rand::random());
    let authorization =
        provider.start_device_flow(&settings.scope, resource, &pkce).map_err(sign_in_error)?;
    let address = authorization.verification_url();
    let code = authorization.code();
    let notice = t!("notice-confirm-device-code", address, code);
    print_stderr(&notice.into_language(process::current()));
    provider.await_tokens(&authorization, &pkce).map_err(sign_in_error)
}

/// Deletes the session locally and revokes it at the provider. The rest of the context is kept.
///
/// # Errors
/// Fails if the context does not exist or its file cannot be updated.
pub fn logout(common: &GlobalOptions) -> Result<Exit, CommandError> {
    let signed_in = Contexts::update(|contexts| {
        contexts.get(common.context.as_deref())?;
        let name = contexts.name(common.context.as_deref()).to_owned();
        let Some(saved) = contexts.all.get_mut(&name) else { return Ok(None) };
        saved.token = None;
        saved.author = None;
        let signed_in = saved.provider.clone();
        if let Some(provider) = &mut saved.provider {
            provider.refresh = None;
        }
        Ok::<_, LocalError>(signed_in)
    })?;
    if let Some(ProviderSession { issuer, client, refresh: Some(refresh), .. }) = signed_in {
        // Revoke the refresh token, ignoring errors: if the identity provider does not respond, the
        // session expires there later.
        drop(
            Provider::discover(&issuer, &client)
                .and_then(|provider| provider.revoke(refresh.reveal())),
        );
    }
    Ok(Exit::Success)
}

/// Runs `cupo context`.
///
/// # Errors
/// Fails if the context does not exist or its file cannot be read or updated.
pub fn run_context_command(
    common: &GlobalOptions,
    command: &ContextCommand,
) -> Result<Exit, CommandError> {
    match command {
        ContextCommand::List => {
            let Contexts { current, all } = Contexts::load()?;
            let rows: Vec<_> =
                all.iter().map(|(name, saved)| context(name, *name == current, saved)).collect();
            common.printer().print_table(&CONTEXT, &rows)?;
            if rows.is_empty() {
                print_stderr(&localize(t!("notice-no-results")));
            }
            Ok(Exit::Success)
        }
        ContextCommand::Show { name } => {
            let contexts = Contexts::load()?;
            let requested_name = name.as_deref().or(common.context.as_deref());
            let name = contexts.name(requested_name);
            let saved = contexts.get(requested_name)?;
            show(common, name, name == contexts.current, &saved)
        }
        ContextCommand::Use { name } => {
            let saved = Contexts::update(|contexts| {
                let mut options = SavedContext::default();
                common.save_to(&mut options);
                if options == SavedContext::default() {
                    contexts.get(Some(name))?;
                }
                let saved = contexts.all.entry(name.clone()).or_default();
                common.save_to(saved);
                contexts.current.clone_from(name);
                Ok::<_, LocalError>(saved.clone())
            })?;
            show(common, name, true, &saved)
        }
        ContextCommand::Remove { name } => {
            Contexts::update(|contexts| {
                contexts.get(Some(name))?;
                contexts.all.remove(name);
                if contexts.current == *name {
                    contexts.current.clear();
                }
                Ok::<_, LocalError>(())
            })?;
            Ok(Exit::Success)
        }
    }
}

fn show(
    common: &GlobalOptions,
    name: &str,
    is_current: bool,
    saved: &SavedContext,
) -> Result<Exit, CommandError> {
    common.printer().print_record(&CONTEXT, &context(name, is_current, saved))?;
    Ok(Exit::Success)
}
