//! What is said on stderr on the way.

use i18n::t;
use i18n::{Language, Texts};
use ledger::model::Clues;
use output::tell;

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
    NotRenewed(Texts<String>),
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
        match self {
            Self::NothingFound => t!("notice-none").into(),
            Self::NoPlace { nowhere } => no_place(*nowhere),
            Self::Unchanged { signer_known } => unchanged(*signer_known),
            Self::InTheWay { name, place, starts } => in_the_way(name, place, starts),
            Self::ReferredTwice { others } => referred_twice(others),
            Self::Destination { name, telephone } => destination(name, telephone),
            Self::NothingSuggested => t!("notice-no-rule-applied-not").into(),
            Self::DecisionBroken => decision_broken(),
            Self::SheetWritten { file, rows } => t!("notice-wards-room", file, rows),
            Self::SheetKept { file, why } => t!("notice-not-renewed-previous-list", file, why),
            Self::NotReferred => t!("notice-booking-not-belong").into(),
            Self::More { token } => t!("notice-more-continue-page", token),
            Self::KeptFrom { first } => t!("notice-events-before-revision-no", first),
            Self::VerifiedFrom { first, node, key } => verified_from(*first, *node, key),
            Self::ConfigurationGood { fingerprint } => {
                t!("notice-configuration-valid", fingerprint)
            }
            Self::Adopted { node, fingerprint, adopted } => adopts(*node, fingerprint, *adopted),
            Self::UnknownVariable { name, nearest } => {
                t!("notice-warning-no-effect", name, nearest)
            }
            Self::Copied { address, directory, revision, bytes } => {
                copied(address, directory, *revision, *bytes)
            }
            Self::NotRead { problem } => not_read(problem),
            Self::Restored { config, first } => restored(config, *first),
            Self::Compared { listed, differing } => {
                t!("notice-bookings-list-missing", listed, differing)
            }
            Self::Verifying => verifying(),
            Self::Erased => erased(),
            Self::NoRevocations => no_revocations(),
            Self::RevocationsOverdue => revocations_overdue(),
            Self::Judged { version } => judged(*version),
            Self::Level { level } => {
                t!("notice-feature-level-force", level)
            }
            Self::Confirm { address, code } => confirm(address, code),
            Self::NotRenewed(error) => not_renewed(error),
            Self::Watching { revision } => watching(*revision),
            Self::Stranded { clues, count } => stranded(*clues, *count),
        }
    }

    /// Prints it to stderr in this language.
    pub fn tell(&self, language: Language) {
        tell(&self.texts().into_language(language));
    }
}

fn in_the_way(name: &str, place: &str, starts: &str) -> Texts<String> {
    let number = name.rsplit('/').next().unwrap_or(name);
    let command = if name.starts_with("holds/") { "hold release" } else { "booking cancel" };
    let at: String =
        [place, starts].iter().filter(|part| !part.is_empty()).fold(String::new(), |told, part| {
            if told.is_empty() { (*part).to_owned() } else { format!("{told}, {part}") }
        });
    // Where it is, is not everybody's to see.
    let at = if at.is_empty() { at } else { format!(" ({at})") };
    t!("notice-person-also-cannot-both", name, at, command, number)
}

fn referred_twice(others: &str) -> Texts<String> {
    t!("notice-person-another-open", others)
}

fn not_read(problem: &str) -> Texts<String> {
    t!("notice-not-read", problem)
}

fn no_place(nowhere: bool) -> Texts<String> {
    if nowhere {
        return t!("notice-no-facility-country-place").into();
    }
    t!("notice-no-place-free-now").into()
}

fn decision_broken() -> Texts<String> {
    t!("notice-calculation-not-match").into()
}

fn unchanged(signer_known: bool) -> Texts<String> {
    if signer_known {
        return t!("notice-file-whole-unchanged").into();
    }
    t!("notice-file-whole-unchanged-signed").into()
}

fn destination(name: &str, telephone: &str) -> Texts<String> {
    if telephone.is_empty() {
        return t!("notice-place-name", name);
    }
    t!("notice-place-telephone", name, telephone)
}

fn adopts(node: u64, fingerprint: &str, adopted: bool) -> Texts<String> {
    if adopted {
        return t!("notice-node-accepts-changes", node, fingerprint);
    }
    t!("notice-no-changes-accept-node", node, fingerprint)
}

fn copied(address: &str, directory: &str, revision: u64, bytes: u64) -> Texts<String> {
    t!("notice-copied-revision-bytes", address, revision, bytes, directory)
}

fn restored(config: &str, first: u64) -> Texts<String> {
    t!("notice-new-numbers-begin-none", first, config)
}

fn no_revocations() -> Texts<String> {
    t!("notice-warning-without-list").into()
}

fn revocations_overdue() -> Texts<String> {
    t!("notice-warning-newer-list").into()
}

fn erased() -> Texts<String> {
    t!("notice-bookings-journal-says-stay").into()
}

fn judged(version: u32) -> Texts<String> {
    t!("notice-force-policy-comes-program", version)
}

fn not_renewed(texts: &Texts<String>) -> Texts<String> {
    t!("notice-warning-login-not", detail = texts)
}

fn confirm(address: &str, code: &str) -> Texts<String> {
    t!("notice-open-browser-confirm-code", address, code)
}

fn watching(after: Option<u64>) -> Texts<String> {
    match after {
        None => t!("notice-watching-happens-now").into(),
        Some(revision) => t!("notice-watching-follows-revision", revision),
    }
}

fn stranded(clues: Clues, count: usize) -> Texts<String> {
    t!("notice-bookings-need-another", count, clues)
}

fn verifying() -> Texts<String> {
    t!("notice-servers-reading-all-data").into()
}

fn verified_from(first: u64, node: u64, key: &str) -> Texts<String> {
    t!("notice-verified-revision", first, node, key)
}
