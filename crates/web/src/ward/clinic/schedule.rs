//! A clinic's schedule, closures and extra sessions.

use super::period::{Clinic, fetch_schedules};
use super::schedule_form::{self, CLOSURE, EXTRA_SESSION, Form, Rejection, SETTINGS, SHIFT};
use super::{practitioners, stranded, timetable};
use crate::components::page::Page;
use crate::components::{datetime, layout, places};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::request::undo;
use crate::ui::{self, Button, Card, Drawer, Facts, Item, Notice, Tag};
use api::Order as _;
use api::v1::{self, ErrorReason::WouldStrand};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use calendar::{DAY_MINUTES, LocalDate};
use i18n::t;
use input::shifts::{parse_minute_of_day, parse_number};
use maud::{Html, html};
use prost::Message;
use serde::Deserialize;

/// A request about a schedule. It names a shift, exception or blocked time by its [`content_key`].
#[derive(Deserialize)]
struct Query {
    service: String,
    /// The name of the form that is open or submitted.
    set: Option<String>,
    shift: Option<String>,
    exception: Option<String>,
    blocked: Option<String>,
    /// Whether the user has accepted that bookings lose their slots.
    strand: Flag,
}

struct ScheduleView<'a> {
    clinic: Clinic<'a>,
    query: Query,
    /// It has no shifts until the service publishes one.
    schedule: v1::Schedule,
    revision: u64,
    /// The staff numbers and names of the facility's practitioners.
    people: Vec<(String, String)>,
}

/// Identifies a shift or exception by its content, regardless of its position in the list.
fn content_key(message: &impl Message) -> String {
    BASE64.encode(message.encode_to_vec())
}

fn find_by_key<'a, T: Message>(all: &'a [T], key: &Option<String>) -> Option<&'a T> {
    all.iter().find(|entry| *key == Some(content_key(*entry)))
}

/// Returns the URL of the schedule of the request's service or, without one, of all services.
pub fn url(context: &RequestContext<'_>) -> String {
    let page = if context.fields.has("service") { "schedule" } else { "hospital" };
    context.fields.only(&["service"]).to_url(page)
}

/// Renders the schedule of one service, and applies a submitted change.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let view = ScheduleView::fetch(context).await?;
    let mut rejection = None;
    if context.is_post() {
        match Box::pin(view.apply(false)).await {
            Ok(_) => return layout::redirect(&url(context)),
            Err(it) if it.error.reason() != Some(WouldStrand) => rejection = Some(it),
            Err(_) => return Box::pin(confirm_stranding(context, &view)).await,
        }
    }

    let stranded = Box::pin(stranded::list(&view.clinic)).await?;
    view.render(stranded, rejection.as_ref())
}

async fn confirm_stranding(context: &RequestContext<'_>, view: &ScheduleView<'_>) -> PageResult {
    let affected = view.apply(true).await.map_err(|rejection| rejection.error)?.affected;
    let confirmed = context.fields.clone().with("strand", 1);
    let patients = stranded::confirmation(&view.clinic, &affected, confirmed, &url(context)).await;

    let notice = Notice::warning(t!(context, "web-ward-not-cancelled"))
        .advice(t!(context, "web-ward-change-also-applies-new"));
    context.page(t!(context, "web-ward-appointments-lose-slot"), html! { (notice) (patients) })
}

/// Reopens a blocked time, if it is still blocked.
pub async fn reopen(context: &RequestContext<'_>) -> PageResult {
    let ScheduleView { mut clinic, query, schedule, .. } = ScheduleView::fetch(context).await?;
    // The schedule keeps its former time zone until it is recomputed.
    clinic.zone = datetime::zone(&schedule.time_zone);

    if let Some(closed) = find_by_key(&schedule.blocked_times, &query.blocked) {
        let day = LocalDate::parse(&closed.first_date).ok().required("first_date")?;
        let overnight = if closed.until_minute > closed.from_minute { 0 } else { DAY_MINUTES };
        let window = Some(v1::SlotWindow {
            service: query.service,
            start_time: clinic.time_at(day, closed.from_minute),
            end_time: clinic.time_at(day, closed.until_minute + u32::from(overnight)),
            blocked: false,
        });
        rpc_write!(context, Capacities.block_slots(BlockSlotsRequest { window }))?;
    }
    layout::redirect(&url(context))
}

