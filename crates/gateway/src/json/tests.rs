//! Table-driven tests of the JSON mapping.

use super::audiences::AUDIENCES;
use super::paths::{Binding, Bindings, Segment};
use super::{DESCRIPTOR_POOL, is_person_id, openapi, read, to_json_text, write};
use prost_reflect::{DynamicMessage, FieldDescriptor, Kind};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tonic::codegen::http::Method;

fn empty_message(name: &str) -> DynamicMessage {
    let kind = DESCRIPTOR_POOL.get_message_by_name(&format!("cupo.v1.{name}"));
    DynamicMessage::new(kind.unwrap_or_else(|| panic!("unknown message {name}")))
}

/// Parses a message and serializes it again, or returns the field error.
fn round_trip(name: &str, input: &Value) -> Result<Value, String> {
    use prost_reflect::ReflectMessage;
    let read = read::parse_message(&empty_message(name).descriptor(), input)
        .map_err(|error| error.to_string())?;
    Ok(serde_json::from_str(&to_json_text(&write::JsonMessage(&read)))
        .expect("the output is valid JSON"))
}

const PERSON: &str = "3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90";

#[test]
fn values_round_trip_as_proto3_json() {
    let rows = [
        (
            "GetHeadRequest",
            json!({ "revision": "18446744073709551615" }),
            json!({ "revision": "18446744073709551615" }),
        ),
        ("GetHeadRequest", json!({ "revision": 7 }), json!({ "revision": "7" })),
        (
            "Position",
            json!({ "latitude": 17.06, "longitude": "-96.72" }),
            json!({ "latitude": 17.06, "longitude": -96.72 }),
        ),
        ("Position", json!({}), json!({ "latitude": 0.0, "longitude": 0.0 })),
        (
            "BedNeed",
            json!({ "area": "BED_AREA_GENERAL", "age_group": null }),
            json!({ "area": "BED_AREA_GENERAL", "isolation": false, "ventilator": false }),
        ),
        (
            "BedNeed",
            json!({ "area": 1, "isolation": true }),
            json!({ "area": "BED_AREA_GENERAL", "isolation": true, "ventilator": false }),
        ),
        (
            "SlotWindow",
            json!({ "start_time": "2026-04-13T09:00:00-06:00" }),
            json!({ "startTime": "2026-04-13T15:00:00Z", "blocked": false }),
        ),
        ("Consistency", json!({ "maxStaleness": "1.5s" }), json!({ "maxStaleness": "1.500s" })),
        ("WhoSawRequest", json!({ "person": PERSON }), json!({ "person": PERSON, "pageSize": 0 })),
        (
            "WhoSawRequest",
            json!({ "person": "PywaXgt9TB6aVS9tjDsakA==" }),
            json!({ "person": PERSON, "pageSize": 0 }),
        ),
        (
            "WhoSawRequest",
            json!({ "person": "PywaXgt9TB6aVS9tjDsakA" }),
            json!({ "person": PERSON, "pageSize": 0 }),
        ),
        ("EnvelopeKey", json!({ "publicKey": "-_8=" }), json!({ "publicKey": "+/8=" })),
        (
            "Leg",
            json!({ "candidates": [{ "name": "x" }, { "number": "4" }] }),
            json!({ "candidates": [{ "name": "x" }, { "number": "4" }] }),
        ),
        (
            "Outcome",
            json!({ "metadata": { "b": "2", "a": "1" } }),
            json!({ "metadata": { "a": "1", "b": "2" } }),
        ),
    ];
    for (name, input, expected) in rows {
        let output = round_trip(name, &input).map(|output| {
            let is_expected = |(key, _): &(&String, &Value)| expected.get(key.as_str()).is_some();
            let output =
                output.as_object().expect("a message is an object").iter().filter(is_expected);
            Value::Object(output.map(|(key, value)| (key.clone(), value.clone())).collect())
        });
        assert_eq!(output, Ok(expected), "{name} {input}");
    }
}

