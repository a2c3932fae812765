//! The operator's settings for the web UI: branding and sign-in.

use crate::limits::LOGO_BYTES_MAX;
use crate::translation::Translation;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, t};
use identity::{Bilingual, Issuer, PublishedKeys, Verifier};
use serde::Deserialize;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The colour that the stylesheet has for actions.
pub(crate) const DEFAULT_COLOUR: &str = "#075e6e";

/// The web UI settings, with the files that they refer to loaded.
#[derive(Debug, Default)]
pub struct Settings {
    pub(crate) config: SettingsFile,
    pub(crate) logo: Option<String>,
    pub(crate) verifier: Option<Arc<Verifier>>,
    pub(crate) signer: Option<Issuer>,
    pub(crate) translations: Vec<Translation>,
}

/// The settings file, documented in `web-ui.md`. Paths are relative to its directory.
#[derive(Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct SettingsFile {
    pub name: String,
    pub colour: String,
    pub telephone: String,
    logo: Option<PathBuf>,
    translations: Vec<PathBuf>,
    credential_keys: Option<PathBuf>,
    credential_signing_key: Option<PathBuf>,
    pub trial_logins: Option<PathBuf>,
    pub trial_phone: Option<String>,
    pub provider: Vec<Provider>,
}

/// An institution's OpenID Connect provider.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Provider {
    pub name: String,
    pub issuer: String,
    pub client: String,
    pub scope: Option<String>,
    pub resource: Option<String>,
}

impl Default for SettingsFile {
    fn default() -> Self {
        Self {
            name: "cupo".to_owned(),
            colour: DEFAULT_COLOUR.to_owned(),
            telephone: String::new(),
            logo: None,
            translations: Vec::new(),
            credential_keys: None,
            credential_signing_key: None,
            trial_logins: None,
            trial_phone: None,
            provider: Vec::new(),
        }
    }
}

/// An error in the web UI settings or in a file that they refer to.
#[derive(Debug, thiserror::Error)]
#[error("pages {}: {}", file.display(), problem.en)]
pub struct SettingsError {
    file: PathBuf,
    problem: Texts<String>,
}

impl Explain for SettingsError {
    fn explain(&self) -> Explanation {
        let file = self.file.display();
        Explanation::new(
            Exit::Usage,
            "PAGES",
            t!("config-web-file-unusable", file),
            self.problem.clone(),
            t!("config-web-file-remedy"),
        )
    }
}

fn settings_error(file: &Path, problem: impl Into<Texts<String>>) -> SettingsError {
    SettingsError { file: file.to_owned(), problem: problem.into() }
}

fn read_text(file: &Path) -> Result<String, SettingsError> {
    std::fs::read_to_string(file).map_err(|error| settings_error(file, i18n::io_error(&error)))
}

impl Settings {
    /// Reads the settings file and the files that it refers to.
    ///
    /// # Errors
    /// Fails if a file is unreadable or invalid, or the colour is too light for white text.
    pub fn read(file: &Path) -> Result<Self, SettingsError> {
        let mut config: SettingsFile = i18n::from_toml(&read_text(file)?, &[])
            .map_err(|problem| settings_error(file, problem))?;
        if contrast_with_white(&config.colour).is_none_or(|contrast| contrast < 5.0) {
            let texts = t!("config-invalid-colour");
            return Err(settings_error(file, texts));
        }
        let resolve =
            |relative: &Option<PathBuf>| relative.as_ref().map(|entry| file.with_file_name(entry));
        config.trial_logins = resolve(&config.trial_logins);
        let verifier = resolve(&config.credential_keys).map(|file| {
            PublishedKeys::parse(&read_text(&file)?)
                .map(|keys| Arc::new(Verifier::new(keys)))
                .map_err(|e| settings_error(&file, e.texts()))
        });
        let signer = resolve(&config.credential_signing_key).map(|file| {
            let secret = auth::read_secret_text(&file)
                .map_err(|e| settings_error(&file, e.problem.texts()))?;
            Issuer::parse(&secret).map_err(|e| settings_error(&file, e.texts()))
        });
        let logo = resolve(&config.logo).map(|file| read_logo(&file)).transpose()?;
        let translations = config
            .translations
            .iter()
            .map(|entry| file.with_file_name(entry))
            .map(|file| {
                if file.extension().is_none_or(|extension| extension != "ftl") {
                    return Err(settings_error(&file, t!("config-translation-not-fluent")));
                }
                Translation::parse(&read_text(&file)?).map_err(|it| settings_error(&file, it))
            })
            .collect::<Result<_, _>>()?;
        Ok(Self {
            translations,
            logo,
            verifier: verifier.transpose()?,
            signer: signer.transpose()?,
            config,
        })
    }

