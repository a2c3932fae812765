//! The steps from an empty facility to its first booking. Nothing records them: each is derived
//! from the facility's state, so any colleague can continue.

use super::{Hospital, beds, services, staff};
use crate::components::tabs::Tab;
use crate::request::error::{PageError, none_if_forbidden};
use crate::ui::{self, Button, Card, Task};
use crate::ward::clinic::practitioners;
use i18n::{Message, t};
use maud::html;

/// What a step still needs.
struct Action {
    hint: Message,
    button: Message,
    url: String,
}

impl Action {
    fn new(hint: Message, button: Message, url: impl Into<String>) -> Self {
        Self { hint, button, url: url.into() }
    }
}

/// A step's label, and its action unless it is done.
type Step = (Message, Option<Action>);

pub(super) async fn card(hospital: &Hospital<'_>) -> Result<Card, PageError> {
    let context = hospital.clinic.context;
    let steps = steps(hospital, has_booked(hospital).await?)?;
    let total = steps.len() as u32;
    let part = steps.iter().filter(|(_, action)| action.is_none()).count() as u32;

    let to_task = |(label, action): Step| Task {
        label: context.translate(label),
        note: html! { @if let Some(action) = &action {
            small { (context.translate(action.hint)) }
            (Button::link(context.translate(action.button), &action.url).main())
        } },
        url: action.map(|action| action.url),
    };
    let tasks: Vec<_> = steps.into_iter().map(to_task).collect();
    let import = Button::link(t!(context, "web-hospital-import"), "import?sheet=appointments");

    let card = Card::new(t!(context, "web-hospital-setup"))
        .body(ui::meter(t!(context, "web-hospital-share", part, total), part * 100 / total))
        .part(ui::checklist(context, &tasks));
    Ok(if hospital.schedules.is_empty() { card } else { card.foot(import.quiet()) })
}

/// Whether the facility has had a booking. It reads one only if the public counts show none.
async fn has_booked(hospital: &Hospital<'_>) -> Result<bool, PageError> {
    if hospital.wards.iter().any(|ward| ward.capacity.last_number > 0)
        || hospital.schedules.iter().any(|schedule| schedule.fulfilled + schedule.no_shows > 0)
    {
        return Ok(true);
    }

    let context = hospital.clinic.context;
    let parent = context.caller.facility.clone();
    let page = rpc!(context, Bookings.list_bookings(ListBookingsRequest { parent, page_size: 1 }));
    Ok(none_if_forbidden(page)?.is_some_and(|page| !page.commitments.is_empty()))
}

fn steps(hospital: &Hospital<'_>, has_booked: bool) -> Result<Vec<Step>, PageError> {
    let facility = &hospital.clinic.facility;
    let contact = Action::new(
        t!("web-hospital-contact-step"),
        t!("web-hospital-complete"),
        "hospital-contact",
    );
    let lacks_contact = facility.address.is_empty() || facility.telephone.is_empty();
    let mut steps = vec![(t!("web-hospital-contact"), lacks_contact.then_some(contact))];

    if hospital.admits_patients() {
        let hint = t!("web-hospital-capabilities-hint");
        let declare = Action::new(hint, t!("web-hospital-add-capability"), "hospital-capability");
        steps.push((t!("web-hospital-wards"), ward_action(hospital)));
        steps.push((
            t!("web-hospital-capabilities"),
            facility.capabilities.is_empty().then_some(declare),
        ));
    }
    let only_admits = !hospital.wards.is_empty() && hospital.clinic.services().next().is_none();
    if !only_admits {
        steps.push((t!("web-hospital-clinics-and-hours"), clinic_action(hospital)));
    }
    if let Some(accounts) = &hospital.accounts {
        steps.push((t!("web-hospital-staff-and-jobs"), staff_action(accounts)?));
    }

    let context = hospital.clinic.context;
    let book = if only_admits {
        Action::new(
            t!("web-hospital-bed-step"),
            t!("web-hospital-open-board"),
            Tab::Beds.link(context).1,
        )
    } else {
        Action::new(
            t!("web-hospital-visit-step"),
            t!("web-hospital-open-agenda"),
            Tab::Day.link(context).1,
        )
    };
    steps.push((t!("web-hospital-first-booking"), (!has_booked).then_some(book)));
    Ok(steps)
}

fn ward_action(hospital: &Hospital<'_>) -> Option<Action> {
    let wards = &hospital.wards;
    if wards.is_empty() {
        let hint = t!("web-hospital-ward-step");
        return Some(Action::new(hint, t!("web-hospital-add-ward"), services::ADD_WARD_URL));
    }
    if let Some(ward) =
        wards.iter().find(|it| it.is_confirmed() && it.capacity.heard_time.is_none())
    {
        let hint = t!("web-operator-beds-offered-once-ward");
        return Some(Action::new(hint, t!("web-hospital-count"), beds::count_url(ward)));
    }

    let hint = match wards.iter().find(|ward| !ward.is_confirmed())?.capacity.requested_beds {
        Some(_) => t!("web-hospital-confirmation-step"),
        None => t!("web-hospital-beds-step"),
    };
    Some(Action::new(hint, t!("web-hospital-see-wards"), "#wards"))
}

fn clinic_action(hospital: &Hospital<'_>) -> Option<Action> {
    let clinic = &hospital.clinic;
    let Some(first) = clinic.services().next() else {
        let hint = t!("web-hospital-clinic-step");
        return Some(Action::new(hint, t!("web-hospital-add-clinic"), "add-service"));
    };
    if hospital.schedules.is_empty() {
        let url = services::schedule_url(&first.name);
        return Some(Action::new(t!("web-hospital-hours-step"), t!("web-hospital-publish"), url));
    }

    let lacks_name = |number: u32| clinic.practitioner(number).is_none_or(|it| it.text.is_empty());
    let name = Action::new(
        t!("web-hospital-names-step"),
        t!("web-hospital-name-doctors"),
        "practitioners",
    );
    practitioners::scheduled(&hospital.schedules).into_iter().any(lacks_name).then_some(name)
}

fn staff_action(accounts: &[api::v1::Account]) -> Result<Option<Action>, PageError> {
    if let Some(account) = accounts.iter().find(|account| staff::lacks_job(account)) {
        let url = staff::account_url(account)?;
        return Ok(Some(Action::new(
            t!("web-hospital-job-step"),
            t!("web-hospital-assign-job"),
            url,
        )));
    }

    let invite =
        Action::new(t!("web-hospital-invite-step"), t!("web-hospital-invite"), staff::INVITE_URL);
    Ok((accounts.len() < 2).then_some(invite))
}
