//! Parses the staff to invite from a table with one row per person.

use crate::normalize::normalize;
use crate::shifts::parse_bool;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values;
use crate::values::error::{ValueError, invalid};
use api::FieldError;
use api::convert::account::{parse_holder_name, parse_username};
use api::v1::{Job, NewAccount, Role};
use api_columns::tables::accounts as labels;
use i18n::{Language, Texts, t};
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Username,
    Name,
    Role,
    Clues,
    Manager,
    Job,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Username, &["username", "usuario", "nombre de usuario", "user"]),
        (Self::Name, &["name", "nombre completo", "nombre", "full name", "display_name"]),
        (Self::Role, &["role", "rol"]),
        (Self::Clues, &["clues", "facility"]),
        (Self::Manager, &["manager", "administra", "administrador"]),
        (Self::Job, &["job", "puesto"]),
    ];
    const RANKED: &'static [Self] = &[Self::Name];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Username], &[Self::Name]];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE"];

    fn output_columns() -> Vec<&'static str> {
        vec![
            "status",
            "login",
            "inviter",
            "last_sign_in_time",
            "expire_time",
            "link",
            "permissions",
            "taken_permissions",
        ]
    }
}

/// Parses an account's role, in English or Spanish.
///
/// # Errors
/// Fails if an account cannot have this role.
pub fn parse_role(text: &str) -> Result<Role, ValueError> {
    match normalize(text).as_str() {
        "DESK" | "REFERRAL DESK" | "MESA" | "MESA DE REFERENCIA" | "REFERENCIA" => Ok(Role::Desk),
        "FACILITY" | "WARD" | "UNIDAD" | "UNIDAD MEDICA" | "CAMAS" => Ok(Role::Facility),
        _ => Err(invalid(t!("account-role-format"))),
    }
}

/// Parses a job by its code, its name in English or Spanish, or its holder's Spanish title.
///
/// # Errors
/// Fails if there is no such job.
pub fn parse_job(text: &str) -> Result<Job, ValueError> {
    let name = |job: Job, language| labels::job(job.into()).to_display_text(language);
    let text = normalize(text).replace("MEDICA ", "MEDICO ");
    let found = match text.as_str() {
        "" | "NONE" => Some(Job::Unspecified),
        "ENFERMERA" | "ENFERMERO" => Some(Job::Nurse),
        "RECEPCIONISTA" => Some(Job::Receptionist),
        "FARMACEUTICA" | "FARMACEUTICO" => Some(Job::Pharmacist),
        "LABORATORISTA" => Some(Job::Laboratory),
        "ADMINISTRADOR" | "ADMINISTRADORA" => Some(Job::Administrator),
        "DIRECTORA" => Some(Job::Director),
        "REGULADORA" => Some(Job::Regulator),
        _ => labels::all_jobs().find(|job| {
            [Language::Es, Language::En].iter().any(|it| normalize(&name(*job, *it)) == text)
        }),
    };
    found.ok_or_else(|| {
        let jobs = Texts::from_fn(|language| {
            labels::all_jobs().map(|job| name(job, language)).collect::<Vec<_>>().join(", ")
        });
        ValueError::FormattedMessage(t!("account-job-format", jobs))
    })
}

/// Parses a table of at least one account. An empty role or facility is taken from `defaults`.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table.
pub fn read(
    bytes: &[u8],
    defaults: &NewAccount,
    warnings: &mut Warnings,
) -> Result<Vec<NewAccount>, TableError> {
    let mut accounts = Vec::new();
    let mut errors = LineErrors::default();
    let mut job_warnings = Warnings::default();
    let mut usernames = BTreeSet::new();
    let table_warnings = table::read(bytes, |line, row| {
        let row = row.map_err(|broken: RowError| broken.texts());
        match row.and_then(|row| parse_row(&row, defaults, line.number, &mut job_warnings)) {
            Ok(account) if usernames.insert(account.username.clone()) => accounts.push(account),
            Ok(NewAccount { username, .. }) => {
                let detail = t!("account-username-repeated", username);
                errors.add(line.number, t!("input-column-detail", column = "username", detail));
            }
            Err(problem) => errors.add(line.number, problem),
        }
    })?;
    warnings.prepend(job_warnings);
    warnings.prepend(table_warnings);
    match errors.into_result(accounts)? {
        accounts if accounts.is_empty() => Err(TableError::Empty),
        accounts => Ok(accounts),
    }
}

