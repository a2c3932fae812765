//! Two patients side by side, with the question whether they are one.

use super::field_value;
use crate::components::{patients, places};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::error::Required;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Icon, Notice, Tag};
use api::v1::patient_comparison::{Agreement, Reason, Verdict};
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use input::normalize::normalize;
use maud::{Html, ToHtml, html};

/// One of the two records.
struct Side<'a> {
    patient: &'a v1::PatientMatch,
    details: &'a v1::PersonDetails,
    /// The latest first; `None` if they could not be read.
    visits: Option<Vec<v1::Commitment>>,
}

/// Returns a few words on why two patients may be one.
pub fn reason_label(context: &RequestContext<'_>, reason: Reason) -> Option<&'static str> {
    Some(context.translate(match reason {
        Reason::Unspecified => return None,
        Reason::PossibleTwins => t!("web-duplicates-reason-twins"),
        Reason::PossibleRelative => t!("web-duplicates-reason-relative"),
        Reason::Namesakes => t!("web-duplicates-reason-namesakes"),
        Reason::SameChartNumber => t!("web-duplicates-reason-chart"),
        Reason::SameNss => t!("web-duplicates-reason-nss"),
        Reason::SimilarBirthDate => t!("web-duplicates-reason-birth-date"),
        Reason::ReorderedName => t!("web-duplicates-reason-reordered"),
        Reason::ShorterName => t!("web-duplicates-reason-shorter"),
        Reason::SimilarName => t!("web-duplicates-reason-similar"),
        Reason::SameName => t!("web-duplicates-reason-same"),
    }))
}

/// Renders the comparison and its two answers, which post `hidden` and the patients to the queue.
pub async fn render(
    context: &RequestContext<'_>,
    pair: &v1::PatientPair,
    hidden: Fields,
    heading_end: Html,
) -> Result<Html, PageError> {
    let comparison = pair.comparison.required("comparison")?;
    let (survivor, duplicate) = futures::join!(
        Side::fetch(context, pair.survivor.as_ref().required("survivor")?),
        Side::fetch(context, pair.duplicate.as_ref().required("duplicate")?),
    );
    let sides = [survivor?, duplicate?];
    let hidden = hidden
        .with("into", field_value(&sides[0].patient.person)?)
        .with("duplicate", field_value(&sides[1].patient.person)?)
        .with_some("marked", pair.marked_different.then_some(1));
    let zone = context.facility(&context.caller.facility).await?.time_zone;
    let title = t!(context, "web-duplicates-question");

    Ok(html! { article.card id="pair" {
        div.pad.stack {
            div.row.wrap { h2.big.grow { (title) } (heading_end) }
            (ui::optional(warning(context, pair, &comparison)))
        }
        table.pair aria-label=(title) {
            thead { tr {
                th scope="col" { span.sr { (t!(context, "web-duplicates-field")) } }
                th scope="col" { (t!(context, "web-duplicates-record-a")) }
                th scope="col" { (t!(context, "web-duplicates-record-b")) }
                th scope="col" { span.sr { (t!(context, "web-duplicates-comparison")) } }
            } }
            tbody {
                (compared_rows(context, &sides, &comparison))
                (visit_rows(context, &sides, &zone))
            }
        }
        (ui::form(super::queue::PAGE, hidden, answers(context, pair, &comparison)))
    } })
}

impl<'a> Side<'a> {
    async fn fetch(
        context: &RequestContext<'_>,
        patient: &'a v1::PatientMatch,
    ) -> Result<Self, PageError> {
        let profile = context.fetch_profile(&patient.person, true).await;
        let profile = context.optional(t!("web-unavailable-visits"), profile).flatten();
        let details = patient.details.as_ref().required("details")?;
        Ok(Self { patient, details, visits: profile.map(|it| it.visits) })
    }
}

fn warning(
    context: &RequestContext<'_>,
    pair: &v1::PatientPair,
    comparison: &v1::PatientComparison,
) -> Option<Notice> {
    let (title, advice) = match comparison.reason() {
        _ if pair.marked_different => {
            (t!("web-duplicates-marked"), t!("web-duplicates-check-advice"))
        }
        _ if comparison.verdict() == Verdict::Different => {
            (t!("web-duplicates-unlike"), t!("web-duplicates-check-advice"))
        }
        Reason::PossibleTwins => (t!("web-duplicates-twins"), t!("web-duplicates-twins-advice")),
        Reason::PossibleRelative => {
            (t!("web-duplicates-relative"), t!("web-duplicates-relative-advice"))
        }
        Reason::Namesakes => {
            (t!("web-duplicates-namesakes"), t!("web-duplicates-namesakes-advice"))
        }
        _ => return None,
    };
    Some(Notice::warning(context.translate(title)).advice(context.translate(advice)))
}

fn compared_rows(
    context: &RequestContext<'_>,
    sides: &[Side<'_>; 2],
    comparison: &v1::PatientComparison,
) -> Html {
    let row = |label, agreement: Agreement, value: &dyn Fn(&Side<'_>) -> Option<Html>| {
        let [first, second] = sides.each_ref().map(value);
        let tag = agreement_tag(context, agreement, [first.is_some(), second.is_some()]);
        let cell = |value: Option<Html>| {
            value
                .unwrap_or_else(|| html! { span.soft { (t!(context, "web-duplicates-no-value")) } })
        };
        let differs = matches!(agreement, Agreement::Similar | Agreement::Different);
        html! { tr.differs[differs] {
            th scope="row" { (context.translate(label)) }
            td { (cell(first)) } td { (cell(second)) } td { (ui::optional(tag)) }
        } }
    };
    let text = |text: &str| (!text.is_empty()).then(|| text.to_html());

    html! {
        (row(t!("web-duplicates-name"), comparison.full_name(), &|side| {
            Some(marked_name(side, sides))
        }))
        (row(t!("web-duplicates-born"), comparison.birth_date(), &|side| born(context, side)))
        (row(t!("web-desk-sex"), comparison.sex(), &|side| {
            patients::sex(context, side.details.sex()).map(|it| capitalize(it).to_html())
        }))
        (row(t!("web-duplicates-phone"), comparison.phone(), &|side| {
            let phone = patients::phone(context, side.patient);
            text(&side.details.phone).map(|_| ui::telephone(&phone))
        }))
        (row(t!("web-patient-curp"), comparison.curp(), &|side| {
            side.patient.has_curp.then(|| t!(context, "web-duplicates-has-curp").to_html())
        }))
        (row(t!("web-patient-chart"), comparison.chart_number(), &|side| {
            text(&side.details.chart_numbers.join(", "))
        }))
        (row(t!("web-duplicates-coverage"), Agreement::Unspecified, &|side| {
            coverage(context, side)
        }))
        @if sides.iter().any(|side| !side.details.nss.is_empty()) {
            (row(t!("web-patient-nss"), comparison.nss(), &|side| text(&side.details.nss)))
        }
    }
}

fn agreement_tag(
    context: &RequestContext<'_>,
    agreement: Agreement,
    known: [bool; 2],
) -> Option<Tag> {
    Some(match (agreement, known) {
        (Agreement::Equal, _) => Tag::good(t!(context, "web-duplicates-agrees")).icon(Icon::Ok),
        (Agreement::Similar, _) => Tag::plain(t!(context, "web-duplicates-similar")),
        (Agreement::Different, _) => {
            Tag::warning(t!(context, "web-duplicates-differs")).icon(Icon::Close)
        }
        (_, [false, true]) => Tag::plain(t!(context, "web-duplicates-missing-a")),
        (_, [true, false]) => Tag::plain(t!(context, "web-duplicates-missing-b")),
        _ => return None,
    })
}

/// Renders a name, and highlights the words that only one record has.
fn marked_name(side: &Side<'_>, sides: &[Side<'_>; 2]) -> Html {
    let is_shared = |word: &str| {
        let has = |it: &Side<'_>| {
            it.details.full_name.split(' ').any(|own| normalize(own) == normalize(word))
        };
        sides.iter().all(has)
    };

    html! { @for word in side.details.full_name.split(' ') {
        @if is_shared(word) { (word) } @else { mark { (word) } } " "
    } }
}

