//! Generates `/openapi.json` (OpenAPI 3.1) from the proto descriptors and their comments.

use super::audiences::{AUDIENCES, Audience};
use super::error::STATUSES;
use super::paths::{Binding, Bindings, Segment};
use super::required::{RequiredFields, is_required};
use super::{DESCRIPTOR_POOL, is_person_id};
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
pub(super) fn document_bytes() -> Bytes {
    static TEXT: LazyLock<Bytes> = LazyLock::new(|| Bytes::from(document().to_string()));
    TEXT.clone()
}

/// The comments in `proto/`, by file and descriptor path.
struct ProtoComments(BTreeMap<(String, Vec<i32>), String>);

impl ProtoComments {
    fn read() -> Self {
        let mut comments = BTreeMap::new();
        for file in DESCRIPTOR_POOL.files() {
            let info = file.file_descriptor_proto().source_code_info.iter();
            for location in info.flat_map(|info| &info.location) {
                let lines = location.leading_comments().trim().lines().map(str::trim);
                let text = lines.collect::<Vec<_>>().join("\n");
                comments.insert((file.name().to_owned(), location.path.clone()), text);
            }
        }
        Self(comments)
    }

    fn lookup(&self, file: &FileDescriptor, path: &[i32]) -> &str {
        self.0.get(&(file.name().to_owned(), path.to_vec())).map_or("", String::as_str)
    }
}

fn document() -> Value {
    let comments = ProtoComments::read();
    let mut paths = Map::new();
    let bindings = Bindings::parse(&DESCRIPTOR_POOL);
    let required = RequiredFields::new(&bindings);
    let mut schemas = Schemas { comments: &comments, required, generated: Map::new() };
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for binding in &bindings.0 {
        let count = counts.entry(binding.rpc.full_name().to_owned()).or_default();
        *count += 1;
        let (path, operation) = operation(binding, *count, &mut schemas);
        let verbs = paths.entry(path).or_insert_with(|| json!({}));
        verbs[binding.method.as_str().to_ascii_lowercase()] = operation;
    }
    let (tags, tag_groups) = tags(&comments);
    schemas.generated.insert("Error".to_owned(), error_schema());
    let error_responses = STATUSES.iter().map(|(status, comment)| {
        let schema = json!({ "$ref": "#/components/schemas/Error" });
        let content = json!({ "application/json": { "schema": schema } });
        (status.to_string(), json!({ "description": comment, "content": content }))
    });
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "cupo",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "Availability and booking of beds, appointments and teleconsultations \
                 in Mexico's public hospitals and clinics.",
            "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" },
        },
        "servers": [{ "url": "/" }],
        "tags": tags,
        "x-tagGroups": tag_groups,
        // The empty entry allows calls without credentials, as in a demo.
        "security": [{ "token": [] }, { "certificate": [] }, {}],
        "paths": paths,
        "components": {
            "schemas": schemas.generated,
            "responses": error_responses.collect::<Map<_, _>>(),
            "parameters": header_parameters(),
            "securitySchemes": {
                "token": { "type": "http", "scheme": "bearer" },
                "certificate": { "type": "mutualTLS" },
            },
        },
    })
}

/// Returns the tags, first one for each kind of client and then one for each service, and the
/// groups in which viewers show them.
fn tags(comments: &ProtoComments) -> (Vec<Value>, Value) {
    let audiences = AUDIENCES.map(|Audience { tag, title, methods }| {
        let description = format!("{title} makes these calls, in order: {}.", methods.join(", "));
        json!({ "name": tag, "x-displayName": title, "description": description })
    });
    let services: Vec<Value> = DESCRIPTOR_POOL
        .services()
        .map(|service| {
            let comment = comments.lookup(&service.parent_file(), service.path());
            json!({ "name": service.name(), "description": comment })
        })
        .collect();

    let group = |name: &str, tags: &[Value]| {
        let names: Vec<_> = tags.iter().map(|tag| &tag["name"]).collect();
        json!({ "name": name, "tags": names })
    };
    let groups = json!([group("Start here", &audiences), group("All calls", &services)]);
    (audiences.into_iter().chain(services).collect(), groups)
}

