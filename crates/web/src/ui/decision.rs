//! The parts of a page that recommends one destination for a typed text.

use crate::ui::{Button, Facts, Icon};
use maud::{Html, Output, ToHtml, html};

/// The one destination that a page recommends.
pub struct Recommendation<'a> {
    /// The word that marks it as recommended.
    pub label: &'a str,
    pub name: &'a str,
    pub chips: Html,
    pub reason: String,
    pub warnings: Html,
    pub times: Facts,
    pub action: Html,
    /// What the action does.
    pub note: Html,
}

impl ToHtml for Recommendation<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { div.next.recommendation id="recommendation" {
            div.grow.stack.tight {
                p.chips { b.own { (self.label) } " " (self.chips) }
                h2 { (self.name) } " "
                p { (self.reason) } " "
                (self.warnings)
            }
            div.send { (self.times) (self.action) small { (self.note) } }
        } });
    }
}

/// Renders a value that was read from typed text. It opens a menu of `corrections`.
pub fn correctable(value: impl ToHtml, hint: &str, corrections: impl ToHtml) -> Html {
    html! { details.more {
        summary.btn { (value) (Icon::Down) span.sr { " " (hint) } }
        div.card.menu { (corrections) }
    } " " }
}

/// Renders the text that a page's results are for, in a form with `novalidate`. The field is
/// invalid while it holds any other text, so [`while_unedited`] needs no script.
pub fn searched_text(name: &str, label: &str, text: &str, search: Button) -> Html {
    let text = &super::field::on_one_line(text);
    html! { div.searched {
        label.soft for=(name) { (label) }
        input.input id=(name) name=(name) value=(text) pattern=(literal_pattern(text)) required
            aria-invalid="false" autocomplete="off" spellcheck="false";
        (search)
    } }
}

/// Renders results, which `notice` replaces while their [`searched_text`] is being edited.
pub fn while_unedited(results: impl ToHtml, notice: impl ToHtml) -> Html {
    html! { div.column.unedited { (results) } div.edited { (notice) } }
}

/// Returns the pattern that matches only `text`.
fn literal_pattern(text: &str) -> String {
    let mut pattern = String::new();
    for letter in text.chars() {
        if r"^$\.*+?()[]{}|".contains(letter) {
            pattern.push('\\');
        }
        pattern.push(letter);
    }
    pattern
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pattern_escapes_only_the_syntax_of_expressions() {
        let pattern = literal_pattern("UCI +código-infarto (TA 80/40, 1.5 h?)");

        assert_eq!(pattern, r"UCI \+código-infarto \(TA 80/40, 1\.5 h\?\)");
    }
}
