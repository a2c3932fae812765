//! Applies random changes and undos. Each preview must equal its result, and undoing an undo must
//! restore the state.
//!
//! `CUPO_SEED=N` adds another seed.

use super::effects;
use super::facts::Facts;
use super::operator::{Operator, room};
use crate::people::consent::OPERATOR;
use crate::world::{hospital, request_id, ward};
use api::v1;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use std::collections::{BTreeMap, BTreeSet};
use v1::medicine_service_client::MedicineServiceClient;
use v1::recent_change::Kind;

const SEED_COUNT: u64 = 4;
const STEPS_PER_SEED: usize = 250;
const POLICY_ROUNDS: usize = 40;
const CODES: [&str; 5] =
    ["OCIMB000010", "OCIMB000022", "OCIMB000034", "OCIMB000046", "OCIMB000058"];

fn pick<T: Copy>(rng: &mut StdRng, all: &[T]) -> T {
    *all.choose(rng).expect("there are options")
}

fn random_row(rng: &mut StdRng) -> v1::FacilityRecord {
    let mut row = hospital(pick(rng, &CODES), rng.random_range(2..5));
    row.display_name = pick(rng, &["Hospital Norte", "Hospital Sur"]).into();
    row.telephone = pick(rng, &["", "9510000001", "9510000002"]).into();
    row.position = Some(v1::Position { latitude: pick(rng, &[17.06, 17.46]), longitude: -96.72 });
    row.services[0].confirmed = false;
    if rng.random_ratio(1, 4) {
        row.services.remove(0);
    }
    if rng.random_ratio(1, 8) {
        row.aliases.push(v1::Alias { clues: pick(rng, &CODES).into(), ..Default::default() });
    }
    row
}

/// Changes about `share` of three settings of the policy in force, and returns the change's ID.
async fn change_policy(operator: &Operator, rng: &mut StdRng, share: f64) -> u64 {
    let mut policy = active_policy(operator);
    if rng.random_bool(share) {
        let trauma = v1::Pathway::Trauma.into();
        policy.disabled_pathways =
            Vec::from_iter(policy.disabled_pathways.is_empty().then_some(trauma));
    }
    if rng.random_bool(share) {
        policy.credential_days = pick(rng, &[100, 200, 300]);
    }
    if rng.random_bool(share) {
        policy.source = pick(rng, &["Acuerdo 1", "Acuerdo 2", "Acuerdo 3"]).into();
    }
    operator.replace_policy(policy).await
}

fn active_policy(operator: &Operator) -> v1::Policy {
    api::convert::policy::message(operator.view().policy().expect("there is a policy").1)
}

/// Returns the values of the settings that [`change_policy`] changes, by their keys.
fn settings(operator: &Operator) -> BTreeMap<&'static str, String> {
    let policy = active_policy(operator);
    BTreeMap::from([
        ("pathways, capabilities", policy.disabled_pathways.len().to_string()),
        ("credential_days", policy.credential_days.to_string()),
        ("source", policy.source),
    ])
}

/// Makes a change of any kind. The ledger may reject it, as when its facility is closed.
async fn make_change(operator: &mut Operator, rng: &mut StdRng) {
    let mut catalogue = operator.scenario.world.catalogue().await;
    let clues = pick(rng, &CODES);
    let name = format!("facilities/{clues}");
    let (author, request_id) = (Some(OPERATOR), request_id());
    macro_rules! send {
        ($client:ident.$method:ident($request:ident { $($fields:tt)* })) => {{
            let request = v1::$request { $($fields)*, author, request_id, ..Default::default() };
            drop($client.$method(request).await);
        }};
    }

    match rng.random_range(0..18) {
        0..4 => {
            let rows = (0..rng.random_range(1..4)).map(|_| random_row(rng)).collect();
            operator.import(rows).await;
        }
        4..7 => drop(operator.publish(clues, pick(rng, &[[8, 10], [9, 11], [15, 17]])).await),
        7 => _ = operator.book_first_slot(pick(rng, &CODES[..2])).await,
        8 => {
            let holiday = pick(rng, &[None, Some(3), Some(4)]);
            operator.put_institution(pick(rng, &["Bienestar", "Salud"]), holiday).await;
            operator.recompute_all().await;
        }
        9 => _ = change_policy(operator, rng, 0.5).await,
        10 => _ = operator.feed(pick(rng, &[v1::Coverage::Active, v1::Coverage::Suspended])).await,
        11 => {
            operator.start_change().await;
            let medicine = v1::Medicine {
                clave: "010.000.0104.00".into(),
                description: pick(rng, &["Paracetamol", "Morfina"]).into(),
                group: pick(rng, &[1, 4]),
                controlled: false,
            };
            let mut medicines =
                MedicineServiceClient::new(operator.scenario.world.channel(0).await);
            send!(medicines.import_medicines(ImportMedicinesRequest { medicines: vec![medicine] }));
        }
        12 => {
            operator.start_change().await;
            let beds = rng.random_range(2..6);
            send!(catalogue.confirm_capacity(ConfirmCapacityRequest { name: ward(clues), beds }));
        }
        13 => send!(catalogue.close_facility(CloseFacilityRequest { name })),
        14 => {
            let name = room(clues);
            send!(catalogue.close_facility_service(CloseFacilityServiceRequest { name }));
        }
        15 => {
            let into = format!("facilities/{}", pick(rng, &CODES));
            send!(catalogue.merge_facility(MergeFacilityRequest { name, into }));
        }
        16 => send!(catalogue.reopen_facility(ReopenFacilityRequest { name })),
        _ => {
            let name = room(clues);
            send!(catalogue.reopen_facility_service(ReopenFacilityServiceRequest { name }));
        }
    }
}

