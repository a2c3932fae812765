//! The words that a clerk can use to describe a care need: the built-in ones, and those that an
//! operator adds.

use super::spelling::Dictionary;
use super::words::{self, is_phrase_link};
use crate::normalize::normalize;
use crate::values::capabilities::parse_capability;
use crate::values::error::ValueError;
use crate::values::{choices, enum_value_name};
use api::v1::{BedArea, Pathway, Sex};
use api_columns::Cell;
use api_columns::tables::labels;
use i18n::t;
use ledger::model::Capability;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock, PoisonError, RwLock};

/// Maximum size of an operator's vocabulary file, in bytes.
pub const VOCABULARY_BYTES_MAX: usize = 256 * 1024;

/// Maximum number of words in a phrase, not counting links such as `de`.
pub(super) const PHRASE_WORDS_MAX: usize = 6;

const BUILT_IN_TOML: &str = include_str!("vocabulary.toml");

static BUILT_IN: LazyLock<Arc<Vocabulary>> = LazyLock::new(|| {
    let mut vocabulary = Vocabulary::default();
    vocabulary.add_specialty_names();
    vocabulary.add_file(BUILT_IN_TOML).expect("the built-in vocabulary is valid");
    Arc::new(vocabulary)
});

static INSTALLED: RwLock<Option<Arc<Vocabulary>>> = RwLock::new(None);

/// The part that a term plays in a sentence. `vocabulary.toml` explains each.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Role {
    #[default]
    Reason,
    Keyword,
    Link,
    Negation,
    NegationAfter,
    History,
    Lack,
    Available,
    Urgent,
    Bed,
    Visit,
    Remote,
    Specialty,
    Relative,
    Person,
    Offspring,
    WarningSign,
    Burn,
    Measure,
    Unit,
    Since,
    Duration,
    Life,
    Years,
    Months,
    Weeks,
    Days,
    Hours,
    DaysOfLife,
    HoursOfLife,
    Gestation,
    Grams,
}

/// What a term tells about the words around it. `vocabulary.toml` explains each.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Cue {
    Patient,
    Presents,
    Request,
    Complaint,
    Now,
    Past,
    Event,
    Former,
    Birth,
    Detail,
    Escort,
    Triage,
    Hue,
    Coloured,
}

/// What a term says about the patient's age.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(super) enum AgeWord {
    Preterm,
    Newborn,
    Infant,
    Child,
    Paediatric,
    Adolescent,
    Adult,
    Grown,
    Unknown,
}

/// The meaning of a word or phrase.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Term {
    pub role: Role,
    pub cue: Option<Cue>,
    /// Whether the words have another common sense, and so need more evidence.
    pub is_ambiguous: bool,
    pub area: Option<BedArea>,
    pub emergency_area: Option<BedArea>,
    pub age: Option<AgeWord>,
    pub sex: Option<Sex>,
    pub triage: Option<i32>,
    pub number: Option<u32>,
    pub ventilator: bool,
    pub isolation: bool,
    pub pregnant: bool,
    pub pathway: Option<Pathway>,
    pub prefers: Vec<(Pathway, Capability)>,
    pub requires: Option<Capability>,
}

impl Term {
    /// Whether the term says what place the patient needs, or who the patient is.
    pub(super) fn affects_need(&self) -> bool {
        matches!(self.role, Role::Keyword | Role::Bed | Role::Visit | Role::Remote)
            || self.area.or(self.emergency_area).is_some()
            || self.age.is_some()
            || self.sex.is_some()
            || self.ventilator
            || self.isolation
            || self.pregnant
    }

    /// Whether the term names a bed or its equipment.
    pub(super) fn is_resource(&self) -> bool {
        self.area.is_some() || self.ventilator || self.isolation || self.role == Role::Bed
    }

