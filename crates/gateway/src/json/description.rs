//! Generates `/openapi.json` (OpenAPI 3.1) from the proto descriptors and their comments.

use super::paths::{Binding, Paths, Segment};
use super::refusal::STATUSES;
use super::{POOL, identifies};
use crate::limits::IDEMPOTENCY_KEY_BYTES_MAX;
use prost::bytes::Bytes;
use prost_reflect::{
    EnumDescriptor, FieldDescriptor, FileDescriptor, Kind, MessageDescriptor, MethodDescriptor,
};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The maximum nesting depth of query parameters. Deeper fields need a body.
const QUERY_DEPTH_MAX: usize = 4;

/// Returns the OpenAPI document.
pub(super) fn text() -> Bytes {
    static TEXT: LazyLock<Bytes> = LazyLock::new(|| Bytes::from(description().to_string()));
    TEXT.clone()
}

/// The comments in `proto/`, by file and descriptor path.
struct Comments(BTreeMap<(String, Vec<i32>), String>);

impl Comments {
    fn read() -> Self {
        let mut comments = BTreeMap::new();
        for file in POOL.files() {
            let info = file.file_descriptor_proto().source_code_info.iter();
            for place in info.flat_map(|info| &info.location) {
                let lines = place.leading_comments().trim().lines().map(str::trim);
                let text = lines.collect::<Vec<_>>().join("\n");
                comments.insert((file.name().to_owned(), place.path.clone()), text);
            }
        }
        Self(comments)
    }

    fn of(&self, file: &FileDescriptor, path: &[i32]) -> &str {
        self.0.get(&(file.name().to_owned(), path.to_vec())).map_or("", String::as_str)
    }
}

fn description() -> Value {
    let comments = Comments::read();
    let (mut paths, mut schemas) = (Map::new(), Schemas { comments: &comments, made: Map::new() });
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for binding in &Paths::of(&POOL).0 {
        let count = counts.entry(binding.rpc.full_name().to_owned()).or_default();
        *count += 1;
        let (path, operation) = operation(binding, *count, &mut schemas);
        let verbs = paths.entry(path).or_insert_with(|| json!({}));
        verbs[binding.verb.as_str().to_ascii_lowercase()] = operation;
    }
    let tags = POOL.services().map(|service| {
        let said = comments.of(&service.parent_file(), service.path());
        json!({ "name": service.name(), "description": said })
    });
    let tags: Vec<Value> = tags.collect();
    schemas.made.insert("Error".to_owned(), error());
    let refused = STATUSES.iter().map(|(status, said)| {
        let schema = json!({ "$ref": "#/components/schemas/Error" });
        let content = json!({ "application/json": { "schema": schema } });
        (status.to_string(), json!({ "description": said, "content": content }))
    });
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "cupo",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "Availability and booking of beds, appointments and teleconsultations in \
                 Mexico's public hospitals and clinics.",
            "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" },
        },
        "servers": [{ "url": "/" }],
        "tags": tags,
        // The empty entry allows calls without credentials, as in a demo.
        "security": [{ "token": [] }, { "certificate": [] }, {}],
        "paths": paths,
        "components": {
            "schemas": schemas.made,
            "responses": refused.collect::<Map<_, _>>(),
            "parameters": headers(),
            "securitySchemes": {
                "token": { "type": "http", "scheme": "bearer" },
                "certificate": { "type": "mutualTLS" },
            },
        },
    })
}

/// Returns the header parameters that calls may have.
fn headers() -> Value {
    let header = |name: &str, said: &str, pattern: &str| {
        let schema = json!({ "type": "string", "pattern": pattern });
        json!({ "name": name, "in": "header", "description": said, "schema": schema })
    };
    json!({
        "language": header("accept-language", "The language of error messages: es or en.", "^(es|en)$"),
        "deadline": header("grpc-timeout", "The timeout in seconds, such as 5S. A request that is not applied by then never \
             will be. The default is 10 seconds.", "^[1-9][0-9]?S$"),
        "identity": header("idempotency-key", "A unique string, such as a UUID. A request that is repeated with the same key \
             within a day is applied only once.",
            &format!("^[!#-~]{{1,{IDEMPOTENCY_KEY_BYTES_MAX}}}$")),
        "seen": header("last-event-id", "The id of the last event received. The stream resumes after it.", "^[0-9]{1,18}$"),
    })
}

