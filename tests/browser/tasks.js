// The end-to-end tasks of each role. They run in sequence on one cluster.

import assert from "node:assert/strict";

/**
 * @typedef {Awaited<ReturnType<typeof import("./visitor.js").createVisitor>>} Visitor
 * @typedef {Record<"citizen" | "desk" | "ward" | "operator" | "auditor", Visitor>
 *   & {demo: import("./demo.js").Demo, script: boolean}} Fixture
 */

const CURP = "xexa-400101-hdfbbb01";
const MOTHER = "XEXA200101MDFBBB09";
const HOUR = /^\d\d:\d\d/;
const OWN_INSTITUTION = '.card:not(:has-text("otra institución"))';
/** Selects the last day shown, because today's last slot could pass while it is being chosen. */
const LAST_DAY = "li:last-child";

/** @param {Visitor} citizen @param {string} card */
async function pickSlot(citizen, card, patient = "Para mí") {
  await citizen.open("/web/citizen/");
  await citizen.activate("Agendar una cita");
  await citizen.expectText("¿Para quién", "citizen-whom");
  await citizen.activate(patient);
  await citizen.expectText("¿Para qué", "citizen-what");
  await citizen.activate("Pediatría");
  await citizen.expectText("¿Dónde buscamos?", "citizen-near");
  await citizen.tabTo("Elige una");
  await citizen.page.selectOption("select", { label: "Iztapalapa" });
  await citizen.activate("Continuar");
  await citizen.expectText("¿Cuándo puedes asistir?", "citizen-when");
  await citizen.activate("Lo antes posible");
  await citizen.expectText("de camino", "citizen-places");
  await citizen.activate(/lugar/, `${card} ${LAST_DAY}`);
  await citizen.expectText("¿A qué hora?", "citizen-hours");
  await citizen.activate(HOUR, ".hours li:nth-child(2)");
  await citizen.expectText("Revisa tu cita", "citizen-check");
}

/** @param {Visitor} citizen @param {string} card @param {string} [patient] */
async function bookSlot(citizen, card, patient) {
  await pickSlot(citizen, card, patient);
  await citizen.activate("Agendar esta cita");
}

/** @param {Visitor} user */
export async function cancelBooking(user) {
  await user.activate("Cancelar la reserva");
  await user.expectText("¿Cancelar esta reserva?", "cancel");
  await user.activate("Sí, cancelar");
  await user.expectText("Reserva cancelada");
}

/** @param {Visitor} citizen */
async function revokeConsent(citizen, home = "/web/citizen/") {
  await citizen.open(`${home}permissions`);
  await citizen.expectText("Reservas que dependen de él: 1", "citizen-permissions");
  await citizen.activate("Revocar este consentimiento");
  await citizen.expectText("Requiere tu respuesta", "citizen-home");
  await citizen.activate(/./, ".card");
  await citizen.expectText("Terminó el consentimiento", "citizen-undecided");
  await citizen.activate("Liberarla");
  await citizen.expectText("negado o revocado");
}

