//! Form fields and choices.

use crate::ui::{Button, Icon, optional};
use maud::{Html, Output, ToHtml, html};
use std::fmt::Display;

#[derive(Default)]
enum Control {
    #[default]
    TextArea,
    Input(&'static str),
    Select(Vec<(String, Html)>),
}

/// A labelled control, with its hint and its error.
#[derive(Default)]
pub struct Field {
    control: Control,
    id: String,
    name: String,
    label: Html,
    value: Option<String>,
    hint: Option<Html>,
    error: Option<Html>,
    button: Option<Button>,
    min: Option<String>,
    max: Option<String>,
    max_length: Option<usize>,
    accept: Option<&'static str>,
    input_mode: Option<&'static str>,
    autocomplete: Option<&'static str>,
    placeholder: Option<&'static str>,
    suggestions: Vec<(String, String)>,
    is_required: bool,
    has_focus: bool,
    hides_label: bool,
    is_read_only: bool,
}

impl Field {
    /// Creates a field for several lines of text.
    pub fn text_area(name: &str, label: impl ToHtml) -> Self {
        Self { id: name.into(), name: name.into(), label: label.to_html(), ..Self::default() }
    }

    /// Creates an input of an HTML type, such as `date`. The browser does not remember what is
    /// typed, because staff share computers.
    pub fn input(kind: &'static str, name: &str, label: impl ToHtml) -> Self {
        Self { control: Control::Input(kind), ..Self::text_area(name, label).autocomplete("off") }
    }

    /// Creates a field for one line of text.
    pub fn text(name: &str, label: impl ToHtml) -> Self {
        Self::input("text", name, label)
    }

    /// Creates a field for a file of the types in `accept`, or of any type if that is empty.
    pub fn file(name: &str, label: impl ToHtml, accept: &'static str) -> Self {
        let accept = Some(accept).filter(|types| !types.is_empty());
        Self { accept, autocomplete: None, ..Self::input("file", name, label) }
    }

    /// Creates a drop-down list from values and their labels.
    pub fn select(
        name: &str,
        label: impl ToHtml,
        options: impl IntoIterator<Item = (impl Display, impl ToHtml)>,
    ) -> Self {
        let options = options.into_iter().map(|(value, text)| (value.to_string(), text.to_html()));
        Self { control: Control::Select(options.collect()), ..Self::text_area(name, label) }
    }

    /// Sets the ID, for a page that has several fields of this name.
    pub fn id(self, id: impl Display) -> Self {
        Self { id: id.to_string(), ..self }
    }

    /// Sets the current value.
    pub fn value(self, value: impl Display) -> Self {
        Self { value: Some(value.to_string()), ..self }
    }

    /// Explains what to enter.
    pub fn hint(self, hint: impl ToHtml) -> Self {
        Self { hint: Some(hint.to_html()), ..self }
    }

    /// Shows a hint inside an empty input, for a field with a hidden label.
    pub fn placeholder(self, text: &'static str) -> Self {
        Self { placeholder: Some(text), ..self }
    }

    /// Suggests values, each with a label. The user may still type another.
    pub fn suggestions(self, suggestions: &[(String, String)]) -> Self {
        Self { suggestions: suggestions.to_vec(), ..self }
    }

    /// Shows why the value was rejected, if it was.
    pub fn error(self, error: Option<impl ToHtml>) -> Self {
        Self { error: error.map(|text| text.to_html()), ..self }
    }

    /// Puts a button beside the control.
    pub fn button(self, button: Button) -> Self {
        Self { button: Some(button), ..self }
    }

    /// Sets the lowest number or earliest date.
    pub fn min(self, min: impl Display) -> Self {
        Self { min: Some(min.to_string()), ..self }
    }

    /// Sets the highest number or latest date.
    pub fn max(self, max: impl Display) -> Self {
        Self { max: Some(max.to_string()), ..self }
    }

    /// Limits the number of characters.
    pub fn max_length(self, length: usize) -> Self {
        Self { max_length: Some(length), ..self }
    }

    /// Selects a phone's keyboard, such as `numeric`.
    pub fn input_mode(self, mode: &'static str) -> Self {
        Self { input_mode: Some(mode), ..self }
    }

    /// Lets the browser fill in this kind of value.
    pub fn autocomplete(self, kind: &'static str) -> Self {
        Self { autocomplete: Some(kind), ..self }
    }

    /// Makes the browser ask for a value.
    pub fn required(self) -> Self {
        Self { is_required: true, ..self }
    }

    /// Sets whether it has the focus when the page opens.
    pub fn autofocus(self, has_focus: bool) -> Self {
        Self { has_focus, ..self }
    }

    /// Prevents changes to an input's value.
    pub fn read_only(self) -> Self {
        Self { is_read_only: true, ..self }
    }

    /// Keeps the label for screen readers only, as in a table's cell.
    pub fn hide_label(self) -> Self {
        Self { hides_label: true, ..self }
    }

