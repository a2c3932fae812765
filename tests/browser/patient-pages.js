// Finding, registering and opening a clinic's patients.

import assert from "node:assert/strict";
import { openClinic } from "./jobs.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

/** Searches for a name, and fills in the registration. @param {Visitor} user @param {string} name */
async function startRegistration(user, name) {
  await user.activate("Pacientes", "header");
  await user.submit(name);
  await user.activate("Registrar paciente nuevo");
  await user.page.fill("[name=birth_date]", "1968-04-12");
  await user.page.getByLabel("Sí, en persona").check();
}

/** @param {Visitor} user @param {string} name @param {string} chartNumber */
async function registerWithChart(user, name, chartNumber) {
  await startRegistration(user, name);
  await user.page.getByLabel("Expediente").fill(chartNumber);
  await user.activate(/^Registrar$/);
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const patientTasks = {
  async "a patient without papers is registered once, found and put on a list"({ demo, visit }) {
    const user = await visit();
    await openClinic(demo, user, "CHIMB999931", { job: "JOB_RECEPTIONIST" });
    const service = { code: "piel", kind: { outpatient: "SPECIALTY_DERMATOLOGY" } };
    await demo.call("operator", "facilities/CHIMB999931/services", { service });

    await startRegistration(user, "María Ejemplo López");
    await user.page.fill("[name=phone]", "555");
    await user.activate(/^Registrar$/);
    await user.expectText("«Celular (10 dígitos)»", "patient-registration");
    await user.page.fill("[name=phone]", "5550000141");
    await user.submit();
    await user.expectText(/María Ejemplo López.*Sin CURP.*12 abr 1968.*555 000 0141/);
    assert.doesNotMatch(await user.page.innerText("main"), /Medicamentos|Documentos|permiso/);

    await startRegistration(user, "Lopez Ejemplo Maria");
    await user.activate(/^Registrar$/);
    await user.expectText(/ya tenga registro.*María Ejemplo López/, "patient-duplicate");
    await user.activate("Es esta persona");
    await user.activate("Corregir datos");
    await user.page.fill("[name=phone]", "5550000142");
    await user.submit();

    await user.activate("Pacientes", "header");
    await user.submit("lopes maria");
    await user.expectText(/María Ejemplo López.*555 000 0142/, "patient-search");
    await user.activate("Abrir");
    await user.activate("Anotar en lista de espera");
    await user.page.getByLabel("Jueves").check();
    await user.page.selectOption("[name=until_minute]", { label: "12:00" });
    await user.expectText("María Ejemplo López", "patient-waiting-list");
    await user.activate("Guardar");
    await user.expectText(/Dermatología.*Jueves Antes de las 12:00/);
    await user.activate("Dermatología");
    await user.activate("Quitar de la lista");
    assert.doesNotMatch(await user.page.innerText("main"), /Dermatología/);
  },

  async "reception merges two records, undoes it, and keeps twins apart"({ demo, visit }) {
    const user = await visit();
    await openClinic(demo, user, "CHIMB999943", { job: "JOB_RECEPTIONIST" });
    await registerWithChart(user, "Ana Sofía Ejemplo Muestra", "19-04417");
    await registerWithChart(user, "Ana Lucía Ejemplo Muestra", "19-04418");
    await user.expectText(/ya tenga registro.*Posibles gemelos/, "patient-twins");
    await user.activate("Es otra persona");

    await user.activate("Unir con otro registro");
    await user.submit("19-04417");
    await user.activate("Comparar");
    await user.expectText("ya indicó que son personas distintas", "duplicates-pair");
    await user.activate("Son la misma persona");
    await user.expectText("Uniste los dos registros", "duplicates-merged");

    await user.activate(/^Uniones$/);
    await user.expectText("Se puede deshacer hasta", "duplicates-merges");
    await user.activate("Deshacer la unión");
    await user.expectText("Cada registro recupera lo que tenía", "duplicates-undo");
    await user.activate("Deshacer la unión");
    await user.activate("Pacientes", "header");
    await user.submit("19-04418");
    await user.expectText("Ana Lucía Ejemplo Muestra");
    assert.doesNotMatch(await user.page.innerText("main"), /Sofía/);
  },
};
