//! Words that are one of a list, each with its number.

/// Lists the words of an enum: gives `ALL` and `from_number`. One that is left out does not
/// compile.
macro_rules! numbered {
    ($name:ident: $($word:ident),* $(,)?) => {
        impl $name {
            /// Every one, in this order.
            pub const ALL: [Self; [$(stringify!($word)),*].len()] = [$(Self::$word),*];

            /// The one with this number.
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
