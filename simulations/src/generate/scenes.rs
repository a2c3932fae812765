//! Short scripted sequences of commands (scenes) for one patient. First the patient gets a place at
//! another institution, on a legal basis that may or may not be valid. Then that basis changes, and
//! finally someone acts on the booking. Random commands would rarely combine these steps.

use super::Entry;
use super::draft::CommandDraft;
use super::people::person_number;
use super::policies::{consent_request_rule, permissive_rule};
use ledger::model::{
    Author, BasisKind, Channel, CommitmentId, ConsentId, ConsentRequestId, Disposition, Moment,
    OrderId, PersonId, PersonStatus, Place, PolicyVersion, Purpose, Purposes, Revision, Role, Rule,
    Scope, Sealed, Text, Triage,
};
use ledger::operations::{
    AnswerConsentRequest, Arrive, AttachEnvelope, Confirm, ConsentAnswer, CountersignOrder,
    DecideBooking, Disclose, EndOrder, EnterOrder, ErasePerson, Extend, GrantConsent, Hold,
    HoldItem, HoldOrBook, PutPolicy, RegisterPerson, ReleaseEnvelope, RevokeConsent, Transfer,
};
use ledger::{Command, Operation};

/// A scene (a short scripted sequence of commands) under construction: its state and its log
/// entries so far.
struct ScriptedScene {
    person: PersonId,
    place: Place,
    /// A time a few seconds ahead, used as the expiry of a legal basis that ends too early.
    early_expiry: Moment,
    hold: CommitmentId,
    consent: ConsentId,
    order: OrderId,
    request: ConsentRequestId,
    policies: u32,
    /// The revision of the next command.
    next_revision: u64,
    fencing: Revision,
    /// Whether an envelope was attached.
    has_envelope: bool,
    /// The timestamp of the next command.
    moment: Moment,
    entries: Vec<Entry>,
}