impl<'a> ScheduleView<'a> {
    async fn fetch(context: &'a RequestContext<'a>) -> Result<Self, PageError> {
        let query: Query = context.form()?;
        let clinic = Clinic::fetch(context).await?;
        if !clinic.facility.services.iter().any(|service| service.name == query.service) {
            return Err(PageError::NotFound);
        }

        let all = fetch_schedules(context, &clinic.facility, linearizable()).await?;
        let people = practitioners::options(&clinic, &practitioners::scheduled(&all.schedules));
        let service = query.service.clone();
        let published = all.schedules.into_iter().find(|it| it.service == service);
        let schedule = published.unwrap_or(v1::Schedule { service, ..Default::default() });
        Ok(Self { clinic, query, schedule, revision: all.revision, people })
    }

    /// Applies or previews the submitted change.
    async fn apply(&self, preview: bool) -> Result<v1::ScheduleResponse, Rejection> {
        let Self { query, schedule, clinic: Clinic { context, .. }, .. } = self;
        let service = query.service.clone();
        let strand = query.strand.is_set();
        let is_open = |name| query.set.as_deref() == Some(name);

        let remove = query.exception.is_some();
        let exception = match [CLOSURE, EXTRA_SESSION].iter().find(|form| is_open(form.name)) {
            Some(form) => Some(form.read(context, |cells| cells.parse_exception())?),
            None => find_by_key(&schedule.exceptions, &query.exception).cloned(),
        };
        if exception.is_some() {
            return Ok(rpc_write!(
                *context,
                Capacities.except_schedule(ExceptScheduleRequest {
                    service,
                    exception,
                    remove,
                    strand,
                    preview
                })
            )?);
        } else if remove {
            return Ok(v1::ScheduleResponse::default());
        }

        let mut shifts = schedule.shifts.clone();
        let new = is_open(SHIFT.name)
            .then(|| SHIFT.read(context, |cells| cells.parse_shift()))
            .transpose()?;
        match shifts.iter().position(|shift| Some(content_key(shift)) == query.shift) {
            Some(at) => drop(shifts.splice(at..=at, new)),
            None if new.is_some() && query.shift.is_some() => {
                return Err(context.input_error(t!("web-ward-list-changed-nothing")).into());
            }
            None => shifts.extend(new),
        }

        let typed = |name| is_open(name).then(|| context.fields.text(name).trim());
        let read = |name, parse: fn(&str) -> _| {
            typed(name).map(parse).transpose().map_err(|error| context.invalid_input(&error))
        };
        if !preview {
            undo::start_change(context).await?;
        }
        Ok(rpc_write!(
            *context,
            Capacities.publish_schedule(PublishScheduleRequest {
                service,
                shifts,
                strand,
                preview,
                expected_revision: Some(self.revision),
                horizon_days: read("horizon", parse_number::<1>)?,
                release_minute: read("release", parse_minute_of_day)?,
                overbooking_max_percent: read("overbooking", parse_number::<0>)?,
                video_link: typed("link").map(str::to_owned),
                telephone: typed("telephone").map(str::to_owned)
            })
        )?)
    }

