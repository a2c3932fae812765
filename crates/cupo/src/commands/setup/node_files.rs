//! The options that give every node the same file: a public certificate, or road times. The
//! originals go to `operator/`, so a deployment installs them for the node's user, and the saved
//! copy of that folder has them.

use super::edit;
use super::folder::{Folder, write_if_changed};
use super::members::Member;
use crate::commands::CommandError;
use crate::limits::SETUP_FILE_BYTES_MAX;
use auth::PublicCertificate;
use clap::Args;
use client::ClientError;
use errors::LocalError;
use i18n::{localize, t};
use input::files::{self, invalid_file_error, unreadable_error};
use input::table;
use std::fs::File;
use std::path::PathBuf;
use zeroize::Zeroizing;

/// The files to give to every node.
#[derive(Clone, Debug, Args)]
pub(super) struct NodeFileOptions {
    #[arg(long, value_name = "FILE", requires = "public_key",
        help = localize(t!("setup-help-public-certificate")))]
    public_certificate: Option<PathBuf>,
    #[arg(long, value_name = "FILE", requires = "public_certificate",
        help = localize(t!("setup-help-public-key")))]
    public_key: Option<PathBuf>,
    #[arg(long, value_name = "FILE", help = localize(t!("setup-help-road-times")))]
    road_times: Option<PathBuf>,
}

/// A valid file, with its name in the folders and the setting that refers to it.
pub(super) struct NodeFile {
    key: &'static str,
    name: &'static str,
    bytes: Zeroizing<Vec<u8>>,
}

impl NodeFileOptions {
    pub const fn is_empty(&self) -> bool {
        self.public_certificate.is_none() && self.road_times.is_none()
    }

    /// Reads the files, and checks them as a node would.
    pub fn read(&self) -> Result<Vec<NodeFile>, CommandError> {
        let mut read = Vec::new();
        if let Some((certificate, key)) =
            self.public_certificate.as_ref().zip(self.public_key.as_ref())
        {
            PublicCertificate::check(certificate, key).map_err(ClientError::from)?;
            for (key, name, file) in [
                ("tls.public_certificate", "public.pem", certificate),
                ("tls.public_key", "public.key", key),
            ] {
                let bytes = files::read_bytes(file, SETUP_FILE_BYTES_MAX)?.into();
                read.push(NodeFile { key, name, bytes });
            }
        }

        if let Some(file) = &self.road_times {
            let invalid = |error: table::TableError| invalid_file_error(file, error.texts());
            let opened = File::open(file).map_err(|error| unreadable_error(file, error))?;
            let bytes = table::load(opened).map_err(invalid)?;
            node::travel_times::parse(&bytes).map_err(invalid)?;
            read.push(NodeFile { key: "measured_ways", name: "roads.csv", bytes: bytes.into() });
        }
        Ok(read)
    }
}

impl NodeFile {
    /// Writes the original, and makes every member's `node.toml` refer to it.
    pub fn install(&self, folder: &Folder, members: &[Member]) -> Result<(), LocalError> {
        write_if_changed(&folder.operator_dir().join(self.name), &self.bytes)?;
        for member in members {
            let file = folder.node(member.node).join("node.toml");
            let text = files::read_text(&file, SETUP_FILE_BYTES_MAX)?;
            let text = edit::set(&text, &file, self.key, Some(self.name.into()))?;
            write_if_changed(&file, text.as_bytes())?;
        }
        Ok(())
    }
}
