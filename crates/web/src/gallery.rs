//! The demo's gallery of the design system. Each specimen is named after its component in `ui`, and
//! shows sample people in Spanish.

use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::ui::*;
use i18n::{Language, t};
use maud::{Html, ToHtml, html};

/// Where the specimens' links and forms lead.
const HERE: &str = "components";
const SPANISH: &Language = &Language::Es;

/// Renders the gallery. Only a demo has one.
pub fn page(context: &RequestContext<'_>) -> PageResult {
    context.site.settings.config.trial_logins.as_ref().ok_or(PageError::NotFound)?;

    let body = html! { div.tiles.gallery lang=(SPANISH.tag()) {
        (controls()) (progress()) (data()) (messages()) (forms()) (tokens())
    } };
    Page::new(t!(context, "web-gallery-title")).wide().render(context, body)
}

fn specimen(name: &str, content: impl ToHtml) -> Html {
    html! { section.stack.tight { h2 lang="en" { (name) } (content) } }
}

fn wide_specimen(name: &str, content: impl ToHtml) -> Html {
    html! { div.wide { (specimen(name, content)) } }
}

fn controls() -> Html {
    let links = || {
        [
            TabLink::new("En camino", HERE, true).icon(Icon::Ambulance).count(2, false),
            TabLink::new("Camas", HERE, false).icon(Icon::Bed).count(1, true),
        ]
    };
    let views = [TabLink::new("Día", HERE, true), TabLink::new("Semana", HERE, false)];

    html! {
        (specimen("Button, view_switch", panel(html! { div.chips {
            (Button::submit("Confirmar cita").icon(Icon::Ok).main())
            (Button::submit("Cambiar"))
            (Button::submit("Sin cupo").disabled(true))
            (view_switch("Vista", views))
            (Button::print("Imprimir").quiet())
        } })))
        (specimen("tabs, bottom_tabs", Card::default()
            .part(tabs("Bandejas", links()))
            .part(bottom_tabs(SPANISH, "Teléfono", &links()))))
        (specimen("triage, Tag", panel(tags())))
    }
}

fn tags() -> Html {
    html! {
        p.chips { @for level in 1..=5 { (triage(SPANISH, level)) } }
        p.chips {
            (Tag::good("Al día").icon(Icon::Ok)) (Tag::plain("Por llegar"))
            (Tag::warning("Vencida")) (Tag::pending("Pendiente"))
        }
    }
}

fn progress() -> Html {
    let actions = html! { (Button::print("Imprimir")) hr; (Button::link("Cancelar…", HERE)) };
    let banner = PatientBanner {
        name: "María Ejemplo López",
        chips: Tag::warning("Alergia a la penicilina").to_html(),
        facts: Facts::default().with("Edad", "58 años").with("Sexo", "Mujer"),
        end: action_menu(SPANISH, "actions", actions),
    };
    let next = NextStep {
        turn: "Te toca a ti",
        title: "Avisa cuando salga la ambulancia",
        detail: html! {},
        action: Button::submit("Ya salió").icon(Icon::Ambulance).main().large().to_html(),
    };

    let times =
        [("Solicitud", "10:40"), ("Reserva", "10:42"), ("Salida", "10:50"), ("Llegada", "")];
    let all = times.map(|(label, time)| Step { label: label.into(), note: time.to_html() });
    let tasks = times.map(|(label, time)| Task {
        label,
        url: time.is_empty().then(|| HERE.into()),
        note: html! {},
    });
    let history = times[..3].iter().rev().map(|&(title, time)| TimelineEntry {
        time: time.into(),
        title: title.into(),
        note: "Dra. Elena Muestra".to_html(),
    });
    let countdown = |label, is_late| Countdown {
        label,
        duration: "12 min".to_html(),
        clock: "a las 11:26".into(),
        is_late,
    };

    html! {
        (wide_specimen("PatientBanner, Facts, action_menu", banner))
        (wide_specimen("steps, NextStep", panel(html! { (steps(&all, 2)) (next) })))
        (specimen("Countdown", panel(html! {
            div.row.between { (countdown("Llega en", false)) (countdown("Venció hace", true)) }
        })))
        (specimen("timeline", Card::default().part(timeline(history))))
        (specimen("checklist", Card::default().part(checklist(SPANISH, &tasks))))
    }
}

fn destination(rank: usize, name: &str, travel: u32, capability: Tag) -> Destination<'_> {
    let wait = 20;
    let time_bar = TimeBar {
        description: format!("{travel} minutos de traslado y {wait} de espera"),
        elapsed: 6,
        travel,
        wait,
        preparation: 0,
        limit: Some(94),
        scale: 100,
        is_fallback: rank > 1,
    };

    Destination {
        rank,
        is_recommended: rank == 1,
        name,
        meta: meta(&[&"IMSS", &"Reportó hace 2 min"]),
        chips: capability.to_html(),
        time_bar: time_bar.to_html(),
        time: format!("11:{}", travel + wait),
        caption: "Tratamiento".to_html(),
        action: Button::submit("Enviar aquí").main_if(rank == 1).to_html(),
    }
}

