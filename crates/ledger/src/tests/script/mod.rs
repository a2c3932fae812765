//! A table language for testing the ledger. Each line is one log entry with one command:
//!
//! `<seconds> <author> <verb> <arguments> => <outcome>`
//!
//! An author is `-`, or a role's letter and a number (`d1` desk, `f1` facility, `c1` citizen, `o1`
//! operator). `named=1` is the person on whose behalf they act, and `office=CLUES` their facility.
//! A place is `CLUES/service` for a bed and `agenda-index` for a slot. Candidates are separated by
//! `|`, items by `+`.
//!
//! After every line, all invariants are checked. A rejected command must change nothing and emit no
//! event other than a legal denial.

mod care;
mod clinics;
mod coordination;
mod outcomes;
pub mod people;
mod referrals;
mod repairs;

pub use outcomes::format_outcome;

use super::recovery::replay::check_replay;
use crate::model::*;
use crate::operations::*;
use crate::tests::recovery::withdrawals::check_rollback;
use crate::{Command, Event, EventKind, Ledger, Operation, Outcome};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The cluster's incarnation in every table.
pub const INCARNATION: u64 = 7;

/// The common setup: two hospitals with two and one free ICU beds, and a clinic with two
/// appointment services, one of which has three hourly slots from second 3600.
pub const BASE_SETUP: &str = "
    0 o1 institution IMB => ok
    0 o1 institution IMS => ok
    0 o1 facility OCIMB000011 icu:beds=4! ward:beds=9 er:beds => facility 0
    0 o1 facility OCIMS000015 icu:beds=2! => facility 1
    0 o1 facility OCIMB000023 card:slots tele:tele => facility 2
    0 f1 report OCIMB000011/icu #1 total=4 free=2 through=0 => ok
    0 f2 report OCIMS000015/icu #1 total=2 free=1 through=0 => ok
    0 f3 publish OCIMB000023/card start=3600 step=3600 cols=3 cap=1 => agenda 0
";

/// A ledger and the events that it emitted.
pub struct Script {
    pub ledger: Ledger,
    pub events: Vec<Event>,
}

/// Runs the commands of a test table after those of [`BASE_SETUP`], and asserts each expected
/// outcome.
#[track_caller]
pub fn check(table: &str) -> Script {
    let mut script = Script { ledger: Ledger::new(INCARNATION), events: Vec::new() };
    script.lines(BASE_SETUP);
    let copy = script.ledger.clone();
    let base_events = script.events.len();
    let mut earlier_states = Vec::new();
    for line in table.lines() {
        earlier_states.push((script.ledger.clone(), script.events.len()));
        script.lines(line);
    }
    check_replay(&copy, &script.events[base_events..], &script.ledger);
    for (earlier, events) in earlier_states {
        check_rollback(&earlier, &script.events[events..], &script.ledger);
    }
    script
}

impl Script {
    /// Applies the lines of a table, and asserts their outcomes.
    #[track_caller]
    pub fn lines(&mut self, table: &str) {
        for line in table.lines() {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            let (command, expected) =
                line.rsplit_once("=>").expect("a line must have `=>` and an outcome");
            let actual = self.line(command.trim());
            assert_eq!(actual, expected.trim(), "in line: {line}");
        }
    }

    /// Applies one line of a test table (without the `=> outcome` part) and returns the outcome,
    /// formatted as the tables write it.
    pub fn line(&mut self, line: &str) -> String {
        let (moment, command) = self.parse_line(line);
        self.apply(moment, command)
    }

    /// Returns a line's time and command, without applying the command.
    pub fn parse_line(&self, line: &str) -> (Moment, Command) {
        let mut words = line.split_whitespace();
        let seconds = words.next().expect("a line must start with seconds");
        let moment = Moment::from_seconds(START_SECONDS + number(seconds));
        let author = author(words.next().expect("a line must name an author"));
        let words: Vec<&str> = words.collect();
        let (options, arguments): (Vec<&str>, Vec<&str>) =
            words.iter().partition(|word| word.contains('=') && !word.contains(':'));
        let options: BTreeMap<&str, &str> =
            options.into_iter().filter_map(|word| word.split_once('=')).collect();
        let operation = self.operation(&arguments, &options);
        let command = Command {
            request: request(&options),
            not_after: options
                .get("by")
                .map_or(Moment::ZERO, |by| Moment::from_seconds(START_SECONDS + number(by))),
            author,
            caller: CallerContext {
                facility: options.get("office").map(|office| self.facility(office)),
                person: options.get("named").map(|named| people::person(named)),
                representative: options.get("agent").map(|text| people::person(text)),
                session: options.get("clerk").map(|text| CitizenSession::AtCounter {
                    clerk: Author { principal: number(text), role: Role::Desk },
                    facility: None,
                }),
            },
            policy: None,
            operation,
        };
        (moment, command)
    }

