//! Style checks for all public messages and services (AIP 122, 131–136, 155, 158; buf's STANDARD
//! and COMMENTS).

use crate::v1::FILE_DESCRIPTOR_SET;
use prost::Message;
use prost_reflect::{
    Cardinality, DescriptorPool, EnumDescriptor, Kind, MessageDescriptor, MethodDescriptor,
};
use prost_types::{FileDescriptorProto, FileDescriptorSet};

const PACKAGE: &str = "cupo.v1";

fn pool() -> DescriptorPool {
    DescriptorPool::decode(FILE_DESCRIPTOR_SET).expect("the generated descriptor set is valid")
}

fn methods() -> Vec<MethodDescriptor> {
    let services: Vec<_> = pool().services().collect();
    assert_eq!(services.len(), 30);
    services.iter().flat_map(|service| service.methods().collect::<Vec<_>>()).collect()
}

fn messages() -> Vec<MessageDescriptor> {
    pool().all_messages().filter(|message| message.package_name() == PACKAGE).collect()
}

fn enums() -> Vec<EnumDescriptor> {
    pool().all_enums().filter(|enum_type| enum_type.package_name() == PACKAGE).collect()
}

fn is_read(method: &MethodDescriptor) -> bool {
    let verbs =
        ["Compare", "Get", "List", "Search", "LookUp", "Preview", "Prove", "Verify", "WhoSaw"];
    verbs.iter().any(|verb| method.name().starts_with(verb))
}

fn is_stream(method: &MethodDescriptor) -> bool {
    method.is_server_streaming()
}

/// Returns whether the method depends only on its request, not on cluster state.
fn is_stateless_method(method: &MethodDescriptor) -> bool {
    method.name().starts_with("Suggest")
        || ["GetCaller", "GetSignInPage", "SearchLocations", "SendTestMessage"]
            .contains(&method.name())
}

/// Returns whether the method belongs to a service that administers the nodes. Its methods need no
/// request ID, because they are naturally idempotent.
fn is_cluster_method(method: &MethodDescriptor) -> bool {
    ["ClusterService", "DebugService", "SettingsService"].contains(&method.parent_service().name())
}

/// Returns whether the method is a step of a file transfer that is safe to repeat without a request
/// ID. Only `FinishUpload` attaches the file.
fn is_transfer_step(method: &MethodDescriptor) -> bool {
    ["StartUpload", "UploadPart", "CancelUpload", "DownloadAttachment"].contains(&method.name())
}

#[test]
fn mutating_requests_have_request_id_and_author() {
    let mutating: Vec<_> = methods()
        .into_iter()
        .filter(|m| {
            !is_read(m) && !is_stateless_method(m) && !is_stream(m) && !is_cluster_method(m)
        })
        .filter(|m| !is_transfer_step(m))
        // It runs under the ID of the request that it resolves, and changes no record.
        .filter(|m| m.name() != "ResolveRequest")
        // Its next call replaces it.
        .filter(|m| m.name() != "ReportPresence")
        // Repeating it only issues another token, and a wrong clock must not prevent it.
        .filter(|m| m.name() != "RenewSession")
        // It only previews how a request would be read, and returns no record.
        .filter(|m| m.name() != "AssessNeed")
        .collect();
    assert_eq!(mutating.len(), 163);
    for method in mutating {
        let request = method.input();
        let field = request
            .get_field_by_name("request_id")
            .unwrap_or_else(|| panic!("{} has no request_id", request.name()));
        assert_eq!((field.number(), field.kind()), (15, Kind::String), "{}", request.name());
        let numbers = [("author", 14), ("policy_version", 13)];
        for (name, number) in numbers {
            let field = request.get_field_by_name(name);
            assert_eq!(field.map(|f| f.number()), Some(number), "{}.{name}", request.name());
        }
    }
}

/// An HTTP path lets clients call a method without gRPC. Only client-streaming methods have none.
#[test]
fn every_method_has_an_http_path() {
    let http =
        pool().get_extension_by_name("google.api.http").expect("the HTTP extension is declared");
    for method in methods() {
        let has_path = method.options().has_extension(&http);
        assert_eq!(has_path, !method.is_client_streaming(), "{}", method.full_name());
    }
}

