// The pictures of the clinic's guide.

import { setTimeout as sleep } from "node:timers/promises";
import { startQuietDemo } from "../demo.js";
import { registerMember } from "../patients.js";
import { addService, writeOrder } from "../steps.js";
import { photograph } from "./camera.js";
import { addOrigin, chooseJob, keepRows, photographControl, refer, signIn } from "./ward.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

const SPECIALTY = "SPECIALTY_VASCULAR_SURGERY";
const DOCTOR = "Dra. Ana Prueba";
const EVERY_DAY = { weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 10, onHolidays: true };
const MORNINGS = { ...EVERY_DAY, fromMinute: 480, untilMinute: 720 };

/** @param {number} time @param {string} timeZone */
const dateOf = (time, timeZone) => new Date(time).toLocaleDateString("sv", { timeZone });

/** Waits out the day's last minutes, which have no slot left to book. @param {string} timeZone */
async function avoidEndOfDay(timeZone) {
  while (new Date().toLocaleTimeString("en-GB", { timeZone }) >= "23:44") await sleep(1000);
}

/**
 * Adds a service that is open all of today and on later mornings, and returns its name.
 * @param {Demo} demo @param {string} timeZone
 */
async function openClinic(demo, timeZone) {
  const service = await addService(demo, "vascular", SPECIALTY);
  const shifts = [
    { ...EVERY_DAY, practitioner: 4801, lastDate: dateOf(Date.now(), timeZone) },
    { ...MORNINGS, practitioner: 4801, firstDate: dateOf(Date.now() + 864e5, timeZone) },
  ];
  await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 14 });
  const name = `${service.split("/services/")[0]}/practitioners/4801`;
  const displayName = { text: DOCTOR, room: "Consultorio 4" };
  await demo.call("ward", "displayNames:put", { name, displayName });
  return service;
}

/**
 * Books a new patient into the first free slot after `minutes` from now.
 * @param {Demo} demo @param {string} service @param {object} details
 */
async function book(demo, service, details, minutes = 1) {
  const { curp, number: person } = await registerMember(demo, details);
  const from = new Date(Date.now() + minutes * 60_000).toISOString();
  const query = `earliest_time=${from}&consistency.linearizable=true`;
  const { slots } = await demo.call("ward", `${service}/slots?${query}`);
  const legs = [{ candidates: [{ name: slots[0].name }] }];
  const { grants } = await demo.call("ward", "bookings", { legs, person });
  const date = dateOf(Date.parse(slots[0].startTime), slots[0].timeZone);
  return { curp, date, id: grants[0].id ?? "0" };
}

/** @param {Visitor} user @param {Demo} demo @param {string} service */
async function checkIn(user, demo, service) {
  const phone = "5500000001";
  const { curp } = await book(demo, service, { fullName: "Inés Muestra Peña", phone });
  await book(demo, service, { fullName: "Noé Ejemplo Ríos", phone });
  await user.activate("Agenda", "header");
  await user.page.fill("#card", curp);
  await user.activate("Registrar llegada");
  await user.expectText("Llegada registrada");
  await photographControl(user, ".drawer", "clinic-check-in", "Capturar o corregir datos");
  await user.activate("Atendido", "#visit");
}

/** @param {Visitor} user */
async function bookFreeSlot(user) {
  await user.open("/web/ward/day?service=vascular");
  await user.activate("Día siguiente");
  await user.activate("Libre: 08:20");
  await user.submit("ines muestra");
  await user.page.getByLabel("Seguimiento").check();
  await photographControl(user, "main", "clinic-day", "Confirmar cita");
  await user.activate("Confirmar cita");
  await user.expectText("Cita agendada");

  await user.activate("Deshacer");
  await user.activate("Llegó sin cita");
  await user.submit("ines muestra");
  await user.activate("Pasar a sala de espera");
  await user.expectText("Sin cita, ");
  await user.activate("Deshacer");
  await user.expectText("Cita cancelada");
}

