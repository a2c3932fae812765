//! Short scripted scenes for one person: a legal basis allows a cross-institution booking, or
//! appears to; then the basis changes; then someone acts on the booking. Random commands would
//! rarely combine these steps.

use super::people::number;
use super::policies::{asking, rule};
use super::{Entry, draft::Draft};
use ledger::model::{
    Added, Author, BasisKind, Channel, CommitmentId, ConsentId, ConsentRequestId, Disposal, Moment,
    OrderId, PersonId, Place, PolicyVersion, Purpose, Purposes, Revision, Role, Rule, Scope,
    Sealed, Standing, Text, Triage,
};
use ledger::operations::{
    Answer, AnswerConsentRequest, Arrive, AttachEnvelope, Confirm, CountersignOrder, DecideBooking,
    Disclose, EndOrder, EnterOrder, ErasePerson, Extend, GrantConsent, Hold, Leg, PutPolicy,
    RegisterPerson, ReleaseEnvelope, RevokeConsent, Terms, Transfer,
};
use ledger::{Act, Command};

/// The state of a scene and its entries so far.
struct Scene {
    person: PersonId,
    place: Place,
    /// The expiry of a consent that is too short.
    soon: Moment,
    hold: CommitmentId,
    consent: ConsentId,
    order: OrderId,
    request: ConsentRequestId,
    policies: u32,
    /// The revision of the next command.
    next: u64,
    fencing: Revision,
    /// Whether an envelope was attached.
    enveloped: bool,
    /// The timestamp of the next command.
    moment: Moment,
    entries: Vec<Entry>,
}

impl Draft<'_> {
    /// Generates the entries of a scene.
    pub fn scene(&mut self) -> Vec<Entry> {
        let model = self.model;
        let mut scene = Scene {
            person: number(model.people.len() as u64 + 1),
            place: self.place(),
            soon: self.now.plus_seconds(self.chance.one_of([2, 10, 20])),
            hold: CommitmentId(model.next_commitment),
            consent: ConsentId(model.next_consent),
            order: OrderId(model.next_order),
            request: ConsentRequestId(model.next_consent_request),
            policies: u32::try_from(model.policies.len()).unwrap_or(u32::MAX),
            next: model.revision.0 + 1,
            fencing: Revision(0),
            enveloped: false,
            moment: self.now,
            entries: Vec::new(),
        };
        self.permitted(&mut scene);
        self.taken(&mut scene);
        for _ in 0..self.chance.between(1, 2) {
            self.changed(&mut scene);
        }
        for _ in 0..self.chance.between(1, 3) {
            self.gone_on(&mut scene);
        }
        scene.entries
    }

    /// Sets up the person, the policy and a legal basis.
    fn permitted(&mut self, scene: &mut Scene) {
        let person = scene.person;
        let soon = self.chance.once_in(4);
        let lawless = self.model.policies.is_empty();
        let rules = match self.chance.below(6) {
            _ if lawless && !self.chance.once_in(6) || self.chance.once_in(2) => None,
            0 => Some(vec![rule(BasisKind::Consent), asking()]),
            1 => Some(vec![rule(BasisKind::JudicialOrder), asking()]),
            2 => Some(vec![rule(BasisKind::Emergency), rule(BasisKind::Consent)]),
            _ => Some(vec![rule(BasisKind::Consent), rule(BasisKind::JudicialOrder), asking()]),
        };
        if let Some(rules) = rules {
            self.rules(scene, rules, Moment::MAX);
        }
        if !self.chance.once_in(if lawless { 2 } else { 8 }) {
            let standing = Standing::Registered;
            scene.tell(None, Act::RegisterPerson(RegisterPerson { person, standing, link: None }));
        }
        let mut scope = everything(self.now);
        if soon {
            scope.until = scene.soon;
        }
        match self.chance.below(5) {
            0 | 1 => scene.granted(scope),
            2 | 3 => {
                scene.ordered(scope);
                if self.chance.once_in(2) {
                    scene.countersigned();
                }
            }
            _ => {}
        }
    }

    /// Adds a policy version with these rules.
    fn rules(&mut self, scene: &mut Scene, rules: Vec<Rule>, person_required: Moment) {
        let usual = self.policy();
        let replaces = (scene.policies > 0).then_some(PolicyVersion(scene.policies));
        scene.policies += 1;
        let policy = ledger::model::Policy { rules, person_required, unaffiliated: None, ..usual };
        scene.tell(Some(Role::Operator), Act::PutPolicy(PutPolicy { replaces, policy }));
    }

    fn taken(&mut self, scene: &mut Scene) {
        scene.fencing = Revision(scene.next);
        let books = self.chance.once_in(2);
        let hold = Hold {
            legs: vec![Leg { candidates: vec![scene.place, self.place(), self.place()] }],
            terms: if books { Terms::Book } else { Terms::Hold { seconds: 300 } },
            arrival_seconds: 0,
            person: (!self.chance.once_in(10)).then_some(scene.person),
            triage: self.chance.once_in(4).then_some(Triage::Red),
            asks: self.chance.once_in(2),
            another: Added(None),
            overcapacity: None,
        };
        scene.tell(Some(Role::Desk), Act::Hold(hold));
        if self.chance.once_in(2) {
            scene.attached();
        }
    }

    /// Adds a change that ends, weakens or replaces the legal basis.
    fn changed(&mut self, scene: &mut Scene) {
        let later = self.now.plus_seconds(3_600);
        let (channel, witness) = (Channel::App, None);
        let disposal =
            self.chance.one_of([None, None, Some(Disposal::Keep), Some(Disposal::Release)]);
        match self.chance.below(15) {
            0..3 => scene.revoked(disposal),
            14 => {
                // Replace the consent with an order that is not countersigned.
                scene.ordered(everything(self.now));
                scene.revoked(disposal);
            }
            12 | 13 => {
                // Replace the consent with one that expires soon.
                let until = scene.soon;
                scene.granted(Scope { until, ..everything(self.now) });
                scene.revoked(None);
            }
            3 => scene.tell(Some(Role::Operator), Act::EndOrder(EndOrder { order: scene.order })),
            4 | 5 => {
                let kinds = [BasisKind::Consent, BasisKind::JudicialOrder, BasisKind::Emergency];
                let rules = kinds.map(|kind| Rule { from: later, ..rule(kind) }).into();
                self.rules(scene, rules, Moment::MAX);
            }
            6 => self.rules(scene, vec![rule(BasisKind::JudicialOrder)], Moment::MAX),
            7 => self.rules(scene, vec![rule(BasisKind::Consent)], self.now),
            8 => scene.tell(None, Act::ErasePerson(ErasePerson { person: scene.person })),
            9 => {
                let answer = if self.chance.once_in(2) {
                    Answer::No
                } else {
                    Answer::Yes { until: self.now.plus_seconds(90 * 86_400) }
                };
                let request = scene.request;
                let answer = AnswerConsentRequest {
                    request,
                    answer,
                    channel,
                    witness,
                    evidence: Added(None),
                };
                scene.tell(Some(Role::Citizen), Act::AnswerConsentRequest(answer));
            }
            10 => scene.countersigned(),
            _ => scene.wait(scene.soon),
        }
    }

    /// Adds a follow-up operation on the commitment.
    fn gone_on(&mut self, scene: &mut Scene) {
        let (commitment, fencing, person) = (scene.hold, scene.fencing, scene.person);
        if scene.enveloped && self.chance.once_in(2) {
            let release = Act::ReleaseEnvelope(ReleaseEnvelope { commitment });
            return scene.tell(Some(Role::Facility), release);
        }
        match self.chance.below(10) {
            0 | 1 => scene.tell(Some(Role::Desk), Act::Confirm(Confirm { commitment, fencing })),
            2 | 3 => scene
                .tell(Some(Role::Desk), Act::Extend(Extend { commitment, fencing, seconds: 300 })),
            4 => scene.tell(Some(Role::Facility), Act::Arrive(Arrive { commitment })),
            5 => {
                let candidates = vec![self.place(), self.place(), self.place()];
                let transfer = Transfer { commitment, candidates, arrival_seconds: 0 };
                scene.tell(Some(Role::Desk), Act::Transfer(transfer));
            }
            6 => scene.attached(),
            7 | 8 => {
                let (institution, purpose) = (Some(self.institution()), Purpose::Availability);
                let disclose = Disclose { person, institution, purpose };
                scene.tell(Some(Role::Desk), Act::Disclose(disclose));
            }
            _ => {
                let disposal = self.chance.one_of([Disposal::Keep, Disposal::Release]);
                let (channel, witness) = (Channel::Counter, Some(3));
                let decide = DecideBooking { commitment, disposal, channel, witness };
                scene.tell(Some(Role::Citizen), Act::DecideBooking(decide));
            }
        }
    }
}

