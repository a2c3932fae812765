//! `cupo person verify`: prints a sentence for desk staff, or a record in machine-readable formats.

use super::options::named::{Named, reference};
use super::{Context, Failure};
use clap::Args;
use errors::Exit;
use i18n::say;
use i18n::t;
use i18n::{Language, Texts};
use input::values::{self, choices};
use output::Format;
use output::tables;
use std::io::Write;
use std::time::Duration;
use wire::v1::consistency::Want;
use wire::v1::people_service_client::PeopleServiceClient;
use wire::v1::{BasisKind, Consistency, VerifyRequest, VerifyResponse};

/// Arguments of `cupo person verify`.
#[derive(Clone, Debug, Args)]
pub struct PersonVerify {
    /// The person to verify.
    #[command(flatten)]
    pub named: Named,
    #[arg(long, value_parser = choices::institution, value_name = "IMS",
        help = say(t!("help-verify-person-institution")))]
    pub institution: String,
    #[arg(long, value_parser = choices::purpose, default_value = "availability",
        value_name = "PURPOSE",
        help = say(t!("help-verify-person-purpose")))]
    pub purpose: i32,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = clap::value_parser!(u32).range(0..=i64::from(u16::MAX)),
        help = say(t!("help-verify-person-generation")))]
    pub generation: u32,
    #[arg(long, value_parser = values::duration, value_name = "30s",
        help = say(t!("help-verify-person-max-staleness")))]
    pub max_staleness: Option<Duration>,
}

/// Prints whether the institution may serve the person. A denial also sets the exit code.
///
/// # Errors
/// Fails if the call fails.
pub(super) async fn run(context: &Context, asked: &PersonVerify) -> Result<Exit, Failure> {
    let staleness = asked.max_staleness.and_then(|length| length.try_into().ok());
    let request = VerifyRequest {
        person: Some(reference(&asked.named)?),
        institution_code: asked.institution.clone(),
        purpose: asked.purpose,
        generation: asked.generation,
        author: context.session.author(),
        consistency: staleness.map(|length| Consistency { want: Some(Want::MaxStaleness(length)) }),
    };
    let answer = asked!(context, read, PeopleServiceClient::verify, request)?;
    if context.format == Format::Table {
        let said = sentence(&answer, &asked.institution, asked.generation > 0);
        let known = known(&answer, asked.max_staleness.is_some());
        let (said, known) =
            (said.into_language(context.language), known.into_language(context.language));
        writeln!(std::io::stdout(), "{said}{known}")?;
    } else {
        context.thing(&tables::VERIFIED_PERSON, &tables::verified_person(&answer))?;
    }
    Ok(if answer.permitted { Exit::Done } else { wire::reason::row(answer.reason()).exit })
}

/// Formats the response as a sentence.
fn sentence(answer: &VerifyResponse, institution: &str, card_shown: bool) -> Texts<String> {
    if !answer.permitted {
        let reason = wire::reason::row(answer.reason());
        let remedy = reason.remedy_here(&answer.metadata);
        let mut facts: Vec<_> =
            answer.metadata.iter().map(|(key, value)| format!("{key} {value}")).collect();
        facts.sort_unstable();
        let facts =
            [reason.name.to_owned()].into_iter().chain(facts).collect::<Vec<_>>().join(", ");
        return t!("cli-not-see-now", institution, facts, remedy);
    }
    let right = right(answer);
    let card = match (card_shown, answer.credential_good) {
        (false, _) => Texts::default(),
        (true, true) => t!("cli-credential-good-today").texts(),
        (true, false) => t!("cli-credential-not-good").texts(),
    };
    t!("cli-see-now", institution, right, card)
}

/// Describes the age of the response, if it may be stale.
fn known(answer: &VerifyResponse, may_be_old: bool) -> Texts<String> {
    if !may_be_old {
        return Texts::default();
    }
    let seconds = answer.staleness_milliseconds.div_ceil(1_000);
    t!("cli-known-ago", seconds)
}

/// Describes the legal basis and its start date.
fn right(answer: &VerifyResponse) -> Texts<String> {
    let since = match &answer.since_date {
        date if date.is_empty() => Texts::default(),
        date => t!("cli-since-date", date),
    };
    let Some(basis) = &answer.basis else {
        return t!("cli-own-institution", since);
    };
    let name = |language: Language| tables::basis_kind(basis.kind).human(language);
    let policy = basis.policy_version.unwrap_or_default();
    match basis.kind() {
        BasisKind::Emergency => t!("cli-emergency-justified-policy", policy),
        _ => t!(
            "cli-name-reference-since",
            name = Texts::each(name),
            reference = basis.reference,
            since,
            policy
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::v1::{Basis, ErrorReason};

    #[test]
    fn response_is_formatted_as_a_sentence() {
        #[track_caller]
        fn check(answer: &VerifyResponse, card_shown: bool, en: &str, es: &str) {
            let said = sentence(answer, "IMS", card_shown);
            assert_eq!((said.en.as_str(), said.es.as_str()), (en, es));
        }
        let own = VerifyResponse {
            permitted: true,
            since_date: "2026-01-01".into(),
            ..VerifyResponse::default()
        };
        check(
            &own,
            false,
            "IMS may serve this person, it is their own institution since 2026-01-01",
            "IMS puede atender a esta persona, es su institución desde 2026-01-01",
        );
        check(
            &VerifyResponse { since_date: String::new(), ..own.clone() },
            true,
            "IMS may serve this person, it is their own institution; the credential is NOT \
             valid: ask for another form of identification",
            "IMS puede atender a esta persona, es su institución; la credencial NO es \
             válida: pide otra identificación",
        );
        let basis =
            Basis { kind: BasisKind::Consent.into(), reference: 7, policy_version: Some(2) };
        check(
            &VerifyResponse { basis: Some(basis), ..own },
            false,
            "IMS may serve this person, by permission 7 since 2026-01-01 (policy 2)",
            "IMS puede atender a esta persona, por consentimiento 7 desde 2026-01-01 (política 2)",
        );
        let refused = VerifyResponse {
            reason: ErrorReason::NeedsPermission.into(),
            metadata: [("purpose".to_owned(), "booking".to_owned())].into(),
            ..VerifyResponse::default()
        };
        let old = VerifyResponse { staleness_milliseconds: 1_001, ..refused.clone() };
        assert_eq!(known(&old, true).en, " (as of 2 s ago)");
        assert_eq!(known(&old, false).en, "");
        let said = sentence(&refused, "IMS", false);
        assert!(
            said.en.contains("(NEEDS_PERMISSION, purpose booking): in an emergency"),
            "{said:?}"
        );
        assert!(said.es.contains("una urgencia se atiende siempre"), "{said:?}");
    }
}
