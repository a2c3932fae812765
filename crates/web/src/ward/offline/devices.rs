//! The manager's list of the devices that work without internet.

use super::fetch_status;
use crate::components::{layout, offline};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Tag};
use api::Order as _;
use api::v1;
use i18n::t;
use ledger::limits::OFFLINE_DEVICE_NAME_BYTES_MAX;
use maud::{Html, html};
use serde::Deserialize;

const PAGE: &str = "offline-devices";

#[derive(Deserialize)]
struct Form {
    device: u64,
    name: Option<String>,
    disable: Flag,
    /// Whether the device is the browser that sends the form.
    own: Flag,
}

/// Returns the menu's link, if the user manages devices.
pub async fn menu_item(context: &RequestContext<'_>) -> Option<Item> {
    let status = context.optional(t!("web-unavailable-devices"), fetch_status(context).await);
    status.filter(|status| status.manages_devices)?;
    Some(Item::link(t!(context, "web-offline-devices"), PAGE).lead(Icon::Offline))
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, html! {}, None).await
}

pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let Form { device, name, disable, own } = context.form()?;
    let name = name.unwrap_or_default();
    let saved = rpc_write!(
        context,
        Offline.put_offline_device(PutOfflineDeviceRequest {
            parent: context.caller.facility.clone(),
            device,
            display_name: name.clone(),
            disable: disable.is_set(),
        })
    );

    match saved {
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render(context, html! {}, Some(error)).await,
        Ok(_) if disable.is_set() => {
            // The device's number stays out of URLs, so the undo form is part of this response.
            context.wait_for_own_writes().await;
            let fields = with("device", device).with("name", &name);
            let undo = ui::undo(context, t!(context, "web-offline-disabled", name), PAGE, fields);
            render(context, undo, None).await
        }
        Ok(_) => {
            let mut response = layout::redirect(PAGE)?;
            if own.is_set() {
                offline::keep_device(context, &mut response, device);
            }
            Ok(response)
        }
    }
}

async fn render(
    context: &RequestContext<'_>,
    notice: Html,
    failure: Option<PageError>,
) -> PageResult {
    let facility = context.own_facility().await?;
    let parent = facility.name.clone();
    let mut devices =
        rpc!(context, Offline.get_offline_devices(GetOfflineDevicesRequest { parent }))?.devices;
    devices.order_by(|one, other| one.display_name.cmp(&other.display_name));
    let is_enabled = devices.iter().any(|it| Some(it.device) == offline::device(context));
    let rows = devices
        .iter()
        .map(|device| row(context, &facility, device))
        .collect::<Result<Vec<_>, _>>()?;

    let body = html! {
        (notice)
        @if is_enabled { (readiness(context)) }
        @if rows.is_empty() {
            (ui::panel(ui::empty_state(Icon::Offline, t!(context, "web-offline-devices-none"), "")))
        } @else { (Card::default().list(rows)) }
        @if !is_enabled { (enable_form(context, failure.as_ref())) }
        @else if let Some(failure) = &failure { (Notice::error(failure.message(context))) }
    };
    context.page(t!(context, "web-offline-devices"), body)
}

/// Renders what this browser may have granted. Only `offline.js` can tell which notice is true.
fn readiness(context: &RequestContext<'_>) -> Html {
    let retry = Button::submit(t!(context, "web-offline-retry")).value("persist", 1);
    let refused = Notice::error(t!(context, "web-offline-refused"))
        .advice(t!(context, "web-offline-refused-advice"));
    let evictable = Notice::warning(t!(context, "web-offline-evictable"))
        .advice(t!(context, "web-offline-evictable-advice"))
        .action(retry);

    html! { div id="readiness" {
        div data-if="checking" { (Notice::warning(t!(context, "web-offline-checking"))) }
        div data-if="refused" hidden { (refused) }
        div data-if="evictable" hidden { (evictable) }
        div data-if="ready" hidden { (Notice::success(t!(context, "web-offline-ready"))) }
    } }
}

fn row(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    device: &v1::OfflineDevice,
) -> Result<Item, PageError> {
    let name = &device.display_name;
    let date =
        context.format_date(device.enable_time.required("enable_time")?, &facility.time_zone);
    let is_own = Some(device.device) == offline::device(context);
    let own = is_own.then(|| Tag::plain(t!(context, "web-offline-this-device")));
    let disable = html! { (t!(context, "web-offline-disable")) span.sr { ": " (name) } };
    let fields = with("device", device.device).with("name", name).with("disable", 1);

    Ok(Item::new(html! { bdi { (name) } " " (ui::optional(own)) })
        .meta(&[&t!(context, "web-offline-enabled-on", date)])
        .end(Button::submit(disable).post(PAGE, fields)))
}

fn enable_form(context: &RequestContext<'_>, failure: Option<&PageError>) -> Html {
    let label = t!(context, "web-offline-device-name");
    let name = Field::text("name", label)
        .hint(t!(context, "web-offline-device-name-hint"))
        .value(if failure.is_some() { context.fields.text("name") } else { "" })
        .error(failure.map(|failure| failure.message_with_label(context, label)))
        .max_length(OFFLINE_DEVICE_NAME_BYTES_MAX)
        .button(Button::submit(t!(context, "web-offline-enable")).main());
    // A browser keeps its number, because its unsent entries are recognised by it.
    let device = offline::device(context).unwrap_or_else(|| rand::random::<u64>().max(1));

    let content = html! { p { (t!(context, "web-offline-enable-advice")) } (name.required()) };
    ui::panel(ui::form(PAGE, Fields::default().with("device", device).with("own", 1), content))
}