    fn render(&self, stranded: Option<Card>, rejection: Option<&Rejection>) -> PageResult {
        let Self { clinic, schedule, .. } = self;
        let Clinic { context, ref facility, .. } = *clinic;
        let form = self
            .query
            .set
            .as_deref()
            .and_then(Form::find)
            .or(schedule.shifts.is_empty().then_some(SHIFT));

        let open = |form: Form| Button::link(context.translate(form.title), self.form_url(&form));
        let link = |label, to| Button::link(label, with("service", &schedule.service).to_url(to));
        let recompute = link(t!(context, "web-ward-recompute-schedule"), "recompute");
        let needs_order = places::requires_order(facility, &schedule.service);
        let order = if needs_order {
            Button::submit(t!(context, "web-hospital-lift-order"))
        } else {
            Button::submit(t!(context, "web-clinic-order-require")).value("required", 1)
        };
        let actions = html! {
            (open(SHIFT).main_if(form.is_none())) (open(CLOSURE))
            (ui::action_menu(context, "schedule-menu", html! {
                (open(EXTRA_SESSION))
                (link(t!(context, "web-care-preparation"), "preparation"))
                (Button::link(t!(context, "web-clinic-practitioners"), "practitioners"))
                (Button::link(t!(context, "web-clinic-absences"), "absences"))
                (link(t!(context, "web-appointments-calendar"), "subscription"))
                @if !schedule.shifts.is_empty() { (recompute) }
                (link(t!(context, "change-hours-undo"), "schedule-undo"))
                (order.post("orders", with("service", &schedule.service)))
                hr;
                (link(t!(context, "web-hospital-close"), "service-status"))
            }))
        };

        let body = html! {
            @if schedule.outdated {
                (Notice::warning(t!(context, "web-ward-time-zone-rules-system")).action(&recompute))
            }
            @if let (None, Some(rejection)) = (&form, rejection) {
                (Notice::error(rejection.error.message(context)))
            }
            div.split {
                div.column {
                    (ui::optional(stranded)) (self.shifts(context)) (self.exceptions(context))
                    (ui::optional(timetable::card(clinic, std::slice::from_ref(schedule))))
                }
                @if let Some(form) = &form { (self.drawer(form, rejection)) }
                @else { (self.settings(context)) }
            }
        };
        let title = clinic.service_label(&schedule.service);
        let place = ui::meta(&[
            &html! { a href="hospital" { (facility.display_name) } },
            &context.zone_label(&facility.time_zone),
            &ui::optional(needs_order.then(|| Tag::good(t!(context, "web-clinic-order-required")))),
        ]);
        Page::new(&title).wide().subtitle(place).actions(actions).render(context, body)
    }

    fn form_url(&self, form: &Form) -> String {
        with("service", &self.schedule.service).with("set", form.name).to_url("schedule")
    }

    fn entry_fields(&self, kind: &str, entry: &impl Message) -> Fields {
        with("service", &self.schedule.service).with(kind, content_key(entry))
    }

    fn drawer(&self, form: &Form, rejection: Option<&Rejection>) -> Html {
        let context = self.clinic.context;
        let edited = find_by_key(&self.schedule.shifts, &self.query.shift);
        let values = match edited {
            _ if context.is_post() => context.fields.clone(),
            Some(shift) => schedule_form::shift_values(context, shift),
            None => (context.fields.clone())
                .with("horizon", self.schedule.horizon_days)
                .with("release", datetime::format_time_of_day(self.schedule.release_minute))
                .with("overbooking", self.schedule.overbooking_max_percent),
        };

        let title = context.translate(edited.map_or(form.title, |_| t!("web-ward-change-shift")));
        let content = html! {
            p.soft { (ui::optional(self.note(context, form))) }
            (form.render(context, &values, &self.people, rejection))
        };
        Drawer { title, close_url: &url(context), facts: Facts::default(), content }.render(context)
    }

    /// Describes the current state of what a form changes.
    fn note(&self, context: &RequestContext<'_>, form: &Form) -> Option<String> {
        let schedule = &self.schedule;
        let v1::Schedule { shifts, fulfilled, no_shows, overbooking_percent, .. } = schedule;
        let open_date = context.format_iso_day(&schedule.open_date);
        let already_set = t!(context, "web-ward-already-set-shown-only");

        Some(match form.name {
            "shift" if shifts.is_empty() => t!(context, "web-ward-first-shift-replaces-all").into(),
            "horizon" => t!(context, "web-ward-slots-open-until", open_date = open_date?),
            "release" => datetime::format_time_of_day(schedule.release_minute),
            "overbooking" => {
                t!(context, "web-ward-seen-no-shows", fulfilled, no_shows, overbooking_percent)
            }
            "link" if schedule.has_video_link => already_set.into(),
            "telephone" if schedule.has_telephone => already_set.into(),
            _ => return None,
        })
    }

