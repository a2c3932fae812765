//! The demo's directory layout: copies of the `cluster/three` files, with other ports if the
//! default ones are taken.

use super::error::DemoError;
use super::lock::DemoLock;
use std::net::{Ipv4Addr, TcpListener};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The project's example cluster file.
const EXAMPLE_CLUSTER_FILE: &str = include_str!("../../../cluster/three/cluster.toml");

/// The document store. Its name is unusual, because it is deleted with the demo.
const DOCUMENTS_FOLDER: &str = "cupo-document-store";

/// The example node files.
const EXAMPLE_NODE_FILES: [&str; 3] = [
    include_str!("../../../cluster/three/node-1.toml"),
    include_str!("../../../cluster/three/node-2.toml"),
    include_str!("../../../cluster/three/node-3.toml"),
];

/// The first node's port in the example files. The other nodes use the following ports.
const FIRST_DEFAULT_PORT: u16 = 7_401;

/// Offset from a node's client port to its peer port in the example files.
const PEER_PORT_OFFSET: u16 = 100;

/// The first node's port to try if the default ports are taken. Further candidates follow in steps
/// of ten.
const FIRST_FALLBACK_PORT: u16 = 17_401;

/// A demo reserves a block of ten ports by binding the port at this offset within the block.
const LOCK_PORT_OFFSET: u16 = 8;

/// Number of fallback ports to try.
const FALLBACK_PORTS_MAX: u16 = 200;

/// The file of identity keys, which turn personal identifiers into tokens.
const IDENTITY_KEYS_FILE: &str = "identity.toml";

/// The files and directories of three servers.
#[derive(Debug)]
pub struct Layout {
    directory: PathBuf,
    nodes: Vec<Node>,
    lock: DemoLock,
    /// Keeps other demos off the servers' ports, even while no server listens on them.
    _claims: [TcpListener; 2],
}

/// The files and address of one server.
#[derive(Clone, Debug)]
pub struct Node {
    /// The node ID.
    pub number: u64,
    /// The address that clients connect to.
    pub address: String,
    /// The configuration file.
    pub config: PathBuf,
    /// The data directory.
    pub data: PathBuf,
    /// The log file.
    pub log: PathBuf,
}

impl Layout {
    /// Writes the files of three servers into a directory. Data of an earlier demo is preserved.
    ///
    /// # Errors
    /// Fails if the directory is in use or not writable, or if no ports are free.
    pub fn create(directory: &Path) -> Result<Self, DemoError> {
        fs::create_dir_all(directory)?;
        let directory = directory.canonicalize()?;
        let data = |number: u64| directory.join(format!("node-{number}"));
        let lock = DemoLock::acquire(&directory, &[data(1), data(2), data(3)])?;
        let (first, claims) = claim_ports()?;
        let documents = directory.join(DOCUMENTS_FOLDER);
        fs::create_dir_all(&documents)?;
        let cluster = with_ports(EXAMPLE_CLUSTER_FILE, first);
        let cluster = format!("{cluster}\n[documents]\nto = {documents:?}\n");
        fs::write(directory.join("cluster.toml"), cluster)?;
        let keys = directory.join(IDENTITY_KEYS_FILE);
        write_keys(&keys)?;
        let mut nodes = Vec::new();
        for (number, text) in (1..).zip(EXAMPLE_NODE_FILES) {
            let config = directory.join(format!("node-{number}.toml"));
            let data = data(number);
            fs::create_dir_all(&data)?;
            let data_lines = format!("data = \"{}\"\nidentity_keys = {keys:?}", data.display());
            let lines = with_ports(text, first);
            let lines = lines
                .lines()
                .map(|line| if line.starts_with("data = ") { data_lines.as_str() } else { line });
            fs::write(&config, lines.collect::<Vec<_>>().join("\n") + "\n")?;
            nodes.push(Node {
                number,
                address: format!("127.0.0.1:{}", first + node_as_u16(number) - 1),
                config,
                data,
                log: directory.join(format!("node-{number}.log")),
            });
        }
        Ok(Self { directory, nodes, lock, _claims: claims })
    }

    /// Returns the servers.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns the path of the cluster file, which other commands use to connect.
    #[must_use]
    pub fn cluster_file(&self) -> PathBuf {
        self.directory.join("cluster.toml")
    }

    /// Removes the demo's files, and the directory too if it is then empty.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn remove(&self) -> io::Result<()> {
        for node in &self.nodes {
            fs::remove_dir_all(self.directory.join(format!("node-{}", node.number)))?;
            fs::remove_file(&node.config)?;
            if node.log.exists() {
                fs::remove_file(&node.log)?;
            }
        }
        fs::remove_file(self.cluster_file())?;
        fs::remove_file(self.directory.join(IDENTITY_KEYS_FILE))?;
        for folder in [self.logins_directory(), self.directory.join(DOCUMENTS_FOLDER)] {
            if folder.exists() {
                fs::remove_dir_all(folder)?;
            }
        }
        self.lock.remove()?;
        // Leave the directory if it contains other files.
        let _ = fs::remove_dir(&self.directory);
        Ok(())
    }
}

