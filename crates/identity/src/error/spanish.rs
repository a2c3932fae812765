//! What is wrong with keys, credentials and envelopes, in Spanish.

use super::{
    CredentialError, FacilityKeyError, IssueError, KeysError, ListError, OpenError, PictureError,
    PublishedKeysError, SealError, SigningKeyError, VerifyError,
};
use crate::day::date_and_time;
use crate::limits::{
    CREDENTIAL_BYTES_MAX, CREDENTIAL_DAYS_MAX, CREDENTIAL_TEXT_CHARACTERS_MAX, ENVELOPE_BYTES_MAX,
    ENVELOPE_PLAINTEXT_BYTES_MAX, KEY_FILE_BYTES_MAX, KEY_VERSIONS_MAX, MODULE_PIXELS_MAX,
    PUBLISHED_KEYS_MAX, REVOCATION_LIST_BYTES_MAX, REVOCATIONS_MAX, SHEET_CARDS_MAX,
};
use std::fmt::Display;

/// An error that is displayed in English, and can be told in Spanish.
pub trait Spanish: Display {
    /// The same in Spanish. It repeats no identifier or secret either.
    fn in_spanish(&self) -> String;

    /// In Spanish and in English.
    fn texts(&self) -> [String; 2] {
        [self.in_spanish(), self.to_string()]
    }
}

const RANDOM: &str = "32 bytes al azar, en hexadecimal (64 dígitos) o base64 (44 caracteres)";

impl Spanish for CredentialError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Prefix => {
                "el texto de una credencial comienza con CUPO1:; escanea el código de la \
                 credencial"
                    .into()
            }
            Self::Length { bytes } => format!(
                "el texto de una credencial tiene hasta {CREDENTIAL_TEXT_CHARACTERS_MAX} \
                 caracteres, no {bytes}"
            ),
            Self::Text => {
                "lo que sigue a CUPO1: no es Base45 (RFC 9285); escanea el código de nuevo".into()
            }
        }
    }
}

impl Spanish for IssueError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Days { issued, expires } => format!(
                "una credencial no puede valer del {issued} al {expires}; sus días van en orden, \
                 desde 1970, y con hasta {CREDENTIAL_DAYS_MAX} de diferencia"
            ),
        }
    }
}

impl Spanish for VerifyError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Malformed { bytes } => format!(
                "estos {bytes} bytes no son una credencial (un COSE_Sign1 de hasta \
                 {CREDENTIAL_BYTES_MAX} bytes); escanea el código de nuevo"
            ),
            Self::UnknownKey { id } => format!(
                "la llave {id} no está publicada; consigue las más recientes o no aceptes la \
                 tarjeta"
            ),
            Self::Signature { id } => {
                format!("la firma no es de la llave {id}: la credencial es falsa o está dañada")
            }
            Self::KeyNotInUse { id, issued, from, until } => format!(
                "se expidió el {issued}, cuando la llave {id} no estaba en uso (del {from} al \
                 {until})"
            ),
            Self::KeyRetired { id, since } => format!(
                "lo que firmó la llave {id} valió hasta el {since}; hay que renovar la credencial"
            ),
            Self::NotYetValid { from } => format!("la credencial vale a partir del {from}"),
            Self::Expired { on } => format!("la credencial venció el {on}; hay que renovarla"),
            Self::Revoked { as_of_seconds } => format!(
                "la credencial está anulada, según la lista del {}; pide a la persona la más \
                 reciente",
                date_and_time(*as_of_seconds)
            ),
        }
    }
}

impl Spanish for ListError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Moments { issued_at_seconds, next_update_seconds } => format!(
                "una lista del {} no se puede reemplazar el {}; la siguiente sale después, en \
                 menos de 2^63 segundos",
                date_and_time(*issued_at_seconds),
                date_and_time(*next_update_seconds)
            ),
            Self::Count { at_least } => format!(
                "una lista anula hasta {REVOCATIONS_MAX} credenciales, no {at_least} o más; quita \
                 las vencidas"
            ),
            Self::Malformed { bytes } => format!(
                "estos {bytes} bytes no son una lista de anuladas (un COSE_Sign1 de hasta \
                 {REVOCATION_LIST_BYTES_MAX} bytes); consíguela de nuevo"
            ),
            Self::UnknownKey { id } => format!(
                "la llave {id} no está publicada; consigue las más recientes o no aceptes la \
                 lista"
            ),
            Self::Signature { id } => format!(
                "la firma no es de la llave {id}: la lista es falsa o está dañada; consíguela de \
                 nuevo"
            ),
            Self::KeyNotInUse { id, issued } => format!(
                "se expidió el {issued}, cuando la llave {id} no estaba en uso; consigue una \
                 lista más reciente"
            ),
            Self::Older { issued_at_seconds, held_seconds } => format!(
                "la lista es del {}, anterior a la que ya tienes ({}); conserva la más reciente",
                date_and_time(*issued_at_seconds),
                date_and_time(*held_seconds)
            ),
        }
    }
}

