//! Generates commands from a seed. The country is small, so that requests compete for the same
//! places, and the random weights are chosen to reach every outcome of every operation.
//!
//! Start at [`Generator::next_entry`]. The generator reads the model to know what exists. The
//! caller records the entries, so that a scenario can be replayed without the generator.

mod accounts;
mod agendas;
mod bookings;
mod care;
mod catalogue;
mod changes;
mod consents;
mod details;
mod diversion;
mod draft;
mod emergency_queues;
mod envelopes;
mod incidents;
mod lapses;
mod messages;
mod offline;
mod people;
mod policies;
mod practices;
mod referrals;
mod requests;
mod rng;
mod scenes;
mod schedules;
mod staff;
mod stress;
mod stress_people;
mod stress_referrals;
mod wards;

pub use rng::SeededRng;
pub use stress::STRESS_KIND_COUNT;

use crate::model::Model;
use draft::CommandDraft;
use ledger::limits::SILENT_AFTER_SECONDS;
use ledger::model::{Feature, Moment};
use ledger::{Command, Operation};
use requests::RequestHistory;
use std::collections::VecDeque;

/// The start time of every scenario, in seconds since 1970.
pub const START_SECONDS: u64 = 1_800_000_000;
/// The cluster's incarnation in every scenario: the number that distinguishes a cluster from one
/// restored from its backup.
pub const INCARNATION: u64 = 7;
/// From this seed on, most of a scenario's commands concern studies, medicines and documents.
pub const FIRST_CARE_SEED: u64 = 1 << 32;
/// From this seed on, many commands concern the identities and deaths of casualties instead.
pub const FIRST_CASUALTY_SEED: u64 = 1 << 33;
/// Mean number of entries between two scenes. A scene is a short scripted sequence that random
/// commands would rarely produce.
const MEAN_ENTRIES_PER_SCENE: u32 = 16;
/// Mean number of entries between two commands that advance a referral by a valid step.
const MEAN_ENTRIES_PER_REFERRAL_STEP: u32 = 4;

/// Mean number of log entries between two scheduling commands that target a service with
/// practitioners (see `CommandDraft::practitioner_entry`).
const MEAN_ENTRIES_PER_PRACTITIONER_STEP: u32 = 5;

/// One entry of the log.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The timestamp that the leader assigned.
    pub moment: Moment,
    /// The entry's commands, in order.
    pub commands: Vec<Command>,
}

/// Generates log entries from a seed.
#[derive(Clone, Debug)]
pub struct Generator {
    rng: SeededRng,
    seed: u64,
    entries: u64,
    sender: RequestHistory,
    queue: VecDeque<Entry>,
    stress_done: bool,
    stress_commands: u64,
}

