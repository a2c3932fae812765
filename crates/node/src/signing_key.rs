//! A node's signing key, generated in its data directory or supplied in a file.

use super::error::StartError;
use audit::Signer;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

/// The name of the generated key file in the data directory.
const KEY_FILE_NAME: &str = "signing-key";
/// The maximum bytes read from a key file: enough for the key's 64 hexadecimal digits plus trailing
/// whitespace.
const FILE_BYTES_MAX: u64 = 80;

/// Loads the configured key file, which must exist. If none is configured, loads the key in the
/// data directory, generating it if necessary.
///
/// # Errors
/// If the file cannot be read or created, or contains no key.
pub(super) fn open(directory: &Path, configured: &Path) -> Result<Signer, StartError> {
    let is_default = configured.as_os_str().is_empty();
    let file = if is_default { directory.join(KEY_FILE_NAME) } else { configured.to_path_buf() };
    let key_error =
        |reason: String| StartError::InvalidSigningKey { file: file.display().to_string(), reason };
    let seed = match read(&file) {
        Err(error) if is_default && error.kind() == io::ErrorKind::NotFound => {
            generate(directory, &file).map(Some)
        }
        result => result,
    };
    let seed = seed
        .map_err(|error| key_error(error.to_string()))?
        .ok_or_else(|| key_error("it does not contain 64 hexadecimal digits".to_owned()))?;
    Ok(Signer::new(&seed))
}

fn read(file: &Path) -> io::Result<Option<[u8; 32]>> {
    let mut text = String::new();
    File::open(file)?.take(FILE_BYTES_MAX).read_to_string(&mut text)?;
    Ok(hex::FromHex::from_hex(text.trim_end()).ok())
}

/// Generates a key readable only by its owner. The file is renamed into place after it is synced.
fn generate(directory: &Path, file: &Path) -> io::Result<[u8; 32]> {
    let seed: [u8; 32] = rand::random();
    let temporary = file.with_extension("tmp");
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true).mode(0o600);
    let mut output = options.open(&temporary)?;
    writeln!(output, "{}", hex::encode(seed))?;
    output.sync_all()?;
    std::fs::rename(&temporary, file)?;
    File::open(directory)?.sync_all()?;
    Ok(seed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn key_is_generated_once_with_owner_only_permissions() {
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let unset = Path::new("");
        let generated = open(folder.path(), unset).expect("generate the key");
        let reloaded = open(folder.path(), unset).expect("reload the key");
        assert_eq!(generated.public_key(), reloaded.public_key());
        let file = folder.path().join(KEY_FILE_NAME);
        let mode = std::fs::metadata(&file).expect("the key file exists").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let supplied =
            open(&folder.path().join("elsewhere"), &file).expect("load the configured key");
        assert_eq!(supplied.public_key(), generated.public_key());
    }

    #[test]
    fn missing_or_malformed_key_file_is_rejected() {
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let file = folder.path().join("key");
        let key_error =
            |file: &Path| open(folder.path(), file).map(|key| key.public_key()).is_err();
        assert!(key_error(&file), "a configured key file is never generated");
        for text in ["", "0011", &"zz".repeat(32), &"00".repeat(33)] {
            std::fs::write(&file, text).expect("write the key file");
            assert!(key_error(&file), "{text}");
        }
    }
}
