//! Parses the commands for referrals in test tables.
//!
//! A need is `icu` or `ward` (beds), or `card` or `tele` (slots of the specialty that the common
//! setup offers). Triage levels and suggestions are colours. An offer is identified by its
//! referral's ID followed by its number within that referral.

use super::people::{Options, institution, moment, person, triage};
use super::{Script, number};
use crate::Operation;
use crate::model::*;
use crate::operations::*;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Parses a verb about referrals. Returns `None` for any other verb.
pub fn operation(script: &Script, words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let id = || ReferralId(number(words[1]));
    let level = |name: &str| options.get(name).map(|text| triage(text));
    let suggested = level("suggested").map(|triage| Suggestion { triage, rules: 3, reasons: 5 });
    let seconds =
        |name: &str| options.get(name).map_or(0, |text| u32::try_from(number(text)).unwrap());
    let expected = || moment(options["expected"]);
    let chosen = || options.get("slot").map(|text| script.item(text).candidates[0]);
    let to_offering = |mode: &&str| offering(mode, script, &words[2..], options);
    let initial_offering = || InitialOffering(options.get("advice").map(to_offering));
    Some(match words[0] {
        "refer" => Operation::RequestReferral(RequestReferral {
            origin: options.get("from").map(|text| script.facility(text)),
            person: options.get("person").map(|text| person(text)),
            need: need(words[1], options),
            triage: level("triage"),
            suggested,
            known_at: options.get("known").map(|text| script.facility(text)),
            initial_offering: initial_offering(),
            summary: None,
            allow_conflict: options.contains_key("another").then_some(true),
        }),
        "triage" => Operation::TriageReferral(TriageReferral {
            referral: id(),
            triage: level("triage"),
            suggested,
            initial_offering: initial_offering(),
            etag: options.get("etag").map(|text| number(text)),
        }),
        "offer" | "invite" | "notify" => Operation::MakeOffers(MakeOffers {
            referral: id(),
            round: seconds("round"),
            offering: offering(words[0], script, &words[2..], options),
        }),
        "accept" => Operation::AnswerOffer(AnswerOffer {
            referral: id(),
            offer: u32::try_from(number(words[2])).unwrap(),
            answer: match options.get("over") {
                Some(reason) => OfferReply::Overcapacity(Text::new(reason).unwrap()),
                None => chosen().map_or(OfferReply::Accept, |place| OfferReply::AcceptAt { place }),
            },
        }),
        "reconsider" => Operation::AnswerOffer(AnswerOffer {
            referral: id(),
            offer: u32::try_from(number(words[2])).unwrap(),
            answer: OfferReply::Reopen { place: chosen() },
        }),
        "refuse" => Operation::AnswerOffer(AnswerOffer {
            referral: id(),
            offer: u32::try_from(number(words[2])).unwrap(),
            answer: OfferReply::Decline(match words.get(3) {
                Some(&"staff") => DeclineReason::NoStaff,
                Some(&"level") => DeclineReason::NeedsHigherLevel,
                _ => DeclineReason::NoBed,
            }),
        }),
        "advance" => Operation::AdvanceReferral(AdvanceReferral {
            referral: id(),
            progress: match words[2] {
                "arranged" => Progress::TransportArranged { expected: expected() },
                "departed" => Progress::Departed { expected: expected() },
                _ => Progress::Admitted,
            },
        }),
        "onset" => Operation::SetPathway(SetPathway {
            referral: id(),
            pathway: None,
            onset: Some(moment(words[2])),
            decline: None,
        }),
        "note" => note(script, words),
        "incident" => incident(script, words, options),
        "identify" => Operation::IdentifyPatient(IdentifyPatient {
            referral: id(),
            identity: PatientIdentity::Known(person(words[2])),
            register_as: None,
            age: None,
        }),
        "unidentify" => Operation::UndoIdentification(UndoIdentification { referral: id() }),
        "alive" => Operation::UndoReferralDeath(UndoReferralDeath {
            referral: id(),
            mistake: Text::new("pulse").unwrap(),
        }),
        "seen" | "telephoned" => Operation::AcknowledgeReferral(AcknowledgeReferral {
            referral: id(),
            ward: script.service(words[2]),
            urgency: level("triage"),
            by_telephone: words[0] == "telephoned",
        }),
        "redirect" => Operation::RedirectReferral(RedirectReferral {
            referral: id(),
            ward: script.service(words[2]),
            initial_offering: InitialOffering(Some(to_offering(&"notify"))),
            etag: options.get("etag").map(|text| number(text)),
        }),
        "unexit" => Operation::ReopenReferral(ReopenReferral { referral: id() }),
        "exit" => Operation::CloseReferral(CloseReferral {
            referral: id(),
            exit: match words[2] {
                "withdrawn" => EarlyCloseReason::Withdrawn,
                "died" => EarlyCloseReason::Died,
                "improved" => EarlyCloseReason::Improved,
                _ => EarlyCloseReason::TakenElsewhere,
            },
        }),
        "return" => Operation::ReturnReferral(ReturnReferral {
            referral: id(),
            method: match options.get("because") {
                Some(&"died") => Return::Waived(ReturnReason::Died),
                Some(_) => Return::Waived(ReturnReason::NotNeeded),
                None => Return::Visit {
                    candidates: script.item(&words[2..].join(" ")).candidates.into_vec(),
                },
            },
        }),
        _ => return intake_operation(script, words, options),
    })
}