fn parse_row(
    row: &table::Row<'_, Column>,
    defaults: &NewAccount,
    line: u64,
    warnings: &mut Warnings,
) -> Result<NewAccount, Texts<String>> {
    let field_error = |error: FieldError| {
        t!("input-column-detail", column = error.field, detail = error.problem.texts())
    };
    let username = parse_username("username", row.get(Column::Username)).map_err(field_error)?;
    let name = parse_holder_name("name", row.get(Column::Name)).map_err(field_error)?;
    let role = match row.get(Column::Role) {
        "" => defaults.role,
        _ => row.parse(Column::Role, parse_role)?.into(),
    };
    let facility = match row.get(Column::Clues) {
        "" => defaults.facility.clone(),
        _ => format!("facilities/{}", row.parse(Column::Clues, values::parse_clues)?),
    };
    let manager = row.parse(Column::Manager, parse_bool)?;
    // Staff lists have many other job titles, which must not prevent an invitation.
    let job = row.parse(Column::Job, parse_job).unwrap_or_else(|problem| {
        warnings.add_at(line, t!("account-job-ignored", problem));
        Job::Unspecified
    });
    let username = username.to_string();
    let display_name = name.text.to_string();
    Ok(NewAccount { username, display_name, role, facility, manager, job: job.into() })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_text(text: &str) -> Result<Vec<NewAccount>, TableError> {
        let defaults = NewAccount { role: Role::Facility.into(), ..NewAccount::default() };
        read(text.as_bytes(), &defaults, &mut Warnings::default())
    }

    #[test]
    fn spanish_table_is_read_with_defaults() {
        let text = "Nombre;Usuario;Rol;CLUES;Administra\n\
                    Ana Muestra;Ana.Muestra;mesa;ocimb000011;sí\nLuis Muestra;10442;;;\n";
        let [ana, luis] = &read_text(text).expect("a valid table")[..] else { panic!("two rows") };
        assert_eq!((&*ana.username, ana.role(), ana.manager), ("ana.muestra", Role::Desk, true));
        assert_eq!(ana.facility, "facilities/OCIMB000011");
        assert_eq!((&*luis.username, luis.role(), luis.manager), ("10442", Role::Facility, false));
    }

    #[test]
    fn every_printed_job_is_parsed() {
        for job in labels::all_jobs() {
            let label = labels::job(job.into());
            for text in [label.to_csv_field(), label.to_display_text(Language::Es)] {
                assert_eq!(parse_job(&text), Ok(job), "{text}");
            }
        }
    }

    #[test]
    fn unknown_job_is_ignored_with_a_warning() {
        let text = "usuario,nombre,puesto\nana,Ana,Enfermera\nluis,Luis,Camillero\n";
        let mut warnings = Warnings::default();
        let all = read(text.as_bytes(), &NewAccount::default(), &mut warnings).expect("a table");
        assert_eq!([all[0].job(), all[1].job()], [Job::Nurse, Job::Unspecified]);
        assert!(warnings.to_english_text().contains("3: job: must be one of"), "{warnings:?}");
    }

    #[test]
    fn every_invalid_line_is_reported() {
        let text = "username,name,role\nana,Ana,\nANA,Otra,\npeña,Eva,\neva,,\nluz,Luz,operator\n";
        let problems = read_text(text).expect_err("four lines are invalid").to_string();
        for expected in ["repeats", "without accents", "name", "desk or facility"] {
            assert!(problems.contains(expected), "{expected}: {problems}");
        }
        assert!(matches!(read_text("username,name\n"), Err(TableError::Empty)));
    }
}
