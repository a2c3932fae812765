// One patient's day, from booking an appointment to reading who saw their data. It has its own
// demo, so that the access log and the offers of a bed are only those of this day.

import assert from "node:assert/strict";
import { startDemo } from "./demo.js";
import { linkOf, readMessage } from "./messages.js";
import { CURP, cancelBooking, getBooking, HOUR } from "./steps.js";
import { createVisitor, PHONE } from "./visitor.js";

/**
 * @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./demo.js").Demo} Demo
 * @typedef {Record<"patient" | "phone" | "reception" | "desk" | "ward" | "outsider", Visitor>
 *   & {demo: Demo, clinic: string}} Day
 */

const NAME = "Ramiro Prueba Olvera";
const AGE = "67 años";
const REASON = "tuberculosis con hemoptisis";
const CLINIC = "Clínica de Ejemplo";
const HOSPITAL = "Hospital de Muestra";
const STAFF = {
  reception: { login: "facility:71", name: "Rosa Ejemplo" },
  desk: { login: "desk:72", name: "Dr. Iván Muestra" },
  ward: { login: "facility:73", name: "Enf. Celia Prueba" },
};
const HOUR_MS = 3_600_000;
/** The last reminder is sent this long before the appointment. */
const REMINDER_LEAD_MS = 3 * HOUR_MS;

/**
 * Returns a time zone in which the day has more than five hours left. Check-in needs an appointment
 * of today, and late in the evening no Mexican zone has room for one after its reminder.
 */
function zoneWithTimeLeft() {
  const timeZone = "America/Mexico_City";
  const isEarly = new Date().toLocaleTimeString("en-GB", { timeZone }) < "19:00";
  return isEarly ? timeZone : "Asia/Tokyo";
}

/**
 * Adds a clinic and a hospital, whose institutions differ from each other and from that of the
 * demo's desk. The hospital has the country's only intensive care with isolation.
 * @param {Demo} demo
 */
async function openFacilities(demo) {
  const { institutionCode: taken } = await demo.call("desk", "caller");
  const [own, other] = ["IMS", "IST", "IMB"].filter((code) => code !== taken);
  const [clinic, hospital] = [`DF${own}999961`, `DF${other}999962`];
  const place = {
    municipality: 9015,
    position: { latitude: 19.43, longitude: -99.14 },
    timeZone: zoneWithTimeLeft(),
  };
  const bed = { area: "BED_AREA_INTENSIVE", ageGroup: "AGE_GROUP_ADULT", isolation: true };
  const facilities = [
    {
      clues: clinic,
      institutionCode: own,
      displayName: CLINIC,
      services: [{ code: "general", kind: { outpatient: 1 } }],
    },
    {
      clues: hospital,
      institutionCode: other,
      displayName: HOSPITAL,
      services: [{ code: "icu", kind: { bed }, beds: 20, confirmed: true }],
    },
  ].map((facility) => ({ ...facility, ...place, telephone: "55 5555 0160" }));
  await demo.call("operator", "facilities:import", { facilities });
  const counts = [{ name: `facilities/${hospital}/services/icu`, beds: { free: 20 } }];
  await demo.call("operator", "capacities:report", { counts });
  return { clinic, hospital };
}

/**
 * Makes the demo's citizen a patient of the clinic, whom only its institution covers.
 * @param {Demo} demo @param {string} clinic
 */
async function enrolPatient(demo, clinic) {
  const person = { curp: CURP.replaceAll("-", "").toUpperCase() };
  await demo.call("operator", `institutions/${clinic.slice(2, 5)}/affiliations:feed`, {
    sequence: 1,
    lines: [{ person, coverage: "COVERAGE_ACTIVE", fromDate: "2020-01-01" }],
  });
  // Make the patient 67.5 years old, so that the age shown cannot change during the test.
  const born = new Date(Date.now() - 67.5 * 365.25 * 24 * HOUR_MS);
  const details = {
    fullName: NAME,
    birthDate: born.toISOString().slice(0, 10),
    homeFacility: `facilities/${clinic}`,
  };
  await demo.call("citizen", "people:putDetails", { person, details });
}

/**
 * Prepares the facilities and the patient, and signs everyone in. The phone is not signed in.
 * @param {Demo} demo @param {(options?: object) => Promise<Visitor>} visit
 * @returns {Promise<Day>}
 */
async function startDay(demo, visit) {
  const { clinic, hospital } = await openFacilities(demo);
  await enrolPatient(demo, clinic);
  /** @param {{login: string}} staff @param {string} clues */
  const signIn = async ({ login }, clues) => visit({ token: await demo.issueToken(login, clues) });
  for (const { login, name: text } of Object.values(STAFF)) {
    const request = { name: `staff/${login}`, displayName: { text } };
    await demo.call("operator", "displayNames:put", request);
  }
  return {
    demo,
    clinic,
    patient: await visit({ token: demo.token("citizen"), viewport: PHONE }),
    phone: await visit({ viewport: PHONE, alsoVisits: demo.phone }),
    reception: await signIn(STAFF.reception, clinic),
    desk: await signIn(STAFF.desk, clinic),
    ward: await signIn(STAFF.ward, hospital),
    outsider: await visit({ token: demo.token("desk") }),
  };
}

