// Referrals from start to end, on a cluster made by `cupo setup`. The operator loads the hospitals
// and the patients. Everything after that happens in a browser.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { answerInInbox } from "./inbox.js";
import { newCurp } from "./patients.js";
import { startPilot } from "./pilot.js";
import { avoidEndOfHour, HOUR, sendPatient, writeOrder } from "./steps.js";
import { createVisitor, PHONE } from "./visitor.js";

/**
 * @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./pilot.js").Pilot} Pilot
 * @typedef {Record<"desk" | "ward" | "originWard" | "receivingDesk" | "director", Visitor>} Staff
 */

const ORIGIN = { clues: "DFIMB999951", displayName: "Hospital Comunitario Ejemplo" };
const RECEIVER = { clues: "DFIMB999952", displayName: "Hospital Regional Muestra" };
const NAME = "Teresa Prueba Luna";
const DIAGNOSIS = "Neumonía <b>grave</b>";
const DOCTOR = { physician: "Dra. Elena Muestra", licence: "1234567" };
const TELEPHONE = "55 5555 0150";
const NEXT = "#next-step";

/** @param {Pilot} pilot */
async function openHospitals(pilot) {
  /** @param {string} code @param {string} area */
  const ward = (code, area) => {
    const kind = { bed: { area, ageGroup: "AGE_GROUP_ADULT" } };
    return { code, kind, beds: 6, confirmed: true };
  };
  /** @param {string} code */
  const clinic = (code) => ({ code, kind: { outpatient: `SPECIALTY_${code.toUpperCase()}` } });
  const family = { code: "family", kind: { outpatient: 1 } };
  const specialised = [clinic("laboratory"), clinic("cardiology")];
  const facilities = [
    { ...ORIGIN, services: [ward("general", "BED_AREA_GENERAL"), family] },
    { ...RECEIVER, services: [ward("icu", "BED_AREA_INTENSIVE"), ...specialised] },
  ].map((facility) => ({
    ...facility,
    institutionCode: "IMB",
    telephone: TELEPHONE,
    municipality: 9015,
    position: { latitude: 19.43, longitude: -99.14 },
    timeZone: "America/Mexico_City",
  }));
  await pilot.call("institutions/IMB", { institution: { displayName: "IMSS-Bienestar" } }, "PUT");
  await pilot.call("facilities:import", { facilities });
  const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
  for (const { clues, services } of facilities) {
    for (const { code, kind } of services) {
      const name = `facilities/${clues}/services/${code}`;
      const counts = [{ name, beds: { free: 6 } }];
      if ("bed" in kind) await pilot.call("capacities:report", { counts });
      else await pilot.call(`${name}/schedule:publish`, { shifts, horizonDays: 30 });
    }
  }
}

/** Registers a patient without insurance, whom IMSS-Bienestar covers. @param {Pilot} pilot */
async function register(pilot) {
  const person = { curp: newCurp() };
  const { number } = await pilot.call("people", { person });
  const details = { fullName: NAME, birthDate: "1961-01-02", sex: "SEX_FEMALE" };
  await pilot.call("people:putDetails", { person, details });
  return { ...person, number };
}

/** @param {Visitor} user @param {Record<string, string>} fields */
async function fill(user, fields) {
  for (const [name, text] of Object.entries(fields))
    await user.page.fill(`main [name=${name}]`, text);
}

/** Chooses a new PDF file, and returns its bytes. @param {Visitor} user @param {number} size */
async function choosePdf(user, size) {
  const buffer = Buffer.concat([Buffer.from("%PDF-1.7\n"), randomBytes(size)]);
  const file = { name: "scan.pdf", mimeType: "application/pdf", buffer };
  await user.page.setInputFiles("input[type=file]", file);
  return buffer;
}

/** @param {Visitor} user @param {Buffer} expected */
async function expectPdf({ page }, expected) {
  const link = await page.locator("a", { hasText: "PDF" }).first().getAttribute("href");
  const response = await page.request.get(new URL(link ?? "", page.url()).href);
  assert.equal(response.headers()["content-type"], "application/pdf");
  assert.ok(expected.equals(await response.body()), "the file arrives unchanged");
}

/** @param {Visitor} desk @param {string} curp */
async function openPatient(desk, curp) {
  await desk.open("/web/desk/");
  await desk.submit(curp);
}

