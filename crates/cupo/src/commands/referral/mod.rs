//! `cupo referral`.

pub(crate) mod sheet;

use super::context::Page;
use super::options::need;
use super::options::need::Needed;
use super::place::find;
use super::{Context, Failure};
use crate::messages::Notice;
use bytes::Bytes;
use calendar::Zone;
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::t;
use input::files;
use input::findings;
use input::values::time::Time;
use input::values::{self, choices, time};
use ledger::model::{Clues, Moment};
use output::Format;
use output::tables;
use std::io::Write;
use std::path::{Path, PathBuf};
use uuid::Uuid;
use wire::v1;
use wire::v1::referral_service_client::ReferralServiceClient;

/// Subcommands for referrals.
#[derive(Debug, Subcommand)]
pub enum Referral {
    #[command(about = say(t!("help-referral-request")))]
    Request(Box<ReferralRequest>),
    #[command(about = say(t!("help-referral-triage")))]
    Triage {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
            required_unless_present = "findings", help = say(t!("help-triage-level")))]
        triage: Option<i32>,
        #[arg(long, value_name = "FILE|-", help = say(t!("help-triage-findings-toml")))]
        findings: Option<PathBuf>,
    },
    #[command(about = say(t!("help-referral-suggest")))]
    Suggest {
        #[arg(long, value_name = "FILE|-", help = say(t!("help-triage-findings-toml")))]
        findings: PathBuf,
    },
    #[command(about = say(t!("help-referral-findings-sample")))]
    FindingsSample,
    #[command(about = say(t!("help-referral-show")))]
    Show {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
    },
    #[command(about = say(t!("help-referral-sheet")))]
    Sheet {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
        #[arg(long, value_name = "FILE|-",
            help = say(t!("help-referral-sheet-note")))]
        note: Option<PathBuf>,
        #[arg(long, value_name = "FILE", help = say(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-referral-list")))]
    List(ReferralList),
    #[command(about = say(t!("help-referral-answer")))]
    Answer(OfferReply),
    #[command(about = say(t!("help-referral-advance")))]
    Advance {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::progress, help = say(t!("help-referral-advance-to")),
            value_name = "transport-arranged|departed|admitted")]
        to: i32,
        #[arg(long, value_name = "TIME", value_parser = time::expected,
            help = say(t!("help-referral-advance-expected")))]
        expected: Option<Time>,
    },
    #[command(about = say(t!("help-referral-close")))]
    Close {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
        #[arg(long, value_parser = choices::close_reason,
            help = say(t!("help-referral-close-reason")),
            value_name = "withdrawn|died|improved|taken-elsewhere")]
        reason: i32,
    },
    #[command(about = say(t!("help-referral-return")))]
    Return {
        #[arg(value_parser = values::referral, value_name = "REFERRAL",
            help = say(t!("help-referral-number")))]
        id: u64,
        #[arg(value_name = "PLACE", required_unless_present = "reason",
            conflicts_with = "reason",
            help = say(t!("help-referral-return-places")))]
        places: Vec<String>,
        #[arg(long, value_parser = choices::return_reason, value_name = "REASON",
            help = say(t!("help-referral-return-reason")))]
        reason: Option<i32>,
    },
    #[command(about = say(t!("help-referral-offers")))]
    Offers {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        clues: Clues,
        /// Pagination options.
        #[command(flatten)]
        page: Page,
    },
    #[command(about = say(t!("help-referral-returns")))]
    Returns {
        #[arg(long, value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-referral-returns-by")))]
        by: Option<Clues>,
        #[arg(long, value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-clues-facility-refers")))]
        origin: Option<Clues>,
        /// Pagination options.
        #[command(flatten)]
        page: Page,
    },
}

/// Arguments of `cupo referral request`.
#[derive(Clone, Debug, Args)]
pub struct ReferralRequest {
    /// The care need.
    #[command(flatten)]
    pub need: Needed,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-clues-facility-refers")))]
    pub origin: Option<Clues>,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-referral-request-known-at")))]
    pub known_at: Option<Clues>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = say(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, value_name = "FILE|-", help = say(t!("help-triage-findings-toml")))]
    pub findings: Option<PathBuf>,
}