/**
 * Asserts that a page has none of these texts, not even hidden.
 * @param {Visitor} user @param {string[]} texts
 */
async function expectNone(user, ...texts) {
  const html = await user.page.content();
  for (const text of texts) assert.ok(!html.includes(text), `${text} is in ${user.page.url()}`);
}

/** Asserts that a browser's title, URL and cookies reveal nothing. @param {Visitor} user */
async function expectNoTrace({ page }) {
  const kept = JSON.stringify([await page.title(), page.url(), await page.context().cookies()]);
  assert.doesNotMatch(kept, /Ramiro|Olvera|tuberculosis|400101/);
}

/**
 * Books an appointment whose reminder is due shortly, and returns its folio (booking number). If
 * the confirmation message is sent after the reminder is due, no reminder follows. So on a slow
 * machine, this cancels the booking and tries again with a later slot.
 * @param {Day} day @returns {Promise<string>}
 */
async function book(day, spareMs = 20_000) {
  const { demo, patient, clinic } = day;
  await patient.open("/web/citizen/");
  await patient.expectText("Hola, Ramiro");
  await patient.activate("Agendar una cita");
  await patient.expectText(CLINIC);
  const remindAt = Math.ceil((Date.now() + spareMs) / 1000) * 1000;
  const row = { stepSeconds: 60, lengthSeconds: 60, columns: 1, capacity: 9 };
  const startTime = new Date(remindAt + REMINDER_LEAD_MS);
  const shape = { ...row, startTime, rowSeconds: 86_400, rows: 1 };
  await demo.call("operator", `facilities/${clinic}/services/general/agendas`, { shape });
  await patient.activate(/./, "#specialties");
  await patient.activate(HOUR, ".hours li >> nth=-1");
  await patient.activate("Agendar esta cita");
  await patient.expectText(new RegExp(`Cita confirmada.*${NAME}`));
  const folio = patient.id();
  await readMessage(demo, new RegExp(`^Salud: .+ tiene una cita nueva.*folio ${folio}\\)`));
  if (Date.now() < remindAt) return folio;
  await cancelBooking(patient);
  return book(day, spareMs * 3);
}

/** @param {Day} day @param {string} folio */
async function confirmFromReminder({ demo, phone, reception }, folio) {
  const row = `#visit-${folio}`;
  await reception.open("/web/ward/day?view=list");
  assert.doesNotMatch(await reception.page.innerText(row), /Confirmó/);
  const reminder = await readMessage(demo, new RegExp(` tiene cita el.*folio ${folio}\\)`));
  assert.match(reminder, /Lugar: Clinica de Ejemplo/);
  assert.doesNotMatch(reminder, /Prueba|Olvera|Medicina/i, "a lock screen may show it");
  await phone.open(demo.phone);
  await phone.activate(linkOf(reminder), `li:has-text("tiene cita el")`);
  await phone.expectText(CLINIC);
  await expectNone(phone, NAME, AGE);
  await phone.activate("Sí, voy a asistir");
  await phone.expectText("Confirmaste tu asistencia");
  await reception.expectUpdate(new RegExp(`${NAME}.*Confirmó su asistencia`));
}

/** @param {Day} day @param {string} folio */
async function checkIn({ demo, reception }, folio) {
  await reception.open("/web/ward/check-in");
  await reception.submit(CURP);
  await reception.expectText(new RegExp(`${NAME}.*Llegada registrada.*${AGE} Sexo Hombre`));
  await expectNoTrace(reception);
  assert.equal((await getBooking(demo, folio)).status, "COMMITMENT_STATUS_ARRIVED");
  await reception.activate("Atendido", "#visit");
  assert.equal((await getBooking(demo, folio)).status, "COMMITMENT_STATUS_FULFILLED");
}

/** Refers the patient to the other institution, and returns the referral's ID. @param {Day} day */
async function referWithConsent({ desk, ward, patient }) {
  await desk.open("/web/desk/");
  await desk.submit(CURP);
  await desk.expectText(new RegExp(`${NAME}.*${AGE} · hombre`));
  await desk.submit(`UCI aislamiento verde motivo: ${REASON}`);
  await desk.expectText(new RegExp(`${HOSPITAL}.*Requiere su consentimiento`));
  await expectNoTrace(desk);
  await desk.activate("Referir");
  await desk.expectText(
    new RegExp(`${NAME}.*${AGE} Sexo Hombre Motivo ${REASON}`),
    "referral-offered",
  );
  const id = desk.id();

  await ward.open("/web/ward/");
  await ward.expectUpdate(new RegExp(`Solicitudes de lugar 1.*Referencia ${id}`));
  await expectNone(ward, NAME, AGE, REASON);

  await patient.open("/web/citizen/");
  await patient.activate("Requiere tu respuesta");
  await patient.expectText("Necesitamos tu consentimiento", "citizen-referral-consent");
  await patient.activate("Sí, autorizo");
  return id;
}

