//! A stress sequence for referral cases that random commands never reach: the per-person limit, a
//! person erased before any policy exists, and an origin that closes before the counter-referral.

use super::referrals::decision;
use super::{Entry, draft::Draft};
use ledger::limits::URGENT_REFERRALS_PER_PERSON_MAX;
use ledger::model::{
    Added, AgeGroup, Author, BedArea, CommitmentId, FacilityId, Level, Need, NeedKind, PersonId,
    Place, ReferralId, Role, Sealed, ServiceId, Sex, Standing, Triage,
};
use ledger::operations::{
    Advice, AnswerOffer, Arrive, AttachEnvelope, CloseFacility, CloseService, Discharge,
    ErasePerson, MakeOffers, OfferMode, OfferReply, Offering, RegisterPerson, ReleaseEnvelope,
    RequestReferral, Return, ReturnReferral,
};
use ledger::{Act, Command};
use std::sync::Arc;

/// The number of a person who is erased.
const ERASED: u64 = 2_000_000;
/// The number of a person who is referred repeatedly.
const OFTEN: u64 = 2_000_001;

impl Draft<'_> {
    /// Returns the whole sequence, which installs a policy partway through.
    pub fn crowd_of_referrals(&self) -> Vec<Entry> {
        let bed = ServiceId(self.model.services.len() as u32);
        let origin = FacilityId(self.model.facilities.len() as u32);
        let place = Place::Bed(bed);
        let first = self.model.next_referral;
        let [invited, searched, back, booked, closed] =
            [0, 1, 2, 3, 4].map(|n| ReferralId(first + n));
        let [visit, enveloped, last] =
            [0, 1, 2].map(|n| CommitmentId(self.model.next_commitment + n));
        let person = super::people::number(ERASED);
        let standing = Standing::Registered;
        let mut commands: Vec<_> = self.ward(bed).map(|act| by(Role::Operator, act)).into();
        commands.push(by(
            Role::Desk,
            Act::RegisterPerson(RegisterPerson { person, standing, link: None }),
        ));
        commands.push(by(Role::Desk, Act::ErasePerson(ErasePerson { person })));
        commands.extend((0..4).map(|_| self.refer(Some(person), origin)));
        commands.push(self.refer(None, origin));
        commands.push(offer(invited, OfferMode::Invited, place));
        commands.push(offer(back, OfferMode::Notified, place));
        commands.extend(stay(visit));
        commands.push(offer(booked, OfferMode::Notified, place));
        let sealed = Sealed::new(b"sealed").expect("the envelope's size is within limits");
        let attach =
            AttachEnvelope { commitment: enveloped, hash: [7; 32], sealed, sealed_to: Added(None) };
        commands.push(by(Role::Desk, Act::AttachEnvelope(attach)));
        commands.push(offer(closed, OfferMode::Notified, place));
        commands.extend(stay(last));
        let often = super::people::number(OFTEN);
        let many = 0..=URGENT_REFERRALS_PER_PERSON_MAX;
        commands.extend(many.map(|_| self.refer(Some(often), origin)));

        commands.push(by(Role::Operator, self.permissive()));
        let accept = AnswerOffer { referral: invited, offer: 1, answer: OfferReply::Accept };
        commands.push(home(back, place));
        let release = ReleaseEnvelope { commitment: enveloped };
        commands.push(by(Role::Facility, Act::ReleaseEnvelope(release)));
        commands.extend(stay(enveloped));
        commands.push(by(Role::Facility, Act::AnswerOffer(accept)));
        commands.push(offer(searched, OfferMode::Held, place));
        commands.push(by(Role::Operator, Act::CloseService(CloseService { service: bed })));
        commands.push(home(closed, place));
        commands.push(by(Role::Operator, Act::CloseFacility(CloseFacility { facility: origin })));
        commands.push(home(closed, place));
        vec![Entry { moment: self.now, commands }]
    }

    fn refer(&self, person: Option<PersonId>, origin: FacilityId) -> Command {
        let (area, age) = (BedArea::General, AgeGroup::Any);
        let near = Some(super::catalogue::facility_profile("IMB").position);
        let request = RequestReferral {
            origin: Some(origin),
            person,
            need: Need {
                kind: NeedKind::Bed { area, age, isolation: false, ventilator: false },
                near,
                level: Level::NotApplicable,
                sex: Sex::Any,
            },
            triage: Some(Triage::Red),
            suggested: None,
            known_at: Added(None),
            advice: Advice::default(),
        };
        by(Role::Desk, Act::RequestReferral(request))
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
            decision: Arc::new(decision(1)),
        },
    };
    by(Role::Operator, Act::MakeOffers(offers))
}

/// Builds the commands for a patient's arrival and discharge.
fn stay(commitment: CommitmentId) -> [Command; 2] {
    let acts = [Act::Arrive(Arrive { commitment }), Act::Discharge(Discharge { commitment })];
    acts.map(|act| by(Role::Facility, act))
}

/// Builds a counter-referral with a visit at the origin.
fn home(referral: ReferralId, place: Place) -> Command {
    let how = Return::Visit { candidates: vec![place] };
    by(Role::Desk, Act::ReturnReferral(ReturnReferral { referral, how }))
}

fn by(role: Role, act: Act) -> Command {
    Command { author: Some(Author { principal: 1, role }), ..Command::natural(act) }
}
