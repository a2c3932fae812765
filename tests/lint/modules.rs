//! Checks the module layout: one file convention, small folders, and no cycles.

use super::tidy::{non_test_lines, root, sources};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Maximum number of Rust files in one folder.
const FOLDER_FILES_MAX: usize = 30;

/// The top-level modules of a crate, each with the others that it uses.
type Graph = BTreeMap<String, BTreeSet<String>>;

#[test]
fn modules_follow_one_file_convention() {
    let mut folders = BTreeMap::<PathBuf, usize>::new();
    for path in sources() {
        let name = path.display().to_string();
        assert!(!path.with_extension("").is_dir(), "{name}: a module with children is a mod.rs");
        assert!(!name.ends_with("_test.rs") || !name.contains("/src/"), "{name}: use `mod tests`");
        *folders.entry(path.with_file_name("")).or_default() += 1;
    }
    folders.retain(|_, files| *files > FOLDER_FILES_MAX);
    assert!(folders.is_empty(), "group these by subject: {folders:?}");
}

#[test]
fn top_level_modules_form_no_cycle() {
    let mut graphs = BTreeMap::<String, Graph>::new();
    for path in sources() {
        let name = path.display().to_string();
        let Some((package, file)) = name.rsplit_once("/src/") else { continue };
        let parts: Vec<_> = file.trim_end_matches(".rs").split('/').collect();
        if parts.contains(&"tests") || ["lib", "main"].contains(&parts[0]) {
            continue;
        }
        let exports = re_exports(&Path::new(package).join("src/lib.rs"));
        let text = std::fs::read_to_string(&path).expect("a source file is UTF-8 text");
        let used =
            used_modules(&text).into_iter().map(|root| exports.get(&root).unwrap_or(&root).clone());
        let edges = graphs.entry(package.to_owned()).or_default().entry(parts[0].to_owned());
        edges.or_default().extend(used.filter(|module| module != parts[0]));
    }
    let cycles: Vec<_> = graphs
        .into_iter()
        .map(|(package, graph)| (package, modules_in_cycles(graph)))
        .filter(|(_, graph)| !graph.is_empty())
        .collect();
    assert!(cycles.is_empty(), "{cycles:#?}");
}

#[test]
fn no_handler_of_the_gateway_uses_another() {
    let services = root().join("crates/gateway/src/services");
    let mut found = Vec::new();
    for path in sources() {
        let Ok(file) = path.strip_prefix(&services) else { continue };
        let file = file.with_extension("");
        let modules: Vec<_> = file.iter().filter(|name| *name != "mod").collect();
        let Some(handler) = modules.first().and_then(|name| name.to_str()) else { continue };

        let text = std::fs::read_to_string(&path).expect("a source file is UTF-8 text");
        let code = Vec::from_iter(text.lines().take(non_test_lines(&text))).join("\n");
        let names_other =
            code.split("crate::services::").skip(1).any(|rest| words(rest).next() != Some(handler));
        if names_other || code.contains(&"super::".repeat(modules.len())) {
            found.push(path);
        }
    }
    assert!(found.is_empty(), "move what these share out of `services`: {found:#?}");
}

#[test]
fn cycle_is_found_through_grouped_imports() {
    let files =
        [("a", "use crate::{b::{X, Y}, c};"), ("b", "crate::a::f();"), ("c", "// crate::a")];
    let graph = files.map(|(module, text)| (module.to_owned(), used_modules(text))).into();
    assert_eq!(modules_in_cycles(graph).keys().collect::<Vec<_>>(), ["a", "b"]);
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// Returns the first segment of every `crate::` path outside comments and inline tests.
fn used_modules(text: &str) -> BTreeSet<String> {
    let lines = text.lines().take(non_test_lines(text));
    let code: String = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
    let mut roots = BTreeSet::new();
    for path in code.split("crate::").skip(1) {
        let mut depth = 0;
        for (offset, character) in path.char_indices() {
            depth += i32::from(character == '{') - i32::from(character == '}');
            if offset == 0 || depth == 1 && character == ',' {
                roots.extend(words(&path[offset..]).next().map(str::to_owned));
            }
            if depth == 0 {
                break;
            }
        }
    }
    roots
}

/// Maps each type that a crate's root re-exports to the module that defines it.
fn re_exports(root: &Path) -> BTreeMap<String, String> {
    let text = std::fs::read_to_string(root).unwrap_or_default();
    let mut exports = BTreeMap::new();
    for statement in text.split("\npub use ").skip(1).filter_map(|rest| rest.split(';').next()) {
        let module = words(statement).next().unwrap_or_default();
        let types = words(statement).filter(|word| word.starts_with(char::is_uppercase));
        exports.extend(types.map(|name| (name.to_owned(), module.to_owned())));
    }
    exports
}

/// Repeatedly removes the modules that depend on no remaining module. What is left are the modules
/// in dependency cycles and the modules that depend on those.
fn modules_in_cycles(mut graph: Graph) -> Graph {
    loop {
        let remaining: BTreeSet<_> = graph.keys().cloned().collect();
        graph.retain(|_, used| {
            used.retain(|module| remaining.contains(module));
            !used.is_empty()
        });
        if graph.len() == remaining.len() {
            return graph;
        }
    }
}
