//! The SVG plots: one typeface, axes with units, and a colour-blind-safe palette (Okabe and Ito,
//! 2008).

use super::state_name;
use crate::capacity::{Category, ExchangeMode, ModeResult, Scenario};
use plotters::coord::Shift;
use plotters::prelude::*;
use std::collections::BTreeSet;

const WIDTH: u32 = 960;
const HEIGHT: u32 = 480;
/// The height, in pixels, of each state's row in the bar chart.
const STATE_ROW_HEIGHT_PIXELS: u32 = 30;
const FONT: &str = "sans-serif";
const TEXT_COLOUR: RGBColor = RGBColor(40, 40, 40);
const GRID_COLOUR: RGBColor = RGBColor(225, 225, 225);

type PlotArea<'a> = DrawingArea<SVGBackend<'a>, Shift>;

/// Returns the colour of an exchange mode.
const fn colour(exchange: ExchangeMode) -> RGBColor {
    match exchange {
        ExchangeMode::Alone => RGBColor(213, 94, 0),
        ExchangeMode::Consent(300) => RGBColor(230, 159, 0),
        ExchangeMode::Consent(600) => RGBColor(0, 158, 115),
        ExchangeMode::Consent(_) => RGBColor(86, 180, 233),
        ExchangeMode::All => RGBColor(0, 114, 178),
    }
}

fn render_svg(
    height: u32,
    draw: impl FnOnce(&PlotArea<'_>) -> Result<(), String>,
) -> Result<String, String> {
    let mut text = String::new();
    {
        let area = SVGBackend::with_string(&mut text, (WIDTH, height)).into_drawing_area();
        area.fill(&WHITE).map_err(plot_error_message)?;
        draw(&area)?;
        area.present().map_err(plot_error_message)?;
    }
    Ok(text)
}

fn plot_error_message(error: impl std::fmt::Display) -> String {
    format!("a plot could not be drawn: {error}")
}

/// Returns the category to plot: beds, or visits if no bed was requested.
fn category_to_plot(results: &[ModeResult]) -> Category {
    let beds =
        results.iter().any(|result| result.counters.sum(Category::Bed, |_| true).requests > 0);
    if beds { Category::Bed } else { Category::Visit }
}

const fn category_label(category: Category) -> &'static str {
    match category {
        Category::Emergency => "emergencies",
        Category::Bed => "non-emergency bed requests",
        Category::Visit => "visit requests",
    }
}

/// Plots the daily number of patients without a timely, nearby place.
pub fn plot_days(scenario: &Scenario, results: &[ModeResult]) -> Result<String, String> {
    let category = category_to_plot(results);
    let days: Vec<u32> = (scenario.warm_up..scenario.days).collect();
    let max_count = results
        .iter()
        .flat_map(|result| days.iter().map(|day| result.counters.daily_counts(category, *day)[1]))
        .max()
        .unwrap_or(0)
        .max(1);
    let last = u32::try_from(days.len()).unwrap_or(u32::MAX);
    // If the plot covers only one day, there is no line to draw, so give its point a visible size.
    let point = if last == 1 { 4 } else { 0 };
    render_svg(HEIGHT, |area| {
        let title = format!("Without a timely, nearby place, by day: {}", category_label(category));
        let mut chart = ChartBuilder::on(area)
            .caption(title, (FONT, 20, &TEXT_COLOUR))
            .margin(14)
            .x_label_area_size(44)
            .y_label_area_size(64)
            .build_cartesian_2d(1..last.max(2), 0..max_count + max_count / 10 + 1)
            .map_err(plot_error_message)?;
        chart
            .configure_mesh()
            .x_desc("day")
            .y_desc("patients per day")
            .axis_desc_style((FONT, 15, &TEXT_COLOUR))
            .label_style((FONT, 13, &TEXT_COLOUR))
            .light_line_style(WHITE)
            .bold_line_style(GRID_COLOUR)
            .draw()
            .map_err(plot_error_message)?;
        for result in results {
            let ink = colour(result.exchange);
            let points = days
                .iter()
                .zip(1..)
                .map(|(day, shown)| (shown, result.counters.daily_counts(category, *day)[1]));
            let line = LineSeries::new(points, ink.stroke_width(2));
            chart
                .draw_series(line.point_size(point))
                .map_err(plot_error_message)?
                .label(result.exchange.to_string())
                .legend(move |(x, y)| PathElement::new([(x, y), (x + 18, y)], ink.stroke_width(3)));
        }
        chart
            .configure_series_labels()
            .position(SeriesLabelPosition::UpperLeft)
            .background_style(WHITE.mix(0.85))
            .border_style(GRID_COLOUR)
            .label_font((FONT, 14, &TEXT_COLOUR))
            .draw()
            .map_err(plot_error_message)
    })
}