/// Parses `note REFERRAL KIND FACILITY`.
fn note(script: &Script, words: &[&str]) -> Operation {
    let kind = NoteKind::ALL.into_iter().find(|kind| alloc::format!("{kind:?}") == words[2]);
    Operation::AddReferralNote(AddReferralNote {
        referral: ReferralId(number(words[1])),
        kind: kind.unwrap(),
        facility: script.facility(words[3]),
        content: Sealed::new(&[1, 2]).unwrap(),
    })
}

/// Parses a verb about a facility's intake. Returns `None` for any other verb.
fn intake_operation(script: &Script, words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let count = |name: &str| options.get(name).map_or(0, |text| number(text));
    Some(match words[0] {
        "intake" => Operation::SetIntake(SetIntake {
            service: script.service(words[1]),
            intake: Intake {
                sex: if options.contains_key("female") { Sex::Female } else { Sex::Any },
                reserved: u16::try_from(count("reserved")).unwrap(),
                order_required: words.iter().find_map(|word| match *word {
                    "ordered" => Some(true),
                    "unordered" => Some(false),
                    _ => None,
                }),
                accepts: if words.contains(&"automatic") {
                    Acceptance::Automatic
                } else {
                    Acceptance::Manual
                },
            },
            expected: None,
        }),
        "suspend" => Operation::Suspend(Suspend {
            facility: script.facility(words[1]),
            target: suspension_target(script, words[2]),
            reason: if words.contains(&"saturated") {
                SuspensionReason::Saturation
            } else if words.contains(&"full") {
                SuspensionReason::Full
            } else if words.contains(&"building") {
                SuspensionReason::Building
            } else {
                SuspensionReason::Equipment
            },
            seconds: u32::try_from(count("lasts")).unwrap(),
        }),
        "resume" => Operation::Resume(Resume {
            facility: script.facility(words[1]),
            target: suspension_target(script, words[2]),
        }),
        _ => return None,
    })
}

/// Builds a search result in the mode named by `mode`: `offer`, `invite` or `notify`.
fn offering(mode: &str, script: &Script, places: &[&str], options: &Options<'_>) -> Offering {
    let count = |name: &str| options.get(name).map_or(0, |text| number(text));
    let seconds = |name: &str| u32::try_from(count(name)).unwrap();
    Offering {
        mode: match mode {
            "offer" => OfferMode::Held,
            "invite" => OfferMode::Invited,
            _ => OfferMode::Notified,
        },
        candidates: script.item(&places.join(" ")).candidates.into_vec(),
        seconds: seconds("for"),
        arrival_seconds: seconds("arrival"),
        widened: options.contains_key("widened"),
        overcapacity: options.get("over").map(|reason| Text::new(reason).unwrap()),
        decision: Arc::new(decision(usize::try_from(count("rows")).unwrap())),
        rerank_within: None,
        deadlines: options.get("due").map(|text| {
            Arc::new(AnswerDeadlines { by_candidate: text.split('/').map(moment).collect() })
        }),
    }
}

fn need(text: &str, options: &Options<'_>) -> Need {
    let isolation = options.contains_key("isolation");
    let bed = |area| NeedKind::Bed { area, age: AgeGroup::Any, isolation, ventilator: false };
    let required = |code: &&str| CapabilitySet::default().with(Capability::parse(code).unwrap());
    let latitude_e6 = if options.contains_key("moved") { 18_000_000 } else { 17_000_000 };
    let near = Position { latitude_e6, longitude_e6: -96_000_000 };
    Need {
        kind: match text {
            "icu" => bed(BedArea::Intensive),
            "ward" => bed(BedArea::General),
            _ => NeedKind::Slot {
                specialty: Specialty(1),
                remote: text == "tele",
                earliest: moment(options.get("after").unwrap_or(&"0")),
                latest: moment(options.get("before").unwrap_or(&"never")),
            },
        },
        near: (!options.contains_key("nowhere")).then_some(near),
        level: Level::NotApplicable,
        sex: if options.contains_key("female") { Sex::Female } else { Sex::Any },
        capabilities: options.get("requires").and_then(required),
        pathway: options.contains_key("stroke").then_some(Pathway::Stroke),
        onset: None,
        traits: None,
    }
}

