//! Tests that all languages have the same messages and variables, and that these match the code
//! that uses them.

use i18n::{Bundle, Language, Message, Texts, t};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

type Variables = BTreeSet<String>;

/// Prefixes of the messages whose arguments are only known at run time, not at the call site.
const DYNAMIC_ARGUMENT_PREFIXES: [&str; 7] = [
    "care-reason-",
    "reason-",
    "account-reason-",
    "backup-reason-",
    "settings-reason-",
    "problem-",
    "reminder-text-",
];

/// Messages whose English version quotes a library's error and whose Spanish version does not, so
/// their variables may differ between languages.
const IDS_QUOTING_LIBRARY_ERRORS: [&str; 6] = [
    "cli-json-invalid",
    "identity-facility-key-clues-invalid",
    "import-workbook-unreadable",
    "problem-export-events",
    "problem-export-text",
    "problem-findings-line",
];

/// One use of `t!`.
#[derive(Debug, PartialEq)]
struct Call {
    id: String,
    arguments: Variables,
}

#[test]
fn every_language_has_the_same_messages_and_variables() {
    let Texts { es, en } = Texts::from_fn(variables_by_message);
    let mut problems = Vec::new();
    for id in es.keys().chain(en.keys()).collect::<BTreeSet<_>>() {
        match (es.get(id), en.get(id)) {
            (Some(es), Some(en))
                if es == en || IDS_QUOTING_LIBRARY_ERRORS.contains(&id.as_str()) => {}
            (Some(es), Some(en)) => problems.push(format!("{id}: es has {es:?}, en has {en:?}")),
            (None, _) => problems.push(format!("{id} is missing in es")),
            (_, None) => problems.push(format!("{id} is missing in en")),
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
fn every_message_is_embedded_and_has_text() {
    for language in [Language::Es, Language::En] {
        for (id, variables) in variables_by_message(language) {
            let message =
                Message::find(&id).unwrap_or_else(|| panic!("{id}: wrong file, or unlisted area"));
            let arguments: Vec<_> = variables.iter().map(|name| (&**name, &"x" as _)).collect();
            let text = message.with(&arguments).into_language(language);
            assert!(!text.trim().is_empty() && text != id, "{id} has no text in {language:?}");
            assert!(!text.contains("{$"), "{id} is not fully formatted: {text}");
        }
    }
}

#[test]
fn every_message_is_used_and_every_call_matches_its_message() {
    let Texts { es: mut messages, en } = Texts::from_fn(variables_by_message);
    for (id, variables) in en {
        messages.entry(id).or_default().extend(variables);
    }
    let mut unused: BTreeSet<_> = messages.keys().collect();
    let mut problems = Vec::new();
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the crate has a parent");
    for path in files(crates, "rs") {
        let source = std::fs::read_to_string(&path).expect("a source file is UTF-8");
        let name = path.strip_prefix(crates).expect("it is in a crate").display().to_string();
        if name.contains("test") {
            continue;
        }
        let source = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        for Call { id, arguments } in find_macro_calls(source) {
            unused.remove(&id);
            let is_deferred = DYNAMIC_ARGUMENT_PREFIXES.iter().any(|prefix| id.starts_with(prefix));
            match messages.get(&id) {
                None => problems.push(format!("{name}: {id} does not exist")),
                Some(variables) if *variables == arguments || is_deferred => {}
                Some(variables) => {
                    problems.push(format!("{name}: {id} takes {variables:?}, not {arguments:?}"));
                }
            }
        }
    }
    problems.extend(unused.iter().map(|id| format!("{id} is not used")));
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
fn calls_are_found_in_every_form() {
    let source = r#"
        // t!("commented")
        assert!("no message"); t!("a"); t!(self.get("no id"), "b", x = f(1, ')', "\","), y,);
        t!("c", outer = t!(language, "d", inner = |one, other| one))
    "#;
    let call = |id: &str, arguments: &[&str]| Call {
        id: id.to_owned(),
        arguments: arguments.iter().map(ToString::to_string).collect(),
    };
    let expected =
        [call("a", &[]), call("b", &["x", "y"]), call("c", &["outer"]), call("d", &["inner"])];
    assert_eq!(find_macro_calls(source), expected);
}

#[test]
fn arguments_are_inserted_verbatim_in_each_language() {
    let description = Texts { es: "uno", en: "one" };
    let texts = t!("system-error-code", description, code = 1_234_567);
    assert!(texts.es.starts_with("uno (") && texts.en.starts_with("one ("), "{texts:?}");
    assert!(texts.en.ends_with(" 1234567)"), "no grouping or isolation marks: {texts:?}");
}

#[test]
fn count_selects_its_plural_form_and_keeps_its_digits() {
    let source = "beds = { $n ->\n [0] none\n [one] { $n } bed\n *[other] { $n } beds\n}";
    let bundle = Bundle::parse(source.to_owned()).unwrap();

    for (count, expected) in [
        ("0", "none"),
        ("1", "1 bed"),
        ("2", "2 beds"),
        ("1,001", "1,001 beds"),
        ("001", "001 beds"),
        ("+1", "+1 beds"),
        ("18446744073709551615", "18446744073709551615 beds"),
    ] {
        assert_eq!(bundle.format("beds", &[("n", &count)], Language::En).unwrap(), expected);
    }
}

/// The variables of each message in a language's folder.
fn variables_by_message(language: Language) -> BTreeMap<String, Variables> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("locales").join(language.code());
    let mut messages = BTreeMap::new();
    for path in files(&folder, "ftl") {
        let source = std::fs::read_to_string(&path).expect("a Fluent file is UTF-8");
        let bundle = Bundle::parse(source).unwrap_or_else(|error| panic!("{path:?}: {error:?}"));
        for id in bundle.ids() {
            let variables = bundle.variables(id).into_iter().map(str::to_owned).collect();
            assert!(messages.insert(id.to_owned(), variables).is_none(), "{id} is in two files");
        }
    }
    messages
}

/// The uses of `t!` in Rust source, outside comment lines.
fn find_macro_calls(source: &str) -> Vec<Call> {
    let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    let code = lines.collect::<Vec<_>>().join("\n");
    let is_name = |letter: char| letter.is_alphanumeric() || letter == '_';
    let starts = code.match_indices("t!(").filter(|(at, _)| !code[..*at].ends_with(is_name));
    let call = |(at, opening): (usize, &str)| {
        let mut parts = split_arguments(&code[at + opening.len()..])
            .into_iter()
            .skip_while(|part| !part.starts_with('"'));
        let id = parts.next()?.trim_matches('"').to_owned();
        let names = parts.filter_map(|part| {
            let (name, rest) = part.split_at(part.find(|c| !is_name(c)).unwrap_or(part.len()));
            // A part that is not `name` or `name = value` comes from a comma inside a value, such
            // as between a closure's parameters. Skip it.
            let is_argument = !name.is_empty() && (rest.is_empty() || rest.starts_with(" ="));
            is_argument.then(|| name.to_owned())
        });
        Some(Call { id, arguments: names.collect() })
    };
    starts.filter_map(call).collect()
}

/// Splits `code` at its top-level commas, up to the first unmatched closing bracket.
fn split_arguments(code: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut in_string = false;
    let mut bytes = code.bytes().enumerate();
    while let Some((at, byte)) = bytes.next() {
        match byte {
            b'\\' => drop(bytes.next()),
            b'"' => in_string = !in_string,
            _ if in_string => {}
            b'\'' if code.as_bytes().get(at + 2) == Some(&b'\'') => drop(bytes.nth(1)),
            b'(' | b'[' | b'{' => depth += 1,
            b')' | b']' | b'}' if depth > 0 => depth -= 1,
            b',' | b')' if depth == 0 => {
                parts.push(code[start..at].trim());
                start = at + 1;
                if byte == b')' {
                    break;
                }
            }
            _ => {}
        }
    }
    parts
}

fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).expect("the folder is readable") {
        let path = entry.expect("its entries are readable").path();
        if path.is_dir() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|own| own == extension) {
            found.push(path);
        }
    }
    found
}