    /// Contacts every sign-in provider, as the first sign-in would. `file` is the path of these
    /// settings, for errors.
    ///
    /// # Errors
    /// Fails if a provider is unreachable, reports another issuer, or has no authorisation
    /// endpoint.
    pub fn check_providers(&self, file: &Path) -> Result<(), SettingsError> {
        self.config.provider.iter().try_for_each(|entry| {
            let provider_result = auth::Provider::discover(&entry.issuer, &entry.client);
            let page = provider_result.and_then(|provider| provider.sign_in_url().map(drop));
            page.map_err(|error| settings_error(file, error.texts()))
        })
    }

    /// Returns the credential verifier, if `credential_keys` is set.
    #[must_use]
    pub fn verifier(&self) -> Option<Arc<Verifier>> {
        self.verifier.clone()
    }
}

fn read_logo(file: &Path) -> Result<String, SettingsError> {
    let bytes =
        file.metadata().map_err(|error| settings_error(file, i18n::io_error(&error)))?.len();
    let read = (bytes <= LOGO_BYTES_MAX).then(|| read_text(file).ok()).flatten();
    read.filter(|text| text.contains("<svg")).ok_or_else(|| {
        settings_error(file, t!("config-invalid-logo", logo_bytes_max = LOGO_BYTES_MAX))
    })
}

/// Returns the contrast ratio of `#rrggbb` with white, as WCAG 2.2 defines it.
fn contrast_with_white(colour: &str) -> Option<f64> {
    let is_colour =
        |all: &&str| all.len() == 6 && all.bytes().all(|entry| entry.is_ascii_hexdigit());
    let [_, red, green, blue] =
        u32::from_str_radix(colour.strip_prefix('#').filter(is_colour)?, 16).ok()?.to_be_bytes();
    let linear = |part: u8| match f64::from(part) / 255.0 {
        part if part <= 0.04045 => part / 12.92,
        part => ((part + 0.055) / 1.055).powf(2.4),
    };
    Some(1.05 / (0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue) + 0.05))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_settings_error_names_the_problem() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("pages.toml");
        std::fs::write(folder.path().join("small.svg"), "<svg/>").unwrap();
        std::fs::write(folder.path().join("large.svg"), "<svg/>".repeat(2_000)).unwrap();
        for (name, tag) in [("good.ftl", "qaa"), ("tag.ftl", "a;b"), ("old.toml", "qaa")] {
            let contents = format!("language-tag = {tag}\nlanguage-name = Q\n");
            std::fs::write(folder.path().join(name), contents).unwrap();
        }
        let read = |contents: &str| {
            std::fs::write(&file, contents).unwrap();
            Settings::read(&file)
        };
        assert_eq!(read("colour = '#611232'\nlogo = 'small.svg'").unwrap().logo.unwrap(), "<svg/>");
        assert_eq!(read("translations = ['good.ftl']").unwrap().translations[0].tag, "qaa");
        for (contents, expected) in [
            ("translations = ['tag.ftl']", "BCP 47"),
            ("translations = ['old.toml']", "how to convert"),
            ("colour = '#ffcc00'", "contrast"),
            ("colour = 'red;}body{display:none'", "dark colour like #"),
            ("color = '#611232'", "`colour`"),
            ("logo = 'large.svg'", "8192 bytes"),
            ("credential_keys = 'none.toml'", "none.toml"),
            ("[[provider]]\nname = 'IMSS'", "issuer"),
        ] {
            let config = read(contents).expect_err(contents).to_string();
            assert!(config.contains(expected), "{contents}: {config}");
        }
    }
}
