//! Adds and removes the members of `cluster.toml`, and leaves the rest of its text as the operator
//! wrote it.

use super::Setup;
use super::folder::Folder;
use configuration::Address;
use configuration::limits::MEMBERS_MAX;
use errors::LocalError;
use i18n::t;
use input::files::invalid_file_error;
use serde::Deserialize;
use std::path::Path;

/// A member in `cluster.toml`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(super) struct Member {
    pub node: u64,
    pub address: Address,
    #[serde(default)]
    pub site: String,
}

/// The text of `cluster.toml`, and the values that `cupo setup` needs from it.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct ClusterFile {
    #[serde(skip)]
    pub text: String,
    pub name: String,
    #[serde(default)]
    pub leader_site: String,
    #[serde(default)]
    pub members: Vec<Member>,
    pub consensus: Option<toml::Table>,
    pub backup: Option<Store>,
    pub documents: Option<Store>,
}

/// The `[backup]` or `[documents]` table.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Store {
    #[serde(default)]
    pub to: String,
    #[serde(default)]
    pub sites: Vec<String>,
}

/// The changes that one run of `cupo setup` makes to the member list.
#[derive(Clone, Debug, Default)]
pub(super) struct Change {
    /// Whether the folder had no cluster yet.
    pub is_new: bool,
    /// The new nodes.
    pub added: Vec<u64>,
    /// The IDs of the nodes given with `--machine` or `--site`, unless only their site changed.
    pub named: Vec<u64>,
}

impl ClusterFile {
    /// Parses the text of `file`.
    pub fn parse(text: String, file: &Path) -> Result<Self, LocalError> {
        let malformed = |_| invalid_file_error(file, t!("setup-cluster-file-malformed").into());
        let parsed: Self = toml::from_str(&text).map_err(malformed)?;
        Ok(Self { text, ..parsed })
    }

    /// Returns the destination of backups; empty if they are off.
    pub fn backup_destination(&self) -> &str {
        self.backup.as_ref().map_or("", |backup| &backup.to)
    }

    /// Removes the nodes of `--remove`, then adds each machine that is not yet a member. A member
    /// that `--site` names moves to that site.
    pub fn change_members(&mut self, folder: &Folder, args: &Setup) -> Result<Change, LocalError> {
        let mut used_ids = folder.nodes_with_certificates()?;
        used_ids.extend(self.members.iter().map(|member| member.node));
        for node in &args.remove {
            if !used_ids.contains(node) {
                return Err(LocalError::impossible(t!("setup-no-node", node)));
            }
            self.remove(*node, &folder.cluster_file())?;
        }
        let mut change = Change::default();
        let mut last_id = used_ids.last().copied().unwrap_or(0);
        let mut seen = Vec::new();
        for (address, site) in args.placed_machines() {
            if seen.contains(&address) {
                return Err(LocalError::impossible(t!("setup-machine-repeated", address)));
            }
            seen.push(address);

            let existing = self.members.iter().find(|member| member.address == *address).cloned();
            let node = existing.as_ref().map_or(last_id + 1, |member| member.node);
            let member = Member { node, address: address.clone(), site: site.to_owned() };
            match existing {
                None => {
                    self.add(member)?;
                    change.added.push(node);
                    change.named.push(node);
                    last_id = node;
                }
                Some(existing) if site.is_empty() || existing == member => change.named.push(node),
                Some(_) => {
                    self.remove(node, &folder.cluster_file())?;
                    self.add(member)?;
                }
            }
        }
        if self.members.is_empty() {
            return Err(LocalError::impossible(t!("setup-no-machine")));
        }
        Ok(change)
    }

    fn add(&mut self, member: Member) -> Result<(), LocalError> {
        if self.members.len() >= MEMBERS_MAX {
            return Err(LocalError::impossible(t!("setup-too-many-machines", most = MEMBERS_MAX)));
        }
        let before = self.text.trim_end();
        let Member { node, address, site } = &member;
        self.text = format!("{before}\n\n[[members]]\nnode = {node}\naddress = \"{address}\"\n");
        if !site.is_empty() {
            self.text += &format!("site = \"{site}\"\n");
        }
        self.members.push(member);
        Ok(())
    }

    /// Removes a member's TOML table from the text. Comments stay, because they may describe the
    /// next table.
    fn remove(&mut self, node: u64, file: &Path) -> Result<(), LocalError> {
        let lines: Vec<&str> = self.text.split_inclusive('\n').collect();
        let mut text = String::new();
        for table in lines.chunk_by(|_, next| !next.trim_start().starts_with('[')) {
            let member = toml::from_str::<Member>(&table[1..].concat());
            let is_removed = table[0].contains("members") && member.is_ok_and(|m| m.node == node);
            let is_comment = |line: &str| line.trim_start().starts_with('#');
            text.extend(table.iter().copied().filter(|line| !is_removed || is_comment(line)));
        }
        *self = Self::parse(text, file)?;
        if self.members.iter().any(|member| member.node == node) {
            return Err(invalid_file_error(file, t!("setup-cluster-file-malformed").into()));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changing_members_preserves_the_other_text() {
        let table = |node: u64| format!("[[members]]\nnode = {node}\naddress = \"a:{node}\"\n");
        let rest = "# Mail.\n[messages]\nreminder_hours = [\n  48,\n]\n";
        let text = format!("name = \"a\" # Ours.\n{}{}{rest}", table(1), table(12));
        let file = Path::new("cluster.toml");
        let mut cluster = ClusterFile::parse(text, file).expect("valid TOML");
        cluster.remove(12, file).expect("a member");
        let address = "a:13".parse().expect("an address");
        cluster.add(Member { node: 13, address, site: String::new() }).expect("below the limit");
        assert_eq!(
            cluster.text,
            format!("name = \"a\" # Ours.\n{}{rest}\n{}", table(1), table(13))
        );
    }

    #[test]
    fn member_of_an_inline_array_cannot_be_removed() {
        let text = "name = \"a\"\nmembers = [{ node = 1, address = \"a:1\" }]\n".to_owned();
        let file = Path::new("cluster.toml");
        let mut cluster = ClusterFile::parse(text, file).expect("valid TOML");
        assert!(matches!(cluster.remove(1, file), Err(LocalError::InvalidFile { .. })));
    }
}
