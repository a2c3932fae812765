//! Checks the fields that `proto/` marks as required against what the server accepts.

use super::oracle::{Report, Violation};
use super::rpcs::{RPCS, Reply};
use super::server::Server;
use super::story::{Call, Effort, Story};
use prost_reflect::{DynamicMessage, FieldDescriptor, Value};
use rand::SeedableRng;
use rand::rngs::StdRng;

/// `google.api.FieldBehavior.REQUIRED`.
const REQUIRED: Value = Value::EnumNumber(2);

/// The fields of every change, which `proto/README.md` describes once.
const COMMON: [&str; 3] = ["request_id", "author", "policy_version"];

fn is_marked(field: &FieldDescriptor) -> bool {
    let option = field.parent_pool().get_extension_by_name("google.api.field_behavior");
    let options = field.options();
    let behaviors = options.get_extension(&option.expect("the option is declared"));
    behaviors.as_list().is_some_and(|list| list.contains(&REQUIRED))
}

/// Returns whether a field's comment says when a request needs it.
fn is_explained(field: &FieldDescriptor) -> bool {
    let file = field.parent_file();
    let info = file.file_descriptor_proto().source_code_info.iter();
    let location = info.flat_map(|info| &info.location).find(|it| it.path == field.path());
    let comment = location.expect("every field has a comment").leading_comments().to_lowercase();
    let phrases = ["required", "omit", "empty", "absent", "default", "either", "first message"];
    phrases.iter().any(|phrase| comment.contains(phrase))
}

impl Story<'_> {
    /// Reports a field that is marked as required, if the server accepted a request without it.
    pub fn check_required_fields(&mut self, call: &Call, reply: &Reply) {
        if !reply.is_ok {
            return;
        }

        let request = DynamicMessage::parse_text_format(call.rpc.input(), &call.request);
        let request = request.expect("the request was sent");
        for field in call.rpc.input().fields() {
            // Each call gets its request ID when it is sent.
            if is_marked(&field) && !request.has_field(&field) && field.name() != "request_id" {
                let subject = field.full_name().to_owned();
                self.report.add(&self.name, Violation::NotRequired, subject, call.request.clone());
            }
        }
    }
}

#[tokio::test]
async fn empty_request_lacks_only_a_field_that_the_docs_require() {
    let server = Server::start(None).await;
    let mut report = Report::default();
    let effort = Effort { rounds: 0, shares: 1 };
    let rng = StdRng::seed_from_u64(1);
    let mut story = Story::new("empty requests".into(), &server, &mut report, rng, effort);
    story.variables.insert("story".into(), "10".into());
    story.variables.insert("ordinal".into(), "1".into());
    story.run("common/patient").await.expect("the set-up succeeds");

    let mut marked = 0;
    let mut unexplained = Vec::new();
    // These would sign the caller out.
    let ends_login = ["EndLogins", "RevokeAllSessions"];
    for rpc in RPCS.iter().filter(|rpc| !ends_login.contains(&rpc.name())) {
        for caller in ["operator", "doctor", "patient"] {
            let call = Call { rpc, request: String::new(), person: None };
            let reply = story.call(caller, &call).await;
            let named = reply.get("error.field").filter(|name| !COMMON.contains(name));
            let Some(field) = named.and_then(|name| rpc.input().get_field_by_name(name)) else {
                continue;
            };

            let has_alternative = field.containing_oneof().is_some_and(|it| !it.is_synthetic());
            if is_marked(&field) {
                marked += 1;
            } else if !has_alternative && !is_explained(&field) {
                unexplained.push(format!("{} for {caller}", field.full_name()));
            }
        }
    }

    assert!(unexplained.is_empty(), "mark them, or say when they are required: {unexplained:#?}");
    assert_eq!(report.describe(), "");
    assert!(marked > RPCS.len() / 2, "only {marked} errors named a required field");
}
