//! A stress sequence for the per-person limits that random commands never reach: consents, consent
//! requests, orders, links, merges, and commitments per legal basis.

use super::Entry;
use super::catalogue::put_institution;
use super::draft::CommandDraft;
use super::people::{link, person_number};
use super::policies::{consent_request_rule, permissive_rule};
use ledger::limits::{
    COMMITMENTS_PER_BASIS_MAX, CONSENT_REQUESTS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX,
    DUPLICATES_PER_PERSON_MAX, LINKS_PER_PERSON_MAX, ORDERS_PER_PERSON_MAX,
};
use ledger::model::{
    Author, BasisKind, BedArea, BedCount, BedType, Channel, ConsentId, ConsentRequestId, Coverage,
    Day, Disposition, InstitutionCode, JournalDays, Moment, PersonId, PersonStatus, Place, Policy,
    PolicyVersion, Purpose, Purposes, ReferralTimes, Role, Roles, Routing, Scope, ServiceId,
    ServiceKind, Text, Triage,
};
use ledger::operations::{
    AffiliationLine, AnswerConsentRequest, ConsentAnswer, EnterOrder, FeedAffiliations,
    GrantConsent, Hold, HoldItem, HoldOrBook, LinkPerson, MergePersons, PutFacility, PutPolicy,
    PutService, RegisterPerson, Report, RevokeConsent,
};
use ledger::{Command, Operation};

/// The first person number used by this sequence.
const FIRST_PERSON: u64 = 1_000_000;
/// The first identifier token used by this sequence.
const FIRST_LINK: u64 = 1_000_000;
/// Number of beds in the ward that everyone books.
const WARD_BED_COUNT: u32 = 1_000;
/// Number of affiliations of each of the two people merged in `many_institutions`.
const AFFILIATION_COUNTS: (usize, usize) = (9, 8);

