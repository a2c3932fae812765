// The pictures of the ward's guide.

import { startQuietDemo } from "../demo.js";
import { registerMember } from "../patients.js";
import { createVisitor } from "../visitor.js";
import { photograph } from "./camera.js";

/**
 * @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo
 * @typedef {import("playwright-core").Browser} Browser
 */

const WARD = "bed-general-adult";
const BED = { area: "BED_AREA_GENERAL", ageGroup: "AGE_GROUP_ADULT" };

/** @param {Browser} browser @param {Demo} demo @param {string} role */
export function signIn(browser, demo, role) {
  const viewport = { width: 1024, height: 800 };
  return createVisitor(browser, demo.address, { viewport, token: demo.token(role) });
}

/** @param {Visitor} user @param {RegExp} job */
export async function chooseJob(user, job) {
  await user.open("/web/ward/menu");
  const value = await user.page.locator("option", { hasText: job }).getAttribute("value");
  await user.page.selectOption("[name=job]", value);
  await user.activate("Guardar el puesto");
}

/**
 * Photographs the first match of `selector`, and outlines its control with this label.
 * @param {Visitor} user @param {string} selector @param {string} name @param {string} label
 */
export async function photographControl(user, selector, name, label) {
  for (const focused of await user.page.locator(":focus").all()) await focused.blur();
  const area = user.page.locator(selector).first();
  const controls = area.locator("a, button").filter({ hasText: label, visible: true });
  await photograph(area, name, controls.first());
}

/** Shortens the page's table, to keep its picture small. @param {Visitor} user @param {number} count */
export function keepRows(user, count) {
  return user.page.locator(`tbody tr:nth-child(n+${count + 1})`).evaluateAll((rows) => {
    for (const row of rows) row.remove();
  });
}

/** Adds a small hospital that refers patients to the staff's, and returns its name. @param {Demo} demo */
export async function addOrigin(demo) {
  const { facility, institutionCode } = await demo.call("ward", "caller");
  const { position, municipality, timeZone } = (await demo.call("ward", facility)).facility;
  const clues = `${facility.split("/")[1].slice(0, 5)}999941`;
  const services = [
    { code: WARD, kind: { bed: BED }, beds: 6, confirmed: true },
    { code: "family", kind: { outpatient: "SPECIALTY_FAMILY_MEDICINE" } },
  ];
  const record = { clues, institutionCode, position, municipality, timeZone, services };
  const facilities = [{ ...record, displayName: "Hospital Comunitario Ejemplo" }];
  await demo.call("operator", "facilities:import", { facilities });
  return `facilities/${clues}`;
}

/**
 * Refers a new patient.
 * @param {Demo} demo @param {string} fullName @param {string} reason
 * @param {{origin: string, triage: string, need: object, preferredWard?: string}} request
 */
export async function refer(demo, fullName, reason, request) {
  const { number: person } = await registerMember(demo, { fullName });
  const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
  const need = { ...request.need, near: facility.position };
  const body = { ...request, need, person, knownAt: facility.name };
  const { name } = await demo.call("operator", "referrals", body);
  const summary = { ageYears: 67, sex: "SEX_FEMALE", reason };
  await demo.call("operator", "patients:putSummary", { name, summary });
  return name;
}

/** Writes the counter-referral that the facility owes. @param {Visitor} doctor */
async function writeCounterReferral(doctor) {
  await doctor.activate("Referencias", "header");
  await doctor.activate("Referencia", "#owed");
  await doctor.activate("Escribir la contrarreferencia");
  for (const name of ["text", "diagnosis", "treatment", "plan", "physician"])
    await doctor.page.fill(`main [name=${name}]`, "Ejemplo");
  await doctor.page.fill("[name=licence]", "1234567");
  await doctor.activate("Enviar la nota");
}

