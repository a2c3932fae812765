//! The cards with a patient's latest studies, medicines and documents.

use super::{frame, line, studies};
use crate::limits::OVERVIEW_ROWS;
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, none_if_rejected};
use crate::ui::{self, Button, Card, Icon, Item, NextStep};
use api::Order as _;
use api::v1::{self, StudyStatus};
use i18n::{Message, t};
use maud::{ToHtml, html};
use output::tables::labels;
use prost::bytes::Bytes;

/// A card is absent if the user may not see its records.
pub struct Overview {
    pub studies: Option<Card>,
    pub medicines: Option<Card>,
    pub documents: Option<Card>,
    /// The study that needs attention first.
    pub next_step: Option<NextStep<'static>>,
}

impl Overview {
    /// Fetches the records of the patient of the request's case.
    pub async fn fetch(
        context: &RequestContext<'_>,
        id: &Bytes,
        is_covered: bool,
    ) -> Result<Self, PageError> {
        let consistency = linearizable();
        let person = reference_by_id(id);
        let studies =
            rpc!(context, Studies.list_studies(ListStudiesRequest { person, consistency }));
        let studies = none_if_rejected(studies)?.map(|it| it.studies);

        let person = reference_by_id(id);
        let lines = rpc!(context, Medicines.list_lines(ListLinesRequest { person, consistency }));
        let lines = none_if_rejected(lines)?.map(|it| it.lines);

        // A denied read of the index is journalled as an attempt, which this page must not cause.
        let mut documents = None;
        if is_covered {
            let person = reference_by_id(id);
            let index = rpc!(context, Documents.get_documents(GetDocumentsRequest { person }));
            documents = none_if_rejected(index)?.map(|it| it.documents);
        }

        Ok(Self {
            next_step: studies.iter().flatten().find_map(|it| next_step(context, it)),
            studies: studies.map(|all| {
                let rows = all.iter().rev().map(|it| studies::row(context, it, None));
                let texts = [t!("web-care-studies"), t!("web-care-no-studies")];
                card(context, "studies", texts, rows.collect())
            }),
            medicines: lines.map(|mut all| {
                all.order_by_key(line::is_open);
                let rows = all.iter().rev().filter_map(|it| line_row(context, it));
                let texts = [t!("web-care-medicines"), t!("web-care-no-lines")];
                card(context, "medicines", texts, rows.collect())
            }),
            documents: documents.map(|mut all| {
                all.order_by(|one, other| other.date.cmp(&one.date));
                let rows = all.iter().map(|it| document_row(context, it));
                let texts = [t!("web-care-documents"), t!("web-patient-no-documents")];
                card(context, "documents", texts, rows.collect())
            }),
        })
    }
}

/// Creates a card with the first rows of the list `page`, and a link to that list.
fn card(
    context: &RequestContext<'_>,
    page: &str,
    [title, empty]: [Message; 2],
    mut rows: Vec<Item>,
) -> Card {
    let title = context.translate(title);
    let label = html! {
        @if rows.len() > OVERVIEW_ROWS { (t!(context, "web-patient-see-all", count = rows.len())) }
        @else { (t!(context, "web-patient-see-or-add")) }
        span.sr { ": " (title) }
    };
    let link = Button::link(label, frame::query(context).to_url(page)).quiet();
    let card = Card::new(title).aside(link);
    if rows.is_empty() {
        return card.body(html! { p.soft { (context.translate(empty)) } });
    }

    rows.truncate(OVERVIEW_ROWS);
    card.list(rows)
}

fn line_row(context: &RequestContext<'_>, line: &v1::Line) -> Option<Item> {
    let url = frame::query_for(context, &line.name).to_url("line");
    let item = Item::link(&line.medicine.as_ref()?.description, url);
    Some(item.lead(ui::disc(Icon::Pill)).status(line::status(context, line)))
}

fn document_row(context: &RequestContext<'_>, document: &v1::Document) -> Item {
    let date = ui::optional(context.format_iso_day(&document.date));
    let custodian = ui::optional(document.custodian.as_ref().map(|it| &it.display_name));
    let kind = context.cell_title(labels::document_kind(document.kind));
    Item::new(kind).lead(Icon::Document).meta(&[&date]).meta(&[&custodian])
}

fn next_step(context: &RequestContext<'_>, study: &v1::Study) -> Option<NextStep<'static>> {
    let is_ours = super::parts::is_own(context, &study.orderer);
    let title = match study.status() {
        _ if study.needs_rebooking => t!(context, "web-patient-next-rebook"),
        StudyStatus::ResultReady if is_ours => t!(context, "web-patient-next-result"),
        _ => return None,
    };

    let url = frame::query_for(context, &study.name).to_url("study");
    let action = Button::link(t!(context, "web-care-see-study"), url).main().large().to_html();
    Some(NextStep { turn: t!(context, "web-patient-next-step"), title, detail: html! {}, action })
}
