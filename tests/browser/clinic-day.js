// A clinic's first day on a new cluster. The operator only lists the two facilities and invites
// their managers; staff do everything else in the browser.

import assert from "node:assert/strict";
import { fill, register, shownLinks } from "./accounts.js";
import { preview } from "./jobs.js";
import { startPilot } from "./pilot.js";
import { createVisitor } from "./visitor.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./pilot.js").Pilot} Pilot */

const CLINIC = { clues: "DFIMB999941", institutionCode: "IMB", displayName: "Clínica de Ejemplo" };
const HOSPITAL = { clues: "DFIST999942", institutionCode: "IST", displayName: "Hospital Muestra" };
const APPOINTMENTS = 500;
const REFERRED_CURP = "XEXA710521MCHXXX01";
const DOCTORS = [
  { name: "Dra. Ana Modelo", hours: "7:00,13:00" },
  { name: "Dr. Hugo Modelo", hours: "7:00,13:00" },
  { name: "Dra. Irma Modelo", hours: "12:00,12:30" },
];
const [ANA, HUGO, IRMA] = DOCTORS.map(({ name }) => name);

/** Returns a time zone in which it is between 9:00 and 10:00, so that the test runs at any hour. */
function morningZone() {
  const hoursBehind = ((new Date().getUTCHours() + 3) % 24) - 12;
  return `Etc/GMT${hoursBehind < 0 ? "" : "+"}${hoursBehind}`;
}

/** @param {Pilot} pilot @param {string} timeZone */
async function listFacilities(pilot, timeZone) {
  for (const [code, displayName] of Object.entries({ IMB: "IMSS-Bienestar", IST: "ISSSTE" }))
    await pilot.call(`institutions/${code}`, { institution: { displayName } }, "PUT");

  const location = { municipality: 9015, position: { latitude: 19.4, longitude: -99.1 }, timeZone };
  const facilities = [CLINIC, HOSPITAL].map((facility) => ({ ...facility, ...location }));
  await pilot.call("facilities:import", { facilities });
}

/** Returns the invitation's link. @param {Pilot} pilot @param {string} clues @param {string} role */
async function inviteManager(pilot, clues, role) {
  const names = { username: `${role}.${clues}`, displayName: "Olga Muestra" };
  const duties = { facility: `facilities/${clues}`, role: `ROLE_${role}`, manager: true };
  const { accounts } = await pilot.call("accounts:invite", { accounts: [{ ...names, ...duties }] });
  return accounts[0].invitationLink;
}

/** @param {Visitor} manager @param {string} specialty @param {typeof DOCTORS} doctors */
async function setUp(manager, specialty, doctors) {
  await manager.activate("Completar datos");
  await fill(manager, { address: "Calle Ejemplo 1", telephone: "55 5555 0150" });
  await manager.activate("Agregar consulta");
  await manager.page.getByLabel("Clave").fill("consulta");
  await manager.page.getByLabel("Especialidad").selectOption({ label: specialty });
  await manager.activate("Agregar el servicio");

  await manager.open("/web/ward/import?sheet=hours");
  const shifts = doctors.map(({ hours }, index) => `consulta,L-D,${hours},30,yes,${index + 1}`);
  await preview(manager, "service,days,from,to,minutes,on_holidays,practitioner", ...shifts);
  await manager.activate("Confirmar e importar");

  await manager.open("/web/ward/practitioners");
  for (const [index, { name }] of doctors.entries())
    await fill(manager, { [`text-${index + 1}`]: name });
}

/**
 * @param {Visitor} manager @param {Visitor} user @param {string} username @param {RegExp} job
 * @param {string} startPage
 */
async function hire(manager, user, username, job, startPage) {
  await manager.activate(/Mi (unidad|hospital)/, "header");
  await manager.activate("Invitar");
  const jobs = manager.page.locator("#one [name=job]");
  await jobs.selectOption({ label: await jobs.locator("option", { hasText: job }).innerText() });
  await fill(manager, { name: "Eva Muestra", new: username });
  await register(user, (await shownLinks(manager))[0], startPage);
}

