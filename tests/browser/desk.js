// A referral desk's tasks.

import assert from "node:assert/strict";
import { bookSlot, revokeConsent } from "./citizen.js";
import { receiveCode } from "./messages.js";
import { newCurp, registerMember } from "./patients.js";
import {
  addService,
  cancelBooking,
  getBooking,
  HOUR,
  LAST_DAY,
  OWN_INSTITUTION,
  sendPatient,
} from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Registers a covered patient without details, and returns their CURP.
 * @param {Fixture["demo"]} demo @param {string} birthDate @param {"H" | "M"} sex
 */
const coverPatient = async (demo, birthDate, sex) =>
  (await registerMember(demo, undefined, newCurp(birthDate, sex))).curp;

/** @param {Fixture["demo"]} demo @param {string} id */
export const getReferral = async (demo, id) =>
  (await demo.call("desk", `referrals/${id}?consistency.linearizable=true`)).referral;

/** @param {Fixture["desk"]} desk */
export async function closeReferral(desk) {
  await desk.activate("Cerrar la referencia");
  await desk.activate("Fue a otra parte");
  await desk.expectText("Cerrada");
}

/** Signs in another clerk of the desk's facility. @param {Pick<Fixture, "demo" | "visit">} fixture */
export async function signInColleague({ demo, visit }) {
  const clues = (await demo.call("desk", "caller")).facility.replace("facilities/", "");
  return visit({ token: await demo.issueToken("desk:77", clues) });
}

/** @param {Fixture["desk"]} clerk @param {string} patient @param {string} representative */
async function confirmRepresentative(clerk, patient, representative) {
  await clerk.open("/web/desk/");
  await clerk.submit(patient);
  await clerk.activate("Sus representantes");
  await clerk.expectText("Por confirmar", "desk-confirm-representative");
  await clerk.page.fill("[id^=card-][name]", newCurp());
  await clerk.activate("Confirmar");
  await clerk.expectText("no es la persona que registró tu colega");
  await clerk.page.fill("[id^=card-][name]", representative);
  await clerk.activate("Confirmar");
  assert.doesNotMatch(await clerk.page.innerText("main"), /(Sin|Por) confirmar/);
}

/** Justifies the desk's emergencies from its home page. @param {Fixture["desk"]} desk */
export async function justifyAll(desk) {
  while (await desk.page.locator("#list-justify a").count()) {
    await desk.activate("justificar la urgencia antes");
    await desk.activate("No había un lugar más cercano");
    await desk.open("/web/desk/");
  }
}

/**
 * Opens a remote clinic and a room at the desk's hospital, both with five-minute slots around the
 * clock, and returns the clinic's CLUES. The clinic is new, because an existing one would keep its
 * slot in progress, and get no shorter slots until that one ends.
 * @param {Fixture["demo"]} demo
 */
