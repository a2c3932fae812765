//! Simulated referring and receiving staff. They triage, answer offers, transport, admit and
//! counter-refer patients, each at a random node. The referrals themselves are requested by desks.

use super::callers::CallerGroup;
use super::people::random_person;
use crate::cluster::country::{FACILITY_COUNT, SLOTS_PER_AGENDA, facility_index, ward};
use ledger::model::{
    Acceptance, AgeGroup, AgendaId, Author, BedArea, Capability, CapabilitySet, DeclineReason,
    FacilityId, Intake, Level, Need, NeedKind, Place, Position, Referral, ReferralId, ReturnReason,
    Role, Sex, SlotId, Specialty, Stage, SuspensionReason, SuspensionTarget, Triage,
};
use ledger::operations::{
    AdvanceReferral, AnswerOffer, Arrive, CloseReferral, Discharge, EarlyCloseReason,
    InitialOffering, OfferReply, Progress, RequestReferral, Resume, Return, ReturnReferral,
    SetIntake, Suspend, TriageReferral,
};
use ledger::{Operation, View};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;

/// Generates a referral request: usually for a bed, with or without a registered patient.
pub fn random_request(rng: &mut ChaCha8Rng, requires_scanner: bool) -> RequestReferral {
    let near = Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 });
    let kind = if rng.random_ratio(1, 4) {
        let earliest = crate::cluster::clock::true_time(0);
        let latest = crate::cluster::clock::true_time(4 * 86_400_000_000);
        NeedKind::Slot { specialty: Specialty(1), remote: false, earliest, latest }
    } else {
        let area = BedArea::General;
        let age = AgeGroup::Any;
        NeedKind::Bed { area, age, isolation: false, ventilator: false }
    };
    let sex = if rng.random_ratio(1, 2) { Sex::Female } else { Sex::Male };
    let origin = rng.random_ratio(3, 4).then(|| FacilityId(rng.random_range(0..FACILITY_COUNT)));
    let person = rng.random_ratio(1, 2).then(|| random_person(rng));
    let triage = rng.random_ratio(3, 4).then(|| random_triage(rng));
    let scanner = CapabilitySet::default().with(Capability::CT);
    let need = Need {
        kind,
        near,
        level: Level::NotApplicable,
        sex,
        capabilities: if requires_scanner { scanner } else { None },
        pathway: None,
        onset: None,
        traits: None,
    };
    let suggested = None;
    let known_at = None;
    let initial_offering = InitialOffering::default();
    RequestReferral {
        origin,
        person,
        need,
        triage,
        suggested,
        known_at,
        initial_offering,
        summary: None,
        allow_conflict: None,
    }
}

fn random_triage(rng: &mut ChaCha8Rng) -> Triage {
    use Triage::{Blue, Green, Orange, Red, Yellow};
    let all = [Red, Orange, Yellow, Yellow, Green, Green, Blue, Blue];
    all[rng.random_range(0..all.len())]
}

/// The callers that refer, receive and transport patients.
pub const REFERRERS: CallerGroup =
    CallerGroup { client: 3_000, name: "referrer", pause_millis_max: 120, generate };

/// Generates the next operation and its author.
fn generate(view: &View, rng: &mut ChaCha8Rng) -> Option<(Author, Operation)> {
    let receiver = Author { principal: 801, role: Role::Facility };
    if rng.random_ratio(1, 16) {
        return Some((receiver, random_intake(rng)));
    }
    if rng.random_ratio(1, 14) {
        return Some((receiver, random_diversion(rng)));
    }
    let open: Vec<_> = view
        .referrals_from(ReferralId(0))
        .filter(|(_, referral)| !matches!(referral.stage, Stage::Closed(_)))
        .collect();
    let (id, referral) = *open.choose(rng)?;
    if rng.random_ratio(1, 24) {
        let exits = [
            EarlyCloseReason::Withdrawn,
            EarlyCloseReason::Died,
            EarlyCloseReason::Improved,
            EarlyCloseReason::TakenElsewhere,
        ];
        let exit = exits[rng.random_range(0..exits.len())];
        let referrer = referral.author;
        return Some((referrer, Operation::CloseReferral(CloseReferral { referral: id, exit })));
    }
    next_operation(view, rng, id, referral).map(|operation| {
        // The referring facility records triage and transport. The receiving facility does the
        // rest.
        let by_referrer = matches!(
            operation,
            Operation::TriageReferral(_)
                | Operation::AdvanceReferral(AdvanceReferral {
                    progress: Progress::TransportArranged { .. } | Progress::Departed { .. },
                    ..
                })
        );
        (if by_referrer { referral.author } else { receiver }, operation)
    })
}

