// The end-to-end tasks of each role. They run in sequence on one cluster.

import assert from "node:assert/strict";

/**
 * @typedef {Awaited<ReturnType<typeof import("./visitor.js").visitor>>} Visitor
 * @typedef {Record<"citizen" | "desk" | "ward" | "operator" | "auditor", Visitor>
 *   & {demo: import("./demo.js").Demo, script: boolean}} Stage
 */

const CURP = "xexa-400101-hdfbbb01";
const MOTHER = "XEXA200101MDFBBB09";
const HOUR = /^\d\d:\d\d/;
const OWN = '.card:not(:has-text("otra institución"))';
/** Selects the last day shown, because today's last slot could pass while it is being chosen. */
const LAST_DAY = "li:last-child";

/** @param {Visitor} citizen @param {string} card */
async function picks(citizen, card, whom = "Para mí") {
  await citizen.opens("/web/citizen/");
  await citizen.chooses("Agendar una cita");
  await citizen.sees("¿Para quién", "citizen-whom");
  await citizen.chooses(whom);
  await citizen.sees("¿Para qué", "citizen-what");
  await citizen.chooses("Pediatría");
  await citizen.sees("¿Dónde buscamos?", "citizen-near");
  await citizen.reaches("Elige una");
  await citizen.page.selectOption("select", { label: "Iztapalapa" });
  await citizen.chooses("Continuar");
  await citizen.sees("¿Cuándo puedes asistir?", "citizen-when");
  await citizen.chooses("Lo antes posible");
  await citizen.sees("de camino", "citizen-places");
  await citizen.chooses(/lugar/, `${card} ${LAST_DAY}`);
  await citizen.sees("¿A qué hora?", "citizen-hours");
  await citizen.chooses(HOUR, ".hours li:nth-child(2)");
  await citizen.sees("Revisa tu cita", "citizen-check");
}

/** @param {Visitor} citizen @param {string} card @param {string} [whom] */
async function books(citizen, card, whom) {
  await picks(citizen, card, whom);
  await citizen.chooses("Agendar esta cita");
}

/** @param {Visitor} who */
export async function cancels(who) {
  await who.chooses("Cancelar la reserva");
  await who.sees("¿Cancelar esta reserva?", "cancel");
  await who.chooses("Sí, cancelar");
  await who.sees("Reserva cancelada");
}

/** @param {Visitor} citizen */
async function withdraws(citizen, home = "/web/citizen/") {
  await citizen.opens(`${home}permissions`);
  await citizen.sees("Reservas que dependen de él: 1", "citizen-permissions");
  await citizen.chooses("Revocar este consentimiento");
  await citizen.sees("Requiere tu respuesta", "citizen-home");
  await citizen.chooses(/./, ".card");
  await citizen.sees("Terminó el consentimiento", "citizen-undecided");
  await citizen.chooses("Liberarla");
  await citizen.sees("negado o revocado");
}

/** @param {Stage["demo"]} demo @param {string} id */
export const booking = async (demo, id) =>
  (await demo.call("auditor", `bookings/${id}?consistency.linearizable=true`)).commitment;