#[test]
fn every_list_method_is_paginated() {
    let lists: Vec<_> = methods().into_iter().filter(|m| m.name().starts_with("List")).collect();
    assert_eq!(lists.len(), 36);
    for list in lists {
        let kind = |message: &MessageDescriptor, field: &str| {
            message.get_field_by_name(field).map(|field| field.kind())
        };
        let request = list.input();
        let response = list.output();
        assert_eq!(kind(&request, "page_size"), Some(Kind::Int32), "{}", request.name());
        assert_eq!(kind(&request, "page_token"), Some(Kind::String), "{}", request.name());
        assert_eq!(kind(&response, "next_page_token"), Some(Kind::String), "{}", response.name());
        let first = response.fields().min_by_key(|field| field.number());
        let repeated = first.is_some_and(|field| field.cardinality() == Cardinality::Repeated);
        assert!(repeated, "the first field of {} is not the repeated list", response.name());
    }
}

#[test]
fn every_read_response_has_a_revision() {
    let reads: Vec<_> =
        methods().into_iter().filter(|m| is_read(m) && !is_stateless_method(m)).collect();
    assert_eq!(reads.len(), 112);
    for read in reads {
        let revision = read.output().get_field_by_name("revision").map(|field| field.kind());
        assert_eq!(revision, Some(Kind::Uint64), "{}", read.full_name());
    }
}

#[test]
fn names_follow_the_style_guide() {
    for enum_type in enums() {
        let prefix = to_upper_snake_case(enum_type.name());
        for value in enum_type.values() {
            assert!(value.name().starts_with(&format!("{prefix}_")), "{}", value.name());
        }
        let zero = enum_type.get_value(0).expect("every enum has a zero value");
        assert!(zero.name().ends_with("_UNSPECIFIED"), "{}", zero.name());
    }
    for message in messages() {
        for field in message.fields() {
            let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
            assert!(field.name().chars().all(plain), "{}", field.full_name());
            let is_time = matches!(
                field.kind(),
                Kind::Message(kind) if kind.full_name() == "google.protobuf.Timestamp"
            );
            let suffix = if field.is_list() { "times" } else { "time" };
            let named = field.name().ends_with(suffix) || field.name() == "moment";
            assert!(
                !is_time || named,
                "{} is a timestamp, but its name does not end in `{suffix}`",
                field.full_name()
            );
        }
    }
}

fn to_upper_snake_case(name: &str) -> String {
    let mut snake = String::new();
    for c in name.chars() {
        if c.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(c.to_ascii_uppercase());
    }
    snake
}

/// No field may carry identifying data, except the fields that the gateway does not pass on: it
/// turns a CURP into a token, encrypts a person's details, and checks and then discards a year of
/// birth. A facility's telephone number is not personal data.
#[test]
fn no_field_is_named_after_personal_data() {
    const ALLOWED: &[&str] = &[
        "cupo.v1.PersonReference.curp",
        "cupo.v1.ChangeCredentialRequest.birth_year",
        "cupo.v1.AppointmentRow.curp",
        "cupo.v1.RegisterPatientRequest.curp",
        "cupo.v1.UpdatePatientRequest.curp",
        "cupo.v1.AnswerIdentityRequestRequest.curp",
        "cupo.v1.Facility.telephone",
        "cupo.v1.EditFacilityRequest.telephone",
        "cupo.v1.FacilityRecord.telephone",
        "cupo.v1.FacilitySummary.telephone",
        "cupo.v1.FacilityContact.telephone",
        "cupo.v1.RegionOccupancy.telephone",
        "cupo.v1.PersonDetails.birth_date",
        "cupo.v1.PersonDetails.phone",
        "cupo.v1.PersonDetails.phone_verified",
        "cupo.v1.PersonDetails.email",
        "cupo.v1.PersonDetails.nss",
        "cupo.v1.NoteContent.diagnosis",
        // Flags.
        "cupo.v1.PatientMatch.has_curp",
        "cupo.v1.RegisterPatientRequest.confirm_curp",
        "cupo.v1.UpdatePatientRequest.confirm_curp",
        "cupo.v1.UpdatePatientRequest.replace_curp",
        "cupo.v1.PatientComparison.birth_date",
        "cupo.v1.PatientComparison.curp",
        "cupo.v1.PatientComparison.nss",
        "cupo.v1.PatientComparison.phone",
        "cupo.v1.AcknowledgeReferralRequest.by_telephone",
        // The following fields hold a service's telephone number, not a patient's.
        "cupo.v1.PublishScheduleRequest.telephone",
        "cupo.v1.Schedule.has_telephone",
        "cupo.v1.Teleconsultation.telephone",
        // The staff who are on call.
        "cupo.v1.OnCall.phones",
    ];
    let fields = messages();
    let fields = fields.iter().flat_map(MessageDescriptor::fields);
    for field in fields.filter(|field| !ALLOWED.contains(&field.full_name())) {
        for identity in ["curp", "nss", "birth", "phone", "email", "patient_name", "diagnos"] {
            assert!(!field.name().contains(identity), "{}", field.full_name());
        }
    }
}