    /// Applies a command, and returns its outcome as the tables write it.
    pub fn apply(&mut self, moment: Moment, command: Command) -> String {
        // Fire the due timers with a separate tick first, so that their effects are not mistaken
        // for changes made by a rejected command.
        self.ledger.apply(
            moment,
            &[Command::without_request_id(Operation::Tick)],
            &mut self.events,
        );
        let before = self.ledger.clone();
        let events = self.events.len();
        // A facility's acceptance of an offer is recorded even if the command is rejected, so the
        // referrals are left out of the comparison below.
        let answers_offer = matches!(command.operation, Operation::AnswerOffer(_));
        let applied = self.ledger.apply(moment, &[command], &mut self.events);
        if let Outcome::Rejected(rejection) = &applied[0].outcome {
            let emitted: Vec<&EventKind> =
                self.events[events..].iter().map(|event| &event.kind).collect();
            match (rejection.denial(), &emitted[..]) {
                (None, []) => {}
                (Some(reason), [EventKind::Denied { denial, .. }]) => assert_eq!(reason, *denial),
                _ => panic!("{rejection:?} emitted {emitted:?}"),
            }
            assert_eq!(before.commitment_count(), self.ledger.commitment_count());
            let [before, after] =
                [&before, &self.ledger].map(|ledger| table_digests(ledger, !answers_offer));
            assert_eq!(before, after, "a rejected command changed a record");
        }
        assert_eq!(self.ledger.find_violation(), None);
        assert_eq!(self.ledger.digest(), self.ledger.recomputed_digest());
        format_outcome(&applied[0].outcome)
    }

