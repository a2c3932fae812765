//! Simulated pharmacies that share one scarce medicine. A report's sequence number is the number of
//! packs that its pharmacy has ever received, and no report includes a handover, so a checker can
//! rebuild the stock from the journal.

use super::callers::CallerGroup;
use super::people::random_person;
use crate::cluster::country::{FACILITY_COUNT, operator};
use ledger::model::{
    Author, Clave, FacilityId, Medicine, MedicineId, PrescriptionLine, Role, Text,
};
use ledger::operations::{
    CancelLine, Dispense, EnterLine, PutMedicines, ReleaseLine, ReportStock, ReserveLine,
    StockCountCutoff, StockRow, UndoDispense,
};
use ledger::{Operation, View};
use rand::RngExt;
use rand::seq::IteratorRandom;
use rand_chacha::ChaCha8Rng;

/// No prescription is valid for longer than this after its line is entered.
pub const LINE_SECONDS: u64 = 6;

/// The simulated pharmacies.
pub const PHARMACIES: CallerGroup =
    CallerGroup { client: 6_000, name: "pharmacy", pause_millis_max: 120, generate };

fn generate(view: &View, rng: &mut ChaCha8Rng) -> Option<(Author, Operation)> {
    let medicine = MedicineId(0);
    if view.medicine(medicine).is_none() {
        let medicines =
            vec![Medicine { clave: Clave(1), name: Text::new("muestra").ok()?, group: 4 }];
        return Some((operator(), Operation::PutMedicines(PutMedicines { medicines })));
    }
    let pharmacy = FacilityId(rng.random_range(0..FACILITY_COUNT));
    let open = view.lines().iter().filter(|(_, line)| line.is_open(view.moment()));
    let kind = rng.random_range(0..16);
    let is_suitable = |line: &PrescriptionLine| match kind {
        9..13 | 14 => line.reservation.is_some(),
        13 => !line.supplies.is_empty(),
        _ => true,
    };
    let operation = match (kind, open.filter(|(_, line)| is_suitable(line)).choose(rng)) {
        (0..2, _) => {
            let sequence =
                view.pharmacy(pharmacy).map_or(0, |it| it.sequence) + rng.random_range(1..4);
            let counted = StockCountCutoff::ByNumber {
                sequence,
                accounted_through: 0,
                exceptions: Vec::new(),
            };
            let rows = vec![StockRow { medicine, packs: sequence.try_into().ok()? }];
            Operation::ReportStock(ReportStock { pharmacy, counted, rows, complete: true })
        }
        (2..6, _) | (_, None) => Operation::EnterLine(EnterLine {
            person: random_person(rng),
            issuer: pharmacy,
            folio: Text::new(&rng.random::<u32>().to_string()).ok()?,
            medicine,
            packs: rng.random_range(1..4),
            expires: view.moment().plus_seconds(LINE_SECONDS),
        }),
        (6..9, Some((line, record))) => {
            Operation::ReserveLine(ReserveLine { line, pharmacies: vec![pharmacy, record.issuer] })
        }
        (9..13, Some((line, record))) => {
            let pharmacy = record.reservation.as_ref()?.pharmacy;
            Operation::Dispense(Dispense {
                line,
                pharmacy,
                packs: rng.random_range(1..4),
                collector: None,
            })
        }
        (13, Some((line, record))) => {
            let last = record.supplies.last()?;
            Operation::UndoDispense(UndoDispense {
                line,
                pharmacy: last.pharmacy,
                number: last.number,
            })
        }
        (14, Some((line, _))) => Operation::ReleaseLine(ReleaseLine { line, out_of_stock: None }),
        (_, Some((line, _))) => Operation::CancelLine(CancelLine { line }),
    };
    Some((Author { principal: 900, role: Role::Facility }, operation))
}
