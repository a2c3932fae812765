//! Generates consents, judicial orders and the operations on them.

use super::draft::{CommandDraft, is_booked};
use ledger::Operation;
use ledger::limits::SCOPE_INSTITUTIONS_MAX;
use ledger::model::{
    BasisKind, Channel, Consent, ConsentId, ConsentRequestId, Disposition, Evidence, Feature,
    JustificationId, JustificationReason, Moment, OrderId, Purpose, Purposes, Scope, Text,
};
use ledger::operations::{
    AnswerConsentRequest, CloseConsentDispute, ConsentAnswer, CountersignConsent, CountersignOrder,
    DecideBooking, DisputeConsent, EndOrder, EnterOrder, GrantConsent, Justify, ReviewBooking,
    RevokeConsent,
};

impl CommandDraft<'_> {
    fn scope(&mut self) -> Scope {
        let purposes = match self.rng.below(40) {
            0 => Purposes(0),
            1 => Purposes(Purposes::ALL.0 + 1),
            2..10 => Purposes(Purpose::Booking as u8 | Purpose::Teleconsultation as u8),
            10..14 => self.base_purpose().into(),
            _ => Purposes::BASE,
        };
        let institutions = match self.rng.below(30) {
            0 => vec![self.institution(); SCOPE_INSTITUTIONS_MAX + 1],
            1..14 => vec![self.institution()],
            14..18 => vec![self.institution(), self.institution()],
            _ => Vec::new(),
        };
        let from = match self.rng.below(12) {
            0 => self.now.plus_seconds(60),
            1 => self.now.plus_seconds(1),
            _ => self.now,
        };
        Scope { purposes, institutions, from, until: self.consent_expiry() }
    }

    /// Generates a consent's expiry: soon, at the start of a visit, or much later.
    fn consent_expiry(&mut self) -> Moment {
        let ahead: Vec<_> = self
            .model
            .agendas
            .values()
            .map(|agenda| agenda.shape.start)
            .filter(|start| *start > self.now)
            .collect();
        match self.rng.below(16) {
            0 => self.now,
            1..4 => self.now.plus_seconds(self.rng.between(1, 30).into()),
            4..7 => self.now.plus_seconds(self.rng.one_of([60, 120, 300])),
            7..10 => self.rng.pick(&ahead).unwrap_or(self.now.plus_seconds(600)),
            _ => self.now.plus_seconds(self.rng.one_of([7_200, 86_400, 90 * 86_400])),
        }
    }

    fn channel(&mut self) -> (Channel, Option<u64>) {
        let all = [1, 1, 1, 2, 3, 4, 5];
        let channel = Channel::from_number(self.rng.one_of(all)).unwrap_or(Channel::App);
        let witness = (!self.rng.once_in(10)).then(|| u64::from(self.rng.below(5)));
        (channel, witness)
    }

    /// Generates the optional evidence of how a consent was given, usually a staff statement. It is
    /// rarely set if the feature level does not support evidence.
    fn evidence(&mut self) -> Option<Evidence> {
        let one_in = if self.model.level.supports(Feature::ConsentEvidence) { 1 } else { 40 };
        let evidence = Evidence::from_number(self.rng.one_of([0, 1, 2, 3, 3, 3]));
        evidence.filter(|_| self.rng.once_in(one_in))
    }

    /// Picks a consent: usually one that matches `filter`, sometimes any consent, and an unused ID
    /// if there is none to pick.
    fn pick_consent(&mut self, filter: fn(&Consent) -> bool) -> ConsentId {
        let any = self.rng.once_in(4);
        let all: Vec<_> = self
            .model
            .consents
            .iter()
            .filter(|(_, consent)| any || filter(consent))
            .map(|(id, _)| *id)
            .collect();
        self.rng.pick(&all).unwrap_or(ConsentId(self.model.next_consent))
    }

    pub fn countersign_consent(&mut self) -> Operation {
        let consent = self.pick_consent(Consent::is_lone_staff_statement);
        Operation::CountersignConsent(CountersignConsent { consent })
    }

    pub fn dispute_consent(&mut self) -> Operation {
        let consent = self.pick_consent(Consent::is_lone_staff_statement);
        let bookings = self.rng.one_of([None, Some(Disposition::Keep), Some(Disposition::Release)]);
        Operation::DisputeConsent(DisputeConsent { consent, bookings })
    }

    pub fn close_consent_dispute(&mut self) -> Operation {
        let consent = self.pick_consent(Consent::has_open_dispute);
        Operation::CloseConsentDispute(CloseConsentDispute { consent })
    }

    pub fn grant_consent(&mut self) -> Operation {
        let (channel, witness) = self.channel();
        let person = self.random_person();
        let scope = self.scope();
        Operation::GrantConsent(GrantConsent {
            person,
            scope,
            channel,
            witness,
            evidence: self.evidence(),
        })
    }

    /// Picks the ID of a legal basis: one that a commitment depends on, any from `existing`, or an
    /// unused one.
    fn pick_basis_id(&mut self, kind: BasisKind, existing: &[u64], next: u64) -> u64 {
        let live = self.model.commitments.values().filter(|c| c.status.is_live());
        let bases = live.filter_map(|c| c.extras.basis.filter(|basis| basis.kind == kind));
        let in_use: Vec<_> = bases.map(|basis| basis.reference).collect();
        let from = match self.rng.below(20) {
            0 => return next,
            1..10 => &in_use,
            _ => existing,
        };
        self.rng.pick(from).or_else(|| self.rng.pick(existing)).unwrap_or(next)
    }

    pub fn revoke_consent(&mut self) -> Operation {
        let consents = self.model.consents.iter();
        let pick_any = self.rng.once_in(8);
        let active: Vec<_> = consents
            .filter(|(_, c)| pick_any || c.revoked == Moment::ZERO)
            .map(|(id, _)| id.0)
            .collect();
        let consent = self.pick_basis_id(BasisKind::Consent, &active, self.model.next_consent);
        let (channel, witness) = self.channel();
        let consent = ConsentId(consent);
        let bookings =
            self.rng.one_of([None, None, Some(Disposition::Keep), Some(Disposition::Release)]);
        Operation::RevokeConsent(RevokeConsent { consent, bookings, channel, witness })
    }

    pub fn answer_consent_request(&mut self) -> Operation {
        let pending: Vec<_> = self.model.consent_requests.keys().map(|id| id.0).collect();
        let next = self.model.next_consent_request;
        let request =
            ConsentRequestId(self.pick_basis_id(BasisKind::ConsentRequest, &pending, next));
        let through =
            self.model.consent_requests.get(&request).map_or(self.now, |pending| pending.through);
        let answer = match self.rng.below(8) {
            0 | 1 => ConsentAnswer::No,
            2 => ConsentAnswer::Yes { until: through },
            3 => ConsentAnswer::Yes { until: Moment::from_micros(through.micros() + 1) },
            _ => ConsentAnswer::Yes { until: through.plus_seconds(self.rng.one_of([60, 7_200])) },
        };
        let (channel, witness) = self.channel();
        Operation::AnswerConsentRequest(AnswerConsentRequest {
            request,
            answer,
            channel,
            witness,
            evidence: self.evidence(),
        })
    }

    pub fn decide_booking(&mut self) -> Operation {
        let commitment = self.pick_commitment(|booking| booking.extras.decision_deadline.is_some());
        let disposition = self.rng.one_of([Disposition::Keep, Disposition::Release]);
        let (channel, witness) = self.channel();
        Operation::DecideBooking(DecideBooking { commitment, disposition, channel, witness })
    }

    pub fn review_booking(&mut self) -> Operation {
        Operation::ReviewBooking(ReviewBooking { commitment: self.pick_commitment(is_booked) })
    }

    pub fn enter_judicial_order(&mut self) -> Operation {
        let mut texts = ["Juzgado 3", "118/2027"];
        if self.rng.once_in(12) {
            texts[self.rng.below(2) as usize] = "";
        }
        let [issuer, case] = texts.map(|text| Text::new(text).unwrap_or_default());
        let person = self.random_person();
        let scope = self.scope();
        Operation::EnterOrder(EnterOrder { person, scope, issuer, case })
    }

    fn pick_order(&mut self, filter: impl Fn(&ledger::model::JudicialOrder) -> bool) -> OrderId {
        let all = self.model.orders.iter();
        let pick_any = self.rng.once_in(4);
        let now = self.now;
        let in_force: Vec<_> = all
            .filter(|(_, order)| {
                pick_any || filter(order) && order.ended == Moment::ZERO && now < order.scope.until
            })
            .map(|(id, _)| id.0)
            .collect();
        let next = self.model.next_order;
        if self.rng.once_in(20) {
            return OrderId(next);
        }
        OrderId(self.rng.pick(&in_force).unwrap_or(next))
    }

    pub fn countersign_order(&mut self) -> Operation {
        let order = self.pick_order(|order| order.countersigned_by.is_none());
        Operation::CountersignOrder(CountersignOrder { order })
    }

    pub fn end_order(&mut self) -> Operation {
        Operation::EndOrder(EndOrder { order: self.pick_order(|_| true) })
    }

    pub fn justify(&mut self) -> Operation {
        let pending: Vec<_> = self.model.justifications.keys().copied().collect();
        let none = JustificationId(self.model.next_justification);
        let justification = match self.rng.pick(&pending) {
            Some(id) if !self.rng.once_in(8) => id,
            _ => none,
        };
        // Give `DeclaredInError` (it was not really an emergency) as the justification for half of
        // the emergencies.
        let reason = match justification.0 % 2 {
            0 => JustificationReason::LifeInDanger,
            _ => JustificationReason::DeclaredInError,
        };
        Operation::Justify(Justify { justification, reason })
    }
}