/** @param {Visitor} user */
async function expectEachFactOnce({ page }) {
  const text = await page.innerText("main");
  for (const fact of [RECEIVER.displayName, "Cama reservada"])
    assert.equal(text.split(fact).length - 1, 1, fact);
  for (const part of [".countdown", ".next", ".btn.main"])
    assert.equal(await page.locator(`main ${part}:visible`).count(), 1, part);
}

/** Books an emergency bed, and returns the referral's ID. @param {Staff} staff @param {string} curp */
async function referEmergency({ desk }, curp) {
  await openPatient(desk, curp);
  await desk.submit("UCI naranja motivo: disnea");
  await sendPatient(desk);
  await desk.expectText(/Alergias: falta el dato.*Falta la nota de traslado/, "referral-booked");
  await desk.expectText(`llama al ${TELEPHONE}`);
  await expectEachFactOnce(desk);
  return desk.id();
}

/** @param {Staff} staff */
async function writeTransferNote({ desk }) {
  await desk.activate("Escribir la nota de traslado");
  await fill(desk, { diagnosis: DIAGNOSIS, substances: "Negados", temperature_tenths: "38.5" });
  await desk.expand("Datos de alarma");
  await desk.page.check("[name=sign_shock]");
  await desk.activate("Ver el triage sugerido");
  await desk.expectText(/Triage sugerido: rojo.*datos de choque/i, "referral-note");
  await desk.expectText("Solo cuenta los signos anotados");
  assert.equal(await desk.page.locator("#allergies:invalid").count(), 1);
  await fill(desk, { ...DOCTOR, allergies: "Penicilina", licence: "12a" });
  await desk.activate("Enviar la nota");
  await desk.expectText(/«Cédula profesional».*solo dígitos/);
  await fill(desk, DOCTOR);
  await desk.activate("Enviar la nota");
  await desk.expectText(new RegExp(`disnea.*${DIAGNOSIS}.*38\\.5`), "referral-sender");
  await desk.activate("Aplicar el triage sugerido");
  await desk.expectText(/Cama reservada.*Triage asignado: rojo/);
  await expectEachFactOnce(desk);
  await desk.activate("Asignar el nivel de triage");
  await desk.expectText("otra institución ya no podrá leer la nota", "referral-triage");
  await desk.activate("Volver a la referencia");
}

/** @param {Staff} staff @param {string} id */
async function takeOverNote({ originWard }, id) {
  await originWard.open(`/web/ward/referral?id=${id}`);
  await originWard.activate("Actualizar la nota");
  await originWard.expectText("Estos signos son de la nota anterior");
  assert.equal(await originWard.page.inputValue("#diagnosis"), DIAGNOSIS);
  assert.equal(await originWard.page.inputValue("#licence"), "");
}

/** @param {Staff} staff @param {string} id */
async function admit({ ward }, id) {
  await ward.open("/web/ward/");
  await ward.activate("Enterado");
  await ward.activate(`Referencia ${id}`);
  await ward.activate("Llegó", NEXT);
  await ward.activate("Registrar el ingreso", NEXT);
}

/** Attaches a small file by mistake, while the ward has the page open. @param {Staff} staff */
async function withdrawFile({ desk, ward }) {
  await choosePdf(desk, 100);
  await desk.activate("Adjuntar");
  await ward.expectUpdate("Documento PDF 1 KB");
  await desk.activate("Retirar el archivo");
  await ward.expectUpdate("La unidad retiró este archivo");
}

/** @param {Staff} staff @param {Visitor} patient @param {string} curp */
async function haveStudy({ desk, ward }, patient, curp) {
  await avoidEndOfHour();
  await openPatient(desk, curp);
  await desk.activate("Medicamentos, estudios y documentos");
  await desk.page.selectOption("[name=kind]", "49");
  await desk.page.selectOption("[name=visit]", "1");
  await desk.activate("Buscar horarios");
  await writeOrder(desk);
  await desk.activate("Agendar estos horarios");
  const title = `estudio n.º ${desk.id()}`;
  await ward.open("/web/ward/day?view=list");
  // Late in the evening, the first slot is tomorrow's.
  if (!(await ward.page.locator("#day .list").count())) await ward.activate("Día siguiente");
  await ward.activate("Llegó", "#day .list");
  await ward.activate("Atendido", "#day .list");
  await ward.open("/web/ward/studies");
  await ward.activate(title);
  const result = await choosePdf(ward, 300_000);
  await ward.page.check("[name=release]");
  await ward.activate("Enviar", "form:has([type=file])");
  await desk.reloadUntil("Abrir PDF");
  await expectPdf(desk, result);
  await patient.open("/web/citizen/documents");
  await patient.expectText("Muestras de laboratorio");
  await expectPdf(patient, result);
}