async function openTeleconsultation(demo) {
  const clues = "OCIMB999941";
  const position = { latitude: 17, longitude: -96.7 };
  const location = { position, municipality: 20067, timeZone: "America/Mexico_City" };
  const record = { clues, institutionCode: "IMB", displayName: "Unidad de Telemedicina" };
  const services = [{ code: "remote", kind: { teleconsultation: 1 } }];
  const facilities = [{ ...record, ...location, services }];
  await demo.call("operator", "facilities:import", { facilities });
  const room = await addService(demo, "room", "SPECIALTY_CLINICAL_NUTRITION");
  const weekdays = [1, 2, 3, 4, 5, 6, 7];
  const shifts = [{ weekdays, slotMinutes: 5, capacity: 2, onHolidays: true }];
  const schedule = { shifts, horizonDays: 14 };
  const contact = { videoLink: "https://video.example/{room}", telephone: "951 555 0100" };
  const remote = `facilities/${clues}/services/remote`;
  await demo.call("operator", `${remote}/schedule:publish`, { ...schedule, ...contact });
  await demo.call("ward", `${room}/schedule:publish`, schedule);
  // Pages may read stale data, so wait until their server has applied the schedules.
  await demo.call("desk", `${room}/slots?consistency.linearizable=true`);
  return clues;
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const deskTasks = {
  async "a desk registers a helper and reschedules their booking"({
    desk,
    citizen,
    curp,
    demo,
    visit,
  }) {
    const mother = await coverPatient(demo, "1920-01-01", "M");
    await desk.open("/web/desk/");
    await desk.submit(mother);
    const motherUrl = desk.page.url();
    await desk.activate("Sus representantes");
    await desk.page.selectOption("#kind", { index: 1 });
    await desk.page.fill("#card", curp.toLowerCase().replace(/\d{6}/, "-$&-"));
    await desk.page.fill("#curp", mother);
    await desk.submit();
    await desk.expectText("18 años");
    await desk.page.selectOption("#kind", { index: 3 });
    await desk.activate(/^Registrar$/);
    await desk.expectText("Persona de apoyo (clave", "desk-representatives");
    await desk.expectText("Sin confirmar: solo permite agendar");
    await bookSlot(citizen, OWN_INSTITUTION, "a la que apoyas");
    await citizen.expectText("Cita confirmada");
    const booked = citizen.page.url();
    assert.equal(await desk.page.getByRole("button", { name: "Confirmar" }).count(), 0);
    await confirmRepresentative(await signInColleague({ demo, visit }), mother, curp);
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
    await citizen.activate("Sí, terminar la representación");
    await citizen.open(booked);
    await citizen.expectText("No representas a esa persona");
  },

  async "a desk records a death by mistake and undoes it"({ desk, demo }) {
    const mother = await coverPatient(demo, "1920-01-01", "M");
    await desk.open("/web/desk/");
    await desk.submit(mother);
    await desk.open(desk.page.url().replace("/case?", "/details?"));
    await desk.activate("Registrar o anular una defunción");
    await desk.expectText("se cancelan las reservas", "desk-death");
    await desk.page.check("[name=checked]");
    await desk.activate("Registrar la defunción");
    await desk.expectText("Está registrada la defunción", "desk-death-recorded");
    await desk.page.fill("[name=mistake]", "Era otra persona");
    await desk.activate("Anular la defunción");
    await desk.expectText("Se anuló la defunción", "desk-death-undone");

    await desk.open("/web/desk/");
    await desk.submit(newCurp());
    await desk.open(desk.page.url().replace("/case?", "/death?"));
    await desk.expectText("Solo la institución que cubre a la persona");
  },

  async "closing a referral for a death needs a confirmation"({ desk, demo }) {
    await desk.open("/web/desk/");
    await desk.submit(await coverPatient(demo, "1930-01-01", "H"));
    await desk.submit("cama adulto verde");
    await desk.activate("Referir al paciente");
    const id = desk.id();
    await desk.activate("Cerrar la referencia");
    await desk.expand("Murió");
    await desk.expectText("se cancelan las reservas", "desk-referral-death");
    await desk.page.getByRole("button", { name: "Registrar la defunción" }).click();
    assert.equal(await desk.page.locator("[name=checked]:invalid").count(), 1);
    assert.equal((await getReferral(demo, id)).closeReason, undefined);
    await desk.page.check("[name=checked]");
    await desk.activate("Registrar la defunción");
    assert.equal((await getReferral(demo, id)).closeReason, "CLOSE_REASON_DIED");
  },

  async "a desk books an emergency with Enter and justifies it"({ desk, auditor, demo }) {
    await desk.open("/web/desk/");
    await justifyAll(desk);
    await desk.submit("XEXA400101HDFBBB02");
    await desk.expectText("dígito", "desk-wrong-card");
    await desk.activate("Paciente sin identificar");
    await desk.expectText("¿Qué necesita el paciente?", "desk-need");
    await desk.submit("UCI mujer 70 años infarto con ventilaodr, rojo");
    await desk.expectText(/70 años.*mujer.*Motivo: infarto.*se leyó como «ventilador»/);
    await desk.submit();
    await desk.expectText("El motivo sugiere Código Infarto", "desk-pathway-question");
    assert.equal(await desk.page.locator("[name=place]").count(), 0, "Enter is not an answer");
    await desk.activate("No, buscar sin código");
    const stored = JSON.stringify([desk.page.url(), await desk.page.context().cookies()]);
    assert.doesNotMatch(stored, /mujer|infarto/, "the summary is in no URL or readable cookie");
    await desk.expectText("Enviar aquí", "desk-emergency");
    await desk.submit();
    await desk.expectText(
      /Cama reservada.*Hospital.*Calle del Ejemplo.*llama al \d/,
      "desk-booked",
    );
    const id = desk.id();
    const folio = (await getReferral(demo, id)).commitment.replace("bookings/", "");
    assert.equal((await getBooking(demo, folio)).basis.kind, "BASIS_KIND_EMERGENCY");
    await auditor.open("/web/auditor/owed");
    await auditor.expectText(new RegExp(`Folio ${folio}|Referencia ${id}`), "auditor-owed");
    await desk.submit();
    await desk.activate(`Referencia ${id}: justificar`);
    await desk.expectText("¿por qué no se pidió el consentimiento?", "desk-justify");
    await desk.activate("La vida del paciente estaba en peligro");
    await desk.expectUpdate("Urgencias por justificar 0");
    await desk.submit(`folio ${folio}`);
    await desk.expectText(`Referencia ${id}`);
    await closeReferral(desk);
  },

  async "a desk chooses a hospital with buttons, and a colleague takes over"(fixture) {
    const { desk, demo } = fixture;
    await desk.open("/web/desk/");
    await desk.submit("referencia 999999999");
    await desk.expectText("no tiene un caso con el número 999999999");
    await desk.activate("Paciente sin identificar");
    await desk.submit("45 años fractura narnja");
    await desk.expectText("el triage nunca se adivina", "desk-unclear-triage");
    await desk.activate("Naranja");
    await desk.activate("Hospitalización");
    await desk.expectText(/Naranja.*45 años.*Motivo «fractura»/);
    const places = await desk.page.locator("#places li").count();
    assert.equal(await desk.page.locator("#places .timebar").count(), places);
    const last = "#places li:nth-child(3)";
    const ward = await desk.page.inputValue(`${last} [name=place]`);
    const name = await desk.page.innerText(`${last} .what b`);
    await desk.expand("Elegir", last);
    const question = await desk.page.locator(".popover:visible").innerText();
    assert.ok(question.startsWith(`¿Enviar al paciente a ${name}?`), question);
    await desk.activate("Sí, enviar", last);
    const id = desk.id();
    assert.equal((await getReferral(demo, id)).offers[0].service, ward);
    await desk.activate("Cambiar de hospital");
    await desk.activate("Cambiar");
    await desk.page.fill("#need", "cama naranja");
    await desk.submit();
    const second = "#recommendation";
    const otherWard = await desk.page.inputValue(`${second} [name=place]`);
    await sendPatient(desk, second);
    assert.equal(desk.id(), id, "the case keeps its number");
    await desk.expectText(/45 años Motivo fractura/);
    assert.equal((await getReferral(demo, id)).offers.at(-1).service, otherWard);
    await desk.open("/web/desk/");
    await justifyAll(desk);

    const colleague = await signInColleague(fixture);
    await colleague.open("/web/desk/");
    assert.ok(await colleague.page.locator('#lists [href^="tel:"]').count(), "no number to call");
    await colleague.activate(`Referencia ${id}`, "#list-pending");
    await colleague.activate("Sale ahora");
    await colleague.expectText(/Llegada Prevista: .*En camino/, "desk-transfer");
    assert.ok((await getReferral(demo, id)).announcedTime);
    await desk.expectUpdate(new RegExp(`Referencia ${id}.*Llegada prevista`), "desk-transfers");
    await colleague.activate("Cambiar de hospital");
    await colleague.expectText(/Destino actual: .*Llegada prevista.*Ya va en camino.*Pierde su/);
    await colleague.activate("Cambiar");
    await colleague.activate("Rojo");
    await sendPatient(colleague);
    await colleague.expectText("el paciente ya tiene esta");
    assert.equal(colleague.id(), id, "there is no second bed");
    await closeReferral(colleague);
  },

  async "a desk refers from a postcode"({ desk, demo }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("cama adulto naranja");
    await desk.activate("Cambiar");
    await desk.expand("Partir de otra ubicación");
    await desk.page.fill("#near", "68000");
    await desk.activate("Rojo");
    await desk.activate("Sus datos");
    await desk.activate("Volver al paciente");
    await desk.expectText("Desde 68000 Oaxaca de Juárez", "desk-postcode");
    await desk.submit();
    const { need } = await getReferral(demo, desk.id());
    assert.deepEqual(need.near, { latitude: 17.07, longitude: -96.72 });
    await closeReferral(desk);
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },

  async "a desk turns an ambulance when its destination floods"({ desk, demo }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("cama adulto rojo");
    await desk.submit();
    const id = desk.id();
    const { origin, offers } = await getReferral(demo, id);
    const name = offers[0].service;
    assert.ok(!name.startsWith(origin), "Enter books another hospital");
    await desk.activate("Sale ahora");
    const { capacity } = await demo.call("operator", `${name}/capacity`);
    /** @param {object} count */
    const report = (count) =>
      demo.call("operator", "capacities:report", { counts: [{ name, ...count }] });
    await report({ beds: { outOfOrder: 1 } });
    await desk.expectUpdate(
      /fuera de servicio.*Mejor alternativa.*Destino actual/,
      "desk-bed-lost",
    );
    await desk.open("/web/desk/");
    await desk.activate("Revisar el destino", "#counts");
    await desk.activate(`Referencia ${id}`, "#list-pending");
    await sendPatient(desk, "#destinations");
    await desk.expectText(/Avisa a la ambulancia.*En camino.*Recibe/);
    const turned = await getReferral(demo, id);
    assert.equal(turned.stage, "REFERRAL_STAGE_DEPARTED");
    assert.notEqual(turned.offers.at(-1).service, name);
    await report({ beds: capacity.beds, available: capacity.reportedAvailable ?? 0 });
    await closeReferral(desk);
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },

  async "a desk records a patient's details and finds them by name"({ desk, demo }) {
    const curp = await coverPatient(demo, "1981-02-03", "H");
    await desk.open("/web/desk/");
    await desk.submit(curp);
    await desk.page.fill("#need", "cama hombre 45 años motivo: herida en el pie");
    await desk.activate("Rojo");
    await sendPatient(desk);
    const id = desk.id();
    await desk.expectText(/45 años Sexo Hombre Motivo herida en el pie/);
    await desk.activate("Abrir su registro");
    await desk.activate("Sus datos");
    await desk.page.fill("[name=full_name]", "Íñigo Prueba Muestra");
    await desk.page.fill("[name=phone]", "55");
    await desk.submit();
    assert.equal(await desk.page.locator("[name=phone][aria-invalid]").count(), 1);
    await desk.page.fill("[name=phone]", "555 555 0100");
    await desk.submit();
    await desk.expectText(/Íñigo Prueba Muestra.*Datos guardados.*Verificar/, "desk-details");
    await desk.page.fill("#otp", await receiveCode(demo, () => desk.activate("Enviar un código")));
    await desk.submit();
    await desk.expectText(/Verificado/);
    await desk.page.fill("[name=phone]", "");
    await desk.submit();
    assert.equal(await desk.page.inputValue("[name=phone]"), "");
    await desk.open("/web/desk/");
    await justifyAll(desk);
    await desk.submit("inigo prue");
    await desk.expectText(/Pacientes con ese nombre 1\s*Íñigo/, "desk-matches");
    await desk.activate(`Referencia ${id}`, "#matches");
    await desk.expand("Corregir la edad");
    await desk.page.fill("[name=age]", "5");
    await desk.submit();
    await desk.expectText(/El tipo de cama no corresponde a la edad/);
    await desk.expand("Corregir la edad");
    await desk.page.fill("[name=age]", "54");
    await desk.submit();
    await desk.expectText(/Íñigo Prueba Muestra.*54 años/, "desk-named");
    assert.equal(await desk.page.getByText("no corresponde a la edad").count(), 0);
    assert.doesNotMatch(await desk.page.title(), /Prueba/);
    await closeReferral(desk);
  },

  async "a child's CURP selects paediatric beds"({ desk }) {
    await desk.open("/web/desk/");
    await desk.submit(newCurp(`${new Date().getFullYear() - 4}-01-01`));
    await desk.submit("UCI rojo");
    await desk.expectText(/[34] años.*pediatría/);
    assert.doesNotMatch(await desk.page.locator("#recommendation").innerText(), /adulto/);
  },

  async "a desk is warned of a need that contradicts the record"({ desk, demo }) {
    const curp = await coverPatient(demo, "1981-02-03", "H");
    const person = { curp };
    const details = { birthDate: "1981-02-03", sex: "SEX_MALE" };
    await demo.call("operator", "people:putDetails", { person, details });
    await desk.open("/web/desk/");
    await desk.submit(curp);
    await desk.submit("UCI mujer 20 años rojo");
    await desk.expectText(/no coincide con el registro.*Enviar aquí/, "desk-contradiction");
    assert.equal(await desk.page.locator(".unedited [autofocus]").count(), 0);
  },

  async "a desk takes consent by a one-time code"({ desk, demo }) {
    const temporary = { kind: "STANDING_FOREIGNER", clues: "DFIMS999970", label: "CODE" };
    const { number } = await demo.call("operator", "people", { person: { temporary } });
    const person = { number };
    const details = { fullName: "Eva Ejemplo Prueba", phone: "5500000171" };
    await demo.call("operator", "people:putDetails", { person, details });
    const oneTimeCode = await receiveCode(demo, () =>
      demo.call("operator", "people:sendCode", { person, codeUse: "USE_CONFIRM_PHONE" }),
    );
    await demo.call("operator", "people:confirmPhone", { person, oneTimeCode });
    const sendCode = () => receiveCode(demo, () => desk.activate(/Enviar (un|otro) código/));

    await desk.open("/web/desk/");
    await desk.submit(number);
    await desk.expectText("Nombre no disponible");
    const patientUrl = desk.page.url();
    await desk.submit("cama adulto");
    await desk.activate("Apartar y pedir consentimiento");
    await desk.page.fill("#otp", await sendCode());
    await desk.submit();
    await desk.expectText(/Eva Ejemplo Prueba.*Cama reservada/);
    await cancelBooking(desk);

    await desk.open(patientUrl);
    await desk.activate("Registrar su consentimiento");
    const code = await sendCode();
    await desk.page.fill("#otp", code === "000000" ? "111111" : "000000");
    await desk.submit();
    await desk.expectText("código es incorrecto", "desk-wrong-code");
    await desk.page.fill("#otp", code);
    await desk.submit();
    await desk.expectText(/Eva Ejemplo Prueba.*se confirmó con un código enviado/);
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
    await desk.expectText("Requiere su consentimiento", "desk-places");
    assert.equal(await desk.page.innerText("main .btn.main"), "Referir al paciente");
    const listed = await desk.page.locator("#places li").count();
    assert.equal(await desk.page.locator(".nearby .pin").count(), listed);
    assert.ok(await desk.page.locator(".nearby .land ~ .town").count(), "the map names towns");
    assert.equal(await desk.page.locator("[action=keep]").count(), 0, "a hospital must accept");
    await desk.activate("Cambiar");
    await desk.page.fill("#need", "cama adulto");
    await desk.submit();
    if (script) {
      const places = desk.page.url();
      await desk.page.keyboard.type("XEXA40");
      await desk.submit();
      await desk.expectText(/CURP.*Atender a un paciente/);
      await desk.open(places);
    }
    await desk.activate("Apartar y pedir consentimiento");
    await desk.expectText("Pregúntale al paciente", "desk-asks");
    await desk.page.keyboard.press("Enter");
    await citizen.open("/web/citizen/");
    await citizen.activate("Requiere tu respuesta");
    await citizen.activate("Sí, autorizo");
    await desk.expectUpdate("El paciente dio su consentimiento");
    await desk.submit();
    await desk.expectText("Cama reservada");
    await revokeConsent(citizen);
    await citizen.open("/web/citizen/seen");
    await citizen.reloadUntil("Mesa de referencia, Hospital", "citizen-seen");
  },

  async "a desk books a teleconsultation with a room, falls back, and books a series"({
    desk,
    demo,
  }) {
    const remote = await openTeleconsultation(demo);
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("teleconsulta medicina general");
    await desk.expectText("de cita", "desk-appointments");
    await desk.activate("Consultorio o serie", `li:has([href*="${remote}"])`);
    const params = new URL(desk.page.url()).searchParams;
    /** Opens the slot that starts this many slots from now. @param {number} slots */
    const openSlot = (slots) =>
      desk.open(`/web/desk/several?${params}&start=${(Math.ceil(Date.now() / 3e5) + slots) * 3e8}`);

    await openSlot(1);
    await desk.expectText("Teleconsulta desde esta unidad", "desk-several");
    const option = desk.page.locator("#room option", { hasText: "(room)" });
    await desk.page.selectOption("#room", await option.getAttribute("value"));
    await desk.activate("Apartar todos estos lugares juntos");
    await desk.activate("El paciente acepta");
    await desk.expectText("Entrar a la videollamada", "desk-remote");
    await desk.activate("Cambiar a consulta por teléfono");
    await desk.expectText(/La consulta es por teléfono.*951 555 0100/);
    assert.equal((await getBooking(demo, desk.id())).jointCount, 2);

    await openSlot(24);
    await desk.page.fill("[name=days]", "lun-dom");
    await desk.page.fill("[name=count]", "3");
    await desk.submit();
    await desk.expectText("3 citas reservadas de 3", "desk-series");
  },
};