impl CommandDraft<'_> {
    /// Generates the log entries of a scene: a scripted sequence in which a patient gets a place at
    /// another institution, its legal basis changes, and someone then acts on the booking.
    pub fn generate_scene(&mut self) -> Vec<Entry> {
        let model = self.model;
        let mut scene = ScriptedScene {
            person: person_number(model.people.len() as u64 + 1),
            place: self.pick_place(),
            early_expiry: self.now.plus_seconds(self.rng.one_of([2, 10, 20])),
            hold: CommitmentId(model.next_commitment),
            consent: ConsentId(model.next_consent),
            order: OrderId(model.next_order),
            request: ConsentRequestId(model.next_consent_request),
            policies: u32::try_from(model.policies.len()).unwrap_or(u32::MAX),
            next_revision: model.revision.0 + 1,
            fencing: Revision(0),
            has_envelope: false,
            moment: self.now,
            entries: Vec::new(),
        };
        self.set_up_basis(&mut scene);
        self.reserve_place(&mut scene);
        for _ in 0..self.rng.between(1, 2) {
            self.change_basis(&mut scene);
        }
        for _ in 0..self.rng.between(1, 3) {
            self.add_follow_up_step(&mut scene);
        }
        scene.entries
    }

    /// Sets up the person, the policy and a legal basis.
    fn set_up_basis(&mut self, scene: &mut ScriptedScene) {
        let person = scene.person;
        let soon = self.rng.once_in(4);
        let no_policy = self.model.policies.is_empty();
        let rules = match self.rng.below(6) {
            _ if no_policy && !self.rng.once_in(6) || self.rng.once_in(2) => None,
            0 => Some(vec![permissive_rule(BasisKind::Consent), consent_request_rule()]),
            1 => Some(vec![permissive_rule(BasisKind::JudicialOrder), consent_request_rule()]),
            2 => Some(vec![
                permissive_rule(BasisKind::Emergency),
                permissive_rule(BasisKind::Consent),
            ]),
            _ => Some(vec![
                permissive_rule(BasisKind::Consent),
                permissive_rule(BasisKind::JudicialOrder),
                consent_request_rule(),
            ]),
        };
        if let Some(rules) = rules {
            self.put_rules(scene, rules, Moment::MAX);
        }
        if !self.rng.once_in(if no_policy { 2 } else { 8 }) {
            let status = PersonStatus::Registered;
            scene.push_as(
                None,
                Operation::RegisterPerson(RegisterPerson { person, status, link: None }),
            );
        }
        let mut scope = full_scope(self.now);
        if soon {
            scope.until = scene.early_expiry;
        }
        match self.rng.below(5) {
            0 | 1 => scene.grant_consent(scope),
            2 | 3 => {
                scene.enter_judicial_order(scope);
                if self.rng.once_in(2) {
                    scene.countersign_order();
                }
            }
            _ => {}
        }
    }

    /// Adds a policy version with these rules.
    fn put_rules(&mut self, scene: &mut ScriptedScene, rules: Vec<Rule>, person_required: Moment) {
        let usual = self.policy();
        let replaces = (scene.policies > 0).then_some(PolicyVersion(scene.policies));
        scene.policies += 1;
        let policy = ledger::model::Policy { rules, person_required, unaffiliated: None, ..usual };
        scene.push_as(Some(Role::Operator), Operation::PutPolicy(PutPolicy { replaces, policy }));
    }

    fn reserve_place(&mut self, scene: &mut ScriptedScene) {
        scene.fencing = Revision(scene.next_revision);
        let books = self.rng.once_in(2);
        let hold = Hold {
            items: [HoldItem::new([scene.place, self.pick_place(), self.pick_place()])].into(),
            terms: if books { HoldOrBook::Book } else { HoldOrBook::Hold { seconds: 300 } },
            arrival_seconds: 0,
            person: (!self.rng.once_in(10)).then_some(scene.person),
            triage: self.rng.once_in(4).then_some(Triage::Red),
            request_consent: self.rng.once_in(2),
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        };
        scene.push_as(Some(Role::Desk), Operation::Hold(hold));
        if self.rng.once_in(2) {
            scene.attach_envelope();
        }
    }

    /// Adds commands to the scene that end, weaken or replace the legal basis of its booking.
    fn change_basis(&mut self, scene: &mut ScriptedScene) {
        let later = self.now.plus_seconds(3_600);
        let channel = Channel::App;
        let witness = None;
        let disposition =
            self.rng.one_of([None, None, Some(Disposition::Keep), Some(Disposition::Release)]);
        match self.rng.below(15) {
            0..3 => scene.revoke_consent(disposition),
            14 => {
                // Replace the consent with a judicial order that no second officer has
                // countersigned, so that the order is not yet valid.
                scene.enter_judicial_order(full_scope(self.now));
                scene.revoke_consent(disposition);
            }
            12 | 13 => {
                // Replace the consent with one that expires soon.
                let until = scene.early_expiry;
                scene.grant_consent(Scope { until, ..full_scope(self.now) });
                scene.revoke_consent(None);
            }
            3 => scene.push_as(
                Some(Role::Operator),
                Operation::EndOrder(EndOrder { order: scene.order }),
            ),
            4 | 5 => {
                let kinds = [BasisKind::Consent, BasisKind::JudicialOrder, BasisKind::Emergency];
                let rules = kinds.map(|kind| Rule { from: later, ..permissive_rule(kind) }).into();
                self.put_rules(scene, rules, Moment::MAX);
            }
            6 => {
                self.put_rules(scene, vec![permissive_rule(BasisKind::JudicialOrder)], Moment::MAX)
            }
            7 => self.put_rules(scene, vec![permissive_rule(BasisKind::Consent)], self.now),
            8 => scene.push_as(None, Operation::ErasePerson(ErasePerson { person: scene.person })),
            9 => {
                let answer = if self.rng.once_in(2) {
                    ConsentAnswer::No
                } else {
                    ConsentAnswer::Yes { until: self.now.plus_seconds(90 * 86_400) }
                };
                let request = scene.request;
                let answer =
                    AnswerConsentRequest { request, answer, channel, witness, evidence: None };
                scene.push_as(Some(Role::Citizen), Operation::AnswerConsentRequest(answer));
            }
            10 => scene.countersign_order(),
            _ => scene.advance_time_to(scene.early_expiry),
        }
    }

    /// Adds the scene's last step: an operation on the commitment after its legal basis has
    /// changed.
    fn add_follow_up_step(&mut self, scene: &mut ScriptedScene) {
        let commitment = scene.hold;
        let fencing = scene.fencing;
        let person = scene.person;
        if scene.has_envelope && self.rng.once_in(2) {
            let release = Operation::ReleaseEnvelope(ReleaseEnvelope { commitment });
            return scene.push_as(Some(Role::Facility), release);
        }
        match self.rng.below(10) {
            0 | 1 => {
                scene.push_as(Some(Role::Desk), Operation::Confirm(Confirm { commitment, fencing }))
            }
            2 | 3 => scene.push_as(
                Some(Role::Desk),
                Operation::Extend(Extend { commitment, fencing, seconds: 300 }),
            ),
            4 => scene.push_as(Some(Role::Facility), Operation::Arrive(Arrive::now(commitment))),
            5 => {
                let candidates = vec![self.pick_place(), self.pick_place(), self.pick_place()];
                let transfer = Transfer {
                    commitment,
                    candidates,
                    arrival_seconds: 0,
                    routes: None,
                    options: None,
                };
                scene.push_as(Some(Role::Desk), Operation::Transfer(transfer));
            }
            6 => scene.attach_envelope(),
            7 | 8 => {
                let institution = Some(self.institution());
                let purpose = Purpose::Availability;
                let disclose = Disclose { person, institution, purpose };
                scene.push_as(Some(Role::Desk), Operation::Disclose(disclose));
            }
            _ => {
                let disposition = self.rng.one_of([Disposition::Keep, Disposition::Release]);
                let channel = Channel::Counter;
                let witness = Some(3);
                let decide = DecideBooking { commitment, disposition, channel, witness };
                scene.push_as(Some(Role::Citizen), Operation::DecideBooking(decide));
            }
        }
    }
}

