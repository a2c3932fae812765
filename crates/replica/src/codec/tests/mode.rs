//! Schema and random-value support for each field mode in `field`.

use super::{Draw, Fields, Known, Published};

/// An accessor from a message to one of its fields. It is never called, and only lets the compiler
/// infer the types.
type Field<T, F> = fn(&T) -> Option<&F>;

pub mod one {
    use super::{Draw, Field, Known, Published};

    pub fn publish<T, V: Known>(
        fields: &mut Published<'_>,
        number: u32,
        path: &str,
        _: Field<T, V>,
    ) {
        let kind = V::publish(fields.types);
        fields.field(number, path, &kind);
    }

    pub fn draw<V: Known>(draw: &mut Draw) -> V {
        V::draw(draw)
    }
}

pub mod maybe {
    use super::{Draw, Field, Known, Published};

    pub fn publish<T, V: Known>(
        fields: &mut Published<'_>,
        number: u32,
        path: &str,
        _: Field<T, Option<V>>,
    ) {
        let kind = V::publish(fields.types);
        let optional = if fields.types.is_message(&kind) { "" } else { "optional " };
        fields.field(number, path, &format!("{optional}{kind}"));
    }

    pub fn draw<V: Known>(draw: &mut Draw) -> Option<V> {
        (draw.below(2) > 0).then(|| V::draw(draw))
    }
}

pub mod added {
    use super::{Draw, Field, Known, Published, maybe};
    use ledger::model::Added;

    pub fn publish<T, V: Known>(
        fields: &mut Published<'_>,
        number: u32,
        path: &str,
        _: Field<T, Added<V>>,
    ) {
        maybe::publish(fields, number, path, |_: &T| None::<&Option<V>>);
    }

    pub fn draw<V: Known>(draw: &mut Draw) -> Added<V> {
        Added(maybe::draw(draw))
    }
}

pub mod many {
    use super::{Draw, Field, Known, Published};
    use crate::codec::field::Collection;

    pub fn publish<T, C: Collection<Item: Known>>(
        fields: &mut Published<'_>,
        number: u32,
        path: &str,
        _: Field<T, C>,
    ) {
        let kind = <C::Item as Known>::publish(fields.types);
        fields.field(number, path, &format!("repeated {kind}"));
    }

    pub fn draw<C: Collection<Item: Known>>(draw: &mut Draw) -> C {
        let mut drawn = C::default();
        (0..draw.below(4)).for_each(|_| drawn.add(Known::draw(draw)));
        drawn
    }
}

pub mod fixed {
    use super::{Draw, Field, Published};

    pub fn publish<T>(fields: &mut Published<'_>, number: u32, path: &str, _: Field<T, u64>) {
        fields.field(number, path, "fixed64");
    }

    pub fn draw(draw: &mut Draw) -> u64 {
        draw.number(Some)
    }
}

pub mod inline {
    use super::{Draw, Field, Fields, Published};

    pub fn publish<T, F: Fields>(fields: &mut Published<'_>, _: u32, _: &str, _: Field<T, F>) {
        F::publish_fields(fields);
    }

    pub fn draw<F: Fields>(draw: &mut Draw) -> F {
        F::draw_fields(draw)
    }
}

pub use inline as choice;