    fn settings(&self, context: &RequestContext<'_>) -> Html {
        let v1::Schedule { service, holidays, .. } = &self.schedule;
        let is_remote = places::is_remote(places::service_kind(&self.clinic.facility, service));
        let [in_person @ .., _, _] = &SETTINGS;
        let rows = if is_remote { &SETTINGS[..] } else { in_person }.iter().map(|form| {
            let note = ui::optional(self.note(context, form));
            Item::link(context.translate(form.title), self.form_url(form)).meta(&[&note])
        });
        let days = holidays.iter().fold(Facts::default(), |all, holiday| {
            all.with_some(&holiday.display_name, context.format_iso_day(&holiday.date))
        });

        html! { div.column {
            (Card::default().list(rows))
            @if !holidays.is_empty() {
                (ui::disclosure("holidays", t!(context, "web-ward-holidays"), false, days))
            }
        } }
    }

    fn shifts(&self, context: &RequestContext<'_>) -> Card {
        let all = &self.schedule.shifts;
        let rows = all.iter().map(|shift| {
            let fields = self.entry_fields("shift", shift);
            let edit = fields.clone().with("set", SHIFT.name).to_url("schedule");
            let remove = Button::submit(t!(context, "web-ward-remove")).quiet();
            let practitioner = self.clinic.practitioner_label(shift.practitioner);
            Item::new(timetable::shift_title(context, shift))
                .detail(schedule_form::shift_facts(context, shift, &practitioner))
                .selected(self.query.shift == Some(content_key(shift)))
                // The only shift cannot be removed. Its last day ends the schedule instead.
                .end(ui::optional((all.len() > 1).then(|| remove.post("schedule", fields))))
                .end(Button::link(t!(context, "web-ward-change-shift"), edit))
        });
        Card::new(t!(context, "web-ward-shifts")).counted_list(rows)
    }

    fn exceptions(&self, context: &RequestContext<'_>) -> Card {
        let remove = |label, page, fields| Button::submit(label).quiet().post(page, fields);
        let mut rows = Vec::new();
        for entry in &self.schedule.exceptions {
            let fields = self.entry_fields("exception", entry);
            let source = html! { a href="absences" { (t!(context, "web-clinic-from-calendar")) } };
            let button = remove(t!(context, "web-ward-remove"), "schedule", fields);
            rows.push((entry, if entry.imported { source } else { button }));
        }
        for entry in &self.schedule.blocked_times {
            let fields = self.entry_fields("blocked", entry);
            rows.push((entry, remove(t!(context, "web-ward-reopen"), "reopen", fields)));
        }
        rows.order_by_key(|(entry, _)| entry.imported);

        let rows = rows.into_iter().map(|(entry, action)| {
            let v1::ScheduleException { practitioner, slot_minutes: minutes, capacity, .. } =
                *entry;
            let kind = match (minutes, practitioner) {
                (0, 0) => Tag::plain(t!(context, "web-ward-closed")),
                (0, _) => Tag::plain(t!(context, "web-clinic-absent")),
                _ => Tag::good(t!(context, "web-clinic-extra-session")),
            };
            Item::new(timetable::exception_title(context, entry)).end(kind).end(action).meta(&[
                &html! { @if practitioner > 0 { (self.clinic.practitioner_label(practitioner)) } },
                &html! { @if minutes > 0 { (t!(context, "web-clinic-slot-minutes", minutes)) } },
                &html! { @if capacity > 1 { (t!(context, "web-clinic-slot-capacity", capacity)) } },
            ])
        });
        Card::new(t!(context, "web-ward-closures-extra-sessions")).counted_list(rows)
    }
}
