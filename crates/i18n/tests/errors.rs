//! Tests that operating system and TOML errors are localized according to their kind.

use serde::Deserialize;
use std::io;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "only its errors matter")]
struct Settings {
    name: String,
    ports: Option<Vec<u16>>,
}

#[test]
fn an_io_error_is_described_by_its_kind() {
    let error = io::Error::from_raw_os_error(2);
    let texts = i18n::io_error(&error);
    assert_eq!(texts.es, "no existe el archivo o el directorio (error 2 del sistema)");
    assert_eq!(texts.en, error.to_string());
    assert_eq!(i18n::error_chain(&error), texts);

    let described = io::Error::new(io::ErrorKind::NotFound, "no segment 7");
    assert_eq!(i18n::io_error(&described).es, "no segment 7");
}

#[test]
fn a_toml_error_has_its_position_and_kind() {
    for (text, spanish) in [
        ("name = 'a'\nnme = 1", "clave desconocida `nme`, se esperaba `name` o `ports`"),
        ("name = 1", "tipo no válido: el número `1`, se esperaba un texto"),
        ("name = 'a'\nports = [70000]", "valor no válido: el número `70000`"),
        ("ports = []", "falta la clave `name`"),
        ("\nname = 'ñ' x", "error de TOML en la línea 2, columna 12"),
    ] {
        let texts = i18n::from_toml::<Settings>(text, &[]).expect_err(text);
        assert!(texts.es.contains(spanish), "{}", texts.es);
        assert_eq!(texts.en, toml::from_str::<Settings>(text).expect_err(text).to_string());
    }
}
