//! `cupo referral`.

mod acknowledge;
mod notes;
mod pathway;
mod redirect;
pub(crate) mod sheet;

pub(super) use pathway::ask_about_pathways;

use super::context::PageArgs;
use super::options::death::DeathArgs;
use super::options::fields::{facility_name_or_empty, person_bytes};
use super::options::need;
use super::options::need::NeedArgs;
use super::place::{find, take};
use super::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient;
use calendar::Zone;
use clap::{Args, Subcommand};
use client::ClientError;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::values::time::TimeInput;
use input::values::{self, choices, time};
use input::{files, findings};
use ledger::model::{Clues, Moment};
use output::{Format, tables};
use std::io::Write;
use std::path::{Path, PathBuf};
use uuid::Uuid;

/// Subcommands for referrals.
#[derive(Debug, Subcommand)]
pub enum ReferralCommand {
    #[command(about = localize(t!("help-referral-request")))]
    Request(Box<ReferralRequest>),
    #[command(about = localize(t!("help-referral-triage")))]
    Triage {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
            required_unless_present = "findings", help = localize(t!("help-triage-level")))]
        triage: Option<i32>,
        #[arg(long, value_name = "FILE|-", help = localize(t!("help-triage-findings")))]
        findings: Option<PathBuf>,
        #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true,
            help = localize(t!("help-referral-etag")))]
        etag: String,
    },
    #[command(about = localize(t!("help-referral-suggest")))]
    Suggest {
        #[arg(long, value_name = "FILE|-", help = localize(t!("help-triage-findings")))]
        findings: PathBuf,
    },
    #[command(about = localize(t!("help-referral-findings-sample")))]
    FindingsSample,
    #[command(about = localize(t!("help-referral-show")))]
    Show {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
    },
    #[command(about = localize(t!("help-referral-sheet")))]
    Sheet {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(long, value_name = "FILE|-",
            help = localize(t!("help-referral-sheet-note")))]
        note: Option<PathBuf>,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-referral-list")))]
    List(ReferralListArgs),
    #[command(about = localize(t!("help-referral-answer")))]
    Answer(OfferReply),
    #[command(about = localize(t!("help-referral-acknowledge")))]
    Acknowledge(acknowledge::AcknowledgeArgs),
    #[command(about = localize(t!("note-help-add")))]
    AddNote(notes::AddNoteArgs),
    #[command(about = localize(t!("note-help-list")))]
    Notes {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
    },
    #[command(about = localize(t!("help-referral-advance")))]
    Advance {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::progress,
            help = localize(t!("help-referral-advance-to")),
            value_name = "transport-arranged|departed|admitted")]
        to: i32,
        #[arg(long, value_name = "TIME", value_parser = time::parse_future_time,
            help = localize(t!("help-referral-advance-expected")))]
        expected: Option<TimeInput>,
    },
    #[command(about = localize(t!("help-referral-redirect")))]
    Redirect(redirect::RedirectArgs),
    #[command(about = localize(t!("help-referral-set-pathway")))]
    SetPathway(pathway::SetPathwayArgs),
    #[command(about = localize(t!("help-referral-close")))]
    Close {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::close_reason,
            help = localize(t!("help-referral-close-reason")),
            value_name = "withdrawn|died|improved|taken-elsewhere")]
        reason: i32,
        #[command(flatten)]
        death: DeathArgs,
    },
    #[command(about = localize(t!("help-referral-reopen")))]
    Reopen {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
    },
    #[command(about = localize(t!("help-referral-undo-death")))]
    UndoDeath {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(long, value_name = "REASON", help = localize(t!("help-referral-undo-death-mistake")))]
        mistake: String,
    },
    #[command(about = localize(t!("help-referral-return")))]
    Return {
        #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
            help = localize(t!("help-referral-referral-number")))]
        id: u64,
        #[arg(value_name = "PLACE", required_unless_present = "reason",
            conflicts_with = "reason",
            help = localize(t!("help-referral-return-places")))]
        places: Vec<String>,
        #[arg(long, value_parser = choices::return_reason, value_name = "REASON",
            help = localize(t!("help-referral-return-reason")))]
        reason: Option<i32>,
        #[command(flatten)]
        death: DeathArgs,
    },
    #[command(about = localize(t!("help-referral-offers")))]
    Offers {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(long, help = localize(t!("help-referral-offers-routine")))]
        routine: bool,
        #[arg(long, help = localize(t!("help-referral-offers-answered")))]
        answered: bool,
        /// Pagination options.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("help-referral-returns")))]
    Returns {
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-referral-returns-by")))]
        by: Option<Clues>,
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-origin-clues")))]
        origin: Option<Clues>,
        /// Pagination options.
        #[command(flatten)]
        page: PageArgs,
    },
}

