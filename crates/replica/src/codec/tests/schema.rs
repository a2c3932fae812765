//! Generates the published schema of stored messages from the codec's tables and the types' doc
//! comments.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::path::Path;

/// The schema file's header, with the conventions that the types do not express.
const FILE_HEADER: &str = "\
// The messages stored in the replicated log, the journal and checkpoints, and the responses between
// nodes: `Entry`, `Events`, `Chunk` and `CheckpointMeta`, `Answers`.
//
// Generated from the tables in `crates/replica/src/codec/`. After changing them, regenerate with
// `CUPO_GENERATE=1 cargo test -p replica codec`.
//
// - Field numbers are never reused. Zero values are omitted, unless the field is optional.
// - `moment` and all other fixed64 timestamps are microseconds since 1970-01-01T00:00:00Z.
//   Days are counted from 2000-01-01; 65535 means no known end.
// - Person, request and stream IDs are 16 bytes, big-endian.
// - A place is one number: the two lowest bits are its kind, and the rest identify it. 0: a bed;
//   the rest is the service ID. 1: a slot; the rest is 65,536 times the agenda ID plus the slot
//   index. 2 and 3 are unused.
// - A hold's terms are its duration in seconds; if they are absent, it is an immediate booking.
// - `joint` is 256 times the index in the group granted together, plus the number of other members.
// - `choices` has one byte per leg: the candidate that was chosen. Trailing zeros are omitted.
// - A key fingerprint is its eight bytes as a big-endian number.
// - Purposes and deeds are the sum of their values; roles set the bit of each role's number.
// - `format` is currently 1. A node that reads an unknown format, operation or variant stops and
//   reports that it needs an upgrade, because ignoring it would make its state diverge.
// - An entry contains commands as encoded by the node that received them. They are not re-encoded
//   on the way to the ledger, so fields unknown to a reader are preserved in the log.
// - The journal head is a hash over the bytes of `Events` and is part of the replicated state, so
//   the encoding is canonical: fields in numeric order, and every omissible value omitted. An
//   event's revision and timestamp are relative to the first event's.
syntax = \"proto3\";

package cupo.internal.v1;
";

/// The types, variants and fields whose Rust name differs from their name in the published schema.
/// Each line has the Rust path, then the published name.
const PUBLISHED_NAMES: &str = include_str!("published_names.txt");

/// By default, a oneof in the schema is named after the last word of its type's name. These are the
/// exceptions, as (type, oneof name).
const ONEOF_NAMES: [(&str, &str); 5] = [
    ("Done", "outcome"),
    ("Refusal", "reason"),
    ("Referred", "step"),
    ("Return", "how"),
    ("Record", ""),
];

/// The schema being built: the text of each type, by name.
pub struct Schema {
    documentation: BTreeMap<String, String>,
    messages: BTreeMap<String, String>,
    enums: BTreeMap<String, String>,
}

/// The fields and nested messages of the message being built.
pub struct MessageBuilder<'t> {
    pub types: &'t mut Schema,
    fields: String,
    inner: String,
}

impl Schema {
    pub fn new() -> Self {
        let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let empty_doc = "An empty message. Only its presence matters.";
        let entry_doc = "A log entry: a timestamp, and the commands to apply at that time.";
        let given = [("Nothing", empty_doc), ("Entry", entry_doc)];
        let mut documentation = given.map(|(name, doc)| (name.to_owned(), doc.to_owned())).into();
        for folder in ["ledger/src", "replica/src/codec"] {
            read_documentation(&crates.join(folder), &mut documentation);
        }
        Self { documentation, messages: BTreeMap::new(), enums: BTreeMap::new() }
    }

    /// Returns the text of the whole schema file.
    pub fn text(&self) -> String {
        let types = self.messages.values().chain(self.enums.values());
        types.fold(FILE_HEADER.to_owned(), |text, declaration| text + "\n" + declaration)
    }

    pub fn is_message(&self, kind: &str) -> bool {
        self.messages.contains_key(kind)
    }

