//! The map of the states, coloured by occupancy.

use crate::request::context::RequestContext;
use crate::ui::{OCCUPANCY_THRESHOLDS, legend_entry, occupancy_class};
use api::v1;
use geography::{MAP_SIZE, Outline};
use i18n::t;
use maud::{Html, html};

/// The states that are too small to hold a label, each with the point over the sea where its label
/// is drawn instead. A label east of its state starts at that point; one west of it ends there.
const OFFSHORE_LABELS: [(&str, [u32; 2]); 10] = [
    ("AS", [300, 450]),
    ("CM", [350, 550]),
    ("MC", [450, 600]),
    ("MS", [572, 655]),
    ("QT", [650, 362]),
    ("HG", [660, 398]),
    ("DF", [672, 434]),
    ("TL", [690, 470]),
    ("TC", [785, 508]),
    ("NT", [300, 400]),
];

/// Formats a percentage, or a dash if it is unknown.
pub fn percent_text(percent: Option<u32>) -> String {
    percent.map_or_else(|| "–".to_owned(), |percent| format!("{percent}\u{a0}%"))
}

/// Renders the map, and its figures as text for screen readers. `link` returns the URL of a state's
/// page, if it has one. The map's links work only with a mouse or touch, so the page must also list
/// the states.
pub fn render(
    context: &RequestContext<'_>,
    states: &[v1::RegionOccupancy],
    link: impl Fn(&str) -> Option<String>,
) -> Html {
    let with_percent = |outline: Outline| {
        let state = states.iter().find(|state| state.name == outline.state.clues_prefix);
        (outline, state.and_then(|state| state.beds?.percent))
    };
    let outlines: Vec<_> = geography::outlines().map(with_percent).collect();
    html! {
        svg.map viewBox={ "0 0 " (MAP_SIZE[0]) " " (MAP_SIZE[1]) } aria-hidden="true" {
            @for (outline, percent) in &outlines {
                @let shape = html! {
                    path class=[percent.map(occupancy_class)] d=(outline.path) {
                        title { (outline.state.name) }
                    }
                };
                @match link(outline.state.clues_prefix) {
                    Some(to) => a href=(to) tabindex="-1" { (shape) },
                    None => (shape),
                }
            }
            @for (outline, percent) in &outlines { (label(outline, *percent)) }
        }
        p.sr {
            (t!(context, "web-front-map")) ": "
            @for state in states {
                (state.display_name) " "
                (percent_text(state.beds.and_then(|beds| beds.percent))) ". "
            }
        }
    }
}

fn label(outline: &Outline, percent: Option<u32>) -> Html {
    let [x, y] = outline.centre;
    let code = outline.state.clues_prefix;
    let number = percent.map_or_else(|| "–".to_owned(), |percent| percent.to_string());
    html! {
        @if let Some((_, [to_x, to_y])) = OFFSHORE_LABELS.iter().find(|(small, _)| *small == code) {
            line.lead x1=(x) y1=(y) x2=(to_x) y2=(to_y) {}
            circle.solid cx=(x) cy=(y) r="3" {}
            @let (side, gap) = if *to_x < x { ("finish", -6) } else { ("start", 6) };
            text class=(side) x=(to_x) y=(to_y) dx=(gap) { (outline.abbreviation) " " (number) }
        } @else {
            text class=[percent.map(occupancy_class)] x=(x) y=(y) { (number) }
        }
    }
}

/// Renders the key to the map's colours.
pub fn legend(context: &RequestContext<'_>) -> Html {
    html! { ul.legend aria-hidden="true" {
        @for (index, from) in OCCUPANCY_THRESHOLDS.iter().enumerate().rev() {
            @let range = match OCCUPANCY_THRESHOLDS.get(index + 1) {
                Some(next) => format!("{from}–{} %", next - 1),
                None => format!("≥ {from} %"),
            };
            li { (legend_entry(occupancy_class(*from), range)) }
        }
        li { (legend_entry(occupancy_class(0), format!("< {} %", OCCUPANCY_THRESHOLDS[0]))) }
        li { (legend_entry("track", t!(context, "web-front-no-data"))) }
    } }
}