/// Returns a binding's path and its OpenAPI operation.
fn operation(binding: &Binding, count: usize, schemas: &mut Schemas<'_>) -> (String, Value) {
    let rpc = &binding.rpc;
    let (path, mut parameters) = path(binding, schemas);
    let header = |name: &str| json!({ "$ref": format!("#/components/parameters/{name}") });
    parameters.extend(["language", "deadline"].map(header));
    let input = rpc.input();
    let given: Vec<&str> = binding.variables.iter().map(|given| given.field.as_str()).collect();
    if input.get_field_by_name("request_id").is_some() && !given.contains(&"request_id") {
        parameters.push(header("identity"));
    }
    if input.get_field_by_name("resume_after_revision").is_some() {
        parameters.push(header("seen"));
    }
    if !binding.has_body {
        schemas.query(&input, "", 1, &given, &mut parameters);
    }
    let (kind, said) = if rpc.is_server_streaming() {
        ("text/event-stream", json!({ "type": "string" }))
    } else {
        ("application/json", schemas.refer(&rpc.output()))
    };
    let output = rpc.output();
    let told = schemas.comments.of(&output.parent_file(), output.path()).to_owned();
    let done = json!({ "description": told, "content": { kind: { "schema": said } } });
    let refused = STATUSES.iter().map(|(status, _)| {
        let response = format!("#/components/responses/{status}");
        (status.to_string(), json!({ "$ref": response }))
    });
    let mut responses: Map<String, Value> = refused.collect();
    responses.insert("200".to_owned(), done);
    let mut operation = json!({
        "operationId": name(rpc, count),
        "tags": [rpc.parent_service().name()],
        "description": schemas.comments.of(&rpc.parent_service().parent_file(), rpc.path()),
        "parameters": parameters,
        "responses": responses,
    });
    if binding.has_body {
        let content = json!({ "application/json": { "schema": schemas.refer(&input) } });
        operation["requestBody"] = json!({ "content": content });
    }
    (path, operation)
}

/// Returns the operation id: the method's name, with a number for each additional binding.
fn name(rpc: &MethodDescriptor, count: usize) -> String {
    let further = if count > 1 { format!("_{count}") } else { String::new() };
    format!("{}_{}{further}", rpc.parent_service().name(), rpc.name())
}

/// Returns a path template such as `/v1/facilities/{facility}/services/{service}:close`, and its
/// parameters.
fn path(binding: &Binding, schemas: &Schemas<'_>) -> (String, Vec<Value>) {
    let (mut path, mut parameters) = (String::new(), Vec::new());
    let mut before = "";
    for (at, segment) in binding.segments.iter().enumerate() {
        path.push('/');
        match segment {
            Segment::Text(text) => {
                path += text;
                before = text;
            }
            Segment::Any => {
                let whole = binding.variables.iter().find(|given| given.segments == (at..at + 1));
                let (name, schema) = match whole {
                    Some(given) => {
                        let field = leaf(&binding.rpc.input(), &given.field);
                        (first(&given.field).to_owned(), schemas.scalar(&field))
                    }
                    None => {
                        let schema = json!({ "type": "string", "pattern": identifier(before) });
                        (singular(before), schema)
                    }
                };
                path += &format!("{{{name}}}");
                parameters.push(
                    json!({ "name": name, "in": "path", "required": true, "schema": schema }),
                );
            }
        }
    }
    if !binding.action.is_empty() {
        path += &format!(":{}", binding.action);
    }
    (path, parameters)
}

/// Returns the first segment of a field path, because path parameter names have no dots.
fn first(path: &str) -> &str {
    path.split('.').next().unwrap_or(path)
}

/// Resolves a dotted field path.
fn leaf(kind: &MessageDescriptor, path: &str) -> FieldDescriptor {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let field = kind.get_field_by_name(name).expect("binding fields exist, as a test checks");
    match field.kind() {
        Kind::Message(inner) if !rest.is_empty() => leaf(&inner, rest),
        _ => field,
    }
}

/// Returns the pattern of an id in a collection: a facility's CLUES (`-` for all), a code or a
/// number.
fn identifier(many: &str) -> &'static str {
    match many {
        "facilities" => "^([A-Z]{5}[0-9]{6}|-)$",
        "institutions" => "^[A-Z]{3}$",
        "services" => "^[a-z0-9][a-z0-9-]{0,46}[a-z0-9]$",
        _ => "^[0-9]{1,18}$",
    }
}

fn singular(many: &str) -> String {
    let one = many.strip_suffix("ies").map(|stem| format!("{stem}y"));
    one.unwrap_or_else(|| many.strip_suffix('s').unwrap_or(many).to_owned())
}

/// The schemas of messages and enums, each generated once.
struct Schemas<'a> {
    comments: &'a Comments,
    made: Map<String, Value>,
}