#[test]
fn every_declaration_has_a_comment() {
    let set = FileDescriptorSet::decode(FILE_DESCRIPTOR_SET)
        .expect("the generated descriptor set is valid");
    let mut commented = 0;
    for file in set.file.iter().filter(|file| file.package() == PACKAGE) {
        let source = file.source_code_info.as_ref().expect("source info is retained");
        for path in declaration_paths(file) {
            let location = source.location.iter().find(|location| location.path == path);
            let comment = location.map_or("", |location| location.leading_comments());
            assert!(!comment.trim().is_empty(), "{} {path:?} has no comment", file.name());
            commented += 1;
        }
    }
    assert!(commented > 700, "only {commented} declarations were checked");
}

/// Returns the source-info paths of a file's messages, fields, enums, values, services and methods.
fn declaration_paths(file: &FileDescriptorProto) -> Vec<Vec<i32>> {
    const MESSAGE: i32 = 4;
    const ENUM: i32 = 5;
    const SERVICE: i32 = 6;
    let mut paths = Vec::new();
    for (index, message) in (0..).zip(&file.message_type) {
        message_paths(&mut paths, vec![MESSAGE, index], message);
    }
    for (index, enum_type) in (0..).zip(&file.enum_type) {
        enum_paths(&mut paths, vec![ENUM, index], enum_type);
    }
    for (index, service) in (0..).zip(&file.service) {
        paths.push(vec![SERVICE, index]);
        paths.extend((0..).zip(&service.method).map(|(method, _)| vec![SERVICE, index, 2, method]));
    }
    paths
}

fn message_paths(
    paths: &mut Vec<Vec<i32>>,
    path: Vec<i32>,
    message: &prost_types::DescriptorProto,
) {
    const FIELD: i32 = 2;
    const NESTED: i32 = 3;
    const ENUM: i32 = 4;
    const ONEOF: i32 = 8;
    let child_path = |kind, index| [path.as_slice(), &[kind, index]].concat();
    if message.options.as_ref().is_some_and(|options| options.map_entry()) {
        return;
    }
    paths.extend((0..).zip(&message.field).map(|(index, _)| child_path(FIELD, index)));
    // Skip the synthetic oneof that protobuf generates for each optional field.
    let is_declared = |index: i32| {
        let mut fields = message.field.iter().filter(|field| field.oneof_index == Some(index));
        fields.any(|field| !field.proto3_optional())
    };
    let oneofs = (0..).zip(&message.oneof_decl).filter(|(index, _)| is_declared(*index));
    paths.extend(oneofs.map(|(index, _)| child_path(ONEOF, index)));
    for (index, nested) in (0..).zip(&message.nested_type) {
        message_paths(paths, child_path(NESTED, index), nested);
    }
    for (index, enum_type) in (0..).zip(&message.enum_type) {
        enum_paths(paths, child_path(ENUM, index), enum_type);
    }
    paths.push(path);
}

fn enum_paths(
    paths: &mut Vec<Vec<i32>>,
    path: Vec<i32>,
    enum_type: &prost_types::EnumDescriptorProto,
) {
    let values = (0..).zip(&enum_type.value);
    paths.extend(values.map(|(index, _)| [path.as_slice(), &[2, index]].concat()));
    paths.push(path);
}