/** Returns the rows of the clinic's appointment book. @param {string} timeZone */
function paperAppointments(timeZone) {
  const date = (days = 0) =>
    new Date(Date.now() + days * 86_400_000).toLocaleDateString("es-MX", { timeZone });
  const rows = [
    `${date()},11:00,Ana,María Ejemplo López,12/04/1968,5550000141,,Control`,
    `${date()},11:00,Hugo,Raúl Muestra Cruz,,5550000142,,Resultados`,
    `${date()},11:10,Hugo,Inés Prueba Olmos,,,no tiene,Receta`,
    `${date()},12:00,Irma,Rita Muestra Solís,,,${REFERRED_CURP},Dolor`,
  ];

  for (let index = 0; rows.length < APPOINTMENTS; index++) {
    const slot = Math.floor(index / 2);
    const start = `${date(1 + Math.floor(slot / 5))},${7 + (slot % 5)}:00`;
    rows.push(`${start},${index % 2 ? "Ana" : "Hugo"},Paciente${index} Ficticio,15/01/1960,,,`);
  }
  return ["Fecha,Hora,Médico,Nombre,Fecha de nacimiento,Teléfono,CURP,Motivo", ...rows];
}

/** @param {Visitor} manager @param {string[]} sheet */
async function moveIn(manager, sheet) {
  await manager.activate(/Mi (unidad|hospital)/, "header");
  await manager.activate("Importar las citas ya dadas");
  await preview(manager, ...sheet);
  await manager.activate(`Agendar ${APPOINTMENTS} citas`);
  await manager.expectText(`Se importaron ${APPOINTMENTS} citas`);
}

/** @param {Visitor} clerk @param {string} name @param {string} birthDate */
async function registerPatient(clerk, name, birthDate) {
  await clerk.activate("Registrar paciente nuevo");
  await clerk.page.fill("[name=full_name]", name);
  await clerk.page.fill("[name=birth_date]", birthDate);
  await clerk.activate(/^Registrar$/);
}

/** @param {Visitor} user @param {string} name */
async function attend(user, name) {
  await user.activate(name, "#day");
  await user.activate(/Llegó/, "#visit");
  await user.activate(name, "#day");
  await user.activate("Atendido", "#visit");
}

/** @param {Visitor} clerk @param {string} name @param {string} doctor @param {string} birthDate */
async function takeWalkIn(clerk, name, doctor, birthDate) {
  await clerk.activate("Llegó sin cita");
  await registerPatient(clerk, name, birthDate);
  const label = await clerk.page.locator("#host option", { hasText: doctor }).innerText();
  await clerk.page.selectOption("#host", { label });
  await clerk.activate("Pasar a sala de espera");
}

/** @param {Visitor} clerk @param {string} name */
const cellOf = (clerk, name) => clerk.page.locator("#day .slot", { hasText: name }).innerText();

/** @param {Visitor} clerk */
async function workCounter(clerk) {
  await clerk.open("/web/ward/");
  assert.match(await cellOf(clerk, "Inés"), /11:10.*sobrecupo/s);
  await attend(clerk, "María Ejemplo");

  await takeWalkIn(clerk, "Abel Prueba Ruiz", HUGO, "1990-06-01");
  await takeWalkIn(clerk, "Delia Ejemplo Mar", IRMA, "1985-09-03");
  await clerk.expectText("2 en sala de espera");
  await clerk.activate("Delia", "#day");
  assert.match(await clerk.page.innerText("#visit"), /sobrecupo/i);

  await clerk.activate(`Libre: 12:00, ${ANA}`);
  await registerPatient(clerk, "Noé Muestra Lara", "1980-02-03");
  await clerk.page.getByLabel("Primera vez").check();
  await clerk.activate("Confirmar cita");
  await clerk.activate("Noé Muestra", "#day");
  await clerk.activate("Cambiar el día o la hora");
  await clerk.activate("Día siguiente");
  await clerk.activate(`Libre: 08:30, ${HUGO}`);
  await clerk.activate("Confirmar el cambio");
  await clerk.expectText(/Cita cambiada: Noé Muestra Lara.*08:30/);
  assert.match(await cellOf(clerk, "Noé"), /Primera vez/);
}