/** Discharges the patient, and writes the counter-referral. @param {Staff} staff @param {string} id */
async function discharge({ ward }, id) {
  await ward.open(`/web/ward/referral?id=${id}`);
  await ward.activate("Registrar egreso", NEXT);
  await ward.activate("Egresó");
  await ward.expectText("espera la contrarreferencia");
  await ward.open("/web/ward/");
  await ward.activate("Contrarreferencias por hacer");
  await ward.expectText(NAME, "referral-worklist");
  await ward.activate(`Referencia ${id}`, "#owed");
  await ward.activate("Escribir la contrarreferencia", NEXT);
  const care = { text: "Mejoró", diagnosis: "Neumonía resuelta", treatment: "Amoxicilina" };
  await fill(ward, { ...care, plan: "Revisar en una semana", ...DOCTOR });
  await ward.activate("Enviar la nota");
  await ward.expectText("Cita de seguimiento", "referral-return");
}

/** @param {Staff} staff @param {string} id */
async function openReply({ desk }, id) {
  await desk.open("/web/desk/");
  await desk.activate("Respuestas recibidas");
  await desk.activate(`Referencia ${id}`, "#replies");
}

/** @param {Staff} staff */
async function reportedAdmissions({ director }) {
  await director.open("/web/ward/report");
  assert.doesNotMatch(await director.page.innerText("main"), /Historial de muestra/);
  const tile = await director.page.locator(".kpi", { hasText: "Tiempo a cama" }).innerText();
  return tile.match(/(\S+) pacientes?/)?.[1];
}

/** @param {Staff} staff @param {Visitor} patient @param {string} curp */
async function transferAndReturn(staff, patient, curp) {
  const { desk, ward } = staff;
  assert.equal(await reportedAdmissions(staff), "0");
  const id = await referEmergency(staff, curp);
  await writeTransferNote(staff);
  await takeOverNote(staff, id);
  const scan = await choosePdf(desk, 5_000_000);
  await desk.activate("Adjuntar");
  await ward.open("/web/ward/");
  await ward.expectUpdate(new RegExp(`Mujer, .*${DIAGNOSIS}.*PDF.*Enterado`), "ward-attachment");
  await admit(staff, id);
  await ward.reloadUntil(
    new RegExp(`${NAME}.*Alergias: Penicilina.*${DIAGNOSIS}.*Historial.*Nota de traslado`),
    "referral-receiver",
  );
  await withdrawFile(staff);
  await expectPdf(ward, scan);
  await haveStudy(staff, patient, curp);
  await discharge(staff, id);
  await ward.activate("Medicina general");
  await ward.activate(/./, "#slots li:last-child");
  await ward.expectText("Ver las demás opciones", "referral-return-times");
  await ward.activate(HOUR, "#slots");
  await ward.expectText(`Regresa a ${ORIGIN.displayName}`);
  const text = await ward.page.locator("main").innerText();
  const booking = /Regresa a.*?Folio (\d+)/s.exec(text)?.[1];
  await ward.open(`/web/ward/booking?id=${booking}`);
  await ward.expectText(ORIGIN.displayName);
  assert.equal(await ward.page.locator('a[href^="cancel?"], [action="exchange"]').count(), 0);
  await ward.open(`/web/ward/referral?id=${id}`);
  const report = await choosePdf(ward, 300_000);
  await ward.activate("Adjuntar");
  await openReply(staff, id);
  await expectPdf(desk, report);
  await desk.activate("Hoja de referencia");
  const sheet = new RegExp(`Imprimir.*${NAME}.*Penicilina.*Regresa a.*Amoxicilina.*${DIAGNOSIS}`);
  await desk.expectText(sheet, "referral-sheet");
  assert.equal(await reportedAdmissions(staff), "<5");
}

/** @param {Staff} staff @param {string} curp */
async function returnToBed(staff, curp) {
  const { desk, ward, originWard, receivingDesk } = staff;
  const id = await referEmergency(staff, curp);
  await receivingDesk.open(`/web/desk/referral?id=${id}`);
  await receivingDesk.expectText(NAME, "referral-receiving-desk");
  for (const control of ['[href*="form=triage"]', '[href*="form=close"]', "#summary"]) {
    assert.equal(await desk.page.locator(control).count(), 1, control);
    assert.equal(await receivingDesk.page.locator(control).count(), 0, control);
  }
  await admit(staff, id);
  await discharge(staff, id);
  await ward.activate("Reservar cama");
  await originWard.open("/web/ward/");
  await originWard.activate("Llegó", "#coming");
  await originWard.open(`/web/ward/referral?id=${id}`);
  await originWard.expectText(/Esta referencia terminó.*Amoxicilina/);
}