/// Writes an identity key that is the same on every run, so that the people registered by an
/// earlier demo run can still be looked up. A publicly known key is safe here because the demo's
/// people are fictitious.
fn write_keys(file: &Path) -> io::Result<()> {
    let secret: String =
        (0..32_u8).map(|byte| format!("{:02x}", byte.wrapping_mul(37) ^ 0x5a)).collect();
    fs::write(file, format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\"\n"))?;
    // Servers reject a key file that other users can read.
    fs::set_permissions(file, fs::Permissions::from_mode(0o600))
}

fn node_as_u16(node: u64) -> u16 {
    u16::try_from(node).unwrap_or(1)
}

/// Replaces the example ports in `text` with ports starting at `first`.
fn with_ports(text: &str, first: u16) -> String {
    (0..3).fold(text.to_owned(), |text, nth| {
        let old = FIRST_DEFAULT_PORT + nth;
        let new = first + nth;
        text.replace(&format!("127.0.0.1:{old}"), &format!("127.0.0.1:{new}"))
    })
}

/// Finds three consecutive free client ports whose peer ports are also free. Returns the first
/// client port, and two sockets that keep other demos from taking the client and peer ports.
fn claim_ports() -> io::Result<(u16, [TcpListener; 2])> {
    let bind = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
    let claim = |first: u16| {
        let claim = bind(first + LOCK_PORT_OFFSET)?;
        (0..3).all(|nth| bind(first + nth).is_some()).then_some(claim)
    };
    let claim_both = |first: u16| Some((first, [claim(first)?, claim(first + PEER_PORT_OFFSET)?]));
    let others = (0..FALLBACK_PORTS_MAX).map(|step| FIRST_FALLBACK_PORT + step * 10);
    std::iter::once(FIRST_DEFAULT_PORT).chain(others).find_map(claim_both).ok_or_else(|| {
        io::Error::new(io::ErrorKind::AddrInUse, "no three consecutive ports are free on 127.0.0.1")
    })
}

const _: () =
    assert!(FIRST_FALLBACK_PORT as u32 + FALLBACK_PORTS_MAX as u32 * 10 + 110 < u16::MAX as u32);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn layout_copies_examples_with_free_ports_and_own_paths() {
        let directory = tempfile::tempdir().expect("a directory");
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, FIRST_DEFAULT_PORT + 1));
        let layout = Layout::create(&directory.path().join("demo")).expect("writable");
        drop(taken);
        let cluster = fs::read_to_string(layout.cluster_file()).expect("written");
        let mut addresses = Vec::new();
        for node in layout.nodes() {
            assert!(cluster.contains(&node.address), "{cluster}");
            let config_text = fs::read_to_string(&node.config).expect("written");
            assert!(
                config_text.contains(&format!("listen = \"{}\"", node.address)),
                "{config_text}"
            );
            assert!(config_text.contains(&format!("node = {}", node.number)), "{config_text}");
            assert!(!config_text.contains("data/three"), "{config_text}");
            assert_ne!(node.address, format!("127.0.0.1:{}", FIRST_DEFAULT_PORT + 1));
            addresses.push(node.address.clone());
        }
        addresses.dedup();
        assert_eq!(addresses.len(), 3);
        layout.remove().expect("removable");
        assert!(!directory.path().join("demo").exists());
    }

    #[test]
    fn cluster_has_a_document_store_which_is_removed_with_it() {
        let directory = tempfile::tempdir().expect("a directory");
        let layout = Layout::create(&directory.path().join("demo")).expect("writable");
        let cluster = fs::read_to_string(layout.cluster_file()).expect("written");
        assert!(cluster.contains("[documents]"));
        layout.remove().expect("removable");
        assert!(!directory.path().join("demo").exists());
    }

    #[test]
    fn demos_that_start_together_get_different_ports() {
        let directory = tempfile::tempdir().expect("a directory");
        let one = Layout::create(&directory.path().join("one")).expect("writable");
        let other = Layout::create(&directory.path().join("other")).expect("writable");
        assert_ne!(one.nodes()[0].address, other.nodes()[0].address);
    }

    #[test]
    fn remove_keeps_unrelated_files() {
        let directory = tempfile::tempdir().expect("a directory");
        fs::write(directory.path().join("mine"), "x").expect("writable");
        let layout = Layout::create(directory.path()).expect("writable");
        layout.remove().expect("removable");
        assert!(directory.path().join("mine").exists());
        assert!(!directory.path().join("node-1").exists());
    }

    #[test]
    fn directory_in_use_is_rejected_and_unchanged() {
        let directory = tempfile::tempdir().expect("a directory");
        let layout = Layout::create(directory.path()).expect("writable");
        let before = fs::read(layout.cluster_file()).expect("written");
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, FIRST_DEFAULT_PORT));
        let error = Layout::create(directory.path()).expect_err("the directory is in use");
        let config_text = std::process::id();
        assert!(
            matches!(
                error,
                DemoError::DirectoryInUse { process: Some(process), .. } if process == config_text
            ),
            "{error}"
        );
        assert_eq!(fs::read(layout.cluster_file()).expect("still there"), before);
        drop((layout, taken));

        // The demo has exited, but one of its servers is still running.
        let node = directory.path().join("node-2");
        let server = store::identity::DirectoryLock::acquire(&node)
            .expect("the data directory is not locked");
        let error = Layout::create(directory.path()).expect_err("the directory is in use");
        assert!(matches!(error, DemoError::DirectoryInUse { process: None, .. }), "{error}");
        drop(server);
        Layout::create(directory.path()).expect("the directory is no longer in use");
    }
}