/// Arguments of `cupo referral list`.
#[derive(Clone, Debug, Args)]
pub struct ReferralList {
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-clues-facility-refers")))]
    pub origin: Option<Clues>,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-referral-list-asked")))]
    pub asked: Option<Clues>,
    #[arg(long, value_parser = choices::stage, value_name = "requested|searching|offered|…",
        help = say(t!("help-referral-list-stage")))]
    pub stage: Option<i32>,
    #[arg(long, help = say(t!("help-referral-list-escalated")))]
    pub escalated: bool,
    #[arg(long, help = say(t!("help-referral-list-without-people")))]
    pub without_people: bool,
    #[arg(long, value_name = "OC", value_parser = values::state,
        help = say(t!("help-only-state-two-letters")))]
    pub state: Option<String>,
    /// Pagination options.
    #[command(flatten)]
    pub page: Page,
}

/// A facility's answer to an offer.
#[derive(Clone, Debug, Args)]
pub struct OfferReply {
    #[arg(value_parser = values::referral, value_name = "REFERRAL",
        help = say(t!("help-referral-number")))]
    pub id: u64,
    #[arg(long, value_name = "N", help = say(t!("help-referral-offer-reply-offer")))]
    pub offer: u32,
    #[arg(long, required_unless_present = "refuse", conflicts_with = "refuse",
        help = say(t!("help-referral-offer-reply-accept")))]
    pub accept: bool,
    #[arg(long, value_parser = choices::refusal, value_name = "REASON",
        help = say(t!("help-referral-offer-reply-refuse")))]
    pub refuse: Option<i32>,
    #[arg(long, value_name = "REASON", conflicts_with = "refuse",
        help = say(t!("help-declare-overcapacity-no")))]
    pub overcapacity: Option<String>,
}

/// Runs `cupo referral`.
///
/// # Errors
/// Fails if an input file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, about: &Referral) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let policy_version = None;
    let answer = match about {
        Referral::Show { id } => return show(context, *id).await,
        Referral::List(wanted) => return list(context, wanted).await,
        Referral::Offers { clues, page } => return offers(context, *clues, page).await,
        Referral::Returns { by, origin, page } => {
            return returns(context, *by, *origin, page).await;
        }
        Referral::Sheet { id, note, to } => {
            return sheet::run(context, *id, note.as_deref(), to).await;
        }
        Referral::Suggest { findings } => return suggest(context, findings).await,
        Referral::FindingsSample => {
            std::io::stdout().write_all(findings::SAMPLE.as_bytes())?;
            return Ok(Exit::Done);
        }
        Referral::Request(wanted) => {
            let findings = found(wanted.findings.as_deref())?;
            let request =
                v1::CreateReferralRequest { findings, author, request_id, ..wanting(wanted) };
            asked!(context, ask, ReferralServiceClient::create_referral, request)?
        }
        Referral::Triage { id, triage, findings } => {
            let request = v1::TriageReferralRequest {
                name: name(*id),
                triage: triage.unwrap_or_default(),
                suggestion: None,
                findings: found(findings.as_deref())?,
                policy_version,
                author,
                request_id,
            };
            asked!(context, ask, ReferralServiceClient::triage_referral, request)?
        }
        Referral::Answer(reply) => {
            let request = v1::AnswerOfferRequest { author, request_id, ..replying(reply) };
            asked!(context, ask, ReferralServiceClient::answer_offer, request)?
        }
        Referral::Advance { id, to, expected } => {
            let expected = there(context, *id, *expected).await?;
            let request = v1::AdvanceReferralRequest {
                name: name(*id),
                stage: *to,
                expected_time: expected.and_then(wire::time::timestamp),
                policy_version,
                author,
                request_id,
            };
            asked!(context, ask, ReferralServiceClient::advance_referral, request)?
        }
        Referral::Close { id, reason } => {
            let (name, reason) = (name(*id), *reason);
            let request =
                v1::CloseReferralRequest { name, reason, policy_version, author, request_id };
            asked!(context, ask, ReferralServiceClient::close_referral, request)?
        }
        Referral::Return { id, places, reason } => {
            let returned = returning(*id, places, *reason);
            let request = v1::ReturnReferralRequest { author, request_id, ..returned };
            asked!(context, ask, ReferralServiceClient::return_referral, request)?
        }
    };
    tell(context, about, &answer).await
}

