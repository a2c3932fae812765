//! The controls that answer a file's questions. An inferred answer has an empty value, so that cupo
//! infers it again after the user changes another.

use crate::request::context::RequestContext;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Icon};
use i18n::t;
use input::appointments::{Answers, Question, Review, Topic};
use maud::{Html, html};

const FIELD_PREFIX: &str = "answer:";

/// Maximum number of choices that are shown as radio buttons.
const RADIO_BUTTONS_MAX: usize = 2;

pub(super) fn answers(context: &RequestContext<'_>) -> Answers {
    let answer = |(name, value): (&String, &String)| {
        Some((name.strip_prefix(FIELD_PREFIX)?.to_owned(), value.clone()))
    };
    context.fields.iter().filter_map(answer).collect()
}

/// Returns the questions about rows, in the order of their numbers, each with its index.
pub(super) fn numbered(review: &Review) -> impl Iterator<Item = (usize, &Question)> {
    review.questions.iter().enumerate().filter(|(_, it)| it.topic == Topic::Rows && it.rows > 0)
}

/// Returns the value and label of each choice, and the value that is selected.
fn choices(
    context: &RequestContext<'_>,
    question: &Question,
) -> (Vec<(String, String)>, Option<String>) {
    let field_value = |value: &str| match question.inferred.as_deref() {
        Some(inferred) if inferred == value => String::new(),
        _ => value.to_owned(),
    };
    let choices = question
        .choices
        .iter()
        .map(|choice| (field_value(&choice.value), capitalize(choice.label.get(context.language))));
    (choices.collect(), question.value().map(field_value))
}

fn select(context: &RequestContext<'_>, index: usize, question: &Question) -> Field {
    let (mut choices, selected) = choices(context, question);
    if question.inferred.is_none() {
        choices.insert(0, (String::new(), t!(context, "web-import-choose").to_owned()));
    }

    let name = format!("{FIELD_PREFIX}{}", question.key);
    let label = question.text().into_language(context.language);
    let field = Field::select(&name, label, choices).id(format!("answer-{index}")).hide_label();
    match selected {
        Some(value) => field.value(value),
        None => field,
    }
}

fn apply_button(context: &RequestContext<'_>) -> Button {
    Button::submit(t!(context, "web-import-apply-answers"))
}

/// Renders the meaning of each tab and column, and what the reader assumed or left out.
pub(super) fn mapping_card(
    context: &RequestContext<'_>,
    review: &Review,
    warnings: Vec<String>,
) -> Card {
    let of_topic = |topic| {
        Vec::from_iter(review.questions.iter().enumerate().filter(|(_, it)| it.topic == topic))
    };
    let (tabs, columns) = (of_topic(Topic::Tab), of_topic(Topic::Column));
    let sections = [
        (
            t!(context, "web-import-tabs", count = tabs.len()),
            t!(context, "web-import-tab-owner"),
            tabs,
        ),
        (
            t!(context, "web-import-columns", count = columns.len()),
            t!(context, "web-import-column-role"),
            columns,
        ),
    ];

    let title = t!(context, "web-import-understood");
    let content = html! { div.scroll role="group" tabindex="0" aria-label=(title) {
        @for (subjects, meaning, questions) in sections.iter().filter(|it| !it.2.is_empty()) {
            table.mapping {
                thead { tr { th scope="col" { (subjects) } th scope="col" { (meaning) } } }
                tbody { @for (index, question) in questions {
                    tr.asks[question.needs_answer()] {
                        th scope="row" {
                            @if question.needs_answer() { (Icon::Warning) " " }
                            (question.title.get(context.language)) " "
                            small { (question.detail.get(context.language)) }
                        }
                        td { (select(context, *index, question)) }
                    }
                } }
            }
        }
        @if !warnings.is_empty() {
            ul.list { @for warning in warnings { li { small { (warning) "." } } } }
        }
    } };
    Card::new(title).id("mapping").part(content).foot(apply_button(context))
}

/// Renders the questions about rows, if there are any.
pub(super) fn questions_card(context: &RequestContext<'_>, review: &Review) -> Html {
    let total = numbered(review).count();
    let count = numbered(review).filter(|(_, question)| question.needs_answer()).count();
    let title = match count {
        _ if total == 0 => return html! {},
        0 => t!(context, "web-import-all-answered").to_owned(),
        _ => t!(context, "web-import-open-questions", count, total),
    };

    let aside =
        html! { small { (t!(context, "web-import-answers-hint")) } (apply_button(context)) };
    let items = html! { div.scroll { div.list {
        @for (position, (index, question)) in numbered(review).enumerate() {
            (question_item(context, position + 1, index, question))
        }
    } } };
    html! { (Card::new(title).id("questions").aside(aside).part(items)) }
}

fn question_item(
    context: &RequestContext<'_>,
    number: usize,
    index: usize,
    question: &Question,
) -> Html {
    let (choices, selected) = choices(context, question);
    let id = format!("question-{index}");
    let is_inferred = question.answer.is_none() && question.inferred.is_some();

    html! { div.item role="group" aria-labelledby=(id) {
        @if question.needs_answer() { span.disc { (number) } } @else { (ui::disc(Icon::Ok)) }
        p.grow {
            b id=(id) { (question.title.get(context.language)) } " "
            small {
                (t!(context, "web-import-affected", count = question.rows)) " "
                @if is_inferred { (t!(context, "web-import-inferred")) }
                @else { (question.detail.get(context.language)) }
            }
        }
        div.replies {
            @if choices.len() > RADIO_BUTTONS_MAX { (select(context, index, question)) } @else {
                @for (value, label) in &choices { label.choice {
                    input type="radio" name={ (FIELD_PREFIX) (question.key) } value=(value)
                        checked[selected.as_ref() == Some(value)];
                    span { (label) }
                } }
            }
        }
    } }
}
