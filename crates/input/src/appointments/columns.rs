//! The columns of a sheet of appointments.

use crate::table;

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
    Consent,
    Status,
    Clues,
}

pub(super) type Row<'a> = table::Row<'a, Column>;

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
            "start time",
        ]),
        (Self::Service, &["servicio", "service", "especialidad", "specialty"]),
        (Self::Practitioner, &[
            "médico", "médica", "médico(a)", "doctor", "doctora", "doctor(a)", "dr", "profesional",
            "nombre del médico", "médico tratante", "practitioner",
        ]),
        (Self::FullName, &["nombre completo", "full name"]),
        (Self::Name, &[
            "nombre del paciente", "patient name", "nombre", "nombres", "nombre(s)", "name",
            "first name", "paciente", "patient", "derechohabiente",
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
            "no. exp", "expediente clínico", "chart number", "chart",
        ]),
        (Self::Nss, &["NSS", "número de seguridad social", "número de seguro social"]),
        (Self::BirthDate, &[
            "fecha de nacimiento", "nacimiento", "fecha nac.", "f. nac.", "f. de nacimiento",
            "date of birth", "birth date",
        ]),
        (Self::Phone, &[
            "celular", "teléfono celular", "cel", "móvil", "mobile", "teléfono", "tel",
            "teléfono de contacto", "phone", "telephone",
        ]),
        (Self::Reason, &["motivo", "motivo de consulta", "motivo de la cita", "reason"]),
        (Self::Consent, &["consentimiento", "consent"]),
        (Self::Status, &["estado de la cita", "estatus de la cita", "estatus", "status", "estado"]),
        (Self::Clues, &["CLUES"]),
    ];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Date], &[Self::Name, Self::FullName]];
    const RANKED: &'static [Self] =
        &[Self::Date, Self::Time, Self::Service, Self::Phone, Self::Status];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "DEL", "LA", "Y", "OF", "AND"];
    const IGNORES_HEADING_SPACES: bool = true;
}