/** @param {Fixture["demo"]} demo @param {string} id */
export const getBooking = async (demo, id) =>
  (await demo.call("auditor", `bookings/${id}?consistency.linearizable=true`)).commitment;

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const tasks = {
  async "a citizen books, downloads a receipt, reschedules and cancels"({ citizen, demo }) {
    await bookSlot(citizen, OWN_INSTITUTION);
    await citizen.expectText("Cita confirmada", "citizen-booked");
    const id = citizen.id();
    const { slotStartTime, timeZone } = await getBooking(demo, id);
    const start = new Date(slotStartTime);
    await citizen.expectText(start.toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" }));
    await citizen.expectText(
      start.toLocaleDateString("es-MX", { timeZone, day: "numeric", month: "long" }),
    );
    await citizen.page.goBack();
    await citizen.expectText("Cita confirmada");
    assert.equal(citizen.id(), id, "Back books nothing");
    const entry = await citizen.download("Agregar a mi calendario");
    assert.ok(
      entry.includes(`DTSTART:${start.toISOString().replace(/[-:]|\.000/g, "")}\r\n`),
      entry,
    );
    const receipt = await citizen.download("comprobante firmado");

    await citizen.activate("Confirmar mi asistencia");
    await citizen.expectText("Ya confirmaste");
    await citizen.activate("Reprogramar la cita");
    await citizen.activate("Lo antes posible");
    await citizen.activate("Ver más días en esta unidad");
    await citizen.expectText("¿Qué día?", "citizen-days");
    await citizen.activate(/lugar/, LAST_DAY);
    await citizen.activate(HOUR, ".hours li:nth-child(4)");
    await citizen.expectText("Sustituye a tu cita");
    await citizen.activate("Agendar esta cita");
    assert.equal((await getBooking(demo, citizen.id())).transferredFrom, `bookings/${id}`);
    const moved = citizen.id();
    await citizen.open(`/web/citizen/booking?id=${id}`);
    await citizen.activate("Ver la cita nueva");
    assert.equal(citizen.id(), moved);
    await cancelBooking(citizen);

    const changed = receipt.replace(
      /(proof=.{20})(.)/,
      (_, before, char) => before + (char === "A" ? "B" : "A"),
    );
    for (const [text, expected] of [
      [receipt, `sin cambios. Folio ${id},`],
      [changed, "NO es válido"],
      [receipt.replace(`id=${id}`, `id=${moved}`), "NO es válido"],
      ["</textarea><script>", "no es un comprobante"],
    ]) {
      await citizen.open("/web/citizen/verify");
      await citizen.page.fill("textarea", text);
      await citizen.activate("Verificar");
      await citizen.expectText(expected, "verify");
    }
  },

  async "a citizen grants and revokes consent for another institution"({ citizen, demo }) {
    await bookSlot(citizen, '.card:has-text("otra institución")');
    await citizen.expectText("Necesitamos tu consentimiento", "citizen-asked");
    await citizen.activate("Sí, autorizo");
    await citizen.expectText("Cita confirmada");
    assert.equal((await getBooking(demo, citizen.id())).basis.kind, "BASIS_KIND_CONSENT");
    await revokeConsent(citizen);
  },

  async "a parent books and consents for their child"({ citizen, demo }) {
    await bookSlot(citizen, '.card:has-text("otra institución")', "Tu hija o hijo");
    await citizen.activate("Sí, autorizo");
    await citizen.expectText(/hasta 20\d8.*Cita confirmada/, "citizen-child");
    const { represents } = await demo.call("citizen", "caller");
    assert.equal((await getBooking(demo, citizen.id())).person, represents[0].person);
    const childHome = new URL(".", citizen.page.url()).pathname;
    await citizen.open(`${childHome}credential`);
    assert.ok(!citizen.page.url().includes("for-"), "only the holder can see a credential");
    await revokeConsent(citizen, childHome);
  },

  async "a desk registers a helper and reschedules their booking"({ desk, citizen, demo }) {
    const { institutionCode } = await demo.call("desk", "caller");
    await demo.call("operator", `institutions/${institutionCode}/affiliations:feed`, {
      sequence: 1,
      lines: [{ person: { curp: MOTHER }, coverage: "COVERAGE_ACTIVE", fromDate: "2020-01-01" }],
    });
    await desk.open("/web/desk/");
    await desk.submit(MOTHER);
    const motherUrl = desk.page.url();
    await desk.activate("Sus representantes");
    await desk.page.selectOption("#kind", { index: 1 });
    await desk.page.fill("#card", CURP);
    await desk.page.fill("#curp", MOTHER);
    await desk.submit();
    await desk.expectText("18 años");
    await desk.page.selectOption("#kind", { index: 3 });
    await desk.activate("Registrar");
    await desk.expectText("Persona de apoyo (clave", "desk-representatives");
    await bookSlot(citizen, OWN_INSTITUTION, "a la que apoyas");
    await citizen.expectText("Cita confirmada");
    const booked = citizen.page.url();
    await desk.open(motherUrl);
    await desk.activate("Sus reservas");
    await desk.activate("Cita confirmada");
    const before = desk.id();
    await desk.activate("Cambiar el día");
    await desk.activate(/lugar/, LAST_DAY);
    await desk.activate(HOUR, ".hours li:last-child");
    assert.equal((await getBooking(demo, desk.id())).transferredFrom, `bookings/${before}`);
    await cancelBooking(desk);
    await citizen.open("/web/citizen/family");
    await citizen.expand("Terminar", '.card:has-text("apoyas")');
    await citizen.expectText("Personas a las que representas", "citizen-family");
    await citizen.activate("Sí, terminarla");
    await citizen.open(booked);
    await citizen.expectText("No representas a esa persona");
  },

  async "a citizen books two same-day visits and looks for earlier slots"({ citizen, demo }) {
    await citizen.open("/web/citizen/book?for=1&near=19.36,-99.09&part=0");
    await citizen.activate("otra consulta el mismo día");
    await citizen.activate("Estomatología");
    await citizen.expectText("Elegir estas dos", "citizen-same-day");
    await citizen.activate("Elegir estas dos");
    await citizen.activate("Agendar esta cita");
    await citizen.expectText("Tu primera cita ya está");
    await citizen.activate("Agendar esta cita");
    const visits = [];
    while (visits.length < 2) {
      await citizen.activate(/./, ".card");
      visits.push(await getBooking(demo, citizen.id()));
      await citizen.activate("fecha más próxima");
      await citizen.expectText("¿Dónde y qué día?");
      await citizen.page.goBack();
      await cancelBooking(citizen);
      await citizen.open("/web/citizen/");
    }
    const minutes =
      (Date.parse(visits[1].slotStartTime) - Date.parse(visits[0].slotEndTime)) / 60_000;
    assert.ok(minutes >= 15 && minutes < 12 * 60, `${minutes} minutes between the visits`);
  },

  async "an empty search offers other cities and waiting lists"({ citizen }) {
    await citizen.open("/web/citizen/book?for=48&near=17.06,-96.72&part=3&lang=en");
    await citizen.expectText("No appointments are available", "citizen-nothing");
    await citizen.activate("Español");
    await citizen.expectText("Buscar cerca de otra ciudad");
    assert.doesNotMatch(
      await citizen.page.innerText("main"),
      /lista de espera/,
      "no facility offers the specialty",
    );
    await citizen.open("/web/citizen/wait?for=48&near=17.06,-96.72");
    await citizen.expectText("Ninguna unidad");
    await citizen.open("/web/citizen/wait?for=4&near=19.36,-99.09");
    await citizen.expectText("Anotarme aquí", "citizen-wait");
    await citizen.activate("Anotarme aquí");
    await citizen.open("/web/citizen/waiting");
    await citizen.expectText("Tu lugar en la lista: 1", "citizen-waiting");
    await citizen.activate("Salir de la lista");
    await citizen.expectText("No estás en ninguna");
  },

  async "an empty weekend search shows other days"({ citizen }) {
    await citizen.open("/web/citizen/book?for=7&near=19.36,-99.09&part=3");
    await citizen.expectText("No hay citas en ese horario", "citizen-other-hours");
    await citizen.activate(/lugar/, `.card ${LAST_DAY}`);
    await citizen.activate(HOUR, ".hours");
    await citizen.expectText("Revisa tu cita");
  },

  async "a slot that was just taken leads to the day's other slots"({ citizen, demo }) {
    await pickSlot(citizen, OWN_INSTITUTION);
    const page = citizen.page.url();
    const legs = [{ candidates: [{ name: await citizen.page.inputValue("[name=place]") }] }];
    const taken = [];
    for (const _ of Array(200)) {
      const response = await demo.call("operator", "bookings", { legs }).catch(() => undefined);
      if (!response) break;
      taken.push(response.grants[0].name);
    }
    await citizen.activate("Agendar esta cita");
    await citizen.expectText(/¿A qué hora\?.*ya no está disponible/, "citizen-taken");
    await citizen.open(page);
    await citizen.expectText("ya no está disponible");
    for (const name of taken) await demo.call("operator", `${name}:cancel`, {});
  },

  async "a desk books an emergency with Enter and justifies it"({ desk, auditor, demo }) {
    await desk.open("/web/desk/");
    await desk.submit("XEXA400101HDFBBB02");
    await desk.expectText("dígito", "desk-wrong-card");
    await desk.activate("Paciente sin identificar");
    await desk.expectText("¿Qué necesita el paciente?", "desk-need");
    await desk.submit("UCI adulto con ventilador, rojo");
    await desk.expectText("Reservar ahora", "desk-emergency");
    await desk.submit();
    await desk.expectText(/Cama reservada.*Hospital.*Calle del Ejemplo.*Teléfono/, "desk-booked");
    const id = desk.id();
    assert.equal((await getBooking(demo, id)).basis.kind, "BASIS_KIND_EMERGENCY");
    await auditor.open("/web/auditor/owed");
    await auditor.expectText(`Folio ${id}`, "auditor-owed");
    await desk.submit();
    await desk.activate(`Folio ${id}: justificar`);
    await desk.expectText("¿por qué no se pidió el consentimiento?", "desk-justify");
    await desk.activate("La vida del paciente estaba en peligro");
    await desk.expectUpdate("Urgencias por justificar 0");
    await desk.activate("UCI adulto");
    await cancelBooking(desk);
  },

  async "a desk scans a credential and the patient consents by phone"({ desk, citizen, script }) {
    await citizen.open("/web/citizen/credential");
    await citizen.expectText("Muestra este código", "citizen-credential");
    const code = (await citizen.page.textContent("pre")) ?? "";
    await desk.open("/web/desk/");
    await desk.submit(code);
    if (script) {
      await desk.page.keyboard.type("cama adulto");
      await desk.open(desk.page.url());
      assert.equal(await desk.page.inputValue("#need"), "cama adulto", "nothing typed is lost");
    }
    await desk.page.fill("#need", "cama adulto amarillo");
    await desk.submit();
    await desk.expectText("requiere su consentimiento", "desk-places");
    if (script) {
      const places = desk.page.url();
      await desk.page.keyboard.type("XEXA40");
      await desk.submit();
      await desk.expectText("No se reconoce");
      await desk.open(places);
    }
    await desk.activate("Apartar y pedir consentimiento");
    await desk.expectText("Pregúntale al paciente", "desk-asks");
    await desk.page.keyboard.press("Enter");
    await citizen.open("/web/citizen/");
    await citizen.activate(`Folio ${desk.id()}`);
    await citizen.activate("Sí, autorizo");
    await desk.expectUpdate(/Fundamento\s*Consentimiento/i);
    await desk.submit();
    await desk.expectText("Cama reservada");
    await revokeConsent(citizen);
    await citizen.open("/web/citizen/seen");
    await citizen.expectText("Mesa de referencia, Hospital", "citizen-seen");
  },

  async "a referred patient arrives and the bed is not offered twice"({
    desk,
    ward,
    demo,
    script,
  }) {
    const { facility } = await demo.call("ward", "caller");
    const beds = "#bed-general-adult";
    const getCapacity = async () =>
      (
        await demo.call(
          "ward",
          `${facility}/services/bed-general-adult/capacity?consistency.linearizable=true`,
        )
      ).capacity;
    await ward.open("/web/ward/");
    await ward.activate("Contar de nuevo", beds);
    await ward.page.fill("[name=free]", "muchas");
    await ward.submit();
    await ward.expectText("Libres: escribe un número", "ward-count");
    for (const [name, count] of Object.entries({
      free: 12,
      occupied: 2,
      dirty: 1,
      cleaning: 0,
      blocked: 0,
      broken: 0,
    })) {
      await ward.page.fill(`[name=${name}]`, `${count}`);
    }
    await ward.submit();

    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("cama adulto verde");
    await desk.activate("Referir");
    await desk.expectUpdate("En espera de respuesta", "desk-referral");
    const referral = desk.page.url();
    await desk.activate("Pedir el consentimiento");
    await desk.activate("El paciente acepta");
    const row = `li:has(strong:text-is("Folio ${desk.id()}"))`;
    await desk.open("/web/desk/");
    await desk.expectText(/En búsqueda de lugar 1.*Paciente sin identificar · /, "desk-home");
    if (script) {
      await desk.page.keyboard.press("ArrowRight");
      assert.equal(await desk.page.locator("#lists a:focus").count(), 1, "→ leads to the lists");
      await desk.open("/web/desk/");
    }
    await desk.submit(new URL(referral).searchParams.get("id") ?? "");
    await desk.expectText(/Unidades consultadas/);
    await desk.open("/web/desk/");
    await ward.expectUpdate(/Solicitudes de lugar 1.*Referencia/, "ward-home");
    await ward.activate("Aceptar");
    await desk.expectUpdate("Por trasladar o en camino 1");
    await desk.open(referral);
    await desk.expand("El paciente ya salió");
    await desk.activate("Llega en 30 min");
    await desk.expectText("En camino");

    await ward.activate("Llegó", row);
    await ward.activate("Iniciar limpieza", beds);
    assert.equal((await getCapacity()).reportedAvailable, 11, "the patient's bed is occupied");
    await ward.activate("Ya está lista", beds);
    await ward.activate("Sin personal", beds);
    await ward.activate("Todo sigue igual");
    await ward.activate("Pacientes con reserva");
    await ward.expand("Egreso", row);
    await ward.expectText("su cama queda por limpiar", "ward-patients");
    await ward.activate("Egresó", row);
    const {
      reportedAvailable,
      beds: { occupied, dirty, blocked },
    } = await getCapacity();
    assert.deepEqual([reportedAvailable, occupied, dirty, blocked], [11, 2, 1, 1]);
    await ward.open("/web/ward/day");
    await ward.expectText("Citas de hoy", "ward-day");
  },

  async "an operator sees overdue referrals and their facilities"({ desk, operator }) {
    await operator.open("/web/operator/");
    await operator.expectText("El sistema acepta reservas");
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("UCI adulto con aislamiento y ventilador, rojo");
    await desk.expectText(/Ninguna unidad médica.*Sin aislamiento/, "desk-nothing");
    await desk.activate("Referir");
    await operator.expectUpdate(/con plazo vencido 1.*Hospital/, "operations-country");
    await operator.activate("Ags");
    await operator.activate("Cuidados intensivos", "nav");
    await operator.expectText("Aguascalientes · Cuidados intensivos", "operations-state");
    await desk.expand("Cerrar la referencia");
    await desk.activate("Fue a otra parte");
    await operator.expectUpdate("con plazo vencido 0");
    await operator.open("/");
  },

  async "an auditor navigates by person, booking, facility and staff"({ auditor }) {
    await auditor.open("/web/auditor/");
    await auditor.expectText("Buscar en la bitácora", "auditor-home");
    await auditor.submit(CURP);
    await auditor.expectText("Consentimiento revocado", "auditor-person");
    await auditor.activate("Folio");
    await auditor.expectText(/Otorgado/, "auditor-booking");
    assert.match(await auditor.download("↓"), /cupo-receipt-1:/);
    await auditor.activate("Hospital");
    await auditor.expectText("Lo más reciente primero", "auditor-facility");
    await auditor.open("/web/auditor/");
    await auditor.submit("facility:2");
    await auditor.expectText("Oferta aceptada");
    await auditor.page.fill("#until", "2024-01-01T08:00");
    await auditor.activate("Buscar");
    await auditor.expectText("No se encontraron resultados");
    await auditor.open("/web/auditor/");
    await auditor.activate("Consentimientos revocados");
    await auditor.activate("Ver a la persona");
    await auditor.expectText(/Persona · /);
  },

  async "a desk books a teleconsultation with a room, falls back, and books a series"({
    desk,
    demo,
  }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("teleconsulta medicina general");
    await desk.activate("con consultorio aquí");
    const params = new URL(desk.page.url()).searchParams;
    const { facility } = await demo.call("desk", (await demo.call("desk", "caller")).facility);
    const room = facility.services.findLast((/** @type {any} */ item) => item.kind.outpatient).name;
    const days = "MON TUES WEDNES THURS FRI SATUR SUN".split(" ");
    const weekdays = days.map((day) => `WEEKDAY_${day}DAY`);
    const shifts = [{ weekdays, slotMinutes: 5, capacity: 2, onHolidays: true }];
    const schedule = { shifts, horizonDays: 14, strand: true };
    const contact = { videoLink: "https://video.example/{room}", telephone: "951 555 0100" };
    await demo.call("ward", `${room}/schedule:publish`, schedule);
    const remote = `${params.get("service")}/schedule:publish`;
    await demo.call("operator", remote, { ...schedule, ...contact });
    /** Opens the slot that starts this many slots from now. @param {number} slots */
    const openSlot = (slots) =>
      desk.open(`/web/desk/several?${params}&start=${(Math.ceil(Date.now() / 3e5) + slots) * 3e8}`);

    await openSlot(1);
    await desk.expectText("Desde esta unidad", "desk-several");
    await desk.page.selectOption("#room", { index: 1 });
    await desk.activate("Apartar todo junto");
    await desk.activate("El paciente acepta");
    await desk.expectText("Entrar a la videollamada", "desk-remote");
    await desk.activate("Cambiar a consulta por teléfono");
    await desk.expectText(/La consulta es por teléfono.*951 555 0100/);
    assert.equal((await getBooking(demo, desk.id())).jointCount, 2);

    await openSlot(24);
    await desk.page.fill("[name=days]", "lun-dom");
    await desk.page.fill("[name=count]", "3");
    await desk.submit();
    await desk.expectText("Citas reservadas: 3 de 3", "desk-series");
  },

  async "a calendar subscription works until its link is deactivated"({ citizen }) {
    await citizen.open("/web/citizen/");
    await citizen.activate("Las citas en tu calendario");
    await citizen.activate("Crear un enlace");
    await citizen.expectText("Agregar a mi calendario", "citizen-subscribed");
    const address = (await citizen.page.textContent("pre")) ?? "";
    assert.match(await (await fetch(address)).text(), /^BEGIN:VCALENDAR\r\n/);
    await citizen.open("/web/citizen/subscription");
    await citizen.activate("Desactivar el enlace");
    await citizen.expectText("quedó desactivado", "citizen-subscription");
    assert.equal((await fetch(address)).status, 404);
  },
};