/// Arguments of `cupo referral request`.
#[derive(Clone, Debug, Args)]
pub struct ReferralRequest {
    /// The care need.
    #[command(flatten)]
    pub need: NeedArgs,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-origin-clues")))]
    pub origin: Option<Clues>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID", group = "patient",
        help = localize(t!("help-patient-number")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-referral-request-known-at")))]
    pub known_at: Option<Clues>,
    #[arg(long, value_name = "PLACE", requires = "triage",
        help = localize(t!("help-referral-request-ward")))]
    pub ward: Option<String>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = localize(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, value_name = "FILE|-", help = localize(t!("help-triage-findings")))]
    pub findings: Option<PathBuf>,
    #[arg(long, requires = "patient", help = localize(t!("help-referral-request-another")))]
    pub another: bool,
}

/// Arguments of `cupo referral list`.
#[derive(Clone, Debug, Args)]
pub struct ReferralListArgs {
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-origin-clues")))]
    pub origin: Option<Clues>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-referral-list-asked")))]
    pub asked: Option<Clues>,
    #[arg(long, value_parser = choices::stage, value_name = "requested|searching|offered|…",
        help = localize(t!("help-referral-list-stage")))]
    pub stage: Option<i32>,
    #[arg(long, help = localize(t!("help-referral-list-escalated")))]
    pub escalated: bool,
    #[arg(long, help = localize(t!("help-referral-list-unacknowledged")))]
    pub unacknowledged: bool,
    #[arg(long, help = localize(t!("help-referral-list-without-people")))]
    pub without_people: bool,
    #[arg(long, value_name = "OC", value_parser = values::parse_state,
        help = localize(t!("help-state-filter")))]
    pub state: Option<String>,
    /// Pagination options.
    #[command(flatten)]
    pub page: PageArgs,
}

/// A facility's answer to an offer.
#[derive(Clone, Debug, Args)]
pub struct OfferReply {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(long, value_name = "N", help = localize(t!("help-referral-offer-reply-offer")))]
    pub offer: u32,
    #[arg(long, required_unless_present_any = ["refuse", "reopen"], conflicts_with = "refuse",
        help = localize(t!("help-referral-offer-reply-accept")))]
    pub accept: bool,
    #[arg(long, value_parser = choices::decline_reason, value_name = "REASON",
        help = localize(t!("help-referral-offer-reply-refuse")))]
    pub refuse: Option<i32>,
    #[arg(long, value_name = "REASON", conflicts_with = "refuse",
        help = localize(t!("help-declare-overcapacity-no")))]
    pub overcapacity: Option<String>,
    #[arg(long, value_name = "PLACE", conflicts_with_all = ["refuse", "overcapacity"],
        help = localize(t!("help-referral-offer-reply-place")))]
    pub place: Option<String>,
    #[arg(long, conflicts_with_all = ["accept", "refuse", "overcapacity"],
        help = localize(t!("help-referral-offer-reply-reopen")))]
    pub reopen: bool,
}

