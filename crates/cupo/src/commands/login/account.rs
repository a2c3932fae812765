//! `cupo login --user`: sign in to a staff account.

use crate::commands::{CommandError, Context, GlobalOptions};
use crate::limits::TYPED_SECRET_BYTES_MAX;
use api::v1;
use api::v1::account_service_client::AccountServiceClient;
use auth::Tokens;
use i18n::{Message, localize, t};
use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr};
use std::io::{self, BufRead, Read, Write};

/// Reads the password and the one-time code from stdin, one per line, and signs in.
pub(super) fn sign_in(common: &GlobalOptions, username: &str) -> Result<Tokens, CommandError> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let context = Context::without_login(common)?;
        let request = v1::SignInToAccountRequest {
            username: username.to_owned(),
            password: read_line(t!("account-prompt-password"), false)?,
            code: read_line(t!("account-prompt-code"), true)?,
            ..Default::default()
        };
        let session = request!(context, send, AccountServiceClient::sign_in_to_account, request)?;
        Ok(Tokens { access: session.token.into(), refresh: None })
    })
}

/// Reads a line from stdin. On a terminal, prints `prompt` first, and hides the typed characters
/// unless `echoes` is set.
fn read_line(prompt: Message, echoes: bool) -> io::Result<String> {
    let stdin = io::stdin();
    let terminal = tcgetattr(&stdin).ok();
    if let Some(mut modes) = terminal.clone() {
        modes.local_modes.set(LocalModes::ECHO, echoes);
        modes.local_modes.set(LocalModes::ECHONL, true);
        tcsetattr(&stdin, OptionalActions::Now, &modes)?;
        write!(io::stderr(), "{} ", localize(prompt))?;
    }
    let mut line = String::new();
    let read = stdin.lock().take(TYPED_SECRET_BYTES_MAX).read_line(&mut line);
    if let Some(modes) = terminal {
        tcsetattr(&stdin, OptionalActions::Now, &modes)?;
    }
    read.map(|_| line.trim_end_matches(['\r', '\n']).to_owned())
}
