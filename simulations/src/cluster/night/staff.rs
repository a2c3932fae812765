//! A state's night: a clinic sends emergencies, and wards, crews and a regulator seldom answer.

use crate::cluster::clients::people::institution;
use crate::cluster::clients::referrals::random_request;
use crate::cluster::country::{FACILITY_COUNT, clues, operator, ward};
use ledger::model::{
    AgeGroup, Author, BedArea, CallerContext, FacilityId, NeedKind, OnCall, OnCallPhone, Referral,
    ReferralId, Role, Text, TreatmentTier, Triage,
};
use ledger::operations::{
    AcknowledgeReferral, AssignCase, CloseReferral, CrewStep, EarlyCloseReason, IssueCrewLink,
    PutFacility, PutOnCall, RedirectReferral, ReportTransfer, SetRegulationCentre,
};
use ledger::{Command, Operation, View};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use router::{ServiceIndex, WardChoice};

const CENTRE: FacilityId = FacilityId(FACILITY_COUNT);
const CLINIC: FacilityId = FacilityId(FACILITY_COUNT + 1);

/// The facilities that have phones. The last hospital has none.
const ON_CALL: [FacilityId; 4] = [FacilityId(0), FacilityId(1), CENTRE, CLINIC];

const REGULATOR: Author = Author { principal: 700, role: Role::Desk };

/// Returns the commands that add the regulation centre, the clinic and the first shift's phones.
pub fn setup_commands() -> Vec<Command> {
    let facilities = [CENTRE, CLINIC].map(|facility| {
        let mut put = PutFacility::example(clues(facility.0).as_str(), Vec::new());
        put.profile.institution = institution(0);
        Operation::PutFacility(put)
    });
    let centre = SetRegulationCentre { facility: CENTRE, enabled: true };

    facilities
        .into_iter()
        .chain([Operation::SetRegulationCentre(centre)])
        .chain(ON_CALL.map(|facility| start_shift(facility, 0)))
        .map(by_operator)
        .collect()
}

fn by_operator(operation: Operation) -> Command {
    Command { author: Some(operator()), ..Command::without_request_id(operation) }
}

/// Gives a facility's two posts new phones.
fn start_shift(facility: FacilityId, shift: u32) -> Operation {
    let phone = |post| OnCallPhone {
        label: Text::new(&format!("post {post}")).expect("a short text"),
        number: Text::new(&format!("{}-{post}-{shift}", facility.0)).expect("a short text"),
        ward: None,
        pathway: None,
    };
    let on_call = OnCall { phones: vec![phone(1), phone(2)], ..OnCall::default() };
    Operation::PutOnCall(PutOnCall { facility, on_call, expected: None })
}

/// Generates the staff's next action, if any.
pub fn act(view: &View, rng: &mut ChaCha8Rng) -> Option<Command> {
    let cases: Vec<_> = view.regulated_referrals().collect();
    let operation = match rng.random_range(0..40) {
        0..10 => {
            let mut request = random_request(rng, false);
            request.origin = Some(CLINIC);
            request.person = None;
            request.triage =
                Some(if rng.random_ratio(3, 4) { Triage::Red } else { Triage::Orange });
            request.need.kind = NeedKind::Bed {
                area: BedArea::General,
                age: AgeGroup::Any,
                isolation: false,
                ventilator: false,
            };
            Operation::RequestReferral(request)
        }
        10 => start_shift(*ON_CALL.choose(rng)?, rng.random_range(1..1_000)),
        11 => {
            let referral = cases.choose(rng)?.0;
            let assign = AssignCase { referral, regulator: Some(REGULATOR), expected: None };
            return Some(Command {
                author: Some(REGULATOR),
                caller: CallerContext { facility: Some(CENTRE), ..CallerContext::NONE },
                ..Command::without_request_id(Operation::AssignCase(assign))
            });
        }
        12..28 => {
            let (id, referral) = *cases.choose(rng)?;
            act_on_case(view, rng, id, referral)?
        }
        _ => return None,
    };
    Some(by_operator(operation))
}

fn act_on_case(
    view: &View,
    rng: &mut ChaCha8Rng,
    id: ReferralId,
    referral: &Referral,
) -> Option<Operation> {
    let bed = referral.expected_bed()?;
    Some(match (rng.random_range(0..8), referral.crew()) {
        (0, _) => Operation::AcknowledgeReferral(AcknowledgeReferral {
            referral: id,
            ward: bed.ward,
            urgency: None,
            by_telephone: true,
        }),
        (1, _) => Operation::CloseReferral(CloseReferral {
            referral: id,
            exit: EarlyCloseReason::Improved,
        }),
        (2..5, _) => {
            let ward = ward(rng.random_range(0..FACILITY_COUNT));
            let choice = WardChoice {
                ward,
                expected: TreatmentTier::Stabilisation,
                accepts_overcapacity: true,
            };
            let index = ServiceIndex::build(view);
            let initial_offering =
                router::plan_redirect(&index, view, referral, choice, view.moment());
            Operation::RedirectReferral(RedirectReferral {
                referral: id,
                ward,
                initial_offering,
                etag: None,
            })
        }
        (_, None) => {
            let phone = Text::new("crew").expect("a short text");
            Operation::IssueCrewLink(IssueCrewLink { referral: id, unit: Text::default(), phone })
        }
        (_, Some(crew)) => {
            let step = *[CrewStep::Departed { minutes: 20 }, CrewStep::AtDoor, CrewStep::Confirmed]
                .choose(rng)?;
            Operation::ReportTransfer(ReportTransfer {
                referral: id,
                link: crew.link,
                booking: bed.booking,
                step,
            })
        }
    })
}