impl CommandDraft<'_> {
    /// Returns one log entry with all the commands that exceed the per-person limits. They run
    /// under a policy that allows consents, judicial orders and consent requests.
    pub fn stress_people(&self) -> Vec<Entry> {
        let bed = ServiceId(self.model.services.len() as u32);
        let mut commands = vec![command_as(Role::Operator, self.permissive_policy())];
        commands.extend(self.set_up_ward(bed).map(Command::without_request_id));
        commands.extend(self.add_bed_services(bed));
        let all = [
            self.many_consents(bed),
            self.many_commitments_on_one_consent(bed),
            Self::many_consent_requests(bed),
            self.many_orders(),
            many_links(),
            many_merges(),
            many_institutions(),
        ];
        commands.extend(all.into_iter().flatten());
        vec![Entry { moment: self.now, commands }]
    }

    pub fn permissive_policy(&self) -> Operation {
        let current = u32::try_from(self.model.policies.len()).unwrap_or(u32::MAX);
        let policy = Policy {
            journal_days: JournalDays(0),
            capabilities: None,
            pathways: None,
            ended_consent_days: None,
            enforce_jobs: None,
            overdue_seconds: None,
            evidence: None,
            feeders: None,
            details_days: None,
            routing: Routing::standard(),
            referral: ReferralTimes::standard().into(),
            source: Text::new("Acuerdo").unwrap_or_default(),
            rules: vec![
                permissive_rule(BasisKind::Consent),
                permissive_rule(BasisKind::JudicialOrder),
                consent_request_rule(),
            ],
            unaffiliated: None,
            person_required: Moment::MAX,
            emergency: Triage::Red,
            answer_seconds: 120,
            decide_seconds: 60,
            default_disposition: Disposition::Release,
            justify_seconds: 60,
            order_roles: Roles(1 << Role::Operator as u8),
            credential_days: 10,
            cohorts: Vec::new(),
        };
        let replaces = (current > 0).then_some(PolicyVersion(current));
        Operation::PutPolicy(PutPolicy { replaces, policy })
    }

    pub fn set_up_ward(&self, service: ServiceId) -> [Operation; 2] {
        let beds = BedCount { free: WARD_BED_COUNT, open: WARD_BED_COUNT, ..BedCount::default() };
        let put = self.big_ward(WARD_BED_COUNT);
        let report = Report {
            service,
            sequence: 1,
            incarnation: self.model.incarnation,
            beds,
            available: WARD_BED_COUNT,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        };
        [Operation::PutFacility(put), Operation::Report(report)]
    }

    fn default_scope(&self, purposes: Purposes) -> Scope {
        let until = self.now.plus_seconds(86_400);
        Scope { purposes, institutions: Vec::new(), from: self.now, until }
    }

    fn consent_command(&self, person: PersonId, purposes: Purposes) -> Command {
        let scope = self.default_scope(purposes);
        let channel = Channel::App;
        let witness = None;
        command_as(
            Role::Citizen,
            Operation::GrantConsent(GrantConsent {
                person,
                scope,
                channel,
                witness,
                evidence: None,
            }),
        )
    }

    /// Grants a person more consents than the limit allows, and then tries to add another by
    /// answering yes to a consent request.
    fn many_consents(&self, bed: ServiceId) -> Vec<Command> {
        let person = person_number(FIRST_PERSON);
        let mut commands = vec![register(0, PersonStatus::Registered)];
        let many = 0..=CONSENTS_PER_PERSON_MAX;
        commands.extend(many.map(|_| self.consent_command(person, Purpose::Availability.into())));
        commands.push(hold(person, bed));
        commands.push(command_as(
            Role::Citizen,
            Operation::AnswerConsentRequest(AnswerConsentRequest {
                request: ConsentRequestId(self.model.next_consent_request),
                answer: ConsentAnswer::Yes { until: self.now.plus_seconds(86_400) },
                channel: Channel::App,
                witness: None,
                evidence: None,
            }),
        ));
        commands
    }

    /// Makes more bookings under one consent than the limit allows. Then tries to merge that
    /// patient into the person from `many_consents`, which would exceed the limit of consents per
    /// person, and finally revokes the consent.
    fn many_commitments_on_one_consent(&self, bed: ServiceId) -> Vec<Command> {
        let person = person_number(FIRST_PERSON + 1);
        let mut commands = vec![register(1, PersonStatus::Registered)];
        commands.push(self.consent_command(person, Purposes::BASE));
        commands.extend(vec![
            request_bed(person, bed, HoldOrBook::Book);
            COMMITMENTS_PER_BASIS_MAX + 1
        ]);
        commands.push(merge(1, 0));
        // This consent's ID follows those of the consents granted in `many_consents`.
        let consent = ConsentId(self.model.next_consent + CONSENTS_PER_PERSON_MAX as u64);
        let bookings = Some(Disposition::Release);
        let channel = Channel::App;
        let witness = None;
        let revoke = RevokeConsent { consent, bookings, channel, witness };
        commands.push(command_as(Role::Citizen, Operation::RevokeConsent(revoke)));
        commands
    }

    /// Adds one-bed services, each of a different bed area, to the facility of `ward`. It adds one
    /// more service than the number of consent requests that a person may have open.
    fn add_bed_services(&self, ward: ServiceId) -> Vec<Command> {
        let areas = BedArea::ALL.into_iter().zip(extra_bed_services(ward));
        let services = areas.map(|(area, service)| {
            let kind = ServiceKind::Bed(BedType::standard(area));
            PutService::new(&format!("q{service}"), kind).with_beds(1)
        });
        let put = PutFacility { services: services.collect(), ..self.big_ward(WARD_BED_COUNT) };
        let reports = extra_bed_services(ward).map(|service| {
            let [_, report] = self.set_up_ward(service);
            Command::without_request_id(report)
        });
        [Command::without_request_id(Operation::PutFacility(put))]
            .into_iter()
            .chain(reports)
            .collect()
    }

    /// Makes one person request each bed added by `add_bed_services`, which exceeds the limit on
    /// open consent requests.
    fn many_consent_requests(ward: ServiceId) -> Vec<Command> {
        let ask = |bed| hold(person_number(FIRST_PERSON + 2), bed);
        let registered = [register(2, PersonStatus::Registered)];
        registered.into_iter().chain(extra_bed_services(ward).map(ask)).collect()
    }

    fn many_orders(&self) -> Vec<Command> {
        let order = EnterOrder {
            person: person_number(FIRST_PERSON + 3),
            scope: self.default_scope(Purposes::BASE),
            issuer: Text::new("Juzgado 3").unwrap_or_default(),
            case: Text::new("118/2027").unwrap_or_default(),
        };
        let mut commands = vec![register(3, PersonStatus::Registered)];
        let order = command_as(Role::Operator, Operation::EnterOrder(order));
        commands.extend(vec![order; ORDERS_PER_PERSON_MAX + 1]);
        commands
    }
}

