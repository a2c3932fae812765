//! `cupo booking compare`: compares a client's own list of bookings with the cluster.
//!
//! After a restore from backup, this finds acknowledged bookings that were lost.

use crate::commands::{Context, Failure};
use crate::messages::Notice;
use client::ClientError;
use errors::Exit;
use errors::Explain;
use i18n::t;
use i18n::{Language, Texts};
use input::files;
use input::table::{self, Column as _, Faults, TableError, Warnings};
use output::sheet;
use output::tables;
use output::{Cell, Row};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{Commitment, CommitmentStatus, ErrorReason, LookUpRequestRequest};

/// Maximum size of a list, in bytes: about a million bookings.
const LIST_BYTES_MAX: usize = 256 << 20;

sheet! {
    /// A booking that is missing or differs from the list.
    DIFFERENCE difference(listed: &Listed, finding: Cell, status: Cell, place: Cell) {
        let name = listed.number.map(|number| format!("bookings/{number}"));
        "name" t!("column-difference-name") => Cell::text(name.unwrap_or_default());
        "request_id" t!("column-difference-request-id") => Cell::text(&listed.request);
        "finding" t!("column-difference-finding") => finding;
        "listed_status" t!("column-difference-listed-status") => Cell::text(&listed.status);
        "status" t!("column-difference-status") => status;
        "listed_place" t!("column-difference-listed-place") => Cell::text(&listed.place);
        "place" t!("column-difference-place") => place;
    }
}

/// A booking in the client's list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Listed {
    number: Option<u64>,
    request: String,
    status: String,
    place: String,
}

/// The result of looking up a booking in the cluster.
enum Known {
    Nothing,
    /// The booking ended and has been evicted.
    Forgotten,
    There(Box<Commitment>),
}

/// Looks up every listed booking and prints those that are missing or differ. Exits with 1 if there
/// are any.
///
/// # Errors
/// Fails if the file is not a valid list or the cluster does not respond.
pub async fn run(context: &Context, file: &Path) -> Result<Exit, Failure> {
    let bytes = crate::commands::table_files::list(file, LIST_BYTES_MAX)?;
    let listed = context.with_warnings(|warnings| read(&bytes, warnings));
    let listed = listed.map_err(|problem| files::wrong(file, problem))?;
    let mut rows = Vec::new();
    for one in &listed {
        let known = context.look_up(one).await?;
        rows.extend(differing(one, &known));
    }
    context.records(&DIFFERENCE, &rows)?;
    let (listed, differing) = (listed.len(), rows.len());
    Notice::Compared { listed, differing }.tell(context.language);
    Ok(if rows.is_empty() { Exit::Done } else { Exit::Other })
}

impl Context {
    async fn look_up(&self, listed: &Listed) -> Result<Known, ClientError> {
        let number = match listed.number {
            Some(number) => Some(number),
            None => self.answered(&listed.request).await?,
        };
        let Some(number) = number else { return Ok(Known::Nothing) };
        match self.commitment(&format!("bookings/{number}"), None).await {
            Ok(found) => Ok(Known::There(Box::new(found))),
            Err(error) => match error.reason() {
                Some(ErrorReason::UnknownCommitment) => Ok(Known::Nothing),
                Some(ErrorReason::Forgotten) => Ok(Known::Forgotten),
                _ => Err(error),
            },
        }
    }

    /// Returns the booking that a request created, or `None` if the request is unknown or was
    /// rejected.
    async fn answered(&self, request: &str) -> Result<Option<u64>, ClientError> {
        let look = LookUpRequestRequest { request_id: request.to_owned(), sequence: 0 };
        match asked!(self, read, BookingServiceClient::look_up_request, look) {
            Ok(answer) => Ok(answer.outcome.and_then(|outcome| outcome.commitment)),
            Err(error) if error.reason() == Some(ErrorReason::UnknownRequest) => Ok(None),
            Err(error) => Err(error),
        }
    }
}

/// Returns a row if the booking is missing or differs.
fn differing(listed: &Listed, known: &Known) -> Option<Row<DIFFERENCE>> {
    let (mut status, mut place) = (Cell::Nothing, Cell::Nothing);
    let finding = match known {
        Known::Nothing => MISSING,
        Known::Forgotten => {
            // There is no difference if the list also shows it as ended.
            let live = ["held", "booked", "arrived"].contains(&listed.status.as_str());
            live.then_some(ENDED)?
        }
        Known::There(found) => {
            let (stands, at) =
                (tables::words::commitment_status(found.status), Cell::text(&found.place));
            let differs = |own: &str, cell: &Cell| !own.is_empty() && own != cell.field();
            (differs(&listed.status, &stands) || differs(&listed.place, &at)).then_some(())?;
            (status, place) = (stands, at);
            OTHERWISE
        }
    };
    Some(difference(listed, finding, status, place))
}

const MISSING: Cell = Cell::Word { code: "missing", names: t!("cli-missing") };
const ENDED: Cell = Cell::Word { code: "ended", names: t!("cli-ended") };
const OTHERWISE: Cell = Cell::Word { code: "otherwise", names: t!("cli-stands-otherwise") };

