//! Authentication for a demo: certificates for its servers, and one token per role.
//!
//! Requests from localhost without a credential are not authenticated and can claim any identity.

use super::connections::Connections;
use super::error::DemoError;
use super::layout::Layout;
use auth::{Authority, BuiltInIssuer, CitizenSignIn, ClientTls, Subject, TokenClaims};
use client::ClientError;
use identity::{Day, PublishedKey, PublishedKeys, RandomBytes};
use ledger::model::{Author, Clues, PersonId, Role};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

/// Token lifetime: the maximum allowed.
const TOKEN_LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);

/// Validity of the servers' certificates, in days. New certificates are issued every time the demo
/// starts, even on existing data.
const CERTIFICATE_VALIDITY_DAYS: u16 = 365;

/// The directory of certificates, keys and tokens, next to the cluster file.
const LOGINS_DIRECTORY_NAME: &str = "logins";

/// The file that lists the trusted token issuers.
const TOKEN_ISSUERS_FILE: &str = "callers.toml";

/// The web UI's settings, in the directory of logins.
pub(crate) const WEB_SETTINGS_FILE: &str = "pages.toml";

/// The credentials of a demo.
#[derive(Clone, Debug)]
pub struct Logins {
    directory: PathBuf,
    issuer: Arc<BuiltInIssuer>,
}

impl Logins {
    /// Creates certificates and a token issuer, and configures the servers to use them. Replaces
    /// the certificates and keys of any earlier demo on the same data.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn create(layout: &Layout) -> Result<Self, DemoError> {
        let directory = layout.logins_directory();
        if directory.exists() {
            fs::remove_dir_all(&directory)?;
        }
        let cluster =
            configuration::read_cluster(&layout.cluster_file()).map_err(ClientError::from)?.name;
        let authority = Authority::create(&directory, &cluster).map_err(ClientError::from)?;
        let issuer = BuiltInIssuer::generate(&cluster).map_err(io::Error::other)?;
        write_private(&directory.join("token-keys.toml"), &issuer.to_text())?;
        let published = directory.join("token-keys.json");
        write_private(&published, &issuer.public_keys())?;
        let callers = directory.join(TOKEN_ISSUERS_FILE);
        let name = issuer.name();
        let issuers = format!("[[issuer]]\nissuer = \"{name}\"\nkeys = {published:?}\n");
        let account_keys = directory.join("accounts.toml");
        let keys = BuiltInIssuer::generate(&cluster).map_err(io::Error::other)?;
        write_private(&account_keys, &keys.to_text())?;
        // The demo is often an unoptimised build, in which the default password hashing takes
        // seconds.
        let accounts = format!("[accounts]\nkeys = {account_keys:?}\npassword_iterations = 10000");
        let citizens = write_citizen_keys(&directory, &cluster)?;
        write_private(
            &callers,
            &format!("trust_loopback = true\n\n{issuers}\n{accounts}\n\n{citizens}"),
        )?;
        let web_settings = write_web_settings(&directory)?;
        for node in layout.nodes() {
            let certified = Subject::Node { cluster: cluster.clone(), node: node.number };
            let issued = authority
                .issue(certified, &[], CERTIFICATE_VALIDITY_DAYS)
                .map_err(ClientError::from)?;
            let text = fs::read_to_string(&node.config)?;
            let config_text = format!(
                "callers = {callers:?}\npages = {web_settings:?}\n{text}\n\
                 [tls]\ncertificate = {:?}\n\
                 key = {:?}\nauthorities = {:?}\nrevoked = {:?}\n",
                issued.file,
                issued.file.with_extension("key"),
                authority.certificate_file(),
                authority.revocation_file(),
            );
            fs::write(&node.config, config_text)?;
        }
        Ok(Self { directory, issuer: Arc::new(issuer) })
    }

    /// Issues one token per role. The desk and ward tokens belong to staff of `facility`, and the
    /// citizen token to `person`. The files are named `desk.token` and so on, and only their owner
    /// can read them.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn issue_tokens(
        &self,
        facility: Option<Clues>,
        person: Option<PersonId>,
    ) -> io::Result<()> {
        // Two authors with the same principal number are the same person even if their roles
        // differ, so give each role its own number.
        let author = |role| Author { principal: role as u64, role };
        let citizen = person.map_or(author(Role::Citizen), CitizenSignIn::citizen_author);
        for (name, author, facility, person) in [
            ("desk", author(Role::Desk), facility, None),
            ("ward", author(Role::Facility), facility, None),
            ("citizen", citizen, None, person),
            ("operator", author(Role::Operator), None, None),
            ("auditor", author(Role::Auditor), None, None),
        ] {
            self.issue_token(name, author, facility, person)?;
        }
        Ok(())
    }

    /// Issues a token, and returns the path of its file, `NAME.token`.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn issue_token(
        &self,
        name: &str,
        author: Author,
        facility: Option<Clues>,
        person: Option<PersonId>,
    ) -> io::Result<PathBuf> {
        let institution = None;
        let bound_to = None;
        let verified = true;
        let lifetime = TOKEN_LIFETIME;
        let login =
            TokenClaims { author, facility, institution, person, verified, lifetime, bound_to };
        let token = self.issuer.issue(&login).map_err(io::Error::other)?;
        let file = self.directory.join(format!("{name}.token"));
        write_private(&file, &token).map(|()| file)
    }

    /// Creates `per_server` TLS connections to every server, authenticated with the desk's token.
    ///
    /// # Errors
    /// Fails if no tokens have been issued or an address is invalid.
    pub fn connections(
        &self,
        addresses: &[String],
        per_server: usize,
    ) -> Result<Connections, DemoError> {
        let authority = self.directory.join("authority.pem");
        let tls = ClientTls::new(Some(&authority), None).map_err(ClientError::from)?;
        let token = fs::read_to_string(self.directory.join("desk.token"))?;
        let token = format!("Bearer {token}").parse().map_err(io::Error::other)?;
        Ok(Connections::with_tls(addresses, per_server, &tls, token)?)
    }

    /// Returns the directory of certificates and tokens.
    #[must_use]
    pub fn directory(&self) -> &Path {
        &self.directory
    }
}

