//! `cupo booking compare`: compares a client's own list of bookings with the cluster.
//!
//! After a restore from backup, this finds acknowledged bookings that were lost.

use crate::commands::{CommandError, Context};
use api::names::{Name, last_segment};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{Commitment, CommitmentStatus, ErrorReason, LookUpRequestRequest};
use client::ClientError;
use errors::{Exit, Explain};
use i18n::{Language, Texts, t};
use input::files;
use input::table::{self, Column as _, LineErrors, TableError, Warnings};
use output::{Cell, Row, sheet, tables};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

/// Maximum size of the client's list of bookings, in bytes: about a million bookings.
const LIST_BYTES_MAX: usize = 256 << 20;

sheet! {
    /// A table row for a booking in the client's list that the cluster lacks or records
    /// differently.
    DIFFERENCE difference(listed: &ListedBooking, finding: Cell, status: Cell, place: Cell) {
        let name = listed.number.map(|number| Name::Booking(number).to_string());
        "name" t!("column-difference-name") => Cell::text(name.unwrap_or_default());
        "request_id" t!("column-difference-request-id") => Cell::text(&listed.request);
        "finding" t!("column-difference-finding") => finding;
        "listed_status" t!("column-difference-listed-status") => Cell::text(&listed.status_code);
        "status" t!("column-difference-status") => status;
        "listed_place" t!("column-difference-listed-place") => Cell::text(&listed.place);
        "place" t!("column-difference-place") => place;
    }
}

/// A booking in the client's list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ListedBooking {
    number: Option<u64>,
    request: String,
    status_code: String,
    place: String,
}

/// The result of looking up a booking in the cluster.
enum LookupResult {
    NotFound,
    /// The booking has ended, and the ledger has since removed it from its state.
    Evicted,
    Found(Box<Commitment>),
}

/// Looks up every listed booking and prints those that are missing or differ. Exits with 1 if there
/// are any.
///
/// # Errors
/// Fails if the file is not a valid list or the cluster does not respond.
pub async fn run(context: &Context, file: &Path) -> Result<Exit, CommandError> {
    let bytes = crate::commands::table_files::read_table_or_json(file, LIST_BYTES_MAX)?;
    let listed = context
        .with_warnings(|warnings| read(&bytes, warnings))
        .map_err(|problem| files::invalid_file_error(file, problem))?;
    let mut rows = Vec::new();
    for booking in &listed {
        let lookup = context.look_up(booking).await?;
        rows.extend(difference_row(booking, &lookup));
    }
    context.print_table(&DIFFERENCE, &rows)?;
    let listed = listed.len();
    let differing = rows.len();
    context.print_notice(t!("notice-bookings-differ", listed, differing));
    Ok(if rows.is_empty() { Exit::Success } else { Exit::Other })
}

impl Context {
    async fn look_up(&self, listed: &ListedBooking) -> Result<LookupResult, ClientError> {
        let number = match listed.number {
            Some(number) => Some(number),
            None => self.booking_for_request(&listed.request).await?,
        };
        let Some(number) = number else { return Ok(LookupResult::NotFound) };
        match self.get_commitment(&Name::Booking(number).to_string(), None).await {
            Ok(commitment) => Ok(LookupResult::Found(Box::new(commitment))),
            Err(error) => match error.reason() {
                Some(ErrorReason::UnknownCommitment) => Ok(LookupResult::NotFound),
                Some(ErrorReason::Forgotten) => Ok(LookupResult::Evicted),
                _ => Err(error),
            },
        }
    }

    /// Returns the booking that a request created, or `None` if the request is unknown or was
    /// rejected.
    async fn booking_for_request(&self, request: &str) -> Result<Option<u64>, ClientError> {
        let lookup = LookUpRequestRequest { request_id: request.to_owned(), sequence: 0 };
        match request!(self, read, BookingServiceClient::look_up_request, lookup) {
            Ok(response) => Ok(response.outcome.and_then(|outcome| outcome.commitment)),
            Err(error) if error.reason() == Some(ErrorReason::UnknownRequest) => Ok(None),
            Err(error) => Err(error),
        }
    }
}

