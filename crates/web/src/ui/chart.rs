//! Small charts. The content security policy forbids inline styles, so sizes are SVG attributes
//! and colours are classes.

use maud::{Html, Output, ToHtml, html};

/// The percentages at which the colour of an occupancy changes.
pub const OCCUPANCY_THRESHOLDS: [u32; 4] = [60, 70, 80, 90];

/// The narrowest part of a time bar that has room for its minutes, in percent.
const LABELLED_PERCENT_MIN: u32 = 14;

/// Returns `part` as a rounded percentage of `total`, or `None` if the total is zero.
pub fn percent(part: u32, total: u32) -> Option<u32> {
    let part = u64::from(part);
    let total = u64::from(total);
    u32::try_from((part * 100 + total / 2).checked_div(total)?).ok()
}

/// Returns the class that colours an occupancy, from `o1` (lowest) to `o5`.
pub fn occupancy_class(percent: u32) -> &'static str {
    let step = OCCUPANCY_THRESHOLDS.iter().filter(|step| percent >= **step).count();
    ["o1", "o2", "o3", "o4", "o5"][step]
}

/// Renders a figure beside a bar that fills this percentage of its scale.
pub fn meter(figure: impl ToHtml, percent: u32) -> Html {
    render_meter(figure.to_html(), percent, "mark")
}

/// Renders an occupancy as a percentage and a bar.
pub fn occupancy_meter(percent: u32) -> Html {
    occupancy_figure(html! { (percent) " %" }, percent)
}

/// Like [`occupancy_meter`], with another figure in place of the percentage.
pub fn occupancy_figure(figure: impl ToHtml, percent: u32) -> Html {
    render_meter(figure.to_html(), percent, occupancy_class(percent))
}

/// Renders opening hours beside a bar of the day. Unless the minute `until` is after `from`, they
/// continue past midnight.
pub fn hours_meter(text: &str, from: u32, until: u32) -> Html {
    let position = |minute: u32| minute * 100 / u32::from(calendar::DAY_MINUTES);
    let open = if from < until {
        [position(from)..position(until), 0..0]
    } else {
        [position(from)..100, 0..position(until)]
    };

    html! { span.meter.hours-open {
        span { (text) }
        svg aria-hidden="true" {
            rect.track width="100%" height="100%" rx="4" {}
            @for part in open.into_iter().filter(|part| !part.is_empty()) {
                rect.mark x={ (part.start) "%" } width={ (part.len()) "%" } height="100%" rx="4" {}
            }
        }
    } }
}

fn render_meter(figure: Html, percent: u32, class: &str) -> Html {
    html! { span.meter {
        b.fig { (figure) }
        svg aria-hidden="true" {
            rect.track width="100%" height="100%" rx="4" {}
            rect class=(class) width={ (percent.min(100)) "%" } height="100%" rx="4" {}
        }
    } }
}

/// Renders one entry of a chart's legend. `class` is that of the shapes that it explains.
pub fn legend_entry(class: &str, label: impl ToHtml) -> Html {
    html! { small.row.tight {
        svg width="12" height="12" aria-hidden="true" {
            rect class=(class) width="12" height="12" rx="3" {}
        }
        (label)
    } }
}

/// Renders amounts side by side, each with its class. The caller shows them as text too.
pub fn stacked_bar(parts: &[(&str, u32)]) -> Html {
    let sum = |end: usize| parts[..end].iter().map(|(_, amount)| amount).sum();
    let edge = |end| percent(sum(end), sum(parts.len()));

    html! { svg.shares aria-hidden="true" { @for (index, (class, _)) in parts.iter().enumerate() {
        @if let Some((left, right)) = edge(index).zip(edge(index + 1)) {
            rect class=(class) x={ (left) "%" } width={ (right - left) "%" } height="100%" rx="4" {}
        }
    } } }
}

/// Defines the fills `held`, `clean` and `shut`, which differ in more than colour.
pub fn fill_patterns() -> Html {
    html! { svg.sr aria-hidden="true" {
        @for (id, ground, path) in [
            ("held", "o2", "M-1 1l2-2M0 6l6-6M5 7l2-2"),
            ("clean", "o2", "M2 3h2"),
            ("shut", "track", "M0 0l6 6M0 6l6-6"),
        ] {
            pattern id=(id) width="6" height="6" patternUnits="userSpaceOnUse" {
                rect class=(ground) width="6" height="6" {}
                path.lead d=(path) {}
            }
        }
    } }
}

/// The time until a patient is treated, against its limit. All figures are minutes.
pub struct TimeBar {
    /// The same figures in words, for screen readers.
    pub description: String,
    pub elapsed: u32,
    pub travel: u32,
    pub wait: u32,
    /// From the patient's turn to the start of the treatment.
    pub preparation: u32,
    pub limit: Option<u32>,
    /// The bar's full width. The bars of one list share it.
    pub scale: u32,
    /// Whether the treatment is the second choice.
    pub is_fallback: bool,
}

impl TimeBar {
    fn position(&self, minutes: u32) -> u32 {
        percent(minutes, self.scale).map_or(0, |percent| percent.min(100))
    }

    fn render_part(&self, class: &str, start: u32, minutes: u32) -> Html {
        let left = self.position(start);
        let width = self.position(start.saturating_add(minutes)) - left;

        html! {
            rect class=(class) x={ (left) "%" } width={ (width) "%" } height="28" rx="3" {}
            @if width >= LABELLED_PERCENT_MIN && class != "gone" {
                text.inv[class == "mark"] x={ (left + width / 2) "%" } y="19" {
                    (minutes) @if width >= 3 * LABELLED_PERCENT_MIN { " min" }
                }
            }
        }
    }
}

impl ToHtml for TimeBar {
    fn append_html_to(&self, output: &mut Output) {
        let arrival = self.elapsed.saturating_add(self.travel);

        output.push(html! { svg.timebar.fallback[self.is_fallback] role="img"
            aria-label=(self.description) {
            rect.track width="100%" height="28" rx="3" {}
            (self.render_part("gone", 0, self.elapsed))
            (self.render_part("mark", self.elapsed, self.travel))
            (self.render_part("queue", arrival, self.wait))
            (self.render_part("preparation", arrival.saturating_add(self.wait), self.preparation))
            @if let Some(limit) = self.limit {
                @let x = format!("{}%", self.position(limit));
                line.limit x1=(x) x2=(x) y1="-4" y2="32" {}
            }
        } });
    }
}