/// Prints the result of a referral change, with any related notices.
async fn tell(
    context: &Context,
    about: &Referral,
    answer: &v1::ReferralChangeResponse,
) -> Result<Exit, Failure> {
    let instead = find::instead(context, about, answer).await;
    let row = tables::referral_change(answer, instead.as_ref(), context.language);
    context.thing(&tables::REFERRAL_CHANGE, &row)?;
    reasons(context, answer.suggestion.as_ref())?;
    if !answer.others.is_empty() {
        Notice::ReferredTwice { others: answer.others.join(", ") }.tell(context.language);
    }
    if matches!(about, Referral::Request(_)) && !answer.commitment.is_empty() {
        context.tell_destination(&answer.commitment, answer.revision).await;
    }
    super::place::take::tell_in_the_way(context, &answer.in_the_way).await;
    if let Some(remedies) = &instead {
        find::tell_instead(context, remedies)?;
    }
    Ok(Exit::Done)
}

/// Reads the clinical findings from a file, if one is given.
fn found(file: Option<&Path>) -> Result<Option<v1::Findings>, Failure> {
    let read = |file: &Path| {
        let text = files::text(file, findings::BYTES_MAX)?;
        findings::read(&text).map_err(|error| files::ill(file, error.texts()))
    };
    Ok(file.map(read).transpose()?)
}

async fn suggest(context: &Context, file: &Path) -> Result<Exit, Failure> {
    let request = v1::SuggestTriageRequest { findings: found(Some(file))? };
    let answer = asked!(context, read, ReferralServiceClient::suggest_triage, request)?;
    if answer.suggestion.is_none() {
        Notice::NothingSuggested.tell(context.language);
    }
    let row = tables::suggested(&answer, context.language);
    context.thing(&tables::SUGGESTED, &row)?;
    reasons(context, answer.suggestion.as_ref())?;
    Ok(Exit::Done)
}

/// Prints the rules behind a suggested triage level, in table format only. Other formats include
/// them in the record.
fn reasons(context: &Context, suggestion: Option<&v1::Suggestion>) -> Result<(), Failure> {
    let rows = tables::triage_rules(suggestion, context.language);
    if context.format == Format::Table && !rows.is_empty() {
        context.records(&tables::TRIAGE_RULE, &rows)?;
    }
    Ok(())
}

fn name(id: u64) -> String {
    format!("referrals/{id}")
}

/// Resolves a time in the time zone of the referral's destination.
async fn there(context: &Context, id: u64, time: Option<Time>) -> Result<Option<Moment>, Failure> {
    let time = match time {
        None => return Ok(None),
        Some(Time::Moment(moment)) => return Ok(Some(moment)),
        Some(shown) => shown,
    };
    let request = v1::GetReferralRequest { name: name(id), consistency: None };
    let answer = asked!(context, read, ReferralServiceClient::get_referral, request)?;
    let taken = answer.referral.unwrap_or_default().commitment;
    let zone = match taken.is_empty() {
        true => None,
        false => Zone::parse(&context.commitment(&taken, None).await?.time_zone).ok(),
    };
    let moment = zone.map_or_else(|| time.near(None), |zone| time.at(zone));
    Ok(Some(moment.map_err(|error| PeopleError::impossible(error.texts()))?))
}

fn facility(clues: Option<Clues>) -> String {
    clues.map_or_else(String::new, |clues| format!("facilities/{clues}"))
}

pub(super) fn wanting(wanted: &ReferralRequest) -> v1::CreateReferralRequest {
    let person = wanted.person.map(|id| Bytes::copy_from_slice(id.as_bytes()));
    v1::CreateReferralRequest {
        origin: facility(wanted.origin),
        known_at: facility(wanted.known_at),
        person: person.unwrap_or_default(),
        need: Some(need::message(&wanted.need)),
        triage: wanted.triage.unwrap_or_default(),
        ..Default::default()
    }
}

