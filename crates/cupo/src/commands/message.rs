//! `cupo message`.

use super::context::PageArgs;
use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::names::Numbered;
use api::names::{Name, last_segment};
use api::v1;
use api::v1::answer_link_request::Answer;
use api::v1::message_service_client::MessageServiceClient as Client;
use api::v1::send_code_request::Use;
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::{AttachmentId, Clues, LineId};
use output::tables::{self, labels};
use output::{Cell, sheet};

/// Subcommands for messages to patients.
#[derive(Debug, Subcommand)]
pub enum MessageCommand {
    #[command(about = localize(t!("message-help-list")))]
    List {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("message-help-facility")))]
        clues: Clues,
        #[arg(long, help = localize(t!("message-help-unreached")))]
        unreached: bool,
        #[arg(long, help = localize(t!("message-help-results")))]
        results: bool,
        #[arg(long, conflicts_with = "results", help = localize(t!("message-help-medicines")))]
        medicines: bool,
        /// The page to list.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("message-help-test")))]
    Test {
        #[arg(value_name = "ADDRESS", help = localize(t!("message-help-test-to")))]
        to: String,
        #[arg(long, value_name = "NAME", help = localize(t!("message-help-test-provider")))]
        provider: Option<String>,
    },
    #[command(about = localize(t!("message-help-called")))]
    Called {
        #[arg(value_parser = parse_call_subject, value_name = "BOOKING",
            help = localize(t!("message-help-called-about")))]
        name: String,
        #[arg(long, help = localize(t!("message-help-no-answer")))]
        no_answer: bool,
    },
    #[command(about = localize(t!("message-help-show")))]
    Show(LinkArg),
    #[command(about = localize(t!("message-help-confirm")))]
    Confirm(LinkArg),
    #[command(about = localize(t!("message-help-cancel")))]
    Cancel(LinkArg),
    #[command(about = localize(t!("message-help-join")))]
    Join(LinkArg),
    #[command(about = localize(t!("message-help-send-code")))]
    SendCode {
        /// The person.
        #[command(flatten)]
        named: PersonArgs,
        #[arg(long, help = localize(t!("message-help-for-consent")))]
        for_consent: bool,
    },
    #[command(about = localize(t!("message-help-confirm-phone")))]
    ConfirmPhone {
        /// The person.
        #[command(flatten)]
        named: PersonArgs,
        #[arg(long, value_name = "123456", help = localize(t!("message-help-code")))]
        code: String,
    },
}

/// The link in a message.
#[derive(Clone, Debug, Args)]
pub struct LinkArg {
    #[arg(value_name = "LINK", help = localize(t!("message-help-link")))]
    link: String,
}

impl LinkArg {
    fn token(&self) -> String {
        last_segment(self.link.split('?').next().unwrap_or_default()).to_owned()
    }
}

sheet! {
    /// A table row for the latest message to a patient about a booking, result or medicine.
    DELIVERY delivery(delivery: &v1::Delivery, zone: &str) {
        "name" t!("message-column-booking") => Cell::text(&delivery.name);
        "kind" t!("message-column-kind") => labels::message_kind(delivery.kind);
        "status" t!("message-column-status") => labels::delivery_status(delivery.status);
        "update_time" t!("message-column-updated") =>
            tables::time(delivery.update_time.as_ref(), zone);
    }
}

sheet! {
    /// A table row for the room of a video visit.
    ROOM room(visit: &v1::Teleconsultation) {
        "video_link" t!("message-column-room") => Cell::text(&visit.video_link);
        "close_time" t!("message-column-expires") =>
            tables::time(visit.close_time.as_ref(), &visit.patient_time_zone);
    }
}

sheet! {
    /// A table row for a provider's response to a test message.
    TEST_RESULT test_result(result: &v1::TestMessageResult) {
        let status =
            if result.accepted { v1::DeliveryStatus::Accepted } else { v1::DeliveryStatus::Failed };
        "provider" t!("message-column-provider") => Cell::text(&result.provider);
        "status" t!("message-column-status") => labels::delivery_status(status as i32);
        "response" t!("message-column-response") => Cell::text(&result.response);
    }
}

sheet! {
    /// A table row for the phone to which a one-time code was sent.
    SENT_CODE sent_code(sent: &v1::SendCodeResponse) {
        "last_digits" t!("message-column-last-digits") => Cell::text(&sent.last_digits);
        "expire_time" t!("message-column-expires") =>
            tables::time(sent.expire_time.as_ref(), tables::NO_FACILITY);
    }
}