    /// Whether the term affects the need or its pathway.
    pub(super) fn has_effect(&self) -> bool {
        self.affects_need()
            || self.pathway.is_some()
            || !self.prefers.is_empty()
            || self.requires.is_some()
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct VocabularyFile {
    #[serde(default)]
    terms: Vec<Entry>,
}

/// One `[[terms]]` table.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    words: String,
    #[serde(default)]
    role: Role,
    cue: Option<Cue>,
    #[serde(default)]
    ambiguous: bool,
    area: Option<String>,
    emergency_area: Option<String>,
    age: Option<AgeWord>,
    sex: Option<String>,
    triage: Option<String>,
    number: Option<u32>,
    #[serde(default)]
    ventilator: bool,
    #[serde(default)]
    isolation: bool,
    #[serde(default)]
    pregnant: bool,
    pathway: Option<String>,
    #[serde(default)]
    prefers: BTreeMap<String, String>,
    requires: Option<String>,
}

impl Entry {
    fn to_term(&self) -> Result<Term, ValueError> {
        let area = |name: &String| {
            BedArea::from_str_name(&enum_value_name("BED_AREA", name))
                .filter(|area| *area != BedArea::Unspecified)
                .ok_or_else(|| ValueError::FormattedMessage(t!("input-vocabulary-area", name)))
        };
        let pathway = |name: &String| {
            Pathway::from_str_name(&enum_value_name("PATHWAY", name))
                .filter(|pathway| *pathway != Pathway::Unspecified)
                .ok_or_else(|| ValueError::FormattedMessage(t!("input-vocabulary-pathway", name)))
        };
        let preference =
            |(name, code): (&String, &String)| Ok((pathway(name)?, parse_capability(code)?));
        let sex = self.sex.as_deref().map(choices::sex).transpose()?;

        if self.triage.is_some() && self.role != Role::Keyword {
            return Err(ValueError::FixedMessage(t!("input-vocabulary-triage")));
        }
        Ok(Term {
            role: self.role,
            cue: self.cue,
            is_ambiguous: self.ambiguous,
            area: self.area.as_ref().map(area).transpose()?,
            emergency_area: self.emergency_area.as_ref().map(area).transpose()?,
            age: self.age,
            sex: sex.and_then(|number| number.try_into().ok()),
            triage: self.triage.as_deref().map(choices::triage).transpose()?,
            number: self.number,
            ventilator: self.ventilator,
            isolation: self.isolation,
            pregnant: self.pregnant,
            pathway: self.pathway.as_ref().map(pathway).transpose()?,
            prefers: self.prefers.iter().map(preference).collect::<Result<_, ValueError>>()?,
            requires: self.requires.as_deref().map(parse_capability).transpose()?,
        })
    }
}

/// The words and phrases that describe a care need.
#[derive(Clone, Debug, Default)]
pub struct Vocabulary {
    /// The terms, by their normalised words without links.
    terms: BTreeMap<String, Term>,
    /// The stems of the words in the specialties' names.
    specialty_stems: BTreeSet<String>,
    pub(super) dictionary: Dictionary,
}

impl Vocabulary {
    /// Returns the built-in vocabulary with the additions in an operator's TOML file. An addition
    /// replaces a built-in word of the reason for the referral.
    ///
    /// # Errors
    /// Fails if the file is too large or malformed, or if an entry is invalid or redefines a word
    /// that the parser relies on.
    pub fn with_additions(file: &[u8]) -> Result<Self, ValueError> {
        if file.len() > VOCABULARY_BYTES_MAX {
            let max = VOCABULARY_BYTES_MAX / 1024;
            return Err(ValueError::FormattedMessage(t!("input-vocabulary-too-large", max)));
        }
        let text = std::str::from_utf8(file)
            .map_err(|_| ValueError::FixedMessage(t!("input-vocabulary-encoding")))?;

        let mut vocabulary = Self::clone(&BUILT_IN);
        vocabulary.add_file(text)?;
        Ok(vocabulary)
    }

    /// Makes this the vocabulary with which the process parses needs.
    pub fn install(self) {
        *INSTALLED.write().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(self));
    }

    /// Returns the installed vocabulary, or else the built-in one.
    pub(super) fn current() -> Arc<Self> {
        let installed = INSTALLED.read().unwrap_or_else(PoisonError::into_inner).clone();
        installed.unwrap_or_else(|| Arc::clone(&BUILT_IN))
    }

    /// Returns the meaning of normalised words without links.
    pub(super) fn term(&self, key: &str) -> Option<&Term> {
        self.terms.get(key)
    }

