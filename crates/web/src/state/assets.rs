//! The stylesheets and scripts. Each portal loads only its own, to keep a citizen's pages small.

use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// Joins files of the `assets` folder.
macro_rules! files {
    ($($name:literal),*) => { concat!($(include_str!(concat!("../../assets/", $name))),*) };
}

const COMMON_STYLE: &str = files!("cupo.css");
const DEFAULT_LOGO: &str = files!("icon.svg");

/// Each stylesheet's name and its own CSS, which is appended to the common CSS. Each portal has a
/// stylesheet named after it, and `cupo.css` is for pages that need no sign-in.
const STYLES: [(&str, &str); 6] = [
    ("cupo.css", files!("map.css", "front.css", "help.css", "message.css")),
    ("citizen.css", files!("care.css", "citizen.css")),
    (
        "desk.css",
        files!("care.css", "referral.css", "desk.css", "nearby.css", "incident.css", "report.css"),
    ),
    (
        "ward.css",
        files!(
            "care.css",
            "referral.css",
            "ward.css",
            "clinic.css",
            "nearby.css",
            "incident.css",
            "report.css"
        ),
    ),
    ("operator.css", files!("map.css", "operator.css", "nearby.css", "incident.css", "report.css")),
    ("auditor.css", files!("auditor.css", "report.css")),
];

const SCRIPTS: [(&str, &str); 3] = [
    ("cupo.js", files!("cupo.js")),
    ("desk.js", files!("desk.js")),
    ("ward.js", files!("ward.js")),
];

/// A static file.
pub(crate) struct Asset {
    pub media_type: &'static str,
    pub text: String,
}

/// All static files, by name.
pub(crate) struct Assets {
    by_name: BTreeMap<String, Asset>,
    /// A hash of all files. Asset URLs include it and so change with the content, which lets
    /// browsers cache the assets indefinitely.
    pub hash: String,
}

impl Assets {
    /// Builds the files with the operator's colour and logo.
    pub fn new(colour: &str, logo: Option<&str>) -> Self {
        let mut by_name = BTreeMap::new();
        for (name, rules) in STYLES {
            let rules: String =
                COMMON_STYLE.lines().chain(rules.lines()).map(minify_css_line).collect();
            let text = format!("{rules}:root{{--own:{colour}}}");
            by_name.insert(name.to_owned(), Asset { media_type: "text/css; charset=utf-8", text });
        }
        for (name, script) in SCRIPTS {
            let media_type = "text/javascript; charset=utf-8";
            by_name.insert(name.to_owned(), Asset { media_type, text: script.to_owned() });
        }
        let text = logo.unwrap_or(DEFAULT_LOGO).to_owned();
        by_name.insert("logo.svg".to_owned(), Asset { media_type: "image/svg+xml", text });
        let digest = by_name.values().fold(Sha256::new(), |all, one| all.chain_update(&one.text));
        let hash = digest.finalize()[..4].iter().map(|byte| format!("{byte:02x}")).collect();
        Self { by_name, hash }
    }

    /// Returns the file with this name.
    pub fn get(&self, name: &str) -> Option<&Asset> {
        self.by_name.get(name)
    }
}

/// Removes the indentation of a line of CSS. A line that does not end in punctuation keeps a space,
/// because a value or selector continues on the next one.
fn minify_css_line(line: &str) -> String {
    let line = line.trim();
    if line.ends_with([';', '{', '}', ',', '/']) { line.to_owned() } else { format!("{line} ") }
}
