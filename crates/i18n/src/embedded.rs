//! The files of `locales/`, embedded in the program and parsed on first use.

use crate::{Bundle, Language, Texts};
use std::sync::OnceLock;

/// Embeds the Fluent file `locales/<language>/<area>.ftl` of each given area name, in every
/// language.
macro_rules! areas {
    ($($area:literal)*) => {
        &[$(($area, Texts {
            es: include_str!(concat!("../locales/es/", $area, ".ftl")),
            en: include_str!(concat!("../locales/en/", $area, ".ftl")),
        })),*]
    };
}

/// The name of each Fluent file and its contents in each language. The list is sorted by name, so
/// if several names are prefixes of a message id, the last of them is the longest.
const FLUENT_SOURCES: &[(&str, Texts<&str>)] = areas! {
    "account" "agent" "api" "attachment"
    "auth" "backup" "care" "change" "cli" "client" "clinic" "column" "config"
    "conformance" "debug" "demo" "details" "diversion"
    "document" "fact" "feed" "fhir" "field" "health" "help" "help-agent" "help-bench"
    "help-booking" "help-consent" "help-credential" "help-facility" "help-place" "help-referral"
    "help-schedule" "icalendar" "identity" "import" "incident" "input" "member" "message" "node"
    "note" "notice" "occupancy" "offline"
    "output" "pathway" "presence" "problem" "reason" "recovery" "regulation" "reminder"
    "report" "roads" "settings" "setup" "staff" "system" "toml"
    "triage" "usage" "web" "web-account" "web-agenda" "web-auditor" "web-booking" "web-care"
    "web-citizen" "web-clinic" "web-close-day" "web-consulting" "web-decision" "web-desk"
    "web-duplicates" "web-front" "web-hospital"
    "web-import" "web-inbox" "web-message" "web-messages" "web-offline" "web-operator" "web-patient"
    "web-referral" "web-regulation" "web-report" "web-series"
    "web-transfer" "web-unavailable" "web-ward" "word"
};

static BUNDLES: [Texts<OnceLock<Bundle>>; FLUENT_SOURCES.len()] =
    [const { Texts { es: OnceLock::new(), en: OnceLock::new() } }; FLUENT_SOURCES.len()];

/// Returns the parsed file that should contain the message `id`: the one whose name is the longest
/// prefix of the id.
pub fn bundle(id: &str, language: Language) -> Option<&'static Bundle> {
    let is_prefix = |area| id.strip_prefix(area).is_some_and(|rest| rest.starts_with('-'));
    let index = FLUENT_SOURCES.iter().rposition(|(area, _)| is_prefix(*area))?;
    Some(BUNDLES[index].get(language).get_or_init(|| {
        let source = FLUENT_SOURCES[index].1.into_language(language);
        Bundle::parse(source.to_owned()).expect("the catalogue's test parses every file")
    }))
}
