//! The numbers by which staff search for a case.

use input::values::wristband::Wristband;

/// A case's number, as typed into a search box.
#[derive(Debug, PartialEq, Eq)]
pub enum CaseNumber {
    Referral(u64),
    Booking(u64),
    /// A number without a word that says what it is.
    Bare(u64),
    Wristband(Wristband),
}

impl CaseNumber {
    /// Reads a text such as `Referencia 184`, `folio 17` or `73-003`.
    pub fn read(typed: &str) -> Option<Self> {
        let typed = typed.trim().to_lowercase();
        let (word, number) = typed.split_at(typed.find(|it: char| it.is_ascii_digit())?);

        match (word.trim_end_matches([' ', '.', ':', '#']), number.parse()) {
            ("", Ok(id)) => Some(Self::Bare(id)),
            ("folio" | "booking", Ok(id)) => Some(Self::Booking(id)),
            ("referencia" | "referral" | "ref" | "traslado" | "transfer", Ok(id)) => {
                Some(Self::Referral(id))
            }
            ("" | "pulsera" | "wristband", Err(_)) => {
                Wristband::parse(number).ok().map(Self::Wristband)
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn number_is_classified_by_its_shape() {
        let wristband = || Some(CaseNumber::Wristband(Wristband::parse("73-003").unwrap()));

        for (typed, expected) in [
            ("17", Some(CaseNumber::Bare(17))),
            ("Folio 17", Some(CaseNumber::Booking(17))),
            ("folio17", Some(CaseNumber::Booking(17))),
            ("Referencia 0", Some(CaseNumber::Referral(0))),
            (" ref. 4", Some(CaseNumber::Referral(4))),
            ("73-003", wristband()),
            ("Pulsera 73-3", wristband()),
            ("María Ejemplo", None),
            ("XEXA400101HDFBBB01", None),
            ("99999999999999999999999", None),
            ("", None),
        ] {
            assert_eq!(CaseNumber::read(typed), expected, "{typed}");
        }
    }
}