/** @param {Visitor} user */
async function callPatient(user) {
  await user.activate("Llamadas", "header");
  await user.reloadUntil("Tomás Prueba Luna");
  await user.activate("Ya le avisé");
}

/** @param {Visitor} user @param {string} date */
async function reschedule(user, date) {
  await user.activate("Agenda", "header");
  await user.activate("Falta un médico");
  await user.page.selectOption("#absent", { label: DOCTOR });
  await user.page.fill("#first_date", date);
  await user.activate("Cerrar sus horarios");
  await user.activate("Sí, hacer el cambio");
  await user.activate("Reprogramar para el");
  await user.expectText("ahora es el");
}

/** @param {Visitor} user */
async function viewWeek(user) {
  await user.activate("Semana", "header");
  await user.activate("Semana siguiente");
  await keepRows(user, 3);
  await photograph(user.page.locator("#week"), "clinic-week");
}

/** @param {Visitor} doctor @param {Demo} demo */
async function acceptRequest(doctor, demo) {
  const need = { outpatient: { specialty: SPECIALTY } };
  const request = { origin: await addOrigin(demo), triage: "TRIAGE_GREEN", need };
  await refer(demo, "Teresa Prueba Luna", "Insuficiencia venosa", request);
  await doctor.activate("Agenda", "header");
  await doctor.reloadUntil("Ver 1 referencia por responder");
  await doctor.activate("Ver 1 referencia por responder");
  await doctor.reloadUntil("Insuficiencia venosa");
  await doctor.activate("Aceptar");
  await doctor.expectText("aceptada");
}

/** @param {Visitor} doctor @param {Demo} demo */
async function orderStudy(doctor, demo) {
  const { curp } = await registerMember(demo, { fullName: "Olga Ejemplo Cruz" });
  await doctor.activate("Estudios", "header");
  await doctor.page.fill("#patient", curp);
  await doctor.activate("Abrir paciente");
  await doctor.page.selectOption("[name=kind]", { label: "Muestras de laboratorio" });
  await doctor.page.selectOption("[name=visit]", { label: "Medicina familiar" });
  await doctor.activate("Buscar horarios");
  await writeOrder(doctor);
  await doctor.activate("Agendar estos horarios");
  await doctor.expectText("Cambiar los horarios");
}

/** @param {Visitor} doctor @param {Demo} demo */
async function attendVideoVisit(doctor, demo) {
  const { facility } = await demo.call("ward", "caller");
  const kind = { teleconsultation: "SPECIALTY_CLINICAL_NUTRITION" };
  await demo.call("ward", `${facility}/services`, { service: { code: "video", kind } });
  const service = `${facility}/services/video`;
  const videoLink = "https://video.example/{room}";
  const schedule = { shifts: [EVERY_DAY], horizonDays: 3, videoLink };
  await demo.call("ward", `${service}/schedule:publish`, schedule);
  const { id } = await book(demo, service, { fullName: "Eva Muestra Soto" });
  await doctor.activate("Agenda", "header");
  await doctor.activate(/^Lista$/);
  await doctor.activate(/^Llegó/, `#visit-${id}`);
  await doctor.expectText("Paciente en espera");
  await doctor.activate("Atendido", `#visit-${id}`);
}

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo(100);
  try {
    const { facility } = await demo.call("ward", "caller");
    const { timeZone } = (await demo.call("ward", facility)).facility;
    await avoidEndOfDay(timeZone);
    const user = await signIn(browser, demo, "ward");
    await user.page.setViewportSize({ width: 1280, height: 720 });
    await chooseJob(user, /recepción/i);
    await viewWeek(user);
    const service = await openClinic(demo, timeZone);
    await checkIn(user, demo, service);
    await bookFreeSlot(user);
    const { date } = await book(demo, service, { fullName: "Tomás Prueba Luna" }, 5 * 24 * 60);
    await callPatient(user);
    await reschedule(user, date);
    await chooseJob(user, /consulta/i);
    await attendVideoVisit(user, demo);
    await acceptRequest(user, demo);
    await orderStudy(user, demo);
    await user.close();
  } finally {
    await demo.stop();
  }
}
