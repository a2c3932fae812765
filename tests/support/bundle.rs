//! Collects and unpacks a support bundle.

use super::Cluster;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::read_to_string;

/// Runs `cupo debug bundle`, and returns the text of each file in the archive by its path.
pub async fn collect_bundle(cluster: &Cluster) -> BTreeMap<String, String> {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let path = folder.path().join("bundle.zip").display().to_string();
    cluster.cli(&["debug", "bundle", "--to", &path, "--timeout", "30s"]).await.expect_success();
    let file = File::open(path).expect("the bundle was written");
    let mut archive = zip::ZipArchive::new(file).expect("the bundle is a zip archive");
    let files = (0..archive.len()).map(|index| {
        let file = archive.by_index(index).expect("the archive is intact");
        let name = file.enclosed_name().expect("the path is relative").display().to_string();
        (name, read_to_string(file).expect("the file is text"))
    });
    files.collect()
}