    /// Adds a message if it is not in the schema yet, and returns its name.
    pub fn message(&mut self, of: &str, publish: impl FnOnce(&mut MessageBuilder<'_>)) -> String {
        let name = published_name(of).to_owned();
        if !self.is_message(&name) {
            self.messages.insert(name.clone(), String::new());
            let body = self.body(publish);
            let text = format!("{}message {name} {body}", self.comment(of));
            self.messages.insert(name.clone(), text);
        }
        name
    }

    /// Adds an enum if it is not in the schema yet, and returns its name.
    pub fn list<T: Debug>(&mut self, of: &str, from: impl Fn(u8) -> Option<T>) -> String {
        let name = published_name(of).to_owned();
        if !self.enums.contains_key(&name) {
            let mut values = String::new();
            for number in 0..=u8::MAX {
                let word = from(number).map(|word| format!("{word:?}"));
                let inner = word.as_deref().map(|word| enum_value_name(of, word));
                let comment = word.as_ref().map(|word| {
                    let outer = word.split('(').next().unwrap_or_default();
                    self.comment(&format!("{of}.{outer}"))
                });
                let (comment, value) = match (number, comment, inner.as_deref()) {
                    (0, comment, _) => {
                        (comment.unwrap_or("// Never written.\n".to_owned()), "unspecified")
                    }
                    (_, Some(comment), Some(word)) => (comment, word),
                    _ => continue,
                };
                let value = to_snake_case(&format!("{name}_{value}")).to_uppercase();
                values += &format!("{comment}{value} = {number};\n");
            }
            let text = format!("{}enum {name} {{\n{}}}\n", self.comment(of), indented(&values));
            self.enums.insert(name.clone(), text);
        }
        name
    }

    /// Returns a message's body, in braces.
    fn body(&mut self, publish: impl FnOnce(&mut MessageBuilder<'_>)) -> String {
        let mut body = MessageBuilder { types: self, fields: String::new(), inner: String::new() };
        publish(&mut body);
        let MessageBuilder { fields, inner, .. } = body;
        if fields.is_empty() {
            return "{}\n".to_owned();
        }
        format!("{{\n{}{}}}\n", indented(&fields), indented(&inner))
    }

    /// Returns the doc comment of a type, variant or field as a protobuf comment, if it has one.
    fn comment(&self, path: &str) -> String {
        let mut text = String::new();
        let mut line = "//".to_owned();
        let words = self.documentation.get(path).map_or("", String::as_str);
        for word in words.split_whitespace() {
            if line.len() + word.len() > 92 {
                text += &format!("{line}\n");
                line.truncate(2);
            }
            line += &format!(" {word}");
        }
        if line.len() > 2 { format!("{text}{line}\n") } else { text }
    }
}

impl MessageBuilder<'_> {
    /// Adds a field to the message. Its comment is the doc comment of the Rust item named by
    /// `path`, such as `Type.field`.
    pub fn field(&mut self, number: u32, path: &str, kind: &str) {
        let name = to_snake_case(published_name(path));
        self.fields += &format!("{}{kind} {name} = {number};\n", self.types.comment(path));
    }

    /// Adds a field that has no doc comment in the source, with an explicit comment.
    pub fn field_with_comment(&mut self, number: u32, name: &str, kind: &str, comment: &str) {
        self.fields += &format!("// {comment}\n{kind} {name} = {number};\n");
    }

    /// Adds a oneof to the message. The oneof of checkpoint record types is the exception: its
    /// variants are added as repeated fields.
    pub fn choice(&mut self, of: &str, publish: impl FnOnce(&mut MessageBuilder<'_>)) {
        let mut choice =
            MessageBuilder { types: self.types, fields: String::new(), inner: String::new() };
        publish(&mut choice);
        let MessageBuilder { fields, inner, .. } = choice;
        let of = published_name(of);
        let last = of.rfind(char::is_uppercase).map_or(of, |last| &of[last..]);
        match ONEOF_NAMES.iter().find(|(name, _)| *name == of).map_or(last, |(_, oneof)| *oneof) {
            "" => self.fields += &fields,
            name => {
                let name = to_snake_case(name);
                self.fields +=
                    &format!("// Exactly one is set.\noneof {name} {{\n{}}}\n", indented(&fields));
            }
        }
        self.inner += &inner;
    }

    /// Adds a oneof variant that has fields of its own.
    pub fn variant(
        &mut self,
        number: u32,
        path: &str,
        publish: impl FnOnce(&mut MessageBuilder<'_>),
    ) {
        let body = self.types.body(publish);
        let name = published_name(path);
        let is_record = path.starts_with("Record.");
        let kind = if body == "{}\n" {
            self.types.message("Nothing", |_| {})
        } else {
            let kind = if is_record { format!("{name}Record") } else { name.to_owned() };
            self.inner += &format!("\n{}message {kind} {body}", self.types.comment(path));
            kind
        };
        let kind = if is_record { format!("repeated {kind}") } else { kind };
        self.field(number, path, &kind);
    }
}

/// Returns the schema's name for `Type`, `Type.field`, `Type.Variant` or `Type.Variant.field`.
fn published_name(path: &str) -> &str {
    if path == "(ServiceCode, ServiceId)" {
        return "FacilityService";
    }
    let mut rows = PUBLISHED_NAMES.lines().filter_map(|line| line.split_once(' '));
    let last = path.rsplit('.').next().unwrap_or(path);
    rows.find(|(rust, _)| *rust == path).map_or(last, |(_, published)| published)
}

/// Returns the schema's name for an enum value, given its `Debug` output.
fn enum_value_name(of: &str, debug: &str) -> String {
    let mut names: Vec<_> = debug
        .trim_end_matches(')')
        .split('(')
        .map(|name| published_name(&format!("{of}.{name}")).to_owned())
        .collect();
    // These variants wrap a reason, and are named after that reason alone.
    if names.len() > 1 && ["Refused", "Ended"].contains(&names[0].as_str()) {
        names.remove(0);
    }
    names.concat()
}

fn indented(text: &str) -> String {
    let line = |line: &str| if line.is_empty() { "\n".to_owned() } else { format!("  {line}\n") };
    text.lines().map(line).collect()
}

/// Converts `NoShow` to `no_show`, and `Closed(Died)` to `closed_died`.
fn to_snake_case(name: &str) -> String {
    let mut snake = String::new();
    for c in name.chars().filter(|c| c.is_alphanumeric() || *c == '_') {
        if c.is_uppercase() && !snake.is_empty() && !snake.ends_with('_') {
            snake.push('_');
        }
        snake.extend(c.to_lowercase());
    }
    snake
}

/// Collects the first paragraph of each doc comment, keyed by `Type`, `Type.Variant` or
/// `Type.Variant.field`. The sources must be formatted by `rustfmt`.
fn read_documentation(folder: &Path, into: &mut BTreeMap<String, String>) {
    for entry in std::fs::read_dir(folder).expect("the source directory exists") {
        let path = entry.expect("the directory entry is readable").path();
        if path.is_dir() {
            read_documentation(&path, into);
            continue;
        }
        let source = std::fs::read_to_string(&path).expect("the source file is UTF-8");
        let mut scopes = Vec::<&str>::new();
        let mut doc_lines = Vec::new();
        let mut in_attribute = false;
        for line in source.lines() {
            let depth = (line.len() - line.trim_start().len()) / 4;
            let line = line.trim();
            if let Some(text) = line.strip_prefix("///") {
                doc_lines.push(text.trim());
                continue;
            }
            if in_attribute || line.starts_with("#[") {
                in_attribute = !line.contains(']');
                continue;
            }
            if line.starts_with("//") || line.is_empty() {
                continue;
            }
            let visible = line
                .trim_start_matches("pub(crate) ")
                .trim_start_matches("pub(super) ")
                .trim_start_matches("pub ");
            let item = visible.trim_start_matches("struct ").trim_start_matches("enum ");
            let is_type = item.len() < visible.len();
            // In the tables passed to macros, a field's number and encoding mode come before its
            // name, so skip them.
            let item = item.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
            // Ignore the fields of a variant that is written on one line.
            let item = item.split(" { ").next().unwrap_or(item);
            let item = item.split('(').next().unwrap_or(item);
            let before_type = item.split(": ").next().unwrap_or_default();
            let name = if before_type.len() < item.len() {
                before_type.split(' ').next_back()
            } else {
                item.split(|c: char| !c.is_alphanumeric() && c != '_').next()
            };
            if (depth == 0) == is_type && depth <= scopes.len() {
                scopes.truncate(depth);
                scopes.push(name.unwrap_or_default());
                let first = doc_lines.split(|line| line.is_empty()).next().unwrap_or_default();
                let text = first.join(" ").replace("[`", "`").replace("`]", "`");
                into.entry(scopes.join(".")).or_insert(text);
            } else if depth == 0 {
                scopes.clear();
            }
            doc_lines.clear();
        }
    }
}
