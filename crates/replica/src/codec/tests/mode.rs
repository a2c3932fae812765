//! For each field mode of the codec's `field` module, the functions that add such a field to the
//! schema and generate a random value for it.

use super::{Generator, MessageBuilder, TestFields, TestValue};

/// An accessor from a message to one of its fields. It is never called, and only lets the compiler
/// infer the types.
type Field<T, F> = fn(&T) -> Option<&F>;

pub mod one {
    use super::{Field, Generator, MessageBuilder, TestValue};

    pub fn publish<T, V: TestValue>(
        fields: &mut MessageBuilder<'_>,
        number: u32,
        path: &str,
        _: Field<T, V>,
    ) {
        let kind = V::publish(fields.types);
        fields.field(number, path, &kind);
    }

    pub fn draw<V: TestValue>(draw: &mut Generator) -> V {
        V::draw(draw)
    }
}

pub mod maybe {
    use super::{Field, Generator, MessageBuilder, TestValue};

    pub fn publish<T, V: TestValue>(
        fields: &mut MessageBuilder<'_>,
        number: u32,
        path: &str,
        _: Field<T, Option<V>>,
    ) {
        let kind = V::publish(fields.types);
        let optional = if fields.types.is_message(&kind) { "" } else { "optional " };
        fields.field(number, path, &format!("{optional}{kind}"));
    }

    pub fn draw<V: TestValue>(draw: &mut Generator) -> Option<V> {
        (draw.below(2) > 0).then(|| V::draw(draw))
    }
}

pub mod many {
    use super::{Field, Generator, MessageBuilder, TestValue};
    use crate::codec::field::Collection;

    pub fn publish<T, C: Collection<Item: TestValue>>(
        fields: &mut MessageBuilder<'_>,
        number: u32,
        path: &str,
        _: Field<T, C>,
    ) {
        let kind = <C::Item as TestValue>::publish(fields.types);
        fields.field(number, path, &format!("repeated {kind}"));
    }

    pub fn draw<C: Collection<Item: TestValue>>(draw: &mut Generator) -> C {
        let mut values = C::default();
        (0..draw.below(4)).for_each(|_| values.add(TestValue::draw(draw)));
        values
    }
}

pub mod list {
    use super::{Field, Generator, MessageBuilder, TestValue, many};
    use crate::codec::field::ImmutableList;

    pub fn publish<T, L: ImmutableList<Item: TestValue>>(
        fields: &mut MessageBuilder<'_>,
        number: u32,
        path: &str,
        _: Field<T, L>,
    ) {
        many::publish(fields, number, path, |_: &T| None::<&Vec<L::Item>>);
    }

    pub fn draw<L: ImmutableList<Item: TestValue>>(draw: &mut Generator) -> L {
        L::from_items(&many::draw::<Vec<_>>(draw))
    }
}

pub mod fixed {
    use super::{Field, Generator, MessageBuilder};

    pub fn publish<T>(fields: &mut MessageBuilder<'_>, number: u32, path: &str, _: Field<T, u64>) {
        fields.field(number, path, "fixed64");
    }

    pub fn draw(draw: &mut Generator) -> u64 {
        draw.number(Some)
    }
}

pub mod inline {
    use super::{Field, Generator, MessageBuilder, TestFields};

    pub fn publish<T, F: TestFields>(
        fields: &mut MessageBuilder<'_>,
        _: u32,
        _: &str,
        _: Field<T, F>,
    ) {
        F::declare_fields(fields);
    }

    pub fn draw<F: TestFields>(draw: &mut Generator) -> F {
        F::random_fields(draw)
    }
}

pub use inline as choice;