/** @type {Record<string, (stage: Stage) => Promise<void>>} */
export const tasks = {
  async "a citizen books, keeps the papers, moves and cancels"({ citizen, demo }) {
    await books(citizen, OWN);
    await citizen.sees("Cita confirmada", "citizen-booked");
    const id = citizen.id();
    const { slotStartTime, timeZone } = await booking(demo, id);
    const start = new Date(slotStartTime);
    await citizen.sees(start.toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" }));
    await citizen.sees(
      start.toLocaleDateString("es-MX", { timeZone, day: "numeric", month: "long" }),
    );
    await citizen.page.goBack();
    await citizen.sees("Cita confirmada");
    assert.equal(citizen.id(), id, "Back books nothing");
    const entry = await citizen.downloads("Agregar a mi calendario");
    assert.ok(
      entry.includes(`DTSTART:${start.toISOString().replace(/[-:]|\.000/g, "")}\r\n`),
      entry,
    );
    const receipt = await citizen.downloads("comprobante firmado");

    await citizen.chooses("Confirmar mi asistencia");
    await citizen.sees("Ya confirmaste");
    await citizen.chooses("Reprogramar la cita");
    await citizen.chooses("Lo antes posible");
    await citizen.chooses("Ver más días en esta unidad");
    await citizen.sees("¿Qué día?", "citizen-days");
    await citizen.chooses(/lugar/, LAST_DAY);
    await citizen.chooses(HOUR, ".hours li:nth-child(4)");
    await citizen.sees("Sustituye a tu cita");
    await citizen.chooses("Agendar esta cita");
    assert.equal((await booking(demo, citizen.id())).transferredFrom, `bookings/${id}`);
    const moved = citizen.id();
    await citizen.opens(`/web/citizen/booking?id=${id}`);
    await citizen.chooses("Ver la cita nueva");
    assert.equal(citizen.id(), moved);
    await cancels(citizen);

    const changed = receipt.replace(
      /(proof=.{20})(.)/,
      (_, before, one) => before + (one === "A" ? "B" : "A"),
    );
    for (const [text, verdict] of [
      [receipt, `sin cambios. Folio ${id},`],
      [changed, "NO es válido"],
      [receipt.replace(`id=${id}`, `id=${moved}`), "NO es válido"],
      ["</textarea><script>", "no es un comprobante"],
    ]) {
      await citizen.opens("/web/citizen/verify");
      await citizen.page.fill("textarea", text);
      await citizen.chooses("Verificar");
      await citizen.sees(verdict, "verify");
    }
  },

  async "a citizen permits another institution, and withdraws it"({ citizen, demo }) {
    await books(citizen, '.card:has-text("otra institución")');
    await citizen.sees("Necesitamos tu consentimiento", "citizen-asked");
    await citizen.chooses("Sí, autorizo");
    await citizen.sees("Cita confirmada");
    assert.equal((await booking(demo, citizen.id())).basis.kind, "BASIS_KIND_CONSENT");
    await withdraws(citizen);
  },

  async "a parent books and permits for their child"({ citizen, demo }) {
    await books(citizen, '.card:has-text("otra institución")', "Tu hija o hijo");
    await citizen.chooses("Sí, autorizo");
    await citizen.sees(/hasta 20\d8.*Cita confirmada/, "citizen-child");
    const { represents } = await demo.call("citizen", "caller");
    assert.equal((await booking(demo, citizen.id())).person, represents[0].person);
    const theirs = new URL(".", citizen.page.url()).pathname;
    await citizen.opens(`${theirs}credential`);
    assert.ok(!citizen.page.url().includes("for-"), "a credential is its holder's alone");
    await withdraws(citizen, theirs);
  },

  async "a desk records a helper, and changes what they booked"({ desk, citizen, demo }) {
    const { institutionCode } = await demo.call("desk", "caller");
    await demo.call("operator", `institutions/${institutionCode}/affiliations:feed`, {
      sequence: 1,
      lines: [{ person: { curp: MOTHER }, coverage: "COVERAGE_ACTIVE", fromDate: "2020-01-01" }],
    });
    await desk.opens("/web/desk/");
    await desk.enters(MOTHER);
    const her = desk.page.url();
    await desk.chooses("Sus representantes");
    await desk.page.selectOption("#kind", { index: 1 });
    await desk.page.fill("#card", CURP);
    await desk.page.fill("#curp", MOTHER);
    await desk.enters();
    await desk.sees("18 años");
    await desk.page.selectOption("#kind", { index: 3 });
    await desk.chooses("Registrar");
    await desk.sees("Persona de apoyo (clave", "desk-representatives");
    await books(citizen, OWN, "a la que apoyas");
    await citizen.sees("Cita confirmada");
    const booked = citizen.page.url();
    await desk.opens(her);
    await desk.chooses("Sus reservas");
    await desk.chooses("Cita confirmada");
    const before = desk.id();
    await desk.chooses("Cambiar el día");
    await desk.chooses(/lugar/, LAST_DAY);
    await desk.chooses(HOUR, ".hours li:last-child");
    assert.equal((await booking(demo, desk.id())).transferredFrom, `bookings/${before}`);
    await cancels(desk);
    await citizen.opens("/web/citizen/family");
    await citizen.unfolds("Terminar", '.card:has-text("apoyas")');
    await citizen.sees("Personas a las que representas", "citizen-family");
    await citizen.chooses("Sí, terminarla");
    await citizen.opens(booked);
    await citizen.sees("No representas a esa persona");
  },

  async "two visits on one day, and one that is sooner"({ citizen, demo }) {
    await citizen.opens("/web/citizen/book?for=1&near=19.36,-99.09&part=0");
    await citizen.chooses("otra consulta el mismo día");
    await citizen.chooses("Estomatología");
    await citizen.sees("Elegir estas dos", "citizen-same-day");
    await citizen.chooses("Elegir estas dos");
    await citizen.chooses("Agendar esta cita");
    await citizen.sees("Tu primera cita ya está");
    await citizen.chooses("Agendar esta cita");
    const both = [];
    while (both.length < 2) {
      await citizen.chooses(/./, ".card");
      both.push(await booking(demo, citizen.id()));
      await citizen.chooses("fecha más próxima");
      await citizen.sees("¿Dónde y qué día?");
      await citizen.page.goBack();
      await cancels(citizen);
      await citizen.opens("/web/citizen/");
    }
    const minutes = (Date.parse(both[1].slotStartTime) - Date.parse(both[0].slotEndTime)) / 60_000;
    assert.ok(minutes >= 15 && minutes < 12 * 60, `${minutes} minutes lie between them`);
  },

  async "nothing free is no dead end"({ citizen }) {
    await citizen.opens("/web/citizen/book?for=48&near=17.06,-96.72&part=3&lang=en");
    await citizen.sees("No appointments are available", "citizen-nothing");
    await citizen.chooses("Español");
    await citizen.sees("Buscar cerca de otra ciudad");
    assert.doesNotMatch(await citizen.page.innerText("main"), /lista de espera/, "nobody has it");
    await citizen.opens("/web/citizen/wait?for=48&near=17.06,-96.72");
    await citizen.sees("Ninguna unidad");
    await citizen.opens("/web/citizen/wait?for=4&near=19.36,-99.09");
    await citizen.sees("Anotarme aquí", "citizen-wait");
    await citizen.chooses("Anotarme aquí");
    await citizen.opens("/web/citizen/waiting");
    await citizen.sees("Tu lugar en la lista: 1", "citizen-waiting");
    await citizen.chooses("Salir de la lista");
    await citizen.sees("No estás en ninguna");
  },

  async "who finds nothing at the weekend is shown other days"({ citizen }) {
    await citizen.opens("/web/citizen/book?for=7&near=19.36,-99.09&part=3");
    await citizen.sees("No hay citas en ese horario", "citizen-other-hours");
    await citizen.chooses(/lugar/, `.card ${LAST_DAY}`);
    await citizen.chooses(HOUR, ".hours");
    await citizen.sees("Revisa tu cita");
  },

  async "an hour that somebody else took leads to the others of its day"({ citizen, demo }) {
    await picks(citizen, OWN);
    const page = citizen.page.url();
    const legs = [{ candidates: [{ name: await citizen.page.inputValue("[name=place]") }] }];
    const taken = [];
    for (const _ of Array(200)) {
      const answer = await demo.call("operator", "bookings", { legs }).catch(() => undefined);
      if (!answer) break;
      taken.push(answer.grants[0].name);
    }
    await citizen.chooses("Agendar esta cita");
    await citizen.sees(/¿A qué hora\?.*ya no está disponible/, "citizen-taken");
    await citizen.opens(page);
    await citizen.sees("ya no está disponible");
    for (const name of taken) await demo.call("operator", `${name}:cancel`, {});
  },

  async "a desk books an emergency by the second key, and justifies it"({ desk, auditor, demo }) {
    await desk.opens("/web/desk/");
    await desk.enters("XEXA400101HDFBBB02");
    await desk.sees("dígito", "desk-wrong-card");
    await desk.chooses("Paciente sin identificar");
    await desk.sees("¿Qué necesita el paciente?", "desk-need");
    await desk.enters("UCI adulto con ventilador, rojo");
    await desk.sees("Reservar ahora", "desk-emergency");
    await desk.enters();
    await desk.sees(/Cama reservada.*Hospital.*Calle del Ejemplo.*Teléfono/, "desk-booked");
    const id = desk.id();
    assert.equal((await booking(demo, id)).basis.kind, "BASIS_KIND_EMERGENCY");
    await auditor.opens("/web/auditor/owed");
    await auditor.sees(`Folio ${id}`, "auditor-owed");
    await desk.enters();
    await desk.chooses(`Folio ${id}: justificar`);
    await desk.sees("¿por qué no se pidió el consentimiento?", "desk-justify");
    await desk.chooses("La vida del paciente estaba en peligro");
    await desk.learns("Urgencias por justificar 0");
    await desk.chooses("UCI adulto");
    await cancels(desk);
  },

  async "a desk scans a card, and the person answers on their telephone"({
    desk,
    citizen,
    script,
  }) {
    await citizen.opens("/web/citizen/credential");
    await citizen.sees("Muestra este código", "citizen-credential");
    const code = (await citizen.page.textContent("pre")) ?? "";
    await desk.opens("/web/desk/");
    await desk.enters(code);
    if (script) {
      await desk.page.keyboard.type("cama adulto");
      await desk.opens(desk.page.url());
      assert.equal(await desk.page.inputValue("#need"), "cama adulto", "nothing typed is lost");
    }
    await desk.page.fill("#need", "cama adulto amarillo");
    await desk.enters();
    await desk.sees("requiere su consentimiento", "desk-places");
    if (script) {
      const places = desk.page.url();
      await desk.page.keyboard.type("XEXA40");
      await desk.enters();
      await desk.sees("No se reconoce");
      await desk.opens(places);
    }
    await desk.chooses("Apartar y pedir consentimiento");
    await desk.sees("Pregúntale al paciente", "desk-asks");
    await desk.page.keyboard.press("Enter");
    await citizen.opens("/web/citizen/");
    await citizen.chooses(`Folio ${desk.id()}`);
    await citizen.chooses("Sí, autorizo");
    await desk.learns(/Fundamento\s*Consentimiento/i);
    await desk.enters();
    await desk.sees("Cama reservada");
    await withdraws(citizen);
    await citizen.opens("/web/citizen/seen");
    await citizen.sees("Mesa de referencia, Hospital", "citizen-seen");
  },

  async "a referral is accepted, arrives, and its bed is never offered twice"({
    desk,
    ward,
    demo,
    script,
  }) {
    const { facility } = await demo.call("ward", "caller");
    const beds = "#bed-general-adult";
    const offered = async () =>
      (
        await demo.call(
          "ward",
          `${facility}/services/bed-general-adult/capacity?consistency.linearizable=true`,
        )
      ).capacity;
    await ward.opens("/web/ward/");
    await ward.chooses("Contar de nuevo", beds);
    await ward.page.fill("[name=free]", "muchas");
    await ward.enters();
    await ward.sees("Libres: escribe un número", "ward-count");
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
    await ward.enters();

    await desk.opens("/web/desk/");
    await desk.chooses("Paciente sin identificar");
    await desk.enters("cama adulto verde");
    await desk.chooses("Referir");
    await desk.learns("En espera de respuesta", "desk-referral");
    const referral = desk.page.url();
    await desk.chooses("Pedir el consentimiento");
    await desk.chooses("El paciente acepta");
    const row = `li:has(strong:text-is("Folio ${desk.id()}"))`;
    await desk.opens("/web/desk/");
    await desk.sees(/En búsqueda de lugar 1.*Paciente sin identificar · /, "desk-home");
    if (script) {
      await desk.page.keyboard.press("ArrowRight");
      assert.equal(await desk.page.locator("#lists a:focus").count(), 1, "→ leads to the lists");
      await desk.opens("/web/desk/");
    }
    await desk.enters(new URL(referral).searchParams.get("id") ?? "");
    await desk.sees("Unidades consultadas");
    await desk.opens("/web/desk/");
    await ward.learns(/Solicitudes de lugar 1.*Referencia/, "ward-home");
    await ward.chooses("Aceptar");
    await desk.learns("Por trasladar o en camino 1");
    await desk.opens(referral);
    await desk.unfolds("El paciente ya salió");
    await desk.chooses("Llega en 30 min");
    await desk.sees("En camino");

    await ward.chooses("Llegó", row);
    await ward.chooses("Iniciar limpieza", beds);
    assert.equal((await offered()).reportedAvailable, 11, "their bed is taken");
    await ward.chooses("Ya está lista", beds);
    await ward.chooses("Sin personal", beds);
    await ward.chooses("Todo sigue igual");
    await ward.chooses("Pacientes con reserva");
    await ward.unfolds("Egreso", row);
    await ward.sees("su cama queda por limpiar", "ward-patients");
    await ward.chooses("Egresó", row);
    const {
      reportedAvailable,
      beds: { occupied, dirty, blocked },
    } = await offered();
    assert.deepEqual([reportedAvailable, occupied, dirty, blocked], [11, 2, 1, 1]);
    await ward.opens("/web/ward/day");
    await ward.sees("Citas de hoy", "ward-day");
  },

  async "the operations room sees what is late, and whose it is"({ desk, operator }) {
    await operator.opens("/web/operator/");
    await operator.sees("El sistema acepta reservas");
    await desk.opens("/web/desk/");
    await desk.chooses("Paciente sin identificar");
    await desk.enters("UCI adulto con aislamiento y ventilador, rojo");
    await desk.sees(/Ninguna unidad médica.*Sin aislamiento/, "desk-nothing");
    await desk.chooses("Referir");
    await operator.learns(/con plazo vencido 1.*Hospital/, "operations-country");
    await operator.chooses("Ags");
    await operator.chooses("Cuidados intensivos", "nav");
    await operator.sees("Aguascalientes · Cuidados intensivos", "operations-state");
    await desk.unfolds("Cerrar la referencia");
    await desk.chooses("Fue a otra parte");
    await operator.learns("con plazo vencido 0");
    await operator.opens("/");
  },

  async "an auditor goes from a person to a booking, a clerk and a facility"({ auditor }) {
    await auditor.opens("/web/auditor/");
    await auditor.sees("Buscar en la bitácora", "auditor-home");
    await auditor.enters(CURP);
    await auditor.sees("Consentimiento revocado", "auditor-person");
    await auditor.chooses("Folio");
    await auditor.sees("Otorgado", "auditor-booking");
    assert.match(await auditor.downloads("↓"), /cupo-receipt-1:/);
    await auditor.chooses("Hospital");
    await auditor.sees("Lo más reciente primero", "auditor-facility");
    await auditor.opens("/web/auditor/");
    await auditor.enters("facility:2");
    await auditor.sees("Oferta aceptada");
    await auditor.page.fill("#until", "2024-01-01T08:00");
    await auditor.chooses("Buscar");
    await auditor.sees("No se encontraron resultados");
    await auditor.opens("/web/auditor/");
    await auditor.chooses("Consentimientos revocados");
    await auditor.chooses("Ver a la persona");
    await auditor.sees(/Persona · /);
  },

  async "a desk books a teleconsultation with a room, falls back, and books a series"({
    desk,
    demo,
  }) {
    await desk.opens("/web/desk/");
    await desk.chooses("Paciente sin identificar");
    await desk.enters("teleconsulta medicina general");
    await desk.chooses("con consultorio aquí");
    const asked = new URL(desk.page.url()).searchParams;
    const { facility } = await demo.call("desk", (await demo.call("desk", "caller")).facility);
    const room = facility.services.findLast((/** @type {any} */ one) => one.kind.outpatient).name;
    const days = "MON TUES WEDNES THURS FRI SATUR SUN".split(" ");
    const weekdays = days.map((day) => `WEEKDAY_${day}DAY`);
    const shifts = [{ weekdays, slotMinutes: 5, capacity: 2, onHolidays: true }];
    const hours = { shifts, horizonDays: 14, strand: true };
    const contact = { videoLink: "https://video.example/{room}", telephone: "951 555 0100" };
    await demo.call("ward", `${room}/schedule:publish`, hours);
    const remote = `${asked.get("service")}/schedule:publish`;
    await demo.call("operator", remote, { ...hours, ...contact });
    /** Chooses the slot that begins so many slots from now. @param {number} slots */
    const ahead = (slots) =>
      desk.opens(`/web/desk/several?${asked}&start=${(Math.ceil(Date.now() / 3e5) + slots) * 3e8}`);

    await ahead(1);
    await desk.sees("Desde esta unidad", "desk-several");
    await desk.page.selectOption("#room", { index: 1 });
    await desk.chooses("Apartar todo junto");
    await desk.chooses("El paciente acepta");
    await desk.sees("Entrar a la videollamada", "desk-remote");
    await desk.chooses("Hacerla por teléfono");
    await desk.sees(/La consulta es por teléfono.*951 555 0100/);
    assert.equal((await booking(demo, desk.id())).jointCount, 2);

    await ahead(24);
    await desk.page.fill("[name=days]", "lun-dom");
    await desk.page.fill("[name=count]", "3");
    await desk.enters();
    await desk.sees("Citas reservadas: 3 de 3", "desk-series");
  },

  async "a telephone subscribes to a calendar until its address is ended"({ citizen }) {
    await citizen.opens("/web/citizen/");
    await citizen.chooses("Las citas en tu calendario");
    await citizen.chooses("Crear un enlace");
    await citizen.sees("Agregar a mi calendario", "citizen-subscribed");
    const address = (await citizen.page.textContent("pre")) ?? "";
    assert.match(await (await fetch(address)).text(), /^BEGIN:VCALENDAR\r\n/);
    await citizen.opens("/web/citizen/subscription");
    await citizen.chooses("Desactivar el enlace");
    await citizen.sees("quedó desactivado", "citizen-subscription");
    assert.equal((await fetch(address)).status, 404);
  },
};
