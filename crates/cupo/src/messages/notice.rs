//! What is said on stderr on the way.

use ledger::model::Clues;
use terminal::language::{Language, Texts};
use terminal::tell;

/// Something people may want to know, apart from the data that were asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// Nothing answers to the description.
    NothingFound,
    /// There is no place for somebody.
    NoPlace {
        /// Whether no facility has such a one, free or taken.
        nowhere: bool,
    },
    /// No triage rule speaks.
    NothingSuggested,
    /// What a decision says of itself does not come to what was decided.
    DecisionBroken,
    /// A printable list was written.
    SheetWritten {
        /// Where.
        file: String,
        /// Wards with room on it.
        rows: usize,
    },
    /// A printable list could not be renewed.
    SheetKept {
        /// Which.
        file: String,
        /// Why not.
        why: Texts<String>,
    },
    /// An export holds.
    Unchanged {
        /// Whether it was signed by somebody whose key was given.
        signer_known: bool,
    },
    /// Where a patient goes.
    Destination {
        /// The hospital's name.
        name: String,
        /// Its telephone; empty where none is known.
        telephone: String,
    },
    /// A person has something else that is in the way of what was taken for them.
    InTheWay {
        /// Its name.
        name: String,
        /// Where; empty where that is not told.
        place: String,
        /// When it begins; empty for a bed.
        starts: String,
    },
    /// Somebody is referred more than once.
    ReferredTwice {
        /// The names of the other referrals.
        others: String,
    },
    /// Slots were closed in which somebody is booked.
    Stranded {
        /// Where.
        clues: Clues,
        /// How many were named.
        count: usize,
    },
    /// A booking was not made for a referral.
    NotReferred,
    /// There is more than was shown.
    More {
        /// How to see it.
        token: String,
    },
    /// What happened earlier is not kept any more.
    KeptFrom {
        /// The first revision that is.
        first: u64,
    },
    /// An export that begins later than the journal did was verified.
    VerifiedFrom {
        /// Its first revision.
        first: u64,
        /// Who signed what came before.
        node: u64,
        /// With which key.
        key: String,
    },
    /// A configuration is well said.
    ConfigurationGood {
        /// Its fingerprint.
        fingerprint: String,
    },
    /// A node's data go on under other shared settings.
    Adopted {
        /// Its number.
        node: u64,
        /// Their fingerprint.
        fingerprint: String,
        /// Whether that was not so before.
        adopted: bool,
    },
    /// A variable of the environment means nothing.
    UnknownVariable {
        /// Its name.
        name: String,
        /// The one that may have been meant.
        nearest: String,
    },
    /// A checkpoint was copied.
    Copied {
        /// Whose.
        address: String,
        /// To which directory.
        directory: String,
        /// The revision it is of.
        revision: u64,
        /// Its bytes.
        bytes: u64,
    },
    /// Something that is left of a lost cluster could not be read.
    NotRead {
        /// What, and what is wrong with it.
        problem: String,
    },
    /// The first node of a restored cluster has its data.
    Restored {
        /// Its file.
        config: String,
        /// The first number that the cluster gives.
        first: u64,
    },
    /// A list of bookings was held against the cluster's.
    Compared {
        /// How many it has.
        listed: usize,
        /// How many are missing or stand otherwise.
        differing: usize,
    },
    /// Servers read everything they hold, and that takes a while.
    Verifying,
    /// Nothing leads to somebody any more.
    Erased,
    /// A credential was verified without a list of void ones.
    NoRevocations,
    /// A credential was verified with a list of void ones that is too old.
    RevocationsOverdue,
    /// A cluster was founded, and its policy judges who may see whom.
    Judged {
        /// The policy's version.
        version: u32,
    },
    /// A feature level is in force.
    Level {
        /// Which.
        level: u32,
    },
    /// Somebody is to confirm a code in a browser.
    Confirm {
        /// Where.
        address: String,
        /// The code.
        code: String,
    },
    /// The provider did not renew a token; its error in both languages.
    NotRenewed([String; 2]),
    /// A watch begins.
    Watching {
        /// After this revision; from now on where none is said.
        revision: Option<u64>,
    },
}