    /// Returns whether all of these normalised words occur in the names of specialties.
    pub(super) fn is_in_specialty_name(&self, key: &str) -> bool {
        key.split(' ').all(|word| self.specialty_stems.contains(choices::stem(word)))
    }

    fn add_specialty_names(&mut self) {
        for number in choices::ENUM_NUMBERS {
            let Cell::Label { names, .. } = labels::specialty(number) else { continue };
            for name in [names.texts().es, names.texts().en] {
                for word in words::split(name) {
                    self.specialty_stems.insert(choices::stem(&word.key).to_owned());
                    self.dictionary.add(&word.key, &name[word.span]);
                }
            }
        }
        self.specialty_stems.remove("");
    }

    fn add_file(&mut self, text: &str) -> Result<(), ValueError> {
        let file: VocabularyFile = toml::from_str(text).map_err(|error| {
            let start = error.span().map_or(0, |span| span.start);
            let line = text.bytes().take(start).filter(|byte| *byte == b'\n').count() + 1;
            let problem = error.message();
            ValueError::FormattedMessage(t!("input-vocabulary-malformed", line, problem))
        })?;

        let mut added = BTreeSet::new();
        for (index, entry) in file.terms.iter().enumerate() {
            self.add_entry(entry, &mut added).map_err(|error| {
                let first = entry.words.split(',').next().unwrap_or_default().trim();
                let (number, problem) = (index + 1, error.texts());
                ValueError::FormattedMessage(t!("input-vocabulary-entry", number, first, problem))
            })?;
        }
        Ok(())
    }

    /// Adds an entry's phrases. `added` has the keys that its file has defined so far.
    fn add_entry(&mut self, entry: &Entry, added: &mut BTreeSet<String>) -> Result<(), ValueError> {
        let term = entry.to_term()?;
        let mut phrases = entry
            .words
            .split([',', '\n'])
            .map(str::trim)
            .filter(|it| !it.is_empty())
            .flat_map(genders)
            .peekable();
        if phrases.peek().is_none() {
            return Err(ValueError::FixedMessage(t!("input-vocabulary-no-words")));
        }

        for phrase in phrases {
            let key = self.add_words(&phrase)?;
            let is_repeated = !added.insert(key.clone());
            if term.triage.is_some() {
                self.dictionary.add_colour(&key);
            }

            // An entry with only words protects them from correction, which a known word has.
            let is_grammar = |known: &Term| !matches!(known.role, Role::Reason | Role::Keyword);
            if term == Term::default() && !is_repeated && self.term(&key).is_some_and(is_grammar) {
                continue;
            }
            let Some(before) = self.terms.insert(key, term.clone()) else { continue };
            if before != term && (is_repeated || before.role != Role::Reason) {
                return Err(ValueError::FormattedMessage(t!("input-vocabulary-taken", phrase)));
            }
        }
        Ok(())
    }

    /// Adds a phrase's words to the dictionary, and returns the phrase's key.
    fn add_words(&mut self, phrase: &str) -> Result<String, ValueError> {
        let mut words = words::split(phrase);
        let has_outer_link = words.len() > 1
            && [words.first(), words.last()].iter().flatten().any(|it| is_phrase_link(&it.key));
        if words.len() > 1 {
            words.retain(|word| !is_phrase_link(&word.key));
        }
        if has_outer_link || words.len() > PHRASE_WORDS_MAX || normalize(phrase).is_empty() {
            let max = PHRASE_WORDS_MAX;
            return Err(ValueError::FormattedMessage(t!("input-vocabulary-phrase", phrase, max)));
        }

        for word in &words {
            self.dictionary.add(&word.key, &phrase[word.span.clone()]);
        }
        Ok(words.iter().map(|word| word.key.as_str()).collect::<Vec<_>>().join(" "))
    }
}

/// Expands `intubado(a)` to its masculine and feminine forms.
fn genders(phrase: &str) -> Vec<String> {
    if phrase.contains("o(a)") {
        vec![phrase.replace("o(a)", "o"), phrase.replace("o(a)", "a")]
    } else {
        vec![phrase.to_owned()]
    }
}
