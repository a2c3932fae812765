//! Decides for which institution a visit or a stay was provided.

use crate::events::ProvidedCare;
use crate::model::{
    Commitment, CommitmentId, Day, Ending, Feature, InstitutionCode, Moment, Person, Place, Status,
};
use crate::state::ApplyContext;
use core::cmp::Reverse;

impl ApplyContext<'_> {
    /// Returns the institution with which a patient is affiliated on arrival. The booking
    /// keeps it, because a feed or an erasure may overwrite the affiliation before the care ends.
    pub fn insurer_on_arrival(
        &self,
        booking: &Commitment,
        time: Moment,
    ) -> Option<InstitutionCode> {
        if !self.state.level.supports(Feature::Statements) {
            return None;
        }

        let (_, person) = self.state.people.person(booking.person?).ok()?;
        let provider = self.state.institution_of(self.locate_place(booking.place).1).ok()?;
        insurer_at(person, provider, time)
    }

    /// Returns the care that ends when a live booking leaves its place, unless its patient never
    /// arrived or belongs to the facility's own institution.
    pub fn provided_care(&self, id: CommitmentId, ending: Ending) -> Option<ProvidedCare> {
        let booking = self.state.commitments.get(id.0)?;
        let took_place = booking.status == Status::Arrived
            && (matches!(booking.place, Place::Bed(_))
                || matches!(ending, Ending::Fulfilled | Ending::Unreported));
        if !took_place || !self.state.level.supports(Feature::Statements) {
            return None;
        }

        let (_, facility, slot_start) = self.locate_place(booking.place);
        let provider = self.state.institution_of(facility).ok()?;
        let start = match booking.place {
            Place::Bed(_) => booking.arrived().unwrap_or(booking.granted),
            Place::Slot(_) => slot_start.min(self.moment),
        };

        let insurer = self.insurer_of(booking, provider, start);
        let is_outsider = insurer.map_or(booking.basis().is_some(), |code| code != provider);
        if !is_outsider {
            return None;
        }

        let zone = &self.state.facilities.get(facility.0.into())?.profile.zone;
        let zone = self.state.level.supports(Feature::DischargeTimes).then(|| zone.clone());
        Some(ProvidedCare { facility, provider, insurer, start, zone })
    }

    /// Returns the institution that covered a booking's patient when their care started.
    fn insurer_of(
        &self,
        booking: &Commitment,
        provider: InstitutionCode,
        start: Moment,
    ) -> Option<InstitutionCode> {
        let on_arrival = booking.extras().insurer;
        let Ok((_, person)) = self.state.people.person(booking.person?) else { return on_arrival };
        if person.has_only_a_name() && self.state.level.supports(Feature::OwnPatients) {
            return None;
        }

        let known_now = insurer_at(person, provider, start);
        if known_now == Some(provider) {
            return known_now;
        }

        // If an identification was undone, the affiliation on arrival was another person's.
        let on_arrival =
            on_arrival.filter(|code| person.affiliations().any(|it| it.institution == *code));
        // A patient who needed no legal basis was the provider's own.
        let policy = booking.basis().and(self.state.legal_bases.policy());
        on_arrival.or(known_now).or_else(|| policy?.1.unaffiliated)
    }
}

/// Chooses among a person's active affiliations: the provider's, or else the most recent.
fn insurer_at(person: &Person, provider: InstitutionCode, time: Moment) -> Option<InstitutionCode> {
    let day = Day::from_moment(time);
    person
        .affiliations()
        .filter(|it| it.is_active_on(day))
        .min_by_key(|it| (it.institution != provider, Reverse(it.from), it.institution))
        .map(|it| it.institution)
}