/// Returns a table row if the listed booking is missing from the cluster or differs from the
/// cluster's record.
fn difference_row(listed: &ListedBooking, lookup: &LookupResult) -> Option<Row<DIFFERENCE>> {
    let mut status = Cell::Empty;
    let mut place = Cell::Empty;
    let finding = match lookup {
        LookupResult::NotFound => MISSING_LABEL,
        LookupResult::Evicted => {
            // The ledger evicts only bookings that have ended, so this one differs only if the
            // client's list shows it as still active.
            let live = ["held", "booked", "arrived"].contains(&listed.status_code.as_str());
            live.then_some(ENDED_LABEL)?
        }
        LookupResult::Found(commitment) => {
            let actual_status = tables::labels::commitment_status(commitment.status);
            let actual_place = Cell::text(&commitment.place);
            let differs = |listed_value: &str, cell: &Cell| {
                !listed_value.is_empty() && listed_value != cell.to_csv_field()
            };
            if !differs(&listed.status_code, &actual_status)
                && !differs(&listed.place, &actual_place)
            {
                return None;
            }
            status = actual_status;
            place = actual_place;
            DIFFERS_LABEL
        }
    };
    Some(difference(listed, finding, status, place))
}

const MISSING_LABEL: Cell = Cell::Label { code: "missing", names: t!("cli-missing") };
const ENDED_LABEL: Cell = Cell::Label { code: "ended", names: t!("cli-ended") };
const DIFFERS_LABEL: Cell = Cell::Label { code: "otherwise", names: t!("cli-differs") };

/// Parses a list of bookings from JSON, NDJSON, or a table with a heading row.
fn read(bytes: &[u8], warnings: &mut Warnings) -> Result<Vec<ListedBooking>, Texts<String>> {
    if !table::is_json(bytes) {
        return parse_table_rows(bytes, warnings);
    }
    let records = parse_json_records(&characters::decode(bytes))?;
    let mut keys: BTreeSet<_> = records.iter().flatten().map(|(key, _)| key.as_str()).collect();
    keys.retain(|key| {
        !ListColumn::is_output_only(key)
            && ListColumn::HEADINGS.iter().all(|(name, _)| name.0 != *key)
    });
    warnings.add_unread_columns(&keys.into_iter().map(String::from).collect::<Vec<_>>());
    let read = (1..).zip(records).map(|(index, record)| {
        let field = |key: &str| {
            record.iter().find(|(name, _)| name == key).map_or("", |(_, value)| value.trim())
        };
        ListedBooking::from_fields(field)
            .map_err(|texts| t!("cli-record-detail", at = index, detail = texts))
    });
    read.collect()
}

impl ListedBooking {
    fn from_fields<'a>(field: impl Fn(&'static str) -> &'a str) -> Result<Self, Texts<String>> {
        let name = [field("name"), field("id")].into_iter().find(|name| !name.is_empty());
        let number = name.map(|name| {
            last_segment(name)
                .parse()
                .map_err(|_| t!("cli-not-a-booking", name = format!("{name:?}")))
        });
        let request = field("request_id").to_owned();
        if number.is_none() && request.is_empty() {
            return Err(t!("cli-none-fields-name-id").into());
        }
        Ok(Self {
            number: number.transpose()?,
            request,
            status_code: status_code(field("status")),
            place: field("place").to_owned(),
        })
    }
}

/// Converts a status name in either language and any case to its code.
fn status_code(text: &str) -> String {
    let text = text.to_lowercase();
    let all = (1..=CommitmentStatus::Withdrawn.into()).map(tables::labels::commitment_status);
    let matches = |word: &Cell| {
        [Language::Es, Language::En].iter().any(|language| word.to_display_text(*language) == text)
    };
    all.into_iter().find(matches).map_or_else(|| text.clone(), |word| word.to_csv_field())
}

/// The key-value pairs of a JSON object.
type Record = Vec<(String, String)>;

fn parse_json_records(text: &str) -> Result<Vec<Record>, Texts<String>> {
    let invalid = |error: serde_json::Error| {
        t!("cli-json-invalid", line = error.line(), column = error.column(), error)
    };
    let mut records = Vec::new();
    for value in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        match value.map_err(invalid)? {
            Value::Array(values) => records.extend(values),
            value => records.push(value),
        }
    }
    let fields = records.into_iter().map(|record| match record {
        Value::Object(fields) => Ok(fields
            .into_iter()
            .map(|(key, value)| {
                let text = match value {
                    Value::Null => String::new(),
                    Value::String(text) => text,
                    // Data-frame libraries export an integer column that has missing values as
                    // floats, such as `12.0`.
                    other => other.to_string().trim_end_matches(".0").to_owned(),
                };
                (key, text)
            })
            .collect()),
        other => Err(t!("cli-not-a-json-object", other)),
    });
    fields.collect()
}

