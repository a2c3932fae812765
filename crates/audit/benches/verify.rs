//! Measures export verification: `cargo bench -p audit`. Events have 100 bytes, like those of a
//! booking, and come in batches of 10 (a quiet cluster) and 200 (a busy one).

use audit::export::{self, Base, Header};
use audit::{Head, Jurisdiction, Signer, chain, leaf, verify};
use criterion::{BatchSize, Criterion, Throughput, criterion_group, criterion_main};
use std::hint::black_box;

const EVENTS: u64 = 200_000;

fn payload(first: u64, count: u64) -> Vec<u8> {
    let mut bytes = vec![8, 1, 16];
    let mut revision = first;
    while revision >= 0x80 {
        bytes.push((revision as u8) | 0x80);
        revision >>= 7;
    }
    bytes.push(revision as u8);
    bytes.push(25);
    bytes.extend(first.to_le_bytes());
    for delta in 0..count {
        bytes.extend([34, 96, 0xf2, 0x01, 90]);
        bytes.extend([7; 90]);
        bytes.extend([80, (delta as u8 & 0x7f) | 0x80, (delta >> 7) as u8]);
    }
    bytes
}

fn export_of(per_batch: u64) -> Vec<u8> {
    let signer = Signer::new(&[5; 32]);
    let mut at = Base::genesis();
    let home = Jurisdiction::MEXICO;
    let header = Header {
        cluster: "bench".to_owned(),
        incarnation: 1,
        node: 1,
        from: home,
        to: home,
        base: at.clone(),
        last: EVENTS,
        key: signer.key(),
    };
    let mut out = export::begin(&header);
    let batches = EVENTS / per_batch;
    for batch in 1..=batches {
        let (first, last) = (at.revision + 1, at.revision + per_batch);
        let payload = payload(first, per_batch);
        at.chain = chain(&at.chain, first, last, &payload);
        at.tree.push(leaf(first, last, &at.chain), |_| {});
        export::batch(&mut out, first, last, &at.chain, &payload);
        (at.revision, at.events, at.moment) = (last, at.events + per_batch, first);
        if batch % audit::limits::BATCHES_PER_HEAD == 0 || batch == batches {
            export::head(&mut out, &signer.sign(head(&at)));
        }
    }
    export::end(&mut out, &header, batches, &signer);
    out
}

fn head(at: &Base) -> Head {
    Head {
        cluster: "bench".to_owned(),
        incarnation: 1,
        node: 1,
        jurisdiction: Jurisdiction::MEXICO,
        revision: at.revision,
        batches: at.tree.size(),
        events: at.events,
        chain: at.chain,
        root: at.tree.root(),
        moment: at.moment,
    }
}

fn bench(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("verify");
    group.throughput(Throughput::Elements(EVENTS)).sample_size(10);
    for per_batch in [10, 200] {
        let export = export_of(per_batch);
        let verified = |export: &Vec<u8>| verify(&export[..], &[]).expect("the export is valid");
        assert_eq!(verified(&export).events, EVENTS);
        group.bench_function(format!("{per_batch} events per batch"), |bencher| {
            bencher.iter_batched(
                || &export,
                |export| black_box(verified(export)),
                BatchSize::SmallInput,
            );
        });
    }
    group.finish();
}

criterion_group!(benches, bench);
criterion_main!(benches);
