//! The page that shows how a file was understood, and what its import does.

use super::rows::{self, Group};
use super::{ReviewForm, Sheet, questions};
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Icon, Notice};
use i18n::t;
use input::appointments::Review;
use input::table::Warnings;
use maud::{Html, html};

/// What a request did.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Review,
    /// Nothing, because the user confirmed rows that the page had not shown.
    Outdated,
    Imported,
}

pub(super) struct ReviewPage<'a> {
    pub context: &'a RequestContext<'a>,
    pub review: &'a Review,
    pub warnings: Warnings,
    pub form: &'a ReviewForm,
    pub step: Step,
}

impl ReviewPage<'_> {
    pub fn render(&self, fields: Fields) -> PageResult {
        let Self { context, review, form, .. } = *self;
        let booked = rows::count(review, Group::Booked);
        let title = if booked > 0 || self.step == Step::Imported {
            t!(context, "web-import-result-title")
        } else {
            t!(context, "web-import-preview-title")
        };

        let shown = form.show.filter(|group| rows::count(review, *group) > 0).unwrap_or(Group::All);
        let content = html! {
            // Enter submits a form with its first button, which must not book.
            button hidden { (t!(context, "web-import-apply-answers")) }
            (self.heading(title, booked))
            (self.notices(booked))
            div.split {
                (questions::mapping_card(context, review, self.warning_lines()))
                div.column {
                    (rows::totals(context, review, shown))
                    (questions::questions_card(context, review))
                    (rows::table_card(context, review, shown, form.from))
                }
            }
        };

        let form = ui::upload_form("import", fields.with("show", shown.code()), content);
        Page::new(title).layout("import").own_heading().render(context, form)
    }

    fn heading(&self, title: &str, booked: usize) -> Html {
        let context = self.context;
        let count = rows::count(self.review, Group::ToBook);
        let back = Sheet::Appointments.fields().to_url("import");
        let state = if booked == 0 { t!(context, "web-import-nothing-booked") } else { "" };

        let download = Button::submit(t!(context, "web-import-verdicts-download"));
        let more = html! {
            (download.icon(Icon::Save).value("download", 1))
            (Button::link(t!(context, "web-import-other-file"), &back).icon(Icon::Document))
        };
        let file_name = ui::optional(self.form.file_name.as_ref());
        let notify = t!(context, "web-import-notify");
        html! { div.heading {
            div.grow { h1 { (title) } (ui::meta(&[&file_name, &state])) }
            @if count > 0 {
                (ui::checkbox("notify", notify, self.form.notify.is_set()))
                (Button::submit(t!(context, "web-import-book", count))
                    .icon(Icon::Calendar).main().large().value("confirm", 1))
            } @else {
                (Button::link(t!(context, "web-import-finish"), &back).main_if(booked > 0))
            }
            (ui::action_menu(context, "import-more", more))
        } }
    }

    fn notices(&self, booked: usize) -> Html {
        let context = self.context;
        let open = rows::count(self.review, Group::Open);
        let invalid = rows::count(self.review, Group::Invalid);
        let imported = t!(context, "web-import-booked", count = booked);

        html! { @match self.step {
            Step::Review => {}
            Step::Outdated => (Notice::warning(t!(context, "web-import-outdated"))),
            Step::Imported if open + invalid == 0 => (Notice::success(imported)),
            Step::Imported => (Notice::warning(html! {
                (imported) " " (t!(context, "web-import-unresolved", count = open + invalid))
                @if open > 0 { " " (t!(context, "web-import-answer-here")) }
                @if invalid > 0 { " " (t!(context, "web-import-upload-again")) }
            })),
        } }
    }

    fn warning_lines(&self) -> Vec<String> {
        let texts = self.warnings.texts().into_iter();
        texts.map(|text| capitalize(&text.into_language(self.context.language))).collect()
    }
}