impl Spanish for PictureError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Malformed { bytes } => {
                format!("estos {bytes} bytes no son una credencial; dibuja una firmada")
            }
            Self::Pixels { module_pixels } => format!(
                "un módulo mide de 1 a {MODULE_PIXELS_MAX} pixeles por lado, no {module_pixels}"
            ),
            Self::Cards { cards } => format!(
                "en una hoja caben de 1 a {SHEET_CARDS_MAX} tarjetas, no {cards}; imprime varias \
                 hojas"
            ),
        }
    }
}

impl Spanish for SealError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Bytes { bytes } => format!(
                "en un sobre caben {ENVELOPE_PLAINTEXT_BYTES_MAX} bytes, no {bytes}; envía los \
                 datos del paciente y de la nota de traslado, sin imágenes"
            ),
            Self::Facility { key, destination } => format!(
                "la llave es de {key} y la reserva es en {destination}; usa la llave de ese \
                 establecimiento"
            ),
            Self::Key => "con esta llave no se puede cifrar: es de orden pequeño; pide otra al \
                 establecimiento"
                .into(),
        }
    }
}

impl Spanish for OpenError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Malformed { bytes } => format!(
                "estos {bytes} bytes no son un sobre de la versión 1, de hasta \
                 {ENVELOPE_BYTES_MAX} bytes"
            ),
            Self::Key { sealed_to, held } => format!(
                "se cifró para la llave {sealed_to} y esta es {held}; ábrelo con aquella o pídelo \
                 de nuevo"
            ),
            Self::Sealed => {
                "el sobre es de otra reserva, establecimiento o persona, o fue alterado; pídelo \
                 de nuevo a quien lo envió"
                    .into()
            }
        }
    }
}

impl Spanish for KeysError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Bytes { bytes } => too_long(*bytes),
            Self::Malformed { line } => format!(
                "no se entiende la línea {line}; el archivo lleva `current = <versión>` y, por \
                 cada llave, `[[key]]` con `version` y `secret`"
            ),
            Self::Count { count } => format!(
                "el archivo lleva de 1 a {KEY_VERSIONS_MAX} llaves, no {count}; quita las que ya \
                 no se usan"
            ),
            Self::Zero => "las versiones van de 1 a 255; dale a la llave una distinta de 0".into(),
            Self::Twice { version } => format!(
                "la versión {version} está dos veces; una llave nueva lleva una versión nueva"
            ),
            Self::Same { one, other } => format!(
                "las versiones {one} y {other} tienen el mismo secreto; genera uno para cada una"
            ),
            Self::Secret { version } => format!(
                "el secreto de la versión {version} debe tener {RANDOM}; genera uno con `openssl \
                 rand -hex 32`"
            ),
            Self::NoCurrent { version } => format!(
                "`current` nombra la versión {version}, que no tiene llave; agrégala o nombra \
                 otra"
            ),
        }
    }
}

impl Spanish for SigningKeyError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Bytes { bytes } => too_long(*bytes),
            Self::Malformed { line } => format!(
                "no se entiende la línea {line}; el archivo de la llave lleva `secret = \"…\"`"
            ),
            Self::Secret => format!("el secreto debe tener {RANDOM}"),
        }
    }
}

impl Spanish for PublishedKeysError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Bytes { bytes } => too_long(*bytes),
            Self::Malformed { line } => format!(
                "no se entiende la línea {line} de las llaves públicas; cada `[[key]]` lleva \
                 `public`, `from`, `until` y `honoured_until`"
            ),
            Self::Count { count } => format!(
                "se publican hasta {PUBLISHED_KEYS_MAX} llaves, no {count}; quita las que ya no \
                 valen"
            ),
            Self::Key { place } => format!(
                "`public` de la llave {place} no es una llave pública Ed25519 de 32 bytes en \
                 hexadecimal o base64"
            ),
            Self::Day { place } => {
                format!("una fecha de la llave {place} no está escrita como AAAA-MM-DD")
            }
            Self::Order { id } => format!(
                "`from`, `until` y `honoured_until` de la llave {id} no van en ese orden; \
                 corrígelos"
            ),
            Self::Twice { id } => {
                format!("la llave {id} está publicada dos veces; quita una o genera otra")
            }
        }
    }
}

impl Spanish for FacilityKeyError {
    fn in_spanish(&self) -> String {
        match self {
            Self::Bytes { bytes } => too_long(*bytes),
            Self::Malformed { line } => format!(
                "no se entiende la línea {line}; una llave secreta lleva `facility` y `secret`; \
                 una pública, `facility`, `public` y `fingerprint`"
            ),
            Self::Facility(_) => "`facility` no es una CLUES: cinco letras y seis dígitos".into(),
            Self::Key => format!("la llave debe tener {RANDOM}"),
            Self::Fingerprint { of_the_key } => format!(
                "la huella de la llave es {of_the_key}, no la que dice el archivo; pregunta al \
                 establecimiento"
            ),
        }
    }
}

fn too_long(bytes: usize) -> String {
    format!("un archivo de llaves tiene hasta {KEY_FILE_BYTES_MAX} bytes, no {bytes}; ¿es otro?")
}
