// A receptionist and a doctor, with one account each, take a patient through a whole visit.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { register } from "./accounts.js";
import { openClinic } from "./jobs.js";
import { newCurp } from "./patients.js";
import { writeOrder } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const CLINIC = "CHIMB999976";
const HOSPITAL = "CHIMB999975";
const PATIENT = "Irma Muestra Vega";
const ALL_DAY = { weekdays: [1, 2, 3, 4, 5, 6, 7], onHolidays: true, slotMinutes: 20 };

/** @param {string} timeZone */
function minuteOfDay(timeZone) {
  const time = new Date().toLocaleTimeString("en-GB", { timeZone });
  return Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));
}

/** Returns a time zone in which at least 45 minutes of today remain, for the walk-ins' slots. */
function zoneWithSlotsLeft() {
  const isLate = minuteOfDay("America/Chihuahua") >= 23 * 60 + 15;
  return isLate ? "America/Hermosillo" : "America/Chihuahua";
}

/** @param {Fixture["demo"]} demo @param {string} clues @param {string} code */
async function openService(demo, clues, code, hours = [{}]) {
  const outpatient = `SPECIALTY_${code.toUpperCase().replace("-", "_")}`;
  const facility = `facilities/${clues}`;
  await demo.call("operator", `${facility}/services`, { service: { code, kind: { outpatient } } });
  const shifts = hours.map((shift) => ({ ...ALL_DAY, ...shift }));
  const schedule = { shifts, horizonDays: 45 };
  await demo.call("operator", `${facility}/services/${code}/schedule:publish`, schedule);
}

/** Creates a clinic with two doctors, and a hospital with a laboratory. @param {Fixture} fixture */
async function setUp({ demo, visit }) {
  const timeZone = zoneWithSlotsLeft();
  const [clerk, doctor, laboratory] = [await visit(), await visit(), await visit()];
  await openClinic(demo, clerk, CLINIC, { job: "JOB_RECEPTIONIST" }, { timeZone });
  const options = { startPage: "studies", timeZone };
  await openClinic(demo, laboratory, HOSPITAL, { job: "JOB_LABORATORY" }, options);
  // The second doctor's only slot is about to begin, so that a patient can miss it.
  const fromMinute = minuteOfDay(timeZone) + 2;
  const second = { practitioner: 2, fromMinute, untilMinute: fromMinute + ALL_DAY.slotMinutes };
  await openService(demo, CLINIC, "family-medicine", [{ practitioner: 1 }, second]);
  await openService(demo, HOSPITAL, "cardiology");
  await openService(demo, HOSPITAL, "laboratory");
  const medicines = [{ clave: "999.000.0077.00", description: "Muestrapril 10 mg" }];
  await demo.call("operator", "medicines:import", { medicines });

  const account = { username: "jorge.modelo", displayName: "Dr. Jorge Modelo" };
  const duties = { role: "ROLE_FACILITY", job: "JOB_CLINIC_DOCTOR" };
  const { accounts } = await demo.call("operator", "accounts:invite", {
    accounts: [{ ...account, ...duties, facility: `facilities/${CLINIC}` }],
  });
  await register(doctor, accounts[0].invitationLink, "consultations");
  return { clerk, doctor, laboratory, timeZone, fromMinute };
}

/** @param {Visitor} clerk @param {string} name @param {string} born @param {number} doctor */
async function admit(clerk, name, born, doctor) {
  await clerk.open("/web/ward/day");
  await clerk.activate("Llegó sin cita");
  await clerk.activate("Registrar paciente nuevo");
  await clerk.page.fill("[name=curp]", newCurp(born));
  await clerk.page.fill("[name=full_name]", name);
  await clerk.activate(/^Registrar$/);
  await clerk.page.selectOption("#host", `family-medicine/${doctor}`);
  await clerk.page.fill("#note", "Dolor de pecho al caminar");
  await clerk.activate("Pasar a sala de espera");
  await clerk.expectText(`Cita agendada: ${name}`);
}

/** @param {Visitor} doctor */
async function refer(doctor) {
  await doctor.activate(/^Referir$/);
  await doctor.page.selectOption("#to", { label: "Cardiología" });
  await doctor.page.fill("#reason", "Probable angina estable");
  await doctor.expectText("Referir a", "consultation-refer");
  await doctor.activate("Enviar referencia");
}

/** @param {Visitor} doctor */
async function order(doctor) {
  await refer(doctor);
  await doctor.expectText(/Se envió la referencia \d+.*Cardiología/);
  await refer(doctor);
  await doctor.expectText("ya tiene una referencia abierta");

  await doctor.activate("Pedir estudio");
  await doctor.page.selectOption("#kind", { index: 1 });
  await doctor.expectText("el resultado llega a esta unidad", "consultation-study");
  await doctor.activate("Buscar horarios");
  await writeOrder(doctor);
  await doctor.expectText("Horarios para el estudio", "consultation-study-slots");
  await doctor.activate("Agendar el estudio");
  await doctor.expectText(/Terminar consulta.*Glucosa en ayuno/);

  await doctor.activate(/^Recetar$/);
  await doctor.page.fill("#folio", "R-2041");
  await doctor.page.fill("#medicine", "muestrapril");
  await doctor.page.fill("#packs", "2");
  await doctor.activate("Agregar medicamento");
  await doctor.expectText("Se recetó: Muestrapril 10 mg", "consultation-prescribe");
  assert.equal(await doctor.page.inputValue("#folio"), "R-2041");
}

