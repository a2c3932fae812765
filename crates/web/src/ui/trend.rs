//! Charts of a figure and its 90th percentile. Positions are percentages, so that the labels keep
//! their size at any width.

use maud::{Html, ToHtml, html};

/// The dates that fit under a chart. A phone shows every other one.
const DATE_LABELS_MAX: usize = 8;

/// One period of a trend. A missing value leaves a gap.
pub struct TrendPoint {
    pub label: String,
    pub value: Option<f64>,
    pub upper: Option<f64>,
    /// Whether the true values may be higher. Such a point is marked `≥`.
    pub is_lower_bound: bool,
}

/// Renders the values as a solid line and the upper values as a dashed one. `format` adds the unit.
pub fn trend_chart(label: &str, points: &[TrendPoint], format: impl Fn(f64) -> String) -> Html {
    let upper: Vec<_> = points.iter().map(|point| point.upper).collect();
    let values: Vec<_> = points.iter().map(|point| point.value).collect();
    let top = axis_top(upper.iter().chain(&values).flatten().copied().fold(0.0, f64::max));
    let step = points.len().div_ceil(DATE_LABELS_MAX).max(1);
    let x = |index: usize| format!("{:.1}%", 100.0 * (index as f64 + 0.5) / points.len() as f64);
    let y = |value: f64| format!("{:.1}%", 100.0 - 100.0 * value / top);

    html! { div.trendplot { svg role="img" aria-label=(label) {
        @for level in [0.0, top / 2.0, top] {
            line.rule x2="100%" y1=(y(level)) y2=(y(level)) {}
            text.axis.finish dx="-8" dy="4" y=(y(level)) { (format(level)) }
        }
        g { @for (index, point) in points.iter().enumerate().step_by(step) {
            text.axis x=(x(index)) y="100%" dy="22" { (point.label) }
        } }
        @for (stroke, fill, series) in [("before", "axis", &upper), ("route", "mark", &values)] {
            @for (index, value) in series.iter().copied().enumerate() {
                @if let Some(value) = value {
                    circle.(fill) cx=(x(index)) cy=(y(value)) r="4" {}
                    @if points[index].is_lower_bound {
                        text.b x=(x(index)) y=(y(value)) dx="-12" dy="-2" { "≥" }
                    }
                    @if let Some(&Some(next)) = series.get(index + 1) {
                        line.(stroke) x1=(x(index)) y1=(y(value)) x2=(x(index + 1)) y2=(y(next)) {}
                    } @else if index + 1 == series.len() {
                        text.b x=(x(index)) y=(y(value)) dy="-12" { (format(value)) }
                    }
                }
            }
        }
    } } }
}

/// Rounds up to an even multiple of a power of ten, so that the middle of the axis is round too.
fn axis_top(most: f64) -> f64 {
    let half = (most / 2.0).max(1.0);
    let step = 10_f64.powf(half.log10().floor());
    2.0 * step * (half / step).ceil()
}

/// Renders a figure beside a bar, with a paler bar up to `upper`. `scale` fills the width.
pub fn range_bar(text: impl ToHtml, value: Option<f64>, upper: Option<f64>, scale: f64) -> Html {
    let width = |value: f64| format!("{:.0}%", 100.0 * value / scale.max(1.0));

    html! { span.meter.ranged {
        b.fig { (text) }
        svg aria-hidden="true" {
            @if let Some(upper) = upper { rect.pale width=(width(upper)) height="100%" rx="3" {} }
            @if let Some(value) = value { rect.mark width=(width(value)) height="100%" rx="3" {} }
        }
    } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axis_ends_at_a_round_number() {
        assert_eq!([0.0, 7.0, 100.0, 172.0].map(axis_top), [2.0, 8.0, 100.0, 180.0]);
    }
}
