//! Walks a tab's lines, and makes an entry of each patient with what the lines above say of them.

use super::caption::Caption;
use super::clinic::Clinic;
use super::columns::{Column, Row};
use super::layout::{Block, Layout, Table};
use super::marks::{NameKind, name_kind, split_name, withdraws};
use super::owners::OwnerText;
use super::patient;
use super::questions::{Asked, Unknown};
use super::review::{Line, Outcome};
use super::sections::{self, Section};
use super::times::has_time;
use crate::table::TableLine;
use crate::table::search::{is_total, report_open_quote};
use crate::values::date::split_time;
use calendar::LocalDate;
use i18n::{Texts, t};

/// Maximum number of cells of a subheading, such as `Fecha:`, the date, `Médico:` and the name.
const SUBHEADING_CELLS_MAX: usize = 4;

/// What clerks write to repeat the cell above.
const DITTO_MARKS: [&str; 5] = ["\"", "''", "“", "”", "〃"];

/// A line, or a patient of a line, that may be an appointment. The reader's steps fill it in.
pub(super) struct Entry<'a> {
    pub line: Line,
    pub cells: TableLine<'a>,
    pub row: Row<'a>,
    pub block: &'a Block,
    /// The remark that follows the name.
    pub name_remark: String,
    /// The subheading above it, if that may mean that it is no appointment.
    pub section: Option<String>,
    /// Whether the name's cell continues that of the line above.
    pub is_continuation: bool,
    pub date_text: DateText,
    pub owner_text: OwnerText,
    pub asked: Asked,
    pub date: Result<LocalDate, Unknown>,
    /// The staff number; 0 for any.
    pub practitioner: Result<u32, Unknown>,
    /// The service's resource name; empty for the only one.
    pub service: Result<String, Unknown>,
    /// The minute of the day.
    pub minute: Result<u32, Unknown>,
}

/// The text of an entry's date, and where it was found.
#[derive(Clone)]
pub(super) struct DateText {
    pub text: String,
    /// Whether the spreadsheet stored it as a date.
    pub is_cell: bool,
    /// Whether it comes from an earlier row, because this one's cell is empty.
    pub is_borrowed: bool,
    /// The year in the tab's name or in the last caption that has one.
    pub year: Option<i32>,
}

/// The state of the walk over one tab.
pub(super) struct Walk<'a, 'w> {
    clinic: &'w Clinic,
    tab: usize,
    entries: &'w mut Vec<Entry<'a>>,
    /// The lines that are not appointments, or cannot be read.
    others: &'w mut Vec<Line>,
    /// The date for a row that has none.
    date: DateText,
    /// The practitioner of the last subheading.
    subheading: OwnerText,
    /// The last practitioner in that column.
    practitioner_above: String,
    section: Section,
}

impl<'a, 'w> Walk<'a, 'w> {
    /// Starts at the top of a tab, given its name and titles.
    pub fn new(
        clinic: &'w Clinic,
        tab: usize,
        captions: &[Caption],
        entries: &'w mut Vec<Entry<'a>>,
        others: &'w mut Vec<Line>,
    ) -> Self {
        let date = DateText {
            text: captions.iter().filter_map(Caption::date).rev().take(1).collect(),
            year: captions.iter().filter_map(Caption::year).next_back(),
            is_cell: false,
            // A title's date may be that of printing, so it is doubtful beside a column of dates.
            is_borrowed: true,
        };
        let subheading = OwnerText::Tab;
        let section = Section::of_tab(captions);
        let practitioner_above = String::new();
        Self { clinic, tab, entries, others, date, subheading, practitioner_above, section }
    }

