// Follows the incident coordinator's guide, and takes its pictures.

import { startQuietDemo } from "../demo.js";
import { newCurp } from "../patients.js";
import { createVisitor } from "../visitor.js";
import { photograph } from "./camera.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** Opens an incident next to the staff's hospital. @param {Visitor} desk @param {Demo} demo */
async function openIncident(desk, demo) {
  const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
  const counts = [{ name: `${facility.name}/services/bed-emergency`, beds: { free: 6 } }];
  await demo.call("ward", "capacities:report", { counts });
  await desk.open("/web/desk/");
  await desk.activate("Incidentes");
  await desk.activate("Abrir un incidente");
  const { latitude, longitude } = facility.position;
  await desk.page.fill("[name=title]", "Volcadura de autobús");
  await desk.page.fill("[name=near]", `${latitude.toFixed(2)},${longitude.toFixed(2)}`);
  await desk.page.fill("[name=red]", "1");
  await desk.page.fill("[name=yellow]", "2");
  await desk.activate("Ver la distribución");
  await desk.activate("Agregar y asignar");
  await desk.expectText("Coloca las pulseras");
}

/** @param {Visitor} desk @param {string} wristband */
async function recordDeparture(desk, wristband) {
  const button = desk.page.locator("#wristbands button").first();
  await photograph(desk.page.locator(".panels"), "incidents-board", button);
  await desk.activate(`Registrar salida ${wristband}`);
  await desk.expectText("En traslado Llega");
}

/** @param {Visitor} ward @param {string} wristband */
async function receivePatient(ward, wristband) {
  const card = `li:has(a:text-is("Pulsera ${wristband}"))`;
  await ward.open("/web/ward/");
  await ward.reloadUntil(`Pulsera ${wristband}`);
  await ward.activate("Enterado", "#emergencies");
  await ward.activate("Llegó", card);
  await ward.activate("Estado", "header");
  await ward.activate("Incidentes");
  await ward.activate("Volcadura");
  await ward.activate(wristband);
  await ward.page.fill("[name=curp]", newCurp());
  await ward.activate("Identificar al paciente");
  await ward.expectText("Paciente identificado");
}

/** @param {Visitor} user */
async function cancelTransfers(user) {
  await user.activate("Cancelar traslados pendientes");
  await user.activate("Sí, liberar");
  await user.expectText("Sin traslados pendientes");
}

/** @param {Visitor} ward */
async function evacuate(ward) {
  const confirm = "Cerrar la recepción y evacuar";
  await ward.activate("Estado", "header");
  await ward.activate("Evacuar el hospital");
  await ward.activate("Ver la distribución");
  await ward.activate(confirm);
  await cancelTransfers(ward);
  await ward.activate("Estado", "header");
  await ward.activate("Reanudar");
}

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo(100);
  // A live update would remove a picture's outline.
  const options = { script: false };
  /** @param {string} role */
  const signIn = (role) =>
    createVisitor(browser, demo.address, { ...options, token: demo.token(role) });
  try {
    const desk = await signIn("desk");
    const ward = await signIn("ward");
    await openIncident(desk, demo);
    const wristband = `${desk.id()}-001`;
    await recordDeparture(desk, wristband);
    await receivePatient(ward, wristband);
    await cancelTransfers(desk);
    await desk.close();
    await evacuate(ward);
    await ward.close();
  } finally {
    await demo.stop();
  }
}
