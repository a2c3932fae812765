//! Why a command about people did not get as far as the cluster.

use std::io;
use terminal::language::Texts;
use terminal::{Exit, Explain, Explanation};

/// Why a command about people did not get as far as the cluster. None of these repeats what a file
/// holds.
#[derive(Debug, thiserror::Error)]
pub enum PeopleError {
    /// A file cannot be read.
    #[error("{file} cannot be read: {error}")]
    Unreadable {
        /// Its name.
        file: String,
        /// What the system says.
        #[source]
        error: io::Error,
    },
    /// A file cannot be written.
    #[error("{file} cannot be written: {error}")]
    Unwritable {
        /// Its name.
        file: String,
        /// What the system says.
        #[source]
        error: io::Error,
    },
    /// A file is longer than it may be.
    #[error("{file} has more than {bytes_max} bytes")]
    TooLong {
        /// Its name.
        file: String,
        /// Bytes allowed.
        bytes_max: usize,
    },
    /// A file is not what it is given as.
    #[error("{file} is not valid: {}", problem.en)]
    Wrong {
        /// Its name.
        file: String,
        /// What is wrong with it, and what to do.
        problem: Texts<String>,
    },
    /// A credential does not hold.
    #[error("the credential does not hold: {}", problem.en)]
    NotGood {
        /// Why.
        problem: Texts<String>,
    },
    /// Somebody has no credential that could be signed.
    #[error("there is no credential to sign")]
    NoCredential,
    /// There is no key to which envelopes for a facility could be sealed.
    #[error("{facility} has published no key for envelopes")]
    NoFacilityKey {
        /// Its name.
        facility: String,
    },
    /// What is sealed for one person's booking names another: nobody could open it there.
    #[error("bookings/{booking} is for another person")]
    OtherPatient {
        /// Its number.
        booking: u64,
    },
    /// What was asked for cannot be made.
    #[error("{}", problem.en)]
    Impossible {
        /// Why, and what to do.
        problem: Texts<String>,
    },
    /// Nobody answers for the policy that a cluster is founded with.
    #[error("a cluster is founded with a policy, and an operator answers for it")]
    NoOperator,
    /// No context has this name.
    #[error("there is no context {name:?}")]
    NoContext {
        /// The name.
        name: String,
        /// Those that there are.
        known: String,
    },
    /// Nobody signed in, and nobody said where.
    #[error("nobody signed in here yet")]
    NoProvider,
    /// Signing in came to nothing.
    #[error("not signed in: {}", .0.en)]
    NotSignedIn(Texts<String>),
    /// The machine has no randomness.
    #[error("the system gives no random bytes: {0}")]
    NoRandomness(String),
}

impl Explain for PeopleError {
    fn explain(&self) -> Explanation {
        let (exit, reason) = match self {
            Self::Unreadable { error, .. } if error.kind() == io::ErrorKind::NotFound => {
                (Exit::NotFound, "NO_FILE")
            }
            Self::Unreadable { .. } => (Exit::Other, "FILE_UNREADABLE"),
            Self::Unwritable { error, .. } if error.kind() == io::ErrorKind::AlreadyExists => {
                (Exit::Conflict, "FILE_EXISTS")
            }
            Self::Unwritable { .. } => (Exit::Other, "FILE_UNWRITABLE"),
            Self::TooLong { .. } | Self::Wrong { .. } => (Exit::Usage, "FILE_WRONG"),
            Self::NotGood { .. } => (Exit::Denied, "CREDENTIAL_NOT_GOOD"),
            Self::NoCredential => (Exit::NotFound, "NO_CREDENTIAL"),
            Self::NoFacilityKey { .. } => (Exit::NotFound, "NO_ENVELOPE_KEY"),
            Self::OtherPatient { .. } => (Exit::Denied, "OTHER_PERSON"),
            Self::Impossible { .. } => (Exit::Usage, "IMPOSSIBLE"),
            Self::NoOperator => (Exit::Denied, "ROLE_MISSING"),
            Self::NoContext { .. } => (Exit::NotFound, "NO_CONTEXT"),
            Self::NoProvider => (Exit::Usage, "NO_PROVIDER"),
            Self::NotSignedIn(_) => (Exit::Denied, "NOT_SIGNED_IN"),
            Self::NoRandomness(_) => (Exit::Other, "NO_RANDOMNESS"),
        };
        Explanation::new(exit, reason, self.what(), self.why(), self.remedy())
    }
}