    fn operation(&self, words: &[&str], options: &BTreeMap<&str, &str>) -> Operation {
        let option = |name: &str, default: u64| options.get(name).map_or(default, |n| number(n));
        let small = |name: &str, default: u64| u32::try_from(option(name, default)).unwrap();
        let commitment = || CommitmentId(number(words[1]));
        // The fencing token defaults to the correct one; a table sets it only to test a mismatch.
        let current_fencing = |id| self.ledger.commitment(id).map_or(Revision::ZERO, |c| c.fencing);
        let fencing = || {
            options.get("f").map_or_else(|| current_fencing(commitment()), |f| Revision(number(f)))
        };
        let beds = || BedCount {
            free: small("free", 0),
            occupied: small("total", 0).saturating_sub(small("free", 0)),
            open: small("open", u64::from(small("total", 0))),
            blocked: small("blocked", 0),
            ..BedCount::default()
        };
        let time =
            |name| options.get(name).map(|at| Moment::from_seconds(START_SECONDS + number(at)));
        let counted = time("counted");
        match words[0] {
            "tick" => Operation::Tick,
            "level" => Operation::RaiseLevel(RaiseLevel {
                to: FeatureLevel(u16::try_from(number(words[1])).unwrap()),
            }),
            "end-logins" => Operation::EndLogins(EndLogins { author: author(words[1]).unwrap() }),
            "institution" => Operation::PutInstitution(PutInstitution {
                code: InstitutionCode::parse(words[1]).unwrap(),
                institution: Institution::with_name(Text::new(words[1]).unwrap()),
                expected: None,
            }),
            "facility" => Operation::PutFacility(facility(words, options)),
            "close-facility" => {
                Operation::CloseFacility(CloseFacility { facility: self.facility(words[1]) })
            }
            "merge" => Operation::MergeFacility(MergeFacility {
                duplicate: self.facility(words[1]),
                into: self.facility(words[2]),
            }),
            "start-change" => Operation::StartChange(StartChange {}),
            // The argument counts the changes from 0 for the newest.
            "undo" => {
                let mut all = self.ledger.recent_changes(self.ledger.revision(), Moment::ZERO);
                let change = all.nth(number(words[1]) as usize).map_or(0, |(id, _)| id.0);
                Operation::UndoChange(UndoChange::new(change))
            }
            "close-service" => {
                Operation::CloseService(CloseService { service: self.service(words[1]) })
            }
            "reopen-facility" => {
                Operation::ReopenFacility(ReopenFacility { facility: self.facility(words[1]) })
            }
            "reopen-service" => {
                Operation::ReopenService(ReopenService { service: self.service(words[1]) })
            }
            "capacity" => Operation::ConfirmCapacity(ConfirmCapacity {
                service: self.service(words[1]),
                beds: u32::try_from(number(words[2])).unwrap(),
            }),
            "report" => Operation::Report(Report {
                service: self.service(words[1]),
                sequence: number(words[2]),
                incarnation: option("incarnation", INCARNATION),
                beds: beds(),
                available: small("available", u64::from(small("free", 0))),
                accounted_through: option("through", 0),
                exceptions: options
                    .get("except")
                    .map(|list| list.split(',').map(number).collect())
                    .unwrap_or_default(),
                counted,
                board: options.get("board").map(|count| board(number(count))),
            }),
            "count" | "as-before" => Operation::CountBeds(CountBeds {
                service: self.service(words[1]),
                beds: (words[0] == "count").then(beds),
                available: small("available", u64::from(small("free", 0))),
                counted,
            }),
            "heartbeat" => Operation::Heartbeat(Heartbeat {
                facility: self.facility(words[1]),
                incarnation: option("incarnation", INCARNATION),
            }),
            "ack" => Operation::Acknowledge(Acknowledge {
                service: self.service(words[1]),
                incarnation: option("incarnation", INCARNATION),
                number: number(words[2]),
            }),
            "publish" => Operation::PublishAgenda(PublishAgenda {
                service: self.service(words[1]),
                shape: AgendaShape {
                    start: Moment::from_seconds(START_SECONDS + option("start", 0)),
                    step_seconds: small("step", 600),
                    length_seconds: small("length", u64::from(small("step", 600))),
                    columns: u16::try_from(option("cols", 1)).unwrap(),
                    row_seconds: small("row", 86_400),
                    rows: u16::try_from(option("rows", 1)).unwrap(),
                    capacity: u8::try_from(option("cap", 1)).unwrap(),
                },
            }),
            "block" | "unblock" => Operation::BlockSlots(BlockSlots {
                agenda: AgendaId(u32::try_from(number(words[1])).unwrap()),
                first: u16::try_from(number(words[2])).unwrap(),
                count: u16::try_from(number(words[3])).unwrap(),
                blocked: words[0] == "block",
            }),
            "withdraw" => Operation::WithdrawAgenda(WithdrawAgenda {
                agenda: AgendaId(u32::try_from(number(words[1])).unwrap()),
            }),
            "hold" | "book" => Operation::Hold(Hold {
                items: words[1..].join(" ").split('+').map(|item| self.item(item)).collect(),
                terms: if words[0] == "book" {
                    HoldOrBook::Book
                } else {
                    HoldOrBook::Hold { seconds: small("for", 60) }
                },
                arrival_seconds: small("arrival", 0),
                person: options.get("person").map(|text| people::person(text)),
                triage: options.get("triage").map(|text| people::triage(text)),
                request_consent: options.contains_key("ask"),
                allow_conflict: options.contains_key("another").then_some(true),
                overcapacity: options.get("over").map(|reason| Text::new(reason).unwrap()),
                agreed: time("agreed"),
                visit: visit_options(options, time("promised")),
                summary: None,
            }),
            "confirm" => {
                Operation::Confirm(Confirm { commitment: commitment(), fencing: fencing() })
            }
            "release" => {
                Operation::Release(Release { commitment: commitment(), fencing: fencing() })
            }
            "extend" => Operation::Extend(Extend {
                commitment: commitment(),
                fencing: fencing(),
                seconds: small("for", 60),
            }),
            "cancel" => Operation::Cancel(Cancel { commitment: commitment() }),
            "cancel-visit" => Operation::CancelVisit(CancelVisit { commitment: commitment() }),
            "cancel-imported" => {
                Operation::CancelImported(CancelImported { commitment: commitment() })
            }
            "arrive" => Operation::Arrive(Arrive { commitment: commitment(), time: time("at") }),
            "discharge" => {
                Operation::Discharge(Discharge { commitment: commitment(), time: time("at") })
            }
            "fulfil" => Operation::Fulfil(Fulfil { commitment: commitment() }),
            "noshow" => Operation::NoShow(NoShow { commitment: commitment() }),
            "transfer" => Operation::Transfer(Transfer {
                commitment: commitment(),
                candidates: self.item(&words[2..].join(" ")).candidates.into_vec(),
                arrival_seconds: small("arrival", 0),
                routes: None,
                options: move_options(options),
            }),
            "exchange" => Operation::Exchange(Exchange {
                one: commitment(),
                other: CommitmentId(number(words[2])),
            }),
            "dispute" => Operation::Dispute(Dispute {
                commitment: commitment(),
                reason: Text::new(words[2]).unwrap(),
            }),
            "correct" => Operation::Correct(Correct {
                commitment: commitment(),
                ended: match words[2] {
                    "arrival" => None,
                    "end" => Some(Ending::Fulfilled),
                    "noshow" => Some(Ending::NoShow),
                    "cancel" => Some(Ending::Cancelled),
                    other => panic!("unknown correction: {other}"),
                },
                reason: Text::new("otro paciente").unwrap(),
            }),
            verb => people::operation(words, options)
                .or_else(|| referrals::operation(self, words, options))
                .or_else(|| coordination::operation(self, words, options))
                .or_else(|| care::operation(self, words, options))
                .or_else(|| clinics::operation(self, words, options))
                .unwrap_or_else(|| panic!("unknown verb: {verb}")),
        }
    }

