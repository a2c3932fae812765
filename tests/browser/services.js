// An operator adds services to a facility, and a manager sets up their own.

import assert from "node:assert/strict";
import { fill } from "./accounts.js";
import { openClinic } from "./jobs.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Fills in one of the two forms and submits it from its code field.
 * @param {Visitor} operator @param {string} form @param {string} code
 * @param {Record<string, string>} options the label to select in each list
 */
async function addService(operator, form, code, options = {}) {
  const field = (/** @type {string} */ name) =>
    operator.page.locator(`form:has([name=form][value=${form}]) [name=${name}]`);
  for (const [name, label] of Object.entries(options)) await field(name).selectOption({ label });
  await field("code").fill(code);
  await operator.submit();
}

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const serviceTasks = {
  async "a manager follows the checklist, and keeps the beds true"({ operator, demo, visit }) {
    const facility = "facilities/CHIMB999961";
    const manager = await visit();
    const next = (/** @type {string} */ label) => manager.activate(label, "[aria-current=step]");
    const home = () => manager.activate(/Mi (unidad|hospital)/, "header");
    const enter = async (/** @type {RegExp} */ label, /** @type {string} */ number) => {
      await manager.page.getByLabel(label).fill(number);
      await manager.submit();
    };
    await openClinic(demo, manager, "CHIMB999961");
    await manager.expectText("0 de 4", "hospital-empty");

    await next("Completar datos");
    await demo.call("operator", `${facility}:edit`, { telephone: "614 000 0001" });
    await fill(manager, { address: "Calle Ejemplo 1", telephone: "614 000 0002" });
    await manager.expectText(/614 000 0001.*otra persona/, "hospital-conflict");
    await manager.submit();
    await manager.expectText(/Calle Ejemplo 1.*614 000 0002/);

    await next("Agregar consulta");
    await manager.activate("Agregar el servicio");
    await fill(manager, { days: "lun-vie", from: "8:00", to: "10:00", minutes: "30" });
    await home();
    await manager.expectText(/Medicina general.*20.*2 de 4.*Importar las citas/);

    await manager.activate("Agregar sala");
    await fill(manager, { beds: "6" });
    await manager.open("/web/ward/");
    await manager.expectText("Reportar");
    assert.doesNotMatch(await manager.page.innerText("main"), /Todo sigue igual/);
    await home();
    await next("Contar camas");
    assert.equal(await manager.page.inputValue("[name=occupied]"), "");
    await fill(manager, { free: "0", occupied: "0" });
    await manager.expectText("Un conteo sin camas deja la sala fuera de servicio");
    assert.equal(await manager.page.inputValue("[name=occupied]"), "0", "the form is shown again");

    const name = await manager.page.inputValue("main [name=ward]");
    await demo.call("operator", "capacities:report", { counts: [{ name, beds: {} }] });
    await manager.open("/web/ward/");
    await manager.expectUpdate("Un conteo sin camas deja la sala fuera de servicio");
    await manager.open(`/web/ward/count?${new URLSearchParams({ ward: name })}`);
    await fill(manager, { free: "4", occupied: "2" });
    await manager.expectText("Se reportó el conteo");
    assert.doesNotMatch(await manager.page.innerText("main"), /Un conteo sin camas/);
    await home();
    await next("Agregar servicio");
    await fill(manager, { hours: "lun-vie 07:00-21:00" });
    await enter(/^Camas bloqueadas/, "5");
    await manager.expectText("el máximo es 4");
    await enter(/^Camas bloqueadas/, "1");
    await enter(/^Camas en/, "66");
    await manager.expectText(/6 confirmadas.*2 de 5.*Hemodinamia.*07:00–21:00/, "hospital");

    await operator.open("/web/operator/services");
    await operator.expectText("Confirmar 66 camas", "operations-bed-requests");
    await operator.activate("Dejar en 6");
    await manager.activate(/./, "#wards tbody th");
    assert.equal(await manager.page.getByLabel(/^Camas en/).inputValue(), "6");
    await enter(/^Camas en/, "1");
    await manager.expectText("más pacientes (2) que camas (1)");
    await manager.activate(/./, "#wards tbody th");
    await manager.activate("Dar de baja");
    await manager.expectText(/no tiene camas.*Reabrir/);

    const service = { code: "propuesta", beds: 4, kind: { bed: { area: "BED_AREA_INTENSIVE" } } };
    await demo.call("operator", `${facility}/services`, { service });
    await manager.open("/web/ward/");
    await manager.expectText("falta confirmar cuántas son");
    assert.equal(await manager.page.locator("summary.census").count(), 1, "a closed ward is shown");
  },

  async "an operator adds a ward and a clinic to a facility"({ operator, demo }) {
    const clues = "OCIMB999981";
    const position = { latitude: 17, longitude: -96.7 };
    const location = { position, municipality: 20067, timeZone: "America/Mexico_City" };
    const record = { clues, institutionCode: "IMB", displayName: "Hospital <b>Ejemplo</b>" };
    const facilities = [{ ...record, ...location, telephone: "951 000 0000" }];
    await demo.call("operator", "facilities:import", { facilities });
    const get = (path = "") =>
      demo.call("operator", `facilities/${clues}${path}?consistency.linearizable=true`);
    const { facility: before } = await get();

    await operator.open("/web/operator/");
    await operator.activate("Servicios");
    await operator.submit("OCIMB999980");
    await operator.expectText(/CLUES de la unidad médica/, "operations-facility");
    assert.equal(await operator.page.locator("main [role=alert]").count(), 1);
    await operator.page.fill("[name=clues]", clues);
    await operator.submit();
    await operator.expectText("Hospital <b>Ejemplo</b>");

    await operator.expand("Nueva sala con camas");
    await operator.page.fill("[name=beds]", "6");
    await operator.page.check("[name=ventilator]");
    await addService(operator, "ward", "uci/2", { age: "Adultos" });
    assert.equal(await operator.page.locator("main [role=alert]").count(), 1);
    // The other fields keep their values after the error.
    await addService(operator, "ward", "uci");
    await operator.expectText("Se agregó el servicio uci.", "operations-services");
    await operator.expand("Nueva sala con camas");
    await operator.page.fill("[name=beds]", "9");
    await addService(operator, "ward", "uci");
    await operator.expectText("Esa sala ya existe", "operations-services-error");
    await operator.expand("Nuevo servicio de consulta");
    await operator.page.check("[name=remote]");
    await addService(operator, "clinic", "piel", { specialty: "Dermatología" });
    await operator.expectText(/Se agregó el servicio piel.*Dermatología, a distancia piel/);

    const { services, ...rest } = (await get()).facility;
    assert.deepEqual({ ...rest, services: [] }, { ...before, services: [] });
    const kind = (/** @type {string} */ code) =>
      services.find((/** @type {any} */ service) => service.name.endsWith(code)).kind;
    const { area, ageGroup, ventilator } = kind("uci").bed;
    assert.deepEqual([area, ageGroup, ventilator], ["BED_AREA_GENERAL", "AGE_GROUP_ADULT", true]);
    assert.deepEqual(kind("piel"), { teleconsultation: "SPECIALTY_DERMATOLOGY" });
    assert.match(JSON.stringify(await get("/services/uci/capacity")), /"registered":6\b/);

    await operator.activate("Cerrar piel");
    await operator.expectText("Se cerró el servicio piel", "operations-service-closed");
    await operator.activate("Reabrir piel");
    await operator.expectText("Se reabrió el servicio piel");
  },
};
