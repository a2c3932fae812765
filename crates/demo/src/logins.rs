//! Authentication for a demo: certificates for its servers, and one token per role.
//!
//! Requests from localhost without a credential are not authenticated and can claim any identity.

use super::connections::Connections;
use super::error::DemoError;
use super::layout::Layout;
use auth::{Authority, Certified, Citizens, Issuer, Login, Outgoing};
use client::ClientError;
use identity::{Day, Fresh, PublishedKey, PublishedKeys};
use ledger::model::{Author, Clues, PersonId, Role};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Token lifetime: the maximum allowed.
const LASTS: Duration = Duration::from_secs(24 * 60 * 60);

/// Validity of the servers' certificates, in days. A demo on existing data gets new ones at
/// startup.
const DAYS: u16 = 365;

/// The directory of certificates, keys and tokens, next to the cluster file.
const DIRECTORY: &str = "logins";

/// The file that lists the trusted token issuers.
const CALLERS: &str = "callers.toml";

/// The credentials of a demo.
#[derive(Debug)]
pub struct Logins {
    directory: PathBuf,
    issuer: Issuer,
}

impl Logins {
    /// Creates certificates and a token issuer, and configures the servers to use them. Replaces
    /// those of an earlier demo on the same data.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn make(layout: &Layout) -> Result<Self, DemoError> {
        let directory = layout.logins();
        if directory.exists() {
            fs::remove_dir_all(&directory)?;
        }
        let cluster = configuration::read_cluster(&layout.cluster_file());
        let cluster = cluster.map_err(ClientError::from)?.name;
        let authority = Authority::make(&directory, &cluster).map_err(ClientError::from)?;
        let issuer = Issuer::generate(&cluster).map_err(io::Error::other)?;
        write(&directory.join("token-keys.toml"), &issuer.to_text())?;
        let published = directory.join("token-keys.json");
        write(&published, &issuer.published())?;
        let callers = directory.join(CALLERS);
        let name = issuer.name();
        let issuers = format!("[[issuer]]\nissuer = \"{name}\"\nkeys = {published:?}\n");
        write(&callers, &format!("trust_loopback = true\n\n{issuers}"))?;
        let pages = pages(&directory)?;
        for node in layout.nodes() {
            let certified = Certified::Node { cluster: cluster.clone(), node: node.number };
            let issued = authority.issue(certified, &[], DAYS).map_err(ClientError::from)?;
            let text = fs::read_to_string(&node.config)?;
            let own = format!(
                "callers = {callers:?}\npages = {pages:?}\n{text}\n[tls]\ncertificate = {:?}\n\
                 key = {:?}\nauthorities = {:?}\nrevoked = {:?}\n",
                issued.file,
                issued.file.with_extension("key"),
                authority.file(),
                authority.revoked_file(),
            );
            fs::write(&node.config, own)?;
        }
        Ok(Self { directory, issuer })
    }

    /// Issues one token per role: staff of `facility`, and `person` as the citizen. The files are
    /// named `desk.token` and so on, and only their owner can read them.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn sign_in(&self, facility: Option<Clues>, person: Option<PersonId>) -> io::Result<()> {
        // A principal number identifies one person across roles, so each role gets its own.
        let author = |role| Author { principal: role as u64, role };
        let citizen = person.map_or(author(Role::Citizen), Citizens::author);
        for (name, author, facility, person) in [
            ("desk", author(Role::Desk), facility, None),
            ("ward", author(Role::Facility), facility, None),
            ("citizen", citizen, None, person),
            ("operator", author(Role::Operator), None, None),
            ("auditor", author(Role::Auditor), None, None),
        ] {
            let (institution, bound_to) = (None, None);
            let (verified, lasts) = (true, LASTS);
            let login = Login { author, facility, institution, person, verified, lasts, bound_to };
            let token = self.issuer.issue(&login).map_err(io::Error::other)?;
            write(&self.directory.join(format!("{name}.token")), &token)?;
        }
        Ok(())
    }

    /// Creates `each` TLS connections to every server, authenticated with the desk's token.
    ///
    /// # Errors
    /// Fails if no tokens have been issued or an address is invalid.
    pub fn connections(&self, addresses: &[String], each: usize) -> Result<Connections, DemoError> {
        let authority = self.directory.join("authority.pem");
        let tls = Outgoing::new(Some(&authority), None).map_err(ClientError::from)?;
        let token = fs::read_to_string(self.directory.join("desk.token"))?;
        let token = format!("Bearer {token}").parse().map_err(io::Error::other)?;
        Ok(Connections::secured(addresses, each, &tls, token)?)
    }

    /// Returns the directory of certificates and tokens.
    #[must_use]
    pub fn directory(&self) -> &Path {
        &self.directory
    }
}

impl Layout {
    /// Returns the directory of certificates and tokens.
    pub(crate) fn logins(&self) -> PathBuf {
        self.cluster_file().with_file_name(DIRECTORY)
    }
}

/// Writes the web UI's settings, so that it offers these logins and can sign and verify
/// credentials. The signing key is fixed, like the identity key, because the demo's people are
/// fictitious.
fn pages(directory: &Path) -> io::Result<PathBuf> {
    let signer = identity::Issuer::generate(&Fresh::new(*b"the key of a demo proves nothing"));
    let Day(today) = ledger::model::Day::of(output::tables::now()).into();
    let until = Day(today + i32::from(DAYS));
    let published = PublishedKey::of(&signer, Day(today - 1), until, until)
        .and_then(|key| PublishedKeys::new(vec![key]));
    write(
        &directory.join("credential-keys.toml"),
        &published.map_err(io::Error::other)?.to_text(),
    )?;
    write(&directory.join("credential.key"), &signer.to_text())?;
    let file = directory.join("pages.toml");
    let said = "trial_logins = \".\"\ncredential_keys = \"credential-keys.toml\"\n\
                credential_signing_key = \"credential.key\"\n";
    write(&file, said).map(|()| file)
}

/// Writes a file that only its owner may read.
fn write(file: &Path, text: &str) -> io::Result<()> {
    let mut options = OpenOptions::new();
    let mut file: File = options.write(true).create(true).truncate(true).mode(0o600).open(file)?;
    file.write_all(text.as_bytes())
}
