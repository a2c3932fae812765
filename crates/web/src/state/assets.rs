//! The stylesheets and scripts.

use crate::settings::DEFAULT_COLOUR;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// Embeds a file of the `assets` folder.
macro_rules! asset {
    ($name:literal) => {
        include_str!(concat!("../../assets/", $name))
    };
}

/// A static file.
pub(crate) struct Asset {
    pub media_type: &'static str,
    pub text: String,
}

/// All static files, by name.
pub(crate) struct Assets {
    by_name: BTreeMap<&'static str, Asset>,
    /// A hash of all files. Asset URLs include it and so change with the content, which lets
    /// browsers cache the assets indefinitely.
    pub hash: String,
}

impl Assets {
    /// Builds the files with the operator's colour and logo.
    pub fn new(colour: &str, logo: Option<&str>) -> Self {
        let common = minify(&[asset!("style/base.css"), asset!("style/components.css")]);
        let common = common + &brand_tokens(colour);
        let staff = minify(&[
            asset!("style/staff.css"),
            asset!("style/charts.css"),
            asset!("style/layouts.css"),
            asset!("style/transfers.css"),
            asset!("style/import.css"),
            asset!("style/offline.css"),
        ]);

        let style = |text| Asset { media_type: "text/css; charset=utf-8", text };
        let script =
            |text: &str| Asset { media_type: "text/javascript; charset=utf-8", text: text.into() };
        let logo = logo.unwrap_or(asset!("icon.svg")).to_owned();
        let by_name = BTreeMap::from([
            ("cupo.css", style(format!("{common}{staff}"))),
            ("citizen.css", style(common)),
            ("cupo.js", script(asset!("cupo.js"))),
            ("live.js", script(asset!("live.js"))),
            ("desk.js", script(asset!("desk.js"))),
            ("agenda.js", script(asset!("agenda.js"))),
            ("ward.js", script(asset!("ward.js"))),
            ("sound.js", script(asset!("sound.js"))),
            ("offline.js", script(asset!("offline.js"))),
            ("offline-page.js", script(asset!("offline-page.js"))),
            ("offline-store.js", script(asset!("offline-store.js"))),
            ("offline-worker.js", script(asset!("offline-worker.js"))),
            ("logo.svg", Asset { media_type: "image/svg+xml", text: logo }),
        ]);

        let digest = by_name.values().fold(Sha256::new(), |all, one| all.chain_update(&one.text));
        let hash = hex::encode(&digest.finalize()[..4]);
        Self { by_name, hash }
    }

    /// Returns the file with this name.
    pub fn get(&self, name: &str) -> Option<&Asset> {
        self.by_name.get(name)
    }
}

/// Returns the rules that replace the default colour and its tints with the operator's.
fn brand_tokens(colour: &str) -> String {
    if colour == DEFAULT_COLOUR {
        return String::new();
    }

    let tint = |percent: u8| format!("color-mix(in srgb,{colour} {percent}%,#fff)");
    let light = format!("--tint:{};--own-mid:{};--own-pale:{}", tint(7), tint(40), tint(25));
    format!(":root{{--own:{colour};{light}}}.dark{{--own:{}}}", tint(30))
}

/// Joins stylesheets, without their comments and the spaces that carry no meaning.
fn minify(files: &[&str]) -> String {
    let parts = files.iter().flat_map(|file| file.split("*/"));
    let rules = parts.filter_map(|part| part.split("/*").next());

    let mut text = String::new();
    for word in rules.flat_map(str::split_whitespace) {
        if !text.ends_with([';', '{', '}', ',', ':', '>']) && !word.starts_with(['{', '}', '>']) {
            text.push(' ');
        }
        text.push_str(word);
    }
    text.trim_start().replace(";}", "}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minified_rules_keep_their_meaning() {
        let rules = "/* a */\n.a :is(b, i) > u {\n  top: calc(1px + 2%); /* b */\n}\n";
        assert_eq!(minify(&[rules]), ".a :is(b,i)>u{top:calc(1px + 2%)}");
    }

    #[test]
    fn both_stylesheets_have_the_operators_colour() {
        let assets = Assets::new("#611232", None);

        for name in ["cupo.css", "citizen.css"] {
            assert!(assets.get(name).unwrap().text.contains(":root{--own:#611232;"), "{name}");
        }
    }
}