/// A function that generates an operation.
type GenerateFn = fn(&mut CommandDraft<'_>) -> Operation;

/// The function that generates each kind of operation, with its relative probability.
const WEIGHTED_GENERATORS: &[(u32, GenerateFn)] = &[
    (12, |_| Operation::Tick),
    (10, |draft| draft.put_institution()),
    (28, |draft| draft.put_facility()),
    (8, |draft| draft.close_facility()),
    (12, |draft| draft.merge_facility()),
    (10, |draft| draft.close_service()),
    (8, |draft| draft.reopen_facility()),
    (16, |draft| draft.reopen_service()),
    (16, |draft| draft.change_operation()),
    (14, |draft| draft.add_service()),
    (14, |draft| draft.put_display_name()),
    (8, |draft| draft.review_finding()),
    (20, |draft| draft.offline_entry()),
    (8, |draft| draft.manage_offline_work()),
    (80, |draft| draft.account_operation()),
    (14, |draft| draft.confirm_capacity()),
    (8, |draft| draft.edit_facility()),
    (12, |draft| draft.set_beds()),
    (90, |draft| draft.report()),
    (30, |draft| draft.heartbeat()),
    (30, |draft| draft.acknowledge_freed_bed()),
    (45, |draft| draft.count_beds()),
    (45, |draft| draft.publish_agenda()),
    (24, |draft| draft.block_slots()),
    (12, |draft| draft.withdraw_agenda()),
    (30, |draft| draft.scheduling_operation(CommandDraft::put_schedule)),
    (16, |draft| draft.scheduling_operation(CommandDraft::roll_schedule)),
    (24, |draft| draft.scheduling_operation(CommandDraft::confirm_attendance)),
    (60, |draft| draft.scheduling_operation(CommandDraft::message_operation)),
    (30, |draft| draft.scheduling_operation(CommandDraft::join_waiting_list)),
    (12, |draft| draft.scheduling_operation(CommandDraft::leave_waiting_list)),
    (24, |draft| draft.scheduling_operation(CommandDraft::offer_place)),
    (24, |draft| draft.scheduling_operation(CommandDraft::book_series)),
    (16, |draft| draft.scheduling_operation(CommandDraft::set_modality)),
    (16, |draft| draft.scheduling_operation(CommandDraft::exchange_appointments)),
    (24, |draft| draft.scheduling_operation(CommandDraft::book_in_session)),
    (24, |draft| draft.scheduling_operation(CommandDraft::book_teleconsultation)),
    (24, |draft| draft.scheduling_operation(CommandDraft::transfer_group)),
    (10, |draft| draft.scheduling_operation(CommandDraft::cancel_series)),
    (16, |draft| draft.scheduling_operation(CommandDraft::transfer_series)),
    (240, |draft| draft.hold()),
    (90, |draft| draft.confirm()),
    (60, |draft| draft.release()),
    (45, |draft| draft.extend()),
    (48, |draft| draft.cancel()),
    (60, |draft| draft.arrive()),
    (40, |draft| draft.discharge()),
    (34, |draft| draft.fulfil()),
    (25, |draft| draft.no_show()),
    (60, |draft| draft.transfer()),
    (24, |draft| draft.dispute()),
    (30, |draft| draft.correct_booking()),
    (24, |draft| draft.exchange_places()),
    (40, |draft| draft.record_death()),
    (24, |draft| draft.add_representative()),
    (12, |draft| draft.end_representation()),
    (18, |draft| draft.register_person()),
    (15, |draft| draft.link_person()),
    (10, |draft| draft.unlink_person()),
    (10, |draft| draft.merge_persons()),
    (8, |draft| draft.erase_person()),
    (25, |draft| draft.feed_affiliations()),
    (25, |draft| draft.change_credential()),
    (60, |draft| draft.grant_consent()),
    (60, |draft| draft.revoke_consent()),
    (12, |draft| draft.countersign_consent()),
    (8, |draft| draft.dispute_consent()),
    (6, |draft| draft.close_consent_dispute()),
    (25, |draft| draft.answer_consent_request()),
    (20, |draft| draft.decide_booking()),
    (12, |draft| draft.review_booking()),
    (36, |draft| draft.enter_judicial_order()),
    (26, |draft| draft.countersign_order()),
    (12, |draft| draft.end_order()),
    (12, |draft| draft.justify()),
    (14, |draft| draft.put_policy()),
    (8, |draft| draft.raise_feature_level()),
    (12, |draft| draft.revoke_logins()),
    (16, |draft| draft.put_calendar()),
    (20, |draft| draft.publish_envelope_key()),
    (34, |draft| draft.attach_envelope()),
    (25, |draft| draft.release_envelope()),
    (30, |draft| draft.shred_envelope()),
    (20, |draft| draft.disclose()),
    (30, |draft| draft.put_details()),
    (12, |draft| draft.verify_phone()),
    (24, |draft| draft.sign_in_code_operation()),
    (8, |draft| draft.rewrap_detail()),
    (30, |draft| draft.put_registration()),
    (20, |draft| draft.put_summary()),
    (6, |draft| draft.record_disclosures()),
    (20, |draft| draft.set_intake()),
    (12, |draft| draft.diversion()),
    (8, |draft| draft.set_emergency_rate()),
    (4, |draft| draft.record_presence()),
    (40, |draft| draft.request_referral()),
    (24, |draft| draft.triage_referral()),
    (50, |draft| draft.make_offers()),
    (50, |draft| draft.answer_offer()),
    (40, |draft| draft.advance_referral()),
    (20, |draft| draft.redirect_referral()),
    (12, |draft| draft.acknowledge_referral()),
    (24, |draft| draft.add_referral_note()),
    (10, |draft| draft.add_incident_patients()),
    (6, |draft| draft.identify_patient()),
    (4, |draft| draft.undo_identification()),
    (2, |draft| draft.undo_referral_death()),
    (30, |draft| draft.close_referral()),
    (10, |draft| draft.reopen_referral()),
    (70, |draft| draft.return_referral()),
];

impl Generator {
    /// Creates the generator for a seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self {
            rng: SeededRng::new(seed),
            seed,
            entries: 0,
            sender: RequestHistory::default(),
            queue: VecDeque::new(),
            stress_done: false,
            stress_commands: 0,
        }
    }

    /// Returns the number of commands in the scenario's stress sequence, a scripted run of commands
    /// that comes on top of the randomly generated ones.
    #[must_use]
    pub const fn stress_command_count(&self) -> u64 {
        self.stress_commands
    }

    /// Generates the next entry from the model's current state.
    pub fn next_entry(&mut self, model: &Model) -> Entry {
        self.entries += 1;
        if let Some(entry) = self.queue.pop_front() {
            return entry;
        }
        let moment = self.next_moment(model);
        let mut draft = CommandDraft { rng: &mut self.rng, model, now: moment };
        if self.entries <= 2 {
            return Entry { moment, commands: draft.bootstrap_commands(self.entries == 1) };
        }
        if self.seed >= FIRST_CARE_SEED {
            // These scenarios have no stress sequence.
            self.stress_done = true;
            let is_care = self.seed < FIRST_CASUALTY_SEED;
            let entry = if is_care { draft.care_entry() } else { draft.casualty_entry() };
            if let Some(entry) = entry {
                return entry;
            }
        }
        if self.entries >= stress::stress_start_entry(self.seed) && !self.stress_done {
            self.stress_done = true;
            self.queue = draft.stress_sequence(self.seed).into();
            let commands = self.queue.iter().map(|entry| entry.commands.len() as u64);
            self.stress_commands = commands.sum();
            if let Some(entry) = self.queue.pop_front() {
                return entry;
            }
        }
        let mut draft = CommandDraft { rng: &mut self.rng, model, now: moment };
        // Start scripted scenes more often while there is no policy, so that a scene soon installs
        // a policy.
        let no_policy = model.policies.is_empty();
        if draft.rng.once_in(if no_policy {
            MEAN_ENTRIES_PER_SCENE / 4
        } else {
            MEAN_ENTRIES_PER_SCENE
        }) {
            self.queue = draft.generate_scene().into();
            if let Some(entry) = self.queue.pop_front() {
                return entry;
            }
        }
        let mut draft = CommandDraft { rng: &mut self.rng, model, now: moment };
        if model.level.supports(Feature::PractitionerResources)
            && draft.rng.once_in(MEAN_ENTRIES_PER_PRACTITIONER_STEP)
        {
            return draft.practitioner_entry();
        }
        if draft.rng.once_in(MEAN_ENTRIES_PER_REFERRAL_STEP) {
            return draft.referral_step();
        }
        let batch_size = if self.rng.once_in(8) { self.rng.between(2, 6) } else { 1 };
        let commands = (0..batch_size).map(|_| self.next_command(model, moment)).collect();
        Entry { moment, commands }
    }

    fn next_command(&mut self, model: &Model, now: Moment) -> Command {
        let mut draft = CommandDraft { rng: &mut self.rng, model, now };
        if let Some(retry) = self.sender.retry(&mut draft) {
            return retry;
        }
        let (_, operation) = WEIGHTED_GENERATORS
            [draft.rng.weighted_index(WEIGHTED_GENERATORS.iter().map(|(weight, _)| *weight))];
        let operation = operation(&mut draft);
        let author = draft.author(&operation);
        let not_after = draft.command_deadline();
        let policy = None;
        let request = self.sender.next_request_id(&mut draft);
        let caller = draft.caller_context(&operation);
        let command = Command { request, not_after, author, caller, policy, operation };
        self.sender.remember(&command);
        command
    }

    /// Generates the next timestamp: unchanged, slightly or much later, and often at or near a
    /// deadline.
    fn next_moment(&mut self, model: &Model) -> Moment {
        let now = model.moment.max(Moment::from_seconds(START_SECONDS));
        let rng = &mut self.rng;
        match rng.below(100) {
            0..45 => now,
            45..72 => now.plus_seconds(u64::from(rng.between(1, 5))),
            72..76 => now.plus_seconds(u64::from(rng.between(6, 120))),
            76..80 => Moment::from_micros(now.micros() + u64::from(rng.below(2_000_000))),
            80..97 => self.moment_near_deadline(model, now),
            97 => now.plus_seconds(rng.one_of([60, 299, 300, 600, 601])),
            98 if rng.once_in(2) => now.plus_seconds(rng.one_of([1_200, 3_600, 7_201])),
            98 => self.moment_near_report_expiry(model, now),
            _ if rng.once_in(6) => {
                now.plus_seconds(rng.one_of([86_399, 86_400, 86_401, 3 * 86_400]))
            }
            _ => now,
        }
    }

    /// Picks the time at which a ward's last report becomes too old, plus or minus a second.
    fn moment_near_report_expiry(&mut self, model: &Model, now: Moment) -> Moment {
        let wards = model.services.values().filter_map(|service| service.ward.as_ref());
        let reported_at: Vec<_> =
            wards.map(|ward| ward.reported_at).filter(|at| *at > Moment::ZERO).collect();
        let seconds = SILENT_AFTER_SECONDS - 1 + u64::from(self.rng.below(3));
        self.rng
            .pick(&reported_at)
            .map_or(now, |reported_at| reported_at.plus_seconds(seconds).max(now))
    }

    /// Picks a time just before, at or just after an upcoming deadline.
    fn moment_near_deadline(&mut self, model: &Model, now: Moment) -> Moment {
        let horizon = now.plus_seconds(self.rng.one_of([60, 120, 600, 7_200]));
        let deadlines = model.commitments.values().map(|c| c.deadline);
        let begins = model.agendas.values().map(|agenda| agenda.shape.start);
        let wards = model.services.values().filter_map(|service| service.ward.as_ref());
        let silent: Vec<_> = wards
            .map(|ward| ward.reported_at.plus_seconds(SILENT_AFTER_SECONDS))
            .filter(|_| self.rng.once_in(6))
            .collect();
        let consents = model.consents.values().map(|consent| consent.scope.until);
        let ends: Vec<_> = consents.filter(|_| self.rng.once_in(4)).collect();
        let rules = model
            .policies
            .last()
            .into_iter()
            .flat_map(|policy| &policy.rules)
            .map(|rule| rule.from);
        let due = deadlines.chain(begins).chain(silent).chain(model.next_timer_deadline());
        let referrals = model.referrals.values().map(|referral| referral.deadline);
        let mut due: Vec<_> = due
            .chain(ends)
            .chain(rules)
            .chain(referrals)
            .filter(|at| *at > now)
            .filter(|at| *at < horizon)
            .collect();
        due.sort_unstable();
        due.truncate(4);
        let at = self.rng.pick(&due).unwrap_or(now).micros();
        Moment::from_micros(self.rng.one_of([at - 1, at, at, at, at + 1])).max(now)
    }
}