fn born(context: &RequestContext<'_>, side: &Side<'_>) -> Option<Html> {
    let date = patients::birth_date(context, side.details)?;
    let summary = v1::CaseSummary { age_years: side.patient.age_years, ..Default::default() };
    Some(html! { (date) " (" (context.age_and_sex(&summary)) ")" })
}

/// Says whether the caller's institution covers a patient. Without a CURP, nobody knows.
fn coverage(context: &RequestContext<'_>, side: &Side<'_>) -> Option<Html> {
    let own = places::institution_label(&context.caller.institution_code);
    side.patient.has_curp.then(|| {
        html! {
            @if side.patient.covered { (own) } @else { (t!(context, "web-duplicates-elsewhere")) }
        }
    })
}

fn visit_rows(context: &RequestContext<'_>, sides: &[Side<'_>; 2], zone: &str) -> Html {
    let when = |visit: &v1::Commitment| visit.slot_start_time.map(|it| context.date_time(it, zone));
    let attended = |visits: &[v1::Commitment]| {
        let all: Vec<_> = visits.iter().filter(|it| it.status() == Status::Fulfilled).collect();
        html! {
            (t!(context, "web-duplicates-visit-count", count = all.len()))
            @if let Some(time) = all.first().and_then(|it| when(it)) {
                small { (t!(context, "web-duplicates-last-visit", time)) }
            }
        }
    };
    let next = |visits: &[v1::Commitment]| {
        let next =
            visits.iter().rfind(|it| matches!(it.status(), Status::Booked | Status::Arrived));
        html! {
            @if let Some(time) = next.and_then(when) { (time) }
            @else { span.soft { (t!(context, "web-duplicates-no-visit")) } }
        }
    };

    let row = |label, cell: &dyn Fn(&[v1::Commitment]) -> Html| {
        html! { tr {
            th scope="row" { (context.translate(label)) }
            @for side in sides { td { (ui::optional(side.visits.as_deref().map(cell))) } }
            td {}
        } }
    };
    html! {
        (row(t!("web-duplicates-visits"), &attended))
        (row(t!("web-duplicates-next-visit"), &next))
    }
}

/// Renders both answers. The filled one is the likelier.
fn answers(
    context: &RequestContext<'_>,
    pair: &v1::PatientPair,
    comparison: &v1::PatientComparison,
) -> Html {
    let has_two_curps = comparison.curp() == Agreement::Different;
    let may_be_two = pair.marked_different
        || matches!(
            comparison.reason(),
            Reason::Unspecified
                | Reason::PossibleTwins
                | Reason::PossibleRelative
                | Reason::Namesakes
        );
    let button =
        |label, icon, answer| Button::submit(label).icon(icon).value("answer", answer).large();

    html! { div.foot.pair-answers {
        div.stack.tight {
            (button(t!(context, "web-duplicates-same"), Icon::User, "same")
                .main_if(!may_be_two && !has_two_curps).disabled(has_two_curps))
            small {
                @if has_two_curps { (t!(context, "web-duplicates-two-curps")) }
                @else { (t!(context, "web-duplicates-same-effect")) }
            }
        }
        div.stack.tight {
            (button(t!(context, "web-duplicates-different"), Icon::People, "different")
                .main_if(may_be_two || has_two_curps))
            small { (t!(context, "web-duplicates-different-effect")) }
        }
    } }
}
