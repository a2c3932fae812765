//! Own and relatives' CURPs.

use super::patient;
use crate::CurpFit::{Doubtful, Fits, OtherBirthDate, OtherHolder, OtherSex};
use crate::{Name, check_curp};
use identity::Curp;

/// Returns a sample CURP of 7 March 1985, from its letters before and after the date and state.
fn curp(letters: &str) -> Curp {
    let [start, sex, end] = [&letters[..4], &letters[5..6], &letters[7..]];
    let mut candidates = (0..10).map(|digit| format!("{start}850307{sex}NE{end}0{digit}"));
    candidates.find_map(|text| Curp::parse(&text).ok()).expect("one check digit is right")
}

#[test]
fn own_curp_fits_by_each_of_renapos_rules() {
    for (letters, name) in [
        ("MUER M SJS", "Rosa Muestra Ejemplo"),
        ("MUER M SJS", "Rosa Elena Muestra Ejemplo"),
        ("MUER M SJS", "MUESTRA EJEMPLO, ROSA ELENA"),
        ("MUER M SJS", "Rosa Muestra"),
        ("MUER M SJS", "Roza Muestra E."),
        ("MUEG M SJD", "Ma. Gpe. Muestra Ejemplo"),
        ("MUEM M SJR", "María Muestra Ejemplo"),
        ("MUEJ M SJS", "María José Muestra Ejemplo"),
        ("MUEM H SJR", "José María Muestra Ejemplo"),
        ("MUEA M SJN", "María de los Ángeles Muestra Ejemplo"),
        ("CUMR M RSS", "Rosa de la Cruz Muestra"),
        ("MOMR M NSS", "Rosa Montes de Oca Muestra"),
        ("PEMR M XSS", "Rosa Peña Muestra"),
        ("XAMR M NSS", "Rosa Ñandú Muestra"),
        ("MUXR M SXS", "Rosa Muestra"),
        ("PXDO H RMS", "Óscar Pérez Demo"),
        ("UXMR M CSS", "Rosa Uc Muestra"),
        ("XEXA M XXX", "Cualquier Muestra"),
    ] {
        assert_eq!(check_curp(&curp(letters), &patient(name), None), Fits, "{name}");
    }
}

#[test]
fn relatives_curp_is_stopped() {
    for (letters, entry, expected) in [
        ("MUER M SJS", "Iker Prueba Muestra", Doubtful),
        ("MUER M SJS", "Marta Muestra Ejemplo", Doubtful),
        ("MUER M SJS", "Marta Rosa Muestra Ejemplo", Doubtful),
        ("MUER M SJS", "Rosa Muestra Prueba", Doubtful),
        ("MUER M SJS", "RN de Rosa Muestra Ejemplo", Doubtful),
        ("MUEJ M SJS", "José María Muestra Ejemplo", Doubtful),
        ("MUED M SJN", "Daniel Muestra Ejemplo", Doubtful),
        ("MUED M SJN", "Daniel Muestra Ejemplo | M", OtherSex),
        ("MUER M SJS", "Rosa Muestra Ejemplo | 2010-03-07", OtherBirthDate),
    ] {
        assert_eq!(check_curp(&curp(letters), &patient(entry), None), expected, "{entry}");
    }
}

#[test]
fn known_holder_replaces_the_letters() {
    let holder = Name::new("Rosa Daniela Muestra Ejemplo");
    for (entry, expected) in [
        ("Daniela Muestra", Fits),
        ("Rosa Daniela Muetsra Ejemplo", Doubtful),
        ("Daniel Muestra Ejemplo", Doubtful),
        ("Rosa Isabel Muestra Ejemplo", OtherHolder),
    ] {
        let fit = check_curp(&curp("MUER M SJS"), &patient(entry), Some(&holder));
        assert_eq!(fit, expected, "{entry}");
    }
}
