//! Derives [`EventKind`], and what follows from its fields, from the table of events.

use super::subject::Subject;
use crate::limits::{PREPARATION_BYTES_MAX, REASON_BYTES_MAX};
use crate::model::*;
use crate::{
    CareEvent, Crossing, Denial, DetailsEvent, ProvidedCare, ReadEvent, ReferralEvent,
    ScheduleEvent, StaffEvent,
};
use alloc::sync::Arc;

/// Calls a method of [`Subject`] on a field, if the field's name marks it as the event's subject.
macro_rules! subject {
    (person, $value:ident.$method:ident) => {
        $value.$method()
    };
    (commitment, $value:ident.$method:ident) => {
        $value.$method()
    };
    (crossing, $value:ident.$method:ident) => {
        $value.$method()
    };
    (event, $value:ident.$method:ident) => {
        $value.$method()
    };
    ($other:ident, $value:ident.$method:ident) => {{
        let _ = $value;
        None
    }};
}

macro_rules! declare {
    ($(#[$about:meta])* pub enum EventKind { $([$topic:ident] $(
        $(#[$doc:meta])+ $number:literal $name:ident
        $(($value:ident: $inner:ty))?
        $({ $($(#[$field_doc:meta])* $_n:literal $_mode:ident $field:ident: $type:ty),* $(,)? })?,
    )*)* }) => {
        $(#[$about])*
        #[derive(Clone, Debug, PartialEq, Eq, Digestible)]
        #[allow(missing_docs, reason = "a field whose name explains it needs no comment")]
        #[repr(u16)]
        pub enum EventKind {
            $($(
                $(#[$doc])+
                $name $(($inner))? $({ $($(#[$field_doc])* $field: $type),* })? = $number,
            )*)*
        }

        impl EventKind {
            /// Returns the commitment that the event concerns.
            #[must_use]
            pub fn commitment(&self) -> Option<CommitmentId> {
                match self {
                    $($(Self::$name $(($value))? $({ $($field),* })? => {
                        $($value.commitment())?
                        $(None$(.or(subject!($field, $field.commitment)))*)?
                    })*)*
                }
            }

            /// Returns the person that the event concerns.
            #[must_use]
            pub fn person(&self) -> Option<PersonId> {
                match self {
                    $($(Self::$name $(($value))? $({ $($field),* })? => {
                        $($value.person())?
                        $(None$(.or(subject!($field, $field.person)))*)?
                    })*)*
                }
            }
        }

        /// Expands to a pattern that matches every event of a topic, as in `any_event!(Catalogue)`.
        /// `EventKind` must be in scope.
        #[macro_export]
        macro_rules! any_event {
            $(($topic) => { $(EventKind::$name { .. })|* };)*
        }
    };
}

each_event!(declare);