/// Plots each state's share of patients without a timely, nearby place, without exchange and with
/// 60 % consent.
pub fn plot_states(results: &[ModeResult]) -> Result<String, String> {
    let category = category_to_plot(results);
    let shown = [ExchangeMode::Alone, ExchangeMode::Consent(600)];
    let shown: Vec<&ModeResult> = shown
        .iter()
        .filter_map(|mode| results.iter().find(|result| result.exchange == *mode))
        .collect();
    let groups = results.iter().flat_map(|result| result.counters.groups().keys());
    let states: BTreeSet<u8> =
        groups.filter(|group| group.category == category).map(|group| group.state).collect();
    let share = |result: &ModeResult, state: u8| {
        let counts = result.counters.sum(category, |group| group.state == state);
        100.0 * counts.unmet_count() as f64 / counts.requests.max(1) as f64
    };
    let mut states: Vec<u8> = states.into_iter().collect();
    states.sort_by(|result, other| {
        let of = |state| shown.first().map_or(0.0, |alone| share(alone, state));
        of(*other).total_cmp(&of(*result))
    });
    let count = u32::try_from(states.len()).unwrap_or(u32::MAX);
    render_svg(110 + STATE_ROW_HEIGHT_PIXELS * count, |area| {
        let title =
            format!("Without a timely, nearby place, by state: {}", category_label(category));
        let (legend, area) = area
            .titled(&title, (FONT, 20).into_font().color(&TEXT_COLOUR))
            .map_err(plot_error_message)?
            .split_vertically(26);
        let bar_end = |percent: f64| 200 + (percent * (f64::from(WIDTH) - 290.0) / 100.0) as i32;
        let text = (FONT, 14, &TEXT_COLOUR).into_text_style(&area);
        for (index, result) in shown.iter().enumerate() {
            let x = 200 + 150 * index as i32;
            let ink = colour(result.exchange).filled();
            legend
                .draw(&Rectangle::new([(x, 6), (x + 14, 18)], ink))
                .map_err(plot_error_message)?;
            let label = result.exchange.to_string();
            legend
                .draw(&Text::new(label, (x + 20, 5), text.clone()))
                .map_err(plot_error_message)?;
        }
        for (row, state) in states.iter().enumerate() {
            let y = 4 + row as i32 * STATE_ROW_HEIGHT_PIXELS as i32;
            area.draw(&Text::new(state_name(*state), (14, y + 5), text.clone()))
                .map_err(plot_error_message)?;
            for (index, result) in shown.iter().enumerate() {
                let percent = share(result, *state);
                let y = y + 12 * index as i32;
                let ink = colour(result.exchange).filled();
                let bar = [(200, y), (bar_end(percent), y + 10)];
                area.draw(&Rectangle::new(bar, ink)).map_err(plot_error_message)?;
                let small = (FONT, 11, &TEXT_COLOUR).into_text_style(&area);
                let label = Text::new(format!("{percent:.1} %"), (bar_end(percent) + 5, y), small);
                area.draw(&label).map_err(plot_error_message)?;
            }
        }
        Ok(())
    })
}

/// Plots the cumulative distribution of distances to the place.
pub fn plot_distances(results: &[ModeResult]) -> Result<String, String> {
    const DISTANCE_KM_MAX: u32 = 500;
    let category = category_to_plot(results);
    render_svg(HEIGHT, |area| {
        let title = format!("Straight-line distance to the place: {}", category_label(category));
        let mut chart = ChartBuilder::on(area)
            .caption(title, (FONT, 20, &TEXT_COLOUR))
            .margin(14)
            .x_label_area_size(44)
            .y_label_area_size(64)
            .build_cartesian_2d(0..DISTANCE_KM_MAX, 0.0..100.0)
            .map_err(plot_error_message)?;
        chart
            .configure_mesh()
            .x_desc("kilometres")
            .y_desc("% of requests within this distance")
            .axis_desc_style((FONT, 15, &TEXT_COLOUR))
            .label_style((FONT, 13, &TEXT_COLOUR))
            .light_line_style(WHITE)
            .bold_line_style(GRID_COLOUR)
            .draw()
            .map_err(plot_error_message)?;
        for result in results {
            let ink = colour(result.exchange);
            let counts = result.counters.sum(category, |_| true);
            let requests = counts.requests.max(1) as f64;
            let points: Vec<(u32, f64)> = counts
                .kilometres
                .cumulative()
                .filter(|(km, _)| *km <= DISTANCE_KM_MAX)
                .map(|(km, seen)| (km, 100.0 * seen as f64 / requests))
                .collect();
            chart
                .draw_series(LineSeries::new(points, ink.stroke_width(2)))
                .map_err(plot_error_message)?
                .label(result.exchange.to_string())
                .legend(move |(x, y)| PathElement::new([(x, y), (x + 18, y)], ink.stroke_width(3)));
        }
        chart
            .configure_series_labels()
            .position(SeriesLabelPosition::LowerRight)
            .background_style(WHITE.mix(0.85))
            .border_style(GRID_COLOUR)
            .label_font((FONT, 14, &TEXT_COLOUR))
            .draw()
            .map_err(plot_error_message)
    })
}
