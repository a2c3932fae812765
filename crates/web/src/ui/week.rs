//! A grid of people and days.

use crate::ui::occupancy_class;
use maud::{Html, ToHtml, html};

/// Renders the grid from its `th` headings and `tr` rows. It scrolls sideways on a narrow screen.
pub fn week_grid(label: &str, headings: Html, rows: Html) -> Html {
    html! { div.scroll role="group" tabindex="0" aria-label=(label) {
        table.week { thead { tr { (headings) } } tbody { (rows) } }
    } }
}

/// Renders a cell that opens a day, shaded by its occupancy if it has places.
pub fn day_cell(url: &str, title: &str, percent: Option<u32>, note: impl ToHtml) -> Html {
    html! { a.cell.(percent.map_or("", occupancy_class)) href=(url) {
        b { (title) }
        @if let Some(percent) = percent { svg width="100%" height="4" aria-hidden="true" {
            rect.track width="100%" height="4" rx="2" {}
            rect width={ (percent.min(100)) "%" } height="4" rx="2" {}
        } }
        (note)
    } }
}