/**
 * Books visits every four weeks, at noon. An earlier time tomorrow could be within 12 hours of a
 * late visit today, and cupo would then ask whether a second visit is intended.
 * @param {Visitor} user @param {number} count
 */
async function bookSeries(user, count) {
  await user.activate(/^Libre: 12:00/);
  await user.expand("Repetir la cita");
  await user.page.fill("#count", String(count));
  await user.page.fill("#weeks", "4");
  await user.activate("Confirmar cita");
}

/** @param {Visitor} laboratory @param {Visitor} doctor */
async function sendResult(laboratory, doctor) {
  await laboratory.open("/web/ward/studies");
  await laboratory.activate(/./, "main .list");
  const study = laboratory.page.url();
  await laboratory.activate("Abrir la cita del estudio");
  await laboratory.open(`/web/ward/day?visit=${laboratory.id()}`);
  await laboratory.activate(/^Llegó:/, "#visit");
  await laboratory.open(laboratory.page.url().replace("changed=", "visit="));
  await laboratory.activate("Atendido", "#visit");
  await laboratory.open(study);
  const file = { name: "a.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.7\n") };
  await laboratory.page.setInputFiles("[name=file]:visible", file);
  await laboratory.activate(/^Enviar$/);

  await doctor.expectUpdate(new RegExp(`Resultados nuevos 1.*${PATIENT}`), "consultations-result");
}

/** One patient is still recorded as waiting, and one never came. @param {Visitor} clerk */
async function closeDay(clerk) {
  await clerk.open("/web/ward/day");
  await clerk.activate("Raúl Prueba", "#day");
  await clerk.activate("Deshacer", "#visit");
  await clerk.activate("Cerrar el día");
  await clerk.expectText(/Vinieron 1.*Noemí Ejemplo.*No vinieron 1.*Raúl Prueba/, "close-day");
  await clerk.page.getByLabel("Noemí Ejemplo").selectOption({ label: "Atendido" });
  await clerk.activate("Cerrar el día", "main form");
  await clerk.activate("Deshacer");
  await clerk.expectText(/Vinieron 1.*No vinieron 1/);
  await clerk.page.getByLabel("Noemí Ejemplo").selectOption({ label: "Atendido" });
  await clerk.activate("Cerrar el día", "main form");
  await clerk.expectText(/Atendidas: 1. No vinieron: 1.*No quedan citas/, "close-day-done");
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const consultingTasks = {
  async "a doctor finishes a walk-in's visit, and reception closes the day"(fixture) {
    const { clerk, doctor, laboratory, timeZone, fromMinute } = await setUp(fixture);
    await doctor.expectText("¿Cuál es tu lista?", "consultations-first");
    await doctor.page.selectOption("#practitioner", "1");
    await doctor.activate("Esta es mi lista");
    await admit(clerk, "Raúl Prueba Ortiz", "1990-07-02", 2);
    await admit(clerk, PATIENT, "1968-04-12", 1);
    await admit(clerk, "Noemí Ejemplo Luna", "1975-11-30", 1);

    await doctor.expectUpdate(/Siguiente paciente Irma.*sala de espera 2/, "consultations");
    assert.doesNotMatch(await doctor.page.innerText("main"), /Raúl/);
    await doctor.activate("Llamar al siguiente");
    await doctor.expectText(/Irma.*Dolor de pecho al caminar/, "consultation");
    await clerk.expectUpdate(/Irma Muestra Vega.*En consulta/);

    await order(doctor);
    await doctor.activate("Próxima cita o serie");
    await doctor.expectText("En 4 semanas", "consultation-follow-up");
    await doctor.activate("En 4 semanas");
    await bookSeries(doctor, 6);
    await doctor.expectText("Otras 5 se agendan al abrirse sus días", "agenda-series");
    await doctor.activate("Volver a la consulta");
    await doctor.expectText(/Serie: Medicina familiar.*Muestrapril/, "consultation-ordered");

    await doctor.activate("Terminar consulta");
    await doctor.activate("Deshacer");
    await doctor.activate("Terminar consulta");
    await doctor.expectText(/Terminaste la consulta de Irma.*Siguiente paciente Noemí/);
    await sendResult(laboratory, doctor);

    // Reception books a series for another patient, and takes it back.
    await clerk.activate("Noemí Ejemplo", "#day");
    await clerk.activate("Agendarle otra cita");
    await clerk.activate("Día siguiente");
    await bookSeries(clerk, 3);
    await clerk.expectText("Otra se agenda al abrirse su día");
    await clerk.activate("Deshacer");
    await clerk.expectText("Noemí Ejemplo Luna: se canceló la serie");

    while (minuteOfDay(timeZone) < fromMinute) await sleep(1000);
    await closeDay(clerk);
  },
};
