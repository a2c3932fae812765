//! `cupo person verify`: prints a sentence for desk staff, or a record in machine-readable formats.

use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::v1::consistency::Want;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{BasisKind, Consistency, VerifyRequest, VerifyResponse};
use clap::Args;
use errors::Exit;
use i18n::{Language, Texts, localize, t};
use input::values::{self, choices};
use output::{Format, tables};
use std::io::Write;
use std::time::Duration;

/// Arguments of `cupo person verify`.
#[derive(Clone, Debug, Args)]
pub struct PersonVerifyArgs {
    /// The person to verify.
    #[command(flatten)]
    pub named: PersonArgs,
    #[arg(long, value_parser = choices::parse_institution, value_name = "IMS",
        help = localize(t!("help-verify-person-institution")))]
    pub institution: String,
    #[arg(long, value_parser = choices::purpose, default_value = "availability",
        value_name = "PURPOSE",
        help = localize(t!("help-verify-person-purpose")))]
    pub purpose: i32,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = clap::value_parser!(u32).range(0..=i64::from(u16::MAX)),
        help = localize(t!("help-verify-person-generation")))]
    pub generation: u32,
    #[arg(long, value_parser = values::parse_duration, value_name = "30s",
        help = localize(t!("help-verify-person-max-staleness")))]
    pub max_staleness: Option<Duration>,
}

/// Prints whether the institution may serve the person. A denial also sets the exit code.
///
/// # Errors
/// Fails if the call fails.
pub(super) async fn run(context: &Context, args: &PersonVerifyArgs) -> Result<Exit, CommandError> {
    let staleness = args.max_staleness.and_then(|duration| duration.try_into().ok());
    let request = VerifyRequest {
        person: Some(person_reference(&args.named)?),
        institution_code: args.institution.clone(),
        purpose: args.purpose,
        generation: args.generation,
        author: context.session.author(),
        consistency: staleness
            .map(|duration| Consistency { want: Some(Want::MaxStaleness(duration)) }),
    };
    let response = request!(context, read, PeopleServiceClient::verify, request)?;
    if context.format == Format::Table {
        let text = describe_response(&response, &args.institution, args.generation > 0);
        let staleness_note = staleness_note(&response, args.max_staleness.is_some());
        let text = text.into_language(context.language);
        let staleness_note = staleness_note.into_language(context.language);
        writeln!(std::io::stdout(), "{text}{staleness_note}")?;
    } else {
        context.print_record(&tables::VERIFIED_PERSON, &tables::verified_person(&response))?;
    }
    Ok(if response.permitted {
        Exit::Success
    } else {
        api::reason::catalogue_entry(response.reason()).exit
    })
}

/// Formats the response as a sentence.
fn describe_response(
    response: &VerifyResponse,
    institution: &str,
    card_shown: bool,
) -> Texts<String> {
    if !response.permitted {
        let reason = api::reason::catalogue_entry(response.reason());
        let remedy = reason.cli_hint(&response.metadata);
        let mut facts: Vec<_> =
            response.metadata.iter().map(|(key, value)| format!("{key} {value}")).collect();
        facts.sort_unstable();
        let facts =
            [reason.name.to_owned()].into_iter().chain(facts).collect::<Vec<_>>().join(", ");
        return t!("cli-person-denied", institution, facts, remedy);
    }
    let basis_text = basis_text(response);
    let card = match (card_shown, response.credential_good) {
        (false, _) => Texts::default(),
        (true, true) => t!("cli-credential-valid").texts(),
        (true, false) => t!("cli-credential-invalid-note").texts(),
    };
    t!("cli-person-allowed", institution, right = basis_text, card)
}

/// Returns a note that says how old the response's data are, or an empty text unless `may_be_stale`
/// is set.
fn staleness_note(response: &VerifyResponse, may_be_stale: bool) -> Texts<String> {
    if !may_be_stale {
        return Texts::default();
    }
    let seconds = response.staleness_milliseconds.div_ceil(1_000);
    t!("cli-seconds-ago", seconds)
}

/// Describes the legal basis and its start date.
fn basis_text(response: &VerifyResponse) -> Texts<String> {
    let since = match &response.since_date {
        date if date.is_empty() => Texts::default(),
        date => t!("cli-since-date", date),
    };
    let Some(basis) = &response.basis else {
        return t!("cli-own-institution", since);
    };
    let name = |language: Language| tables::basis_kind(basis.kind).to_display_text(language);
    let policy = basis.policy_version.unwrap_or_default();
    match basis.kind() {
        BasisKind::Emergency => t!("cli-emergency-basis", policy),
        _ => t!(
            "cli-under-policy",
            name = Texts::from_fn(name),
            reference = basis.reference,
            since,
            policy
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::{Basis, ErrorReason};

    #[test]
    fn response_is_formatted_as_a_sentence() {
        #[track_caller]
        fn assert_description(response: &VerifyResponse, card_shown: bool, en: &str, es: &str) {
            let text = describe_response(response, "IMS", card_shown);
            assert_eq!((text.en.as_str(), text.es.as_str()), (en, es));
        }
        let own = VerifyResponse {
            permitted: true,
            since_date: "2026-01-01".into(),
            ..VerifyResponse::default()
        };
        assert_description(
            &own,
            false,
            "IMS may serve this person, it is their own institution since 2026-01-01",
            "IMS puede atender a esta persona, es su institución desde 2026-01-01",
        );
        assert_description(
            &VerifyResponse { since_date: String::new(), ..own.clone() },
            true,
            "IMS may serve this person, it is their own institution; the credential is NOT \
             valid: ask for another form of identification",
            "IMS puede atender a esta persona, es su institución; la credencial NO es \
             válida: pide otra identificación",
        );
        let basis =
            Basis { kind: BasisKind::Consent.into(), reference: 7, policy_version: Some(2) };
        assert_description(
            &VerifyResponse { basis: Some(basis), ..own },
            false,
            "IMS may serve this person, under consent 7 since 2026-01-01 (policy 2)",
            "IMS puede atender a esta persona, por consentimiento 7 desde 2026-01-01 (política 2)",
        );
        let denied = VerifyResponse {
            reason: ErrorReason::NeedsPermission.into(),
            metadata: [("purpose".to_owned(), "booking".to_owned())].into(),
            ..VerifyResponse::default()
        };
        let old = VerifyResponse { staleness_milliseconds: 1_001, ..denied.clone() };
        assert_eq!(staleness_note(&old, true).en, " (as of 2 s ago)");
        assert_eq!(staleness_note(&old, false).en, "");
        let text = describe_response(&denied, "IMS", false);
        assert!(
            text.en.contains("(NEEDS_PERMISSION, purpose booking); emergencies are always treated"),
            "{text:?}"
        );
        assert!(text.es.contains("una urgencia siempre se atiende"), "{text:?}");
    }
}
