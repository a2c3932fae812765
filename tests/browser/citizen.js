// A citizen's tasks.

import assert from "node:assert/strict";
import { citizenDetailsTasks } from "./citizen-details.js";
import { addService, cancelBooking, getBooking, HOUR, LAST_DAY, OWN_INSTITUTION } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor */

/**
 * Searches for a slot, for the user or for the relative whose row has the text `patient`.
 * @param {Visitor} citizen @param {string} card
 */
async function pickSlot(citizen, card, patient = "") {
  await citizen.open("/web/citizen/");
  if (patient) await citizen.activate("Agendar:", `#family li:has-text("${patient}")`);
  else await citizen.activate("Agendar una cita");
  const elsewhere = "Otra especialidad u otra unidad";
  if (await citizen.page.getByText(elsewhere).count()) await citizen.activate(elsewhere);
  await citizen.expectText("¿Para qué", "citizen-what");
  await citizen.page.fill("#find", "ninos");
  await citizen.activate("Buscar");
  await citizen.expectText("Cirugía pediátricaOperación", "citizen-found");
  await citizen.activate("Pediatría", "#specialties");
  await citizen.expectText("¿Dónde buscamos?", "citizen-near");
  await citizen.page.fill("#near", "Iztapalapa");
  await citizen.activate("Continuar");
  await citizen.expectText("¿Cuándo puedes asistir?", "citizen-when");
  await citizen.activate("Lo antes posible");
  await citizen.expectText("aprox. de camino", "citizen-places");
  await citizen.activate(/lugar/, `${card} ${LAST_DAY}`);
  await citizen.expectText("Elige día y hora", "citizen-hours");
  await citizen.activate(HOUR, ".hours li:nth-child(2)");
  await citizen.expectText("Revisa tu cita", "citizen-check");
}

/** @param {Visitor} citizen @param {string} card @param {string} [patient] */
export async function bookSlot(citizen, card, patient) {
  await pickSlot(citizen, card, patient);
  await citizen.activate("Agendar esta cita");
}