fn random_intake(rng: &mut ChaCha8Rng) -> Operation {
    let intake = Intake {
        sex: if rng.random_ratio(1, 6) { Sex::Female } else { Sex::Any },
        reserved: u16::from(rng.random_ratio(1, 4)),
        accepts: if rng.random_ratio(1, 3) { Acceptance::Automatic } else { Acceptance::Manual },
        ..Intake::default()
    };
    let service = ward(rng.random_range(0..FACILITY_COUNT));
    Operation::SetIntake(SetIntake { service, intake, expected: None })
}

/// Generates the next operation for a referral, according to its stage.
fn next_operation(
    view: &View,
    rng: &mut ChaCha8Rng,
    id: ReferralId,
    referral: &Referral,
) -> Option<Operation> {
    let expected = view.moment().plus_seconds(rng.random_range(5..=60));
    Some(match referral.stage {
        Stage::Requested => {
            let triage = Some(random_triage(rng));
            let suggested = None;
            let initial_offering = InitialOffering::default();
            Operation::TriageReferral(TriageReferral {
                referral: id,
                triage,
                suggested,
                initial_offering,
                etag: None,
            })
        }
        // Some patients are triaged again while an offer is open.
        Stage::Offered if rng.random_ratio(1, 8) => {
            let triage = Some(random_triage(rng));
            let suggested = None;
            let initial_offering = InitialOffering::default();
            Operation::TriageReferral(TriageReferral {
                referral: id,
                triage,
                suggested,
                initial_offering,
                etag: None,
            })
        }
        Stage::Offered | Stage::Searching => {
            // Sometimes answer an offer that has already ended.
            let offers = &referral.offers;
            let open: Vec<_> = referral.open_offers().map(|offer| offer.number).collect();
            let any = offers.choose(rng).map(|offer| offer.number);
            let late = open.is_empty() || rng.random_ratio(1, 8);
            let offer = if late { any? } else { *open.choose(rng)? };
            let reasons = [DeclineReason::NoBed, DeclineReason::NoStaff, DeclineReason::Other];
            let answer = match rng.random_range(0..6) {
                0 => return None,
                1 => OfferReply::Decline(reasons[rng.random_range(0..reasons.len())]),
                _ => OfferReply::Accept,
            };
            Operation::AnswerOffer(AnswerOffer { referral: id, offer, answer })
        }
        Stage::Accepted if rng.random_ratio(1, 3) => {
            let progress = Progress::TransportArranged { expected };
            Operation::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::TransportArranged if rng.random_ratio(1, 2) => {
            let progress = Progress::Departed { expected };
            Operation::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => {
            Operation::Arrive(Arrive::now(referral.commitment?))
        }
        Stage::Arrived => {
            let progress = Progress::Admitted;
            Operation::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::Admitted => Operation::Discharge(Discharge::now(referral.commitment?)),
        Stage::ReturnOwed => Operation::ReturnReferral(counter_referral(rng, id, referral)?),
        Stage::Returned | Stage::Closed(_) => return None,
    })
}

/// Generates a counter-referral, which sends the patient back to the referring facility: either a
/// visit there, or a reason why no visit is needed.
fn counter_referral(
    rng: &mut ChaCha8Rng,
    referral: ReferralId,
    record: &Referral,
) -> Option<ReturnReferral> {
    let origin = facility_index(record.origin?);
    let method = if rng.random_ratio(1, 2) {
        Return::Waived(ReturnReason::FollowedHere)
    } else {
        let index = rng.random_range(0..SLOTS_PER_AGENDA);
        let candidates = vec![Place::Slot(SlotId { agenda: AgendaId(origin), index })];
        Return::Visit { candidates }
    };
    Some(ReturnReferral { referral, method })
}

/// Starts or ends a suspension.
fn random_diversion(rng: &mut ChaCha8Rng) -> Operation {
    let index = rng.random_range(0..FACILITY_COUNT);
    let facility = FacilityId(index);
    let target = match rng.random_range(0..4) {
        0 => SuspensionTarget::AllIntake,
        1 => SuspensionTarget::Ward(ward(index)),
        _ => SuspensionTarget::Capability(Capability::CT),
    };
    let seconds = rng.random_range(1..=10);
    let suspend = |reason| Operation::Suspend(Suspend { facility, target, reason, seconds });
    match rng.random_range(0..5) {
        0 => Operation::Resume(Resume { facility, target }),
        1 => suspend(SuspensionReason::Saturation),
        _ => suspend(SuspensionReason::Equipment),
    }
}