/// Runs `cupo referral`.
///
/// # Errors
/// Fails if an input file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, command: &ReferralCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let mut requested = None;
    let response = match command {
        ReferralCommand::Show { id } => return show(context, *id).await,
        ReferralCommand::AddNote(args) => return notes::add(context, args, request_id).await,
        ReferralCommand::Notes { id } => return notes::list(context, *id).await,
        ReferralCommand::List(args) => return list(context, args).await,
        ReferralCommand::Offers { clues, routine, answered, page } => {
            return list_offers(context, *clues, routine.then_some(true), *answered, page).await;
        }
        ReferralCommand::Returns { by, origin, page } => {
            return list_returns(context, *by, *origin, page).await;
        }
        ReferralCommand::Sheet { id, note, to } => {
            return sheet::run(context, *id, note.as_deref(), to).await;
        }
        ReferralCommand::Suggest { findings } => return suggest(context, findings).await,
        ReferralCommand::FindingsSample => {
            std::io::stdout().write_all(findings::SAMPLE.as_bytes())?;
            return Ok(Exit::Success);
        }
        ReferralCommand::Request(args) => {
            let findings = read_findings(args.findings.as_deref())?;
            let mut request =
                v1::CreateReferralRequest { findings, author, request_id, ..create_request(args) };
            args.need.apply_onset(context, args.origin, request.need.as_mut()).await?;
            args.need.apply_curp(context, &mut request.person, request.need.as_mut()).await?;
            requested = Some(request.clone());
            request!(context, send, ReferralServiceClient::create_referral, request)?
        }
        ReferralCommand::Triage { id, triage, findings, etag } => {
            let request = v1::TriageReferralRequest {
                name: referral_name(*id),
                triage: triage.unwrap_or_default(),
                suggestion: None,
                findings: read_findings(findings.as_deref())?,
                etag: etag.clone(),
                policy_version,
                author,
                request_id,
            };
            request!(context, send, ReferralServiceClient::triage_referral, request)?
        }
        ReferralCommand::Answer(reply) => {
            let request = v1::AnswerOfferRequest { author, request_id, ..answer_request(reply) };
            request!(context, send, ReferralServiceClient::answer_offer, request)?
        }
        ReferralCommand::Advance { id, to, expected } => {
            let expected = time_in_destination_zone(context, *id, *expected).await?;
            let name = referral_name(*id);
            let expected_time = expected.and_then(api::time::timestamp);
            let base = v1::AdvanceReferralRequest { author, request_id, ..Default::default() };
            let request = v1::AdvanceReferralRequest { name, stage: *to, expected_time, ..base };
            request!(context, send, ReferralServiceClient::advance_referral, request)?
        }
        ReferralCommand::Acknowledge(args) => acknowledge::send(context, args, request_id).await?,
        ReferralCommand::Redirect(args) => redirect::send(context, args, request_id).await?,
        ReferralCommand::SetPathway(args) => pathway::send(context, args, request_id).await?,
        ReferralCommand::Close { id, reason, death } => {
            let name = referral_name(*id);
            let reason = *reason;
            let request = v1::CloseReferralRequest {
                name,
                reason,
                death_confirmed: death.confirmed(),
                policy_version,
                author,
                request_id,
            };
            request!(context, send, ReferralServiceClient::close_referral, request)?
        }
        ReferralCommand::Reopen { id } => {
            let name = referral_name(*id);
            let request = v1::ReopenReferralRequest { name, policy_version, author, request_id };
            request!(context, send, ReferralServiceClient::reopen_referral, request)?
        }
        ReferralCommand::UndoDeath { id, mistake } => {
            let name = referral_name(*id);
            let mistake = mistake.clone();
            let request =
                v1::UndoReferralDeathRequest { name, mistake, policy_version, author, request_id };
            let undone =
                request!(context, send, ReferralServiceClient::undo_referral_death, request)?;
            return context.print_undone(&request.name, &undone);
        }
        ReferralCommand::Return { id, places, reason, death } => {
            let base = return_request(*id, places, *reason);
            let request = v1::ReturnReferralRequest {
                death_confirmed: death.confirmed(),
                author,
                request_id,
                ..base
            };
            request!(context, send, ReferralServiceClient::return_referral, request)?
        }
    };
    print_change(context, command, requested, &response).await
}