/** @param {Visitor} citizen */
export async function revokeConsent(citizen, home = "/web/citizen/") {
  await citizen.open(`${home}permissions`);
  await citizen.expectText("1 reserva depende de este consentimiento", "citizen-permissions");
  await citizen.activate("Revocar este consentimiento");
  // A relative's deadline is on top of the user's own page too.
  await citizen.open("/web/citizen/");
  await citizen.expectText(/Pendientes Requiere tu respuesta.*Límite.*Agendar una/, "citizen-home");
  await citizen.activate("Requiere tu respuesta");
  await citizen.expectText("Terminó el consentimiento", "citizen-undecided");
  await citizen.activate("Renunciar a esta reserva");
  await citizen.expectText("falta de consentimiento");
}

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const citizenTasks = {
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
    assert.equal(await citizen.page.locator("main :is(a, button).btn:visible").count(), 3);
    const entry = await citizen.download("Agregar a mi calendario");
    assert.ok(
      entry.includes(`DTSTART:${start.toISOString().replace(/[-:]|\.000/g, "")}\r\n`),
      entry,
    );
    const receipt = await citizen.download("comprobante firmado");

    await citizen.activate("Confirmar mi asistencia");
    await citizen.expectText("Ya confirmaste");
    await citizen.activate("Cambiar");
    await citizen.activate("Más días");
    await citizen.expectText("Días más próximos", "citizen-days");
    await citizen.activate(/lugar/, LAST_DAY);
    await citizen.activate(HOUR, ".hours li:nth-child(4)");
    await citizen.expectText("Sustituye a tu cita", "citizen-check-move");
    const review = citizen.page.url();
    await citizen.activate("Agendar esta cita");
    assert.equal((await getBooking(demo, citizen.id())).transferredFrom, `bookings/${id}`);
    const moved = citizen.id();
    for (const step of ["review", "times"]) {
      await citizen.page.goBack();
      assert.equal(citizen.id(), moved, `Back to the ${step} shows the new appointment`);
    }
    await citizen.open(`/web/citizen/booking?id=${id}`);
    await citizen.expectText("Ver la cita nueva", "citizen-moved");
    await citizen.activate("Ver la cita nueva");
    assert.equal(citizen.id(), moved);
    await cancelBooking(citizen);
    await citizen.page.goBack();
    await citizen.expectText("Reserva cancelada", "citizen-cancelled");
    await citizen.open(review);
    assert.doesNotMatch(await citizen.page.innerText("main"), /confirmada|sigue igual|Sustituye/);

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

  async "a slot of another institution asks for consent, even without a search"({ citizen }) {
    await pickSlot(citizen, '.card:has-text("otra institución")');
    await citizen.open(citizen.page.url().replace("ask=1&", ""));
    assert.doesNotMatch(await citizen.page.innerText("main"), /otra institución/);
    await citizen.activate("Agendar esta cita");
    await citizen.expectText("Necesitamos tu consentimiento");
    await citizen.activate("No autorizo");
    await citizen.expectText("falta de consentimiento");
  },

  async "a parent books and consents for their child"({ citizen, demo }) {
    await bookSlot(citizen, '.card:has-text("otra institución")', "Tu hija o hijo");
    await citizen.activate("Sí, autorizo");
    await citizen.expectText(/(en nombre de|hasta 20\d8).*Cita confirmada/, "citizen-child");
    const { represents } = await demo.call("citizen", "caller");
    assert.equal((await getBooking(demo, citizen.id())).person, represents[0].person);
    const childHome = new URL(".", citizen.page.url()).pathname;
    await citizen.activate("Citas", ".tabbar");
    await citizen.expectText(/en nombre de.*Sus citas.*Pediatría/, "citizen-child-visits");
    await citizen.activate("Lo mío", ".tabbar");
    await citizen.expectText("Hola, José");
    await citizen.open(`${childHome}credential`);
    assert.ok(!citizen.page.url().includes("for-"), "only the holder can see a credential");
    await revokeConsent(citizen, childHome);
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
    await citizen.expectText("Mis citas", "citizen-visits");
    const visits = [];
    while (visits.length < 2) {
      await citizen.activate(/./, "#visits");
      visits.push(await getBooking(demo, citizen.id()));
      await citizen.activate("fecha más próxima");
      await citizen.expectText("¿Dónde y qué día?");
      await citizen.page.goBack();
      await cancelBooking(citizen);
      await citizen.activate("Citas", ".tabbar");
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
    await citizen.expectText(/Ninguna unidad.*Buscar cerca de otra ciudad/);
    await citizen.open("/web/citizen/wait?for=4&near=19.36,-99.09");
    await citizen.expectText("Anotarme aquí", "citizen-wait");
    await citizen.activate("Anotarme aquí");
    await citizen.page.getByLabel("Martes").check();
    await citizen.page.selectOption("[name=from_minute]", { label: "16:00" });
    await citizen.expectText("Días disponibles", "citizen-wait-hours");
    await citizen.activate("Anotarme aquí");
    await citizen.expectText("Martes Desde las 16:00");
    await citizen.expectText("Tu lugar en la lista: 1", "citizen-waiting");
    await citizen.expectText(/puedes llamar a la unidad.*Cómo te avisamos/);
    await citizen.activate("Buscar en otras unidades cercanas");
    await citizen.expectText("¿Dónde y qué día?");
    await citizen.page.goBack();
    await citizen.activate("Ver los días libres");
    await citizen.expectText("Elige día y hora");
    await citizen.page.goBack();
    await citizen.activate("Salir de la lista");
    await citizen.expectText("No estás en ninguna");
  },

  async "a search that cannot ask for consent names the nearer clinics"({ citizen, demo }) {
    const { facility } = await demo.call("ward", "caller");
    const { displayName, position } = (await demo.call("ward", facility)).facility;
    const near = `${position.latitude},${position.longitude}`;
    await citizen.open(`/web/citizen/book?for=2&also=4&near=${near}&part=0`);
    await citizen.expectText("Más cerca, en otra institución", "citizen-nearer");
    assert.ok((await citizen.page.innerText("#nearer")).includes(displayName));
  },

  async "the longest list of times fits a citizen's page"({ citizen, demo }) {
    const service = await addService(demo, "many-times", "SPECIALTY_MEDICAL_GENETICS");
    const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 15 }];
    await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 14 });
    await citizen.open(`/web/citizen/hours?service=${service}`);
    await citizen.reloadUntil("lugares");
    await citizen.activate(/lugar/, LAST_DAY);
    await citizen.expectText("Horarios posteriores", "citizen-many-times");
    await citizen.activate("Horarios posteriores");
    await citizen.expectText("Por la tarde16:00");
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
    await citizen.expectText(/Elige día y hora.*ya no está disponible/, "citizen-taken");
    await citizen.open(page);
    await citizen.expectText("ya no está disponible");
    for (const name of taken) await demo.call("operator", `${name}:cancel`, {});
  },

  async "a calendar subscription works until its link is deactivated"({ citizen }) {
    await citizen.open("/web/citizen/visits");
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

  ...citizenDetailsTasks,
};
