//! Reduces a referral's offers, which go to wards, to one answer from each facility.

use api::Order as _;
use api::names::NameField;
use api::v1::{self, OfferAnswer};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Returns each facility's most promising offer or, among equals, its latest. The best is first.
pub fn best_per_facility(offers: &[v1::Offer]) -> Vec<&v1::Offer> {
    let mut best: Vec<_> = offers.iter().collect();
    best.order_by_key(|offer| {
        let rank: u8 = match offer.answer() {
            OfferAnswer::Accepted => 0,
            OfferAnswer::Agreed => 1,
            OfferAnswer::Open => 2,
            // The offer may have been lost to another ward of the same facility.
            OfferAnswer::Lost => 4,
            _ => 3,
        };
        (rank, Reverse(offer.number))
    });
    let mut listed = BTreeSet::new();
    best.retain(|&offer| listed.insert(offer.service.facility_name()));
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn facility_with_several_offers_has_one_answer() {
        let offers = [
            (1, "A", OfferAnswer::Unanswered),
            (2, "A", OfferAnswer::Refused),
            (3, "B", OfferAnswer::Accepted),
            (4, "B", OfferAnswer::Lost),
            (5, "C", OfferAnswer::Lost),
        ];
        let offers = offers.map(|(number, facility, answer)| v1::Offer {
            number,
            service: format!("facilities/{facility}/services/ward-{number}"),
            answer: answer.into(),
            ..Default::default()
        });
        let listed: Vec<u32> = best_per_facility(&offers).iter().map(|it| it.number).collect();
        assert_eq!(listed, [3, 2, 5]);
    }
}