fn replying(reply: &OfferReply) -> v1::AnswerOfferRequest {
    v1::AnswerOfferRequest {
        name: name(reply.id),
        offer: reply.offer,
        accepted: reply.accept,
        refusal: reply.refuse.unwrap_or_default(),
        overcapacity_reason: reply.overcapacity.clone().unwrap_or_default(),
        ..Default::default()
    }
}

fn returning(id: u64, places: &[String], reason: Option<i32>) -> v1::ReturnReferralRequest {
    let place = |name: &String| v1::Place { place: Some(v1::place::Place::Name(name.clone())) };
    v1::ReturnReferralRequest {
        name: name(id),
        candidates: places.iter().map(place).collect(),
        reason: reason.unwrap_or_default(),
        ..Default::default()
    }
}

/// Prints a referral. In table format its offers and candidates follow; other formats include them
/// in the record.
async fn show(context: &Context, id: u64) -> Result<Exit, Failure> {
    let request = v1::GetReferralRequest { name: name(id), consistency: None };
    let answer = asked!(context, read, ReferralServiceClient::get_referral, request)?;
    let found = answer.referral.ok_or(ClientError::Incomplete { what: "referral" })?;
    context.thing(&tables::REFERRAL, &tables::referral(&found, context.language))?;
    reasons(context, found.suggestion.as_ref())?;
    if context.format != Format::Table {
        return Ok(Exit::Done);
    }
    let offers = tables::MADE_OFFER.with(found.offers.iter().map(tables::made_offer));
    let why = found.decision.unwrap_or_default();
    let rows = tables::DECISION_ROW.with(why.rows.iter().map(tables::decision_row));
    let left = tables::EXCLUSION.with(why.exclusions.iter().map(tables::exclusion));
    if why.check == v1::DecisionCheck::Broken as i32 {
        Notice::DecisionBroken.tell(context.language);
    }
    for table in [offers, rows, left].iter().filter(|table| !table.is_empty()) {
        context.rows(table)?;
    }
    Ok(Exit::Done)
}

async fn list(context: &Context, wanted: &ReferralList) -> Result<Exit, Failure> {
    let request = v1::ListReferralsRequest {
        origin: facility(wanted.origin),
        asked: facility(wanted.asked),
        stage: wanted.stage.unwrap_or_default(),
        escalated: wanted.escalated,
        without_people: wanted.without_people,
        page_size: wanted.page.page_size,
        page_token: wanted.page.page_token.clone(),
        consistency: None,
        state: wanted.state.clone().unwrap_or_default(),
    };
    let page = asked!(context, read, ReferralServiceClient::list_referrals, request)?;
    listed(context, &page.referrals, page.next_page_token)
}

async fn returns(
    context: &Context,
    by: Option<Clues>,
    origin: Option<Clues>,
    page: &Page,
) -> Result<Exit, Failure> {
    let request = v1::ListReturnsRequest {
        parent: facility(by),
        origin: facility(origin),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        consistency: None,
    };
    let page = asked!(context, read, ReferralServiceClient::list_returns, request)?;
    listed(context, &page.referrals, page.next_page_token)
}

fn listed(context: &Context, found: &[v1::Referral], token: String) -> Result<Exit, Failure> {
    let rows: Vec<_> = found.iter().map(|one| tables::referral(one, context.language)).collect();
    context.records(&tables::REFERRAL, &rows)?;
    context.ends(rows.len(), token);
    Ok(Exit::Done)
}

async fn offers(context: &Context, clues: Clues, page: &Page) -> Result<Exit, Failure> {
    let request = v1::ListOffersRequest {
        parent: facility(Some(clues)),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        consistency: None,
    };
    let page = asked!(context, read, ReferralServiceClient::list_offers, request)?;
    let rows: Vec<_> = page.offers.iter().map(tables::asked_offer).collect();
    context.records(&tables::ASKED_OFFER, &rows)?;
    context.ends(rows.len(), page.next_page_token);
    Ok(Exit::Done)
}
