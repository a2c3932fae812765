//! The curve of occupancy over time. Only the line stretches with the page; the labels are placed
//! in percentages, so that they keep the size of the text around them.

use crate::components::datetime::{self, DAY_SECONDS};
use crate::components::map::percent_text;
use crate::request::context::RequestContext;
use crate::ui::Card;
use api::v1;
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};
use std::fmt::Write;

/// The time that a chart covers, up to now.
#[derive(Clone, Copy)]
pub enum Period {
    /// 24 hours.
    Day,
    /// Eight weeks.
    Weeks,
}

impl Period {
    /// Returns the period's length and the longest gap between samples that the chart still
    /// connects with a line, both in seconds.
    const fn span_and_max_gap(self) -> (u64, u64) {
        match self {
            Self::Day => (DAY_SECONDS, 3_600),
            Self::Weeks => (56 * DAY_SECONDS, 2 * DAY_SECONDS),
        }
    }
}

/// A point on the chart: a time in seconds, and the occupancy at that time in percent.
type Point = (u64, f64);

/// Returns a chart in its card.
pub fn card(context: &RequestContext<'_>, period: Period, samples: &[v1::OccupancySample]) -> Card {
    let point = |sample: &v1::OccupancySample| {
        let beds = sample.beds.filter(|beds| beds.reporting > 0)?;
        let free = f64::from(beds.free) / f64::from(beds.reporting);
        Some((datetime::moment(sample.time?).seconds(), 100.0 * (1.0 - free)))
    };
    let points: Vec<Point> = samples.iter().filter_map(point).collect();

    let card = match period {
        Period::Day => Card::new(t!(context, "web-operator-last-day")).live("day"),
        Period::Weeks => Card::new(t!(context, "web-operator-last-weeks")).live("weeks"),
    };
    if points.len() < 2 {
        return card.body(t!(context, "web-operator-no-history"));
    }
    card.part(plot(context, period, &points))
}

fn plot(context: &RequestContext<'_>, period: Period, points: &[Point]) -> Html {
    let (length, gap) = period.span_and_max_gap();
    let now = context.now.seconds();
    let values = points.iter().map(|(_, percent)| percent.round() as u32);
    let least = values.clone().min().unwrap_or(0);
    let most = values.max().unwrap_or(0);
    let [bottom, top] = vertical_axis_range(least, most);
    let x = |time: u64| 100.0 - 100.0 * now.saturating_sub(time).min(length) as f64 / length as f64;
    let y = |percent: f64| 100.0 * (f64::from(top) - percent) / f64::from(top - bottom);

    let mut line = String::new();
    let mut shade = String::new();
    for run in points.chunk_by(|before, after| after.0 <= before.0 + gap) {
        let mut path = String::new();
        for (time, percent) in run {
            let _ = write!(path, "{:.1} {:.1} ", x(*time), y(*percent));
        }
        let _ = write!(line, "M{path}h0");
        let _ = write!(shade, "M{:.1} 100 {path}V100z", x(run[0].0));
    }

    let (time, last) = points[points.len() - 1];
    let last_text = percent_text(Some(last.round() as u32));
    let share = |value: f64| format!("{value:.1}%");
    let summary = t!(context, "web-operator-chart", least, most, last = last_text);
    html! {
        div.plot { svg role="img" aria-label=(summary) {
            @for level in [bottom, bottom.midpoint(top), top] {
                @let height = share(y(level.into()));
                line.rule x2="100%" y1=(height) y2=(height) {}
                text.axis.finish dx="-0.5em" y=(height) { (percent_text(Some(level))) }
            }
            @for (time, label) in time_axis_ticks(context, period) {
                text.axis x=(share(x(time))) y="100%" dy="1.1em" { (label) }
            }
            svg viewBox="0 0 100 100" preserveAspectRatio="none" {
                path.area d=(shade) {}
                path.curve d=(line) {}
            }
            circle.solid cx=(share(x(time))) cy=(share(y(last))) r="6" {}
            text.start.b x="100%" dx="0.6em" y=(share(y(last))) { (last_text) }
        } }
    }
}

/// Returns the lowest and highest value of the vertical axis. Both, and their midpoint, are
/// multiples of five.
fn vertical_axis_range(least: u32, most: u32) -> [u32; 2] {
    let bottom = least / 5 * 5;
    let span = (most - bottom).div_ceil(10).max(1) * 10;
    let top = (bottom + span).min(100);
    [top - span, top]
}

/// Returns the labelled times: every sixth hour or every second week, and now.
fn time_axis_ticks(context: &RequestContext<'_>, period: Period) -> Vec<(u64, String)> {
    let now = context.now.seconds();
    let step = period.span_and_max_gap().0 / 4;
    let newest = match period {
        // Keep the last tick far enough from the end to leave room for the "now" label.
        Period::Day => now.saturating_sub(step * 3 / 4) / step * step,
        Period::Weeks => now.saturating_sub(step),
    };
    let label = |seconds| match period {
        Period::Day => {
            let local = datetime::zone("").to_local(Moment::from_seconds(seconds));
            datetime::format_time_of_day(local.time.second_of_day() / 60)
        }
        Period::Weeks => {
            t!(context, "web-operator-weeks-ago", weeks = (now - seconds) / (7 * DAY_SECONDS))
        }
    };

    let times = (0..4).map(|index| newest.saturating_sub(index * step));
    let earlier = times.filter(|time| time + 4 * step >= now).map(|time| (time, label(time)));
    earlier.chain([(now, t!(context, "web-operator-now").to_owned())]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axis_covers_values_and_is_capped_at_100() {
        assert_eq!(vertical_axis_range(71, 77), [70, 80]);
        for most in 0..=100 {
            for least in 0..=most {
                let [bottom, top] = vertical_axis_range(least, most);
                assert!(bottom <= least && most <= top && bottom < top && top <= 100);
            }
        }
    }
}