/// A column of the client's booking list that the comparison reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ListColumn(&'static str);

impl table::Column for ListColumn {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self("name"), &["name", "registro", "reserva"]),
        (Self("id"), &["id"]),
        (Self("request_id"), &["request_id", "solicitud"]),
        (Self("status"), &["status", "estatus"]),
        (Self("place"), &["place", "lugar"]),
    ];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self("name"), Self("id"), Self("request_id")]];

    fn output_columns() -> Vec<&'static str> {
        tables::COMMITMENT.columns().iter().map(|column| column.key).collect()
    }
}

fn parse_table_rows(
    bytes: &[u8],
    warnings: &mut Warnings,
) -> Result<Vec<ListedBooking>, Texts<String>> {
    let mut records = Vec::new();
    let mut errors = LineErrors::default();
    let read = table::read::<ListColumn>(bytes, |line, row| {
        let row = row.map_err(|invalid| invalid.texts());
        match row.and_then(|row| ListedBooking::from_fields(|key| row.get(ListColumn(key)))) {
            Ok(listed) => records.push(listed),
            Err(problem) => errors.add(line.number, problem),
        }
    });
    match read.map(|skipped| warnings.prepend(skipped)).and_then(|()| errors.into_result(records)) {
        // A client with no bookings has an empty list.
        Err(TableError::Empty) => {
            warnings.add(t!("cli-nothing-to-compare"));
            Ok(Vec::new())
        }
        read => read.map_err(|error| error.explain().cause),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<Vec<ListedBooking>, Texts<String>> {
        super::read(bytes, &mut Warnings::default())
    }

    #[test]
    fn unused_columns_warn_unless_cupo_printed_them() {
        for text in [
            "name,overdue,stauts\nbookings/1,false,booked\n",
            "\u{feff}[{\"name\":\"bookings/1\",\"overdue\":false,\"stauts\":\"booked\"}]",
        ] {
            let mut warnings = Warnings::default();
            super::read(text.as_bytes(), &mut warnings).expect("a valid list");
            assert!(warnings.texts()[0].en.contains(r#""stauts" are not read"#), "{warnings:?}");
        }
    }

    #[test]
    fn reads_every_output_format() {
        let expected = [
            ListedBooking {
                number: Some(12),
                status_code: "booked".into(),
                place: "facilities/A/slots/0-1".into(),
                ..ListedBooking::default()
            },
            ListedBooking { number: Some(13), ..ListedBooking::default() },
        ];
        let rows = [
            "name,status,place\nbookings/12,booked,facilities/A/slots/0-1\nholds/13,,\n",
            "\u{feff}id,place,status\r\n12,facilities/A/slots/0-1,Booked\r\n13,,\r\n",
            r#"[{"name":"bookings/12","status":"booked","place":"facilities/A/slots/0-1"},
                {"id":13.0,"status":null}]"#,
            "{\"name\":\"bookings/12\",\"status\":\"booked\",\
             \"place\":\"facilities/A/slots/0-1\"}\n\
             {\"id\":13}\n",
        ];
        for text in rows {
            assert_eq!(read(text.as_bytes()).as_deref(), Ok(&expected[..]), "{text}");
        }
        let request = read(b"request_id\n0190\n").expect("a request is enough");
        assert_eq!((request[0].number, request[0].request.as_str()), (None, "0190"));
        assert_eq!(read(b""), Ok(vec![]));
    }

    #[test]
    fn invalid_list_error_names_record_and_field() {
        let rows = [
            ("place\nhere\n", "no column `name`"),
            ("name,id\n,\nbed,\n", "\"bed\" is not a booking"),
            ("{\"place\":1}", "record 1: one of the fields name, id or request_id is required"),
            ("name\nbookings/1\nbed\ncot\n", "line 4: \"cot\" is not a booking"),
            ("[1]", "1 is not a JSON object"),
            ("{\"id\":", "EOF"),
        ];
        for (text, expected) in rows {
            let Texts { es: spanish, en: problem } =
                read(text.as_bytes()).expect_err("the list is invalid");
            assert_ne!(spanish, problem);
            assert!(problem.contains(expected), "{problem}");
        }
    }
}