/// Prints the result of a referral change, with any related notices.
async fn print_change(
    context: &Context,
    command: &ReferralCommand,
    requested: Option<v1::CreateReferralRequest>,
    response: &v1::ReferralChangeResponse,
) -> Result<Exit, CommandError> {
    let is_triage_kept =
        response.repeated && requested.as_ref().is_some_and(|it| it.triage > response.triage);
    let hints = find::referral_hints(context, requested, response).await;
    let row = tables::referral_change(response, hints.as_ref(), context.language);
    context.print_record(&tables::REFERRAL_CHANGE, &row)?;
    print_triage_rules(context, response.suggestion.as_ref())?;
    if !response.others.is_empty() {
        context.print_notice(t!("notice-other-open-referral", others = response.others.join(", ")));
    }
    if matches!(command, ReferralCommand::Request(_) | ReferralCommand::Redirect(_))
        && !response.commitment.is_empty()
    {
        context.print_destination(&response.commitment, response.revision).await;
    }
    if response.adult_assumed {
        context.print_notice(t!("notice-adult-assumed").into());
    }
    pathway::print_questions(context, response);
    find::print_plan(context, response.plan.as_ref());
    acknowledge::print_reminder(context, response);
    redirect::print_options(context, response);
    if is_triage_kept {
        context.print_notice(t!("notice-referral-triage-kept", id = response.id));
    }
    take::print_conflicts(context, &response.in_the_way).await;
    if let Some(remedies) = &hints {
        find::print_hints(context, remedies)?;
    }
    Ok(Exit::Success)
}

/// Reads the clinical findings from a file, if one is given.
fn read_findings(file: Option<&Path>) -> Result<Option<v1::Findings>, CommandError> {
    let read = |file: &Path| {
        let text = files::read_text(file, findings::BYTES_MAX)?;
        findings::read(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
    };
    Ok(file.map(read).transpose()?)
}

async fn suggest(context: &Context, file: &Path) -> Result<Exit, CommandError> {
    let request = v1::SuggestTriageRequest { findings: read_findings(Some(file))? };
    let response = request!(context, read, ReferralServiceClient::suggest_triage, request)?;
    if response.suggestion.is_none() {
        context.print_notice(t!("notice-no-triage-rule-applied").into());
    }
    let row = tables::suggested(&response, context.language);
    context.print_record(&tables::SUGGESTED, &row)?;
    print_triage_rules(context, response.suggestion.as_ref())?;
    Ok(Exit::Success)
}

/// Prints the rules behind a suggested triage level, in table format only. Other formats include
/// them in the record.
fn print_triage_rules(
    context: &Context,
    suggestion: Option<&v1::Suggestion>,
) -> Result<(), CommandError> {
    let rows = tables::triage_rules(suggestion, context.language);
    if context.format == Format::Table && !rows.is_empty() {
        context.print_table(&tables::TRIAGE_RULE, &rows)?;
    }
    Ok(())
}

fn referral_name(id: u64) -> String {
    Name::Referral(id).to_string()
}

/// Resolves a time in the time zone of the referral's destination.
async fn time_in_destination_zone(
    context: &Context,
    id: u64,
    time: Option<TimeInput>,
) -> Result<Option<Moment>, CommandError> {
    let time = match time {
        None => return Ok(None),
        Some(TimeInput::Moment(moment)) => return Ok(Some(moment)),
        Some(local) => local,
    };
    let request = v1::GetReferralRequest { name: referral_name(id), consistency: None };
    let response = request!(context, read, ReferralServiceClient::get_referral, request)?;
    let commitment = response.referral.unwrap_or_default().commitment;
    let zone = if commitment.is_empty() {
        None
    } else {
        Zone::parse(&context.get_commitment(&commitment, None).await?.time_zone).ok()
    };
    let moment = zone.map_or_else(|| time.resolve_near(None), |zone| time.resolve_in(zone));
    Ok(Some(moment.map_err(|error| LocalError::impossible(error.texts()))?))
}

fn create_request(args: &ReferralRequest) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest {
        origin: facility_name_or_empty(args.origin),
        known_at: facility_name_or_empty(args.known_at),
        preferred_ward: args.ward.clone().unwrap_or_default(),
        person: person_bytes(args.person),
        need: Some(need::to_need_message(&args.need)),
        triage: args.triage.unwrap_or_default(),
        summary: args.need.summary(),
        another: args.another,
        ..Default::default()
    }
}

