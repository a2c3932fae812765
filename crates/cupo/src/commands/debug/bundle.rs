//! `cupo debug bundle`: collects the diagnostics of every reachable node in one zip file.

use crate::commands::nodes::{NodeResult, call_each};
use crate::commands::{CommandError, Context};
use api::v1::debug_service_client::DebugServiceClient;
use api::v1::{GetDiagnosticsRequest, GetDiagnosticsResponse};
use clap::Args;
use client::call;
use errors::{Exit, LocalError};
use i18n::{Language, localize, t};
use output::{Cell, sheet, tables};
use std::fs::{self, OpenOptions};
use std::io::{self, Cursor, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

type NodeDiagnostics = NodeResult<GetDiagnosticsResponse>;

/// The options of `debug bundle`.
#[derive(Debug, Args)]
pub struct BundleArgs {
    #[arg(long, value_name = "FILE", help = localize(t!("debug-help-to")))]
    to: Option<PathBuf>,
    #[arg(long = "node", value_name = "N", help = localize(t!("debug-help-node")))]
    nodes: Vec<u64>,
}

sheet! {
    /// A table row that shows whether the debug bundle includes a node's diagnostics.
    BUNDLED bundled(node: &NodeDiagnostics, language: Language) {
        "node" t!("column-member-node") => Cell::Number(node.node);
        "address" t!("column-member-address") => Cell::text(&node.address);
        "included" t!("debug-column-included") => Cell::Flag(node.result.is_ok());
        "problem" t!("column-member-problem") => Cell::text(node.problem(language));
    }
}

/// Writes the bundle, and prints which nodes it includes. It succeeds if any node responds, because
/// a bundle is most needed while some are down.
pub(super) async fn run(context: &Context, args: BundleArgs) -> Result<Exit, CommandError> {
    let request = GetDiagnosticsRequest {};
    let collect = call!(DebugServiceClient::get_diagnostics, request);
    let nodes = call_each(context, &args.nodes, collect).await?;
    let now = api::time::text(tables::now());
    let path = args.to.unwrap_or_else(|| default_name(&now));
    let file = path.display().to_string();
    match archive(&nodes, &now).and_then(|bytes| write_new_file(&path, &bytes)) {
        Ok(()) => {}
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            return Err(LocalError::impossible(t!("debug-bundle-exists", file)).into());
        }
        Err(error) => return Err(LocalError::Unwritable { file, error }.into()),
    }
    context.print_all(&BUNDLED, &nodes, |node| bundled(node, context.language))?;
    let included = nodes.iter().filter(|node| node.result.is_ok()).count();
    context.print_notice(t!("debug-bundle-written", file, included, total = nodes.len()));
    Ok(Exit::Success)
}

/// Returns a name such as `cupo-debug-20270107T153000Z.zip` for a time in RFC 3339.
fn default_name(now: &str) -> PathBuf {
    let seconds = now.split(['.', 'Z']).next().unwrap_or(now).replace(['-', ':'], "");
    format!("cupo-debug-{seconds}Z.zip").into()
}

/// Returns a zip archive with a summary, and a folder for each node that responded.
fn archive(nodes: &[NodeDiagnostics], now: &str) -> io::Result<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    zip.start_file("summary.txt", options)?;
    writeln!(zip, "collected at {now} by cupo {}", env!("CARGO_PKG_VERSION"))?;
    for NodeResult { node, address, result } in nodes {
        match result {
            Ok(_) => writeln!(zip, "node {node} at {address}: included")?,
            Err(error) => {
                writeln!(zip, "node {node} at {address}: missing: {}", error.summary().en)?
            }
        }
    }
    for NodeResult { node, result, .. } in nodes {
        for (name, text) in result.iter().flat_map(|diagnostics| &diagnostics.files) {
            // Replace path separators, so that a file name sent by the node cannot escape that
            // node's folder.
            zip.start_file(format!("node-{node}/{}", name.replace(['/', '\\'], "_")), options)?;
            zip.write_all(text.as_bytes())?;
        }
    }
    Ok(zip.finish()?.into_inner())
}

/// Creates a file that only its owner can read, and removes it if it cannot be written in full.
fn write_new_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
    file.write_all(bytes).inspect_err(|_| drop(fs::remove_file(path)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_name_has_the_time_to_the_second() {
        for now in ["2027-01-07T15:30:00Z", "2027-01-07T15:30:00.123456Z"] {
            assert_eq!(default_name(now), Path::new("cupo-debug-20270107T153000Z.zip"));
        }
    }
}
