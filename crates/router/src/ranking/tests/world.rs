//! A small test fixture: facilities on a line going east from the origin.

use crate::{Query, Ranking, ServiceIndex, rank};
use ledger::model::{
    Action, Actions, AgeGroup, AgendaShape, Author, BasisKind, BedArea, BedCount, BedType, Channel,
    Coverage, Day, Disposition, FeatureLevel, Institution, InstitutionCode, JournalDays, Level,
    Link, Moment, Need, NeedKind, Overcapacity, PersonId, PersonStatus, Place, Policy,
    PolicyVersion, Position, Purposes, ReferralTimes, Role, Roles, Routing, Rule, Scope,
    SearchRadius, ServiceId, ServiceKind, Sex, Text, Triage,
};
use ledger::operations::{
    AffiliationLine, ConfirmCapacity, FeedAffiliations, GrantConsent, Hold, HoldItem, HoldOrBook,
    PublishAgenda, PutFacility, PutInstitution, PutPolicy, PutService, RaiseLevel, RegisterPerson,
    Report,
};
use ledger::{Command, Ledger, Operation, Outcome};
use std::num::{NonZeroU8, NonZeroU128};

pub const START: Moment = Moment::from_seconds(1_767_225_600);
pub const MINUTE: u64 = 60;
pub const MICRODEGREES_PER_KM: i32 = 8_993;

pub const WARD: BedType = BedType {
    area: BedArea::General,
    age: AgeGroup::Adult,
    isolation: false,
    ventilator: false,
    censable: true,
};

/// A ledger and the current time.
pub struct World {
    pub ledger: Ledger,
    pub now: Moment,
}

