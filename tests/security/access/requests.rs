//! Fills a request for any rpc from its descriptor, `fields.txt` and the values of earlier replies.

use super::files::{self, Table};
use super::rpcs::Reply;
use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor, MethodDescriptor};
use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom, IteratorRandom};
use std::collections::BTreeMap;
use std::sync::LazyLock;

static FIELDS: LazyLock<Table> = LazyLock::new(|| files::table("fields"));

/// The fields whose values anyone can guess, because they are sequential.
const GUESSABLE: [&str; 3] = ["name", "id", "fencing"];

/// The values that the suspect knows, by field name, in the order of their discovery.
#[derive(Default)]
pub struct Pool(BTreeMap<String, Vec<String>>);

impl Pool {
    pub fn add(&mut self, field: &str, value: &str) {
        let values = self.0.entry(field.to_owned()).or_default();
        if !values.iter().any(|known| known == value) {
            values.push(value.to_owned());
        }
    }

    pub fn harvest(&mut self, reply: &Reply, is_suspects: bool) {
        for (path, value) in &reply.fields {
            let field = path.rsplit_once('.').map_or(path.as_str(), |(_, last)| last);
            // The catalogue of all the other stories would crowd out the patient's records.
            let is_catalogue = value.starts_with("facilities/");
            if !is_catalogue && (is_suspects || GUESSABLE.contains(&field)) {
                self.add(field, value);
            }
        }
    }

    fn values(&self, field: &str) -> impl Iterator<Item = &String> + use<'_> {
        self.0.get(field).into_iter().flatten()
    }
}

pub struct Generator<'a> {
    pub rpc: &'a MethodDescriptor,
    pub variables: &'a Table,
    pub pool: &'a Pool,
    pub rng: &'a mut StdRng,
}

impl Generator<'_> {
    /// Returns the message's fields in the text format.
    pub fn message(&mut self, message: &MessageDescriptor) -> String {
        let mut fields: Vec<_> =
            message.fields().filter(|it| !it.is_map() && it.containing_oneof().is_none()).collect();
        fields.extend(message.oneofs().filter_map(|oneof| oneof.fields().choose(self.rng)));

        let fill = |field: &FieldDescriptor| {
            let value = self.value(field)?;
            Some(match field.kind() {
                Kind::String | Kind::Bytes => format!("{}: \"{value}\"", field.name()),
                _ => format!("{}: {value}", field.name()),
            })
        };
        fields.iter().filter_map(fill).collect::<Vec<_>>().join(" ")
    }

    fn value(&mut self, field: &FieldDescriptor) -> Option<String> {
        let kind = field.kind();
        let type_name = match &kind {
            Kind::Message(message) => message.name(),
            Kind::Enum(values) => values.name(),
            Kind::String | Kind::Bytes => "text",
            Kind::Bool => "bool",
            _ => "number",
        };

        if let Some(row) =
            FIELDS.get(&format!("{}.{}", field.parent_message().name(), field.name()))
        {
            return self.choose(row);
        }
        if kind == Kind::String
            && let Some(name) = self.resource_name(field.name())
        {
            return Some(name);
        }
        let named = FIELDS.get(&format!("{}:{type_name}", field.name()));
        if let Some(row) = named.or(FIELDS.get(type_name)) {
            return self.choose(row);
        }

        match &kind {
            Kind::Message(message) => Some(format!("{{ {} }}", self.message(message))),
            Kind::Enum(values) => Some(values.values().skip(1).choose(self.rng)?.name().into()),
            Kind::String | Kind::Bytes if self.rng.random() => {
                let is_valid = |value: &&String| kind == Kind::Bytes || !value.contains("\\x");
                self.pool.values(field.name()).filter(is_valid).choose(self.rng).cloned()
            }
            _ => None,
        }
    }

    fn choose(&mut self, row: &str) -> Option<String> {
        let choice = row.split('|').choose(self.rng)?.trim();
        match choice.strip_prefix('*') {
            Some(field) => self.pool.values(field).choose(self.rng).cloned(),
            None if choice == "-" => None,
            None => files::expand(choice, self.variables).ok(),
        }
    }

    /// Returns a known name that fits one of the rpc's HTTP paths, such as `{name=studies/*}`.
    fn resource_name(&mut self, field: &str) -> Option<String> {
        let options = self.rpc.options().to_string();
        let opening = format!("{{{field}=");
        let patterns = options.split(&opening).skip(1).filter_map(|rest| rest.split('}').next());

        let known = || self.variables.values().chain(self.pool.values("name"));
        let names: Vec<_> = patterns
            .flat_map(|pattern| known().filter(move |name| fits(name, pattern)))
            .cloned()
            .collect();
        names.choose(self.rng).cloned()
    }
}

fn fits(name: &str, pattern: &str) -> bool {
    name.split('/').count() == pattern.split('/').count()
        && name.split('/').zip(pattern.split('/')).all(|(part, it)| it == "*" || it == part)
}
