//! Writes valid examples as the fuzzer's seed corpus: `seeds DIRECTORY`.

use ledger::model::{
    AgendaId, AgendaShape, BedArea, BedType, Institution, InstitutionCode, Moment,
    Place, ServiceId, ServiceKind, SlotId, Specialty, Text,
};
use ledger::operations::{
    Hold, HoldItem, HoldOrBook, PublishAgenda, PutFacility, PutInstitution, PutService,
};
use ledger::{Command, Ledger, Operation};
use replica::checkpoint;
use replica::codec::{encode_applied, encode_command, encode_entry, encode_events};
use std::path::Path;

const NOW: Moment = Moment::from_seconds(1_800_000_000);

fn text<const BYTES: usize>(text: &str) -> Text<BYTES> {
    Text::new(text).expect("a short text")
}

/// Returns operations that create one hospital and book one slot.
fn operations() -> Vec<Operation> {
    let code = InstitutionCode::parse("IMB").expect("three letters");
    let bed = BedType { ventilator: true, ..BedType::standard(BedArea::General) };
    let services = vec![
        PutService::new("ward", ServiceKind::Bed(bed)).with_beds(3),
        PutService::new("clinic", ServiceKind::Outpatient(Specialty(1))),
    ];
    let facility = PutFacility::example("OCIMB000001", services);
    let shape = AgendaShape {
        start: Moment::from_seconds(1_800_086_400),
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 4,
        row_seconds: 86_400,
        rows: 1,
        capacity: 2,
    };
    let slot = Place::Slot(SlotId { agenda: AgendaId(0), index: 1 });
    vec![
        Operation::PutInstitution(PutInstitution {
            code,
            institution: Institution::with_name(text("x")),
            expected: None,
        }),
        Operation::PutFacility(facility),
        Operation::PublishAgenda(PublishAgenda { service: ServiceId(1), shape }),
        Operation::Hold(Hold {
            items: [HoldItem::new([slot])].into(),
            terms: HoldOrBook::Book,
            arrival_seconds: 0,
            person: None,
            overcapacity: None,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            agreed: None,
            visit: None,
            summary: None,
        }),
    ]
}

fn length_prefixed(bytes: &[u8]) -> Vec<u8> {
    let length = u16::try_from(bytes.len()).expect("examples are small");
    [&length.to_le_bytes()[..], bytes].concat()
}

fn main() -> std::io::Result<()> {
    let directory = std::env::args().nth(1).expect("usage: seeds DIRECTORY");
    let write_seed = |target: &str, name: &str, bytes: &[u8]| {
        let directory = Path::new(&directory).join(target);
        std::fs::create_dir_all(&directory)?;
        std::fs::write(directory.join(name), bytes)
    };
    let commands: Vec<_> = operations().into_iter().map(Command::without_request_id).collect();
    let mut ledger = Ledger::new(1);
    let mut events = Vec::new();
    let applied = ledger.apply(NOW, &commands, &mut events);

    for (number, command) in commands.iter().enumerate() {
        write_seed(
            "codec",
            &format!("command-{number}"),
            &[&[0], &encode_command(command)[..]].concat(),
        )?;
    }
    let sequence: Vec<u8> =
        commands.iter().flat_map(|command| length_prefixed(&encode_command(command))).collect();
    write_seed("codec", "story", &[&[1], &sequence[..]].concat())?;
    write_seed("codec", "entry", &[&[2], &encode_entry(NOW, &commands)[..]].concat())?;
    write_seed("codec", "events", &[&[3], &encode_events(&events)[..]].concat())?;
    write_seed("codec", "applied", &[&[4], &encode_applied(&applied)[..]].concat())?;

    let mut chunks = Vec::new();
    let meta = checkpoint::write(&ledger, |_, bytes| {
        chunks.push(bytes.to_vec());
        Ok::<(), std::io::Error>(())
    })?;
    let parts: Vec<u8> =
        std::iter::once(&meta).chain(&chunks).flat_map(|p| length_prefixed(p)).collect();
    write_seed("checkpoint", "ledger", &parts)
}