/** Moves two expected patients and a waiting one. @param {Visitor} clerk */
async function coverAbsence(clerk) {
  await clerk.open("/web/ward/");
  await clerk.activate("Falta un médico");
  await clerk.page.selectOption("#absent", { label: HUGO });
  await clerk.activate("Cerrar sus horarios");
  await clerk.activate("Sí, hacer el cambio");
  for (const name of ["Raúl", "Inés"])
    await clerk.activate("Reprogramar para el", `#stranded li:has-text("${name}")`);

  await clerk.open("/web/ward/");
  await clerk.activate("Abel", "#day");
  await clerk.activate("Cambiar el día o la hora");
  await clerk.activate(`Libre: 12:30, ${ANA}`);
  await clerk.activate("Confirmar el cambio");
  await clerk.expectText("2 en sala de espera");
  assert.doesNotMatch(await clerk.page.innerText("main"), /por reprogramar/);

  await clerk.open("/web/ward/calls");
  await clerk.reloadUntil(/Raúl Muestra Cruz.*0142/);
  assert.doesNotMatch(await clerk.page.innerText("main"), /Ficticio/);
}

/** Finds a patient who was seen earlier by her misspelt name. @param {Visitor} clerk */
async function bookReturningPatient(clerk) {
  await clerk.open("/web/ward/");
  await clerk.activate("Día siguiente");
  await clerk.activate(`Libre: 12:30, ${ANA}`);
  await clerk.submit("lopes maria");
  await clerk.expectText("12 abr 1968");
  await clerk.activate("Confirmar cita");
  await clerk.expectText("Cita agendada: María Ejemplo López");
}

/** Returns the visit's folio. @param {Visitor} desk @param {Visitor} specialist */
async function referAndAttend(desk, specialist) {
  await desk.submit(REFERRED_CURP);
  await desk.submit("urología verde motivo: hematuria");
  await desk.activate("Referir");
  await desk.reloadUntil("Cita propuesta");
  await desk.activate("consentimiento", "#next-step");
  await desk.activate(/./, 'form[action="answer"]:has([name=until])');

  await specialist.open("/web/ward/inbox");
  await specialist.activate("hematuria", "#tray");
  await specialist.activate("Elegir otra fecha");
  await specialist.page.getByLabel("12:30").check();
  await specialist.activate("Aceptar y agendar");

  await specialist.open("/web/ward/day");
  await attend(specialist, "Rita Muestra");
  return new URL(specialist.page.url()).searchParams.get("changed");
}

/** @param {Visitor} manager @param {RegExp} total */
async function exportStatement(manager, total) {
  await manager.open("/web/ward/statement");
  await manager.reloadUntil(total);
  await manager.expand("Exportar folios");
  return manager.download("Descargar CSV");
}

/**
 * @param {import("node:test").TestContext} context
 * @param {import("playwright-core").Browser} browser @param {boolean} script
 */
export async function runClinicDay(context, browser, script) {
  const pilot = await startPilot(context);
  const timeZone = morningZone();
  await listFacilities(pilot, timeZone);
  async function visit() {
    const user = await createVisitor(browser, pilot.address, { script, ownAuthority: true });
    context.after(user.close);
    return user;
  }
  const manager = await visit();
  const clerk = await visit();

  await context.test("a manager sets up the clinic, and imports its appointments", async () => {
    await register(manager, await inviteManager(pilot, CLINIC.clues, "FACILITY"), "hospital");
    await setUp(manager, "Medicina familiar", DOCTORS);
    await hire(manager, clerk, "recepcion", /Recepci/, "day");
    await moveIn(manager, paperAppointments(timeZone));
  });
  await context.test("reception takes walk-ins and telephone bookings", () => workCounter(clerk));
  await context.test("a doctor falls ill", () => coverAbsence(clerk));
  await context.test("a patient returns without papers", () => bookReturningPatient(clerk));

  await context.test("a referred visit is in both institutions' statements", async () => {
    const director = await visit();
    const specialist = await visit();
    const desk = await visit();
    await register(director, await inviteManager(pilot, HOSPITAL.clues, "FACILITY"), "hospital");
    await setUp(director, "Urología", [{ name: "Dr. Iván Modelo", hours: "7:00,13:00" }]);
    await hire(director, specialist, "urologia", /consulta/i, "consultations");
    await register(desk, await inviteManager(pilot, CLINIC.clues, "DESK"), "", "desk");

    const folio = await referAndAttend(desk, specialist);
    const provided = await exportStatement(director, /otorgada.*IMSS-Bienestar.*recibida/);
    assert.match(provided, new RegExp(`^${folio},consulta,IST,IMB,`, "m"));
    assert.equal(await exportStatement(manager, /recibida.*ISSSTE/), provided);
  });
}
