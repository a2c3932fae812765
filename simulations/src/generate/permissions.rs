//! Generates consents, judicial orders and the operations on them.

use super::draft::{Draft, is_booked};
use ledger::Act;
use ledger::limits::SCOPE_INSTITUTIONS_MAX;
use ledger::model::{
    Added, BasisKind, Channel, Consent, ConsentId, ConsentRequestId, Disposal, Evidence, Feature,
    JustificationId, JustificationReason, Moment, OrderId, Purpose, Purposes, Scope, Text,
};
use ledger::operations::{
    Answer, AnswerConsentRequest, CloseConsentDispute, CountersignConsent, CountersignOrder,
    DecideBooking, DisputeConsent, EndOrder, EnterOrder, GrantConsent, Justify, ReviewBooking,
    RevokeConsent,
};

impl Draft<'_> {
    fn scope(&mut self) -> Scope {
        let purposes = match self.chance.below(40) {
            0 => Purposes(0),
            1 => Purposes(Purposes::ALL.0 + 1),
            2..10 => Purposes(Purpose::Booking as u8 | Purpose::Teleconsultation as u8),
            10..14 => self.chance.one_of(Purpose::ALL).into(),
            _ => Purposes::ALL,
        };
        let institutions = match self.chance.below(30) {
            0 => vec![self.institution(); SCOPE_INSTITUTIONS_MAX + 1],
            1..14 => vec![self.institution()],
            14..18 => vec![self.institution(), self.institution()],
            _ => Vec::new(),
        };
        let from = match self.chance.below(12) {
            0 => self.now.plus_seconds(60),
            1 => self.now.plus_seconds(1),
            _ => self.now,
        };
        Scope { purposes, institutions, from, until: self.until() }
    }

    /// Generates a consent's expiry: soon, at the start of a visit, or much later.
    fn until(&mut self) -> Moment {
        let ahead = self.model.agendas.values().map(|agenda| agenda.shape.start);
        let ahead: Vec<_> = ahead.filter(|start| *start > self.now).collect();
        match self.chance.below(16) {
            0 => self.now,
            1..4 => self.now.plus_seconds(self.chance.between(1, 30).into()),
            4..7 => self.now.plus_seconds(self.chance.one_of([60, 120, 300])),
            7..10 => self.chance.pick(&ahead).unwrap_or(self.now.plus_seconds(600)),
            _ => self.now.plus_seconds(self.chance.one_of([7_200, 86_400, 90 * 86_400])),
        }
    }

    fn channel(&mut self) -> (Channel, Option<u64>) {
        let all = [1, 1, 1, 2, 3, 4, 5];
        let channel = Channel::from_number(self.chance.one_of(all)).unwrap_or(Channel::App);
        let witness = (!self.chance.once_in(10)).then(|| u64::from(self.chance.below(5)));
        (channel, witness)
    }

    /// Generates consent evidence, usually a staff statement, if the feature level supports it.
    fn evidence(&mut self) -> Added<Evidence> {
        let one_in = if self.model.level.supports(Feature::ConsentEvidence) { 1 } else { 40 };
        let evidence = Evidence::from_number(self.chance.one_of([0, 1, 2, 3, 3, 3]));
        Added(evidence.filter(|_| self.chance.once_in(one_in)))
    }

    /// Picks a consent that usually matches `fits`, and otherwise any or one that does not exist.
    fn consent(&mut self, fits: fn(&Consent) -> bool) -> ConsentId {
        let any = self.chance.once_in(4);
        let all = self.model.consents.iter().filter(|(_, consent)| any || fits(consent));
        let all: Vec<_> = all.map(|(id, _)| *id).collect();
        self.chance.pick(&all).unwrap_or(ConsentId(self.model.next_consent))
    }

    pub fn countersign_consent(&mut self) -> Act {
        let consent = self.consent(Consent::is_lone_statement);
        Act::CountersignConsent(CountersignConsent { consent })
    }

    pub fn dispute_consent(&mut self) -> Act {
        let consent = self.consent(Consent::is_lone_statement);
        let bookings = self.chance.one_of([None, Some(Disposal::Keep), Some(Disposal::Release)]);
        Act::DisputeConsent(DisputeConsent { consent, bookings })
    }

    pub fn close_consent_dispute(&mut self) -> Act {
        let consent = self.consent(Consent::has_open_dispute);
        Act::CloseConsentDispute(CloseConsentDispute { consent })
    }

    pub fn grant_consent(&mut self) -> Act {
        let (channel, witness) = self.channel();
        let (person, scope) = (self.somebody(), self.scope());
        Act::GrantConsent(GrantConsent {
            person,
            scope,
            channel,
            witness,
            evidence: self.evidence(),
        })
    }

    /// Picks the ID of a legal basis: one that a commitment depends on, any from `known`, or an
    /// unused one.
    fn reference(&mut self, kind: BasisKind, known: &[u64], next: u64) -> u64 {
        let live = self.model.commitments.values().filter(|c| c.status.is_live());
        let rests = live.filter_map(|c| c.rare.basis.filter(|basis| basis.kind == kind));
        let resting: Vec<_> = rests.map(|basis| basis.reference).collect();
        let from = match self.chance.below(20) {
            0 => return next,
            1..10 => &resting,
            _ => known,
        };
        self.chance.pick(from).or_else(|| self.chance.pick(known)).unwrap_or(next)
    }

    pub fn revoke_consent(&mut self) -> Act {
        let consents = self.model.consents.iter();
        let spare = self.chance.once_in(8);
        let standing = consents.filter(|(_, c)| spare || c.revoked == Moment::ZERO);
        let standing: Vec<_> = standing.map(|(id, _)| id.0).collect();
        let consent = self.reference(BasisKind::Consent, &standing, self.model.next_consent);
        let (channel, witness) = self.channel();
        let consent = ConsentId(consent);
        let bookings =
            self.chance.one_of([None, None, Some(Disposal::Keep), Some(Disposal::Release)]);
        Act::RevokeConsent(RevokeConsent { consent, bookings, channel, witness })
    }

    pub fn answer_request(&mut self) -> Act {
        let asked: Vec<_> = self.model.asked.keys().map(|id| id.0).collect();
        let next = self.model.next_consent_request;
        let request = ConsentRequestId(self.reference(BasisKind::ConsentRequest, &asked, next));
        let through = self.model.asked.get(&request).map_or(self.now, |asked| asked.through);
        let answer = match self.chance.below(8) {
            0 | 1 => Answer::No,
            2 => Answer::Yes { until: through },
            3 => Answer::Yes { until: Moment::from_micros(through.micros() + 1) },
            _ => Answer::Yes { until: through.plus_seconds(self.chance.one_of([60, 7_200])) },
        };
        let (channel, witness) = self.channel();
        Act::AnswerConsentRequest(AnswerConsentRequest {
            request,
            answer,
            channel,
            witness,
            evidence: self.evidence(),
        })
    }

    pub fn decide_booking(&mut self) -> Act {
        let commitment = self.commitment(|booking| booking.rare.undecided.is_some());
        let disposal = self.chance.one_of([Disposal::Keep, Disposal::Release]);
        let (channel, witness) = self.channel();
        Act::DecideBooking(DecideBooking { commitment, disposal, channel, witness })
    }

    pub fn review_booking(&mut self) -> Act {
        Act::ReviewBooking(ReviewBooking { commitment: self.commitment(is_booked) })
    }

    pub fn enter_order(&mut self) -> Act {
        let mut texts = ["Juzgado 3", "118/2027"];
        if self.chance.once_in(12) {
            texts[self.chance.below(2) as usize] = "";
        }
        let [issuer, case] = texts.map(|text| Text::new(text).unwrap_or_default());
        let (person, scope) = (self.somebody(), self.scope());
        Act::EnterOrder(EnterOrder { person, scope, issuer, case })
    }

    fn order(&mut self, fits: impl Fn(&ledger::model::Order) -> bool) -> OrderId {
        let all = self.model.orders.iter();
        let spare = self.chance.once_in(4);
        let now = self.now;
        let in_force = all.filter(|(_, order)| {
            spare || fits(order) && order.ended == Moment::ZERO && now < order.scope.until
        });
        let in_force: Vec<_> = in_force.map(|(id, _)| id.0).collect();
        let next = self.model.next_order;
        if self.chance.once_in(20) {
            return OrderId(next);
        }
        OrderId(self.chance.pick(&in_force).unwrap_or(next))
    }

    pub fn countersign_order(&mut self) -> Act {
        let order = self.order(|order| order.countersigned.is_none());
        Act::CountersignOrder(CountersignOrder { order })
    }

    pub fn end_order(&mut self) -> Act {
        Act::EndOrder(EndOrder { order: self.order(|_| true) })
    }

    pub fn justify(&mut self) -> Act {
        let owed: Vec<_> = self.model.owed.keys().copied().collect();
        let none = JustificationId(self.model.next_justification);
        let justification = self.chance.pick(&owed).filter(|_| !self.chance.once_in(8));
        let justification = justification.unwrap_or(none);
        // Every other emergency is declared an error.
        let reason = match justification.0 % 2 {
            0 => JustificationReason::LifeInDanger,
            _ => JustificationReason::DeclaredInError,
        };
        Act::Justify(Justify { justification, reason })
    }
}