/// Builds a decision record with `rows` ranked candidates. Their values are arbitrary, because the
/// ledger ignores them.
pub fn decision(rows: usize) -> Decision {
    let row = |at: usize| RankedCandidate {
        service: ServiceId(u32::try_from(at).unwrap()),
        metres: 12_000,
        travel_seconds: 900,
        travel_measured: None,
        offline_seconds: None,
        wait_seconds: 0,
        load_permille: 500,
        report_age_seconds: 60,
        unreliability: 0,
        divergence: 0,
        crossing: false,
        patient_known: true,
        cost: 1_200,
    };
    Decision {
        emergency: false,
        revision: Revision(7),
        moment: moment("0"),
        policy: None,
        rows: (0..rows).map(row).collect(),
        excluded: Vec::from([Excluded { reason: 2, count: 37 }, Excluded { reason: 5, count: 12 }]),
        radius_seconds: None,
        treatment: None,
        excluded_wards: None,
    }
}

/// Parses the referral time limits from the options of a policy line in a test table. Omitted
/// limits get their defaults.
pub fn times(options: &Options<'_>) -> ReferralTimes {
    let defaults = ReferralTimes::standard();
    let small = |name: &str, default: u32| {
        options.get(name).map_or(default, |text| u32::try_from(number(text)).unwrap())
    };
    let levels = |name: &str, default: ByTriage| {
        options.get(name).map_or(default, |text| {
            let mut levels = text.split('/').map(|value| u32::try_from(number(value)).unwrap());
            ByTriage(core::array::from_fn(|_| levels.next().unwrap()))
        })
    };
    ReferralTimes {
        within: levels("within", defaults.within),
        institutions: options
            .get("at")
            .map(|text| {
                let within = levels("own", defaults.within);
                let own = |code| InstitutionTimes { institution: institution(code), within };
                text.split('+').map(own).collect()
            })
            .unwrap_or_default(),
        answer: levels("offers", defaults.answer),
        invitations: u8::try_from(small("invitations", u32::from(defaults.invitations))).unwrap(),
        triage_seconds: small("triages", defaults.triage_seconds),
        return_seconds: small("returns", defaults.return_seconds),
        expire_seconds: small("expires", defaults.expire_seconds),
        routine_working_days: options.get("routine").map(|days| days.parse().unwrap()),
        search_radius: options.get("reach").map(|text| {
            let growth = u8::try_from(small("growth", 2)).unwrap();
            let radius = levels("reach", defaults.within);
            assert!(text.contains('/'), "`reach` needs one radius per triage level");
            SearchRadius { radius, widen_after: levels("stay", ByTriage([0; 5])), growth }
        }),
        overcapacity: options.get("beyond").map(|reason| {
            let reason = Text::new(reason).unwrap();
            Overcapacity {
                extra_travel_seconds: small("past", 3_600),
                beds: small("beds", 1),
                reason,
            }
        }),
    }
}

fn suspension_target(script: &Script, text: &str) -> SuspensionTarget {
    match Capability::parse(text) {
        _ if text == "all" => SuspensionTarget::AllIntake,
        Some(capability) => SuspensionTarget::Capability(capability),
        None => SuspensionTarget::Ward(script.service(text)),
    }
}

/// Parses `incident new|ID PERSON… [from=CLUES] [dead=PERSON]`, which adds green patients.
fn incident(script: &Script, words: &[&str], options: &Options<'_>) -> Operation {
    let need = need("icu", options);
    let target = match words[1] {
        "new" => IncidentTarget::Opening(IncidentProfile {
            title: Text::default(),
            site: need.near.unwrap(),
            justification: JustificationReason::LifeInDanger,
            evacuated: options.get("from").map(|text| script.facility(text)),
        }),
        id => IncidentTarget::Ongoing(IncidentId(number(id))),
    };
    let patients = words[2..].iter().map(|text| IncidentPatient {
        person: person(text),
        need,
        triage: Triage::Green,
        initial_offering: InitialOffering::default(),
        deceased: options.get("dead").map(|dead| dead == text),
    });
    Operation::AddIncidentPatients(AddIncidentPatients { target, patients: patients.collect() })
}