/// Undoes a change, and checks the result against its preview. Returns the undo's own change.
async fn undo_as_previewed(operator: &mut Operator, id: u64, strand: bool) -> Option<u64> {
    let before = Facts::of(&operator.view());
    let preview = operator.preview(id, strand).await;
    assert_eq!(Facts::of(&operator.view()), before, "a preview changes nothing");

    let result = operator.undo(id, strand).await;
    let view = operator.view();
    let after = Facts::of(&view);
    assert_eq!(effects(&preview), before.effects(&after), "{:?}", result.change);
    assert_eq!((&preview.undone, &preview.kept), (&result.change, &result.kept));
    if preview.policy.is_some() || !after.has_policy_of(&before) {
        assert_eq!(preview.policy, api::convert::policy::active_message(&view));
    }
    assert_eq!(result.kept.is_empty(), result.change.is_some_and(|it| it.remaining == 0));
    assert_eq!(view.find_violation(), None);

    let undo = operator.list().await.into_iter().find(|change| change.id > preview.revision);
    match &undo {
        Some(undo) => assert_eq!(undo.undoes, id),
        // Slots that are recomputed later belong to the undo that restored their calendar.
        None => assert_eq!(after.without_slots(), before.without_slots()),
    }
    undo.map(|undo| undo.id)
}

/// Runs one seed, and returns the kinds of change whose undo was undone.
async fn run(seed: u64) -> BTreeSet<Kind> {
    println!("CUPO_SEED={seed}");
    let rng = &mut StdRng::seed_from_u64(seed);
    let mut operator = Operator::start().await;
    let mut kinds = BTreeSet::new();

    for _ in 0..STEPS_PER_SEED {
        let mut changes = operator.list().await;
        changes.retain(|change| change.remaining > 0);
        changes.truncate(pick(rng, &[1, 3, 20]));
        let Some(change) = changes.choose(rng).filter(|_| rng.random_ratio(2, 5)) else {
            make_change(&mut operator, rng).await;
            continue;
        };

        let before = Facts::of(&operator.view());
        let undo = undo_as_previewed(&mut operator, change.id, rng.random()).await;
        if let Some(undo) = undo.filter(|_| rng.random()) {
            undo_as_previewed(&mut operator, undo, true).await;
            assert_eq!(Facts::of(&operator.view()), before, "{change:?}");
            kinds.insert(change.kind());
        }
        // A clinic that kept its appointments would otherwise differ from its calendar.
        operator.recompute_all().await;
    }
    kinds
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn each_undo_equals_its_preview_and_can_be_undone() {
    let extra = std::env::var("CUPO_SEED").ok().map(|seed| seed.parse().expect("a number"));
    let mut kinds = BTreeSet::new();
    for seed in (0..SEED_COUNT).chain(extra) {
        kinds.extend(run(seed).await);
    }

    let all = (1..1_000).filter_map(|number| Kind::try_from(number).ok());
    assert_eq!(kinds, all.collect());
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn undo_of_a_policy_restores_each_setting_or_names_it() {
    let rng = &mut StdRng::seed_from_u64(0);
    let mut operator = Operator::start().await;
    let mut partial_undos = 0;

    for _ in 0..POLICY_ROUNDS {
        // A change of most settings, and then two that hold a few of them.
        let mut changes = Vec::new();
        for share in [0.9, 0.3, 0.3] {
            let old = settings(&operator);
            let id = change_policy(&operator, rng, share).await;
            let new = settings(&operator);
            changes.extend((old != new).then_some((id, old, new)));
        }
        changes.shuffle(rng);

        for (id, old, new) in changes {
            let before = settings(&operator);
            let kept = operator.preview(id, false).await.kept;
            let undo = undo_as_previewed(&mut operator, id, false).await;
            for (key, value) in settings(&operator) {
                let is_kept = kept.iter().flat_map(|it| &it.settings).any(|kept| kept == key);
                let expected = if is_kept || old[key] == new[key] { &before } else { &old };
                assert_eq!(value, expected[key], "{key} of {id}");
            }
            partial_undos += usize::from(undo.is_some() && !kept.is_empty());

            if let Some(undo) = undo.filter(|_| rng.random()) {
                undo_as_previewed(&mut operator, undo, false).await;
                assert_eq!(settings(&operator), before, "the undo of {id}");
            }
        }
    }
    assert!(partial_undos >= 5, "only {partial_undos} undos were partial");
}