impl PeopleError {
    /// That what was asked for cannot be made, and why, in both languages.
    pub fn impossible(problem: impl Into<Texts<String>>) -> Self {
        Self::Impossible { problem: problem.into() }
    }

    fn what(&self) -> [String; 2] {
        let es = match self {
            Self::Unreadable { file, .. } => format!("no se puede leer {file}"),
            Self::Unwritable { file, .. } => format!("no se puede escribir {file}"),
            Self::TooLong { file, bytes_max } => format!("{file} tiene más de {bytes_max} bytes"),
            Self::Wrong { file, .. } => format!("{file} no es válido"),
            Self::NotGood { .. } => "la credencial no vale".to_owned(),
            Self::NoCredential => "no hay credencial que firmar".to_owned(),
            Self::NoFacilityKey { facility } => format!("{facility} no ha publicado su llave"),
            Self::OtherPatient { booking } => format!("la reserva {booking} es de otra persona"),
            Self::Impossible { .. } => "así no se puede".to_owned(),
            Self::NoOperator => "nadie responde por la política; nada se fundó".to_owned(),
            Self::NoContext { name, .. } => format!("no hay un contexto {name}"),
            Self::NoProvider => "aquí nadie ha iniciado sesión".to_owned(),
            Self::NotSignedIn(_) => "no se inició la sesión".to_owned(),
            Self::NoRandomness(_) => "el sistema no da bytes al azar".to_owned(),
        };
        let en = match self {
            Self::Unreadable { file, .. } => format!("{file} cannot be read"),
            Self::Unwritable { file, .. } => format!("{file} cannot be written"),
            Self::TooLong { file, bytes_max } => format!("{file} has more than {bytes_max} bytes"),
            Self::Wrong { file, .. } => format!("{file} is not valid"),
            Self::NotGood { .. } => "the credential does not hold".to_owned(),
            Self::NoCredential => "there is no credential to sign".to_owned(),
            Self::NoFacilityKey { facility } => format!("{facility} has published no key"),
            Self::OtherPatient { booking } => format!("booking {booking} is for another person"),
            Self::Impossible { .. } => "it cannot be done so".to_owned(),
            Self::NoOperator => {
                "the policy needs an operator as its author; nothing was changed".to_owned()
            }
            Self::NoContext { name, .. } => format!("there is no context {name}"),
            Self::NoProvider => "nobody has signed in here yet".to_owned(),
            Self::NotSignedIn(_) => "you are not signed in".to_owned(),
            Self::NoRandomness(_) => "the system gives no random bytes".to_owned(),
        };
        [es, en]
    }

    fn why(&self) -> [String; 2] {
        if matches!(self, Self::NoOperator) {
            return [
                "sin política nadie juzga con qué derecho se ve a una persona: un clúster se funda \
                 con una"
                    .to_owned(),
                "without a policy nobody judges by what right anybody is seen: a cluster is \
                 founded with one"
                    .to_owned(),
            ];
        }
        let said = match self {
            Self::Unreadable { error, .. } | Self::Unwritable { error, .. } => {
                return of_system(error);
            }
            Self::NotGood { problem }
            | Self::Impossible { problem }
            | Self::NotSignedIn(problem)
            | Self::Wrong { problem, .. } => return [problem.es.clone(), problem.en.clone()],
            Self::NoContext { known: problem, .. } | Self::NoRandomness(problem) => problem.clone(),
            Self::TooLong { .. }
            | Self::NoCredential
            | Self::NoFacilityKey { .. }
            | Self::OtherPatient { .. }
            | Self::NoProvider
            | Self::NoOperator => String::new(),
        };
        [said.clone(), said]
    }

