//! Reserves capacity for pending invitations with a higher priority.

use crate::model::{Mistake, Model};
use ledger::Refusal;
use ledger::model::{
    Moment, Offer, OfferKind, PersonId, Place, Referral, ReferralId, Role, Triage, Turn,
};

impl Model {
    /// Checks that a place has more free capacity than its pending invitations of higher priority.
    /// A request without a referral has the priority of `triage` and `asked`.
    pub(crate) fn spares_invited(
        &self,
        place: Place,
        together: &[Place],
        (referral, person): (Option<ReferralId>, Option<PersonId>),
        (triage, asked): (Option<Triage>, Moment),
    ) -> Result<(), Refusal> {
        let ward = self.author.map(|author| author.role);
        let ward = matches!(ward, Some(Role::Facility | Role::Operator)) && referral.is_none();
        if self.level.0 < 2 || ward || self.errs(Mistake::InvitedOvertaken) {
            return Ok(());
        }
        let turn =
            |one: &Referral| Turn::of(self.urgency(one).unwrap_or(Triage::Blue), one.requested);
        let own = referral.map(|id| turn(&self.referrals[&id]));
        let own = own.unwrap_or_else(|| Turn::of(triage.unwrap_or(Triage::Blue), asked));
        let open = |offer: &Offer| {
            let waits = offer.answer.is_open() && offer.deadline > self.moment;
            waits && offer.kind == OfferKind::Invited && offer.place == place
        };
        let invited = self.referrals.iter().filter(|(_, one)| one.offers.iter().any(open));
        let invited: Vec<_> = invited.collect();
        if invited.iter().any(|(id, _)| Some(**id) == referral) {
            return Ok(());
        }
        let person = person.map(|person| self.who(person).unwrap_or(person));
        let before = invited
            .iter()
            .filter(|(_, one)| turn(one) < own && (one.person.is_none() || one.person != person));
        let before = before.count();
        let beside = together.iter().filter(|taken| **taken == place).count();
        let left = match place {
            Place::Bed(service) => self.beds_at(service).0 as usize,
            Place::Slot(slot) => {
                let capacity = self.agendas[&slot.agenda].room(slot.index);
                capacity.saturating_sub(self.live_count_at(place))
            }
        };
        if before > 0 && left <= before + beside { Err(Refusal::Taken) } else { Ok(()) }
    }
}