/// Parses a list of bookings from JSON, NDJSON, or a table with a heading row.
fn read(bytes: &[u8], warnings: &mut Warnings) -> Result<Vec<Listed>, Texts<String>> {
    if !table::encoding::is_json(bytes) {
        return rows(bytes, warnings);
    }
    let records = json(&table::encoding::text(bytes))?;
    let mut keys: BTreeSet<_> = records.iter().flatten().map(|(key, _)| key.as_str()).collect();
    keys.retain(|key| {
        !Key::is_informational(key) && Key::HEADINGS.iter().all(|(known, _)| known.0 != *key)
    });
    warnings.unread_columns(&keys.into_iter().map(String::from).collect::<Vec<_>>());
    let read = (1..).zip(records).map(|(at, record)| {
        let field = |key: &str| {
            record.iter().find(|(known, _)| known == key).map_or("", |(_, value)| value.trim())
        };
        Listed::of(field).map_err(|texts| t!("cli-record-detail", at, detail = texts))
    });
    read.collect()
}

impl Listed {
    fn of<'a>(field: impl Fn(&'static str) -> &'a str) -> Result<Self, Texts<String>> {
        let name = [field("name"), field("id")].into_iter().find(|name| !name.is_empty());
        let number = name.map(|name| {
            wire::names::code(name)
                .parse()
                .map_err(|_| t!("cli-no-booking", name = format!("{name:?}")))
        });
        let [request, place] = ["request_id", "place"].map(|key| field(key).to_owned());
        if number.is_none() && request.is_empty() {
            return Err(t!("cli-none-fields-name-id").into());
        }
        Ok(Self { number: number.transpose()?, request, status: status(field("status")), place })
    }
}

/// Converts a status name in either language and any case to its code.
fn status(text: &str) -> String {
    let text = text.to_lowercase();
    let all = (1..=CommitmentStatus::Withdrawn.into()).map(tables::words::commitment_status);
    let is_it =
        |word: &Cell| [Language::Es, Language::En].iter().any(|one| word.human(*one) == text);
    all.into_iter().find(is_it).map_or_else(|| text.clone(), |word| word.field())
}

/// The key-value pairs of a JSON object.
type Record = Vec<(String, String)>;

fn json(text: &str) -> Result<Vec<Record>, Texts<String>> {
    let broken = |error: serde_json::Error| {
        t!("cli-json-invalid", line = error.line(), column = error.column(), error)
    };
    let mut records = Vec::new();
    for value in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        match value.map_err(broken)? {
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
                    // Data frames export a column of numbers with gaps as `12.0`.
                    other => other.to_string().trim_end_matches(".0").to_owned(),
                };
                (key, text)
            })
            .collect()),
        other => Err(t!("cli-no-record", other)),
    });
    fields.collect()
}

/// A column of the list that the comparison uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Key(&'static str);

impl table::Column for Key {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self("name"), &["name", "registro", "reserva"]),
        (Self("id"), &["id"]),
        (Self("request_id"), &["request_id", "solicitud"]),
        (Self("status"), &["status", "estatus"]),
        (Self("place"), &["place", "lugar"]),
    ];
    const NEEDED: &'static [&'static [Self]] = &[&[Self("name"), Self("id"), Self("request_id")]];

    fn printed() -> Vec<&'static str> {
        tables::COMMITMENT.columns().iter().map(|column| column.key).collect()
    }
}

fn rows(bytes: &[u8], warnings: &mut Warnings) -> Result<Vec<Listed>, Texts<String>> {
    let (mut records, mut faults) = (Vec::new(), Faults::default());
    let read = table::read::<Key>(bytes, |line, row| {
        let row = row.map_err(|broken| broken.texts());
        match row.and_then(|row| Listed::of(|key| row.of(Key(key)))) {
            Ok(listed) => records.push(listed),
            Err(problem) => faults.add(line.number, problem),
        }
    });
    match read.map(|skipped| warnings.prepend(skipped)).and_then(|()| faults.unless(records)) {
        // A client with no bookings has an empty list.
        Err(TableError::Empty) => {
            warnings.add(t!("cli-file-empty-nothing"));
            Ok(Vec::new())
        }
        read => read.map_err(|error| error.explain().why),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<Vec<Listed>, Texts<String>> {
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
            assert!(warnings.texts()[0].en.contains(r#"["stauts"]"#), "{warnings:?}");
        }
    }

    #[test]
    fn reads_every_output_format() {
        let expected = [
            Listed {
                number: Some(12),
                status: "booked".into(),
                place: "facilities/A/slots/0-1".into(),
                ..Listed::default()
            },
            Listed { number: Some(13), ..Listed::default() },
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
            ("name,id\n,\nbed,\n", "\"bed\" is no booking"),
            ("{\"place\":1}", "record 1: it has none of the fields name, id and request_id"),
            ("name\nbookings/1\nbed\ncot\n", "line 4: \"cot\" is no booking"),
            ("[1]", "1 is no record"),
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
