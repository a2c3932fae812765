//! A scripted sequence in which a patient's coverage ends before their visits. The patient decides
//! about one booking and not the others, and the coverage may be renewed.

use super::catalogue::{facility_profile, put_institution};
use super::crowds::{OWN, PATIENT, TELE, facility, holding, one_slot};
use super::people::number;
use super::policies::rule;
use super::{Entry, draft::Draft};
use ledger::model::{
    AgendaId, Author, BasisKind, Channel, CommitmentId, Coverage, Day, Disposal, InstitutionCode,
    Moment, Place, Policy, PolicyVersion, Role, SlotId, Standing,
};
use ledger::operations::{
    AffiliationLine, DecideBooking, FeedAffiliations, Hold, PublishAgenda, PutFacility, PutPolicy,
    PutService, RegisterPerson, ReviewBooking, Terms,
};
use ledger::{Act, Command};

/// Number of visits. One is decided, and the others are not.
const VISITS: u64 = 3;
/// The patient's time to decide, in seconds.
const DECIDE_SECONDS: u32 = 60;

impl Draft<'_> {
    /// Returns the sequence's entries. If `renewed` is set, the coverage is renewed before the
    /// decision deadline.
    pub fn lapsed(&mut self, renewed: bool) -> Vec<Entry> {
        let model = self.model;
        let person = number(PATIENT);
        let put = PutFacility {
            profile: facility_profile(OWN),
            ..facility(vec![PutService::new("tele", TELE)])
        };
        let tele = self.next_service();
        let mut acts = vec![
            put_institution(OWN),
            Act::PutFacility(put),
            Act::RegisterPerson(RegisterPerson {
                person,
                standing: Standing::Registered,
                link: None,
            }),
            feed(1, Day(Day::of(self.now).0 + 1)),
            self.judging(),
        ];
        let first = CommitmentId(model.next_commitment);
        for visit in 0..VISITS {
            let shape = one_slot(self.now.plus_seconds((2 + visit) * 86_400));
            acts.push(Act::PublishAgenda(PublishAgenda { service: tele, shape }));
            let agenda = AgendaId(model.next_agenda + visit as u32);
            let book = holding(&[Place::Slot(SlotId { agenda, index: 0 })], Terms::Book);
            acts.push(Act::Hold(Hold { person: Some(person), ..book }));
        }
        let review = |visit| {
            let commitment = CommitmentId(first.0 + visit);
            Act::ReviewBooking(ReviewBooking { commitment })
        };
        // Review each twice: a booking that already awaits a decision must not change.
        acts.extend((0..VISITS).chain(0..VISITS).map(review));
        let decide = DecideBooking {
            commitment: first,
            disposal: Disposal::Keep,
            channel: Channel::App,
            witness: None,
        };
        acts.push(Act::DecideBooking(decide));
        if renewed {
            acts.push(feed(2, Day::MAX));
        }
        let due = self.now.plus_seconds(DECIDE_SECONDS.into());
        let after = vec![Command::natural(Act::Tick), Command::natural(review(1))];
        vec![
            self.at_once(acts.into_iter().map(told).collect()),
            Entry { moment: due, commands: after },
        ]
    }

    /// Builds a policy in which consent is the only legal basis.
    fn judging(&mut self) -> Act {
        let version = u32::try_from(self.model.policies.len()).unwrap_or(u32::MAX);
        let policy = Policy {
            rules: vec![rule(BasisKind::Consent)],
            unaffiliated: None,
            person_required: Moment::MAX,
            decide_seconds: DECIDE_SECONDS,
            ..self.policy()
        };
        let replaces = (version > 0).then_some(PolicyVersion(version));
        Act::PutPolicy(PutPolicy { replaces, policy })
    }
}

fn feed(sequence: u64, until: Day) -> Act {
    let (person, link, coverage) = (number(PATIENT), None, Coverage::Active);
    let line = AffiliationLine { person, link, coverage, from: Day(0), until };
    let institution = InstitutionCode::parse(OWN).expect("the code has three letters");
    Act::FeedAffiliations(FeedAffiliations { institution, sequence, lines: vec![line] })
}

/// Builds a command with the role that the operation needs.
fn told(act: Act) -> Command {
    let role = match act {
        Act::PutPolicy(_) => Role::Operator,
        Act::DecideBooking(_) => Role::Citizen,
        _ => Role::Desk,
    };
    Command { author: Some(Author { principal: 1, role }), ..Command::natural(act) }
}
