// An operator adds services to a facility.

import assert from "node:assert/strict";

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
