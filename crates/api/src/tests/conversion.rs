//! Property tests: every message converts to a ledger value or to an error that names a field.

use crate::convert::{
    agenda, booking, bulk, capacity, catalogue, person, policy, referral, request, service,
};
use crate::input::InputError;
use crate::names::tests::ledger;
use crate::{time, v1};
use ledger::View;
use ledger::model::{AgendaShape, Moment, ServiceKind};
use proptest::prelude::*;
use prost::Message;
use prost::bytes::Bytes;
use prost_reflect::{DescriptorPool, DynamicMessage, Kind, MessageDescriptor, Value};
use std::sync::LazyLock;

static DESCRIPTOR_POOL: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(v1::FILE_DESCRIPTOR_SET).expect("the generated descriptor set is valid")
});

/// A seeded random generator (SplitMix64).
struct TestRng(u64);

impl TestRng {
    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    fn next_below(&mut self, limit: u64) -> u64 {
        self.next_u64() % limit
    }

    /// Returns a number of random magnitude.
    fn number(&mut self) -> u64 {
        let shift = self.next_below(64);
        self.next_u64() >> shift
    }

    fn text(&mut self) -> String {
        const SAMPLE_TEXTS: [&str; 13] = [
            "",
            "x",
            "OCIMB000010",
            "IMB",
            "facilities/OCIMB000010",
            "facilities/OCIMB000010/services/ward",
            "facilities/OCIMB000010/slots/0-3",
            "facilities/OCIMB000099/services/ward",
            "bookings/3",
            "referrals/3",
            "0197a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b",
            "América\u{7}",
            "America/Mexico_City",
        ];
        let text = SAMPLE_TEXTS[self.next_below(SAMPLE_TEXTS.len() as u64) as usize];
        if self.next_below(20) == 0 { text.repeat(60) } else { text.to_owned() }
    }

    fn message(&mut self, descriptor: &MessageDescriptor, depth: u32) -> DynamicMessage {
        let mut message = DynamicMessage::new(descriptor.clone());
        for field in descriptor.fields() {
            if field.is_map() || self.next_below(4) == 0 {
                continue;
            }
            let count = if field.is_list() { self.next_below(4) } else { 1 };
            let mut values = Vec::new();
            for _ in 0..count {
                values.extend(self.value(&field.kind(), depth));
            }
            if field.is_list() {
                message.set_field(&field, Value::List(values));
            } else if let Some(value) = values.pop() {
                message.set_field(&field, value);
            }
        }
        message
    }

    fn value(&mut self, kind: &Kind, depth: u32) -> Option<Value> {
        let number = self.number();
        Some(match kind {
            Kind::Double => Value::F64(match self.next_below(4) {
                0 => f64::from_bits(number),
                _ => (number % 400) as f64 - 200.0,
            }),
            Kind::Int32 => Value::I32(number as i32),
            Kind::Int64 => Value::I64(number as i64),
            Kind::Uint32 => Value::U32(number as u32),
            Kind::Uint64 => Value::U64(number),
            Kind::Bool => Value::Bool(number.is_multiple_of(2)),
            Kind::String => Value::String(self.text()),
            Kind::Bytes => {
                let length = [0, 15, 16, 17][self.next_below(4) as usize];
                Value::Bytes(Bytes::from(vec![number as u8; length]))
            }
            Kind::Enum(_) => Value::EnumNumber((number % 60) as i32),
            Kind::Message(message) if depth > 0 => Value::Message(self.message(message, depth - 1)),
            _ => return None,
        })
    }
}

/// Generates a random message of type `T`.
fn random_message<T: Message + Default>(seed: u64) -> T {
    let name = std::any::type_name::<T>().rsplit("::").next().expect("a type has a name");
    let descriptor = DESCRIPTOR_POOL
        .get_message_by_name(&format!("cupo.v1.{name}"))
        .unwrap_or_else(|| panic!("unknown message {name}"));
    let dynamic = TestRng(seed).message(&descriptor, 4);
    T::decode(dynamic.encode_to_vec().as_slice())
        .expect("messages with the same descriptor are compatible")
}

/// Checks that an error names a field and has a message in both languages. Returns whether the
/// conversion succeeded.
fn check_conversion<T>(result: Result<T, impl Into<InputError>>) -> bool {
    match result.map_err(Into::into) {
        Ok(_) => true,
        Err(InputError::Field(error)) => {
            assert!(!error.field.is_empty());
            assert!(!error.problem.texts().en.is_empty() && !error.problem.texts().es.is_empty());
            false
        }
        Err(InputError::UnknownResource { field, name, .. }) => {
            assert!(!field.is_empty() && name.len() <= 80);
            false
        }
    }
}

