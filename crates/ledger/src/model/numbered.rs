//! Conversion from numbers to fieldless enums.

/// Generates `ALL` and `from_number` for an enum. Omitting a variant is a compile error.
macro_rules! numbered {
    ($name:ident: $($word:ident),* $(,)?) => {
        impl $name {
            /// All variants, in the listed order.
            pub const ALL: [Self; [$(stringify!($word)),*].len()] = [$(Self::$word),*];

            /// Returns the variant with this number.
            #[must_use]
            pub const fn from_number(number: u8) -> Option<Self> {
                match number {
                    $(number if number == Self::$word as u8 => Some(Self::$word),)*
                    _ => None,
                }
            }
        }

        const _: fn($name) = |word| match word {
            $($name::$word => {})*
        };
    };
}
pub(crate) use numbered;