#[test]
fn invalid_field_or_value_is_rejected_by_name() {
    let rows = [
        ("BookRequest", json!([]), ": must be an object"),
        ("BookRequest", json!({ "leg": [] }), "leg: must be a field of this request"),
        ("BookRequest", json!({ "legs": {} }), "legs: must be a list"),
        (
            "BookRequest",
            json!({ "legs": [{ "candidates": [{ "name": 1 }] }] }),
            "legs[0].candidates[0].name: must be a string",
        ),
        (
            "BookRequest",
            json!({ "legs": [{ "candidates": [{ "nombre": 1 }] }] }),
            "legs[0].candidates[0].nombre: must be a field",
        ),
        (
            "BookRequest",
            json!({ "legs": [{ "candidates": [{ "name": "a", "number": 1 }] }] }),
            "legs[0].candidates[0].number: must be the only field that is set",
        ),
        ("BookRequest", json!({ "person": "me" }), "person: must be a UUID"),
        ("BookRequest", json!({ "arrivalSeconds": -1 }), "arrival_seconds: must be a whole number"),
        (
            "BookRequest",
            json!({ "arrivalSeconds": 1.5 }),
            "arrival_seconds: must be a whole number",
        ),
        ("BookRequest", json!({ "triage": "RED" }), "triage: must be one of the values"),
        ("SlotWindow", json!({ "startTime": "mañana" }), "start_time: must be a time"),
        ("SlotWindow", json!({ "blocked": "yes" }), "blocked: must be true or false"),
        ("Consistency", json!({ "maxStaleness": 5 }), "max_staleness: must be a duration"),
        ("Position", json!({ "latitude": "NaN" }), "latitude: must be a number"),
        ("AttachEnvelopeRequest", json!({ "sealed": "ñ" }), "sealed: must be bytes in base64"),
    ];
    for (name, input, expected) in rows {
        let output = round_trip(name, &input).expect_err("the input is invalid");
        assert!(output.starts_with(expected), "{name} {input}: {output}");
    }
}

#[test]
fn queries_and_paths_set_nested_fields() {
    let mut search = empty_message("SearchPlacesRequest");
    let input = [
        ("need.bed.area", "BED_AREA_GENERAL"),
        ("need.bed.isolation", "true"),
        ("need.near.latitude", "17.06"),
        ("need.institutions", "IMS"),
        ("need.institutions", "SSA"),
        ("limit", "3"),
    ];
    for (path, value) in input {
        read::set_from_text(&mut search, path, value).unwrap_or_else(|error| panic!("{error}"));
    }
    let output: Value = serde_json::from_str(&to_json_text(&write::JsonMessage(&search)))
        .expect("the output is valid JSON");
    assert_eq!(output["need"]["bed"]["area"], "BED_AREA_GENERAL");
    assert_eq!(output["need"]["bed"]["isolation"], true);
    assert_eq!(output["need"]["near"]["latitude"], 17.06);
    assert_eq!(output["need"]["institutions"], json!(["IMS", "SSA"]));
    assert_eq!(output["limit"], 3);
    let invalid = [
        ("need.bed.colour", "1", "need.bed.colour: must be a field"),
        ("need.outpatient.specialty", "1", "need.outpatient: must be the only field that is set"),
        ("need", "1", "need: must be an object"),
        ("limit.x", "1", "limit: must be a scalar field"),
        ("limit", "many", "limit: must be a whole number"),
    ];
    for (path, value, expected) in invalid {
        let output =
            read::set_from_text(&mut search, path, value).expect_err("the input is invalid");
        assert!(output.to_string().starts_with(expected), "{path}={value}: {output}");
    }
    let mut hold = empty_message("ConfirmHoldRequest");
    read::set_from_text(&mut hold, "name", "holds/1").expect("the field exists");
    assert!(
        read::set_from_path(&mut hold, "name", "holds/1").is_ok(),
        "the body agrees with the path"
    );
    let output = read::set_from_path(&mut hold, "name", "holds/2")
        .expect_err("the body contradicts the path");
    assert!(output.to_string().starts_with("name: must be the same as in the path"), "{output}");
}

