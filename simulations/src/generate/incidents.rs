//! Generates incidents and identifications.

use super::Entry;
use super::draft::CommandDraft;
use super::people::person_number;
use ledger::model::{
    AgeGroup, Author, CallerContext, CloseReason, FeatureLevel, IncidentId, IncidentProfile,
    JustificationReason, Position, Referral, Role, Stage, Text,
};
use ledger::operations::{
    AddIncidentPatients, Arrive, CloseReferral, EarlyCloseReason, IdentifyPatient, IncidentPatient,
    IncidentTarget, InitialOffering, MakeOffers, PatientIdentity, RaiseLevel, RecordDeath,
    Transfer, UndoIdentification, UndoReferralDeath,
};
use ledger::{Command, Operation};

impl CommandDraft<'_> {
    /// Generates an entry with one command, or leaves the entry to the other generators.
    pub fn casualty_entry(&mut self) -> Option<Entry> {
        let operation = match self.rng.below(20) {
            _ if self.model.level < FeatureLevel::NEWEST => {
                Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST })
            }
            0 => self.add_incident_patients(),
            1..14 => self.casualty_operation()?,
            _ => return None,
        };

        let role = self.rng.one_of([Role::Operator, Role::Facility]);
        let author = Some(Author { principal: 1, role });
        let office = Some(self.pick_facility()).filter(|id| self.model.facilities.contains_key(id));
        let mut caller = CallerContext::default();
        if role == Role::Facility {
            caller.facility = office;
        }
        let command = Command { author, caller, ..Command::without_request_id(operation) };
        Some(Entry { moment: self.now, commands: vec![command] })
    }

    /// Generates the next step for one of the newest casualties.
    fn casualty_operation(&mut self) -> Option<Operation> {
        let model = self.model;
        let casualties = model.referrals.iter().rev().filter(|(_, it)| it.incident().is_some());
        let newest: Vec<_> = casualties.take(3).collect();
        let (&referral, record) = self.rng.pick(&newest)?;
        let person = record.person?;
        let mistake = Text::new("pulse").expect("it fits");

        Some(match self.rng.below(20) {
            0..4 => {
                let identity = PatientIdentity::Known(self.random_person());
                let register_as = None;
                let age = self.rng.once_in(3).then_some(AgeGroup::Paediatric);
                Operation::IdentifyPatient(IdentifyPatient { referral, identity, register_as, age })
            }
            4 => self.identify_patient(),
            5 | 6 => Operation::UndoIdentification(UndoIdentification { referral }),
            7 => Operation::CloseReferral(CloseReferral { referral, exit: EarlyCloseReason::Died }),
            8 | 9 => {
                let mistake = self.rng.once_in(2).then_some(mistake);
                Operation::RecordDeath(RecordDeath { person, mistake })
            }
            10 | 11 => Operation::UndoReferralDeath(UndoReferralDeath { referral, mistake }),
            12 => Operation::Arrive(Arrive::now(record.commitment?)),
            13 => Operation::Transfer(Transfer {
                commitment: record.commitment?,
                candidates: vec![self.pick_place()],
                arrival_seconds: 0,
                routes: None,
                options: None,
            }),
            14 => self.grant_consent(),
            15 => self.put_details(),
            16.. if record.stage >= Stage::Arrived
                && let Some(offer) = record.offers.last() =>
            {
                self.prescription_step(person, model.services.get(&offer.service)?.facility)
            }
            _ => {
                let offering = self.offering(true, &[]);
                Operation::MakeOffers(MakeOffers { referral, round: record.round, offering })
            }
        })
    }

    pub fn add_incident_patients(&mut self) -> Operation {
        let target = if self.rng.once_in(2) {
            let member = self.pick_referral(|it: &Referral| it.incident().is_some());
            IncidentTarget::Ongoing(IncidentId(member.0))
        } else {
            IncidentTarget::Opening(IncidentProfile {
                title: Text::default(),
                site: Position { latitude_e6: 17_060_000, longitude_e6: -96_720_000 },
                justification: JustificationReason::LifeInDanger,
                // An evacuated hospital takes no patients for weeks.
                evacuated: self.rng.once_in(12).then(|| self.pick_facility()),
            })
        };
        let mut patients = Vec::new();
        for index in 1..=self.rng.one_of([0_u64, 1, 1, 1, 2, 3]) {
            let unused = person_number(self.model.people.len() as u64 + index);
            patients.push(IncidentPatient {
                person: if self.rng.once_in(12) { self.random_person() } else { unused },
                need: self.need(),
                triage: self.triage_level(),
                initial_offering: InitialOffering(Some(self.offering(true, &[]))),
                deceased: self.rng.once_in(16).then_some(true),
            });
        }
        Operation::AddIncidentPatients(AddIncidentPatients { target, patients })
    }

    pub fn identify_patient(&mut self) -> Operation {
        let referral = self.pick_referral(|it: &Referral| it.incident().is_some());
        let identity = if self.rng.once_in(2) {
            PatientIdentity::Known(self.random_person())
        } else {
            PatientIdentity::Unregistered(self.link())
        };
        let unused = person_number(self.model.people.len() as u64 + 1);
        let is_reversible = self.model.level.0 >= 11 && !self.rng.once_in(4);
        let register_as = is_reversible.then_some(unused);
        let age = None;
        Operation::IdentifyPatient(IdentifyPatient { referral, identity, register_as, age })
    }

    pub fn undo_identification(&mut self) -> Operation {
        let referral = self.pick_referral(|it: &Referral| it.incident().is_some());
        Operation::UndoIdentification(UndoIdentification { referral })
    }

    pub fn undo_referral_death(&mut self) -> Operation {
        let referral =
            self.pick_referral(|it: &Referral| it.stage == Stage::Closed(CloseReason::Died));
        let mistake = Text::new(if self.rng.once_in(10) { "" } else { "pulse" }).expect("it fits");
        Operation::UndoReferralDeath(UndoReferralDeath { referral, mistake })
    }
}
