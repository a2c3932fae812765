// A coordinator follows an incident to its end, and an operator evacuates a hospital.

import assert from "node:assert/strict";
import { expectOneScreen } from "./operator.js";
import { newCurp } from "./patients.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

const LATEST = "consistency.linearizable=true";

/** @param {Fixture["desk"]} user @param {Record<string, string>} values */
async function fill(user, values) {
  for (const [name, value] of Object.entries(values))
    await user.page.fill(`main input[name=${name}]`, value);
}

/** @param {Fixture["desk"]} user */
async function cancelTransfers(user) {
  await user.activate("Cancelar traslados pendientes");
  await user.expectText("pulsera por pulsera", "incident-cancel");
  await user.activate("Sí, liberar");
  await user.expectText("Sin traslados pendientes");
}

/** Reads the wristbands on every page of the board. @param {Fixture["desk"]} user */
async function listWristbands(user) {
  const all = new Set();
  for (;;) {
    for (const label of await user.page.locator("#wristbands a[id]").allTextContents())
      all.add(label);
    const next = user.page.locator("#pages a", { hasText: "Siguientes" });
    if (!(await next.count())) return all;
    await next.focus();
    await user.submit();
  }
}

/**
 * Checks that the wall and the state show an evacuation that has a red patient.
 * @param {Fixture["operator"]} operator @param {string} facility
 */