fn answer_request(reply: &OfferReply) -> v1::AnswerOfferRequest {
    v1::AnswerOfferRequest {
        name: referral_name(reply.id),
        offer: reply.offer,
        accepted: reply.accept,
        slot: reply.place.clone().unwrap_or_default(),
        reopen: reply.reopen,
        refusal: reply.refuse.unwrap_or_default(),
        overcapacity_reason: reply.overcapacity.clone().unwrap_or_default(),
        ..Default::default()
    }
}

fn return_request(id: u64, places: &[String], reason: Option<i32>) -> v1::ReturnReferralRequest {
    v1::ReturnReferralRequest {
        name: referral_name(id),
        candidates: take::candidate_places(places),
        reason: reason.unwrap_or_default(),
        ..Default::default()
    }
}

/// Prints a referral. In table format its offers and candidates follow; other formats include them
/// in the record.
async fn show(context: &Context, id: u64) -> Result<Exit, CommandError> {
    let request = v1::GetReferralRequest { name: referral_name(id), consistency: None };
    let response = request!(context, read, ReferralServiceClient::get_referral, request)?;
    let referral = response.referral.ok_or(ClientError::IncompleteResponse { what: "referral" })?;
    context.print_record(&tables::REFERRAL, &tables::referral(&referral, context.language))?;
    print_triage_rules(context, referral.suggestion.as_ref())?;
    find::print_plan(context, referral.plan.as_ref());
    if context.format != Format::Table {
        return Ok(Exit::Success);
    }
    if let Some(row) = &referral.alternative {
        redirect::print_alternative(context, id, referral.alert(), row);
    }
    let offers = tables::MADE_OFFER.with_rows(referral.offers.iter().map(tables::made_offer));
    let decision = referral.decision.unwrap_or_default();
    let rows = tables::DECISION_ROW.with_rows(decision.rows.iter().map(tables::decision_row));
    let exclusions = tables::EXCLUSION.with_rows(decision.exclusions.iter().map(tables::exclusion));
    if decision.check == v1::DecisionCheck::Broken as i32 {
        context.print_notice(t!("notice-calculation-mismatch").into());
    }
    for table in [offers, rows, exclusions].iter().filter(|table| !table.is_empty()) {
        context.print_rows(table)?;
    }
    Ok(Exit::Success)
}

async fn list(context: &Context, args: &ReferralListArgs) -> Result<Exit, CommandError> {
    let request = v1::ListReferralsRequest {
        origin: facility_name_or_empty(args.origin),
        asked: facility_name_or_empty(args.asked),
        stage: args.stage.unwrap_or_default(),
        escalated: args.escalated,
        unacknowledged: args.unacknowledged,
        without_people: args.without_people,
        page_size: args.page.page_size,
        page_token: args.page.page_token.clone(),
        state: args.state.clone().unwrap_or_default(),
        ..Default::default()
    };
    let page = request!(context, read, ReferralServiceClient::list_referrals, request)?;
    print_referrals(context, &page.referrals, page.next_page_token)
}

async fn list_returns(
    context: &Context,
    by: Option<Clues>,
    origin: Option<Clues>,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let request = v1::ListReturnsRequest {
        parent: facility_name_or_empty(by),
        origin: facility_name_or_empty(origin),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        consistency: None,
    };
    let page = request!(context, read, ReferralServiceClient::list_returns, request)?;
    print_referrals(context, &page.referrals, page.next_page_token)
}

fn print_referrals(
    context: &Context,
    referrals: &[v1::Referral],
    token: String,
) -> Result<Exit, CommandError> {
    let rows = referrals.iter().map(|referral| tables::referral(referral, context.language));
    context.print_page(&tables::REFERRAL, rows, token)
}

async fn list_offers(
    context: &Context,
    clues: Clues,
    routine: Option<bool>,
    answered: bool,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let request = v1::ListOffersRequest {
        parent: facility_name_or_empty(Some(clues)),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        consistency: None,
        routine,
        answered,
    };
    let page = request!(context, read, ReferralServiceClient::list_offers, request)?;
    let rows = page.offers.iter().map(tables::pending_offer);
    context.print_page(&tables::PENDING_OFFER, rows, page.next_page_token)
}
