//! The columns of a sheet of appointments.

use crate::table::heading::normalize_heading;
use crate::table::{self, Column as _};
use i18n::{Message, t};
use std::collections::BTreeMap;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Date,
    Time,
    Service,
    Practitioner,
    FullName,
    Name,
    FirstSurname,
    SecondSurname,
    Curp,
    ChartNumber,
    Nss,
    BirthDate,
    Phone,
    Reason,
    Note,
    Consent,
    Status,
    Clues,
}

pub(super) type Row<'a> = table::Row<'a, Column>;

/// Each column with its value in an answer, and its label.
pub(super) const COLUMNS: [(Column, &str, Message); 18] = [
    (Column::Date, "date", t!("import-visit-date")),
    (Column::Time, "time", t!("import-visit-time")),
    (Column::Name, "name", t!("import-visit-patient")),
    (Column::FullName, "full-name", t!("import-visit-name")),
    (Column::FirstSurname, "first-surname", t!("import-visit-first-surname")),
    (Column::SecondSurname, "second-surname", t!("import-visit-second-surname")),
    (Column::Practitioner, "doctor", t!("import-visit-practitioner")),
    (Column::Service, "service", t!("import-visit-service")),
    (Column::Curp, "curp", t!("import-visit-curp")),
    (Column::ChartNumber, "chart-number", t!("import-visit-chart-number")),
    (Column::Nss, "nss", t!("import-visit-nss")),
    (Column::BirthDate, "birth-date", t!("import-visit-birth-date")),
    (Column::Phone, "phone", t!("import-visit-phone")),
    (Column::Reason, "reason", t!("import-visit-reason")),
    (Column::Note, "note", t!("import-visit-note")),
    (Column::Status, "status", t!("import-visit-status")),
    (Column::Consent, "consent", t!("import-visit-consent")),
    (Column::Clues, "clues", t!("import-visit-clues")),
];

impl Column {
    /// Returns the column that a heading names.
    pub fn from_heading(heading: &str) -> Option<Self> {
        static BY_HEADING: LazyLock<BTreeMap<String, Column>> = LazyLock::new(|| {
            let all = Column::HEADINGS.iter().flat_map(|(column, headings)| {
                headings.iter().map(|heading| (normalize_heading::<Column>(heading), *column))
            });
            all.collect()
        });
        BY_HEADING.get(&normalize_heading::<Self>(heading)).copied()
    }

    pub fn is_name(self) -> bool {
        matches!(self, Self::Name | Self::FullName)
    }

    /// Whether it describes one patient, and not all those of its line.
    pub fn is_personal(self) -> bool {
        !matches!(self, Self::Date | Self::Time | Self::Service | Self::Practitioner | Self::Clues)
    }
}

impl table::Column for Column {
    #[rustfmt::skip]
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Date, &[
            "fecha de la cita", "fecha y hora de la cita", "día de la cita", "próxima cita",
            "fecha de consulta", "appointment date", "fecha", "fecha y hora", "date",
            "date and time", "día", "day",
        ]),
        (Self::Time, &[
            "hora de la cita", "appointment time", "hora", "hora de inicio", "horario", "time",
            "start time", "hr", "hrs",
        ]),
        (Self::Service, &["servicio", "service", "especialidad", "specialty"]),
        (Self::Practitioner, &[
            "médico", "médica", "médico(a)", "doctor", "doctora", "doctor(a)", "dr", "profesional",
            "nombre del médico", "médico tratante", "practitioner",
        ]),
        (Self::FullName, &["nombre completo", "full name"]),
        (Self::Name, &[
            "nombre del paciente", "patient name", "nombre", "nombres", "nombre(s)", "name",
            "first name", "paciente", "patient", "derechohabiente", "nombre del px", "px",
            "nombre y apellidos", "nombre completo del paciente",
        ]),
        (Self::FirstSurname, &[
            "primer apellido", "apellido paterno", "ap. paterno", "a. paterno", "paterno",
            "apellidos", "apellido", "surname", "last name",
        ]),
        (Self::SecondSurname, &[
            "segundo apellido", "apellido materno", "ap. materno", "a. materno", "materno",
        ]),
        (Self::Curp, &["CURP", "CURP del paciente"]),
        (Self::ChartNumber, &[
            "expediente", "número de expediente", "no. de expediente", "núm. de expediente", "exp",
            "no. exp", "expediente clínico", "chart number", "chart", "no. expediente",
            "núm. expediente", "núm. exp",
        ]),
        (Self::Nss, &["NSS", "número de seguridad social", "número de seguro social"]),
        (Self::BirthDate, &[
            "fecha de nacimiento", "nacimiento", "fecha nac.", "f. nac.", "f. de nacimiento",
            "date of birth", "birth date",
        ]),
        (Self::Phone, &[
            "celular", "teléfono celular", "cel", "móvil", "mobile", "teléfono", "tel",
            "teléfono de contacto", "phone", "telephone", "cel / recados", "tel / cel",
            "teléfono de recados", "whatsapp",
        ]),
        (Self::Reason, &["motivo", "motivo de consulta", "motivo de la cita", "reason"]),
        (Self::Note, &[
            "observaciones", "observación", "obs", "notas", "nota", "comentarios", "comentario",
            "notes", "note", "comments", "remarks",
        ]),
        (Self::Consent, &["consentimiento", "consent"]),
        (Self::Status, &["estado de la cita", "estatus de la cita", "estatus", "status", "estado"]),
        (Self::Clues, &["CLUES"]),
    ];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Date], &[Self::Name, Self::FullName]];
    const RANKED: &'static [Self] =
        &[Self::Date, Self::Time, Self::Service, Self::Phone, Self::Status];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "DEL", "LA", "Y", "OF", "AND"];
    const IGNORES_HEADING_SPACES: bool = true;
    const ACCEPTS_STRUCK_ROWS: bool = true;
}
