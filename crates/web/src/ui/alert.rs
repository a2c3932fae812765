//! The alert that announces an emergency.

use maud::{Markup, Render, html};

/// A patient or an incident that waits to be acknowledged. It renders as a list item.
pub struct Alert {
    pub chips: Markup,
    pub title: String,
    pub subtitle: Markup,
    /// The countdown to the arrival.
    pub figure: Markup,
    pub details: Markup,
    /// The lesser actions.
    pub links: Markup,
    /// The button that acknowledges it.
    pub action: Markup,
}

impl Render for Alert {
    fn render(&self) -> Markup {
        html! { li.card.alert.summons {
            div.who {
                div.chips { (self.chips) }
                div { h2.big { (self.title) } " " (self.subtitle) }
                (self.figure)
            }
            div.about { (self.details) }
            div.response { (self.action) }
            div.chips { (self.links) }
        } }
    }
}
