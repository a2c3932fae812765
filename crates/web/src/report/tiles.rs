//! The headline figures, each compared with the previous period.

use super::View;
use super::values::{self, amount, bounded, count, main_value, p90};
use crate::request::context::RequestContext;
use crate::ui::{self, Tag};
use api::v1::{Figure, FigureCount, FigureKind};
use i18n::t;
use maud::{Html, html};

pub fn render(context: &RequestContext<'_>, view: &View, kinds: [FigureKind; 4]) -> Html {
    let find = |kind| view.report.figures.iter().find(|it| it.kind() == kind);

    html! { div.tiles { @for figure in kinds.into_iter().filter_map(find) {
        @let kind = figure.kind();
        @let url = view.filter.fields.clone().with("trend", values::code(kind)).to_url("report");
        @let title = html! { a href={ (url) "#trend" } { (values::title(context, kind)) } };
        @let value = bounded(context, figure, main_value(figure));
        @let change = ui::optional(change(context, figure, &view.report.previous));
        (ui::key_figure(title, value, change, base(context, figure)))
    } } }
}

/// Says what a figure counts.
fn base(context: &RequestContext<'_>, figure: &Figure) -> Html {
    let p90 = amount(context, figure.kind(), p90(figure));
    let number = count(context, figure.count);
    let all =
        figure.count.map(|it| t!(context, "web-report-patient-count", count = it.value, number));
    let shown = |it| (it != Some(FigureCount::default())).then(|| count(context, it));
    let waiting = shown(figure.waiting).map(|number| t!(context, "web-report-unfinished", number));
    let unserved = shown(figure.unserved).map(|number| t!(context, "web-report-unserved", number));
    let [all, waiting, unserved] = [all, waiting, unserved].map(ui::optional);

    html! {
        @if figure.at_least { (t!(context, "web-report-median-so-far")) }
        @else if figure.p90.is_some() { (t!(context, "web-report-median-and-p90", p90)) }
        @if figure.waiting.is_some() { (ui::meta(&[&all, &waiting, &unserved])) }
        @else if figure.total.is_some() { (values::fraction(context, figure)) }
        @else { (t!(context, "web-report-with-suspension")) }
    }
}

/// Renders the change since the previous period, as a warning if it is for the worse.
fn change(context: &RequestContext<'_>, figure: &Figure, previous: &[Figure]) -> Option<Tag> {
    let before = previous.iter().find(|it| it.kind == figure.kind)?;
    if figure.at_least || before.at_least {
        // A lower bound would pass for an improvement.
        return None;
    }

    let difference = main_value(figure)? - main_value(before)?;
    let number = values::number(context, difference.abs());
    if number == "0" {
        return Some(Tag::plain(t!(context, "web-report-unchanged")));
    }

    let size = match figure.percent {
        Some(_) if number == "1" => t!(context, "web-report-one-point").to_owned(),
        Some(_) => t!(context, "web-report-points", number),
        None => amount(context, figure.kind(), Some(difference.abs())),
    };
    let has_risen = difference > 0.0;
    let is_worse = has_risen != (figure.kind() == FigureKind::PathwaysInTime);
    let text = if has_risen {
        t!(context, "web-report-more", size)
    } else {
        t!(context, "web-report-less", size)
    };
    Some(if is_worse { Tag::warning(text) } else { Tag::plain(text) })
}
