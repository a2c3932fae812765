//! Which fields the OpenAPI document requires, from their `google.api.field_behavior` option.

use super::DESCRIPTOR_POOL;
use super::paths::Bindings;
use prost_reflect::{FieldDescriptor, MessageDescriptor, Value};
use std::collections::BTreeSet;

/// `google.api.FieldBehavior.REQUIRED`.
const REQUIRED: Value = Value::EnumNumber(2);

/// Returns whether a request must set the field.
pub(super) fn is_required(field: &FieldDescriptor) -> bool {
    let option = DESCRIPTOR_POOL
        .get_extension_by_name("google.api.field_behavior")
        .expect("the descriptors declare the option");
    let options = field.options();
    options.get_extension(&option).as_list().is_some_and(|list| list.contains(&REQUIRED))
}

/// Decides which required fields a JSON schema can list.
pub(super) struct RequiredFields {
    /// The fields that a URL path supplies.
    in_paths: BTreeSet<String>,
    /// The messages that occur in responses, which can omit any field.
    in_responses: BTreeSet<String>,
}

impl RequiredFields {
    pub fn new(bindings: &Bindings) -> Self {
        let mut in_paths = BTreeSet::new();
        for binding in &bindings.0 {
            for variable in &binding.variables {
                let mut message = Some(binding.rpc.input());
                for name in variable.field.split('.') {
                    let field = message.and_then(|it| it.get_field_by_name(name));
                    let field = field.expect("binding fields exist, as a test checks");
                    in_paths.insert(field.full_name().to_owned());
                    message = field.kind().as_message().cloned();
                }
            }
        }

        let mut in_responses = BTreeSet::new();
        let mut pending: Vec<_> = bindings.0.iter().map(|binding| binding.rpc.output()).collect();
        while let Some(message) = pending.pop() {
            if in_responses.insert(message.full_name().to_owned()) {
                pending.extend(message.fields().filter_map(|it| it.kind().as_message().cloned()));
            }
        }
        Self { in_paths, in_responses }
    }

    /// Returns the JSON names of the fields that every body with this message has.
    pub fn in_body(&self, message: &MessageDescriptor) -> Vec<String> {
        if self.in_responses.contains(message.full_name()) {
            return Vec::new();
        }

        message
            .fields()
            .filter(|field| is_required(field) && !self.in_paths.contains(field.full_name()))
            .map(|field| field.json_name().to_owned())
            .collect()
    }
}
