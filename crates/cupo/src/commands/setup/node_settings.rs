//! Where the `node.toml` of a node without one comes from: the copy that `operator/` keeps, or
//! else its peers, or else the template.

use super::edit;
use super::folder::{
    Folder, collect_strings, copy, create_directory, own_files, parse_toml, write_if_changed,
};
use super::members::Member;
use super::templates;
use crate::limits::SETUP_FILE_BYTES_MAX;
use errors::LocalError;
use i18n::{Texts, t};
use input::files;
use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use toml::{Table, Value};

/// The settings that name a node's own keys and certificate. Their files are never shared.
const IDENTITY_FILES: [&str; 3] = ["signing_key", "tls.certificate", "tls.key"];

/// An existing node, whose settings a new one takes.
struct Peer {
    node: u64,
    directory: PathBuf,
    text: String,
    settings: Table,
}

/// Gives each member a `node.toml`, and the files that go with it. Returns what the operator must
/// know about the settings that were copied.
pub(super) fn create_missing(
    folder: &Folder,
    members: &[Member],
) -> Result<Vec<Texts<String>>, LocalError> {
    let is_missing = |member: &&Member| !folder.node(member.node).join("node.toml").exists();
    let missing: Vec<&Member> = members.iter().filter(is_missing).collect();
    if missing.is_empty() {
        return Ok(Vec::new());
    }

    let peer = typical_peer(folder, members)?;
    let mut notices = Vec::new();
    for member in missing {
        let directory = folder.node(member.node);
        let saved = folder.saved_node_dir(member.node);
        create_directory(&directory)?;

        let text = if saved.join("node.toml").exists() {
            copy_own_files(&saved, &directory, &[])?;
            files::read_text(&saved.join("node.toml"), SETUP_FILE_BYTES_MAX)?
        } else if let Some(peer) = &peer {
            let mut private = Vec::from_iter(IDENTITY_FILES.iter().filter_map(|key| peer.get(key)));
            private.push("host");
            copy_own_files(&peer.directory, &directory, &private)?;
            notices.extend(peer.notices(member.node));
            peer.settings_for(member)?
        } else {
            templates::node(member)
        };
        // This file marks the folder as complete, so it is written last.
        write_if_changed(&directory.join("node.toml"), text.as_bytes())?;
    }
    Ok(notices)
}

fn copy_own_files(from: &Path, to: &Path, skipped: &[&str]) -> Result<(), LocalError> {
    let is_skipped = |name: &str| skipped.iter().any(|path| Path::new(path).ends_with(name));
    for name in own_files(from)? {
        if name != "node.toml" && !is_skipped(&name) && !to.join(&name).exists() {
            copy(&from.join(&name), &to.join(&name))?;
        }
    }
    Ok(())
}

/// Returns the member whose settings the most members share, so that one node's experiment does not
/// spread. If all members are new, returns the last node that was removed.
fn typical_peer(folder: &Folder, members: &[Member]) -> Result<Option<Peer>, LocalError> {
    let mut peers = Vec::new();
    for member in members {
        peers.extend(Peer::read(folder, member.node)?);
    }
    for node in folder.nodes_with_certificates()?.into_iter().rev() {
        if peers.is_empty() {
            peers.extend(Peer::read(folder, node)?);
        }
    }

    let shared: Vec<Table> = peers.iter().map(Peer::shared_settings).collect();
    let count = |at: usize| shared.iter().filter(|other| **other == shared[at]).count();
    let typical = (0..peers.len()).rev().max_by_key(|at| count(*at));
    Ok(typical.map(|at| peers.swap_remove(at)))
}

impl Peer {
    fn read(folder: &Folder, node: u64) -> Result<Option<Self>, LocalError> {
        let places =
            [folder.node(node), folder.removed_node_dir(node), folder.saved_node_dir(node)];
        let Some(directory) = places.into_iter().find(|it| it.join("node.toml").exists()) else {
            return Ok(None);
        };

        let file = directory.join("node.toml");
        let text = files::read_text(&file, SETUP_FILE_BYTES_MAX)?;
        let settings = parse_toml(&text, &file)?;
        Ok(Some(Self { node, directory, text, settings }))
    }

    fn get(&self, key: &str) -> Option<&str> {
        edit::get(&self.settings, key)?.as_str().filter(|text| !text.is_empty())
    }

    fn shared_settings(&self) -> Table {
        let mut shared = self.settings.clone();
        shared.retain(|key, _| !["node", "listen", "metrics_listen", "signing_key"].contains(&key));
        shared
    }

    /// Returns the peer's `node.toml` with the ID, addresses and keys of `member`.
    fn settings_for(&self, member: &Member) -> Result<String, LocalError> {
        let file = self.directory.join("node.toml");
        let mut own = parse_toml(&templates::node(member), &file)?;
        match self.metrics_address(templates::listen_address(member)) {
            Some(address) => own.insert("metrics_listen".into(), address.to_string().into()),
            None => own.remove("metrics_listen"),
        };

        let mut text = self.text.clone();
        for key in ["node", "listen", "metrics_listen"].into_iter().chain(IDENTITY_FILES) {
            text = edit::set(&text, &file, key, edit::get(&own, key).cloned())?;
        }
        Ok(text)
    }

    /// Returns the metrics address of a node that listens at `listen`. It stays on the loopback
    /// interface, or on all of them, if the peer's does.
    fn metrics_address(&self, listen: SocketAddr) -> Option<SocketAddr> {
        let peer_listen: SocketAddr = self.get("listen")?.parse().ok()?;
        let metrics: SocketAddr = self.get("metrics_listen")?.parse().ok()?;

        let is_portable = metrics.ip().is_loopback() || metrics.ip().is_unspecified();
        let ip =
            if is_portable && metrics.ip() != peer_listen.ip() { metrics } else { listen }.ip();
        let offset = metrics.port().wrapping_sub(peer_listen.port());
        Some(SocketAddr::new(ip, listen.port().wrapping_add(offset)))
    }

    /// Names the source of a node's settings, and what a deployment does not bring to its machine.
    fn notices(&self, node: u64) -> Vec<Texts<String>> {
        let mut notices = vec![t!("setup-settings-copied", node, peer = self.node)];

        let mut paths = BTreeSet::new();
        collect_strings(Value::Table(self.shared_settings()), &mut paths);
        paths.retain(|text| text.starts_with('/'));
        if !paths.is_empty() {
            let paths = Vec::from_iter(paths).join(", ");
            notices.push(t!("setup-settings-need-files", node, paths));
        }

        if self.get("signing_key").is_some() {
            notices.push(t!("setup-settings-own-signing-key", node));
        }
        notices
    }
}