    fn render_control(&self) -> Html {
        let Self { id, name, value, .. } = self;
        let invalid = self.error.as_ref().map(|_| "true");
        let hint = self.hint.as_ref().map(|_| format!("{id}-hint"));
        let error = self.error.as_ref().map(|_| format!("{id}-error"));
        let description = hint.into_iter().chain(error).reduce(|hint, error| hint + " " + &error);

        html! { @match &self.control {
            Control::Input(kind) => {
                @let list = self.suggestions.first().map(|_| format!("{id}-list"));
                @let value = value.as_deref().map(on_one_line);
                input.input type=(kind) id=(id) name=(name) value=[value] min=[&self.min]
                    max=[&self.max] maxlength=[self.max_length] accept=[self.accept]
                    inputmode=[self.input_mode] autocomplete=[self.autocomplete] spellcheck="false"
                    required[self.is_required] autofocus[self.has_focus] aria-invalid=[invalid]
                    aria-describedby=[description] readonly[self.is_read_only]
                    placeholder=[self.placeholder] list=[&list];
                @if let Some(list) = list { datalist id=(list) {
                    @for (value, text) in &self.suggestions { option value=(value) { (text) } }
                } }
            }
            Control::TextArea => {
                textarea.input id=(id) name=(name) maxlength=[self.max_length] autocomplete="off"
                    required[self.is_required] autofocus[self.has_focus] aria-invalid=[invalid]
                    aria-describedby=[description] { (optional(value.as_ref())) }
            }
            Control::Select(options) => {
                select.input id=(id) name=(name) required[self.is_required]
                    autofocus[self.has_focus] aria-invalid=[invalid]
                    aria-describedby=[description] {
                    @for (option, text) in options {
                        option value=(option) selected[value.as_ref() == Some(option)] { (text) }
                    }
                }
            }
        } }
    }
}

/// Returns a text for an input, in which each line break is the end of a sentence. A browser would
/// drop the break, and so join two words or make the `no` that ends a line negate the next.
pub(super) fn on_one_line(text: &str) -> String {
    let Some((first, rest)) = text.split_once(['\r', '\n']) else { return text.to_owned() };
    let mut joined = first.trim_end().to_owned();
    for line in rest.split(['\r', '\n']).map(str::trim).filter(|line| !line.is_empty()) {
        if !joined.is_empty() {
            joined.push_str(if joined.ends_with(['.', ',', ':', ';']) { " " } else { ". " });
        }
        joined.push_str(line);
    }
    joined
}

impl ToHtml for Field {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { div.control {
            label.sr[self.hides_label] for=(self.id) { (self.label) }
            @if let Some(hint) = &self.hint { small id={ (self.id) "-hint" } { (hint) } }
            @if let Some(button) = &self.button {
                div.entry { (self.render_control()) (button) }
            } @else {
                (self.render_control())
            }
            @if let Some(error) = &self.error {
                p.invalid id={ (self.id) "-error" } role="alert" { (Icon::Error) (error) }
            }
        } });
    }
}

/// Renders a checkbox, which submits `1`.
pub fn checkbox(name: &str, label: impl ToHtml, is_checked: bool) -> Html {
    html! { label.check {
        input type="checkbox" name=(name) value="1" checked[is_checked]; span { (label) }
    } }
}

/// A group of radio buttons, shown as chips.
pub struct Choices {
    name: String,
    legend: Html,
    options: Vec<(String, Html)>,
    value: Option<String>,
    has_rows: bool,
    is_required: bool,
}

impl Choices {
    /// Creates a group from values and their labels.
    pub fn new(
        name: &str,
        legend: impl ToHtml,
        options: impl IntoIterator<Item = (impl Display, impl ToHtml)>,
    ) -> Self {
        let options = options.into_iter().map(|(value, text)| (value.to_string(), text.to_html()));
        Self {
            name: name.into(),
            legend: legend.to_html(),
            options: options.collect(),
            value: None,
            has_rows: false,
            is_required: false,
        }
    }

    /// Selects the option with this value.
    pub fn value(self, value: impl Display) -> Self {
        Self { value: Some(value.to_string()), ..self }
    }

    /// Gives each option a row, for long labels.
    pub fn rows(self) -> Self {
        Self { has_rows: true, ..self }
    }

    /// Makes the browser ask for a choice.
    pub fn required(self) -> Self {
        Self { is_required: true, ..self }
    }
}

impl ToHtml for Choices {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { fieldset {
            legend { (self.legend) }
            div class=(if self.has_rows { "picks" } else { "chips" }) {
                @for (value, text) in &self.options {
                    label.choice[!self.has_rows] {
                        input type="radio" name=(self.name) value=(value)
                            required[self.is_required] checked[self.value.as_ref() == Some(value)];
                        span { (text) }
                    }
                }
            }
        } });
    }
}
