//! The benchmarks' people: fictitious CURPs, and the affiliation feed that registers them.

use api::v1;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person;
use demo::Connections;
use demo::people::OPERATOR;
use identity::Curp;
use std::sync::Arc;
use uuid::Uuid;

/// The institution that all benchmark people are affiliated with.
pub const INSTITUTION: &str = "IMS";

/// Number of affiliation lines (one per person) sent in each `FeedAffiliations` request.
const LINES_PER_FEED_REQUEST: usize = 256;

/// Registers `people` people through an affiliation feed, and returns their CURPs.
pub async fn register_people(
    connections: &Connections,
    people: u32,
) -> Result<Arc<[String]>, tonic::Status> {
    let curps: Arc<[String]> = (0..people).map(fictitious_curp).collect();
    let mut client = PeopleServiceClient::new(connections.channel(0));
    for (sequence, part) in (1..).zip(curps.chunks(LINES_PER_FEED_REQUEST)) {
        let line = |curp: &String| v1::AffiliationLine {
            person: Some(curp_reference(curp)),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".to_owned(),
            until_date: String::new(),
            details: None,
        };
        let request = v1::FeedAffiliationsRequest {
            institution_code: INSTITUTION.to_owned(),
            sequence,
            lines: part.iter().map(line).collect(),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        client.feed_affiliations(request).await?;
    }
    Ok(curps)
}

/// Picks the person for call `number` of `worker`. Successive calls jump through the list by a
/// large prime, so they visit everyone before repeating and avoid adjacent entries.
pub fn pick_person<T>(people: &[T], worker: usize, number: usize) -> Option<&T> {
    let index = worker.wrapping_mul(104_729).wrapping_add(number.wrapping_mul(7_919));
    people.get(index.checked_rem(people.len())?)
}

/// Builds a reference to a person by CURP.
pub fn curp_reference(curp: &str) -> v1::PersonReference {
    v1::PersonReference { person: Some(Person::Curp(curp.to_owned())), ..Default::default() }
}

/// Returns a fictitious CURP, distinct for each number below [`crate::limits::PEOPLE_MAX`].
pub fn fictitious_curp(number: u32) -> String {
    const LETTERS: &[u8; 20] = b"BCDFGHJKLMNPQRSTVWXY";
    let mut rest = number as usize;
    let mut digit = |base: usize| {
        let digit = rest % base;
        rest /= base;
        digit
    };
    let day = digit(28) + 1;
    let month = digit(12) + 1;
    let year = digit(60) + 30;
    let one = LETTERS[digit(20)];
    let two = LETTERS[digit(20)];
    let last = digit(10);
    let first =
        format!("XEXA{year:02}{month:02}{day:02}HOC{}{}X{last}", char::from(one), char::from(two));
    let all = (0..10).map(|digit| format!("{first}{digit}"));
    all.into_iter().find(|text| Curp::parse(text).is_ok()).expect("one check digit is valid")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::PEOPLE_MAX;
    use std::collections::BTreeSet;

    #[test]
    fn generated_curps_are_distinct() {
        let numbers = (0..PEOPLE_MAX).step_by(7_919);
        let count = numbers.clone().count();
        assert_eq!(numbers.map(fictitious_curp).collect::<BTreeSet<_>>().len(), count);
    }
}