fn recommendation() -> Html {
    let recommendation = Recommendation {
        label: "Recomendado",
        name: "Hospital Regional Muestra",
        chips: Tag::good("Hemodinamia").icon(Icon::Ok).to_html(),
        reason: "Es el traslado más rápido con hemodinamia.".to_owned(),
        warnings: Notice::warning("Servicio lleno. Avisa por teléfono.").to_html(),
        times: Facts::default().with("Traslado", "35 min").with("Tratamiento", "12:05"),
        action: Button::submit("Enviar aquí").main().to_html(),
        note: "Al enviar se reserva la cama.".to_html(),
    };
    let sex = correctable("Hombre", "Corregir", Button::link("Mujer", HERE));

    html! { div.stack { div.card.chips.understood { (sex) } (recommendation) } }
}

fn data() -> Html {
    let legend = html! { (legend_entry("mark", "Traslado")) (legend_entry("queue", "Espera")) };
    let destinations = Card::new("2 hospitales cercanos").aside(legend).list([
        destination(1, "Hospital General Muestra", 30, Tag::good("Hemodinamia").icon(Icon::Ok)),
        destination(2, "Hospital Central Ficticio", 14, Tag::warning("Solo trombólisis")),
    ]);
    let items = [
        Item::link("Dolor de pecho", HERE).meta(&[&"Hombre, 66 años"]).end(Tag::warning("Venció")),
        Item::link("Pulso irregular", HERE).meta(&[&"Mujer, 72 años", &"UMF 57"]).selected(true),
    ];
    let rows = html! { @for (name, days) in [("Central Ficticio", 46), ("General Muestra", 22)] {
        tr { th scope="row" { (name) } td { (meter(format!("{days} días"), 2 * days)) } }
    } };
    let table = Table::new("Esperas", &["Hospital"], rows).sortable_column(
        "Espera",
        "Mediana",
        HERE,
        Some(SortOrder::Descending),
    );
    let figure = key_figure("Tiempo a cama", "42 min", Tag::plain("4 min menos"), "120 pacientes");

    html! {
        (wide_specimen("correctable, Recommendation", recommendation()))
        (wide_specimen("Destination, TimeBar", destinations))
        (specimen("Item", Card::default().list(items)))
        (specimen("Table, meter", Card::default().part(table)))
        (specimen("key_figure", figure))
    }
}

fn messages() -> Html {
    let confirmation = Confirmation {
        question: "¿Cancelar la referencia de José Ejemplo Ruiz?",
        consequences: &[&"Su cama queda libre para otro paciente.", &"No se puede deshacer."],
        confirm: Button::submit("Cancelar referencia"),
        keep: Button::link("Conservarla", HERE),
    };
    let empty = empty_state(Icon::Ok, "No hay referencias", "Las nuevas aparecerán aquí.");

    html! {
        (specimen("Notice, undo", html! {
            (notices()) (undo(SPANISH, "Llegó Luz Muestra Peña.", HERE, Fields::default()))
        }))
        (specimen("Confirmation", confirmation.render()))
        (specimen("empty_state", Card::default().part(empty)))
        (wide_specimen("connection_banner", connection_banner("Sin conexión", "Usa el teléfono.")))
    }
}

fn notices() -> Html {
    html! {
        (Notice::success("Cita agendada."))
        (Notice::warning("Sin reporte hace 3 h.").advice("Llama antes de enviar al paciente."))
        (Notice::error("Alguien acaba de tomar las 11:30."))
    }
}

fn forms() -> Html {
    let patients = ["María Ejemplo López", "María Ejemplo Santos"].into_iter().enumerate();
    let drawer = Drawer {
        title: "Nueva cita",
        close_url: HERE,
        facts: Facts::default().with("Hora", "11:30").with("Con", "Dr. Jorge Muestra"),
        content: html! {
            (Choices::new("patient", "Paciente", patients).value(0).rows())
            (Choices::new("reason", "Motivo", [(0, "Primera vez"), (1, "Seguimiento")]).value(1))
            (checkbox("sms", "Enviarle la cita por SMS", true))
        },
    };
    let field = Field::text("curp", "CURP")
        .hint("Viene en la credencial o en el acta de nacimiento.")
        .value("XXXX680412MPLXX")
        .error(Some("Faltan 3 caracteres: la CURP tiene 18."));
    let file = Attachment { title: "Laboratorio", url: HERE, meta: meta(&[&"PDF"]), preview: None };

    html! {
        (specimen("Drawer, Choices, checkbox", drawer.render(SPANISH)))
        (specimen("Field, disclosure", disclosure("identity", "Identificación", true, field)))
        (specimen("Slot, Attachment", panel(html! {
            (Slot::new(SlotState::Free, html! { (Icon::Plus) "Libre" }).link(HERE))
            (Slot::new(SlotState::Booked, "Noé Modelo").note(None, "Primera vez").link(HERE))
            (Slot::new(SlotState::Arrived, "Ian Ejemplo").note(Some(Icon::Time), "En sala, 4 min"))
            (Slot::new(SlotState::Late, "Eva Prueba").note(Some(Icon::Warning), "30 min tarde"))
            (file.render(SPANISH))
        })))
    }
}

fn tokens() -> Html {
    html! {
        (specimen("Type, occupancy_meter", panel(html! {
            p.display { "41 min" } p.big { "Cifra o título" } small { "Dato de apoyo" }
            @for percent in [55, 65, 75, 85, 95] { (occupancy_meter(percent)) }
        })))
        (specimen(".dark", html! { div.card.dark.pad.stack { (tags()) (notices()) } }))
        (specimen("Icon", panel(html! { p.chips lang="en" {
            @for icon in Icon::ALL { (Tag::plain(icon.name()).icon(*icon)) }
        } })))
    }
}
