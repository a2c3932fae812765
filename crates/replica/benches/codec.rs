//! Benchmarks the encoding of a booking for the log, and of its event for the journal.
//!
//! `cargo bench -p replica --bench codec --profile dev`

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use ledger::model::{Moment, RequestId};
use ledger::{Command, Operation};
use replica::codec::{
    assemble_entry, decode_applied, decode_command, decode_entry, decode_events, encode_applied,
    encode_command, encode_entry, encode_events,
};
use std::hint::black_box;

#[path = "../src/fixture.rs"]
#[allow(dead_code, reason = "shared with the tests, which use the rest")]
mod fixture;

const COMMANDS_PER_ENTRY: usize = 64;

fn booking(country: &mut fixture::SyntheticCountry) -> Command {
    let mut command = country.booking_command();
    command.request = RequestId::Unique(0x0198_f00d_cafe_7abc_8123_4567_89ab_cdef);
    command.not_after = Moment::from_seconds(country.seconds + 5);
    assert!(matches!(command.operation, Operation::Hold(_)));
    command
}

fn bench(criterion: &mut Criterion) {
    let mut country = fixture::SyntheticCountry::new(1_000);
    let command = booking(&mut country);
    let bytes = encode_command(&command);
    println!("a booking has {} bytes", bytes.len());
    let mut single = criterion.benchmark_group("one booking");
    single.bench_function("encode", |b| b.iter(|| encode_command(black_box(&command))));
    single.bench_function("decode", |b| b.iter(|| decode_command(black_box(&bytes))));
    single.finish();

    let commands: Vec<_> = (0..COMMANDS_PER_ENTRY).map(|_| booking(&mut country)).collect();
    let parts: Vec<_> = commands.iter().map(encode_command).collect();
    let entry = encode_entry(Moment::MAX, &commands);
    let mut group = criterion.benchmark_group("a group of 64 bookings");
    group.throughput(Throughput::Elements(COMMANDS_PER_ENTRY as u64));
    group.bench_function("encode", |b| b.iter(|| encode_entry(Moment::MAX, black_box(&commands))));
    group.bench_function("assemble", |b| b.iter(|| assemble_entry(Moment::MAX, black_box(&parts))));
    group.bench_function("decode", |b| b.iter(|| decode_entry(black_box(&entry))));
    country.events.clear();
    let applied = country.apply(&booking_batch(&mut fixture::SyntheticCountry::new(1_000)));
    let responses = encode_applied(&applied);
    let events = std::mem::take(&mut country.events);
    let journal = encode_events(&events);
    println!(
        "an event has {} bytes, a response {}",
        journal.len() / COMMANDS_PER_ENTRY,
        responses.len() / COMMANDS_PER_ENTRY
    );
    group.bench_function("encode responses", |b| b.iter(|| encode_applied(black_box(&applied))));
    group.bench_function("decode responses", |b| b.iter(|| decode_applied(black_box(&responses))));
    group.bench_function("encode events", |b| b.iter(|| encode_events(black_box(&events))));
    group.bench_function("decode events", |b| b.iter(|| decode_events(black_box(&journal))));
    group.finish();
}

fn booking_batch(country: &mut fixture::SyntheticCountry) -> Vec<Command> {
    (0..COMMANDS_PER_ENTRY).map(|_| country.booking_command()).collect()
}

criterion_group!(benches, bench);
criterion_main!(benches);