impl Notice {
    /// Its text.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        let [es, en] = match self {
            Self::NothingFound => ["no hay ninguno".into(), "there is none".into()],
            Self::NoPlace { nowhere } => no_place(*nowhere),
            Self::Unchanged { signer_known } => unchanged(*signer_known),
            Self::InTheWay { name, place, starts } => in_the_way(name, place, starts),
            Self::ReferredTwice { others } => referred_twice(others),
            Self::Destination { name, telephone } => destination(name, telephone),
            Self::NothingSuggested => [
                "ninguna regla aplicó; eso no descarta una urgencia: el triage es de una persona"
                    .into(),
                "no rule applied, which does not rule out an emergency: a person decides the level"
                    .into(),
            ],
            Self::DecisionBroken => decision_broken(),
            Self::SheetWritten { file, rows } => [
                format!("{file}: {rows} servicios con lugar"),
                format!("{file}: {rows} wards with room"),
            ],
            Self::SheetKept { file, why } => [
                format!("{file} NO se renovó; queda la lista anterior: {}", why.es),
                format!("{file} was NOT renewed, and the previous list stays: {}", why.en),
            ],
            Self::NotReferred => [
                "esa reserva no es de una referencia: el lugar lo eligió quien la hizo".into(),
                "that booking does not belong to a referral: whoever made it chose the place"
                    .into(),
            ],
            Self::More { token } => [
                format!("hay más; sigue con --page-token {token}"),
                format!("there is more; continue with --page-token {token}"),
            ],
            Self::KeptFrom { first } => [
                format!("lo anterior a la revisión {first} ya no se conserva"),
                format!("events before revision {first} are no longer kept"),
            ],
            Self::VerifiedFrom { first, node, key } => verified_from(*first, *node, key),
            Self::ConfigurationGood { fingerprint } => [
                format!("la configuración es válida; huella {fingerprint}"),
                format!("the configuration is valid; fingerprint {fingerprint}"),
            ],
            Self::Adopted { node, fingerprint, adopted } => adopts(*node, fingerprint, *adopted),
            Self::UnknownVariable { name, nearest } => [
                format!("aviso: {name} no tiene efecto; ¿quisiste decir {nearest}?"),
                format!("warning: {name} has no effect; did you mean {nearest}?"),
            ],
            Self::Copied { address, directory, revision, bytes } => {
                copied(address, directory, *revision, *bytes)
            }
            Self::NotRead { problem } => not_read(problem),
            Self::Restored { config, first } => restored(config, *first),
            Self::Compared { listed, differing } => [
                format!("de {listed} reservas de la lista, {differing} faltan o están distintas"),
                format!("of {listed} bookings in the list, {differing} are missing or differ"),
            ],
            Self::Verifying => verifying(),
            Self::Erased => erased(),
            Self::NoRevocations => no_revocations(),
            Self::RevocationsOverdue => revocations_overdue(),
            Self::Judged { version } => judged(*version),
            Self::Level { level } => {
                [format!("nivel en vigor: {level}"), format!("feature level in force: {level}")]
            }
            Self::Confirm { address, code } => confirm(address, code),
            Self::NotRenewed(error) => not_renewed(error),
            Self::Watching { revision } => watching(*revision),
            Self::Stranded { clues, count } => stranded(*clues, *count),
        };
        Texts { es, en }
    }

    /// Prints it to stderr in this language.
    pub fn tell(&self, language: Language) {
        tell(&self.texts().into_language(language));
    }
}

fn in_the_way(name: &str, place: &str, starts: &str) -> [String; 2] {
    let number = name.rsplit('/').next().unwrap_or(name);
    let command = if name.starts_with("holds/") { "hold release" } else { "booking cancel" };
    let at: String =
        [place, starts].iter().filter(|part| !part.is_empty()).fold(String::new(), |told, part| {
            if told.is_empty() { (*part).to_owned() } else { format!("{told}, {part}") }
        });
    // Where it is, is not everybody's to see.
    let at = if at.is_empty() { at } else { format!(" ({at})") };
    [
        format!(
            "esta persona también tiene {name}{at}, y no puede estar en los dos lugares; si \
             sobra: cupo {command} {number}"
        ),
        format!(
            "this person also has {name}{at}, and cannot be at both; if it is not needed: cupo \
             {command} {number}"
        ),
    ]
}

fn referred_twice(others: &str) -> [String; 2] {
    [
        format!(
            "esta persona ya tiene otra referencia abierta: {others}; si sobra, ciérrala: \
             cupo referral close"
        ),
        format!(
            "this person has another open referral: {others}; close it if it is not \
             needed: cupo referral close"
        ),
    ]
}

fn not_read(problem: &str) -> [String; 2] {
    [format!("no lo pude leer: {problem}"), format!("not read: {problem}")]
}

fn no_place(nowhere: bool) -> [String; 2] {
    if nowhere {
        return [
            "ningún establecimiento del país tiene un lugar así, ni ocupado".into(),
            "no facility in the country has such a place, free or taken".into(),
        ];
    }
    ["ahora no hay un lugar así libre".into(), "no such place is free now".into()]
}

fn decision_broken() -> [String; 2] {
    [
        "el cálculo no coincide: los costos no corresponden a los datos registrados".into(),
        "the calculation does not match: the costs do not follow from the recorded data".into(),
    ]
}

fn unchanged(signer_known: bool) -> [String; 2] {
    if signer_known {
        return [
            "el archivo está completo y sin cambios".into(),
            "the file is whole and unchanged".into(),
        ];
    }
    [
        "el archivo está completo y sin cambios; quién lo firmó se comprueba con --key".into(),
        "the file is whole and unchanged; who signed it is checked with --key".into(),
    ]
}

