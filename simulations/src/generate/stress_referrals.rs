//! A stress sequence for referral cases that random commands never reach: the limit of referrals
//! per person, a person erased before any policy exists, and a referring facility that closes
//! before the patient is referred back to it.

use super::Entry;
use super::draft::CommandDraft;
use super::referrals::routing_decision;
use ledger::limits::URGENT_REFERRALS_PER_PERSON_MAX;
use ledger::model::{
    AgeGroup, Author, BedArea, CommitmentId, FacilityId, Level, Need, NeedKind, PersonId,
    PersonStatus, Place, ReferralId, Role, Sealed, ServiceId, Sex, Triage,
};
use ledger::operations::{
    AnswerOffer, Arrive, AttachEnvelope, CloseFacility, CloseService, Discharge, ErasePerson,
    InitialOffering, MakeOffers, OfferMode, OfferReply, Offering, RegisterPerson, ReleaseEnvelope,
    RequestReferral, Return, ReturnReferral,
};
use ledger::{Command, Operation};
use std::sync::Arc;

/// The number of a person who is erased.
const ERASED_PERSON: u64 = 2_000_000;
/// The number of a person who is referred repeatedly.
const FREQUENT_PATIENT: u64 = 2_000_001;

impl CommandDraft<'_> {
    /// Returns the log entries of the referral stress sequence. A policy is installed only partway
    /// through, so that the first entries run without one.
    pub fn stress_referrals(&self) -> Vec<Entry> {
        let bed = ServiceId(self.model.services.len() as u32);
        let origin = FacilityId(self.model.facilities.len() as u32);
        let place = Place::Bed(bed);
        let first = self.model.next_referral;
        let [invited, searched, returning, booked, closed] =
            [0, 1, 2, 3, 4].map(|n| ReferralId(first + n));
        let [visit, enveloped, last] =
            [0, 1, 2].map(|n| CommitmentId(self.model.next_commitment + n));
        let person = super::people::person_number(ERASED_PERSON);
        let status = PersonStatus::Registered;
        let mut commands: Vec<_> =
            self.set_up_ward(bed).map(|operation| command_as(Role::Operator, operation)).into();
        commands.push(command_as(
            Role::Desk,
            Operation::RegisterPerson(RegisterPerson { person, status, link: None }),
        ));
        commands.push(command_as(Role::Desk, Operation::ErasePerson(ErasePerson { person })));
        commands.extend((0..4).map(|_| self.refer(Some(person), origin)));
        commands.push(self.refer(None, origin));
        commands.push(offer(invited, OfferMode::Invited, place));
        commands.push(offer(returning, OfferMode::Notified, place));
        commands.extend(arrive_and_discharge(visit));
        commands.push(offer(booked, OfferMode::Notified, place));
        let sealed = Sealed::new(b"sealed").expect("the envelope's size is within limits");
        let attach =
            AttachEnvelope { commitment: enveloped, hash: [7; 32], sealed, sealed_to: None };
        commands.push(command_as(Role::Desk, Operation::AttachEnvelope(attach)));
        commands.push(offer(closed, OfferMode::Notified, place));
        commands.extend(arrive_and_discharge(last));
        let frequent = super::people::person_number(FREQUENT_PATIENT);
        let many = 0..=URGENT_REFERRALS_PER_PERSON_MAX;
        commands.extend(many.map(|_| self.refer(Some(frequent), origin)));

        commands.push(command_as(Role::Operator, self.permissive_policy()));
        let accept = AnswerOffer { referral: invited, offer: 1, answer: OfferReply::Accept };
        commands.push(counter_refer(returning, place));
        let release = ReleaseEnvelope { commitment: enveloped };
        commands.push(command_as(Role::Facility, Operation::ReleaseEnvelope(release)));
        commands.extend(arrive_and_discharge(enveloped));
        commands.push(command_as(Role::Facility, Operation::AnswerOffer(accept)));
        commands.push(offer(searched, OfferMode::Held, place));
        commands.push(command_as(
            Role::Operator,
            Operation::CloseService(CloseService { service: bed }),
        ));
        commands.push(counter_refer(closed, place));
        commands.push(command_as(
            Role::Operator,
            Operation::CloseFacility(CloseFacility { facility: origin }),
        ));
        commands.push(counter_refer(closed, place));
        vec![Entry { moment: self.now, commands }]
    }

    fn refer(&self, person: Option<PersonId>, origin: FacilityId) -> Command {
        let area = BedArea::General;
        let age = AgeGroup::Any;
        let near = Some(super::catalogue::facility_profile("IMB").position);
        let request = RequestReferral {
            origin: Some(origin),
            person,
            need: Need {
                kind: NeedKind::Bed { area, age, isolation: false, ventilator: false },
                near,
                level: Level::NotApplicable,
                sex: Sex::Any,
                capabilities: None,
                pathway: None,
                onset: None,
                traits: None,
            },
            triage: Some(Triage::Red),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        command_as(Role::Desk, Operation::RequestReferral(request))
    }
}

fn offer(referral: ReferralId, mode: OfferMode, place: Place) -> Command {
    let offers = MakeOffers {
        referral,
        round: 0,
        offering: Offering {
            mode,
            candidates: vec![place],
            seconds: 0,
            arrival_seconds: 0,
            widened: false,
            overcapacity: None,
            decision: Arc::new(routing_decision(1)),
            rerank_within: None,
            deadlines: None,
        },
    };
    command_as(Role::Operator, Operation::MakeOffers(offers))
}

/// Builds the commands for a patient's arrival and discharge.
fn arrive_and_discharge(commitment: CommitmentId) -> [Command; 2] {
    let operations = [
        Operation::Arrive(Arrive::now(commitment)),
        Operation::Discharge(Discharge::now(commitment)),
    ];
    operations.map(|operation| command_as(Role::Facility, operation))
}

/// Builds a counter-referral, which sends the patient back to the referring facility with a visit
/// booked at `place`.
fn counter_refer(referral: ReferralId, place: Place) -> Command {
    let method = Return::Visit { candidates: vec![place] };
    command_as(Role::Desk, Operation::ReturnReferral(ReturnReferral { referral, method }))
}

fn command_as(role: Role, operation: Operation) -> Command {
    Command {
        author: Some(Author { principal: 1, role }),
        ..Command::without_request_id(operation)
    }
}