impl Schemas<'_> {
    /// Adds the fields that can be query parameters.
    fn query(
        &self,
        kind: &MessageDescriptor,
        within: &str,
        depth: usize,
        given: &[&str],
        parameters: &mut Vec<Value>,
    ) {
        for field in kind.fields() {
            let name = format!("{within}{}", field.name());
            let is_given = |given: &&str| **given == name || given.starts_with(&format!("{name}."));
            if given.iter().any(is_given) {
                continue;
            }
            match field.kind() {
                Kind::Message(inner) if !is_text(&inner) => {
                    if !field.is_list() && !field.is_map() && depth < QUERY_DEPTH_MAX {
                        let within = format!("{name}.");
                        self.query(&inner, &within, depth + 1, given, parameters);
                    }
                }
                _ => {
                    let one = self.scalar(&field);
                    let schema = if field.is_list() { list(&one) } else { one };
                    let said = self.comments.of(&kind.parent_file(), field.path());
                    parameters.push(json!({
                        "name": name, "in": "query", "description": said, "schema": schema,
                    }));
                }
            }
        }
    }

    /// Returns a reference to a message's schema, generating the schema if necessary.
    fn refer(&mut self, kind: &MessageDescriptor) -> Value {
        let name = kind.full_name().trim_start_matches("cupo.v1.").to_owned();
        let reference = json!({ "$ref": format!("#/components/schemas/{name}") });
        if self.made.contains_key(&name) {
            return reference;
        }
        self.made.insert(name.clone(), Value::Null);
        let properties: Map<String, Value> =
            kind.fields().map(|field| self.field(&field)).collect();
        let said = self.comments.of(&kind.parent_file(), kind.path());
        let schema = json!({ "type": "object", "description": said, "properties": properties });
        self.made.insert(name, schema);
        reference
    }

    fn field(&mut self, field: &FieldDescriptor) -> (String, Value) {
        let one = match field.kind() {
            Kind::Message(entry) if field.is_map() => {
                let value = self.field(&entry.map_entry_value_field()).1;
                json!({ "type": "object", "additionalProperties": value })
            }
            Kind::Message(inner) if !is_text(&inner) => self.refer(&inner),
            _ => self.scalar(field),
        };
        let mut schema = if field.is_list() { list(&one) } else { one };
        let said = self.comments.of(&field.parent_message().parent_file(), field.path());
        if !said.is_empty() {
            schema["description"] = said.into();
        }
        (field.json_name().to_owned(), schema)
    }

    /// Returns the schema of a scalar field.
    fn scalar(&self, field: &FieldDescriptor) -> Value {
        let whole =
            |min: i64, max: i64| json!({ "type": "integer", "minimum": min, "maximum": max });
        match field.kind() {
            Kind::Bool => json!({ "type": "boolean" }),
            Kind::Double | Kind::Float => json!({ "type": "number" }),
            Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => whole(i32::MIN.into(), i32::MAX.into()),
            Kind::Uint32 | Kind::Fixed32 => whole(0, u32::MAX.into()),
            Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
                json!({ "type": "string", "format": "int64", "pattern": "^-?[0-9]{1,18}$" })
            }
            Kind::Uint64 | Kind::Fixed64 => {
                json!({ "type": "string", "format": "uint64", "pattern": "^[0-9]{1,20}$" })
            }
            Kind::Bytes if identifies(field) => json!({ "type": "string", "format": "uuid" }),
            Kind::Bytes => json!({ "type": "string", "contentEncoding": "base64" }),
            Kind::String => json!({ "type": "string" }),
            Kind::Enum(kind) => self.choice(&kind),
            Kind::Message(kind) if kind.name() == "Timestamp" => {
                json!({ "type": "string", "format": "date-time" })
            }
            Kind::Message(_) => {
                json!({ "type": "string", "pattern": r"^[0-9]{1,9}(\.[0-9]{1,9})?s$" })
            }
        }
    }

    fn choice(&self, kind: &EnumDescriptor) -> Value {
        let names: Vec<String> = kind.values().map(|value| value.name().to_owned()).collect();
        json!({ "type": "string", "enum": names })
    }
}

/// Returns whether a message is represented as a JSON string.
fn is_text(kind: &MessageDescriptor) -> bool {
    kind.package_name() == "google.protobuf"
}

fn list(items: &Value) -> Value {
    json!({ "type": "array", "items": items })
}

/// Returns the schema of an error response (AIP-193).
fn error() -> Value {
    let text = || json!({ "type": "string" });
    let detail = json!({
        "type": "object",
        "description": "Depending on `@type`: the machine-readable reason (ErrorInfo), the invalid \
             field (BadRequest), the retry delay (RetryInfo), the missing resource \
             (ResourceInfo), or a localized message with the problem and its remedy \
             (LocalizedMessage).",
        "properties": { "@type": text(), "reason": text(), "message": text(), "locale": text() },
        "required": ["@type"],
    });
    let error = json!({
        "type": "object",
        "properties": {
            "code": { "type": "integer", "description": "The HTTP status code." },
            "status": { "type": "string", "description": "The gRPC status code." },
            "message": { "type": "string", "description": "The error message, in English." },
            "details": list(&detail),
        },
        "required": ["code", "status", "message", "details"],
    });
    json!({ "type": "object", "properties": { "error": error }, "required": ["error"] })
}