/// Returns the IDs of the services that [`CommandDraft::add_bed_services`] creates. They come right
/// after the ID of `ward`.
fn extra_bed_services(ward: ServiceId) -> impl Iterator<Item = ServiceId> {
    (1..=CONSENT_REQUESTS_PER_PERSON_MAX as u32 + 1).map(move |more| ServiceId(ward.0 + more))
}

fn many_links() -> Vec<Command> {
    let mut commands = [4, 5].map(|index| register(index, PersonStatus::Registered)).to_vec();
    let link_command = |index: u64, which: u64| {
        let person = person_number(FIRST_PERSON + index);
        let link = link(FIRST_LINK + which);
        Command::without_request_id(Operation::LinkPerson(LinkPerson::new(person, link)))
    };
    commands.extend((0..=LINKS_PER_PERSON_MAX as u64).map(|which| link_command(4, which)));
    commands.extend([link_command(5, 1_000), merge(5, 4)]);
    commands
}

fn many_merges() -> Vec<Command> {
    let mut commands = vec![register(6, PersonStatus::Registered)];
    let newborns = 100..=100 + DUPLICATES_PER_PERSON_MAX as u64;
    commands.extend(
        newborns.flat_map(|index| [register(index, PersonStatus::Newborn), merge(index, 6)]),
    );
    commands
}

/// Merges two people who together have more affiliations than one person may have.
fn many_institutions() -> Vec<Command> {
    let mut commands = [7, 8].map(|index| register(index, PersonStatus::Registered)).to_vec();
    for count in 0..AFFILIATION_COUNTS.0 + AFFILIATION_COUNTS.1 {
        let code = format!("Y{}A", char::from(b'A' + count as u8));
        let owner = if count < AFFILIATION_COUNTS.0 { 7 } else { 8 };
        let line = AffiliationLine {
            person: person_number(FIRST_PERSON + owner),
            link: None,
            coverage: Coverage::Active,
            from: Day(0),
            until: Day::MAX,
        };
        let institution = InstitutionCode::parse(&code).expect("the code has three letters");
        let feed = FeedAffiliations { institution, sequence: 1, lines: vec![line] };
        commands.push(Command::without_request_id(put_institution(&code)));
        commands.push(Command::without_request_id(Operation::FeedAffiliations(feed)));
    }
    commands.push(merge(7, 8));
    commands
}

fn command_as(role: Role, operation: Operation) -> Command {
    Command {
        author: Some(Author { principal: 1, role }),
        ..Command::without_request_id(operation)
    }
}

fn register(index: u64, status: PersonStatus) -> Command {
    let person = person_number(FIRST_PERSON + index);
    Command::without_request_id(Operation::RegisterPerson(RegisterPerson {
        person,
        status,
        link: None,
    }))
}

fn merge(duplicate: u64, into: u64) -> Command {
    let [duplicate, into] = [duplicate, into].map(|index| person_number(FIRST_PERSON + index));
    Command::without_request_id(Operation::MergePersons(MergePersons { duplicate, into }))
}

/// Builds a hold that requests consent if there is no legal basis.
fn hold(person: PersonId, bed: ServiceId) -> Command {
    request_bed(person, bed, HoldOrBook::Hold { seconds: 60 })
}

fn request_bed(person: PersonId, bed: ServiceId, terms: HoldOrBook) -> Command {
    let hold = Hold {
        items: [HoldItem::new([Place::Bed(bed)])].into(),
        terms,
        arrival_seconds: 0,
        person: Some(person),
        triage: None,
        request_consent: true,
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    };
    command_as(Role::Desk, Operation::Hold(hold))
}