/// Runs `cupo message`.
///
/// # Errors
/// Fails if an input file is invalid, or the call fails or is rejected.
pub(super) async fn run(context: &Context, command: &MessageCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match command {
        MessageCommand::List { clues, unreached, results, medicines, page } => {
            let filter = v1::ListDeliveriesRequest {
                unreached_only: *unreached,
                results: *results,
                medicines: *medicines,
                ..Default::default()
            };
            list(context, *clues, filter, page).await
        }
        MessageCommand::Test { to, provider } => {
            let provider = provider.clone().unwrap_or_default();
            let request = &v1::SendTestMessageRequest { to: to.clone(), provider };
            // Stay with one node, so that a slow provider does not get the message from each.
            let call = client::call!(Client::send_test_message, request);
            let sending = context.session.send_with_kind(client::CallKind::Membership, call);
            let results = sending.await?.results;
            context.print_all(&TEST_RESULT, &results, test_result)?;
            Ok(if results.iter().all(|it| it.accepted) { Exit::Success } else { Exit::Other })
        }
        MessageCommand::Called { name, no_answer } => {
            let request = v1::RecordCallRequest {
                name: name.clone(),
                reached: !no_answer,
                author,
                request_id,
                ..Default::default()
            };
            let response = request!(context, send, Client::record_call, request)?;
            context.print_changed(&request.name, response.revision)
        }
        MessageCommand::Show(link) => show(context, link).await,
        MessageCommand::Confirm(link) | MessageCommand::Cancel(link) => {
            let confirms = matches!(command, MessageCommand::Confirm(_));
            let answer = if confirms { Answer::Confirm } else { Answer::Cancel }.into();
            let token = link.token();
            let request =
                v1::AnswerLinkRequest { token, answer, policy_version, author, request_id };
            request!(context, send, Client::answer_link, request)?;
            show(context, link).await
        }
        MessageCommand::Join(link) => {
            let answer = Answer::Join.into();
            let token = link.token();
            let request =
                v1::AnswerLinkRequest { token, answer, policy_version, author, request_id };
            request!(context, send, Client::answer_link, request)?;
            let request = v1::GetLinkedBookingRequest { token: link.token() };
            let linked = request!(context, read, Client::get_linked_booking, request)?;
            context.print_record(&ROOM, &room(&linked.teleconsultation.unwrap_or_default()))?;
            Ok(Exit::Success)
        }
        MessageCommand::SendCode { named, for_consent } => {
            let code_use = if *for_consent { Use::Consent } else { Use::ConfirmPhone }.into();
            let person = Some(person_reference(named)?);
            let request =
                v1::SendCodeRequest { person, code_use, policy_version, author, request_id };
            let sent = request!(context, send, Client::send_code, request)?;
            context.print_record(&SENT_CODE, &sent_code(&sent))?;
            Ok(Exit::Success)
        }
        MessageCommand::ConfirmPhone { named, code } => {
            let person = Some(person_reference(named)?);
            let one_time_code = code.clone();
            let request = v1::ConfirmPhoneRequest {
                person,
                one_time_code,
                policy_version,
                author,
                request_id,
            };
            request!(context, send, Client::confirm_phone, request)?;
            context.print_notice(t!("message-phone-verified").into());
            Ok(Exit::Success)
        }
    }
}

/// Parses a booking's number, or a result's or line's name, into a resource name.
fn parse_call_subject(text: &str) -> Result<String, values::ValueError> {
    if text.starts_with(AttachmentId::prefix()) {
        return values::parse_numbered::<AttachmentId>(text);
    }
    if text.starts_with(LineId::prefix()) {
        return values::parse_numbered::<LineId>(text);
    }
    Ok(Name::Booking(values::parse_commitment_id(text)?).to_string())
}

async fn list(
    context: &Context,
    clues: Clues,
    filter: v1::ListDeliveriesRequest,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let request = v1::ListDeliveriesRequest {
        parent: facility.name,
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        ..filter
    };
    let page = request!(context, read, Client::list_deliveries, request)?;
    let rows = page.deliveries.iter().map(|it| delivery(it, &facility.time_zone));
    context.print_page(&DELIVERY, rows, page.next_page_token)
}

async fn show(context: &Context, link: &LinkArg) -> Result<Exit, CommandError> {
    let request = v1::GetLinkedBookingRequest { token: link.token() };
    let booking = request!(context, read, Client::get_linked_booking, request)?.commitment;
    context.print_record(&tables::COMMITMENT, &tables::commitment(&booking.unwrap_or_default()))?;
    Ok(Exit::Success)
}