/// Returns a method's tags. Its service comes first, because code generators name a class after the
/// first tag.
fn method_tags(rpc: &MethodDescriptor) -> Vec<&str> {
    let audiences = AUDIENCES.iter().filter(|audience| audience.methods.contains(&rpc.name()));
    [rpc.parent_service().name()].into_iter().chain(audiences.map(|it| it.tag)).collect()
}

/// Returns the header parameters that calls may have.
fn header_parameters() -> Value {
    let header = |name: &str, comment: &str, pattern: &str| {
        let schema = json!({ "type": "string", "pattern": pattern });
        json!({ "name": name, "in": "header", "description": comment, "schema": schema })
    };
    json!({
        "language": header(
            "accept-language",
            "The language of error messages: es or en.",
            "^(es|en)$",
        ),
        "deadline": header(
            "grpc-timeout",
            "The timeout in seconds, such as 5S. A request that is not applied by then never \
             will be. The default is 10 seconds.",
            "^[1-9][0-9]?S$",
        ),
        "identity": header(
            "idempotency-key",
            "A unique string, such as a UUID. A request that is repeated with the same key \
             within a day is applied only once.",
            &format!("^[!#-~]{{1,{IDEMPOTENCY_KEY_BYTES_MAX}}}$"),
        ),
        "seen": header(
            "last-event-id",
            "The id of the last event received. The stream resumes after it.",
            "^[0-9]{1,18}$",
        ),
    })
}

/// Returns a binding's path and its OpenAPI operation.
fn operation(binding: &Binding, count: usize, schemas: &mut Schemas<'_>) -> (String, Value) {
    let rpc = &binding.rpc;
    let (path, mut parameters) = path_template(binding, schemas);
    let header = |name: &str| json!({ "$ref": format!("#/components/parameters/{name}") });
    parameters.extend(["language", "deadline"].map(header));
    let input = rpc.input();
    let bound: Vec<&str> = binding.variables.iter().map(|bound| bound.field.as_str()).collect();
    if input.get_field_by_name("request_id").is_some() && !bound.contains(&"request_id") {
        parameters.push(header("identity"));
    }
    if input.get_field_by_name("resume_after_revision").is_some() {
        parameters.push(header("seen"));
    }
    if !binding.has_body {
        schemas.add_query_parameters(&input, "", 1, &bound, &mut parameters);
    }
    let (media_type, schema) = if rpc.is_server_streaming() {
        ("text/event-stream", json!({ "type": "string" }))
    } else {
        ("application/json", schemas.reference_to(&rpc.output()))
    };
    let output = rpc.output();
    let description = schemas.comments.lookup(&output.parent_file(), output.path()).to_owned();
    let success =
        json!({ "description": description, "content": { media_type: { "schema": schema } } });
    let error_responses = STATUSES.iter().map(|(status, _)| {
        let response = format!("#/components/responses/{status}");
        (status.to_string(), json!({ "$ref": response }))
    });
    let mut responses: Map<String, Value> = error_responses.collect();
    responses.insert("200".to_owned(), success);
    let mut operation = json!({
        "operationId": operation_id(rpc, count),
        "tags": method_tags(rpc),
        "description": schemas.comments.lookup(&rpc.parent_service().parent_file(), rpc.path()),
        "parameters": parameters,
        "responses": responses,
    });
    if binding.has_body {
        let content = json!({ "application/json": { "schema": schemas.reference_to(&input) } });
        operation["requestBody"] = json!({ "content": content });
    }
    (path, operation)
}

/// Returns the OpenAPI operation ID, `Service_Method`. If the method has several HTTP bindings, the
/// second and later ones get their number (`count`) as a suffix.
fn operation_id(rpc: &MethodDescriptor, count: usize) -> String {
    let suffix = if count > 1 { format!("_{count}") } else { String::new() };
    format!("{}_{}{suffix}", rpc.parent_service().name(), rpc.name())
}

