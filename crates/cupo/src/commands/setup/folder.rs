//! The layout of the folder that `cupo setup` creates, and the writing of its files.

use super::members::{ClusterFile, Member};
use super::templates;
use crate::commands::CommandError;
use crate::limits::SETUP_FILE_BYTES_MAX;
use auth::BuiltInIssuer;
use configuration::{Address, CLUSTER_FILE, NodeFlags};
use errors::LocalError;
use i18n::t;
use input::files::{self, invalid_file_error, unreadable_error};
use rand::TryRng;
use std::collections::BTreeSet;
use std::fs::{self, DirBuilder, File, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// The file with the token issuer's key, which can sign a token for any identity. It is never
/// copied to a node.
const ISSUER_FILE: &str = "issuer.toml";

/// The files in `operator/` that are copied to every node, even if no setting refers to them.
const SHARED_FILES: [&str; 4] = [CLUSTER_FILE, "callers.toml", "identity.toml", "backup.key"];

/// The files in a node's folder that every run writes again.
const GENERATED_FILES: [&str; 6] =
    ["authority.pem", "revoked.pem", "node.key", "node.pem", "cupo@.service", "install"];

/// The output folder of `cupo setup`, locked against concurrent runs.
#[derive(Debug)]
pub(super) struct Folder {
    root: PathBuf,
    /// Whether this run created the folder.
    is_created: bool,
    _lock: File,
}

impl Drop for Folder {
    /// Removes a newly created folder that is still empty, as after invalid arguments.
    fn drop(&mut self) {
        if self.is_created {
            drop(fs::remove_dir(&self.root));
        }
    }
}

impl Folder {
    /// Opens or creates the folder and locks it, waiting for any other `cupo setup` run that holds
    /// the lock.
    pub fn lock(root: PathBuf) -> Result<Self, LocalError> {
        let is_created = !root.exists();
        create_directory(&root)?;
        let lock = File::open(&root).and_then(|file| file.lock().map(|()| file));
        Ok(Self { _lock: lock.map_err(unwritable_error(&root))?, is_created, root })
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    pub fn operator_dir(&self) -> PathBuf {
        self.root.join("operator")
    }

    pub fn certificates_dir(&self) -> PathBuf {
        self.operator_dir().join("certificates")
    }

    pub fn cluster_file(&self) -> PathBuf {
        self.operator_dir().join(CLUSTER_FILE)
    }

    pub fn node(&self, node: u64) -> PathBuf {
        self.root.join(format!("node-{node}"))
    }

    pub fn removed_node_dir(&self, node: u64) -> PathBuf {
        self.root.join(format!("removed-node-{node}"))
    }

    /// Returns the copy of a node's own files, with which `operator/` alone can rebuild the folder.
    pub fn saved_node_dir(&self, node: u64) -> PathBuf {
        self.operator_dir().join(format!("saved/node-{node}"))
    }

    /// Returns whether a removed node's folder shows that the node had this address.
    pub fn had_address(&self, node: u64, address: &Address) -> bool {
        let directory = self.removed_node_dir(node);
        let read = |name: &str| fs::read_to_string(directory.join(name)).unwrap_or_default();
        let port = format!(":{}\"", address.port());
        let has_port = |line: &str| line.starts_with("listen") && line.contains(&port);
        // The `host` file may contain `user@host`, so compare only the host.
        read("host").trim().rsplit('@').next() == Some(address.host())
            && read("node.toml").lines().any(has_port)
    }

    /// Reads the cluster file; `None` if the folder has no cluster yet.
    ///
    /// # Errors
    /// Fails if the folder has a cluster but a shared file is missing from `operator/`. Such a file
    /// is not recreated, because a new key would make the cluster's data unreadable.
    pub fn read_cluster_file(&self) -> Result<Option<ClusterFile>, CommandError> {
        let file = self.cluster_file();
        let has_node_file = |node: &u64| self.node(*node).join("node.toml").exists();
        if !file.exists() && !node_ids_in_directory(&self.root, "")?.iter().any(has_node_file) {
            return Ok(None);
        }
        let originals = SHARED_FILES.map(|name| self.operator_dir().join(name));
        if let Some(missing) = originals.iter().find(|original| !original.exists()) {
            let problem = t!("setup-original-missing", file = missing.display());
            return Err(LocalError::impossible(problem).into());
        }
        configuration::read_cluster(&file)?;
        Ok(Some(ClusterFile::parse(files::read_text(&file, SETUP_FILE_BYTES_MAX)?, &file)?))
    }

    /// Returns the IDs of all nodes that ever had a certificate.
    pub fn nodes_with_certificates(&self) -> Result<BTreeSet<u64>, LocalError> {
        node_ids_in_directory(&self.certificates_dir(), ".pem")
    }

    /// Checks a cluster file as a node would, without installing it.
    pub fn check_cluster_file(&self, cluster: &ClusterFile) -> Result<(), CommandError> {
        let draft = self.root.join("cluster.draft.toml");
        files::write_private(&draft, cluster.text.as_bytes())?;
        let checked = configuration::read_cluster(&draft);
        fs::remove_file(&draft).map_err(unwritable_error(&draft))?;
        Ok(checked.map(drop)?)
    }

    /// Creates the keys of a new cluster, and its `callers.toml`, which says how callers are
    /// authenticated.
    pub fn create_keys_and_callers(&self, cluster: &str) -> Result<(), LocalError> {
        let operator = self.operator_dir();
        create_directory(&operator)?;
        let issuer = || {
            let generated = BuiltInIssuer::generate(cluster);
            generated.map(|issuer| issuer.to_text()).map_err(|e| LocalError::impossible(e.texts()))
        };
        create(&operator.join("identity.toml"), &templates::identity_keys(&random_key()?))?;
        create(&operator.join("backup.key"), &random_key()?)?;
        create(&operator.join(ISSUER_FILE), &issuer()?)?;
        create(&operator.join("accounts.toml"), &issuer()?)?;
        create(&operator.join("callers.toml"), &templates::callers_toml(cluster))
    }

    pub fn write_cluster_file(&self, cluster: &ClusterFile) -> Result<(), LocalError> {
        write_if_changed(&self.cluster_file(), cluster.text.as_bytes())
    }

    /// Renames a removed node's folder instead of deleting it, because it may hold the data of a
    /// trial cluster.
    pub fn retire_node(&self, node: u64) -> Result<(), LocalError> {
        let from = self.node(node);
        let to = self.removed_node_dir(node);
        if from.exists() { fs::rename(from, &to).map_err(unwritable_error(&to)) } else { Ok(()) }
    }

    /// Writes the operator's generated files: the scripts, and the public keys of the token issuer
    /// unless its key is kept elsewhere.
    pub fn write_operator_files(&self, cluster: &str) -> Result<(), LocalError> {
        let operator = self.operator_dir();
        let issuer_file = self.operator_dir().join(ISSUER_FILE);
        if issuer_file.exists() {
            let text = Zeroizing::new(files::read_text(&issuer_file, SETUP_FILE_BYTES_MAX)?);
            let issuer = BuiltInIssuer::parse(&text)
                .map_err(|error| invalid_file_error(&issuer_file, error.texts()))?;
            write_if_changed(&operator.join("callers-keys.json"), issuer.public_keys().as_bytes())?;
        }
        let absolute = fs::canonicalize(&operator).map_err(|e| unreadable_error(&operator, e))?;
        write_if_changed(&operator.join("env"), templates::env_script(&absolute).as_bytes())?;
        update_script(&self.root.join("deploy"), &templates::deploy_script(cluster))?;
        update_script(&self.root.join("on"), &templates::run_on_node_script())
    }

    /// Completes or refreshes the folder of a node that has a `node.toml`, and checks its settings.
    pub fn write_node(&self, member: &Member, cluster: &ClusterFile) -> Result<(), CommandError> {
        let directory = self.node(member.node);
        let certificates = self.certificates_dir();
        let node_file = directory.join("node.toml");
        create(&directory.join("host"), &format!("{}\n", member.address.host()))?;
        let shared = self.files_for_node(&node_file)?;
        for name in &shared {
            copy(&self.operator_dir().join(name), &directory.join(name))?;
        }
        for name in ["authority.pem", "revoked.pem"] {
            copy(&certificates.join(name), &directory.join(name))?;
        }
        // The key is missing if the node's certificate was revoked. Only `--renew` issues a new
        // one.
        let key = certificates.join(format!("node-{}.key", member.node));
        if key.exists() {
            copy(&key, &directory.join("node.key"))?;
            copy(&key.with_extension("pem"), &directory.join("node.pem"))?;
        }
        let config = configuration::read(&node_file, None, &NodeFlags::default())?;
        self.save_node(member.node, &shared)?;
        write_if_changed(&directory.join("cupo@.service"), templates::SYSTEMD_UNIT.as_bytes())?;
        Ok(update_script(&directory.join("install"), &templates::install_script(&config, cluster))?)
    }

    /// Brings the saved copy of a node's files up to date, without the `shared` ones.
    fn save_node(&self, node: u64, shared: &BTreeSet<String>) -> Result<(), LocalError> {
        let directory = self.node(node);
        let saved = self.saved_node_dir(node);
        let names = &own_files(&directory)? - shared;
        create_directory(&saved)?;

        for name in &names {
            copy(&directory.join(name), &saved.join(name))?;
        }
        for name in own_files(&saved)?.difference(&names) {
            fs::remove_file(saved.join(name)).map_err(unwritable_error(&saved))?;
        }
        Ok(())
    }

    /// Returns the names of the files in `operator/` that a node needs: `SHARED_FILES`, and any
    /// file that a setting refers to, such as a mail server's credentials.
    fn files_for_node(&self, node_file: &Path) -> Result<BTreeSet<String>, LocalError> {
        let operator = self.operator_dir();
        let mut names = BTreeSet::from(SHARED_FILES.map(String::from));
        for file in [node_file, &self.cluster_file(), &operator.join("callers.toml")] {
            let text = files::read_text(file, SETUP_FILE_BYTES_MAX)?;
            collect_strings(toml::Value::Table(parse_toml(&text, file)?), &mut names);
        }
        // A file name has an extension, unlike a value such as the cluster's name.
        let is_file_name = |name: &str| name.contains('.') && !name.contains('/');
        names.retain(|name| {
            is_file_name(name) && name != ISSUER_FILE && operator.join(name).is_file()
        });
        Ok(names)
    }
}

pub(super) fn parse_toml(text: &str, file: &Path) -> Result<toml::Table, LocalError> {
    toml::from_str(text).map_err(|error| {
        let before = error.span().and_then(|span| text.get(..span.start));
        let line = before.unwrap_or_default().matches('\n').count() + 1;
        invalid_file_error(file, t!("setup-not-toml", line))
    })
}

/// Returns the names of the files in a node's folder that `cupo setup` does not generate.
pub(super) fn own_files(directory: &Path) -> Result<BTreeSet<String>, LocalError> {
    let entries = fs::read_dir(directory)
        .and_then(Iterator::collect::<io::Result<Vec<_>>>)
        .map_err(|error| unreadable_error(directory, error))?;
    let files = entries.iter().filter(|entry| entry.path().is_file());
    let names = files.filter_map(|entry| entry.file_name().into_string().ok());
    Ok(names.filter(|name| !GENERATED_FILES.contains(&name.as_str())).collect())
}

pub(super) fn collect_strings(value: toml::Value, strings: &mut BTreeSet<String>) {
    match value {
        toml::Value::String(text) => drop(strings.insert(text)),
        toml::Value::Array(items) => items.into_iter().for_each(|v| collect_strings(v, strings)),
        toml::Value::Table(table) => {
            table.into_iter().for_each(|(_, v)| collect_strings(v, strings))
        }
        _ => {}
    }
}

/// Returns N for each entry of a directory that is named `node-N` plus this suffix.
fn node_ids_in_directory(directory: &Path, suffix: &str) -> Result<BTreeSet<u64>, LocalError> {
    if !directory.exists() {
        return Ok(BTreeSet::new());
    }
    let entries = fs::read_dir(directory).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let number = |entry: &fs::DirEntry| {
        entry.file_name().to_str()?.strip_prefix("node-")?.strip_suffix(suffix)?.parse().ok()
    };
    Ok(entries.map_err(|e| unreadable_error(directory, e))?.iter().filter_map(number).collect())
}

/// Returns 32 random bytes in hexadecimal.
fn random_key() -> Result<Zeroizing<String>, LocalError> {
    let mut bytes = Zeroizing::new([0; 32]);
    let filled = rand::rngs::SysRng.try_fill_bytes(&mut *bytes);
    filled.map_err(|error| LocalError::NoRandomness(error.to_string()))?;
    Ok(Zeroizing::new(hex::encode(*bytes)))
}

pub(super) fn create_directory(directory: &Path) -> Result<(), LocalError> {
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(directory)
        .map_err(unwritable_error(directory))
}

/// Writes an owner-only file, unless it exists.
fn create(file: &Path, text: &str) -> Result<(), LocalError> {
    if file.exists() { Ok(()) } else { write_if_changed(file, text.as_bytes()) }
}

/// Atomically replaces an owner-only file, unless it already has these contents.
pub(super) fn write_if_changed(file: &Path, bytes: &[u8]) -> Result<(), LocalError> {
    if fs::read(file).is_ok_and(|current| *Zeroizing::new(current) == bytes) {
        return Ok(());
    }
    files::replace(file, bytes).map_err(unwritable_error(file))
}

fn update_script(file: &Path, text: &str) -> Result<(), LocalError> {
    write_if_changed(file, text.as_bytes())?;
    fs::set_permissions(file, Permissions::from_mode(0o700)).map_err(unwritable_error(file))
}

pub(super) fn copy(from: &Path, to: &Path) -> Result<(), LocalError> {
    write_if_changed(
        to,
        &Zeroizing::new(fs::read(from).map_err(|error| unreadable_error(from, error))?),
    )
}

pub(super) fn unwritable_error(file: &Path) -> impl FnOnce(io::Error) -> LocalError {
    let file = file.display().to_string();
    |error| LocalError::Unwritable { file, error }
}