/** @param {Visitor} nurse */
async function reportBeds(nurse) {
  await nurse.expand("Reportar", `#${WARD}`);
  await nurse.activate("Contar de nuevo", `#${WARD}`);
  const counts = { free: 8, occupied: 6, dirty: 1, cleaning: 1, blocked: 1, broken: 1 };
  for (const [name, count] of Object.entries(counts))
    await nurse.page.fill(`[name=${name}]`, `${count}`);
  await nurse.activate("Reportar");
  await nurse.activate("Camas", "header");
  await nurse.expand("Reportar", `#${WARD}`);
  await photographControl(nurse, `#${WARD}`, "ward-beds", "Sigue igual");
  await nurse.activate("Sigue igual", `#${WARD}`);
}

/** @param {Visitor} nurse @param {Demo} demo @param {string} origin */
async function receivePatient(nurse, demo, origin) {
  const request = { origin, triage: "TRIAGE_YELLOW", need: { bed: BED } };
  const name = await refer(demo, "Teresa Prueba Luna", "Neumonía", request);
  await nurse.reloadUntil("Neumonía");
  await photographControl(nurse, "#offers li", "ward-request", "Aceptar");
  await nurse.activate("Aceptar");
  const expectedTime = new Date(Date.now() + 30 * 60_000);
  const departure = { stage: "REFERRAL_STAGE_DEPARTED", expectedTime };
  await demo.call("operator", `${name}:advance`, departure);
  await nurse.reloadUntil("Llega en");
  await nurse.activate("Llegó", 'li:has-text("Teresa Prueba Luna")');
  await nurse.activate("Ingresados", "header");
  await nurse.activate("Referencia", "#admitted");
  await nurse.activate("Registrar el ingreso");
}

/** @param {Visitor} nurse */
async function discharge(nurse) {
  await nurse.activate("Ingresados", "header");
  await nurse.activate("Registrar egreso");
  await nurse.activate("Egresó");
}

/** @param {Visitor} nurse @param {Demo} demo @param {string} origin */
async function acknowledge(nurse, demo, origin) {
  const preferredWard = `${(await demo.call("ward", "caller")).facility}/services/${WARD}`;
  const request = { origin, triage: "TRIAGE_RED", need: { bed: BED }, preferredWard };
  await refer(demo, "Rosa Muestra Vega", "Dificultad respiratoria", request);
  await nurse.activate("Camas", "header");
  await nurse.reloadUntil("Dificultad respiratoria");
  await photographControl(nurse, "#emergencies li", "ward-emergency", "Enterado");
  await nurse.activate("Enterado");
}

/** @param {Visitor} nurse */
async function suspend(nurse) {
  await nurse.activate("Estado", "header");
  await nurse.activate("Suspender");
  await nurse.page.getByLabel("Saturación").check();
  await nurse.page.getByLabel(/^2 h/).check();
  await nurse.activate("Suspender ahora");
  await nurse.activate("Reanudar");
}

/** @param {Visitor} doctor @param {Demo} demo @param {string} origin */
async function returnPatient(doctor, demo, origin) {
  const counts = [{ name: `${origin}/services/${WARD}`, beds: { free: 6 } }];
  await demo.call("operator", "capacities:report", { counts });
  await writeCounterReferral(doctor);
  await doctor.activate("Reservar cama");
  await doctor.activate("Hoja de referencia");
  await doctor.expectText("Regresa a");
}

/** @param {Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo(100);
  try {
    const origin = await addOrigin(demo);
    const user = await signIn(browser, demo, "ward");
    await user.page.setViewportSize({ width: 1120, height: 800 });
    await chooseJob(user, /enfermería/i);
    await reportBeds(user);
    await receivePatient(user, demo, origin);
    await discharge(user);
    await acknowledge(user, demo, origin);
    await suspend(user);
    await chooseJob(user, /hospitalización/i);
    await returnPatient(user, demo, origin);
    await user.close();
  } finally {
    await demo.stop();
  }
}