/// Converts one random message of each request type and returns how many were accepted.
fn convert_random_requests(view: &View, seed: u64) -> usize {
    let accepted = [
        check_conversion(booking::parse_hold(view, &random_message(seed))),
        check_conversion(booking::parse_book_request(view, &random_message(seed))),
        check_conversion(booking::parse_transfer(view, &random_message(seed))),
        check_conversion(bulk::operation(&random_message(seed))),
        check_conversion(catalogue::parse_facility_record(&random_message(seed))),
        check_conversion(catalogue::parse_institution(Some(&random_message(seed)))),
        check_conversion(capacity::parse_report(view, &random_message(seed))),
        check_conversion(capacity::parse_acknowledgement(view, &random_message(seed))),
        check_conversion(agenda::parse_shape("shape", Some(&random_message(seed)))),
        check_conversion(agenda::parse_slot_block("block", Some(&random_message(seed)))),
        check_conversion(service::kind("kind", Some(&random_message(seed)))),
        check_conversion(request::author(Some(&random_message(seed)))),
        check_conversion(policy::read(Some(&random_message(seed)))),
        check_conversion(person::parse_required_scope(Some(&random_message(seed)))),
        check_conversion(person::parse_reference(
            "person",
            Some(&random_message::<v1::PersonReference>(seed)),
        )),
        check_conversion(referral::parse_request(
            view,
            &random_message(seed),
            Moment::from_seconds(1_000),
        )),
        check_conversion(referral::parse_triage_request(&random_message(seed))),
        check_conversion(referral::parse_answer(view, &random_message(seed))),
        check_conversion(referral::parse_advance(&random_message(seed))),
        check_conversion(referral::parse_close(&random_message(seed))),
        check_conversion(referral::parse_counter_referral(view, &random_message(seed))),
        check_conversion(referral::parse_set_intake(view, &random_message(seed))),
        check_conversion(catalogue::parse_edit(view, &random_message(seed))),
        check_conversion(referral::parse_set_emergency_rate(view, &random_message(seed))),
    ];
    accepted.into_iter().filter(|accepted| *accepted).count()
}

proptest! {
    #[test]
    fn random_message_converts_or_names_invalid_field(seed: u64) {
        convert_random_requests(&ledger(), seed);
    }

    #[test]
    fn arbitrary_bytes_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        if let Ok(message) = v1::StreamBookingsRequest::decode(bytes.as_slice()) {
            for operation in &message.operations {
                check_conversion(bulk::operation(operation));
            }
        }
        if let Ok(record) = v1::FacilityRecord::decode(bytes.as_slice()) {
            check_conversion(catalogue::parse_facility_record(&record));
        }
    }

    #[test]
    fn timestamps_round_trip(micros in 1_u64..253_402_300_799_999_999) {
        let moment = Moment::from_micros(micros);
        let message = time::timestamp(moment).expect("the time is neither zero nor the maximum");
        prop_assert_eq!(time::moment("time", &message), Ok(moment));
    }

    #[test]
    fn shapes_and_kinds_round_trip(seed: u64) {
        let message: v1::AgendaShape = random_message(seed);
        let shape: Result<AgendaShape, _> = agenda::parse_shape("shape", Some(&message));
        if let Ok(shape) = shape {
            let encoded = agenda::shape_message(&shape);
            if shape.start != Moment::ZERO {
                prop_assert_eq!(agenda::parse_shape("shape", Some(&encoded)), Ok(shape));
            }
        }
        let kind: Result<ServiceKind, _> = service::kind("kind", Some(&random_message(seed)));
        if let Ok(kind) = kind {
            prop_assert_eq!(service::kind("kind", Some(&service::kind_message(kind))), Ok(kind));
        }
    }
}

/// Checks that many random messages convert successfully. If all were rejected, the property tests
/// would prove nothing.
#[test]
fn many_random_messages_are_accepted() {
    let view = ledger();
    let accepted: usize = (0..2_000).map(|seed| convert_random_requests(&view, seed)).sum();
    assert!(accepted > 2_000, "only {accepted} of 44,000 were accepted");
}

#[test]
fn batch_rows_get_distinct_request_ids() {
    let batch = request::parse_uuid("request_id", "0197a1b2-c3d4-7fff-bfff-ffffffffffff")
        .expect("valid UUID");
    let rows: std::collections::BTreeSet<u128> =
        (0..500).map(|row| request::row_uuid(batch, row)).collect();
    assert_eq!(rows.len(), 500);
    for row in rows {
        assert!(ledger::model::is_uuid_v7(row));
        assert_eq!(ledger::model::uuid_millis(row), ledger::model::uuid_millis(batch));
    }
}