impl Layout {
    /// Returns the directory of certificates and tokens.
    pub(crate) fn logins_directory(&self) -> PathBuf {
        self.cluster_file().with_file_name(LOGINS_DIRECTORY_NAME)
    }
}

/// Writes the keys of citizens' tokens, and returns their sections of the `callers` file.
fn write_citizen_keys(directory: &Path, cluster: &str) -> io::Result<String> {
    let issuer = BuiltInIssuer::generate(cluster).map_err(io::Error::other)?;
    let keys = directory.join("citizens.toml");
    write_private(&keys, &issuer.to_text())?;
    let published = directory.join("citizens.json");
    write_private(&published, &issuer.public_keys())?;
    let name = issuer.name();
    Ok(format!(
        "[[issuer]]\nissuer = \"{name}/citizens\"\nkeys = {published:?}\n\n\
         [citizens]\nkeys = {keys:?}\ncodes_per_day = 10000\n"
    ))
}

/// Writes the web UI's settings, so that it offers the demo's tokens for sign-in and can sign and
/// verify health cards (credentials). The signing key is the same on every run, which is safe
/// because the demo's people are fictitious.
fn write_web_settings(directory: &Path) -> io::Result<PathBuf> {
    let signer =
        identity::Issuer::generate(&RandomBytes::new(*b"the key of a demo proves nothing"));
    let Day(today) = ledger::model::Day::from_moment(output::tables::now()).into();
    let until = Day(today + i32::from(CERTIFICATE_VALIDITY_DAYS));
    let published = PublishedKey::from_issuer(&signer, Day(today - 1), until, until)
        .and_then(|key| PublishedKeys::new(vec![key]));
    write_private(
        &directory.join("credential-keys.toml"),
        &published.map_err(io::Error::other)?.to_text(),
    )?;
    write_private(&directory.join("credential.key"), &signer.to_text())?;
    let file = directory.join(WEB_SETTINGS_FILE);
    let settings = "trial_logins = \".\"\ncredential_keys = \"credential-keys.toml\"\n\
                credential_signing_key = \"credential.key\"\n";
    write_private(&file, settings).map(|()| file)
}

/// Writes a file that only its owner may read.
pub(crate) fn write_private(file: &Path, text: &str) -> io::Result<()> {
    let mut options = OpenOptions::new();
    let mut file: File = options.write(true).create(true).truncate(true).mode(0o600).open(file)?;
    file.write_all(text.as_bytes())
}