    fn remedy(&self) -> [String; 2] {
        let [es, en] = match self {
            Self::Unreadable { .. } => ["revisa el nombre del archivo", "check the file's name"],
            Self::Unwritable { error, .. } if error.kind() == io::ErrorKind::AlreadyExists => [
                "una llave existente no se reemplaza: da un nombre nuevo",
                "an existing key is not overwritten: give a new name",
            ],
            Self::Unwritable { .. } => ["revisa el directorio", "check the directory"],
            Self::TooLong { .. } => {
                ["da el archivo que se pide", "give the file that is asked for"]
            }
            Self::Wrong { .. } => ["corrige el archivo", "correct the file"],
            Self::NotGood { .. } => {
                ["no la aceptes; verifica con un servidor", "do not take it; verify with a server"]
            }
            Self::NoCredential => {
                ["expídela antes: cupo credential issue", "issue it first: cupo credential issue"]
            }
            Self::NoFacilityKey { .. } => [
                "pídele que la publique, cupo envelope key publish, o da la suya con --key",
                "ask it to publish one, cupo envelope key publish, or give its own with --key",
            ],
            Self::OtherPatient { .. } => [
                "revisa el número de la reserva y el de la persona: cupo booking get",
                "check the booking's number and the person's: cupo booking get",
            ],
            Self::Impossible { .. } => ["corrige lo que se dice", "correct what is said"],
            Self::NoOperator => [
                "di quién la funda: --author operator:NÚMERO, o CUPO_AUTHOR",
                "say who founds it: --author operator:NUMBER, or CUPO_AUTHOR",
            ],
            Self::NoContext { .. } => [
                "di uno de esos, o créalo: cupo context use NOMBRE --cluster …",
                "give one of those, or make it: cupo context use NAME --cluster …",
            ],
            Self::NoProvider => [
                "di dónde: cupo login --issuer URL, o trae un token: cupo login --token -",
                "say where: cupo login --issuer URL, or bring a token: cupo login --token -",
            ],
            Self::NotSignedIn(_) => [
                "repite cupo login; si sigue igual, avisa a quien opera el proveedor",
                "repeat cupo login; if it stays so, tell those who run the provider",
            ],
            Self::NoRandomness(_) => ["repite", "repeat"],
        };
        [es.to_owned(), en.to_owned()]
    }
}

/// What the system says of a file. It speaks English: what people meet often is translated.
fn of_system(error: &io::Error) -> [String; 2] {
    let es = match error.kind() {
        io::ErrorKind::NotFound => "no existe el archivo o el directorio",
        io::ErrorKind::PermissionDenied => "no tienes permiso",
        io::ErrorKind::AlreadyExists => "ya existe",
        io::ErrorKind::IsADirectory => "es un directorio",
        io::ErrorKind::StorageFull => "el disco está lleno",
        _ => return [format!("el sistema responde «{error}»"), error.to_string()],
    };
    [es.to_owned(), error.to_string()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_error_is_told_in_both_languages() {
        let problem = || "why".to_owned();
        let file = || "a file".to_owned();
        let both = |said: String| Texts { es: said.clone(), en: said };
        let exists = || io::Error::from(io::ErrorKind::AlreadyExists);
        let gone = || io::Error::from(io::ErrorKind::NotFound);
        for (error, exit) in [
            (PeopleError::Unreadable { file: file(), error: gone() }, Exit::NotFound),
            (PeopleError::Unwritable { file: file(), error: exists() }, Exit::Conflict),
            (PeopleError::Unwritable { file: file(), error: gone() }, Exit::Other),
            (PeopleError::TooLong { file: file(), bytes_max: 7 }, Exit::Usage),
            (PeopleError::Wrong { file: file(), problem: both(problem()) }, Exit::Usage),
            (PeopleError::NotGood { problem: both(problem()) }, Exit::Denied),
            (PeopleError::NoCredential, Exit::NotFound),
            (PeopleError::NoFacilityKey { facility: file() }, Exit::NotFound),
            (PeopleError::OtherPatient { booking: 31 }, Exit::Denied),
            (PeopleError::Impossible { problem: both(problem()) }, Exit::Usage),
            (PeopleError::NoOperator, Exit::Denied),
            (PeopleError::NoContext { name: file(), known: problem() }, Exit::NotFound),
            (PeopleError::NoProvider, Exit::Usage),
            (PeopleError::NotSignedIn(both(problem())), Exit::Denied),
            (PeopleError::NoRandomness(problem()), Exit::Other),
        ] {
            let told = error.explain();
            assert_eq!(told.exit, exit, "{error}");
            assert_ne!(told.what.es, told.what.en, "{error}");
            assert_ne!(told.remedy.es, told.remedy.en, "{error}");
        }
    }
}