    fn item(&self, text: &str) -> HoldItem {
        let candidates = text.split('|').map(str::trim).filter(|place| !place.is_empty());
        HoldItem::new(candidates.map(|place| self.place(place)))
    }

    /// Parses a place: `CLUES/service` for a bed, or `agenda-index` for a slot.
    pub fn place(&self, text: &str) -> Place {
        match text.split_once('-') {
            Some((agenda, index)) if !text.contains('/') => Place::Slot(SlotId {
                agenda: AgendaId(u32::try_from(number(agenda)).unwrap()),
                index: u16::try_from(number(index)).unwrap(),
            }),
            _ => Place::Bed(self.service(text)),
        }
    }

    pub fn facility(&self, text: &str) -> FacilityId {
        self.ledger.resolve_clues(&Clues::parse(text).unwrap()).unwrap_or(FacilityId(999))
    }

    /// Resolves `CLUES/code` to a service.
    pub fn service(&self, text: &str) -> ServiceId {
        let (clues, code) = text.split_once('/').expect("a service must be written as CLUES/code");
        let facility = self.ledger.facility(self.facility(clues));
        facility
            .and_then(|f| f.service(&ServiceCode::parse(code).unwrap()))
            .unwrap_or(ServiceId(999))
    }
}

/// The Unix time, in seconds, that corresponds to second 0 in the test tables. It is well after
/// 1970, so that tests can use request IDs created before second 0.
pub const START_SECONDS: u64 = 1_767_225_600;

fn facility(words: &[&str], options: &BTreeMap<&str, &str>) -> PutFacility {
    let services = words[2..].iter().map(|text| service(text)).collect();
    let mut put = PutFacility::example(words[1], services);
    let since = options.get("since").map(|since| START_SECONDS + number(since));
    let since = Moment::from_seconds(since.unwrap_or_default());
    let also = options.get("also").into_iter().flat_map(|list| list.split(','));
    put.aliases = also.map(|text| Alias { clues: Clues::parse(text).unwrap(), since }).collect();
    if let Some(institution) = options.get("of") {
        put.profile.institution = InstitutionCode::parse(institution).unwrap();
    }
    if let Some(name) = options.get("name") {
        put.profile.name = Text::new(name).unwrap();
    }
    if let Some(latitude) = options.get("lat") {
        put.profile.position.latitude_e6 = latitude.parse().unwrap();
    }
    if let Some(municipality) = options.get("mun") {
        put.profile.municipality = municipality.parse().unwrap();
    }
    put
}

fn service(text: &str) -> PutService {
    let (code, kind) = text.split_once(':').expect("a service must be written as code:kind");
    let (kind, beds) = kind.split_once('=').map_or((kind, None), |(kind, n)| (kind, Some(n)));
    let area = if code == "icu" { BedArea::Intensive } else { BedArea::General };
    let kind = match kind {
        "beds" => ServiceKind::Bed(BedType { censable: code != "icu", ..BedType::standard(area) }),
        "adult-beds" => {
            ServiceKind::Bed(BedType { age: AgeGroup::Adult, ..BedType::standard(area) })
        }
        "slots" => ServiceKind::Outpatient(Specialty(1)),
        "lab" => ServiceKind::Outpatient(Specialty(49)),
        "tele" => ServiceKind::Teleconsultation(Specialty(1)),
        _ => panic!("unknown service kind: {kind}"),
    };
    PutService {
        beds: beds.map(|n| n.trim_end_matches('!').parse().unwrap()),
        confirmed: beds.is_some_and(|n| n.ends_with('!')),
        ..PutService::new(code, kind)
    }
}