/// Returns a path template such as `/v1/facilities/{facility}/services/{service}:close`, and its
/// parameters.
fn path_template(binding: &Binding, schemas: &Schemas<'_>) -> (String, Vec<Value>) {
    let mut path = String::new();
    let mut parameters = Vec::new();
    let mut collection = "";
    for (index, segment) in binding.segments.iter().enumerate() {
        path.push('/');
        match segment {
            Segment::Literal(text) => {
                path += text;
                collection = text;
            }
            Segment::Wildcard => {
                let whole_variable = binding
                    .variables
                    .iter()
                    .find(|variable| variable.segments == (index..index + 1));
                let (name, schema) = match whole_variable {
                    Some(variable) => {
                        let field = resolve_field_path(&binding.rpc.input(), &variable.field);
                        (first_segment(&variable.field).to_owned(), schemas.scalar_schema(&field))
                    }
                    None => {
                        let schema =
                            json!({ "type": "string", "pattern": resource_id_pattern(collection) });
                        (singular(collection), schema)
                    }
                };
                path += &format!("{{{name}}}");
                parameters.push(
                    json!({ "name": name, "in": "path", "required": true, "schema": schema }),
                );
            }
        }
    }
    if !binding.custom_verb.is_empty() {
        path += &format!(":{}", binding.custom_verb);
    }
    (path, parameters)
}

/// Returns the first segment of a field path, because path parameter names have no dots.
fn first_segment(path: &str) -> &str {
    path.split('.').next().unwrap_or(path)
}

/// Resolves a dotted field path.
fn resolve_field_path(descriptor: &MessageDescriptor, path: &str) -> FieldDescriptor {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let field = descriptor.get_field_by_name(name).expect("binding fields exist, as a test checks");
    match field.kind() {
        Kind::Message(inner) if !rest.is_empty() => resolve_field_path(&inner, rest),
        _ => field,
    }
}

/// Returns the regular expression for a resource ID in the given URL collection: a CLUES facility
/// code (or `-` for all facilities), an institution or service code, or a number.
fn resource_id_pattern(collection: &str) -> &'static str {
    match collection {
        "facilities" => "^([A-Z]{5}[0-9]{6}|-)$",
        "institutions" => "^[A-Z]{3}$",
        "services" => "^[a-z0-9][a-z0-9-]{0,46}[a-z0-9]$",
        _ => "^[0-9]{1,18}$",
    }
}

fn singular(collection: &str) -> String {
    let item = collection.strip_suffix("ies").map(|stem| format!("{stem}y"));
    item.unwrap_or_else(|| collection.strip_suffix('s').unwrap_or(collection).to_owned())
}

/// The schemas of messages and enums, each generated once.
struct Schemas<'a> {
    comments: &'a ProtoComments,
    required: RequiredFields,
    generated: Map<String, Value>,
}

