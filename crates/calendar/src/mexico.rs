//! Maps Mexican municipalities to time zones.
//!
//! By law (Ley de los Husos Horarios, DOF 2022-10-28, and its amendment for Chihuahua of
//! 2022-11-30) Mexico has no daylight saving time, except in 37 municipalities on the northern
//! border, which follow the United States. The zone of each state is taken from the IANA database's
//! `zone.tab`.

use crate::zone::Zone;
use chrono_tz::Tz;
use chrono_tz::Tz::{
    America__Bahia_Banderas as BahiaBanderas, America__Cancun as Cancun,
    America__Chihuahua as Chihuahua, America__Ciudad_Juarez as CiudadJuarez,
    America__Hermosillo as Hermosillo, America__Matamoros as Matamoros,
    America__Mazatlan as Mazatlan, America__Merida as Merida, America__Mexico_City as MexicoCity,
    America__Monterrey as Monterrey, America__Ojinaga as Ojinaga, America__Tijuana as Tijuana,
};

/// The zones of Mexico.
pub const MEXICAN_ZONES: [Zone; 12] = [
    Zone::from_tz(MexicoCity),
    Zone::from_tz(Cancun),
    Zone::from_tz(Merida),
    Zone::from_tz(Monterrey),
    Zone::from_tz(Matamoros),
    Zone::from_tz(Chihuahua),
    Zone::from_tz(CiudadJuarez),
    Zone::from_tz(Ojinaga),
    Zone::from_tz(Mazatlan),
    Zone::from_tz(BahiaBanderas),
    Zone::from_tz(Hermosillo),
    Zone::from_tz(Tijuana),
];

/// The municipalities that observe US daylight saving time, by INEGI code.
pub const BORDER_MUNICIPALITIES: [u16; 37] = [
    // Baja California, the whole state.
    2_001, 2_002, 2_003, 2_004, 2_005, 2_006, 2_007,
    // Coahuila: eleven municipalities in the strip along the northern border.
    5_002, 5_003, 5_012, 5_013, 5_014, 5_019, 5_022, 5_023, 5_025, 5_037, 5_038,
    // Chihuahua: Juárez and its neighbours, then Ojinaga and its neighbours.
    8_005, 8_028, 8_035, 8_037, 8_053, 8_015, 8_042, 8_052,
    // Nuevo León: Anáhuac (19_005), then Tamaulipas: ten border municipalities.
    19_005, 28_007, 28_014, 28_015, 28_022, 28_024, 28_025, 28_027, 28_032, 28_033, 28_040,
];

/// Returns the zone of a municipality by its INEGI code (state × 1000 + municipality), or `None` if
/// the state does not exist. An unknown municipality, such as a newly created one, gets its state's
/// zone.
#[must_use]
pub fn zone_of_municipality(code: u16) -> Option<Zone> {
    let zone = match code {
        8_005 | 8_028 | 8_035 | 8_037 | 8_053 => CiudadJuarez,
        8_015 | 8_042 | 8_052 => Ojinaga,
        18_020 => BahiaBanderas,
        5_000..5_999 | 19_005 | 28_000..28_999 if BORDER_MUNICIPALITIES.contains(&code) => {
            Matamoros
        }
        _ => zone_of_state(code / 1_000)?,
    };
    Some(Zone::from_tz(zone))
}

/// Returns the main zone of a state, by its INEGI number.
const fn zone_of_state(state: u16) -> Option<Tz> {
    Some(match state {
        2 => Tijuana,
        3 | 18 | 25 => Mazatlan,
        4 | 31 => Merida,
        5 | 10 | 19 | 28 => Monterrey,
        8 => Chihuahua,
        23 => Cancun,
        26 => Hermosillo,
        1..=32 => MexicoCity,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::Moment;

    #[test]
    fn municipalities_map_to_their_zones() {
        #[track_caller]
        fn assert_municipality_zone(code: u16, expected: Option<&str>) {
            assert_eq!(zone_of_municipality(code).map(Zone::name), expected, "{code}");
        }
        assert_municipality_zone(9_002, Some("America/Mexico_City"));
        assert_municipality_zone(2_004, Some("America/Tijuana"));
        assert_municipality_zone(8_019, Some("America/Chihuahua"));
        assert_municipality_zone(8_037, Some("America/Ciudad_Juarez"));
        assert_municipality_zone(8_052, Some("America/Ojinaga"));
        assert_municipality_zone(5_025, Some("America/Matamoros"));
        assert_municipality_zone(5_030, Some("America/Monterrey"));
        assert_municipality_zone(19_005, Some("America/Matamoros"));
        assert_municipality_zone(28_041, Some("America/Monterrey"));
        assert_municipality_zone(18_020, Some("America/Bahia_Banderas"));
        assert_municipality_zone(18_017, Some("America/Mazatlan"));
        assert_municipality_zone(31_050, Some("America/Merida"));
        assert_municipality_zone(23_005, Some("America/Cancun"));
        assert_municipality_zone(26_030, Some("America/Hermosillo"));
        assert_municipality_zone(0, None);
        assert_municipality_zone(33_001, None);
    }

    #[test]
    fn only_border_municipalities_have_daylight_saving() {
        let july = Moment::from_seconds(1_782_900_000);
        let january = Moment::from_seconds(1_799_000_000);
        for code in (1..=32).flat_map(|state| (1..=570).map(move |m| state * 1_000 + m)) {
            let zone = zone_of_municipality(code).expect("the state exists");
            let changes =
                zone.to_local(july).offset_seconds != zone.to_local(january).offset_seconds;
            // All of Baja California has daylight saving, including codes that are not assigned
            // yet.
            let expected = BORDER_MUNICIPALITIES.contains(&code) || code / 1_000 == 2;
            assert_eq!(changes, expected, "{code}");
            assert!(MEXICAN_ZONES.contains(&zone));
        }
    }
}