/** @param {Staff} staff @param {string} curp */
async function askAndAdvise(staff, curp) {
  const { desk, ward } = staff;
  await avoidEndOfHour();
  await openPatient(desk, curp);
  await desk.submit("cardiología verde");
  await desk.activate("Referir");
  const id = desk.id();
  await ward.open("/web/ward/referrals");
  await ward.reloadUntil(`Referencia ${id}`);
  await ward.activate(`Referencia ${id}`, "#incoming");
  await openPatient(desk, curp);
  await desk.submit("cardiología verde");
  await desk.expectText("Ya tiene una referencia a esta especialidad");
  await ward.activate("Pedir información");
  await fill(ward, { text: "¿Tiene electrocardiograma?" });
  await ward.activate("Enviar la nota");
  await desk.open("/web/desk/");
  await desk.activate("Piden información", "#counts");
  await desk.activate(`Referencia ${id}`, "#list-pending");
  await desk.activate("Dar la información", NEXT);
  await desk.expectText("¿Tiene electrocardiograma?");
  await fill(desk, { text: "Ritmo sinusal" });
  await desk.activate("Enviar la nota");
  await ward.expectUpdate("Ritmo sinusal");
  await ward.activate("Responder por escrito");
  await fill(ward, { text: "Control anual en su clínica", ...DOCTOR });
  await ward.activate("Enviar y cerrar sin cita");
  await ward.expectText("Resuelta por escrito");
  await openReply(staff, id);
  await desk.expectText("Control anual en su clínica", "referral-advice");
}

/** @param {Staff} staff @param {string} curp */
async function acceptAppointment({ desk, ward }, curp) {
  await avoidEndOfHour();
  await openPatient(desk, curp);
  await desk.submit("cardiología verde");
  await desk.activate("Referir");
  await ward.open(`/web/ward/referral?id=${desk.id()}`);
  await ward.reloadUntil("Aceptar", "referral-request");
  await ward.activate("Aceptar", NEXT);
  await desk.page.reload();
  await desk.activate("Hoja de referencia");
  await desk.expectText(/Recibe Hospital Regional Muestra.*Cardiología .*\d:00 Folio/);
}

/**
 * @param {import("node:test").TestContext} context
 * @param {import("playwright-core").Browser} browser @param {boolean} script
 */
export async function followReferrals(context, browser, script) {
  const pilot = await startPilot(context);
  await openHospitals(pilot);
  /** @param {string} login @param {string[]} flags */
  async function signIn(login, ...flags) {
    const viewport = login.startsWith("citizen") ? PHONE : undefined;
    const token = await pilot.issue(login, ...flags);
    const options = { script, viewport, token, ownAuthority: true };
    const user = await createVisitor(browser, pilot.address, options);
    context.after(user.close);
    return user;
  }
  const staff = {
    desk: await signIn("desk:11", "--facility", ORIGIN.clues),
    originWard: await signIn("facility:12", "--facility", ORIGIN.clues),
    ward: await signIn("facility:13", "--facility", RECEIVER.clues),
    receivingDesk: await signIn("desk:16", "--facility", RECEIVER.clues),
    director: await signIn("facility:14", "--facility", RECEIVER.clues),
  };
  await context.test("a patient is transferred, studied, returned and counted", async () => {
    const { curp, number } = await register(pilot);
    await transferAndReturn(staff, await signIn("citizen:15", "--person", number), curp);
  });
  await context.test("a patient returns to a bed", async () =>
    returnToBed(staff, (await register(pilot)).curp),
  );
  await context.test("a specialist asks, and then advises in writing", async () =>
    askAndAdvise(staff, (await register(pilot)).curp),
  );
  await context.test("the sheet of an accepted referral has its appointment", async () =>
    acceptAppointment(staff, (await register(pilot)).curp),
  );
  await context.test("a specialist undoes a refusal, and books another date", async () => {
    const doctor = await createVisitor(browser, pilot.address, { script, ownAuthority: true });
    context.after(doctor.close);
    await answerInInbox(pilot, staff.desk, doctor, (await register(pilot)).curp);
  });
}