/** Accepts the referral, and returns the bed's booking number. @param {Day} day @param {string} id the referral's ID */
async function accept({ demo, desk, ward }, id) {
  await ward.expectUpdate(new RegExp(`Hombre, ${AGE}.*${REASON}.*${CLINIC}.*Referencia ${id}`));
  await expectNone(ward, NAME);
  await ward.activate("Aceptar");
  await ward.expectText(new RegExp(`Referencia ${id}: aceptada.*${NAME}`));
  await expectNoTrace(ward);
  await desk.expectUpdate(new RegExp(`Cama reservada.*${HOSPITAL}.*dio su consentimiento`));
  const { referral } = await demo.call("auditor", `referrals/${id}?consistency.linearizable=true`);
  const bed = referral.commitment.replace("bookings/", "");
  assert.equal((await getBooking(demo, bed)).basis.kind, "BASIS_KIND_CONSENT");
  return bed;
}

/** @param {Day} day @param {string} bed */
async function arrive({ demo, desk, ward }, bed) {
  await desk.activate("El paciente ya salió");
  await desk.expectText("Llega en 15 min", "referral-departure");
  await desk.activate("Llega en 30");
  await ward.expectUpdate(/Llega en [23]\d min/);
  await ward.activate("Llegó");
  await ward.expectText("se registró la llegada");
  assert.equal((await getBooking(demo, bed)).status, "COMMITMENT_STATUS_ARRIVED");
}

/** A third institution sees nothing, even with the CURP. @param {Day} day @param {string} id */
async function stayHiddenFromOthers({ outsider }, id) {
  await outsider.open("/web/desk/");
  await outsider.submit(CURP);
  await outsider.expectText("ni le ha dado su consentimiento");
  await expectNone(outsider, NAME, AGE, REASON, HOSPITAL);
  await outsider.open("/web/desk/");
  await outsider.submit("Ramiro Prueba");
  // The search may find one of the outsider's own patients with a similar name.
  await outsider.expectText(/Ningún paciente con un caso activo|Pacientes con ese nombre/);
  await expectNone(outsider, NAME, REASON);
  await outsider.open(`/web/desk/referral?id=${id}`);
  await expectNone(outsider, NAME, AGE, REASON, HOSPITAL);
}

/** @param {Day} day @param {string} bed */
async function discharge({ demo, ward }, bed) {
  await ward.activate("Ingresados");
  await ward.expectText(new RegExp(`${NAME}.*Hombre, ${AGE}.*${REASON}`));
  await ward.activate("Registrar egreso");
  await ward.activate("Egresó");
  await ward.expectText(/se registró el egreso.*No hay pacientes ingresados/);
  assert.equal((await getBooking(demo, bed)).status, "COMMITMENT_STATUS_FULFILLED");
}

/** @param {Day} day */
async function seeWhoLooked({ patient }) {
  await patient.open("/web/citizen/");
  await patient.activate("Cuenta", ".tabbar");
  await patient.activate("Quién consultó los datos");
  /** Opens a viewer's card, and returns its text. @param {{name: string}} staff */
  async function entriesOf({ name }) {
    const card = `main details:has(bdi:text-is("${name}"))`;
    assert.equal(await patient.page.locator(card).count(), 1, `one card for ${name}`);
    await patient.expand("registro", card);
    return patient.page.locator(card).innerText();
  }
  await patient.reloadUntil(STAFF.ward.name);
  assert.match(await entriesOf(STAFF.reception), new RegExp(CLINIC));
  assert.match(await entriesOf(STAFF.desk), new RegExp(`Mesa de referencia, ${CLINIC}`));
  const consented = new RegExp(`${HOSPITAL}.*El paciente dio su consentimiento`, "s");
  assert.match(await entriesOf(STAFF.ward), consented);
  await patient.expectText(/Elena Muestra.*Se le negó el acceso/, "citizen-whole-day");
}

/**
 * Takes one patient through the day.
 * @param {import("node:test").TestContext} context
 * @param {import("playwright-core").Browser} browser @param {boolean} script
 */
export async function liveWholeDay(context, browser, script) {
  const demo = await startDemo({ facilities: 32 });
  context.after(demo.stop);
  const day = await startDay(demo, async (options) => {
    const user = await createVisitor(browser, demo.address, { script, ...options });
    context.after(user.close);
    return user;
  });
  const folio = await book(day);
  await confirmFromReminder(day, folio);
  await checkIn(day, folio);
  const referral = await referWithConsent(day);
  const bed = await accept(day, referral);
  await arrive(day, bed);
  await stayHiddenFromOthers(day, referral);
  await discharge(day, bed);
  await seeWhoLooked(day);
}
