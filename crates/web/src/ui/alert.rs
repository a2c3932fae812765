//! The alert that announces an emergency.

use maud::{Html, Output, ToHtml, html};

/// A patient or an incident that waits to be acknowledged. It renders as a list item.
pub struct Alert {
    pub chips: Html,
    pub title: String,
    pub subtitle: Html,
    /// The countdown to the arrival.
    pub figure: Html,
    pub details: Html,
    /// The lesser actions.
    pub links: Html,
    /// The button that acknowledges it.
    pub action: Html,
}

impl ToHtml for Alert {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { li.card.alert.summons {
            div.who {
                div.chips { (self.chips) }
                div { h2.big { (self.title) } " " (self.subtitle) }
                (self.figure)
            }
            div.about { (self.details) }
            div.response { (self.action) }
            div.chips { (self.links) }
        } });
    }
}