fn destination(name: &str, telephone: &str) -> [String; 2] {
    if telephone.is_empty() {
        return [format!("el lugar está en: {name}"), format!("the place is at: {name}")];
    }
    [
        format!("el lugar está en: {name}, tel. {telephone}"),
        format!("the place is at: {name}, telephone {telephone}"),
    ]
}

fn adopts(node: u64, fingerprint: &str, adopted: bool) -> [String; 2] {
    if adopted {
        return [
            format!("el nodo {node} acepta los cambios; huella {fingerprint}"),
            format!("node {node} accepts the changes; fingerprint {fingerprint}"),
        ];
    }
    [
        format!("no hay cambios que aceptar en el nodo {node}; huella {fingerprint}"),
        format!("there are no changes to accept on node {node}; fingerprint {fingerprint}"),
    ]
}

fn copied(address: &str, directory: &str, revision: u64, bytes: u64) -> [String; 2] {
    [
        format!("copié la de {address}, revisión {revision}, {bytes} bytes, a {directory}"),
        format!("copied that of {address}, revision {revision}, {bytes} bytes, to {directory}"),
    ]
}

fn restored(config: &str, first: u64) -> [String; 2] {
    [
        format!(
            "los números nuevos empiezan en {first}, para no repetir ninguno de los perdidos; \
             ponlo en marcha (cupo server run --config {config}) y une los otros nodos, vacíos \
             (cupo cluster join)"
        ),
        format!(
            "new numbers begin at {first}, so that none of the lost ones is given again; start it \
             (cupo server run --config {config}) and let the other nodes join, empty \
             (cupo cluster join)"
        ),
    ]
}

fn no_revocations() -> [String; 2] {
    [
        "aviso: sin --list no se revisa si la credencial fue anulada".into(),
        "warning: without --list it is not checked whether the credential was revoked".into(),
    ]
}

fn revocations_overdue() -> [String; 2] {
    [
        "aviso: la lista de anuladas ya venció; una credencial perdida después pasaría: trae la \
         nueva"
            .into(),
        "warning: a newer list of void credentials is due; one that was lost since would pass: get \
         it"
        .into(),
    ]
}

fn erased() -> [String; 2] {
    [
        "quedan sus reservas y lo que dice la bitácora, con un número que ya no lleva a nadie, y \
         las órdenes judiciales vigentes hasta que terminen; si una institución la vuelve a \
         mandar por CURP en sus afiliaciones, se registra de nuevo con otro número"
            .into(),
        "their bookings and what the journal says stay, under a number that leads to nobody any \
         more, and judicial orders in force until they end; an institution that goes on to feed \
         them by CURP has them registered anew, under another number"
            .into(),
    ]
}

fn judged(version: u32) -> [String; 2] {
    [
        format!(
            "en vigor la política que viene con el programa, versión {version}: dice con qué \
             derecho se ve a quien no es de la institución; para poner otra: cupo policy sample > \
             policy.toml, y cupo policy put policy.toml"
        ),
        format!(
            "in force is the policy that comes with the program, version {version}: it says by \
             what right other institutions see somebody; to put another: cupo policy sample > \
             policy.toml, and cupo policy put policy.toml"
        ),
    ]
}

fn not_renewed([es, en]: &[String; 2]) -> [String; 2] {
    [
        format!("aviso: no se renovó la sesión: {es}"),
        format!("warning: the login was not renewed: {en}"),
    ]
}

fn confirm(address: &str, code: &str) -> [String; 2] {
    [
        format!("abre {address} en un navegador y confirma el código {code}"),
        format!("open {address} in a browser and confirm the code {code}"),
    ]
}

fn watching(after: Option<u64>) -> [String; 2] {
    match after {
        None => [
            "miro lo que pasa desde ahora; Ctrl-C para terminar".into(),
            "watching what happens from now on; Ctrl-C ends it".into(),
        ],
        Some(revision) => [
            format!("miro lo que sigue a la revisión {revision}; Ctrl-C para terminar"),
            format!("watching what follows revision {revision}; Ctrl-C ends it"),
        ],
    }
}

fn stranded(clues: Clues, count: usize) -> [String; 2] {
    [
        format!(
            "reservas que necesitan otro lugar: {count}. cupo booking stranded {clues} \
             dice cuál, y cupo booking transfer BOOKING cambia una"
        ),
        format!(
            "bookings that need another place: {count}. cupo booking stranded {clues} says \
             which, and cupo booking transfer BOOKING moves one"
        ),
    ]
}

fn verifying() -> [String; 2] {
    [
        "los servidores leen todos sus datos; puede tardar minutos".into(),
        "the servers are reading all their data; this may take minutes".into(),
    ]
}

fn verified_from(first: u64, node: u64, key: &str) -> [String; 2] {
    [
        format!(
            "verificado desde la revisión {first}; lo anterior descansa en la palabra del nodo \
             {node}, que firmó con la llave {key}"
        ),
        format!(
            "verified from revision {first} on; what came before rests on the word of node \
             {node}, which signed with the key {key}"
        ),
    ]
}