    pub fn add_table(&mut self, table: &Table<'a>, layout: &'a Layout) {
        for line in table.header {
            if has_time(line) && line.cells.iter().filter(|it| !it.is_empty()).count() > 2 {
                self.add_other(line, Outcome::Invalid, t!("import-visit-above-heading"));
            } else {
                self.add_other(line, Outcome::Heading, t!("import-visit-heading"));
            }
        }

        for line in table.lines {
            if is_total(line)
                || self.read_subheading(line, layout)
                || self.read_section(line, layout)
            {
                self.add_other(line, Outcome::Heading, t!("import-visit-heading"));
            } else {
                self.add_line(line, layout);
            }
        }
    }

    /// Accounts for the lines of a tab that is left out.
    pub fn skip_tab(&mut self, lines: &[TableLine<'_>]) {
        for line in lines {
            self.add_other(line, Outcome::Heading, t!("import-visit-in-skipped-tab"));
        }
    }

    fn add_other(&mut self, line: &TableLine<'_>, outcome: Outcome, why: impl Into<Texts<String>>) {
        let name =
            if outcome == Outcome::Heading { own_texts(line).join(" ") } else { String::new() };
        self.others.push(Line::new(self.tab, line.number, &name).decided(outcome, why));
    }

    /// Notes the day or the practitioner that a line announces. Returns whether it does.
    fn read_subheading(&mut self, line: &TableLine<'_>, layout: &Layout) -> bool {
        let texts = own_texts(line);
        let mut names = layout.blocks.iter().map(|block| line.text(block.names));
        let has_time_cell = |block: &Block| {
            let text = block.heading.index_of(Column::Time).map(|index| line.text(index));
            text.is_some_and(|text| text.len() <= 2 && !text.is_empty())
        };
        if texts.len() > SUBHEADING_CELLS_MAX
            || has_time(line)
            || layout.blocks.iter().any(has_time_cell)
            || !names.all(|name| name.is_empty() || Caption::new(&name).is_subheading())
        {
            return false;
        }

        let caption = Caption::new(&texts.join(" "));
        let owner = OwnerText::of_subheading(&caption, self.clinic);
        let date = caption.date();
        let is_subheading = owner.is_some() || date.is_some() || caption.year().is_some();
        self.date.year = caption.year().or(self.date.year);
        if let Some(text) = date {
            let is_cell = line.format(first_value(line)).is_date;
            self.date = DateText { text, is_cell, is_borrowed: false, year: self.date.year };
        }
        if let Some(owner) = owner {
            self.subheading = owner;
            self.practitioner_above.clear();
        }
        if is_subheading && withdraws(&texts.join(" ")) {
            self.section = Section::new(texts.join(" "));
        } else if is_subheading {
            self.section.add_subheading();
        }
        is_subheading
    }

    /// Notes a subheading that names neither a day nor a practitioner. Returns whether it is one.
    fn read_section(&mut self, line: &TableLine<'_>, layout: &Layout) -> bool {
        let is_own = |at: &usize| !line.format(*at).is_merged && !line.text(*at).is_empty();
        let [column] = Vec::from_iter((0..line.cells.len()).filter(is_own))[..] else {
            return false;
        };

        let is_title = !has_time(line) && sections::is_title(line, column, layout);
        if is_title {
            self.section = Section::new(line.text(column).into_owned());
        }
        is_title
    }

    fn add_line(&mut self, line: &TableLine<'a>, layout: &'a Layout) {
        let Some(first) = layout.blocks.first() else {
            return self.add_other(line, Outcome::Invalid, t!("import-visit-no-name-column"));
        };
        let mut swallowed = Vec::new();
        if report_open_quote(&first.heading, line, &mut |part, row| {
            swallowed.extend(row.err().map(|error| (part.number, error.texts())));
        }) {
            let line =
                |(number, why)| Line::new(self.tab, number, "").decided(Outcome::Invalid, why);
            return self.others.extend(swallowed.into_iter().map(line));
        }

        let is_filled = |index: &usize| !line.text(*index).is_empty();
        let mut blocks = Vec::from_iter(layout.blocks.iter().enumerate());
        blocks.retain(|(_, block)| is_filled(&block.names));
        let is_unclear = blocks.len() > 1 && layout.shared.iter().any(is_filled);
        if blocks.is_empty() {
            blocks.push((0, first));
        }

        for (index, block) in blocks {
            let mut place = Line::new(self.tab, line.number, &line.text(block.names));
            place.block = index;
            match block.heading.parse_row(line) {
                Ok(_) if is_unclear => {
                    self.others
                        .push(place.decided(Outcome::Invalid, t!("import-visit-shared-cell")));
                }
                Ok(row) => self.add_row(place, line, row, block),
                Err(error) => self.others.push(place.decided(Outcome::Invalid, error.texts())),
            }
        }
    }

    fn add_row(&mut self, mut line: Line, cells: &TableLine<'a>, row: Row<'a>, block: &'a Block) {
        // An unused slot can carry the date or the doctor of the rows below it.
        let date_text = self.date_of(&row, block);
        let owner_text = self.owner_of(&row, block);
        let section = self.section.add_row();

        let typed = patient::full_name(&row);
        let is_ditto = DITTO_MARKS.contains(&typed.as_str());
        let (name, name_remark) = split_name(&typed);
        let is_unused = match name_kind(&name) {
            _ if typed.is_empty() => !patient::has_details(&row),
            NameKind::SlotNote => !is_ditto,
            NameKind::Person | NameKind::Doubtful => false,
        };

        let skipped = if is_unused {
            Some(t!("import-visit-no-patient"))
        } else {
            let is_other = self.clinic.is_other_facility(row.get(Column::Clues));
            is_other.then_some(t!("import-visit-other-facility"))
        };
        if let Some(why) = skipped {
            return self.others.push(line.decided(Outcome::NotAppointment, why));
        }

        line.name = name;
        self.entries.push(Entry {
            line,
            cells: *cells,
            is_continuation: is_ditto || cells.format(block.names).is_merged,
            row,
            block,
            name_remark,
            section,
            date_text,
            owner_text,
            asked: block.asked.clone(),
            date: Err(Unknown::Open),
            practitioner: Err(Unknown::Open),
            service: Err(Unknown::Open),
            minute: Err(Unknown::Open),
        });
    }

    fn date_of(&mut self, row: &Row<'_>, block: &Block) -> DateText {
        let year = self.date.year;
        if let Some(text) = Caption::new(&block.label).date() {
            return DateText { text, year, is_cell: false, is_borrowed: false };
        }

        match split_time(row.get(Column::Date)).0 {
            text if DITTO_MARKS.contains(&text) || !row.has(Column::Date) => {
                DateText { is_borrowed: false, ..self.date.clone() }
            }
            "" => self.date.clone(),
            text => {
                let is_cell = row.format(Column::Date).is_date;
                self.date = DateText { text: text.to_owned(), is_cell, is_borrowed: true, year };
                DateText { is_borrowed: false, ..self.date.clone() }
            }
        }
    }

    fn owner_of(&mut self, row: &Row<'_>, block: &Block) -> OwnerText {
        let above = &mut self.practitioner_above;
        match row.get(Column::Practitioner) {
            "" if !above.is_empty() => OwnerText::Above(above.clone()),
            "" => OwnerText::of_label(&block.label, self.clinic).unwrap_or(self.subheading.clone()),
            text if DITTO_MARKS.contains(&text) => OwnerText::Cell(above.clone()),
            text => {
                text.clone_into(above);
                OwnerText::Cell(text.to_owned())
            }
        }
    }
}

/// Returns the values of a line, except those of merged cells that start above it.
pub(super) fn own_texts(line: &TableLine<'_>) -> Vec<String> {
    let own = (0..line.cells.len()).filter(|index| !line.format(*index).is_merged);
    own.map(|index| line.text(index).into_owned()).filter(|text| !text.is_empty()).collect()
}

fn first_value(line: &TableLine<'_>) -> usize {
    line.cells.iter().take_while(|cell| cell.is_empty()).count()
}
