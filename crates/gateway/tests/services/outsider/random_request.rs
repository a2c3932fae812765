//! Builds a plausible random request for any method from its descriptor, so that new methods and
//! fields are covered without a change here.

use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, need};
use crate::callers::HOSPITAL;
use crate::people::consent::from_now;
use crate::people::registry::{by_curp, curp};
use crate::world::{request_id, ward};
use api::v1::person_reference::Person;
use api::{names, v1};
use ledger::View;
use ledger::model::CommitmentId;
use prost::Message;
use prost::bytes::Bytes;
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, MethodDescriptor, Value,
};
use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;

/// Refers to an unidentified patient of the outsider's hospital.
pub fn unidentified_patient(number: u8) -> v1::PersonReference {
    let person = Person::Temporary(v1::TemporaryIdentifier {
        kind: v1::Standing::Unidentified.into(),
        clues: HOSPITAL.into(),
        label: format!("W-{number}"),
    });
    v1::PersonReference { person: Some(person), ..Default::default() }
}

/// The values that one request is filled with.
pub struct RequestGenerator<'a> {
    rng: &'a mut StdRng,
    /// The patient's id, then those of people that the caller covers or has registered.
    people: &'a [Bytes],
    /// The booking, hold or referral that the request names.
    name: String,
    fencing: u64,
}

impl<'a> RequestGenerator<'a> {
    pub fn request(
        method: &MethodDescriptor,
        view: &View,
        people: &'a [Bytes],
        rng: &'a mut StdRng,
    ) -> DynamicMessage {
        let live: Vec<_> = view
            .commitments_from(CommitmentId(0))
            .filter(|(_, record)| record.status.is_live())
            .collect();
        let (id, commitment) = live.choose(rng).expect("the patient's own booking is live");
        let name = match method.parent_service().name() {
            "ReferralService" => format!("referrals/{}", rng.random_range(0..3)),
            _ => names::commitment_name(commitment.status, *id),
        };
        Self { rng, people, name, fencing: commitment.fencing.0 }.message(&method.input())
    }

    fn message(&mut self, descriptor: &MessageDescriptor) -> DynamicMessage {
        let mut message = DynamicMessage::new(descriptor.clone());
        for field in descriptor.fields() {
            // Skip each member of a oneof half of the time, so that the last member does not always
            // replace the earlier ones.
            let is_alternative = field.containing_oneof().is_some_and(|all| all.fields().len() > 1);
            if field.is_map() || is_alternative && self.rng.random() {
                continue;
            }
            let count = if field.is_list() && field.kind().as_enum().is_some() { 5 } else { 1 };
            let mut values: Vec<_> = (0..count).filter_map(|_| self.value(&field)).collect();
            if field.is_list() {
                message.set_field(&field, Value::List(values));
            } else if let Some(value) = values.pop() {
                message.set_field(&field, value);
            }
        }
        message
    }

    fn value(&mut self, field: &FieldDescriptor) -> Option<Value> {
        Some(match (field.kind(), field.name()) {
            (Kind::Message(message), name) => Value::Message(self.nested_message(&message, name)?),
            (Kind::Enum(values), _) => {
                let values: Vec<_> = values.values().skip(1).map(|value| value.number()).collect();
                Value::EnumNumber(*values.choose(self.rng)?)
            }
            (Kind::String, name) => Value::String(self.text(name)?),
            (Kind::Bytes, "person") => Value::Bytes(self.person()),
            // A bed cannot be moved with these options.
            (Kind::Bool, "overbook" | "keep_arrival") => return None,
            (Kind::Bool, _) => Value::Bool(self.rng.random_ratio(3, 4)),
            (Kind::Uint64, "fencing") => Value::U64(self.fencing),
            (Kind::Uint64, "id" | "witness") => Value::U64(self.rng.random_range(0..3)),
            (Kind::Uint64, "sequence") => Value::U64(self.rng.random_range(1..1_000)),
            (Kind::Uint32, "generation") => Value::U32(1),
            _ => return None,
        })
    }

    fn nested_message(
        &mut self,
        descriptor: &MessageDescriptor,
        field: &str,
    ) -> Option<DynamicMessage> {
        let bytes = match descriptor.name() {
            "Author" | "ConsentTerm" | "Consistency" | "Duration" | "Findings" => return None,
            // All places here are beds, which reject these options.
            "VisitOptions" => return None,
            "Timestamp" if field == "until_time" => from_now(30 * 86_400).encode_to_vec(),
            "Timestamp" => return None,
            "Need" => need().encode_to_vec(),
            // One caller can merge only an unidentified patient, into a record that it may change.
            "PersonReference" if field == "duplicate" && self.rng.random() => {
                unidentified_patient(0).encode_to_vec()
            }
            "PersonReference" if matches!(field, "duplicate" | "into") && self.rng.random() => {
                let person = Person::Number(self.people[1..].choose(self.rng)?.clone());
                v1::PersonReference { person: Some(person), ..Default::default() }.encode_to_vec()
            }
            "PersonReference" => self.reference().encode_to_vec(),
            "Place" => {
                let name = ward([HOSPITAL, HOSPITAL, PATIENT_HOSPITAL].choose(self.rng)?);
                v1::Place { place: Some(v1::place::Place::Name(name)) }.encode_to_vec()
            }
            _ => return Some(self.message(descriptor)),
        };
        DynamicMessage::decode(descriptor.clone(), &bytes[..]).ok()
    }

    fn text(&mut self, field: &str) -> Option<String> {
        Some(match field {
            "request_id" => request_id(),
            "name" | "one" | "other" => self.name.clone(),
            "origin" | "parent" => format!("facilities/{HOSPITAL}"),
            "institution_code" => (*["IMB", "IMB", "IMS"].choose(self.rng)?).into(),
            "from_date" => "2020-01-01".into(),
            "reason" | "issuer" | "case_number" => "sample".into(),
            _ => return None,
        })
    }

    fn person(&mut self) -> Bytes {
        let any = self.rng.random_range(0..self.people.len());
        self.people[if self.rng.random() { 0 } else { any }].clone()
    }

    fn reference(&mut self) -> v1::PersonReference {
        let person = match self.rng.random_range(0..8) {
            0 => return by_curp(&curp(ANA_CURP_PREFIX)).expect("a reference"),
            1 => return by_curp(&curp("XEXB400413HOCXXXA")).expect("a reference"),
            2 => return unidentified_patient(self.rng.random_range(0..3)),
            _ => Person::Number(self.person()),
        };
        v1::PersonReference { person: Some(person), ..Default::default() }
    }
}