impl Schemas<'_> {
    /// Appends to `parameters` a query parameter for each field of the message that can be given in
    /// a query string. Fields in `bound` are skipped, because they come from the path.
    fn add_query_parameters(
        &self,
        descriptor: &MessageDescriptor,
        prefix: &str,
        depth: usize,
        bound: &[&str],
        parameters: &mut Vec<Value>,
    ) {
        for field in descriptor.fields() {
            let name = format!("{prefix}{}", field.name());
            let is_bound = |bound: &&str| **bound == name || bound.starts_with(&format!("{name}."));
            if bound.iter().any(is_bound) {
                continue;
            }
            match field.kind() {
                Kind::Message(inner) if !is_json_string(&inner) => {
                    if !field.is_list() && !field.is_map() && depth < QUERY_DEPTH_MAX {
                        let prefix = format!("{name}.");
                        self.add_query_parameters(&inner, &prefix, depth + 1, bound, parameters);
                    }
                }
                _ => {
                    let item = self.scalar_schema(&field);
                    let schema = if field.is_list() { array_schema(&item) } else { item };
                    let comment = self.comments.lookup(&descriptor.parent_file(), field.path());
                    let required = prefix.is_empty() && is_required(&field);
                    parameters.push(json!({
                        "name": name, "in": "query", "description": comment, "schema": schema,
                        "required": required,
                    }));
                }
            }
        }
    }

    /// Returns a reference to a message's schema, generating the schema if necessary.
    fn reference_to(&mut self, descriptor: &MessageDescriptor) -> Value {
        let name = descriptor.full_name().trim_start_matches("cupo.v1.").to_owned();
        let reference = json!({ "$ref": format!("#/components/schemas/{name}") });
        if self.generated.contains_key(&name) {
            return reference;
        }
        self.generated.insert(name.clone(), Value::Null);
        let properties: Map<String, Value> =
            descriptor.fields().map(|field| self.field_schema(&field)).collect();
        let comment = self.comments.lookup(&descriptor.parent_file(), descriptor.path());
        let mut schema =
            json!({ "type": "object", "description": comment, "properties": properties });
        let required = self.required.in_body(descriptor);
        if !required.is_empty() {
            schema["required"] = required.into();
        }
        self.generated.insert(name, schema);
        reference
    }

    fn field_schema(&mut self, field: &FieldDescriptor) -> (String, Value) {
        let item = match field.kind() {
            Kind::Message(entry) if field.is_map() => {
                let value = self.field_schema(&entry.map_entry_value_field()).1;
                json!({ "type": "object", "additionalProperties": value })
            }
            Kind::Message(inner) if !is_json_string(&inner) => self.reference_to(&inner),
            _ => self.scalar_schema(field),
        };
        let mut schema = if field.is_list() { array_schema(&item) } else { item };
        let comment = self.comments.lookup(&field.parent_message().parent_file(), field.path());
        if !comment.is_empty() {
            schema["description"] = comment.into();
        }
        (field.json_name().to_owned(), schema)
    }

    /// Returns the schema of a scalar field.
    fn scalar_schema(&self, field: &FieldDescriptor) -> Value {
        let integer =
            |min: i64, max: i64| json!({ "type": "integer", "minimum": min, "maximum": max });
        match field.kind() {
            Kind::Bool => json!({ "type": "boolean" }),
            Kind::Double | Kind::Float => json!({ "type": "number" }),
            Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => {
                integer(i32::MIN.into(), i32::MAX.into())
            }
            Kind::Uint32 | Kind::Fixed32 => integer(0, u32::MAX.into()),
            Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
                json!({ "type": "string", "format": "int64", "pattern": "^-?[0-9]{1,18}$" })
            }
            Kind::Uint64 | Kind::Fixed64 => {
                json!({ "type": "string", "format": "uint64", "pattern": "^[0-9]{1,20}$" })
            }
            Kind::Bytes if is_person_id(field) => json!({ "type": "string", "format": "uuid" }),
            Kind::Bytes => json!({ "type": "string", "contentEncoding": "base64" }),
            Kind::String => json!({ "type": "string" }),
            Kind::Enum(descriptor) => self.enum_schema(&descriptor),
            Kind::Message(descriptor) if descriptor.name() == "Timestamp" => {
                json!({ "type": "string", "format": "date-time" })
            }
            Kind::Message(_) => {
                json!({ "type": "string", "pattern": r"^[0-9]{1,9}(\.[0-9]{1,9})?s$" })
            }
        }
    }

    fn enum_schema(&self, descriptor: &EnumDescriptor) -> Value {
        let names: Vec<String> = descriptor.values().map(|value| value.name().to_owned()).collect();
        json!({ "type": "string", "enum": names })
    }
}

/// Returns whether a message is represented as a JSON string.
fn is_json_string(descriptor: &MessageDescriptor) -> bool {
    descriptor.package_name() == "google.protobuf"
}

fn array_schema(items: &Value) -> Value {
    json!({ "type": "array", "items": items })
}

/// Returns the schema of an error response (AIP-193).
fn error_schema() -> Value {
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
            "details": array_schema(&detail),
        },
        "required": ["code", "status", "message", "details"],
    });
    json!({ "type": "object", "properties": { "error": error }, "required": ["error"] })
}