async function expectAlerts(operator, facility) {
  const { page } = operator;
  await operator.open("/web/operator/");
  await operator.expectUpdate(
    /sin «Enterado» [1-9].*Rojo.*Incidentes activos [1-9].*Evacuación.*Hospitales cerrados [1-9]/,
    "operations-wall-alerts",
  );
  await expectOneScreen(page, "#alerts");

  await operator.open(`/web/operator/?state=${facility.split("/")[1].slice(0, 2)}`);
  await operator.expectText(/suspendidos?.*(Evacuación|incidentes).*Rojo.*Sin «Enterado»/);
  await operator.activate(/\d/, "#cases tbody");
  await operator.expectText("Necesita", "operations-state-alerts");
  assert.ok(await page.locator('#selected a[href^="tel:"]').count());
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const incidentTasks = {
  async "a desk follows an incident to the end"({ desk, ward, demo }) {
    const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
    const ownWard = `${facility.name}/services/bed-emergency`;
    const counts = [{ name: ownWard, beds: { free: 6 } }];
    await demo.call("ward", "capacities:report", { counts });
    const list = async () => (await demo.call("desk", `incidents?${LATEST}`)).incidents ?? [];
    const before = (await list()).length;

    await desk.open("/web/desk/");
    await desk.activate("Incidentes");
    await desk.expectText("Abrir un incidente", "incident-list");
    await desk.activate("Abrir un incidente");
    const near = `${facility.position.latitude},${facility.position.longitude}`;
    await fill(desk, { title: "Volcadura de autobús", near });
    await desk.activate("Agregar y asignar");
    await desk.expectText("que sumen de 1 a 999", "incident-add");
    await fill(desk, { yellow: "1", green: "1" });
    await desk.activate("Ver la distribución");
    await desk.expectText("no se ha reservado nada", "incident-preview");
    assert.equal((await list()).length, before);
    await desk.activate("Agregar y asignar");
    const id = new URL(desk.page.url()).searchParams.get("id");
    await desk.expectText(`Coloca las pulseras ${id}-001 a ${id}-002`);
    await fill(desk, { "child-green": "1" });
    await desk.page.selectOption("[name=pathway]", { label: "Código Trauma" });
    await desk.activate("Agregar y asignar");
    await desk.expectText("Por llegar: 3 de 3", "incident-board");
    const { need } = (await demo.call("desk", `incidents/${id}?${LATEST}`)).patients[2];
    assert.deepEqual([need.bed.ageGroup, need.pathway], ["AGE_GROUP_PAEDIATRIC", "PATHWAY_TRAUMA"]);

    const first = async () => (await demo.call("desk", `incidents/${id}?${LATEST}`)).patients[0];
    const planned = await first();
    assert.ok(planned.facility, "a yellow patient is placed at once");
    await fill(desk, { wristband: `${id}-2` });
    await desk.activate("Buscar pulsera");
    assert.deepEqual(await desk.page.locator("#wristbands a[id]").allTextContents(), [`${id}-002`]);
    await desk.open("/web/desk/");
    await desk.expectText(`Pulsera ${id}-001 · Referencia`);
    await desk.page.fill("#find", `${id}-001`);
    await desk.submit();
    await desk.activate("Rojo", "#assignment");
    await desk.expectText("Sin «Enterado»", "incident-patient");
    const retriaged = await first();
    await desk.activate(/./, "#alternatives");
    assert.notEqual((await first()).facility, retriaged.facility);
    // Only this hospital's staff have a login.
    const redirect = `${planned.referral}:redirect`;
    const { commitment } = await demo.call("desk", redirect, { ward: ownWard });
    await fill(desk, { minutes: "10" });
    await desk.activate("Registrar salida");
    await desk.expectText("En traslado Llega");
    await desk.activate(`${id}-001`);
    await fill(desk, { minutes: "25" });
    await desk.activate("Corregir la hora de llegada");
    await desk.expectText("En traslado Llega");

    const card = `li:has(a:text-is("Pulsera ${id}-001"))`;
    await ward.open("/web/ward/");
    await ward.expectUpdate(`Pulsera ${id}-001`);
    await ward.activate("Enterado", "#emergencies");
    await desk.expectUpdate("Hospital enterado");
    await ward.activate("Llegó", card);
    await desk.expectUpdate("Por llegar: 2 de 3");

    await ward.open(`/web/ward/incident?id=${id}`);
    await ward.activate(`${id}-001`);
    await fill(ward, { curp: newCurp() });
    await ward.activate("Identificar al paciente");
    await desk.expectUpdate("Paciente identificado");
    await ward.expand("La CURP es de otra persona");
    await ward.activate("Anular la identificación");
    await ward.expectText("Identificar al paciente");

    const board = desk.page.url();
    await desk.activate(`${id}-003`);
    await desk.expand("Terminar este traslado");
    await desk.expand("Murió");
    await desk.page.check("[name=checked]");
    await desk.activate("Registrar la defunción");
    // Identifying this patient would record another person's death.
    await desk.expectText("se cancelan las reservas", "incident-patient-died");
    const confirmation = desk.page.locator("form:has([name=curp]) [name=checked]:invalid");
    assert.equal(await confirmation.count(), 1);
    await desk.expand("El paciente está vivo");
    await fill(desk, { mistake: "Era otra pulsera" });
    await desk.activate("Anular la defunción");
    await desk.expectText("Se anuló la defunción", "incident-patient-alive");
    await desk.open(board);
    await cancelTransfers(desk);
    await demo.call("ward", `${commitment}:recordDischarge`, {});
  },

  async "an operator evacuates a hospital"({ operator, demo }) {
    const { facility } = await demo.call("ward", "caller");
    const status = `/web/operator/status?hospital=${facility.split("/")[1]}`;
    const suspensions = async () =>
      (await demo.call("operator", `${facility}?${LATEST}`)).facility.suspensions ?? [];
    await operator.open(status);
    await operator.activate("Evacuar el hospital");
    await operator.activate("Ver la distribución");
    await operator.expectText("(conteo:", "evacuation-preview");
    assert.deepEqual(await suspensions(), []);
    // The whole hospital would take the beds that other tasks need.
    await fill(operator, { red: "1", yellow: "1" });
    await operator.activate("Cerrar la recepción y evacuar");
    try {
      await operator.expectText("Por llegar: 2 de 2", "evacuation-board");
      assert.equal((await suspensions())[0].reason, "SUSPENSION_REASON_BUILDING");
      const id = operator.id();
      await expectAlerts(operator, facility);
      await operator.open(`/web/operator/incident?id=${id}`);

      await operator.activate(`Registrar salida ${id}-001`, "#wristbands");
      assert.match(await operator.page.innerText("#wristbands li:has(:target)"), /En traslado/);

      // No hospital has such a bed, so these patients take none.
      await fill(operator, { green: "200", bed: "UCI adulto con aislamiento y ventilador" });
      await operator.activate("Agregar y asignar");
      await operator.expectText("Por llegar: 202 de 202");
      await expectOneScreen(operator.page, "#triage-totals .scroll, #add");
      assert.equal((await listWristbands(operator)).size, 202);

      const [departed] = (await demo.call("operator", `incidents/${id}`)).patients;
      await demo.call("operator", `${departed.referral}:close`, {
        reason: "CLOSE_REASON_WITHDRAWN",
      });
      await cancelTransfers(operator);
      const { latitude, longitude } = (await demo.call("operator", facility)).facility.position;
      await operator.open(`/web/emergency?near=${latitude},${longitude}`);
      await operator.expectText(/Fuera de servicio: .*más cercano es .*En una urgencia grave/);
    } finally {
      await operator.open(status);
      await operator.activate("Reanudar");
    }
  },
};