fn author(text: &str) -> Option<Author> {
    let role = match text.chars().next() {
        Some('d') => Role::Desk,
        Some('f') => Role::Facility,
        Some('c') => Role::Citizen,
        Some('o') => Role::Operator,
        Some('a') => Role::Auditor,
        _ => return None,
    };
    Some(Author { principal: number(&text[1..]), role })
}

/// Parses the request ID: `id=SECONDS.N` is a UUIDv7 created at that second, and `stream=SECONDS/N`
/// a command of a stream.
fn request(options: &BTreeMap<&str, &str>) -> RequestId {
    if let Some(id) = options.get("id") {
        let (seconds, rest) = id.split_once('.').unwrap_or((id, "0"));
        return RequestId::Unique(uuid(seconds, number(rest)));
    }
    if let Some((stream, sequence)) = options.get("stream").and_then(|s| s.split_once('/')) {
        return RequestId::Stream { stream: uuid(stream, 0), sequence: number(sequence) };
    }
    if options.contains_key("v4") {
        return RequestId::Unique(0x4 << 76 | 0b10 << 62);
    }
    RequestId::Natural
}

fn uuid(seconds: &str, rest: u64) -> u128 {
    let seconds = i128::from(START_SECONDS) + seconds.parse::<i128>().unwrap();
    u128::try_from(seconds * 1_000).unwrap() << 80 | 0x7 << 76 | 0b10 << 62 | u128::from(rest)
}

fn number(text: &str) -> u64 {
    text.trim_start_matches('#').parse().unwrap_or_else(|_| panic!("not a number: {text}"))
}

/// Returns the digests of everything that a rejected command must not change, optionally including
/// the referrals.
fn table_digests(ledger: &Ledger, referrals: bool) -> Vec<u64> {
    let mut sums = Vec::new();
    let mut push = |number, digest| sums.push(crate::digest::record_hash(number, &digest));
    ledger.facilities_from(FacilityId(0)).for_each(|(id, f)| push(u64::from(id.0), hash_of(f)));
    ledger.services_from(ServiceId(0)).for_each(|(id, s)| push(u64::from(id.0), hash_of(s)));
    ledger.agendas_from(AgendaId(0)).for_each(|(id, a)| push(u64::from(id.0), hash_of(a)));
    ledger.commitments_from(CommitmentId(0)).for_each(|(id, c)| push(id.0, hash_of(c)));
    let state = ledger.state();
    sums.extend([
        state.people.digest().0,
        state.legal_bases.digest().0,
        state.revocations.digest().0,
        state.device_sessions.digest().0,
        state.envelopes.digest().0,
        state.deadlines.len() as u64,
        state.legal_bases.dependents.len(),
        state.referrals.next,
    ]);
    sums.extend(referrals.then(|| state.referrals.records.digest().0));
    sums
}

fn hash_of<T: crate::Digestible>(record: &T) -> u64 {
    crate::digest::record_hash(0, record)
}

/// Returns a board of `count` free beds.
fn board(count: u64) -> Prehashed<Board> {
    let label = |index: u64| Text::new(&index.to_string()).unwrap();
    let bed = |index| Bed { label: label(index), state: BedState::Free, number: 0 };
    Prehashed::new(Board { beds: (0..count).map(bed).collect() })
}

fn visit_options(
    options: &BTreeMap<&str, &str>,
    promised: Option<Moment>,
) -> Option<Arc<VisitOptions>> {
    let flags = VisitFlags {
        silent: options.contains_key("silent"),
        walk_in: options.contains_key("walk-in"),
        promised,
        import: options.get("import").map(|text| text.parse().unwrap()),
    };
    let visit = VisitOptions {
        flags,
        overbook: flags.walk_in || options.contains_key("overbook"),
        reject_second_visit: options.contains_key("only-visit"),
    };
    (visit != VisitOptions::default()).then(|| Arc::new(visit))
}

fn move_options(options: &BTreeMap<&str, &str>) -> Option<MoveOptions> {
    let parsed = MoveOptions {
        overbook: options.contains_key("overbook"),
        keep_arrival: options.contains_key("keep-arrival"),
    };
    (parsed != MoveOptions::default()).then_some(parsed)
}
