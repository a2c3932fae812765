//! The names of the institutions whose codes appear in a CLUES.

/// The code and name of every institution in the health ministry's facility catalogue (DGIS).
const INSTITUTIONS: [(&str, &str); 18] = [
    ("CIJ", "Centros de Integración Juvenil"),
    ("CRO", "Cruz Roja Mexicana"),
    ("DIF", "Sistema Nacional para el Desarrollo Integral de la Familia"),
    ("FGE", "Fiscalía General del Estado"),
    ("HUN", "Hospitales universitarios"),
    ("IMB", "Servicios de Salud IMSS-Bienestar"),
    ("IMO", "Programa IMSS-Bienestar"),
    ("IMS", "Instituto Mexicano del Seguro Social"),
    ("IST", "Instituto de Seguridad y Servicios Sociales de los Trabajadores del Estado"),
    ("PGR", "Fiscalía General de la República"),
    ("PMX", "Petróleos Mexicanos"),
    ("SCT", "Secretaría de Infraestructura, Comunicaciones y Transportes"),
    ("SDN", "Secretaría de la Defensa Nacional"),
    ("SMA", "Secretaría de Marina"),
    ("SME", "Servicios médicos estatales"),
    ("SMM", "Servicios médicos municipales"),
    ("SMP", "Servicios médicos privados"),
    ("SSA", "Secretaría de Salud"),
];

/// Returns an institution's name, or the code itself if it is unknown.
#[must_use]
pub fn display_name(code: &str) -> &str {
    let entry = INSTITUTIONS.iter().find(|(candidate, _)| *candidate == code);
    entry.map_or(code, |(_, name)| name)
}
