//! Fuzzes the conversion of public messages: any bytes must give a ledger type, or an error that
//! names its field.

#![no_main]

use ledger::View;
use libfuzzer_sys::fuzz_target;
use prost::Message;
use std::sync::LazyLock;
use api::convert::{agenda, booking, bulk, capacity, catalogue, person, request, service};
use api::{InputError, names, v1};

static VIEW: LazyLock<View> = LazyLock::new(|| View::new(1));

fn check_error<T>(result: Result<T, impl Into<InputError>>) {
    match result.map_err(Into::into) {
        Ok(_) => {}
        Err(InputError::Field(error)) => assert!(!error.field.is_empty()),
        Err(InputError::UnknownResource { field, .. }) => assert!(!field.is_empty()),
    }
}

fn with_decoded<M: Message + Default>(bytes: &[u8], convert: impl FnOnce(&M)) {
    if let Ok(message) = M::decode(bytes) {
        convert(&message);
    }
}

fuzz_target!(|input: &[u8]| {
    let Some((kind, bytes)) = input.split_first() else { return };
    let view = &*VIEW;
    match kind % 15 {
        0 => with_decoded(bytes, |m| check_error(booking::parse_hold(view, m))),
        1 => with_decoded(bytes, |m| check_error(booking::parse_book_request(view, m))),
        2 => with_decoded(bytes, |m| check_error(booking::parse_transfer(view, m))),
        3 => with_decoded(bytes, |m: &v1::StreamBookingsRequest| {
            m.operations.iter().for_each(|operation| check_error(bulk::operation(operation)));
        }),
        4 => with_decoded(bytes, |m| check_error(catalogue::parse_facility_record(m))),
        5 => with_decoded(bytes, |m| check_error(catalogue::parse_institution(Some(m)))),
        6 => with_decoded(bytes, |m| check_error(capacity::parse_report(view, m))),
        7 => with_decoded(bytes, |m| check_error(capacity::parse_acknowledgement(view, m))),
        8 => with_decoded(bytes, |m| check_error(agenda::parse_shape("shape", Some(m)))),
        9 => with_decoded(bytes, |m| check_error(agenda::parse_slot_block("block", Some(m)))),
        10 => with_decoded(bytes, |m| check_error(service::kind("kind", Some(m)))),
        11 => with_decoded(bytes, |m| check_error(request::author(Some(m)))),
        12 => with_decoded(bytes, |m| check_error(person::parse_required_scope(Some(m)))),
        13 => check_error(names::place(view, "place", &String::from_utf8_lossy(bytes))),
        _ => check_error(request::parse_uuid("request_id", &String::from_utf8_lossy(bytes))),
    }
});
