//! The rebuilding of the large tables' indexes, after a checkpoint's records have been loaded.

use super::care::Care;
use super::{State, Timer};
use crate::model::{CommitmentId, Moment};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The rebuilding of one table's indexes, which is independent of the other tables'.
pub type IndexJob<'a> = Box<dyn FnOnce() + Send + 'a>;

pub(super) fn index_jobs(state: &mut State) -> Vec<IndexJob<'_>> {
    let State { people, details, legal_bases, commitments_by_person, deadlines, .. } = state;
    let Care { documents, studies, .. } = Arc::make_mut(&mut state.care);
    let commitments = &state.commitments;
    let live = move || commitments.iter_from(0).filter(|(_, item)| item.status.is_live());

    alloc::vec![
        Box::new(move || people.rebuild_indexes()),
        Box::new(move || details.rebuild_indexes()),
        Box::new(move || documents.rebuild_indexes()),
        Box::new(move || studies.rebuild_indexes()),
        Box::new(move || {
            legal_bases.rebuild_person_index();
            legal_bases.dependents =
                live().filter_map(|(id, item)| Some((CommitmentId(id), *item.basis()?))).collect();
        }),
        Box::new(move || {
            *commitments_by_person =
                live().filter_map(|(id, item)| Some((item.person?, CommitmentId(id)))).collect();
        }),
        Box::new(move || {
            for (id, item) in live().filter(|(_, it)| it.deadline < Moment::MAX || it.overdue) {
                deadlines.insert((item.deadline, Timer::Commitment(CommitmentId(id))));
            }
        }),
    ]
}