/// Returns a long-lasting scope for all purposes, starting now.
fn full_scope(now: Moment) -> Scope {
    Scope {
        purposes: Purposes::BASE,
        institutions: Vec::new(),
        from: now,
        until: now.plus_seconds(90 * 86_400),
    }
}

impl ScriptedScene {
    /// Appends a log entry with one command, whose author has this `role`.
    fn push_as(&mut self, role: Option<Role>, operation: Operation) {
        let author = role.map(|role| Author { principal: 1, role });
        self.push(author, operation);
    }

    fn push(&mut self, author: Option<Author>, operation: Operation) {
        let moment = self.moment;
        let command = Command { author, ..Command::without_request_id(operation) };
        self.entries.push(Entry { moment, commands: vec![command] });
        self.next_revision += 1;
    }

    fn grant_consent(&mut self, scope: Scope) {
        let person = self.person;
        let channel = Channel::App;
        let witness = None;
        let grant = GrantConsent { person, scope, channel, witness, evidence: None };
        self.push_as(Some(Role::Citizen), Operation::GrantConsent(grant));
    }

    fn revoke_consent(&mut self, bookings: Option<Disposition>) {
        let consent = self.consent;
        let channel = Channel::App;
        let witness = None;
        let revoke = RevokeConsent { consent, bookings, channel, witness };
        self.push_as(Some(Role::Citizen), Operation::RevokeConsent(revoke));
    }

    fn attach_envelope(&mut self) {
        let sealed = Sealed::new(b"sealed").expect("the envelope's size is within limits");
        let attach =
            AttachEnvelope { commitment: self.hold, hash: [7; 32], sealed, sealed_to: None };
        self.push_as(Some(Role::Desk), Operation::AttachEnvelope(attach));
        self.has_envelope = true;
    }

    fn enter_judicial_order(&mut self, scope: Scope) {
        let [issuer, case] =
            ["Juzgado 3", "118/2027"].map(|text| Text::new(text).unwrap_or_default());
        let order = EnterOrder { person: self.person, scope, issuer, case };
        self.push_as(Some(Role::Operator), Operation::EnterOrder(order));
    }

    fn countersign_order(&mut self) {
        let author = Some(Author { principal: 2, role: Role::Operator });
        let order = self.order;
        self.push(author, Operation::CountersignOrder(CountersignOrder { order }));
    }

    fn advance_time_to(&mut self, until: Moment) {
        self.moment = until.max(self.moment);
        self.push(None, Operation::Tick);
    }
}
