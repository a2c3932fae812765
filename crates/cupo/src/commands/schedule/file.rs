//! Reads the timetable of `cupo schedule publish --file`.

use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::Shift;
use errors::{Exit, Explain};
use i18n::t;
use input::{service, shifts};
use ledger::model::Clues;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Reads a timetable and returns its shifts, keyed by service name. Rows without a facility code
/// (CLUES) belong to `facility`.
pub(crate) async fn read(
    context: &Context,
    file: &Path,
    facility: Option<Clues>,
) -> Result<BTreeMap<String, Vec<Shift>>, CommandError> {
    let bytes = crate::commands::table_files::read_table(file)?;
    let table =
        context.with_warnings(|warnings| shifts::read_shifts(&bytes, facility, warnings))?;
    let is_other = |name: &&String| facility.is_some_and(|clues| !name.contains(clues.as_str()));
    if let Some(other) = table.keys().find(is_other) {
        context.print_notice(t!("cli-file-names-other-facility", other));
    }
    let facilities = table.keys().filter_map(|name| Clues::parse(name.clues()).ok());
    let existing = fetch_service_names(context, facilities.collect()).await?;
    // Publishing replaces all shifts of a service, so group the rows by resolved service, since
    // they may spell its name differently.
    let mut resolved = BTreeMap::<_, Vec<_>>::new();
    context.with_warnings(|warnings| {
        for (name, shifts) in table {
            // Keep a name that matches no service, and let the server reject it.
            let name = service::resolve(&name, &existing, warnings).cloned().unwrap_or(name);
            resolved.entry(name).or_default().extend(shifts);
        }
    });
    Ok(resolved)
}

/// Returns the resource names of these facilities' services. Each name uses the facility code
/// (CLUES) as the caller gave it, even if that is a former code, so that it matches the names in
/// the timetable file.
async fn fetch_service_names(
    context: &Context,
    facilities: BTreeSet<Clues>,
) -> Result<Vec<String>, CommandError> {
    let mut names = Vec::new();
    for clues in facilities {
        let services = match context.get_facility(clues).await {
            Err(error) if error.explain().exit == Exit::NotFound => Vec::new(),
            facility => facility?.services,
        };
        let codes = services.iter().map(|service| service.name.code());
        names.extend(codes.map(|code| Name::Service { clues: clues.as_str(), code }.to_string()));
    }
    Ok(names)
}