impl World {
    pub fn new() -> Self {
        let mut world = Self { ledger: Ledger::new(1), now: START };
        world.apply_ok(Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
        for code in ["IMB", "SSA"] {
            let code = InstitutionCode::parse(code).expect("valid institution code");
            let institution = Institution::with_name(Text::new("institution").expect("short"));
            world.apply_ok(Operation::PutInstitution(PutInstitution {
                code,
                institution,
                expected: None,
            }));
        }
        world
    }

    pub fn apply_ok(&mut self, operation: Operation) {
        let author = Some(Author { principal: 1, role: Role::Operator });
        let command = Command { author, ..Command::without_request_id(operation) };
        let outcome = self.ledger.apply(self.now, &[command], &mut Vec::new());
        assert!(matches!(outcome[0].outcome, Outcome::Done(_)), "{outcome:?}");
    }

    /// Registers a facility with one service, `kilometres` east of the origin.
    pub fn facility(&mut self, kilometres: i32, kind: ServiceKind, institution: &str) -> ServiceId {
        let number = self.ledger.facility_count();
        let code = format!("OC{institution}{number:05}0");
        let mut put = PutFacility::example(&code, vec![PutService::new("one", kind)]);
        put.profile.position =
            Position { latitude_e6: 0, longitude_e6: kilometres * MICRODEGREES_PER_KM };
        self.apply_ok(Operation::PutFacility(put));
        ServiceId(
            u32::try_from(self.ledger.service_count() - 1).expect("the service count fits in u32"),
        )
    }

    pub fn add_ward(&mut self, kilometres: i32, available: u32) -> ServiceId {
        self.add_ward_for("IMB", kilometres, available)
    }

    pub fn add_ward_for(
        &mut self,
        institution: &str,
        kilometres: i32,
        available: u32,
    ) -> ServiceId {
        let service = self.facility(kilometres, ServiceKind::Bed(WARD), institution);
        self.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: 10 }));
        self.report(service, available);
        service
    }

    pub fn report(&mut self, service: ServiceId, available: u32) {
        self.report_beds(service, 10, available);
    }

    /// Submits a ward report with `beds` beds, of which `available` are available.
    pub fn report_beds(&mut self, service: ServiceId, beds: u32, available: u32) {
        let beds = BedCount { free: beds, open: beds, ..BedCount::default() };
        self.apply_ok(Operation::Report(Report {
            service,
            sequence: self.now.micros(),
            incarnation: 1,
            beds,
            available,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        }));
    }

    /// Publishes hourly slots that start an hour from now.
    pub fn agenda(&mut self, service: ServiceId, slots: u16) {
        let start = self.now.plus_seconds(60 * MINUTE);
        self.apply_ok(Operation::PublishAgenda(PublishAgenda {
            service,
            shape: AgendaShape {
                start,
                step_seconds: 3_600,
                length_seconds: 3_600,
                columns: slots,
                row_seconds: 1_000_000,
                rows: 1,
                capacity: 1,
            },
        }));
    }

    pub fn book(&mut self, place: Place) {
        self.book_for(place, None);
    }

    pub fn book_for(&mut self, place: Place, person: Option<PersonId>) {
        self.apply_ok(Operation::Hold(Hold {
            items: [HoldItem::new([place])].into(),
            terms: HoldOrBook::Book,
            arrival_seconds: 0,
            person,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        }));
    }

    pub fn rank(&self, query: &Query) -> Ranking {
        rank(&ServiceIndex::build(&self.ledger), &self.ledger, query, self.now)
    }

    /// Installs a policy under which consent permits every action, an emergency permits a bed, and
    /// a place may be held while consent is requested.
    pub fn policy(&mut self, routing: Routing) {
        self.put_policy(None, routing, ReferralTimes::standard());
    }

    /// Installs the policy of [`World::policy`] with the default weights and the given search
    /// radius for referrals.
    pub fn set_radius_policy(&mut self, reach: SearchRadius) {
        let times = ReferralTimes { search_radius: Some(reach), ..ReferralTimes::standard() };
        self.put_policy(None, Routing::standard(), times);
    }

    /// Installs the policy of [`World::policy`] with an overcapacity rule: an emergency is sent to
    /// a full ward if the nearest free bed is more than `extra_travel_seconds` farther away.
    pub fn set_overcapacity_policy(&mut self, extra_travel_seconds: u32) {
        let reason = Text::new("full").expect("short");
        let overcapacity = Some(Overcapacity { extra_travel_seconds, beds: 2, reason });
        let times = ReferralTimes { overcapacity, ..ReferralTimes::standard() };
        let current = self.ledger.policy().map(|(version, _)| version);
        self.put_policy(current, Routing::standard(), times);
    }

    /// Replaces the current policy with one that has these weights.
    pub fn replace_policy(&mut self, routing: Routing) {
        let current = self.ledger.policy().map(|(version, _)| version);
        self.put_policy(current, routing, ReferralTimes::standard());
    }

    fn put_policy(
        &mut self,
        replaces: Option<PolicyVersion>,
        routing: Routing,
        referral: ReferralTimes,
    ) {
        let rule = |basis, actions| Rule {
            basis,
            actions,
            purposes: Purposes::BASE,
            from: Moment::ZERO,
            until: Moment::MAX,
        };
        let policy = Policy {
            source: Text::new("decree").expect("short"),
            rules: vec![
                rule(BasisKind::Consent, Actions::ALL),
                rule(BasisKind::Emergency, Actions(7)),
                rule(BasisKind::ConsentRequest, Actions(Action::Hold as u8)),
            ],
            unaffiliated: None,
            person_required: Moment::MAX,
            emergency: Triage::Orange,
            answer_seconds: 900,
            decide_seconds: 86_400,
            default_disposition: Disposition::Release,
            justify_seconds: 86_400,
            order_roles: Roles(16),
            credential_days: 3_652,
            cohorts: Vec::new(),
            journal_days: JournalDays(0),
            capabilities: None,
            pathways: None,
            ended_consent_days: None,
            enforce_jobs: None,
            overdue_seconds: None,
            evidence: None,
            feeders: None,
            details_days: None,
            routing,
            referral: referral.into(),
        };
        self.apply_ok(Operation::PutPolicy(PutPolicy { replaces, policy }));
    }

    /// Registers a person insured by the institution `IMB` (IMSS-Bienestar).
    pub fn person(&mut self) -> PersonId {
        self.add_insured_person(
            NonZeroU8::MIN,
            InstitutionCode::parse("IMB").expect("valid institution code"),
        )
    }

    /// Registers a person with this number, insured by this institution.
    pub fn add_insured_person(
        &mut self,
        number: NonZeroU8,
        institution: InstitutionCode,
    ) -> PersonId {
        let person = PersonId(NonZeroU128::from(number));
        let link = Link { version: NonZeroU8::MIN, token: [number.get(); 16] };
        let register =
            RegisterPerson { person, status: PersonStatus::Registered, link: Some(link) };
        self.apply_ok(Operation::RegisterPerson(register));
        self.insure(person, institution, Day::MAX);
        person
    }

    /// Records that an institution insures a person until the given day.
    pub fn insure(&mut self, person: PersonId, institution: InstitutionCode, until: Day) {
        let coverage = Coverage::Active;
        let from = Day(7_000);
        let line = AffiliationLine { person, link: None, coverage, from, until };
        let existing_feed = self.ledger.affiliation_feeds().find(|(code, _)| *code == institution);
        let sequence = existing_feed.map_or(1, |(_, feed)| feed.sequence + 1);
        let feed = FeedAffiliations { institution, sequence, lines: vec![line] };
        self.apply_ok(Operation::FeedAffiliations(feed));
    }

    /// Grants consent for all purposes and institutions, for `seconds`.
    pub fn consent(&mut self, person: PersonId, seconds: u64) {
        self.grant_consent_at(Vec::new(), person, seconds);
    }

    /// Grants consent for all purposes at the given institutions, for `seconds`.
    pub fn grant_consent_at(
        &mut self,
        institutions: Vec<InstitutionCode>,
        person: PersonId,
        seconds: u64,
    ) {
        let scope = Scope {
            purposes: Purposes::BASE,
            institutions,
            from: Moment::ZERO,
            until: self.now.plus_seconds(seconds),
        };
        let channel = Channel::Counter;
        let witness = Some(1);
        self.apply_ok(Operation::GrantConsent(GrantConsent {
            person,
            scope,
            channel,
            witness,
            evidence: None,
        }));
    }
}

pub fn bed(age: AgeGroup, isolation: bool, ventilator: bool) -> NeedKind {
    NeedKind::Bed { area: BedArea::General, age, isolation, ventilator }
}

pub fn need(kind: NeedKind) -> Need {
    Need {
        kind,
        near: Some(Position::default()),
        level: Level::NotApplicable,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    }
}

pub fn bed_query() -> Query {
    Query::new(need(bed(AgeGroup::Any, false, false)), 10)
}
