//! One parsed Fluent file.

use crate::{Arguments, Language};
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::OnceLock;

/// The messages of one Fluent file.
pub struct Bundle {
    fluent: FluentBundle<FluentResource>,
    /// Every message id, with a cache for the message's text formatted without arguments.
    texts: BTreeMap<String, OnceLock<String>>,
}

/// Why a Fluent file was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyntaxError {
    /// The line with this number, counted from 1, is not valid Fluent.
    InvalidLine(usize),
    /// This id is defined twice.
    DuplicateId(String),
}

impl Bundle {
    /// Parses a Fluent file.
    ///
    /// # Errors
    /// The first syntax error or duplicate id.
    pub fn parse(source: String) -> Result<Self, SyntaxError> {
        let resource = FluentResource::try_new(source).map_err(|(resource, errors)| {
            let offset = errors.first().map_or(0, |error| error.pos.start);
            let before = resource.source().bytes().take(offset);
            SyntaxError::InvalidLine(1 + before.filter(|byte| *byte == b'\n').count())
        })?;
        let mut texts = BTreeMap::new();
        for entry in resource.entries() {
            if let Entry::Message(message) = entry
                && texts.insert(message.id.name.to_owned(), OnceLock::new()).is_some()
            {
                return Err(SyntaxError::DuplicateId(message.id.name.to_owned()));
            }
        }
        // The locale selects only the plural rule. The default has `one` for exactly 1, as Spanish
        // and English do.
        let mut fluent = FluentBundle::new_concurrent(vec![Default::default()]);
        // Do not wrap arguments in Unicode bidi isolation marks, which would end up in terminals,
        // CSV files and text messages.
        fluent.set_use_isolating(false);
        fluent.add_resource_overriding(resource);
        Ok(Self { fluent, texts })
    }

    /// The ids of all messages, sorted.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        self.texts.keys().map(String::as_str)
    }

    /// Returns the bundle's own copy of the string `id`, or `None` if the bundle has no such
    /// message.
    pub(crate) fn id(&self, id: &str) -> Option<&str> {
        self.texts.get_key_value(id).map(|(id, _)| id.as_str())
    }

    /// The text of a message that has no variables. It is formatted once and cached.
    #[must_use]
    pub fn text(&self, id: &str) -> Option<&str> {
        let format = || self.format(id, &[], Language::default()).unwrap_or_default();
        Some(self.texts.get(id)?.get_or_init(format))
    }

    /// Formats a message, rendering its arguments in `language`. A variable without an argument
    /// appears as `{$name}`.
    #[must_use]
    pub fn format(
        &self,
        id: &str,
        arguments: &Arguments<'_>,
        language: Language,
    ) -> Option<String> {
        let pattern = self.fluent.get_message(id)?.value()?;
        let values: FluentArgs<'_> = arguments
            .iter()
            .map(|(name, value)| (*name, to_value(value.render(language))))
            .collect();
        Some(self.fluent.format_pattern(pattern, Some(&values), &mut Vec::new()).into_owned())
    }

    /// The names of a message's variables, sorted and without repeats.
    #[must_use]
    pub fn variables(&self, id: &str) -> Vec<&str> {
        let mut names = Vec::new();
        if let Some(pattern) = self.fluent.get_message(id).and_then(|message| message.value()) {
            collect_pattern_variables(pattern, &mut names);
        }
        names.sort_unstable();
        names.dedup();
        names
    }
}

impl fmt::Debug for Bundle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Bundle").field("messages", &self.texts.len()).finish_non_exhaustive()
    }
}

/// Passes a count as a number, so that a message can select its plural form. Text that a number
/// would print differently, such as the code `007`, stays a string.
fn to_value(text: String) -> FluentValue<'static> {
    match text.parse::<u32>() {
        Ok(count) if count.to_string() == text => count.into(),
        _ => text.into(),
    }
}

fn collect_pattern_variables<'a>(pattern: &Pattern<&'a str>, names: &mut Vec<&'a str>) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            collect_expression_variables(expression, names);
        }
    }
}

fn collect_expression_variables<'a>(expression: &Expression<&'a str>, names: &mut Vec<&'a str>) {
    let inline = match expression {
        Expression::Inline(inline) => inline,
        Expression::Select { selector, variants } => {
            for variant in variants {
                collect_pattern_variables(&variant.value, names);
            }
            selector
        }
    };
    match inline {
        InlineExpression::VariableReference { id } => names.push(id.name),
        InlineExpression::Placeable { expression } => {
            collect_expression_variables(expression, names)
        }
        _ => {}
    }
}