#[test]
fn paths_resolve_to_their_methods() {
    let paths = Bindings::parse(&DESCRIPTOR_POOL);
    let find = |verb: Method, path: &str| match paths.find(&verb, path) {
        Ok(route) => format!("{} {:?}", route.binding.rpc.name(), route.path_variables),
        Err(allowed) => format!("{allowed:?}"),
    };
    let rows = [
        (Method::POST, "/v1/bookings", "Book []"),
        (Method::GET, "/v1/bookings/7", r#"GetBooking [("name", "bookings/7")]"#),
        (Method::GET, "/v1/holds/7", r#"GetBooking [("name", "holds/7")]"#),
        (Method::POST, "/v1/holds/7:confirm", r#"ConfirmHold [("name", "holds/7")]"#),
        (Method::GET, "/v1/people/a%20b:whoSaw", r#"WhoSaw [("person", "a b")]"#),
        (
            Method::POST,
            "/v1/facilities/OCIMB000011/services/ward:close",
            r#"CloseFacilityService [("name", "facilities/OCIMB000011/services/ward")]"#,
        ),
        (Method::DELETE, "/v1/bookings/7", "[GET]"),
        (Method::GET, "/v1/bookings/7/", "[]"),
        (Method::GET, "/v1/holds/7:fly", "[]"),
        (Method::GET, "v2", "[]"),
    ];
    for (verb, path, expected) in rows {
        assert_eq!(find(verb, path), expected, "{path}");
    }
}

/// No two bindings may match the same request, because it would only ever reach the first.
#[test]
fn bindings_are_unambiguous() {
    let Bindings(all) = Bindings::parse(&DESCRIPTOR_POOL);
    let shape = |binding: &Binding| {
        let segment = |segment: &Segment| match segment {
            Segment::Literal(text) => text.clone(),
            Segment::Wildcard => "*".to_owned(),
        };
        let segments: Vec<String> = binding.segments.iter().map(segment).collect();
        format!("{} {}:{}", binding.method, segments.join("/"), binding.custom_verb)
    };
    let shapes: BTreeSet<String> = all.iter().map(shape).collect();
    assert_eq!(shapes.len(), all.len());
    for binding in &all {
        for input in &binding.variables {
            let mut message = DynamicMessage::new(binding.rpc.input());
            let read = read::set_from_text(&mut message, &input.field, PERSON);
            let exists = read.err().is_none_or(|error| !error.to_string().contains("a field of"));
            assert!(exists, "{} has no {}", binding.rpc.full_name(), input.field);
        }
    }
}

/// Checks that the OpenAPI document has an operation for every method except the client-streaming
/// ones, and that all schema references resolve.
#[test]
fn openapi_document_lists_every_method() {
    let output: Value =
        serde_json::from_slice(&openapi::document_bytes()).expect("the document is valid JSON");
    assert_eq!(output["info"]["version"], env!("CARGO_PKG_VERSION"));
    let paths = output["paths"].as_object().expect("the document has paths").values();
    let operations = paths.flat_map(|path| path.as_object().expect("a path has verbs").values());
    let operation_ids: BTreeSet<&str> =
        operations.filter_map(|operation| operation["operationId"].as_str()).collect();
    let services = DESCRIPTOR_POOL.services().filter(|service| service.package_name() == "cupo.v1");
    let methods: Vec<_> = services.flat_map(|s| s.methods().collect::<Vec<_>>()).collect();
    for method in &methods {
        let name = format!("{}_{}", method.parent_service().name(), method.name());
        assert_eq!(operation_ids.contains(&*name), !method.is_client_streaming(), "{name}");
    }
    assert_eq!(
        operation_ids.len(),
        Bindings::parse(&DESCRIPTOR_POOL).0.len(),
        "each binding has a unique operation id"
    );
    let text = output.to_string();
    let references = text.split("\"$ref\":\"#").skip(1).filter_map(|rest| rest.split('"').next());
    for reference in references.collect::<BTreeSet<_>>() {
        assert!(
            output.pointer(reference).is_some_and(Value::is_object),
            "{reference} does not resolve"
        );
    }
}

/// Fails when a new `bytes` field is added to the API, so that its author must decide whether it
/// holds a person ID.
#[test]
fn only_person_id_bytes_fields_are_uuids() {
    let messages =
        DESCRIPTOR_POOL.all_messages().filter(|message| message.package_name() == "cupo.v1");
    let fields = messages.flat_map(|message| message.fields().collect::<Vec<FieldDescriptor>>());
    let bytes = fields.filter(|field| field.kind() == Kind::Bytes);
    let (persons, allowed): (Vec<_>, Vec<_>) = bytes.partition(is_person_id);
    let allowed: BTreeSet<&str> = allowed.iter().map(FieldDescriptor::name).collect();
    let expected = [
        "chain",
        "consistency",
        "content",
        "data",
        "download_token",
        "face",
        "fingerprint",
        "inclusion",
        "iris",
        "journal_head",
        "meta",
        "public_key",
        "root",
        "sealed",
        "sealed_sha256",
        "sha256",
        "signature",
        "upload_token",
        "voice",
    ];
    assert_eq!(allowed, BTreeSet::from(expected));
    assert_eq!(persons.len(), 67);
}

#[test]
fn time_without_offset_is_rejected_in_body_and_query() {
    let read_both = |time: &str| {
        let body = round_trip("SlotWindow", &json!({ "startTime": time })).map(drop);
        let query = read::set_from_text(&mut empty_message("SlotWindow"), "startTime", time);
        [body, query.map_err(|error| error.to_string())]
    };
    for local in
        ["2026-04-13T12:00:00", "2026-04-13 12:00:00", "2026-04-13t12:00:00.5", "2026-04-13"]
    {
        for result in read_both(local) {
            let error = result.expect_err(local);
            assert!(error.contains("start_time") && error.contains("offset from UTC"), "{error}");
        }
    }
    for end in ["Z", ".5z", "-06:00", "+00:00", " -0600"] {
        assert_eq!(read_both(&format!("2026-04-13T12:00:00{end}")), [Ok(()), Ok(())], "{end}");
    }
}

#[test]
fn openapi_document_starts_with_the_calls_of_each_kind_of_client() {
    let document: Value = serde_json::from_slice(&openapi::document_bytes()).expect("valid JSON");

    let first = json!(["CitizenApp", "HospitalSystem", "DeskSystem"]);
    assert_eq!(document["x-tagGroups"][0]["tags"], first);
    assert_eq!(document["tags"][0]["name"], first[0]);
    let tags = &document["paths"]["/v1/places:search"]["get"]["tags"];
    assert_eq!(*tags, json!(["BookingService", "CitizenApp", "DeskSystem"]));

    let services: Vec<_> = DESCRIPTOR_POOL.services().collect();
    for name in AUDIENCES.iter().flat_map(|audience| audience.methods) {
        let methods = services.iter().flat_map(|service| service.methods());
        assert_eq!(methods.filter(|method| method.name() == *name).count(), 1, "{name}");
    }
}

#[test]
fn openapi_document_requires_no_field_of_a_path_or_a_response() {
    let document: Value = serde_json::from_slice(&openapi::document_bytes()).expect("valid JSON");
    let required = |name: &str| &document["components"]["schemas"][name]["required"];

    assert_eq!(*required("BookRequest"), json!(["legs"]));
    assert_eq!(*required("RenewSessionRequest"), json!(["refreshToken"]));
    assert_eq!(*required("RevokeSessionRequest"), Value::Null, "its path has the name");
    assert_eq!(*required("Scope"), Value::Null, "responses have scopes too");
    let query = &document["paths"]["/v1/locations:search"]["get"]["parameters"];
    let mut parameters = query.as_array().expect("the call has parameters").iter();
    assert!(parameters.any(|it| it["name"] == "query" && it["required"] == true), "{query}");
}