/// Returns a long-lasting scope for all purposes, starting now.
fn everything(now: Moment) -> Scope {
    Scope {
        purposes: Purposes::ALL,
        institutions: Vec::new(),
        from: now,
        until: now.plus_seconds(90 * 86_400),
    }
}

impl Scene {
    /// Adds a command in its own entry.
    fn tell(&mut self, role: Option<Role>, act: Act) {
        let author = role.map(|role| Author { principal: 1, role });
        self.say(author, act);
    }

    fn say(&mut self, author: Option<Author>, act: Act) {
        let (moment, command) = (self.moment, Command { author, ..Command::natural(act) });
        self.entries.push(Entry { moment, commands: vec![command] });
        self.next += 1;
    }

    fn granted(&mut self, scope: Scope) {
        let (person, channel, witness) = (self.person, Channel::App, None);
        let grant = GrantConsent { person, scope, channel, witness, evidence: Added(None) };
        self.tell(Some(Role::Citizen), Act::GrantConsent(grant));
    }

    fn revoked(&mut self, bookings: Option<Disposal>) {
        let (consent, channel, witness) = (self.consent, Channel::App, None);
        let revoke = RevokeConsent { consent, bookings, channel, witness };
        self.tell(Some(Role::Citizen), Act::RevokeConsent(revoke));
    }

    fn attached(&mut self) {
        let sealed = Sealed::new(b"sealed").expect("the envelope's size is within limits");
        let attach =
            AttachEnvelope { commitment: self.hold, hash: [7; 32], sealed, sealed_to: Added(None) };
        self.tell(Some(Role::Desk), Act::AttachEnvelope(attach));
        self.enveloped = true;
    }

    fn ordered(&mut self, scope: Scope) {
        let [issuer, case] =
            ["Juzgado 3", "118/2027"].map(|text| Text::new(text).unwrap_or_default());
        let order = EnterOrder { person: self.person, scope, issuer, case };
        self.tell(Some(Role::Operator), Act::EnterOrder(order));
    }

    fn countersigned(&mut self) {
        let author = Some(Author { principal: 2, role: Role::Operator });
        let order = self.order;
        self.say(author, Act::CountersignOrder(CountersignOrder { order }));
    }

    fn wait(&mut self, until: Moment) {
        self.moment = until.max(self.moment);
        self.say(None, Act::Tick);
    }
}
